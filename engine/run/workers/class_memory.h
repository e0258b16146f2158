// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/learning/nn/net.h"

#include <array>
#include <span>
#include <vector>

namespace gossip {

/// Undoes what a worker has unlearned between the failure of a site and noticing it (see Presence).
///
/// It keeps recent copies of the network's last layer. When a class becomes rare, the next steps pull its output
/// weights back to the copy from before the failure. The pull is part of the gradient, so it works with every protocol.
/// Threading: one thread at a time.
class ClassMemory {
public:
    /// \param noticeS  The time from a failure until the ratios show it.
    ClassMemory(const nn::Net& net, double noticeS);

    /// Call this before each step.
    /// \param ratios  As in StepInput.
    void note(std::span<const float> model, std::span<const float> ratios, double nowS);
    /// Adds the pull to the \p gradient at \p x.
    /// \param rate  The distance that the optimizer moves in total for a gradient of 1.
    void addPull(std::span<float> gradient, std::span<const float> x, float rate) const;

    void serialize(Archive& archive);

private:
    /// The last layer at one time.
    struct Copy {
        double timeS = 0.0;
        FlatArray values;
    };
    static constexpr std::size_t kCopiesPerNotice = 3;

    /// Calls \p visit with the index in the last layer of each weight of the class \p label, and of its bias.
    template <class Visit>
    void forEachWeightOf(std::size_t label, const Visit& visit) const;

    double m_noticeS;
    std::vector<std::size_t> m_rowLengths;  ///< Of the tensors of the last layer, which have one row per class.
    std::size_t m_size = 0;                 ///< Of the last layer, which ends the parameter array.
    std::array<Copy, kCopiesPerNotice + 2> m_copies;  ///< The newest first. All are empty until the first step.
    FlatArray m_target;
    FlatArray m_ratios;  ///< By class, like the next.
    FlatArray m_pulls;   ///< The share of the way to the target that a step goes.
};

}  // namespace gossip
