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

std::map<int, Body> Gallery::models() const
{
    std::map<int, Body> all;
    FlatArray x;
    for (int node = 0; node <= m_cluster.server().value_or(m_cluster.workers() - 1); ++node) {
        if (m_cluster.isHere(node)) {
            m_cluster.copyParameters(node, x);
            all[node] = m_codec.plain(x);
        }
    }
    return all;
}

void Gallery::cut(std::uint64_t number, Balance balance, bool withModels)
{
    m_cut = {m_cut.number, number, std::move(balance), withModels ? models() : std::map<int, Body>()};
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
    const bool isOfCut = look.cut > m_cut.before && look.cut <= m_cut.number;
    if (isNew && look.wantsModels) {
        for (const auto& [node, body] : isOfCut && !m_cut.models.empty() ? std::exchange(m_cut.models, {}) : models()) {
            send(node, body);
        }
    } else if (isNew) {
        for (const auto& [worker, sketch] : sketches()) {
            send(worker, m_codec.packed(sketch));
        }
    }
    m_post.send(to, Sight{look.id, {}, isOfCut ? std::optional(m_cut.balance) : std::nullopt}, transport::Lane::bulk);
}

void Gallery::begin(std::set<ProcessId> from, bool wantsModels, std::uint64_t cut)
{
    m_look = Look{transport::randomId(), wantsModels, cut};
    m_balances.clear();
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
        m_balances.try_emplace(from, sight.balance);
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

std::map<ProcessId, Balance> Gallery::balances() const
{
    std::map<ProcessId, Balance> all;
    for (const auto& [process, balance] : m_balances) {
        if (!balance || !isComplete()) {
            return {};
        }
        all[process] = *balance;
    }
    return all;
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
