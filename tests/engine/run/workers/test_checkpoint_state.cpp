// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/core/archive.h"
#include "engine/core/philox.h"
#include "engine/core/sum_weight.h"
#include "engine/exchange/interventions/intervention_state.h"
#include "engine/exchange/network/network.h"
#include "engine/learning/data/batches.h"
#include "engine/run/workers/routed_message.h"
#include "tests/support/faults.h"

#include <QTest>

#include <array>
#include <bit>
#include <cmath>
#include <limits>
#include <map>
#include <numeric>
#include <set>
#include <variant>

namespace test_checkpoint_state {

using namespace gossip;

namespace {

constexpr std::size_t kHeadBytes = 20;  // magic and version

/// Writes a state with \p save and reads it with \p load, which must consume all of it.
template <class Save, class Load>
void throughBytes(Save save, Load load)
{
    Archive out = Archive::forSaving();
    save(out);
    const std::string bytes = out.finish();
    Archive in = Archive::forLoading(bytes);
    load(in);
    const Result<void> end = in.end();
    QVERIFY2(end, end ? "" : end.error().str().c_str());
}

Intervention faultOf(InterventionKind kind, std::vector<int> workers, std::optional<double> Intervention::*setting,
                     double value, std::optional<double> forS = {})
{
    Intervention fault;
    fault.kind = kind;
    fault.workers = std::move(workers);
    fault.*setting = value;
    fault.forS = forS;
    return fault;
}

Intervention slowness(std::vector<int> workers, double factor)
{
    Intervention fault;
    fault.kind = InterventionKind::slow;
    fault.workers = std::move(workers);
    fault.factor = factor;
    return fault;
}

struct SomeState {
    std::int64_t number = -5;
    std::string text = "words";
    std::vector<std::uint32_t> list = {7, 8, 9};

    void serialize(Archive& archive)
    {
        archive.section("first");
        archive.bounded(number, -10, 10);
        archive(text);
        archive.section("second");
        archive(list);
    }
};

std::string someState()
{
    return toBytes(SomeState());
}

Result<void> readSomeState(std::string_view bytes)
{
    Archive in = Archive::forLoading(bytes);
    SomeState state;
    in(state);
    return in.end();
}

/// Returns true if \p load refuses what was saved of \p value.
template <class T, class Load>
bool isRefused(const T& value, Load load)
{
    const std::string bytes = toBytes(value);
    Archive in = Archive::forLoading(bytes);
    T loaded{};
    load(in, loaded);
    return in.failed();
}

}  // namespace

/// Tests the checkpoint serializer and the saved state of individual components.
class TestCheckpointState : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void valuesRoundTrip();
    void containersRoundTrip();
    void pooledArraysRoundTrip();
    void aModelThatIsSentToManyIsSavedOnce();
    void everyTruncationAndEveryFlippedBitIsNoticed();
    void anotherVersionIsNamed();
    void hostileSizesAllocateNothing();
    void theFirstFailureNamesItsSection();
    void impossibleValuesAreRefused();
    void aStreamResumesAfterAnyNumberOfDraws();
    void aTinySumWeightRoundTripsExactly();
    void batchesResumeInMidEpoch();
    void aSampleOrderOfAnotherDatasetIsRefused();
    void aNetworkResumesUnderItsFaults();
    void faultsAndMessagesRoundTrip();
    void faultsMayNameTheServerOnlyIfThereIsOne();
};

