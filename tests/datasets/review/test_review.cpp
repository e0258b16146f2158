// SPDX-License-Identifier: GPL-3.0-or-later
// Tests corrections from the review of a study to its repetition, on small images and tables.
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "datasets/proposal/inspect.h"
#include "datasets/review/folder_labels.h"
#include "datasets/review/review_files.h"
#include "engine/core/spec/import_spec.h"
#include "engine/report/study/study_page.h"
#include "engine/study/study_driver.h"
#include "tests/datasets/support/user_files.h"

#include <QTemporaryDir>
#include <QTest>

#include <set>

namespace test_review {

using namespace gossip;
using List = ReviewFilter::List;
using State = ReviewImages::Original::State;
namespace fs = std::filesystem;

namespace {

constexpr int kGood = 20;  // The brightness of the images, which is all that tells the classes apart.
constexpr int kDefect = 120;

template <class T>
T orAbort(Result<T> result)
{
    if (!result) {
        qFatal("%s", result.error().str().c_str());
    }
    return std::move(*result);
}

/// Two sites. The labels of A/good/swapped.pgm and B/crack/swapped.pgm are wrong.
user_files::Files twoSites()
{
    return user_files::images("A/good", 30, 1, kGood) + user_files::images("A/crack", 10, 2, kDefect) +
           user_files::images("B/good", 30, 3, kGood) + user_files::images("B/crack", 10, 4, kDefect) +
           user_files::Files{{"A/good/swapped.pgm", user_files::image(1, kDefect)},
                             {"B/crack/swapped.pgm", user_files::image(2, kGood)}};
}

std::size_t indexOf(const Review& review, const std::string& name)
{
    const auto& samples = review.predictions().samples;
    const auto found =
        std::ranges::find_if(samples, [&](const PredictedSample& each) { return each.name.ends_with(name); });
    if (found == samples.end()) {
        qFatal("There is no sample %s.", name.c_str());
    }
    return std::size_t(found - samples.begin());
}

bool relabel(Review& review, const std::string& name, const std::string& label)
{
    return bool(review.correct(std::array{indexOf(review, name)}, label));
}

State stateOf(const Review& review, const std::string& name)
{
    std::optional<State> state;
    ReviewImages(review).read({indexOf(review, name)}, 100,
                              [&state](std::size_t, const ReviewImages::Original& original) {
                                  state = original.state;
                                  return true;
                              });
    return state.value();
}

std::map<std::uint64_t, int> foldsOf(const Review& review)
{
    std::map<std::uint64_t, int> folds;
    for (const std::size_t i : review.list({})) {
        folds[review.sample(i).content] = review.sample(i).fold;
    }
    return folds;
}

bool keepsFolds(const Review& before, const Review& after)
{
    const std::map<std::uint64_t, int> earlier = foldsOf(before);
    return std::ranges::all_of(foldsOf(after), [&earlier](const auto& each) {
        return !earlier.contains(each.first) || earlier.at(each.first) == each.second;
    });
}

}  // namespace

class TestReview : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_root;
    Study m_study;
    std::string m_folder;
    int m_studies = 0;

    [[nodiscard]] std::string path(const QString& name) const { return m_root->filePath(name).toStdString(); }
    [[nodiscard]] Review reopen() const { return {orAbort(readStudy(m_folder)), m_folder}; }
    [[nodiscard]] std::string explanation() const { return studyPage(orAbort(readStudy(m_folder))).explanation.str(); }

    Review run(const Scenario& scenario)
    {
        m_folder = path("study" + QString::number(++m_studies));
        m_study = orAbort(runStudy({.folder = m_folder, .scenario = scenario, .load = [](const Scenario& each) {
                                        return datasets::loadForTraining(each);
                                    }}));
        return reopen();
    }

    Review study(const user_files::Files& files, const QString& source = {}, const ImportSpec& import = {})
    {
        user_files::write(m_root->filePath("data"), files);
        Scenario requested;
        requested.dataset.path = path("data" + source);
        *requested.dataset.import = import;
        if (!source.endsWith(".csv")) {
            requested.dataset.split.keepSimilarTogether = Answer::no;
        }
        Scenario scenario = orAbort(inspectDataset(requested)).report.proposal;
        if (!source.endsWith(".csv")) {
            scenario.dataset.import->height = scenario.dataset.import->width = 4;
            scenario.model.id = "softmax";
        }
        scenario.training.augment = {};
        scenario.stop.steps = 100;
        return run(scenario);
    }

