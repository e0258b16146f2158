// SPDX-License-Identifier: GPL-3.0-or-later
// Opens, resumes, repeats and exports the studies that versions 3.1 and 4.0 wrote.
#include "datasets/review/review.h"
#include "engine/remote/node/node.h"
#include "engine/remote/study/approval.h"
#include "engine/study/study_folder.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/stored_work.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QtTest>

#include <memory>

namespace test_stored_studies {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns the text with plain spaces and without line breaks.
QString flowing(QString text)
{
    return text.replace(QRegularExpression("[\\s\u00a0\u202f]+"), " ");
}

/// Returns the numbers of a page in their order, except for versions. They outlast a change of its wording.
QStringList numbersIn(const QString& page)
{
    const QString text = flowing(page).remove(QRegularExpression("\\(version \\d\\)"));
    QStringList numbers;
    for (auto found = QRegularExpression("\\d+([.,]\\d+)*").globalMatch(text); found.hasNext();) {
        numbers << found.next().captured();
    }
    return numbers;
}

/// Returns the first cell in which two CSV texts differ by more than another processor's rounding, or an empty string.
/// \param noisyColumn  It need only agree on average. Among thousands of weights that travel as int8, a difference in
/// the last digit rounds some the other way, and those then do so with more.
QString firstDifference(const QString& actual, const QString& expected, const QString& noisyColumn = {})
{
    const QRegularExpression separator("[,\n]");
    const QStringList ours = QString(actual).remove(QChar::ByteOrderMark).split(separator);
    const QStringList theirs = QString(expected).remove(QChar::ByteOrderMark).split(separator);
    if (theirs.size() < 2 || ours.size() != theirs.size()) {
        return QString("%1 cells instead of %2").arg(ours.size()).arg(theirs.size());
    }
    const QStringList header = expected.section('\n', 0, 0).split(',');
    double gossipDistance = 0.0;
    for (qsizetype i = 0; i < ours.size(); ++i) {
        bool isOursNumber = false;
        bool isTheirsNumber = false;
        const double distance = std::abs(ours[i].toDouble(&isOursNumber) - theirs[i].toDouble(&isTheirsNumber)) /
                                (1.0 + std::abs(theirs[i].toDouble()));
        const bool areNumbers = isOursNumber && isTheirsNumber;
        if (areNumbers && !noisyColumn.isEmpty() && header[i % header.size()] == noisyColumn) {
            gossipDistance += distance / double(expected.count('\n'));
        } else if (ours[i] != theirs[i] && !(areNumbers && distance <= 0.01)) {
            return ours[i] + " instead of " + theirs[i];
        }
    }
    return gossipDistance <= 0.05 ? QString() : QString("gossip differs by %1 on average").arg(gossipDistance);
}

QMap<QString, QByteArray> filesIn(const QString& folder)
{
    QMap<QString, QByteArray> files;
    for (QDirIterator each(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); each.hasNext();) {
        const QString path = each.next();
        files[QDir(folder).relativeFilePath(path)] = contentOf(path);
    }
    return files;
}

}  // namespace

class TestStoredStudies : public QObject {
    Q_OBJECT

    std::unique_ptr<StoredWork> m_tables;
    std::unique_ptr<StoredWork> m_images;
    QString m_version;  ///< Such as "3".

    /// Returns what a command prints. It must succeed.
    static QString output(const StoredWork& work, const QStringList& arguments)
    {
        const Ended ended = work.cli(arguments);
        if (ended.code != 0) {
            QTest::qFail(qPrintable(arguments.join(' ') + ": " + ended.err), __FILE__, __LINE__);
        }
        return ended.out;
    }

    static QString unzipped(const QString& workbook) { return runProgram("unzip", {"-p", workbook}).out; }

    [[nodiscard]] QString marked(const QString& text) const { return text + " (version " + m_version + ")"; }
    [[nodiscard]] QString tableTraffic() const { return marked(m_version == "3" ? "1.2 MB" : "5.4 MB"); }

