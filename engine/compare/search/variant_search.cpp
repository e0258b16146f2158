// SPDX-License-Identifier: GPL-3.0-or-later
// The search of a variant goes through these stages. It keeps no state, and finds its stage from the runs so far.
//
//   1. Tune the point at the starting rate: move to the best neighboring setting until none is better.
//   2. Tune the other points likewise, beginning with the values of a tuned one. Each tuned point gets its result runs.
//      The lower rates take turns, and end with the first that is too low, because runs that miss the target cost most.
//   3. Give the points that come close to the best one more tuning seeds.
//   4. Choose the point with the least traffic among those that are about as good as the best.
//   5. If the best or the chosen point lies at an end of the rates tried, add the next rate and go back to 2.
#include "engine/compare/search/variant_search.h"

#include "engine/compare/plan/planning.h"
#include "engine/compare/search/search_space.h"
#include "engine/compare/search/setting_score.h"

#include <algorithm>
#include <span>
#include <utility>

namespace gossip::compare {

namespace {

constexpr std::size_t kSeedsPerSetting = 3;
/// Three seeds find a learning rate, whose neighbors differ much, but cannot tell times apart that differ by a tenth.
constexpr std::size_t kSeedsPerContender = 8;
constexpr double kContenderMargin = 0.5;
constexpr double kAsGoodMargin = 0.1;
constexpr std::size_t kMaxSettingsPerPoint = 30;
/// A tuning run is hopeless once it has taken this many times as long as the slowest run of its point's best setting,
/// or of the variant's best setting. The second factor is larger, because a slow point is still worth showing.
constexpr double kCutoffWithinPoint = 1.25;
constexpr double kCutoffAcrossPoints = 3.0;
/// Keeps a cutoff off the round times of the evaluations, where it would race with a run's own end at the target.
constexpr double kCutoffMarginS = 1e-4;
constexpr double kMaxBlockedShare = 0.5;

/// A setting with its tuning runs.
struct TriedSetting {
    TunedValues values;
    std::vector<const TrialResult*> rows = {};
    SettingScore score = {};  ///< Of the first kSeedsPerSetting runs, which all settings have.
};

/// What is known about one rung of the ladder.
struct SearchedPoint {
    std::vector<TriedSetting> tried;
    bool hasResultRuns = false;

    /// Returns the earliest of the best settings. There must be one.
    [[nodiscard]] const TriedSetting& best() const
    {
        return *std::ranges::min_element(tried, &SettingScore::beats, &TriedSetting::score);
    }
    /// Returns true if any run of the best setting has reached the target.
    [[nodiscard]] bool reachesTarget() const { return !tried.empty() && best().score.standing.timeToTargetS; }
};

using Rungs = std::vector<std::size_t>;

class VariantSearch {
public:
    VariantSearch(const ComparisonPlan& plan, std::size_t variant, const std::vector<TrialResult>& rows)
        : m_plan(plan),
          m_variant(variant),
          m_space(searchSpaceOf(plan, variant)),
          m_points(m_space.ladder.size()),
          m_firstRung(m_space.firstRung),
          m_lastRung(m_space.lastRung)
    {
        for (const TrialResult& row : rows) {
            if (plan.runs[row.run].variant == variant) {
                enter(plan.runs[row.run], row);
            }
        }
        for (SearchedPoint& point : m_points) {
            for (TriedSetting& setting : point.tried) {
                setting.score = scoreOfRuns(std::span(setting.rows).first(kSeedsPerSetting), plan.firstScenario);
            }
        }
    }

    SearchStep next() &&
    {
        if (tuneAllPoints()) {
            chooseAmongPoints();
        }
        return std::move(m_step);
    }

private:
    void enter(const Trial& run, const TrialResult& row)
    {
        const auto place = std::ranges::find(m_space.ladder, run.tuned.exchangeRate);
        const auto rung = std::size_t(place - m_space.ladder.begin());
        m_firstRung = std::min(m_firstRung, rung);
        m_lastRung = std::max(m_lastRung, rung);
        SearchedPoint& point = m_points[rung];
        if (!run.isTuning) {
            point.hasResultRuns = true;
            return;
        }
        auto setting = std::ranges::find(point.tried, run.tuned, &TriedSetting::values);
        if (setting == point.tried.end()) {
            setting = point.tried.insert(setting, {.values = run.tuned});
        }
        setting->rows.push_back(&row);
    }

    // --- Stages 1 and 2 ---

    /// Returns true if all points are tuned.
    bool tuneAllPoints()
    {
        const bool isStartTuned = tunePoint(m_space.startRung);
        bool areAllTuned = isStartTuned;
        for (std::size_t rung = m_firstRung; rung <= m_lastRung; ++rung) {
            if (rung == m_space.startRung) {
                continue;
            }
            const bool isNewLowerRate = rung > m_space.startRung && m_points[rung].tried.empty();
            const bool hasItsTurn = isNewLowerRate ? areAllTuned : isStartTuned;
            if (!hasItsTurn) {
                expectRunsOf(rung);
            } else if (isNewLowerRate && isRateTooLow(rung - 1)) {
                m_lastRung = rung - 1;
            } else {
                areAllTuned &= tunePoint(rung);
            }
        }
        if (!areAllTuned) {
            expectContenders();
        }
        return areAllTuned;
    }

