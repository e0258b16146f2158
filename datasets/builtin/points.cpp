// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/points.h"

#include "engine/core/philox.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace gossip::datasets {
namespace {

constexpr int kPointsPerTestPoint = 5;
constexpr int kMinPointsPerClass = 10;
constexpr double kFullTurn = 2.0 * std::numbers::pi;

/// The place around which a point is scattered.
struct PolarPlace {
    double radius = 0.0;
    double angle = 0.0;
    double deviation = 0.03;
};

/// Class 1 is the middle ring. Class 0 goes around once inside of it, and then once outside.
double ringRadius(int label, double along)
{
    constexpr double kInner = 0.2;
    constexpr double kMiddle = 0.53;
    constexpr double kOuter = 0.86;
    if (label == 1) {
        return kMiddle;
    }
    return along < 0.5 ? kInner : kOuter;
}

/// On the spiral and among the clusters, `0.5 * label` puts class 1 halfway between the turns or clusters of class 0.
/// The radii leave room for the scatter within the plane, which reaches from -1 to 1.
/// \param along  Where on its class's figure the point lies, from 0 to 1.
PolarPlace placeOnFigure(PointsShape shape, int label, double along)
{
    if (shape == PointsShape::spiral) {
        constexpr double kTurns = 1.25;
        return {.radius = 0.1 + 0.8 * along, .angle = kFullTurn * (kTurns * along + 0.5 * label)};
    }
    if (shape == PointsShape::rings) {
        return {.radius = ringRadius(label, along), .angle = 2.0 * kFullTurn * along, .deviation = 0.04};
    }
    constexpr double kClustersPerClass = 4.0;
    const double cluster = std::floor(kClustersPerClass * along);
    return {.radius = 0.66, .angle = kFullTurn * (cluster + 0.5 * label) / kClustersPerClass, .deviation = 0.085};
}

std::vector<LabeledPoint> generatePoints(PointsShape shape)
{
    // Three decimals hide the last bits of sine and cosine, which differ between platforms.
    const auto rounded = [](double value) { return std::round(1000.0 * std::clamp(value, -1.0, 1.0)) / 1000.0; };
    RandomStream random(0, RandomPurpose::noise, 0);
    std::vector<LabeledPoint> points;
    for (int i = 0; i < kPointsTrainCount + kPointsTestCount; ++i) {
        const int label = i % 2;
        const PolarPlace place = placeOnFigure(shape, label, random.uniform());
        const double x = place.radius * std::cos(place.angle) + place.deviation * random.normal();
        const double y = place.radius * std::sin(place.angle) + place.deviation * random.normal();
        points.push_back({rounded(x), rounded(y), label});
    }
    return points;
}

}  // namespace

std::vector<std::string> pointsClassNames()
{
    return {GOSSIP_TEXT("yellow"), GOSSIP_TEXT("green")};
}

Result<void> checkDrawing(const std::vector<LabeledPoint>& drawn)
{
    const std::vector<std::string> names = pointsClassNames();
    for (std::size_t label = 0; label < names.size(); ++label) {
        const auto count = std::ranges::count(drawn, int(label), &LabeledPoint::label);
        if (count < kMinPointsPerClass) {
            return error(GOSSIP_TEXT("Draw at least %1 points of each color, so that there is something to tell apart. "
                                     "So far, %2 has %3."),
                         {std::to_string(kMinPointsPerClass), translatable(names[label]), std::to_string(count)});
        }
    }
    return {};
}

Result<Dataset> makePoints(const PointsSpec& spec)
{
    const std::vector<LabeledPoint> points = spec.shape == PointsShape::drawn ? spec.drawn : generatePoints(spec.shape);
    GOSSIP_TRY(checkDrawing(points));
    Dataset data;
    data.id = kPointsId;
    data.shape = kPointsShape;
    data.classNames = pointsClassNames();
    data.import.preprocessing = {TablePreprocessing{.columns = {{"x"}, {"y"}}}};
    std::array<int, 2> pointsOfClass = {};
    for (const LabeledPoint& point : points) {
        const int numberInClass = ++pointsOfClass[std::size_t(point.label)];
        const bool isTestPoint = numberInClass % kPointsPerTestPoint == 0;
        LabeledSamples& split = isTestPoint ? data.test : data.train;
        split.values.insert(split.values.end(), {float(point.x), float(point.y)});
        split.labels.push_back(std::uint16_t(point.label));
    }
    return data;
}

}  // namespace gossip::datasets
