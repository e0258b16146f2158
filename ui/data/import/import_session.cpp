// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_session.h"

#include "datasets/images/image_source.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/session/dataset_loader.h"

#include <gossip/scenario/parser.h>

#include <QFileInfo>
#include <QUndoCommand>

#include <algorithm>
#include <stop_token>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kImportDebounceMs = 250;           // Delay after an edit, in case more follow.
constexpr double kImportProgressStep = 0.002;    // The smallest progress increment that is reported.
constexpr double kMinElapsedForEstimateS = 1.5;  // Earlier estimates would fluctuate too much.
constexpr double kMinProgressForEstimate = 0.02;

/// Returns true for a key whose proposed value depends on the model.
bool isRecipeKey(const std::string& path)
{
    return path.starts_with("model.") || path.starts_with("training.") || path.starts_with("stop.");
}

/// Returns the settings that define the classes and the split. Other edits are too small to compare the models again.
gossip::DatasetSpec problemOf(gossip::DatasetSpec dataset)
{
    dataset.import.height = dataset.import.width = 0;
    dataset.import.color = {};
    dataset.import.fit = {};
    dataset.import.exclude.clear();
    return dataset;
}

}  // namespace

/// An undoable change of the import settings. QUndoStack applies it when it is pushed.
class ImportSession::EditCommand : public QUndoCommand {
public:
    EditCommand(ImportSession* session, Settings after, const QString& description, std::string field)
        : QUndoCommand(description),
          m_session(session),
          m_before(session->m_settings),
          m_after(std::move(after)),
          m_field(std::move(field))
    {}
    void undo() override { m_session->applySettings(m_before); }
    void redo() override { m_session->applySettings(m_after); }
    [[nodiscard]] int id() const override { return m_field.empty() ? -1 : 0; }
    bool mergeWith(const QUndoCommand* newer) override
    {
        const auto* next = static_cast<const EditCommand*>(newer);
        if (next->m_field != m_field) {
            return false;
        }
        m_after = next->m_after;
        setText(next->text());
        return true;
    }

private:
    ImportSession* m_session;
    Settings m_before;
    Settings m_after;
    std::string m_field;
};

ImportSession::ImportSession(Inspect inspect, QObject* parent, std::string backbone)
    : QObject(parent),
      m_inspect(std::move(inspect)),
      m_backbone(std::move(backbone))
{
    m_debounce.setSingleShot(true);
    m_debounce.setInterval(kImportDebounceMs);
    setObjectName(QStringLiteral("importSession"));
    connect(&m_debounce, &QTimer::timeout, this, &ImportSession::startInspection);
}

void ImportSession::open(const gossip::Scenario& asked, gossip::datasets::ValidationPolicy holding)
{
    m_history.clear();
    m_found.reset();
    m_surveyedLevels.clear();
    m_settings = {asked, {}, holding, ++m_lastRevision};
    stopComparison();
    m_decidedFor.reset();
    m_decidesModel = holding == gossip::datasets::ValidationPolicy::proposed && !m_backbone.empty();
    startInspection();
    Q_EMIT opened();
    Q_EMIT changed();
}

void ImportSession::openPath(const QString& path, const QStringList& folders)
{
    gossip::Scenario asked;
    for (const QString& folder : folders) {
        asked.dataset.import.classes.push_back({folder.toStdString(), {folder.toStdString()}});
    }
    asked.dataset.path = QFileInfo(path).absoluteFilePath().toStdString();
    const auto checked = gossip::checkScenario(asked);
    open(checked ? *checked : asked, gossip::datasets::ValidationPolicy::proposed);
}

gossip::Scenario ImportSession::scenario() const
{
    gossip::Scenario result = m_found->report.proposal;
    for (const auto& [path, json] : m_settings.overrides) {
        // An override that the latest import no longer allows is skipped.
        if (auto edited = withField(result, path, json)) {
            result = std::move(*edited);
        }
    }
    return result;
}

bool ImportSession::isInspecting() const
{
    return !isEmpty() && m_settings.revision != m_foundRevision && m_settings.revision != m_failedRevision;
}

QString ImportSession::failure() const
{
    return !isEmpty() && m_settings.revision == m_failedRevision ? m_failure : QString();
}

std::optional<double> ImportSession::secondsLeft(double share) const
{
    const double sinceS = double(m_inspectionTimer.elapsed()) / 1000.0;
    if (sinceS < kMinElapsedForEstimateS || share < kMinProgressForEstimate) {
        return std::nullopt;
    }
    return sinceS * (1.0 - share) / share;
}

ImportSession::Settings ImportSession::withDataset(const gossip::DatasetSpec& dataset)
{
    Settings next = m_settings;
    if (dataset.split.validationShare != m_settings.requested.dataset.split.validationShare) {
        next.holding = gossip::datasets::ValidationPolicy::fromScenario;
    }
    next.requested.dataset = dataset;
    next.revision = ++m_lastRevision;
    return next;
}

void ImportSession::setDatasetSpec(const gossip::DatasetSpec& dataset, const QString& description,
                                   const std::string& field)
{
    m_history.push(new EditCommand(this, withDataset(dataset), description, field));
}

void ImportSession::setOverrides(const Overrides& choices, const QString& description, const std::string& field)
{
    Settings next = m_settings;
    next.overrides = choices;
    if (std::ranges::any_of(choices, [](const auto& choice) { return isRecipeKey(choice.first); })) {
        leaveModelToUser();
    }
    m_history.push(new EditCommand(this, std::move(next), description, field));
}

void ImportSession::setBackbone(const std::string& backbone)
{
    leaveModelToUser();
    switchRecipe(backbone);
}