    /// Plans the next runs of a point. Returns true if it is tuned.
    bool tunePoint(std::size_t rung)
    {
        const std::vector<TunedValues> untried = settingsToTry(rung);
        for (const TunedValues& values : untried) {
            addTuningRuns(values, 0, kSeedsPerSetting, cutoffAt(rung));
        }
        if (!untried.empty()) {
            expectRunsOf(rung, untried.size());
            return false;
        }
        if (isWorthShowing(rung)) {
            addResultRuns(rung);
        }
        return true;
    }

    [[nodiscard]] std::vector<TunedValues> settingsToTry(std::size_t rung) const
    {
        const SearchedPoint& point = m_points[rung];
        if (point.tried.empty()) {
            return {firstSettingAt(rung)};
        }
        // The start is tuned even on a full link, because the other points begin with its values.
        const bool isDropped = rung != m_space.startRung && fillsLinks(rung);
        if (isDropped || point.tried.size() >= kMaxSettingsPerPoint) {
            return {};
        }
        std::vector<TunedValues> neighbors = neighborsOf(point.best().values, point.best().score.hasNotLearned);
        std::erase_if(neighbors, [&](const TunedValues& values) {
            const bool isTried = std::ranges::count(point.tried, values, &TriedSetting::values) > 0;
            return isTried || !trialScenario(m_plan, trialWith(values));
        });
        // If the first neighbor is better, the one on the other side is not needed, and would be the slowest run.
        if (point.tried.size() == 1 && neighbors.size() > 1 && !point.best().score.hasNotLearned) {
            neighbors.resize(1);
        }
        return neighbors;
    }

    /// Returns the best values of the nearest point in the direction of the start, at the rate of \p rung.
    [[nodiscard]] TunedValues firstSettingAt(std::size_t rung) const
    {
        std::size_t known = rung;
        while (known != m_space.startRung && m_points[known].tried.empty()) {
            known = known < m_space.startRung ? known + 1 : known - 1;
        }
        TunedValues values = m_points[known].tried.empty() ? m_space.start : m_points[known].best().values;
        values.exchangeRate = m_space.ladder[rung];
        return values;
    }

    [[nodiscard]] bool fillsLinks(std::size_t rung) const
    {
        return m_space.isFrequency && m_points[rung].best().score.blockedShare > kMaxBlockedShare;
    }

    /// Returns true if the tuned point \p rung never reaches the target, and one with a higher rate is clearly better.
    [[nodiscard]] bool isRateTooLow(std::size_t rung) const
    {
        const SettingScore& own = m_points[rung].best().score;
        if (m_plan.firstScenario.stop.targetAccuracy == 0.0 || m_points[rung].reachesTarget()) {
            return false;
        }
        return std::ranges::any_of(std::span(m_points).first(rung), [&own](const SearchedPoint& higher) {
            if (higher.tried.empty()) {
                return false;
            }
            const SettingScore& other = higher.best().score;
            return other.beats(own) && !own.isWithin(kContenderMargin, other);
        });
    }

    /// Returns false for a point whose rate is not what happens, because its links are full or its runs end before the
    /// first exchange, and for one that does not reach the target in time, although another does.
    [[nodiscard]] bool isWorthShowing(std::size_t rung) const
    {
        const TriedSetting& best = m_points[rung].best();
        const bool isHopeless =
            !m_points[rung].reachesTarget() && std::ranges::any_of(m_points, &SearchedPoint::reachesTarget);
        return !fillsLinks(rung) && best.score.bytes > 0.0 && !isHopeless;
    }

    // --- Stages 3 to 5 ---

    void chooseAmongPoints()
    {
        const Rungs contenders = contendingRungs();
        if (contenders.size() > 1 && addContenderRuns(contenders)) {
            return;
        }
        const auto scoreOf = [this](std::size_t rung) {
            return scoreOfRuns(m_points[rung].best().rows, m_plan.firstScenario);
        };
        const std::size_t best = std::ranges::min(contenders, &SettingScore::beats, scoreOf);
        Rungs asGood = contenders;
        std::erase_if(asGood, [&](std::size_t rung) { return !scoreOf(rung).isWithin(kAsGoodMargin, scoreOf(best)); });
        const std::size_t chosen = std::ranges::min(asGood, {}, [&](std::size_t rung) { return scoreOf(rung).bytes; });
        if (chosen == m_lastRung && m_lastRung + 1 < m_points.size()) {
            tunePoint(m_lastRung + 1);
        } else if (best == m_firstRung && m_firstRung > 0) {
            tunePoint(m_firstRung - 1);
        } else {
            m_step.recommended = m_points[chosen].best().values;
            addResultRuns(chosen);
        }
    }

