// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/class_names.h"

#include "engine/core/text/ascii.h"
#include "engine/core/text/string_utils.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace gossip {

namespace {

// Each vocabulary is a list of folded words, with a space before and after each.
constexpr std::string_view kGoodWords =
    " good ok okay normal pass passed healthy intact acceptable accept accepted "
    "conform conforming flawless faultless defectless gut 良 良品 良好 正常 正常品 合格 合格品 適合 適合品 ";
/// These mean "good" only as a whole name, unlike in "fine crack". "i.O." (in Ordnung) is German for OK, and
/// "n.i.O." is its opposite.
/// 良 (good) has three roles. As one of kGoodWords, it can be negated: 非良 is a reject. Beside other words it says
/// nothing; see meaningOfWordAt(). It is listed here so that it still means "good" beside a number, as in 1_良.
constexpr std::string_view kGoodNames = " fine perfect clean 良 合 ok品 ○ io ";
/// A column of defect types has these entries for a good piece.
constexpr std::string_view kAbsenceNames = " none なし 無し 無 ";
constexpr std::string_view kRejectWords =
    " ng nok nogo bad def defect defects defective fail failed failure fault faults faulty error reject rejected "
    "anomaly anomalies anomalous abnormal damage damaged 否 × 不良 不良品 異常 欠陥 不具合 ";
/// At the end of a name, these deny the defect that it mentions. Elsewhere they may not, as in "defect_no_3".
constexpr std::string_view kFinalDenials = " none no absent false ";
/// These are types of defects. A dataset may have no other classes, so they matter only when negated or beside a good
/// word.
constexpr std::string_view kFlawWords = " crack cracks cracked scratch scratches dent dents stain flaw flaws broken "
                                        "wear finding 問題 キズ きず 傷 汚れ 割れ 欠け 打痕 ";
constexpr std::string_view kNegationsBefore = " no zero not non un nicht without 不 非 無 ";
constexpr std::string_view kNegationsAfter = " free なし 無し ナシ 無 でない ではない 以外 ";

bool isInVocabulary(std::string_view vocabulary, std::string_view word)
{
    return !word.empty() && vocabulary.find(" " + std::string(word) + " ") != std::string_view::npos;
}

/// A word ends where the script changes. All characters beyond ASCII count as one script.
enum class Script { none, latin, nonAscii };

Script scriptOfFoldedByte(char c)
{
    if (!isAscii(c)) {
        return Script::nonAscii;
    }
    return isAsciiLower(c) ? Script::latin : Script::none;
}

/// Returns the length of the longest known word with which \p text starts, or 0.
std::size_t knownWordLength(std::string_view text)
{
    // No word of the vocabularies may be longer, or it would not be found inside a run of letters.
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
    const bool isLatin = isAscii(run.front());
    std::vector<std::string> parts;
    bool isInUnknownWord = false;
    for (std::string_view rest = run; !rest.empty();) {
        const std::size_t length = knownWordLength(rest);
        if (length > 0) {
            parts.emplace_back(rest.substr(0, length));
            rest.remove_prefix(length);
            isInUnknownWord = false;
            continue;
        }
        if (isLatin) {
            words.emplace_back(run);
            return;
        }
        if (!isInUnknownWord) {
            parts.emplace_back();
            isInUnknownWord = true;
        }
        parts.back() += rest.front();
        rest.remove_prefix(1);
    }
    words.insert(words.end(), parts.begin(), parts.end());
}

/// Turns "notOk" into "not Ok".
std::string withCamelCaseSplit(std::string_view name)
{
    std::string spaced;
    for (const char c : name) {
        if (isAsciiUpper(c) && !spaced.empty() && isAsciiLower(spaced.back())) {
            spaced += ' ';
        }
        spaced += c;
    }
    return spaced;
}

/// Returns the folded words of a name, without punctuation. A number becomes an empty word, so that the "No"
/// in "No1_NG" negates nothing.
std::vector<std::string> wordsOfClassName(std::string_view name)
{
    const std::string folded = foldCaseAndWidth(withCamelCaseSplit(name));
    std::vector<std::string> words;
    for (auto begin = folded.begin(); begin != folded.end();) {
        const Script script = scriptOfFoldedByte(*begin);
        const auto end =
            std::find_if(begin, folded.end(), [script](char c) { return scriptOfFoldedByte(c) != script; });
        if (script != Script::none) {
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
        if (mark == kMarks.end()) {
            usual += rest.front();
            rest.remove_prefix(1);
        } else {
            usual += mark->second;
            rest.remove_prefix(mark->first.size());
        }
    }
    return usual;
}

/// Drops the plus sign and the needless zeros of a plain decimal number. Other text is returned unchanged.
std::string withPlainNumberFormat(const std::string& text)
{
    std::string_view digits = text;
    const bool isNegative = digits.starts_with('-');
    if (isNegative || digits.starts_with('+')) {
        digits.remove_prefix(1);
    }
    const std::size_t point = std::min(digits.find('.'), digits.size());
    std::string_view whole = digits.substr(0, point);
    std::string_view fraction = digits.substr(std::min(point + 1, digits.size()));
    const bool hasOnlyDigits = std::ranges::all_of(whole, isAsciiDigit) && std::ranges::all_of(fraction, isAsciiDigit);
    if (!hasOnlyDigits || (whole.empty() && fraction.empty())) {
        return text;
    }
    while (whole.starts_with('0')) {
        whole.remove_prefix(1);
    }
    while (fraction.ends_with('0')) {
        fraction.remove_suffix(1);
    }
    if (whole.empty() && fraction.empty()) {
        return "0";
    }
    std::string plain;
    if (isNegative) {
        plain += '-';
    }
    plain += whole.empty() ? "0" : whole;
    if (!fraction.empty()) {
        plain += '.';
        plain += fraction;
    }
    return plain;
}

/// What one word of a class name says, with any negation applied.
enum class WordMeaning {
    neutral,  ///< A number, or a negation itself.
    good,
    reject,
    flaw,
    other
};

WordMeaning meaningOfWordAt(const std::vector<std::string>& words, std::size_t index)
{
    const std::string& word = words[index];
    const bool followsNegation = index > 0 && isInVocabulary(kNegationsBefore, words[index - 1]);
    const bool precedesNegation = index + 1 < words.size() && isInVocabulary(kNegationsAfter, words[index + 1]);
    const bool isNegated = followsNegation != precedesNegation;  // Two negations cancel each other.
    if (isInVocabulary(kGoodWords, word)) {
        if (isNegated) {
            return WordMeaning::reject;
        }
        // A single character is part of many other words, such as 改良.
        const bool isFragment = word == "良" && words.size() > 1;
        return isFragment ? WordMeaning::other : WordMeaning::good;
    }
    if (isInVocabulary(kRejectWords, word)) {
        return isNegated ? WordMeaning::good : WordMeaning::reject;
    }
    if (isInVocabulary(kFlawWords, word)) {
        return isNegated ? WordMeaning::good : WordMeaning::flaw;
    }
    if (word.empty() || isInVocabulary(kNegationsBefore, word) || isInVocabulary(kNegationsAfter, word)) {
        return WordMeaning::neutral;
    }
    return WordMeaning::other;
}

}  // namespace

std::string foldCaseAndWidth(std::string_view text)
{
    if (std::ranges::all_of(text, isAscii)) {
        return toLowerAscii(text);
    }
    utf8proc_uint8_t* folded = nullptr;
    const utf8proc_ssize_t bytes = utf8proc_map(
        reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &folded,
        utf8proc_option_t(UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE));
    const std::unique_ptr<void, void (*)(void*)> owner(folded, std::free);
    if (bytes < 0) {
        return toLowerAscii(text);
    }
    return withUsualMarks({reinterpret_cast<const char*>(folded), std::size_t(bytes)});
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
            if (separatesNumbers) {
                key += ' ';
            }
            key += c;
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
    if (found == names.end()) {
        return std::nullopt;
    }
    return std::size_t(found - names.begin());
}

ClassMeaning meaningOfClassName(std::string_view name)
{
    const std::vector<std::string> words = wordsOfClassName(name);
    std::string joined;  // Joining the words restores abbreviations that have punctuation, such as "N.G.".
    std::set<WordMeaning> meanings;
    for (std::size_t i = 0; i < words.size(); ++i) {
        joined += words[i];
        meanings.insert(meaningOfWordAt(words, i));
    }
    const bool mentionsDefect = meanings.contains(WordMeaning::reject) || meanings.contains(WordMeaning::flaw);
    if (mentionsDefect && isInVocabulary(kFinalDenials, words.back())) {
        return ClassMeaning::likelyGood;
    }
    // The other rules go from bad to good, so that a good word never outweighs a bad one in the same name.
    const bool abbreviatesReject = joined == "ng" || joined == "nok" || joined == "nio";  // N.G., N.O.K., n.i.O.
    if (meanings.contains(WordMeaning::reject) || abbreviatesReject) {
        return ClassMeaning::defect;
    }
    // "scratch" is one type of defect, not a word for all rejects, and "scratch_ok" could be either good or bad.
    if (meanings.contains(WordMeaning::flaw)) {
        return ClassMeaning::unknown;
    }
    const bool saysGood = meanings.contains(WordMeaning::good);
    const bool saysOnlyGood = saysGood && !meanings.contains(WordMeaning::other);
    const bool abbreviatesGood = joined == "ok";  // O.K.
    if (saysOnlyGood || isInVocabulary(kGoodNames, joined) || abbreviatesGood) {
        return ClassMeaning::good;
    }
    // In "rust_free", the unknown word is probably a defect that is absent.
    const bool endsWithFree = !words.empty() && words.back() == "free";
    if (saysGood || isInVocabulary(kAbsenceNames, joined) || endsWithFree) {
        return ClassMeaning::likelyGood;
    }
    return ClassMeaning::unknown;
}

}  // namespace gossip
