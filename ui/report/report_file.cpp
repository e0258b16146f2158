// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/report_file.h"

#include "engine/run/scenario/provenance.h"
#include "ui/report/pdf_report.h"
#include "ui/report/slide.h"

#include <QFileInfo>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QLoggingCategory>
#include <QSaveFile>

#include <memory>

namespace gossip::ui {

namespace {

/// Creates the offscreen application that Qt needs for typesetting. Returns nullptr if an application already exists.
std::unique_ptr<QGuiApplication> ensureOffscreenApplication()
{
    if (QCoreApplication::instance() != nullptr) {
        return nullptr;
    }
    qputenv("QT_QPA_PLATFORM", "offscreen");
    // Silence warnings about missing desktop directories.
    QLoggingCategory::setFilterRules(QStringLiteral("default.warning=false"));
    static int count = 1;
    static char name[] = "gossiplab";
    static char* arguments[] = {name, nullptr};
    return std::make_unique<QGuiApplication>(count, arguments);
}

bool endsWith(const std::string& path, const char* ending)
{
    return QString::fromStdString(path).endsWith(QLatin1String(ending), Qt::CaseInsensitive);
}

/// Fails if the text of a file would be drawn as boxes. SVG uses the fonts of the PC that shows it.
Result<void> checkFontFor(const std::string& path, bool hasJapanese)
{
    const bool usesViewerFonts = endsWith(path, ".svg");
    if (hasJapanese && !usesViewerFonts && QFontDatabase::families(QFontDatabase::Japanese).isEmpty()) {
        return error(QT_TRANSLATE_NOOP("engine", "Japanese text cannot be drawn, because no Japanese font is "
                                                 "installed. Install the package fonts-noto-cjk."));
    }
    return {};
}

}  // namespace

TextTranslator translatorFor(const std::string& language)
{
    return [translator = std::make_shared<const ReportLanguage>(language)](const LocalizedText& message) {
        return translator->text(message).toStdString();
    };
}

bool hasReportExtension(const std::string& path)
{
    return endsWith(path, ".pdf");
}

Result<void> writeCharts(const report::Document& document, const std::string& path, const std::string& language)
{
    const std::vector<report::Figure> charts = report::mainChartsOf(document);
    if (charts.empty()) {
        return error(QT_TRANSLATE_NOOP("engine", "This folder has no charts. Use the folder of a run or comparison."));
    }
    const std::unique_ptr<QGuiApplication> application = ensureOffscreenApplication();
    GOSSIP_TRY(checkFontFor(path, language == "ja"));
    const ReportLanguage texts(language);
    QString caption = texts.text(document.conditions);
    for (const LocalizedText& part : document.chartContext) {
        caption += QStringLiteral(" · ") + texts.text(part);
    }
    const Slide slide = slideOf(charts, texts.textFunction(), caption, document.scenario);
    const QString name = QString::fromStdString(path);
    if (!(endsWith(path, ".svg") ? slide.saveSvg(name) : slide.savePng(name))) {
        return error(QT_TRANSLATE_NOOP("engine", "Cannot write %1. Check that its folder exists and is writable."),
                     {path});
    }
    return {};
}

Result<void> writeReport(const report::Document& document, const std::string& path, const std::string& language)
{
    const std::unique_ptr<QGuiApplication> application = ensureOffscreenApplication();
    const QString name = QString::fromStdString(path);
    QSaveFile file(name);
    bool written = file.open(QIODevice::WriteOnly);
    if (written) {
        const ReportLanguage reportLanguage(language);
        const std::string provenance = provenanceJson(document.scenario, QFileInfo(name).absolutePath().toStdString());
        const QByteArray bytes = renderPdf(document, reportLanguage, provenance);
        GOSSIP_TRY(checkFontFor(path, reportLanguage.hasReturnedJapanese()));
        written = !bytes.isEmpty() && file.write(bytes) == bytes.size();
        written = written && file.commit();  // Without commit(), the old file is kept.
    }
    if (!written) {
        return error(QT_TRANSLATE_NOOP("engine", "Cannot write %1: %2. Choose a writable folder."),
                     {path, file.errorString().toStdString()});
    }
    return {};
}

}  // namespace gossip::ui
