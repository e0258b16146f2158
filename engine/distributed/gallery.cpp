// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/gallery.h"

#include "core/compression.h"

namespace gossip::distributed {

const std::map<int, FlatArray>& Gallery::sketches()
{
    if (!m_sketchedS || transport::steadyS() - *m_sketchedS > m_freshS) {
        FlatArray x;
        for (int worker = 0; worker < m_cluster.workers(); ++worker) {
            if (m_cluster.isHere(worker)) {
                m_cluster.copyParameters(worker, x);
                m_sketches[worker] = m_codec.sketch(x);
            }
        }
        m_sketchedS = transport::steadyS();
    }
    return m_sketches;
}

void Gallery::show(ProcessId to, const Look& look)
{
    Shown& shown = m_shown[to];
    const auto send = [&](int node, Body body) {
        shown.last = body;
        m_post.send(to, Sight{look.id, node}, transport::Lane::bulk, std::move(body));
    };
    if (shown.look != look.id && !shown.last.expired()) {
        return;  // who does not take what it was sent gets no more; it will ask again
    }
    const bool isNew = std::exchange(shown.look, look.id) != look.id;
    if (isNew && look.wantsModels) {
        FlatArray x;
        for (int node = 0; node <= m_cluster.server().value_or(m_cluster.workers() - 1); ++node) {
            if (m_cluster.isHere(node)) {
                m_cluster.copyParameters(node, x);
                send(node, m_codec.plain(x));
            }
        }
    } else if (isNew) {
        for (const auto& [worker, sketch] : sketches()) {
            send(worker, m_codec.packed(sketch));
        }
    }
    m_post.send(to, Sight{look.id, {}}, transport::Lane::bulk);
}

void Gallery::begin(std::set<ProcessId> from, bool wantsModels)
{
    m_look = Look{transport::randomId(), wantsModels};
    m_hasAsked = false;
    m_awaited = std::move(from);
    m_collected = sketches();
}

void Gallery::ask(bool again)
{
    if (m_look && (!std::exchange(m_hasAsked, true) || again)) {
        for (const ProcessId process : m_awaited) {
            m_post.send(process, *m_look);
        }
    }
}

Refusal Gallery::take(ProcessId from, const Sight& sight, const Body& body)
{
    if (!m_look || sight.look != m_look->id) {
        return nullptr;  // too late
    }
    if (!sight.node) {
        m_awaited.erase(from);
        return nullptr;
    }
    std::optional<FlatArray> values;
    if (m_look->wantsModels) {
        values = m_codec.modelOf(body);
    } else if (body && body->size() == sizeof(float) * Codec::kSketch) {
        unpack(*body, Compression::none, values.emplace(Codec::kSketch));
    }
    if (!values) {
        return kMalformed;
    }
    m_collected[*sight.node] = std::move(*values);
    return nullptr;
}

void Gallery::forget(ProcessId process)
{
    m_awaited.erase(process);
    m_shown.erase(process);
}

std::map<int, FlatArray> Gallery::finish()
{
    if (std::exchange(m_look, std::nullopt)->wantsModels) {
        for (auto& [node, x] : std::exchange(m_collected, {})) {
            m_cluster.directory().show(node, std::move(x));
        }
    }
    return std::exchange(m_collected, {});
}

}  // namespace gossip::distributed