    void replace(const QString& file, const QByteArray& content) const
    {
        user_files::write(m_images->path("study-images"), {{file.toUtf8(), content}});
    }

    [[nodiscard]] Review review() const
    {
        const std::string folder = m_images->path("study-images").toStdString();
        return {*readStudy(folder), folder};
    }

    /// Resumes \p interrupted, which must give the scores of \p finished and keep what it had.
    void checkResuming(const StoredWork& work, const QString& interrupted, const QString& finished,
                       const QString& noisyColumn = {}) const
    {
        const QMap<QString, QByteArray> before = filesIn(work.path(interrupted));
        for (const QString set : {"AVX2", "SSE41"}) {
            QCOMPARE(runProgram("cp", {"-r", work.path(interrupted), work.path(set)}).code, 0);
            QCOMPARE(work.cli({"study", set, "--resume", "--threads", "1"}, {"ONEDNN_MAX_CPU_ISA=" + set}).code, 0);
        }
        QCOMPARE(firstDifference(contentOf(work.path("SSE41/scores.csv")), contentOf(work.path("AVX2/scores.csv")),
                                 noisyColumn),
                 "");
        const QString page = output(work, {"study", interrupted, "--resume", "--threads", "1"});
        QVERIFY2(page.contains("sent in all") && !page.contains("(version"), qPrintable(page));
        // The int8 blocks of earlier versions followed the layout of their processor, and so rounded other values.
        QCOMPARE(firstDifference(contentOf(work.path(interrupted + "/scores.csv")),
                                 contentOf(work.path(finished + "/scores.csv")), "gossip"),
                 "");
        QVERIFY(filesIn(work.path(interrupted + "/version-" + m_version)) == before);
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("release");
        QTest::newRow("3.1") << "3.1";
        QTest::newRow("4.0") << "4.0";
    }

    void init()
    {
        QFETCH_GLOBAL(QString, release);
        m_tables = std::make_unique<StoredWork>(release);
        m_images = std::make_unique<StoredWork>(release + "-images");
        m_version = release.left(1);
    }

    void aStudyOfATableOpensWithItsOwnNumbers()
    {
        const QMap<QString, QByteArray> before = filesIn(m_tables->path("study-table"));
        const QString page = flowing(output(*m_tables, {"study", "study-table"}));
        QCOMPARE(numbersIn(page), numbersIn(contentOf(m_images->path("study-table.expected.txt"))));
        for (const QString& part :
             {QString("The shared model misses 25 % of the defects and is set to reject 5 % of the good parts."),
              QString("There are too few samples to tell whether training together helps"),
              QString("missed 24 of 95 defects"), tableTraffic() + " sent in all; a copy of the data",
              "sends " + marked(m_version == "3" ? "199.0 kB" : "900.4 kB")}) {
            QVERIFY2(page.contains(part), qPrintable(part + " is not in " + page));
        }
        const QJsonObject json =
            QJsonDocument::fromJson(output(*m_tables, {"study", "study-table", "--json"}).toUtf8()).object();
        const QJsonObject stored = jsonFile(m_tables->path("study-table/study.json"));
        QCOMPARE(json["made_with_version"].toInt(), m_version.toInt());
        QCOMPARE(numbersIn(json["headline"].toString()), numbersIn(stored["headline"].toString()));
        for (const char* key : {"recommendation", "bytes_sent", "prices"}) {
            QCOMPARE(json[key], stored[key]);
        }
        QVERIFY(filesIn(m_tables->path("study-table")) == before);
    }

    void aStudyOfImagesOpensWithItsOwnNumbersAndSamples()
    {
        const QString page = flowing(output(*m_images, {"study", "study-images"}));
        QCOMPARE(numbersIn(page), numbersIn(contentOf(m_images->path("study-images.expected.txt"))));
        QVERIFY2(page.contains(marked("MB") + " sent in all"), qPrintable(page));
        const QJsonObject json =
            QJsonDocument::fromJson(output(*m_images, {"study", "study-images", "--json"}).toUtf8()).object();
        QCOMPARE(json["recommendation"], jsonFile(m_images->path("study-images/study.json"))["recommendation"]);

        const Review opened = review();
        QVERIFY(!opened.problem());
        QCOMPARE(opened.count({}), 40U);
        QCOMPARE(opened.count({ReviewFilter::List::missed}), m_version == "3" ? 8U : 4U);
        QCOMPARE(opened.count({ReviewFilter::List::falseAlarms}), 2U);
        QCOMPARE(opened.correctionCounts().leftOut, 1U);
        QCOMPARE(readStudyImages(m_images->path("study-images").toStdString())->size(), 8U);
    }

