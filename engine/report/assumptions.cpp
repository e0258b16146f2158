// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/assumptions.h"

#include "engine/core/json/json_document.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/report_format.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <utility>

namespace gossip::report {

namespace {

/// The sites whose link and PC have the same description.
struct AlikeSites {
    LocalizedText description;
    std::vector<std::string> names;
};

class AssumptionsWriter {
public:
    AssumptionsWriter(const Scenario& scenario, std::vector<std::string> variedKeys)
        : m_scenario(scenario),
          m_variedKeys(std::move(variedKeys))
    {}

    [[nodiscard]] std::vector<LocalizedText> write(double endS) &&
    {
        addSites();
        addSharedValues();
        addFaults(endS);
        return std::move(m_sentences);
    }

private:
    /// A varied key may also be a whole section, such as "sites".
    [[nodiscard]] bool isVaried(const std::string& path) const
    {
        return std::ranges::any_of(m_variedKeys, [&path](const std::string& key) { return isWithin(path, key); });
    }

    [[nodiscard]] static LocalizedText variedWord(const std::string& key)
    {
        return {GOSSIP_TEXT("%1 varied"), {keyLabel(key)}};
    }

    /// \param site  If it is empty, this describes the link of all sites, without a PC.
    [[nodiscard]] LocalizedText describeSite(const std::string& site) const
    {
        const SiteSpec own = m_scenario.sites.contains(site) ? m_scenario.sites.at(site) : SiteSpec();
        const SiteConditions conditions = conditionsOf(m_scenario, site);
        std::vector<LocalizedText> varied;
        const auto isFixed = [&](const std::string& name, bool isOwn) {
            const std::string general = name == "pc" ? "pc.kind" : "network." + name;
            if (isVaried("sites." + site + "." + name) || (!isOwn && isVaried(general))) {
                varied.push_back(variedWord(general));
                return false;
            }
            return true;
        };

        std::vector<LocalizedText> words;
        Intervention fixed;
        if (m_scenario.clock == Clock::distributed) {
            words.push_back({GOSSIP_TEXT("real link"), {}});
        } else {
            const auto valueOf = [&](const char* name, const std::optional<double>& ofSite, double value) {
                return isFixed(name, ofSite.has_value()) ? std::optional(value) : std::nullopt;
            };
            fixed.latencyMs = valueOf("latency_ms", own.latencyMs, conditions.latencyMs);
            fixed.bandwidthMbps = valueOf("bandwidth_mbps", own.bandwidthMbps, conditions.bandwidthMbps);
            if (conditions.uploadMbps > 0.0 || isVaried("network.upload_mbps") ||
                isVaried("sites." + site + ".upload_mbps")) {
                fixed.uploadMbps = valueOf("upload_mbps", own.uploadMbps, conditions.uploadMbps);
            }
            fixed.packetLoss = valueOf("packet_loss", own.packetLoss, conditions.packetLoss);
            const LinkKind* kind = linkKindOf(conditions);
            // Dropouts would make "Perfect" untrue, and its values speak for themselves.
            if (varied.empty() && kind != nullptr && kind != &linkKinds().front()) {
                words.push_back({kind->label, {}});
            }
        }
        if (isFixed("dropouts", own.dropouts.has_value())) {
            fixed.dropouts = conditions.dropouts;
        }
        if (!site.empty() && isFixed("pc", own.pc.has_value())) {
            fixed.pc = conditions.pc;
        }
        if (const LocalizedText values = linkSettingsText(fixed); !values.text.empty()) {
            words.push_back(values);
        }
        words.insert(words.end(), varied.begin(), varied.end());
        return joinedTexts(GOSSIP_TEXT("%1, %2"), words);
    }

    [[nodiscard]] LocalizedText nameSites(const std::vector<std::string>& names) const
    {
        const std::string list = commaSeparated(names);
        const bool isOne = names.size() == 1;
        if (m_scenario.workers.groups.empty() && m_scenario.workers.names.empty()) {
            return {isOne ? GOSSIP_TEXT("Worker %1") : GOSSIP_TEXT("Workers %1"), {list}};
        }
        if (names.front().size() == 1) {
            return {isOne ? GOSSIP_TEXT("Site %1") : GOSSIP_TEXT("Sites %1"), {list}};
        }
        return verbatim(list);
    }

    /// Returns the groups from the smallest to the largest.
    [[nodiscard]] std::vector<AlikeSites> alikeSites() const
    {
        std::vector<AlikeSites> groups;
        std::map<std::string, std::size_t> places;
        for (const auto& [name, workers] : allSites(m_scenario.workers)) {
            const LocalizedText description = describeSite(name);
            const auto [place, isNew] = places.emplace(description.str(), groups.size());
            if (isNew) {
                groups.push_back({description, {}});
            }
            groups[place->second].names.push_back(name);
        }
        std::ranges::stable_sort(groups, {}, [](const AlikeSites& group) { return group.names.size(); });
        return groups;
    }

