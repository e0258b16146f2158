// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/fault_text.h"

#include "ui/common/format.h"

#include <QCoreApplication>
#include <QStringList>

namespace gossip::ui {

namespace {

struct FaultTextTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::FaultTextTr)
};

QString workersText(const gossip::Scenario& scenario, const std::vector<int>& workers)
{
    QStringList names;
    for (const int worker : workers) {
        names << workerText(scenario, worker);
    }
    return names.join(QStringLiteral(", "));
}

QString linkText(const gossip::Fault& fault, const gossip::Scenario& scenario)
{
    const bool cut = fault.loss && *fault.loss >= 1.0;
    if (!fault.workers.empty()) {
        return (cut ? FaultTextTr::tr("Line of %1 cut") : FaultTextTr::tr("Line of %1 changed"))
            .arg(workersText(scenario, fault.workers));
    }
    return (cut ? FaultTextTr::tr("Line %1 → %2 cut") : FaultTextTr::tr("Line %1 → %2 changed"))
        .arg(workerText(scenario, fault.from), workerText(scenario, fault.to));
}

}  // namespace

QString faultText(const gossip::Fault& fault, const gossip::Scenario& scenario)
{
    using gossip::FaultKind;
    const QString who = workersText(scenario, fault.workers);
    switch (fault.kind) {
    case FaultKind::crash:
        return FaultTextTr::tr("%1 down").arg(who);
    case FaultKind::rejoin:
        return FaultTextTr::tr("%1 back").arg(who);
    case FaultKind::slow:
        return fault.factor > 1.0 ? FaultTextTr::tr("%1 slow").arg(who)
                                  : FaultTextTr::tr("%1 at normal speed").arg(who);
    case FaultKind::partition:
        return FaultTextTr::tr("Line cut");
    case FaultKind::heal:
        return FaultTextTr::tr("Line joined");
    case FaultKind::link:
        return linkText(fault, scenario);
    case FaultKind::network:
        return FaultTextTr::tr("Network changed");
    case FaultKind::corrupt:
        return fault.mode == gossip::CorruptMode::noise       ? FaultTextTr::tr("%1 sends noise").arg(who)
               : fault.mode == gossip::CorruptMode::labelFlip ? FaultTextTr::tr("%1 learns swapped labels").arg(who)
                                                              : FaultTextTr::tr("%1 sends broken data").arg(who);
    case FaultKind::probability:
        return FaultTextTr::tr("Exchange %1").arg(percentText(fault.probability, 0));
    }
    return {};
}

}  // namespace gossip::ui
