// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_session.h"

#include "datasets/proposal/model_decision.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/scenario/parser.h"
#include "engine/study/predicted_samples.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"

#include <QDir>
#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <atomic>
#include <cassert>
#include <optional>
#include <utility>

namespace gossip::ui {

namespace {

/// All that an inspection needs. It is a copy, because the user may change the settings while the inspection runs.
struct InspectionRequest {
    std::shared_ptr<Importer> importer;
    Scenario scenario;
    std::string pendingBackbone;
    std::optional<EarlierStudy> correctedStudy;  ///< The study whose corrections are applied, if any.
};

struct InspectionOutcome {
    Result<datasets::ImportResult> result;
    std::optional<Scenario> withBackbone;  ///< The new request, if the inspection has switched to the pending backbone.
};

Result<datasets::ImportResult> readWithCorrections(const InspectionRequest& request, Scenario scenario,
                                                   const datasets::LoadProgress& progress)
{
    if (const std::optional<EarlierStudy>& corrected = request.correctedStudy) {
        scenario = withCorrectionsOf(scenario, corrected->study, corrected->folder.toStdString());
    }
    return request.importer->inspect(scenario, progress, datasets::ValidationPolicy::proposed);
}

/// Reads the data, and blocks meanwhile. The image size for a backbone depends on the report, so images are inspected
/// twice. They are decoded only once if the likely size is the right one.
InspectionOutcome runInspection(const InspectionRequest& request, const datasets::LoadProgress& progress)
{
    const bool mayReadTwice = isBackboneInstalled(request.pendingBackbone);
    const double endOfFirstPass = mayReadTwice ? 0.9 : 1.0;
    const Scenario likely =
        mayReadTwice ? withLikelyImageSize(request.scenario, request.pendingBackbone, progress) : request.scenario;
    Result<datasets::ImportResult> first =
        readWithCorrections(request, likely, datasets::progressSubrange(progress, 0.0, endOfFirstPass));
    if (!first || decideModel(first->report, request.pendingBackbone).backbone.empty()) {
        return {std::move(first), std::nullopt};
    }
    const Scenario withBackbone = requestModel(request.scenario, first->report, request.pendingBackbone);
    *first = {};  // Two copies may not fit into memory.
    return {readWithCorrections(request, withBackbone, datasets::progressSubrange(progress, endOfFirstPass, 1.0)),
            withBackbone};
}

bool haveSameCorrections(const std::optional<EarlierStudy>& a, const std::optional<EarlierStudy>& b)
{
    if (!a || !b) {
        return !a && !b;
    }
    return a->folder == b->folder && a->changed == b->changed;
}

}  // namespace

ImportSession::ImportSession(std::string backbone, QObject* parent) : QObject(parent), m_backbone(std::move(backbone))
{}

void ImportSession::openPath(const QString& path, const QStringList& folders)
{
    assert(QThread::currentThread() == thread());
    ImportSettings settings;
    settings.pendingBackbone = m_backbone;
    DatasetSpec& dataset = settings.requested.dataset;
    dataset.path = QDir::cleanPath(QFileInfo(path).absoluteFilePath()).toStdString();
    // Once `classes` lists any class, the import leaves out all others. Mapping each folder to itself thus selects it.
    for (const QString& folder : folders) {
        const std::string name = folder.toStdString();
        dataset.import->classes.push_back({name, {name}});
    }
    if (const Result<Scenario> resolved = checkScenario(settings.requested)) {
        settings.requested = *resolved;
    }
    m_proposed = std::move(settings);
    const std::optional<ImportSettings> earlier = rememberedImportSettings(m_proposed);
    m_hasEarlierSettings = earlier.has_value();
    reset(earlier.value_or(m_proposed));
}

void ImportSession::rescan()
{
    reset(m_settings);
}

void ImportSession::cancel()
{
    if (canUndo()) {
        undo();
    } else {
        reset({});
    }
}

void ImportSession::undo()
{
    if (canUndo()) {
        m_settings = std::move(m_history.back());
        m_history.pop_back();
        noteEdit();
        requestInspection();
    }
}

void ImportSession::useProposedSettings()
{
    m_hasEarlierSettings = false;
    change(m_proposed);
}

bool ImportSession::appliesCorrections() const
{
    return m_correctedStudy && m_correctedStudy->folder != m_settings.declinedCorrections;
}

void ImportSession::setAppliesCorrections(bool applies)
{
    assert(m_correctedStudy.has_value());
    ImportSettings next = m_settings;
    next.declinedCorrections = applies ? QString() : m_correctedStudy->folder;
    change(std::move(next));
}

void ImportSession::refreshCorrections()
{
    std::optional<EarlierStudy> latest = findLatestCorrections(path());
    if (haveSameCorrections(latest, m_correctedStudy)) {
        return;
    }
    m_correctedStudy = std::move(latest);
    m_importer = std::make_shared<Importer>();  // The old one has kept the list that it read.
    requestInspection();
}

bool ImportSession::canStart() const
{
    return isReady() && std::ranges::all_of(m_found->report.questions, &datasets::Question::isSafe);
}

bool ImportSession::offersBackbone() const
{
    return m_found && requested().model.backbone.empty() && decideModel(m_found->report, m_backbone).offersBackbone;
}

Scenario ImportSession::scenario() const
{
    assert(m_found != nullptr);
    ScenarioDocument result(m_found->report.proposal);
    for (const auto& [key, json] : m_settings.choices) {
        // A choice that the latest import no longer allows is skipped.
        if (Result<ScenarioDocument> edited = withField(result, key, json)) {
            result = std::move(*edited);
        }
    }
    return result.scenario();
}

void ImportSession::setImport(const ImportSpec& import)
{
    ImportSettings next = m_settings;
    *next.requested.dataset.import = import;
    change(std::move(next));
}

void ImportSession::setCrop(const ImageArea& crop)
{
    assert(m_found != nullptr);
    ImportSettings next = m_settings;
    if (!requested().model.backbone.empty()) {
        // The request goes back to having no backbone, so that the inspection switches to it again and proposes the
        // image size for the new area.
        next.pendingBackbone = requested().model.backbone;
        next.requested = requestModel(requested(), m_found->report, {});
    }
    next.requested.dataset.import->crop = crop;
    change(std::move(next));
}

Result<void> ImportSession::assign(const std::vector<std::string>& assignments)
{
    Scenario plain = requested();
    plain.model.backbone.clear();  // Only the proposal has the head that a backbone needs to be valid.
    GOSSIP_TRY_ASSIGN(const Scenario assigned, parseScenario(toJson(plain), assignments));
    // A new area needs a new image size. No answer changes anything else along with it.
    if (const ImageArea& crop = assigned.dataset.import->crop; crop != requested().dataset.import->crop) {
        setCrop(crop);
        return {};
    }
    ImportSettings next = m_settings;
    next.requested.dataset = assigned.dataset;
    change(std::move(next));
    return {};
}

void ImportSession::setFalseAlarmRate(double rate)
{
    m_history.push_back(m_settings);
    m_settings.falseAlarmRate = rate;
    noteEdit();
    Q_EMIT changed();
}

void ImportSession::setBackbone(const std::string& backbone)
{
    assert(m_found != nullptr);
    ImportSettings next = m_settings;
    next.requested = requestModel(requested(), m_found->report, backbone);
    // The model that the user chose for the earlier recipe gives way to the one that is proposed for the new recipe.
    next.choices.erase("model.id");
    next.pendingBackbone.clear();
    change(std::move(next));
}

Result<void> ImportSession::choose(const std::string& key, const std::string& json)
{
    GOSSIP_TRY(withField(ScenarioDocument(scenario()), key, json));
    m_history.push_back(m_settings);
    m_settings.choices[key] = json;
    noteEdit();
    Q_EMIT changed();
    return {};
}

void ImportSession::reset(ImportSettings settings)
{
    m_settings = std::move(settings);
    m_history.clear();
    m_correctedStudy = findLatestCorrections(path());
    m_importer = std::make_shared<Importer>();
    m_found.reset();
    m_layout = {};
    m_failure.clear();
    m_examples.setImport(nullptr);
    m_isInspecting = false;
    Q_EMIT edited();
    Q_EMIT inspected();
    requestInspection();
}

void ImportSession::change(ImportSettings next)
{
    m_history.push_back(std::move(m_settings));
    m_settings = std::move(next);
    noteEdit();
    requestInspection();
}

void ImportSession::noteEdit()
{
    rememberImportSettings(m_proposed, m_settings);
    Q_EMIT edited();
}

void ImportSession::requestInspection()
{
    m_isInspecting = !isEmpty();
    if (m_job.isBusy()) {
        m_job.requestStop();  // Its completion starts the next inspection, so that the window never waits for it.
    } else {
        startInspection();
    }
    Q_EMIT progressed(0);
    Q_EMIT changed();
}

void ImportSession::startInspection()
{
    if (isEmpty()) {
        return;
    }
    const InspectionRequest request{.importer = m_importer,
                                    .scenario = requested(),
                                    .pendingBackbone = m_settings.pendingBackbone,
                                    .correctedStudy = appliesCorrections() ? m_correctedStudy : std::nullopt};
    const auto inspect = [this, request](const std::stop_token& stop) -> BackgroundJob::Completion {
        // The outcome is shared, so that copying the completion does not copy the data.
        const auto outcome = std::make_shared<InspectionOutcome>(runInspection(request, progressReporter(stop)));
        return [this, stop, outcome, sourceLayout = request.importer->layout()] {
            if (stop.stop_requested()) {
                startInspection();  // The settings have changed meanwhile.
                return;
            }
            if (outcome->withBackbone) {
                m_settings.requested = *outcome->withBackbone;
                m_settings.pendingBackbone.clear();
            }
            finish(std::move(outcome->result), sourceLayout);
        };
    };
    const QString threadError = m_job.startCancelable(inspect);
    if (!threadError.isEmpty()) {
        finish(error(threadError.toStdString()), {});
    }
}

/// Returns a function for the running inspection that emits progressed() whenever the percentage changes. Several
/// threads may call it.
datasets::LoadProgress ImportSession::progressReporter(const std::stop_token& stop)
{
    const auto reportedPercent = std::make_shared<std::atomic<int>>(0);
    return [this, stop, reportedPercent](double share) {
        const int percent = int(100.0 * share);
        if (reportedPercent->exchange(percent) != percent) {
            m_job.post([this, percent] { Q_EMIT progressed(percent); });
        }
        return !stop.stop_requested();
    };
}

void ImportSession::finish(Result<datasets::ImportResult> outcome, const datasets::Layout& sourceLayout)
{
    m_isInspecting = false;
    m_failure = outcome ? QString() : engineText(outcome.error());
    // If a setting has made the file unreadable, the earlier preview stays, so that the setting can be corrected.
    const bool showsImages = !sourceLayout.levels.empty() || !sourceLayout.names.examples.empty();
    if (outcome || showsImages || !sourceLayout.preview.empty()) {
        m_layout = sourceLayout;
    }
    if (outcome) {
        m_found = std::make_shared<const datasets::ImportResult>(std::move(*outcome));
        m_examples.setImport(m_found);
    }
    Q_EMIT inspected();
    Q_EMIT changed();
}

}  // namespace gossip::ui