void TestCheckpointState::valuesRoundTrip()
{
    struct Values {
        std::int64_t wide = 0;
        std::uint8_t byte = 0;
        std::int32_t negative = 0;
        bool flag = false;
        std::string text;
        std::array<double, 7> numbers{};
        std::array<float, 3> floats{};

        void serialize(Archive& archive)
        {
            archive(wide, byte, negative, flag, text);
            for (double& number : numbers) {
                archive.anyNumber(number);
            }
            archive.floats(floats);
        }
    };
    const Values values{std::numeric_limits<std::int64_t>::min(),
                        200,
                        -2,
                        true,
                        std::string("a\0b\xff", 4),
                        {0.0, -0.0, 0.1, -1e308, 5e-324, std::numeric_limits<double>::infinity(), std::nan("7")},
                        {1.5F, -0.0F, std::numeric_limits<float>::denorm_min()}};
    const std::optional<Values> back = fromBytes<Values>(toBytes(values));
    QVERIFY(back);
    QCOMPARE(back->wide, values.wide);
    QCOMPARE(back->byte, values.byte);
    QCOMPARE(back->negative, values.negative);
    QVERIFY(back->flag);
    QCOMPARE(back->text, values.text);
    for (std::size_t i = 0; i < values.numbers.size(); ++i) {
        QCOMPARE(std::bit_cast<std::uint64_t>(back->numbers[i]), std::bit_cast<std::uint64_t>(values.numbers[i]));
    }
    for (std::size_t i = 0; i < values.floats.size(); ++i) {
        QCOMPARE(std::bit_cast<std::uint32_t>(back->floats[i]), std::bit_cast<std::uint32_t>(values.floats[i]));
    }
    // Pins the byte layout, which must be the same on every platform.
    QCOMPARE(toBytes(std::uint32_t(0x01020304)).substr(kHeadBytes, 4), std::string("\x04\x03\x02\x01"));
}

void TestCheckpointState::containersRoundTrip()
{
    using Nested = std::map<std::string, std::vector<std::optional<std::variant<int, std::string>>>>;
    const Nested nested = {{"empty", {}}, {"mixed", {-3, std::nullopt, "text"}}};
    QVERIFY(fromBytes<Nested>(toBytes(nested)) == nested);

    // Loading replaces what was there.
    std::set<int> members = {1, 3};
    std::optional<int> missing;
    const auto serialize = [&](Archive& archive) {
        archive.boundedSequence(members, 0, 3);
        archive.optional(missing, [&](int& value) { archive(value); });
    };
    throughBytes(serialize, [&](Archive& in) {
        members = {2};
        missing = 5;
        serialize(in);
    });
    QCOMPARE(members, (std::set{1, 3}));
    QVERIFY(!missing);
}

void TestCheckpointState::pooledArraysRoundTrip()
{
    ArrayPool arrays(3);
    ArrayPool::PooledArray lent = arrays.acquire();
    *lent = {1.0F, 2.0F, 3.0F};
    ArrayPool::PooledArray none;
    throughBytes([&](Archive& out) { out(lent, none); },
                 [&](Archive& in) {
                     ArrayPool::PooledArray back;
                     ArrayPool::PooledArray noneBack = arrays.acquire();
                     in.setArrayPool(arrays);
                     in(back, noneBack);
                     QVERIFY(back);
                     QVERIFY(*back == *lent);
                     QVERIFY(!noneBack);
                 });
}

void TestCheckpointState::everyTruncationAndEveryFlippedBitIsNoticed()
{
    const std::string whole = someState();
    QVERIFY(readSomeState(whole));
    for (std::size_t length = 0; length < whole.size(); ++length) {
        QVERIFY(!readSomeState(whole.substr(0, length)));
    }
    for (std::size_t bit = 0; bit < 8 * whole.size(); ++bit) {
        std::string flipped = whole;
        flipped[bit / 8] = char(flipped[bit / 8] ^ (1 << (bit % 8)));
        QVERIFY(!readSomeState(flipped));
    }
    QVERIFY(!readSomeState(whole + '\0'));
}

void TestCheckpointState::anotherVersionIsNamed()
{
    std::string newer = someState();
    newer[kHeadBytes - 4] = 77;
    const Result<void> read = readSomeState(newer);
    QVERIFY(!read);
    QVERIFY(read.error().str().find("77") != std::string::npos);
}

void TestCheckpointState::hostileSizesAllocateNothing()
{
    // The counts exceed the remaining bytes. They are read as a text length, as a count and as an array size.
    for (std::uint64_t size : {std::uint64_t(5), std::uint64_t(1) << 40, ~std::uint64_t(0)}) {
        Archive out = Archive::forSaving();
        std::uint32_t rest = 0;
        out(size, rest);
        const std::string bytes = out.finish();
        Archive text = Archive::forLoading(bytes);
        std::string loaded;
        text(loaded);
        QVERIFY(loaded.empty());
        QVERIFY(text.failed());
        Archive count = Archive::forLoading(bytes);
        QCOMPARE(count.count(0), std::size_t(0));
        QVERIFY(count.failed());
        Archive floats = Archive::forLoading(bytes);
        float values[4] = {1.0F, 1.0F, 1.0F, 1.0F};
        floats.floats(values);
        QVERIFY(floats.failed());
        QVERIFY(values[0] == 1.0F);
    }
}

