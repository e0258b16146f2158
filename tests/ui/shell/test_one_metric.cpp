// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/window_rig.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/metric_cards.h"
#include "ui/results/results_page.h"
#include "ui/run/presenter_page.h"
#include "ui/run/run_page.h"

#include <gossip/core/zip_archive.h>
#include <gossip/export/run_export.h>
#include <gossip/report/report.h>
#include <gossip/scenario/parser.h>

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QProcess>
#include <QRegularExpression>
#include <QtTest>

#include <cmath>
#include <variant>

namespace test_one_metric {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 120000;

// Good parts outnumber each kind of defect, so that the two metrics differ.
constexpr const char* kImbalanced = R"({"schema_version": 1, "name": "imbalanced", "clock": "simulated",
    "dataset": {"id": "surface", "surface": {"count": 300, "imbalance": 9}}, "model": {"id": "softmax"},
    "workers": {"count": 2, "step_ms": 10}, "training": {"batch": 16}, "stop": {"steps": 20},
    "evaluation": {"every_s": 0.1, "samples": 0, "goal": 0, "metric": "balanced_accuracy"}})";

QString percent(double fraction)
{
    return QString::number(100.0 * fraction, 'f', 1) + QStringLiteral(" %");
}

QString labelTexts(const QWidget& widget)
{
    QStringList texts;
    for (const QLabel* label : widget.findChildren<QLabel*>()) {
        texts << label->text();
    }
    return texts.join(u'\n');
}

QString rowsText(const gossip::report::Table& table)
{
    QString text;
    for (const auto& row : table.rows) {
        for (const gossip::LocalizedText& cell : row.cells) {
            text += QString::fromStdString(cell.str()) + u'|';
        }
    }
    return text;
}

QString workbookPart(const QString& path, const char* name)
{
    const auto book = gossip::ZipArchive::open(path.toStdString(), 1000);
    for (std::size_t i = 0; book && i < (*book)->entries().size(); ++i) {
        if ((*book)->entries()[i].name == name) {
            const auto bytes = (*book)->read(i);
            return QString::fromStdString(std::string(bytes->begin(), bytes->end()));
        }
    }
    return {};
}

}  // namespace

#define VERIFY_CONTAINS(text, part)                                                                                    \
    do {                                                                                                               \
        const QString whole = text;                                                                                    \
        const QString wanted = part;                                                                                   \
        QVERIFY2(whole.contains(wanted), qPrintable(wanted + QStringLiteral(" in ") + whole));                         \
    } while (false)

/// Tests that every view of one run on imbalanced data shows the same number under the same name.
class TestOneMetric : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_rig.close(); }
    void theSummaryNamesTheMetric();
    void theRunPageShowsIt();
    void presenterModeShowsIt();
    void theResultsPageShowsItAndNamesPlainAccuracy();
    void theCommandLineShowsIt();
    void theReportShowsItWithTheSameInterval();
    void theWorkbookShowsIt();
    void aReopenedRunShowsIt();
    void trainingAloneHasOneResultToo();

private:
    void run(const std::vector<std::string>& settings);
    [[nodiscard]] const MetricCard& card() { return m_rig.window->runPage().metricCards().card(MetricCards::accuracy); }
    [[nodiscard]] QString commandLineOutput();
    [[nodiscard]] QString reportText();

    WindowRig m_rig;
    QTemporaryDir m_temporary;
    QString m_folder;
    QJsonObject m_summary;
    double m_balanced = 0.0;  ///< This and the next are recomputed from the workers' models.
    double m_plain = 0.0;
    double m_low = 0.0;
    double m_high = 0.0;
};

