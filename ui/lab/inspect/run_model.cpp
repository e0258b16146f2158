// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/run_model.h"

#include "engine/report/export/run_export.h"

#include <QTemporaryDir>

namespace gossip::ui {

RunModel::RunModel(const LabRun& run)
    : m_isTraining(run.scenario.workload == Workload::training),
      m_folder(run.folder.toStdString())
{
    if (run.summary) {
        m_file = modelFileIn(m_folder, {});
    }
    if (m_file.empty()) {
        m_engine = run.engine;
    }
}

Result<std::vector<LocalizedText>> RunModel::save(const std::string& path) const
{
    if (!m_engine) {
        return exportFolder(m_folder, path);
    }
    GOSSIP_TRY(m_engine->exportModel(path, {}));
    return std::vector<LocalizedText>();
}

Result<ModelFilePtr> RunModel::load() const
{
    if (!m_engine) {
        return ModelFile::read(m_file);
    }
    const QTemporaryDir scratch;
    const std::string path = scratch.filePath(QStringLiteral("model.onnx")).toStdString();
    GOSSIP_TRY(m_engine->exportModel(path, {}));
    return ModelFile::read(path);
}

}  // namespace gossip::ui
