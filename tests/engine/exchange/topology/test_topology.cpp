// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/topology/topology.h"
#include "engine/exchange/topology/topology_catalog.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace test_topology {

namespace {

using namespace gossip;

TopologySpec spec(const std::string& id)
{
    TopologySpec made;
    made.id = id;
    for (const ParameterInfo& parameter : findTopology(id)->parameters) {
        made.parameters[parameter.key] = parameter.defaultValue;
    }
    return made;
}

Topology graph(const std::string& id, int workers, std::uint64_t seed = 1)
{
    const Result<Topology> made = Topology::make(spec(id), workers, seed);
    if (!made) {
        qFatal("%s", made.error().str().c_str());
    }
    return *made;
}

std::vector<int> listed(const Neighbors& neighbors)
{
    std::vector<int> list;
    for (const int worker : neighbors) {
        list.push_back(worker);
    }
    return list;
}

using Matrix = std::vector<std::vector<double>>;

Matrix mixing(const Topology& topology, std::uint64_t round = 0)
{
    const auto n = std::size_t(topology.workers());
    Matrix matrix(n, std::vector<double>(n, 0.0));
    for (std::size_t i = 0; i < n; ++i) {
        for (const auto [worker, weight] : topology.mixingRow(int(i), round)) {
            matrix[i][std::size_t(worker)] += weight;
        }
    }
    return matrix;
}

Matrix product(const Matrix& a, const Matrix& b)
{
    Matrix c(a.size(), std::vector<double>(a.size(), 0.0));
    for (std::size_t i = 0; i < a.size(); ++i) {
        for (std::size_t k = 0; k < a.size(); ++k) {
            for (std::size_t j = 0; j < a.size(); ++j) {
                c[i][j] += a[i][k] * b[k][j];
            }
        }
    }
    return c;
}

std::string refusal(const TopologySpec& wanted, int workers)
{
    const Result<Topology> made = Topology::make(wanted, workers, 1);
    return made ? std::string() : made.error().str();
}

}  // namespace

/// Tests the topologies' neighbors, mixing matrices and spectral gaps.
class TestTopology : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachTopologyHasTheExpectedNeighbors();
    void theCompleteGraphStoresNoEdges();
    void spectralGapsMatchKnownValues_data();
    void spectralGapsMatchKnownValues();
    void randomGraphsHaveTheExpectedSpectralGaps_data();
    void randomGraphsHaveTheExpectedSpectralGaps();
    void onePeerAveragesExactly_data();
    void onePeerAveragesExactly();
    void closedFormGapsMatchTheEigenvalues();
    void iterativeGapsMatchTheEigenvalues();
    void pushGapsMatchTheSecondMoments();
    void everyGraphMixes_data();
    void everyGraphMixes();
    void randomGraphsFollowTheirSeed();
    void invalidTopologiesAreRefused();
};

void TestTopology::eachTopologyHasTheExpectedNeighbors()
{
    QCOMPARE(listed(graph("ring", 5).out(0)), (std::vector<int>{1, 4}));
    QCOMPARE(listed(graph("ring", 2).out(0)), (std::vector<int>{1}));
    QCOMPARE(listed(graph("torus", 9).out(4)), (std::vector<int>{1, 3, 5, 7}));
    QCOMPARE(listed(graph("torus", 8).out(0)), (std::vector<int>{1, 3, 4}));  // 2 × 4: up and down coincide.
    QCOMPARE(listed(graph("exponential", 8).out(7)), (std::vector<int>{0, 1, 3}));
    QCOMPARE(listed(graph("exponential", 8).in(0)), (std::vector<int>{7, 6, 4}));
    QCOMPARE(listed(graph("star", 4).out(0)), (std::vector<int>{1, 2, 3}));
    QCOMPARE(listed(graph("star", 4).out(3)), (std::vector<int>{0}));
    const Topology onePeer = graph("one-peer-exponential", 6);
    QCOMPARE(onePeer.period(), 3);
    QCOMPARE(listed(onePeer.out(5, 0)), (std::vector<int>{0}));
    QCOMPARE(listed(onePeer.out(5, 2)), (std::vector<int>{3}));
    QCOMPARE(listed(onePeer.out(5, 4)), (std::vector<int>{1}));
    QCOMPARE(listed(onePeer.in(5, 2)), (std::vector<int>{1}));
    QCOMPARE(listed(onePeer.out(5)), (std::vector<int>{0, 1, 3}));
    TopologySpec own = spec("edges");
    own.edges = {{0, 1}, {1, 2}, {2, 0}};
    const Result<Topology> cycle = Topology::make(own, 3, 1);
    QVERIFY(cycle);
    QVERIFY(!cycle->isSymmetric());
    QVERIFY(cycle->linked(0, 1));
    QVERIFY(!cycle->linked(1, 0));
    QCOMPARE(listed(cycle->in(0)), (std::vector<int>{2}));
    QCOMPARE(cycle->linkCount(), std::uint64_t(3));
    for (const TopologyInfo& info : topologies()) {
        const Result<Topology> alone = Topology::make(spec(info.id), 1, 1);
        QVERIFY(alone);
        QVERIFY(alone->out(0).empty());
    }
}

