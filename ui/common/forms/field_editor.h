// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/fields.h"

#include <QWidget>

#include <string>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace gossip::ui {

/// The layout of a form row, depending on the available width.
enum class FieldLayout {
    wide,   ///< With the help text below the label.
    narrow  ///< For use next to other content.
};

/// One row of a form: a label, the input widget with its unit, and an error message if the input was rejected. Invalid
/// text stays in the field until it is corrected. All values are JSON text.
class FieldEditor : public QWidget {
    Q_OBJECT
public:
    FieldEditor(FieldInfo field, FieldLayout fieldLayout, QWidget* parent);

    [[nodiscard]] const FieldInfo& field() const { return m_field; }
    [[nodiscard]] const std::string& value() const { return m_value; }
    [[nodiscard]] QWidget* editor() const;   ///< The input widget.
    void setValue(const std::string& json);  ///< Displays the value and clears any error.
    void showError(const QString& message);
    [[nodiscard]] bool hasRejectedText() const;  ///< True if the field shows a text that is not its value.
    /// Returns all by which a search finds the row: its label, key and help, its value, and the values that it offers.
    [[nodiscard]] QStringList searchTexts() const;
    void commit();  ///< Submits the text that is being typed.
    /// Describes the valid input, such as "a whole number 1–4,096" or "0–100 %".
    [[nodiscard]] static QString rangeText(const FieldInfo& field);

Q_SIGNALS:
    /// Emitted when the user enters a value within the field's own range.
    void edited(const std::string& path, const std::string& json);

private:
    void makeEditor();
    void makeLayout();
    QToolButton* makeBrowseButton();
    void fitWidths();
    void showChoices();
    void setErrorText(const QString& message);
    void choose(int index);
    void submitPath(const QString& path);
    void commitNumber(const QString& text);

    FieldInfo m_field;
    FieldLayout m_fieldLayout;
    std::string m_value;
    QString m_enteredText;  ///< The last text that was processed, so that leaving the field does not submit it again.
    QWidget* m_entry;       ///< Holds the input widget and its unit or browse button.
    QLabel* m_error;
    // Exactly one of these three input widgets exists, depending on the type of the field.
    QLineEdit* m_lineEdit = nullptr;
    QComboBox* m_choice = nullptr;
    QCheckBox* m_check = nullptr;
};

}  // namespace gossip::ui
