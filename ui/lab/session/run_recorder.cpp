// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_recorder.h"

#include "engine/compare/race.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "ui/common/engine_text.h"
#include "ui/lab/session/lab_lesson.h"
#include "ui/lab/session/run_history.h"

#include <algorithm>

namespace gossip::ui {

RunRecorder::RunRecorder(RunHistory& history, const LabLesson& lesson, const RuleSession& rules)
    : m_history(history),
      m_lesson(lesson),
      m_rules(rules)
{}

void RunRecorder::begin(const RunSource& source)
{
    m_recorded.clear();
    m_isDetached = false;
    for (const SourceRun& started : source.runs()) {
        const std::shared_ptr<LabRun> run = makeRun(source, started);
        if (m_lesson.isActive()) {
            const std::optional<int> rivalStep = m_lesson.rivalStepNumber();
            const bool isRival = rivalStep && !m_recorded.empty();
            m_lesson.label(*run, isRival ? *rivalStep : m_lesson.stepNumber());
            m_history.replaceStep(run);
        } else if (!m_recorded.empty() || m_origin.racesLastRun) {
            m_history.appendRival(run);
        } else {
            m_history.append(run);
        }
        m_recorded.push_back(run);
    }
    if (m_recorded.size() == 2) {
        pairAsOpponents(m_recorded[0], m_recorded[1]);
    } else if (const std::shared_ptr<LabRun> first = m_lastEnded.lock(); first && m_origin.racesLastRun) {
        pairAsOpponents(first, m_recorded.front());
    }
    m_history.select(m_recorded.front());
}

std::shared_ptr<LabRun> RunRecorder::makeRun(const RunSource& source, const SourceRun& started) const
{
    auto run = std::make_shared<LabRun>();
    run->document = source.document();
    run->dataset = source.dataset();
    run->scenario = started.scenario;
    run->color = report::colorRoleOf(started.scenario.protocol.id);
    run->folder = started.folder;
    for (const SourceRun& other : source.runs()) {
        if (&other != &started) {
            run->opponentFolder = other.folder;
        }
    }
    run->engine = started.engine;
    run->ownsFolder = started.isNew && !m_history.isTemporary();
    run->leader = m_origin.leader;
    run->isReplay = m_origin.isReplay;
    if (started.scenario.protocol.id == kRuleId) {
        run->rule = m_rules.versionOf(started.scenario.protocol.script);
    }
    return run;
}

void RunRecorder::pairAsOpponents(const std::shared_ptr<LabRun>& first, const std::shared_ptr<LabRun>& second) const
{
    first->raceNotes = raceNotes({first->scenario, second->scenario});
    second->raceNotes = first->raceNotes;
    first->opponent = second;
    second->opponent = first;
}

bool RunRecorder::isRecording(const LabRunPtr& run) const
{
    const auto isThatRun = [&run](const std::shared_ptr<LabRun>& recorded) { return recorded == run; };
    return isRecording() && std::ranges::any_of(m_recorded, isThatRun);
}

void RunRecorder::watch(int worker)
{
    for (const std::shared_ptr<LabRun>& run : m_recorded) {
        run->watch(worker);
    }
}

void RunRecorder::addLatestUpdates(const RunSource& source)
{
    for (std::size_t i = 0; i < m_recorded.size(); ++i) {
        const RunUpdate& update = source.runs()[i].latest;
        m_recorded[i]->add(update);
        if (!update.delta.events.empty()) {
            m_history.review(m_recorded[i]);
        }
    }
}

LabRunPtr RunRecorder::end(const RunSource& source, bool isFollowingLeader)
{
    const std::vector<std::shared_ptr<LabRun>> ended = std::exchange(m_recorded, {});
    for (std::size_t i = 0; i < ended.size(); ++i) {
        LabRun& run = *ended[i];
        run.summary = source.runs()[i].summary;
        if (isFollowingLeader && run.latest().measured) {
            // A member's own summary covers only its workers, whereas the leader's view covers all.
            run.summary->final = *run.latest().measured;
        }
        m_history.review(ended[i]);
    }
    m_lastEnded = ended.front();
    return ended.front();
}

void RunRecorder::endLater(const RunSource& source)
{
    std::vector<std::shared_ptr<LabRun>> ending = std::exchange(m_recorded, {});
    for (std::size_t i = 0; i < ending.size(); ++i) {
        const std::weak_ptr<LabRun> run = ending[i];  // The Lab may forget the run before it has ended.
        m_lateEnds.start([this, run, engine = source.runs()[i].engine] {
            return [this, run, summary = engine->wait()] { onLateEnd(run.lock(), summary); };
        });
    }
}

/// \param run  Null if the Lab has forgotten it.
void RunRecorder::onLateEnd(const std::shared_ptr<LabRun>& run, const Summary& summary)
{
    if (run) {
        RunUpdate last;
        run->engine->drain(last);
        run->add(last);
        run->summary = summary;
        m_history.review(run);
        Q_EMIT lateRunEnded();
    }
    if (summary.outcome == RunState::failed && summary.failure != FailureKind::rule) {
        Q_EMIT lateRunFailed(engineText(summary.reason));
    }
}

}  // namespace gossip::ui
