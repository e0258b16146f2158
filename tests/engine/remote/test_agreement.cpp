// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/core/philox.h"
#include "engine/core/system/files.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/remote/session/agreement.h"
#include "engine/remote/session/command_log.h"
#include "engine/remote/session/listed_values.h"
#include "engine/remote/session/run_start.h"
#include "engine/remote/session/shared_columns.h"
#include "engine/run/scenario/parser.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>

namespace test_agreement {

using namespace gossip;
using namespace gossip::remote;

namespace {

std::vector<double> normalNumbers(std::uint64_t seed, std::size_t count, double mean, double deviation)
{
    RandomStream random(seed, RandomPurpose::noise, 0);
    std::vector<double> numbers(count);
    std::ranges::generate(numbers, [&] { return mean + deviation * random.normal(); });
    return numbers;
}

std::pair<double, double> statisticsOf(const std::vector<double>& numbers)
{
    const ColumnSummary summary = summarizeColumn(numbers);
    return {summary.mean, summary.deviation};
}

ClusterStatus statusWith(const std::vector<PcState>& states)
{
    ClusterStatus status;
    for (const PcState state : states) {
        PcStatus& pc = status.pcs.emplace_back();
        pc.name = std::string(1, char('A' + status.pcs.size() - 1));
        pc.metrics.state = state;
    }
    return status;
}

}  // namespace

/// Tests the negotiation before a run on several PCs, without sockets. test_own_data.py tests it with whole processes.
class TestAgreement : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyShippedScenarioStarts()
    {
        const QDir folder(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios"));
        QVERIFY(folder.entryList({"*.json"}).size() >= 5);
        for (const QString& file : folder.entryList({"*.json"})) {
            const std::string json = *platform::readFile(folder.filePath(file).toStdString(), 1 << 20);
            for (const std::size_t count : {2, 3, 5}) {
                const std::vector<std::string> pcs = statusWith(std::vector(count, PcState::idle)).connectedNodes();
                const Result<Scenario> sent = makeDistributedScenario(*parseScenario(json), pcs);
                QVERIFY2(sent, qPrintable(file + ": " + (sent ? "" : sent.error().str().c_str())));
                QVERIFY2(CommandLog::create(1, {1, toJson(*sent)}), qPrintable(file));
            }
        }
    }

    void aRefusedScenarioSaysWhatToSet()
    {
        const std::string json = R"({"protocol": {"id": "choco"}, "clock": "simulated"})";
        const std::vector<std::string> pcs = statusWith(std::vector(2, PcState::idle)).connectedNodes();
        const Result<Scenario> refused = makeDistributedScenario(*parseScenario(json), pcs);
        QVERIFY(!refused);
        std::vector<std::string> settings;
        for (const QString& each : QString::fromStdString(refused.error().str()).split(" --set ").mid(1)) {
            settings.push_back(each.toStdString());
        }
        QVERIFY(makeDistributedScenario(*parseScenario(json, settings), pcs));
    }

    void noMessageIsDroppedThatIsAwaitedForever()
    {
        const auto isResent = [](std::vector<std::string> settings) {
            settings.emplace_back("network.delivery=best-effort");
            const Scenario sent = *makeDistributedScenario(*parseScenario("{}", settings), {"A", "B"});
            return isReliable(sent.network.delivery, sent.protocol);
        };
        for (const std::string id : {"allreduce", "local-sgd", "d-psgd", "gossip-pga", "diloco"}) {
            QVERIFY2(isResent({"protocol.id=" + id}), id.c_str());
        }
        QVERIFY(isResent({"protocol.id=push-sum", "protocol.timeout_s=0"}));
        QVERIFY(!isResent({"protocol.id=push-sum", "protocol.timeout_s=1"}));
        QVERIFY(!isResent({"protocol.id=gosgd"}));
    }

    void notesSayWhatDiffersFromTheScenario()
    {
        const ClusterStatus three = statusWith(std::vector(3, PcState::idle));
        const std::string empty = R"({"schema_version": 1})";
        QVERIFY(startNotes(*parseScenario(empty), three).empty());
        Scenario scenario = *parseScenario(
            empty, {"clock=simulated", "workers.step_ms=measure", "network.loss=0.2", "workers.count=2"});
        const std::vector<LocalizedText> notes = startNotes(scenario, three);
        QCOMPARE(notes.size(), 2U);
        QCOMPARE(notes[0].arguments[0].text, std::string(R"("network.loss", "workers.step_ms")"));
        QVERIFY(notes[1].str().starts_with("Only 2 of the 3 PCs"));
        QCOMPARE(makeDistributedScenario(scenario, {"A"})->workers.stepMs, 0.0);
        scenario = *parseScenario(empty, {"clock=simulated"});
        QCOMPARE(makeDistributedScenario(scenario, {"A"})->workers.stepMs, 10.0);  // The run keeps its pacing.
    }

