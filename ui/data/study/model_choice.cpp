// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/model_choice.h"

#include <QDir>
#include <QSettings>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr QLatin1String kChosenModelKey("model");
constexpr QLatin1String kChosenThresholdKey("threshold");

QString studyModelKey(const StudyModel& model)
{
    return QStringLiteral("%1-%2").arg(int(model.arm)).arg(model.site.value_or(0));
}

}  // namespace

ModelChoice::ModelChoice(const StudySession& session) : m_session(session)
{
    connect(&session, &StudySession::changed, this, &ModelChoice::onStudyChanged);
}

void ModelChoice::onStudyChanged()
{
    if (m_folder != m_session.folder()) {
        m_folder = m_session.folder();
        m_modelKey.clear();
        if (!m_folder.isEmpty()) {
            const QSettings stored(filePath(), QSettings::IniFormat);
            const QVariant threshold = stored.value(kChosenThresholdKey);
            m_modelKey = stored.value(kChosenModelKey).toString();
            m_threshold = threshold.isValid() ? std::optional(threshold.toDouble()) : std::nullopt;
        }
    }
    Q_EMIT changed();
}

QString ModelChoice::filePath() const
{
    return QDir(m_folder).filePath(QStringLiteral("model-choice.ini"));
}

bool ModelChoice::isChosen(const StudyModel& candidate) const
{
    return studyModelKey(candidate) == m_modelKey;
}

const StudyModel* ModelChoice::model() const
{
    const std::vector<StudyModel>& models = m_session.models();
    const auto chosen = std::ranges::find_if(models, [this](const StudyModel& one) { return isChosen(one); });
    if (chosen != models.end()) {
        return &*chosen;
    }
    return !models.empty() && armToExport(*m_session.study()) ? &models.front() : nullptr;
}

std::size_t ModelChoice::pointIndex() const
{
    const StudyModel& shown = *model();
    const auto byHand = std::ranges::find_if(
        shown.curve, [this](const OperatingPoint& point) { return point.threshold == m_threshold; });
    return isChosen(shown) && byHand != shown.curve.end() ? std::size_t(byHand - shown.curve.begin())
                                                          : shown.chosenIndex;
}

std::optional<double> ModelChoice::thresholdByHand() const
{
    return pointIndex() != model()->chosenIndex ? m_threshold : std::nullopt;
}

void ModelChoice::choose(const StudyModel& chosen, std::optional<double> threshold)
{
    m_modelKey = studyModelKey(chosen);
    m_threshold = threshold;
    QSettings stored(filePath(), QSettings::IniFormat);
    stored.setValue(kChosenModelKey, m_modelKey);
    stored.setValue(kChosenThresholdKey, threshold ? QVariant(*threshold) : QVariant());
    stored.sync();
    if (threshold && stored.status() != QSettings::NoError) {
        Q_EMIT failed(tr("The threshold holds only until the study is closed, because %1 cannot be written.")
                          .arg(QDir::toNativeSeparators(filePath())));
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui
