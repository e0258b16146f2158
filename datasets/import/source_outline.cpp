// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/source_outline.h"

#include "datasets/images/image_store.h"
#include "datasets/tables/label_columns.h"
#include "datasets/tables/table_preprocessing.h"
#include "datasets/tables/table_roles.h"

#include <algorithm>

namespace gossip::datasets {

namespace {

/// The names, reports and hashes that the import keeps for each image or row.
constexpr double kImportBytesPerSample = 1000.0;

void addToOutline(DataOutline& outline, const std::string& column, ColumnReport::Role role)
{
    if (role == ColumnReport::Role::group || role == ColumnReport::Role::split) {
        outline.groupingColumns.push_back(column);
    } else if (role == ColumnReport::Role::number || role == ColumnReport::Role::category) {
        outline.inputColumns.push_back(column);
    }
}

}  // namespace

Result<DataOutline> outlineImages(const ImageSource& source, const DatasetSpec& spec)
{
    const std::vector<ImageFile>& files = source.files->files();
    // The samples that are not for training are copied. Of a split that the source gives, that may be nearly all.
    const bool hasGivenSplit = std::ranges::any_of(files, [](const ImageFile& file) { return file.split.has_value(); });
    const double copied =
        hasGivenSplit || spec.split.kind == SplitKind::group ? 1.0 : spec.split.testShare + spec.split.validationShare;
    const Result<double> decoding = estimateDecodingBytes(*source.files, spec.import, copied);
    GOSSIP_TRY(decoding);
    DataOutline outline{.loadBytes = *decoding + kImportBytesPerSample * double(files.size()),
                        .images = double(files.size())};
    for (const ColumnReport& column : source.columns) {
        addToOutline(outline, column.name, column.role);
    }
    outline.labelColumn = labelColumnsName(source.columns);
    // A site's policy treats these choices like that of a label column, because they too decide which names are sent.
    if (!source.classPattern.empty() || source.hasUnusualClassLevel) {
        outline.labelColumn = source.hasUnusualClassLevel ? "dataset.import.levels" : source.classPattern;
    }
    return outline;
}

Result<DataOutline> outlineTable(const CsvTable& table, const DatasetSpec& spec)
{
    constexpr double kCopiesOfText = 4.0;  // The file, its decoded text and the cells, in buffers that grow.
    const Result<ColumnRoles> chosen = chooseColumnRoles(table, spec.path, spec);
    GOSSIP_TRY(chosen);
    DataOutline outline{.labelColumn = labelColumnsName(table, chosen->label)};
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        addToOutline(outline, table.columns[column], chosen->roles[column]);
    }
    if (!spec.split.timeColumn.empty()) {
        outline.groupingColumns.push_back(spec.split.timeColumn);  // It selects the training rows.
    }
    double inputs = 0.0;
    for (const std::size_t column : chosen->featureColumns()) {
        const ColumnStats& stats = chosen->stats[column];
        inputs += stats.isNumber ? 1.0 : double(std::min(stats.distinct, kMaxCategories) + 1);
    }
    for (const auto& [column, categories] : spec.import.categories) {
        inputs += double(categories.size());
    }
    const double perRow = kImportBytesPerSample + sizeof(float) * (inputs + 2.0 * double(table.columns.size()));
    outline.loadBytes = kCopiesOfText * double(table.fileBytes) + perRow * double(table.rowCount());
    return outline;
}

}  // namespace gossip::datasets
