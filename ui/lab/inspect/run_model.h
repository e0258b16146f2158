// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/model_file.h"
#include "ui/lab/session/lab_run.h"

#include <QStringList>

#include <memory>
#include <string>
#include <vector>

namespace gossip::ui {

/// A model of a run: the saved one if the run has ended, and otherwise the current one.
///
/// Threading: construct it on the GUI thread. A copy may then be used on any thread; its functions block.
class RunModel {
public:
    explicit RunModel(const LabRun& run, ModelChoice choice = {});

    /// Returns false for a workload without a model, and for a run folder without a model file.
    [[nodiscard]] bool exists() const { return m_isTraining && (m_engine || !m_file.empty()); }
    /// Returns the sites for which the model has a threshold or a scaling, as that of a study's fold has.
    [[nodiscard]] std::vector<std::string> sites() const;
    /// Writes the model in the format of the path's extension.
    /// \param site  One of sites(), if there are several.
    /// \return Warnings about the model.
    [[nodiscard]] Result<std::vector<LocalizedText>> save(const std::string& path, const std::string& site = {}) const;
    [[nodiscard]] Result<ModelFilePtr> load() const;

private:
    bool m_isTraining;
    bool m_isFold;
    ModelChoice m_choice;
    std::string m_folder;
    std::string m_file;             ///< The model in the folder, if there is one.
    std::shared_ptr<Run> m_engine;  ///< Null if m_file is used.
};

}  // namespace gossip::ui
