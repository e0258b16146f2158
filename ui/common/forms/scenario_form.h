// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/scenario/fields.h>
#include <gossip/spec/scenario.h>

#include <QJsonValue>
#include <QString>

#include <string>
#include <vector>

/// The model of the scenario form, without widgets: its fields, when each applies, and how to read and write their
/// values.
namespace gossip::ui {

enum class FormSection { data, model, workers, protocol, network, stop, evaluation, general, Count };

/// Describes one row of the form.
struct FormField {
    /// From the engine, or built from a protocol parameter. Minimum and maximum are in the JSON unit.
    gossip::FieldInfo info;
    FormSection section = FormSection::general;
    bool percent = false;      ///< A fraction that is displayed and entered as a percentage.
    bool isPath = false;       ///< A file system path, which also gets a browse button.
    bool isComposite = false;  ///< Reads and writes more than one scenario key.

    /// Returns the field's key in the scenario file. For a field that exists only in the form, returns the main key
    /// that it sets.
    [[nodiscard]] std::string keyInFile() const;
};

inline constexpr auto kBackbonePath = "model.backbone";  ///< Its choices also include any file.

/// Keys of the form fields that have no individual description in the engine.
inline constexpr auto kSitesPath = "form.plants";                  ///< The number of sites.
inline constexpr auto kGroupsPath = "workers.groups";              ///< "A: 0-3; B: 4-7"
inline constexpr auto kNumbersPath = "form.numbers";               ///< "0, 12.5, 100"
inline constexpr auto kNamesPath = "workers.names";                ///< "A-1, A-2"
inline constexpr auto kClassesPath = "dataset.partition.classes";  ///< "A: 0-4; B: 5-9"

/// Returns all fields for the scenario's protocol, sorted by FormSection.
std::vector<FormField> formFields(const gossip::Scenario& scenario);

/// Returns the key of the stop limit that Simple mode shows as the duration.
std::string durationPath(const gossip::Scenario& scenario);
/// Returns the few fields of Simple mode, in the order of its form.
std::vector<FormField> simpleFormFields(const gossip::Scenario& scenario);

/// Returns true if the key has an effect in this scenario. For example, alpha applies only to the Dirichlet partition.
bool fieldApplies(const gossip::Scenario& scenario, const std::string& path);

/// Returns the field's value as JSON text.
std::string formValue(const gossip::Scenario& scenario, const std::string& path);
/// Parses JSON text into a value.
QJsonValue parseJsonValue(const std::string& json);
/// Encodes a string as JSON text.
std::string toJsonString(const QString& word);

/// Returns the scenario with one field changed, validated by the engine. Changing the worker count also updates sites,
/// groups and worker names.
gossip::Result<gossip::Scenario> withField(const gossip::Scenario& scenario, const std::string& path,
                                           const std::string& json);
/// Like withField(), but also adjusts the settings that Simple mode hides: the other stop limits scale with the
/// duration, and the partition follows the dataset.
gossip::Result<gossip::Scenario> withSimpleField(const gossip::Scenario& scenario, const std::string& path,
                                                 const std::string& json);

}  // namespace gossip::ui
