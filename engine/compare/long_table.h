// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/run_migration.h"
#include "engine/run/folder/run_tables.h"

#include <algorithm>
#include <concepts>
#include <functional>
#include <iterator>
#include <string>
#include <vector>

namespace gossip {

/// Joins one table of several runs, each row after the labels of its run. This long format is the one that data frames
/// expect.
template <class Row>
class LongTable {
public:
    /// Appends the labels of a row.
    using Labeler = std::function<void(CsvBuilder&, const Row&)>;

    LongTable(const CsvSchema<Row>& table, std::vector<std::string> labelNames) : m_table(table)
    {
        std::ranges::move(table.columnNames(), std::back_inserter(labelNames));
        m_text = csvHeader(labelNames);
    }

    /// Adds the rows of the run in \p folder, which may be in progress. Returns false if its table is damaged; the rows
    /// before the damage are added. A table that the user has deleted has no rows.
    /// \param labels  The fields with which each row begins, before those of \p labelRow.
    bool add(const std::string& folder, const CsvBuilder& labels, const Labeler& labelRow = {})
    {
        CsvReader reader(folder + '/' + m_table.fileName);
        const std::optional<CsvSchema<Row>> stored = reader.next() ? m_table.forHeader(reader.fields()) : m_table;
        while (stored && reader.next()) {
            std::optional<Row> row = stored->parse(reader.fields());
            if (!row) {
                return false;
            }
            if constexpr (std::same_as<Row, MetricsRow>) {
                if (stored->columns.size() < m_table.columns.size()) {
                    row->version = versionOfEarlierRow(*row);
                }
            }
            CsvBuilder line = labels;
            if (labelRow) {
                labelRow(line, *row);
            }
            m_table.append(line, *row);
            m_text += line.text();
        }
        return stored && !reader.isMalformed();
    }

    [[nodiscard]] const std::string& text() const { return m_text; }

private:
    const CsvSchema<Row>& m_table;
    std::string m_text;
};

}  // namespace gossip