    void newPricesLeaveTheResultsAlone()
    {
        QMap<QString, QByteArray> expected = filesIn(m_tables->path("study-table"));
        user_files::write(m_tables->path("."), {{"dearer.json", expected["prices.json"].replace("5000", "7000")}});
        const QString page = flowing(output(*m_tables, {"study", "study-table", "--prices", "dearer.json"}));
        QVERIFY2(page.contains("7,000 yen for a missed defect"), qPrintable(page));
        QVERIFY2(page.contains(tableTraffic()), qPrintable(page));
        QVERIFY(filesIn(m_tables->path("study-table")) == expected);
    }

    /// Version 4.0 added its own settings to the study.json of version 3.1 when the prices changed.
    void aStudyThatVersion4HasPricedKeepsItsVersion()
    {
        QByteArray json = contentOf(m_tables->path("study-table/study.json"));
        json.replace("\"nesterov\"", "\"running_average\": false, \"nesterov\"");
        user_files::write(m_tables->path("study-table"), {{"study.json", json}});
        QVERIFY(flowing(output(*m_tables, {"study", "study-table"})).contains(tableTraffic()));
    }

    void anUnfinishedStudyOfATableRunsAgainWithoutItsOldTraffic()
    {
        checkResuming(*m_tables, "study-interrupted", "study-table");
        output(*m_tables, {"study", "table.csv", "-o", "today", "--threads", "1"});
        const QJsonArray traffic = jsonFile(m_tables->path("today/study.json"))["bytes_sent"].toArray();
        QCOMPARE(traffic.size(), 18);
        QCOMPARE(jsonFile(m_tables->path("study-interrupted/study.json"))["bytes_sent"].toArray(), traffic);
    }

    void anUnfinishedStudyOfImagesRunsAgainOnItsFolds()
    {
        checkResuming(*m_images, "study-images-interrupted", "study-images", "gossip");
    }

    void anUnfinishedStudyWithOtherDataIsLeftAlone()
    {
        const QMap<QString, QByteArray> before = filesIn(m_images->path("study-images-interrupted"));
        QVERIFY(QFile::remove(m_images->path("images/site_Osaka/dent/part17_a.png")));
        const Ended ended = m_images->cli({"study", "study-images-interrupted", "--resume"});
        QVERIFY2(ended.err.contains("do not fit what the study has seen"), qPrintable(ended.err));
        QVERIFY(filesIn(m_images->path("study-images-interrupted")) == before);
    }

    void aRepeatedStudyIsComparedWithTheOldAnswers()
    {
        const QMap<QString, QByteArray> before = filesIn(m_tables->path("study-table"));
        QString page =
            flowing(output(*m_tables, {"study", "study-table", "--repeat", "-o", "again", "--threads", "1"}));
        QVERIFY2(page.contains("Of 94 defects, the model missed 24 before and 25 now."), qPrintable(page));
        QVERIFY2(!page.contains("(version"), qPrintable(page));
        QVERIFY(filesIn(m_tables->path("study-table")) == before);
        page = flowing(output(*m_images, {"study", "study-images", "--repeat", "-o", "again", "--threads", "1"}));
        QVERIFY2(page.contains(QString("Of 15 defects, the model missed %1 before").arg(m_version == "3" ? 8 : 4)),
                 qPrintable(page));
    }

