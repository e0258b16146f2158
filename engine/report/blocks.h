// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/report/figure.h"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

/// Results as people read them: a list of blocks, whose texts are not translated yet. ui::BlockView shows such a list
/// in the window, cli::blocksText() in the terminal and ui::renderPdf() on paper.
namespace gossip::report {

/// A scenario text in several languages, keyed by language code ("en", "ja").
using TextByLanguage = std::map<std::string, std::string>;

/// A paragraph of text.
struct Paragraph {
    enum class Kind {
        plain,
        heading,   ///< Begins a section.
        question,  ///< What a comparison or a lesson was to find out.
        headline,  ///< The result in one sentence; further sentences explain it.
        listItem,  ///< A list item; its first sentence is the heading.
        note,      ///< Small print below the block that it explains.
        warning,   ///< Warns that a run is incomplete or that its model has not learned.
        alert,     ///< Warns that a model must not be used as it is.
        ruled,     ///< Followed by a ruled line to write on.
        formula,   ///< One line of mathematics, as ui::drawFormula() reads it.
        code       ///< A shell command or the text of a rule.
    };
    Kind kind = Kind::plain;
    std::vector<LocalizedText> sentences;
};

/// What the author of a scenario says about it.
struct Description {
    TextByLanguage text;
};

/// Named values, which stand side by side in large type where there is room.
struct MetricGroup {
    struct Item {
        LocalizedText name;
        LocalizedText value;
        LocalizedText note = {};
    };
    std::vector<Item> items;
    bool isDetail = false;  ///< The window leaves details out.
};

/// A table with an optional title and footnote.
struct Table {
    struct Column {
        LocalizedText title;
        bool isNumber = false;
    };
    struct Row {
        std::vector<LocalizedText> cells;  ///< One cell per column.
        bool isBold = false;
    };
    LocalizedText title;
    std::vector<Column> columns;
    std::vector<Row> rows;
    LocalizedText note = {};

    [[nodiscard]] std::vector<LocalizedText> header() const;  ///< Returns the titles of the columns.
};

/// Figures laid out side by side with equal widths.
struct FigureRow {
    std::vector<Figure> figures;
};

/// A drawing of three sites that keep their data and exchange models.
struct GossipDrawing {
    std::array<LocalizedText, 3> sites;
    LocalizedText siteCaption;
    LocalizedText linkCaption;
};

/// Two ways of training side by side, each with its miss rate and its model's answers on a few defects.
struct MissRateCards {
    struct Example {
        std::vector<std::uint8_t> pixels;  ///< Channels × height × width.
        ImageShape shape;
        LocalizedText answer;
        bool isFound = false;
    };
    struct Card {
        LocalizedText title;
        LocalizedText missRate;
        std::vector<Example> examples;
    };
    Card alone;
    Card together;
    LocalizedText rateCaption;
    LocalizedText examplesCaption;
};

using Block = std::variant<Paragraph, Description, MetricGroup, Table, FigureRow, GossipDrawing, MissRateCards>;
using Blocks = std::vector<Block>;

/// Appends a paragraph, unless there are no sentences.
void addParagraph(Blocks& blocks, Paragraph::Kind kind, std::vector<LocalizedText> sentences);

/// Blocks that share a heading.
struct Section {
    LocalizedText title;
    Blocks blocks;
};

/// Appends the heading and the blocks of a section, unless it has no blocks.
void addSection(Blocks& blocks, const Section& section);

}  // namespace gossip::report
