// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/run_recording.h"

#include <algorithm>

namespace gossip::ui {

void RunRecording::reset()
{
    *this = {};
}

void RunRecording::add(const gossip::RunUpdate& update, const RunOverview& overview)
{
    StoredMoment now;
    now.status = update.status;
    now.overview = overview;
    if (m_newest) {
        now.record = m_newest->record;
        now.evaluated = m_newest->evaluated;
    }
    for (const gossip::Record& record : update.delta.records) {
        auto kept = std::make_shared<gossip::Record>(record);
        kept->diagnostics.reset();  // Diagnostics are large and are stored by DiagnosticsHistory.
        now.record = kept;
        if (record.metrics.testAccuracy) {
            now.evaluated = now.record;
        }
    }
    m_events.insert(m_events.end(), update.delta.events.begin(), update.delta.events.end());
    for (; m_events.size() > kMaxEvents; ++m_droppedEvents) {
        m_events.pop_front();
    }
    now.eventCount = m_droppedEvents + m_events.size();
    m_newest = std::move(now);

    // Time does not advance while a run is paused, so the last moment is overwritten.
    const bool sameTime = !m_moments.empty() && m_moments.back().status.timeS >= m_newest->status.timeS;
    if (!sameTime && m_updates++ % m_stride != 0) {
        return;
    }
    const StoredMoment* before = m_moments.empty() ? nullptr : &m_moments.back();
    if (sameTime) {
        m_moments.back() = *m_newest;
        return;
    }
    m_bytes += sizeOf(*m_newest, before);
    m_moments.push_back(*m_newest);
    if (m_moments.size() > 2 && (m_moments.size() > kMaxMoments || m_bytes > kMaxBytes)) {
        downsample();
    }
}

void RunRecording::downsample()
{
    std::vector<StoredMoment> kept;
    m_bytes = 0;
    for (std::size_t i = 0; i < m_moments.size(); i += 2) {
        m_bytes += sizeOf(m_moments[i], kept.empty() ? nullptr : &kept.back());
        kept.push_back(std::move(m_moments[i]));
    }
    m_moments = std::move(kept);
    m_stride *= 2;
    m_updates = 1;
}

std::size_t RunRecording::sizeOf(const gossip::Record& record)
{
    return sizeof(record) + record.workers.size() * sizeof(gossip::WorkerRow) +
           record.groups.size() * (sizeof(gossip::GroupRow) + record.workers.size() * sizeof(int));
}

std::size_t RunRecording::sizeOf(const StoredMoment& moment, const StoredMoment* before) const
{
    const std::size_t workers = moment.status.workers.size();
    std::size_t bytes = sizeof(moment) + workers * (sizeof(gossip::WorkerStatus) + 8 * sizeof(int)) +
                        moment.status.islands.size() * sizeof(std::vector<int>) +
                        moment.overview.islands.size() * sizeof(gossip::GroupRow);
    const auto& faults = moment.status.faults;
    if (faults && (before == nullptr || before->status.faults != faults)) {
        bytes += faults->all().size() * (sizeof(gossip::FaultInstance) + 4 * sizeof(int)) + workers * sizeof(double);
    }
    if (moment.record && (before == nullptr || before->record != moment.record)) {
        bytes += sizeOf(*moment.record);
    }
    if (moment.evaluated && moment.evaluated != moment.record &&
        (before == nullptr || before->evaluated != moment.evaluated)) {
        bytes += sizeOf(*moment.evaluated);
    }
    return bytes;
}

RunRecording::Moment RunRecording::at(double timeS) const
{
    if (timeS >= newestS()) {
        return newest();
    }
    auto later = std::upper_bound(m_moments.begin(), m_moments.end(), timeS,
                                  [](double t, const StoredMoment& moment) { return t < moment.status.timeS; });
    StoredMoment shown = later == m_moments.begin() ? m_moments.front() : *(later - 1);
    // An evaluation arrives some time after the instant it measures. Attribute it to that instant, as the charts do.
    const auto isAtOrBefore = [timeS](const std::shared_ptr<const gossip::Record>& record) {
        return record && record->metrics.timeS <= timeS;
    };
    for (; later != m_moments.end() && isAtOrBefore(later->record); ++later) {
        shown.record = later->record;
        shown.evaluated = later->evaluated;
    }
    Moment moment = momentOf(std::move(shown));
    for (const gossip::Record& record : moment.update.delta.records) {
        applyRecord(record, moment.overview);
    }
    return moment;
}

RunRecording::Moment RunRecording::momentOf(StoredMoment stored) const
{
    Moment moment{{std::move(stored.status), {}}, std::move(stored.overview)};
    if (stored.evaluated && stored.evaluated != stored.record) {
        moment.update.delta.records.push_back(*stored.evaluated);
    }
    if (stored.record) {
        moment.update.delta.records.push_back(*stored.record);
    }
    const std::size_t shown = stored.eventCount > m_droppedEvents ? stored.eventCount - m_droppedEvents : 0;
    moment.update.delta.events.assign(m_events.begin(),
                                      m_events.begin() + std::ptrdiff_t(std::min(shown, m_events.size())));
    return moment;
}

}  // namespace gossip::ui
