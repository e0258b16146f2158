// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <map>
#include <optional>

namespace gossip::ui {

/// The state shared by vertically stacked charts: the visible time range, the hovered time and the width of the right
/// margin.
class TimeAxis : public QObject {
    Q_OBJECT
public:
    explicit TimeAxis(QObject* parent = nullptr);

    [[nodiscard]] double fromS() const { return m_fromS; }
    [[nodiscard]] double toS() const { return m_toS; }
    [[nodiscard]] double newestS() const { return m_newestS; }
    [[nodiscard]] bool isFollowing() const { return m_following; }
    [[nodiscard]] std::optional<double> hoverS() const { return m_hoverS; }
    [[nodiscard]] std::optional<double> momentS() const { return m_momentS; }
    [[nodiscard]] double labelWidth() const;

    /// Sets the current run time. In follow mode the range grows in steps to include it, and is fitted to it once the
    /// run is \p over.
    void setNewest(double timeS, bool over = false);
    /// Zooms in (\p factor < 1) or out around a time. This ends follow mode unless the whole run is visible.
    void zoom(double factor, double aroundS);
    /// Shifts the range. Ends follow mode under the same condition as zoom().
    void pan(double byS);
    /// Returns to follow mode, which shows the whole run up to the current time.
    void follow();
    void setHover(std::optional<double> timeS);
    /// Sets the past moment that the window is showing, or nullopt for the live view.
    void setMoment(std::optional<double> timeS);
    /// Requests space in pixels for labels to the right of the plots. The largest request applies to all charts, so
    /// that their plots line up.
    /// \param chart  The requester. Its request can only grow until it calls dropLabelWidth().
    void requestLabelWidth(const QObject* chart, double width);
    void dropLabelWidth(const QObject* chart);
    /// Shows this duration from the start; with 0, the range grows with the run.
    void setPlannedDuration(double untilS);
    /// Lets a short run start with a range that it will fill. 0 means that the duration is unknown.
    void setExpectedDuration(double durationS);
    void clear();

Q_SIGNALS:
    void changed();       ///< The range, follow mode or label width has changed.
    void hoverChanged();  ///< The hovered time or the shown moment has changed.

private:
    void setRange(double fromS, double toS, bool following);
    [[nodiscard]] double fullRangeEndS() const;  ///< The end of the range that shows the whole run.

    double m_fromS = 0.0;
    double m_toS;
    double m_expectedS = 0.0;
    double m_plannedS = 0.0;
    double m_newestS = 0.0;
    bool m_over = false;
    std::map<const QObject*, double> m_labelWidths;
    bool m_following = true;
    std::optional<double> m_hoverS;
    std::optional<double> m_momentS;
};

}  // namespace gossip::ui
