// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_reader.h"
#include "datasets/tables/table_values.h"

#include <QByteArray>

#include <algorithm>
#include <random>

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

/// Converts a table to a dataset in which every usable row is a training sample.
inline Dataset trainingSetFromTable(const datasets::CsvTable& table, datasets::TableSamples found)
{
    Dataset data;
    for (datasets::SampleReport& sample : found.samples) {
        if (sample.reason.text.empty()) {
            const auto name = std::find(found.foundClasses.begin(), found.foundClasses.end(), sample.foundClass);
            data.train.labels.push_back(std::uint16_t(name - found.foundClasses.begin()));
            sample.part = datasets::Split::training;
        }
    }
    (void)datasets::encodeTableFeatures(data, table, found.features, found.samples,
                                        {});  // Only listed categories fail.
    return data;
}

/// Parses \p csv and converts it likewise. Aborts the test if that fails.
inline Dataset trainingSetFromTable(const QByteArray& csv, const DatasetSpec& spec = {})
{
    const auto table = readCsv(csv);
    auto found = table ? datasets::analyzeTable(*table, "a.csv", spec) : Result<datasets::TableSamples>(table.error());
    if (!found) {
        qFatal("%s", found.error().str().c_str());
    }
    return trainingSetFromTable(*table, std::move(*found));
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
