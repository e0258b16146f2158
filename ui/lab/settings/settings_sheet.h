// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/fields.h"

#include <QDialog>

#include <string>
#include <vector>

class QLabel;
class QLineEdit;
class QScrollArea;
class QVBoxLayout;

namespace gossip::ui {

class FaultTable;
class FieldEditor;
class LabSession;

/// "All settings": one searchable sheet with the keys that affect the Lab's next run. It is generated from
/// the engine's key table. A valid edit goes to the session at once; an invalid one shows its error and changes
/// nothing.
class SettingsSheet : public QDialog {
    Q_OBJECT
public:
    SettingsSheet(LabSession& lab, QWidget* parent);
    ~SettingsSheet() override;

    /// Stays open at a text that was rejected, because the run would use another value than the one that was typed.
    /// Esc discards such a text once the user has seen its error.
    void done(int result) override;

private:
    struct Section {
        QLabel* heading;
        QVBoxLayout* rows;                  ///< Starts with the heading.
        std::vector<std::string> prefixes;  ///< A key belongs to the section with its longest prefix.
        std::vector<FieldEditor*> editors;
    };

    QWidget* makeSections();
    [[nodiscard]] const Section& sectionOf(const std::string& path) const;
    [[nodiscard]] std::vector<FieldInfo> fieldsOf(const Section& section, const std::vector<FieldInfo>& all) const;
    void showSettings();
    void updateEditors(Section& section, const std::vector<FieldInfo>& fields);
    FieldEditor* makeEditor(const FieldInfo& field);
    void updateTabOrder();
    [[nodiscard]] QWidget* firstRejectedRow() const;
    void filter();
    void reset();

    LabSession& m_lab;
    QLineEdit* m_search;
    QScrollArea* m_scroll;
    FaultTable* m_faults;
    QLabel* m_noMatch;
    std::vector<Section> m_sections;
};

}  // namespace gossip::ui
