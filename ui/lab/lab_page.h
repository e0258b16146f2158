// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/inspect/run_exporter.h"
#include "ui/lab/lab_controls.h"

#include <QTimer>
#include <QWidget>

#include <optional>
#include <set>
#include <string>

class QHBoxLayout;
class QScrollArea;
class QSplitter;
class QVBoxLayout;

namespace gossip::ui {

class LabCharts;
class LabSession;
class MapPanel;
class PcBar;
class RuleTabs;
class RunBar;
class RunPanel;

/// The Lab: the controls, the map, the charts and the list of runs, all on one screen.
class LabPage : public QWidget {
    Q_OBJECT
public:
    /// \param lab  Must outlive the page.
    explicit LabPage(LabSession& lab, QWidget* parent = nullptr);

    /// Asks where to save, and exports the selected run or, as a table, the checked ones. Without any, it emits
    /// failed().
    void exportRun(RunExporter::Kind kind);

    /// How a lesson narrows the Lab.
    struct LessonView {
        std::set<LabControl> controls;  ///< The others are hidden. If it is empty, so is the left column.
        bool areLinksEditable = false;
        std::string observed;                        ///< See LessonStep::charted.
        std::optional<std::uint64_t> messageBudget;  ///< If set, it is charted instead of `observed`.
    };
    /// Narrows the page to what a lesson needs and hides the list of runs, or shows everything again.
    void setLessonView(const std::optional<LessonView>& view);
    /// Places \p strip below the map and the charts, and takes ownership of it.
    void addStrip(QWidget* strip);
    /// Places \p widget below the charts, and takes ownership of it.
    void addBelowCharts(QWidget* widget);

Q_SIGNALS:
    void repeatsRequested();  ///< See RunPanel::repeatsRequested().
    void failed(const QString& message);
    void exported(const QString& path, const QStringList& warnings);

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeSplitter();
    void connectSignals();
    [[nodiscard]] QString advice() const;
    void scheduleRefresh();
    void refresh();

    LabSession& m_lab;
    LabControls* m_controls;
    QScrollArea* m_sidebar;
    PcBar* m_pcBar;
    RunBar* m_runBar;
    MapPanel* m_map;
    RuleTabs* m_tabs;
    LabCharts* m_charts;
    RunPanel* m_runs;
    RunExporter* m_exporter;
    QHBoxLayout* m_middle = nullptr;
    QVBoxLayout* m_column = nullptr;
    QSplitter* m_splitter = nullptr;
    double m_shareAboveList = 0.0;
    bool m_hasRunList = true;
    bool m_hasSidebar = true;
    QTimer m_refreshTimer;
};

}  // namespace gossip::ui
