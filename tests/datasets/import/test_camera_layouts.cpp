// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/part_rule.h"
#include "datasets/proposal/import_export.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/migrations.h"
#include "engine/scenario/parser.h"
#include "engine/study/folds.h"
#include "tests/datasets/support/user_files.h"

#include <QTemporaryDir>
#include <QtTest>

#include <map>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace test_camera_layouts {

using namespace gossip;
using namespace gossip::datasets;

/// Tests folders and names as cameras write them: parts come every minute or so, and their classes at random.
class TestCameraLayouts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_partOf.clear();
        qputenv("XDG_DATA_HOME", m_folder->filePath("share").toUtf8());
        qputenv("XDG_CACHE_HOME", m_folder->filePath("cache").toUtf8());
    }

    void thePartsAreFoundAndStored_data()
    {
        QTest::addColumn<QString>("form");
        QTest::addColumn<int>("photos");
        for (const char* form :
             {"<class>/CAM<k>/<date><time>_<code>", "<class>/CAM<k>/<date><time>_<n>", "<class>/<light>/<code>_<time>",
              "<class>/<light>/<n>", "<light>/<class>/<n>", "<class>/<light>/<date>_<time>", "<class>/<code>/<light>",
              "<light>/<class>/<code>/1", "<class>/IMG_<date>_<time>", "<class>/<epoch>.<ms>", "<class>/A<n>0<k>",
              "<class>/<code>/<k>", "<class>/<code>NG/IMG_<all>", "<class>/<day>/<in day>_<k>",
              "<day>/<class>/<light>/<n>", "<class>/2026-03-0<k>/<n>"}) {
            QTest::newRow(form) << form << 3;
        }
        for (const char* form :
             {"<class>/<day>/<in day>", "2026/03/<dd>/<class>/<in day>", "<class>/<epoch>.<ms>",
              "<class>/IMG_<date>_<time>", "<class>/DSC<all>", "<class>/<code>", "<class>/<sevens>"}) {
            QTest::addRow("%s, one photo", form) << form << 1;
        }
    }

    void thePartsAreFoundAndStored()
    {
        QFETCH(QString, form);
        QFETCH(int, photos);
        write(form, photos);
        const Result<ImportResult> import = inspect();
        QVERIFY(import);
        QCOMPARE(import->report.classes.size(), std::size_t{2});
        QVERIFY(import->report.sites.empty());
        QVERIFY(import->data->import.warnings.toFix.empty());
        QCOMPARE(countFoundParts(*import->data), kParts);
        QCOMPARE(countDividedParts(*import), 0);
        const std::string assumption = import->data->import.warnings.assumptions.at(0).str();
        QCOMPARE(assumption.ends_with("count as different parts."), photos == 1);

        QVERIFY(!import->report.proposal.dataset.import->partPattern.empty());
        const Result<ImportResult> again = inspectDataset(import->report.proposal);
        QVERIFY(again);
        QCOMPARE(splitAssignmentCsv(again->report), splitAssignmentCsv(import->report));
    }

    void aPartIsInOneFoldAtAllItsSites_data()
    {
        QTest::addColumn<QString>("form");
        QTest::addColumn<QString>("setting");
        for (const char* form :
             {"<class>/CAM<k>/<date><time>_<code>", "<class>/<light>/<n>", "<class>/<light>/<epoch>"}) {
            QTest::newRow(form) << form << "dataset.import.levels=[class,site]";
        }
        QTest::newRow("called sites") << "plant<k>/<class>/<code>"
                                      << "seed=1";
    }

    void aPartIsInOneFoldAtAllItsSites()
    {
        QFETCH(QString, form);
        QFETCH(QString, setting);
        write(form, 3);
        const Result<ImportResult> import = inspect({setting.toStdString()});
        QVERIFY(import);
        QCOMPARE(import->report.sites.size(), std::size_t{3});
        QCOMPARE(countDividedParts(*import), 0);
    }

    void sitesThatCountForThemselvesKeepTheirParts_data()
    {
        QTest::addColumn<QString>("form");
        QTest::addColumn<int>("photos");
        for (const char* form : {"<class>/<n>", "<class>/<in class>", "<class>/<class><in class>", "<class>/<n>00",
                                 "<class>/<day>_<in day>", "<class>/X20000P<n>", "<class>/<day>/<in day>"}) {
            QTest::newRow(form) << form << 1;
        }
        for (const char* form : {"<class>/<n>_<k>", "<class>/A<n>0<k>", "<class>/<date>_<time>", "<class>/<n>/<k>"}) {
            QTest::newRow(form) << form << 3;
        }
    }

    void sitesThatCountForThemselvesKeepTheirParts()
    {
        QFETCH(QString, form);
        QFETCH(int, photos);
        write("Osaka/" + form, photos);
        write("Nagoya/" + form, photos);
        const Result<ImportResult> import = inspect();
        QVERIFY(import);
        QCOMPARE(import->report.sites.size(), std::size_t{2});
        QVERIFY(import->data->import.warnings.toFix.empty());
        QCOMPARE(countFoundParts(*import->data), 2 * kParts);
        QCOMPARE(countDividedParts(*import), 0);
    }

    void storedWorkWithItsOwnPatternKeepsItsFolds()
    {
        write("plant<k>/<class>/<code>", 3);
        Result<ImportResult> import = inspect();
        QVERIFY(import);
        QString stored = QString::fromStdString(toJson(import->report.proposal));
        stored.replace("\"schema_version\": 2", "\"schema_version\": 1");
        import->report.proposal = *parseScenario(stored.toStdString());
        QCOMPARE_GT(countDividedParts(*import), kParts / 2);
        dropEarlierPartRule(import->report.proposal.dataset);
        QCOMPARE(countDividedParts(*import), 0);
    }

    void anEarlierVersionsRuleKeepsItsSites()
    {
        write("<class>/<day>/<in day>", 1);
        Scenario stored;
        stored.dataset.path = m_folder->filePath("data").toStdString();
        stored.dataset.import->partPattern = "(4.0)";
        const Result<ImportResult> import = loadWithWarnings(stored.dataset, {});
        QVERIFY(import);
        QCOMPARE(import->report.sites.size(), std::size_t{3});
    }

    void aPatternWithBurstsIsReadAsItWasWritten()
    {
        for (const std::string pattern :
             {"gap9", "cycle2", "field1, cycle12", "site+gap0.3", "day+field1, gap3", "(none), A/field2, gap7.2"}) {
            const std::optional<PartRule> rule = ruleOfPattern(pattern);
            QVERIFY2(rule, pattern.c_str());
            QVERIFY(rule->bursts);
        }
        QCOMPARE(patternOfRule(*ruleOfPattern("field1, site+gap7.2")), "field1, site+gap7.2");
        for (const char* pattern : {"gap", "gap0", "gap-1", "gapnan", "gap1e99", "gap3s", "gap3, field1"}) {
            QVERIFY2(!ruleOfPattern(pattern), pattern);
        }
    }

