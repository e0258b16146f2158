// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/specification_paths.h"

#include "scenario/scenario_document.h"

#include <gossip/scenario/data_path.h>

#include <functional>
#include <utility>

namespace gossip::sweep {

namespace {

using scenario::Json;

using PathTransform = std::function<std::string(const std::string&)>;

void transformPathValue(const char* key, Json& value, const PathTransform& transform)
{
    if (value.is_string() && holdsPath(key, value.get_ref<const std::string&>())) {
        value = transform(value.get<std::string>());
    }
}

/// Transforms the paths under `keys` and `runs`.
void transformKeyPaths(Json& specification, const PathTransform& transform)
{
    const auto keys = specification.find("keys");
    const auto runs = specification.find("runs");
    for (const char* key : kPathKeys) {
        if (keys != specification.end() && keys->is_object() && keys->contains(key) && (*keys)[key].is_array()) {
            for (Json& path : (*keys)[key]) {
                transformPathValue(key, path, transform);
            }
        }
        if (runs != specification.end() && runs->is_array()) {
            for (Json& run : *runs) {
                if (run.is_object() && run.contains(key)) {
                    transformPathValue(key, run[key], transform);
                }
            }
        }
    }
}

void transformScenarioPath(Json& document, const PathTransform& transform)
{
    for (const char* key : kPathKeys) {
        if (const Json* path = scenario::findValue(document, key); path != nullptr && path->is_string()) {
            Json changed = *path;
            transformPathValue(key, changed, transform);
            scenario::setValueAtPath(document, key, std::move(changed));
        }
    }
}

/// Returns a transform that resolves a path against \p folder.
PathTransform absoluteFrom(const std::string& folder)
{
    return [folder](const std::string& path) { return absolutePath(path, folder); };
}

}  // namespace

void makeScenarioPathAbsolute(Json& document, const std::string& folder)
{
    transformScenarioPath(document, absoluteFrom(folder));
}

void makeKeyPathsAbsolute(Json& specification, const std::string& folder)
{
    transformKeyPaths(specification, absoluteFrom(folder));
}

Json withPortablePaths(Json resolved, const std::string& folder)
{
    const PathTransform transform = [&folder](const std::string& path) { return portablePath(path, folder); };
    transformKeyPaths(resolved, transform);
    transformScenarioPath(resolved["scenario"], transform);
    return resolved;
}

}  // namespace gossip::sweep
