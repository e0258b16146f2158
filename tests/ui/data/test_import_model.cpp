// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the choice of the model on the import page, with real folders.
#include "datasets/catalog/inspect.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/random_backbone.h"
#include "tests/ui/support/import_rig.h"
#include "ui/common/forms/backbone_dialog.h"
#include "ui/common/forms/field_editor.h"

#include <gossip/scenario/parser.h>

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

namespace test_import_model {

using namespace gossip;
using namespace gossip::ui;

class TestImportModel : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_backbone = m_rig.folder.filePath(testName() + ".safetensors").toStdString(); }
    void cleanup() { m_rig.close(); }

    void theWinnerIsTrainedAndSmallEditsDoNotCompareAgain()
    {
        test::writeRandomBackbone(m_backbone);
        open(80);
        QVERIFY(m_rig.session->isComparing());
        QVERIFY(m_rig.find<QPushButton>("importSkipComparison")->isVisible());  // The report is already shown.
        QVERIFY(!m_rig.find<QPushButton>("importStudy")->isEnabled());
        QVERIFY(!m_rig.page->blockingReason().isEmpty());
        QVERIFY(waitUntilSettled());
        QCOMPARE(proposed().model.backbone, m_backbone);
        QVERIFY(!proposed().training.augment.flip);
        QCOMPARE(proposed().training.learningRate, m_rig.session->found()->report.proposal.training.learningRate);
        QVERIFY(m_rig.find<QLabel>("importModelNote")->text().contains("on validation data is 100"));
        QVERIFY(m_rig.page->blockingReason().isEmpty());

        const QSignalSpy comparisons(m_rig.session.get(), &ImportSession::comparisonProgressed);
        DatasetSpec dataset = m_rig.session->requested().dataset;
        dataset.import.exclude = {"ok/1.pgm"};
        m_rig.session->setDatasetSpec(dataset, "Exclude");
        QVERIFY(waitUntilSettled());
        QVERIFY(comparisons.isEmpty());
        dataset.split.seed = 2;
        m_rig.session->setDatasetSpec(dataset, "Split");
        QVERIFY(waitUntilSettled());
        QVERIFY(!comparisons.isEmpty());
    }

    void oneControlSwitchesTheWholeRecipe()
    {
        test::writeRandomBackbone(m_backbone);
        open(10);
        const Scenario fromScratch = proposed();
        QVERIFY(waitUntilSettled());
        QCOMPARE(proposed().model.backbone, m_backbone);
        Q_EMIT qobject_cast<QComboBox*>(m_rig.find<FieldEditor>(kBackbonePath)->editor())->activated(0);
        QVERIFY(waitUntilSettled());
        QCOMPARE(toJson(proposed()), toJson(fromScratch));
        m_rig.session->history()->undo();
        QVERIFY(waitUntilSettled());
        QCOMPARE(proposed().model.backbone, m_backbone);
    }

    void skippingOrEditingKeepsTheModel()
    {
        test::writeRandomBackbone(m_backbone);
        const std::vector<std::function<void()>> interruptions{
            [this] { m_rig.find<QPushButton>("importSkipComparison")->click(); },
            [this] {
                m_rig.session->setOverrides({{"model.id", "\"mlp\""}}, "Model", {});
            }};
        for (const auto& interrupt : interruptions) {
            open(80);
            QVERIFY(m_rig.session->isComparing());
            interrupt();
            QVERIFY(m_rig.session->canTrain());
            QVERIFY(m_rig.page->blockingReason().isEmpty());
            QVERIFY(proposed().model.backbone.empty());
            m_rig.close();
        }
    }

    void theOfferLeadsToANewProposal()
    {
        open(10);
        QVERIFY(m_rig.session->canTrain());
        auto* offer = m_rig.find<QPushButton>("importGetBackbone");
        QVERIFY(offer->isVisible());
        offer->click();
        test::writeRandomBackbone(m_backbone);
        m_rig.page->findChild<BackboneDialog*>()->accept();
        QVERIFY(waitUntilSettled());
        QCOMPARE(proposed().model.backbone, m_backbone);
        QVERIFY(!offer->isVisible());
    }

private:
    [[nodiscard]] static QString testName() { return QLatin1String(QTest::currentTestFunction()); }
    [[nodiscard]] Scenario proposed() const { return m_rig.session->scenario(); }
    [[nodiscard]] bool waitUntilSettled() const
    {
        return QTest::qWaitFor([this] { return m_rig.session->canTrain(); }, 10 * ImportRig::kPatienceMs);
    }
    /// Shows the page for \p count dark and as many bright images, and returns the moment that it has its first report.
    void open(int count)
    {
        const QString data = m_rig.folder.filePath(testName());
        user_files::write(data, user_files::images("ok", count, 1) + user_files::images("ng", count, 2, 140));
        qputenv("XDG_CACHE_HOME", m_rig.folder.filePath("cache").toUtf8());
        m_rig.session = std::make_unique<ImportSession>(datasets::inspectDataset, nullptr, m_backbone);
        m_rig.page = std::make_unique<ImportPage>(m_rig.session.get());
        m_rig.page->resize(1208, 704);
        m_rig.page->show();
        m_rig.session->openPath(data);
        QVERIFY(QSignalSpy(m_rig.session.get(), &ImportSession::changed).wait(ImportRig::kPatienceMs));
    }

    ImportRig m_rig;
    std::string m_backbone;
};

QTEST_MAIN(TestImportModel)

}  // namespace test_import_model

#include "test_import_model.moc"
