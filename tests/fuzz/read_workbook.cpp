// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_table.h"
#include "tests/datasets/support/workbooks.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

/// An input is either a whole file or, since the checksums of zip would stop most mutations, the rows, strings and
/// styles of a workbook, separated by bars.
std::vector<QByteArray> fuzz::seeds()
{
    const QByteArray rows = "<row r='2'><c r='B2' t='s'><v>0</v></c><c t='inlineStr'><is><t>b_x000D_</t></is></c></row>"
                            "<row><c r='B3' s='1'><v>46000.5</v></c><c t='b'><v>1</v></c><c><f>A1</f><v>2</v></c></row>"
                            "<row><c r='C4' s='2'><f>1</f><v>0.5</v></c></row>";
    const QByteArray strings = "<si><r><t>a</t></r><rPh><t>x</t></rPh></si>";
    const QByteArray styles = "<numFmt numFmtId='164' formatCode='[Red]yy\"y\"\\ h:mm'/>"
                              "<cellXfs><xf/><xf numFmtId='164'/><xf numFmtId='9'/></cellXfs>";
    return {rows + '|' + strings + '|' + styles, user_files::workbook(rows, strings, styles)};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    QByteArray file(reinterpret_cast<const char*>(data), qsizetype(size));
    if (!file.startsWith("PK")) {
        const QByteArrayList parts = file.split('|');
        file = user_files::workbook(parts.value(0), parts.value(1), parts.value(2));
    }
    const auto table =
        datasets::readCsv({reinterpret_cast<const std::uint8_t*>(file.data()), std::size_t(file.size())}, "a.xlsx");
    if (!table) {
        fuzz::mustBeOneSentence(table.error().message);
        return 0;
    }
    for (std::size_t row = 0; row < table->rowCount(); ++row) {
        for (std::size_t column = 0; column < table->columns.size(); ++column) {
            fuzz::must(fuzz::isOneLine(std::string(table->cell(row, column))));
        }
    }
    return 0;
}
