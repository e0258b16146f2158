// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/setup.h"

#include "core/aligned.h"
#include "core/machine.h"
#include "core/philox.h"
#include "data/augment.h"
#include "data/labels.h"
#include "protocols/protocol.h"
#include "run/precision.h"

#include <gossip/catalogue.h>
#include <gossip/disturbances.h>
#include <gossip/inspection.h>
#include <gossip/process.h>
#include <gossip/table_data.h>
#include <gossip/text.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

using Steady = std::chrono::steady_clock;

constexpr int kMaxThreads = 1024;
constexpr int kThreadsBeside = 4;  ///< those that train: conductors of race and run, control, writer

/// The order in which models are asked about a part's samples: see TrainingData::testOrder. Collections come mixed, but
/// in a person's folders the pictures of one lot or kind of defect stand together.
std::vector<std::uint32_t> stratifiedOrder(const LabelledImages& part, int classes)
{
    std::vector<std::uint32_t> order(part.count());
    std::iota(order.begin(), order.end(), 0U);
    if (!part.names.empty()) {
        std::vector<std::uint32_t> drawn(order.size());
        std::generate(drawn.begin(), drawn.end(), RandomStream(0, Purpose::shuffle, 0));
        std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) { return drawn[a] < drawn[b]; });
    }
    std::vector<double> countOfClass(std::size_t(classes), 0.0);
    std::vector<double> rank(order.size());
    for (const std::uint32_t i : order) {
        rank[i] = countOfClass[part.labels[i]]++;
    }
    for (const std::uint32_t i : order) {
        rank[i] /= countOfClass[part.labels[i]];
    }
    std::stable_sort(order.begin(), order.end(), [&](std::uint32_t a, std::uint32_t b) { return rank[a] < rank[b]; });
    return order;
}

Result<void> checkGoodClass(const std::string& named, const std::vector<std::string>& classNames)
{
    if (named.empty() || findGoodClass(classNames, named)) {
        return {};
    }
    return error(GOSSIP_TEXT("dataset.import.good_class: there is no class %1; allowed: %2"),
                 {named, namedList(classNames)});
}

/// As if the workers of one PC were all.
Scenario amongThemselves(Scenario scenario, const std::vector<int>& workers)
{
    scenario.workers = {};
    scenario.workers.count = std::max(1, int(workers.size()));
    scenario.dataset.partition = {};
    const std::map<int, double> noise = std::exchange(scenario.dataset.labelNoiseByWorker, {});
    for (std::size_t place = 0; place < workers.size(); ++place) {
        if (noise.contains(workers[place])) {
            scenario.dataset.labelNoiseByWorker[int(place)] = noise.at(workers[place]);
        }
    }
    return scenario;
}

Result<data::Parts> partsOf(const Scenario& scenario, const Dataset& dataset, const PcShare& share)
{
    const Scenario dividing = share.isOnOwnData ? amongThemselves(scenario, share.workers) : scenario;
    Result<data::Parts> parts = data::partition(dividing, dataset, dividing.workers.count);
    if (!parts || !share.isOnOwnData || share.workers.empty()) {
        return parts;
    }
    data::Parts placed(std::size_t(scenario.workers.count));
    for (std::size_t place = 0; place < share.workers.size(); ++place) {
        placed[std::size_t(share.workers[place])] = std::move((*parts)[place]);
    }
    return placed;
}

/// What the scenario fixes, else what the PCs have agreed on, else that of these data.
Result<data::Scaling> scalingInForce(const DatasetSpec& spec, const Dataset& dataset, const PcShare& share)
{
    data::Scaling scaling =
        share.scaling.mean.empty() ? data::measureScaling(dataset.train, dataset.shape) : share.scaling;
    if (!spec.scaling.empty() && spec.scaling.size() != scaling.mean.size()) {
        return error(
            GOSSIP_TEXT("dataset.scaling: it has %1 entries; allowed: %2, one for each channel or input of these data"),
            {std::to_string(spec.scaling.size()), std::to_string(scaling.mean.size())});
    }
    for (std::size_t i = 0; i < spec.scaling.size(); ++i) {
        scaling.mean[i] = float(spec.scaling[i][0]);
        scaling.deviation[i] = float(spec.scaling[i][1]);
    }
    return scaling;
}

