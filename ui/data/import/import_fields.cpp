// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_fields.h"

#include "ui/common/engine_text.h"

#include <gossip/scenario/effective_settings.h>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr auto kGroupFromKey = "dataset.split.group_from";
constexpr auto kSplitPatternKey = "dataset.split.pattern";
constexpr auto kDefaultLotPattern = "^([^_]+)_";  // Matches LOT12 in LOT12_0007.jpg.

/// Returns true if a key applies to the scenario, taking its split settings into account.
bool isImportFieldRelevant(const gossip::Scenario& scenario, const std::string& path)
{
    const gossip::SplitSpec& split = scenario.dataset.split;
    const bool byGroup = split.kind == gossip::SplitKind::group;
    if (path == kGroupFromKey || path == kSplitPatternKey) {
        return byGroup && (path == kGroupFromKey || split.groupFrom != gossip::GroupSource::folder);
    }
    if (path == "dataset.split.time_column") {
        return split.kind == gossip::SplitKind::time || !split.timeColumn.empty();
    }
    if (path == "stop.epochs") {
        return scenario.stop.epochs > 0.0;  // Proposals count steps, but a saved scenario may count epochs.
    }
    if (path.starts_with("training.augment.") && !scenario.model.backbone.empty()) {
        return false;
    }
    return path.starts_with("dataset.") || hasEffect(scenario, path);
}

gossip::Result<gossip::Scenario> withImportField(gossip::Scenario scenario, const std::string& path,
                                                 const std::string& json)
{
    // `pattern` holds either a regular expression, which must not be empty, or a column name.
    if (path == kGroupFromKey) {
        scenario.dataset.split.pattern = json == "\"pattern\"" ? kDefaultLotPattern : "";
    }
    return withField(scenario, path, json);
}

}  // namespace

ImportFields::ImportFields(std::vector<std::string> paths, QBoxLayout::Direction direction, QWidget* parent)
    : QWidget(parent),
      m_paths(std::move(paths)),
      m_layout(new QBoxLayout(direction, this))
{
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(direction == QBoxLayout::TopToBottom ? 0 : 14);
}

void ImportFields::setScenario(const gossip::Scenario& scenario, const gossip::Scenario& defaults)
{
    m_scenario = scenario;
    if (m_editors.empty()) {
        const std::vector<FieldInfo> fields = formFields(scenario);
        const auto isShort = [&fields](const std::string& path) {
            const auto field = std::find_if(fields.begin(), fields.end(),
                                            [&path](const FieldInfo& each) { return each.path == path; });
            return field != fields.end() && field->type != gossip::FieldInfo::Type::choice &&
                   field->type != gossip::FieldInfo::Type::text;
        };
        const FieldLayout room =
            std::all_of(m_paths.begin(), m_paths.end(), isShort) ? FieldLayout::numbers : FieldLayout::narrow;
        for (const std::string& path : m_paths) {
            const auto field = std::find_if(fields.begin(), fields.end(),
                                            [&path](const FieldInfo& each) { return each.path == path; });
            if (field != fields.end()) {
                auto* made = new FieldEditor(*field, room, this);
                connect(made, &FieldEditor::edited, this, &ImportFields::onFieldEdited);
                m_layout->addWidget(made);
                m_editors.push_back(made);
                if (const auto below = m_below.find(path); below != m_below.end()) {
                    m_layout->addWidget(below->second);
                }
            }
        }
    }
    for (FieldEditor* editor : m_editors) {
        const std::string& path = editor->field().path;
        const std::string value = fieldValue(scenario, path);
        editor->setVisible(isImportFieldRelevant(scenario, path));
        editor->setDefault(fieldValue(defaults, path));
        // A rejected entry stays until the user corrects it.
        if (editor->errorText().isEmpty() || editor->value() != value) {
            editor->setValue(value);
        }
    }
}

FieldEditor* ImportFields::editor(const std::string& path) const
{
    const auto found = std::find_if(m_editors.begin(), m_editors.end(),
                                    [&path](const FieldEditor* each) { return each->field().path == path; });
    return found == m_editors.end() ? nullptr : *found;
}

void ImportFields::onFieldEdited(const std::string& path, const std::string& json)
{
    if (const auto next = withImportField(m_scenario, path, json)) {
        Q_EMIT edited(path, json, *next);
    } else {
        editor(path)->showError(engineText(next.error()));
    }
}

void ImportFields::commit()
{
    for (FieldEditor* editor : m_editors) {
        editor->commit();
    }
}

QString ImportFields::validationError() const
{
    for (const FieldEditor* editor : m_editors) {
        if (!editor->isHidden() && !editor->errorText().isEmpty()) {
            return editor->errorText();
        }
    }
    return {};
}

}  // namespace gossip::ui
