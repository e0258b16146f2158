// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/examples.h"

#include "engine/experiment/demo.h"
#include "ui/common/bundled_files.h"
#include "ui/common/session/scenario_io.h"

#include <QCoreApplication>

#include <utility>

namespace gossip::ui {

std::vector<LabExample> labExamples()
{
    const std::pair<const char*, const char*> all[] = {
        {kDemoScenario,
         QT_TRANSLATE_NOOP("Examples", "Watch each factory learn the defects that only the others have seen.")},
        {"two-plants", QT_TRANSLATE_NOOP("Examples", "Disconnect the sites, and each forgets the other’s classes.")},
        {"iid-reference", QT_TRANSLATE_NOOP("Examples", "With evenly mixed data, even rare gossip is enough.")},
        {"uneven-data", QT_TRANSLATE_NOOP("Examples", "Each worker has only a few classes, so the protocol matters.")},
        {"slow-network", QT_TRANSLATE_NOOP("Examples", "Race against All-reduce SGD, which mostly waits.")},
        {"straggler", QT_TRANSLATE_NOOP("Examples", "One slow worker holds back All-reduce SGD, but not gossip.")},
        {"many-workers",
         QT_TRANSLATE_NOOP("Examples", "Each worker sends to one peer at a time, however many there are.")},
        {"averaging", QT_TRANSLATE_NOOP("Examples", "There is no model here: watch plain numbers find their mean.")}};
    std::vector<LabExample> examples;
    for (const auto& [name, advice] : all) {
        QString ignored;
        const QString path = bundledPath(QStringLiteral("scenarios/%1.json").arg(QLatin1String(name)));
        if (const std::optional<ScenarioDocument> scenario = readScenario(path, &ignored)) {
            examples.push_back({*scenario, QCoreApplication::translate("Examples", advice)});
        }
    }
    if (examples.empty()) {
        examples.emplace_back();
    }
    return examples;
}

}  // namespace gossip::ui
