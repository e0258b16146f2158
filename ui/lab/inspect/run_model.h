// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/model_file.h"
#include "ui/lab/session/lab_run.h"

#include <memory>
#include <string>
#include <vector>

namespace gossip::ui {

/// The output model of a run: the final one if the run has ended, and otherwise the current one.
///
/// Threading: construct it on the GUI thread. A copy may then be used on any thread; save() and load() block.
class RunModel {
public:
    explicit RunModel(const LabRun& run);

    /// Returns false for a workload without a model, and for a run folder without a model file.
    [[nodiscard]] bool exists() const { return m_isTraining && (m_engine || !m_file.empty()); }
    /// Writes the model in the format of the path's extension.
    /// \return Warnings about the model.
    [[nodiscard]] Result<std::vector<LocalizedText>> save(const std::string& path) const;
    [[nodiscard]] Result<ModelFilePtr> load() const;

private:
    bool m_isTraining;
    std::string m_folder;
    std::string m_file;             ///< The final model in the folder, if there is one.
    std::shared_ptr<Run> m_engine;  ///< Null if m_file is used.
};

}  // namespace gossip::ui
