// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/field_editor.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/backbone_dialog.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QMenu>
#include <QToolButton>

#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

/// The measures of a row that depend on its FieldLayout.
struct FieldMetrics {
    Px entryWidth;
    Px numberEditWidth;
    int verticalMargin;
    int spacing;
    Qt::Alignment entryAlignment;
};

FieldMetrics fieldMetricsOf(FieldLayout layout)
{
    if (layout == FieldLayout::wide) {
        return {.entryWidth = Px(260),
                .numberEditWidth = Px(130),
                .verticalMargin = 5,
                .spacing = 20,
                .entryAlignment = Qt::AlignTop};
    }
    return {.entryWidth = Px(152),
            .numberEditWidth = Px(66),
            .verticalMargin = 2,
            .spacing = 4,
            .entryAlignment = Qt::AlignVCenter};
}

bool isNumberField(const FieldInfo& field)
{
    return !field.isList() && (field.type == FieldInfo::Type::number || field.type == FieldInfo::Type::integer);
}

/// Returns the factor from the value in the scenario to the one that the user sees.
double displayScaleOf(const FieldInfo& field)
{
    return field.isPercent ? 100.0 : 1.0;
}

QString displayUnitOf(const FieldInfo& field)
{
    return field.isPercent ? QStringLiteral("%") : engineText(field.unit);
}

QString editableTextOf(const FieldInfo& field, const std::string& json)
{
    if (field.isList()) {
        return listText(field, json);
    }
    const QJsonValue value = parseJsonValue(json);
    if (!value.isDouble() || field.type == FieldInfo::Type::integer) {
        return value.toString(QString::fromStdString(json));  // A compound value is shown as it appears in a file.
    }
    // Twelve digits keep 0.07 · 100 from appearing as 7.000000000000001.
    return QString::number(value.toDouble() * displayScaleOf(field), 'g', 12);
}

}  // namespace

FieldEditor::FieldEditor(FieldInfo field, FieldLayout fieldLayout, QWidget* parent)
    : QWidget(parent),
      m_field(std::move(field)),
      m_fieldLayout(fieldLayout),
      m_entry(new QWidget(this)),
      m_error(new QLabel(this))
{
    setObjectName(QString::fromStdString(m_field.path));
    setRole(m_error, "error");
    m_error->setTextFormat(Qt::PlainText);
    m_error->setWordWrap(true);
    makeEditor();
    makeLayout();
    setErrorText({});
    fitWidths();
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &FieldEditor::fitWidths);
}

void FieldEditor::makeEditor()
{
    if (m_field.type == FieldInfo::Type::choice) {
        m_choice = new ChoiceBox(m_entry);
        connect(m_choice, &QComboBox::activated, this, &FieldEditor::choose);
    } else if (m_field.type == FieldInfo::Type::boolean) {
        m_check = new QCheckBox(m_entry);
        connect(m_check, &QCheckBox::clicked, this,
                [this](bool on) { Q_EMIT edited(m_field.path, on ? "true" : "false"); });
    } else {
        m_lineEdit = new QLineEdit(m_entry);
        connect(m_lineEdit, &QLineEdit::editingFinished, this, &FieldEditor::commit);
    }
    editor()->setAccessibleName(engineText(m_field.label));
    editor()->setToolTip(engineText(m_field.help));

    auto* entry = new QHBoxLayout(m_entry);
    entry->setContentsMargins(0, 0, 0, 0);
    entry->setSpacing(6);
    entry->addWidget(editor(), 1);
    if (isNumberField(m_field)) {
        auto* unit = new QLabel(displayUnitOf(m_field));
        setRole(unit, "muted");
        entry->addWidget(unit, 1);
    } else if (m_field.entry == FieldInfo::Entry::filePath) {
        entry->addWidget(makeBrowseButton());
    }
}

