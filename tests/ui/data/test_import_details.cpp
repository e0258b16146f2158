// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the parts of the import page other than the class list, with fake inspection results.
#include "tests/ui/support/import_rig.h"
#include "ui/common/forms/field_editor.h"
#include "ui/data/import/augmentation_preview.h"
#include "ui/data/import/import_assignments.h"
#include "ui/data/import/import_images.h"
#include "ui/data/import/import_notice.h"
#include "ui/data/import/import_split.h"
#include "ui/data/import/import_warnings.h"

#include <QComboBox>
#include <QFile>
#include <QLineEdit>
#include <QPushButton>
#include <QSlider>
#include <QTest>

#include <algorithm>
#include <set>

namespace test_import_details {

using namespace gossip;
using namespace gossip::ui;
using datasets::DataWarning;

namespace {

constexpr int kPatienceMs = ImportRig::kPatienceMs;
constexpr auto kFlip = "training.augment.flip";
constexpr auto kBrightness = "training.augment.brightness";
constexpr auto kValidationSharePath = "dataset.split.validation_share";

}  // namespace

class TestImportDetails : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { m_rig.close(); }

    void nearCopiesAreFoundWithoutAWarning();
    void everyAugmentationIsPreviewedSeparately();
    void unreadableFilesAreLeftOutForGood();
    void splitAssignmentsCanBeSaved();
    void aPatternShowsThePartsThatItFinds();
    void reinspectionShowsTheRemainingTime();
    void aValidationShareIsProposedUntilTheUserSetsOne();

private:
    FieldEditor* field(const char* path) { return m_rig.find<FieldEditor>(path); }
    void choose(const char* path, const char* value);
    /// Returns the first pixel of each of the twelve previews of an augmentation setting.
    std::set<QRgb> shades(const char* path);
    [[nodiscard]] bool showsText(const QString& text) const;

    ImportRig m_rig;
};

void TestImportDetails::choose(const char* path, const char* value)
{
    auto* choice = qobject_cast<QComboBox*>(field(path)->editor());
    Q_EMIT choice->activated(choice->findData(QLatin1String(value)));
}

std::set<QRgb> TestImportDetails::shades(const char* path)
{
    std::set<QRgb> seen;
    for (const QImage& look : m_rig.find<AugmentationPreview>(path)->previews()) {
        seen.insert(look.pixel(0, 0));
    }
    return seen;
}

bool TestImportDetails::showsText(const QString& text) const
{
    const QList<QLabel*> labels = m_rig.page->findChildren<QLabel*>();
    return std::any_of(labels.begin(), labels.end(),
                       [&](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
}

void TestImportDetails::nearCopiesAreFoundWithoutAWarning()
{
    fake::UserDatasetSpec own;
    own.similarPairs = {{0, 1, 0.01}, {1, 2, 0.3}, {0, 2, 0.395}};
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.session->found()->report.warnings.empty());
    m_rig.find<QPushButton>("importNearCopies")->click();
    const ImportGallery& gallery = m_rig.page->findChild<ImportImages*>()->gallery();
    QVERIFY(gallery.isVisible());
    using Samples = std::vector<std::size_t>;
    QTRY_COMPARE_WITH_TIMEOUT(gallery.samples(), (Samples{0, 1}), kPatienceMs);
    auto* slider = m_rig.find<QSlider>("importAlike");
    slider->setValue(35);
    QTRY_COMPARE_WITH_TIMEOUT(gallery.samples(), (Samples{0, 1, 1, 2}), kPatienceMs);
    slider->setValue(slider->maximum());  // The slider's maximum also has an effect.
    QTRY_COMPARE_WITH_TIMEOUT(gallery.samples(), (Samples{0, 1, 1, 2, 0, 2}), kPatienceMs);
    QCOMPARE(slider->maximum(), 40);
    slider->setValue(0);
    QTRY_VERIFY_WITH_TIMEOUT(gallery.samples().empty(), kPatienceMs);
}

void TestImportDetails::everyAugmentationIsPreviewedSeparately()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    auto* other = m_rig.find<QPushButton>("importOtherPicture");
    QVERIFY(shades(kFlip).empty());
    QVERIFY(shades(kBrightness).empty());
    QVERIFY(!other->isVisible());
    qobject_cast<QAbstractButton*>(field(kFlip)->editor())->click();
    field(kBrightness)->enterText(QStringLiteral("20"));
    QVERIFY(m_rig.find<AugmentationPreview>(kFlip)->isVisibleTo(m_rig.page.get()));
    QCOMPARE(m_rig.find<AugmentationPreview>(kFlip)->previews().size(),
             std::size_t(AugmentationPreview::kPreviewCount));
    const std::set<QRgb> first = shades(kFlip);
    QCOMPARE(first.size(), std::size_t(1));  // The flip preview ignores the brightness setting.
    QVERIFY(shades(kBrightness).size() > 3);
    QVERIFY(shades("training.augment.contrast").empty());
    other->click();
    QCOMPARE(shades(kFlip).size(), std::size_t(1));
    QVERIFY(shades(kFlip) != first);
}

