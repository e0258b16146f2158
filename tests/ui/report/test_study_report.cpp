// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the report and the workbook of a study by reading them back with poppler and openpyxl.
#include "datasets/catalog/catalog.h"
#include "report/study_report.h"
#include "tests/support/programs.h"
#include "tests/support/run_files.h"
#include "ui/common/report_dialog.h"
#include "ui/report/report_file.h"
#include "ui/report/report_language.h"

#include <gossip/experiment/experiment.h>
#include <gossip/experiment/study_page.h>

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
    std::vector<LocalizedText> all{page.headline};
    all.insert(all.end(), page.columns.begin(), page.columns.end());
    for (const StudyPage::Row& row : page.rows) {
        all.push_back(row.label);
        for (const StudyPage::Cell& cell : row.cells) {
            all.insert(all.end(), {cell.text, cell.interval});
        }
    }
    for (const auto* part : {&page.recommendation, &page.warnings, &page.notes}) {
        all.insert(all.end(), part->begin(), part->end());
    }
    QStringList texts;
    for (const LocalizedText& text : all) {
        texts << language.text(text);
    }
    return texts;
}

/// Returns \p study with 50 sites, 100 classes and 30 warnings, all with long names.
Study enlarged(Study study, const QString& letter)
{
    const auto nameOf = [&letter](int number) {
        return (letter.repeated(200) + QString::number(number)).toStdString();
    };
    StudyData& data = study.data;
    data.sites.clear();
    data.classes.clear();
    for (int i = 0; i < 100; ++i) {
        data.classes.push_back(nameOf(i));
    }
    for (int i = 0; i < 50; ++i) {
        data.sites.push_back(nameOf(i));
    }
    data.goodClass = 99;
    data.validation = data.test = std::vector<std::uint64_t>(100, 100);
    data.training.assign(50, data.test);
    data.warnings.assign(30,
                         {"A warning of the import that names %1 and %2, and then goes on to explain at some length "
                          "what the consequences are and what the user should do about them.",
                          {nameOf(0), nameOf(1)}});
    for (StudyArmResult& arm : study.arms) {
        arm.scoreBySite.resize(50, 0.5);
        arm.missRateBySite.resize(50, 0.5);
    }
    return study;
}

ProductionAssumptions somePrices(double missPrice)
{
    return {.defectsPerThousand = 10.0, .missPrice = missPrice, .falseAlarmPrice = 20.0, .partsPerMonth = 100000.0};
}

}  // namespace

class TestStudyReport : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void pageOneIsTheStudyPageAndNothingElse();
    void fourPagesSufficeForAnyData();
    void theAppendixAndTheMistakesAreOptional();
    void givenPricesReplaceTheStoredOnes();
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
    const Scenario scenario = studyScenario(scenarioFrom(
        R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes", "train_limit": 600, "test_limit": 200,
        "import": {"good_class": "rising"}},
        "model": {"id": "softmax"}, "workers": {"count": 3}, "training": {"batch": 8}, "stop": {"epochs": 1}})"));
    const Result<DatasetPtr> data = datasets::load(scenario.dataset);
    QVERIFY(data);
    const Result<ExperimentPlan> plan = planStudy(scenario, *data, {});
    QVERIFY2(plan, plan ? "" : plan.error().str().c_str());
    const auto study =
        Experiment::start(*plan, [&](const Scenario&) { return data; }, {.folder = m_folder, .threads = 1});
    QVERIFY(study);
    QVERIFY((*study)->wait().isComplete);
}

void TestStudyReport::pageOneIsTheStudyPageAndNothingElse()
{
    report::Options options;
    options.study = {.title = "表題", .author = "見本 一郎", .company = "Example Works"};
    const report::Document document = *report::buildReport(m_folder, options);
    const StudyPage page = studyPage(*readStudy(m_folder));
    QVERIFY(!page.rows.empty());
    for (const char* code : {"en", "ja"}) {
        const QStringList pages = pagesOf(write(document, "report.pdf", code));
        QVERIFY(pages.size() >= 2 && pages.size() <= 4);
        const ReportLanguage language(code);
        const QString date = QString::fromStdString(document.date);
        const QStringList frame{date,
                                language.text(LocalizedText{"Page %1 of %2", {"1", std::to_string(pages.size())}}),
                                language.text(document.kind), "表題", "Example Works · 見本 一郎 · " + date};
        QCOMPARE(withoutSpaces(pages.front()), withoutSpaces((frame + textsOf(page, language)).join(QString())));
    }
}

void TestStudyReport::fourPagesSufficeForAnyData()
{
    for (const auto& [code, letter] : {std::pair("en", "W"), std::pair("ja", "傷")}) {
        const std::string name = QString(letter).repeated(500).toStdString();
        report::Options options;
        options.isSynthetic = datasets::isSynthetic;
        options.study = {.title = name, .author = name, .company = name};
        options.images.shape = stripes()->shape;
        options.images.images.assign(
            24, {std::vector<std::uint8_t>(options.images.shape.size()), {"%1", {name}}, {"%1", {name}}});
        report::Document document =
            report::buildStudyReport(enlarged(*setStudyPrices(m_folder, somePrices(5000.0)), letter), options);
        StudyPage& page = *document.studyPage;
        page.rows.resize(14, page.rows.front());
        page.warnings.resize(10, page.headline);
        page.notes.push_back({"End of page one.", {}});
        const QStringList pages = pagesOf(write(document, "large.pdf", code));
        QVERIFY2(pages.size() <= 4, qPrintable(QString::number(pages.size())));
        QVERIFY(withoutSpaces(pages.front()).endsWith("Endofpageone."));
        // Text beyond the paper's edge would not be extracted. The other 46 sites have 91 other classes of 100 images.
        for (const char* part : {"418,600", "460,000", "9,100 9,100"}) {
            QVERIFY2(pages[1].contains(part), part);
        }
        const LocalizedText synthetic{"The data are synthetic. The results say nothing about real products.", {}};
        QVERIFY(withoutSpaces(pages.join(QString())).contains(withoutSpaces(ReportLanguage(code).text(synthetic))));
    }
}

