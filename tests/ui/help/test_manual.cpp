// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the manual covers every feature in both languages, and that F1 opens the right section.
#include "metrics/run_state_names.h"
#include "run_store/run_tables.h"
#include "scenario/keys.h"
#include "spec/enum_names.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/forms/field_editor.h"
#include "ui/help/manual.h"
#include "ui/help/manual_window.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/run_page.h"
#include "ui/shell/manual_controls.h"

#include <gossip/experiment/comparison_result.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/summary_writer.h>

#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTextBrowser>
#include <QTreeWidget>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace test_manual {

using namespace gossip::ui;

namespace {

const Manual::Section* find(const Manual& manual, const QString& link)
{
    const auto found = std::find_if(manual.sections().begin(), manual.sections().end(),
                                    [&link](const Manual::Section& section) { return section.link == link; });
    return found == manual.sections().end() ? nullptr : &*found;
}

/// Returns the HTML between a heading and the next one.
QString htmlBelow(const Manual& manual, const QString& file, const QString& id)
{
    const QString html = manual.html(file);
    const qsizetype from = html.indexOf(QStringLiteral("id=\"%1\"").arg(id));
    return from < 0 ? QString() : html.mid(from, html.indexOf(QLatin1String("<h"), from) - from);
}

QStringList columnsOf(const std::string& header)
{
    return QString::fromStdString(header).trimmed().split(QLatin1Char(','));
}

QStringList columnsOfComparison()
{
    QStringList columns = columnsOf(gossip::comparisonCsv({}));
    for (QString& column : columns) {
        column.remove(QRegularExpression(QStringLiteral("_(low|high)$")));
    }
    columns.removeDuplicates();
    return columns;
}

QStringList keysOfSummary()
{
    gossip::Summary summary;
    summary.outcome = gossip::RunState::failed;
    const auto json = nlohmann::json::parse(gossip::summaryJson(gossip::Scenario(), summary, {}));
    QStringList keys;
    for (const auto& [key, value] : json.items()) {
        keys << QString::fromStdString(key);
    }
    return keys;
}

/// Maps each machine-readable output file to its column names.
QMap<QString, QStringList> writtenFiles()
{
    using namespace gossip::io;
    return {{QStringLiteral("metrics.csv"), columnsOf(metricsTable().header())},
            {QStringLiteral("workers.csv"), columnsOf(workersTable().header())},
            {QStringLiteral("events.csv"), columnsOf(eventsTable().header())},
            {QStringLiteral("groups.csv"), columnsOf(groupsTable().header())},
            {QStringLiteral("exchanges.csv"), columnsOf(exchangesTable().header())},
            {QStringLiteral("instruments.csv"), columnsOf(diagnosticsTable().header())},
            {QStringLiteral("layers.csv"), columnsOf(layersTable().header())},
            {QStringLiteral("pairs.csv"), columnsOf(pairsTable().header())},
            {QStringLiteral("paths.csv"), columnsOf(trajectoriesTable().header())},
            {QStringLiteral("runs.csv"), columnsOf(gossip::trialsCsv({}, {}))},
            {QStringLiteral("comparison.csv"), columnsOfComparison()},
            {QStringLiteral("summary.json"), keysOfSummary()}};
}

/// Returns the headings of the hand-written chapters, as opposed to the generated ones.
QStringList writtenPlaces(const Manual& manual)
{
    QStringList links;
    for (const Manual::Section& section : manual.sections()) {
        if (!section.link.startsWith(QLatin1String("controls.html"))) {
            links << section.link;
        }
    }
    return links;
}

}  // namespace

class TestManual : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everythingHasItsEntry_data();
    void everythingHasItsEntry();
    void bothLanguagesHaveTheSameSections();
    void searchFindsWordsInAnyScript();
    void searchSaysWhenNothingIsFound();
    void theGlossaryHasTheTermsOfTheField_data() { everythingHasItsEntry_data(); }
    void theGlossaryHasTheTermsOfTheField();
    void f1LeadsToTheControl();
    void itIsWrittenAsWebPages();
    void cleanupTestCase() { m_rig.close(); }

