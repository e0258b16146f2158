// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what the page of a study says, from hand-made results.
#include "engine/experiment/study/study_page.h"
#include "tests/support/sample_studies.h"

#include <QRegularExpression>
#include <QTest>

namespace test_study_page {

using namespace gossip;
using namespace gossip::test;

namespace {

QString english(const LocalizedText& text)
{
    return QString::fromStdString(text.str());
}

QString barsOf(const StudyPage::Chart& chart)
{
    QStringList texts;
    for (const StudyPage::Bar& bar : chart.bars) {
        texts << english(bar.text);
    }
    return texts.join(", ");
}

/// Returns the headline of a study in which together wins with these rates.
QString headlineFor(bool hasPrices, double missedAlone, double alarmsAlone, double missed, double alarms)
{
    Study study = sampleStudy({.hasPrices = hasPrices});
    study.arms[0].own = sampleTestResult(study, missedAlone, alarmsAlone);
    study.arms[1].own = sampleTestResult(study, missed, alarms);
    return english(studyPage(study).headline);
}

void checkPage(const SampleStudyKind& kind)
{
    const StudyPage page = studyPage(sampleStudy(kind));
    const QString headline = english(page.headline);
    QVERIFY2(headline.size() <= 120, qPrintable(headline));
    QCOMPARE(page.charts.size(), std::size_t(1 + int(kind.hasRealSites) + int(kind.hasPrices)));
    QCOMPARE(page.sites.empty(), !kind.hasRealSites);
    QVERIFY(!page.explanation.text.empty() && !page.nextStep.text.empty());

    bool quotesABar = false;
    QStringList texts{headline, english(page.explanation), english(page.nextStep)};
    for (const StudyPage::Chart& chart : page.charts) {
        texts << english(chart.title) << english(chart.caption);
        for (const StudyPage::Bar& bar : chart.bars) {
            quotesABar = quotesABar || headline.contains(u' ' + english(bar.text));
            QVERIFY(bar.value.interval->high <= chart.axisMax);
        }
    }
    QVERIFY2(quotesABar, qPrintable(headline));
    const QString all = texts.join(u'\n');
    QVERIFY2(!all.contains(QRegularExpression("%[1-9]")), qPrintable(all));
    QVERIFY2(!all.contains(kind.hasGoodClass ? "accuracy" : "defect"), qPrintable(all));
    QVERIFY2(!kind.isTable || !all.contains("image"), qPrintable(all));
}

}  // namespace

class TestStudyPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyKindOfStudyGetsAPageThatSaysHowGoodTheModelsAre();
    void togetherShowsTheGainAndWhoGains();
    void theHeadlineNamesTheNumberInWhichTheGainLies();
    void centralizedIsMentionedIfBetterOrCheaperToSend();
    void checkDataSaysWhatToFix();
    void notUsableSaysWhetherCentralizedWouldDo();
    void aGainOnOtherPartsComesWithTheResultOnOwnParts();
    void aCheaperInspectionOfTodayLeadsThePage();
    void aloneIsEnoughOrBetter();
    void openGivesTheRangeAndWhatWouldDecide();
    void simulatedSitesAdviseNoInvestment();
    void caveatsAreOnThePage();
    void aDivergedArmHasNoBar();
    void amountsAreRounded();
};

void TestStudyPage::everyKindOfStudyGetsAPageThatSaysHowGoodTheModelsAre()
{
    for (const StudyVerdict verdict : kAllStudyVerdicts) {
        for (const bool hasRealSites : {true, false}) {
            if (!hasRealSites && verdict == StudyVerdict::togetherIfDefectsSpread) {
                continue;  // This verdict needs the second test.
            }
            for (const bool isTable : {true, false}) {
                checkPage({verdict, false, false, hasRealSites, isTable});
                checkPage({verdict, true, false, hasRealSites, isTable});
                checkPage({verdict, true, true, hasRealSites, isTable});
            }
        }
    }
    QVERIFY(studyPage({}).charts.empty());
}

