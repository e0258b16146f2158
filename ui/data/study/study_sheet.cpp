// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_sheet.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QStringList>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

// Text sizes relative to the table's.
constexpr double kHeadlineTextScale = 1.5;
constexpr double kSmallPrintScale = 0.84;
constexpr int kLabelColumnStretch = 5;
constexpr int kArmColumnStretch = 4;

QLabel* makeSheetLabel(const char* name, const char* role, QWidget* parent)
{
    QLabel* label = makeRoleLabel(QLatin1String(role), parent);
    label->setObjectName(QLatin1String(name));
    label->setTextFormat(Qt::PlainText);  // The texts contain the names of the user's sites and classes.
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

QString joinedSentences(const std::vector<gossip::LocalizedText>& sentences, const QString& separator)
{
    QStringList texts;
    for (const gossip::LocalizedText& sentence : sentences) {
        // The warnings about the data come without a final period.
        const QString text = engineText(sentence);
        const bool isClosed = text.endsWith(u'.') || text.endsWith(u'\u3002');
        texts << (isClosed ? text : StudySheet::tr("%1.", "ends a sentence").arg(text));
    }
    return texts.join(separator);
}

QString coloredHtml(const QString& text, const QColor& color)
{
    return QStringLiteral("<span style=\"color:%1; font-weight:normal\">%2</span>")
        .arg(color.name(), text.toHtmlEscaped());
}

/// Returns the grid row of a table row. The header has row 0, and each table row has its rule above it.
int gridRowOf(std::size_t row)
{
    return 2 * int(row) + 2;
}

}  // namespace

StudySheet::StudySheet(QWidget* parent)
    : QWidget(parent),
      m_headline(makeSheetLabel("studyHeadline", "", this)),
      m_table(makePanel(this)),
      m_grid(new QGridLayout(m_table)),
      m_emphasis(new QFrame(m_table)),
      m_advice(new QFrame(this)),
      m_recommendation(makeSheetLabel("studyRecommendation", "", m_advice)),
      m_warnings(makeSheetLabel("studyWarnings", "warning", m_advice)),
      m_notes(makeSheetLabel("studyNotes", "muted", this))
{
    setRole(m_emphasis, "emphasis");
    setRole(m_advice, "offer");
    m_grid->setSpacing(0);
    m_grid->setColumnStretch(0, kLabelColumnStretch);
    for (std::size_t arm = 0; arm < m_columns.size(); ++arm) {
        m_columns[arm] = makeSheetLabel("studyColumn", "", m_table);
        m_columns[arm]->setTextFormat(Qt::RichText);
        m_columns[arm]->setAlignment(Qt::AlignHCenter | Qt::AlignBottom);
        m_grid->addWidget(m_columns[arm], 0, int(arm) + 1);
        m_grid->setColumnStretch(int(arm) + 1, kArmColumnStretch);
    }
    auto* advice = new QVBoxLayout(m_advice);
    advice->addWidget(m_recommendation);
    advice->addWidget(m_warnings);
    advice->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_headline);
    column->addWidget(m_table);
    column->addWidget(m_advice);
    column->addWidget(m_notes);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudySheet::refresh);
    refresh();
}

void StudySheet::setPage(const gossip::StudyPage& page)
{
    m_page = page;
    refresh();
}

void StudySheet::setTextSize(int px)
{
    if (px != m_textPx) {
        m_textPx = px;
        refresh();
    }
}

void StudySheet::setCostButton(QWidget* button)
{
    m_costButton = button;
    placeCostButton();
}

void StudySheet::addRow()
{
    const int at = gridRowOf(m_rows.size());
    RowWidgets row{new QFrame(m_table), new QHBoxLayout, makeSheetLabel("studyRow", "", m_table), {}};
    setRole(row.rule, "rule");
    row.rule->setFixedHeight(1);
    m_grid->addWidget(row.rule, at - 1, 0, 1, int(row.cells.size()) + 1);
    m_grid->addLayout(row.heading, at, 0);
    row.heading->addWidget(row.label, 1);
    for (std::size_t arm = 0; arm < row.cells.size(); ++arm) {
        row.cells[arm] = makeSheetLabel("studyCell", "", m_table);
        row.cells[arm]->setTextFormat(Qt::RichText);
        row.cells[arm]->setAlignment(Qt::AlignCenter);
        m_grid->addWidget(row.cells[arm], at, int(arm) + 1);
    }
    m_rows.push_back(row);
}