    void onlyPcsThatTheScenarioDoesNotAccountForAreAbsent()
    {
        const ClusterStatus status =
            statusWith({PcState::ended, PcState::absent, PcState::revoked, PcState::silent, PcState::dead});
        Scenario scenario;
        QCOMPARE(absentPcs(scenario, status), (std::vector<std::string>{"B", "D", "E"}));
        scenario.nodes.minPeers = 1;
        QVERIFY(absentPcs(scenario, status).empty());
        scenario.nodes = {.hosts = {{"A", {0}}}};
        QVERIFY(absentPcs(scenario, status).empty());
    }

    void summariesDoNotTellSimilarCellsApart()
    {
        QCOMPARE(statisticsOf(std::vector(200, 731.4159)), statisticsOf(std::vector(200, 980.0)));
        QCOMPARE(statisticsOf(std::vector(200, 0.0)), statisticsOf(std::vector(200, 1e-4)));
        QCOMPARE(statisticsOf({731.4159, 731.5}), statisticsOf({600.0}));
        std::vector<double> nearlyConstant(200, 731.4159);
        nearlyConstant[3] = 731.42;
        QCOMPARE(statisticsOf(nearlyConstant), statisticsOf({600.0}));

        // One more row seldom changes the summary, so it cannot be computed from the difference.
        std::vector<double> numbers = normalNumbers(1, 100, 50.0, 3.0);
        int changes = 0;
        for (const double next : normalNumbers(2, 100, 50.0, 3.0)) {
            const auto before = statisticsOf(numbers);
            numbers.push_back(next);
            changes += statisticsOf(numbers) != before;
        }
        QVERIFY(changes < 15);
    }

    void pooledStatisticsAreNearThoseOfAllRows()
    {
        const ColumnSummary a = summarizeColumn(normalNumbers(1, 3000, 220.0, 1.0));
        const ColumnSummary b = summarizeColumn(normalNumbers(2, 1000, 224.0, 1.0));
        const ColumnSummary stuck = summarizeColumn(std::vector(1000, 220.0));
        for (const std::vector<ColumnSummary>& all : {std::vector{a, b}, {a, b, stuck}, {a, b, {}}}) {
            QVERIFY(std::abs(poolColumn(all).mean - 221.0) < 0.2);
            QVERIFY(std::abs(poolColumn(all).deviation - 2.0) < 0.2);  // The variance is 1 + 0.75 × 0.25 × 4².
            QVERIFY(std::abs(pooledFill(all) - 221.0) < 0.2);
        }
        const ColumnSummary far = poolColumn(std::vector{a, summarizeColumn(std::vector(1000, 5000.0))});
        QVERIFY((5000.0 - far.mean) / far.deviation < 3.0);
    }

    void pcsAgreeOnAnOffset()
    {
        const QTemporaryDir folder;
        const auto negotiate = [&] {
            const auto ask = [&](const RunManifest& proposal) {
                std::map<std::string, std::pair<ProcessId, ProposalReply>> replies;
                for (const std::string pc : {"A", "B"}) {
                    std::string csv = "hertz,result\n";
                    for (const double hertz : normalNumbers(replies.size(), 100, 1e7 + 0.5, 0.1)) {
                        csv += std::to_string(hertz) + (hertz > 1e7 + 0.5 ? ",NG\n" : ",OK\n");
                    }
                    DatasetSpec spec = parseScenario(proposal.scenario)->dataset;
                    spec.path = folder.filePath("a.csv").toStdString();
                    (void)platform::writeFileAtomically(spec.path, csv);
                    replies[pc] = {1, ProposalReply{profileDataset(**datasets::load(spec, {}), spec.import)}};
                }
                return replies;
            };
            const Scenario scenario = *parseScenario(
                R"({"schema_version": 1, "dataset": {"classes": ["OK", "NG"], "import": {"columns": ["hertz"]}}})");
            return negotiateRun({1, toJson(*makeDistributedScenario(scenario, {"A", "B"})), true}, ask);
        };
        const Result<RunManifest> agreed = negotiate();
        QVERIFY2(agreed, agreed ? "" : agreed.error().str().c_str());
        QVERIFY(std::abs(agreed->data.scaling.mean[0]) < 0.03F);
        QVERIFY(std::abs(agreed->data.scaling.deviation[0] - 0.1F) < 0.03F);
    }

