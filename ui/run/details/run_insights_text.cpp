// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/run_insights.h"

#include "ui/common/format.h"

#include <QCoreApplication>

namespace gossip::ui {

namespace {

/// Provides the translation context for the free functions in this file.
struct RunInsightsTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::RunInsightsTr)
};

/// Formats the insights about accuracies.
QString accuracyInsightText(const Insight& insight)
{
    const QString at = timeText(insight.atS);
    const bool part = insight.kind == Insight::Kind::islandAccuracyFell ||
                      insight.kind == Insight::Kind::islandAccuracyStalled ||
                      insight.kind == Insight::Kind::islandAccuracyRose;
    const QString name = part ? islandText(insight.name) : QString::fromStdString(insight.name);
    const QString before = percentText(insight.before, 0);
    const QString after = percentText(insight.after, 0);
    switch (insight.kind) {
    case Insight::Kind::islandAccuracyFell:
        return RunInsightsTr::tr("Since the partition at %1, the local models of %2 have fallen from %3 to %4: they no "
                                 "longer learn from the other side's data.")
            .arg(at, name, before, after);
    case Insight::Kind::islandAccuracyStalled:
        return RunInsightsTr::tr("Since the partition at %1, the local models of %2 have not improved: %3, then %4.")
            .arg(at, name, before, after);
    case Insight::Kind::islandAccuracyRose:
        return RunInsightsTr::tr("The local models of %2 have kept improving since the partition at %1: from %3 to %4.")
            .arg(at, name, before, after);
    case Insight::Kind::recoveredAfterHeal:
        return RunInsightsTr::tr("Since the reconnection at %1, the local models have risen from %2 to %3.")
            .arg(at, before, after);
    case Insight::Kind::accuracyHeldAfterCrash:
        return RunInsightsTr::tr("%2 went down at %1. The local models kept their level: %3 before, %4 after.")
            .arg(at, name, before, after);
    case Insight::Kind::accuracyFellAfterCrash:
        return RunInsightsTr::tr("%2 went down at %1. The local models have since fallen from %3 to %4.")
            .arg(at, name, before, after);
    default:
        return RunInsightsTr::tr("Since the network changed at %1, %2 of the messages have been lost. Local models: "
                                 "%3 before, %4 after.")
            .arg(at, percentText(insight.fraction, 0), before, after);
    }
}

/// Formats the insights about distances and step rates.
QString distanceOrRateInsightText(const Insight& insight)
{
    const QString at = timeText(insight.atS);
    const QString name = QString::fromStdString(insight.name);
    const QString before = numberText(insight.before, 2);
    const QString after = numberText(insight.after, 2);
    switch (insight.kind) {
    case Insight::Kind::driftApart:
        return RunInsightsTr::tr(
                   "Since the partition at %1, the models have drifted apart: the divergence rose from %2 to %3.")
            .arg(at, before, after);
    case Insight::Kind::learningRateFell:
        return RunInsightsTr::tr(
                   "The learning rate dropped at %1. Smaller updates keep the models closer: divergence %2, then %3.")
            .arg(at, before, after);
    case Insight::Kind::frequencyChanged:
        return (insight.after > insight.before
                    ? RunInsightsTr::tr(
                          "The gossip probability has been %2 since %1: the divergence rose from %3 to %4.")
                    : RunInsightsTr::tr(
                          "The gossip probability has been %2 since %1: the divergence fell from %3 to %4."))
            .arg(at, percentText(insight.fraction, 0), before, after);
    case Insight::Kind::othersKeptPace:
        return RunInsightsTr::tr(
                   "%2 became a straggler at %1, but the others did not wait: %3 steps per second before, %4 after.")
            .arg(at, name, estimateText(insight.before), estimateText(insight.after));
    default:
        return RunInsightsTr::tr(
                   "%2 became a straggler at %1 and slowed the others down: %3 steps per second before, %4 after.")
            .arg(at, name, estimateText(insight.before), estimateText(insight.after));
    }
}

}  // namespace

QString insightText(const Insight& insight)
{
    const QString at = timeText(insight.atS);
    const QString name = QString::fromStdString(insight.name);
    switch (insight.kind) {
    case Insight::Kind::targetReached:
        return RunInsightsTr::tr("The local models reached the target of %1 at %2, after %3 of traffic.")
            .arg(percentText(insight.fraction, 0), at, byteCountText(insight.bytes));
    case Insight::Kind::siteLimitPassed:
        return RunInsightsTr::tr("At %2 the local models passed %1, the best possible with one site's classes: each "
                                 "has learned from the other sites.")
            .arg(percentText(insight.fraction, 0), at);
    case Insight::Kind::diverged:
        return RunInsightsTr::tr("%1 diverged at %2. It has stopped and is excluded from the average.").arg(name, at);
    case Insight::Kind::rejected:
        return RunInsightsTr::tr("%1 rejected corrupt data from %3 at %2, so its model is unaffected.")
            .arg(name, at, QString::fromStdString(insight.other));
    case Insight::Kind::driftApart:
    case Insight::Kind::learningRateFell:
    case Insight::Kind::frequencyChanged:
    case Insight::Kind::othersKeptPace:
    case Insight::Kind::othersSlowed:
        return distanceOrRateInsightText(insight);
    default:
        return accuracyInsightText(insight);
    }
}

void InsightModel::begin(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    beginResetModel();
    m_insights.clear();
    m_detector.start(scenario, dataset);
    endResetModel();
}

void InsightModel::apply(const gossip::RunUpdate& update)
{
    const std::vector<Insight> found = m_detector.apply(update);
    if (found.empty()) {
        return;
    }
    beginInsertRows({}, rowCount(), rowCount() + int(found.size()) - 1);
    m_insights.insert(m_insights.end(), found.begin(), found.end());
    endInsertRows();
}

void InsightModel::retranslate()
{
    if (!m_insights.empty()) {
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
    }
}

int InsightModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_insights.size());
}

QVariant InsightModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid)) {
        return {};
    }
    const Insight& insight = m_insights[std::size_t(index.row())];
    if (role == Qt::DisplayRole || role == Qt::ToolTipRole || role == Qt::AccessibleTextRole) {
        return insightText(insight);
    }
    return role == Qt::UserRole ? QVariant(insight.atS) : QVariant();
}

}  // namespace gossip::ui
