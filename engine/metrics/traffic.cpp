// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/traffic.h>

#include "network/network.h"

#include <gossip/data/augment.h>
#include <gossip/nn/model_catalog.h>

#include <array>
#include <charconv>

namespace gossip {

namespace {

/// Formats \p value with two significant digits, or as an integer from 10 upward. The decimal separator is always a
/// dot.
std::string formatTwoDigits(double value)
{
    std::array<char, 400> text{};
    char* const end = text.data() + text.size();
    const auto written = value >= 9.95 ? std::to_chars(text.data(), end, value, std::chars_format::fixed, 0)
                                       : std::to_chars(text.data(), end, value, std::chars_format::general, 2);
    return {text.data(), written.ptr};
}

}  // namespace

std::optional<double> modelBytes(const Scenario& scenario, const DatasetPtr& dataset, std::uint64_t bytesSent,
                                 std::uint64_t messagesSent)
{
    if (scenario.workload != Workload::training) {
        return sizeof(float) * double(scenario.dimension);
    }
    if (dataset) {
        const auto input = networkInputShape(scenario.training.augment, dataset->shape);
        const auto layers =
            input ? resolveModel(scenario.model, *input, int(dataset->classNames.size())) : input.error();
        if (layers) {
            return sizeof(float) * double(parameterCount(*layers, *input));
        }
    }
    if (messagesSent == 0) {
        return std::nullopt;
    }
    return double(bytesSent) / double(messagesSent) - kHeaderBytes;
}

double allReduceBytes(int workers, double modelBytes, std::uint64_t steps)
{
    return 2.0 * (workers - 1.0) * (modelBytes / workers + kHeaderBytes) * double(steps);
}

std::string formatRatio(double ratio)
{
    const std::string text = formatTwoDigits(ratio < 1.0 ? 1.0 / ratio : ratio);
    return ratio < 1.0 && text != "1" ? "1/" + text : text;
}

}  // namespace gossip
