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
        return RunInsightsTr::tr(
                   "Since the cut at %1 the own models of %2 have fallen from %3 to %4: they no longer hear of "
                   "what only the others see.")
            .arg(at, name, before, after);
    case Insight::Kind::islandAccuracyStalled:
        return RunInsightsTr::tr("Since the cut at %1 the own models of %2 have stood still: %3, then %4.")
            .arg(at, name, before, after);
    case Insight::Kind::islandAccuracyRose:
        return RunInsightsTr::tr("The own models of %2 have gone on rising since the cut at %1: from %3 to %4.")
            .arg(at, name, before, after);
    case Insight::Kind::recoveredAfterHeal:
        return RunInsightsTr::
            tr("Since the repair at %1 the workers' own models have risen from %2 to %3: they learn together again.")
                .arg(at, before, after);
    case Insight::Kind::accuracyHeldAfterCrash:
        return RunInsightsTr::tr("%2 went down at %1. The mean model kept its level: %3 before, %4 after.")
            .arg(at, name, before, after);
    case Insight::Kind::accuracyFellAfterCrash:
        return RunInsightsTr::tr("%2 went down at %1. The mean model has fallen since, from %3 to %4.")
            .arg(at, name, before, after);
    default:
        return RunInsightsTr::
            tr("Since the network changed at %1, %2 of the messages were lost. The mean model: %3 before, %4 after.")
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
        return RunInsightsTr::tr("Since the cut at %1 the parts have drifted apart: the divergence rose from %2 to %3.")
            .arg(at, before, after);
    case Insight::Kind::learningRateFell:
        return RunInsightsTr::
            tr("At %1 the learning rate fell. Smaller steps lead the workers less far apart: divergence %2, then %3.")
                .arg(at, before, after);
    case Insight::Kind::frequencyChanged:
        return (insight.after > insight.before
                    ? RunInsightsTr::tr(
                          "Since %1 exchange happens after %2 of the steps: the divergence rose from %3 to %4.")
                    : RunInsightsTr::tr(
                          "Since %1 exchange happens after %2 of the steps: the divergence fell from %3 to %4."))
            .arg(at, percentText(insight.fraction, 0), before, after);
    case Insight::Kind::othersKeptPace:
        return RunInsightsTr::tr(
                   "%2 became slow at %1, nobody waited: the others made %3 steps a second before, %4 after.")
            .arg(at, name, estimateText(insight.before), estimateText(insight.after));
    default:
        return RunInsightsTr::tr("%2 became slow at %1 and the others with it: %3 steps a second before, %4 after.")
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
        return RunInsightsTr::tr("The mean model reached the goal of %1 at %2, after %3 of traffic.")
            .arg(percentText(insight.fraction, 0), at, byteCountText(insight.bytes));
    case Insight::Kind::siteLimitPassed:
        return RunInsightsTr::tr(
                   "At %2 the mean model passed %1, the most that one plant's kinds of pictures allow: knowledge "
                   "of the others has arrived.")
            .arg(percentText(insight.fraction, 0), at);
    case Insight::Kind::diverged:
        return RunInsightsTr::tr(
                   "The numbers of %1 left all bounds at %2. It stopped, sends nothing and counts no longer.")
            .arg(name, at);
    case Insight::Kind::rejected:
        return RunInsightsTr::tr("%1 refused damaged data of %3 at %2, so its own model is unharmed.")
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