    void theOldExportAndANewOneGiveTheOldAnswers()
    {
        output(*m_tables, {"export", "study-table", "today.onnx", "--site", "Osaka"});
        for (const char* model : {"table-model.onnx", "today.onnx"}) {
            QCOMPARE(firstDifference(output(*m_tables, {"predict", model, "new-rows.csv", "--csv"}),
                                     contentOf(m_tables->path("new-rows.expected.csv"))),
                     "");
        }
        output(*m_images, {"export", "study-images", "today.onnx", "--site", "site_Osaka"});
        for (const char* model : {"image-model.onnx", "today.onnx"}) {
            QCOMPARE(firstDifference(output(*m_images, {"predict", model, "new-images", "--csv"}),
                                     contentOf(m_images->path("new-images.expected.csv"))),
                     "");
        }
    }

    void theDocumentsMarkOldTrafficAndHoldNoRows()
    {
        if (shell("command -v unzip && command -v pdftotext").code != 0) {
            QSKIP("unzip or pdftotext is missing");
        }
        for (const char* file : {"report.pdf", "study.xlsx"}) {
            output(*m_tables, {"export", "study-table", file, "--language", "en"});
        }
        output(*m_tables, {"export", "study-table", "scores.csv"});
        const QString report = flowing(runProgram("pdftotext", {"-raw", m_tables->path("report.pdf"), "-"}).out);
        const QString workbook = flowing(unzipped(m_tables->path("study.xlsx")));
        for (const QString& document : {report, workbook}) {
            QVERIFY(document.contains(tableTraffic()));
            QVERIFY(document.contains("folder also holds the table’s rows"));
        }
        QVERIFY(workbook.contains("This workbook names every sample"));
        const QString scores = contentOf(m_tables->path("scores.csv"));
        QCOMPARE(scores, QString(contentOf(m_tables->path("study-table/scores.csv"))));
        const QStringList passedOn = numbersIn(QString(report + " " + workbook + " " + scores).replace(',', ' '));
        const QStringList measured = numbersIn(QString(contentOf(m_tables->path("table.csv"))).replace(',', ' '))
                                         .filter(QRegularExpression("\\.\\d{3}"));
        QVERIFY(measured.size() > 300);
        QVERIFY(!QSet(passedOn.begin(), passedOn.end()).intersects(QSet(measured.begin(), measured.end())));
    }

    void aReportHoldsImagesOnlyOnRequest()
    {
        QVERIFY(flowing(output(*m_images, {"study", "study-images"})).contains("folder also holds some of the images"));
        output(*m_images, {"export", "study-images", "plain.pdf"});
        output(*m_images, {"export", "study-images", "examples.pdf", "--images"});
        QVERIFY(!contentOf(m_images->path("plain.pdf")).contains("/Subtype /Image"));
        QVERIFY(contentOf(m_images->path("examples.pdf")).contains("/Subtype /Image"));
    }