private:
    static constexpr int kParts = 60;

    /// Each call writes other parts, whose numbers begin at 1 again. Twenty of them make a day.
    void write(const QString& form, int photos)
    {
        const int firstPart = int(m_partOf.size());
        std::mt19937 random(std::uint32_t(7 + firstPart));
        const auto padded = [](int number, int digits) { return QString::number(number).rightJustified(digits, u'0'); };
        QDateTime time(QDate(2026, 3, 9), QTime(8, 14, 7));
        std::map<QString, int> inClass;
        user_files::Files files;
        for (int part = 0; part < kParts; ++part) {
            const QString label = random() % 3 == 0 ? "NG" : "OK";
            const QString code = QString::number(qulonglong(random()) + (1ULL << 32U), 24).toUpper();
            const QDate day(2026, 3, 9 + part / 20);
            time = time.addMSecs(35'000 + qint64(random() % 35'000));
            ++inClass[label];
            for (int k = 0; k < photos; ++k) {
                time = time.addMSecs(1100 + qint64(random() % 1300));
                const std::map<QString, QString> values{{"<class>", label},
                                                        {"<code>", code},
                                                        {"<n>", padded(part + 1, 5)},
                                                        {"<all>", padded(part * photos + k + 1, 5)},
                                                        {"<in class>", padded(inClass[label], 3)},
                                                        {"<in day>", padded(part % 20 + 1, 4)},
                                                        {"<sevens>", padded(7 * part, 6)},
                                                        {"<k>", QString::number(k + 1)},
                                                        {"<light>", QStringList{"ring", "coax", "dome"}[k]},
                                                        {"<day>", day.toString("yyyy-MM-dd")},
                                                        {"<dd>", day.toString("dd")},
                                                        {"<date>", time.toString("yyyyMMdd")},
                                                        {"<time>", time.toString("HHmmss")},
                                                        {"<epoch>", QString::number(time.toSecsSinceEpoch())},
                                                        {"<ms>", time.toString("zzz")}};
                QString name = form + ".pgm";
                for (const auto& [placeholder, value] : values) {
                    name.replace(placeholder, value);
                }
                files.append({name.toUtf8(), user_files::image(int(m_partOf.size()))});
                m_partOf[name.toStdString()] = firstPart + part;
            }
        }
        user_files::write(m_folder->filePath("data"), files);
    }

    [[nodiscard]] Result<ImportResult> inspect(const std::vector<std::string>& settings = {}) const
    {
        GOSSIP_TRY_ASSIGN(Scenario scenario, parseScenario("{}", settings));
        scenario.dataset.path = m_folder->filePath("data").toStdString();
        return inspectDataset(scenario);
    }

    static int countFoundParts(const Dataset& data)
    {
        std::set<std::uint32_t> parts;
        for (const LabeledSamples* split : {&data.train, &data.validation, &data.test}) {
            for (const SampleOrigin& origin : split->origins) {
                parts.insert(origin.part);
            }
        }
        return int(parts.size());
    }

    /// Returns the number of true parts that a study would have in several folds, or in and out of a validation set.
    [[nodiscard]] int countDividedParts(const ImportResult& import) const
    {
        Result<study::Folds> folds = study::Folds::make(import.report.proposal, import.data);
        if (!folds) {
            qFatal("%s", folds.error().str().c_str());
        }
        folds->holdOutValidation(0, 0.2, 1);
        std::map<int, std::set<std::pair<int, bool>>> sides;
        for (std::size_t site = 0; site < folds->description().sites.size(); ++site) {
            for (const study::Folds::Member& each : folds->site(site).members) {
                const std::string& name = (folds->data().*each.split).origins[each.index].name;
                sides[m_partOf.at(name)].emplace(each.fold, each.isForValidation);
            }
        }
        return int(std::ranges::count_if(sides, [](const auto& each) { return each.second.size() > 1; }));
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::map<std::string, int> m_partOf;  ///< The true part, by name.
};

QTEST_GUILESS_MAIN(TestCameraLayouts)

}  // namespace test_camera_layouts

#include "test_camera_layouts.moc"
