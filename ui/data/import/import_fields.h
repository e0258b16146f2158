// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/scenario_form.h"

#include <gossip/spec/scenario.h>

#include <QBoxLayout>
#include <QWidget>

#include <map>
#include <string>
#include <vector>

namespace gossip::ui {

/// A compact form for selected scenario fields, validated by the engine. Fields that do not apply to the scenario are
/// hidden.
class ImportFields : public QWidget {
    Q_OBJECT
public:
    /// \param paths  Scenario keys; a key that the scenario does not have gets no editor.
    /// \param direction  Whether the editors are stacked or side by side.
    ImportFields(std::vector<std::string> paths, QBoxLayout::Direction direction, QWidget* parent = nullptr);

    /// Places \p widget below the editor of \p path. Call it before the first setScenario().
    void insertBelow(const std::string& path, QWidget* widget) { m_below[path] = widget; }
    /// \param defaults  The values that the reset buttons restore.
    void setScenario(const gossip::Scenario& scenario, const gossip::Scenario& defaults);
    [[nodiscard]] FieldEditor* editor(const std::string& path) const;
    void commit();                                  ///< Commits the text that is being typed.
    [[nodiscard]] QString validationError() const;  ///< The message of the first invalid entry, or an empty string.

Q_SIGNALS:
    /// Emitted for a valid entry. \p changed is the scenario with the new value.
    void edited(const std::string& path, const std::string& json, const gossip::Scenario& changed);

private:
    void onFieldEdited(const std::string& path, const std::string& json);

    std::vector<std::string> m_paths;
    std::map<std::string, QWidget*> m_below;
    std::vector<FieldEditor*> m_editors;
    QBoxLayout* m_layout;
    gossip::Scenario m_scenario;
};

}  // namespace gossip::ui
