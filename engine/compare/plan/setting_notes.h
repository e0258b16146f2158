// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"
#include "engine/scenario/scenario_document.h"

#include <map>
#include <set>
#include <string>
#include <vector>

/// The notes that tell the reader of a comparison in which settings its variants differ, and which they cannot use.
namespace gossip::compare {

/// Wherever this protocol is compared, the note keeps its result from being credited to gossip between pairs.
inline constexpr const char* kUpdateGossipId = "update-gossip";
inline constexpr const char* kUpdateGossipNote = GOSSIP_TEXT("Update gossip sends to all peers and relays nothing.");

/// One of the scenarios that are compared, and what a result calls it.
struct NamedScenario {
    LocalizedText name;
    Scenario scenario;
};

/// Returns one sentence for each of \p keys that has different values among the \p variants that use it, such as
/// "Learning rate: 0.1 for GoSGD; 0.4 for All-reduce SGD."
std::vector<LocalizedText> differenceNotes(const std::vector<NamedScenario>& variants,
                                           const std::vector<std::string>& keys);

/// Returns differenceNotes() on the keys that \p variants can have per protocol, apart from \p shownElsewhere.
std::vector<LocalizedText> protocolDifferenceNotes(const std::vector<Scenario>& variants,
                                                   const std::vector<std::string>& shownElsewhere = {});

/// Returns a sentence for each of \p variedKeys whose value a fault of \p scenario replaces for the rest of the run.
std::vector<LocalizedText> replacedByFaultNotes(const Scenario& scenario, const std::vector<std::string>& variedKeys);

/// In the "notes" of a comparison file: the files that were given as rules but hold none, listed under kRuleId.
inline constexpr const char* kUnusableFiles = "unusable_files";

/// Collects the settings that some variants of a comparison cannot use, and the tuned values that they have lost. A
/// plan stores them, because its scenario and variants no longer show all of them.
class SettingNotes {
public:
    /// Notes that \p protocol has no use for \p key.
    void addUnused(const std::string& protocol, const std::string& key);
    /// Adds the values that some of \p variants cannot use, and returns those that none can.
    std::vector<UnusedSetting> findUnused(const std::vector<Scenario>& variants);
    /// Adds the values in which \p variants differ from their `protocol_overrides` in \p original.
    void findReplacedTuning(const ScenarioDocument& original, const std::vector<Scenario>& variants);

    /// Adds the notes in \p json, which has the form of json() but need not be trusted.
    Result<void> read(const Json& json, const std::string& path);
    [[nodiscard]] Json json() const { return m_keys; }
    /// Returns one sentence for each kind of note on each of \p protocols.
    /// \param sweptKey  A protocol that ignores it gets no note, because the chart shows it as a level line.
    [[nodiscard]] std::vector<LocalizedText> sentences(const std::vector<std::string>& protocols,
                                                       const std::string& sweptKey = {}) const;

private:
    /// Returns the keys in the note of one \p kind on \p protocol, which may be none.
    [[nodiscard]] std::vector<std::string> keysOf(const std::string& kind, const std::string& protocol) const;

    /// The noted keys, by the kind of note and then by protocol.
    std::map<std::string, std::map<std::string, std::set<std::string>>> m_keys;
};

}  // namespace gossip::compare
