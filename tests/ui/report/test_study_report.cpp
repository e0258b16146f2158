// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the report and the workbook of a study by reading them back with poppler and openpyxl.
#include "datasets/catalog/catalog.h"
#include "engine/compare/comparison.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/study/study_page.h"
#include "engine/report/study/study_report.h"
#include "engine/study/study_driver.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/programs.h"
#include "tests/support/run_files.h"
#include "tests/support/sample_studies.h"
#include "tests/ui/support/user.h"
#include "ui/common/report_dialog.h"
#include "ui/report/report_file.h"
#include "ui/report/report_language.h"

#include <QCheckBox>
#include <QComboBox>
#include <QJsonArray>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSettings>
#include <QStandardPaths>

#include <algorithm>
#include <ctime>

namespace test_study_report {

using namespace gossip;
using namespace gossip::test;
using namespace gossip::ui;

namespace {

QString withoutSpaces(QString text)
{
    text.removeIf([](QChar c) { return c.isSpace(); });
    return text;
}

/// Returns the text of each page in the order in which it was drawn.
QStringList pagesOf(const QString& pdf)
{
    return runProgram("pdftotext", {"-raw", pdf, "-"}).out.split(u'\f', Qt::SkipEmptyParts);
}

QStringList textsOf(const StudyPage& page, const ReportLanguage& language)
{
    std::vector<LocalizedText> all{page.headline, page.explanation, page.kinds.text, page.nextStep};
    for (const StudyPage::Chart& chart : page.charts) {
        all.insert(all.end(), {chart.title, chart.caption});
        for (const StudyPage::Bar& bar : chart.bars) {
            all.insert(all.end(), {bar.label, bar.text});
        }
    }
    for (const StudyPage::Fact& fact : page.facts) {
        all.insert(all.end(), {fact.value, fact.meaning});
    }
    QStringList texts;
    for (const LocalizedText& text : all) {
        texts << language.text(text);
    }
    return texts;
}

/// Returns a study with 50 sites and 30 warnings, all with long names.
Study largeStudy(const std::string& name)
{
    Study study = sampleStudy({.defects = 10, .sites = 50});
    study.data.warnings.isSynthetic = true;
    study.data.warnings.general.assign(
        30, {"A warning of the import that names %1 and %2, and then goes on to explain at some length what the "
             "consequences are and what the user should do about them.",
             {name, name}});
    for (SiteCounts& site : study.data.sites) {
        site.name = name;
    }
    return study;
}

StudyImages nineImages(int height, int width)
{
    const ImageShape shape{3, height, width};
    StudyImages images;
    for (int i = 0; i < 9; ++i) {
        images.push_back({StudyImage::Outcome(i / 3), "dent", shape,
                          std::vector<std::uint8_t>(shape.size(), std::uint8_t(i)),
                          "part" + std::to_string(i) + ".png"});
    }
    return images;
}

ProductionAssumptions somePrices(double missPrice)
{
    return {.defectsPerThousand = 10.0, .missPrice = missPrice, .falseAlarmPrice = 20.0, .partsPerMonth = 100000.0};
}

bool hasImages(const QString& pdf)
{
    return contentOf(pdf).contains("/Subtype /Image");
}

}  // namespace

class TestStudyReport : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void thePageComesFirstThenGossipThenTheEvidence();
    void fivePagesSufficeForAnyData();
    void thereAreNoScenarioKeysAndNoCutOffSentences();
    void aStudyOnSeveralPcsMentionsNoCentralizedModel();
    void imagesAreLargeAndNamed();
    void theCommandAddsImagesOnlyOnRequest();
    void givenPricesReplaceTheStoredOnes();
    void amountsAreSaidAsInJapanese();
    void theDateIsLocal();
    void theWorkbookBeginsWithTheStudyPage();
    void oneClickSavesAndTheFieldsAreRemembered();

private:
    [[nodiscard]] QString write(const report::Document& document, const char* name, const char* language) const;

    QTemporaryDir m_dir;
    QString m_path = m_dir.filePath("study");
    std::string m_folder = m_path.toStdString();
};

QString TestStudyReport::write(const report::Document& document, const char* name, const char* language) const
{
    const QString path = m_dir.filePath(name);
    if (const Result<void> written = writeReport(document, path.toStdString(), language); !written) {
        qFatal("%s", written.error().str().c_str());
    }
    return path;
}

