// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/common/warning_answers.h"

#include <gossip/scenario/command_line.h>

#include <utility>

namespace gossip::datasets {

DataWarning withAnswers(DataWarning warning, std::vector<WarningAnswer> answers)
{
    for (const WarningAnswer& answer : answers) {
        warning.text.arguments.emplace_back(formatSetOptions(answer.settings));
    }
    warning.answers = std::move(answers);
    return warning;
}

WarningAnswer answerThatUses(const std::string& key, const std::string& name)
{
    return {{GOSSIP_TEXT("Use %1"), {name}}, {key + "=" + name}};
}

WarningAnswer answerThatUsesFolders()
{
    return {{GOSSIP_TEXT("Use the folders"), {}}, {"dataset.import.kind=folders"}};
}

}  // namespace gossip::datasets
