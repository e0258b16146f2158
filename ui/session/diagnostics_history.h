// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// Stores the diagnostics of a run's records so that past moments can be viewed. When there are more than kMaxEntries,
/// every second entry is dropped, as in RunRecording. The class has no GUI dependencies.
class DiagnosticsHistory {
public:
    static constexpr std::size_t kMaxEntries = 100;  ///< About 20 MB with 64 workers and full paths.

    void reset();
    void add(const gossip::Record& record);

    /// Returns the latest diagnostics at or before \p timeS (nullopt means now), or null if there are none.
    [[nodiscard]] std::shared_ptr<const gossip::Diagnostics> at(std::optional<double> timeS) const;
    /// Like at(), but considers only diagnostics from evaluations, which include the pairwise matrices and paths.
    [[nodiscard]] std::shared_ptr<const gossip::Diagnostics> evaluatedAt(std::optional<double> timeS) const;
    /// Returns the diagnostics of the latest evaluation. Their trajectory includes all earlier ones.
    [[nodiscard]] const std::shared_ptr<const gossip::Diagnostics>& newestEvaluated() const
    {
        return m_newestEvaluated;
    }

private:
    std::vector<std::shared_ptr<const gossip::Diagnostics>> m_entries;
    std::shared_ptr<const gossip::Diagnostics> m_newest;
    std::shared_ptr<const gossip::Diagnostics> m_newestEvaluated;
    std::size_t m_stride = 1;
    std::size_t m_evaluationCount = 0;
};

}  // namespace gossip::ui
