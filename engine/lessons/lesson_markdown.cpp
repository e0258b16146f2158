// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/lesson_markdown.h"

#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <utility>

namespace gossip::lessons {

namespace {

// Length limits that keep the texts within the GUI's layout, in columns. A Japanese character takes two columns.
constexpr int kMaxTitleColumns = 60;
constexpr int kMaxSummaryColumns = 240;
constexpr int kMaxDescriptionColumns = 100;
constexpr int kMaxQuestionColumns = 200;
constexpr int kMaxAnswersColumns = 105;  // For all answers of a question together.
constexpr int kMaxExplanationColumns = 230;
constexpr int kMaxConceptsColumns = 120;
constexpr int kMaxFormulaColumns = 200;
constexpr int kMaxPrintedColumns = 800;  // For the texts that are meant for the sheets.

int displayColumns(const std::string& text)
{
    constexpr char32_t kFirstWide = 0x1100;
    const std::vector<char32_t> characters = decodeUtf8(text).value_or(std::vector<char32_t>());
    int columns = 0;
    for (const char32_t character : characters) {
        const int width = character < kFirstWide ? 1 : 2;
        columns += width;
    }
    return columns;
}

/// Appends a line to a paragraph. A space is inserted unless the paragraph ends in a non-ASCII character, as Japanese
/// text does.
void appendParagraphLine(std::string& text, std::string_view line)
{
    const bool endsInAscii = !text.empty() && (text.back() & 0x80) == 0;
    if (endsInAscii) {
        text += ' ';
    }
    text += line;
}

std::string_view trimMarkdownLine(std::string_view line)
{
    constexpr std::string_view kBlanks = " \r";
    const std::size_t first = std::min(line.find_first_not_of(kBlanks), line.size());
    return line.substr(first, line.find_last_not_of(kBlanks) + 1 - first);
}

/// Returns true for "<b>", "</b>" or "<a href=x>", but not for "p < 0.5" or "p<q and q>r".
bool hasHtmlTag(std::string_view line)
{
    for (std::size_t open = line.find('<'); open != std::string_view::npos; open = line.find('<', open + 1)) {
        const std::size_t close = line.find('>', open);
        if (close == std::string_view::npos) {
            return false;
        }
        const std::string_view inside = line.substr(open + 1, close - open - 1);
        const char first = line[open + 1];
        const bool beginsLikeTag = first == '/' || std::isalpha(static_cast<unsigned char>(first)) != 0;
        const bool isOneWord = inside.find(' ') == std::string_view::npos;
        const bool hasAttribute = inside.find('=') != std::string_view::npos;
        if (beginsLikeTag && (isOneWord || hasAttribute)) {
            return true;
        }
    }
    return false;
}

/// Returns true if \p line has markup, which would be shown as it is written. A single * may stand for a product.
bool hasMarkup(std::string_view line)
{
    const auto contains = [line](std::string_view mark) { return line.find(mark) != std::string_view::npos; };
    return contains("**") || contains("`") || contains("](") || hasHtmlTag(line);
}

/// A text whose width is limited, and where an error message locates it.
struct LimitedText {
    int line = 0;
    std::string text;
    int maxColumns = 0;
    std::string heading;
};

/// Returns the texts of \p content whose width must be checked. Optional texts that are absent are left out.
std::vector<LimitedText> limitedTextsOf(const LessonContent& content)
{
    std::vector<LimitedText> texts;
    const auto addOptional = [&texts](const LimitedText& optional) {
        if (!optional.text.empty()) {
            texts.push_back(optional);
        }
    };
    texts.push_back({1, content.title, kMaxTitleColumns, "#"});
    texts.push_back({1, content.summary, kMaxSummaryColumns, "# " + content.title});
    addOptional({1, content.concepts, kMaxConceptsColumns, "### concepts"});
    addOptional({1, content.setup, kMaxPrintedColumns, "### setup"});
    addOptional({1, content.formula, kMaxFormulaColumns, "### formula"});
    addOptional({1, content.notation, kMaxPrintedColumns, "### notation"});
    for (const StepContent& step : content.steps) {
        texts.push_back({step.line, step.description, kMaxDescriptionColumns, "## " + step.id});
        texts.push_back({step.line, step.question, kMaxQuestionColumns, "### ask"});
        for (const std::string& answer : step.answers) {
            texts.push_back({step.line, answer, kMaxAnswersColumns / int(step.answers.size()), "- " + answer});
        }
        addOptional({step.line, step.formula, kMaxFormulaColumns, "### formula"});
        addOptional({step.line, step.explanation, kMaxExplanationColumns, "### explain"});
        addOptional({step.line, step.modelAnswer, kMaxPrintedColumns, "### answer"});
    }
    return texts;
}

/// Returns the text of the lesson's introduction that \p heading begins, or null if there is none.
std::string* introductionTextAt(std::string_view heading, LessonContent& content)
{
    if (heading == "### concepts") {
        return &content.concepts;
    }
    if (heading == "### setup") {
        return &content.setup;
    }
    if (heading == "### formula") {
        return &content.formula;
    }
    if (heading == "### notation") {
        return &content.notation;
    }
    return nullptr;
}

/// Returns the text of \p step that \p heading begins, or null if there is none.
std::string* stepTextAt(std::string_view heading, StepContent& step)
{
    if (heading == "### formula") {
        return &step.formula;
    }
    if (heading == "### ask") {
        return &step.question;
    }
    if (heading == "### explain") {
        return &step.explanation;
    }
    if (heading == "### answer") {
        return &step.modelAnswer;
    }
    return nullptr;
}

/// A line-by-line parser for a lesson's Markdown file.
class LessonMarkdownParser {
public:
    explicit LessonMarkdownParser(std::string file) : m_file(std::move(file)) {}