void TestOneMetric::run(const std::vector<std::string>& settings)
{
    const auto scenario = gossip::parseScenario(kImbalanced, settings);
    QVERIFY2(bool(scenario), scenario ? "" : scenario.error().str().c_str());
    m_rig.workspace().document()->setScenario(*scenario);
    QSignalSpy ended(m_rig.workspace().run(), &RunSession::ended);
    m_rig.window->actions().start->trigger();
    QVERIFY(ended.wait(kPatienceMs));
    m_folder = m_rig.workspace().run()->folder();
    QFile file(m_folder + QStringLiteral("/summary.json"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    m_summary = QJsonDocument::fromJson(file.readAll()).object();
}

QString TestOneMetric::commandLineOutput()
{
    QProcess process;
    process.setWorkingDirectory(m_temporary.path());
    process.start(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-cli"),
                  {QStringLiteral("run"), m_folder + QStringLiteral("/scenario.json")});
    process.waitForFinished(kPatienceMs);
    return QString::fromUtf8(process.readAllStandardOutput());
}

QString TestOneMetric::reportText()
{
    const auto document = gossip::report::buildReport(m_folder.toStdString(), {});
    QString text;
    for (const gossip::report::Section& section : document->sections) {
        for (const gossip::report::Block& block : section.blocks) {
            if (const auto* table = std::get_if<gossip::report::Table>(&block)) {
                text += rowsText(*table);
            } else if (const auto* paragraph = std::get_if<gossip::report::Paragraph>(&block)) {
                for (const gossip::LocalizedText& sentence : paragraph->sentences) {
                    text += QString::fromStdString(sentence.str());
                }
            }
        }
    }
    return text;
}

void TestOneMetric::initTestCase()
{
    m_rig.open();
    run({});
    for (int worker = 0; worker < 2; ++worker) {
        const auto own = m_rig.workspace().run()->engineRun()->evaluate({worker}, {});
        m_balanced += own->balancedAccuracy / 2.0;
        m_plain += own->accuracy / 2.0;
    }
    QVERIFY2(std::abs(m_plain - m_balanced) > 0.05, qPrintable(percent(m_plain)));
    m_low = m_summary[u"score_interval"].toObject().value(u"low").toDouble();
    m_high = m_summary[u"score_interval"].toObject().value(u"high").toDouble();
}

void TestOneMetric::theSummaryNamesTheMetric()
{
    QCOMPARE(m_summary[u"metric"].toString(), QStringLiteral("balanced_accuracy"));
    QCOMPARE(m_summary[u"score"].toDouble(), m_balanced);
    QVERIFY(m_low < m_balanced && m_balanced < m_high);
}

void TestOneMetric::theRunPageShowsIt()
{
    QCOMPARE(card().title(), QStringLiteral("Local models, balanced accuracy"));
    QCOMPARE(card().valueText(), percent(m_balanced));
    QCOMPARE(card().note(), QString());  // The scenario has no target.
    const std::vector<QStringList> chart = m_rig.window->runPage().accuracyChart()->table();
    QCOMPARE(chart.front()[1], QStringLiteral("balanced_accuracy_percent"));
    QCOMPARE(percent(chart.back()[1].toDouble() / 100.0), percent(m_balanced));
}

void TestOneMetric::presenterModeShowsIt()
{
    m_rig.window->setPage(Page::run);
    m_rig.window->setPresenterMode(true);
    const auto* presenter = m_rig.window->findChild<PresenterPage*>();
    QTRY_VERIFY(labelTexts(*presenter).contains(QStringLiteral("balanced accuracy\n") + percent(m_balanced)));
    QVERIFY(!labelTexts(*presenter).contains(percent(m_plain)));
    m_rig.window->setPresenterMode(false);
}

void TestOneMetric::theResultsPageShowsItAndNamesPlainAccuracy()
{
    const auto* page = m_rig.window->findChild<ResultsPage*>();
    const MetricCard* first = page->findChildren<MetricCard*>().at(1);  // The first card says "not learned".
    QCOMPARE(first->title(), QStringLiteral("Balanced accuracy"));
    QCOMPARE(first->valueText(), percent(m_balanced));
    QCOMPARE(first->note(), QStringLiteral("95 % CI %1–%2").arg(percent(m_low).chopped(2), percent(m_high)));
    VERIFY_CONTAINS(labelTexts(*page), percent(m_plain));
}

void TestOneMetric::theCommandLineShowsIt()
{
    const QString output = commandLineOutput();
    VERIFY_CONTAINS(output, QStringLiteral("Balanced accuracy   %1 (95 % CI %2–%3)")
                                .arg(percent(m_balanced), percent(m_low).chopped(2), percent(m_high)));
    VERIFY_CONTAINS(output, percent(m_plain) + QStringLiteral(" (for comparison)"));
    QVERIFY(!output.contains(QStringLiteral("Time to ")));  // The scenario has no target.
}

void TestOneMetric::theReportShowsItWithTheSameInterval()
{
    const QString text = reportText();
    const QString range = percent(m_low).chopped(2) + u'–' + percent(m_high);
    VERIFY_CONTAINS(text, QStringLiteral("Balanced accuracy|%1|95 % CI %2").arg(percent(m_balanced), range));
    VERIFY_CONTAINS(text, QStringLiteral("test samples. Its 95 % confidence interval is ") + range);
    VERIFY_CONTAINS(text, QStringLiteral("The balanced accuracy was measured on only "));
}

void TestOneMetric::theWorkbookShowsIt()
{
    const QString path = m_temporary.filePath(QStringLiteral("run.xlsx"));
    QVERIFY(bool(gossip::exportFolder(m_folder.toStdString(), path.toStdString())));
    const QString sheet = workbookPart(path, "xl/worksheets/sheet1.xml");
    VERIFY_CONTAINS(sheet, QStringLiteral(">Balanced accuracy<"));
    for (const auto& [cell, value] : {std::pair("B1", m_balanced), std::pair("B2", m_low), std::pair("C2", m_high)}) {
        const QRegularExpression number(QStringLiteral("r=\"%1\"[^>]*><v>([^<]*)").arg(QLatin1String(cell)));
        QCOMPARE(number.match(sheet).captured(1).toDouble(), value);
    }
    const QString chart = workbookPart(path, "xl/charts/chart1.xml");
    VERIFY_CONTAINS(chart, QStringLiteral(">Balanced accuracy<"));
    QVERIFY(!chart.contains(QStringLiteral("test_accuracy")));
}

void TestOneMetric::aReopenedRunShowsIt()
{
    QSignalSpy ended(m_rig.workspace().run(), &RunSession::ended);
    m_rig.workspace().run()->open(m_folder);
    QVERIFY(!ended.isEmpty() || ended.wait(kPatienceMs));
    QCOMPARE(card().title(), QStringLiteral("Local models, balanced accuracy"));
    QCOMPARE(card().valueText(), percent(m_balanced));
}

void TestOneMetric::trainingAloneHasOneResultToo()
{
    run({"protocol.id=isolated"});
    const QString score = percent(m_summary[u"score"].toDouble());
    QCOMPARE(card().title(), QStringLiteral("Local models, balanced accuracy"));
    QCOMPARE(card().valueText(), score);
    VERIFY_CONTAINS(labelTexts(*m_rig.window->findChild<ResultsPage*>()), score);
    VERIFY_CONTAINS(commandLineOutput(), QStringLiteral("Balanced accuracy   ") + score);
    VERIFY_CONTAINS(reportText(), QStringLiteral("Balanced accuracy|") + score);
}

QTEST_MAIN(TestOneMetric)

}  // namespace test_one_metric

#include "test_one_metric.moc"
