// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/format.h"

#include <QTest>

#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <random>

namespace test_format {

using namespace gossip;

class TestFormat : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void plainNumbers();
    void digitsAreThoseOfTheStandardLibrary();
    void ratiosReadAsPeopleSayThem();
    void percentages();
    void times();
    void amountsOfData();
};

void TestFormat::plainNumbers()
{
    QCOMPARE(formatFixed(12.5, 2), "12.50");
    QCOMPARE(formatFixed(12.5, 0), "12");
    QCOMPARE(formatFixed(std::numeric_limits<double>::infinity(), 1), "inf");
    QCOMPARE(formatDistance(1.2849e-6), "1.28e-06");
    QCOMPARE(formatShortest(0.5), "0.5");
    QCOMPARE(formatShortest(100000.0), "1e+05");
    QCOMPARE(formatCount(999), "999");
    QCOMPARE(formatCount(1'002'030), "1,002,030");
    QCOMPARE(formatEstimate(2.44), "2.4");
    QCOMPARE(formatEstimate(12.7), "13");
}

/// Data files contain these digits, so they must not depend on the version of fmt.
void TestFormat::digitsAreThoseOfTheStandardLibrary()
{
    const auto expected = [](double value, std::chars_format format, int precision) {
        std::array<char, 64> text{};
        return std::string(text.data(),
                           std::to_chars(text.data(), text.data() + text.size(), value, format, precision).ptr);
    };
    std::mt19937 random(1);
    for (int i = 0; i < 20'000; ++i) {
        // Eighths give many values that lie exactly halfway.
        const double value = double(random() % 10'000) / 8.0 * std::pow(10.0, int(random() % 13) - 7);
        const int digits = int(random() % 7);
        QCOMPARE(formatFixed(value, digits), expected(value, std::chars_format::fixed, digits));
        QCOMPARE(formatSignificant(value, digits + 1), expected(value, std::chars_format::general, digits + 1));
    }
}

void TestFormat::ratiosReadAsPeopleSayThem()
{
    QCOMPARE(formatRatio(0.0556), "1/18");
    QCOMPARE(formatRatio(0.3125), "1/3.2");
    QCOMPARE(formatRatio(0.1002), "1/10");
    QCOMPARE(formatRatio(0.99), "1");
    QCOMPARE(formatRatio(1.0), "1");
    QCOMPARE(formatRatio(2.41), "2.4");
    QCOMPARE(formatRatio(12.7), "13");
}

void TestFormat::percentages()
{
    QCOMPARE(formatPercent(0.8), "80.0 %");
    QCOMPARE(formatPercentagePoints(0.861), "86.1");
    QCOMPARE(formatCompactPercent(0.8), "80 %");
    QCOMPARE(formatCompactPercent(0.805), "80.5 %");
}

void TestFormat::times()
{
    QCOMPARE(formatSeconds(2.349), "2.35");
    QCOMPARE(formatSeconds(9.996), "10.0");
    QCOMPARE(formatSeconds(99.96), "100");
    QCOMPARE(formatSeconds(6.02, 0.5), "6.0");
    QCOMPARE(formatSeconds(27.0, 1.0), "27");
    QCOMPARE(formatElapsedSeconds(8.49), "8.4");
    QCOMPARE(formatElapsedSeconds(0.7 + 0.1), "0.8");
    QCOMPARE(formatStopwatch(59.9), "0:59");
    QCOMPARE(formatStopwatch(3723.0), "1:02:03");
    QCOMPARE(formatStopwatch(std::nan("")), "0:00");
    QCOMPARE(formatDuration(-1.0), "0 s");
    QCOMPARE(formatDuration(59.6), "1 min 00 s");
    QCOMPARE(formatDuration(12'000.0), "3 h 20 min");
}

void TestFormat::amountsOfData()
{
    QCOMPARE(formatBytes(512.0), "512 B");
    QCOMPARE(formatBytes(999'400.0), "999.4 kB");
    QCOMPARE(formatBytes(999'700.0), "1.0 MB");
    QCOMPARE(formatBytes(2e18), "2000.0 PB");
    QCOMPARE(formatBytesIn(1.25e9, byteUnit(47e6)), "1250.0 MB");
}

QTEST_APPLESS_MAIN(TestFormat)

}  // namespace test_format

#include "test_format.moc"
