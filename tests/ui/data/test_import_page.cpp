// SPDX-License-Identifier: GPL-3.0-or-later
// Tests how the import page shows an inspected dataset and what it writes to the scenario, with fake inspection
// results.
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/import_rig.h"
#include "tests/ui/support/user.h"
#include "ui/common/language.h"
#include "ui/data/import/class_merging.h"
#include "ui/data/import/import_assignments.h"
#include "ui/data/import/import_classes.h"
#include "ui/data/import/import_images.h"
#include "ui/data/import/import_warnings.h"

#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

#include <memory>

namespace test_import_page {

using namespace gossip;
using namespace gossip::ui;
using datasets::DataWarning;

namespace {

constexpr int kPatienceMs = ImportRig::kPatienceMs;

/// The names of classes with their members: "OK: good; NG: scratch, dent".
QString textOf(const MergedClasses& classes)
{
    QStringList texts;
    for (const auto& [name, members] : classes) {
        QStringList names;
        for (const std::string& member : members) {
            names << QString::fromStdString(member);
        }
        texts << QStringLiteral("%1: %2").arg(QString::fromStdString(name), names.join(QStringLiteral(", ")));
    }
    return texts.join(QStringLiteral("; "));
}

}  // namespace

class TestImportPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { m_rig.close(); }

    void classesAreMergedLeftOutAndTakenApart();
    void mergedClassesAreCalledByAllTheirMembers();
    void unmergingRestoresTheGoodClassName();
    void onlyTheNewestRequestIsInspected();
    void aCanceledInspectionKeepsThePreviousResult();
    void anUnusableSelectionIsExplainedAndCanBeUndone();
    void aMissingFolderCanBeLocatedAgain();
    void seriousWarningsComeFirst();
    void droppingAClassOnAnotherMergesThem();
    void aTickLeavesAClassOut();
    void manyClassesBecomeTwo();
    void whatIsLeftOutGoesIntoTheScenario();
    void startingTakesWhatThePageShows();
    void nothingStartsBeforeTheInspectionEnds();
    void everyFileIsListedWithItsSplit();
    void sixtyThousandImagesAreShownAsTheyAreSeen();
    void noTextIsCutOff_data();
    void noTextIsCutOff();

private:
    ImportRig m_rig;
};

void TestImportPage::classesAreMergedLeftOutAndTakenApart()
{
    const gossip::ui::ClassNameList found = {"good", "scratch", "dent", "stain"};
    ImportSpec import;
    const auto now = [&] { return activeClasses(import, found); };
    QCOMPARE(textOf(now()), QStringLiteral("good: good; scratch: scratch; dent: dent; stain: stain"));
    setClasses(import, moveToClass(now(), {"dent", "stain"}, "scratch"), found);
    QCOMPARE(textOf(import.classes), QStringLiteral("good: good; scratch: scratch, dent, stain"));
    setClasses(import, excludeClasses(now(), {"good", "stain"}), found);
    QCOMPARE(textOf(import.classes), QStringLiteral("scratch: scratch, dent"));
    setClasses(import, unmergeClasses(now(), {"dent", "good"}), found);
    QCOMPARE(textOf(import.classes), QStringLiteral("good: good; scratch: scratch; dent: dent"));
    setClasses(import, unmergeClasses(now(), {"stain"}), found);
    QVERIFY(import.classes.empty());  // No class is merged or excluded.

    import.goodClass = kOkClassName;
    setClasses(import, binaryClasses(now(), {"good", "stain"}), found);
    QCOMPARE(textOf(import.classes), QStringLiteral("OK: good, stain; NG: scratch, dent"));
    QCOMPARE(import.goodClass, std::string(kOkClassName));
    setClasses(import, unmergeClasses(now(), {"good", "stain"}), found);
    QVERIFY(import.goodClass.empty());  // The OK class no longer exists.

    import.classes = {{"a", { "gone" }}, { "b", { "dent", "gone" } }};  // The dataset has no class "gone".
    QCOMPARE(textOf(now()), QStringLiteral("b: dent"));
}

