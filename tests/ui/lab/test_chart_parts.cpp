// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/message_animator.h"
#include "ui/lab/session/measurements/series_buffer.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/plot_layout/label_layout.h"
#include "ui/report/axes.h"
#include "ui/report/figure_parts.h"

#include <QtTest>

#include <algorithm>
#include <cmath>
#include <random>

namespace test_chart_parts {

using namespace gossip;
using namespace gossip::ui;

/// Tests the parts of the charts and the map that need no window.
class TestChartParts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyFaultHasANumberAndNoneOverlap()
    {
        report::LineFigure figure;
        for (const double atS : {50.0, 10.0, 10.1, 10.2, 80.0}) {
            figure.faultSpans.push_back({{"B disconnected", {}}, report::ColorRole::cut, atS, atS + 1.0});
        }
        const FaultLabels labels(figure, 200.0,
                                 [](const LocalizedText& text) { return QString::fromStdString(text.str()); });
        QStringList texts;
        double freeFrom = 0.0;
        for (const FaultLabels::Number& number : labels.numbers({.high = 100.0, .to = 200.0})) {
            QVERIFY(number.left >= freeFrom);
            freeFrom = number.left + labelWidth(number.text);
            texts << number.text;
        }
        QCOMPARE(texts.join(u' '), QString("(1–3) (4) (5)"));
        QVERIFY(labels.height() > 2.0 * kFigureTextRow);  // The key does not fit into one row.
    }

    void decimationKeepsExtremesOrderAndEnds()
    {
        std::mt19937 random(7);
        std::normal_distribution<double> noise;
        SeriesBuffer buffer;
        for (int i = 0; i < 20000; ++i) {
            double spike = 0.0;
            if (i == 777) {
                spike = 50.0;
            } else if (i == 15001) {
                spike = -50.0;
            }
            buffer.append(i * 0.1, noise(random) + spike);
        }
        const auto lines = buffer.window(0.0, 2000.0, 1000);
        QCOMPARE(lines.size(), std::size_t(1));
        QVERIFY(lines[0].size() <= 1000);
        QVERIFY(lines[0].size() > 300);
        QVERIFY(lines[0].contains(buffer.at(777)));
        QVERIFY(lines[0].contains(buffer.at(15001)));
        QCOMPARE(lines[0].first(), buffer.at(0));
        QCOMPARE(lines[0].last(), buffer.at(19999));
        QVERIFY(std::is_sorted(lines[0].begin(), lines[0].end(), [](QPointF a, QPointF b) { return a.x() < b.x(); }));
    }

    void decimationOfThePastDoesNotChangeAsTheHistoryGrows()
    {
        SeriesBuffer buffer;
        for (int i = 0; i < 10000; ++i) {
            buffer.append(i, std::sin(i * 0.37) * (i % 89));
        }
        const auto before = buffer.window(0.0, 1e9, 1000)[0];
        for (int i = 10000; i < 10050; ++i) {
            buffer.append(i, std::sin(i * 0.37) * (i % 89));
        }
        const auto after = buffer.window(0.0, 1e9, 1000)[0];
        for (qsizetype i = 0; i < before.size() && before[i].x() < 9900.0; ++i) {
            QCOMPARE(after[i], before[i]);
        }
    }

    void nanSplitsALineAndNothingBridgesIt()
    {
        SeriesBuffer buffer;
        for (int i = 0; i < 10; ++i) {
            buffer.append(i, i == 4 || i == 5 ? double(NAN) : double(i));
        }
        buffer.append(10, INFINITY);
        const auto lines = buffer.window(0.0, 20.0);
        QCOMPARE(lines.size(), std::size_t(2));
        QCOMPARE(lines[0].last(), QPointF(3, 3));
        QCOMPARE(lines[1].first(), QPointF(6, 6));
        QCOMPARE(lines[1].last(), QPointF(9, 9));
        QVERIFY(!buffer.newest());
    }

    void manyGapsStayWithinThePointBudget()
    {
        SeriesBuffer buffer;
        for (int i = 0; i < 30000; ++i) {
            buffer.append(i, i % 7 == 0 ? double(NAN) : double(i % 5));
        }
        qsizetype total = 0;
        for (const auto& line : buffer.window(0.0, 1e9, 1000)) {
            total += line.size();
        }
        QVERIFY2(total <= 1000, qPrintable(QString::number(total)));
    }

    void anAxisHasAllDataAndAtMostSixLines()
    {
        for (double high = 0.003; high < 1e8; high *= 1.7) {
            for (const double low : {high / 3.0, -high / 3.0}) {
                const auto [from, to] = roundedRange(low, high);
                QVERIFY(from <= std::min(low, 0.0));
                QVERIFY(to >= high * 0.999999);
                QVERIFY(to - from < 4.0 * high);
                const std::vector<double> ticks = linearTicks(from, to, 6);
                QVERIFY(ticks.size() >= 2);
                QVERIFY(ticks.size() <= 6);
            }
            QVERIFY(logTicks(high / 3000.0, high, 5).size() <= 5);
        }
    }

    void labelsStaySixteenApartAndInside()
    {
        std::mt19937 random(11);
        for (int round = 0; round < 500; ++round) {
            std::vector<double> wanted(1 + random() % 10);
            for (double& y : wanted) {
                y = std::uniform_real_distribution<double>(0.0, 300.0)(random) * (round % 3 == 0 ? 0.02 : 1.0);
            }
            auto places = placeLabels(wanted, 16.0, 30.0, 150.0);
            QCOMPARE(places.size(), std::min<std::size_t>(wanted.size(), 8));
            std::sort(places.begin(), places.end());
            QVERIFY(places.front() >= 30.0 - 1e-6);
            QVERIFY(places.back() <= 150.0 + 1e-6);
            for (std::size_t i = 1; i < places.size(); ++i) {
                QVERIFY(places[i] - places[i - 1] >= 16.0 - 1e-6);
            }
        }
    }

    void labelsWithRoomDoNotMove()
    {
        QCOMPARE(placeLabels({120.0, 40.0, 80.0}, 16.0, 0.0, 200.0), (std::vector<double>{120.0, 40.0, 80.0}));
        const auto met = placeLabels({100.0, 100.0}, 16.0, 0.0, 200.0);
        QCOMPARE(met[0] + met[1], 200.0);  // Both labels move equally far.
    }

    void everyDotIsAMessageAndSharesItsFate()
    {
        MessageAnimator animator;
        animator.add({{.id = 1, .from = 0, .to = 1}, {.id = 2, .from = 0, .to = 1}, {.id = 3, .from = 1, .to = 2}},
                     0.0);
        QCOMPARE(animator.dots().size(), std::size_t{2});  // Two dots on one link would cover each other.
        animator.add({{.id = 3, .from = 1, .to = 2, .status = MessageStatus::lost}}, 0.1);
        animator.advance(0.6 * MessageAnimator::kMinFlightS);
        QVERIFY(!animator.dots()[0].isLost());
        QVERIFY(animator.dots()[1].isLost());
        animator.advance(MessageAnimator::kMinFlightS);
        QVERIFY(animator.dots().empty());
    }
};

QTEST_MAIN(TestChartParts)

}  // namespace test_chart_parts

#include "test_chart_parts.moc"
