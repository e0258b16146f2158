// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/common/numbers.h"
#include "engine/core/platform/process.h"

#include <CLI/CLI.hpp>

#include <string>

namespace gossip::cli {

/// Adds a numeric option that is parsed independently of the locale and checked against \p range.
template <class Value>
void addNumberOption(CLI::App& command, const std::string& name, Value& target, const OptionRange& range,
                     const std::string& help, const char* typeName = "N")
{
    const auto setValue = [&target, name, range](const std::string& text) {
        const Result<double> number = readNumber(text, range);
        if (!number) {
            throw CLI::ValidationError(name, number.error().str());
        }
        target = Value(*number);
    };
    command.add_option_function<std::string>(name, setValue, help)->type_name(typeName);
}

/// Adds --threads, which also limits the threads that prepare the data.
inline void addThreadsOption(CLI::App& command, int& threads, const std::string& help)
{
    static constexpr OptionRange kThreadsRange{1, 1024};
    addNumberOption(command, "--threads", threads, kThreadsRange, help + " (default: one per CPU core)");
    command.get_option("--threads")->each([](const std::string& text) {
        const Result<double> number = readNumber(text, kThreadsRange);
        limitThreadBudget(number ? int(*number) : 0);
    });
}

}  // namespace gossip::cli