void TestCheckpointState::theFirstFailureNamesItsSection()
{
    const std::string bytes = someState();
    Archive in = Archive::forLoading(bytes);
    in.section("first");
    SomeState state;
    in.bounded(state.number, 0, 10);  // The saved value is −5.
    QCOMPARE(state.number, std::int64_t(0));
    in.section("second");
    in(state.text);
    QVERIFY(state.text.empty());  // Nothing is read after the first failure.
    QVERIFY(in.end().error().str().find("\"first\"") != std::string::npos);
    Archive other = Archive::forLoading(bytes);
    other.section("last");
    QVERIFY(other.end().error().str().find("\"last\"") != std::string::npos);
    Archive early = Archive::forLoading(bytes);
    QVERIFY(!early.end());  // Unread bytes remain.
}

void TestCheckpointState::impossibleValuesAreRefused()
{
    for (double number : {-1e-9, 1.5, std::nan(""), std::numeric_limits<double>::infinity()}) {
        const std::string bytes = toBytes(number);
        Archive in = Archive::forLoading(bytes);
        in.bounded(number, 0.0, 1.0);
        QCOMPARE(number, 0.0);
        QVERIFY(in.failed());
    }
    QVERIFY(!fromBytes<double>(toBytes(std::nan(""))));
    QVERIFY(!fromBytes<bool>(toBytes(std::uint8_t(2))));
    QVERIFY(!(fromBytes<std::variant<int, float>>(toBytes(std::variant<bool, float, int>(7)))));
    QVERIFY(isRefused(-1.0, [](Archive& in, double& time) { in.seconds(time); }));
    QVERIFY(isRefused(std::vector{0, 4}, [](Archive& in, std::vector<int>& list) { in.boundedSequence(list, 0, 3); }));
    QVERIFY(isRefused(std::uint8_t(3), [](Archive& in, std::uint8_t&) {
        MergePolicy policy{};
        in.enumeration(policy, MergePolicy::bySum);
    }));
    Archive out = Archive::forSaving();
    double noMantissa = 3.0;
    std::int64_t exponent = 0;
    out(noMantissa, exponent);
    const std::string bytes = out.finish();
    Archive in = Archive::forLoading(bytes);
    SumWeight weight;
    in(weight);
    QVERIFY(in.failed());
    QVERIFY(weight.isZero());
}

void TestCheckpointState::aStreamResumesAfterAnyNumberOfDraws()
{
    for (int draws = 0; draws < 9; ++draws) {
        RandomStream stream(42, RandomPurpose::exchange, 3);
        for (int i = 0; i < draws; ++i) {
            stream.next();
        }
        RandomStream again(42, RandomPurpose::exchange, 3);
        throughBytes([&](Archive& out) { out(stream); }, [&](Archive& in) { in(again); });
        for (int i = 0; i < 9; ++i) {
            QCOMPARE(again.next(), stream.next());
        }
    }
}

void TestCheckpointState::aTinySumWeightRoundTripsExactly()
{
    SumWeight tiny(0.3);
    for (int i = 0; i < 5000; ++i) {
        tiny = tiny.half();
    }
    SumWeight back;
    throughBytes([&](Archive& out) { out(tiny); }, [&](Archive& in) { in(back); });
    QCOMPARE(back.log2(), tiny.log2());
    QCOMPARE(SumWeight::share(back, tiny), 0.5);
}

void TestCheckpointState::batchesResumeInMidEpoch()
{
    std::vector<std::uint32_t> part(10);
    std::iota(part.begin(), part.end(), 100U);
    data::BatchSampler order(part, 5, 2);
    std::vector<std::uint32_t> batch(7);
    order.next(batch);
    order.next(batch);  // in the second pass
    data::BatchSampler again(part, 5, 2);
    throughBytes([&](Archive& out) { out(order); }, [&](Archive& in) { in(again); });
    QCOMPARE(again.drawn(), std::uint64_t(14));
    std::vector<std::uint32_t> other(7);
    for (int i = 0; i < 10; ++i) {
        order.next(batch);
        again.next(other);
        QCOMPARE(other, batch);
    }
}