    /// Returns the points that may turn out to be about as good as the best. There is always one.
    [[nodiscard]] Rungs contendingRungs() const
    {
        Rungs shown;
        std::size_t fallback = m_space.startRung;
        for (std::size_t rung = m_firstRung; rung <= m_lastRung; ++rung) {
            if (isWorthShowing(rung)) {
                shown.push_back(rung);
            } else if (fillsLinks(rung)) {
                fallback = rung;  // The lowest rate that fills the links is closest to what they carry.
            }
        }
        if (shown.empty()) {
            return {fallback};
        }
        const auto scoreOf = [this](std::size_t rung) { return m_points[rung].best().score; };
        const SettingScore best = scoreOf(std::ranges::min(shown, &SettingScore::beats, scoreOf));
        std::erase_if(shown, [&](std::size_t rung) { return !scoreOf(rung).isWithin(kContenderMargin, best); });
        return shown;
    }

    /// Returns true if any of \p contenders still lacked its further seeds.
    bool addContenderRuns(const Rungs& contenders)
    {
        const std::size_t before = m_step.runs.size();
        for (const std::size_t rung : contenders) {
            const TriedSetting& best = m_points[rung].best();
            addTuningRuns(best.values, best.rows.size(), kSeedsPerContender, cutoffAt(std::nullopt));
        }
        return m_step.runs.size() > before;
    }

    // --- Runs ---

    /// Returns Trial::cutoffS for a run that competes within the point \p rung, or else only with the other points.
    [[nodiscard]] std::optional<double> cutoffAt(std::optional<std::size_t> rung) const
    {
        const StopSpec& stop = m_plan.firstScenario.stop;
        if (stop.targetAccuracy == 0.0) {  // Only the end of such a run tells how good it is.
            return std::nullopt;
        }
        std::optional<double> cutoffS;
        for (std::size_t each = 0; each < m_points.size(); ++each) {
            if (m_points[each].tried.empty() || !m_points[each].best().score.alwaysReachesTarget()) {
                continue;
            }
            const double factor = each == rung ? kCutoffWithinPoint : kCutoffAcrossPoints;
            const double seconds = factor * m_points[each].best().score.longestRunS + kCutoffMarginS;
            if (stop.seconds == 0.0 || seconds < stop.seconds) {
                cutoffS = std::min(seconds, cutoffS.value_or(seconds));
            }
        }
        return cutoffS;
    }

    [[nodiscard]] Trial trialWith(const TunedValues& values) const
    {
        Trial run = untunedTrial(m_plan, m_variant);
        run.tuned = values;
        return run;
    }

    /// Adds the runs with the tuning seeds from the index \p firstSeed up to, but without, \p seedCount.
    void addTuningRuns(const TunedValues& values, std::size_t firstSeed, std::size_t seedCount,
                       std::optional<double> cutoffS)
    {
        const std::vector<std::uint64_t> seeds = tuningSeeds(m_plan, seedCount);
        for (const std::uint64_t seed : std::span(seeds).subspan(firstSeed)) {
            Trial& run = m_step.runs.emplace_back(trialWith(values));
            run.seed = seed;
            run.isTuning = true;
            run.cutoffS = cutoffS;
        }
    }

    void addResultRuns(std::size_t rung)
    {
        if (std::exchange(m_points[rung].hasResultRuns, true)) {
            return;
        }
        for (const std::uint64_t seed : m_plan.seeds) {
            m_step.runs.emplace_back(trialWith(m_points[rung].best().values)).seed = seed;
        }
    }

    // --- The estimate of the later runs ---

    /// \param planned  The number of the point's settings in this round.
    void expectRunsOf(std::size_t rung, std::size_t planned = 0)
    {
        // A point usually takes its first setting and the neighbors of that. The start is further from its best.
        const std::size_t steps = rung == m_space.startRung ? 3 : 1;
        const std::size_t usual = steps + neighborsOf(m_space.start, false).size();
        const std::size_t known = m_points[rung].tried.size() + planned;
        m_step.laterRuns += kSeedsPerSetting * (usual - std::min(usual, known)) + m_plan.seeds.size();
    }

    void expectContenders()
    {
        constexpr std::size_t kUsualContenders = 3;
        const auto isContender = [](const SearchedPoint& point) {
            return !point.tried.empty() && point.best().rows.size() == kSeedsPerContender;
        };
        if (m_points.size() > 1 && std::ranges::none_of(m_points, isContender)) {
            m_step.laterRuns += kUsualContenders * (kSeedsPerContender - kSeedsPerSetting);
        }
    }

    const ComparisonPlan& m_plan;
    const std::size_t m_variant;
    const SearchSpace m_space;
    std::vector<SearchedPoint> m_points;  // One per rung.
    std::size_t m_firstRung;              // The range of the rungs that take part so far.
    std::size_t m_lastRung;
    SearchStep m_step;
};

}  // namespace

SearchStep nextSearchStep(const ComparisonPlan& plan, std::size_t variant, const std::vector<TrialResult>& rows)
{
    return VariantSearch(plan, variant, rows).next();
}

}  // namespace gossip::compare