    Review repeat() { return run(withCorrectionsOf(orAbort(readStudy(m_folder)).scenario, m_study, m_folder)); }

    std::size_t addNew(Review& review, const QString& name, std::size_t site)
    {
        const StudyModel model{m_study.mainArm(), site, m_study.defaultPoint()};
        const PredictedFiles files =
            orAbort(predictFiles(m_study, m_folder, {{model, {path(name)}}}, [](double) { return true; }));
        return orAbort(review.addNew(files.predictions));
    }

    /// Imports the study's data with its corrections, and returns the class of each sample that is used.
    std::map<std::string, std::string> importedLabels(DataWarnings* warnings = nullptr) const
    {
        const DatasetPtr data = orAbort(datasets::load(withCorrectionsOf(m_study.scenario, m_study, m_folder).dataset));
        std::map<std::string, std::string> labels;
        for (const LabeledSamples* split : {&data->train, &data->test}) {
            for (std::size_t i = 0; i < split->count(); ++i) {
                labels[split->origins[i].name] = data->classNames[split->labels[i]];
            }
        }
        if (warnings != nullptr) {
            *warnings = data->import.warnings;
        }
        return labels;
    }

private Q_SLOTS:
    void init() { m_root = std::make_unique<QTemporaryDir>(); }

    void theWorstMistakesComeFirstAndAreCountedAsInTheResult()
    {
        const Review review = study(twoSites());
        QCOMPARE(review.count({}), std::size_t(82));
        QCOMPARE(review.sample(review.list({List::missed}).at(0)).name, "B/crack/swapped.pgm");
        QCOMPARE(review.sample(review.list({List::falseAlarms}).at(0)).name, "A/good/swapped.pgm");
        const KindResult cracks = m_study.missesByKind(m_study.mainArm()).at(0);
        QCOMPARE(double(review.count({List::missed, "crack"})), cracks.missed);
        QCOMPARE(double(review.count({List::found})), cracks.tested - cracks.missed);
        for (std::size_t site = 0; site < 2; ++site) {
            QCOMPARE(review.count({List::falseAlarms, "", m_study.data.sites[site].name}),
                     std::size_t(
                         m_study.arm(m_study.mainArm())->bySite[site].mistakes[std::size_t(*m_study.data.goodClass)]));
        }
    }

    void aPartIsPredictedFromItsWorstView()
    {
        const std::vector<PredictedSample> views{
            {.name = "top", .part = 1, .label = "crack", .answer = "good", .score = -1.0},
            {.name = "side", .part = 1, .label = "good", .answer = "crack", .score = 2.0},
            {.name = "top", .part = 2, .label = "good", .answer = "good", .score = -3.0},
            {.name = "side", .part = 2, .label = "good", .answer = "crack", .score = 1.0}};
        const auto [defects, missed, good, falseAlarms] = countMistakes(views, "good");
        QCOMPARE((std::array{defects, missed, good, falseAlarms}), (std::array{1U, 0U, 1U, 1U}));
    }

    void correctionsAndFoldsCarryOverThroughRepeats()
    {
        Review first = study(twoSites());
        QVERIFY(relabel(first, "A/good/swapped.pgm", "CRACK"));
        QVERIFY(relabel(first, "B/crack/swapped.pgm", "good"));
        QVERIFY(relabel(first, "A/good/1.pgm", kNone));
        QVERIFY(relabel(first, "A/good/2.pgm", "crack"));
        QVERIFY(first.undo());
        QCOMPARE(reopen().count({List::changed}), std::size_t(3));
        const std::string firstFolder = m_folder;

        Review second = repeat();
        fs::remove_all(firstFolder);
        QVERIFY(keepsFolds(first, second));
        QCOMPARE(m_study.data.classes, (std::vector<std::string>{"crack", "good"}));
        QVERIFY2(explanation().find("Labels changed: 2. Left out: 1.") != std::string::npos, explanation().c_str());
        QVERIFY2(explanation().find("Of 21 defects, the model missed 0 before and 0 now") != std::string::npos,
                 explanation().c_str());
        QCOMPARE(m_study.repeat->before.falseAlarms + 1, std::uint32_t(first.count({List::falseAlarms})));
        QCOMPARE(m_study.repeat->after.good, 60U);

        QVERIFY(relabel(second, "A/good/1.pgm", "good"));
        QVERIFY(relabel(second, "B/crack/3.pgm", "=dent, deep"));
        const Review third = repeat();
        QVERIFY(keepsFolds(second, third));
        QCOMPARE(m_study.data.warnings.corrections, (CorrectionCounts{3, 0, 0}));
        QCOMPARE(third.correctionCounts(), m_study.data.warnings.corrections);
        QCOMPARE(third.sample(indexOf(third, "B/crack/3.pgm")).label, "=dent, deep");
        QCOMPARE(third.sample(indexOf(third, "A/good/swapped.pgm")).label, "crack");
    }