void TestImportPage::mergedClassesAreCalledByAllTheirMembers()
{
    const gossip::ui::ClassNameList found = {"Cracking", "Hot-Spot", "No-Anomaly", "Shadow", "Vegetation"};
    gossip::ImportSpec import;
    const auto now = [&] { return activeClasses(import, found); };
    const auto first = [&] { return now().front().first; };
    setClasses(import, mergeClasses(now(), {"Cracking", "Hot-Spot"}, "Cracking"), found);
    QCOMPARE(first(), std::string("Cracking + Hot-Spot"));
    setClasses(import, mergeClasses(now(), {"Vegetation"}, first()), found);
    QCOMPARE(first(), std::string("Cracking + Hot-Spot + Vegetation"));
    setClasses(import, mergeClasses(now(), {"Shadow"}, first()), found);
    QCOMPARE(first(), std::string("Cracking + 3"));
    setClasses(import, unmergeClasses(now(), {"Shadow", "Vegetation"}), found);
    QCOMPARE(first(), std::string("Cracking + Hot-Spot"));
    setClasses(import, moveToClass(now(), {"Cracking", "Hot-Spot"}, "hot"), found);  // The user names the class.
    setClasses(import, mergeClasses(now(), {"Shadow"}, "hot"), found);
    QCOMPARE(first(), std::string("hot"));
}

void TestImportPage::unmergingRestoresTheGoodClassName()
{
    const gossip::ui::ClassNameList found = {"Cracking", "Hot-Spot", "intakt"};
    gossip::ImportSpec import;
    import.goodClass = kOkClassName;
    setClasses(import, binaryClasses(activeClasses(import, found), {"intakt"}), found);
    QCOMPARE(import.goodClass, std::string(kOkClassName));
    setClasses(import, unmergeClasses(activeClasses(import, found), {"Cracking", "Hot-Spot"}), found);
    QVERIFY(import.classes.empty());  // No class is merged or excluded.
    QCOMPARE(import.goodClass, std::string("intakt"));
}

void TestImportPage::onlyTheNewestRequestIsInspected()
{
    m_rig.blocksInspection = true;
    m_rig.open({});
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.inspectionCount.load(), 1, kPatienceMs);
    DatasetSpec dataset = m_rig.session->requested().dataset;
    for (int side = 16; side < 26; ++side) {
        dataset.import.height = dataset.import.width = side;
        m_rig.session->setDatasetSpec(dataset, QStringLiteral("size"), "size");
    }
    QCOMPARE(m_rig.session->history()->count(), 1);  // Consecutive edits of one field are one undo step.
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.inspectionCount.load(), 2, kPatienceMs);
    m_rig.blocksInspection = false;
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.session->isReady());
    QCOMPARE(m_rig.inspectionCount.load(), 2);
    QCOMPARE(m_rig.session->found()->report.proposal.dataset.import.height, 25);
}

void TestImportPage::aCanceledInspectionKeepsThePreviousResult()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    const ImportSession::ImportPtr before = m_rig.session->found();
    m_rig.blocksInspection = true;
    m_rig.find<QTreeView>("importClasses")
        ->model()
        ->setData(m_rig.find<QTreeView>("importClasses")->model()->index(2, 0), Qt::Unchecked, Qt::CheckStateRole);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.inspectionCount.load(), 2, kPatienceMs);
    QVERIFY(!m_rig.session->isReady());
    m_rig.session->cancel();
    QVERIFY(m_rig.session->isReady());
    QVERIFY(m_rig.session->found() == before);
    QVERIFY(m_rig.import().classes.empty());
    m_rig.session->history()->redo();
    QVERIFY(!m_rig.import().classes.empty());
    m_rig.blocksInspection = false;
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.session->isReady());
    QVERIFY(m_rig.session->found() != before);

    m_rig.blocksInspection = true;  // The first inspection has no earlier result.
    m_rig.session->openPath(m_rig.folder.path() + QStringLiteral("/other"));
    m_rig.session->cancel();
    QVERIFY(m_rig.session->isEmpty());
    QVERIFY(m_rig.session->found() == nullptr);
    QVERIFY(m_rig.find<QPushButton>("importFolder")->isVisible());
}

