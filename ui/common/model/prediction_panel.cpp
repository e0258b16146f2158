// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/prediction_panel.h"

#include "engine/core/text/format.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/sample_grid.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/role.h"

#include <QBoxLayout>
#include <QDir>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QLocale>
#include <QMimeData>
#include <QProgressBar>
#include <QPushButton>
#include <QUrl>

#include <utility>

namespace gossip::ui {

namespace {

/// Returns the file and row of a sample, followed by the reason why it is unreadable or by its warning.
QString predictionDetails(const Classification::Sample& sample)
{
    const datasets::SamplePrediction& prediction = sample.prediction;
    QString source = sample.file;
    if (prediction.row != 0) {
        source = PredictionPanel::tr("%1, row %2").arg(sample.file, QString::number(prediction.row));
    }
    const LocalizedText& problem = prediction.rejection.text.empty() ? prediction.warning : prediction.rejection;
    if (problem.text.empty()) {
        return source;
    }
    return PredictionPanel::tr("%1: %2").arg(source, engineText(problem));
}

/// Returns the verdict and the defect score or, for a model without a good class, the class and its probability.
QStringList predictionCaption(const datasets::SamplePrediction& prediction, const std::vector<std::string>& classNames)
{
    if (!prediction.rejection.text.empty()) {
        return {PredictionPanel::tr("unreadable")};
    }
    const auto label = std::size_t(prediction.answer.label);
    QString name = classText(classNames[label], classNames);
    if (prediction.verdict == datasets::Verdict::none) {
        if (!prediction.warning.text.empty()) {
            name += u'?';
        }
        return {name, percentText(prediction.answer.probabilities[label], 0)};
    }
    QStringList caption;
    caption << QString::fromStdString(datasets::verdictText(prediction));
    caption << PredictionPanel::tr("score %1").arg(QString::fromStdString(formatScore(prediction.defectScore)));
    if (prediction.verdict == datasets::Verdict::defect) {
        caption << name;
    }
    return caption;
}

SampleTile predictionTile(const Classification::Sample& sample, const Classification& result)
{
    const datasets::SamplePrediction& prediction = sample.prediction;
    SampleTile tile{.image = sample.image,
                    .caption = predictionCaption(prediction, result.classNames),
                    .details = predictionDetails(sample),
                    .fileName = QFileInfo(sample.file).fileName(),
                    .isRejected = prediction.verdict == datasets::Verdict::defect};
    if (tile.isRejected && !prediction.heatMap.empty()) {
        // The heat map is the whole image with an outline drawn on it. It is wrapped as a split for sampleImage().
        const LabeledSamples heatMap{.pixels = prediction.heatMap, .labels = {0}};
        const ImageShape shape{.channels = 3, .height = sample.image.height(), .width = sample.image.width()};
        tile.image = sampleImage(heatMap, shape, 0);
    }
    return tile;
}

QString predictionCountText(const QString& name, std::size_t count)
{
    return PredictionPanel::tr("%1: %2").arg(name, QLocale().toString(qulonglong(count)));
}

QString predictionCountsText(const Classification& result)
{
    QStringList counts;
    const auto add = [&counts](const QString& name, std::size_t count) {
        if (count > 0) {
            counts << predictionCountText(name, count);
        }
    };
    if (result.goodCount + result.defectCount == 0) {
        for (std::size_t label = 0; label < result.classNames.size(); ++label) {
            add(classText(result.classNames[label], result.classNames), result.countByClass[label]);
        }
    } else {
        counts << predictionCountText(QStringLiteral("OK"), result.goodCount)
               << predictionCountText(QStringLiteral("NG"), result.defectCount);
    }
    add(PredictionPanel::tr("unreadable"), result.unreadable);
    add(PredictionPanel::tr("with a warning"), result.withWarning);
    return counts.join(PredictionPanel::tr(" · "));
}

}  // namespace

QStringList droppedLocalPaths(const QMimeData& dropped)
{
    QStringList paths;
    for (const QUrl& url : dropped.urls()) {
        if (url.isLocalFile()) {
            paths << url.toLocalFile();
        }
    }
    return paths;
}

PredictionPanel::PredictionPanel(ModelLoader loadModel, QWidget* parent)
    : QFrame(parent),
      m_loadModel(std::move(loadModel)),
      m_progress(new QProgressBar),
      m_cancel(new QPushButton(tr("Cancel"))),
      m_status(makePlainLabel({})),
      m_grid(new SampleGrid(this))
{
    setRole(this, "panel");
    setAcceptDrops(true);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    m_grid->setAccessibleName(tr("Predictions"));
    auto* choose = new QPushButton(tr("Choose files…"));
    const QString hint = tr("Drop images, a folder or a table here to classify them.\nThey are preprocessed like the "
                            "training data and stay on this PC.");
    auto* row = new QHBoxLayout;
    row->addWidget(makePlainLabel(hint, "muted"), 3);
    row->addWidget(m_progress, 1);
    row->addWidget(m_cancel);
    row->addWidget(choose);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 16);
    column->addLayout(row);
    column->addWidget(m_status);
    column->addWidget(m_grid);
    m_progress->hide();
    m_cancel->hide();
    m_status->hide();