private:
    void settingsAndProtocols(const Manual& manual);
    void failures(const Manual& manual);
    void columns(const Manual& manual);
    void controls(const Manual& manual);
    void links(const Manual& manual);

    WindowRig m_rig;
    QStringList m_missing;
};

void TestManual::everythingHasItsEntry_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestManual::settingsAndProtocols(const Manual& manual)
{
    for (const gossip::scenario::Key& key : gossip::scenario::keys()) {
        const QString path = QString::fromStdString(key.info.path);
        const bool isWhole =
            path == QLatin1String("protocol") || path == QLatin1String("topology");  // Documented per subkey.
        if (!isWhole && find(manual, QStringLiteral("settings.html#") + path) == nullptr) {
            m_missing << QStringLiteral("setting ") + path;
        }
    }
    for (const gossip::ProtocolInfo& protocol : gossip::protocols()) {
        const QString id = QString::fromStdString(protocol.id);
        if (!htmlBelow(manual, QStringLiteral("protocols.html"), id).contains(QLatin1String("class=\"rule\""))) {
            m_missing << QStringLiteral("rule of ") + id;
        }
        for (const gossip::ParameterInfo& parameter : protocol.parameters) {
            const QString place = id + QLatin1Char('.') + QString::fromStdString(parameter.key);
            if (find(manual, QStringLiteral("protocols.html#") + place) == nullptr) {
                m_missing << QStringLiteral("parameter ") + place;
            }
        }
    }
}

void TestManual::failures(const Manual& manual)
{
    for (const auto& [kind, name] : gossip::EnumNames<gossip::FailureKind>::kAll) {
        if (kind != gossip::FailureKind::other && kind != gossip::FailureKind::alreadyFinished &&
            find(manual, QStringLiteral("trouble.html#failed-") + QLatin1String(name)) == nullptr) {
            m_missing << QStringLiteral("failure ") + QLatin1String(name);
        }
    }
}

void TestManual::columns(const Manual& manual)
{
    const QMap<QString, QStringList> files = writtenFiles();
    for (auto file = files.begin(); file != files.end(); ++file) {
        const QString sectionHtml = htmlBelow(manual, QStringLiteral("files.html"), file.key());
        for (const QString& column : file.value()) {
            if (!sectionHtml.contains(QStringLiteral("<code>%1</code>").arg(column))) {
                m_missing << file.key() + QLatin1Char(' ') + column;
            }
        }
    }
}

void TestManual::controls(const Manual& manual)
{
    int found = 0;
    for (const QWidget* widget : m_rig.window->findChildren<QWidget*>()) {
        if (widget->whatsThis().isEmpty() || widget->window() != m_rig.window.get()) {
            continue;
        }
        const QString place = manual.linkFor(widget);
        ++found;
        // The help topic must describe the widget itself, not its container.
        const bool isOwn =
            place.endsWith(QLatin1Char('#') + widget->objectName()) ||
            (find(manual, place) != nullptr &&
             (find(manual, place)->searchText.contains(Manual::normalizeForSearch(widget->whatsThis())) ||
              (!widget->accessibleDescription().isEmpty() &&
               find(manual, place)->searchText.contains(Manual::normalizeForSearch(widget->accessibleDescription())))));
        if (!isOwn) {
            m_missing
                << QStringLiteral("control \"%1\" (%2): %3").arg(widget->objectName(), place, widget->whatsThis());
        }
    }
    QVERIFY(found > 100);
    for (const QAction* action : m_rig.window->findChildren<QAction*>(QString(), Qt::FindDirectChildrenOnly)) {
        const QString text = Manual::normalizeForSearch(action->whatsThis());
        if (!action->text().isEmpty() &&
            std::none_of(manual.sections().begin(), manual.sections().end(),
                         [&text](const Manual::Section& section) { return section.searchText.contains(text); })) {
            m_missing << QStringLiteral("menu entry ") + action->text();
        }
    }
}

