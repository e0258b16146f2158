// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QPointF>

#include <cstddef>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace gossip::ui {

/// A time series for a chart: x is seconds on the run's clock and y is the value. NaN marks a gap.
///
/// The class is not thread-safe and does not depend on Qt Widgets.
class SeriesBuffer {
public:
    static constexpr int kMaxPoints = 1000;  // Per drawn curve; the cost of Qt Charts grows with every point.

    /// Appends a point. A time earlier than the last point's is clamped to that time.
    void append(double timeS, double value);

    [[nodiscard]] bool isEmpty() const { return m_points.empty(); }
    [[nodiscard]] std::size_t size() const { return m_points.size(); }
    [[nodiscard]] const QPointF& at(std::size_t index) const { return m_points[index]; }

    /// Returns the points between two times, plus one on each side, in order and split into segments at gaps. More than
    /// \p maxPoints points are downsampled, keeping each bucket's minimum and maximum and each segment's end points.
    [[nodiscard]] std::vector<QList<QPointF>> window(double fromS, double toS, int maxPoints = kMaxPoints) const;
    /// Returns all points that are later than \p afterS but not later than \p untilS. append() invalidates the result.
    [[nodiscard]] std::span<const QPointF> between(double afterS, double untilS) const;
    /// Returns the last point, or nullopt if there is none or it is a gap.
    [[nodiscard]] std::optional<QPointF> newest() const;
    /// Interpolates a series without gaps at \p timeS, and holds its first and last value. It is 0 for an empty series.
    [[nodiscard]] double valueAt(double timeS) const;
    /// The inverse of valueAt() for a series that never falls: returns when it first reaches \p value, or else its end.
    [[nodiscard]] double timeOf(double value) const;

private:
    using Span = std::pair<std::size_t, std::size_t>;  // A half-open index range.

    [[nodiscard]] Span indices(double fromS, double toS) const;
    [[nodiscard]] std::vector<Span> segments(Span all) const;
    [[nodiscard]] QList<QPointF> downsampled(Span segment, std::size_t budget) const;

    std::vector<QPointF> m_points;
};

}  // namespace gossip::ui
