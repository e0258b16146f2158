// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/forms/scenario_form.h"

#include <QWidget>

#include <vector>

class QAction;
class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace gossip::ui {

/// The layout of a form row, depending on the available width.
enum class FieldLayout {
    wide,
    simple,  ///< Like `wide`, without the range and the reset button.
    narrow,  ///< For use next to other content; help and range are not shown inline.
    numbers  ///< Like `narrow`, for a column of numbers and check boxes.
};

/// One row of the scenario form: a label with help text, the input widget with unit and range, a reset button, and an
/// error message if the input was rejected. Invalid input stays in the field until it is corrected.
class FieldEditor : public QWidget {
    Q_OBJECT
public:
    /// \param defaultJson  The value that the reset button restores.
    FieldEditor(const FormField& field, std::string defaultJson, QWidget* parent = nullptr,
                FieldLayout fieldLayout = FieldLayout::wide);

    [[nodiscard]] const FormField& field() const { return m_field; }
    [[nodiscard]] QString errorText() const;
    [[nodiscard]] QWidget* editor() const;   ///< The input widget.
    void setValue(const std::string& json);  ///< Displays the value and clears any error.
    void setDefault(const std::string& json);
    void setRange(double minimum, double maximum);
    void showError(const QString& message);
    void commit();                        ///< Submits the text that is being typed.
    void enterText(const QString& text);  ///< Submits text as if the user had typed it; only for line edits.
    /// The last submitted text, whether or not it was accepted.
    [[nodiscard]] const QString& enteredText() const { return m_enteredText; }
    [[nodiscard]] const std::string& value() const { return m_value; }
    /// Describes the valid input, such as "a whole number 1–4,096" or "0–100 %".
    [[nodiscard]] static QString rangeText(const FormField& field);

Q_SIGNALS:
    /// Emitted when the user enters a value within the field's own range.
    void edited(const std::string& path, const std::string& json);

private:
    void makeEditor();
    void fillChoices();
    void chooseBackbone(int index);
    void makeBrowseButton();
    [[nodiscard]] bool isModelPath() const { return m_field.section == FormSection::model; }
    void submitPath(const QString& path);
    void makeLayout();
    void fitWidths();
    void showResetButton(bool visible);
    [[nodiscard]] bool isWide() const { return m_fieldLayout <= FieldLayout::simple; }
    void retranslate();
    void commitNumber(const QString& text);
    [[nodiscard]] static QString boundsText(const FormField& field);
    [[nodiscard]] QString formatNumber(double value) const;

    FormField m_field;
    FieldLayout m_fieldLayout;
    std::string m_default;
    std::string m_value;
    QString m_enteredText;  ///< The last text that was processed, so that leaving the field does not submit it again.
    QLabel* m_label;
    QLabel* m_help;
    QLabel* m_range;
    QLabel* m_unit;
    QLabel* m_error;
    QPushButton* m_reset;
    QLineEdit* m_lineEdit = nullptr;
    QComboBox* m_choice = nullptr;
    QCheckBox* m_check = nullptr;
    QToolButton* m_browse = nullptr;  ///< Only for path fields.
    QAction* m_chooseFolder = nullptr;
    QAction* m_chooseFile = nullptr;
};

}  // namespace gossip::ui