    void flagsThatGiveTheClassAwayAreNotSuggested()
    {
        const QTemporaryDir folder;
        std::string csv = "x,wear,heat,result\n";
        for (int i = 0; i < 400; ++i) {
            csv += std::to_string(i * 37 % 101) + (i % 20 == 0 ? ",1,0,NG\n" : i % 20 == 1 ? ",0,1,NG\n" : ",0,0,OK\n");
        }
        Scenario scenario;
        scenario.dataset.path = folder.filePath("a.csv").toStdString();
        scenario.dataset.classes = {"OK", "NG"};
        QVERIFY(platform::writeFileAtomically(scenario.dataset.path, csv));
        const Result<Scenario> described = withColumnsOfLocalTable(scenario, **datasets::load(scenario.dataset, {}));
        QCOMPARE(described->dataset.import.columns, std::vector<std::string>{"x"});
    }

    void theNameOfAListIsNotSent()
    {
        Scenario scenario;
        QVERIFY(makeDistributedScenario(scenario, {"A"}));
        scenario.dataset.import.list = "canary.csv";
        const Result<Scenario> sent = makeDistributedScenario(scenario, {"A"});
        QVERIFY(!sent && sent.error().str().starts_with("dataset.import.list names a file"));
    }

    void aBackboneIsNamedByItsIdAndNeverByAPath()
    {
        Scenario scenario = *parseScenario(R"({"schema_version": 1, "model": {"backbone": "dinov2-small"}})");
        Scenario hostile = *makeDistributedScenario(scenario, {"A"});
        QVERIFY(CommandLog::create(1, {1, toJson(hostile)}));
        scenario.model.backbone = hostile.model.backbone = "/etc/passwd";
        QVERIFY(!CommandLog::create(1, {1, toJson(hostile)}));
        const Result<Scenario> sent = makeDistributedScenario(scenario, {"A"});
        QVERIFY(!sent && sent.error().str().starts_with("model.backbone names a file"));
    }

    void pcsAgreeOnTheBackboneAndOnItsFeatures()
    {
        std::vector<Scenario> proposed;
        const auto negotiate = [&](const std::string& checksumOfB) {
            const auto ask = [&](const RunManifest& proposal) {
                const Scenario& scenario = proposed.emplace_back(*parseScenario(proposal.scenario));
                std::map<std::string, std::pair<ProcessId, ProposalReply>> replies;
                for (const bool isB : {false, true}) {
                    const int side = std::max(isB ? 8 : 4, scenario.dataset.import.height);
                    Dataset images{"own", {1, side, side}, {"OK"}, {{}, {0, 0}}, {}};
                    images.preprocessing = "{}";
                    images.train.pixels.assign(images.shape.size(), isB ? 110 : 90);
                    images.train.pixels.resize(2 * images.shape.size(), isB ? 130 : 70);
                    if (!scenario.model.backbone.empty()) {
                        // The first feature is constant at A, and the second everywhere.
                        static constexpr float kMoments[2][4] = {{}, {4.0F, 0.0F, 20.0F, 0.0F}};
                        Dataset features{"", {2, 1, 1}, {}, {}, {}};
                        features.train.patches = {{nullptr, kMoments[isB ? 1 : 0], {}}};
                        images.features = std::make_shared<Dataset>(features);
                        images.backbone = std::make_shared<Backbone>(Backbone{"", isB ? checksumOfB : "1"});
                    }
                    const std::string sent = encodeEnvelope({1, ProposalReply{profileDataset(images, {})}});
                    replies[isB ? "B" : "A"] = {1, std::get<ProposalReply>(decodeEnvelope(sent)->payload)};
                }
                return replies;
            };
            const Scenario scenario = *parseScenario(R"({"schema_version": 1, "model": {"backbone": "dinov2-small"}})");
            return negotiateRun({1, toJson(*makeDistributedScenario(scenario, {"A", "B"})), true}, ask);
        };
        const Result<RunManifest> agreed = negotiate("1");
        QVERIFY2(agreed, agreed ? "" : agreed.error().str().c_str());
        QVERIFY(proposed.size() == 2 && proposed[0].model.backbone.empty());
        QVERIFY(proposed[1].model.backbone == "dinov2-small" && proposed[1].dataset.import.height == 8);
        QCOMPARE(agreed->data.scaling.mean, (std::vector{2.0F, 0.0F}));
        QCOMPARE(agreed->data.scaling.deviation, (std::vector{std::sqrt(6.0F), float(std::sqrt(1e-9))}));
        QCOMPARE(agreed->data.pixelStatistics.mean, std::vector{100.0F});
        QCOMPARE(agreed->data.pixelStatistics.deviation, std::vector{std::sqrt(500.0F)});
        const Result<RunManifest> refused = negotiate("2");
        QVERIFY(!refused && refused.error().str().starts_with("B and A have different versions of the pretrained"));
    }

