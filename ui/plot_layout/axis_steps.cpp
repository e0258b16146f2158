// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr std::array kMantissas{1.0, 2.0, 5.0, 10.0};
constexpr double kTickTolerance = 1e-9;  // Relative tolerance, so that 0.3 / 0.1 does not count as more than 3.
constexpr int kAxisIntervals = 4;        // Five grid lines, including both ends.

/// Returns the value that follows \p step in the series 1, 2, 5, 10, ….
double nextNiceStep(double step)
{
    return niceStep(step * 1.5);
}

std::vector<double> oneTwoFiveTicks(double low, double high)
{
    std::vector<double> values;
    for (double value = niceStep(low); value <= high * (1.0 + kTickTolerance); value = nextNiceStep(value)) {
        values.push_back(value);
    }
    return values;
}

std::vector<double> oneThreeTicks(double low, double high)
{
    std::vector<double> ticks;
    for (double power = std::floor(std::log10(low)); power <= std::log10(high) + kTickTolerance; power += 1.0) {
        for (const double value : {std::pow(10.0, power), 3.0 * std::pow(10.0, power)}) {
            if (value >= low * (1.0 - kTickTolerance) && value <= high * (1.0 + kTickTolerance)) {
                ticks.push_back(value);
            }
        }
    }
    return ticks;
}

/// Returns the powers of ten, or every n-th of them if there are more than \p maxLines.
std::vector<double> decadeTicks(double low, double high, int maxLines)
{
    const double first = std::ceil(std::log10(low) - kTickTolerance);
    const double last = std::floor(std::log10(high) + kTickTolerance);
    const double stride = std::max(1.0, std::ceil((last - first + 1.0) / maxLines));
    std::vector<double> ticks;
    for (double power = first; power <= last; power += stride) {
        ticks.push_back(std::pow(10.0, power));
    }
    return ticks;
}

}  // namespace

double niceStep(double least)
{
    const double decade = std::pow(10.0, std::floor(std::log10(least)));
    for (const double mantissa : kMantissas) {
        if (mantissa * decade >= least * (1.0 - kTickTolerance)) {
            return mantissa * decade;
        }
    }
    return 10.0 * decade;
}

std::vector<double> linearTicks(double low, double high, int maxLines)
{
    std::vector<double> ticks;
    if (!(high > low)) {
        return ticks;
    }
    double step = niceStep((high - low) / maxLines);
    const double tickCount = std::floor(high / step + kTickTolerance) - std::ceil(low / step - kTickTolerance) + 1;
    if (tickCount > maxLines) {
        step = nextNiceStep(step);
    }
    for (double i = std::ceil(low / step - kTickTolerance); i * step <= high + step * kTickTolerance; i += 1.0) {
        ticks.push_back(i * step);
    }
    return ticks;
}

std::vector<double> logTicks(double low, double high, int maxLines)
{
    std::vector<double> ticks = oneTwoFiveTicks(low, high);
    if (int(ticks.size()) > maxLines) {
        ticks = oneThreeTicks(low, high);
    }
    if (int(ticks.size()) > maxLines) {
        ticks = decadeTicks(low, high, maxLines);
    }
    return ticks;
}

std::pair<double, double> roundedRange(double low, double high)
{
    const double below = std::min(low, 0.0);
    const double step = niceStep(std::max(high - below, 1e-12) / kAxisIntervals);
    return {step * std::floor(below / step + kTickTolerance),
            step * std::max(1.0, std::ceil(high / step - kTickTolerance))};
}

}  // namespace gossip::ui
