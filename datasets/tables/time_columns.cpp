// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/time_columns.h"

#include "datasets/tables/table_columns.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr double kSecondsInDay = 86400.0;

/// A cell taken apart, before the order of year, month and day is known.
struct TimeFields {
    std::vector<int> date;        ///< Empty, or three numbers as written.
    std::optional<double> clock;  ///< Seconds since midnight.
};

/// A run of digits, and the text between it and the next.
struct DigitRun {
    std::string_view digits;
    std::string_view after;

    [[nodiscard]] int value(std::size_t from = 0, std::size_t count = 9) const
    {
        int number = 0;
        for (const char digit : digits.substr(from, count)) {
            number = 10 * number + (digit - '0');
        }
        return number;
    }
    [[nodiscard]] bool continuesClock() const { return after == ":" || after == "時" || after == "分"; }
};

/// Replaces the English name of a month by its number, and drops a weekday before the date.
std::string withNumericMonth(std::string text)
{
    static constexpr auto kMonths = std::to_array<std::string_view>(
        {"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"});
    for (std::size_t month = 0; month < kMonths.size(); ++month) {
        if (const std::size_t at = text.find(kMonths[month]); at != std::string::npos) {
            const std::size_t end = std::min(text.find_first_not_of("abcdefghijklmnopqrstuvwxyz", at), text.size());
            text.replace(at, end - at, " " + std::to_string(month + 1) + " ");
            return text.substr(text.find_first_of("0123456789"));
        }
    }
    return text;
}

std::vector<DigitRun> digitRunsOf(std::string_view text)
{
    constexpr std::string_view kDigits = "0123456789";
    std::vector<DigitRun> runs;
    for (std::size_t at = text.find_first_of(kDigits); at < text.size();) {
        const std::size_t end = std::min(text.find_first_not_of(kDigits, at), text.size());
        const std::size_t next = std::min(text.find_first_of(kDigits, end), text.size());
        runs.push_back({text.substr(at, end - at), text.substr(end, next - end)});
        at = next;
    }
    return runs;
}

/// Reads a time of day such as 143000.
std::optional<double> parseCompactClock(const DigitRun& run)
{
    if (run.digits.size() != 6 || run.value(0, 2) > 23 || run.value(2, 2) > 59 || run.value(4, 2) > 59) {
        return std::nullopt;
    }
    return 3600.0 * run.value(0, 2) + 60.0 * run.value(2, 2) + run.value(4, 2);
}

/// Reads hours, minutes and optional seconds with a fraction. A time zone after them is ignored.
std::optional<double> parseClock(std::span<const DigitRun> runs, std::string_view text)
{
    if (runs.size() == 1) {
        return parseCompactClock(runs[0]);
    }
    if (runs.size() < 2 || !runs[0].continuesClock() || runs[1].value() > 59 ||
        (runs[0].after == ":" && runs[1].digits.size() != 2)) {
        return std::nullopt;
    }
    const auto has = [text](std::string_view word) { return text.find(word) != std::string_view::npos; };
    const int hour = has("pm") || has("午後")   ? runs[0].value() % 12 + 12
                     : has("am") || has("午前") ? runs[0].value() % 12
                                                : runs[0].value();
    double seconds = 3600.0 * hour + 60.0 * runs[1].value();
    const bool hasSeconds = runs.size() > 2 && runs[1].continuesClock();
    seconds += hasSeconds ? runs[2].value() : 0;
    if (const std::size_t last = hasSeconds ? 2 : 1;
        runs.size() > last + 1 && (runs[last].after == "." || runs[last].after == "," || runs[last].after == ":")) {
        double scale = 1.0;
        for (const char digit : runs[last + 1].digits) {
            seconds += (digit - '0') * (scale /= 10.0);
        }
    }
    return seconds;
}

std::optional<TimeFields> parseTimeFields(std::string_view cell)
{
    constexpr std::size_t kMaxLength = 64;
    const std::string text = withNumericMonth(toLowerAscii(cell.substr(0, kMaxLength)));
    const std::vector<DigitRun> all = digitRunsOf(text);
    if (all.size() < 2 || (all[0].digits.data() != text.data() && !text.starts_with("午"))) {
        return std::nullopt;
    }
    TimeFields fields;
    std::span<const DigitRun> runs = all;
    if (runs[0].digits.size() == 8) {
        fields.date = {runs[0].value(0, 4), runs[0].value(4, 2), runs[0].value(6, 2)};
        runs = runs.subspan(1);
    } else if (runs.size() >= 3 && runs[1].digits.size() <= 2 && !runs[0].continuesClock() &&
               !runs[1].continuesClock()) {
        fields.date = {runs[0].value(), runs[1].value(), runs[2].value()};
        runs = runs.subspan(3);
    }
    fields.clock = parseClock(runs, text);
    return fields.clock || runs.empty() ? std::optional(fields) : std::nullopt;
}

/// The positions of year, month and day among the numbers of a date.
using DateOrder = std::array<std::size_t, 3>;

std::optional<double> secondsOf(const TimeFields& fields, const DateOrder& order)
{
    if (fields.date.empty()) {
        return fields.clock;
    }
    const int written = fields.date[order[0]];
    const int year = written < 100 ? written + 2000 : written;
    const int month = fields.date[order[1]];
    const int day = fields.date[order[2]];
    if (year < 1900 || year > 2200 || month < 1 || month > 12 || day < 1 || day > 31) {
        return std::nullopt;
    }
    const std::chrono::sys_days date = std::chrono::year(year) / month / day;
    return kSecondsInDay * double(date.time_since_epoch().count()) + fields.clock.value_or(0.0);
}