    void aCorrectionFollowsTheContentAndNeverTheName()
    {
        Review review = study(twoSites());
        for (const char* name : {"A/good/1.pgm", "A/good/2.pgm", "A/good/3.pgm"}) {
            QVERIFY(relabel(review, name, "crack"));
        }
        fs::rename(path("data/A/good/1.pgm"), path("data/B/good/moved.pgm"));
        fs::copy(path("data/A/good/2.pgm"), path("data/A/good/copy.pgm"));
        user_files::write(m_root->filePath("data"), {{"A/good/3.pgm", user_files::image(77, kGood)}});
        QCOMPARE(stateOf(review, "A/good/1.pgm"), State::missing);
        QCOMPARE(stateOf(review, "A/good/2.pgm"), State::present);
        QCOMPARE(stateOf(review, "A/good/3.pgm"), State::changed);
        DataWarnings warnings;
        const auto labels = importedLabels(&warnings);
        QCOMPARE(labels.at("B/good/moved.pgm"), "crack");
        QCOMPARE(labels.at("A/good/copy.pgm"), "crack");
        QCOMPARE(labels.at("A/good/3.pgm"), "good");
        QVERIFY(std::ranges::any_of(warnings.general, [](const LocalizedText& each) {
            return each.str().find("has changed: 1, such as A/good/3.pgm") != std::string::npos;
        }));
        QCOMPARE(repeat().count({List::changed}), std::size_t(4));  // The unused correction is kept for its image.
    }

    void sortedNewImagesAreLabeledByFolderAndALaterChangeIsCounted()
    {
        Review review = study(twoSites());
        user_files::write(m_root->filePath("new"),
                          user_files::images("A/dent", 2, 8, kDefect) + user_files::images("B/chip", 3, 9, kDefect));
        using Sorted = std::map<std::string, std::vector<std::string>>;
        QCOMPARE(
            sortBySite({path("new"), path("new/B/chip/0.pgm"), path("other")}, {"A", "B"}),
            (Sorted{{"", {path("other")}}, {"A", {path("new/A")}}, {"B", {path("new/B"), path("new/B/chip/0.pgm")}}}));
        addNew(review, "new/B", 1);
        QVERIFY(review.correct(review.list({List::newSamples}), "chip"));
        addNew(review, "new/A", 0);
        QVERIFY(!review.canUndo());
        QCOMPARE(review.newFolders(), (std::vector<std::string>{"A/dent", "B/chip"}));
        QVERIFY(review.correct(review.list({.list = List::newSamples, .folder = "A/dent"}), "dent"));
        QCOMPARE(review.labelOf(indexOf(review, "chip/0.pgm")), "chip");

        Review next = repeat();
        QVERIFY(relabel(next, "chip/0.pgm", "good"));
        QVERIFY(relabel(next, "chip/1.pgm", kNone));
        QCOMPARE(next.count({List::changed}), std::size_t(2));
        DataWarnings warnings;
        importedLabels(&warnings);
        QCOMPARE(warnings.corrections, (CorrectionCounts{1, 1, 4}));
        QCOMPARE(next.correctionCounts(), warnings.corrections);
    }

    void foldersLabelNewImagesAndConfirmingKeepsThoseLabels()
    {
        Review review = study(twoSites());
        user_files::write(m_root->filePath("new"), user_files::images("good", 5, 8, kGood) +
                                                       user_files::images("defect", 4, 9, kDefect) +
                                                       user_files::images("defect/faint", 2, 10, kGood));
        addNew(review, "new", 0);
        const auto defectsAndMisses = [this] { return std::array{reopen().trial().defects, reopen().trial().missed}; };
        QCOMPARE(defectsAndMisses(), (std::array{6U, 2U}));
        QVERIFY(!review.hasCorrections());

        QVERIFY(review.correct(review.list({List::newSamples}), {}));
        QCOMPARE(defectsAndMisses(), (std::array{6U, 2U}));
        QCOMPARE(review.correctionCounts(), (CorrectionCounts{0, 0, 11}));
        QCOMPARE(importedLabels().at(path("new/defect/faint/0.pgm")), "defect");
    }

