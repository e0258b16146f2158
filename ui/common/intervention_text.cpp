// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/intervention_text.h"

#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/spec/worker_sites.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"

#include <QStringList>

namespace gossip::ui {

namespace {

/// Translates \p text, and fills its placeholders with \p arguments, which are already translated.
QString filledInterventionText(const char* text, const QStringList& arguments)
{
    gossip::LocalizedText translated{engineText(text).toStdString(), {}};
    for (const QString& argument : arguments) {
        translated.arguments.push_back(argument.toStdString());
    }
    return QString::fromStdString(translated.str());
}

}  // namespace

QString titleOfSite(const gossip::Scenario& scenario, const std::string& site)
{
    const std::vector<int> workers = workersOfSite(scenario.workers, site);
    const bool hasNameOfWorker = !workers.empty() && workerText(scenario, workers.front()).toStdString() == site;
    return hasNameOfWorker ? workerTitle(scenario, workers.front()) : siteText(site);
}

QString interventionText(const gossip::Intervention& intervention, const gossip::Scenario& scenario)
{
    const gossip::InterventionKindInfo& info = gossip::interventionKindInfo(intervention.kind);
    const char* text = gossip::interventionTextsOf(intervention).mark;
    if (info.takes(gossip::InterventionField::probability)) {
        return filledInterventionText(text, {percentText(intervention.probability, 0)});
    }
    if (info.takes(gossip::InterventionField::site)) {
        return filledInterventionText(text, {titleOfSite(scenario, intervention.site)});
    }
    if (info.takes(gossip::InterventionField::direction) && intervention.workers.empty()) {
        return filledInterventionText(text,
                                      {workerText(scenario, intervention.from), workerText(scenario, intervention.to)});
    }
    if (intervention.workers.size() == 1) {
        return filledInterventionText(text, {workerTitle(scenario, intervention.workers.front())});
    }
    return filledInterventionText(text, {workerListText(scenario, intervention.workers)});
}

}  // namespace gossip::ui