void TestStudyReport::initTestCase()
{
    if (QStandardPaths::findExecutable("pdftotext").isEmpty()) {
        QSKIP("pdftotext is not installed (poppler-utils): the reports are not read back");
    }
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_dir.filePath("settings"));
    qputenv("HOME", m_dir.path().toUtf8());
    qunsetenv("XDG_CONFIG_HOME");
    const Scenario scenario = scenarioFrom(
        R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes", "train_limit": 600, "test_limit": 200,
        "import": {"good_class": "rising"}},
        "model": {"id": "softmax"}, "workers": {"count": 3}, "training": {"batch": 8}, "stop": {"epochs": 1}})");
    const Result<DatasetPtr> data = datasets::load(scenario.dataset);
    QVERIFY(data);
    QVERIFY(runStudy({.folder = m_folder, .scenario = scenario, .load = [&data](const Scenario&) { return data; }}));
}

void TestStudyReport::thePageComesFirstThenGossipThenTheEvidence()
{
    for (const SampleStudyKind& kind : kSampleStudyKinds) {
        const Study study = sampleStudy(kind);
        const report::Document document = report::buildStudyReport(study, {}, sampleStudyImages(), {});
        for (const char* code : {"en", "ja"}) {
            const QString pdf = write(document, "report.pdf", code);
            const QStringList pages = pagesOf(pdf);
            QVERIFY(pages.size() <= 4);
            QVERIFY(hasImages(pdf));
            const ReportLanguage language(code);
            const auto shows = [&](const QString& page, const LocalizedText& text) {
                return withoutSpaces(page).contains(withoutSpaces(language.text(text)));
            };
            for (const QString& text : textsOf(studyPage(study), language)) {
                QVERIFY2(withoutSpaces(pages.front()).contains(withoutSpaces(text)), qPrintable(text));
            }
            QCOMPARE(shows(pages.join(u' '), {"Models and sums travel", {}}), !studyPage(study).sites.empty());
            QVERIFY(shows(pages.back(), studyPage(study).evidence.back().text));
        }
    }
}

void TestStudyReport::aStudyOnSeveralPcsMentionsNoCentralizedModel()
{
    const Study study = sampleStudy({StudyVerdict::open, 0.1, 0.1, 0.7, 100, 2, false, 1});
    QCOMPARE(studyPage(study).charts.front().bars.size(), std::size_t(2));
    const QString text =
        pagesOf(write(report::buildStudyReport(study, {}, {}, {}), "pcs.pdf", "en")).join(u' ').simplified();
    QVERIFY(text.contains("on its own PC"));
    QVERIFY(text.contains("have every site agree"));
    QVERIFY(!text.contains(QRegularExpression("[Cc]entralized|[Aa]ll-reduce|policy")));
}

void TestStudyReport::fivePagesSufficeForAnyData()
{
    for (const auto& [code, letter] : {std::pair("en", "W"), std::pair("ja", "傷")}) {
        const std::string name = QString(letter).repeated(500).toStdString();
        const report::StudyReportOptions options{.title = name, .author = name, .company = name};
        const report::Document document = report::buildStudyReport(largeStudy(name), {}, nineImages(64, 64), options);
        const QStringList pages = pagesOf(write(document, "large.pdf", code));
        QVERIFY2(pages.size() <= 5, qPrintable(QString::number(pages.size())));
    }
}

void TestStudyReport::thereAreNoScenarioKeysAndNoCutOffSentences()
{
    // The import warns that these sites have no class in common.
    user_files::write(m_dir.filePath("parts"), user_files::images("A/OK", 8, 1) + user_files::images("A/NG", 8, 2) +
                                                   user_files::images("B/good", 8, 3) +
                                                   user_files::images("B/dent", 8, 4));
    DatasetSpec dataset;
    dataset.path = m_dir.filePath("parts").toStdString();
    dataset.import->levels = {FolderRole::site, FolderRole::label};
    std::vector<LocalizedText> warnings = (*datasets::load(dataset))->import.warnings.general;
    QVERIFY(warnings.front().str().find("dataset.import.classes") != std::string::npos);
    const std::vector<std::string> columns{"temperature of the mold", "pressure of the second stage", "repair code"};
    warnings.push_back({"These columns give the class away: %1.", {formatNameList(columns)}});

    for (const int imageSide : {0, 196}) {  // The advice is to crop the images, or to repeat the study in more detail.
        Study study = sampleStudy({.local = 0.4, .together = 0.4});
        study.prices.todaysMonthlyCost = 1e8;
        study.prices.todaysMissRate = 0.1;
        study.scenario.model.backbone = "dinov2-small";
        study.scenario.dataset.import->height = study.scenario.dataset.import->width = imageSide;
        study.data.warnings = {.general = warnings, .shortcut = warnings.back(), .shrinking = {"Shrunk.", {}}};
        const StudyPage page = studyPage(study);
        QVERIFY(page.nextStep.str().find("dataset.import.crop") != std::string::npos);
        for (const char* code : {"en", "ja"}) {
            const QString pdf = write(report::buildStudyReport(study, {}, {}, {}), "plain.pdf", code);
            const QString text = withoutSpaces(pagesOf(pdf).join(u' '));
            QVERIFY2(!text.contains(QRegularExpression("dataset\\.|[(（][)）]")), qPrintable(text));
            QCOMPARE(text.count(withoutSpaces(QString::fromStdString(warnings.back().str()))), 2);
            QVERIFY(text.contains(withoutSpaces(ReportLanguage(code).text(page.explanation))));
        }
    }
}