void TestManual::links(const Manual& manual)
{
    static const QRegularExpression link(QStringLiteral("href=\"([^\"]*)\""));
    for (const QString& file : Manual::files()) {
        for (auto found = link.globalMatch(manual.html(file)); found.hasNext();) {
            QString to = found.next().captured(1);
            to = to.startsWith(QLatin1Char('#')) ? file + to : to;
            if (!to.startsWith(QLatin1String("https://")) && find(manual, to) == nullptr) {
                m_missing << QStringLiteral("%1 leads nowhere with %2").arg(file, to);
            }
        }
        if (manual.html(file).contains(QLatin1String("<!--"))) {
            m_missing << file + QStringLiteral(" has a gap");
        }
    }
}

void TestManual::everythingHasItsEntry()
{
    QFETCH(QString, language);
    m_rig.open(language);
    const Manual manual(controlsHtml(m_rig.window.get()));
    m_missing.clear();
    settingsAndProtocols(manual);
    failures(manual);
    columns(manual);
    controls(manual);
    links(manual);
    m_missing.removeDuplicates();
    QVERIFY2(m_missing.isEmpty(), qPrintable(m_missing.join(QLatin1Char('\n'))));
}

void TestManual::bothLanguagesHaveTheSameSections()
{
    m_rig.open(QStringLiteral("en"));
    const QStringList english = writtenPlaces(Manual(controlsHtml(m_rig.window.get())));
    m_rig.open(QStringLiteral("ja"));
    QCOMPARE(writtenPlaces(Manual(controlsHtml(m_rig.window.get()))), english);
}

void TestManual::searchFindsWordsInAnyScript()
{
    m_rig.open(QStringLiteral("ja"));
    m_rig.window->actions().manual->trigger();
    auto* manual = m_rig.window->findChild<ManualWindow*>();
    QVERIFY(manual != nullptr);
    QVERIFY(manual->isVisible());
    auto* words = manual->findChild<QLineEdit*>(QStringLiteral("manualFind"));
    for (const auto& [typed, place] : {std::pair("プッシュサム 重み", "terms.html#sum-weight"),
                                       std::pair("ｇｏｓｇｄ　Blot", "protocols.html#gosgd"),
                                       std::pair("relative_consensus", "files.html#metrics.csv"),
                                       std::pair("training.batch", "settings.html#training.batch")}) {
        words->setText(QString::fromUtf8(typed));
        QTest::keyClick(words, Qt::Key_Return);
        QCOMPARE(manual->page()->source().toString(), QLatin1String(place));
        QVERIFY(!manual->page()->extraSelections().isEmpty());
    }
    words->setText(QStringLiteral("no such words"));
    const auto* contents = manual->findChild<QTreeWidget*>();
    for (int i = 0; i < contents->topLevelItemCount(); ++i) {
        QVERIFY(contents->topLevelItem(i)->isHidden());
    }
}

void TestManual::searchSaysWhenNothingIsFound()
{
    m_rig.open(QStringLiteral("en"));
    m_rig.window->actions().manual->trigger();
    auto* words = m_rig.window->findChild<QLineEdit*>(QStringLiteral("manualFind"));
    const auto* noHits = m_rig.window->findChild<QLabel*>(QStringLiteral("manualNoHits"));
    QVERIFY(words != nullptr && noHits != nullptr);
    QVERIFY(!noHits->isVisible());
    words->setText(QStringLiteral("straggler xylophone"));
    QVERIFY(noHits->isVisible());
    QVERIFY(noHits->text().startsWith(QLatin1String("No results")));
    words->setText(QStringLiteral("straggler"));
    QVERIFY(!noHits->isVisible());
}