    void addSites()
    {
        constexpr std::size_t kMaxNamesOfRest = 3;
        const std::vector<AlikeSites> groups = alikeSites();
        const bool hasSites = !m_scenario.workers.groups.empty();
        const LocalizedText general = describeSite({});
        bool isGeneralStated = false;
        for (const AlikeSites& group : groups) {
            const bool isGeneral = std::ranges::any_of(
                group.names, [this](const std::string& name) { return !m_scenario.sites.contains(name); });
            LocalizedText subject = nameSites(group.names);
            if (groups.size() == 1) {
                subject = {hasSites ? GOSSIP_TEXT("All sites") : GOSSIP_TEXT("All workers"), {}};
            } else if (isGeneral && !hasSites && isVaried("workers.count")) {
                subject = {GOSSIP_TEXT("All others"), {}};
            } else if (&group == &groups.back() && group.names.size() > kMaxNamesOfRest) {
                subject = {GOSSIP_TEXT("The other %1"), {std::to_string(group.names.size())}};
            }
            m_sentences.push_back({GOSSIP_TEXT("%1: %2."), {subject, group.description}});
            isGeneralStated = isGeneralStated || isGeneral;
        }
        if (!isGeneralStated) {
            m_sentences.push_back({GOSSIP_TEXT("A server: %1."), {general}});
        }
    }

    /// Adds the values that no site has of its own, as far as they matter.
    void addSharedValues()
    {
        const auto variesEnd = [this](const char* end) {
            return std::ranges::any_of(m_variedKeys, [end](const std::string& key) { return key.ends_with(end); });
        };
        const auto hasPc = [&](PcKind kind) {
            return hasPcOfKind(m_scenario, kind) || isVaried("pc.kind") || variesEnd(".pc");
        };
        const bool isBusy = hasPc(PcKind::busy);
        const bool isOff = hasPc(PcKind::switchedOff);
        const bool hasDropouts = hasRandomDropouts(m_scenario) || variesEnd(".dropouts");
        const NetworkSpec& network = m_scenario.network;
        const std::vector<std::pair<std::string, bool>> keys{{"network.jitter_ms", network.jitterMs > 0.0},
                                                             {"network.loss", network.loss > 0.0},
                                                             {"network.dropout_s", hasDropouts},
                                                             {"pc.slow_factor", isBusy || hasPc(PcKind::slow)},
                                                             {"pc.busy_share", isBusy},
                                                             {"pc.busy_s", isBusy},
                                                             {"pc.off_share", isOff},
                                                             {"pc.off_s", isOff}};
        std::vector<LocalizedText> values;
        for (const auto& [key, matters] : keys) {
            if (isVaried(key)) {
                values.push_back(variedWord(key));
            } else if (matters) {
                values.push_back(
                    {GOSSIP_TEXT("%1: %2"), {keyLabel(key), valueLabel(key, fieldValue(m_scenario, key))}});
            }
        }
        const std::vector<double>& speeds = m_scenario.workers.speed;
        if (!isVaried("workers.speed") && std::ranges::any_of(speeds, [](double speed) { return speed != 1.0; })) {
            values.push_back({GOSSIP_TEXT("%1: %2"), {translatable(GOSSIP_TEXT("Worker speeds")), speedsText(speeds)}});
        }
        if (!values.empty()) {
            m_sentences.push_back({GOSSIP_TEXT("%1."), {joinedTexts(GOSSIP_TEXT("%1; %2"), values)}});
        }
        if (hasDropouts) {
            m_sentences.push_back({GOSSIP_TEXT("Reconnecting prolongs each dropout."), {}});
        }
    }

    void addFaults(double endS)
    {
        constexpr std::size_t kMaxFaults = 12;
        if (isVaried("faults")) {
            m_sentences.push_back({GOSSIP_TEXT("The variants have different faults."), {}});
            return;
        }
        std::vector<Intervention> faults = m_scenario.interventions;
        std::erase_if(faults, [endS](const Intervention& fault) { return fault.atS > endS; });
        std::ranges::stable_sort(faults, {}, &Intervention::atS);
        for (std::size_t i = 0; i < std::min(faults.size(), kMaxFaults); ++i) {
            const Intervention& fault = faults[i];
            LocalizedText when{GOSSIP_TEXT("At %1 s"), {formatSeconds(fault.atS)}};
            if (fault.forS) {
                when = {GOSSIP_TEXT("At %1 s for %2 s"), {formatSeconds(fault.atS), formatSeconds(*fault.forS)}};
            }
            m_sentences.push_back(
                {GOSSIP_TEXT("%1 (%2): %3."),
                 {when, interventionTargets(fault, m_scenario), describeIntervention(fault, Event::Phase::begins)}});
        }
        if (faults.size() > kMaxFaults) {
            m_sentences.push_back(
                {GOSSIP_TEXT("Later faults and changes: %1."), {formatCount(faults.size() - kMaxFaults)}});
        }
    }

    const Scenario& m_scenario;
    const std::vector<std::string> m_variedKeys;
    std::vector<LocalizedText> m_sentences;
};

}  // namespace

std::vector<LocalizedText> assumedConditions(const Scenario& scenario, double endS)
{
    return AssumptionsWriter(scenario, {}).write(endS);
}

std::vector<LocalizedText> assumedConditions(const ComparisonPlan& plan)
{
    std::vector<std::string> variedKeys;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        const auto differs = [&](const Variant& other) {
            // The rows of the troubles say themselves what they change.
            const Variant& first = plan.variants.front();
            return other.trouble == first.trouble && other.values[key] != first.values[key];
        };
        if (std::ranges::any_of(plan.variants, differs)) {
            variedKeys.push_back(plan.keys[key]);
        }
    }
    const double limitS = plan.firstScenario.stop.seconds;
    const bool variesLimit =
        std::ranges::any_of(variedKeys, [](const std::string& key) { return isWithin(key, "stop"); });
    const double endS = limitS > 0.0 && !variesLimit ? limitS : HUGE_VAL;
    return AssumptionsWriter(plan.firstScenario, std::move(variedKeys)).write(endS);
}

}  // namespace gossip::report
