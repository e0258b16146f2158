// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/export/run_export.h"
#include "engine/study/study.h"

#include <xlsxwriter.h>

namespace gossip {

/// Adds two sheets to \p book: the study's page, with its values and their intervals as numbers, and the numbers of
/// samples by site and class.
void writeStudySheets(lxw_workbook* book, const Study& study, const TextTranslator& translate);

}  // namespace gossip
