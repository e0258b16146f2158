// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include "datasets/catalog/catalog.h"
#include "engine/core/philox.h"
#include "engine/remote/study/study_exchange.h"
#include "tests/support/pc_rig.h"

#include <filesystem>
#include <future>

namespace test_consent {

using namespace gossip;
using namespace gossip::remote;
using namespace gossip::test;

namespace {

constexpr const char* kRareCell = "731.4159";

/// A PC's user, who takes part in a study with a table in which width and height reveal two kinds of defect.
struct Site {
    Site(PcRig& rig, const std::string& name, const std::string& kind, int rows = 150)
        : node(*rig.nodes.at(name)),
          options{.folder = rig.optionsOf(name).folder + "-secret-study", .scenario = Scenario()}
    {
        RandomStream random(std::uint64_t(name.front()), RandomPurpose::noise, 0);
        std::string csv = "width,height,weight,result\n";
        for (int row = 0; row < rows; ++row) {
            const bool isDefect = row % 4 == 0;
            const double width = random.normal() + (isDefect && kind == "wide" ? 5 : 0);
            const double height = random.normal() + (isDefect && kind == "tall" ? 5 : 0);
            const std::string weight = row == 1 ? kRareCell : std::to_string(700 + 20 * random.normal());
            csv += std::to_string(width) + "," + std::to_string(height) + "," + weight + "," +
                   (isDefect ? kind : "OK") + "\n";
        }
        options.scenario->name = "secret-name";
        options.scenario->dataset.path = rig.optionsOf(name).folder + "-secret.csv";
        (void)platform::writeFileAtomically(options.scenario->dataset.path, csv);
        options.load = [](const Scenario& scenario) { return datasets::loadForTraining(scenario); };
        options.shouldContinue = [this] { return !isStopped; };
    }
    ~Site() { isStopped = true; }

    void takePart(const StudyOffer& offer)
    {
        result = std::async(std::launch::async, [this, offer] { return node.takePart({offer}, options); });
    }
    [[nodiscard]] bool hasEnded() const
    {
        return result.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    }

    Node& node;
    std::atomic<bool> isStopped = false;
    StudyOptions options;
    std::shared_future<Result<Study>> result;
};

/// A modified leader "A", which has no data and hands the shares of the site "B" back as its own.
struct Mirror {
    /// Has the layout of a site's description.
    struct Description {
        std::string study;
        bool hasWarnings = false;
        bool hasShortcut = false;
        void serialize(Archive& archive) { archive(study, hasWarnings, hasShortcut); }
    };

    explicit Mirror(PcRig& rig) : insider(rig.leadAsInsider("A"))
    {
        rig.join("B");
        rig.until([this] { return insider.connected() == 1; });
        offer = {1, insider.board.mesh().members(), StudyRecipe::linearTable, 0.05};
    }

    void lead()
    {
        insider.sendPayload(LeaderHeartbeat{{}, offer, 1000});
        if (const auto* share = insider.latest<StudyShare>()) {
            std::vector shares(2, *insider.newest.at(Payload(*share).index()).second);
            if (std::optional<Description> own = fromBytes<Description>(shares[0]); own) {
                own->study = QString::fromStdString(own->study).replace("\"B\"", "\"A\"").toStdString();
                shares[0] = toBytes(*own);
            }
            insider.send({encodeEnvelope({0, StudyShares{share->attempt, share->step}}),
                          std::make_shared<const std::string>(toBytes(shares))});
        }
    }