    void onlyFoldersThatNameAClassGiveALabel()
    {
        KnownLabels known{{"good", "crack", "NG"}, "good", {"Osaka"}, {}};
        known.import.classes = {{"crack", {"crack", "split"}}};
        known.import.classPattern = "^([a-z]+)_";
        struct Case {
            const char* source;
            const char* name;
            const char* label;
        };
        const std::vector<Case> cases{{"/x/new", "OK/1.png", "good"},
                                      {"/x/new", "不良/1.png", "NG"},
                                      {"/x/new", "NG/Crack/1.png", "crack"},
                                      {"/x/new", "split/1.png", "crack"},
                                      {"/x/new", "chip/1.png", "chip"},
                                      {"/x/new", "unsorted/1.png", ""},
                                      {"/x/new", "Osaka/1.png", ""},
                                      {"/x/new", "crack/1_mask.png", ""},
                                      {"/x/new", "1.png", ""},
                                      {"/x/new", "crack_1.png", "crack"},
                                      {"/x/new/良品", "1.png", "good"},
                                      {"/x/new/crack/1.png", "", "crack"},
                                      {"/x/y/z/good/monday", "1.png", ""}};
        std::vector<PredictedSample> images;
        for (const Case& each : cases) {
            images.push_back({.name = each.name, .source = each.source});
        }
        labelByFolders(images, known);
        for (std::size_t i = 0; i < cases.size(); ++i) {
            QVERIFY2(images[i].label == cases[i].label, (images[i].source + "/" + images[i].name).c_str());
        }
    }

    void theTrialCountsPartsAndNotTheirViews()
    {
        // Only the first camera sees the defect.
        const auto part = [](const QByteArray& name, int number, int brightness) {
            return user_files::Files{{name + "_cam1.pgm", user_files::image(2 * number, brightness)},
                                     {name + "_cam2.pgm", user_files::image(2 * number + 1, kGood)}};
        };
        user_files::Files files;
        for (int i = 0; i < 30; ++i) {
            const char* const prefix = i < 10 ? "crack/SN" : "good/SN";
            files = files + part(prefix + QByteArray::number(i), i, i < 10 ? kDefect : kGood);
        }
        Review review = study(files);
        user_files::write(m_root->path(), part("new/SN40", 40, kDefect));
        addNew(review, "new", 0);
        QVERIFY(review.correct(review.list({List::newSamples}), "crack"));
        QCOMPARE((std::array{review.trial().defects, review.trial().missed}), (std::array{1U, 0U}));
    }

    void onlyConfirmedNewImagesJoinTheStudyAtTheirSite()
    {
        Review review = study({{"all.zip", user_files::zip(twoSites())}}, "/all.zip");
        QCOMPARE(stateOf(review, "B/good/7.pgm"), State::present);
        user_files::write(m_root->path(), {{"new.tar", user_files::tar(user_files::images("x", 4, 9, kDefect))},
                                           {"known.pgm", twoSites().front().content},
                                           {"single.pgm", user_files::image(5, kGood)}});
        QCOMPARE(addNew(review, "new.tar", 1) + addNew(review, "new.tar", 1) + addNew(review, "single.pgm", 0),
                 std::size_t(0));
        QCOMPARE(addNew(review, "known.pgm", 0), std::size_t(1));
        QCOMPARE(review.count({List::newSamples}), std::size_t(5));
        const std::size_t single = review.list({List::newSamples, "", "A"}).at(0);
        QVERIFY(relabel(review, "x/0.pgm", "good"));
        QVERIFY(review.correct(std::array{single}, "dent"));
        QVERIFY(review.correct(std::array{indexOf(review, "x/0.pgm"), indexOf(review, "x/1.pgm")}, {}));
        const auto [defects, missed, good, falseAlarms] = reopen().trial();
        QCOMPARE((std::array{defects, missed, good, falseAlarms}), (std::array{2U, 1U, 1U, 1U}));
        QVERIFY(review.csv(review.list({List::newSamples})).find(path("new.tar/x/1.pgm") + ",B,crack,crack,") !=
                std::string::npos);

        const Review next = repeat();
        QVERIFY(keepsFolds(review, next));
        QCOMPARE(next.count({List::all, "", "B"}), std::size_t(43));
        QCOMPARE(next.sample(indexOf(next, "single.pgm")).label, "dent");
        QCOMPARE(stateOf(next, "x/1.pgm"), State::present);
        QCOMPARE(m_study.data.warnings.corrections, (CorrectionCounts{0, 0, 3}));

        user_files::write(m_root->path(), {{"single.pgm", user_files::image(6, kGood)}});
        QVERIFY(!importedLabels().contains(path("single.pgm")));
    }

