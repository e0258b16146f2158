// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/classification.h"

#include "engine/run/folder/cluster_result_text.h"
#include "ui/common/sample_image.h"

#include <QFileInfo>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kMaxShownSamples = 100;
/// Once there are this many notes, those of further files are dropped. A file's notes are kept or dropped together, so
/// the result can have a few more.
constexpr std::size_t kMaxFileNotes = 5;

void addPrediction(const datasets::SamplePrediction& prediction, const std::string& path, Classification& result)
{
    ++result.total;
    if (prediction.rejection.text.empty()) {
        ++result.countByClass[std::size_t(prediction.answer.label)];
    } else {
        ++result.unreadable;
    }
    if (prediction.verdict == datasets::Verdict::good) {
        ++result.goodCount;
    } else if (prediction.verdict == datasets::Verdict::defect) {
        ++result.defectCount;
    }
    if (!prediction.warning.text.empty()) {
        ++result.withWarning;
    }
    if (result.notes.size() < kMaxFileNotes) {
        result.notes.insert(result.notes.end(), prediction.fileNotes.begin(), prediction.fileNotes.end());
    }
    if (result.firstSamples.size() < kMaxShownSamples) {
        result.firstSamples.push_back({prediction, QFileInfo(QString::fromStdString(path)).fileName(), {}});
    }
}

}  // namespace

Classification classifyFiles(const ModelFilePtr& model, const QStringList& paths,
                             const std::function<bool(double share)>& progress)
{
    datasets::Predictor predictor(model, model->inspection());
    for (const QString& path : paths) {
        // Only the predictions count as progress. Reporting 0 while the files are listed just checks for cancellation.
        predictor.add(path.toStdString(), [&progress](double) { return progress(0.0); });
    }
    Classification result;
    result.classNames = model->classNames();
    result.countByClass.resize(result.classNames.size());
    if (const std::optional<LocalizedText> warning = partialModelWarning(model->missingSites())) {
        result.notes.push_back(*warning);
    }
    predictor.run([&](const std::vector<datasets::SamplePrediction>& newest, std::size_t done) {
        for (const datasets::SamplePrediction& prediction : newest) {
            addPrediction(prediction, predictor.fileName(prediction.file), result);
        }
        return progress(double(done) / double(predictor.fileCount()));
    });
    if (model->isTabular()) {
        return result;
    }
    // The predictions do not hold the images, so those that are shown are read again. The progress is complete by now,
    // and is reported only to check for cancellation.
    for (Classification::Sample& sample : result.firstSamples) {
        const bool isCanceled = !progress(1.0);
        if (isCanceled) {
            break;
        }
        if (const Result<LabeledSamples> input = predictor.samplesOf(sample.prediction.file)) {
            sample.image = sampleImage(*input, model->shape(), 0);
        }
    }
    return result;
}

}  // namespace gossip::ui
