// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_source.h"
#include "datasets/tables/table_values.h"
#include "engine/core/spec/import_spec.h"

#include <QByteArray>

#include <iterator>
#include <random>
#include <set>

/// Builds CSV tables, and datasets from them, for tests.
namespace gossip::test {

inline std::span<const std::uint8_t> bytesOf(const QByteArray& text)
{
    return {reinterpret_cast<const std::uint8_t*>(text.data()), std::size_t(text.size())};
}

inline Result<datasets::CsvTable> readCsv(const QByteArray& text, const TextFormat& how = {})
{
    return datasets::readCsv(bytesOf(text), "a.csv", how);
}

/// Returns the scan of the given files. Aborts the test if one cannot be read.
inline datasets::TableScan scanOfTables(const std::vector<std::pair<std::string, QByteArray>>& files,
                                        const TextFormat& how = {})
{
    datasets::TableScan scan;
    for (const auto& [name, content] : files) {
        Result<datasets::CsvTable> table = readCsv(content, how);
        if (!table) {
            qFatal("%s", table.error().str().c_str());
        }
        scan.files.push_back({name, std::move(*table)});
    }
    return scan;
}

inline datasets::Layout layoutOfTables(const datasets::TableScan& scan)
{
    return datasets::layoutOf(*datasets::analyzeTable(scan, {}, {}));
}

inline Result<datasets::Manifest> manifestOfTables(const datasets::TableScan& scan, const DatasetSpec& spec = {})
{
    return datasets::manifestOf(*datasets::analyzeTable(scan, *spec.import, {}), spec, {});
}

/// Converts a table to a dataset in which every usable row is a training sample, unless the table gives its split.
/// Only the training samples have labels. Aborts the test if that fails.
inline Dataset trainingSetFromTable(const QByteArray& csv, const DatasetSpec& spec = {})
{
    const datasets::TableScan scan = scanOfTables({{"a.csv", csv}}, spec.import->text);
    const datasets::AnalyzedTable table = *datasets::analyzeTable(scan, *spec.import, {});
    Result<datasets::Manifest> manifest = datasets::manifestOf(table, spec, {});
    if (!manifest) {
        qFatal("%s", manifest.error().str().c_str());
    }
    std::set<std::string> classes;
    for (datasets::Sample& sample : manifest->samples) {
        if (sample.isUsable()) {
            sample.split = sample.givenSplit.value_or(datasets::Split::training);
            classes.insert(sample.foundClass);
        }
    }
    Dataset data;
    for (const datasets::Sample& sample : manifest->samples) {
        if (sample.split == datasets::Split::training) {
            data.train.labels.push_back(std::uint16_t(std::distance(classes.begin(), classes.find(sample.foundClass))));
        }
    }
    if (const Result<void> encoded = datasets::encodeTable(data, table, spec, manifest->samples, {}); !encoded) {
        qFatal("%s", encoded.error().str().c_str());
    }
    return data;
}

/// Returns a table whose class depends on column x, with a noise column and an irrelevant categorical column.
inline QByteArray syntheticCsvTable(int rows, unsigned seed)
{
    std::mt19937 random(seed);
    QByteArray csv = "x,noise,shift,class\n";
    for (int row = 0; row < rows; ++row) {
        const double x = double(random() % 10'000) / 1000.0;
        const double noise = double(random() % 10'000) / 100.0;
        csv += QByteArray::number(x) + ',' + QByteArray::number(noise) + ',' + "ABC"[random() % 3] + ',' +
               (x + double(random() % 1000) / 250.0 > 7.0 ? "bad" : "good") + '\n';
    }
    return csv;
}

}  // namespace gossip::test
