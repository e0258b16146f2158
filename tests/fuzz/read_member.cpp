// SPDX-License-Identifier: GPL-3.0-or-later
// What a PC reads from an admitted one: the envelopes of runs and studies, and the leader's live view.
#include "engine/remote/session/run_view.h"
#include "engine/remote/session/wire_messages.h"
#include "engine/scenario/parser.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/fuzz/with_checksum.h"

#include <utility>

using namespace gossip;
using namespace gossip::remote;

static RunViewReader viewReader()
{
    static const Scenario scenario = *parseScenario(R"({"workload": "averaging", "workers": {"count": 2}})");
    return RunViewReader(scenario);
}

template <std::size_t... Kind>
static std::vector<QByteArray> envelopeOfEachKind(std::index_sequence<Kind...>)
{
    return {QByteArray::fromStdString(encodeEnvelope({7, Payload(std::in_place_index<Kind>)}))...};
}

std::vector<QByteArray> fuzz::seeds()
{
    RunUpdate update;
    viewReader().drain(update);
    Record& record = update.delta.records.emplace_back();
    record.workers.resize(2);
    record.workers[1].worker = 1;
    const std::string view = RunViewWriter().add(update).value();
    must(viewReader().add(withChecksum(view)));

    std::vector<QByteArray> all = envelopeOfEachKind(std::make_index_sequence<std::variant_size_v<Payload>>());
    must(decodeEnvelope(withChecksum(all.front().toStdString())).has_value());
    all.push_back(QByteArray::fromStdString(view));
    return all;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string bytes = fuzz::withChecksum({data, data + size});
    if (const std::optional<Envelope> envelope = decodeEnvelope(bytes)) {
        fuzz::must(decodeEnvelope(encodeEnvelope(*envelope)).has_value());
    }
    if (RunViewReader reader = viewReader(); reader.add(bytes)) {
        RunUpdate update;
        reader.drain(update);
        fuzz::must(update.status.workers.size() == 2);
    }
    return 0;
}