void StudySheet::refresh()
{
    const int gap = m_textPx * 3 / 4;
    layout()->setSpacing(gap);
    m_grid->setContentsMargins(gap, gap / 2, gap / 2, gap / 2);
    m_advice->layout()->setContentsMargins(gap + 2, gap - 2, gap, gap - 2);
    m_advice->layout()->setSpacing(gap / 2);
    m_headline->setFont(unscaledFont(int(std::lround(kHeadlineTextScale * m_textPx)), true));
    m_headline->setText(engineText(m_page.headline));
    while (m_rows.size() < m_page.rows.size()) {
        addRow();
    }
    refreshHeader();
    for (std::size_t row = 0; row < m_rows.size(); ++row) {
        refreshRow(row);
    }
    placeCostButton();
    const QString space = Language::current() == QLatin1String("ja") ? QString() : QStringLiteral(" ");
    m_recommendation->setFont(unscaledFont(m_textPx, true));
    m_recommendation->setText(joinedSentences(m_page.recommendation, space));
    m_warnings->setFont(unscaledFont(m_textPx - m_textPx / 12));
    m_warnings->setText(joinedSentences(m_page.warnings, QStringLiteral("\n")));
    m_warnings->setVisible(!m_page.warnings.empty());
    m_notes->setFont(unscaledFont(int(std::lround(kSmallPrintScale * m_textPx))));
    m_notes->setText(joinedSentences(m_page.notes, space));
}

void StudySheet::refreshHeader()
{
    for (std::size_t arm = 0; arm < m_columns.size(); ++arm) {
        QString html = engineText(m_page.columns[arm]).toHtmlEscaped();
        if (m_page.recommended == gossip::kStudyArms[arm]) {
            html.prepend(QStringLiteral("<small>%1</small><br>").arg(coloredHtml(tr("Recommended"), theme().primary)));
        }
        m_columns[arm]->setFont(unscaledFont(m_textPx, true));
        m_columns[arm]->setContentsMargins(m_textPx / 3, m_textPx / 4, m_textPx / 3, m_textPx / 4);
        m_columns[arm]->setText(html);
    }
    m_grid->removeWidget(m_emphasis);
    m_emphasis->setVisible(m_page.recommended && !m_page.rows.empty());
    if (m_page.recommended && !m_page.rows.empty()) {
        m_grid->addWidget(m_emphasis, 0, int(*m_page.recommended) + 1, gridRowOf(m_page.rows.size() - 1) + 1, 1);
    }
}

void StudySheet::refreshRow(std::size_t index)
{
    const RowWidgets& widgets = m_rows[index];
    const bool isUsed = index < m_page.rows.size();
    widgets.rule->setVisible(isUsed && !m_page.rows[index].isDetail);
    widgets.label->setVisible(isUsed);
    for (QLabel* cell : widgets.cells) {
        cell->setVisible(isUsed);
    }
    if (!isUsed) {
        return;
    }
    const gossip::StudyPage::Row& row = m_page.rows[index];
    const int px = row.isDetail ? m_textPx - m_textPx / 12 : m_textPx;
    const int above = row.isDetail ? 0 : m_textPx / 4;
    const int below = row.isDetail ? m_textPx / 7 : m_textPx / 4;
    const QString label = engineText(row.label);
    const QString help = engineText(row.help);
    // Qt wraps a tooltip only if it is rich text.
    const QString tip = help.isEmpty() ? help : QStringLiteral("<p>%1</p>").arg(help.toHtmlEscaped());
    // Amounts of money are long, and their interval would be wrapped in the middle.
    const QString separator = row.unit == gossip::StudyPage::Unit::money ? QStringLiteral("<br>") : QStringLiteral(" ");
    setRole(widgets.label, row.isDetail ? "muted" : "");
    widgets.label->setFont(unscaledFont(px));
    widgets.label->setContentsMargins(row.isDetail ? m_textPx : 0, above, 0, below);
    widgets.label->setText(label);
    widgets.label->setToolTip(tip);
    widgets.label->setAccessibleDescription(help);
    for (std::size_t arm = 0; arm < widgets.cells.size(); ++arm) {
        QLabel* cell = widgets.cells[arm];
        const QString text = engineText(row.cells[arm].text);
        const QString interval = engineText(row.cells[arm].interval);
        setRole(cell, row.isDetail ? "muted" : "");
        cell->setFont(unscaledFont(px, !row.isDetail && m_page.recommended == gossip::kStudyArms[arm]));
        cell->setContentsMargins(m_textPx / 3, above, m_textPx / 3, below);
        cell->setText(text.toHtmlEscaped() +
                      (interval.isEmpty() ? interval : separator + coloredHtml(interval, theme().muted)));
        cell->setToolTip(tip);
        cell->setAccessibleName(
            QStringLiteral("%1, %2: %3 %4").arg(label, engineText(m_page.columns[arm]), text, interval).trimmed());
    }
}

void StudySheet::placeCostButton()
{
    if (m_costButton == nullptr) {
        return;
    }
    const auto cost = std::find_if(m_page.rows.begin(), m_page.rows.end(),
                                   [](const auto& row) { return row.unit == gossip::StudyPage::Unit::money; });
    if (cost != m_page.rows.end()) {
        if (QHBoxLayout* place = m_rows[std::size_t(cost - m_page.rows.begin())].heading;
            place->indexOf(m_costButton) < 0) {
            place->addWidget(m_costButton);  // This also removes it from its former place.
        }
    }
    m_costButton->setVisible(cost != m_page.rows.end());
}

}  // namespace gossip::ui
