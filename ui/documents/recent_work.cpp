// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/documents/recent_work.h"

#include "ui/common/format.h"
#include "ui/session/scenario_io.h"

#include <gossip/experiment/experiment.h>

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace gossip::ui {

namespace {

struct RecentWorkTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::RecentWorkTr)
};

QString recentKindText(const RecentWork& work)
{
    if (work.kind != RecentKind::experiments) {
        return work.kind == RecentKind::data   ? RecentWorkTr::tr("Data")
               : work.kind == RecentKind::runs ? RecentWorkTr::tr("Run")
                                               : RecentWorkTr::tr("Scenario");
    }
    const auto kind = gossip::experimentKindOf(work.path.toStdString());
    return kind == gossip::ExperimentKind::study ? RecentWorkTr::tr("Study") : RecentWorkTr::tr("Comparison");
}

}  // namespace

QString RecentWork::title() const
{
    QString error;  // Opening the entry reports it.
    const std::optional<gossip::Scenario> scenario = kind == RecentKind::data          ? std::nullopt
                                                     : kind == RecentKind::experiments ? experimentScenario(path)
                                                                                       : readScenario(path, &error);
    return scenario ? scenarioTitle(*scenario) : QFileInfo(path).fileName();
}

QString RecentWork::kindAndDate() const
{
    return !modified.isValid()
               ? RecentWorkTr::tr("Moved or deleted")
               : recentKindText(*this) + QStringLiteral(" · ") + modified.toString(QStringLiteral("yyyy-MM-dd HH:mm"));
}

std::vector<RecentWork> recentWork(std::size_t limit)
{
    std::vector<RecentWork> all;
    for (const RecentKind kind : {RecentKind::experiments, RecentKind::runs, RecentKind::data, RecentKind::scenarios}) {
        for (const QString& path : recentFiles(kind)) {
            all.push_back({kind, path, QFileInfo(path).lastModified()});
        }
    }
    std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.modified > b.modified; });
    std::stable_partition(all.begin(), all.end(),
                          [last = lastWork().path](const auto& work) { return work.path == last; });
    all.resize(std::min(limit, all.size()));
    return all;
}

std::optional<gossip::Scenario> experimentScenario(const QString& folder)
{
    const auto experiment = gossip::readExperimentFolder(folder.toStdString());
    if (!experiment) {
        return std::nullopt;
    }
    const gossip::ExperimentPlan& plan = experiment->plan;
    return gossip::comparisonScenario(plan);
}

}  // namespace gossip::ui
