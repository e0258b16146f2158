// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/row_words.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <string>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxRowWordBytes = 60;

/// \param words  Separated and surrounded by spaces.
bool isListedWord(std::string_view word, std::string_view words)
{
    return !word.empty() && word.size() <= kMaxRowWordBytes && word.find(' ') == std::string_view::npos &&
           words.find(' ' + std::string(word) + ' ') != std::string_view::npos;
}

/// Returns the first word of a cell in lower case, without the signs around it.
std::string firstRowWord(std::string_view cell)
{
    std::string text = toLowerAscii(cell.substr(0, kMaxRowWordBytes));
    for (const std::string_view sign : {"：", "（", "）", "【", "】", "［", "］", "＜", "＞", "\u3000"}) {
        for (std::size_t at = text.find(sign); at != std::string::npos; at = text.find(sign)) {
            text.replace(at, sign.size(), " ");
        }
    }
    constexpr std::string_view kSigns = " .:=*#-_/()[]<>";
    text.erase(0, text.find_first_not_of(kSigns));
    return text.substr(0, text.find_first_of(kSigns));
}

}  // namespace

bool startsWithCommentSign(std::string_view text)
{
    return text.starts_with('#') || text.starts_with(';') || text.starts_with("//");
}

bool standsForValue(std::string_view cell)
{
    const bool isSpreadsheetError =
        cell.starts_with('#') && (cell.ends_with('!') || cell.ends_with('?')) &&
        std::ranges::none_of(cell, [](char c) { return c == ' ' || (c >= 'a' && c <= 'z'); });
    return isSpreadsheetError || cell.find_first_not_of("-=*#?. ") == std::string_view::npos ||
           isListedWord(toLowerAscii(cell.substr(0, kMaxRowWordBytes)),
                        " #n/a #nv na n/a nan null none inf +inf -inf over +over -over under ol ovf err error ");
}

bool isRowCaption(std::string_view cell)
{
    std::string word = firstRowWord(cell);
    if (word.ends_with("値")) {
        word.resize(word.size() - std::string_view("値").size());
    }
    return isUnitsCaption(cell) || word.starts_with("規格") || word.ends_with("上限") || word.ends_with("下限") ||
           word.ends_with("公差") ||
           isListedWord(word, " usl lsl ucl lcl upper lower limit limits hilimit lolimit spec nominal target tol "
                              "tolerance total totals subtotal grand sum summary average avg ave mean median min "
                              "minimum max maximum range std stdev stddev sd sigma σ 3σ cp cpk count end eof 基準 "
                              "設計 目標 合計 小計 総計 計 平均 中央 最大 最小 範囲 標準偏差 件数 個数 データ数 以上 "
                              "終了 測定終了 ");
}

bool isSubtotalCaption(std::string_view cell)
{
    if (cell.size() > kMaxRowWordBytes) {
        return false;
    }
    const std::string text = toLowerAscii(cell);
    return isListedWord(firstRowWord(cell), " subtotal subtotals 小計 中計 合計 総計 ") || text == "sub-total" ||
           text.ends_with(" total") || text.ends_with("小計") || text.ends_with(" 集計");
}

bool isUnitsCaption(std::string_view cell)
{
    return isListedWord(firstRowWord(cell), " unit units 単位 ");
}

bool isColumnAnnotation(std::string_view cell)
{
    const auto isEnclosed = [cell](std::string_view open, std::string_view close) {
        return cell.starts_with(open) && cell.ends_with(close);
    };
    if (isEnclosed("[", "]") || isEnclosed("(", ")") || isEnclosed("（", "）") || isEnclosed("［", "］") ||
        cell.starts_with("±")) {
        return true;
    }
    const std::string_view unit = cell.substr(0, cell.find('/'));  // As in mm/s.
    for (const std::string_view prefix : {"", "n", "u", "µ", "μ", "m", "c", "h", "k", "M", "G"}) {
        if (unit.starts_with(prefix) &&
            isListedWord(unit.substr(prefix.size()),
                         " m m2 m3 g s A V W Wh N Nm J Pa Hz F H L l bar Ω \u2126 ohm Ohm ")) {
            return true;
        }
    }
    return isListedWord(unit,
                        " % %RH ppm rpm dB K C °C ℃ degC °F ° deg rad sec min h in psi kgf lx px pcs ㎜ 秒 分 個 度 "
                        "int integer float double string bool datetime continuous discrete Avg Smp ");
}

}  // namespace gossip::datasets
