// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_source.h"
#include "datasets/tables/table_values.h"
#include "engine/core/spec/import_spec.h"
#include "tests/fuzz/fuzz_target.h"

#include <algorithm>
#include <cmath>

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    QByteArray csv = "Teil,Länge [mm],Gewicht,\"Ort, Halle\",Klasse\r\n";
    for (int row = 0; row < 12; ++row) {
        const char* const place = row % 3 == 0 ? ",Süd" : ",\"Nord \"\"1\"\"\"";
        csv += QByteArray::number(row * 7 % 60) + ",\"" + QByteArray::number(row * row % 17) + ",5\"," +
               QByteArray::number(row % 11) + place + (row % 2 == 0 ? ",gut\r\n" : ",schlecht\r\n");
    }
    QByteArray series = "time,site,part id,x,split,class\n";
    for (int row = 0; row < 60; ++row) {
        const char* const site = row % 3 == 0 ? ",A,P" : ",B,P";
        const char* const split = row < 40 ? ",train" : ",test";
        series += "2026/3/2 10:" + QByteArray::number(row) + site + QByteArray::number(row / 2) + ',' +
                  QByteArray::number(row * (100 - row)) + split + (row / 8 % 2 == 0 ? ",ok\n" : ",ng\n");
    }
    return {csv, series, "a\tb\tc\n1\t1e3\tx\n2\t-,5\ty\n\n3\t\tx\nTotal\t5\t\n",
            "Record,,\n\nNo,size,,class\n,w,h,\n1,\"1,200\",５%,OK\n2,▲3,#REF!,〃\n3,4,5%,NG\n合計,8,,\n",
            "a;\x95\x5C;c\n1,152;-9999;x\n470;2;y\n"};
}

/// Imports a table with all its usable rows as training data, and then reads it again as prediction does.
static Result<void> importAndPredict(std::span<const std::uint8_t> bytes)
{
    Result<datasets::CsvTable> table = datasets::readCsv(bytes, "a.csv");
    GOSSIP_TRY(table);
    const datasets::TableScan scan{{{"a.csv", std::move(*table)}}};
    const DatasetSpec spec;
    const datasets::AnalyzedTable analyzed = *datasets::analyzeTable(scan, *spec.import, {});
    fuzz::must(datasets::layoutOf(analyzed).columns.size() == scan.files[0].table.columns.size());
    Result<datasets::Manifest> manifest = datasets::manifestOf(analyzed, spec, {});
    GOSSIP_TRY(manifest);
    for (const datasets::DataWarning& warning : manifest->warnings) {
        fuzz::mustBeOneSentence(warning.text);
    }
    std::size_t used = 0;
    for (datasets::Sample& sample : manifest->samples) {
        sample.split = sample.isUsable() ? datasets::Split::training : datasets::Split::excluded;
        used += sample.isUsable() ? 1U : 0U;
    }
    Dataset set;
    GOSSIP_TRY(datasets::encodeTable(set, analyzed, spec, manifest->samples, {}));
    fuzz::must(used > 0 && set.train.values.size() == used * set.shape.size() &&
               std::ranges::all_of(set.train.values, [](float value) { return std::isfinite(value); }));
    const auto rows = datasets::applyTablePreprocessing(*set.import.preprocessing.table(), bytes, "a.csv");
    GOSSIP_TRY(rows);
    fuzz::must(rows->samples.values.size() == rows->rowNumbers.size() * set.shape.size());
    return {};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    if (const Result<void> done = importAndPredict({data, size}); !done) {
        fuzz::mustBeOneSentence(done.error().message);
    }
    return 0;
}
