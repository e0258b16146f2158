// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/blocks.h"

#include <utility>

namespace gossip::report {

std::vector<LocalizedText> Table::header() const
{
    std::vector<LocalizedText> titles;
    for (const Column& column : columns) {
        titles.push_back(column.title);
    }
    return titles;
}

void addParagraph(Blocks& blocks, Paragraph::Kind kind, std::vector<LocalizedText> sentences)
{
    if (!sentences.empty()) {
        blocks.emplace_back(Paragraph{kind, std::move(sentences)});
    }
}

void addSection(Blocks& blocks, const Section& section)
{
    if (!section.blocks.empty()) {
        addParagraph(blocks, Paragraph::Kind::heading, {section.title});
        blocks.insert(blocks.end(), section.blocks.begin(), section.blocks.end());
    }
}

}  // namespace gossip::report
