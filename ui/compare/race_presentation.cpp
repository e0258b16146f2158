// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/race_presentation.h"

#include "ui/common/engine_text.h"
#include "ui/report/report_language.h"

#include <gossip/scenario/key_labels.h>

#include <QStringList>

#include <algorithm>

namespace gossip::ui {

std::vector<RaceCurves::Line> raceLines(RaceAxis axis, const std::vector<gossip::TrialResult>& lanes)
{
    std::vector<RaceCurves::Line> lines;
    for (const gossip::TrialResult& lane : lanes) {
        RaceCurves::Line line;
        line.protocol = lane.protocol;
        line.isLabeled = std::none_of(lines.begin(), lines.end(),
                                      [&](const RaceCurves::Line& other) { return other.protocol == lane.protocol; });
        for (const gossip::CurvePoint& point : lane.curve) {
            const double x = axis == RaceAxis::time      ? point.timeS
                             : axis == RaceAxis::traffic ? double(point.bytes)
                                                         : double(point.steps);
            line.points.emplace_back(x, point.accuracy);
        }
        lines.push_back(std::move(line));
    }
    return lines;
}

QString effectiveSettingsText(const std::vector<gossip::ArmResult>& standings)
{
    QStringList lines;
    for (const gossip::ArmResult& standing : standings) {
        gossip::SettingLabel label;
        for (const gossip::EffectiveSetting& setting : standing.settings) {
            label.push_back(
                {gossip::settingLabel(standing.protocol, setting.key), gossip::valueLabel(setting.key, setting.value)});
        }
        if (!label.empty()) {
            lines << QStringLiteral("%1: %2").arg(
                engineText(gossip::choiceLabel("protocol.id", standing.protocol)),
                settingText(label, [](const std::string& each) { return engineText(each); }));
        }
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace gossip::ui
