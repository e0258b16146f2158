// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/data_notes.h"

#include <gossip/scenario/command_line.h>

namespace gossip::cli {
namespace {

DataNote noteOfQuestion(const datasets::Question& question)
{
    const std::string assumed = " Assumed: " + question.choices.front().label.str() + ".";
    DataNote note{!question.isSafe,
                  question.text.str() + (question.isSafe ? "" : " " + question.detail.str()) + assumed};
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        if (!question.isSafe || i == 1) {  // One alternative is enough to show how a safe answer is changed.
            const auto& [label, settings] = question.choices[i];
            note.answers.push_back("To answer \"" + label.str() + "\": " + formatSetOptions(settings));
        }
    }
    return note;
}

}  // namespace

std::vector<DataNote> dataNotes(const datasets::ImportReport& report, bool seriousOnly)
{
    std::vector<DataNote> notes;
    std::vector<DataNote> safe;
    for (const datasets::Question& question : report.questions) {
        (question.isSafe ? safe : notes).push_back(noteOfQuestion(question));
    }
    for (const datasets::DataWarning& warning : report.warnings) {
        if (warning.serious || !seriousOnly) {
            notes.push_back({warning.serious, warning.text.str()});
        }
    }
    if (notes.size() > datasets::kMaxShownWarnings) {
        const std::string rest = std::to_string(notes.size() - datasets::kMaxShownWarnings);
        notes.resize(datasets::kMaxShownWarnings);
        notes.push_back({false, "Further warnings: " + rest + "; gossiplab-cli data --json lists them all"});
    }
    notes.insert(notes.end(), safe.begin(), safe.end());
    return notes;
}

}  // namespace gossip::cli
