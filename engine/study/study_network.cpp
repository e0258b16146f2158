// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_network.h"

#include "engine/core/json/json_archive.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/core/version.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/traffic.h"
#include "engine/study/stored_file.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_training.h"

#include <algorithm>

namespace gossip {

namespace {

constexpr const char* kStudyNetworkFile = "/network.json";
constexpr double kMaxStudyNetworkValue = 1e12;

/// Version 1 had no `schema_version`, no dropouts and no sites.
constexpr std::uint64_t kStudyNetworkVersion = 2;

void measuredSiteFields(JsonArchive& json, MeasuredSite& site)
{
    const auto boundedField = [&json](const char* key, std::optional<double>& value, double maximum) {
        json.optionalField(key, value);
        json.require(key, !value || (*value >= 0.0 && *value <= maximum));
    };
    json.field("name", site.name);
    boundedField("round_trip_ms", site.bothWays.latencyMs, kMaxStudyNetworkValue);
    boundedField("ping_loss", site.bothWays.packetLoss, 1.0);
    boundedField("bandwidth_mbps", site.bothWays.bandwidthMbps, kMaxStudyNetworkValue);
    boundedField("upload_mbps", site.bothWays.uploadMbps, kMaxStudyNetworkValue);
    boundedField("dropouts", site.bothWays.dropouts, kMaxFaultShare);
}

void studyNetworkFields(JsonArchive& json, StudyNetwork& network)
{
    const auto boundedField = [&json](const char* key, double& value, double maximum) {
        json.field(key, value);
        json.require(key, value >= 0.0 && value <= maximum);
    };
    json.derived("schema_version", kStudyNetworkVersion);
    boundedField("round_trip_ms", network.measured.bothWays.latencyMs, kMaxStudyNetworkValue);
    boundedField("ping_loss", network.measured.bothWays.packetLoss, 1.0);
    boundedField("bandwidth_mbps", network.measured.bothWays.bandwidthMbps, kMaxStudyNetworkValue);
    boundedField("step_ms", network.measured.stepMs, kMaxStudyNetworkValue);
    boundedField("training_s", network.trainingS, kMaxStudyNetworkValue);
    boundedField("step_with_waits_ms", network.stepMs, kMaxStudyNetworkValue);
    json.field("workers", network.measured.workers);
    json.optionalField("upload_mbps", network.measured.bothWays.uploadMbps);
    json.require("upload_mbps", network.measured.bothWays.uploadMbps >= 0.0);
    json.optionalField("dropouts", network.measured.bothWays.dropouts);
    json.require("dropouts",
                 network.measured.bothWays.dropouts >= 0.0 && network.measured.bothWays.dropouts <= kMaxFaultShare);
    json.optionalField("dropout_s", network.measured.dropoutS);
    json.require("dropout_s", network.measured.dropoutS > 0.0);
    json.optionalField("sites", network.measured.sites, measuredSiteFields);
}

/// Returns the share of the time for which messages reach all sites. Their links drop out independently, and each
/// dropout lasts until a retry finds the link up again.
double shareWithAllSitesConnected(const Scenario& scenario)
{
    constexpr int kLengths = 100;  // They are spread evenly from 0 to twice the mean.
    constexpr double kLeastShareOfSite = 0.01;
    const double meanS = scenario.network.dropoutS;
    const double roundTripS = 2e-3 * worstSiteLinkOf(scenario).latencyMs;
    double meanSilenceS = 0.0;
    for (int i = 0; i < kLengths; ++i) {
        meanSilenceS += silenceAfterDropoutS(2.0 * meanS * (i + 0.5) / kLengths, roundTripS) / kLengths;
    }
    double share = 1.0;
    for (const auto& [site, workers] : allSites(scenario.workers)) {
        share *= std::max(kLeastShareOfSite, 1.0 - conditionsOf(scenario, site).dropouts * meanSilenceS / meanS);
    }
    return share;
}

/// Returns the times of a training as the sites of a study on several PCs carry it out. Unlike the workers of the Lab,
/// they wait for a full link and for each other, so that every site counts equally and no message is skipped.
/// \param scenario  That of the study, on the \p measured network.
StudyNetwork timesOfTraining(const MeasuredNetwork& measured, Scenario scenario, const TrainedModel& model,
                             double stepsPerSite)
{
    const double connectedShare = shareWithAllSitesConnected(scenario);
    scenario.network = worstSiteLinkOf(scenario);
    scenario.network.compression = Compression::bf16;
    const NetworkSpec& network = scenario.network;
    const int sites = scenario.workers.count;
    const std::size_t parameters = model.network.parameters.size();
    const double reportAgeMs = kStudyReportEveryMs + 2.0 * network.latencyMs;
    const double stepMs = std::max({scenario.workers.stepMs, kStudyStepMs, reportAgeMs / double(kMaxLeadSteps)});
    const double bytesPerSite = stepsPerSite * expectedTraffic(scenario, parameters).bytes;
    const double gossipS = std::max(stepsPerSite * stepMs / 1000.0, transferS(network, bytesPerSite + 1.0));
    double poolingS = 0.0;
    if (model.gaussian() != nullptr) {
        poolingS = gaussianPooling(network, sites, *model.gaussian()).seconds;
    }
    const double connectedS = poolingS + gossipS + finalAveraging(network, sites, parameters).seconds;
    return {.measured = measured,
            .trainingS = std::min(connectedS / connectedShare, kMaxStudyNetworkValue),
            .stepMs = 1000.0 * gossipS / stepsPerSite};
}

}  // namespace

Result<Study> setStudyNetwork(const std::string& folder, const MeasuredNetwork& network)
{
    GOSSIP_TRY_ASSIGN(Study study, readStudy(folder));
    const Scenario& studied = study.scenario;
    GOSSIP_TRY_ASSIGN(const ScenarioDocument onNetwork, ScenarioDocument(studied).with(settingsFor(network, studied)));
    if (const std::optional<LocalizedText> reason = whyForecastFails(onNetwork.scenario())) {
        return Error{*reason};
    }
    GOSSIP_TRY_ASSIGN(const TrainedModel model,
                      study::readFoldModel(study, folder, {StudyArm::gossip, study.exportedFold()}, 0));
    double samples = 0.0;
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        samples += study.data.goodSamples(site) + study.data.defects(site);
    }
    const double steps =
        studied.stop.steps > 0 ? double(studied.stop.steps) : studied.stop.epochs * samples / studied.training.batch;
    study.network = timesOfTraining(network, onNetwork.scenario(), model, steps / studied.workers.count);
    JsonArchive json;
    studyNetworkFields(json, *study.network);
    GOSSIP_TRY(platform::writeFileAtomically(folder + kStudyNetworkFile, json.output().dump(2) + "\n"));
    return study;
}

Result<std::optional<StudyNetwork>> readStudyNetwork(const std::string& folder)
{
    constexpr std::size_t kMaxBytes = 1 << 20;
    GOSSIP_TRY_ASSIGN(const auto text, study::readIfPresent(folder + kStudyNetworkFile, kMaxBytes));
    if (!text) {
        return std::optional<StudyNetwork>();
    }
    const JsonArchive::Input input = JsonArchive::Input::parse(*text, nullptr, false);
    JsonArchive json(input);
    std::uint64_t version = 1;
    json.optionalField("schema_version", version);
    if (version > kStudyNetworkVersion) {
        return newerVersionError(folder + kStudyNetworkFile);
    }
    StudyNetwork network;
    studyNetworkFields(json, network);
    if (!json.invalidKey().empty()) {
        return study::damagedFileError(folder + kStudyNetworkFile);
    }
    return std::optional(network);
}

}  // namespace gossip
