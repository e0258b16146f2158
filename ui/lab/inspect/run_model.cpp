// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/run_model.h"

#include "engine/learning/model_files/onnx_reader.h"
#include "engine/report/export/run_export.h"

namespace gossip::ui {

RunModel::RunModel(const LabRun& run, ModelChoice choice)
    : m_isTraining(run.scenario.workload == Workload::training),
      m_isFold(run.scenario.dataset.split.fold > 0),
      m_choice(choice),
      m_folder(run.folder.toStdString())
{
    if (run.summary) {
        m_file = modelFileIn(m_folder, choice);
    }
    if (m_file.empty()) {
        m_engine = run.engine;
        m_choice = choice.worker == ModelChoice::kDefault ? ModelChoice() : choice;
    }
}

std::vector<std::string> RunModel::sites() const
{
    if (!m_isFold) {  // Any other model has no sites, and may be too large to read while the user waits.
        return {};
    }
    // If the model cannot be read, save() reports why.
    const Result<TrainedModel> model = m_engine ? m_engine->trainedModel(m_choice) : readModel(m_file);
    std::vector<std::string> names;
    if (model) {
        for (const SiteCalibration& site : model->sites()) {
            names.push_back(site.name);
        }
    }
    return names;
}

Result<std::vector<LocalizedText>> RunModel::save(const std::string& path, const std::string& site) const
{
    if (!m_engine) {
        return exportFolder(m_folder, path, m_choice, {}, {site});
    }
    GOSSIP_TRY(m_engine->exportModel(path, m_choice, site));
    return std::vector<LocalizedText>();
}

Result<ModelFilePtr> RunModel::load() const
{
    if (!m_engine) {
        return ModelFile::read(m_file);
    }
    GOSSIP_TRY_ASSIGN(TrainedModel model, m_engine->trainedModel(m_choice));
    return ModelFile::compile(std::move(model));
}

}  // namespace gossip::ui
