// SPDX-License-Identifier: GPL-3.0-or-later
// The three programs end like this, and translations keep the order of the numbers:
//
//   Windows   Packets: Sent = 157, Received = 156, Lost = 1 (0% loss),
//             Minimum = 21ms, Maximum = 35ms, Average = 24ms
//   Linux     157 packets transmitted, 156 received, +1 errors, 0.636943% packet loss, time 156221ms
//             rtt min/avg/max/mdev = 21.005/24.113/35.410/1.902 ms
//   macOS     157 packets transmitted, 156 packets received, 0.6% packet loss
//             round-trip min/avg/max/stddev = 21.005/24.113/35.410/1.902 ms
#include "engine/scenario/ping_output.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <ranges>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// A run of digits in the text, with the points and commas between them.
struct PingNumber {
    double value = 0.0;              ///< NaN if it is no number, such as an address.
    char before = ' ';               ///< The byte right before it.
    char after = ' ';                ///< The first byte after it that is no space.
    bool followsEqualsSign = false;  ///< Spaces may lie between them.
    std::size_t end = 0;             ///< The offset of the byte after it.
};

bool isDigitAt(std::string_view text, std::size_t index)
{
    return index < text.size() && text[index] >= '0' && text[index] <= '9';
}

double valueOfDigits(std::string digits)
{
    std::ranges::replace(digits, ',', '.');  // Some languages have a decimal comma.
    double value = 0.0;
    const auto [end, problem] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return problem == std::errc() && end == digits.data() + digits.size() ? value : NAN;
}

std::vector<PingNumber> numbersIn(std::string_view text)
{
    std::vector<PingNumber> numbers;
    for (std::size_t first = 0; first < text.size(); ++first) {
        std::size_t end = first;
        const auto isSeparatorAt = [&](std::size_t i) {
            return isDigitAt(text, i + 1) && (text[i] == '.' || text[i] == ',');
        };
        while (isDigitAt(text, end) || (end > first && isSeparatorAt(end))) {
            ++end;
        }
        if (end > first) {
            const std::size_t next = text.find_first_not_of(' ', end);
            numbers.push_back(
                {.value = valueOfDigits(std::string(text.substr(first, end - first))),
                 .before = first > 0 ? text[first - 1] : ' ',
                 .after = next == std::string_view::npos ? ' ' : text[next],
                 .followsEqualsSign = text.substr(0, first).ends_with('=') || text.substr(0, first).ends_with("= "),
                 .end = end});
            first = end;
        }
    }
    return numbers;
}

/// Returns the average if \p three numbers are the times of one of the programs.
std::optional<double> averageOf(std::span<const PingNumber, 3> three)
{
    const auto isBetween = [](const PingNumber& average, const PingNumber& minimum, const PingNumber& maximum) {
        return minimum.value <= average.value && average.value <= maximum.value;
    };
    // The unit begins with a letter of any alphabet. In UTF-8, those beyond ASCII have the highest bit.
    const auto hasUnit = [](const PingNumber& number) { return number.after == 'm' || (number.after & 0x80) != 0; };
    const bool hasSlashes = three[0].before != '/' && three[0].after == '/' && three[1].after == '/';
    const bool isNoDate = three[2].after == '/' || three[2].after == 'm';
    if (hasSlashes && isNoDate && isBetween(three[1], three[0], three[2])) {
        return three[1].value;
    }
    const bool hasSameUnits = hasUnit(three[0]) && three[1].after == three[0].after && three[2].after == three[0].after;
    // A line of tracert has three times too, but they have no names.
    if (hasSameUnits && std::ranges::all_of(three, &PingNumber::followsEqualsSign) &&
        isBetween(three[2], three[0], three[1])) {
        return three[2].value;
    }
    return std::nullopt;
}

/// Returns the counts if \p sent and \p received are whole, and agree with the rounded \p percent that were lost.
std::optional<PingSummary::Counts> countsOf(double sent, double received, double percent)
{
    constexpr double kMaxPings = 1e9;
    const bool areWhole = sent == std::floor(sent) && received == std::floor(received);
    const bool areValidTestCounts = areWhole && sent >= 1.0 && sent <= kMaxPings && received <= sent;
    if (!areValidTestCounts || !(std::abs(100.0 * (sent - received) / sent - percent) <= 1.0)) {
        return std::nullopt;
    }
    return PingSummary::Counts{.sent = int(sent), .lost = int(sent - received)};
}