void TestImportDetails::unreadableFilesAreLeftOutForGood()
{
    fake::UserDatasetSpec own;
    own.warnings = {{DataWarning::Kind::unreadable, false, {"2 pictures could not be read.", {}}, {3, 25}}};
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    m_rig.find<QPushButton>("importLeaveUnreadable")->click();
    QCOMPARE(m_rig.import().exclude, (std::vector<std::string>{"good/3.png", "scratch/5.png"}));
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.session->isReady());
    QVERIFY(m_rig.page->blockingReason().isEmpty());
    QCOMPARE(m_rig.session->scenario().dataset.import.exclude, m_rig.import().exclude);
}

void TestImportDetails::splitAssignmentsCanBeSaved()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    m_rig.find<QPushButton>("importWhere")->click();
    const auto* places = m_rig.page->findChild<ImportAssignments*>();
    const QString path = m_rig.folder.filePath(QStringLiteral("where.csv"));
    QCOMPARE(places->save(path), QString());
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray table = file.readAll();
    QCOMPARE(table, QByteArray::fromStdString(datasets::splitAssignmentCsv(m_rig.session->found()->report)));
    QCOMPARE(table.count('\n'), 41);  // The file has a header and all 40 samples.
    const QString why = places->save(QStringLiteral("/proc/nowhere/where.csv"));
    QVERIFY2(why.contains(QStringLiteral("Cannot write")), qPrintable(why));
}

void TestImportDetails::aPatternShowsThePartsThatItFinds()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    const auto* lots = m_rig.find<QLabel>("importLots");
    m_rig.find<QPushButton>("importSplit")->click();
    QVERIFY(!lots->isVisible());
    choose("dataset.split.kind", "group");
    choose("dataset.split.group_from", "pattern");
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(lots->isVisible());
    auto* pattern = qobject_cast<QLineEdit*>(field("dataset.split.pattern")->editor());
    pattern->setText(QStringLiteral("^([0-2])\\."));  // The edit is not committed yet.
    QTRY_COMPARE_WITH_TIMEOUT(
        lots->text(), QStringLiteral("3 part(s) found: 0 (3), 1 (3), 2 (3) (31 name(s) without a match)"), kPatienceMs);
    pattern->setText(QStringLiteral("^([a-z"));
    QTRY_VERIFY_WITH_TIMEOUT(lots->text().contains(QStringLiteral("not a regular expression")), kPatienceMs);
    QVERIFY(m_rig.session->requested().dataset.split.pattern != pattern->text().toStdString());
    QVERIFY(showsText(QStringLiteral("Images of the same part or lot stay in the same split")));
}

void TestImportDetails::reinspectionShowsTheRemainingTime()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    m_rig.blocksInspection = true;
    m_rig.session->reinspect();
    QTRY_VERIFY_WITH_TIMEOUT(showsText(QStringLiteral(" left. Everything stays on this PC.")), kPatienceMs);
    QVERIFY(
        ImportNotice::remainingTimeText(*m_rig.session, 1.0).startsWith(QStringLiteral("Almost done")));  // not "0.0 s"
    m_rig.blocksInspection = false;
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(!showsText(QStringLiteral(" left. ")));
}

void TestImportDetails::aValidationShareIsProposedUntilTheUserSetsOne()
{
    fake::UserDatasetSpec own;
    own.proposedShare = 0.15;
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(showsText(QStringLiteral("24 for training, 8 for validation, 8 for testing")));
    QCOMPARE(field(kValidationSharePath)->value(), std::string("0.15"));
    m_rig.find<QPushButton>("importOkOrNot")->click();  // This triggers a new inspection.
    m_rig.own.proposedShare = 0.2;
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(m_rig.session->requested().dataset.split.validationShare, 0.2);
    QVERIFY(m_rig.page->blockingReason().isEmpty());
    const DatasetSpec taken = m_rig.session->scenario().dataset;
    QCOMPARE(taken.split.validationShare, 0.2);

    field(kValidationSharePath)->enterText(QStringLiteral("0"));
    QVERIFY(m_rig.waitForInspection());
    m_rig.session->reinspect();
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(m_rig.session->requested().dataset.split.validationShare, 0.0);
    QVERIFY(m_rig.session->found()->data->validation.labels.empty());
    m_rig.session->history()->undo();
    m_rig.session->history()->undo();
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(m_rig.session->requested().dataset.split.validationShare, 0.2);
}

QTEST_MAIN(TestImportDetails)

}  // namespace test_import_details

#include "test_import_details.moc"
