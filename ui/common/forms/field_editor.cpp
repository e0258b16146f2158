// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/field_editor.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/forms/backbone_dialog.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QStyleOptionComboBox>
#include <QStylePainter>
#include <QToolButton>
#include <QVBoxLayout>
#include <QWheelEvent>

#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

using FormFieldType = gossip::FieldInfo::Type;

constexpr Px kWideNumberEditWidth(130);
constexpr Px kWideFieldWidth(304);    // For combo boxes and text fields.
constexpr Px kSimpleFieldWidth(360);  // The same in the simple layout, which has more room.
constexpr Px kNarrowFieldWidth(152);  // The same in the narrow layouts.
constexpr Px kNarrowNumberEditWidth(66);
constexpr Px kNumberColumnWidth(112);  // Includes the unit.
constexpr Px kUnitLabelWidth(78);      // For the unit or the range.
constexpr Px kMaxFieldLabelWidth(540);
constexpr Px kResetButtonSize(26);
constexpr Px kBrowseWidth(34);

/// A line edit that handles the undo and redo shortcuts only while it has typing to undo or redo. Otherwise they apply
/// to the scenario.
class FormLineEdit : public QLineEdit {
public:
    using QLineEdit::QLineEdit;

protected:
    bool event(QEvent* event) override
    {
        if (event->type() == QEvent::ShortcutOverride) {
            const auto* key = static_cast<QKeyEvent*>(event);
            if ((key->matches(QKeySequence::Undo) && !isUndoAvailable()) ||
                (key->matches(QKeySequence::Redo) && !isRedoAvailable())) {
                event->ignore();
                return false;
            }
        }
        return QLineEdit::event(event);
    }
};

/// A combo box that ignores the mouse wheel unless it has focus, so that scrolling the page does not change it. Long
/// text is elided in the box, but not in its list.
class FormComboBox : public QComboBox {
public:
    using QComboBox::QComboBox;

    void showPopup() override
    {
        view()->setMinimumWidth(sizeHint().width());
        QComboBox::showPopup();
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QStylePainter painter(this);
        QStyleOptionComboBox option;
        initStyleOption(&option);
        painter.drawComplexControl(QStyle::CC_ComboBox, option);
        const QRect field = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
        QString text = currentIndex() < 0 ? placeholderText() : option.currentText;
        if (option.fontMetrics.horizontalAdvance(text) > field.width() - 2) {
            // The remark in parentheses goes first, unless it is what tells two choices apart.
            const QString name = text.section(u'(', 0, 0).section(u'\uFF08', 0, 0).trimmed();
            if (model()->match(model()->index(0, 0), Qt::DisplayRole, name, 2, Qt::MatchStartsWith).size() == 1) {
                text = name;
            }
        }
        option.currentText = option.fontMetrics.elidedText(text, Qt::ElideRight, field.width() - 2);
        painter.drawControl(QStyle::CE_ComboBoxLabel, option);
    }
    void wheelEvent(QWheelEvent* event) override
    {
        if (hasFocus()) {
            QComboBox::wheelEvent(event);
        } else {
            event->ignore();
        }
    }
};

QLabel* mutedLabel(QWidget* parent, bool wraps)
{
    auto* label = new QLabel(parent);
    label->setProperty("role", QStringLiteral("muted"));
    label->setWordWrap(wraps);
    return label;
}

}  // namespace

FieldEditor::FieldEditor(const FormField& field, std::string defaultJson, QWidget* parent, FieldLayout fieldLayout)
    : QWidget(parent),
      m_field(field),
      m_fieldLayout(fieldLayout),
      m_default(std::move(defaultJson)),
      m_label(new QLabel(this)),
      m_help(mutedLabel(this, true)),
      m_range(mutedLabel(this, false)),
      m_unit(mutedLabel(this, false)),
      m_error(new QLabel(this)),
      m_reset(new QPushButton(this))
{
    setObjectName(QString::fromStdString(field.info.path));
    m_error->setProperty("role", QStringLiteral("error"));
    m_error->setWordWrap(true);
    m_error->hide();
    makeEditor();
    makeLayout();
    m_reset->setObjectName(QStringLiteral("reset"));
    connect(m_reset, &QPushButton::clicked, this, [this] { Q_EMIT edited(m_field.info.path, m_default); });
    // The text size may have changed.
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &FieldEditor::retranslate);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void FieldEditor::makeEditor()
{
    if (m_field.info.type == FormFieldType::choice) {
        m_choice = new FormComboBox(this);
        m_choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        m_choice->setFocusPolicy(Qt::StrongFocus);
        connect(m_choice, &QComboBox::activated, this, [this](int index) {
            if (m_field.info.path == kBackbonePath) {
                return chooseBackbone(index);
            }
            Q_EMIT edited(m_field.info.path, toJsonString(m_choice->itemData(index).toString()));
        });
    } else if (m_field.info.type == FormFieldType::boolean) {
        m_check = new QCheckBox(this);
        connect(m_check, &QCheckBox::clicked, this,
                [this](bool on) { Q_EMIT edited(m_field.info.path, on ? "true" : "false"); });
    } else {
        m_lineEdit = new FormLineEdit(this);
        connect(m_lineEdit, &QLineEdit::editingFinished, this, &FieldEditor::commit);
        if (m_field.isPath) {
            makeBrowseButton();
        }
    }
}

