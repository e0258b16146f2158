// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the step "Check the data" with the real import, on small generated folders and tables.
// Labels: threads
#include "engine/core/spec/import_spec.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/random_backbone.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/engine_text.h"
#include "ui/common/message_bar.h"
#include "ui/data/import/class_table.h"
#include "ui/data/import/import_page.h"
#include "ui/data/import/import_session.h"
#include "ui/data/import/training_dialog.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSpinBox>

namespace test_import_page {

using namespace gossip;
using namespace gossip::ui;
using user_files::images;

namespace {

/// Two sites, of which only Osaka has dents.
user_files::Files siteImages()
{
    return images("Nagoya/good", 12, 1) + images("Nagoya/scratch", 10, 2) + images("Osaka/good", 14, 3) +
           images("Osaka/scratch", 11, 4) + images("Osaka/dent", 13, 5);
}

/// Returns unrelated images with names such as OK/lot3_4_1_raw.pgm, from six lots of five parts.
user_files::Files imagesOfLots()
{
    user_files::Files files;
    for (int i = 0; i < 60; ++i) {
        const QString name = QString("%1/lot%2_%3_%4_raw.pgm").arg(i % 2 == 0 ? "OK" : "NG").arg(i / 10).arg(i / 2 % 5);
        files.append({name.arg(i % 2).toUtf8(), user_files::image(i)});
    }
    return files;
}

/// Returns 60 rows below a header. No column gives away the result.
QByteArray measurements(char separator)
{
    QByteArray text = "width,height,oven,result\n";
    for (int row = 0; row < 60; ++row) {
        const char* const oven = row % 2 == 0 ? "east," : "west,";
        text += QByteArray::number(row * 37 % 23) + ".5," + QByteArray::number(row * 11 % 17) + ".25," + oven +
                (row % 3 == 0 ? "NG\n" : "OK\n");
    }
    return text.replace(',', separator);
}

}  // namespace

class TestImportPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_rig.open();
    }
    void cleanupTestCase() { m_rig.close(); }

    void theEmptyPageShowsTheExpectedLayouts()
    {
        user::click(window(), "Your data");
        QVERIFY(user::findIn<QWidget>(window(), "Expected layouts") != nullptr);
        QVERIFY(user::findIn<QPushButton>(window(), "Choose a file…") != nullptr);
        QVERIFY(user::findIn<QPushButton>(window(), "Start the study") == nullptr);
        QVERIFY(!user::control<QPushButton>(window(), "2 Result").isEnabled());
    }

    void anEmptyFolderIsReportedOnThePage()
    {
        drop({});
        QVERIFY(!session().failure().isEmpty());
        QVERIFY(user::visibleText(window()).contains(session().failure()));
        QVERIFY(user::findIn<QPushButton>(window(), "Choose a folder…") != nullptr);
        QVERIFY(!window().findChild<MessageBar*>()->isVisible());
    }

    void classesAreCountedBySite()
    {
        drop(siteImages());
        answerQuestions();
        QVERIFY(user::visibleText(window()).contains("2 sites · 60 images"));
        QCOMPARE(countsOf("good"), QStringList({"12", "14"}));
        QCOMPARE(countsOf("dent"), QStringList({"none", "13"}));
        QTRY_VERIFY_WITH_TIMEOUT(!session().examples().image(0).isNull(), user::kPatienceMs);
        QVERIFY(m_rig.lab().settings().scenario().dataset.path.empty());
    }

    void aChangedRoleSwapsTheLevelsAndCanBeUndone()
    {
        drop(siteImages());
        user::choose(window(), "Role of folder level 1", "classes");
        settle();
        QCOMPARE(user::control<QComboBox>(window(), "Role of folder level 2").currentText(), "sites");
        QCOMPARE(countsOf("Osaka").size(), 3);
        user::click(window(), "Undo");
        settle();
        QCOMPARE(countsOf("dent").size(), 2);
    }

    void aQuestionThatIsNotSafeBlocksTheStart()
    {
        drop(images("alpha", 12, 1) + images("beta", 12, 2));  // Neither name says which class is good.
        QVERIFY(!report().questions.empty());
        QVERIFY(!report().questions.front().isSafe);
        QVERIFY(user::visibleText(window()).contains(engineText(report().questions.front().text)));
        QVERIFY(!user::control<QPushButton>(window(), "Start the study").isEnabled());
        answerQuestions();
        QVERIFY(user::control<QPushButton>(window(), "Start the study").isEnabled());
    }

    void thePartIsChosenAmongTheFieldsOfTheNames()
    {
        drop(imagesOfLots());
        auto& none = user::control<QPushButton>(window(), "No field");
        auto& lot = user::control<QPushButton>(window(), "Field 1 is the part");
        auto& number = user::control<QPushButton>(window(), "Field 2 is the part");
        QVERIFY(lot.isChecked());
        QCOMPARE(lot.text(), "lot0\nlot0\nlot5");
        QTest::mouseClick(&none, Qt::LeftButton);
        settle();
        QVERIFY(!lot.isChecked());

        QTest::mouseClick(&lot, Qt::LeftButton);
        settle();
        QVERIFY(!none.isChecked());
        QVERIFY(user::visibleText(window()).contains("(parts: 6)"));
        QCOMPARE(lot.nextInFocusChain(), &number);
        QTest::keyPress(&number, Qt::Key_Space, Qt::ShiftModifier);
        QTest::keyRelease(&number, Qt::Key_Space);
        settle();
        QVERIFY(user::visibleText(window()).contains("(parts: 30)"));
        QTest::keyClick(&number, Qt::Key_Space);
        settle();
        QVERIFY(!lot.isChecked());
        QCOMPARE(session().scenario().dataset.import->partPattern, "field2");

        user::click(window(), "Undo");
        settle();
        QVERIFY(lot.isChecked());
        user::click(window(), "No field");
        settle();
        QCOMPARE(report().samples.front().part, "");
    }

    void aStudyWaitsForTheFieldOfThePartIfSeveralCouldBeIt()
    {
        user_files::Files files;
        for (int i = 0; i < 8 * 8; ++i) {
            const QString name = QString("%1/%2_%3.pgm").arg((i + i / 8) % 2 == 0 ? "OK" : "NG").arg(i / 8).arg(i % 8);
            files.append({name.toUtf8(), user_files::image(i)});
        }
        drop(files);
        QVERIFY(user::visibleText(window()).contains("Which field of the file names identifies the part?"));
        QVERIFY(!user::control<QPushButton>(window(), "Start the study").isEnabled());
        user::click(window(), "Field 2 is the part");
        settle();
        QVERIFY(user::control<QPushButton>(window(), "Start the study").isEnabled());
        QCOMPARE(session().scenario().dataset.import->partPattern, "field2");
    }

    void aFieldThatLeavesNothingToTestCanBeTakenBack()
    {
        drop(imagesOfLots());
        user::click(window(), "Field 4 is the part");
        settle();
        QVERIFY(!session().failure().isEmpty());
        user::click(window(), "No field");
        settle();
        QVERIFY(session().canStart());
    }

    void oneClickTestsAllInFiveFolds()
    {
        drop(images("train/OK", 30, 1) + images("train/NG", 15, 2) + images("val/OK", 10, 3) + images("val/NG", 5, 4));
        QVERIFY(user::findIn<QPushButton>(window(), "No field") == nullptr);  // These names have only one field.
        user::click(window(), "Test all in five folds");
        settle();
        QVERIFY(user::visibleText(window()).contains("5 folds"));
        user::choose(window(), "Role of folder level 1", "training or test");
        settle();
        QVERIFY(session().found()->data->import.hasGivenTest);
    }

    void theGoodClassIsChosenInTheTable()
    {
        drop(siteImages());
        QVERIFY(user::control<QPushButton>(window(), "good is the good class").isChecked());
        user::click(window(), "dent is the good class");
        settle();
        QCOMPARE(report().goodClass, std::string("dent"));
        QVERIFY(!user::control<QPushButton>(window(), "good is the good class").isChecked());
        user::click(window(), "dent is the good class");
        settle();
        QVERIFY(report().goodClass.empty());
    }

    void foldersSideBySideAreTheClasses()
    {
        user_files::write(m_folder->path(), images("良品", 12, 1) + images("キズ", 12, 2) + images("dent", 12, 3));
        dropFiles(window(), {m_folder->filePath("良品"), m_folder->filePath("dent")});
        settle();
        QCOMPARE(report().classes.size(), std::size_t(2));
    }

    void aWarningListsItsFiles()
    {
        drop(siteImages() + user_files::Files{{"Osaka/good/broken.png", "not an image"}});
        QStringList listed;
        for (QPushButton* button : window().findChildren<QPushButton*>()) {
            if (button->isVisible() && button->text() == "Which ones?") {
                button->click();
            }
        }
        for (const QPlainTextEdit* list : window().findChildren<QPlainTextEdit*>()) {
            listed << list->toPlainText();
        }
        QVERIFY(listed.join(u'\n').contains("Osaka/good/broken.png: "));
    }

    void thePreviewRepairsATableThatFails()
    {
        drop({{"parts.csv", "Inspection report\n" + measurements(';')}}, "parts.csv");
        QCOMPARE(user::control<QSpinBox>(window(), "Header row").value(), 2);
        user::control<QSpinBox>(window(), "Header row").setValue(1);
        settle();
        QVERIFY(!user::control<QPushButton>(window(), "Start the study").isEnabled());
        user::control<QSpinBox>(window(), "Header row").setValue(2);
        settle();
        user::choose(window(), "Delimiter", "semicolon");
        settle();
        user::choose(window(), "Role of result", "class");
        settle();
        user::choose(window(), "Role of oven", "site");
        settle();
        QCOMPARE(countsOf("NG"), QStringList({"10", "10"}));
        user::choose(window(), "Role of height", "not used");
        settle();
        QCOMPARE(session().found()->data->shape.size(), std::size_t(1));
        user::choose(window(), "Role of oven", "not used");
        settle();
        QVERIFY(report().sites.empty());
    }

    void theLastOfManyColumnsGetsItsRoleWhenItComesIntoView()
    {
        QByteArray table;
        for (int row = 0; row <= 40; ++row) {
            for (int column = 0; column < 200; ++column) {
                table +=
                    (row == 0 ? 'm' + QByteArray::number(column) : QByteArray::number(row * (column + 7) % 43 + 0.5)) +
                    ',';
            }
            table += row == 0 ? "result\n" : QByteArray(row % 2 == 0 ? "OK\n" : "NG\n");
        }
        drop({{"wide.csv", table}}, "wide.csv");
        QScrollBar* bar = user::control<QTableWidget>(window(), "Preview of the table").horizontalScrollBar();
        bar->setValue(bar->maximum());
        user::choose(window(), "Role of m199", "not used");
        settle();
        QCOMPARE(session().requested().dataset.import->leaveOut, std::vector<std::string>{"m199"});
    }

    void aColumnOfAListCanLoseItsRole()
    {
        QByteArray list = "file,site,class\n";
        for (int i = 0; i < 40; ++i) {
            const char* const suffixAndSite = i < 20 ? ".pgm,A," : ".pgm,B,";
            list += QByteArray::number(i) + suffixAndSite + (i % 2 == 0 ? "OK\n" : "NG\n");
        }
        drop(images("all", 40, 1) + user_files::Files{{"all/list.csv", list}});
        QCOMPARE(report().sites.size(), std::size_t(2));
        user::choose(window(), "Role of site", "not used");
        settle();
        QCOMPARE(session().failure(), QString());
        QVERIFY(report().sites.empty());
    }

    void theDialogChangesTrainingAndMergesClasses()
    {
        drop(images("good", 20, 1) + images("scratch", 20, 2) + images("dent", 20, 3));
        user::click(window(), "Change…");
        const auto& dialog = *window().findChild<TrainingDialog*>();
        user::choose(dialog, "False alarms", "2 %");
        user::choose(dialog, "Image size", "32 × 32");
        settle();
        QCOMPARE(session().falseAlarmRate(), 0.02);
        QCOMPARE(session().found()->data->shape.width, 32);
        QVERIFY(user::visibleText(window()).contains("2 % false alarms"));

        const auto& merging = user::control<QTableWidget>(dialog, "Merge classes");
        for (int row = 0; row < merging.rowCount(); ++row) {
            if (merging.item(row, 0)->text() != "good") {
                merging.item(row, 1)->setText("defect");
            }
        }
        settle();
        QCOMPARE(report().classes.size(), std::size_t(2));
        QVERIFY(!countsOf("defect").isEmpty());
    }

    void anInstalledBackboneIsUsedUntilTheUserDeclines()
    {
        user_files::write(m_folder->filePath("parts"), siteImages());
        const std::string backbone = m_folder->filePath("weights.safetensors").toStdString();
        ImportSession import(backbone);
        const ImportPage page(import);
        import.openPath(m_folder->filePath("parts"));
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), user::kPatienceMs);
        QVERIFY(user::findIn<QPushButton>(page, "Get the pretrained model…") != nullptr);

        test::writeRandomBackbone(backbone);
        import.rescan();
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), user::kPatienceMs);
        QCOMPARE(import.scenario().model.backbone, backbone);
        QVERIFY(user::findIn<QPushButton>(page, "Get the pretrained model…") == nullptr);
        import.setBackbone({});
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), user::kPatienceMs);
        QVERIFY(import.scenario().model.backbone.empty());
    }

    void withABackboneThereIsOneResultAndOneProgress()
    {
        user_files::write(m_folder->filePath("parts"), siteImages());
        ImportSession import(test::writeRandomBackbone(m_folder->filePath("weights.safetensors").toStdString()));
        import.openPath(m_folder->filePath("parts"));
        const QSignalSpy results(&import, &ImportSession::inspected);
        std::vector<int> percents;
        connect(&import, &ImportSession::progressed, [&percents](int percent) { percents.push_back(percent); });
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), user::kPatienceMs);
        QCOMPARE(results.size(), 1);
        QVERIFY(percents.size() > 1);
        QVERIFY(std::ranges::is_sorted(percents));
    }

    void aCropIsDraggedMovedByKeysAndRemoved()
    {
        user_files::write(m_folder->filePath("parts"),
                          user_files::wideImages("good", 3, false) + user_files::wideImages("pit", 2, true));
        ImportSession import(test::writeRandomBackbone(m_folder->filePath("weights.safetensors").toStdString()));
        ImportPage page(import);
        page.resize(1366, 768);
        page.show();
        import.openPath(m_folder->filePath("parts"));
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), user::kPatienceMs);
        const ImageShape uncropped = import.found()->data->shape;

        user::click(page, "Crop…");
        QWidget& view = user::control<QWidget>(*page.findChild<QDialog*>(), "Crop rectangle");
        const QImage empty = view.grab().toImage();
        QTRY_VERIFY_WITH_TIMEOUT(view.grab().toImage() != empty, user::kPatienceMs);
        QTest::mousePress(&view, Qt::LeftButton, {}, {view.width() / 10, view.height() / 2});
        QTest::mouseMove(&view, {-20, -20});
        QTest::mouseRelease(&view, Qt::LeftButton, {}, {-20, -20});
        QTest::keyClick(&view, Qt::Key_Right);
        QTest::keyClick(&view, Qt::Key_Up, Qt::ShiftModifier);
        user::click(*view.window(), "Apply");
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady() && page.findChild<QDialog*>() == nullptr, user::kPatienceMs);
        const ImageArea crop = import.scenario().dataset.import->crop;
        QVERIFY(crop.left == 0.01);
        QVERIFY(crop.top == 0.0);
        QVERIFY(std::abs(crop.right - 0.11) < 0.01);
        QVERIFY(std::abs(crop.bottom - 0.49) < 0.01);
        QCOMPARE(import.found()->data->shape.width, import.found()->report.sizes.front().width);  // At full size.
        QVERIFY(!import.scenario().model.backbone.empty());

        user::click(page, "Crop…");
        user::click(*page.findChild<QDialog*>(), "Whole image");
        user::click(*page.findChild<QDialog*>(), "Apply");
        QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), user::kPatienceMs);
        QVERIFY(import.scenario().dataset.import->crop.isWhole());
        QVERIFY(import.found()->data->shape == uncropped);
    }

    void cancelingTheFirstReadingClosesTheData()
    {
        user_files::write(m_folder->path(), siteImages());
        dropFiles(window(), {m_folder->path()});
        user::control<QPushButton>(window(), "Cancel").click();
        QVERIFY(session().isEmpty());
        QVERIFY(user::findIn<QWidget>(window(), "Expected layouts") != nullptr);
    }

    void answersWithLongNamesFitThePage()
    {
        user_files::Files files = siteImages();
        QByteArray list = "file,class\n";
        for (const user_files::File& file : files) {
            list += file.name + (list.size() % 3 == 0 ? ",ok\n" : ",ng\n");
        }
        files += user_files::Files{{QByteArray(120, 'a') + ".csv", list}, {QByteArray(120, 'b') + ".csv", list}};
        drop(files);
        QVERIFY(user::visibleText(*window().findChild<ImportPage*>()).contains("aaaa.csv"));
        QCOMPARE(window().findChild<ImportPage*>()->findChild<QScrollArea*>()->horizontalScrollBar()->maximum(), 0);
    }

    void theDataStayAndFitInJapanese()
    {
        user_files::write(m_folder->filePath("images"), siteImages());
        user_files::write(m_folder->path(), {{"parts.csv", measurements(',')}});
        user_files::write(m_folder->filePath("lots"), imagesOfLots());
        for (const char* source : {"images", "lots", "parts.csv"}) {
            m_rig.open();
            drop({}, source);
            chooseMenuItem(window(), {"View", "Language", "日本語"});
            processPendingEvents();
            QVERIFY(user::visibleText(window()).contains(source));
            QCOMPARE(clippedTexts(&window()), QStringList());
            const auto* body = window().findChild<ImportPage*>()->findChild<QScrollArea*>();
            QCOMPARE(body->verticalScrollBar()->maximum(), 0);
            QCOMPARE(body->horizontalScrollBar()->maximum(), 0);
        }
    }

