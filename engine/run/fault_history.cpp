// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/fault_history.h"

#include "network/fault_state.h"

#include <gossip/spec/fault_kinds.h>

#include <optional>

namespace gossip {

namespace {

constexpr double kTickToleranceS = 1e-9;  // The resolution of the simulated clock.

/// Returns a fault that covers the rest of the instance's duration, starting at \p fromS.
Fault remainderOf(const FaultInstance& instance, double fromS)
{
    Fault fault = instance.fault;
    fault.atS = fromS;
    const bool endless = instance.isActive() && !fault.forS;
    fault.forS = endless ? std::nullopt : std::optional(instance.untilS() - fromS);
    return fault;
}

/// Returns true if the precedence between the two faults matters.
bool faultsInteract(const Fault& a, const Fault& b)
{
    const auto isOfLinks = [](FaultKind kind) { return faultKindInfo(kind).target == FaultTarget::links; };
    return a.kind == b.kind || (isOfLinks(a.kind) && isOfLinks(b.kind));
}

}  // namespace

void FaultHistory::record(const Event& event)
{
    if (!event.fault) {
        return;
    }
    if (event.phase != Event::Phase::ends) {
        m_applied.push_back({*event.fault, event.id, event.phase == Event::Phase::resumes});
        return;
    }
    const Fault& over = *event.fault;
    const bool byItself = over.forS && event.timeS > over.atS + *over.forS - kTickToleranceS;
    if (byItself) {
        return;
    }
    m_needsDurations = true;
    for (AppliedFault& applied : m_applied) {
        if (applied.id == event.id) {  // The instance may have been pruned by the time that timeline() is called.
            applied.fault.forS = event.timeS - applied.fault.atS;
        }
    }
}

std::vector<Fault> FaultHistory::timeline(const ActiveFaults& now) const
{
    std::vector<Fault> faults;
    for (const AppliedFault& applied : m_applied) {
        Fault& fault = faults.emplace_back(applied.fault);
        const FaultInstance* instance = m_needsDurations ? now.find(applied.id) : nullptr;
        if (instance == nullptr) {
            continue;
        }
        if (!instance->isActive()) {
            fault.forS = instance->endedS - instance->fault.atS;
        }
        // A reactivated fault keeps its old precedence, but on a timeline the newest fault wins. Faults that overrode
        // it are therefore applied again.
        const double atS = instance->fault.atS;
        const FaultInstance* const end = now.all().data() + now.all().size();
        for (const FaultInstance* above = instance + 1; applied.reactivated && above != end; ++above) {
            if (above->fault.atS < atS && above->untilS() > atS && faultsInteract(above->fault, applied.fault)) {
                faults.push_back(remainderOf(*above, atS));
            }
        }
    }
    return faults;
}

void FaultHistory::serialize(Archive& archive, int nodes, bool hasServer)
{
    archive(m_needsDurations);
    archive.sequence(m_applied, [&](AppliedFault& applied) {
        archive(applied.id, applied.reactivated);
        serializeFault(archive, applied.fault, nodes, hasServer);
    });
}

}  // namespace gossip
