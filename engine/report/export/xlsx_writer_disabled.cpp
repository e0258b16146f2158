// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/xlsx_writer.h"

/// Replaces xlsx_writer.cpp in builds without libxlsxwriter.
namespace gossip {

Result<std::vector<LocalizedText>> writeWorkbook(const std::string& /*folder*/, const std::string& /*path*/,
                                                 const StudyExportOptions& /*options*/)
{
    return error(GOSSIP_TEXT("This program was built without the Excel export. Export a CSV table instead."));
}

}  // namespace gossip
