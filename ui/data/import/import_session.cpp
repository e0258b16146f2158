// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_session.h"

#include "engine/scenario/parser.h"
#include "engine/study/judged_samples.h"
#include "engine/study/proposal/model_decision.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <atomic>
#include <optional>
#include <utility>

namespace gossip::ui {

ImportSession::ImportSession(std::string backbone, QObject* parent) : QObject(parent), m_backbone(std::move(backbone))
{}

void ImportSession::openPath(const QString& path, const QStringList& folders)
{
    ImportSettings settings;
    settings.pendingBackbone = m_backbone;
    DatasetSpec& dataset = settings.requested.dataset;
    dataset.path = QDir::cleanPath(QFileInfo(path).absoluteFilePath()).toStdString();
    for (const QString& folder : folders) {
        dataset.import.classes.push_back({folder.toStdString(), {folder.toStdString()}});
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
    ImportSettings next = m_settings;
    next.declinedCorrections = applies ? QString() : m_correctedStudy->folder;
    change(std::move(next));
}

void ImportSession::refreshCorrections()
{
    const auto versionOf = [](const std::optional<EarlierStudy>& study) {
        return study ? std::pair(study->folder, study->changed) : std::pair(QString(), QDateTime());
    };
    std::optional<EarlierStudy> latest = findLatestCorrections(path());
    if (versionOf(latest) == versionOf(m_correctedStudy)) {
        return;
    }
    m_correctedStudy = std::move(latest);
    m_importer = std::make_shared<datasets::Importer>();  // The old one has kept the list that it read.
    requestInspection();
}

bool ImportSession::canStart() const
{
    return isReady() && std::ranges::all_of(m_found->report.questions, &datasets::Question::isSafe);
}

bool ImportSession::offersBackbone() const
{
    return m_found && requested().model.backbone.empty() &&
           datasets::decideModel(m_found->report, m_backbone).offersBackbone;
}

Scenario ImportSession::scenario() const
{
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
    next.requested.dataset.import = import;
    change(std::move(next));
}

void ImportSession::setCrop(const ImageArea& crop)
{
    ImportSettings next = m_settings;
    if (!requested().model.backbone.empty()) {
        next.pendingBackbone = requested().model.backbone;
        next.requested = datasets::requestModel(requested(), m_found->report, {});
    }
    next.requested.dataset.import.crop = crop;
    change(std::move(next));
}

Result<void> ImportSession::assign(const std::vector<std::string>& assignments)
{
    Scenario plain = requested();
    plain.model.backbone.clear();  // Only the proposal has the head that a backbone needs to be valid.
    GOSSIP_TRY_ASSIGN(const Scenario assigned, parseScenario(toJson(plain), assignments));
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
    ImportSettings next = m_settings;
    next.requested = datasets::requestModel(requested(), m_found->report, backbone);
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
    m_importer = std::make_shared<datasets::Importer>();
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
    m_history.push_back(std::exchange(m_settings, std::move(next)));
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
    const std::optional<EarlierStudy> corrected = appliesCorrections() ? m_correctedStudy : std::nullopt;
    const auto inspect = [this, importer = m_importer, asked = requested(), pending = m_settings.pendingBackbone,
                          corrected](const std::stop_token& stop) -> BackgroundJob::Completion {
        std::atomic<int> reported = 0;
        const datasets::LoadProgress reportProgress = [&](double share) {
            if (const int percent = int(100.0 * share); reported.exchange(percent) != percent) {
                m_job.post([this, percent] { Q_EMIT progressed(percent); });
            }
            return !stop.stop_requested();
        };
        const auto read = [&](Scenario scenario, double from, double to) {
            if (corrected) {
                scenario = withCorrectionsOf(scenario, corrected->study, corrected->folder.toStdString());
            }
            return importer->inspect(scenario, datasets::progressSubrange(reportProgress, from, to),
                                     datasets::ValidationPolicy::proposed);
        };
        // The image size for a backbone depends on the report, so images are read twice. The first result is not shown,
        // because its warnings are about a size that will not be used.
        const bool maySwitch = datasets::isBackboneInstalled(pending);
        const auto outcome = std::make_shared<Result<datasets::ImportResult>>(read(asked, 0.0, maySwitch ? 0.5 : 1.0));
        std::optional<Scenario> switched;
        if (*outcome && !datasets::decideModel((*outcome)->report, pending).backbone.empty()) {
            switched = datasets::requestModel(asked, (*outcome)->report, pending);
            **outcome = {};  // Two copies may not fit into memory.
            *outcome = read(*switched, 0.5, 1.0);
        }
        return [this, stop, outcome, switched, shown = importer->layout()] {
            if (stop.stop_requested()) {
                startInspection();
                return;
            }
            if (switched) {
                m_settings.requested = *switched;
                m_settings.pendingBackbone.clear();
            }
            finish(std::move(*outcome), shown);
        };
    };
    if (const QString threadError = m_job.startCancelable(inspect); !threadError.isEmpty()) {
        finish(error(threadError.toStdString()), {});
    }
}

void ImportSession::finish(Result<datasets::ImportResult> outcome, const datasets::Layout& shown)
{
    m_isInspecting = false;
    m_failure = outcome ? QString() : engineText(outcome.error());
    // If a setting has made the file unreadable, the earlier preview stays, so that the setting can be corrected.
    if (outcome || !shown.levels.empty() || !shown.preview.empty()) {
        m_layout = shown;
    }
    if (outcome) {
        m_found = std::make_shared<const datasets::ImportResult>(std::move(*outcome));
        m_examples.setImport(m_found);
    }
    Q_EMIT inspected();
    Q_EMIT changed();
}

}  // namespace gossip::ui
