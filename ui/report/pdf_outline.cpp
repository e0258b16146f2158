// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/pdf_outline.h"

#include <QRegularExpression>

#include <algorithm>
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
    return begin < 0 || end < 0 ? QByteArray() : pdf.mid(begin + head.size(), end - begin - head.size());
}

QByteArray pdfHexString(const QString& text)
{
    QByteArray hex = "<FEFF";
    for (const QChar c : text) {
        hex += QByteArray::number(c.unicode(), 16).rightJustified(4, '0').toUpper();
    }
    return hex + '>';
}

QByteArray pdfReference(int number)
{
    return QByteArray::number(number) + " 0 R";
}

/// Appends objects to a PDF and records their offsets for the new cross-reference table.
class PdfIncrementalUpdate {
public:
    explicit PdfIncrementalUpdate(const QByteArray& pdf) : m_pdf(pdf) {}

    void add(int number, const QByteArray& content)
    {
        m_offsets.push_back({number, m_pdf.size()});
        m_pdf += QByteArray::number(number) + " 0 obj\n" + content + "\nendobj\n";
    }
    QByteArray finish(const QByteArray& trailer)
    {
        const qsizetype begin = m_pdf.size();
        std::sort(m_offsets.begin(), m_offsets.end());
        m_pdf += "xref\n";
        for (const auto& [number, place] : m_offsets) {
            m_pdf +=
                QByteArray::number(number) + " 1\n" + QByteArray::number(place).rightJustified(10, '0') + " 00000 n \n";
        }
        m_pdf += "trailer\n<<\n" + trailer + ">>\nstartxref\n" + QByteArray::number(begin) + "\n%%EOF\n";
        return std::move(m_pdf);
    }

private:
    QByteArray m_pdf;
    std::vector<std::pair<int, qsizetype>> m_offsets;
};

}  // namespace

QByteArray addPdfOutline(const QByteArray& pdf, const std::vector<Bookmark>& bookmarks, const QString& language)
{
    const QByteArray end = pdf.mid(std::max<qsizetype>(0, pdf.lastIndexOf("trailer")));
    const int size = numberAfter(end, "/Size");
    const int root = numberAfter(end, "/Root");
    const int info = numberAfter(end, "/Info");
    const int before = numberAfter(end, "startxref");
    QByteArray catalogue = pdfObjectBody(pdf, root);
    const QByteArray tree = pdfObjectBody(pdf, numberAfter(catalogue, "/Pages"));
    std::vector<int> pages;
    const QRegularExpression child(QStringLiteral("(\\d+) 0 R"));
    const QString kids = QString::fromLatin1(tree.mid(tree.indexOf('['), tree.indexOf(']') - tree.indexOf('[')));
    for (auto found = child.globalMatch(kids); found.hasNext();) {
        pages.push_back(found.next().captured(1).toInt());
    }
    const qsizetype close = catalogue.lastIndexOf(">>");
    const bool fits = std::all_of(bookmarks.begin(), bookmarks.end(),
                                  [&](const Bookmark& each) { return each.page < int(pages.size()); });
    if (size == 0 || root == 0 || before == 0 || close < 0 || bookmarks.empty() || !fits) {
        return pdf;
    }

    PdfIncrementalUpdate update(pdf);
    const int count = int(bookmarks.size());
    catalogue.insert(close, "/Outlines " + pdfReference(size) + "\n/PageMode /UseOutlines\n/Lang (" +
                                language.toLatin1() + ")\n/ViewerPreferences << /DisplayDocTitle true >>\n");
    update.add(root, catalogue.trimmed());
    update.add(size, "<< /Type /Outlines /First " + pdfReference(size + 1) + " /Last " + pdfReference(size + count) +
                         " /Count " + QByteArray::number(count) + " >>");
    for (int i = 0; i < count; ++i) {
        const Bookmark& bookmark = bookmarks[std::size_t(i)];
        QByteArray item = "<< /Title " + pdfHexString(bookmark.title) + " /Parent " + pdfReference(size);
        item += i > 0 ? " /Prev " + pdfReference(size + i) : QByteArray();
        item += i + 1 < count ? " /Next " + pdfReference(size + i + 2) : QByteArray();
        item += " /Dest [" + pdfReference(pages[std::size_t(bookmark.page)]) + " /XYZ 0 " +
                QByteArray::number(bookmark.top, 'f', 1) + " 0] >>";
        update.add(size + 1 + i, item);
    }
    return update.finish("/Size " + QByteArray::number(size + 1 + count) + "\n/Root " + pdfReference(root) +
                         "\n/Info " + pdfReference(info) + "\n/Prev " + QByteArray::number(before) + "\n");
}

}  // namespace gossip::ui
