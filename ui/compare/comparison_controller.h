// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"

#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <vector>

namespace gossip::ui {

class DatasetLoader;

/// Starts, polls and stops an experiment for the GUI, or loads one from a folder. Each page has its own.
///
/// Threading: lives on the GUI thread. Planning and loading run on a background thread.
/// Ownership: the destructor stops the experiment, which can be continued later, and joins all threads.
class ComparisonController : public QObject {
    Q_OBJECT
public:
    enum class Phase { idle, preparing, running, stopping };
    Q_ENUM(Phase)

    /// \param data  Must outlive this object.
    explicit ComparisonController(DatasetLoader& data, QObject* parent = nullptr);
    ~ComparisonController() override;

    [[nodiscard]] Phase phase() const;
    [[nodiscard]] bool isActive() const { return phase() != Phase::idle; }
    /// Returns the plan of the current or last experiment, or null before the first.
    [[nodiscard]] const std::shared_ptr<const gossip::ComparisonPlan>& plan() const;
    [[nodiscard]] const std::vector<gossip::TrialResult>& rows() const;  ///< The results of the runs that have ended.
    [[nodiscard]] const gossip::ComparisonProgress& progress() const;
    [[nodiscard]] const QString& folder() const;

    /// Makes a plan on a background thread. It reports the fraction done, and gives up when that call returns false.
    using Planner = std::function<gossip::Result<gossip::ComparisonPlan>(const std::function<bool(double)>& progress)>;
    /// Makes a plan and starts it in a new folder under runsFolder(). Does nothing while isActive().
    void planAndStart(const Planner& planner);

public Q_SLOTS:
    void open(const QString& folder);  ///< Loads and displays the experiment in a folder.
    void stop();

Q_SIGNALS:
    void phaseChanged(gossip::ui::ComparisonController::Phase phase);
    /// Emitted several times a second while the experiment runs, at its end, and when a folder has been opened.
    void updated();
    void failed(const QString& message);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip::ui