/// The button has two actions, because native dialogs select either folders or files.
QToolButton* FieldEditor::makeBrowseButton()
{
    auto* browse = new QToolButton(m_entry);
    browse->setText(QStringLiteral("…"));
    browse->setAccessibleName(tr("%1: browse").arg(engineText(m_field.label)));
    browse->setPopupMode(QToolButton::InstantPopup);
    setRole(browse, "browse");
    auto* menu = new QMenu(browse);
    menu->addAction(tr("Choose a folder…"), this, [this] {
        submitPath(QFileDialog::getExistingDirectory(this, engineText(m_field.label), m_lineEdit->text()));
    });
    menu->addAction(tr("Choose a file…"), this, [this] {
        submitPath(QFileDialog::getOpenFileName(this, engineText(m_field.label), m_lineEdit->text()));
    });
    browse->setMenu(menu);
    return browse;
}

void FieldEditor::makeLayout()
{
    auto* label = new QLabel(engineText(m_field.label));
    label->setWordWrap(true);
    label->setBuddy(editor());
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    texts->addWidget(label);
    if (m_fieldLayout == FieldLayout::wide) {
        auto* help = new QLabel(engineText(m_field.help));
        setRole(help, "muted");
        help->setFont(uiFont(12));
        help->setWordWrap(true);
        texts->addWidget(help);
    }
    texts->addWidget(m_error);

    const FieldMetrics metrics = fieldMetricsOf(m_fieldLayout);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, metrics.verticalMargin, 0, metrics.verticalMargin);
    row->setSpacing(metrics.spacing);
    row->addLayout(texts, 1);
    row->addWidget(m_entry, 0, metrics.entryAlignment);
}

/// Updates the widths that depend on the text size.
void FieldEditor::fitWidths()
{
    const FieldMetrics metrics = fieldMetricsOf(m_fieldLayout);
    m_entry->setFixedWidth(metrics.entryWidth.rounded());
    if (isNumberField(m_field)) {
        m_lineEdit->setFixedWidth(metrics.numberEditWidth.rounded());
    }
}

QWidget* FieldEditor::editor() const
{
    if (m_choice != nullptr) {
        return m_choice;
    }
    if (m_check != nullptr) {
        return m_check;
    }
    return m_lineEdit;
}

void FieldEditor::setValue(const std::string& json)
{
    m_value = json;
    setErrorText({});
    showChoices();
    if (m_lineEdit != nullptr) {
        m_enteredText = editableTextOf(m_field, json);
        m_lineEdit->setText(m_enteredText);
        m_lineEdit->setCursorPosition(0);
    }
}

/// Shows the value in the check box or combo box, if the field has one.
void FieldEditor::showChoices()
{
    const QJsonValue value = parseJsonValue(m_value);
    if (m_check != nullptr) {
        m_check->setChecked(value.toBool());
    }
    if (m_choice == nullptr) {
        return;
    }
    m_choice->clear();
    for (const std::string& choice : m_field.choices) {
        m_choice->addItem(choiceText(m_field.path, choice), QString::fromStdString(choice));
    }
    // A scenario file can hold a value that is not among the choices.
    const QString current = value.toString(QString::fromStdString(m_value));
    if (m_choice->findData(current) < 0) {
        m_choice->addItem(choiceText(m_field.path, current.toStdString()), current);
    }
    if (m_field.path == kBackbonePath) {
        m_choice->addItem(tr("Other file…"));
    }
    m_choice->setCurrentIndex(m_choice->findData(current));
}

void FieldEditor::showError(const QString& message)
{
    setErrorText(message);
    showChoices();
}

bool FieldEditor::hasRejectedText() const
{
    return m_lineEdit != nullptr && m_lineEdit->isEnabled() && !m_error->isHidden();
}

QStringList FieldEditor::searchTexts() const
{
    QStringList texts{engineText(m_field.label), QString::fromStdString(m_field.path), engineText(m_field.help),
                      editableTextOf(m_field, m_value)};
    for (const std::string& choice : m_field.choices) {
        texts << choiceText(m_field.path, choice) << QString::fromStdString(choice);
    }
    return texts;
}