/// Asks for the weights file or offers the download, if the choice needs that. The last item stands for another file.
void FieldEditor::chooseBackbone(int index)
{
    const QString id = m_choice->itemData(index).toString();
    const bool isFile = index == m_choice->count() - 1;
    const gossip::PretrainedBackbone* pretrained = gossip::findPretrainedBackbone(id.toStdString());
    fillChoices();  // The old value stays if the user cancels.
    if (isFile) {
        submitPath(QFileDialog::getOpenFileName(this, tr("Choose the weights of a ResNet-18"), QString(),
                                                tr("Weights (*.safetensors);;All files (*)")));
    } else if (pretrained == nullptr || !gossip::installedPath(*pretrained).empty()) {
        Q_EMIT edited(m_field.info.path, toJsonString(id));
    } else {
        auto* dialog = new BackboneDialog(*pretrained, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [this, id] { Q_EMIT edited(m_field.info.path, toJsonString(id)); });
        dialog->open();
    }
}

/// Creates a browse button with two actions, because the data may be a folder or a single file and native dialogs
/// select only one kind.
void FieldEditor::makeBrowseButton()
{
    m_browse = new QToolButton(this);
    m_browse->setObjectName(isModelPath() ? QStringLiteral("browseModel") : QStringLiteral("browse"));
    m_browse->setText(QStringLiteral("…"));
    m_browse->setPopupMode(QToolButton::InstantPopup);
    setRole(m_browse, "browse");
    auto* menu = new QMenu(m_browse);
    m_chooseFolder = menu->addAction(QString(), this, [this] {
        submitPath(QFileDialog::getExistingDirectory(this, m_chooseFolder->text(), m_lineEdit->text()));
    });
    m_chooseFile = menu->addAction(QString(), this, [this] {
        submitPath(QFileDialog::getOpenFileName(this, m_chooseFile->text(), m_lineEdit->text(),
                                                isModelPath() ? tr("Models (*.onnx *.safetensors);;All files (*)")
                                                              : tr("Archives (*.tar.gz *.tgz *.tar);;All files (*)")));
    });
    m_browse->setMenu(menu);
}

void FieldEditor::submitPath(const QString& path)
{
    if (!path.isEmpty()) {
        Q_EMIT edited(m_field.info.path, toJsonString(path));
    }
}

void FieldEditor::makeLayout()
{
    m_reset->setProperty("role", QStringLiteral("quiet"));
    m_reset->setIcon(themedIcon(IconShape::restore));
    QSizePolicy keepsPlace = m_reset->sizePolicy();
    keepsPlace.setRetainSizeWhenHidden(true);
    m_reset->setSizePolicy(keepsPlace);
    showResetButton(true);

    auto* labelBox = new QWidget(this);
    auto* labelColumn = new QVBoxLayout(labelBox);
    labelColumn->setContentsMargins(0, 0, 0, 0);
    labelColumn->setSpacing(1);
    labelColumn->addWidget(m_label);
    labelColumn->addWidget(m_help);
    labelColumn->addWidget(m_error);

    auto* entry = new QHBoxLayout;
    entry->setSpacing(6);
    entry->addWidget(editor());
    if (m_browse != nullptr) {
        entry->addWidget(m_browse);
    }
    m_range->setObjectName(QStringLiteral("range"));
    const bool isNumber = m_lineEdit != nullptr && m_field.info.type != FormFieldType::text;
    if (isNumber) {
        auto* side = new QVBoxLayout;
        side->setSpacing(0);
        side->addWidget(m_unit);
        side->addWidget(m_range);
        entry->addLayout(side, 1);  // Takes all remaining space, so that any range text fits.
    } else {
        entry->addStretch();
    }
    m_unit->setVisible(isNumber);
    m_range->setVisible(isNumber && m_fieldLayout == FieldLayout::wide);
    auto* entryBox = new QWidget(this);
    entryBox->setLayout(entry);
    entry->setContentsMargins(0, 0, 0, 0);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, isWide() ? 5 : 2, 0, isWide() ? 5 : 2);
    row->setSpacing(isWide() ? 10 : 4);
    row->addWidget(labelBox, 1);
    const Qt::Alignment place = isWide() ? Qt::AlignTop : Qt::AlignVCenter;
    row->addWidget(entryBox, 0, place);
    row->addWidget(m_reset, 0, place);
    if (isWide()) {
        row->addStretch();
    }
    m_label->setWordWrap(!isWide());
    m_label->setBuddy(editor());
}

