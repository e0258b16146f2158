// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/problem_view.h"

#include "engine/learning/data/partition.h"
#include "ui/common/display_text.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

/// Returns an image of the class \p label, which is a different one for each \p worker.
QImage trainingImage(const Dataset& dataset, std::size_t label, std::size_t worker)
{
    std::size_t skipped = 0;
    for (std::size_t sample = 0; sample < dataset.train.count(); ++sample) {
        if (dataset.train.labels[sample] != label) {
            continue;
        }
        if (skipped == worker) {
            return sampleImage(dataset.train, dataset.shape, sample);
        }
        ++skipped;
    }
    return {};
}

void paintUnseenClass(QPainter& painter, const QRectF& place)
{
    painter.setPen(QPen(theme().border, 1.0, Qt::DashLine));
    painter.drawRect(place);
    painter.setPen(theme().muted);
    painter.drawText(place, Qt::AlignCenter | Qt::TextWordWrap, ProblemView::tr("Never seen"));
}

}  // namespace

ProblemView::ProblemView(const LabSession& lab, QWidget* parent) : QWidget(parent), m_lab(lab)
{
    setAccessibleName(tr("The defects that each factory has seen"));
    connect(&lab, &LabSession::runsChanged, this, qOverload<>(&QWidget::update));
}

void ProblemView::paintEvent(QPaintEvent*)
{
    const DatasetPtr dataset = m_lab.shownDataset();
    if (!dataset) {
        return;
    }
    const Result<ClassMatrix> counts = classCounts(m_lab.shownScenario(), *dataset);
    if (!counts) {
        return;
    }
    const std::vector<std::string>& classes = dataset->classNames;
    const double headingHeight = Px(38);
    // The names of the factories take one column on the left.
    const double cell =
        std::min(width() / double(classes.size() + 1), (height() - headingHeight) / double(counts->size()));
    const double left = (width() - cell * (double(classes.size()) + 1.5)) / 2.0 + cell;
    QPainter painter(this);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    painter.setFont(uiFont(19, true));
    painter.setPen(theme().ink);
    for (std::size_t label = 0; label < classes.size(); ++label) {
        painter.drawText(QRectF(left + double(label) * cell, 0.0, cell, headingHeight), Qt::AlignCenter,
                         classText(classes[label], classes));
    }
    for (std::size_t worker = 0; worker < counts->size(); ++worker) {
        const double top = headingHeight + double(worker) * cell;
        painter.setFont(uiFont(19, true));
        painter.setPen(theme().ink);
        painter.drawText(QRectF(0.0, top, left - Px(18), cell), Qt::AlignRight | Qt::AlignVCenter,
                         RunTexts::replicaTitle(m_lab.shownScenario(), int(worker)));
        painter.setFont(uiFont(15));
        for (std::size_t label = 0; label < classes.size(); ++label) {
            const QRectF place = QRectF(left + double(label) * cell, top, cell, cell).adjusted(6.0, 6.0, -6.0, -6.0);
            if ((*counts)[worker][label] > 0) {
                painter.drawImage(place, trainingImage(*dataset, label, worker));
            } else {
                paintUnseenClass(painter, place);
            }
        }
    }
}

}  // namespace gossip::ui
