// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"

#include <span>
#include <vector>

/// Finds the parts of a list of blocks.
namespace gossip::test {

using BlockSpan = std::span<const report::Block>;
using ParagraphKind = report::Paragraph::Kind;

/// Returns the first block of a type, or null.
template <class Block>
const Block* firstBlock(BlockSpan blocks)
{
    for (const report::Block& block : blocks) {
        if (const auto* found = std::get_if<Block>(&block)) {
            return found;
        }
    }
    return nullptr;
}

/// Returns the sentences of all paragraphs of a kind.
inline std::vector<LocalizedText> sentencesOf(BlockSpan blocks, ParagraphKind kind)
{
    std::vector<LocalizedText> sentences;
    for (const report::Block& block : blocks) {
        if (const auto* paragraph = std::get_if<report::Paragraph>(&block); paragraph && paragraph->kind == kind) {
            sentences.insert(sentences.end(), paragraph->sentences.begin(), paragraph->sentences.end());
        }
    }
    return sentences;
}

inline std::vector<LocalizedText> answerOf(const report::Document& document)
{
    return sentencesOf(document.blocks, ParagraphKind::headline);
}

inline std::vector<LocalizedText> warningsOf(const report::Document& document)
{
    return sentencesOf(document.blocks, ParagraphKind::warning);
}

inline std::vector<report::MetricGroup::Item> keyMetricsOf(const report::Document& document)
{
    const auto* group = firstBlock<report::MetricGroup>(document.blocks);
    return group != nullptr ? group->items : std::vector<report::MetricGroup::Item>();
}

/// Returns the blocks between the heading \p title and the next one, or none if there is no such heading.
inline BlockSpan sectionOf(const report::Document& document, const char* title)
{
    const BlockSpan blocks = document.blocks;
    std::size_t end = blocks.size();
    for (std::size_t i = end; i-- > 0;) {
        for (const LocalizedText& heading : sentencesOf(blocks.subspan(i, 1), ParagraphKind::heading)) {
            if (heading.text == title) {
                return blocks.subspan(i + 1, end - i - 1);
            }
            end = i;
        }
    }
    return {};
}

}  // namespace gossip::test
