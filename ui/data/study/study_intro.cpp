// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_intro.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/study_session.h"

#include <gossip/experiment/study_page.h>

#include <QBoxLayout>

namespace gossip::ui {

StudyIntro::StudyIntro(const StudySession* session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_question(makeRoleLabel(QString(), this)),
      m_explanation(makeRoleLabel(QStringLiteral("muted"), this)),
      m_next(makeRoleLabel(QString(), this))
{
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
    column->addStretch(3);
    connect(m_session, &StudySession::changed, this, &StudyIntro::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudyIntro::refresh);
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
    m_next->setText(
        tr("A first result appears once each approach has been trained once. It is updated as more runs finish."));
    m_next->setVisible(m_session->isActive());
}

}  // namespace gossip::ui