/// Updates the widths that depend on the text size.
void FieldEditor::fitWidths()
{
    const int widest = (m_fieldLayout == FieldLayout::simple ? kSimpleFieldWidth
                        : isWide()                           ? kWideFieldWidth
                                                             : kNarrowFieldWidth)
                           .rounded();
    if (m_choice != nullptr) {
        m_choice->setFixedWidth(widest);
    } else if (m_lineEdit != nullptr) {
        const bool isText = m_field.info.type == FormFieldType::text;
        m_lineEdit->setFixedWidth((isText     ? widest
                                   : isWide() ? kWideNumberEditWidth.rounded()
                                              : kNarrowNumberEditWidth.rounded()) -
                                  (m_browse != nullptr ? kBrowseWidth.rounded() : 0));
    }
    m_unit->setMinimumWidth(isWide() ? kUnitLabelWidth.rounded() : 0);
    m_range->setMinimumWidth(kUnitLabelWidth.rounded());
    m_reset->setFixedSize(kResetButtonSize.rounded(), kResetButtonSize.rounded());
    // Keeps the input next to its label in a wide window.
    m_label->parentWidget()->setMaximumWidth(kMaxFieldLabelWidth.rounded());
    const int entry =
        m_fieldLayout == FieldLayout::numbers ? kNumberColumnWidth.rounded() : widest + (isWide() ? 20 : 0);
    editor()->parentWidget()->setFixedWidth(entry);
}

void FieldEditor::showResetButton(bool visible)
{
    m_reset->setVisible(visible && m_fieldLayout != FieldLayout::simple);
}

QWidget* FieldEditor::editor() const
{
    if (m_choice != nullptr) {
        return m_choice;
    }
    return m_check != nullptr ? static_cast<QWidget*>(m_check) : m_lineEdit;
}

QString FieldEditor::errorText() const
{
    return m_error->text();
}

QString FieldEditor::formatNumber(double value) const
{
    QLocale locale;
    locale.setNumberOptions(QLocale::OmitGroupSeparator);
    const double scaled = m_field.percent ? value * 100.0 : value;
    // Limit to twelve digits, so that 0.07 · 100 does not appear as 7.000000000000001.
    return locale.toString(scaled, 'g', 12);
}

void FieldEditor::setValue(const std::string& json)
{
    if (std::exchange(m_value, json) != json && m_field.info.path == kBackbonePath) {
        fillChoices();
    }
    m_error->clear();
    m_error->hide();
    const QJsonValue value = parseJsonValue(json);
    if (m_choice != nullptr) {
        // Shows a value from a file that is not among the choices.
        m_choice->setPlaceholderText(QString::fromStdString(json));
        m_choice->setCurrentIndex(m_choice->findData(value.toString()));
    } else if (m_check != nullptr) {
        m_check->setChecked(value.toBool());
    } else if (m_field.info.type == FormFieldType::text) {
        m_lineEdit->setText(value.toString());
    } else if (m_field.info.type == FormFieldType::integer && !m_field.percent) {
        m_lineEdit->setText(QString::fromStdString(json));  // Seeds can exceed the precision of a double.
    } else if (value.isDouble()) {
        m_lineEdit->setText(formatNumber(value.toDouble()));
    } else {
        m_lineEdit->setText(value.isString()
                                ? value.toString()
                                : QString::fromStdString(json));  // A compound value is shown as it appears in a file.
    }
    if (m_lineEdit != nullptr) {
        m_enteredText = m_lineEdit->text();
        m_lineEdit->setCursorPosition(0);
    }
    showResetButton(json != m_default);
}

void FieldEditor::showError(const QString& message)
{
    m_error->setText(message);
    m_error->show();
    showResetButton(true);
    editor()->setAccessibleDescription(message);
}

void FieldEditor::setDefault(const std::string& json)
{
    m_default = json;
    showResetButton(m_value != m_default || !m_error->text().isEmpty());
}

void FieldEditor::setRange(double minimum, double maximum)
{
    if (minimum != m_field.info.minimum || maximum != m_field.info.maximum) {
        m_field.info.minimum = minimum;
        m_field.info.maximum = maximum;
        retranslate();
    }
}

void FieldEditor::enterText(const QString& text)
{
    if (m_lineEdit != nullptr) {
        m_lineEdit->setText(text);
        commit();
    }
}

