// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/class_names.h"

#include "engine/core/text/string_utils.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <utility>
#include <vector>

namespace gossip {

namespace {

// Each vocabulary is a list of folded words, with a space before and after each.
constexpr std::string_view kGoodWords =
    " good ok okay normal pass passed healthy intact acceptable accept accepted "
    "conform conforming flawless gut 良 良品 良好 正常 正常品 合格 合格品 適合 適合品 ";
/// These mean "good" only as a whole name, unlike in "fine crack".
constexpr std::string_view kGoodNames = " fine perfect clean 良 合 ok品 ○ io ";
/// These are what a column of defect types says about a good piece.
constexpr std::string_view kAbsenceNames = " none なし 無し 無 ";
constexpr std::string_view kRejectWords =
    " ng nok nogo bad def defect defects defective fail failed failure fault faults faulty error reject rejected "
    "anomaly anomalies anomalous abnormal damage damaged 否 × 不良 不良品 異常 欠陥 不具合 ";
/// Kinds of defects. A data set may consist of these alone, so they matter only when negated or beside a good word.
constexpr std::string_view kFlawWords = " crack cracks cracked scratch scratches dent dents stain flaw flaws broken "
                                        "wear finding 問題 キズ きず 傷 汚れ 割れ 欠け 打痕 ";
constexpr std::string_view kNegationsBefore = " no not non un nicht without 不 非 無 ";
constexpr std::string_view kNegationsAfter = " free なし 無し ナシ 無 でない ではない 以外 ";

bool isInVocabulary(std::string_view vocabulary, std::string_view word)
{
    return !word.empty() && vocabulary.find(" " + std::string(word) + " ") != std::string_view::npos;
}

bool isAsciiDigit(char c)
{
    return c >= '0' && c <= '9';
}

/// Returns the length of the longest known word with which \p text starts, or 0.
std::size_t knownWordLength(std::string_view text)
{
    constexpr std::size_t kMaxWordBytes = 12;
    for (std::size_t length = std::min(text.size(), kMaxWordBytes); length > 0; --length) {
        for (const std::string_view words : {kGoodWords, kRejectWords, kFlawWords, kNegationsBefore, kNegationsAfter}) {
            if (isInVocabulary(words, text.substr(0, length))) {
                return length;
            }
        }
    }
    return 0;
}

/// Splits a run of letters that has no spaces. Latin letters are split only if they consist of known words, as
/// "nondefective" does and "token" does not. Japanese is split at every known word.
void appendWordsOfRun(std::string_view run, std::vector<std::string>& words)
{
    const bool isLatin = static_cast<unsigned char>(run.front()) < 0x80;
    std::vector<std::string> parts;
    bool isInUnknownWord = false;
    for (std::string_view rest = run; !rest.empty();) {
        const std::size_t length = knownWordLength(rest);
        if (length == 0 && isLatin) {
            words.emplace_back(run);
            return;
        }
        if (length > 0 || !isInUnknownWord) {
            parts.emplace_back();
        }
        isInUnknownWord = length == 0;
        parts.back() += rest.substr(0, std::max<std::size_t>(length, 1));
        rest.remove_prefix(std::max<std::size_t>(length, 1));
    }
    words.insert(words.end(), parts.begin(), parts.end());
}

/// Returns the folded words of a name, without punctuation. A number becomes an empty word, so that the "No"
/// in "No1_NG" negates nothing.
std::vector<std::string> wordsOfClassName(std::string_view name)
{
    std::string spaced;
    for (const char c : name) {
        const bool startsWord = c >= 'A' && c <= 'Z' && !spaced.empty() && spaced.back() >= 'a' && spaced.back() <= 'z';
        spaced.append(startsWord ? " " : "").push_back(c);
    }
    const std::string folded = foldCaseAndWidth(spaced);
    const auto scriptOf = [](char c) {
        return static_cast<unsigned char>(c) >= 0x80 ? 2 : c >= 'a' && c <= 'z' ? 1 : 0;
    };
    std::vector<std::string> words;
    for (auto begin = folded.begin(); begin != folded.end();) {
        const auto end = std::find_if(begin, folded.end(), [&](char c) { return scriptOf(c) != scriptOf(*begin); });
        if (scriptOf(*begin) != 0) {
            appendWordsOfRun(std::string_view(begin, end), words);
        } else if (std::any_of(begin, end, isAsciiDigit)) {
            words.emplace_back();
        }
        begin = end;
    }
    return words;
}

/// Replaces the look-alikes of the marks for good and bad, which Japanese input methods offer side by side.
std::string withUsualMarks(std::string_view text)
{
    static constexpr auto kMarks = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{"〇", "○"}, {"◯", "○"}, {"⭕", "○"}, {"✕", "×"}, {"✖", "×"}, {"✗", "×"}, {"☓", "×"}, {"╳", "×"}, {"❌", "×"}});
    std::string usual;
    for (std::string_view rest = text; !rest.empty();) {
        const auto mark =
            std::ranges::find_if(kMarks, [rest](const auto& each) { return rest.starts_with(each.first); });
        usual += mark == kMarks.end() ? rest.substr(0, 1) : mark->second;
        rest.remove_prefix(mark == kMarks.end() ? 1 : mark->first.size());
    }
    return usual;
}

