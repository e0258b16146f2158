// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/dataset_preview.h"

#include "datasets/catalog/catalog.h"
#include "ui/common/session/dataset_loader.h"

namespace gossip::ui {

namespace {

bool hasPreview(const Scenario& scenario)
{
    return scenario.workload == Workload::training && scenario.dataset.path.empty() && scenario.dataset.split.fold == 0;
}

/// Returns null on failure, because starting a run reports the error.
DatasetPtr loadPreviewData(DatasetLoader& loader, const DatasetSpec& spec, const std::stop_token& stop)
{
    const auto loaded = loader.load(spec, [&stop](double) { return !stop.stop_requested(); });
    return loaded ? *loaded : nullptr;
}

}  // namespace

void DatasetPreview::load(const Scenario& scenario)
{
    const bool isWanted = hasPreview(scenario);
    const bool isLoadedOrLoading = m_dataset || m_job.isBusy();
    if (isWanted && isLoadedOrLoading && loadsSameData(m_spec, scenario.dataset)) {
        return;
    }
    m_dataset.reset();
    m_spec = scenario.dataset;
    // A task is started even without a preview, because it cancels the earlier one.
    m_job.startCancelable([this, isWanted, spec = m_spec](const std::stop_token& stop) {
        const DatasetPtr loaded = isWanted ? loadPreviewData(m_loader, spec, stop) : nullptr;
        return [this, loaded] {
            m_dataset = loaded;
            Q_EMIT finished();
        };
    });
}

bool DatasetPreview::isLoadingFor(const Scenario& scenario) const
{
    return hasPreview(scenario) && m_job.isBusy();
}

}  // namespace gossip::ui