    void noMessageHoldsACellOrAFileName()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("canary.csv").toStdString();
        std::string csv = "constant,flag,ohm,rare,kind,canary header,result\n";
        const std::vector<double> ohms = normalNumbers(1, 100, 50.0, 3.0);
        for (std::size_t i = 0; i < ohms.size(); ++i) {
            csv += "731.4159,1," + std::to_string(ohms[i]) + (i % 20 == 0 ? ",27.1828" : ",") +
                   (i % 3 == 0 ? ",known" : ",canary") + ",canary," + (i % 2 == 0 ? "OK\n" : "NG\n");
        }
        QVERIFY(platform::writeFileAtomically(path, csv));
        Scenario scenario =
            *parseScenario(R"({"schema_version": 1, "name": "canary", "dataset": {"classes": ["OK", "NG"],
            "import": {"columns": ["constant", "flag", "ohm", "rare", "kind"], "categories": {"kind": ["known", "*"]}}}})");
        scenario.dataset.path = path;
        std::string bytes;
        std::vector<double> numbers;
        const auto ask = [&](const RunManifest& proposal) {
            DatasetSpec spec = parseScenario(proposal.scenario)->dataset;
            spec.path = path;
            const DatasetPtr data = *datasets::load(spec, {});
            const Result<void> listed = checkValuesAreListed(spec, "A", *data, [](const LocalizedText&) {});
            const DatasetProfile profile = profileDataset(*data, spec.import);
            for (const ColumnProfile& column : profile.columns) {
                numbers.push_back(column.numbers.mean);
            }
            const ProposalReply reply = listed ? ProposalReply{profile} : ProposalReply{listed.error().message};
            bytes += encodeEnvelope({1, proposal}) + encodeEnvelope({1, reply});
            return std::map<std::string, std::pair<ProcessId, ProposalReply>>{{"A", {1, reply}}};
        };
        const Result<RunManifest> manifest =
            negotiateRun({1, toJson(*makeDistributedScenario(scenario, {"A"})), true}, ask);
        QVERIFY2(manifest, manifest ? "" : manifest.error().str().c_str());
        bytes += encodeEnvelope({1, *manifest});
        QVERIFY(bytes.find("known") != std::string::npos);
        for (const char* secret : {"canary", "731.41", "27.18"}) {
            QCOMPARE(bytes.find(secret), std::string::npos);
        }
        const ImportSpec agreed = parseScenario(manifest->scenario)->dataset.import;
        QCOMPARE(agreed.fill.size(), 4U);
        for (const auto& [column, fill] : agreed.fill) {
            numbers.push_back(fill);
        }
        numbers.insert(numbers.end(), manifest->data.scaling.mean.begin(), manifest->data.scaling.mean.end());
        for (const double number : numbers) {
            for (const double cell : {731.4159, 1.0, 27.1828}) {
                QVERIFY(std::abs(number - cell) > 0.01 * cell);
            }
        }

        // A manifest without fill values would make the node write its medians into the model.
        const DatasetProfile unfilled = profileDataset(**datasets::load(scenario.dataset, {}), agreed);
        QVERIFY(unfilled.preprocessing.empty());
        QVERIFY(!checkCompatible("A", unfilled, "B", unfilled, {1, scenario, true}));
    }
};

QTEST_GUILESS_MAIN(TestAgreement)

}  // namespace test_agreement

#include "test_agreement.moc"
