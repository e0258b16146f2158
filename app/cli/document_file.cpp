// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/document_file.h"

#include "engine/core/platform/system_info.h"

#ifdef GOSSIP_REPORTS
#include "ui/report/report_file.h"
#endif

namespace gossip::cli {

std::string orSystemLanguage(const std::string& language)
{
    if (!language.empty()) {
        return language;
    }
    return platform::userLocale().starts_with("ja") ? "ja" : "en";
}

#ifdef GOSSIP_REPORTS

Result<void> writeDocument(const report::Document& document, const std::string& file, const std::string& language)
{
    return ui::writeReport(document, file, orSystemLanguage(language));
}

Result<TextTranslator> exportTranslator(const std::string& language)
{
    return ui::translatorFor(orSystemLanguage(language));
}

#else

Result<void> writeDocument(const report::Document&, const std::string&, const std::string&)
{
    return error("This build cannot write reports or charts because it has no Qt. Rebuild with GOSSIP_GUI=ON");
}

Result<TextTranslator> exportTranslator(const std::string& language)
{
    if (language == "ja") {
        return error("This build has no Japanese texts because it has no Qt. Rebuild with GOSSIP_GUI=ON");
    }
    return TextTranslator(&LocalizedText::str);
}

#endif

}  // namespace gossip::cli
