// SPDX-License-Identifier: GPL-3.0-or-later
// A part of the key table: random faults, and the links and PCs that differ from site to site.
#include "engine/core/spec/site_conditions.h"
#include "engine/scenario/keys/compound_values.h"
#include "engine/scenario/keys/rows.h"

namespace gossip::scenario {

namespace {

constexpr double kShortestFaultS = 0.1;
constexpr double kLongestFaultS = 86400;

ObjectFields<SiteSpec> siteFields()
{
    ObjectFields<SiteSpec> fields = linkKeys<SiteSpec>([](const LinkField& each) { return each.isOfSites(); });
    fields.emplace_back("pc", &SiteSpec::pc, optionalOf(enumOf<PcKind>()));
    return fields;
}

/// A setting such as `sites.No.2.latency_ms` divides the name at its points, so an object within \p json continues
/// \p name.
Result<void> readSite(const Json& json, const std::string& name, Scenario& s)
{
    const std::string path = pathTo("sites", truncateForDisplay(name, kMaxNameLength));
    GOSSIP_TRY(requireObject(json, path));
    Json values = Json::object();
    for (const auto& [key, value] : json.items()) {
        if (value.is_object()) {
            GOSSIP_TRY(readSite(value, name + "." + key, s));
        } else {
            values[key] = value;
        }
    }
    if (values.empty()) {
        return {};
    }
    GOSSIP_TRY(requireSite(s.workers, name, "sites"));
    return readFields(siteFields(), values, path, s.sites[name]);
}

Result<void> readOwnConditions(const Json& json, const std::string& path, Scenario& s)
{
    GOSSIP_TRY(requireObject(json, path));
    if (json.size() > kMaxGroups) {
        return outOfRange(path, double(json.size()), 0, kMaxGroups);
    }
    s.sites.clear();
    for (const auto& [name, values] : json.items()) {
        GOSSIP_TRY(readSite(values, name, s));
    }
    return {};
}

Json writeOwnConditions(const Scenario& s)
{
    Json json = Json::object();
    for (const auto& [name, own] : s.sites) {
        if (own != SiteSpec()) {
            json[name] = writeFields(siteFields(), own);
        }
    }
    return json;
}

/// A scenario keeps the value, because the window can choose such a PC during a run.
Requirement somePcIs(const std::vector<PcKind>& kinds, const char* reason)
{
    const auto holds = [kinds](const Scenario& s) {
        return std::ranges::any_of(kinds, [&](PcKind kind) { return hasPcOfKind(s, kind); });
    };
    return {.holds = holds, .reason = {reason, {}}, .isKept = true};
}

Key& addShare(const Rows& rows, const char* path, Member<double> member)
{
    return rows.value(path, member, faultShareFormat()).takes(Type::number, 0, kMaxFaultShare).percent();
}

void addPcKeys(const Rows& rows)
{
    ValueLabels labels;
    for (const auto& [kind, name] : EnumNames<PcKind>::kAll) {
        labels[name] = pcLabel(kind);
    }
    rows.choice("pc.kind", GOSSIP_MEMBER(pc.kind))
        .texts(
            GOSSIP_TEXT("PC"),
            GOSSIP_TEXT("How the PC of each site behaves, unless the site has its own setting. A server is always on."))
        .labels(labels);
    rows.number("pc.slow_factor", GOSSIP_MEMBER(pc.slowFactor), 1.01, 1000)
        .texts(GOSSIP_TEXT("Slowdown of a PC"),
               GOSSIP_TEXT("How many times as long a step takes on a slow PC, and on a busy one while it is busy."))
        .onlyIf(somePcIs({PcKind::slow, PcKind::busy}, GOSSIP_TEXT("No PC is slow or busy.")));
    const Rows busy = rows.onlyIf(somePcIs({PcKind::busy}, GOSSIP_TEXT("No PC is busy now and then.")));
    addShare(busy, "pc.busy_share", GOSSIP_MEMBER(pc.busyShare))
        .texts(GOSSIP_TEXT("Time busy"),
               GOSSIP_TEXT("The share of the time for which a busy PC is slowed by other work."));
    busy.number("pc.busy_s", GOSSIP_MEMBER(pc.busyS), kShortestFaultS, kLongestFaultS)
        .texts(GOSSIP_TEXT("Length of a busy spell"), GOSSIP_TEXT("The mean time for which a PC stays busy."),
               GOSSIP_TEXT("s"));
    const Rows off = rows.onlyIf(somePcIs({PcKind::switchedOff}, GOSSIP_TEXT("No PC is switched off now and then.")));
    addShare(off, "pc.off_share", GOSSIP_MEMBER(pc.offShare))
        .texts(GOSSIP_TEXT("Time switched off"),
               GOSSIP_TEXT("The share of the time for which such a PC is off. It restarts as after a crash."));
    off.number("pc.off_s", GOSSIP_MEMBER(pc.offS), kShortestFaultS, kLongestFaultS)
        .texts(GOSSIP_TEXT("Length of a switch-off"), GOSSIP_TEXT("The mean time for which a PC stays off."),
               GOSSIP_TEXT("s"));
}

}  // namespace

std::map<std::string, std::string> siteValueNames()
{
    std::map<std::string, std::string> names;
    for (const ObjectField<SiteSpec>& field : siteFields()) {
        const std::string name = field.key;
        names.emplace(name == "pc" ? "pc.kind" : "network." + name, name);
    }
    return names;
}

std::optional<SiteKey> findSiteKey(const std::string& path)
{
    constexpr std::string_view kPrefix = "sites.";
    const std::size_t lastPoint = path.rfind('.');
    if (!path.starts_with(kPrefix) || lastPoint <= kPrefix.size()) {
        return std::nullopt;
    }
    for (const auto& [general, name] : siteValueNames()) {
        if (name == path.substr(lastPoint + 1)) {
            return SiteKey{path.substr(kPrefix.size(), lastPoint - kPrefix.size()), findKey(general)};
        }
    }
    return std::nullopt;
}

void addDropoutKeys(const Rows& rows)
{
    addShare(rows, "network.dropouts", GOSSIP_MEMBER(network.dropouts))
        .texts(GOSSIP_TEXT("Dropouts"),
               GOSSIP_TEXT("The share of the time for which the link of each site is down, at random moments. Nobody "
                           "is told: messages wait, and the others give the site up after 2 s."));
    rows.number("network.dropout_s", GOSSIP_MEMBER(network.dropoutS), kShortestFaultS, kLongestFaultS)
        .texts(GOSSIP_TEXT("Length of a dropout"), GOSSIP_TEXT("The mean time for which a link stays down."),
               GOSSIP_TEXT("s"))
        .onlyIf({.holds = hasRandomDropouts, .reason = {GOSSIP_TEXT("No link drops out."), {}}, .isKept = true});
}

void addSiteKeys(const Rows& rows)
{
    addPcKeys(rows.onlyIf(protocolLeaves(GOSSIP_MEMBER(pc.kind), PcKind::slow, PcKind::busy,
                                         GOSSIP_TEXT("Centralized training has one worker with all the data."))));
    rows.custom("sites", readOwnConditions, writeOwnConditions).texts(GOSSIP_TEXT("Sites"));
}

}  // namespace gossip::scenario