void TestStudyReport::imagesAreLargeAndNamed()
{
    constexpr double kCentimetersPerInch = 2.54;
    for (const auto& [height, width, minCentimeters] : {std::tuple(200, 200, 5.0), {40, 800, 16.0}, {800, 40, 16.0}}) {
        const QString pdf =
            write(report::buildStudyReport(sampleStudy(), {}, nineImages(height, width), {}), "images.pdf", "en");
        QVERIFY(pagesOf(pdf).join(u' ').contains("part8.png"));
        const QStringList last =
            runProgram("pdfimages", {"-list", pdf}).out.trimmed().section(u'\n', -1).split(u' ', Qt::SkipEmptyParts);
        const double pixelsPerInch = last.value(12).toDouble();
        QVERIFY2(pixelsPerInch > 0.0, qPrintable(last.join(u' ')));
        QVERIFY2(kCentimetersPerInch * last[3].toDouble() / pixelsPerInch >= minCentimeters,
                 qPrintable(last.join(u' ')));
    }
}

void TestStudyReport::theCommandAddsImagesOnlyOnRequest()
{
    const QString path = m_dir.filePath("command.pdf");
    const QStringList command{"export", m_path, path, "--language", "en"};
    QCOMPARE(cli(command).code, 0);
    QVERIFY(!hasImages(path));
    QCOMPARE(cli(command + QStringList{"--images", "--title", "Line 4", "--author", "A. Sato"}).code, 0);
    const QString first = withoutSpaces(pagesOf(path).value(0));
    QVERIFY2(first.contains("Line4"), qPrintable(first));
    QVERIFY2(first.contains("A.Sato"), qPrintable(first));
    QVERIFY(hasImages(path));
}

void TestStudyReport::amountsAreSaidAsInJapanese()
{
    const ReportLanguage japanese("ja");
    QCOMPARE(japanese.text(roundedAmount(73662696.0, "JPY")), "約7,400万円");
    QCOMPARE(japanese.text(roundedAmount(123456789.0, "JPY")), "約1.2億円");
    QCOMPARE(japanese.text(roundedAmount(8260.0, "JPY")), "約8,300円");
    QCOMPARE(japanese.text(roundedAmount(0.0, "JPY")), "0円");
    QCOMPARE(japanese.text(roundedAmount(1234567.0, "USD")), "約120万ドル");
}

void TestStudyReport::givenPricesReplaceTheStoredOnes()
{
    const ReportLanguage english("en");
    const auto pageWith = [&](const ProductionAssumptions& prices) {
        return textsOf(*report::buildReport(m_folder, datasets::infoOf, {.prices = prices})->studyPage, english);
    };
    const QStringList unpriced = textsOf(studyPage(*setStudyPrices(m_folder, {})), english);
    const QStringList priced = pageWith(somePrices(7000.0));
    QVERIFY(priced != unpriced);
    QVERIFY(readStudy(m_folder)->prices == somePrices(7000.0));
    QCOMPARE(priced, textsOf(studyPage(*readStudy(m_folder)), english));
    QCOMPARE(pageWith({}), priced);
    QCOMPARE(pageWith({.currency = "USD"}), priced);
}

/// At any time, one of these zones has another date than UTC.
void TestStudyReport::theDateIsLocal()
{
    const auto restore = qScopeGuard([] {
        qunsetenv("TZ");
        tzset();
    });
    for (const int hours : {14, -12}) {
        qputenv("TZ", "LOCAL" + QByteArray::number(-hours));
        tzset();
        const auto today = [hours] { return QDateTime::currentDateTimeUtc().addSecs(3600 * hours).date(); };
        const QDate before = today();
        const QDate date = QDate::fromString(
            QString::fromStdString(report::buildReport(m_folder, datasets::infoOf)->date), Qt::ISODate);
        QVERIFY(date == before || date == today());
    }
}

