// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/import_export.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/user_files.h"

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace test_import_assumptions {

using namespace gossip;
using namespace gossip::datasets;
using user_files::Files;
using user_files::images;

namespace {

/// Returns an image of \p part. Its exposures differ in brightness only, and different parts are unrelated.
QByteArray exposureOf(int part, int exposure)
{
    return user_files::image(part, 40 + 5 * exposure);
}

/// Returns the exposures of some parts. In \p name, # is a number that begins at 0, and @ is the exposure.
Files exposures(const QByteArray& name, int firstPart, int parts, int exposuresPerPart)
{
    Files files;
    for (int number = 0; number < parts; ++number) {
        for (int k = 0; k < exposuresPerPart; ++k) {
            QByteArray path = name + ".pgm";
            path.replace('#', QByteArray::number(number)).replace('@', QByteArray::number(k));
            files.append({path, exposureOf(firstPart + number, k)});
        }
    }
    return files;
}

std::size_t countNamedParts(const ImportReport& report)
{
    std::set<std::string> parts;
    for (const Sample& sample : report.samples) {
        parts.insert(sample.part);
    }
    parts.erase("");
    return parts.size();
}

bool warnsOf(const ImportReport& report, DataWarning::Kind kind)
{
    return std::ranges::count(report.warnings, kind, &DataWarning::kind) > 0;
}

QStringList asTexts(const std::vector<LocalizedText>& sentences)
{
    QStringList texts;
    for (const LocalizedText& sentence : sentences) {
        texts << QString::fromStdString(sentence.str());
    }
    return texts;
}

Column columnNamed(const ImportReport& report, const std::string& name)
{
    const auto found = std::ranges::find(report.layout.columns, name, &Column::name);
    if (found == report.layout.columns.end()) {
        qFatal("There is no column %s.", name.c_str());
    }
    return *found;
}

/// Returns a table of welds, whose class is followed by a column of text that is mostly empty.
QByteArray weldTable(const QByteArray& lastColumn, const QByteArray& good = "Good", const QByteArray& bad = "Bad")
{
    const QByteArrayList remarks{"", "", "", "trial", "trial", "new electrode"};
    std::mt19937 random(4);
    QByteArray table = "Pressure,Current (A),Category," + lastColumn + "\n";
    for (int row = 0; row < 200; ++row) {
        table += QByteArray::number(60 + 10 * int(random() % 3)) + ",";
        table += QByteArray::number(2000.5 + double(random() % 1000)) + ",";
        table += (random() % 4 == 0 ? bad : good) + ",";
        table += remarks[qsizetype(random() % 6)] + "\n";
    }
    return table;
}

}  // namespace

/// Tests what the import assumes without being told, and which of its assumptions keep a study from a verdict.
class TestImportAssumptions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_source = "parts";
        qputenv("XDG_DATA_HOME", m_folder->filePath("share").toUtf8());
        qputenv("XDG_CACHE_HOME", m_folder->filePath("cache").toUtf8());
    }

    void aTimestampIsNoPart_data()
    {
        QTest::addColumn<int>("repeated");
        QTest::newRow("every image shows another part") << 0;
        QTest::newRow("some parts were photographed again") << 8;
    }

    void aTimestampIsNoPart()
    {
        QFETCH(int, repeated);
        std::mt19937 random(2);
        int part = 0;
        for (const char* folder : {"train/good", "train/broken", "validation/good", "validation/broken"}) {
            for (int i = 0; i < 40; ++i) {
                const int minute = int(random() % 60);
                const int second = int(random() % 60);
                const QString moment =
                    QString("%1/1_2024-03-15 %2_%3_%4").arg(folder).arg(10 + i % 2).arg(minute).arg(second);
                ++part;
                for (int k = 0; k < (part <= repeated ? 2 : 1); ++k) {
                    const QString name = QString("%1%2.%3.pgm").arg(moment, QString(k, u'9')).arg(1000 * part + k);
                    write({{name.toUtf8(), exposureOf(part, k)}});
                }
            }
        }
        const ImportReport report = inspected().report;
        QCOMPARE(countNamedParts(report), std::size_t{0});
        QVERIFY(!warnsOf(report, DataWarning::Kind::leak));
        QCOMPARE(report.layout.names.examples.at(0).size(), std::size_t{9});
    }

    void countersThatRestartInEachClassAreNoParts()
    {
        write(exposures("train/good/good_#", 0, 30, 1) + exposures("train/pit/pit_#", 100, 30, 1) +
              exposures("test/good/good_#", 200, 15, 1) + exposures("test/pit/pit_#", 300, 15, 1));
        const ImportReport report = inspected().report;
        QCOMPARE(countNamedParts(report), std::size_t{0});
        QVERIFY(!warnsOf(report, DataWarning::Kind::leak));
    }

    void theFieldWhoseImagesLookAlikeIsThePart_data()
    {
        QTest::addColumn<QByteArrayList>("names");
        QTest::addColumn<FieldNumbers>("fields");
        QTest::newRow("first") << QByteArrayList{"OK/a#_@", "NG/b#_@"} << FieldNumbers{1};
        QTest::newRow("last") << QByteArrayList{"OK/exp@_num_1#", "NG/exp@_num_2#"} << FieldNumbers{3};
        QTest::newRow("after the class") << QByteArrayList{"good/good_a#_@", "bent_lead/bent_lead_b#_@"}
                                         << FieldNumbers{2};
        QTest::newRow("restarting in each folder")
            << QByteArrayList{"train/OK/#_@", "train/NG/#_@", "test/OK/#_@", "test/NG/#_@"} << FieldNumbers{0, 1};
        QTest::newRow("restarting in each lot")
            << QByteArrayList{"OK/lot1_#_@", "OK/lot2_#_@", "NG/lot3_#_@", "NG/lot4_#_@"} << FieldNumbers{1, 2};
    }

    void theFieldWhoseImagesLookAlikeIsThePart()
    {
        QFETCH(QByteArrayList, names);
        QFETCH(FieldNumbers, fields);
        for (int i = 0; i < names.size(); ++i) {
            write(exposures(names[i], 100 * i, 10, 3));
        }
        const ImportReport report = inspected().report;
        QCOMPARE(report.layout.names.part, fields);
        QCOMPARE(countNamedParts(report), std::size_t(10 * names.size()));
        QVERIFY(!warnsOf(report, DataWarning::Kind::leak));
    }

    void sixExposuresStayTogetherEvenIfOneLooksDifferent()
    {
        for (const QByteArray& site : QByteArrayList{"A", "B", "C"}) {
            for (const QByteArray& kind : QByteArrayList{"good", "crack"}) {
                const int first = 100 * site[0] + 10 * int(kind.size());
                const QByteArray name = site + "/" + kind + "/tile" + QByteArray::number(first) + "#_";
                write(exposures(name + "@", first, 8, 5) + exposures(name + "5", -first, 8, 1));
            }
        }
        const ImportResult import = inspected();
        std::map<std::string, std::set<Split>> sides;
        for (const Sample& sample : import.report.samples) {
            sides[sample.name.substr(0, sample.name.rfind('_'))].insert(sample.split);
        }
        QCOMPARE(sides.size(), std::size_t{48});
        QVERIFY(std::ranges::all_of(sides, [](const auto& each) { return each.second.size() == 1; }));
        QCOMPARE(asTexts(import.data->import.warnings.toFix), QStringList());
        const QStringList expected{"Images that share a name such as \"tile65400\" count as one part (parts: 48).",
                                   "The folders \"A\", \"B\", \"C\" count as sites."};
        QCOMPARE(asTexts(import.data->import.warnings.assumptions), expected);
        QCOMPARE(countNamedParts(inspected({"dataset.split.keep_similar_together=no"}).report), std::size_t{48});
        QCOMPARE(countNamedParts(inspected({"dataset.import.part_pattern=(none)"}).report), std::size_t{0});
    }

    void aPartOnBothSidesOfAGivenSplitIsStillALeak()
    {
        write(exposures("train/OK/a#_@", 0, 10, 3) + exposures("train/NG/b#_@", 100, 10, 3));
        for (int part = 0; part < 10; ++part) {
            write({{"test/OK/a" + QByteArray::number(part) + "_3.pgm", exposureOf(part, 3)}});
        }
        const ImportReport report = inspected().report;
        QCOMPARE(report.layout.names.part, FieldNumbers{1});
        QVERIFY(warnsOf(report, DataWarning::Kind::leak));
    }

    void aChosenFieldIsThePartHoweverItsImagesLook()
    {
        write(exposures("OK/x_a#_left", 0, 10, 1) + exposures("OK/y_a#_near", 100, 10, 1) +
              exposures("NG/x_b#_left", 200, 10, 1) + exposures("NG/y_b#_near", 300, 10, 1));
        QCOMPARE(countNamedParts(inspected().report), std::size_t{20});
        QCOMPARE(countNamedParts(inspected({"dataset.import.part_pattern=field2"}).report), std::size_t{20});
        QCOMPARE(countNamedParts(inspected({"dataset.import.part_pattern=folder+field1"}).report), std::size_t{4});
        QVERIFY(refusal({"dataset.import.part_pattern=field4"}).contains("matches no file name"));
        QVERIFY(refusal({"dataset.import.part_pattern=2"}).contains("examples are field2"));
        QVERIFY(refusal({"dataset.import.part_pattern=field1+"}).contains("examples are field2"));
    }

    void theProposalStoresWhatKeepsAPartTogether_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("stored");
        QTest::newRow("a field") << QByteArray("SN%_@") << "part_pattern"
                                 << "field1";
        QTest::newRow("a letter") << QByteArray("A%v@") << "part_pattern"
                                  << "base";
        QTest::newRow("a folder") << QByteArray("SN%/@") << "levels"
                                  << "class,part";
        QTest::newRow("views") << QByteArray("%_cam@") << "view_pattern"
                               << "camera|cam";
        QTest::newRow("views taken twice") << QByteArray("%_cam&_$") << "part_pattern"
                                           << "field1";
    }

    void theProposalStoresWhatKeepsAPartTogether()
    {
        QFETCH(QByteArray, name);
        QFETCH(QString, key);
        QFETCH(QString, stored);
        std::map<std::string, int> partOf;
        for (int i = 0; i < 30 * 4; ++i) {
            QByteArray path = (i / 4 % 2 == 0 ? "OK/" : "NG/") + name + ".pgm";
            path.replace('%', QByteArray::number(100 + i / 4)).replace('@', QByteArray::number(i % 4));
            path.replace('&', QByteArray::number(i % 2)).replace('$', QByteArray::number(i / 2 % 2));
            write({{path, user_files::image(i)}});
            partOf[path.toStdString()] = i / 4;
        }
        const ImportResult import = inspected({"dataset.split.validation_share=0.2"});
        std::set<std::pair<int, Split>> sides;
        for (const Sample& sample : import.report.samples) {
            sides.emplace(partOf.at(sample.name), sample.split);
        }
        QCOMPARE(sides.size(), std::size_t{30});
        QCOMPARE(asTexts(import.data->import.warnings.toFix), QStringList());
        QVERIFY(asTexts(import.data->import.warnings.assumptions).at(0).endsWith("one part.") ||
                asTexts(import.data->import.warnings.assumptions).at(0).endsWith("one part (parts: 30)."));

        const std::string value = fieldValue(import.report.proposal, "dataset.import." + key.toStdString());
        QVERIFY2(QString::fromStdString(value).remove(u'"').contains(stored), value.c_str());
        const Result<ImportResult> again = inspectDataset(import.report.proposal);
        QVERIFY(again);
        QCOMPARE(splitAssignmentCsv(again->report), splitAssignmentCsv(import.report));
        QCOMPARE(asTexts(again->data->import.warnings.assumptions), asTexts(import.data->import.warnings.assumptions));
    }

    void aRepeatedSerialNumberKeepsItsRowsTogetherAndIsStored_data()
    {
        QTest::addColumn<QByteArray>("column");
        QTest::addColumn<bool>("isList");
        for (const char* column : {"serial", "Serial No.", "part", "part_id", "SN", "製造番号"}) {
            QTest::addRow("table, %s", column) << QByteArray(column) << false;
        }
        QTest::newRow("list") << QByteArray("serial") << true;
    }

    void aRepeatedSerialNumberKeepsItsRowsTogetherAndIsStored()
    {
        QFETCH(QByteArray, column);
        QFETCH(bool, isList);
        QByteArray table = (isList ? "file," : "width,") + column + ",result\n";
        for (int i = 0; i < 120; ++i) {
            table += isList ? QByteArray::number(i) + ".pgm" : QByteArray::number(i * 37 % 127 + 0.5);
            table += "," + QByteArray::number(5000 + i % 40) + (i % 4 == 0 ? ",NG\n" : ",OK\n");
        }
        write(images("all", isList ? 120 : 0, 1) + Files{{"all/labels.csv", table}});
        const ImportReport report = inspected().report;
        QCOMPARE(countNamedParts(report), std::size_t{40});
        QCOMPARE(report.proposal.dataset.import->partColumn, column.toStdString());
    }

    void anOpenQuestionAboutThePartIsNotStoredAsItsAnswer()
    {
        for (int i = 0; i < 8 * 8; ++i) {
            write({{QString("OK/%1_%2.pgm").arg(i / 8).arg(i % 8).toUtf8(), user_files::image(i)}});
        }
        const ImportResult import = inspected();
        QCOMPARE(import.data->import.warnings.toFix.size(), std::size_t{1});
        QCOMPARE(import.report.proposal.dataset.import->partPattern, "");
        const ImportResult answered = inspected(import.report.questions.at(0).choices.at(1).settings);
        QCOMPARE(asTexts(answered.data->import.warnings.toFix), QStringList());
        QCOMPARE(answered.report.proposal.dataset.import->partPattern, "field2");
    }

    void onlyDoubtfulFoldersAndMasksBlockTheVerdict_data()
    {
        QTest::addColumn<QByteArrayList>("names");
        QTest::addColumn<bool>("blocks");
        const auto row = [](const char* name, const QByteArray& names, bool blocks) {
            QTest::newRow(name) << names.split(' ') << blocks;
        };
        row("towns", "Osaka/OK/# Osaka/NG/# Nagoya/OK/# Nagoya/NG/#", false);
        row("days", "0105/OK/# 0105/NG/# 0106/OK/# 0106/NG/#", true);
        row("lots", "lotA/OK/# lotA/NG/# lotB/OK/# lotB/NG/#", true);
        row("copies", "plain/OK/# plain/NG/# augmented/OK/# augmented/NG/#", true);
        row("kinds below the classes", "OK/front/# OK/rear/a# NG/dent/# NG/pit/#", true);
        row("kinds below the defects", "good/# defective/dent/# defective/pit/#", false);
        row("days below the defects", "good/# defective/day1/# defective/day2/#", true);
        row("a further level", "A/OK/x/# A/NG/y/# B/OK/x/# B/NG/y/#", true);
        row("masks beside their images", "good/# crack/# crack/#_mask", false);
        row("masks in another tree", "good/# crack/# ground_truth/crack/#_mask", false);
        row("a mirrored tree of masks", "images/good/# images/crack/# masks/crack/#", false);
        row("a class called label", "good/# crack/# label/#", true);
        row("names that end in label", "good/a# crack/b# crack/c#_label", true);
    }

    void onlyDoubtfulFoldersAndMasksBlockTheVerdict()
    {
        QFETCH(QByteArrayList, names);
        QFETCH(bool, blocks);
        for (int i = 0; i < names.size(); ++i) {
            write(exposures(names[i], 100 * i, 12, 1));
        }
        const ImportResult import = inspected();
        QVERIFY(!import.report.questions.empty());
        QCOMPARE(!import.data->import.warnings.toFix.empty(), blocks);
    }

    void foldersThatDivideOnlyTheDefectsAreTheirKinds()
    {
        int seed = 0;
        for (const char* folder : {"good", "defective", "defective/crack", "defective/dent"}) {
            ++seed;
            write(images(QByteArray("site_A/") + folder, 12, seed) +
                  images(QByteArray("site_B/") + folder, 12, 10 + seed));
        }
        const ImportResult import = inspected();
        const auto classesOf = [](const ImportResult& each) {
            return std::set(each.data->classNames.begin(), each.data->classNames.end());
        };
        QCOMPARE(classesOf(import), (std::set<std::string>{"crack", "defective", "dent", "good"}));
        QCOMPARE(import.report.goodClass, "good");
        QCOMPARE(import.report.sites.size(), 2U);
        const Question& question = import.report.questions.at(0);
        QCOMPARE(question.text.str(), "Are these folders kinds of defect?");
        QCOMPARE(classesOf(inspected(question.choices.front().settings)), classesOf(import));
        QCOMPARE(classesOf(inspected(question.choices.back().settings)), (std::set<std::string>{"defective", "good"}));
    }

    void imagesOfOneClassAreNotTakenAsGoodUnasked_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<bool>("isAsked");
        QTest::newRow("a known defect") << "parts" << QByteArray("scratch_front/#") << true;
        QTest::newRow("an unknown defect") << "parts" << QByteArray("blowhole/#") << true;
        QTest::newRow("an outer folder") << "parts" << QByteArray("front_scratch/images/#") << true;
        QTest::newRow("the dropped folder") << "NG" << QByteArray("#") << true;
        QTest::newRow("the file names") << "parts" << QByteArray("dent_#") << true;
        QTest::newRow("a plain folder") << "parts" << QByteArray("images/#") << false;
        QTest::newRow("no folder") << "parts" << QByteArray("#") << false;
        QTest::newRow("a denied defect") << "defect_free" << QByteArray("#") << false;
    }

    void imagesOfOneClassAreNotTakenAsGoodUnasked()
    {
        QFETCH(QString, source);
        QFETCH(QByteArray, name);
        QFETCH(bool, isAsked);
        m_source = source;
        write(exposures(name, 0, 30, 1));
        const ImportResult import = inspected();
        QCOMPARE(!import.data->import.warnings.toFix.empty(), isAsked);
        for (const Question& question : import.report.questions) {
            QVERIFY(inspected(question.choices.front().settings).report.questions.empty());
            QVERIFY(refusal(question.choices.back().settings).contains("fewer than two classes"));
        }
    }

    void aDeniedDefectBesideTheGoodClassIsAskedAbout_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<bool>("hasDefects");
        for (const char* name : {"defect_none", "Defect=No", "crack-absent", "zero_defects", "faultless"}) {
            QTest::newRow(name) << QByteArray(name) << true;
        }
        QTest::newRow("no other class") << QByteArray("defect_none") << false;
    }

    void aDeniedDefectBesideTheGoodClassIsAskedAbout()
    {
        QFETCH(QByteArray, name);
        QFETCH(bool, hasDefects);
        const int defects = hasDefects ? 12 : 0;
        write(images("OK", 12, 1) + images(name, 12, 2) + images("defect_no_3", defects, 3));
        const Question question = inspected().report.questions.at(0);
        QVERIFY(question.text.str().starts_with("Do all of"));
        QVERIFY(!question.isSafe);
        QCOMPARE(inspected(question.choices.back().settings).report.defectCount(), std::size_t(defects));
    }

    void aListCanHaveNoPartColumn()
    {
        QByteArray list = "file,label,serial,camera,comment\n";
        for (int i = 0; i < 80; ++i) {
            list += QByteArray::number(i) + (i / 2 % 4 == 0 ? ".pgm,NG,SN" : ".pgm,OK,SN") + QByteArray::number(i / 2);
            list += i % 2 == 0 ? ",top,again\n" : ",side,dusty\n";
        }
        write(images("all", 80, 1) + Files{{"all/labels.csv", list}});
        QCOMPARE(countNamedParts(inspected().report), std::size_t{40});
        const ImportReport report = inspected({"dataset.import.part_column=(none)"}).report;
        QCOMPARE(countNamedParts(report), std::size_t{0});
        QVERIFY(std::ranges::none_of(report.samples, &Sample::isView));
        QVERIFY(columnNamed(report, "serial").role == Column::Role::unused);
        QCOMPARE(columnNamed(report, "camera").reason.str(), "views need a part column, and there is none");
        QVERIFY(report.questions.empty());
    }

    void aSmallGivenTestSetOffersFiveFolds_data()
    {
        QTest::addColumn<bool>("isTable");
        QTest::newRow("folders beside unlabeled test images") << false;
        QTest::newRow("tables") << true;
    }

    void aSmallGivenTestSetOffersFiveFolds()
    {
        QFETCH(bool, isTable);
        const auto rows = [](int first, int count) {
            QByteArray table = "width,result\n";
            for (int i = first; i < first + count; ++i) {
                table += QByteArray::number(i * 37 % 101 + 0.5) + (i % 5 == 0 ? ",NG\n" : ",OK\n");
            }
            return table;
        };
        if (isTable) {
            write({{"train.csv", rows(0, 75)}, {"validation.csv", rows(75, 25)}});
        } else {
            write(images("train/good", 60, 1) + images("train/broken", 15, 2) + images("validation/good", 20, 3) +
                  images("validation/broken", 5, 4) + images("test/images", 9, 5));
        }
        const ImportReport given = inspected().report;
        const auto warning = std::ranges::find(given.warnings, DataWarning::Kind::tooFewSamples, &DataWarning::kind);
        QVERIFY(warning != given.warnings.end());
        QVERIFY(warning->text.str().ends_with("five folds would test all 20 of them"));
        QVERIFY(warning->remedy);
        const ImportResult folded = inspected(warning->remedy.value_or(Question::Choice()).settings);
        QVERIFY(!folded.data->import.hasGivenTest);
        QCOMPARE(folded.report.defectCount(), std::size_t{20});
        QVERIFY(!warnsOf(folded.report, DataWarning::Kind::tooFewSamples));
        QCOMPARE(std::ranges::count(folded.report.layout.levels, FolderRole::split, &FolderLevel::role), 0);
    }

    void remarksAreNeitherTheClassNorAnInput()
    {
        for (const char* name : {"Comments", "Inspector note", "備考"}) {
            write({{"welds.csv", weldTable(name)}});
            const ImportResult import = inspected();
            QVERIFY(columnNamed(import.report, "Category").role == Column::Role::label);
            QVERIFY(columnNamed(import.report, name).role == Column::Role::unused);
            QCOMPARE(asTexts(import.data->import.warnings.toFix), QStringList());
        }
    }

    void aMostlyEmptyColumnIsNotProposedAsTheClass()
    {
        write({{"welds.csv", weldTable("Other", "Tight", "Loose")}});
        const ImportReport report = inspected().report;
        QVERIFY(columnNamed(report, "Category").role == Column::Role::label);
        QVERIFY(!report.questions.at(0).isSafe);
    }

private:
    void write(const Files& files) const { user_files::write(m_folder->filePath(m_source), files); }

    [[nodiscard]] Result<ImportResult> tryToInspect(const std::vector<std::string>& settings) const
    {
        GOSSIP_TRY_ASSIGN(Scenario scenario, parseScenario("{}", settings));
        scenario.dataset.path = m_folder->filePath(m_source).toStdString();
        return inspectDataset(scenario);
    }

    [[nodiscard]] ImportResult inspected(const std::vector<std::string>& settings = {}) const
    {
        const Result<ImportResult> import = tryToInspect(settings);
        if (!import) {
            qFatal("%s", import.error().str().c_str());
        }
        return *import;
    }

    [[nodiscard]] QString refusal(const std::vector<std::string>& settings) const
    {
        const Result<ImportResult> import = tryToInspect(settings);
        return import ? QString() : QString::fromStdString(import.error().str());
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_source;  ///< The name of the folder that is imported.
};

QTEST_GUILESS_MAIN(TestImportAssumptions)

}  // namespace test_import_assumptions

#include "test_import_assumptions.moc"
