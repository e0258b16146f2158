// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/model_choice.h"

#include <QDir>
#include <QSettings>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr QLatin1String kChosenModelKey("model");
constexpr QLatin1String kChosenStopKey("stop");

}  // namespace

ModelChoice::ModelChoice(const StudySession& session) : m_session(session)
{
    connect(&session, &StudySession::changed, this, &ModelChoice::onStudyChanged);
}

void ModelChoice::onStudyChanged()
{
    if (m_folder != m_session.folder()) {
        m_folder = m_session.folder();
        const QSettings stored(filePath(), QSettings::IniFormat);
        m_index = stored.value(kChosenModelKey, -1).toInt();
        m_stop = stored.value(kChosenStopKey, -1).toInt();
    }
    Q_EMIT changed();
}

QString ModelChoice::filePath() const
{
    return QDir(m_folder).filePath(QStringLiteral("model-choice.ini"));
}

int ModelChoice::index() const
{
    const std::size_t count = m_session.models().size();
    return count == 0 ? -1 : std::size_t(m_index) < count ? m_index : 0;
}

std::optional<StudyModel> ModelChoice::model() const
{
    if (index() < 0) {
        return std::nullopt;
    }
    StudyModel chosen = m_session.models()[std::size_t(index())];
    chosen.stop = std::size_t(m_stop) < m_session.study()->stops().size() ? std::size_t(m_stop) : chosen.stop;
    return chosen;
}

void ModelChoice::choose(int index)
{
    m_index = index;
    store(kChosenModelKey, index);
}

void ModelChoice::setStop(int stop)
{
    m_stop = stop;
    store(kChosenStopKey, stop);
}

void ModelChoice::store(QLatin1String key, int value)
{
    QSettings stored(filePath(), QSettings::IniFormat);
    stored.setValue(key, value);
    stored.sync();
    if (key == kChosenStopKey && stored.status() != QSettings::NoError) {
        Q_EMIT failed(tr("The threshold holds only until the study is closed, because %1 cannot be written.")
                          .arg(QDir::toNativeSeparators(filePath())));
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui
