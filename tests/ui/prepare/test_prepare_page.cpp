// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/waiting.h"
#include "ui/common/bundled_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/forms/backbone_dialog.h"
#include "ui/forms/groups_text.h"
#include "ui/forms/scenario_form.h"
#include "ui/prepare/class_assignment.h"
#include "ui/prepare/data_distribution_view.h"
#include "ui/prepare/prepare_page.h"
#include "ui/prepare/preview_panel.h"
#include "ui/prepare/scenario_list.h"
#include "ui/session/workspace.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QToolButton>
#include <QWheelEvent>
#include <QtTest>

#include <algorithm>
#include <cmath>
#include <functional>
#include <random>

namespace test_prepare_page {

using namespace gossip::ui;
using Type = gossip::FieldInfo::Type;

/// Tests the page on which a scenario is edited.
class TestPreparePage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        m_theme = std::make_unique<ThemeStore>();
    }
    void cleanupTestCase() { m_theme.reset(); }
    void init();
    void cleanup();

    void everyNumberIsRefusedOutsideItsRangeAndTakenInside();
    void everyChoiceThatIsOfferedIsTakenOrExplained();
    void aBackboneGetsAHeadAndItsOwnPreview();
    void theErrorShowsTheRangeAndTheInput();
    void sharesAreTypedAsPercent();
    void fullWidthDigitsAreUnderstood();
    void shippedScenarioFillsTheForm();
    void fewerWorkersKeepSitesNamesAndClassesTogether();
    void sitesFromTheDatasetKeepTheirNames();
    void dividingDataBySiteMakesSites();
    void noEditByHandLosesAnImage();
    void aClassIsDraggedToAWorkerOrItsSite();
    void anEditThatLeavesAWorkerWithoutDataIsRejected();
    void aStepScheduleGetsDefaultEpochs();
    void dataCanBeChosenAsFolderOrArchive();
    void topologiesBringTheirOwnFields();
    void workersThatBreakTheTopologyAreRefusedInSight();
    void spectralGapIsShown();
    void unreadableGroupsAreExplained();
    void groupsSurviveTheirText();
    void fieldsThatDoNotCountAreHidden();
    void resetBringsBackTheDefault();
    void replacedEditsCanBeBroughtBack();
    void theSaveButtonEmitsSaveRequested();
    void nothingBeginsWhileAnEntryIsNotAllowed();
    void anotherScenarioForgetsWhatWasRefused();
    void pendingInputIsCommittedOnStart();
    void aRefusedEntryOutlivesOtherEditsButNotAnotherScenario();
    void correctingAnEntryEmitsBlockerCleared();
    void aRangeIsTheOneThatTheScenarioTakes();
    void everyRangeIsWholeBesideItsField_data();
    void everyRangeIsWholeBesideItsField();
    void editsAreUndoneFieldByField();
    void aChosenScenarioIsOneStepAndBringsItsFileBack();
    void aPressedCardIsChosenThoughOthersMove();
    void theFieldHandlesUndoWhileTyping();
    void theMarkedSectionFollowsScrollingAndFocus();

private:
    void type(FieldEditor* editor, const QString& text);
    void open(const QString& name);

    std::unique_ptr<ThemeStore> m_theme;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreparePage> m_page;
};

void TestPreparePage::init()
{
    m_workspace = std::make_unique<Workspace>();
    open(QStringLiteral("two-plants"));
    m_page = std::make_unique<PreparePage>(m_workspace.get());
    m_page->setAdvanced(true);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // Deletes the rows of Simple mode.
    m_page->resize(1208, 704);
    m_page->show();
}

void TestPreparePage::cleanup()
{
    m_page.reset();
    m_workspace.reset();
}

void TestPreparePage::open(const QString& name)
{
    QString why;
    QVERIFY2(m_workspace->document()->open(bundledPath(QStringLiteral("scenarios/%1.json").arg(name)), &why),
             qPrintable(why));
}

void TestPreparePage::type(FieldEditor* editor, const QString& text)
{
    QVERIFY(editor != nullptr);
    auto* line = qobject_cast<QLineEdit*>(editor->editor());
    QVERIFY(line != nullptr);
    line->setText(text);
    Q_EMIT line->editingFinished();
}

void TestPreparePage::everyNumberIsRefusedOutsideItsRangeAndTakenInside()
{
    int checked = 0;
    for (const FormField& field : formFields(m_workspace->document()->scenario())) {
        FieldEditor* editor = m_page->editor(field.info.path);
        if (editor == nullptr || (field.info.type != Type::number && field.info.type != Type::integer)) {
            continue;
        }
        const std::string before = formValue(m_workspace->document()->scenario(), field.info.path);
        const double over = field.info.maximum * (field.percent ? 100.0 : 1.0) * 2.0 + 1.0;
        type(editor, QString::number(over, 'f', 0));
        QVERIFY2(!editor->errorText().isEmpty(), field.info.path.c_str());
        QCOMPARE(formValue(m_workspace->document()->scenario(), field.info.path), before);
        type(editor, QStringLiteral("many"));
        QVERIFY2(!editor->errorText().isEmpty(), field.info.path.c_str());
        QCOMPARE(formValue(m_workspace->document()->scenario(), field.info.path), before);
        ++checked;
    }
    QVERIFY(checked >= 20);
    type(m_page->editor("training.batch"), QStringLiteral("48"));
    QCOMPARE(m_workspace->document()->scenario().training.batch, 48);
    type(m_page->editor("network.latency_ms"), QStringLiteral("12.5"));
    QCOMPARE(m_workspace->document()->scenario().network.latencyMs, 12.5);
    QVERIFY(m_page->editor("network.latency_ms")->errorText().isEmpty());
}

