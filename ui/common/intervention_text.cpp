// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/intervention_text.h"

#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/spec/site_conditions.h"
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

QString changedConditionsText(const gossip::Intervention& change, const gossip::Scenario& scenario)
{
    if (change.site.empty() && !change.dropouts && !change.pc) {
        return {};
    }
    // No link has these values, so the label names exactly those that the change sets.
    constexpr double kUnset = -1.0;
    const SiteConditions unset{kUnset, kUnset, kUnset, kUnset,
                               change.pc == PcKind::alwaysOn ? PcKind::slow : PcKind::alwaysOn};
    const SiteConditions set{change.latencyMs.value_or(kUnset), change.bandwidthMbps.value_or(kUnset),
                             change.packetLoss.value_or(kUnset), change.dropouts.value_or(kUnset),
                             change.pc.value_or(unset.pc)};
    const LocalizedText label = conditionsLabel(set, unset);
    if (label.text.empty()) {
        return {};
    }
    if (change.site.empty()) {
        return engineText(label);
    }
    return filledInterventionText(QT_TRANSLATE_NOOP("engine", "%1: %2"),
                                  {titleOfSite(scenario, change.site), engineText(label)});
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
