// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/fault_bands.h"
#include "ui/session/run_duration_estimator.h"

#include <gossip/spec/scenario.h>

#include <QPointer>
#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

class QMenu;

namespace gossip::ui {

/// The fault timeline of a run. It shows planned faults (hollow), past faults (filled) and the current time.
///
/// Between runs, every entry can be moved, lengthened, edited and deleted, and new entries can be added. The first edit
/// turns the faults of the last run into the plan of the next one. During a run, only pending entries can be edited.
///
/// Keyboard: Left and Right select an entry, and with Ctrl they move it by one second. Enter edits it, Delete removes
/// it, and the menu key adds an entry.
class Timeline : public QWidget {
    Q_OBJECT
public:
    static constexpr double kMargin = 16.0;  ///< Margin at both ends, in px.

    enum class Editable { none, pending, all };

    /// One entry on the timeline. `past` is true once the fault has occurred.
    struct Mark {
        gossip::Fault fault;
        bool past = false;
    };

    explicit Timeline(QWidget* parent = nullptr);
    void setScenario(const gossip::Scenario& scenario);
    void apply(const gossip::RunUpdate& update);
    /// Shows the faults of a finished run: those up to \p untilS as past, and later ones as planned.
    void showRecorded(const std::vector<gossip::Fault>& faults, double untilS);
    /// Replaces the pending entries during a run with those of \p faults that lie in the future.
    void showPlan(const std::vector<gossip::Fault>& faults);
    /// Sets the latest recorded time, which the axis always includes.
    void setRecordedUntil(double newestS);
    /// Registers a widget that uses the same time scale. The scale is also frozen while the mouse is over that widget.
    void shareScaleWith(const QWidget* other) { m_companion = other; }
    void setEditable(Editable editable);
    void setSelectedWorker(int worker) { m_worker = worker; }  ///< Sets the worker that new entries target.
    [[nodiscard]] double endS() const { return m_endS; }
    [[nodiscard]] QSize sizeHint() const override;

    [[nodiscard]] const std::vector<Mark>& marks() const { return m_marks; }
    [[nodiscard]] int currentMark() const { return m_current; }  ///< Returns -1 if no entry is selected.
    [[nodiscard]] double xOf(double timeS) const;
    /// Returns the x coordinate of each entry's icon: above its time, or shifted sideways where icons would overlap.
    [[nodiscard]] std::vector<double> iconPositions() const;
    /// Returns the time in seconds at which an entry's effect ends. A past fault that has no duration and is still
    /// active ends at the current time. Returns nullopt if the entry has no known end or no lasting effect.
    [[nodiscard]] std::optional<double> effectEndS(const Mark& mark) const;
    /// Creates the context menu for planning a fault at \p timeS, plus Edit and Delete if an entry is selected.
    [[nodiscard]] std::unique_ptr<QMenu> makeMenu(double timeS);

Q_SIGNALS:
    /// The user edited the plan. \p faults is sorted by time and holds the pending entries during a run, or all entries
    /// between runs. \p description is the text of the undo step.
    void planEdited(const std::vector<gossip::Fault>& faults, const QString& description);
    void hintRequested(const QString& hint);
    void scaleChanged();  ///< endS() has changed.

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void leaveEvent(QEvent* event) override;
    bool event(QEvent* event) override;

private:
    enum class DragTarget { none, empty, mark, end };

    [[nodiscard]] bool isScaleFrozen() const;
    void updateScale();
    [[nodiscard]] double timeAt(double x) const;
    [[nodiscard]] double axisY() const;
    [[nodiscard]] int markAt(const QPointF& position) const;
    [[nodiscard]] int markEndAt(const QPointF& position) const;
    [[nodiscard]] QString textOf(const Mark& mark) const;
    void paintAxis(QPainter& painter) const;
    void paintMark(QPainter& painter, const Mark& mark, double signX, bool current) const;
    void setCurrent(int index);
    void retranslate();
    void addMark(const gossip::Fault& fault);
    void changeMark(int index, const gossip::Fault& fault, const QString& description);
    void removeMark(int index);
    void editMark(int index);
    void showMenu(double timeS, const QPoint& globalPosition);
    void emitPlanEdited(const QString& description);
    [[nodiscard]] bool canEdit(int index) const;
    [[nodiscard]] bool canPlan(double timeS) const;
    [[nodiscard]] bool rejectIfLocked(int index);
    [[nodiscard]] bool rejectIfUnplannable(double timeS);
    void recordOccurred(const gossip::Fault& fault);
    void dropMissedMarks();
    void cancelDrag();

    gossip::Scenario m_scenario;
    std::vector<Mark> m_marks;
    double m_nowS = 0.0;
    double m_recordedS = 0.0;
    RunDurationEstimator m_length;
    double m_endS = 60.0;  ///< The end of the axis; frozen while the user points at the timeline.
    const QWidget* m_companion = nullptr;
    QPointer<QMenu> m_menu;  ///< The open context menu, if any.
    Editable m_editable = Editable::all;
    int m_worker = 0;
    int m_current = -1;
    DragTarget m_dragTarget = DragTarget::none;
    double m_pressedX = 0.0;
    std::optional<gossip::Fault> m_faultBeforeDrag;
    std::shared_ptr<const gossip::ActiveFaults> m_activeFaults;  ///< The fault state of the latest run.
    std::vector<FaultBand> m_bands;                              ///< The intervals derived from m_activeFaults.
};

}  // namespace gossip::ui