void TestPreparePage::everyChoiceThatIsOfferedIsTakenOrExplained()
{
    const gossip::Scenario start = m_workspace->document()->scenario();
    for (const FormField& field : formFields(start)) {
        if (field.info.type != Type::choice || m_page->editor(field.info.path) == nullptr) {
            continue;
        }
        for (const std::string& choice : field.info.choices) {
            m_workspace->document()->setScenario(start);
            auto* box = qobject_cast<QComboBox*>(m_page->editor(field.info.path)->editor());
            const int index = box->findData(QString::fromStdString(choice));
            QVERIFY2(index >= 0, choice.c_str());
            Q_EMIT box->activated(index);
            const bool taken = formValue(m_workspace->document()->scenario(), field.info.path) == '"' + choice + '"';
            FieldEditor* editor = m_page->editor(field.info.path);
            auto* download = editor->findChild<BackboneDialog*>();
            QVERIFY2(taken || download != nullptr || !editor->errorText().isEmpty(),
                     (field.info.path + "=" + choice).c_str());
            delete download;
            QCoreApplication::sendPostedEvents();  // Otherwise each deleted widget scans the whole queue.
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
    }
}

void TestPreparePage::aBackboneGetsAHeadAndItsOwnPreview()
{
    m_workspace->document()->setScenario(*gossip::parseScenario(R"({"schema_version": 1, "dataset": {"id": "digits"},
        "model": {"id": "compact-cnn"}, "training": {"augment": {"flip": true}}})"));
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    FieldEditor* editor = m_page->editor(kBackbonePath);
    auto* box = qobject_cast<QComboBox*>(editor->editor());
    box->setCurrentText(QStringLiteral("ResNet-18"));
    Q_EMIT box->activated(box->currentIndex());
    QCOMPARE(box->currentText(), QStringLiteral("none (from scratch)"));  // It is not installed yet.
    QVERIFY(scenario.model.backbone.empty());

    editor->findChild<BackboneDialog*>()->accept();
    QCOMPARE(box->currentText(), QStringLiteral("ResNet-18"));
    QCOMPARE(scenario.model.id, std::string("softmax"));
    QVERIFY(!scenario.training.augment.flip);
    QVERIFY(m_page->editor("training.augment.flip") == nullptr);
    const auto saysHeadSize = [](const QLabel* label) {  // Ten classes, each with 1,792 weights and a bias.
        return label->text().startsWith(QStringLiteral("The head has %1 parameters.").arg(QLocale().toString(17930)));
    };
    QTRY_VERIFY(std::ranges::any_of(m_page->findChildren<QLabel*>(), saysHeadSize));

    Q_EMIT editor->edited(kBackbonePath, R"("/models/ours.safetensors")");
    QCOMPARE(box->currentText(), QStringLiteral("ours.safetensors"));
}

void TestPreparePage::theErrorShowsTheRangeAndTheInput()
{
    FieldEditor* editor = m_page->editor("protocol.probability");
    type(editor, QStringLiteral("150"));
    QVERIFY2(editor->errorText().contains(QStringLiteral("100 %")), qPrintable(editor->errorText()));
    QVERIFY(editor->errorText().contains(QStringLiteral("150")));
    QCOMPARE(qobject_cast<QLineEdit*>(editor->editor())->text(), QStringLiteral("150"));
    type(editor, QStringLiteral("20"));
    QVERIFY(editor->errorText().isEmpty());
}

void TestPreparePage::sharesAreTypedAsPercent()
{
    type(m_page->editor("protocol.probability"), QStringLiteral("7 %"));
    QCOMPARE(m_workspace->document()->scenario().protocol.parameters.at("probability"), 0.07);
    QCOMPARE(qobject_cast<QLineEdit*>(m_page->editor("protocol.probability")->editor())->text(), QStringLiteral("7"));
    type(m_page->editor("network.loss"), QStringLiteral("2.5"));
    QCOMPARE(m_workspace->document()->scenario().network.loss, 0.025);
}

void TestPreparePage::fullWidthDigitsAreUnderstood()
{
    type(m_page->editor("training.batch"), QString::fromUtf8("６４"));
    QCOMPARE(m_workspace->document()->scenario().training.batch, 64);
}

void TestPreparePage::shippedScenarioFillsTheForm()
{
    auto* list = m_page->findChild<ScenarioList*>();
    QVERIFY(list != nullptr);
    QVERIFY(list->count() >= 5);
    for (int row = 0; row < list->count(); ++row) {
        if (!list->item(row)->flags().testFlag(Qt::ItemIsEnabled)) {
            continue;  // Skip headings.
        }
        Q_EMIT list->itemClicked(list->item(row));
        QVERIFY(!m_workspace->document()->isModified());
        QCOMPARE(list->currentRow(), row);
        for (const FormField& field : formFields(m_workspace->document()->scenario())) {
            FieldEditor* editor = m_page->editor(field.info.path);
            if (editor == nullptr || field.info.type != Type::integer) {
                continue;
            }
            QCOMPARE(qobject_cast<QLineEdit*>(editor->editor())->text().toStdString(),
                     formValue(m_workspace->document()->scenario(), field.info.path));
        }
    }
}

void TestPreparePage::fewerWorkersKeepSitesNamesAndClassesTogether()
{
    const auto classes = m_workspace->document()->scenario().dataset.partition.classes;
    type(m_page->editor("workers.count"), QStringLiteral("6"));
    const gossip::Scenario& now = m_workspace->document()->scenario();
    QCOMPARE(now.workers.count, 6);
    QCOMPARE(now.workers.groups, (gossip::Groups{{"A", {0, 1, 2}}, {"B", {3, 4, 5}}}));
    QCOMPARE(now.workers.names, (std::vector<std::string>{"A-1", "A-2", "A-3", "B-1", "B-2", "B-3"}));
    QCOMPARE(now.dataset.partition.classes, classes);
}

void TestPreparePage::sitesFromTheDatasetKeepTheirNames()
{
    gossip::Scenario scenario = m_workspace->document()->scenario();
    scenario.workers.groups = {{"Kyoto", {0, 1, 2, 3}}, {"Osaka", {4, 5, 6, 7}}};
    scenario.workers.names = {"Kyoto-1", "Kyoto-2", "Kyoto-3", "Kyoto-4", "Osaka-1", "Osaka-2", "Osaka-3", "Osaka-4"};
    scenario.workers.speed = {0.25, 1, 1, 1, 1, 1, 1, 1};
    scenario.dataset.partition.kind = gossip::PartitionKind::sites;
    scenario.dataset.partition.classes.clear();
    const auto fewer = withField(scenario, "workers.count", "4");
    QVERIFY2(bool(fewer), fewer ? "" : fewer.error().str().c_str());
    QCOMPARE(fewer->workers.groups, (gossip::Groups{{"Kyoto", {0, 1}}, {"Osaka", {2, 3}}}));
    QCOMPARE(fewer->workers.names, (std::vector<std::string>{"Kyoto-1", "Kyoto-2", "Osaka-1", "Osaka-2"}));
    QVERIFY(fewer->dataset.partition.kind == gossip::PartitionKind::sites);
    QCOMPARE(fewer->workers.speed, (std::vector<double>{0.25, 1, 1, 1}));  // The straggler stays.
}

void TestPreparePage::dividingDataBySiteMakesSites()
{
    open(QStringLiteral("iid-reference"));
    QVERIFY(m_workspace->document()->scenario().workers.groups.empty());
    const auto changed = withField(m_workspace->document()->scenario(), "dataset.partition.kind", "\"groups\"");
    QVERIFY2(bool(changed), changed ? "" : changed.error().str().c_str());
    QCOMPARE(changed->workers.groups.size(), std::size_t(2));
    QCOMPARE(changed->dataset.partition.classes, (gossip::Groups{{"A", {0, 1, 2, 3, 4}}, {"B", {5, 6, 7, 8, 9}}}));
    const auto back = withField(*changed, "form.plants", "0");
    QVERIFY2(bool(back), back ? "" : back.error().str().c_str());
    QVERIFY(back->dataset.partition.kind == gossip::PartitionKind::iid);
}

/// Makes random edits as a user would, on datasets with and without sites, and for every kind of partition.
void TestPreparePage::noEditByHandLosesAnImage()
{
    constexpr int kClasses = 10;
    std::mt19937 random(7);
    const auto below = [&random](int end) { return std::uniform_int_distribution<int>(0, end - 1)(random); };
    gossip::Dataset data;
    data.classNames.assign(kClasses, "class");
    data.groupNames = {"A", "B"};
    std::vector<std::uint32_t> ofClass(kClasses, 0);
    for (int i = 0; i < 400; ++i) {
        data.train.labels.push_back(std::uint16_t(below(kClasses)));
        data.train.groups.push_back(std::uint16_t(below(2)));
        ++ofClass[data.train.labels.back()];
    }
    int refused = 0;
    for (const auto kind : {gossip::PartitionKind::iid, gossip::PartitionKind::dirichlet, gossip::PartitionKind::shards,
                            gossip::PartitionKind::groups, gossip::PartitionKind::sites}) {
        gossip::Scenario scenario = m_workspace->document()->scenario();
        scenario.dataset.partition.kind = kind;
        for (int edit = 0; edit < 200; ++edit) {
            const auto counts = gossip::classCounts(scenario, data);
            QVERIFY2(counts, counts ? "" : counts.error().str().c_str());
            std::vector<std::uint32_t> placed(kClasses, 0);
            for (const auto& worker : *counts) {
                std::transform(worker.begin(), worker.end(), placed.begin(), placed.begin(), std::plus<>());
            }
            QCOMPARE(placed, ofClass);
            const int worker = below(scenario.workers.count);
            const auto next = below(4) > 0 ? withClassToggled(scenario, *counts, below(kClasses), worker)
                                           : withClassAssigned(scenario, below(kClasses), {worker});
            refused += next ? 0 : 1;
            if (next && gossip::classCounts(*next, data)) {  // The page also rejects other edits.
                QVERIFY(gossip::checkScenario(*next));
                scenario = *next;
            }
        }
    }
    QVERIFY(refused > 0);
}

void TestPreparePage::aClassIsDraggedToAWorkerOrItsSite()
{
    auto* grid = m_page->findChild<DataDistributionView*>();
    const auto holders = [this] { return m_workspace->document()->scenario().dataset.partition.holders; };
    using Holders = std::map<int, std::vector<int>>;
    QTRY_VERIFY(grid->focusPolicy() != Qt::NoFocus);  // Wait until the grid has data.
    processPendingEvents();                           // The layout then makes room for its rows.
    const auto drag = [grid](int label, int from, int to, Qt::KeyboardModifiers keys) {
        QTest::mousePress(grid, Qt::LeftButton, keys, grid->cellCenter(label, from));
        QTest::mouseMove(grid, grid->cellCenter(label, to));
        QTest::mouseRelease(grid, Qt::LeftButton, keys, grid->cellCenter(label, to));
    };
    drag(1, 0, 5, Qt::NoModifier);
    QCOMPARE(holders(), (Holders{{1, {5}}}));
    drag(2, 0, 5, Qt::ShiftModifier);
    QCOMPARE(holders(), (Holders{{1, {5}}, {2, {4, 5, 6, 7}}}));
    drag(1, 5, 5, Qt::NoModifier);  // Click the class's only holder.
    QCOMPARE(holders().at(1), std::vector<int>{5});
    const auto* note = m_page->findChild<QLabel*>(QStringLiteral("splitNote"));
    QVERIFY2(note->text().contains(QStringLiteral("Only B-2 holds class 1")), qPrintable(note->text()));
    drag(1, 6, 6, Qt::NoModifier);
    QCOMPARE(holders().at(1), (std::vector<int>{5, 6}));
    m_workspace->document()->history()->undo();
    QCOMPARE(holders().at(1), std::vector<int>{5});

    grid->setFocus();
    QTest::keyClick(grid, Qt::Key_Up);  // The cursor starts at the last click.
    QTest::keyClick(grid, Qt::Key_Up);
    QTest::keyClick(grid, Qt::Key_Return);
    QCOMPARE(holders().at(1), std::vector<int>{4});
    QTest::keyClick(grid, Qt::Key_Return, Qt::ShiftModifier);
    QCOMPARE(holders().at(1), (std::vector<int>{4, 5, 6, 7}));
    m_page->findChild<QPushButton*>(QStringLiteral("takeSplitBack"))->click();
    QVERIFY(holders().empty());
}

void TestPreparePage::anEditThatLeavesAWorkerWithoutDataIsRejected()
{
    gossip::Scenario scenario = m_workspace->document()->scenario();
    scenario.dataset.id = "stripes";
    scenario.dataset.partition.classes = {{"A", {0}}, {"B", {1, 2}}};
    PreviewPanel panel;
    QSignalSpy edits(&panel, &PreviewPanel::edited);
    panel.setScenario(scenario, nullptr);
    const auto labels = panel.findChildren<QLabel*>();
    const auto showsText = [&labels](const QString& words) {
        return std::any_of(labels.begin(), labels.end(), [&words](const QLabel* label) {
            return !label->isHidden() && label->text().contains(words);
        });
    };
    QVERIFY(showsText(QStringLiteral("No worker is assigned \"falling\"")));
    auto* grid = panel.findChild<DataDistributionView*>();
    Q_EMIT grid->assignRequested(0, 5, false);
    QVERIFY(showsText(QStringLiteral("would get no training samples")));
    QVERIFY(edits.isEmpty());
    Q_EMIT grid->toggleRequested(3, 5);
    QCOMPARE(edits.size(), 1);
    QVERIFY(!showsText(QStringLiteral("No worker is assigned")));
}

void TestPreparePage::aStepScheduleGetsDefaultEpochs()
{
    gossip::Scenario scenario = m_workspace->document()->scenario();
    const auto constant = withField(scenario, "training.schedule.kind", "\"constant\"");
    QVERIFY(bool(constant));
    const auto stepped = withField(*constant, "training.schedule.kind", "\"step\"");
    QVERIFY2(bool(stepped), stepped ? "" : stepped.error().str().c_str());
    QCOMPARE(stepped->training.schedule.atEpochs.size(), std::size_t(1));
    const auto two = withField(*stepped, "training.schedule.at_epochs", "\"4, 9\"");
    QVERIFY2(bool(two), two ? "" : two.error().str().c_str());
    QCOMPARE(two->training.schedule.atEpochs, (std::vector<double>{4.0, 9.0}));
    QVERIFY(!withField(*stepped, "training.schedule.at_epochs", "\"9, 4\""));
}

void TestPreparePage::dataCanBeChosenAsFolderOrArchive()
{
    FieldEditor* path = m_page->editor("dataset.path");
    QVERIFY(path != nullptr);
    const auto buttons = path->findChildren<QToolButton*>();
    QCOMPARE(buttons.size(), 1);
    QCOMPARE(buttons.first()->menu()->actions().size(), 2);
    for (const QAction* action : buttons.first()->menu()->actions()) {
        QVERIFY(!action->text().isEmpty());
    }
    auto* sets = qobject_cast<QComboBox*>(m_page->editor("dataset.id")->editor());
    QVERIFY(sets != nullptr);
    QVERIFY(sets->findData(QStringLiteral("cifar-10")) >= 0);
    type(path, QStringLiteral("/data/cifar-10-binary.tar.gz"));
    QCOMPARE(m_workspace->document()->scenario().dataset.path, std::string("/data/cifar-10-binary.tar.gz"));
    QVERIFY(m_page->editor("dataset.id") == nullptr);  // A user dataset needs no id.
    QVERIFY(m_page->editor("name")->findChildren<QToolButton*>().isEmpty());
}

void TestPreparePage::topologiesBringTheirOwnFields()
{
    QVERIFY(m_page->editor("topology.degree") == nullptr);
    QVERIFY(m_page->editor("topology.edges") == nullptr);
    m_workspace->document()->setScenario(
        *withField(m_workspace->document()->scenario(), "topology.id", "\"small-world\""));
    QVERIFY(m_page->editor("topology.degree") != nullptr);
    QVERIFY(m_page->editor("topology.edges") == nullptr);
    QVERIFY(!m_page->editor("topology.degree")
                 ->findChild<QPushButton*>()
                 ->isVisibleTo(m_page.get()));  // The default needs no reset button.
    type(m_page->editor("topology.degree"), QStringLiteral("6"));
    QCOMPARE(m_workspace->document()->scenario().topology.parameters.at("degree"), 6.0);
    m_page->editor("topology.degree")->findChild<QPushButton*>()->click();
    QCOMPARE(m_workspace->document()->scenario().topology.parameters.at("degree"), 4.0);
    m_workspace->document()->setScenario(*withField(m_workspace->document()->scenario(), "topology.id", "\"edges\""));
    type(m_page->editor("topology.edges"), QStringLiteral("[0, 1], [1, 0]"));
    QVERIFY2(m_page->editor("topology.edges")->errorText().contains(QStringLiteral("there is no path")),
             qPrintable(m_page->editor("topology.edges")->errorText()));
    QCOMPARE(m_workspace->document()->scenario().topology.edges.size(), std::size_t(8));  // The initial ring remains.
    auto both = m_workspace->document()->scenario().topology.edges;
    both.emplace_back(0, 4);
    type(m_page->editor("topology.edges"),
         QStringLiteral("[0, 1], [1, 2], [2, 3], [3, 4], [4, 5], [5, 6], [6, 7], [7, 0], [0, 4]"));
    QVERIFY(m_workspace->document()->scenario().topology.edges == both);
    m_page->editor("topology.edges")->findChild<QPushButton*>()->click();  // Reset must not empty the list.
    QCOMPARE(m_page->editor("topology.edges")->errorText(), QString());
    QCOMPARE(m_workspace->document()->scenario().topology.edges.size(), std::size_t(8));
}

void TestPreparePage::workersThatBreakTheTopologyAreRefusedInSight()
{
    for (const auto& [topology, sentence] : {std::pair("\"torus\"", "a torus needs rows and columns"),
                                             std::pair("\"edges\"", "worker 7 does not exist")}) {
        m_workspace->document()->setScenario(*withField(m_workspace->document()->scenario(), "topology.id", topology));
        FieldEditor* count = m_page->editor("workers.count");
        type(count, QStringLiteral("7"));
        QVERIFY2(count->errorText().contains(QLatin1String(sentence)), qPrintable(count->errorText()));
        QCOMPARE(m_workspace->document()->scenario().workers.count, 8);
        const auto labels = count->findChildren<QLabel*>();
        const auto shownError = std::find_if(
            labels.begin(), labels.end(), [count](const QLabel* label) { return label->text() == count->errorText(); });
        QVERIFY(shownError != labels.end());
        QTRY_COMPARE((*shownError)->visibleRegion().boundingRect(), (*shownError)->rect());
    }
}

void TestPreparePage::spectralGapIsShown()
{
    const auto shown = [this](const QString& text) {
        const auto labels = m_page->findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(),
                           [&text](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
    };
    QTRY_VERIFY(shown(QStringLiteral("Spectral gap: 0.275")));
    m_workspace->document()->setScenario(*withField(m_workspace->document()->scenario(), "topology.id", "\"ring\""));
    QTRY_VERIFY(shown(QStringLiteral("Spectral gap: 0.11")));
    QVERIFY(shown(QStringLiteral("about 5.9 rounds")));  // ln 2 ÷ −ln(1 − 0.1104)
    m_workspace->document()->setScenario(
        *withField(m_workspace->document()->scenario(), "protocol.id", "\"isolated\""));
    QTRY_VERIFY(!shown(QStringLiteral("Spectral gap")));
}

void TestPreparePage::unreadableGroupsAreExplained()
{
    FieldEditor* editor = m_page->editor("workers.groups");
    const auto before = m_workspace->document()->scenario().workers.groups;
    type(editor, QStringLiteral("A 0-3"));
    QVERIFY(editor->errorText().contains(QStringLiteral("A 0-3")));
    type(editor, QStringLiteral("A: 0-99; B: 4-7"));
    QVERIFY(!editor->errorText().isEmpty());
    QCOMPARE(m_workspace->document()->scenario().workers.groups, before);
}

void TestPreparePage::groupsSurviveTheirText()
{
    const gossip::Groups groups = {{"A", {0, 1, 2, 5}}, {"West hall", {3, 4}}, {"C", {6}}};
    QString why;
    QCOMPARE(groupsToText(groups), QStringLiteral("A: 0-2, 5; West hall: 3-4; C: 6"));
    QCOMPARE(*groupsFromText(groupsToText(groups), &why), groups);
    QCOMPARE(*groupsFromText(QString::fromUtf8("Ａ：０-２、５"), &why), (gossip::Groups{{"A", {0, 1, 2, 5}}}));
    QVERIFY(!groupsFromText(QStringLiteral("A: 0-999999"), &why));
}

void TestPreparePage::fieldsThatDoNotCountAreHidden()
{
    QVERIFY(m_page->editor("dataset.partition.alpha") == nullptr);
    QVERIFY(m_page->editor("dataset.partition.classes") != nullptr);
    m_workspace->document()->setScenario(
        *withField(m_workspace->document()->scenario(), "dataset.partition.kind", "\"dirichlet\""));
    QVERIFY(m_page->editor("dataset.partition.alpha") != nullptr);
    QVERIFY(m_page->editor("dataset.partition.classes") == nullptr);
    open(QStringLiteral("averaging"));
    QVERIFY(m_page->editor("training.batch") == nullptr);
    QVERIFY(m_page->editor("workload_options.dimension") != nullptr);
}

void TestPreparePage::resetBringsBackTheDefault()
{
    const std::string defaultBatch = formValue(*gossip::checkScenario(gossip::Scenario{}), "training.batch");
    type(m_page->editor("training.batch"), QStringLiteral("77"));
    auto* reset = m_page->editor("training.batch")->findChild<QPushButton*>();
    QVERIFY(reset->isVisibleTo(m_page.get()));
    reset->click();
    QCOMPARE(formValue(m_workspace->document()->scenario(), "training.batch"), defaultBatch);
    QVERIFY(!reset->isVisibleTo(m_page.get()));
}

void TestPreparePage::replacedEditsCanBeBroughtBack()
{
    type(m_page->editor("training.batch"), QStringLiteral("77"));
    auto* list = m_page->findChild<ScenarioList*>();
    Q_EMIT list->itemClicked(list->item(1));  // Row 0 is a heading.
    QVERIFY(m_workspace->document()->scenario().training.batch != 77);
    for (auto* button : m_page->findChildren<QPushButton*>()) {
        if (button->text() == QStringLiteral("Restore my changes")) {
            button->click();
        }
    }
    QCOMPARE(m_workspace->document()->scenario().training.batch, 77);
}

void TestPreparePage::theSaveButtonEmitsSaveRequested()
{
    QSignalSpy saves(m_page.get(), &PreparePage::saveRequested);
    for (auto* button : m_page->findChildren<QPushButton*>()) {
        if (button->text().startsWith(QStringLiteral("Save scenario"))) {
            button->click();
        }
    }
    QCOMPARE(saves.count(), 1);
}

void TestPreparePage::nothingBeginsWhileAnEntryIsNotAllowed()
{
    using StartBlocker = Workspace::Blocker;
    QSignalSpy refused(m_workspace.get(), &Workspace::refused);
    int checked = 0;
    for (const FormField& field : formFields(m_workspace->document()->scenario())) {
        FieldEditor* editor = m_page->editor(field.info.path);
        if (editor == nullptr || (field.info.type != Type::number && field.info.type != Type::integer)) {
            continue;
        }
        type(editor, QStringLiteral("many"));
        refused.clear();
        m_workspace->start();
        m_workspace->step();
        QVERIFY2(refused.size() == 2, field.info.path.c_str());
        QVERIFY2(m_workspace->run()->phase() == RunSession::Phase::idle, field.info.path.c_str());
        QVERIFY(m_workspace->checkBlocked(StartBlocker::invalidEntry));  // Saving and comparisons check this too.
        QCOMPARE(m_page->firstError(), editor->errorText());
        editor->setValue(formValue(m_workspace->document()->scenario(), field.info.path));
        QVERIFY2(!m_workspace->checkBlocked(StartBlocker::invalidEntry), field.info.path.c_str());
        ++checked;
    }
    QVERIFY(checked >= 20);
}

void TestPreparePage::anotherScenarioForgetsWhatWasRefused()
{
    gossip::Scenario other = m_workspace->document()->scenario();
    other.seed += 1;
    for (int i = 0; i < 2; ++i) {  // The second pass sets an unchanged scenario.
        type(m_page->editor("workers.count"), QStringLiteral("many"));
        QVERIFY(m_workspace->checkBlocked(Workspace::Blocker::invalidEntry));
        m_workspace->document()->setScenario(other);
        QVERIFY(!m_workspace->checkBlocked(Workspace::Blocker::invalidEntry));
        QCOMPARE(m_page->firstError(), QString());
    }
}

void TestPreparePage::pendingInputIsCommittedOnStart()
{
    auto* batch = qobject_cast<QLineEdit*>(m_page->editor("training.batch")->editor());
    batch->setText(QStringLiteral("48"));  // Without finishing the edit.
    QVERIFY(!m_workspace->checkBlocked(Workspace::Blocker::invalidEntry));
    QCOMPARE(m_workspace->document()->scenario().training.batch, 48);
    batch->setText(QStringLiteral("0"));
    QVERIFY(m_workspace->checkBlocked(Workspace::Blocker::invalidEntry));
}

void TestPreparePage::aRefusedEntryOutlivesOtherEditsButNotAnotherScenario()
{
    type(m_page->editor("training.batch"), QStringLiteral("many"));
    type(m_page->editor("network.latency_ms"), QStringLiteral("12.5"));
    QVERIFY(!m_page->firstError().isEmpty());
    Q_EMIT m_page->editor("protocol.id")->edited("protocol.id", "\"easgd\"");  // Rebuilds the form.
    QVERIFY(m_page->editor("training.batch")->enteredText() == QStringLiteral("many"));
    QVERIFY(!m_page->firstError().isEmpty());
    open(QStringLiteral("straggler"));
    QVERIFY(m_page->firstError().isEmpty());
}

void TestPreparePage::correctingAnEntryEmitsBlockerCleared()
{
    QSignalSpy cleared(m_workspace.get(), &Workspace::blockerCleared);
    const QString before = m_page->editor("training.batch")->enteredText();
    for (const bool corrected : {true, false}) {
        type(m_page->editor("training.batch"), QStringLiteral("many"));
        m_workspace->start();
        QCOMPARE(cleared.count(), 0);
        if (corrected) {
            type(m_page->editor("training.batch"), before);
        } else {
            open(QStringLiteral("straggler"));
        }
        QCOMPARE(cleared.count(), 1);
        cleared.clear();
    }
}

void TestPreparePage::aRangeIsTheOneThatTheScenarioTakes()
{
    type(m_page->editor("workers.count"), QStringLiteral("5000"));
    const QString shownError = m_page->editor("workers.count")->errorText();
    QVERIFY2(shownError.contains(QStringLiteral("1–") + QLocale().toString(1024)), qPrintable(shownError));
    QVERIFY(m_page->editor("workers.count")->findChildren<QLabel*>().size() > 0);
    for (const QLabel* label : m_page->editor("workers.count")->findChildren<QLabel*>()) {
        QVERIFY2(!label->text().contains(QStringLiteral("10000")), qPrintable(label->text()));
    }
}

void TestPreparePage::everyRangeIsWholeBesideItsField_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QString>("scenario");
    for (const char* language : {"en", "ja"}) {
        for (const char* scenario : {"two-plants", "averaging", "straggler"}) {
            QTest::addRow("%s %s", language, scenario)
                << QString::fromLatin1(language) << QString::fromLatin1(scenario);
        }
    }
}

void TestPreparePage::everyRangeIsWholeBesideItsField()
{
    QFETCH(QString, language);
    QFETCH(QString, scenario);
    Language uiLanguage;
    uiLanguage.setChoice(language);
    open(scenario);
    m_page->resize(1180 - 72, 680 - 100);  // The smallest window.
    QCoreApplication::processEvents();
    int checked = 0;
    for (const FormField& field : formFields(m_workspace->document()->scenario())) {
        const FieldEditor* editor = m_page->editor(field.info.path);
        if (editor == nullptr || (field.info.type != Type::number && field.info.type != Type::integer)) {
            continue;
        }
        const auto* range = editor->findChild<QLabel*>(QStringLiteral("range"));
        const double most = editor->field().info.maximum * (field.percent ? 100.0 : 1.0);
        QVERIFY2(range->text().endsWith(QLocale().toString(most, 'f', QLocale::FloatingPointShortest)),
                 qPrintable(range->text()));
        QVERIFY2(range->width() >= range->sizeHint().width(), qPrintable(QStringLiteral("%1: %2 of %3 px")
                                                                             .arg(range->text())
                                                                             .arg(range->width())
                                                                             .arg(range->sizeHint().width())));
        QVERIFY2(range->parentWidget()->rect().contains(range->geometry()),
                 qPrintable(QStringLiteral("%1: %2 of %3 px")
                                .arg(range->text())
                                .arg(range->width())
                                .arg(range->sizeHint().width())));
        ++checked;
    }
    QVERIFY(checked >= 12);
    uiLanguage.setChoice(QStringLiteral("en"));
}

void TestPreparePage::editsAreUndoneFieldByField()
{
    QUndoStack* history = m_workspace->document()->history();
    const auto now = [this] { return m_workspace->document()->scenario(); };
    const int batch = now().training.batch;
    type(m_page->editor("training.batch"), QStringLiteral("48"));
    type(m_page->editor("training.batch"), QStringLiteral("64"));
    type(m_page->editor("network.latency_ms"), QStringLiteral("20"));
    QCOMPARE(history->count(), 2);  // Consecutive edits of one field are one undo step.
    QCOMPARE(history->undoText(), engineText(m_page->editor("network.latency_ms")->field().info.label));
    m_page->findChildren<QPushButton*>(QStringLiteral("jump")).last()->click();
    QVERIFY(m_page->editor("network.latency_ms")->visibleRegion().isEmpty());
    history->undo();
    QTRY_VERIFY(!m_page->editor("network.latency_ms")->visibleRegion().isEmpty());  // Undo scrolls to the field.
    QVERIFY(now().network.latencyMs == 0.0);
    QVERIFY(now().training.batch == 64);
    QCOMPARE(m_page->editor("network.latency_ms")->enteredText(), QStringLiteral("0"));
    history->undo();
    QCOMPARE(now().training.batch, batch);
    QVERIFY(!m_workspace->document()->isModified());
    history->redo();
    QCOMPARE(now().training.batch, 64);
    type(m_page->editor("training.batch"), QString::number(batch));  // Retyping the old value removes the undo step.
    QVERIFY(!history->canUndo());
    open(QStringLiteral("straggler"));
    QVERIFY(!history->canUndo());
    QVERIFY(!history->canRedo());
}

void TestPreparePage::aChosenScenarioIsOneStepAndBringsItsFileBack()
{
    QTemporaryDir folder;
    QString why;
    QVERIFY(m_workspace->document()->save(folder.filePath(QStringLiteral("own.json")), &why));
    const QString file = m_workspace->document()->path();
    type(m_page->editor("training.batch"), QStringLiteral("77"));
    auto* list = m_page->findChild<ScenarioList*>();
    for (const int row : {2, 3}) {  // Browse two other scenarios.
        Q_EMIT list->itemClicked(list->item(row));
        QVERIFY(m_workspace->document()->path().isEmpty());
        QVERIFY(!m_workspace->document()->isModified());
    }
    QVERIFY(m_page->findChild<QPushButton*>(QStringLiteral("bringBack"))->isVisible());
    m_workspace->document()->history()->undo();
    m_workspace->document()->history()->undo();
    QCOMPARE(m_workspace->document()->scenario().training.batch, 77);
    QCOMPARE(m_workspace->document()->path(), file);
    QVERIFY(m_workspace->document()->isModified());
    QVERIFY(!m_page->findChild<QPushButton*>(QStringLiteral("bringBack"))->isVisible());
    QVERIFY(m_workspace->document()->save(file, &why));
    m_workspace->document()->history()->undo();  // Undoing the edit departs from the saved file.
    QVERIFY(m_workspace->document()->isModified());
    QVERIFY(m_workspace->document()->path() == file);
}

void TestPreparePage::aPressedCardIsChosenThoughOthersMove()
{
    auto* list = m_page->findChild<ScenarioList*>();
    const QPoint card = list->visualItemRect(list->item(5)).center();  // This card is below the expanded one.
    const QString title = list->item(5)->text();
    // The list waits for the double-click interval. A slow build can take longer for the clicks, so the wait is
    // extended.
    auto* delay = list->findChild<QTimer*>(QString(), Qt::FindDirectChildrenOnly);
    QVERIFY(delay);
    QCOMPARE(delay->interval(), QApplication::doubleClickInterval());
    delay->setInterval(std::chrono::hours(1));
    for (int i = 0; i < 2; ++i) {  // A double click.
        QTest::mousePress(list->viewport(), Qt::LeftButton, {}, card);
        processPendingEvents();
        QTest::mouseRelease(list->viewport(), Qt::LeftButton, {}, card);
    }
    QCOMPARE(scenarioTitle(m_workspace->document()->scenario()), title);
    QCOMPARE(list->currentItem()->text(), title);
    QCOMPARE(m_workspace->document()->history()->count(), 1);
    delay->setInterval(QApplication::doubleClickInterval());
    const auto height = [list](int row) { return list->visualItemRect(list->item(row)).height(); };
    QTRY_VERIFY(height(5) > 2 * height(1));  // The chosen card then expands.
    m_workspace->document()->makeNew();
    list->setFocus();  // Focus moves to the first card without choosing it.
    QTRY_VERIFY(height(1) < 2 * height(2) && height(5) < 2 * height(2));
}

void TestPreparePage::theFieldHandlesUndoWhileTyping()
{
    QLineEdit* batch = qobject_cast<QLineEdit*>(m_page->editor("training.batch")->editor());
    const auto takesUndo = [batch] {
        QKeyEvent key(QEvent::ShortcutOverride, Qt::Key_Z, Qt::ControlModifier);
        key.ignore();
        QCoreApplication::sendEvent(batch, &key);
        return key.isAccepted();
    };
    QVERIFY(!takesUndo());
    batch->selectAll();
    QTest::keyClicks(batch, QStringLiteral("48"));
    QVERIFY(takesUndo());
    QTest::keyClick(batch, Qt::Key_Return);
    QCOMPARE(m_workspace->document()->scenario().training.batch, 48);
    QVERIFY(!takesUndo());
}

void TestPreparePage::theMarkedSectionFollowsScrollingAndFocus()
{
    const auto jumps = m_page->findChildren<QPushButton*>(QStringLiteral("jump"));
    const auto marked = [&jumps] {
        QStringList names;
        for (const QPushButton* jump : jumps) {
            if (jump->isChecked()) {
                names << jump->text();
            }
        }
        return names.join(QLatin1Char('|'));
    };
    const auto scroll = [this](int steps) {
        auto* area = m_page->editor("training.batch")->parentWidget()->parentWidget()->parentWidget();  // the viewport
        for (int i = 0; i < std::abs(steps); ++i) {
            QWheelEvent wheel({50, 50}, area->mapToGlobal(QPointF(50, 50)), {}, {0, steps > 0 ? -120 : 120},
                              Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
            QCoreApplication::sendEvent(area, &wheel);
        }
    };
    QCOMPARE(marked(), jumps.first()->text());
    for (QPushButton* jump : jumps) {  // The last sections cannot scroll to the top.
        jump->click();
        processPendingEvents();
        QCOMPARE(marked(), jump->text());
    }
    type(m_page->editor("stop.epochs"), QStringLiteral("9"));  // This lays out the form again.
    m_page->editor("stop.epochs")->editor()->setFocus();
    QTRY_COMPARE(marked(), QStringLiteral("Stopping"));
    scroll(-200);
    QCOMPARE(marked(), jumps.first()->text());
    scroll(200);
    QCOMPARE(marked(), jumps.last()->text());
    type(m_page->editor("training.batch"), QStringLiteral("0"));
    m_page->revealFirstError();
    QTRY_COMPARE(marked(), QStringLiteral("Model and training"));
    QTRY_VERIFY(!m_page->editor("training.batch")->visibleRegion().isEmpty());

    m_page->setAdvanced(false);
    m_page->editor("stop.epochs")->editor()->setFocus();
    processPendingEvents();
    m_page->setAdvanced(true);
    QTRY_COMPARE(marked(), jumps.first()->text());
}

QTEST_MAIN(TestPreparePage)

}  // namespace test_prepare_page

#include "test_prepare_page.moc"