/// Returns the counts that stand before a percentage, which is the last of \p numbers.
std::optional<PingSummary::Counts> countsBefore(std::span<const PingNumber> numbers)
{
    constexpr std::size_t kMaxNumbersInLine = 8;
    std::vector<double> backward;
    for (auto number = numbers.rbegin(); number != numbers.rend() && backward.size() < kMaxNumbersInLine; ++number) {
        if (number->before != '+') {  // That marks the errors and duplicates.
            backward.push_back(number->value);
        }
    }
    const bool listsLostPings = backward.size() > 3 && backward[3] == backward[2] + backward[1];
    if (listsLostPings) {
        if (const auto counts = countsOf(backward[3], backward[2], backward[0])) {
            return counts;
        }
    }
    return backward.size() > 2 ? countsOf(backward[2], backward[1], backward[0]) : std::nullopt;
}

/// Returns the average time that the first line of statistics among \p numbers gives.
std::optional<double> averageIn(std::span<const PingNumber> numbers)
{
    for (std::size_t i = 0; i + 3 <= numbers.size(); ++i) {
        if (const std::optional<double> average = averageOf(numbers.subspan(i).first<3>())) {
            return average;
        }
    }
    return std::nullopt;
}

/// What the lines of the single pings say. Linux and macOS number the answers, and Windows prints a line for each ping.
struct PingTrace {
    double answers = 0.0;
    std::vector<double> gaps;  ///< The lengths of the runs of unanswered pings.
    std::optional<double> lastNumber;
    double linesSinceAnswer = 0.0;

    void addAnswer(std::optional<double> number)
    {
        const double gap = number && lastNumber ? *number - *lastNumber - 1.0 : linesSinceAnswer;
        if (gap < 0.0) {
            return;  // It is a duplicate, or has been overtaken.
        }
        if (gap > 0.0 && answers > 0.0) {
            gaps.push_back(gap);
        }
        ++answers;
        lastNumber = number;
        linesSinceAnswer = 0.0;
    }
    [[nodiscard]] double lostInGapsFrom(double shortest) const
    {
        double lost = 0.0;
        for (const double gap : gaps) {
            lost += gap >= shortest ? gap : 0.0;
        }
        return lost;
    }
};

/// Counts the lines such as "Reply from 192.0.2.1: Destination host unreachable.", which Windows takes for answers.
/// They have no number but an address, and go on after the colon that follows it.
int countErrorsFromRouters(std::string_view text)
{
    int count = 0;
    for (const auto piece : std::views::split(text, '\n')) {
        const std::string_view line(piece);
        const std::vector<PingNumber> numbers = numbersIn(line);
        if (numbers.size() == 1 && std::isnan(numbers.front().value)) {
            const std::size_t colon = line.find(':', numbers.front().end);
            count += int(colon != std::string_view::npos &&
                         line.find_first_not_of(" \r", colon + 1) != std::string_view::npos);
        }
    }
    return count;
}

/// Returns the trace of the last output in \p text that has its statistics.
PingTrace traceOf(std::string_view text)
{
    constexpr std::string_view kNumberKey = "seq=";
    const auto isTime = [](const PingNumber& number) {
        return (number.before == '=' || number.before == '<') && (number.after == 'm' || (number.after & 0x80) != 0);
    };
    PingTrace complete;
    PingTrace trace;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(text.size(), line.size() + 1));
        const std::size_t numberAt = line.find(kNumberKey);
        const bool isNumbered = numberAt != std::string_view::npos && isDigitAt(line, numberAt + kNumberKey.size());
        const std::vector<PingNumber> numbers = numbersIn(isNumbered ? line.substr(numberAt) : line);
        if (std::ranges::any_of(std::span(numbers).subspan(isNumbered ? 1 : 0), isTime)) {
            trace.addAnswer(isNumbered ? std::optional(numbers.front().value) : std::nullopt);
        } else if (averageIn(numbers)) {
            complete = std::exchange(trace, {});
        } else if (line.find_first_not_of(" \t\r") != std::string_view::npos) {
            ++trace.linesSinceAnswer;
        }
    }
    return complete;
}

