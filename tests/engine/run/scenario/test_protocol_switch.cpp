// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/run_files.h"

#include <QTest>

namespace test_protocol_switch {

using namespace gossip;
using namespace gossip::test;

/// Tests which settings pass from one protocol to the next.
class TestProtocolSwitch : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noDefaultPassesBetweenAnyTwoProtocols();
    void aChoicePassesOnlyToAParameterOfTheSameMeaning();
    void aValueReplacesOnlyOverridesOfTheSameMeaning();
    void aSettingMayComeBeforeItsProtocol();
    void malformedSectionsAreRefused();
};

void TestProtocolSwitch::noDefaultPassesBetweenAnyTwoProtocols()
{
    for (const ProtocolInfo& to : protocols()) {
        const std::string expected = toJson(scenarioFrom("{}", {"protocol.id=" + to.id}));
        for (const ProtocolInfo& from : protocols()) {
            Scenario edited = scenarioFrom("{}", {"protocol.id=" + from.id});
            QCOMPARE(toJson(scenarioFrom(toJson(edited), {"protocol.id=" + to.id})), expected);
            QVERIFY(setFieldValue(edited, "protocol.id", '"' + to.id + '"'));
            QCOMPARE(toJson(edited), expected);
        }
    }
}

void TestProtocolSwitch::aChoicePassesOnlyToAParameterOfTheSameMeaning()
{
    const Scenario easgd = scenarioFrom(R"({"protocol": {"id": "easgd", "tau": 7, "rho": 0.25, "timeout_s": 3}})");
    ChosenParameters chosen;
    const Scenario gossip = *withProtocol(easgd, "elastic-gossip", chosen);
    QCOMPARE(gossip.protocol.parameters.at("rho"), 0.5);
    QVERIFY(gossip.protocol.timeoutS == 3.0);
    QCOMPARE(withProtocol(gossip, "local-sgd", chosen)->protocol.parameters.at("tau"), 7.0);
    QCOMPARE(toJson(*withProtocol(gossip, "easgd", chosen)), toJson(easgd));
}

void TestProtocolSwitch::aValueReplacesOnlyOverridesOfTheSameMeaning()
{
    const Scenario s = scenarioFrom(R"({"protocol_overrides": {"eamsgd": {"rho": 2}, "elastic-gossip": {"rho": 0.1}}})",
                                    {"protocol.id=easgd", "protocol.rho=3"});
    QVERIFY((s.protocolOverrides == ProtocolOverrides{{"eamsgd", {}}, {"elastic-gossip", {{"rho", 0.1}}}}));
}

void TestProtocolSwitch::aSettingMayComeBeforeItsProtocol()
{
    const Scenario s = scenarioFrom(
        "{}", {"protocol.timeout_s=1", "network.delivery=best-effort", "protocol.tau=3", "protocol.id=local-sgd"});
    QVERIFY(s.protocol.timeoutS == 1.0);
    QVERIFY(s.network.delivery == Delivery::bestEffort);
    QCOMPARE(s.protocol.parameters.at("tau"), 3.0);
}

void TestProtocolSwitch::malformedSectionsAreRefused()
{
    for (const char* json :
         {R"({"protocol": 1})", R"({"network": []})", R"({"protocol_overrides": 1})",
          R"({"protocol_overrides": {"easgd": []}})", R"({"topology": 1})", R"({"protocol": {"probability": "x"}})"}) {
        QVERIFY2(!parseScenario(json, {"protocol.id=downpour", "protocol.tau=1", "topology.id=ring"}), json);
    }
}

QTEST_GUILESS_MAIN(TestProtocolSwitch)

}  // namespace test_protocol_switch

#include "test_protocol_switch.moc"