/// \param labels  that the workers are told
Result<std::shared_ptr<const TrainingData>> prepareData(const Scenario& scenario, const DatasetPtr& dataset,
                                                        std::vector<std::uint16_t> labels, const PcShare& share)
{
    if (Result<void> fits = isTable(*dataset) ? fitsTable(scenario) : Result<void>(); !fits) {
        return fits.error();
    }
    const auto classes = int(dataset->classNames.size());
    if (Result<void> known = checkGoodClass(scenario.dataset.import.goodClass, dataset->classNames); !known) {
        return known.error();
    }
    Result<data::Scaling> scaling = scalingInForce(scenario.dataset, *dataset, share);
    if (!scaling) {
        return scaling.error();
    }
    const auto window = networkInput(scenario.training.augment, dataset->shape);
    if (!window) {
        return window.error();
    }
    data::Gather gather(dataset->shape, *window, *scaling);
    // By the true labels: noise is in what a worker learns from, not in who holds which picture.
    auto parts = partsOf(scenario, *dataset, share);
    if (!parts) {
        return parts.error();
    }
    return std::shared_ptr<const TrainingData>(
        new TrainingData{dataset, std::move(labels), std::move(*scaling), std::move(gather), std::move(*parts),
                         stratifiedOrder(dataset->test, classes), stratifiedOrder(dataset->validation, classes),
                         std::max(share.samples, dataset->train.count())});
}

Result<std::shared_ptr<const nn::Net>> compileNet(const Scenario& scenario, const TrainingData& data,
                                                  Precision precision)
{
    const ImageShape& input = data.gather.window();
    auto layers = resolveModel(scenario.model, input, int(data.dataset->classNames.size()));
    if (!layers) {
        return layers.error();
    }
    auto weights = data::classWeights(scenario.training, data.dataset->classNames, data.labels, data.parts);
    if (!weights) {
        return weights.error();
    }
    nn::useOneThread();
    return nn::Net::compile({.layers = std::move(*layers),
                             .input = input,
                             .batch = scenario.training.batch,
                             .precision = precision,
                             .classWeights = std::move(*weights)});
}

/// Fails where the run cannot fit into the memory that is free: the system would end the program in the middle of it.
Result<void> needMemory(const RunSetup& setup, int workers)
{
    constexpr double kArrays = 3.0;  // of each worker: its model, the gradient, and the copy that records are made from
    constexpr double kGigabyte = 1e9;
    const double models = kArrays * sizeof(float) * double(setup.work->flatSize()) * workers;
    const double needed = models + (setup.net ? double(setup.net->slotBytes()) * setup.threads : 0.0);
    const double available = platform::machineMemory().available;
    if (available == 0.0 || needed <= available) {
        return {};
    }
    const auto gigabytes = [](double bytes) { return std::to_string(std::llround(std::ceil(bytes / kGigabyte))); };
    return error(
        GOSSIP_TEXT("This run needs at least %1 GB of memory, and less than %2 GB are free. Take fewer workers, a "
                    "smaller batch or a smaller model."),
        {gigabytes(needed), gigabytes(available)}, FailureKind::memory);
}

/// Steps of one worker on one thread that nobody else sees, to be timed.
class Trial {
public:
    Trial(const WorkFactory& work, const std::shared_ptr<const nn::Net>& net, int worker = 0)
        : m_work(work.makeLocal(worker)),
          m_slot(net ? std::make_unique<nn::Slot>(net) : nullptr),
          m_x(work.flatSize())
    {
        work.initialise(0, m_x);
    }
    /// \return how long it took [ms]
    double step()
    {
        const auto began = Steady::now();
        m_work->freeze({m_step++, 0.0});
        m_work->compute(m_x, m_slot.get());
        m_work->apply(m_x);
        return std::chrono::duration<double, std::milli>(Steady::now() - began).count();
    }

private:
    std::unique_ptr<LocalWork> m_work;
    std::unique_ptr<nn::Slot> m_slot;
    FlatArray m_x;
    std::uint64_t m_step = 0;
};

/// Median duration of a few steps, to the microsecond.
double measuredStepMs(const RunSetup& setup)
{
    constexpr std::size_t kSteps = 15;
    nn::useOneThread();
    Trial trial(*setup.work, setup.net);
    std::array<double, kSteps> tookMs{};
    std::generate(tookMs.begin(), tookMs.end(), [&] { return trial.step(); });
    std::nth_element(tookMs.begin(), tookMs.begin() + kSteps / 2, tookMs.end());
    return std::max(0.001, std::round(tookMs[kSteps / 2] * 1000.0) / 1000.0);
}

