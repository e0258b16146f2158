// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/name_digits.h"

#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <regex>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {
namespace {

/// Takes out the run at \p place, or the last of fewer runs. Of a long one, it takes what a double holds exactly.
NumberInText cutAtRun(const DigitRuns& runs, std::size_t place)
{
    constexpr std::size_t kMaxExactDigits = 15;
    NumberInText cut{runs.texts.front()};
    for (std::size_t i = 0; i < runs.digits.size(); ++i) {
        const std::string& run = runs.digits[i];
        if (i == std::min(place, runs.digits.size() - 1)) {
            const std::size_t kept = run.size() - std::min(run.size(), kMaxExactDigits);
            cut.number = std::stoull(run.substr(kept));
            cut.text.append(run, 0, kept).append("/");
        } else {
            cut.text += run;
        }
        cut.text += runs.texts[i + 1];
    }
    return cut;
}

}  // namespace

DigitRuns cutAtDigits(std::string_view text)
{
    const std::string folded = foldCaseAndWidth(text);
    DigitRuns runs;
    auto rest = folded.begin();
    while (runs.digits.size() < kMaxNameFields) {
        const auto first = std::find_if(rest, folded.end(), isAsciiDigit);
        if (first == folded.end()) {
            break;
        }
        runs.texts.emplace_back(rest, first);
        rest = std::find_if_not(first, folded.end(), isAsciiDigit);
        runs.digits.emplace_back(first, rest);
    }
    runs.texts.emplace_back(rest, folded.end());
    return runs;
}

std::vector<std::string> numbersIn(std::string_view text)
{
    std::vector<std::string> numbers = cutAtDigits(text).digits;
    for (std::string& number : numbers) {
        number.erase(0, std::min(number.find_first_not_of('0'), number.size() - 1));
    }
    return numbers;
}

std::vector<NumberInText> cutAtCounter(std::span<const std::string> names)
{
    std::vector<DigitRuns> runs;
    std::size_t places = 1;
    for (const std::string& name : names) {
        places = std::max(places, runs.emplace_back(cutAtDigits(name)).digits.size());
    }
    std::vector<NumberInText> best;
    std::size_t fewestTexts = names.size();
    for (std::size_t place = 0; place < places; ++place) {
        std::vector<NumberInText> cuts;
        std::unordered_set<std::string> texts;
        for (const DigitRuns& each : runs) {
            texts.insert(cuts.emplace_back(cutAtRun(each, place)).text);
        }
        if (texts.size() <= fewestTexts) {
            fewestTexts = texts.size();
            best = std::move(cuts);
        }
    }
    return best;
}

std::string dateInFolders(std::string_view folders)
{
    static const std::string month = "(?:1[0-2]|0?[1-9])";
    static const std::string day = R"((?:3[01]|[12]\d|0?[1-9]))";
    static const std::regex expression(R"((?:^|/)(20[1-4]\d(?:年)?(?:[-_./]?)" + month + "(?:月)?(?:[-_./]?" + day +
                                       R"((?:日)?)?)?|[23]\d[-_.]?(?:0[1-9]|1[0-2])[-_.]?[0-3]\d|)" + day + "[-_.]" +
                                       day + R"([-_.]20[1-4]\d)(?=/|$))");
    std::cmatch date;
    const bool isFound =
        containsDigit(folders) && std::regex_search(folders.data(), folders.data() + folders.size(), date, expression);
    return isFound ? date.str(1) : std::string();
}

}  // namespace gossip::datasets
