// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <span>
#include <string>

/// The values of a link. A new one takes a member of LinkValues and a row of linkFields(), and the key table gives it a
/// label. All functions are thread-safe.
namespace gossip {

template <class Value>
struct LinkValues {
    Value latencyMs = {};
    /// The scale j of the extra delay |N(0, j²)|, which has mean 0.80 j and standard deviation 0.60 j.
    Value jitterMs = {};
    Value bandwidthMbps = {};  ///< Of a site's downlink and uplink, in 10^6 bit/s; 0 is unlimited.
    Value uploadMbps = {};     ///< Of the uplink, if that differs; 0 is as bandwidthMbps.
    /// Probability that a packet is lost, in one direction. TCP sends it again, so it delays messages and drops none,
    /// unless it is 1.
    Value packetLoss = {};
    Value loss = {};      ///< Probability that a whole message is dropped.
    Value dropouts = {};  ///< The share of the time for which the link is down.

    /// Returns true if these values let no message through.
    [[nodiscard]] bool losesEverything() const { return packetLoss >= 1.0 || loss >= 1.0; }
    bool operator==(const LinkValues&) const = default;
};

using Link = LinkValues<double>;
/// Values that replace those of a link. What is unset stays.
using LinkChange = LinkValues<std::optional<double>>;

/// The largest share of the time for which a link or a PC can fail at random.
inline constexpr double kMaxFaultShare = 0.9;

/// What a value measures, which gives its range and says which of two is worse.
enum class LinkUnit { milliseconds, megabitsPerSecond, probability, shareOfTime };
/// Where a value can be set, besides for all sites: for a site in `sites`, for a single link in a fault, or both.
enum class LinkScope { site, singleLink, both };

/// Describes one member of LinkValues.
struct LinkField {
    const char* key;  ///< Its name in `network`, `sites` and faults.
    double Link::*value;
    std::optional<double> LinkChange::*change;
    LinkUnit unit;
    LinkScope scope;
    const char* words;  ///< Names a value, which is %1. Marked with GOSSIP_TEXT.

    [[nodiscard]] std::string keyOfAllSites() const { return std::string("network.") + key; }
    [[nodiscard]] bool isOfSites() const { return scope != LinkScope::singleLink; }
};

std::span<const LinkField> linkFields();

/// Gives \p link the values that \p change sets.
void changeLink(Link& link, const LinkChange& change);
void changeLink(LinkChange& link, const LinkChange& change);
/// Gives \p link each value of \p other that is worse.
void takeWorse(Link& link, const Link& other);

/// Returns true if the links agree in latency, bandwidth and packet loss.
bool hasSameSpeed(const Link& a, const Link& b);
/// Returns the bandwidth of the uplink of a site with this \p link [10^6 bit/s], or 0 if it is unlimited.
double uplinkMbps(const Link& link);
/// Returns what a message meets on its way from a site with the link \p from to one with the link \p to.
Link pathBetween(const Link& from, const Link& to);

}  // namespace gossip
