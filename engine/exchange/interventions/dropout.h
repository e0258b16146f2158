// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <limits>

/// How real PCs get through a time in which their link drops every packet. Nobody is told. TCP holds the messages back
/// and tries again at growing intervals. After kSilenceS, the PCs give each other up, and dial until they get through.
namespace gossip {

/// The time for which nothing crosses a link, on the run's clock [s]. It is empty by default.
struct Silence {
    double sinceS = std::numeric_limits<double>::infinity();
    double untilS = 0.0;

    [[nodiscard]] bool exists() const { return sinceS < untilS; }
    /// Returns the time at which the two ends give each other up, unless the silence is over by then.
    [[nodiscard]] double givenUpS() const;
    /// Returns the time from the earlier beginning to the later end.
    [[nodiscard]] Silence joinedWith(const Silence& other) const;
    /// Returns the silence that a dropout from \p atS causes on a link that has this one. If the retry that would have
    /// ended this silence fails, the two are one long dropout.
    [[nodiscard]] Silence withDropout(double atS, double forS, double roundTripS) const;

    bool operator==(const Silence&) const = default;
};

/// Returns for how long nothing crosses a link that is down for \p dropoutS, because it takes a retry to find it up
/// [s].
double silenceAfterDropoutS(double dropoutS, double roundTripS);

}  // namespace gossip