void TestTopology::theCompleteGraphStoresNoEdges()
{
    const Topology complete = graph("complete", 10000);
    QCOMPARE(complete.linkCount(), std::uint64_t(10000) * 9999);
    QCOMPARE(complete.out(5000).size(), std::size_t(9999));
    QCOMPARE(complete.out(5000)[4999], 4999);
    QCOMPARE(complete.out(5000)[5000], 5001);
    QVERIFY(complete.linked(3, 4));
    QVERIFY(!complete.linked(3, 3));
    QCOMPARE(listed(graph("complete", 4).out(2)), (std::vector<int>{0, 1, 3}));
}

void TestTopology::spectralGapsMatchKnownValues_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<int>("workers");
    QTest::addColumn<double>("gap");
    QTest::addColumn<double>("lastDigit");
    const auto row = [](const char* id, int workers, double gap, double digit) {
        QTest::addRow("%s %d", id, workers) << id << workers << gap << digit;
    };
    // The literature's table prints .0508 for 16 on a ring; its closed form 2/3 (1 − cos 2π/n) gives .05075, taken
    // here.
    row("ring", 8, .195, 1e-3), row("ring", 16, 2.0 / 3.0 * (1.0 - std::cos(std::numbers::pi / 8)), 1e-12),
        row("ring", 32, .0128, 1e-4), row("ring", 64, .0032, 1e-4);
    row("torus", 16, .400, 1e-3), row("torus", 32, .117, 1e-3), row("torus", 64, .117, 1e-3);
    row("exponential", 8, .500, 1e-3), row("exponential", 16, .400, 1e-3), row("exponential", 32, .333, 1e-3),
        row("exponential", 64, .286, 1e-3);
    row("complete", 8, 1, 1e-9), row("complete", 64, 1, 1e-9);
    row("star", 16, .0625, 1e-4), row("star", 32, .0312, 1e-4), row("star", 64, .0156, 1e-4);
    // Of the τ hops, only the first damps the alternating mode, so the gap is 1 − √(1 − 1/τ).
    row("one-peer-exponential", 16, 1.0 - std::sqrt(3.0 / 4.0), 1e-12);
    row("one-peer-exponential", 6, 1.0 - std::sqrt(2.0 / 3.0), 1e-12);
}

void TestTopology::spectralGapsMatchKnownValues()
{
    QFETCH(QString, id);
    QFETCH(int, workers);
    QFETCH(double, gap);
    QFETCH(double, lastDigit);
    const SpectralGap found = spectralGap(graph(id.toStdString(), workers));
    QVERIFY(found.converged);
    QVERIFY2(std::abs(found.gap - gap) <= 0.5 * lastDigit + 1e-9, qPrintable(QString::number(found.gap, 'g', 10)));
}

void TestTopology::randomGraphsHaveTheExpectedSpectralGaps_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<int>("workers");
    QTest::addColumn<double>("mean");
    QTest::addRow("er 16") << "erdos-renyi" << 16 << .21;
    QTest::addRow("er 32") << "erdos-renyi" << 32 << .19;
    QTest::addRow("er 64") << "erdos-renyi" << 64 << .19;
    QTest::addRow("ws 16") << "small-world" << 16 << .13;
    QTest::addRow("ws 32") << "small-world" << 32 << .047;
    QTest::addRow("ws 64") << "small-world" << 64 << .027;
}

void TestTopology::randomGraphsHaveTheExpectedSpectralGaps()
{
    QFETCH(QString, id);
    QFETCH(int, workers);
    QFETCH(double, mean);
    double sum = 0.0;
    double squares = 0.0;
    constexpr int kGraphs = 20;
    for (int seed = 1; seed <= kGraphs; ++seed) {
        const double gap = spectralGap(graph(id.toStdString(), workers, std::uint64_t(seed))).gap;
        sum += gap;
        squares += gap * gap;
    }
    const double found = sum / kGraphs;
    const double spread = std::sqrt((squares / kGraphs - found * found) / (kGraphs - 1));
    // Both means are over 20 graphs, so their difference has √2 times the standard error. The table's rounding adds to
    // that.
    QVERIFY2(std::abs(found - mean) <= 3.0 * std::numbers::sqrt2 * spread + 0.005,
             qPrintable(QStringLiteral("%1 ± %2").arg(found).arg(spread)));
}