void TestStudyReport::theWorkbookBeginsWithTheStudyPage()
{
    const QString python = QStandardPaths::findExecutable("python3", {"/usr/bin"});
    if (runProgram(python, {"-c", "import openpyxl"}).code != 0) {
        QSKIP("openpyxl is not installed: the workbook is not read back");
    }
    const Study study = *setStudyPrices(m_folder, somePrices(5000.0));
    const QString path = m_dir.filePath("book.xlsx");
    QCOMPARE(cli({"export", m_path, path, "--language", "ja"}).code, 0);
    const QJsonObject book =
        QJsonDocument::fromJson(runProgram(python, {GOSSIP_TEST_DATA "/../read_export.py", path}).out.toUtf8())
            .object();
    const auto sheet = [&book](int index) { return book["sheets"][book["order"][index].toString()].toArray(); };
    const QJsonArray first = sheet(0);
    const StudyPage page = studyPage(study);
    const ReportLanguage japanese("ja");
    QCOMPARE(first[0]["A"].toString(), japanese.text(page.headline));
    for (const StudyPage::Chart& chart : page.charts) {
        const auto title = std::find_if(first.begin(), first.end(), [&](const QJsonValue& row) {
            return row["A"].toString() == japanese.text(chart.title);
        });
        QVERIFY(title != first.end());
        const QJsonValue bar = first[title - first.begin() + 1];
        QCOMPARE(bar["A"].toString(), japanese.text(chart.bars[0].label));
        QCOMPARE(bar["C"].toDouble(-1.0), chart.bars[0].value.mean);
        QCOMPARE(bar["E"].toDouble(-1.0), chart.bars[0].value.interval->high);
    }

    const QJsonArray counts = sheet(1);
    QCOMPARE(counts[1]["C"].toInteger(), qint64(study.data.sites[0].testSamples[1]));
    QCOMPARE(book["sheets"]["scores"].toArray().size(), 201);
}

void TestStudyReport::oneClickSavesAndTheFieldsAreRemembered()
{
    const auto savedFile = [this](const char* ending) {
        const QString pattern = QString("Study-report_study_*-[0-3][0-9]") + ending;
        return m_dir.filePath(QDir(m_dir.path()).entryList({pattern}).value(0));
    };
    {
        ReportDialog dialog(m_folder, true, nullptr);
        dialog.show();
        QVERIFY(user::control<QCheckBox>(dialog, "Include the example images").isChecked());
        dialog.findChild<QLineEdit*>("reportAuthor")->setText("A. Sato");
        dialog.findChild<QLineEdit*>("reportTitle")->setText("Line 2");
        for (const char* ending : {".pdf", "-2.pdf"}) {  // An earlier report is never overwritten.
            user::click(dialog, "Save");
            QTRY_VERIFY_WITH_TIMEOUT(!dialog.isBusy(), kPatienceMs);
            QVERIFY2(pagesOf(savedFile(ending)).value(0).contains("A. Sato"), qPrintable(user::visibleText(dialog)));
            QCOMPARE(std::ranges::count_if(
                         dialog.findChildren<QLabel*>(),
                         [](const QLabel* label) { return label->isVisible() && label->text().contains(".pdf"); }),
                     1);
        }
    }
    ReportDialog dialog(m_folder, true, nullptr);
    dialog.show();
    const auto* author = dialog.findChild<QLineEdit*>("reportAuthor");
    QCOMPARE(author->text(), QString("A. Sato"));
    QVERIFY(dialog.findChild<QLineEdit*>("reportTitle")->text().isEmpty());
    QVERIFY(author->isVisible());
    dialog.findChild<QComboBox*>("reportKind")->setCurrentIndex(1);
    QVERIFY(!author->isVisible());
    QVERIFY(user::findIn<QCheckBox>(dialog, "Include the example images") == nullptr);
    user::click(dialog, "Save");
    QTRY_VERIFY_WITH_TIMEOUT(!dialog.isBusy(), kPatienceMs);
    QVERIFY2(contentOf(savedFile(".xlsx")).startsWith("PK"), qPrintable(user::visibleText(dialog)));

    ReportDialog failing(m_folder + "/missing", true, nullptr);
    failing.show();
    user::control<QPushButton>(failing, "Save").click();
    failing.close();
    QVERIFY(failing.isHidden());
    QTRY_VERIFY_WITH_TIMEOUT(failing.isVisible(), kPatienceMs);  // It comes back with the error.
    QVERIFY(user::visibleText(failing).contains("missing"));
}

QTEST_MAIN(TestStudyReport)

}  // namespace test_study_report

#include "test_study_report.moc"
