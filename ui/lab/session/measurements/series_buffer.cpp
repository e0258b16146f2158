// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/measurements/series_buffer.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>

namespace gossip::ui {

namespace {

using PointCoordinate = qreal (QPointF::*)() const;

/// Returns the coordinate \p wanted where the coordinate \p given, by which \p points are sorted, is \p at.
double interpolate(const std::vector<QPointF>& points, PointCoordinate given, double at, PointCoordinate wanted)
{
    if (points.empty()) {
        return 0.0;
    }
    const auto after = std::ranges::lower_bound(points, at, {}, given);
    if (after == points.begin()) {
        return std::invoke(wanted, points.front());
    }
    if (after == points.end()) {
        return std::invoke(wanted, points.back());
    }
    const QPointF& before = *std::prev(after);
    const double share = (at - std::invoke(given, before)) / std::invoke(given, *after - before);
    return std::lerp(std::invoke(wanted, before), std::invoke(wanted, *after), share);
}

}  // namespace

void SeriesBuffer::append(double timeS, double value)
{
    if (!m_points.empty()) {
        timeS = std::max(timeS, m_points.back().x());
    }
    m_points.emplace_back(timeS, std::isfinite(value) ? value : std::numeric_limits<double>::quiet_NaN());
}

SeriesBuffer::Span SeriesBuffer::indices(double fromS, double toS) const
{
    const auto earlier = [](const QPointF& point, double timeS) { return point.x() < timeS; };
    const auto later = [](double timeS, const QPointF& point) { return timeS < point.x(); };
    auto first = std::lower_bound(m_points.begin(), m_points.end(), fromS, earlier);
    auto last = std::upper_bound(first, m_points.end(), toS, later);
    if (first != m_points.begin()) {
        --first;  // Include the point from which the curve enters the range.
    }
    if (last != m_points.end()) {
        ++last;  // Include the point toward which it leaves.
    }
    return {std::size_t(first - m_points.begin()), std::size_t(last - m_points.begin())};
}

std::vector<SeriesBuffer::Span> SeriesBuffer::segments(Span all) const
{
    std::vector<Span> found;
    for (std::size_t i = all.first; i < all.second; ++i) {
        if (std::isnan(m_points[i].y())) {
            continue;
        }
        if (found.empty() || found.back().second != i) {
            found.emplace_back(i, i);
        }
        found.back().second = i + 1;
    }
    return found;
}

std::vector<QList<QPointF>> SeriesBuffer::window(double fromS, double toS, int maxPoints) const
{
    constexpr std::size_t kMinPointsPerSegment = 4;  // Both ends, the minimum and the maximum.
    const auto limit = std::size_t(std::max(maxPoints, int(kMinPointsPerSegment)));
    std::vector<Span> spans = segments(indices(fromS, toS));
    const std::size_t maxSegments = limit / kMinPointsPerSegment;
    if (spans.size() > maxSegments) {  // The oldest segments are dropped.
        spans.erase(spans.begin(), spans.end() - std::ptrdiff_t(maxSegments));
    }
    std::size_t total = 0;
    for (const Span& span : spans) {
        total += span.second - span.first;
    }

    std::vector<QList<QPointF>> result;
    result.reserve(spans.size());
    const std::size_t spare = limit - kMinPointsPerSegment * spans.size();
    for (const Span& span : spans) {
        const std::size_t length = span.second - span.first;
        const std::size_t fairShare = kMinPointsPerSegment + spare * length / total;
        result.push_back(downsampled(span, total <= limit ? length : fairShare));
    }
    return result;
}

QList<QPointF> SeriesBuffer::downsampled(Span segment, std::size_t budget) const
{
    const auto [first, end] = segment;
    if (end - first <= budget) {
        return {m_points.begin() + std::ptrdiff_t(first), m_points.begin() + std::ptrdiff_t(end)};
    }

    // Buckets start at multiples of a power of two, so that old parts of a growing series do not change between frames.
    const auto maxKeptPoints = [segment](std::size_t bucketWidth) {
        const std::size_t buckets = (segment.second - 1) / bucketWidth - segment.first / bucketWidth + 1;
        return 2 * buckets + 2;  // The minimum and the maximum of each bucket, and both ends.
    };
    std::size_t width = 2;
    while (maxKeptPoints(width) > budget) {
        width *= 2;
    }

    QList<QPointF> kept;
    kept.reserve(qsizetype(budget));
    const auto keep = [&](std::size_t index) {
        if (kept.isEmpty() || kept.last() != m_points[index]) {
            kept.append(m_points[index]);
        }
    };
    keep(first);
    for (std::size_t begin = first; begin < end;) {
        const std::size_t stop = std::min(end, (begin / width + 1) * width);
        const auto below = [](const QPointF& a, const QPointF& b) { return a.y() < b.y(); };
        const auto [low, high] = std::minmax_element(m_points.begin() + std::ptrdiff_t(begin),
                                                     m_points.begin() + std::ptrdiff_t(stop), below);
        keep(std::size_t(std::min(low, high) - m_points.begin()));
        keep(std::size_t(std::max(low, high) - m_points.begin()));
        begin = stop;
    }
    keep(end - 1);
    return kept;
}

std::span<const QPointF> SeriesBuffer::between(double afterS, double untilS) const
{
    const auto first = std::ranges::upper_bound(m_points, afterS, {}, &QPointF::x);
    return {first, std::ranges::upper_bound(first, m_points.end(), untilS, {}, &QPointF::x)};
}

std::optional<QPointF> SeriesBuffer::newest() const
{
    if (m_points.empty() || std::isnan(m_points.back().y())) {
        return std::nullopt;
    }
    return m_points.back();
}

double SeriesBuffer::valueAt(double timeS) const
{
    return interpolate(m_points, &QPointF::x, timeS, &QPointF::y);
}

double SeriesBuffer::timeOf(double value) const
{
    return interpolate(m_points, &QPointF::y, value, &QPointF::x);
}

}  // namespace gossip::ui