void ImportSession::switchRecipe(const std::string& backbone)
{
    if (backbone == m_settings.requested.model.backbone) {
        return Q_EMIT changed();
    }
    Settings next = m_settings;
    next.requested = gossip::datasets::requestModel(m_settings.requested, m_found->report, backbone);
    std::erase_if(next.overrides, [](const auto& choice) { return isRecipeKey(choice.first); });
    next.revision = ++m_lastRevision;
    m_history.push(new EditCommand(this, std::move(next), tr("Pretrained backbone"), {}));
}

void ImportSession::skipComparison()
{
    if (m_isComparing) {
        leaveModelToUser();
        Q_EMIT changed();
    }
}

void ImportSession::proposeModelAgain()
{
    m_decidesModel = true;
    m_decidedFor.reset();
    if (isReady()) {  // Otherwise the end of the inspection does it.
        updateDecision();
    }
    Q_EMIT changed();
}

void ImportSession::stopComparison()
{
    m_comparison.requestStop();
    m_isComparing = false;
}

void ImportSession::leaveModelToUser()
{
    stopComparison();
    m_decidesModel = false;
}

/// Discards a decision that was about other classes or another split, and starts the next one.
void ImportSession::updateDecision()
{
    const gossip::DatasetSpec problem = problemOf(m_found->report.proposal.dataset);
    if (m_decidedFor && loadsSameData(*m_decidedFor, problem)) {
        return;
    }
    stopComparison();
    m_decidedFor = problem;
    m_decision = {};
    if (!m_decidesModel) {
        return;
    }
    if (!gossip::datasets::canTryBackbone(m_found->report, m_backbone)) {
        m_decision = *gossip::datasets::decideModel(*m_found, m_backbone);
        return;
    }
    const auto compare = [this, found = m_found,
                          backbone = m_backbone](const std::stop_token& stop) -> BackgroundJob::Completion {
        int reported = 0;
        const auto decision = gossip::datasets::decideModel(*found, backbone, [&](double share) {
            if (const int percent = int(100.0 * share); percent > reported) {
                reported = percent;
                m_comparison.post([this, percent] { Q_EMIT comparisonProgressed(percent); });
            }
            return !stop.stop_requested();
        });
        return [this, stop, decision] {
            if (!stop.stop_requested()) {  // Nothing else makes the decision fail.
                m_isComparing = false;
                m_decision = *decision;
                switchRecipe(m_decision.backbone);
            }
        };
    };
    Q_EMIT comparisonProgressed(0);
    m_isComparing = m_comparison.startCancelable(compare).isEmpty();
}

void ImportSession::reinspect()
{
    setDatasetSpec(m_settings.requested.dataset, tr("Rescan"));
}

void ImportSession::cancel()
{
    while (m_found && !isReady() && m_history.canUndo()) {
        m_history.undo();
    }
    if (!isReady()) {  // There is no earlier state to revert to.
        m_history.clear();
        m_found.reset();
        m_surveyedLevels.clear();
        m_settings = {};
        stopComparison();
    }
    m_job.requestStop();
    Q_EMIT changed();
}

void ImportSession::applySettings(const Settings& settings)
{
    m_settings = settings;
    if (isInspecting()) {
        m_debounce.start();
    } else if (isReady()) {
        applyProposedValidationShare();  // These settings were saved before the inspection proposed a fraction.
    }
    Q_EMIT changed();
}

void ImportSession::applyProposedValidationShare()
{
    if (m_settings.holding == gossip::datasets::ValidationPolicy::proposed) {
        m_settings.requested.dataset.split.validationShare = m_found->report.proposal.dataset.split.validationShare;
    }
}

void ImportSession::startInspection()
{
    if (m_job.isBusy()) {
        if (m_runningRevision != m_settings.revision) {
            m_job.requestStop();  // finish() then starts the next inspection.
        }
        return;
    }
    if (!isInspecting()) {
        return;
    }
    m_runningRevision = m_settings.revision;
    m_inspectionTimer.start();
    const auto inspect = [this, settings = m_settings,
                          needsLevels = !m_found](const std::stop_token& stop) -> BackgroundJob::Completion {
        double reported = 0.0;
        const auto reportProgress = [this, stop, &reported](double share) {
            if (share >= reported + kImportProgressStep) {
                reported = share;
                m_job.post([this, share] { Q_EMIT progressed(share); });
            }
            return !stop.stop_requested();
        };
        auto outcome = m_inspect(settings.requested, reportProgress, settings.holding);
        std::vector<gossip::datasets::FolderLevelReport> levels;
        if (!outcome && needsLevels && !stop.stop_requested()) {  // Other roles may make the data usable.
            levels = gossip::datasets::surveyFolderLevels(settings.requested.dataset, reportProgress);
        }
        return [this, stop, revision = settings.revision, outcome = std::move(outcome), levels]() mutable {
            if (revision == m_settings.revision && !stop.stop_requested()) {
                m_surveyedLevels = std::move(levels);
            }
            finish(revision, stop.stop_requested(), std::move(outcome));
        };
    };
    if (const QString threadError = m_job.startCancelable(inspect); !threadError.isEmpty()) {
        m_failure = threadError;
        m_failedRevision = m_settings.revision;
        Q_EMIT changed();
    }
}

void ImportSession::finish(std::uint64_t revision, bool wasStopped,
                           gossip::Result<gossip::datasets::ImportResult> outcome)
{
    if (wasStopped || revision != m_settings.revision) {
        return this->startInspection();  // The result is outdated. Inspect the current settings, if there are any.
    }
    if (outcome) {
        m_found = std::make_shared<const gossip::datasets::ImportResult>(std::move(*outcome));
        m_foundRevision = revision;
        applyProposedValidationShare();
        updateDecision();
    } else {
        m_failure = engineText(outcome.error());
        m_failedRevision = revision;
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui
