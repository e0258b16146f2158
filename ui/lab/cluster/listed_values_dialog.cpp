// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/cluster/listed_values_dialog.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>

#include <string>
#include <utility>

namespace gossip::ui {

namespace {

std::vector<std::string> distinctLines(const QPlainTextEdit& editor)
{
    QStringList lines = editor.document()->toRawText().split(QChar::ParagraphSeparator);
    for (QString& line : lines) {
        line = line.trimmed();
    }
    lines.removeAll(QString());
    lines.removeDuplicates();
    std::vector<std::string> names;
    for (const QString& line : lines) {
        names.push_back(line.toStdString());
    }
    return names;
}

}  // namespace

ListedValuesDialog::ListedValuesDialog(gossip::DatasetSpec spec, QWidget* parent)
    : QDialog(parent),
      m_spec(std::move(spec))
{
    setWindowTitle(tr("Classes and categories"));
    auto* about =
        new QLabel(tr("Every PC and every user of the model will see these names. Add those that occur only at "
                      "other sites, one per line. Among categories, * stands for all other values, and the "
                      "first one replaces empty cells."));
    about->setWordWrap(true);
    auto* lists = new QWidget;
    auto* form = new QFormLayout(lists);
    const auto addList = [&](const QString& title, const std::vector<std::string>& names) {
        auto* editor = m_lists.emplace_back(new QPlainTextEdit);
        for (const std::string& name : names) {
            editor->appendPlainText(QString::fromStdString(name));
        }
        editor->setTabChangesFocus(true);
        editor->setAccessibleName(title);
        auto* label = new QLabel(title);
        label->setTextFormat(Qt::PlainText);
        form->addRow(label, editor);
    };
    addList(tr("Classes"), m_spec.classes);
    for (const auto& [column, categories] : m_spec.import.categories) {
        addList(QString::fromStdString(column), categories);
    }
    auto* scroll = new QScrollArea;
    scroll->setWidget(lists);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    buttons->button(QDialogButtonBox::Ok)->setText(tr("Share and start"));
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* column = new QVBoxLayout(this);
    column->addWidget(about);
    column->addWidget(scroll, 1);
    column->addWidget(buttons);
    resize(QSize(32, 26) * fontMetrics().height());
}

gossip::DatasetSpec ListedValuesDialog::spec() const
{
    gossip::DatasetSpec edited = m_spec;
    edited.classes = distinctLines(*m_lists.front());
    for (std::size_t i = 0; i < edited.import.categories.size(); ++i) {
        edited.import.categories[i].second = distinctLines(*m_lists[i + 1]);
    }
    return edited;
}

}  // namespace gossip::ui