void TestImportPage::anUnusableSelectionIsExplainedAndCanBeUndone()
{
    fake::UserDatasetSpec own;
    own.classes = {{"good", 10}, {"bad", 10}};
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    auto* view = m_rig.find<QTreeView>("importClasses");
    view->model()->setData(view->model()->index(1, 0), Qt::Unchecked, Qt::CheckStateRole);
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.session->failure().isEmpty(), kPatienceMs);
    QVERIFY(m_rig.session->found() != nullptr);  // The previous result is still shown.
    QVERIFY(!m_rig.find<QPushButton>("importLearn")->isEnabled());
    QVERIFY(m_rig.page->blockingReason().contains(QStringLiteral("only one class")));
    m_rig.session->history()->undo();
    QVERIFY(m_rig.session->isReady());
    QVERIFY(m_rig.page->blockingReason().isEmpty());
    QVERIFY(m_rig.find<QPushButton>("importLearn")->isEnabled());
    m_rig.session->history()->redo();  // Cached; no new inspection.
    QVERIFY(!m_rig.session->isInspecting());
    QVERIFY(!m_rig.session->failure().isEmpty());
}

void TestImportPage::aMissingFolderCanBeLocatedAgain()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    m_rig.own.classes.resize(1);  // The inspection fails.
    m_rig.session->openPath(m_rig.folder.path() + QStringLiteral("/unplugged"));
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.find<QPushButton>("importFindAgain")->isVisible());
    QVERIFY(!m_rig.find<QPushButton>("importFolder")->isVisible());
    m_rig.session->openPath(m_rig.folder.path());  // This folder exists but is also unusable.
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(!m_rig.find<QPushButton>("importFindAgain")->isVisible());
    QVERIFY(m_rig.find<QPushButton>("importFolder")->isVisible());
    QVERIFY(m_rig.find<QPushButton>("importLookAgain")->isVisible());
}

void TestImportPage::seriousWarningsComeFirst()
{
    fake::UserDatasetSpec own;
    own.warnings = {{DataWarning::Kind::smallClass, false, {"dent has only 10 images", {}}, {}},
                    {DataWarning::Kind::leak, true, {"2 images are in both parts", {}}, {0, 4}},
                    {DataWarning::Kind::nearCopies, false, {"2 images look alike", {}}, {1, 2}}};
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    const auto* warnings = m_rig.page->findChild<ImportWarnings*>();
    const auto lines = [warnings] {
        QStringList seen;
        for (const QLabel* label : warnings->findChildren<QLabel*>()) {
            if (label->isVisible()) {
                seen << label->text();
            }
        }
        return seen;
    };
    QTRY_COMPARE(lines().size(), 4);  // The count includes the title.
    QCOMPARE(lines().at(1), QStringLiteral("2 images are in both parts."));
    const QList<QPushButton*> shows = warnings->findChildren<QPushButton*>(QStringLiteral("importShow"));
    QCOMPARE(shows.size(), 2);
    shows.front()->click();
    const ImportGallery& gallery = m_rig.page->findChild<ImportImages*>()->gallery();
    QVERIFY(gallery.isVisible());
    QCOMPARE(gallery.samples(), (std::vector<std::size_t>{0, 4}));
    QTest::keyClick(m_rig.page->findChild<ImportGallery*>(), Qt::Key_Escape);
    QVERIFY(!gallery.isVisible());
    QVERIFY(warnings->isVisible());
}

void TestImportPage::droppingAClassOnAnotherMergesThem()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    ImportClassModel& model = m_rig.page->findChild<ImportClasses*>()->model();
    const std::unique_ptr<QMimeData> dragged(model.mimeData({model.index(2, 0)}));
    QVERIFY(model.dropMimeData(dragged.get(), Qt::CopyAction, -1, -1, model.index(1, 0)));
    QTRY_COMPARE(textOf(m_rig.import().classes), QStringLiteral("good: good; dent + scratch: scratch, dent"));
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(model.rowCount(), 2);
    QCOMPARE(model.rowCount(model.index(1, 0)), 2);  // The merged classes are child rows.
    QCOMPARE(model.index(1, ImportClassModel::Images).data().toInt(), 20);
    QVERIFY(model.setData(model.index(1, 0), QStringLiteral("  defect "), Qt::EditRole));
    QTRY_COMPARE(textOf(m_rig.import().classes), QStringLiteral("good: good; defect: scratch, dent"));
    m_rig.session->history()->undo();
    m_rig.session->history()->undo();
    QVERIFY(m_rig.import().classes.empty());

    // The same by keyboard.
    auto* view = m_rig.find<QTreeView>("importClasses");
    view->setFocus();
    view->setCurrentIndex(model.index(1, 0));
    QTest::keyClick(view, Qt::Key_Down, Qt::ShiftModifier);
    QVERIFY(m_rig.find<QPushButton>("importMerge")->isEnabled());
    m_rig.find<QPushButton>("importMerge")->click();
    QCOMPARE(textOf(m_rig.import().classes), QStringLiteral("good: good; dent + scratch: scratch, dent"));
}