void TestTopology::onePeerAveragesExactly_data()
{
    QTest::addColumn<int>("workers");
    QTest::addColumn<double>("off");
    QTest::addRow("4") << 4 << 0.0;
    QTest::addRow("8") << 8 << 0.0;
    QTest::addRow("16") << 16 << 0.0;
    QTest::addRow("6") << 6 << 1.0 / 12;
    QTest::addRow("25") << 25 << .0225;
}

void TestTopology::onePeerAveragesExactly()
{
    QFETCH(int, workers);
    QFETCH(double, off);
    const Topology topology = graph("one-peer-exponential", workers);
    Matrix all = mixing(topology, 0);
    for (int round = 1; round < topology.period(); ++round) {
        all = product(mixing(topology, std::uint64_t(round)), all);
    }
    double largest = 0.0;
    for (const auto& row : all) {
        for (const double weight : row) {
            largest = std::max(largest, std::abs(weight - 1.0 / workers));
        }
    }
    QVERIFY2(off == 0.0 ? largest == 0.0 : std::abs(largest - off) < 1e-12,
             qPrintable(QString::number(largest, 'g', 17)));
}

void TestTopology::closedFormGapsMatchTheEigenvalues()
{
    // Compares the ring's closed form with the dense solver, which is used when the same graph is given as an edge
    // list.
    for (const int n : {5, 12, 100}) {
        TopologySpec own = spec("edges");
        for (int i = 0; i < n; ++i) {
            own.edges.emplace_back(i, (i + 1) % n);
            own.edges.emplace_back((i + 1) % n, i);
        }
        const Result<Topology> listedRing = Topology::make(own, n, 1);
        QVERIFY(listedRing);
        QVERIFY(listedRing->isSymmetric());
        QVERIFY(std::abs(spectralGap(*listedRing).gap - spectralGap(graph("ring", n)).gap) < 1e-12);
    }
    // A directed cycle: weights 1/2, eigenvalues (1 + e^{2πik/n})/2.
    TopologySpec cycle = spec("edges");
    for (int i = 0; i < 7; ++i) {
        cycle.edges.emplace_back(i, (i + 1) % 7);
    }
    QVERIFY(std::abs(spectralGap(*Topology::make(cycle, 7, 1)).gap - (1.0 - std::cos(std::numbers::pi / 7))) < 1e-12);
}

void TestTopology::iterativeGapsMatchTheEigenvalues()
{
    const SpectralGap star = spectralGap(graph("star", 1500));
    QVERIFY(star.converged);
    QVERIFY(std::abs(star.gap * 1500 - 1.0) < 1e-6);
    const SpectralGap torus = spectralGap(graph("torus", 1600));  // 40 × 40
    QVERIFY(torus.converged);
    QVERIFY(std::abs(torus.gap / (0.4 * (1.0 - std::cos(2.0 * std::numbers::pi / 40))) - 1.0) < 1e-3);
    QVERIFY(spectralGap(graph("erdos-renyi", 1500)).converged);
}

void TestTopology::pushGapsMatchTheSecondMoments()
{
    // Computed with NumPy as 1 − exp(λ/2), where λ is the largest eigenvalue of Σ (W ⊗ W − I)/degree(i) on the zero-sum
    // vectors, summed over all links i → j, and W is the identity with ½ at (j, j) and (j, i).
    const std::pair<const char*, double> gaps[] = {
        {"complete", 0.246731343545}, {"ring", 0.033200246674},        {"star", 0.022704982837},
        {"torus", 0.170510199808},    {"exponential", 0.193510688248}, {"one-peer-exponential", 0.193510688248}};
    for (const auto& [id, gap] : gaps) {
        const SpectralGap found = *pushSpectralGap(graph(id, 16));
        QVERIFY2(found.converged, id);
        QVERIFY2(std::abs(found.gap - gap) < 1e-7, id);
    }
    TopologySpec directed = spec("edges");
    directed.edges = {{0, 1}, {1, 2}, {2, 3}, {3, 4}, {4, 5}, {5, 0}, {1, 0}};
    QVERIFY(std::abs(pushSpectralGap(*Topology::make(directed, 6, 1))->gap - 0.162178627797) < 1e-7);
    // With two workers, each of the two pushes of a round removes 3/4 of the squared difference.
    QVERIFY(std::abs(pushSpectralGap(graph("star", 2))->gap - (1.0 - std::exp(-0.75))) < 1e-12);
    QVERIFY(std::abs(pushSpectralGap(graph("complete", 1000))->gap - (1.0 - std::exp(-1001.0 / 3996.0))) < 1e-12);
    QVERIFY(!pushSpectralGap(graph("star", 101)));
}

