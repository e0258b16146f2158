// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/document_file.h"

#include "cli/common/output.h"

#ifdef GOSSIP_REPORTS

#include "ui/report/report_file.h"

#include <cstdlib>
#include <string_view>

namespace gossip::cli {

namespace {

/// Determines the language from the POSIX locale variables.
std::string systemLanguage()
{
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        if (const char* value = std::getenv(name); value != nullptr && *value != '\0') {
            return std::string_view(value).starts_with("ja") ? "ja" : "en";
        }
    }
    return "en";
}

}  // namespace

int writeDocument(const std::string& file, const std::string& language, const DocumentFactory& make)
{
    const Result<report::Document> document = make();
    if (!document) {
        return printDiagnostic(document.error().str(), kExitBadInput);
    }
    const Result<void> written = ui::writeReport(*document, file, language.empty() ? systemLanguage() : language);
    return written ? kExitDone : printDiagnostic(written.error().str(), kExitFailed);
}

int writeDocumentCharts(const std::string& file, const std::string& language, const report::Document& document)
{
    const Result<void> written = ui::writeCharts(document, file, language.empty() ? systemLanguage() : language);
    return written ? kExitDone : printDiagnostic(written.error().str(), kExitBadInput);
}

Result<TextTranslator> exportTranslator(const std::string& language)
{
    return ui::translatorFor(language.empty() ? systemLanguage() : language);
}

}  // namespace gossip::cli

#else

namespace gossip::cli {

int writeDocument(const std::string&, const std::string&, const DocumentFactory&)
{
    return printDiagnostic("This build cannot write reports because it has no Qt. Rebuild with GOSSIP_GUI=ON",
                           kExitFailed);
}

int writeDocumentCharts(const std::string&, const std::string&, const report::Document&)
{
    return printDiagnostic("This build cannot draw charts because it has no Qt. Rebuild with GOSSIP_GUI=ON",
                           kExitFailed);
}

Result<TextTranslator> exportTranslator(const std::string& language)
{
    if (language == "ja") {
        return error("This build has no Japanese texts because it has no Qt. Rebuild with GOSSIP_GUI=ON");
    }
    return TextTranslator(&LocalizedText::str);
}

}  // namespace gossip::cli

#endif
