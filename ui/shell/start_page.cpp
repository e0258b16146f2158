// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/start_page.h"

#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QBoxLayout>
#include <QDir>

#include <tuple>

namespace gossip::ui {

namespace {

constexpr Px kMaxStartWidth(960);
constexpr Px kMaxRecentTitleWidth(480);
constexpr Px kStartButtonHeight(36);

}  // namespace

StartPage::StartPage(QWidget* parent)
    : QWidget(parent),
      m_content(new QWidget(this)),
      m_title(makeRoleLabel(QString(), m_content)),
      m_subtitle(makeRoleLabel(QStringLiteral("muted"), m_content)),
      m_recentTitle(makeRoleLabel(QStringLiteral("title"), m_content))
{
    setObjectName(QStringLiteral("page"));
    m_title->setText(QStringLiteral("Gossip Lab"));
    auto* column = new QVBoxLayout(m_content);
    column->addStretch(1);
    column->addWidget(m_title);
    column->addWidget(m_subtitle);
    column->addSpacing(16);
    column->addLayout(makeChoices());
    column->addSpacing(20);
    column->addWidget(m_recentTitle);
    column->addLayout(makeRecentRows());
    column->addStretch(2);
    auto* centered = new QHBoxLayout(this);
    centered->addStretch();
    centered->addWidget(m_content, 1);
    centered->addStretch();

    connect(m_choices[0].button, &QPushButton::clicked, this, &StartPage::demoRequested);
    connect(m_choices[1].button, &QPushButton::clicked, this, &StartPage::dataRequested);
    connect(m_choices[2].button, &QPushButton::clicked, this, &StartPage::lessonsRequested);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StartPage::retranslate);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QLayout* StartPage::makeChoices()
{
    constexpr std::array kNames = {"startDemo", "startData", "startLessons"};
    auto* row = new QHBoxLayout;
    row->setSpacing(12);
    for (std::size_t i = 0; i < m_choices.size(); ++i) {
        QFrame* card = makePanel(m_content);
        m_choices[i] = {makeRoleLabel(QString(), card), makeRoleLabel(QStringLiteral("muted"), card),
                        namedButton(kNames[i], card)};
        m_choices[i].text->setAlignment(Qt::AlignTop);
        auto* lines = new QVBoxLayout(card);
        lines->setContentsMargins(18, 16, 18, 18);
        lines->setSpacing(10);
        lines->addWidget(m_choices[i].title);
        lines->addWidget(m_choices[i].text, 1);
        lines->addWidget(m_choices[i].button);
        row->addWidget(card, 1);
    }
    setRole(m_choices[0].button, "primary");
    return row;
}

QLayout* StartPage::makeRecentRows()
{
    auto* column = new QVBoxLayout;
    column->setSpacing(2);
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        m_rows[i] = {namedButton("startRecent", m_content), new QLabel(m_content)};
        setRole(m_rows[i].button, "link");
        setRole(m_rows[i].note, "muted");
        // The entry is copied, because opening it changes the list.
        connect(m_rows[i].button, &QPushButton::clicked, this,
                [this, i] { Q_EMIT recentWorkChosen(RecentWork(m_recent[i])); });
        auto* row = new QHBoxLayout;
        row->addWidget(m_rows[i].button);
        row->addWidget(m_rows[i].note, 1);
        column->addLayout(row);
    }
    return column;
}

void StartPage::retranslate()
{
    m_content->setMaximumWidth(kMaxStartWidth.rounded());
    m_title->setFont(uiFont(26, true));
    m_subtitle->setFont(uiFont(15));
    m_subtitle->setText(tr("Train one model across several sites, without a server and without moving the data."));
    const std::array texts = {
        std::tuple(tr("Demo"),
                   tr("Three factories train one surface inspection model together. A study then shows what they gain. "
                      "Nothing needs to be downloaded."),
                   tr("Watch the demo")),
        std::tuple(tr("Your data"),
                   tr("Open a folder of images or a table and find out whether training together pays off. The data "
                      "stays on this PC."),
                   tr("Try your data…")),
        std::tuple(tr("Lessons"),
                   tr("Short experiments on consensus, push-sum, non-IID data and faults. Predict the result, then run "
                      "it."),
                   tr("Learn how it works"))};
    for (std::size_t i = 0; i < m_choices.size(); ++i) {
        const auto& [title, text, action] = texts[i];
        m_choices[i].title->setFont(uiFont(17, true));
        m_choices[i].title->setText(title);
        m_choices[i].text->setText(text);
        m_choices[i].button->setText(action);
        m_choices[i].button->setMinimumHeight(kStartButtonHeight.rounded());
    }
    m_recentTitle->setText(tr("Recent work"));
    showRecentWork();
}

void StartPage::showRecentWork()
{
    m_recent = recentWork(isVisible() ? m_rows.size() : 0);  // The titles are read from files.
    m_recentTitle->setVisible(!m_recent.empty());
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const auto& [button, note] = m_rows[i];
        const bool isUsed = i < m_recent.size();
        button->setAccessibleName(isUsed ? m_recent[i].title() : tr("Recent work"));
        if (isUsed) {
            button->setText(QFontMetrics(uiFont(13))
                                .elidedText(button->accessibleName(), Qt::ElideRight, kMaxRecentTitleWidth.rounded())
                                .replace(u'&', QStringLiteral("&&")));
            button->setToolTip(QDir::toNativeSeparators(m_recent[i].path));
            note->setText(m_recent[i].kindAndDate());
        }
        button->setVisible(isUsed);
        note->setVisible(isUsed);
    }
}

void StartPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    showRecentWork();
}

}  // namespace gossip::ui
