// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot_layout/label_layout.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::ui {
namespace {

/// A group of adjacent labels that touch and move together.
struct LabelCluster {
    double sum = 0.0;  // Sum over the members of the position that each would prefer for the first label.
    std::size_t count = 0;
    double low = 0.0;  // Bounds for the position of the first label.
    double high = 0.0;

    [[nodiscard]] double place() const { return std::clamp(sum / double(count), low, high); }
};

}  // namespace

std::vector<double> placeLabels(const std::vector<double>& wanted, double gap, double low, double high)
{
    const auto capacity = std::size_t(std::max(0.0, std::floor((high - low) / gap + 1e-9) + 1.0));
    const std::size_t count = std::min(wanted.size(), capacity);
    std::vector<std::size_t> order(count);
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return wanted[a] < wanted[b]; });

    // Pool-adjacent-violators algorithm: substituting z_i = y_i - i·gap turns the gap constraints into monotonicity.
    // Here y_i is the center of the i-th label in the order of position. Labels that would collide form a cluster and
    // share one z, the mean of their wanted z. That is what place() returns.
    std::vector<LabelCluster> clusters;
    for (std::size_t i = 0; i < count; ++i) {
        const double shift = double(i) * gap;
        const double stackHeight = double(count - 1) * gap;
        clusters.push_back(
            {.sum = wanted[order[i]] - shift, .count = 1, .low = low, .high = std::max(low, high - stackHeight)});
        while (clusters.size() > 1 && clusters[clusters.size() - 2].place() >= clusters.back().place()) {
            const LabelCluster last = clusters.back();
            clusters.pop_back();
            clusters.back().sum += last.sum;
            clusters.back().count += last.count;
        }
    }
    std::vector<double> places(count);
    std::size_t i = 0;
    for (const LabelCluster& cluster : clusters) {
        for (std::size_t member = 0; member < cluster.count; ++member) {
            places[order[i]] = cluster.place() + double(i) * gap;
            ++i;
        }
    }
    return places;
}

}  // namespace gossip::ui
