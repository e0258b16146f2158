// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/compound_values.h"

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxScenes = 200;
constexpr std::size_t kMaxSceneTextLength = 120;  // In characters: one line across the screen.

Result<Scene> readScene(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    Scene scene;
    for (const char* needed : {"at_s", "sentence"}) {
        if (!json.contains(needed)) {
            return error(GOSSIP_TEXT("%1: this key is required for a scene"), {pathTo(path, needed)});
        }
    }
    for (const auto& [key, value] : json.items()) {
        const std::string where = pathTo(path, key);
        if (key == "sentence") {
            const Result<TextsByLanguage> texts = readTexts(value, where, kMaxSceneTextLength, LineMode::singleLine);
            GOSSIP_TRY(texts);
            if (texts->empty()) {
                return error(
                    GOSSIP_TEXT("%1: the text is missing; specify one per language, such as {\"en\": …, \"ja\": …}"),
                    {where});
            }
            scene.sentence = *texts;
        } else if (key == "at_s" || key == "for_s") {
            const Result<double> seconds = readNumber(value, where, 0.0, kMaxSeconds);
            GOSSIP_TRY(seconds);
            (key == "at_s" ? scene.atS : scene.forS) = *seconds;
        } else {
            return unknownKey(where, key, {"at_s", "for_s", "sentence"});
        }
    }
    return scene;
}

}  // namespace

Json writeScenes(const std::vector<Scene>& scenes)
{
    if (scenes.empty()) {
        return Json(Json::value_t::discarded);
    }
    Json json = Json::array();
    for (const Scene& scene : scenes) {
        json.push_back({{"at_s", scene.atS}, {"for_s", scene.forS}, {"sentence", scene.sentence}});
    }
    return json;
}

Result<std::vector<Scene>> readScenes(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireList(json, path, kMaxScenes));
    std::vector<Scene> scenes;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const Result<Scene> scene = readScene(json[i], pathTo(path, i));
        GOSSIP_TRY(scene);
        if (!scenes.empty() && scene->atS <= scenes.back().atS) {
            return error(
                GOSSIP_TEXT("%1: %2 is not later than %3; the times must be in ascending order"),
                {pathTo(pathTo(path, i), "at_s"), formatForError(scene->atS), formatForError(scenes.back().atS)});
        }
        scenes.push_back(*scene);
    }
    return scenes;
}

}  // namespace gossip::scenario