void FieldEditor::commit()
{
    if (m_lineEdit == nullptr || m_lineEdit->text() == m_enteredText) {
        return;
    }
    m_enteredText = m_lineEdit->text();
    if (m_field.info.type == FormFieldType::text) {
        Q_EMIT edited(m_field.info.path, toJsonString(m_lineEdit->text().trimmed()));
    } else {
        commitNumber(m_lineEdit->text().normalized(QString::NormalizationForm_KC).trimmed());
    }
}

void FieldEditor::commitNumber(const QString& text)
{
    if (text.startsWith(QLatin1Char('{'))) {
        return Q_EMIT edited(m_field.info.path, text.toStdString());
    }
    QString plain = text;
    plain.remove(QLatin1Char('%'));
    bool readable = false;
    double value = QLocale().toDouble(plain.trimmed(), &readable);
    if (!readable) {
        value = QLocale::c().toDouble(plain.trimmed(), &readable);
    }
    const double scaled = m_field.percent ? value / 100.0 : value;
    const bool whole = m_field.info.type != FormFieldType::integer || value == std::floor(value);
    if (!readable || !whole || scaled < m_field.info.minimum || scaled > m_field.info.maximum) {
        const QString label = engineText(m_field.info.label);
        showError(text.isEmpty() ? tr("%1 is empty. Enter %2.").arg(label, rangeText(m_field))
                                 : tr("%1 must be %2 (you entered %3).").arg(label, rangeText(m_field), text));
        return;
    }
    const QString json = m_field.info.type == FormFieldType::integer ? QString::number(qulonglong(value))
                                                                     : QString::number(scaled, 'g', 15);
    Q_EMIT edited(m_field.info.path, json.toStdString());
}

/// Formats the allowed minimum and maximum, such as "0–100".
QString FieldEditor::boundsText(const FormField& field)
{
    const auto text = [scale = field.percent ? 100.0 : 1.0](double value) {
        return QLocale().toString(scale * value, 'f', QLocale::FloatingPointShortest);
    };
    return tr("%1–%2").arg(text(field.info.minimum), text(field.info.maximum));
}

QString FieldEditor::rangeText(const FormField& field)
{
    const QString unit = field.percent             ? QStringLiteral(" %")
                         : field.info.unit.empty() ? QString()
                                                   : QLatin1Char(' ') + engineText(field.info.unit);
    const QString whole = field.info.type == FormFieldType::integer ? tr("a whole number ") : QString();
    return withLocalPercentSigns(whole + boundsText(field) + unit);
}

void FieldEditor::retranslate()
{
    fitWidths();
    const QString label = engineText(m_field.info.label);
    const QString help = engineText(m_field.info.help);
    m_label->setText(label);
    m_help->setText(help);
    m_help->setFont(uiFont(12));
    m_help->setVisible(!help.isEmpty() && isWide());
    m_range->setText(boundsText(m_field));
    m_range->setFont(uiFont(11));
    m_unit->setText(m_field.percent ? QStringLiteral("%") : engineText(m_field.info.unit));
    m_unit->setVisible(m_lineEdit != nullptr && m_field.info.type != FormFieldType::text && !m_unit->text().isEmpty());
    m_reset->setToolTip(tr("Reset to default"));
    m_reset->setAccessibleName(tr("%1: reset to default").arg(label));
    editor()->setAccessibleName(label);
    editor()->setAccessibleDescription(help);
    const QString key = QString::fromStdString(m_field.keyInFile());
    editor()->setToolTip(help);
    editor()->setWhatsThis(tr("%1 Its key in scenario files is %2.").arg(help, key));
    if (m_browse != nullptr) {
        m_chooseFolder->setText(isModelPath() ? tr("Choose a run folder…") : tr("Choose a folder…"));
        m_chooseFile->setText(isModelPath() ? tr("Choose a model file…") : tr("Choose an archive…"));
        m_browse->setToolTip(isModelPath() ? tr("Browse for a model") : tr("Browse for data"));
        m_browse->setAccessibleName(m_browse->toolTip());
    }
    if (m_choice != nullptr) {
        fillChoices();
    }
}

void FieldEditor::fillChoices()
{
    m_choice->clear();
    const auto add = [this](const QString& choice) {
        m_choice->addItem(choiceText(m_field.info.path, choice.toStdString()), choice);
    };
    for (const std::string& choice : m_field.info.choices) {
        add(QString::fromStdString(choice));
    }
    if (m_field.info.path == kBackbonePath) {
        if (const QString file = parseJsonValue(m_value).toString(); m_choice->findData(file) < 0) {
            add(file);
        }
        m_choice->addItem(tr("Other file…"));
    }
    m_choice->setEnabled(m_choice->count() > 1);
    if (!m_value.empty()) {
        m_choice->setCurrentIndex(m_choice->findData(parseJsonValue(m_value).toString()));
    }
}

}  // namespace gossip::ui
