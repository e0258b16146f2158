// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/fault_text.h"

#include "engine/core/spec/intervention_kinds.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"

#include <QStringList>

namespace gossip::ui {

namespace {

/// Translates \p text, and fills its placeholders with \p arguments, which are already translated.
QString filledFaultText(const char* text, const QStringList& arguments)
{
    gossip::LocalizedText translated{engineText(text).toStdString(), {}};
    for (const QString& argument : arguments) {
        translated.arguments.push_back(argument.toStdString());
    }
    return QString::fromStdString(translated.str());
}

}  // namespace

QString faultText(const gossip::Intervention& fault, const gossip::Scenario& scenario)
{
    const gossip::InterventionKindInfo& info = gossip::interventionKindInfo(fault.kind);
    const char* text = gossip::interventionTextsOf(fault).mark;
    if (info.takes(gossip::InterventionField::probability)) {
        return filledFaultText(text, {percentText(fault.probability, 0)});
    }
    if (info.takes(gossip::InterventionField::direction) && fault.workers.empty()) {
        return filledFaultText(text, {workerText(scenario, fault.from), workerText(scenario, fault.to)});
    }
    if (fault.workers.size() == 1) {
        return filledFaultText(text, {workerTitle(scenario, fault.workers.front())});
    }
    return filledFaultText(text, {workerListText(scenario, fault.workers)});
}

}  // namespace gossip::ui