/// The shortest of a few steps with each network, in turns, so that noise hits both.
StepTimes compareSteps(const Scenario& running, const std::shared_ptr<const TrainingData>& data,
                       const std::shared_ptr<const nn::Net>& f32, const std::shared_ptr<const nn::Net>& bf16)
{
    constexpr int kLeastSteps = 3;
    constexpr int kMostTimedSteps = 20;
    constexpr std::chrono::milliseconds kEnough{400};
    nn::useOneThread();
    const auto worker =
        int(std::ranges::find_if(data->parts, [](const auto& part) { return !part.empty(); }) - data->parts.begin());
    Trial inF32(*makeWorkFactory(running, f32, data), f32, worker);
    Trial inBf16(*makeWorkFactory(running, bf16, data), bf16, worker);
    StepTimes best{inF32.step(), inBf16.step()};
    const auto began = Steady::now();
    for (int i = 1; i < kLeastSteps || (i < kMostTimedSteps && Steady::now() - began < kEnough); ++i) {
        best = {std::min(best.f32Ms, inF32.step()), std::min(best.bf16Ms, inBf16.step())};
    }
    return best;
}

/// Settles the scenario's precision, comparing steps where there is a choice.
std::optional<PrecisionFinding> precisionOf(Scenario& running, const std::shared_ptr<const TrainingData>& data)
{
    return settlePrecision(running.training.precision, nn::canComputeIn(Precision::bf16), [&] {
        const auto f32 = compileNet(running, *data, Precision::f32);
        const auto bf16 = compileNet(running, *data, Precision::bf16);
        // Whoever compiles the network next tells why it cannot be.
        return f32 && bf16 ? compareSteps(running, data, *f32, *bf16) : StepTimes();
    });
}

}  // namespace

Result<RunSetup> prepareRun(const Scenario& wanted, DatasetPtr dataset, int threads,
                            const std::optional<PrecisionFinding>& precision, const std::optional<PcShare>& share)
{
    Result<Scenario> checked = checkScenario(wanted);
    if (!checked) {
        return checked.error();
    }
    if (checked->clock == Clock::distributed && !share) {
        return error(GOSSIP_TEXT("This scenario is for several PCs: start it by Run ▸ Several PCs… or gossiplab-cli "
                                 "control, or choose another clock."));
    }
    const PcShare own = share.value_or(PcShare());
    if (threads < 0 || threads > kMaxThreads) {
        return error(GOSSIP_TEXT("threads: %1 is not allowed; allowed: 0 (one per core) to %2."),
                     {std::to_string(threads), std::to_string(kMaxThreads)});
    }
    RunSetup setup;
    setup.threads = threads == 0 ? platform::coreCount() : threads;
    // Before anything is written; later a refused thread could only end the process.
    if (Result<void> enough = needThreads(setup.threads + kThreadsBeside); !enough) {
        return enough.error();
    }
    setup.scenario = std::move(*checked);
    setup.effective = setup.scenario;
    letProtocolChoose(setup.effective);
    const Scenario& running = setup.effective;
    setup.effective.faults = fittedTo(setup.scenario.faults, running);
    if (setup.scenario.workload == Workload::training) {
        if (!dataset) {
            return error(GOSSIP_TEXT("Training needs a data set, and none was loaded."));
        }
        auto labels =
            data::toldLabels(own.isOnOwnData ? amongThemselves(setup.scenario, own.workers) : setup.scenario, *dataset);
        if (!labels) {
            return labels.error();
        }
        auto data = prepareData(running, dataset, std::move(*labels), own);
        if (!data) {
            return data.error();
        }
        setup.precision = precision ? precision : precisionOf(setup.effective, *data);
        setup.scenario.training.precision = running.training.precision;
        auto net = compileNet(running, **data, running.training.precision);
        if (!net) {
            return net.error();
        }
        setup.fingerprint = data::Fingerprint(*dataset);
        setup.data = std::move(*data);
        setup.net = std::move(*net);
    }
    setup.work = makeWorkFactory(running, setup.net, setup.data);
    if (Result<void> enough = needMemory(setup, own.workers.empty() ? running.workers.count : int(own.workers.size()));
        !enough) {
        return enough.error();
    }
    if (running.workers.measureStep) {
        setup.scenario.workers.stepMs = measuredStepMs(setup);
        setup.scenario.workers.measureStep = false;
        setup.effective.workers.stepMs = setup.scenario.workers.stepMs;
        setup.effective.workers.measureStep = false;
    }
    return setup;
}

std::vector<Fault> fittedTo(const std::vector<Fault>& faults, const Scenario& running)
{
    const Disturbances none(running, findProtocol(running.protocol.id)->hasServer);
    std::vector<Fault> fitted;
    for (const Fault& fault : faults) {
        if (auto kept = none.fitted(fault)) {
            fitted.push_back(std::move(*kept));
        }
    }
    return fitted;
}

Scenario withFaults(const Scenario& scenario, std::vector<Fault> acted, double nowS)
{
    Scenario recorded = scenario;
    for (const Fault& planned : scenario.faults) {
        if (planned.atS > nowS) {
            acted.push_back(planned);
        }
    }
    recorded.faults = std::move(acted);
    return recorded;
}

}  // namespace gossip
