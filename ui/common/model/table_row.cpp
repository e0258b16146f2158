// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/table_row.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kCellSignificantDigits = 6;  // The precision of a float.

/// Formats one cell.
/// \param values  The column's features: a single number, or a one-hot encoding of the category.
QString cellText(const FeatureColumn& column, const float* values)
{
    if (column.categories.empty()) {
        return QLocale().toString(double(*values), 'g', kCellSignificantDigits);
    }
    const auto category = std::size_t(std::find(values, values + column.width(), 1.0F) - values);
    if (category >= column.categories.size()) {
        return QStringLiteral("–");
    }
    return QString::fromStdString(column.categories[category]);
}

}  // namespace

QString rowText(const gossip::LabeledSamples& split, std::size_t number)
{
    if (!split.pixels.empty() || number >= split.origins.size()) {
        return {};
    }
    // The import names a row "row 17" in every language, so the word is translated here.
    constexpr QLatin1String kRowPrefix("row ");
    QString name = QString::fromStdString(split.origins[number].name);
    if (!name.startsWith(kRowPrefix)) {
        return name;
    }
    //: A row of a table, by its number in the spreadsheet
    return QCoreApplication::translate("gossip::ui::TableRow", "Row %1").arg(name.mid(kRowPrefix.size()));
}

QStringList cellTexts(const gossip::Dataset& data, const gossip::LabeledSamples& split, std::size_t number)
{
    const TablePreprocessing* preprocessing = data.import.preprocessing.table();
    if (preprocessing == nullptr || split.values.size() < (number + 1) * preprocessing->width()) {
        return {};
    }
    const float* values = split.values.data() + number * preprocessing->width();
    QStringList cells;
    for (const FeatureColumn& column : preprocessing->columns) {
        cells << QString::fromStdString(column.name) + QLatin1String(": ") + cellText(column, values);
        values += column.width();
    }
    return cells;
}

}  // namespace gossip::ui