/// Applies \p read to the cells. Returns nothing if more than a tenth of the filled ones cannot be read.
template <class Read>
std::vector<double> readTimes(const CsvTable& table, std::size_t column, const Read& read)
{
    constexpr std::size_t kHopeless = 50;  // Most columns hold no times, and need not be read to the end.
    std::vector<double> times;
    std::size_t good = 0;
    std::size_t bad = 0;
    for (std::size_t row = 0; row < table.rowCount() && bad < good + kHopeless; ++row) {
        const std::string_view cell = table.cell(row, column);
        if (const std::optional<double> time = read(cell)) {
            times.resize(row + 1, times.empty() ? *time : times.back());
            times.back() = *time;
            ++good;
        } else if (!cell.empty()) {
            ++bad;
        }
    }
    if (good == 0 || bad * 9 > good) {
        return {};
    }
    times.resize(table.rowCount(), times.back());
    return times;
}

/// Counts the steps from each number to the next: those in the rarer direction, and those in the more frequent one.
std::pair<std::size_t, std::size_t> countStepsByDirection(const std::vector<double>& numbers)
{
    std::size_t rises = 0;
    std::size_t falls = 0;
    for (std::size_t i = 1; i < numbers.size(); ++i) {
        rises += numbers[i] > numbers[i - 1] ? 1 : 0;
        falls += numbers[i] < numbers[i - 1] ? 1 : 0;
    }
    return std::minmax(rises, falls);
}

/// Returns true if the numbers rise or fall nearly throughout; a few restarts are allowed. A time that restarts often,
/// such as that since a tool was changed, is a measurement.
bool runsInOneDirection(const std::vector<double>& numbers)
{
    constexpr std::size_t kStepsPerRestart = 20;
    constexpr std::size_t kMaxRestarts = 4;
    const auto [backward, forward] = countStepsByDirection(numbers);
    return backward <= kMaxRestarts && forward >= kStepsPerRestart * std::max<std::size_t>(1, backward);
}

std::optional<TimeColumn> readNumericTimes(const CsvTable& table, std::size_t column, bool isChosen)
{
    constexpr double kMinSerialDate = 30000.0;  // A spreadsheet's day number in 1982.
    constexpr double kMinUnixTime = 1e9;
    const std::string& name = table.columns[column];
    const bool isDate = keywordScore(name, ColumnKeyword::date) > 0;
    if (!isChosen && !isDate && keywordScore(name, ColumnKeyword::time) == 0) {
        return std::nullopt;
    }
    std::vector<double> clocks = readTimes(table, column, [](std::string_view cell) {
        const std::vector<DigitRun> runs = digitRunsOf(cell);
        return runs.size() == 1 && runs[0].digits == cell ? parseCompactClock(runs[0]) : std::nullopt;
    });
    if (!clocks.empty()) {
        return TimeColumn{column, false, true, std::move(clocks)};
    }
    std::vector<double> times =
        readTimes(table, column, [&](std::string_view cell) { return parseCellNumber(cell, table.decimal); });
    if (times.empty() || !(isChosen || runsInOneDirection(times) ||
                           std::ranges::min(times) >= (isDate ? kMinSerialDate : kMinUnixTime))) {
        return std::nullopt;
    }
    return TimeColumn{column, true, false, std::move(times)};
}

}  // namespace

std::optional<TimeColumn> readTimeColumn(const CsvTable& table, std::size_t column, bool isChosen)
{
    const auto period = [](const TimeColumn& each) {
        return std::ranges::max(each.times) - std::ranges::min(each.times);
    };
    std::optional<TimeColumn> best;
    for (const DateOrder& order : {DateOrder{0, 1, 2}, DateOrder{2, 1, 0}, DateOrder{2, 0, 1}}) {
        TimeColumn read{column, false, false, {}};
        read.times = readTimes(table, column, [&](std::string_view cell) -> std::optional<double> {
            const std::optional<TimeFields> fields = parseTimeFields(cell);
            // Without a clock, short numbers such as 1.2.3 are more likely a version or a code than a date.
            if (!fields || (!fields->clock && cell.size() < 8 && cell.find('/') == std::string_view::npos)) {
                return std::nullopt;
            }
            read.hasDate = read.hasDate || !fields->date.empty();
            read.hasClock = read.hasClock || fields->clock;
            return secondsOf(*fields, order);
        });
        if (!read.times.empty() && (!best || period(read) < period(*best))) {
            best = std::move(read);
        }
    }
    return best ? best : readNumericTimes(table, column, isChosen);
}

bool looksLikeDuration(const CsvTable& table, const TimeColumn& time)
{
    constexpr std::size_t kMinTurns = 5;
    const std::string& name = table.columns[time.column];
    const auto namesDate = [](const std::string& each) { return keywordScore(each, ColumnKeyword::date) > 0; };
    if (time.hasDate || namesDate(name) ||
        (keywordScore(name, ColumnKeyword::time) == 2 && std::ranges::any_of(table.columns, namesDate))) {
        return false;
    }
    const auto [backward, forward] = countStepsByDirection(time.times);
    // A clock also falls, but only once a day.
    return backward >= kMinTurns && backward * 3 > forward * 2;
}

}  // namespace gossip::datasets
