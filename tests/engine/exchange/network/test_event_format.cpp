// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/exchange/network/event_format.h"

#include <QTest>

#include <string>
#include <vector>

namespace test_event_format {

using namespace gossip;

class TestEventFormat : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFaultKindHasItsRow()
    {
        QCOMPARE(interventionKinds().size(), enumeratorCount<InterventionKind>());
        for (const InterventionKindInfo& info : interventionKinds()) {
            QCOMPARE(&interventionKindInfo(info.kind), &info);
        }
    }

    void fixedKindsKeepTheirNames()
    {
        int next = int(EventKind::started);
        for (const std::string name :
             {"started", "paused", "resumed", "finished", "stopped", "stalled", "failed", "rejoined", "diverged",
              "rejected", "printed", "pc-up", "pc-silent", "pc-dead", "pc-cut", "pc-healed"}) {
            const Event event = parseEvent(0.0, name, "1", "");
            QCOMPARE(int(event.kind), next++);
            QCOMPARE(eventKindName(event), name);
            QCOMPARE(isNodeEvent(event), event.kind >= EventKind::nodeUp);
        }
    }

    void everyFaultKindIsReadBackInEveryPhase()
    {
        for (const InterventionKindInfo& info : interventionKinds()) {
            for (const char* suffix : {"", "-end"}) {
                const std::string name = info.name + std::string(suffix);
                const Event event = parseEvent(0.0, name, "1", R"({"id":3})");
                QCOMPARE(event.kind, EventKind::intervention);
                QCOMPARE(event.intervention->kind, info.kind);
                QCOMPARE(eventKindName(event), name);
            }
        }
    }

    void unknownAndMalformedRowsKeepTheirText()
    {
        for (const std::string name : {"", "flood", "flood-end", "pc-asleep", "crash", "crash-end"}) {
            const Event event = parseEvent(0.0, name, "three", "depth=2");
            QCOMPARE(event.kind, EventKind::unknown);
            QVERIFY(!event.intervention);
            QVERIFY(!event.worker);
            QCOMPARE(eventKindName(event), name);
            QCOMPARE(event.subject + " " + event.detail, std::string("three depth=2"));
            QCOMPARE(isNodeEvent(event), name == "pc-asleep");
        }
    }

    void theTableOfFaultKindsIsOrderedAndComplete()
    {
        int next = 0;
        for (const InterventionKindInfo& info : interventionKinds()) {
            QCOMPARE(int(info.kind), next++);
            const InterventionTexts& texts = info.texts;
            QVERIFY2(*texts.label, info.name);
            QVERIFY2(*texts.mark, info.name);
            QVERIFY2(*texts.began, info.name);
            Intervention fault;
            fault.kind = info.kind;
            fault.factor = 2.0;
            QVERIFY2(isRecovery(fault) || (*texts.band && *texts.ended), info.name);
        }
    }
};

QTEST_GUILESS_MAIN(TestEventFormat)

}  // namespace test_event_format

#include "engine/core/spec/enum_names.h"
#include "test_event_format.moc"