    Insider& insider;
    StudyOffer offer;
};

bool failedWith(const Site& site, const char* words)
{
    const Result<Study>& result = site.result.get();
    if (result || result.error().str().find(words) == std::string::npos) {
        qWarning("%s", result ? "The study has succeeded." : result.error().str().c_str());
        return false;
    }
    return true;
}

}  // namespace

/// Tests that a site's own data are used only as it has agreed. The Python tests try whole processes and bad networks.
class TestConsent : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void beforeTheConsentTheLeaderLearnsOnlyTheNameAndTheState()
    {
        PcRig rig;
        Mirror leader(rig);
        const Site site(rig, "B", "wide");
        QVERIFY(rig.until([&] {
            leader.lead();
            leader.insider.sendPayload(StudyShares{1000, 0});
            const auto* told = leader.insider.latest<Heartbeat>();
            return told && told->metrics.state == NodeState::asked;
        }));
        QVERIFY(site.node.status().offer == leader.offer);
        QCOMPARE(leader.insider.newest.size(), 1U);
        QCOMPARE(leader.insider.latest<Heartbeat>()->metrics.residentBytes, 0U);
    }

    void neitherTheLeaderNorALaterMemberGetsMoreThanTheStudySends()
    {
        PcRig rig;
        Mirror leader(rig);
        Site site(rig, "B", "wide");
        QVERIFY(rig.until([&] { return leader.lead(), site.node.status().offer.has_value(); }));
        site.takePart(leader.offer);
        Insider& late = rig.joinAsInsider("Mallory");
        QVERIFY(
            rig.until([&] { return leader.lead(), late.connected() == 2 && leader.insider.latest<StatusReport>(); }));
        late.run = leader.insider.run;
        QVERIFY(rig.until([&] {
            leader.lead();
            late.sendPayload(SnapshotRequest{1, false});
            leader.insider.sendPayload(SnapshotRequest{2, true}, true);
            leader.insider.sendPayload(LogEntries{{1, 0.0, FlowCommand::stop}});
            return rig.hasAudited("B", {"Mallory", "not-allowed"}) && rig.hasAudited("B", {"\"A\"", "not-allowed"});
        }));
        QVERIFY(!late.latest<StatusReport>());
        QVERIFY(!late.latest<SnapshotReply>());
        QVERIFY(!late.latest<StudyShare>());
        QVERIFY(!leader.insider.latest<SnapshotReply>());
        QVERIFY(!site.hasEnded());
        const std::string& received = leader.insider.receivedBytes;
        QVERIFY(received.find("height") != std::string::npos);
        const float cell = std::stof(kRareCell);
        for (const std::string& secret :
             {std::string("secret"), {kRareCell}, {reinterpret_cast<const char*>(&cell), sizeof cell}}) {
            QCOMPARE(received.find(secret), std::string::npos);
        }
    }

    void aChangedOfferNeedsANewConsent_data()
    {
        QTest::addColumn<int>("change");
        QTest::newRow("rate") << 0;
        QTest::newRow("recipe") << 1;
        QTest::newRow("members") << 2;
    }
    void aChangedOfferNeedsANewConsent()
    {
        QFETCH(int, change);
        PcRig rig;
        Mirror leader(rig);
        Site site(rig, "B", "wide");
        QVERIFY(rig.until([&] { return leader.lead(), site.node.status().offer.has_value(); }));
        site.takePart(leader.offer);
        QVERIFY(rig.until([&] { return leader.insider.latest<StudyShare>() != nullptr; }));
        QVERIFY(std::filesystem::path(site.node.status().approvedFolder) == site.options.folder);
        if (change == 2) {
            rig.joinAsInsider("Mallory");
        }
        const StudyRecipe recipe = change == 1 ? StudyRecipe::neuralTable : StudyRecipe::linearTable;
        leader.offer = {1, leader.insider.board.mesh().members(), recipe, change == 0 ? 0.5 : 0.05};
        QVERIFY(rig.until([&] {
            return leader.insider.sendPayload(LeaderHeartbeat{{}, leader.offer, 1000}), site.hasEnded();
        }));
        QVERIFY(!site.result.get());
        QVERIFY(site.node.status().offer == leader.offer);
        QCOMPARE(site.node.status().approvedFolder, "");
        QVERIFY(!site.node.resumeStudy(site.options));
        QCOMPARE(leader.insider.latest<StudyShare>()->step, 0U);
    }