void TestCheckpointState::aSampleOrderOfAnotherDatasetIsRefused()
{
    data::BatchSampler order({1, 2, 3}, 5, 2);
    Archive out = Archive::forSaving();
    out(order);
    const std::string bytes = out.finish();
    data::BatchSampler another({1, 2, 4}, 5, 2);
    Archive in = Archive::forLoading(bytes);
    in(another);
    QVERIFY(in.failed());
    std::vector<std::uint32_t> batch(3);
    another.next(batch);
    QVERIFY(std::is_permutation(batch.begin(), batch.end(), std::vector<std::uint32_t>{1, 2, 4}.begin()));
}

void TestCheckpointState::aNetworkResumesUnderItsFaults()
{
    NetworkSpec base;
    base.latencyMs = 5.0;
    base.jitterMs = 2.0;
    base.bandwidthMbps = 1.0;
    base.loss = 0.2;
    Network network(base, 4, 9);
    const auto activeInterventionsOf =
        test::activeInterventionsOf(base, 4,
                                    {faultOf(InterventionKind::network, {}, &Intervention::latencyMs, 8.0),
                                     faultOf(InterventionKind::link, {1}, &Intervention::loss, 0.5)});
    network.setActiveInterventions(activeInterventionsOf);
    for (int i = 0; i < 20; ++i) {
        const auto departure = network.depart(i % 4, (i + 1) % 4, 1000, 0.001 * i);
        if (departure.lost) {
            network.countLost(i % 4, (i + 1) % 4);
        } else {
            network.arrive(i % 4, (i + 1) % 4, departure);
            network.deliver(i % 4, (i + 1) % 4);
        }
    }
    Network again(NetworkSpec{}, 4, 9);
    throughBytes([&](Archive& out) { out(network); }, [&](Archive& in) { in(again); });
    again.setActiveInterventions(activeInterventionsOf);
    for (int i = 0; i < 40; ++i) {
        const auto expected = network.depart(i % 4, (i + 2) % 4, 500, 0.05);
        const auto departure = again.depart(i % 4, (i + 2) % 4, 500, 0.05);
        QCOMPARE(departure.lost, expected.lost);
        QCOMPARE(departure.lastByteS, expected.lastByteS);
        QCOMPARE(departure.downlink.siteS, expected.downlink.siteS);
        QCOMPARE(again.arrive(i % 4, (i + 2) % 4, departure), network.arrive(i % 4, (i + 2) % 4, expected));
    }
    QCOMPARE(again.totals().sent, network.totals().sent);
    QCOMPARE(again.totals().lost, network.totals().lost);
    QCOMPARE(again.bytesByReplica(), network.bytesByReplica());
    QCOMPARE(again.totals(0.02).bytes, network.totals(0.02).bytes);
    QCOMPARE(again.busyByReplica(1e6), network.busyByReplica(1e6));
    QVERIFY(network.busyByReplica(1e6)[0] > 0.0);
    QCOMPARE(again.exchanges().size(), network.exchanges().size());
    QCOMPARE(again.exchanges()[3].delivered, network.exchanges()[3].delivered);
}