void TestManual::theGlossaryHasTheTermsOfTheField()
{
    QFETCH(QString, language);
    m_rig.open(language);
    const Manual manual(controlsHtml(m_rig.window.get()));
    // The Japanese headings give the English terms too.
    for (const char* term : {"non-IID", "straggler", "Byzantine", "federated learning", "convergence", "overfitting",
                             "mini-batch", "confidence interval", "consensus distance", "push-sum", "spectral gap",
                             "staleness", "all-reduce", "network partition", "balanced accuracy", "seed"}) {
        const auto definesTerm = [term](const Manual::Section& section) {
            return section.link.startsWith(QLatin1String("terms.html#")) &&
                   section.title.contains(QLatin1String(term), Qt::CaseInsensitive);
        };
        QVERIFY2(std::any_of(manual.sections().begin(), manual.sections().end(), definesTerm), term);
    }
}

void TestManual::f1LeadsToTheControl()
{
    m_rig.open();
    MainWindow& window = *m_rig.window;
    const auto placeOf = [&window](QWidget* control) {
        window.activateWindow();
        (void)QTest::qWaitForWindowActive(&window);
        control->setFocus();
        QTest::keyClick(control, Qt::Key_F1);
        const auto* manual = window.findChild<ManualWindow*>();
        return manual == nullptr ? QString() : manual->page()->source().toString();
    };
    QCOMPARE(placeOf(window.findChild<QWidget*>(QStringLiteral("page1"))), QStringLiteral("index.html"));
    QCOMPARE(placeOf(window.runPage().map()), QStringLiteral("window.html#map"));
    const auto* contents = window.findChild<QTreeWidget*>(QStringLiteral("manualContents"));
    QCOMPARE(contents->currentItem()->text(0), QStringLiteral("Cluster map"));
    QVERIFY(contents->currentItem()->parent()->isExpanded());
    window.setPage(Page::prepare);
    window.actions().advanced->trigger();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // Deletes the rows of Simple mode.
    const auto* batch = window.findChild<FieldEditor*>(QStringLiteral("training.batch"));
    QCOMPARE(placeOf(batch->editor()), QStringLiteral("settings.html#training.batch"));
    const auto* probability = window.findChild<FieldEditor*>(QStringLiteral("protocol.probability"));
    QCOMPARE(placeOf(probability->editor()), QStringLiteral("protocols.html#gosgd.probability"));
    const QString save = placeOf(window.findChild<QWidget*>(QStringLiteral("saveFromPrepare")));
    QVERIFY2(save.startsWith(QLatin1String("controls.html#")), qPrintable(save));
}

void TestManual::itIsWrittenAsWebPages()
{
    m_rig.open();
    const QTemporaryDir folder;
    QVERIFY(writeManual(m_rig.language(), folder.filePath(QStringLiteral("manual"))));
    QCOMPARE(m_rig.language().choice(), QStringLiteral("en"));
    for (const auto& [language, words] : {std::pair("en", "Gossip probability"), std::pair("ja", "ゴシップ確率")}) {
        for (const QString& name : Manual::files()) {
            QFile file(folder.filePath(QStringLiteral("manual/%1/%2").arg(QLatin1String(language), name)));
            QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(file.fileName()));
            const QString html = QString::fromUtf8(file.readAll());
            QVERIFY(html.startsWith(QLatin1String("<!DOCTYPE html>")));
            QVERIFY(name != QLatin1String("protocols.html") || html.contains(QString::fromUtf8(words)));
            QVERIFY(!html.contains(QLatin1String("Crash a worker")) || QLatin1String(language) == QLatin1String("en"));
        }
    }
    QVERIFY(!writeManual(m_rig.language(), QStringLiteral("/dev/null/manual")));
}

QTEST_MAIN(TestManual)

}  // namespace test_manual

#include "test_manual.moc"