/// Drops the plus sign and the needless zeros of a plain decimal number. Other text is returned unchanged.
std::string withPlainNumberFormat(const std::string& text)
{
    std::string_view digits = text;
    digits.remove_prefix(digits.starts_with('-') || digits.starts_with('+') ? 1 : 0);
    const std::size_t point = std::min(digits.find('.'), digits.size());
    std::string_view whole = digits.substr(0, point);
    std::string_view fraction = digits.substr(std::min(point + 1, digits.size()));
    if (whole.size() + fraction.size() == 0 || !std::ranges::all_of(whole, isAsciiDigit) ||
        !std::ranges::all_of(fraction, isAsciiDigit)) {
        return text;
    }
    whole.remove_prefix(std::min(whole.find_first_not_of('0'), whole.size()));
    fraction = fraction.substr(0, fraction.find_last_not_of('0') + 1);
    const std::string plain =
        std::string(whole.empty() ? "0" : whole).append(fraction.empty() ? "" : ".").append(fraction);
    return text.starts_with('-') && plain != "0" ? "-" + plain : plain;
}

}  // namespace

std::string foldCaseAndWidth(std::string_view text)
{
    if (std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; })) {
        return toLowerAscii(text);
    }
    utf8proc_uint8_t* folded = nullptr;
    const utf8proc_ssize_t bytes = utf8proc_map(
        reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &folded,
        utf8proc_option_t(UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE));
    const std::unique_ptr<void, void (*)(void*)> owner(folded, std::free);
    return bytes < 0 ? toLowerAscii(text) : withUsualMarks({reinterpret_cast<const char*>(folded), std::size_t(bytes)});
}

std::string classKey(std::string_view name)
{
    std::string key;
    bool followsSpace = false;
    for (const char c : foldCaseAndWidth(name)) {
        const bool isSpace = c == ' ' || (c >= '\t' && c <= '\r');
        if (!isSpace) {
            // "1 2" is not twelve.
            const bool separatesNumbers = followsSpace && isAsciiDigit(c) && !key.empty() && isAsciiDigit(key.back());
            key.append(separatesNumbers ? " " : "").push_back(c);
        }
        followsSpace = isSpace;
    }
    return withPlainNumberFormat(key);
}

std::optional<std::size_t> findClassName(std::span<const std::string> names, std::string_view name)
{
    auto found = std::ranges::find(names, name);
    if (found == names.end()) {
        found = std::ranges::find(names, classKey(name), classKey);
    }
    return found == names.end() ? std::nullopt : std::optional(std::size_t(found - names.begin()));
}

ClassMeaning meaningOfClassName(std::string_view name)
{
    const std::vector<std::string> words = wordsOfClassName(name);
    std::string joined;
    bool saysGood = false;
    bool saysReject = false;
    bool namesFlaw = false;
    bool hasOtherWords = false;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& word = words[i];
        joined += word;
        const bool isNegated = (i > 0 && isInVocabulary(kNegationsBefore, words[i - 1])) !=
                               (i + 1 < words.size() && isInVocabulary(kNegationsAfter, words[i + 1]));
        if (isInVocabulary(kGoodWords, word)) {
            // A single character is part of many other words, such as 改良.
            const bool isFragment = word == "良" && words.size() > 1;
            (isNegated ? saysReject : isFragment ? hasOtherWords : saysGood) = true;
        } else if (isInVocabulary(kRejectWords, word)) {
            (isNegated ? saysGood : saysReject) = true;
        } else if (isInVocabulary(kFlawWords, word)) {
            (isNegated ? saysGood : namesFlaw) = true;
        } else if (!word.empty() && !isInVocabulary(kNegationsBefore, word) && !isInVocabulary(kNegationsAfter, word)) {
            hasOtherWords = true;
        }
    }
    if (saysReject || joined == "ng" || joined == "nok" || joined == "nio") {
        return ClassMeaning::defect;
    }
    if (namesFlaw) {
        return ClassMeaning::unknown;
    }
    if ((saysGood && !hasOtherWords) || isInVocabulary(kGoodNames, joined) || joined == "ok") {
        return ClassMeaning::good;
    }
    const bool isLikely =
        saysGood || isInVocabulary(kAbsenceNames, joined) || (!words.empty() && words.back() == "free");
    return isLikely ? ClassMeaning::likelyGood : ClassMeaning::unknown;
}

}  // namespace gossip
