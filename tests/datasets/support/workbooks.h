// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/datasets/support/user_files.h"

#include <QByteArray>

namespace user_files {

/// Returns an .xlsx file with one sheet, from the content of its parts.
/// \param rows  The content of `sheetData`, and \p strings and \p styles that of their root elements.
/// \param prolog  Precedes the root element of the sheet.
inline QByteArray workbook(const QByteArray& rows, const QByteArray& strings = {}, const QByteArray& styles = {},
                           const QByteArray& prolog = {})
{
    const QByteArray relations = "<Relationships><Relationship Id='a' Type='x/worksheet' Target='/xl/s.xml'/>"
                                 "<Relationship Id='b' Type='x/sharedStrings' Target='t.xml'/>"
                                 "<Relationship Id='c' Type='x/styles' Target='f.xml'/></Relationships>";
    return zip({{"xl/workbook.xml", "<x:workbook><x:sheets><x:sheet name='Data' r:id='a'/></x:sheets></x:workbook>"},
                {"xl/_rels/workbook.xml.rels", relations},
                {"xl/s.xml", prolog + "<worksheet><sheetData>" + rows + "</sheetData></worksheet>"},
                {"xl/t.xml", "<sst>" + strings + "</sst>"},
                {"xl/f.xml", "<styleSheet>" + styles + "</styleSheet>"}});
}

}  // namespace user_files
