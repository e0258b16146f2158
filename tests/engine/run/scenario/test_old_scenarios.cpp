// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_document.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/run_files.h"

#include <QTest>

namespace test_old_scenarios {

using namespace gossip;
using namespace gossip::test;

/// Tests files that earlier versions shipped or wrote.
class TestOldScenarios : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filesLoadWithAllTheirValues();
    void aRemovedKeyIsRefusedOnlyIfItIsUsed();
    void aRemovedProtocolIsRefusedOnlyIfItIsUsed();
    void robustAggregationIsRefusedOnlyIfItIsUsed();
    void theScheduleOfPIsRefusedOnlyIfItIsUsed();
};

void TestOldScenarios::filesLoadWithAllTheirValues()
{
    const std::string folder = GOSSIP_SOURCE_DIR "/tests/engine/run/scenario/version_1_0/";
    for (const char* name : {"bundled.json", "run-folder.json", "spelled-out.json"}) {
        const std::string text = contentOf(folder + name).toStdString();
        const Result<ScenarioDocument> read = ScenarioDocument::parse(text);
        QVERIFY2(read, read ? "" : read.error().str().c_str());
        nlohmann::json loaded = nlohmann::json::parse(toJson(read->scenario()));
        loaded["protocol_overrides"] =
            nlohmann::json::parse(read->json()).value("protocol_overrides", nlohmann::json::object());
        nlohmann::json both = loaded;
        both.merge_patch(nlohmann::json::parse(text));
        for (const char* removed : {"decoupled", "gasloc", "noloco", "relay"}) {
            both["protocol_overrides"].erase(removed);
        }
        both["dataset"]["import"].erase("colour");  // It is at its default.
        for (const char* removed : {"merge", "clip_radius", "merge_senders", "trim", "p_end", "schedule_steps"}) {
            both["protocol"].erase(removed);
        }
        QCOMPARE(both.dump(), loaded.dump());
    }
}

void TestOldScenarios::aRemovedKeyIsRefusedOnlyIfItIsUsed()
{
    for (const std::string key : {"network.matrix", "network.trace", "workers.trace"}) {
        QVERIFY(parseScenario("{}", {key + "=[]"}));
        for (const char* value : {"=lines.csv", R"(=["time_s,speed", "1,0.5"])"}) {
            QVERIFY(parseScenario("{}", {key + value}).error().str().starts_with(key + ": this key was removed"));
        }
    }
}

void TestOldScenarios::aRemovedProtocolIsRefusedOnlyIfItIsUsed()
{
    for (const std::string id : {"decoupled", "divshare", "epidemic", "gasloc", "noloco", "relay"}) {
        QVERIFY(documentFrom("{}", {"protocol_overrides." + id + ".tau=3"}).json().find(id) == std::string::npos);
        const std::string json = R"({"protocol": {"tau": 3, "id": ")" + id + R"("}})";
        QVERIFY(parseScenario(json).error().str().starts_with("protocol.id: " + id + " was removed"));
        QVERIFY(parseScenario(json, {"protocol.id=gosgd"}));
    }
}

void TestOldScenarios::robustAggregationIsRefusedOnlyIfItIsUsed()
{
    const auto read = [](const std::string& before, const std::string& merge, const std::string& after) {
        return parseScenario(before + R"({"clip_radius": 2, "merge_senders": 5, "trim": 2, "merge": ")" + merge +
                             "\"}" + after);
    };
    QCOMPARE(toJson(*read(R"({"protocol": )", "none", "}")), toJson(*parseScenario("{}")));
    QVERIFY(read(R"({"protocol_overrides": {"easgd": )", "none", "}}"));
    for (const char* merge : {"clip", "trimmed", "median"}) {
        QVERIFY(read(R"({"protocol": )", merge, "}")
                    .error()
                    .str()
                    .starts_with("protocol.merge: robust aggregation was removed"));
        QVERIFY(read(R"({"protocol_overrides": {"easgd": )", merge, "}}")
                    .error()
                    .str()
                    .starts_with("protocol_overrides.easgd.merge: robust aggregation was removed"));
    }
}

void TestOldScenarios::theScheduleOfPIsRefusedOnlyIfItIsUsed()
{
    QVERIFY(parseScenario(R"({"protocol": {"adapt": "tokens", "p_end": 0.2, "schedule_steps": 50}})"));
    const Result<Scenario> used = parseScenario(R"({"protocol": {"adapt": "schedule"}})");
    QVERIFY(used.error().str().starts_with("protocol.adapt: the mode schedule was removed"));
}

QTEST_GUILESS_MAIN(TestOldScenarios)

}  // namespace test_old_scenarios

#include "test_old_scenarios.moc"
