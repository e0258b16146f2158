// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/pdf_updates.h"

#include "ui/report/canvas.h"

#include <QRawFont>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <map>
#include <utility>

namespace gossip::ui {

namespace {

/// Returns the number that follows \p name in \p from, or 0 if there is none.
int numberAfter(const QByteArray& from, const char* name)
{
    const QRegularExpression pattern(QLatin1String(name) + QStringLiteral("\\s+(\\d+)"));
    return pattern.match(QString::fromLatin1(from)).captured(1).toInt();
}

/// Returns the body of the PDF object with the given number, or an empty array if it is not found.
QByteArray pdfObjectBody(const QByteArray& pdf, int number)
{
    const QByteArray head = '\n' + QByteArray::number(number) + " 0 obj\n";
    const qsizetype begin = pdf.indexOf(head);
    const qsizetype end = pdf.indexOf("endobj", begin);
    if (begin < 0 || end < 0) {
        return {};
    }
    return pdf.mid(begin + head.size(), end - begin - head.size());
}

QByteArray utf16Hex(const QString& text)
{
    QByteArray hex;
    for (const QChar c : text) {
        hex += QByteArray::number(c.unicode(), 16).rightJustified(4, '0').toUpper();
    }
    return hex;
}

QByteArray pdfReference(int number)
{
    return QByteArray::number(number) + " 0 R";
}

/// Appends objects to a PDF and records their offsets for the new cross-reference table.
class PdfIncrementalUpdate {
public:
    explicit PdfIncrementalUpdate(const QByteArray& pdf)
        : m_pdf(pdf),
          m_trailer(pdf.mid(std::max<qsizetype>(0, pdf.lastIndexOf("trailer"))))
    {}

    /// Returns the number of the first unused object.
    [[nodiscard]] int size() const { return numberAfter(m_trailer, "/Size"); }
    [[nodiscard]] int root() const { return numberAfter(m_trailer, "/Root"); }
    [[nodiscard]] bool isPossible() const { return size() > 0 && root() > 0 && previousTable() > 0; }

    void add(int number, const QByteArray& content)
    {
        m_offsets.push_back({number, m_pdf.size()});
        m_pdf += QByteArray::number(number) + " 0 obj\n" + content + "\nendobj\n";
    }
    /// Appends the cross-reference table and the trailer, and returns the whole PDF. Call it only once.
    QByteArray finish()
    {
        if (m_offsets.empty()) {
            return std::move(m_pdf);
        }
        const qsizetype begin = m_pdf.size();
        std::sort(m_offsets.begin(), m_offsets.end());
        m_pdf += "xref\n";
        // Each object gets a subsection of one entry. PDF prescribes exactly 20 bytes for an entry: a ten-digit offset,
        // the generation 00000, "n" for an object in use, and a space before the line feed.
        for (const auto& [number, place] : m_offsets) {
            m_pdf +=
                QByteArray::number(number) + " 1\n" + QByteArray::number(place).rightJustified(10, '0') + " 00000 n \n";
        }
        m_pdf += "trailer\n<<\n/Size " + QByteArray::number(std::max(size(), m_offsets.back().first + 1)) + "\n/Root " +
                 pdfReference(root()) + "\n/Info " + pdfReference(numberAfter(m_trailer, "/Info")) + "\n/Prev " +
                 QByteArray::number(previousTable()) + "\n>>\nstartxref\n" + QByteArray::number(begin) + "\n%%EOF\n";
        return std::move(m_pdf);
    }

private:
    [[nodiscard]] int previousTable() const { return numberAfter(m_trailer, "startxref"); }