void TestImportPage::aTickLeavesAClassOut()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    auto* view = m_rig.find<QTreeView>("importClasses");
    view->setFocus();
    view->setCurrentIndex(view->model()->index(1, 0));
    QTest::keyClick(view, Qt::Key_Space);
    QTRY_COMPARE(textOf(m_rig.import().classes), QStringLiteral("good: good; dent: dent"));
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(m_rig.session->found()->report.classNames.size(), std::size_t(2));
    const QModelIndex out = view->model()->index(2, 0);  // The excluded class is listed last.
    QCOMPARE(out.data().toString(), QStringLiteral("scratch"));
    QCOMPARE(out.siblingAtColumn(ImportClassModel::Images).data().toInt(), 10);
    view->setCurrentIndex(out);
    QTest::keyClick(view, Qt::Key_Space);
    QTRY_VERIFY(m_rig.import().classes.empty());
}

void TestImportPage::manyClassesBecomeTwo()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.find<QPushButton>("importOkOrNot")->isEnabled());  // The good class was detected.
    m_rig.find<QPushButton>("importOkOrNot")->click();
    QCOMPARE(textOf(m_rig.import().classes), QStringLiteral("OK: good; NG: scratch, dent"));
    QCOMPARE(m_rig.import().goodClass, std::string("OK"));
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(m_rig.session->found()->report.classes.size(), std::size_t(2));
    QCOMPARE(m_rig.session->found()->report.classes[1].training, std::size_t(16));
}

void TestImportPage::whatIsLeftOutGoesIntoTheScenario()
{
    fake::UserDatasetSpec own;
    own.warnings = {{DataWarning::Kind::copies, false, {"Copies", {}}, {3, 5}}};
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    m_rig.page->findChild<ImportWarnings*>()->findChild<QPushButton*>(QStringLiteral("importShow"))->click();
    auto* gallery = m_rig.page->findChild<ImportGallery*>();
    QTest::keyClick(gallery, Qt::Key_Home);
    QTest::keyClick(gallery, Qt::Key_Right);
    QCOMPARE(gallery->selectedSamples(), (std::vector<std::size_t>{5}));
    QTest::keyClick(gallery, Qt::Key_Delete);
    QCOMPARE(m_rig.import().exclude, std::vector<std::string>{"good/5.png"});
    QVERIFY(m_rig.waitForInspection());
    QCOMPARE(m_rig.session->found()->report.samples[5].part, datasets::Split::excluded);
    m_rig.session->history()->undo();
    QVERIFY(m_rig.import().exclude.empty());
}

void TestImportPage::startingTakesWhatThePageShows()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    const QSignalSpy requests(m_rig.page.get(), &ImportPage::trainingRequested);
    user::click(*m_rig.page, QStringLiteral("Train once"));
    QCOMPARE(requests.count(), 1);
    QCOMPARE(m_rig.session->scenario().dataset.path, m_rig.folder.path().toStdString());
    QCOMPARE(m_rig.session->scenario().training.batch, 16);
}

void TestImportPage::nothingStartsBeforeTheInspectionEnds()
{
    m_rig.blocksInspection = true;
    m_rig.open({});
    QVERIFY(!m_rig.page->blockingReason().isEmpty());
    QVERIFY(user::findIn<QPushButton>(*m_rig.page, QStringLiteral("Train once")) == nullptr);
    m_rig.blocksInspection = false;
    QVERIFY(m_rig.waitForInspection());
    QVERIFY(m_rig.page->blockingReason().isEmpty());
}

void TestImportPage::everyFileIsListedWithItsSplit()
{
    m_rig.open({});
    QVERIFY(m_rig.waitForInspection());
    m_rig.find<QPushButton>("importWhere")->click();
    ImportAssignmentModel& model = m_rig.page->findChild<ImportAssignments*>()->model();
    QCOMPARE(model.rowCount(), 40);
    QTest::keyClicks(m_rig.find<QLineEdit>("importFind"), QStringLiteral("test SCRATCH"));
    QCOMPARE(model.rowCount(), 2);  // All words must match, ignoring case.
    QCOMPARE(model.index(0, ImportAssignmentModel::Name).data().toString(), QStringLiteral("scratch/4.png"));
}

