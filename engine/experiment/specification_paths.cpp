// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/specification_paths.h"

#include "scenario/scenario_document.h"

#include <gossip/scenario/data_path.h>

#include <functional>
#include <utility>

namespace gossip::sweep {

namespace {

using scenario::Json;

constexpr const char* kDataPath = "dataset.path";

using PathTransform = std::function<std::string(const std::string&)>;

void transformPathValue(Json& value, const PathTransform& transform)
{
    if (value.is_string() && !value.get_ref<const std::string&>().empty()) {
        value = transform(value.get<std::string>());
    }
}

/// Transforms the dataset paths under `keys` and `runs`.
void transformKeyPaths(Json& specification, const PathTransform& transform)
{
    const auto keys = specification.find("keys");
    if (keys != specification.end() && keys->is_object() && keys->contains(kDataPath) &&
        (*keys)[kDataPath].is_array()) {
        for (Json& path : (*keys)[kDataPath]) {
            transformPathValue(path, transform);
        }
    }
    const auto runs = specification.find("runs");
    if (runs != specification.end() && runs->is_array()) {
        for (Json& run : *runs) {
            if (run.is_object() && run.contains(kDataPath)) {
                transformPathValue(run[kDataPath], transform);
            }
        }
    }
}

void transformScenarioPath(Json& document, const PathTransform& transform)
{
    if (const Json* path = scenario::findValue(document, kDataPath); path != nullptr && path->is_string()) {
        Json changed = *path;
        transformPathValue(changed, transform);
        scenario::setValueAtPath(document, kDataPath, std::move(changed));
    }
}

/// Returns a transform that resolves a path against \p folder.
PathTransform absoluteFrom(const std::string& folder)
{
    return [folder](const std::string& path) {
        DatasetSpec spec;
        spec.path = path;
        makePathAbsolute(spec, folder);
        return spec.path;
    };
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