    void mergedClassesTakeCorrections()
    {
        ImportSpec import;
        import.classes = {{"OK", { "good" }}, { "NG", { "crack", "rare" } }};
        Review review = study(twoSites() + user_files::images("A/rare", 1, 8, kGood), {}, import);
        QVERIFY(relabel(review, "A/rare/0.pgm", "OK"));
        QVERIFY(relabel(review, "A/good/1.pgm", "NG"));
        QVERIFY(relabel(review, "A/good/2.pgm", "dent"));
        const auto labels = importedLabels();
        QCOMPARE(labels.at("A/rare/0.pgm") + labels.at("A/good/1.pgm") + labels.at("A/good/2.pgm"), "OKNGdent");
    }

    void aCorrectionDoesNotUndoALaterMerge()
    {
        Review review = study(twoSites());
        QVERIFY(relabel(review, "A/good/1.pgm", "crack"));
        m_study.scenario.dataset.import->classes = {{"OK", {"good"}}, {"NG", {"crack"}}};
        m_study.scenario.dataset.import->goodClass = "OK";
        const auto labels = importedLabels();
        QCOMPARE(labels.at("A/good/1.pgm") + labels.at("A/crack/1.pgm"), "NGNG");
    }

    void aLeftOutImageIsMentionedOnlyIfItReturns()
    {
        Review review = study(twoSites());
        QVERIFY(relabel(review, "A/good/1.pgm", kNone));
        QVERIFY(relabel(review, "A/good/2.pgm", kNone));
        fs::remove(path("data/A/good/1.pgm"));
        user_files::write(m_root->filePath("data"), {{"A/good/2.pgm", user_files::image(77, kGood)}});
        DataWarnings warnings;
        importedLabels(&warnings);
        QVERIFY(std::ranges::any_of(warnings.general, [](const LocalizedText& each) {
            return each.str().find("has changed: 1, such as A/good/2.pgm") != std::string::npos;
        }));
    }

    void aCorrectionFollowsARowThatMoves()
    {
        QByteArray rows;
        for (int row = 0; row < 200; ++row) {
            rows += QByteArray::number(row * 37 % 211) + ".5," + QByteArray::number(row * 53 % 223) + ".25," +
                    (row % 4 == 0 ? "NG\n" : "OK\n");
        }
        Review review = study({{"parts.csv", "width,height,result\n" + rows}}, "/parts.csv");
        QVERIFY(relabel(review, "row 3", "NG"));
        user_files::write(m_root->filePath("data"), {{"parts.csv", "width,height,result\n1.75,2.5,OK\n" + rows}});
        const auto labels = importedLabels();
        QCOMPARE(labels.at("row 4") + labels.at("row 5"), "NGOK");
    }

    void aValueThatWasFilledInIsNamed()
    {
        QByteArray rows = "shift,width,height,result\nday,3.5,－,OK\n";
        for (int row = 0; row < 200; ++row) {
            rows += (row % 3 == 0 ? "day," : "night,") + QByteArray::number(row * 37 % 211) + ".5," +
                    QByteArray::number(row * 53 % 223) + ".25," + (row % 4 == 0 ? "NG\n" : "OK\n");
        }
        const Review review = study({{"parts.csv", rows}}, "/parts.csv");
        for (const PredictedSample& sample : review.predictions().samples) {
            QCOMPARE(sample.warning.str(),
                     sample.name == "row 2" ? R"("height" is missing, so a typical value was used)" : "");
        }
    }

