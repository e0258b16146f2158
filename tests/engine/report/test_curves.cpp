// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/curves.h"

#include <QTest>

#include <cmath>
#include <set>
#include <utility>

namespace test_curves {

using namespace gossip;
using namespace gossip::report;

namespace {

/// Returns a run whose loss rises in a straight line from \p offset, by 1 per second.
std::vector<CurvePoint> straightRun(const std::vector<double>& timesS, double offset)
{
    std::vector<CurvePoint> run;
    for (const double timeS : timesS) {
        run.push_back({.timeS = timeS, .accuracy = 0.5, .loss = offset + timeS});
    }
    return run;
}

}  // namespace

/// Tests the learning curves of comparisons.
class TestCurves : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theMeanCoversWhatAllSeedsCover();
    void aSlowProtocolDoesNotSqueezeTheOthers();
    void aDivergingLossDoesNotFlattenTheOthers();
    void aDozenSettingsGetDistinctStyles();
    void twoProtocolsOfOneFamilyDifferInShade();
    void highAccuraciesFillTheAxis();
};

void TestCurves::theMeanCoversWhatAllSeedsCover()
{
    const CurveGroup group{
        {}, "gosgd", {straightRun({0, 2, 4, 6}, 1.0), straightRun({1, 5}, 2.0), straightRun({0, 3, 9}, 3.0)}};
    const std::vector<Point> mean = meanCurve(group, CurveMetric::loss, CurveAxis::time);
    QCOMPARE(mean.size(), std::size_t(4));
    QCOMPARE(mean.front().x, 1.0);
    QCOMPARE(mean.back().x, 5.0);
    for (const Point& point : mean) {
        QCOMPARE(point.y, point.x + 2.0);
        QVERIFY(point.interval);
        QVERIFY(std::abs(point.interval->high - point.y - 2.484) < 1e-3);  // 4.303 · 1 / √3
    }
}

void TestCurves::aSlowProtocolDoesNotSqueezeTheOthers()
{
    const auto scaleWith = [](double endS) {
        const CurveSet curves{
            {{{}, "gosgd", {straightRun({1, 20}, 0.0)}}, {{}, "allreduce", {straightRun({1, endS}, 0.0)}}}};
        return curveFigure(curves, CurveMetric::accuracy).x.scale;
    };
    QVERIFY(scaleWith(30.0) == Axis::Scale::linear);
    QVERIFY(scaleWith(800.0) == Axis::Scale::logarithmic);
}

void TestCurves::aDivergingLossDoesNotFlattenTheOthers()
{
    const auto limitWith = [](double offset) {
        const CurveSet curves{
            {{{}, "gosgd", {straightRun({0, 1}, 1.0)}}, {{}, "allreduce", {straightRun({0, 1}, offset)}}}};
        return curveFigure(curves, CurveMetric::loss).y.maximum;
    };
    QVERIFY(!limitWith(5.0));
    QCOMPARE(limitWith(1e20).value_or(0.0), 3.0);

    CurveSet distances;
    for (const double peak : {1e-12, 0.5, 1.0, 200.0}) {
        distances.groups.push_back({{}, "gosgd", {{CurvePoint{.consensusDistance = peak}}}});
    }
    QCOMPARE(curveFigure(distances, CurveMetric::consensusDistance).y.maximum.value_or(0.0), 1.5);
}

void TestCurves::aDozenSettingsGetDistinctStyles()
{
    CurveSet curves{std::vector<CurveGroup>(12, {{}, "gosgd", {}})};
    curves.groups[5].protocol = "allreduce";
    const std::vector<Line> lines = curveFigure(curves, CurveMetric::accuracy).lines;
    std::set<std::pair<Color, std::vector<double>>> styles;
    for (const Line& line : lines) {
        styles.emplace(Color(line.colorRole.role, line.colorRole.shade % kShades), line.dashes);
    }
    QCOMPARE(styles.size(), lines.size());
    QVERIFY(lines[0].colorRole == ColorRole::gossip);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        QCOMPARE(lines[i].colorRole.role, i == 5 ? ColorRole::allReduce : ColorRole::gossip);
    }
}

void TestCurves::twoProtocolsOfOneFamilyDifferInShade()
{
    CurveSet curves{std::vector<CurveGroup>(2, {{}, "gosgd", {}})};
    curves.groups[1].protocol = "gossip-average";
    const std::vector<Line> lines = curveFigure(curves, CurveMetric::accuracy).lines;
    QVERIFY(lines[0].colorRole == ColorRole::gossip);
    QVERIFY(lines[1].colorRole == Color(ColorRole::gossip, 1));
}

void TestCurves::highAccuraciesFillTheAxis()
{
    const auto figureWith = [](double second) {
        const std::vector<CurvePoint> run{
            {.timeS = 0.0, .accuracy = 0.1}, {.timeS = 2.0, .accuracy = second}, {.timeS = 3.0, .accuracy = 0.89}};
        CurveSet curves;
        curves.groups.push_back({{}, "gosgd", {run}});
        return curveFigure(curves, CurveMetric::accuracy);
    };
    QCOMPARE(figureWith(0.86).y.minimum.value_or(0.0), 0.8);
    QCOMPARE(figureWith(0.86).lines[0].points.size(), std::size_t(2));
    QVERIFY(!figureWith(0.4).y.minimum);
    QCOMPARE(figureWith(0.4).lines[0].points.size(), std::size_t(3));
}

QTEST_GUILESS_MAIN(TestCurves)

}  // namespace test_curves

#include "test_curves.moc"