void FieldEditor::setErrorText(const QString& message)
{
    showTextOrHide(m_error, message);
    editor()->setAccessibleDescription(message.isEmpty() ? engineText(m_field.help) : message);
}

/// For a backbone, first asks for the weights file or offers the download, if the choice needs that.
void FieldEditor::choose(int index)
{
    const QVariant choice = m_choice->itemData(index);
    const QString id = choice.toString();
    const PretrainedBackbone* pretrained = nullptr;
    if (m_field.path == kBackbonePath) {
        pretrained = findPretrainedBackbone(id.toStdString());
    }
    const auto submit = [this, id] { Q_EMIT edited(m_field.path, toJsonString(id)); };
    const bool isOtherFile = !choice.isValid();
    if (isOtherFile) {
        showChoices();  // The old value stays if the user cancels.
        submitPath(QFileDialog::getOpenFileName(this, tr("Choose the weights of a DINOv2-small"), QString(),
                                                tr("Weights (*.safetensors);;All files (*)")));
    } else if (pretrained != nullptr && installedPath(*pretrained).empty()) {
        showChoices();
        auto* dialog = new BackboneDialog(*pretrained, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, submit);
        dialog->open();
    } else {
        submit();
    }
}

void FieldEditor::submitPath(const QString& path)
{
    if (!path.isEmpty()) {
        Q_EMIT edited(m_field.path, toJsonString(path));
    }
}

void FieldEditor::commit()
{
    if (m_lineEdit == nullptr || m_lineEdit->text() == m_enteredText) {
        return;
    }
    m_enteredText = m_lineEdit->text();
    const QString text = m_enteredText.trimmed();
    if (isNumberField(m_field)) {
        commitNumber(text.normalized(QString::NormalizationForm_KC));
    } else if (m_field.isList()) {
        Q_EMIT edited(m_field.path, listFromText(m_field, text));
    } else {
        Q_EMIT edited(m_field.path, toJsonString(text));
    }
}

/// The range is checked here, because the engine's error would state a percentage as a fraction.
void FieldEditor::commitNumber(const QString& text)
{
    // A key for a number may also take an object, as dataset.label_noise does. The engine validates that.
    const bool isCompoundValue = text.startsWith(u'{');
    if (isCompoundValue) {
        Q_EMIT edited(m_field.path, text.toStdString());
        return;
    }
    const std::optional<double> typed = parseTypedQuantity(text, m_field);
    const double number = typed.value_or(0.0) / displayScaleOf(m_field);
    const bool isInteger = m_field.type == FieldInfo::Type::integer;
    const bool isInRange = number >= m_field.minimum && number <= m_field.maximum;
    if (typed && isInRange && (!isInteger || number == std::floor(number))) {
        const QString json = isInteger ? QString::number(qlonglong(number)) : QString::number(number, 'g', 15);
        Q_EMIT edited(m_field.path, json.toStdString());
        return;
    }
    const QString label = engineText(m_field.label);
    if (text.isEmpty()) {
        showError(tr("%1 is empty. Enter %2.").arg(label, rangeText(m_field)));
    } else if (!typed && hasTypedUnit(text)) {
        showError(tr("%1 cannot have the unit of “%3”. Enter %2.").arg(label, rangeText(m_field), text));
    } else {
        showError(tr("%1 must be %2 (you entered %3).").arg(label, rangeText(m_field), text));
    }
}

QString FieldEditor::rangeText(const FieldInfo& field)
{
    const auto text = [&field](double bound) {
        return QLocale().toString(displayScaleOf(field) * bound, 'f', QLocale::FloatingPointShortest);
    };
    const QString whole = field.type == FieldInfo::Type::integer ? tr("a whole number ") : QString();
    const QString bounds = tr("%1–%2").arg(text(field.minimum), text(field.maximum));
    return withLocalPercentSigns(QString(whole + bounds + u' ' + displayUnitOf(field)).trimmed());
}

}  // namespace gossip::ui