void TestCheckpointState::faultsAndMessagesRoundTrip()
{
    const auto calm = [](int workers) { return ActiveInterventions(NetworkSpec(), workers, false); };
    ActiveInterventions faults = calm(3);
    faults.apply(slowness({0, 2}, 4.0), 1.0);
    const auto later = faults.apply(slowness({2}, 9.0), 2.0);
    Intervention corruption = slowness({1}, 1.0);
    corruption.kind = InterventionKind::corrupt;
    corruption.mode = CorruptMode::noise;
    faults.apply(corruption, 3.0);
    faults.end(faults.apply(slowness({1}, 2.0), 4.0).begun, 5.0);
    ArrayPool arrays(2);
    RoutedMessage message;
    message.from = 2;
    message.to = 1;
    message.weight = SumWeight(0.125);
    message.senderStep = 77;
    message.id = 9;
    message.sentS = 1.5;
    message.parameters = arrays.acquire();
    *message.parameters = {4.0F, -4.0F};
    message.count = 2;

    ActiveInterventions again = calm(3);
    RoutedMessage back;
    std::vector<InterventionInstance> instances = faults.all();
    const auto save = [&](Archive& out) {
        serializeInterventionInstances(out, instances, 3, false);
        message.serialize(out);
    };
    std::vector<InterventionInstance> loaded;
    throughBytes(save, [&](Archive& in) {
        in.setArrayPool(arrays);
        serializeInterventionInstances(in, loaded, 3, false);
        in.setReplicaCount(3);
        back.serialize(in);
    });
    again.restore(loaded);
    QVERIFY(again.all() == faults.all());
    QCOMPARE(again.slowFactor(2), 9.0);
    again.end(later.begun, 6.0);
    QCOMPARE(again.slowFactor(2), 4.0);
    QVERIFY(again.corruption(1) == CorruptMode::noise);
    QVERIFY(!again.corruption(0));
    QVERIFY(back.from == 2);
    QVERIFY(back.to == 1);
    QVERIFY(back.senderStep == 77);
    QVERIFY(back.id == 9);
    QVERIFY(back.sentS == 1.5);
    QVERIFY(back.weight.value() == 0.125);
    QVERIFY(*back.parameters == *message.parameters);

    // The same bytes where there are only two workers: worker 2 does not exist.
    Archive out = Archive::forSaving();
    save(out);
    const std::string bytes = out.finish();
    Archive in = Archive::forLoading(bytes);
    serializeInterventionInstances(in, loaded, 2, false);
    QVERIFY(in.failed());
}

void TestCheckpointState::faultsMayNameTheServerOnlyIfThereIsOne()
{
    std::vector<Intervention> faults(3);
    faults[0].workers = {0, kServerReplica};
    faults[1].kind = InterventionKind::partition;
    faults[1].groups = {{0}, {1, kServerReplica}};
    faults[2].kind = InterventionKind::link;
    faults[2].from = kServerReplica;
    faults[2].to = 1;
    for (Intervention& fault : faults) {
        Archive out = Archive::forSaving();
        serializeIntervention(out, fault, 3, true);
        const std::string bytes = out.finish();
        Archive with = Archive::forLoading(bytes);
        Intervention back;
        serializeIntervention(with, back, 3, true);
        QVERIFY(with.end());
        QVERIFY(back.workers == fault.workers);
        QVERIFY(back.groups == fault.groups);
        QVERIFY(back.from == fault.from);
        Archive without = Archive::forLoading(bytes);
        serializeIntervention(without, back, 3, false);
        QVERIFY(without.failed());
    }
}

void TestCheckpointState::aModelThatIsSentToManyIsSavedOnce()
{
    ArrayPool pool(1000);
    const auto serialize = [&pool](Archive& archive, std::vector<RoutedMessage>& all) {
        archive.setArrayPool(pool);
        archive.setReplicaCount(2);
        archive.sequence(all, [&](Message& message) { message.serialize(archive); });
    };
    const auto valueOf = [](int i) { return float(i % 2 + 2 * (i / 20)); };  // Two senders have two models each.
    std::vector<RoutedMessage> sent(40);
    for (int i = 0; i < 40; ++i) {
        RoutedMessage& message = sent[std::size_t(i)];
        message.from = i % 2;
        message.parameters = pool.acquire();
        message.count = pool.arraySize();
        std::ranges::fill(message.rawValues(), valueOf(i));
    }
    Archive out = Archive::forSaving();
    serialize(out, sent);
    const std::string bytes = out.finish();
    QVERIFY(bytes.size() < 5 * sizeof(float) * pool.arraySize());
    Archive in = Archive::forLoading(bytes);
    std::vector<RoutedMessage> loaded;
    serialize(in, loaded);
    QVERIFY(in.end());
    QVERIFY(std::ranges::equal(sent, loaded, std::ranges::equal, &Message::rawValues, &Message::rawValues));
}

QTEST_GUILESS_MAIN(TestCheckpointState)

}  // namespace test_checkpoint_state

#include "test_checkpoint_state.moc"