void TestImportPage::sixtyThousandImagesAreShownAsTheyAreSeen()
{
    fake::UserDatasetSpec own;
    own.classes.clear();
    for (int i = 0; i < 100; ++i) {
        own.classes.emplace_back("class " + std::to_string(i), 600);
    }
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    auto* images = m_rig.page->findChild<ImportImages*>();
    gossip::ui::ClassNameList all;
    for (const auto& [name, count] : own.classes) {
        all.push_back(name);
    }
    images->showClasses(m_rig.session->found(), QStringLiteral("all"), all);
    ImportGallery& gallery = images->gallery();
    QCOMPARE(gallery.samples().size(), std::size_t(60000));
    gallery.setParent(nullptr);  // Detach the gallery, which the page currently hides.
    gallery.resize(800, 500);
    gallery.show();
    QTest::keyClick(&gallery, Qt::Key_End);
    QCOMPARE(gallery.selectedSamples(), (std::vector<std::size_t>{59999}));
    // The last image is gray level 599 % 256 all over; it must stand in the lowest row.
    const QImage seen = gallery.viewport()->grab().toImage();
    int found = 0;
    for (int y = seen.height() / 2; y < seen.height(); ++y) {
        for (int x = 0; x < seen.width(); ++x) {
            found += seen.pixelColor(x, y).rgb() == qRgb(87, 87, 87) ? 1 : 0;
        }
    }
    gallery.setParent(images);
    QVERIFY2(found > 500, qPrintable(QString::number(found)));
}

void TestImportPage::noTextIsCutOff_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<int>("classes");
    for (const char* language : {"en", "ja"}) {
        for (const int classes : {2, 100}) {
            QTest::addRow("%s, %d classes", language, classes) << QString::fromLatin1(language) << classes;
        }
    }
}

void TestImportPage::noTextIsCutOff()
{
    QFETCH(QString, language);
    QFETCH(int, classes);
    Language uiLanguage;
    uiLanguage.setChoice(language);
    fake::UserDatasetSpec own;
    own.classes.clear();
    for (int i = 0; i < classes; ++i) {
        own.classes.emplace_back(
            (i % 2 ? "第二工場 外観検査 傷あり " : "surface without any visible defect ") + std::to_string(i), 20);
    }
    own.sites = {"A", "Plant of the very long name in the north"};
    own.warnings = {{DataWarning::Kind::leak, true, {"2 images are in both parts", {}}, {0, 4}},
                    {DataWarning::Kind::unreadable, false, {"3 of 1,200 images could not be read", {}}, {1, 2}}};
    m_rig.open(own);
    QVERIFY(m_rig.waitForInspection());
    for (const QSize size : {QSize(1108, 584), QSize(1208, 704), QSize(1848, 984)}) {
        m_rig.page->resize(size);
        for (const char* view : {"", "importSplit", "importWhere", "importPictures"}) {
            auto* tree = m_rig.find<QTreeView>("importClasses");
            tree->setCurrentIndex(tree->model()->index(0, 0));
            if (*view != '\0') {
                m_rig.find<QPushButton>(view)->click();
            }
            QStringList cut = clippedTexts(m_rig.page.get());
            for (int i = 0; i < 40 && !cut.isEmpty(); ++i) {  // Polls until the layout is done.
                QTest::qWait(50);
                cut = clippedTexts(m_rig.page.get());
            }
            QVERIFY2(cut.isEmpty(), qPrintable(QStringLiteral("%1 px, %2: %3")
                                                   .arg(size.width())
                                                   .arg(QLatin1String(view), cut.join(QLatin1Char('\n')))));
            m_rig.find<QPushButton>("importSplit")->setChecked(false);
            for (QPushButton* back : m_rig.page->findChildren<QPushButton*>(QStringLiteral("importBack"))) {
                if (back->isVisible()) {
                    back->click();
                }
            }
        }
    }
    uiLanguage.setChoice(QStringLiteral("en"));
}

QTEST_MAIN(TestImportPage)

}  // namespace test_import_page

#include "test_import_page.moc"
