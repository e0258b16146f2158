// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/business.h>
#include <gossip/dataset.h>
#include <gossip/inspection.h>
#include <gossip/result.h>
#include <gossip/scenario.h>
#include <gossip/sweep_words.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// What a person takes out of the room: a run, a race or a sweep as sections, sentences, tables and figures. All of it
/// are values in no language yet; ui/report sets them in type. Times are seconds of the run's clock, shares are 0–1.
namespace gossip::report {

/// Texts that a scenario has in several languages ("en", "ja").
using ByLanguage = std::map<std::string, std::string>;

/// What a thing is drawn in, the same as in the window.
enum class Tone { ink, muted, gossip, allReduce, localSgd, server, isolated, pooled, running, slow, failed, cut };

struct Paragraph {
    enum class Kind {
        plain,
        point,    ///< of a list; its first sentence is the heading
        note,     ///< small, below what it explains
        warning,  ///< the report is not of a whole run
        ruled,    ///< in front of a line to write on
        command   ///< a line for a shell
    };
    Kind kind = Kind::plain;
    std::vector<Message> sentences;
};

struct Table {
    struct Column {
        Message title;
        bool isNumber = false;
    };
    struct Row {
        std::vector<Message> cells;       ///< one a column
        std::optional<Tone> tone = {};    ///< of the row's line or bar in the figures
        std::vector<double> dashes = {};  ///< of that line
    };
    Message title;
    std::vector<Column> columns;
    std::vector<Row> rows;
    Message note = {};
};

struct Axis {
    Message title;         ///< with its unit
    bool isShare = false;  ///< from 0 to 100 %
};

struct Point {
    double x = 0.0;
    double y = 0.0;
};

struct Line {
    Message name;  ///< stands at its end
    Tone tone = Tone::ink;
    std::vector<Point> points;
    bool isThin = false;              ///< further seeds of the line before it, or what is there for comparison
    std::vector<double> dashes = {};  ///< as gossip/dashes.h
};

/// A disturbance, shaded.
struct Stretch {
    Message name;
    Tone tone = Tone::failed;
    double from = 0.0;
    double to = 0.0;
};

struct Level {
    Message name;
    double at = 0.0;
};

struct Lines {
    Message title;
    Axis x;
    Axis y;
    std::vector<Line> lines;
    std::vector<Stretch> stretches = {};
    std::optional<Level> level = {};  ///< a goal
};

struct Bar {
    Message name;
    Tone tone = Tone::ink;
    std::optional<double> value;                    ///< empty: there is none, and `label` says why
    double waited = 0.0;                            ///< part of the value, hatched
    std::pair<double, double> spread = {0.0, 0.0};  ///< least and largest over the seeds; both 0: one seed only
    Message label;                                  ///< stands at its end
};

struct Bars {
    Message title;
    Axis x;
    std::vector<Bar> bars;
    Message hatching = {};  ///< what the hatched parts are; empty: there are none
};

struct Matrix {
    Message title;
    Message rows;                ///< what they are
    Message columns;             ///< what they are
    std::vector<Message> names;  ///< of both
    std::vector<std::vector<std::uint64_t>> counts;
    bool marksDiagonal = false;  ///< what is right stands there
};

/// Two things that vary, each value of one with each of the other.
struct HeatMap {
    struct Cell {
        Message text = {};                 ///< empty: nothing is known of it
        std::optional<double> merit = {};  ///< 0–1, the better the stronger its colour; empty: it has no value
        bool isBest = false;
    };
    Message title;
    Message rows;     ///< what they are
    Message columns;  ///< what they are
    std::vector<Message> rowNames;
    std::vector<Message> columnNames;
    std::vector<std::vector<Cell>> cells;  ///< row by row
};

using Figure = std::variant<Lines, Bars, Matrix, HeatMap>;

/// Side by side, equally wide.
struct Figures {
    std::vector<Figure> figures;
    Message note = {};
};

/// Pictures of the person's own: they leave the machine with the report.
struct Pictures {
    struct Picture {
        std::vector<std::uint8_t> pixels;  ///< C × H × W, planar
        Message truth;
        Message taken;
    };
    Message title;
    ImageShape shape;
    std::vector<Picture> pictures;
};

using Block = std::variant<Paragraph, Table, Figures, Pictures>;

struct Section {
    Message title;
    std::vector<Block> blocks;
};

/// One of the measures that decide, large.
struct Fact {
    Message name;
    Message value;
    Message note;
};

struct Document {
    ByLanguage title;
    Message kind;        ///< what it is a report of
    Message conditions;  ///< in one line
    Message question;
    ByLanguage background;          ///< the scenario's own description
    std::vector<Message> warnings;  ///< first of all: the run is not whole, and the like
    std::vector<Message> answer;    ///< worked out from the figures, the weightiest first
    std::vector<Fact> facts;        ///< time, traffic, quality
    std::vector<Section> sections;
    std::string day;          ///< "2026-12-22", when it was measured
    Scenario scenario;        ///< resolved; goes into the file (gossip/provenance.h)
    SettingNames names = {};  ///< what the arguments stand for that call a setting
};

/// What the folder does not say.
struct Options {
    Prices prices;   ///< 0: nobody has said any, and none is invented
    LineTerms line;  ///< of an inspection
    /// datasets::isSynthetic(), which the engine does not know
    bool (*isSynthetic)(const DatasetSpec& data) = nullptr;
    /// datasets::labelOf(), the same
    std::string (*labelOf)(const DatasetSpec& data) = nullptr;
    Pictures pictures;  ///< wrongPictures(), when somebody wants them in the report; empty: none
};

/// Of a run's, a race's or a sweep's folder, also of one that broke off. Blocks for as long as reading it takes.
Result<Document> documentOf(const std::string& folder, const Options& options = {});

/// The scenario of such a folder, whose test pictures wrongPictures() needs; of a sweep that of its best setting.
Result<Scenario> scenarioOf(const std::string& folder);

/// The test pictures that the folder's model is surest of and wrong about. Asks the model about \p data's test part,
/// which may take some seconds. Fails when the folder has no model, or one for other data.
Result<Pictures> wrongPictures(const std::string& folder, const Dataset& data);

}  // namespace gossip::report