    connect(choose, &QPushButton::clicked, this,
            [this] { classify(QFileDialog::getOpenFileNames(this, tr("Choose data to classify"), QDir::homePath())); });
    connect(m_cancel, &QPushButton::clicked, &m_job, &BackgroundJob::requestStop);
    connect(&m_job, &BackgroundJob::busyChanged, m_progress, &QWidget::setVisible);
    connect(&m_job, &BackgroundJob::busyChanged, m_cancel, &QWidget::setVisible);
}

void PredictionPanel::dragEnterEvent(QDragEnterEvent* event)
{
    event->setAccepted(!droppedLocalPaths(*event->mimeData()).isEmpty());
}

void PredictionPanel::dropEvent(QDropEvent* event)
{
    classify(droppedLocalPaths(*event->mimeData()));
    event->setDropAction(Qt::CopyAction);  // After a move, the file manager would delete the files.
    event->accept();
}

void PredictionPanel::classify(const QStringList& paths)
{
    if (paths.isEmpty()) {
        return;
    }
    m_result = {};
    m_grid->setTiles({});
    m_progress->setValue(0);
    const QString threadError = m_job.startCancelable([this, paths, load = m_loadModel](const std::stop_token& stop) {
        return runClassification(load, paths, stop);
    });
    showStatus(threadError, "error");  // Without an error, this hides the earlier status.
}

/// Runs on the background thread, and returns what the GUI thread has to do with the result.
BackgroundJob::Completion PredictionPanel::runClassification(const ModelLoader& loadModel, const QStringList& paths,
                                                             const std::stop_token& stop)
{
    const Result<ModelFilePtr> model = loadModel();
    if (!model) {
        return [this, failure = model.error()] { showStatus(engineText(failure), "error"); };
    }
    const Classification result = classifyFiles(*model, paths, [this, &stop](double share) {
        m_job.post([this, share] { m_progress->setValue(int(100.0 * share)); });
        return !stop.stop_requested();
    });
    return [this, result, stop] {
        if (!stop.stop_requested()) {
            m_result = result;
            showClassification();
        }
    };
}

void PredictionPanel::showClassification()
{
    if (m_result.total == 0) {
        showStatus(tr("No files were found that this model can classify."), "error");
        return;
    }
    QStringList lines(predictionCountsText(m_result));
    for (const LocalizedText& note : m_result.notes) {
        lines << engineText(note);
    }
    if (m_result.firstSamples.size() < m_result.total) {
        lines << tr("Only the first %1 are shown.").arg(m_result.firstSamples.size());
    }
    showStatus(lines.join(u'\n'), "");
    std::vector<SampleTile> tiles;
    for (const Classification::Sample& sample : m_result.firstSamples) {
        tiles.push_back(predictionTile(sample, m_result));
    }
    m_grid->setTiles(tiles);
}

void PredictionPanel::showStatus(const QString& text, const char* role)
{
    setRole(m_status, role);
    showTextOrHide(m_status, text);
}

}  // namespace gossip::ui