    void aSecondConsentLeavesThatOfTheRunningStudy()
    {
        PcRig rig;
        Mirror leader(rig);
        Site site(rig, "B", "wide");
        QVERIFY(rig.until([&] { return leader.lead(), site.node.status().offer.has_value(); }));
        site.takePart(leader.offer);
        QVERIFY(rig.until([&] { return leader.insider.latest<StudyShare>() != nullptr; }));
        StudyOptions elsewhere = site.options;
        elsewhere.folder += "-2";
        const Result<Study> second = site.node.takePart({leader.offer}, elsewhere);
        QVERIFY(!second);
        QVERIFY(second.error().str().find("busy") != std::string::npos);
        QVERIFY(std::filesystem::path(site.node.status().approvedFolder) == site.options.folder);
    }

    void anOfferCannotLieAboutItsMembers()
    {
        PcRig rig;
        Mirror leader(rig);
        rig.joinAsInsider("Mallory");
        leader.offer.members = leader.insider.board.mesh().members();
        leader.offer.members.back().name = "Nagoya";
        QVERIFY(rig.until([&] { return leader.lead(), rig.hasAudited("B", {"not-allowed"}); }));
        QVERIFY(!rig.nodes["B"]->status().offer);
    }

    void aSiteWithFewGoodPartsSendsNothing()
    {
        PcRig rig;
        Mirror leader(rig);
        Site site(rig, "B", "wide", 8);
        QVERIFY(rig.until([&] { return leader.lead(), site.node.status().offer.has_value(); }));
        site.takePart(leader.offer);
        QVERIFY(rig.until([&] { return site.hasEnded(); }));
        QVERIFY(failedWith(site, "B has too few good parts"));
        QVERIFY(!rig.hasAudited("B", {"\"send\""}));
    }

    void aSiteThatDeclinesEndsTheStudyForAll()
    {
        PcRig rig;
        Node& leader = rig.lead("A");
        rig.join("B");
        Node& unwilling = rig.join("C");
        QVERIFY(rig.untilConnected(leader, 3));
        const StudyOffer offer = *leader.makeOffer({"B", "C"}, StudyRecipe::linearTable, 0.05);
        Site a(rig, "A", "wide");
        Site b(rig, "B", "tall");
        a.takePart(offer);
        QVERIFY(rig.until([&] { return unwilling.status().offer && b.node.status().offer; }));
        QVERIFY(leader.status().code.empty());
        b.takePart(offer);
        unwilling.decline();
        QVERIFY(failedWith(a, "C has declined"));
        QVERIFY(failedWith(b, "C has declined"));
        QVERIFY(rig.hasAudited("C", {"study", "refused"}));
    }

    void aSiteThatBeginsAgainMakesAllBeginAgain()
    {
        struct Outbox : transport::Wire {
            void send(ProcessId, transport::Lane, transport::WireMessage message) override
            {
                sent.push_back(*message.body);
            }
            void wake() override {}
            std::vector<std::string> sent;
        } wire;
        StudyExchange hub;
        hub.collectFrom({{"A", "a"}, {"B", "b"}});
        const std::uint64_t first = hub.attempt();
        const auto contribute = [&](const std::string& key, std::uint64_t pass, std::uint32_t step) {
            return hub.handleShare(wire, {.process = 1, .key = key}, {first, pass, step},
                                   std::make_shared<const std::string>(key));
        };
        QCOMPARE(contribute("c", 1, 0), kNotAllowed);
        contribute("b", 1, 0);
        contribute("b", 1, 0);
        QVERIFY(wire.sent.empty());
        contribute("a", 1, 0);
        contribute("b", 1, 0);  // Its answer was lost.
        QCOMPARE(wire.sent, std::vector(3, toBytes(std::vector<std::string>{"a", "b"})));
        QCOMPARE(hub.attempt(), first);
        contribute("b", 2, 0);
        QVERIFY(hub.attempt() != first);
        QCOMPARE(wire.sent.size(), 3U);
    }
};

QTEST_GUILESS_MAIN(TestConsent)

}  // namespace test_consent

#include "test_consent.moc"
