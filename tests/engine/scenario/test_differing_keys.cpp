// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/scenario/differing_keys.h>
#include <gossip/scenario/parser.h>

#include <QTest>

namespace test_differing_keys {

using namespace gossip;

namespace {

using Keys = std::vector<std::string>;

Scenario small(const std::vector<std::string>& settings = {})
{
    return *parseScenario(R"({"schema_version": 1, "dataset": {"id": "stripes"}, "model": {"id": "softmax"}})",
                          settings);
}

}  // namespace

class TestDifferingKeys : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keysThatDifferAreFound_data();
    void keysThatDifferAreFound();
};

void TestDifferingKeys::keysThatDifferAreFound_data()
{
    QTest::addColumn<Keys>("one");
    QTest::addColumn<Keys>("other");
    QTest::addColumn<Keys>("keys");
    QTest::newRow("nothing") << Keys{} << Keys{} << Keys{};
    QTest::newRow("without effect") << Keys{R"(title={"en": "One"})", "name=one"} << Keys{"name=two"} << Keys{};
    QTest::newRow("in the document's order") << Keys{"network.loss=0.1", "seed=2"} << Keys{"training.batch=8"}
                                             << Keys{"seed", "training.batch", "network.loss"};
    QTest::newRow("parameters one by one")
        << Keys{"protocol.probability=0.3"} << Keys{"protocol.probability=0.2", "protocol.p_min=0.01"}
        << Keys{"protocol.p_min", "protocol.probability"};
    QTest::newRow("lists as a whole") << Keys{R"(workers.groups={"A": [0, 1]})"} << Keys{R"(workers.groups={"A": [0]})"}
                                      << Keys{"workers.groups"};
    QTest::newRow("as usual for each") << Keys{"protocol.id=gossip-average"}
                                       << Keys{"protocol.id=elastic-gossip", "protocol.rho=0.5"}
                                       << Keys{"protocol.id", "protocol.rho"};
    QTest::newRow("chosen") << Keys{"network.delivery=reliable"} << Keys{} << Keys{"network.delivery"};
    QTest::newRow("only one has it") << Keys{"protocol.id=gossip-average"} << Keys{"protocol.id=isolated"}
                                     << Keys{"protocol.id",          "protocol.clip_radius",
                                             "protocol.merge",       "protocol.merge_senders",
                                             "protocol.probability", "protocol.trim"};
}

void TestDifferingKeys::keysThatDifferAreFound()
{
    QFETCH(Keys, one);
    QFETCH(Keys, other);
    QFETCH(Keys, keys);
    QCOMPARE(differingKeys({small(one), small(other), small(one)}), keys);
    QVERIFY(differingKeys({small(one)}).empty());
}

QTEST_GUILESS_MAIN(TestDifferingKeys)

}  // namespace test_differing_keys

#include "test_differing_keys.moc"