    void newRowsGetTheModelOfTheSiteThatTheyName()
    {
        QByteArray rows = "count,wear,width,site,result\n";
        for (int row = 0; row < 400; ++row) {
            const bool isDefect = row % 5 == 0;
            const bool isAtA = row % 2 == 0;
            // The sites contradict each other, so each needs its own model. Only the first column counts rows.
            const double width = (isDefect == isAtA ? 9.0 : 1.0) + row * 37 % 401 / 401.0;
            const char* const siteCell = isAtA ? ",A," : ",B,";
            rows += QByteArray::number(3 * row) + ',' + QByteArray::number(row % 97 * 2) + ',' +
                    QByteArray::number(width) + siteCell + (isDefect ? "NG\n" : "OK\n");
        }
        study({{"parts.csv", rows}}, "/parts.csv");
        QCOMPARE(
            m_study.data.warnings.assumptions.front().str(),
            std::string(R"(The model predicts the column "result" from "wear", "width". It does not use "count".)"));
        user_files::write(m_root->path(), {{"new.csv", "wear,width,site\n90,9.5,A\n90,9.5,B\n90,1.5,B\n90,1.5,C\n"}});
        const StudyModel ofA{StudyArm::local, 0, m_study.defaultPoint()};
        const PredictedFiles files =
            orAbort(predictFiles(m_study, m_folder, {{ofA, {path("new.csv")}}}, [](double) { return true; }));
        std::multiset<std::string> answers;
        for (const PredictedSample& each : files.predictions.samples) {
            answers.insert(each.name + " " + each.site + " " + each.answer + (each.warning.text.empty() ? "" : "?"));
            QCOMPARE(each.values.size(), std::size_t(2));
        }
        QCOMPARE(answers, (std::multiset<std::string>{"row 2 A NG", "row 3 B OK", "row 4 B NG", "row 5 C OK?"}));
        QVERIFY(files.usesSiteOfBatch);

        // The model is wrong about the second row, and the class of the last one is unknown.
        user_files::write(
            m_root->path(),
            {{"known.csv", "wear,width,site,result\n90,9.5,A,NG\n90,9.5,A,ok\n90,9.5,B,OK\n90,1.5,B,?\n"}});
        const PredictedFiles known =
            orAbort(predictFiles(m_study, m_folder, {{ofA, {path("known.csv")}}}, [](double) { return true; }));
        QVERIFY(!known.usesSiteOfBatch);
        Review review = reopen();
        QVERIFY(review.addNew(known.predictions));
        QCOMPARE(review.newVerdicts().judged, std::size_t(4));
        QCOMPARE(review.newVerdicts().rejected, std::size_t(3));
        QCOMPARE(review.trial().defects, 1U);
        QCOMPARE(review.trial().missed, 0U);
        QCOMPARE(review.trial().good, 2U);
        QCOMPARE(review.trial().falseAlarms, 1U);
        QVERIFY(review.csv(review.list({ReviewFilter::List::newSamples})).find(",A,OK,NG,NG,") != std::string::npos);
    }

    void aListThatCannotBeReadOrWrittenChangesNothing()
    {
        Review review = study(twoSites());
        const auto writeList = [this](const QByteArray& text) {
            user_files::write(QString::fromStdString(m_folder), {{"corrections.csv", text}});
        };
        for (const char* rows :
             {"a,good,1.2E+17\n", "a,good,x\n", "a,,x12\n", ",good,\n", "a,good,x12\nb,crack,x12\n", "\"a"}) {
            const QByteArray text = QByteArray("sample,class,content\n") + rows;
            writeList(text);
            QVERIFY2(reopen().problem(), rows);
            QVERIFY2(!relabel(review, "A/good/1.pgm", "crack"), rows);
            QCOMPARE(fs::file_size(m_folder + "/corrections.csv"), std::uintmax_t(text.size()));
            QVERIFY(!datasets::load(withCorrectionsOf(m_study.scenario, m_study, m_folder).dataset));
        }
        QVERIFY(!review.hasCorrections());
        QVERIFY(!review.canUndo());

        writeList("sample,class,source,content\nA/good/2.pgm,crack,,\n,crack,/dev/zero,x12\n../../x.pgm,crack," +
                  m_root->path().toUtf8() + ",x13\n");
        QVERIFY(relabel(review, "A/good/1.pgm", "crack"));  // It keeps what was written by hand meanwhile.
        const auto labels = importedLabels();
        QCOMPARE(labels.size(), std::size_t(82));
        QCOMPARE(labels.at("A/good/1.pgm") + labels.at("A/good/2.pgm"), "crackcrack");

        fs::remove(m_folder + "/corrections.csv");
        QVERIFY(relabel(review, "A/good/3.pgm", "crack"));
        QVERIFY(review.undo());
        QVERIFY(!reopen().problem());
        fs::remove_all(m_folder);
        QVERIFY(!relabel(review, "A/good/4.pgm", "crack"));
        QCOMPARE(review.labelOf(indexOf(review, "A/good/4.pgm")), "good");
    }
};

QTEST_GUILESS_MAIN(TestReview)

}  // namespace test_review

#include "test_review.moc"
