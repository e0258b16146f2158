// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/manual.h"

#include "ui/common/language.h"
#include "ui/help/manual_tables.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QSaveFile>
#include <QWidget>

#include <algorithm>

namespace gossip::ui {

namespace {

/// Its heading IDs are the object names of the widgets described.
const QString kWindowChapter = QStringLiteral("window.html");

QString readResource(const QString& name)
{
    QFile file(QStringLiteral(":/manual/") + name);
    if (!file.open(QIODevice::ReadOnly)) {
        qFatal("%s is missing from the program's resources.", qPrintable(name));
    }
    return QString::fromUtf8(file.readAll());
}

/// Converts HTML to plain text by removing tags and decoding entities.
QString htmlToPlainText(QString html)
{
    static const QRegularExpression blocks(QStringLiteral("</?(p|li|td|th|pre|h\\d)\\b[^>]*>"));
    static const QRegularExpression tags(QStringLiteral("<[^>]*>"));
    html.replace(blocks, QStringLiteral(" ")).remove(tags);
    html.replace(QLatin1String("&lt;"), QLatin1String("<")).replace(QLatin1String("&gt;"), QLatin1String(">"));
    return html.replace(QLatin1String("&quot;"), QLatin1String("\""))
        .replace(QLatin1String("&amp;"), QLatin1String("&"));
}

/// Returns a chapter as a standalone web page with links to the other chapters.
QString webPage(const Manual& manual, const QString& file)
{
    QString title;
    QString navigation;
    for (const Manual::Section& section : manual.sections()) {
        if (section.level == 1) {
            navigation += QStringLiteral("<a href=\"%1\">%2</a>\n").arg(section.link, section.title.toHtmlEscaped());
            title = section.link == file ? section.title : title;
        }
    }
    return QStringLiteral(
               "<!DOCTYPE html>\n<html lang=\"%1\">\n<head>\n<meta charset=\"utf-8\">\n"
               "<meta name=\"viewport\" content=\"width=device-width\">\n<title>%2 · Gossip Lab</title>\n"
               "<style>\n%3</style>\n</head>\n<body>\n<nav>\n%4</nav>\n<main>\n%5</main>\n</body>\n</html>\n")
        .arg(Language::current(), title.toHtmlEscaped(), readResource(QStringLiteral("web.css")), navigation,
             manual.html(file));
}

}  // namespace

const QStringList& Manual::files()
{
    static const QStringList names = {
        QStringLiteral("index.html"),    QStringLiteral("window.html"),      QStringLiteral("own-data.html"),
        QStringLiteral("study.html"),    QStringLiteral("several-pcs.html"), QStringLiteral("it-guide.html"),
        QStringLiteral("trouble.html"),  QStringLiteral("terms.html"),       QStringLiteral("protocols.html"),
        QStringLiteral("settings.html"), QStringLiteral("files.html"),       QStringLiteral("commands.html"),
        QStringLiteral("controls.html")};
    return names;
}

Manual::Manual(const QString& controlsHtml)
{
    static const QRegularExpression placeholder(QStringLiteral("<!--(\\w+) ?([^>]*)-->"));
    for (const QString& file : files()) {
        const QString written = readResource(Language::current() + QLatin1Char('/') + file);
        QString html;
        qsizetype end = 0;
        for (auto found = placeholder.globalMatch(written); found.hasNext();) {
            const QRegularExpressionMatch table = found.next();
            html += written.mid(end, table.capturedStart() - end) +
                    manualTable(table.captured(1), table.captured(2), controlsHtml);
            end = table.capturedEnd();
        }
        addChapter(file, html + written.mid(end));
    }
}

void Manual::addChapter(const QString& file, const QString& html)
{
    static const QRegularExpression heading(QStringLiteral("<h([1-4])(?: id=\"([^\"]*)\")?>(.*?)</h\\1>"));
    m_html.insert(file, html);
    for (auto found = heading.globalMatch(html); found.hasNext();) {
        const QRegularExpressionMatch title = found.next();
        const qsizetype end = found.hasNext() ? found.peekNext().capturedStart() : html.size();
        const QString id = title.captured(2);
        m_sections.append(
            {id.isEmpty() ? file : file + QLatin1Char('#') + id, htmlToPlainText(title.captured(3)).simplified(),
             title.captured(1).toInt(),
             normalizeForSearch(htmlToPlainText(html.mid(title.capturedStart(), end - title.capturedStart())))});
    }
}

QString Manual::linkFor(const QWidget* control) const
{
    const auto findLink = [this](const auto& isIt) {
        const auto found = std::find_if(m_sections.begin(), m_sections.end(), isIt);
        return found == m_sections.end() ? QString() : found->link;
    };
    for (; control != nullptr; control = control->parentWidget()) {
        const QString own = kWindowChapter + QLatin1Char('#') + control->objectName();
        QString found = findLink([&own](const Section& section) { return section.link == own; });
        for (const QString& text : {control->accessibleDescription(), control->whatsThis()}) {
            const QString words = normalizeForSearch(text);
            if (found.isEmpty() && !words.isEmpty()) {
                found = findLink([&words](const Section& section) { return section.searchText.contains(words); });
            }
        }
        if (found.isEmpty()) {
            found = control->property("manual").toString();
        }
        if (!found.isEmpty()) {
            return found;
        }
    }
    return {};
}

QString Manual::normalizeForSearch(const QString& text)
{
    return text.normalized(QString::NormalizationForm_KC).toCaseFolded().simplified();
}

bool Manual::writePages(const QString& folder) const
{
    const QDir pages(folder);
    return pages.mkpath(QStringLiteral(".")) && std::all_of(files().begin(), files().end(), [&](const QString& name) {
               QSaveFile file(pages.filePath(name));
               return file.open(QIODevice::WriteOnly) && file.write(webPage(*this, name).toUtf8()) > 0 && file.commit();
           });
}

}  // namespace gossip::ui