void TestStudyPage::togetherShowsTheGainAndWhoGains()
{
    const StudyPage page = studyPage(sampleStudy({.hasPrices = true}));
    QCOMPARE(english(page.headline), "Training together cuts missed defects from 19 % to 7 %.");
    QCOMPARE(english(page.explanation), "That is as good as collecting all images in one place. The sites exchange "
                                        "2.0 MB of models instead of 27.0 MB of images.");
    QVERIFY(page.recommended == StudyArm::gossip);
    QCOMPARE(barsOf(page.charts[0]), "19 %, 7 %, 6 %");
    QCOMPARE(english(page.charts[0].caption), "68 defects · false alarms: 4 % alone, 3 % together");
    QCOMPARE(barsOf(page.charts[1]), "58 %, 7 %, 6 %");
    QCOMPARE(page.charts[0].axisMax, page.charts[1].axisMax);
    QCOMPARE(barsOf(page.charts[2]), "¥25 million, ¥10 million, ¥9 million");
    QVERIFY(english(page.sites[2].errors).contains(QRegularExpression("^8 → \\d of 20$")));
    QVERIFY(page.sites[2].gainsMost && !page.sites[1].gainsMost);
    QVERIFY(english(page.nextStep).endsWith("starting in Bangkok."));
    QCOMPARE(barsOf(studyPage(sampleStudy({.hasGoodClass = false})).charts[0]), "81 %, 93 %, 94 %");
}

void TestStudyPage::theHeadlineNamesTheNumberInWhichTheGainLies()
{
    QCOMPARE(headlineFor(false, 0.05, 0.30, 0.07, 0.03),
             "Training together cuts false alarms from 30 % to 3 %, with 7 % missed defects (alone: 5 %).");
    QCOMPARE(headlineFor(false, 0.40, 0.02, 0.07, 0.09),
             "Training together cuts missed defects from 40 % to 7 %, with 9 % false alarms (alone: 2 %).");
    QCOMPARE(headlineFor(true, 0.05, 0.30, 0.07, 0.03), "Training together cuts the yearly cost from ¥24 million to "
                                                        "¥10 million, with 7 % missed defects (alone: 5 %).");
}

void TestStudyPage::centralizedIsMentionedIfBetterOrCheaperToSend()
{
    Study study = sampleStudy({.isTable = true});
    study.centralizedLead = sampleEstimate(0.04, 0.01, 0.07);
    study.arms[2].bytesSent = 1e5;
    const QString explanation = english(studyPage(study).explanation);
    QVERIFY(explanation.contains("Collecting all table rows in one place beats training together"));
    QVERIFY(explanation.contains("takes less traffic than gossip"));
}

void TestStudyPage::checkDataSaysWhatToFix()
{
    const StudyPage page = studyPage(sampleStudy({StudyVerdict::checkData}));
    QVERIFY(english(page.headline).startsWith("Check the data"));
    QVERIFY(english(page.explanation).contains("gives the label away"));
    QVERIFY(!page.recommended);
}

void TestStudyPage::notUsableSaysWhetherCentralizedWouldDo()
{
    Study study = sampleStudy({.verdict = StudyVerdict::notUsable, .hasPrices = true});
    QVERIFY(english(studyPage(study).headline).contains("not good enough: the better has 45 % missed defects"));
    QCOMPARE(english(studyPage(study).explanation),
             "Centralized training would not do either. Training together cuts missed defects from 58 % to 45 %.");
    study.isCentralizedUsable = true;
    QVERIFY(english(studyPage(study).explanation).startsWith("Centralized training may do"));
    study.prices.todaysMonthlyCost = 1e6;
    study.prices.todaysMissRate = 0.01;
    QVERIFY(english(studyPage(study).headline).contains("would cost more, at best ¥56 million"));
    QCOMPARE(english(studyPage(study).charts[2].caption), "Today’s inspection: ¥13 million");
}

void TestStudyPage::aGainOnOtherPartsComesWithTheResultOnOwnParts()
{
    Study study = sampleStudy({StudyVerdict::togetherIfDefectsSpread});
    QCOMPARE(english(studyPage(study).headline), "On other sites’ parts, training together cuts missed defects from "
                                                 "58 % to 7 %. Own parts are undecided.");
    study.ownGain = sampleEstimate(0.005, -0.01, 0.02);
    const Study priced = sampleStudy({.verdict = StudyVerdict::togetherIfDefectsSpread, .hasPrices = true});
    QCOMPARE(studyPage(priced).charts[2].bars[0].value.mean, priced.arm(StudyArm::local).other->yearlyCost->mean);
    QVERIFY(english(studyPage(study).headline).endsWith("On own parts it makes little difference."));
}

