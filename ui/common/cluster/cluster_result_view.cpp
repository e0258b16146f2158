// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/cluster/cluster_result_view.h"

#include "engine/run/folder/cluster_result_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>
#include <QStringList>

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

namespace gossip::ui {

namespace {

QLabel* makeSiteLabel(const char* role, const char* name, QWidget* parent)
{
    QLabel* label = makeRoleLabel(QLatin1String(role), parent);
    label->setObjectName(QLatin1String(name));
    label->setTextFormat(Qt::PlainText);  // The names of sites and classes come from other PCs.
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

}  // namespace

ClusterResultView::ClusterResultView(QWidget* parent)
    : QFrame(parent),
      m_warning(makeSiteLabel("alert", "partialModel", this)),
      m_title(makeSiteLabel("title", "siteTitle", this)),
      m_notes(makeSiteLabel("muted", "siteNotes", this)),
      m_table(new QGridLayout)
{
    setRole(this, "panel");
    m_table->setHorizontalSpacing(24);
    m_table->setVerticalSpacing(2);
    auto* row = new QHBoxLayout;
    row->addLayout(m_table);
    row->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->addWidget(m_warning);
    column->addWidget(m_title);
    column->addLayout(row);
    column->addWidget(m_notes);
    refresh();
}

void ClusterResultView::setResult(std::optional<gossip::ClusterResult> result)
{
    m_result = std::move(result);
    refresh();
}

void ClusterResultView::refresh()
{
    while (const std::unique_ptr<QLayoutItem> cell{m_table->takeAt(0)}) {
        delete cell->widget();
    }
    if (!m_result) {
        return hide();
    }
    const gossip::ClusterResultText text = gossip::describeClusterResult(*m_result);
    m_warning->setText(text.warning ? engineText(*text.warning) : QString());
    m_warning->setVisible(text.warning.has_value());
    m_title->setText(engineText(text.title));
    const auto addRow = [this](int row, const std::vector<gossip::LocalizedText>& cells, const char* role) {
        for (std::size_t i = 0; i < cells.size(); ++i) {
            QLabel* cell = makeSiteLabel(role, "siteCell", this);
            cell->setWordWrap(false);
            cell->setAlignment(Qt::AlignVCenter | (i == 0 ? Qt::AlignLeft : Qt::AlignRight));
            cell->setText(engineText(cells[i]));
            m_table->addWidget(cell, row, int(i));
            cell->show();
        }
    };
    addRow(0, text.header, "muted");
    for (std::size_t i = 0; i < text.rows.size(); ++i) {
        const bool isTotal = i == m_result->sites.size();
        addRow(int(i) + 1, text.rows[i], isTotal ? "title" : "");
    }
    QStringList notes;
    for (const gossip::LocalizedText& note : text.notes) {
        notes << engineText(note);
    }
    m_notes->setText(notes.join(QLatin1Char('\n')));
    show();
}

}  // namespace gossip::ui
