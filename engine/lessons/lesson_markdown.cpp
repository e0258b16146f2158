// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/lesson_markdown.h"

#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <optional>
#include <tuple>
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
    return std::accumulate(characters.begin(), characters.end(), 0,
                           [](int sum, char32_t each) { return sum + (each < kFirstWide ? 1 : 2); });
}

/// Appends a line to a paragraph. A space is inserted unless the paragraph ends in a non-ASCII character, as Japanese
/// text does.
void appendParagraphLine(std::string& text, std::string_view line)
{
    const bool blank = !text.empty() && (text.back() & 0x80) == 0;
    text.append(blank ? " " : "").append(line);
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

/// A line-by-line parser for a lesson's Markdown file.
class LessonMarkdownParser {
public:
    explicit LessonMarkdownParser(std::string file) : m_file(std::move(file)) {}

    Result<void> parseLine(std::string_view line, int number)
    {
        m_line = number;
        if (const std::optional<std::vector<char32_t>> characters = decodeUtf8(line);
            !characters || std::any_of(characters->begin(), characters->end(), isControl)) {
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
        std::vector<std::tuple<int, const std::string*, int, std::string>> texts = {
            {1, &m_content.title, kMaxTitleColumns, "#"},
            {1, &m_content.summary, kMaxSummaryColumns, "# " + m_content.title}};
        const auto addOptional = [&texts](int line, const std::string& text, int maxColumns, const char* heading) {
            if (!text.empty()) {
                texts.emplace_back(line, &text, maxColumns, heading);
            }
        };
        addOptional(1, m_content.concepts, kMaxConceptsColumns, "### concepts");
        addOptional(1, m_content.setup, kMaxPrintedColumns, "### setup");
        addOptional(1, m_content.formula, kMaxFormulaColumns, "### formula");
        addOptional(1, m_content.notation, kMaxPrintedColumns, "### notation");
        for (const StepContent& step : m_content.steps) {
            texts.emplace_back(step.line, &step.description, kMaxDescriptionColumns, "## " + step.id);
            texts.emplace_back(step.line, &step.question, kMaxQuestionColumns, "### ask");
            for (const std::string& answer : step.answers) {
                texts.emplace_back(step.line, &answer, kMaxAnswersColumns / int(step.answers.size()), "- " + answer);
            }
            addOptional(step.line, step.formula, kMaxFormulaColumns, "### formula");
            addOptional(step.line, step.explanation, kMaxExplanationColumns, "### explain");
            addOptional(step.line, step.modelAnswer, kMaxPrintedColumns, "### answer");
        }
        for (const auto& [line, text, maxColumns, place] : texts) {
            if (const int columns = displayColumns(*text); columns == 0 || columns > maxColumns) {
                return error(GOSSIP_TEXT("%1, line %2: the text at %3 is %4 columns wide but must be 1 to %5 (a "
                                         "Japanese character counts as two)"),
                             {m_file, std::to_string(line), truncateForDisplay(place, 40), std::to_string(columns),
                              std::to_string(maxColumns)});
            }
        }
        return std::move(m_content);
    }

private:
    [[nodiscard]] Error errorAtLine(std::string format) const
    {
        return error(std::move(format), {m_file, std::to_string(m_line)});
    }

    Result<void> parseHeading(std::string_view line)
    {
        m_answers = nullptr;
        const bool isInIntroduction = !m_content.title.empty() && m_content.steps.empty();
        if (line.starts_with("# ") && m_content.title.empty()) {
            m_content.title = trimMarkdownLine(line.substr(2));
            m_paragraph = &m_content.summary;
        } else if (line.starts_with("## ") && !m_content.title.empty()) {
            const std::size_t colon = std::min(line.find(": "), line.size());
            m_content.steps.push_back(
                {std::string(trimMarkdownLine(line.substr(3, colon - 3))), m_line, {}, {}, {}, {}, {}});
            m_content.steps.back().name = colon < line.size() ? line.substr(colon + 2) : line.substr(3);
            m_paragraph = &m_content.steps.back().description;
        } else if (line == "### concepts" && isInIntroduction) {
            m_paragraph = &m_content.concepts;
        } else if (line == "### setup" && isInIntroduction) {
            m_paragraph = &m_content.setup;
        } else if (line == "### formula" && !m_content.title.empty()) {
            m_paragraph = isInIntroduction ? &m_content.formula : &m_content.steps.back().formula;
        } else if (line == "### notation" && isInIntroduction) {
            m_paragraph = &m_content.notation;
        } else if (line == "### ask" && !m_content.steps.empty()) {
            m_paragraph = &m_content.steps.back().question;
            m_answers = &m_content.steps.back().answers;
        } else if (line == "### explain" && !m_content.steps.empty()) {
            m_paragraph = &m_content.steps.back().explanation;
        } else if (line == "### answer" && !m_content.steps.empty()) {
            m_paragraph = &m_content.steps.back().modelAnswer;
        } else {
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
