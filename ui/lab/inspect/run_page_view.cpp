// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/run_page_view.h"

#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/theme.h"

#include <QBoxLayout>
#include <QGridLayout>

namespace gossip::ui {

namespace {

QLabel* makeLargeResultLabel(const QString& text, int pixelSize)
{
    QLabel* label = makePlainLabel(text, "title");
    label->setFont(uiFont(pixelSize, true));
    return label;
}

QLayout* makeKeyMetricGrid(const std::vector<report::KeyMetric>& metrics)
{
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(24);
    grid->setVerticalSpacing(0);
    int column = 0;
    for (const report::KeyMetric& metric : metrics) {
        grid->addWidget(makePlainLabel(engineText(metric.name), "muted"), 0, column);
        grid->addWidget(makeLargeResultLabel(engineText(metric.value), 20), 1, column);
        grid->addWidget(makePlainLabel(engineText(metric.note), "muted"), 2, column);
        grid->setColumnStretch(column++, 1);
    }
    return grid;
}

QString runSmallPrint(const report::RunPage& page)
{
    QStringList lines;
    for (const LocalizedText& note : page.notes) {
        lines << engineText(note);
    }
    return lines.join(u'\n');
}

}  // namespace

RunPageView::RunPageView(const QString& headline, const report::RunPage& page, QWidget* parent) : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(10);
    column->addWidget(makeLargeResultLabel(headline, 16));
    for (const LocalizedText& warning : page.warnings) {
        column->addWidget(makePlainLabel(engineText(warning), "warning"));
    }
    column->addLayout(makeKeyMetricGrid(page.keyFigures));
    column->addLayout(makeKeyMetricGrid(page.errorFigures));
    QLabel* smallPrint = makePlainLabel(runSmallPrint(page), "muted");
    smallPrint->setFont(uiFont(12));
    column->addWidget(smallPrint);
}

}  // namespace gossip::ui