void TestStudyReport::theAppendixAndTheMistakesAreOptional()
{
    const auto reportWith = [this](const QStringList& options) {
        const QString path = m_dir.filePath("command.pdf");
        const Ended made = cli(QStringList{"export", m_path, path, "--language", "en"} + options);
        return made.code == 0 ? pagesOf(path).join(u' ').simplified() : made.err;
    };
    const QString plain = reportWith({});
    QVERIFY2(plain.contains("Limitations"), qPrintable(plain));
    const QString full = reportWith(
        {"--appendix", "--images", "--title", "Line 4", "--author", "A. Sato", "--company", "Example Works"});
    for (const char* part : {"Line 4", "Example Works · A. Sato", "Examples of errors", "Appendix: effective settings",
                             "Appendix: messages between the sites", "gossiplab-cli study"}) {
        QVERIFY2(!plain.contains(part), part);
        QVERIFY2(full.contains(part), qPrintable(part + full));
    }
}

void TestStudyReport::givenPricesReplaceTheStoredOnes()
{
    const ReportLanguage english("en");
    const auto pageWith = [&](const ProductionAssumptions& prices) {
        report::Options options;
        options.line = prices;
        return textsOf(*report::buildReport(m_folder, options)->studyPage, english);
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
        const QDate date = QDate::fromString(QString::fromStdString(report::buildReport(m_folder)->date), Qt::ISODate);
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
    QCOMPARE(first[2]["E"].toString(), japanese.text(page.columns[1]));
    int line = 3;
    for (const StudyPage::Row& row : page.rows) {
        const QJsonValue cells = first[line++];
        const StudyPage::Cell& gossip = row.cells[1];
        QCOMPARE(cells["A"].toString(), japanese.text(row.label));
        if (!gossip.value) {
            QCOMPARE(cells["E"].toString(), japanese.text(gossip.text));
            continue;
        }
        QCOMPARE(cells["E"].toDouble(-1.0), *gossip.value);
        QCOMPARE(cells["F"].toDouble(-1.0), gossip.bounds ? gossip.bounds->low : -1.0);
        QCOMPARE(cells["G"].toDouble(-1.0), gossip.bounds ? gossip.bounds->high : -1.0);
        const QString format = book["formats"]["E" + QString::number(line)].toString();
        QCOMPARE(format.endsWith(u'%'), row.unit == StudyPage::Unit::share);
        QCOMPARE(format.contains("JPY"), row.unit == StudyPage::Unit::money);
    }
    QCOMPARE(first[line + 1]["A"].toString(), japanese.text(page.recommendation.front()));

    const QJsonArray counts = sheet(1);
    QCOMPARE(counts[2]["C"].toInteger(), qint64(study.data.training[1][1]));
    QCOMPARE(counts[5]["B"].toInteger(), qint64(study.data.test[0]));
    QCOMPARE(sheet(2).size(), qsizetype(1 + readExperimentFolder(m_folder)->rows.size()));
}

void TestStudyReport::oneClickSavesAndTheFieldsAreRemembered()
{
    ReportSource source;
    source.folder = m_folder;
    const auto savedFile = [this](const char* ending) {
        const QString pattern = QString("Study-report_study_*-[0-3][0-9]") + ending;
        return m_dir.filePath(QDir(m_dir.path()).entryList({pattern}).value(0));
    };
    {
        ReportDialog dialog(source, nullptr);
        dialog.show();
        QVERIFY(!dialog.findChild<QCheckBox*>("reportAppendix")->isChecked());
        dialog.findChild<QLineEdit*>("reportAuthor")->setText("A. Sato");
        dialog.findChild<QLineEdit*>("reportTitle")->setText("Line 2");
        for (const char* ending : {".pdf", "-2.pdf"}) {  // An earlier report is never overwritten.
            dialog.findChild<QPushButton*>("reportSave")->click();
            QTRY_VERIFY_WITH_TIMEOUT(!dialog.isBusy(), kProgramTimeoutMs);
            QVERIFY2(pagesOf(savedFile(ending)).value(0).contains("A. Sato"), qPrintable(dialog.statusText()));
            QCOMPARE(std::ranges::count_if(
                         dialog.findChildren<QLabel*>(),
                         [](const QLabel* label) { return label->isVisible() && label->text().contains(".pdf"); }),
                     1);
        }
    }
    ReportDialog dialog(source, nullptr);
    dialog.show();
    const auto* author = dialog.findChild<QLineEdit*>("reportAuthor");
    QCOMPARE(author->text(), QString("A. Sato"));
    QVERIFY(dialog.findChild<QLineEdit*>("reportTitle")->text().isEmpty());
    QVERIFY(author->isVisible());
    dialog.findChild<QComboBox*>("reportKind")->setCurrentIndex(1);
    QVERIFY(!author->isVisible());
    QVERIFY(!dialog.findChild<QCheckBox*>("reportPictures")->isVisible());
    dialog.findChild<QPushButton*>("reportSave")->click();
    QTRY_VERIFY_WITH_TIMEOUT(!dialog.isBusy(), kProgramTimeoutMs);
    QVERIFY2(contentOf(savedFile(".xlsx")).startsWith("PK"), qPrintable(dialog.statusText()));
}

QTEST_MAIN(TestStudyReport)

}  // namespace test_study_report

#include "test_study_report.moc"
