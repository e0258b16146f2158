// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/failure_panel.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/session/run_session.h"

#include <QDir>
#include <QGridLayout>

namespace gossip::ui {

FailurePanel::FailurePanel(RunSession* run, QWidget* parent)
    : QFrame(parent),
      m_run(run),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_errorLabel(makeRoleLabel(QString(), this)),
      m_folderLabel(makeRoleLabel(QStringLiteral("muted"), this))
{
    setObjectName(QStringLiteral("failure"));
    setProperty("role", QStringLiteral("message"));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(14, 10, 14, 10);
    grid->setHorizontalSpacing(12);
    grid->setColumnStretch(1, 1);
    for (QLabel* line : {m_title, m_errorLabel, m_folderLabel}) {
        line->setTextFormat(Qt::PlainText);
        line->setTextInteractionFlags(Qt::TextSelectableByMouse);
        grid->addWidget(line, grid->rowCount(), 0, 1, 2);
    }
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        m_rows[i] = {new QPushButton(this), makeRoleLabel(QStringLiteral("muted"), this)};
        m_rows[i].button->setObjectName(QStringLiteral("remedy"));
        m_rows[i].button->setProperty("role", i == 0 ? QStringLiteral("primary") : QString());
        const int row = grid->rowCount();
        grid->addWidget(m_rows[i].button, row, 0);
        grid->addWidget(m_rows[i].reason, row, 1);
        connect(m_rows[i].button, &QPushButton::clicked, this, [this, i] {
            const gossip::Remedy wanted = m_remedies[i];  // Copy it: starting the next run clears m_remedies.
            Q_EMIT remedyRequested(wanted);
        });
    }
    connect(m_run, &RunSession::failureChanged, this, &FailurePanel::refresh);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void FailurePanel::refresh()
{
    const std::optional<RunFailure>& failure = m_run->failure();
    m_remedies.clear();
    if (failure) {
        m_remedies = failure->remedies;
        const bool hasNotLearned = failure->isWarning() && m_run->summary()->hasWarning(gossip::RunWarning::notLearned);
        m_title->setText(hasNotLearned               ? tr("Do not use this model")
                         : failure->isWarning()      ? tr("Check this before you use the model")
                         : failure->folder.isEmpty() ? tr("The run could not start")
                                                     : tr("The run failed"));
        m_errorLabel->setText(engineText(failure->what));
        m_folderLabel->setText(tr("Run folder: %1").arg(QDir::toNativeSeparators(failure->folder)));
        m_folderLabel->setVisible(!failure->folder.isEmpty() && !failure->isWarning());
    }
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const bool isUsed = i < m_remedies.size();
        const bool asks = isUsed && (m_remedies[i].action == gossip::Remedy::Action::chooseFolder ||
                                     m_remedies[i].action == gossip::Remedy::Action::findData);
        // Unused buttons get a caption too, so that every button has a name.
        m_rows[i].button->setText(isUsed ? engineText(m_remedies[i].title) + (asks ? QStringLiteral("…") : QString())
                                         : tr("Try again"));
        m_rows[i].reason->setText(isUsed ? engineText(m_remedies[i].reason) : QString());
        m_rows[i].button->setVisible(isUsed);
        m_rows[i].reason->setVisible(isUsed);
    }
    setVisible(failure.has_value());
}

}  // namespace gossip::ui
