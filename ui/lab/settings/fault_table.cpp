// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/settings/fault_table.h"

#include "ui/common/engine_text.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/settings/fault_cells.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTableWidget>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr auto kNewScheduledFault = R"({"at_s": 10, "kind": "crash", "workers": [0], "for_s": 10})";
constexpr Px kFaultRowHeight(32);
constexpr Px kFaultKindColumnWidth(210);
constexpr int kMaxVisibleFaultRows = 10;

}  // namespace

FaultTable::FaultTable(QWidget* parent)
    : QWidget(parent),
      m_table(new QTableWidget(0, int(FaultColumn::value) + 1, this)),
      m_error(new QLabel(this)),
      m_remove(new QPushButton(tr("Remove fault"), this))
{
    m_table->setAccessibleName(tr("Scheduled faults"));
    m_table->setHorizontalHeaderLabels({tr("Time (s)"), tr("Kind"), tr("Workers"), tr("Duration (s)"), tr("Value")});
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_table->setColumnWidth(int(FaultColumn::kind), kFaultKindColumnWidth.rounded());
    m_table->verticalHeader()->setDefaultSectionSize(kFaultRowHeight.rounded());
    m_table->verticalHeader()->hide();
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEditTriggers(m_table->editTriggers() | QAbstractItemView::SelectedClicked);
    m_table->setTabKeyNavigation(false);

    auto* help = new QLabel(helpText(), this);
    setRole(help, "muted");
    help->setFont(uiFont(12));
    help->setWordWrap(true);
    setRole(m_error, "error");
    m_error->setTextFormat(Qt::PlainText);
    m_error->setWordWrap(true);

    auto* add = new QPushButton(tr("Add fault"), this);
    add->stackUnder(m_remove);  // The order of the children is the tab order.
    auto* buttons = new QHBoxLayout;
    for (QPushButton* button : {add, m_remove}) {
        button->setAutoDefault(false);
        buttons->addWidget(button);
    }
    buttons->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 4);
    column->addWidget(help);
    column->addWidget(m_table);
    column->addWidget(m_error);
    column->addLayout(buttons);

    connect(add, &QPushButton::clicked, this, &FaultTable::addFault);
    connect(m_remove, &QPushButton::clicked, this, &FaultTable::removeFault);
    connect(m_table, &QTableWidget::itemChanged, this, [this](const QTableWidgetItem* item) {
        const QJsonObject fault = m_faults.at(item->row()).toObject();
        replaceFault(item->row(), withFaultCell(fault, FaultColumn(item->column()), item->text().trimmed()));
    });
}

QString FaultTable::helpText()
{
    return tr("Workers are numbered from 0, such as 0-3, 5; a semicolon separates the sides of a partition. A fault "
              "without a duration does not end. The network values are Latency and Jitter (ms), Bandwidth (Mbit/s), "
              "and Packet loss and Dropped messages (0 to 1), as in “Latency: 50, Packet loss: 0.03”.") +
           u' ' +
           tr("A change of a site has its name under Workers. That and a change of the network also take Dropouts (0 "
              "to "
              "0.9) and PC (always-on, slow, busy or switched-off).");
}

void FaultTable::setValue(const std::string& json)
{
    m_value = json;
    m_faults = parseJsonValue(json).toArray();
    const int rows = int(m_faults.size());
    const QSignalBlocker blocker(m_table);
    m_table->setRowCount(rows);
    for (int row = 0; row < rows; ++row) {
        showRow(row);
    }
    const int headerHeight = m_table->horizontalHeader()->sizeHint().height() + 2 * m_table->frameWidth();
    m_table->setFixedHeight(headerHeight + std::min(rows, kMaxVisibleFaultRows) * kFaultRowHeight.rounded());
    m_table->setVisible(rows > 0);
    m_remove->setEnabled(rows > 0);
    showError({});
}

void FaultTable::showError(const QString& message)
{
    showTextOrHide(m_error, message);
}

bool FaultTable::hasError() const
{
    return !m_error->isHidden();
}

/// Existing cells are reused, because the signal of one of them may be the cause of this call.
void FaultTable::showRow(int row)
{
    const QJsonObject fault = m_faults.at(row).toObject();
    const InterventionKindInfo& kind = kindOfFault(fault);
    for (const FaultColumn column :
         {FaultColumn::time, FaultColumn::workers, FaultColumn::duration, FaultColumn::value}) {
        if (m_table->item(row, int(column)) == nullptr) {
            m_table->setItem(row, int(column), new QTableWidgetItem);
        }
        QTableWidgetItem* item = m_table->item(row, int(column));
        const bool isEditable = hasFaultCell(kind, column);
        item->setText(isEditable ? faultCellText(fault, column) : QStringLiteral("–"));
        item->setFlags(item->flags().setFlag(Qt::ItemIsEditable, isEditable));
    }
    auto* box = qobject_cast<QComboBox*>(m_table->cellWidget(row, int(FaultColumn::kind)));
    if (box == nullptr) {
        box = makeKindBox(row);
        m_table->setCellWidget(row, int(FaultColumn::kind), box);
    }
    box->setCurrentIndex(box->findData(int(kind.kind)));
}

QComboBox* FaultTable::makeKindBox(int row)
{
    QComboBox* box = new ChoiceBox(m_table);
    box->setAccessibleName(tr("Kind of fault %1").arg(row + 1));
    for (const InterventionKind kind : interventionKindsByTarget()) {
        box->addItem(engineText(std::string(interventionKindInfo(kind).texts.label)), int(kind));
    }
    connect(box, &QComboBox::activated, this, [this, box, row] {
        QJsonObject fault = m_faults.at(row).toObject();
        const InterventionKindInfo& chosen = interventionKindInfo(InterventionKind(box->currentData().toInt()));
        if (chosen.kind != kindOfFault(fault).kind) {
            fault = withFaultKind(fault, chosen, m_firstSite);
        }
        replaceFault(row, fault);
    });
    return box;
}

void FaultTable::addFault()
{
    QJsonArray faults = m_faults;
    faults.append(parseJsonValue(kNewScheduledFault));
    Q_EMIT edited(toJsonString(faults));
    m_table->setCurrentCell(m_table->rowCount() - 1, int(FaultColumn::time));
    m_table->setFocus();
}

/// Removes the current row, or the last one if there is no current row.
void FaultTable::removeFault()
{
    QJsonArray faults = m_faults;
    faults.removeAt(m_table->currentRow() < 0 ? m_table->rowCount() - 1 : m_table->currentRow());
    Q_EMIT edited(toJsonString(faults));
}

void FaultTable::replaceFault(int row, const QJsonObject& fault)
{
    QJsonArray faults = m_faults;
    faults.replace(row, fault);
    Q_EMIT edited(toJsonString(faults));
}

}  // namespace gossip::ui