/// A run of unanswered pings is a dropout if the loss of the shorter runs would hardly ever make one that long.
/// \param intervalS  The time from ping to ping.
std::optional<PingSummary::Dropouts> dropoutsOf(PingTrace trace, const PingSummary::Counts& counts, double intervalS)
{
    constexpr double kRareChance = 0.1;
    constexpr int kLongestChanceRun = 100;
    constexpr double kWindowsTimeoutS = 5.0;  // Windows waits for an answer before it sends the next ping.
    const double lostAtTheEnds = counts.lost - trace.lostInGapsFrom(1.0);
    if (lostAtTheEnds < 0.0) {
        return std::nullopt;  // The lines are not those that the statistics count.
    }
    if (lostAtTheEnds > 0.0 && trace.answers == counts.sent - counts.lost) {
        trace.gaps.push_back(lostAtTheEnds);
    }
    const double lost = trace.lostInGapsFrom(1.0);
    const double pings = trace.answers + lost;
    for (int shortest = 2; shortest <= kLongestChanceRun; ++shortest) {
        const double inDropouts = trace.lostInGapsFrom(shortest);
        if (inDropouts == 0.0) {
            break;
        }
        const double otherLoss = (lost - inDropouts) / (pings - inDropouts);
        if (pings * std::pow(otherLoss, shortest) < kRareChance) {
            const double lostPingS = trace.lastNumber ? intervalS : kWindowsTimeoutS;
            const double seconds = inDropouts * lostPingS;
            const auto count = std::ranges::count_if(trace.gaps, [shortest](double gap) { return gap >= shortest; });
            return PingSummary::Dropouts{.count = int(count),
                                         .seconds = seconds,
                                         .share = seconds / (lost * lostPingS + trace.answers * intervalS),
                                         .otherLoss = otherLoss};
        }
    }
    return std::nullopt;
}

/// Returns the counts if the number with the index \p last is the percentage that ends them.
std::optional<PingSummary::Counts> countsEndingAt(std::span<const PingNumber> numbers, std::size_t last)
{
    const bool isPercentage = numbers[last].after == '%' || numbers[last].before == '%';
    return isPercentage ? countsBefore(numbers.first(last + 1)) : std::nullopt;
}

/// Cuts \p text after the statistics of each output. What follows the last one stays with it.
std::vector<std::string_view> splitIntoOutputs(std::string_view text)
{
    constexpr std::size_t kMaxNumbersAfterCounts = 4;  // Linux has the total time before the three times.
    const std::vector<PingNumber> all = numbersIn(text);
    std::vector<std::string_view> outputs;
    std::size_t start = 0;
    std::size_t end = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (!countsEndingAt(all, i)) {
            continue;
        }
        if (end > start && end < all[i].end) {
            outputs.push_back(text.substr(start, end - start));
            start = end;
        }
        // The percent sign and the unit must stay with their numbers.
        end = all[i].end + 2;
        for (std::size_t last = i + 3; last < std::min(all.size(), i + 1 + kMaxNumbersAfterCounts); ++last) {
            if (averageOf(std::span(all).subspan(last - 2).first<3>())) {
                end = all[last].end + 2;
                break;
            }
        }
    }
    outputs.push_back(text.substr(start));
    return outputs;
}

Result<PingSummary> readOneOutput(std::string_view text)
{
    const std::vector<PingNumber> all = numbersIn(text);
    std::span<const PingNumber> afterCounts = all;
    PingSummary summary;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (const auto counts = countsEndingAt(all, i)) {
            summary.counts = counts;
            afterCounts = std::span(all).subspan(i + 1);
        }
    }
    if (summary.counts) {
        summary.counts->lost = std::min(summary.counts->sent, summary.counts->lost + countErrorsFromRouters(text));
    }
    if (summary.counts && summary.counts->lost == summary.counts->sent) {
        return error(GOSSIP_TEXT("None of the %1 pings was answered. Check the address, and that the firewall lets "
                                 "ping through."),
                     {std::to_string(summary.counts->sent)});
    }
    if (const std::optional<double> average = averageIn(afterCounts)) {
        summary.roundTripMs = *average;
        if (summary.counts) {
            const PingTrace trace = traceOf(text);
            // Only Linux says how long it took, and so whether it has pinged more often than once a second.
            const PingNumber& totalMs = afterCounts.front();
            const bool hasTotal = trace.lastNumber && totalMs.after == 'm' && totalMs.value > 0.0;
            const double intervalS = hasTotal ? totalMs.value / 1000.0 / std::max(1, summary.counts->sent - 1) : 1.0;
            summary.dropouts = dropoutsOf(trace, *summary.counts, intervalS);
        }
        return summary;
    }
    return error(GOSSIP_TEXT("This is not the end of ping’s output. Copy its last lines, with the packets sent and "
                             "received and the minimum, average and maximum time."));
}

}  // namespace

Result<PingSummary> readPingOutput(std::string_view text)
{
    const auto outputs = splitIntoOutputs(text) | std::views::transform(readOneOutput) | std::ranges::to<std::vector>();
    const auto slowness = [](const Result<PingSummary>& output) { return output ? output->roundTripMs : -1.0; };
    return std::ranges::max(outputs | std::views::reverse, {}, slowness);  // Of equally slow ones, the last counts.
}

}  // namespace gossip
