// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/data_notes.h"

#include "engine/scenario/command_line.h"

namespace gossip::cli {
namespace {

constexpr std::size_t kMaxShownChoices = 4;

DataNote noteOfQuestion(const datasets::Question& question)
{
    DataNote note{.isSerious = !question.isSafe, .text = question.text.str()};
    if (!question.isSafe) {
        note.text += " " + question.detail.str();
    }
    if (question.isSafe && !question.assumption.text.empty()) {
        note.text += " " + question.assumption.str();
    } else {
        note.text += " Assumed: " + question.choices.front().label.str() + ".";
    }
    const bool hasTooManyChoices = question.choices.size() > kMaxShownChoices;
    for (const auto& [label, settings] : question.choices) {
        const bool isLastLine = note.answers.size() == kMaxShownChoices - 1;
        if (isLastLine && hasTooManyChoices) {
            const std::string key = settings.front().substr(0, settings.front().find('='));
            note.answers.push_back("For another answer: --set " + key + "=VALUE");
            break;
        }
        note.answers.push_back("To answer \"" + label.str() + "\": " + formatSetOptions(settings));
    }
    return note;
}

DataNote noteOfWarning(const datasets::DataWarning& warning)
{
    DataNote note{.isSerious = warning.serious, .text = warning.text.str()};
    if (warning.remedy) {
        note.answers.push_back(warning.remedy->label.str() + ": " + formatSetOptions(warning.remedy->settings));
    }
    return note;
}

}  // namespace

std::vector<DataNote> dataNotes(const datasets::ImportReport& report, bool seriousOnly)
{
    std::vector<DataNote> notes;
    std::vector<DataNote> safe;
    for (const datasets::Question& question : report.questions) {
        if (question.isSafe) {
            safe.push_back(noteOfQuestion(question));
        } else {
            notes.push_back(noteOfQuestion(question));
        }
    }
    const std::size_t shown = notes.size() + datasets::kMaxShownWarnings;
    for (const datasets::DataWarning& warning : report.warnings) {
        if (warning.serious || !seriousOnly) {
            notes.push_back(noteOfWarning(warning));
        }
    }
    if (notes.size() > shown) {
        const std::string rest = std::to_string(notes.size() - shown);
        notes.resize(shown);
        notes.push_back({false, "Further warnings: " + rest + "; gossiplab-cli data --json lists them all"});
    }
    notes.insert(notes.end(), safe.begin(), safe.end());
    return notes;
}

}  // namespace gossip::cli
