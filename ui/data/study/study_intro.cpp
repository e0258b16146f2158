// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_intro.h"

#include "ui/common/engine_text.h"
#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/study_session.h"
#include "ui/session/workspace.h"

#include <gossip/experiment/study_page.h>

#include <QBoxLayout>

namespace gossip::ui {

StudyIntro::StudyIntro(Workspace* workspace, const StudySession* session, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_session(session),
      m_question(makeRoleLabel(QString(), this)),
      m_explanation(makeRoleLabel(QStringLiteral("muted"), this)),
      m_next(makeRoleLabel(QString(), this)),
      m_start(namedButton("studyStart", this)),
      m_data(namedButton("studyData", this))
{
    setRole(m_start, "primary");
    m_start->setIcon(themedIcon(IconShape::play, true));
    m_next->setTextFormat(Qt::PlainText);
    for (QLabel* label : {m_question, m_explanation, m_next}) {
        label->setAlignment(Qt::AlignCenter);
    }
    auto* arms = new QHBoxLayout;
    arms->setSpacing(12);
    for (std::size_t arm = 0; arm < m_armNames.size(); ++arm) {
        QFrame* card = makePanel(this);
        m_armNames[arm] = makeRoleLabel(QString(), card);
        m_armTexts[arm] = makeRoleLabel(QStringLiteral("muted"), card);
        auto* lines = new QVBoxLayout(card);
        lines->setContentsMargins(18, 14, 18, 16);
        lines->addWidget(m_armNames[arm]);
        lines->addWidget(m_armTexts[arm]);
        lines->addStretch();
        arms->addWidget(card, 1);
    }
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch();
    buttons->addWidget(m_start);
    buttons->addWidget(m_data);
    buttons->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(12);
    column->addStretch(2);
    column->addWidget(m_question);
    column->addWidget(m_explanation);
    column->addSpacing(12);
    column->addLayout(arms);
    column->addSpacing(12);
    column->addWidget(m_next);
    column->addLayout(buttons);
    column->addStretch(3);
    connect(m_start, &QPushButton::clicked, this, &StudyIntro::startRequested);
    connect(m_data, &QPushButton::clicked, this, &StudyIntro::dataRequested);
    connect(m_session, &StudySession::changed, this, &StudyIntro::refresh);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, &StudyIntro::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudyIntro::refresh);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void StudyIntro::refresh()
{
    m_question->setFont(uiFont(24, true));
    m_question->setText(tr("Is gossip worth it on your data?"));
    m_explanation->setFont(uiFont(14));
    m_explanation->setText(tr("The study trains in three ways, tests them on the same data, and recommends one."));
    const gossip::StudyPage page = gossip::studyPage({});
    const std::array texts = {tr("Every site trains its own model on its own data. Nothing is sent."),
                              tr("The sites learn together by exchanging models. The data stay, but models can reveal "
                                 "information about them (no differential privacy)."),
                              tr("All data are uploaded to one computer, which trains one model.")};
    for (std::size_t arm = 0; arm < texts.size(); ++arm) {
        m_armNames[arm]->setFont(uiFont(15, true));
        m_armNames[arm]->setText(engineText(page.columns[arm]));
        m_armTexts[arm]->setText(texts[arm]);
    }
    const bool isEmpty = !m_session->isActive() && !m_session->isOutdated() && !m_session->study();
    m_next->setText(
        isEmpty ? tr("Scenario: %1").arg(scenarioTitle(m_workspace->document()->scenario()))
        : m_session->isActive()
            ? tr("A first result appears once each approach has been trained once. It is updated as more runs finish.")
            : QString());
    m_start->setText(tr("Run the study"));
    explainControl(m_start, m_start->text(),
                   tr("Starts the study of the open scenario. Everything is computed on this PC."));
    m_data->setText(tr("Try your data…"));
    explainControl(m_data, m_data->text(),
                   tr("Lets you choose your own images or table for the study. You can also drop them on the window."));
    m_start->setVisible(isEmpty);
    m_data->setVisible(isEmpty);
}

}  // namespace gossip::ui