    Result<void> parseLine(std::string_view line, int number)
    {
        m_line = number;
        const std::optional<std::vector<char32_t>> characters = decodeUtf8(line);
        if (!characters || std::any_of(characters->begin(), characters->end(), isControl)) {
            return errorAtLine(
                GOSSIP_TEXT("%1, line %2: this is not plain text; save the file as UTF-8 without control characters"));
        }
        if (hasMarkup(line)) {
            return errorAtLine(GOSSIP_TEXT("%1, line %2: emphasis, code, links and HTML are not supported; use only "
                                           "headings, paragraphs and lists"));
        }
        if (line.starts_with('#')) {
            return parseHeading(line);
        }
        if (line.starts_with("- ") && m_answers != nullptr) {
            m_answers->emplace_back(trimMarkdownLine(line.substr(2)));
        } else if (m_paragraph != nullptr) {
            appendParagraphLine(*m_paragraph, line);
        } else {
            return errorAtLine(GOSSIP_TEXT("%1, line %2: the file must begin with # and the title"));
        }
        return {};
    }

    Result<LessonContent> finish()
    {
        if (m_content.title.empty()) {
            return errorAtLine(GOSSIP_TEXT("%1, line %2: the file must begin with # and the title"));
        }
        for (const auto& [line, text, maxColumns, place] : limitedTextsOf(m_content)) {
            const int columns = displayColumns(text);
            if (columns == 0 || columns > maxColumns) {
                return error(GOSSIP_TEXT("%1, line %2: the text at %3 is %4 columns wide but must be 1 to %5 (a "
                                         "Japanese character counts as two)"),
                             {m_file, std::to_string(line), truncateForDisplay(place, 40), std::to_string(columns),
                              std::to_string(maxColumns)});
            }
        }
        return std::move(m_content);
    }

private:
    [[nodiscard]] Error errorAtLine(std::string_view format) const
    {
        return error(format, {m_file, std::to_string(m_line)});
    }

    /// Begins a step at a heading of the form "## id" or "## id: name".
    void beginStep(std::string_view heading)
    {
        constexpr std::size_t kMarkLength = 3;
        const std::size_t colon = std::min(heading.find(": "), heading.size());
        const bool hasName = colon < heading.size();
        StepContent& step = m_content.steps.emplace_back();
        step.id = trimMarkdownLine(heading.substr(kMarkLength, colon - kMarkLength));
        step.name = heading.substr(hasName ? colon + 2 : kMarkLength);
        step.line = m_line;
        m_paragraph = &step.description;
    }

    /// Directs the following lines to the text that the heading \p line begins.
    Result<void> parseHeading(std::string_view line)
    {
        m_paragraph = nullptr;
        m_answers = nullptr;
        if (m_content.title.empty()) {
            if (line.starts_with("# ")) {
                m_content.title = trimMarkdownLine(line.substr(2));
                m_paragraph = &m_content.summary;
            }
        } else if (line.starts_with("## ")) {
            beginStep(line);
        } else if (m_content.steps.empty()) {
            m_paragraph = introductionTextAt(line, m_content);
        } else {
            m_paragraph = stepTextAt(line, m_content.steps.back());
            if (line == "### ask") {
                m_answers = &m_content.steps.back().answers;
            }
        }
        if (m_paragraph == nullptr) {
            return errorAtLine(
                GOSSIP_TEXT("%1, line %2: unexpected heading; the title (#) may be followed by ### concepts, setup, "
                            "formula and notation, and each step (##) by ### formula, ask, explain and answer"));
        }
        return {};
    }

    std::string m_file;
    int m_line = 1;
    LessonContent m_content;
    std::string* m_paragraph = nullptr;             ///< The text that receives paragraph lines.
    std::vector<std::string>* m_answers = nullptr;  ///< The list that receives list items.
};

}  // namespace

Result<LessonContent> parseLessonMarkdown(std::string_view markdown, const std::string& file)
{
    LessonMarkdownParser reader(file);
    int number = 0;
    for (std::size_t start = 0; start < markdown.size();) {
        const std::size_t end = std::min(markdown.find('\n', start), markdown.size());
        const std::string_view line = trimMarkdownLine(markdown.substr(start, end - start));
        start = end + 1;
        ++number;
        if (line.empty()) {
            continue;
        }
        GOSSIP_TRY(reader.parseLine(line, number));
    }
    return reader.finish();
}

}  // namespace gossip::lessons
