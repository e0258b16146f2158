// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/status_line.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/session/experiment_controller.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/session/run_history.h"
#include "ui/session/workspace.h"

#include <QDir>
#include <QFontMetrics>
#include <QHBoxLayout>
#include <QLocale>

#include <algorithm>

namespace gossip::ui {

namespace {
constexpr int kStatusRefreshMs = 500;
constexpr double kPaceWarningThreshold = 0.95;  // A warning appears below this fraction of the requested pace.
constexpr Px kStatusLineHeight(24);
constexpr double kMaxFolderWidthFraction = 0.28;  // Relative to the width of the status line.
constexpr Px kMaxFolderLabelWidth(420);           // Longer paths are elided in the middle.
}  // namespace

StatusLine::StatusLine(RunHistory* history, const Workspace* workspace, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_workspace(workspace),
      m_privacy(new QLabel(this)),
      m_speed(new QLabel(this)),
      m_notes(new QLabel(this)),
      m_folder(new QLabel(this))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 0, 12, 0);
    row->setSpacing(18);
    for (QLabel* label : {m_privacy, m_speed, m_folder, m_notes}) {
        row->addWidget(label);
    }
    row->addStretch();
    for (QLabel* label : {m_privacy, m_speed, m_folder}) {
        setRole(label, "muted");
    }
    setRole(m_notes, "warning");
    m_folder->setObjectName(QStringLiteral("recordingFolder"));
    m_folder->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(m_history->run(), &RunSession::phaseChanged, this, &StatusLine::refresh);
    connect(m_history, &RunHistory::wasReset, this, [this] {
        m_experiment.clear();
        refresh();
    });
    connect(m_workspace, &Workspace::blockerSet, this, &StatusLine::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StatusLine::refresh);
    connect(&m_timer, &QTimer::timeout, this, &StatusLine::refresh);
    m_timer.start(kStatusRefreshMs);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void StatusLine::setAdvanced(bool advanced)
{
    m_isAdvanced = advanced;
    refresh();
}

QString StatusLine::speedText() const
{
    const auto& speed = m_history->newestOverview().samplesPerSecond;
    return speed && *speed > 0.0 ? tr("%1 samples/s").arg(fixedText(*speed, 0)) : QString();
}

QString StatusLine::folder() const
{
    return QDir::toNativeSeparators(m_experiment ? m_experiment->folder() : m_history->run()->folder());
}

QString StatusLine::folderText() const
{
    QString shown = folder();
    if (shown.isEmpty()) {
        return tr("Not recording");
    }
    if (shown.startsWith(QDir::homePath())) {
        shown.replace(0, QDir::homePath().size(), QStringLiteral("~"));
    }
    shown = QFontMetrics(uiFont(12))
                .elidedText(shown, Qt::ElideMiddle,
                            int(std::min<double>(kMaxFolderLabelWidth, kMaxFolderWidthFraction * width())));
    return !m_workspace->activeExperiments().empty() || m_history->run()->isActive() ? tr("Recording: %1").arg(shown)
           : m_history->isEmpty() && !m_experiment                                   ? tr("Previous run: %1").arg(shown)
                                                                                     : tr("Recorded in %1").arg(shown);
}

void StatusLine::refresh()
{
    if (const auto active = m_workspace->activeExperiments(); !active.empty()) {
        m_experiment = active.front();
    } else if (m_history->run()->isActive()) {
        m_experiment.clear();
    }
    setFixedHeight(kStatusLineHeight.rounded());
    for (QLabel* label : {m_privacy, m_speed, m_folder, m_notes}) {
        label->setFont(uiFont(12));
    }
    m_privacy->setText(tr("Your data never leaves this PC"));
    m_privacy->setToolTip(
        tr("A model that you share can reveal information about the data; there is no differential privacy."));
    const bool running = m_history->run()->phase() == RunSession::Phase::running;
    m_speed->setText(running && m_isAdvanced ? speedText() : QString());
    m_folder->setText(folderText());
    m_folder->setToolTip(folder());
    m_folder->setVisible(m_isAdvanced);
    QStringList notes;
    const auto& [status, delta] = m_history->run()->latest();
    if (running && m_history->run()->scenario().workers.stepMs > 0.0 && status.timeS > 2.0 &&
        status.paceRatio < kPaceWarningThreshold) {
        notes << tr("Running at %1 % of the configured speed").arg(qRound(100.0 * status.paceRatio));
    }
    if (m_isAdvanced && delta.lossesSkipped + delta.messagesSkipped > 0) {
        notes << tr("%1 data points not drawn")
                     .arg(QLocale().toString(qulonglong(delta.lossesSkipped + delta.messagesSkipped)));
    }
    m_notes->setText(notes.join(QStringLiteral("   ")));
    for (QLabel* label : {m_speed, m_notes}) {
        label->setVisible(!label->text().isEmpty());
    }
}

}  // namespace gossip::ui