void TestTopology::everyGraphMixes_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<int>("workers");
    for (const TopologyInfo& info : topologies()) {
        for (const int workers : {6, 16, 25}) {
            if (!info.hasEdgeList) {
                QTest::addRow("%s %d", info.id.c_str(), workers) << QString::fromStdString(info.id) << workers;
            }
        }
    }
}

void TestTopology::everyGraphMixes()
{
    QFETCH(QString, id);
    QFETCH(int, workers);
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const Topology topology = graph(id.toStdString(), workers, seed);
        const Matrix w = mixing(topology, seed);
        std::uint64_t links = 0;
        for (int i = 0; i < workers; ++i) {
            double row = 0.0;
            double column = 0.0;
            for (int j = 0; j < workers; ++j) {
                const double weight = w[std::size_t(i)][std::size_t(j)];
                QVERIFY(weight >= 0.0);
                QVERIFY(!topology.isSymmetric() || weight == w[std::size_t(j)][std::size_t(i)]);
                QVERIFY(weight == 0.0 || i == j || topology.linked(j, i));
                row += weight;
                column += w[std::size_t(j)][std::size_t(i)];
            }
            QVERIFY(std::abs(row - 1.0) < 1e-12);
            QVERIFY(std::abs(column - 1.0) < 1e-12);
            QVERIFY(!topology.linked(i, i));
            links += topology.out(i).size();
            for (const int to : topology.out(i)) {
                QVERIFY(to >= 0);
                QVERIFY(to < workers);
                QVERIFY(topology.linked(i, to));
                QVERIFY((!topology.isSymmetric() || topology.linked(to, i)));
            }
        }
        QCOMPARE(topology.linkCount(), links);
        QVERIFY(spectralGap(topology).gap > 1e-6);  // connected
        if (id == QLatin1String("small-world")) {
            QCOMPARE(links, std::uint64_t(4 * workers));
        }
    }
}

void TestTopology::randomGraphsFollowTheirSeed()
{
    for (const char* id : {"erdos-renyi", "small-world"}) {
        const auto links = [id](std::uint64_t seed) {
            const Topology topology = graph(id, 40, seed);
            std::vector<std::vector<int>> all;
            for (int i = 0; i < 40; ++i) {
                all.push_back(listed(topology.out(i)));
            }
            return all;
        };
        QVERIFY(links(7) == links(7));
        QVERIFY(links(7) != links(8));
    }
    TopologySpec half = spec("erdos-renyi");
    half.parameters["edge_probability"] = 0.5;
    double sum = 0.0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        sum += double(Topology::make(half, 64, seed)->linkCount()) / (64.0 * 63.0);
    }
    QVERIFY(std::abs(sum / 20 - 0.5) < 4.0 * 0.5 / std::sqrt(20.0 * 64 * 63 / 2));
    half.parameters["edge_probability"] = 1.0;
    QCOMPARE(Topology::make(half, 20, 1)->linkCount(), std::uint64_t(20 * 19));
}

void TestTopology::invalidTopologiesAreRefused()
{
    QVERIFY(refusal(spec("torus"), 7).find("a torus needs rows and columns, which 7 workers cannot form") !=
            std::string::npos);
    TopologySpec sparse = spec("erdos-renyi");
    sparse.parameters["edge_probability"] = 0.001;
    QVERIFY(refusal(sparse, 50).find("topology.edge_probability: with 0.001, none of 100 random graphs") !=
            std::string::npos);
    sparse.parameters["edge_probability"] = 1.0;
    QVERIFY(refusal(sparse, 10000).find("too many links") != std::string::npos);
    TopologySpec odd = spec("small-world");
    odd.parameters["degree"] = 3;
    QVERIFY(refusal(odd, 16).find("topology.degree: 3 is not allowed") != std::string::npos);
    QVERIFY(refusal(spec("small-world"), 4).find("topology.degree: 4 is not allowed for 4 workers") !=
            std::string::npos);
    TopologySpec own = spec("edges");
    own.edges = {{0, 1}, {1, 0}};
    QVERIFY(refusal(own, 3).find("no path from worker 0 to worker 2") != std::string::npos);
    own.edges = {{0, 1}, {1, 2}};
    QVERIFY(refusal(own, 3).find("no path from worker 1 to worker 0") != std::string::npos);
    own.edges = {{0, 1}, {2, 2}};
    QVERIFY(refusal(own, 3).find("topology.edges[1]: worker 2 cannot be linked to itself") != std::string::npos);
    own.edges = {{0, 3}};
    QVERIFY(refusal(own, 3).find("topology.edges[0]: worker 3 does not exist; the workers are numbered 0 to 2") !=
            std::string::npos);
    own.edges = {{0, 1}, {0, 1}};
    QVERIFY(refusal(own, 3).find("listed twice") != std::string::npos);
}

QTEST_GUILESS_MAIN(TestTopology)

}  // namespace test_topology

#include "test_topology.moc"
