// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/prediction_table_model.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace gossip::ui {

using datasets::SamplePrediction;

void PredictionTableModel::begin(std::shared_ptr<const datasets::Predictor> predictor)
{
    beginResetModel();
    m_predictor = std::move(predictor);
    m_predictions.clear();
    m_unreadable = 0;
    m_warnings = 0;
    m_notedFiles = 0;
    endResetModel();
}

void PredictionTableModel::append(const std::vector<SamplePrediction>& results)
{
    if (results.empty()) {
        return;
    }
    beginInsertRows({}, int(m_predictions.size()), int(m_predictions.size() + results.size()) - 1);
    m_predictions.insert(m_predictions.end(), results.begin(), results.end());
    endInsertRows();
    m_unreadable += std::size_t(std::count_if(
        results.begin(), results.end(), [](const SamplePrediction& sample) { return !sample.rejection.text.empty(); }));
    m_warnings += std::size_t(
        std::ranges::count_if(results, [](const SamplePrediction& sample) { return !sample.warning.text.empty(); }));
    m_notedFiles += std::size_t(
        std::ranges::count_if(results, [](const SamplePrediction& sample) { return !sample.fileNotes.empty(); }));
}

void PredictionTableModel::retranslate()
{
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    if (!m_predictions.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(int(m_predictions.size()) - 1, ColumnCount - 1));
    }
}

int PredictionTableModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_predictions.size());
}

int PredictionTableModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString PredictionTableModel::text(const SamplePrediction& sample, int column) const
{
    if (column == File) {  // Include the folder, which often names the true class.
        const QString name =
            QString::fromStdString(m_predictor->fileName(sample.file)).section(QLatin1Char('/'), -2, -1);
        return sample.row == 0 ? name : tr("%1, row %2").arg(name).arg(sample.row);
    }
    if (column == Note) {
        const gossip::LocalizedText& note = sample.rejection.text.empty() ? sample.warning : sample.rejection;
        QStringList notes = note.text.empty() ? QStringList() : QStringList(engineText(note));
        for (const gossip::LocalizedText& aboutFile : sample.fileNotes) {
            notes << engineText(aboutFile);
        }
        return notes.join(QStringLiteral(" / "));
    }
    if (!sample.rejection.text.empty()) {
        return column == Class ? tr("unreadable") : QString();
    }
    const auto label = std::size_t(sample.answer.label);
    switch (column) {
    case Verdict:
        return QString::fromStdString(verdictText(sample));
    case Class:
        return classText(m_predictor->model().classNames()[label], m_predictor->model().classNames());
    case Confidence:
        return percentText(double(sample.answer.probabilities[label]));
    default:
        return {};
    }
}

QVariant PredictionTableModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || std::size_t(index.row()) >= m_predictions.size()) {
        return {};
    }
    const SamplePrediction& sample = m_predictions[std::size_t(index.row())];
    const bool isUnreadable = !sample.rejection.text.empty();
    switch (role) {
    case Qt::DisplayRole:
        return text(sample, index.column());
    case Qt::ToolTipRole:
        return isUnreadable || index.column() == Note ? text(sample, Note)
                                                      : QString::fromStdString(m_predictor->fileName(sample.file));
    case kSortRole:
        return index.column() == Confidence && !isUnreadable
                   ? QVariant(sample.answer.probabilities[std::size_t(sample.answer.label)])
                   : QVariant(text(sample, index.column()));
    case Qt::TextAlignmentRole:
        return int((index.column() == Confidence ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    case Qt::ForegroundRole:
        return isUnreadable                                                               ? theme().muted
               : sample.verdict == datasets::Verdict::defect && index.column() == Verdict ? theme().failedText
               : !sample.warning.text.empty()                                             ? theme().slowText
                                                                                          : theme().ink;
    default:
        return {};
    }
}

QVariant PredictionTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int((section == Confidence ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    }
    if (role == Qt::DisplayRole) {
        const QString titles[ColumnCount] = {tr("Verdict"), tr("Predicted class"), tr("Confidence"), tr("File"),
                                             tr("Note")};
        return titles[section];
    }
    return {};
}

}  // namespace gossip::ui
