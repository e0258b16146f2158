// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/insight_panel.h"

#include "ui/common/language.h"
#include "ui/common/theme/role.h"

#include <QScrollBar>
#include <QVBoxLayout>

namespace gossip::ui {

InsightPanel::InsightPanel(QWidget* parent)
    : QWidget(parent),
      m_insights(new InsightModel(this)),
      m_title(new QLabel(this)),
      m_body(new QStackedWidget(this)),
      m_empty(new QLabel),
      m_list(new QListView)
{
    setRole(m_title, "title");
    setRole(m_empty, "muted");
    m_empty->setWordWrap(true);
    m_empty->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_list->setObjectName(QStringLiteral("why"));
    m_list->setModel(m_insights);
    m_list->setWordWrap(true);
    m_list->setTextElideMode(Qt::ElideNone);
    m_list->setResizeMode(QListView::Adjust);
    m_list->setSpacing(2);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_body->addWidget(m_empty);
    m_body->addWidget(m_list);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 6, 4, 4);
    column->setSpacing(2);
    column->addWidget(m_title);
    column->addWidget(m_body, 1);
    connect(m_list, &QListView::activated, this,
            [this](const QModelIndex& note) { Q_EMIT momentPicked(note.data(Qt::UserRole).toDouble()); });
    connect(m_list, &QListView::clicked, this,
            [this](const QModelIndex& note) { Q_EMIT momentPicked(note.data(Qt::UserRole).toDouble()); });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void InsightPanel::begin(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    m_insights->begin(scenario, dataset);
    updateCurrentPage();
}

void InsightPanel::apply(const gossip::RunUpdate& update)
{
    const int before = m_insights->rowCount();
    const QScrollBar* bar = m_list->verticalScrollBar();
    const bool atBottom = bar->value() == bar->maximum();  // Keep scrolling unless the user has scrolled up.
    m_insights->apply(update);
    if (m_insights->rowCount() == before) {
        return;
    }
    updateCurrentPage();
    if (atBottom) {
        QMetaObject::invokeMethod(m_list, &QListView::scrollToBottom, Qt::QueuedConnection);
    }
}

void InsightPanel::updateCurrentPage()
{
    m_body->setCurrentIndex(m_insights->rowCount() > 0 ? 1 : 0);
}

void InsightPanel::retranslate()
{
    m_title->setText(tr("Insights"));
    m_empty->setText(tr("No insights. The effect of a fault appears here five seconds after it begins."));
    m_list->setAccessibleName(tr("Insights from the metrics"));
    m_insights->retranslate();
}

}  // namespace gossip::ui