    QByteArray m_pdf;
    QByteArray m_trailer;
    std::vector<std::pair<int, qsizetype>> m_offsets;  ///< The number and the byte offset of each added object.
};

/// Returns the usual text for each character that Qt names in its place.
std::map<char16_t, QString> findUsualTexts()
{
    // The glyphs of the no-break space, the en dash and the Japanese middle dot.
    std::map<char16_t, QString> usual{
        {u'\t', QStringLiteral(" ")}, {u'\u2012', QStringLiteral("–")}, {u'\u2027', QStringLiteral("・")}};
    const auto charactersFrom = [](char16_t first, char16_t last) {
        QString characters;
        for (char16_t each = first; each <= last; ++each) {
            characters += QChar(each);
        }
        return characters;
    };
    const QString radicals = charactersFrom(u'\u2E80', u'\u2FD5');
    const QString ligatures = charactersFrom(u'\uFB00', u'\uFB04');
    for (const QChar each : radicals + ligatures) {
        usual[each.unicode()] = QString(each).normalized(QString::NormalizationForm_KC);
    }
    // Unicode does not relate every radical to its kanji (長, 西 and 黄, for example), but the font does.
    const QRawFont font = QRawFont::fromFont(reportFont(10.0));
    const QString kanji = charactersFrom(u'\u4E00', u'\u9FFF');
    const QList<quint32> kanjiGlyphs = font.glyphIndexesForString(kanji);
    const QList<quint32> radicalGlyphs = font.glyphIndexesForString(radicals);
    for (qsizetype i = 0; i < radicalGlyphs.size(); ++i) {
        const bool isInFont = radicalGlyphs[i] != 0;
        const qsizetype same = kanjiGlyphs.indexOf(radicalGlyphs[i]);
        if (isInFont && same >= 0) {
            usual[radicals[i].unicode()] = kanji[same];
        }
    }
    return usual;
}

/// Corrects a line of a ToUnicode map. "<0001> <0002> [<2F92> <9003> ]" maps two glyphs, and "<0001> <0001> <2F92>"
/// one.
QString withUsualTexts(const QString& line)
{
    static const std::map<char16_t, QString> usual = findUsualTexts();
    static const QRegularExpression mapping(QStringLiteral("^(<\\w{4}>) (?:\\1 |<\\w{4}> \\[)"));
    const QRegularExpressionMatch glyphs = mapping.match(line);
    if (!glyphs.hasMatch()) {
        return line;
    }
    QStringList targets = line.mid(glyphs.capturedEnd()).split(QLatin1Char('<'));
    for (QString& target : targets) {
        if (const auto found = usual.find(target.left(4).toUShort(nullptr, 16)); found != usual.end()) {
            target.replace(0, 4, QString::fromLatin1(utf16Hex(found->second)));
        }
    }
    return glyphs.captured() + targets.join(QLatin1Char('<'));
}

/// Returns the object numbers of the pages, which the page tree lists in square brackets.
std::vector<int> pageObjectNumbers(const QByteArray& pdf, const QByteArray& catalog)
{
    const QByteArray tree = pdfObjectBody(pdf, numberAfter(catalog, "/Pages"));
    const QString kids = QString::fromLatin1(tree.mid(tree.indexOf('['), tree.indexOf(']') - tree.indexOf('[')));
    const QRegularExpression reference(QStringLiteral("(\\d+) 0 R"));
    std::vector<int> pages;
    for (auto found = reference.globalMatch(kids); found.hasNext();) {
        pages.push_back(found.next().captured(1).toInt());
    }
    return pages;
}

}  // namespace

QByteArray addPdfOutline(const QByteArray& pdf, const std::vector<Bookmark>& bookmarks, const QString& language)
{
    PdfIncrementalUpdate update(pdf);
    QByteArray catalog = pdfObjectBody(pdf, update.root());
    const std::vector<int> pages = pageObjectNumbers(pdf, catalog);
    const qsizetype catalogEnd = catalog.lastIndexOf(">>");
    const bool hasAllPages =
        std::ranges::all_of(bookmarks, [&](const Bookmark& each) { return each.page < int(pages.size()); });
    if (!update.isPossible() || catalogEnd < 0 || bookmarks.empty() || !hasAllPages) {
        return pdf;
    }

    // The outline gets the first unused object number, and its entries get the following ones.
    const int count = int(bookmarks.size());
    const int outline = update.size();
    const int first = outline + 1;
    const int last = outline + count;
    catalog.insert(catalogEnd, "/Outlines " + pdfReference(outline) + "\n/PageMode /UseOutlines\n/Lang (" +
                                   language.toLatin1() + ")\n/ViewerPreferences << /DisplayDocTitle true >>\n");
    update.add(update.root(), catalog.trimmed());
    update.add(outline, "<< /Type /Outlines /First " + pdfReference(first) + " /Last " + pdfReference(last) +
                            " /Count " + QByteArray::number(count) + " >>");
    for (int number = first; number <= last; ++number) {
        const Bookmark& bookmark = bookmarks[std::size_t(number - first)];
        // FEFF is the byte order mark that declares a PDF string to be UTF-16.
        QByteArray entry = "<< /Title <FEFF" + utf16Hex(bookmark.title) + "> /Parent " + pdfReference(outline);
        if (number > first) {
            entry += " /Prev " + pdfReference(number - 1);
        }
        if (number < last) {
            entry += " /Next " + pdfReference(number + 1);
        }
        // The numbers after /XYZ are the left edge, the top and the zoom, where 0 keeps the reader's zoom.
        entry += " /Dest [" + pdfReference(pages[std::size_t(bookmark.page)]) + " /XYZ 0 " +
                 QByteArray::number(bookmark.top, 'f', 1) + " 0] >>";
        update.add(number, entry);
    }
    return update.finish();
}

QByteArray makePdfSearchable(const QByteArray& pdf)
{
    PdfIncrementalUpdate update(pdf);
    if (!update.isPossible()) {
        return pdf;
    }
    // Each embedded font has a ToUnicode map, which tells a viewer the text of each glyph. Qt writes it as an
    // uncompressed stream that begins with /CIDInit. Adding an object with the same number replaces it.
    static const QRegularExpression unicodeMap(
        QStringLiteral("\n(\\d+) 0 obj\n<< /Length \\d+ >>\nstream\n(/CIDInit.*?)\nendstream"),
        QRegularExpression::DotMatchesEverythingOption);
    const QString text = QString::fromLatin1(pdf);
    for (auto found = unicodeMap.globalMatch(text); found.hasNext();) {
        const QRegularExpressionMatch object = found.next();
        QStringList lines = object.captured(2).split(QLatin1Char('\n'));
        std::transform(lines.begin(), lines.end(), lines.begin(), withUsualTexts);
        const QByteArray map = lines.join(QLatin1Char('\n')).toLatin1();
        update.add(object.captured(1).toInt(),
                   "<< /Length " + QByteArray::number(map.size()) + " >>\nstream\n" + map + "\nendstream");
    }
    return update.finish();
}

}  // namespace gossip::ui
