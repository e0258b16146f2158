// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/prompt.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"

#include <iostream>

namespace gossip::cli {

std::optional<std::size_t> askOnTerminal(const std::string& question, const std::vector<std::string>& choices)
{
    if (!canAskUser()) {
        return std::nullopt;
    }
    printDiagnostic(question, kExitDone);
    for (std::size_t i = 0; i < choices.size(); ++i) {
        printDiagnostic("  " + std::to_string(i + 1) + "  " + choices[i], kExitDone);
    }
    while (true) {
        std::cerr << "Number: " << std::flush;
        const std::optional<std::string> answer = readAnswer();
        if (!answer) {
            return std::nullopt;
        }
        for (std::size_t i = 0; i < choices.size(); ++i) {
            if (answer == std::to_string(i + 1)) {
                return i;
            }
        }
    }
}

}  // namespace gossip::cli