void TestStudyPage::aCheaperInspectionOfTodayLeadsThePage()
{
    for (const auto verdict : {StudyVerdict::together, StudyVerdict::togetherIfDefectsSpread, StudyVerdict::alone}) {
        Study study = sampleStudy({.verdict = verdict, .hasPrices = true});
        const QString comparison = english(studyPage(study).headline);
        study.prices.todaysMonthlyCost = 1e5;
        study.prices.todaysMissRate = 0.0;
        QVERIFY(
            english(studyPage(study).headline).startsWith("Keep today’s inspection for now: it costs ¥1.2 million"));
        QVERIFY(english(studyPage(study).explanation).startsWith(comparison));
    }
}

void TestStudyPage::aloneIsEnoughOrBetter()
{
    Study study = sampleStudy({StudyVerdict::alone});
    QCOMPARE(english(studyPage(study).headline), "Training alone is enough: 7 % missed defects and 4 % false alarms.");
    study.ownGain = sampleEstimate(-0.05, -0.08, -0.02);
    QVERIFY(english(studyPage(study).headline).startsWith("Training together is worse"));
}

void TestStudyPage::openGivesTheRangeAndWhatWouldDecide()
{
    const StudyPage page = studyPage(sampleStudy({StudyVerdict::open}));
    QVERIFY(!page.recommended);
    QVERIFY(english(page.explanation).contains("−2.0 to +8.0 points"));
    QVERIFY(english(page.explanation).contains("About 120 more test defects"));
    const StudyPage priced = studyPage(sampleStudy({.verdict = StudyVerdict::open, .hasPrices = true}));
    QVERIFY(english(priced.explanation).contains("a loss of ¥3.6 million and a saving of ¥14 million"));

    Study onPcs = sampleStudy({StudyVerdict::open});
    onPcs.data.isOnSeveralPcs = true;
    onPcs.arms[0].other.reset();
    QVERIFY(english(studyPage(onPcs).nextStep).startsWith("Ask every site to allow the test"));
    QVERIFY(english(studyPage(onPcs).status).contains("node.json"));
}

void TestStudyPage::simulatedSitesAdviseNoInvestment()
{
    const StudyPage page = studyPage(sampleStudy({.hasRealSites = false}));
    QVERIFY(english(page.explanation).contains("only what more data would bring"));
    QVERIFY(english(page.nextStep).startsWith("Do not invest in gossip"));
}

void TestStudyPage::caveatsAreOnThePage()
{
    Study study = sampleStudy();
    QVERIFY(studyPage(study).status.text.empty());
    study.seeds.pop_back();
    study.data.doubts.isSynthetic = true;
    study.data.doubts.warnings = {{"Some images are duplicates.", {}}};
    study.disagreeingSite = 1;
    const StudyPage page = studyPage(study);
    QVERIFY(english(page.status).contains("Provisional") && english(page.status).contains("synthetic"));
    QVERIFY(english(page.explanation).startsWith("The labels of Nagoya disagree"));
    QCOMPARE(english(page.evidence.back()), "Some images are duplicates.");
}

void TestStudyPage::aDivergedArmHasNoBar()
{
    Study study = sampleStudy({StudyVerdict::open});
    study.arms[1] = {};
    study.arms[1].hasDiverged = true;
    const StudyPage page = studyPage(study);
    QVERIFY(english(page.headline).contains("diverged"));
    QCOMPARE(barsOf(page.charts[0]), "12 %, –, 6 %");
}

void TestStudyPage::amountsAreRounded()
{
    QCOMPARE(english(roundedAmount(73662696.0, "JPY")), "¥74 million");
    QCOMPARE(english(roundedAmount(1234567.0, "USD")), "$1.2 million");
    QCOMPARE(english(roundedAmount(999000.0, "USD")), "$1 million");
    QCOMPARE(english(roundedAmount(45678.0, "EUR")), "46,000 EUR");
    QCOMPARE(english(roundedAmount(0.0, "JPY")), "¥0");
}

QTEST_GUILESS_MAIN(TestStudyPage)

}  // namespace test_study_page

#include "test_study_page.moc"
