// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/mistakes_view.h"

#include "engine/learning/scores/inspection.h"
#include "ui/common/display_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/sample_grid.h"
#include "ui/common/model/table_row.h"
#include "ui/common/sample_image.h"

#include <QBoxLayout>
#include <QCoreApplication>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kMaxShownMistakes = 30;

/// Describes a test sample of a table by its row number, if it has one, and its cells.
QString mistakeRowDetails(const Dataset& dataset, std::size_t sample)
{
    const QString row = rowText(dataset.test, sample);
    QString cells = cellTexts(dataset, dataset.test, sample).join(QLatin1String(", "));
    if (row.isEmpty()) {
        return cells;  // The playground's points come from no file.
    }
    return QCoreApplication::translate("gossip::ui::MistakesView", "%1: %2").arg(row, cells);
}

SampleTile mistakeTile(const ConfidentMistake& entry, const Dataset& dataset)
{
    const auto className = [&dataset](int label) {
        return classText(dataset.classNames[std::size_t(label)], dataset.classNames);
    };
    const LabeledSamples& test = dataset.test;
    const std::size_t sample = entry.mistake.image;
    SampleTile tile;
    tile.image = sampleImage(test, dataset.shape, sample);
    tile.caption = {className(entry.mistake.truth), QStringLiteral("→ ") + className(entry.mistake.predicted),
                    percentText(entry.probability, 0)};
    if (tile.image.isNull()) {
        tile.details = mistakeRowDetails(dataset, sample);
    } else if (test.origins.empty()) {
        tile.details = tile.caption.join(u' ');
    } else {
        tile.details = QString::fromStdString(test.origins[sample].name);
    }
    return tile;
}

}  // namespace

MistakesView::MistakesView(const Evaluation& evaluation, const Dataset& dataset, QWidget* parent) : QWidget(parent)
{
    const std::vector<ConfidentMistake> mistakes = mistakesByConfidence(evaluation, dataset.test);
    std::vector<SampleTile> tiles;
    for (std::size_t i = 0; i < std::min(mistakes.size(), kMaxShownMistakes); ++i) {
        tiles.push_back(mistakeTile(mistakes[i], dataset));
    }
    auto* grid = new SampleGrid(this);
    grid->setAccessibleName(tr("Confident mistakes"));
    grid->setTiles(tiles);
    const QString note =
        tiles.empty()
            ? tr("The model makes no confident mistake on the test data.")
            : tr("The model's most confident errors, each with its label, the prediction and the confidence.");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(makePlainLabel(note, "muted"));
    column->addWidget(grid);
}

}  // namespace gossip::ui