private:
    [[nodiscard]] MainWindow& window() const { return *m_rig.window; }
    [[nodiscard]] ImportSession& session() const { return window().sessions().yourData.importSession(); }
    [[nodiscard]] const datasets::ImportReport& report() const { return session().found()->report; }

    void settle() const
    {
        QTRY_VERIFY_WITH_TIMEOUT(!session().isInspecting(), user::kPatienceMs);
        processPendingEvents();
    }

    /// Writes the files and drops their folder, or the item \p name in it.
    void drop(const user_files::Files& files, const QString& name = {})
    {
        user_files::write(m_folder->path(), files);
        dropFiles(window(), {name.isEmpty() ? m_folder->path() : m_folder->filePath(name)});
        settle();
    }

    /// Gives the first answer to every question. Two answers must suffice.
    void answerQuestions()
    {
        for (int answers = 0; answers < 2 && !report().questions.empty(); ++answers) {
            user::click(window(), engineText(report().questions.front().choices.front().label));
            settle();
        }
        QVERIFY(report().questions.empty());
    }

    /// Returns the numbers that the class table shows for a class.
    [[nodiscard]] QStringList countsOf(const QString& name) const
    {
        const auto& table = user::control<ClassTable>(window(), "Classes");
        QStringList counts;
        for (int row = 0; row < table.rowCount(); ++row) {
            const bool isWanted = user::visibleText(*table.cellWidget(row, 0)) == name;
            for (int column = 2; isWanted && column < table.columnCount(); ++column) {
                counts << table.item(row, column)->text();
            }
        }
        return counts;
    }

    WindowRig m_rig;
    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_MAIN(TestImportPage)

}  // namespace test_import_page

#include "test_import_page.moc"