    void aNewerStudyIsRefusedAndUnchanged()
    {
        const QString folder = "study-interrupted";
        QJsonObject json = jsonFile(m_tables->path(folder + "/study.json"));
        json["schema_version"] = 6;
        user_files::write(m_tables->path(folder), {{"study.json", QJsonDocument(json).toJson()}});
        const QMap<QString, QByteArray> before = filesIn(m_tables->path("."));
        for (const QString line :
             {"study %1", "study %1 --resume", "study %1 --repeat", "study %1 --prices prices.json", "export %1 r.pdf",
              "export %1 r.xlsx", "export %1 m.onnx", "run %1"}) {
            const Ended ended = m_tables->cli(line.arg(folder).split(' '));
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.err.contains("is from a newer version of Gossip Lab"), qPrintable(ended.err));
        }
        QVERIFY(filesIn(m_tables->path(".")) == before);
    }

    void aStudyWithoutASchemaIsOfTheOldest()
    {
        QJsonObject json = jsonFile(m_tables->path("study-table/study.json"));
        json.remove("schema_version");
        user_files::write(m_tables->path("study-table"), {{"study.json", QJsonDocument(json).toJson()}});
        QVERIFY(flowing(output(*m_tables, {"study", "study-table"})).contains(tableTraffic()));
    }

    void unreadableAnswersAreReportedAndKept_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<int>("changedByte");
        QTest::addColumn<QString>("reason");
        constexpr int kVersionByte = 17;
        for (const char* file : {"judged.bin", "judged-new.bin"}) {
            QTest::addRow("damaged %s", file) << file << 100 << " is damaged";
            QTest::addRow("newer %s", file) << file << kVersionByte << " is from a newer version";
        }
    }

    void unreadableAnswersAreReportedAndKept()
    {
        QFETCH(QString, file);
        QFETCH(int, changedByte);
        QFETCH(QString, reason);
        QByteArray bytes = contentOf(m_images->path("study-images/judged.bin"));
        ++bytes[changedByte];
        replace(file, bytes);

        Review opened = review();
        QVERIFY(opened.problem());
        QVERIFY(QString::fromStdString(opened.problem()->str()).contains(file + reason));
        QVERIFY(opened.canRepeat());
        QVERIFY(!opened.addNew({{}, {{.name = "a.png", .source = "/camera", .content = 1, .answer = "good"}}}));
        QCOMPARE(opened.count({ReviewFilter::List::newSamples}), 1U);
        const Ended repeated = m_images->cli({"study", "study-images", "--repeat", "-o", "again"});
        QCOMPARE(repeated.code, 2);
        QVERIFY2(repeated.err.contains(file + reason), qPrintable(repeated.err));
        QCOMPARE(contentOf(m_images->path("study-images/" + file)), bytes);

        QVERIFY(QFile::remove(m_images->path("study-images/" + file)));
        QVERIFY(!review().problem());
    }

    void noOtherUnreadableFileCountsAsEmpty()
    {
        for (const QString file : {"prices.json", "network.json", "seconds.txt", "images.bin"}) {
            replace(file, "");
            const Ended ended = m_images->cli({"export", "study-images", "report.pdf", "--images"});
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.err.contains("study-images/" + file), qPrintable(ended.err));
            QVERIFY(QFile::remove(m_images->path("study-images/" + file)));
            output(*m_images, {"study", "study-images"});
        }
        user_files::write(m_images->path("study-images-interrupted"), {{"judged-before.bin", "cut"}});
        const Ended resumed = m_images->cli({"study", "study-images-interrupted", "--resume"});
        QVERIFY2(resumed.err.contains("judged-before.bin is damaged"), qPrintable(resumed.err));
    }

    /// A real record would name a folder of the PC that wrote it, so this test lists the fields as each version did.
    void aConsentStillHoldsAndANewerOneIsRefused()
    {
        StudyOffer offer{.id = 7, .falseAlarmRate = kDefaultFalseAlarmRate};
        offer.members = {{"A", std::string(transport::kKeyBytes, 'a')}, {"B", std::string(transport::kKeyBytes, 'b')}};
        bool sharesLocalModel = false;
        std::string folder = "/study";
        std::string json = "{}";
        std::vector<std::string> leftOut{"B"};
        remote::ConsentedSamples samples{{1, "OK", "row 2"}};
        Archive archive = Archive::forSaving();
        archive(offer, sharesLocalModel, folder, json, json, leftOut);
        if (m_version == "4") {
            archive(samples);
        }
        QByteArray record = QByteArray::fromStdString(archive.finish());
        const QString node = m_tables->path("pcs");
        user_files::write(node, {{"consent", record}});
        QVERIFY(hasConsentFor(folder, node.toStdString()));
        const remote::Approval approval = remote::readApproval(node.toStdString())->value();
        QVERIFY(approval.consent.offer == offer);
        QVERIFY(!approval.consent.sharesLocalModel);
        QCOMPARE(approval.leftOut, leftOut);
        QCOMPARE(approval.samples != nullptr, m_version == "4");

        ++record[17];
        user_files::write(node, {{"consent", record}});
        const auto newer = remote::readApproval(node.toStdString());
        QVERIFY(!newer);
        QVERIFY(newer.error().str().find("is from a newer version") != std::string::npos);
    }
};

QTEST_GUILESS_MAIN(TestStoredStudies)

}  // namespace test_stored_studies

#include "test_stored_studies.moc"
