// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/text/csv_header.h"
#include "engine/run/folder/csv_builder.h"
#include "engine/run/folder/csv_reader.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

namespace gossip {

/// Writes and reads a column that is not simply a member of the row.
template <class Row>
struct CsvConversion {
    std::function<void(CsvBuilder&, const Row&)> write;  ///< Appends exactly one field.
    /// Returns false if the field is invalid. The earlier columns of the row have already been read.
    std::function<bool(const std::string& field, Row&)> read;
};

/// One column of a CSV file. The type of a member determines its format (see CsvBuilder and parseCsvField()).
template <class Row>
struct CsvColumn {
    const char* name;
    std::variant<double Row::*, std::optional<double> Row::*, std::uint64_t Row::*, int Row::*, bool Row::*,
                 std::string Row::*, CsvConversion<Row>>
        value;
};

/// The format of one CSV file: the list of columns from which its header, its writing and its reading follow.
///
/// Threading: the tables are immutable and can be used on any thread.
template <class Row>
struct CsvSchema {
    const char* fileName;
    std::vector<CsvColumn<Row>> columns;
    std::size_t addedColumns = 0;  ///< How many of the last columns older files may lack.

    [[nodiscard]] std::vector<std::string> columnNames() const
    {
        std::vector<std::string> names;
        for (const CsvColumn<Row>& column : columns) {
            names.emplace_back(column.name);
        }
        return names;
    }

    /// Appends \p row as one line.
    void append(CsvBuilder& csv, const Row& row) const
    {
        const auto write = [&]<class Value>(const Value& value) {
            if constexpr (std::is_member_pointer_v<Value>) {
                csv.field(row.*value);
            } else {
                value.write(csv, row);
            }
        };
        for (const CsvColumn<Row>& column : columns) {
            std::visit(write, column.value);
        }
        csv.endLine();
    }

    /// Returns the contents of a whole file.
    [[nodiscard]] std::string text(const std::vector<Row>& rows) const
    {
        CsvBuilder csv;
        for (const Row& row : rows) {
            append(csv, row);
        }
        return csvHeader(columnNames()) + csv.text();
    }

    /// Returns the schema by which to parse a file that begins with \p header, or nullopt if it is no such table.
    [[nodiscard]] std::optional<CsvSchema> forHeader(const std::vector<std::string>& header) const
    {
        CsvSchema found = *this;
        if (header.size() < columns.size() && header.size() + addedColumns >= columns.size()) {
            found.columns.erase(found.columns.begin() + std::ssize(header), found.columns.end());
        }
        return header == found.columnNames() ? std::optional(found) : std::nullopt;
    }

    /// Parses one untrusted line. Returns nullopt if a field or the number of fields is invalid.
    [[nodiscard]] std::optional<Row> parse(const std::vector<std::string>& fields) const
    {
        if (fields.size() != columns.size()) {
            return std::nullopt;
        }
        Row row;
        for (std::size_t i = 0; i < fields.size(); ++i) {
            const auto read = [&]<class Value>(const Value& value) {
                if constexpr (std::is_member_pointer_v<Value>) {
                    return parseCsvField(fields[i], row.*value);
                } else {
                    return value.read(fields[i], row);
                }
            };
            if (!std::visit(read, columns[i].value)) {
                return std::nullopt;
            }
        }
        return row;
    }
};

}  // namespace gossip
