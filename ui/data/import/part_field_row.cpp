// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/part_field_row.h"

#include "datasets/folders/name_fields.h"
#include "engine/core/spec/import_spec.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kMaxNameFieldWidth(140);

/// Returns the values of one field in the example names, each shortened to fit a button.
QStringList exampleValuesOf(const datasets::NameFields& names, std::size_t field, const QFontMetrics& metrics)
{
    QStringList values;
    for (const std::vector<std::string>& example : names.examples) {
        const QString value = QString::fromStdString(example[field]);
        values << metrics.elidedText(value, Qt::ElideMiddle, kMaxNameFieldWidth.rounded());
    }
    return values;
}

}  // namespace

PartFieldRow::PartFieldRow(ImportSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_fieldRow(new QHBoxLayout),
      m_none(new QPushButton(tr("No field"))),
      m_meaning(makePlainLabel({}, "muted"))
{
    auto* title = new QLabel(tr("Part in the file names"));
    setRole(title, "muted");
    setRole(m_none, "field");
    m_none->setCheckable(true);
    m_none->setAccessibleDescription(title->text());
    m_meaning->setMinimumWidth(1);  // A name that is too long to wrap must not widen the page.
    m_fieldRow->setSpacing(2);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(8);
    row->addWidget(title);
    row->addLayout(m_fieldRow);
    row->addWidget(m_none);
    row->addWidget(m_meaning, 1);
    connect(m_none, &QPushButton::clicked, this, [this] { choose({}); });
    connect(&session, &ImportSession::inspected, this, &PartFieldRow::refresh);
    refresh();
}

void PartFieldRow::refresh()
{
    const datasets::NameFields& names = m_session.layout().names;
    const std::size_t count = names.examples.empty() ? 0 : names.examples.front().size();
    while (m_fields.size() < count) {
        addField();
    }
    for (std::size_t field = 0; field < m_fields.size(); ++field) {
        QPushButton& button = *m_fields[field];
        const QStringList values = field < count ? exampleValuesOf(names, field, fontMetrics()) : QStringList();
        button.setVisible(!values.join(QString()).isEmpty());
        button.setText(values.join(u'\n').replace(u'&', QStringLiteral("&&")));
        button.setAccessibleDescription(values.join(tr(", ")));
        button.setChecked(std::ranges::count(names.part, field) > 0);
    }
    const bool givesParts = !names.meaning.text.empty();
    m_none->setChecked(!givesParts);
    if (givesParts) {
        m_meaning->setText(engineText(names.meaning));
    } else {
        m_meaning->setText(tr("If several images show one part, click the field that names it."));
    }
    setVisible(count > 0 || givesParts);
}

void PartFieldRow::addField()
{
    const std::size_t field = m_fields.size();
    auto* button = new QPushButton(this);
    setRole(button, "field");
    button->setCheckable(true);
    button->setAccessibleName(field == 0 ? tr("The folder is the part") : tr("Field %1 is the part").arg(field));
    button->setToolTip(tr("Images that agree in this field are never divided between training and test. Hold Shift to "
                          "combine several fields, such as a lot and a number that restarts in each lot."));
    // A click takes effect on release, when Shift may be up again.
    connect(button, &QPushButton::pressed, this, [this] {
        m_isCombining = QGuiApplication::keyboardModifiers().testAnyFlags(Qt::ShiftModifier | Qt::ControlModifier);
    });
    connect(button, &QPushButton::clicked, this, [this, field] { clickField(field); });
    // A new widget comes last in the window's tab order. These two calls put it just before m_none instead.
    setTabOrder(m_none, button);
    setTabOrder(button, m_none);
    m_fieldRow->addWidget(button);
    m_fields.push_back(button);
}

void PartFieldRow::clickField(std::size_t field)
{
    if (!m_isCombining) {
        choose({field});
        return;
    }
    datasets::FieldNumbers checked;
    for (std::size_t each = 0; each < m_fields.size(); ++each) {
        if (m_fields[each]->isChecked()) {
            checked.push_back(each);
        }
    }
    choose(checked);
}

/// The buttons show the choice at once, because the inspection that follows may take long.
void PartFieldRow::choose(const std::vector<std::size_t>& fields)
{
    for (std::size_t field = 0; field < m_fields.size(); ++field) {
        m_fields[field]->setChecked(std::ranges::count(fields, field) > 0);
    }
    m_none->setChecked(fields.empty());
    ImportSpec import = *m_session.requested().dataset.import;
    import.partPattern = datasets::partPatternOf(fields);
    m_session.setImport(import);
}

}  // namespace gossip::ui
