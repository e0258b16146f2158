// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/disturbances.h>
#include <gossip/records.h>

#include <optional>
#include <string>

/// The texts of events.csv and what they mean: written and read here only.
namespace gossip::exporters {

/// "3", or "server" for kServerNode.
std::string nodeText(int node);

/// A disturbance acts. \param id  of the one that it began; 0: it began none
Event eventOfAct(const Fault& fault, double nowS, std::uint64_t id);
/// A disturbance has ended, by itself or because somebody took it back.
Event eventOfEnd(const Disturbance& disturbance);
/// A disturbance whose end was taken back goes on.
Event eventOfReturn(const Disturbance& disturbance);
/// "counted": from now on a worker's parameters are the mean of so many workers' (RelaySGD).
Event eventOfCount(double nowS, int worker, int counted);

/// Something happened to a worker: "rejoined", "diverged", "rejected". \param from  who else had to do with it
Event eventOfWorker(double nowS, std::string kind, int worker, std::optional<int> from = {});

/// Fills in what an event's texts say: the other fields are the caller's, or as they stand in events.csv. Texts that no
/// run writes mean nothing.
void interpret(Event& event);

}  // namespace gossip::exporters
