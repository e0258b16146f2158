// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_run.h"

#include "engine/run/folder/run_files.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"

namespace gossip::ui {

std::string dataKeyOf(const Scenario& scenario)
{
    if (scenario.workload != Workload::training) {
        return fieldValue(scenario, "workload");
    }
    // A run's folder keeps only the settings that have an effect, so the others must not count here either.
    std::string key;
    for (const FieldInfo& field : editableFields(scenario)) {
        const bool isAppliedByRun = field.path.starts_with("dataset.partition") || field.path == "dataset.label_noise";
        if (field.path.starts_with("dataset.") && !isAppliedByRun && hasEffect(scenario, field.path)) {
            key += fieldValue(scenario, field.path) + ',';
        }
    }
    if (scenario.dataset.isPoints()) {
        return key + fieldValue(scenario, "dataset.points.drawn");
    }
    // No form has a field for these choices of the import.
    for (const char* choice : {"classes", "crop", "levels", "columns", "exclude", "leave_out", "corrections"}) {
        key += fieldValue(scenario, std::string("dataset.import.") + choice) + ',';
    }
    return key;
}

const RunSettings& LabRun::settings() const
{
    if (m_settings.empty() || m_changesInSettings != manualChanges()) {
        m_changesInSettings = manualChanges();
        m_settings = settingsInEffect(repeatedScenario());
        if (rule) {  // Two versions of the user's rule are two protocols.
            m_settings["protocol.id"] = "\"rule " + std::to_string(rule->number) + '"';
        }
    }
    return m_settings;
}

const std::string& LabRun::dataKey() const
{
    if (m_dataKey.empty()) {
        m_dataKey = dataKeyOf(scenario);
    }
    return m_dataKey;
}

Result<ScenarioDocument> LabRun::repeatedDocument() const
{
    // A run misses the commands that came after its end, and those for a server that it does not have.
    std::vector<Intervention> interventions = repeatedScenario().interventions;
    if (const LabRunPtr other = opponent.lock()) {
        if (other->manualChanges() > manualChanges()) {
            interventions = other->repeatedScenario().interventions;
        }
    } else if (!opponentFolder.isEmpty()) {
        const Result<ScenarioDocument> raced = readFolderDocument(opponentFolder.toStdString());
        if (raced && raced->scenario().interventions.size() > interventions.size()) {
            interventions = raced->scenario().interventions;
        }
    }
    return document.withInterventions(interventions);
}

}  // namespace gossip::ui
