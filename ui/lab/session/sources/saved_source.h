// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/run_files.h"
#include "ui/lab/session/sources/run_source.h"

namespace gossip::ui {

/// Returns what stands in for the summary of a folder that has none.
Summary interruptedSummary();

/// An earlier run that is read from its folder. It has no engine, and all its updates come from replayHistory().
class SavedSource : public RunSource {
public:
    explicit SavedSource(const QString& folder);

    Result<void> load(const std::stop_token& stop, const ProgressCallback& progress) override;
    void begin() override {}
    bool drain() override { return true; }
    void replayHistory(const std::function<void()>& deliver) override;
    void finish() override;
    void submit(const RunAction&) override {}
    void requestStop() override {}
    void leave() override {}

    /// Returns what load() has found damaged in the files.
    [[nodiscard]] const std::vector<LocalizedText>& readWarnings() const { return m_readWarnings; }

private:
    RunFiles m_files;  ///< replayHistory() consumes them.
    Summary m_summary;
    std::vector<LocalizedText> m_readWarnings;
};

}  // namespace gossip::ui
