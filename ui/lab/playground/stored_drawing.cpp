// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/playground/stored_drawing.h"

#include "engine/scenario/fields.h"
#include "engine/scenario/scenario_document.h"

#include <QSettings>

namespace gossip::ui {

namespace {

constexpr auto kDrawingKey = "playground/drawing";
constexpr auto kDrawingOriginKey = "playground/origin";

std::string storedSetting(const char* key)
{
    return QSettings().value(QLatin1String(key)).toString().toStdString();
}

}  // namespace

std::string drawingSetting(const Drawing& drawing)
{
    const std::string key = "dataset.points.drawn";
    Scenario scenario;
    scenario.dataset.points.drawn = drawing;
    return key + "=" + fieldValue(scenario, key);
}

void storeDrawing(const Drawing& drawing, const Drawing& ofScenario)
{
    QSettings stored;
    stored.setValue(QLatin1String(kDrawingKey), QString::fromStdString(drawingSetting(drawing)));
    stored.setValue(QLatin1String(kDrawingOriginKey), QString::fromStdString(drawingSetting(ofScenario)));
}

Drawing drawingToContinue(const Drawing& ofScenario)
{
    if (!ofScenario.empty() && drawingSetting(ofScenario) != storedSetting(kDrawingOriginKey)) {
        return ofScenario;
    }
    const Result<ScenarioDocument> stored = ScenarioDocument().with({storedSetting(kDrawingKey)});
    return stored ? stored->scenario().dataset.points.drawn : ofScenario;
}

}  // namespace gossip::ui
