// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/prepare/preview_panel.h"

#include "datasets/catalog/catalog.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/theme.h"
#include "ui/prepare/class_assignment.h"
#include "ui/prepare/data_distribution_view.h"

#include <gossip/backbone/pretrained.h>
#include <gossip/data/augment.h>
#include <gossip/data/partition.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/nn/model_catalog.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/model_label.h>
#include <gossip/topology/topology.h>

#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSlider>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <optional>

namespace gossip::ui {

namespace {

constexpr double kMinDirichletAlpha = 0.01;  // The slider's left end, where workers hardly share any class.
constexpr int kSkewSteps = 80;
constexpr double kSkewStepsPerDecade = 20.0;    // Reaches α = 100, where the distribution is nearly uniform.
constexpr int kMaxWorkersForSpectralGap = 256;  // Up to this size the gap can be computed between two keystrokes.

std::optional<gossip::datasets::DatasetInfo> findCatalogDataset(const std::string& id)
{
    for (const auto& info : gossip::datasets::catalog()) {
        if (info.id == id) {
            return info;
        }
    }
    return std::nullopt;
}

/// Returns the labels of a training set with equally large classes, to preview the distribution before the real data is
/// loaded.
std::vector<std::uint16_t> balancedLabels(const gossip::datasets::DatasetInfo& info, int limit)
{
    const int count = limit > 0 ? std::min(limit, info.trainCount) : info.trainCount;
    std::vector<std::uint16_t> labels(std::size_t(count), 0);
    for (std::size_t i = 0; i < labels.size(); ++i) {
        labels[i] = std::uint16_t(i % info.classNames.size());
    }
    return labels;
}

/// Returns the shape of the features that a head reads, or nullopt if only loading the backbone's file would tell.
std::optional<gossip::ImageShape> featureShape(const std::string& backbone, const gossip::DatasetPtr& dataset)
{
    if (const gossip::PretrainedBackbone* pretrained = gossip::findPretrainedBackbone(backbone)) {
        return gossip::ImageShape{pretrained->featureCount, 1, 1};
    }
    const bool isLoaded = dataset && dataset->backbone && dataset->backbone->name == gossip::backboneLabel(backbone);
    return isLoaded ? std::optional(dataset->features->shape) : std::nullopt;
}

QStringList workerNames(const gossip::Scenario& scenario)
{
    QStringList names;
    for (int worker = 0; worker < gossip::effectiveWorkerCount(scenario); ++worker) {
        names << workerText(scenario, worker);
    }
    return names;
}

}  // namespace

PreviewPanel::PreviewPanel(QWidget* parent)
    : QWidget(parent),
      m_distributionTitle(makeRoleLabel(QStringLiteral("title"), this)),
      m_distributionNote(makeRoleLabel(QStringLiteral("muted"), this)),
      m_distribution(new DataDistributionView(this)),
      m_skewText(makeRoleLabel(QString(), this)),
      m_skew(new QSlider(Qt::Horizontal, this)),
      m_assignmentNote(makeRoleLabel(QStringLiteral("muted"), this)),
      m_resetAssignments(new QPushButton(tr("Reset manual assignments"), this)),
      m_unused(makeRoleLabel(QStringLiteral("warning"), this)),
      m_costTitle(makeRoleLabel(QStringLiteral("title"), this)),
      m_costs(makeRoleLabel(QString(), this)),
      m_spectralGap(makeRoleLabel(QString(), this)),
      m_spectralGapNote(makeRoleLabel(QStringLiteral("muted"), this))
{
    m_costs->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(6);
    column->addWidget(m_distributionTitle);
    column->addWidget(m_distribution);
    column->addWidget(m_skewText);
    column->addWidget(m_skew);
    column->addWidget(m_unused);
    column->addWidget(m_assignmentNote);
    column->addWidget(m_resetAssignments, 0, Qt::AlignLeft);
    column->addWidget(m_distributionNote);
    column->addSpacing(10);
    column->addWidget(m_costTitle);
    column->addWidget(m_costs);
    column->addSpacing(10);
    column->addWidget(m_spectralGap);
    column->addWidget(m_spectralGapNote);
    column->addStretch();
    const auto fitNotes = [this] {
        for (QLabel* note : {m_distributionNote, m_spectralGapNote, m_assignmentNote}) {
            note->setFont(uiFont(12));
        }
    };
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, fitNotes);
    fitNotes();
    connectDistribution();
}

void PreviewPanel::connectDistribution()
{
    m_distribution->setObjectName(QStringLiteral("dataSpread"));
    m_skew->setObjectName(QStringLiteral("dataSkew"));
    m_skew->setAccessibleName(tr("Skew"));
    m_skew->setRange(0, kSkewSteps);
    connect(m_skew, &QSlider::valueChanged, this, &PreviewPanel::applySkew);
    connect(m_distribution, &DataDistributionView::toggleRequested, this, [this](int label, int worker) {
        const auto changed = withClassToggled(m_scenario, m_counts, label, worker);
        changed ? applyAssignment(*changed) : m_assignmentNote->setText(engineText(changed.error()));
    });
    connect(m_distribution, &DataDistributionView::assignRequested, this, [this](int label, int worker, bool toSite) {
        applyAssignment(
            withClassAssigned(m_scenario, label, toSite ? workersAtSameSite(m_scenario, worker) : std::vector{worker}));
    });
    m_assignmentNote->setObjectName(QStringLiteral("splitNote"));
    m_resetAssignments->setObjectName(QStringLiteral("takeSplitBack"));
    m_resetAssignments->setProperty("role", QStringLiteral("quiet"));
    connect(m_resetAssignments, &QPushButton::clicked, this, [this] {
        gossip::Scenario withoutAssignments = m_scenario;
        withoutAssignments.dataset.partition.holders.clear();
        setScenario(gossip::Scenario(withoutAssignments), m_dataset);
        Q_EMIT edited(withoutAssignments, tr("Data distribution"), {});
    });
}

/// Applies a manual class assignment, unless it would leave a worker without images.
void PreviewPanel::applyAssignment(const gossip::Scenario& changed)
{
    if (const auto counts = countsOf(changed); !counts) {
        m_assignmentNote->setText(engineText(counts.error()));
        return;
    }
    setScenario(gossip::Scenario(changed), m_dataset);
    Q_EMIT edited(changed, tr("Data distribution"), {});
}

/// Updates the grid while the slider moves, without waiting for the form to apply the change.
void PreviewPanel::applySkew(int position)
{
    const double alpha = kMinDirichletAlpha * std::pow(10.0, position / kSkewStepsPerDecade);
    m_scenario.dataset.partition.alpha = QString::number(alpha, 'g', 2).toDouble();
    setScenario(gossip::Scenario(m_scenario), m_dataset);
    Q_EMIT edited(m_scenario, tr("Skew"), "dataset.partition.alpha");
}

void PreviewPanel::showAssignmentControls(const gossip::Scenario& scenario)
{
    const bool hasDistribution = !m_counts.empty();
    const bool skewed = hasDistribution && scenario.dataset.partition.kind == gossip::PartitionKind::dirichlet;
    m_skew->setVisible(skewed);
    m_skewText->setVisible(skewed);
    m_skewText->setText(
        tr("Dirichlet α: %1 (smaller is more non-IID)").arg(numberText(scenario.dataset.partition.alpha)));
    m_skew->setAccessibleName(tr("Skew"));
    const QSignalBlocker blocker(m_skew);
    m_skew->setValue(
        int(std::lround(kSkewStepsPerDecade * std::log10(scenario.dataset.partition.alpha / kMinDirichletAlpha))));
    m_assignmentNote->setVisible(hasDistribution);
    m_assignmentNote->setText(
        scenario.workers.groups.empty()
            ? tr("Click a cell to add or remove a class. Drag a class to give it to one worker only.")
            : tr("Click a cell to add or remove a class. Drag a class to give it to one worker only, or with Shift to "
                 "one site."));
    const bool hasManualAssignments = !scenario.dataset.partition.holders.empty();
    if (hasManualAssignments && scenario.dataset.partition.kind == gossip::PartitionKind::sites) {
        m_assignmentNote->setText(tr("Manually assigned images leave their original site."));
    }
    m_resetAssignments->setText(tr("Reset manual assignments"));
    const bool trains = scenario.workload == gossip::Workload::training;
    m_resetAssignments->setVisible(trains && hasManualAssignments);
}

void PreviewPanel::setScenario(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    const bool trains = scenario.workload == gossip::Workload::training;
    m_scenario = scenario;
    m_dataset = dataset;
    m_counts.clear();
    m_unused->hide();
    m_distributionTitle->setText(tr("Data distribution"));
    m_distributionTitle->setVisible(trains);
    m_distribution->setVisible(trains);
    m_costTitle->setText(tr("Model size and traffic"));
    if (trains) {
        showDistribution(scenario, dataset);
    } else {
        m_distributionNote->setText(tr("This scenario uses no dataset: each worker holds a vector of numbers."));
    }
    showAssignmentControls(scenario);
    showCosts(scenario, dataset);
    showSpectralGap(scenario);
}

/// Returns the class counts per worker for the loaded dataset or, if there is none, for equally large classes.
gossip::Result<gossip::ClassMatrix> PreviewPanel::countsOf(const gossip::Scenario& scenario) const
{
    if (m_dataset) {
        return gossip::classCounts(scenario, *m_dataset);
    }
    const auto info = findCatalogDataset(scenario.dataset.id);
    return gossip::classCounts(scenario, balancedLabels(*info, scenario.dataset.trainLimit),
                               int(info->classNames.size()));
}

void PreviewPanel::showDistribution(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    m_distribution->setCounts({}, {}, {});
    const auto info = findCatalogDataset(scenario.dataset.id);
    const bool real = dataset != nullptr;
    if (!real && info && !info->available && scenario.dataset.path.empty()) {
        m_distributionNote->setText(tr("This dataset is not installed. %1").arg(engineText(info->installHint)));
        return;
    }
    // This partition needs each image's site, which only the loaded data has.
    const bool bySites = scenario.dataset.partition.kind == gossip::PartitionKind::sites;
    if (!real && (!info || info->classNames.empty() || !scenario.dataset.path.empty() || bySites)) {
        m_distributionNote->setText(tr("Shown after a run has loaded the data."));
        return;
    }
    if (gossip::isPooled(scenario.protocol)) {
        m_distributionNote->setText(tr("One worker holds all the data."));
        return;
    }
    const std::vector<std::string>& classNames = real ? dataset->classNames : info->classNames;
    const auto counts = countsOf(scenario);
    if (!counts) {
        m_distributionNote->setText(engineText(counts.error()));
        return;
    }
    QStringList classes;
    for (const std::string& name : classNames) {
        classes << classText(name, classNames);
    }
    m_distribution->setCounts(*counts, workerNames(scenario), classes);
    m_counts = *counts;
    const auto labels = real ? dataset->train.labels : balancedLabels(*info, scenario.dataset.trainLimit);
    if (const auto unused = gossip::unusedClassesWarning(m_counts, labels, classNames)) {
        m_unused->setText(engineText(*unused));
        m_unused->show();
    }
    QStringList numbered;
    bool areNamesNumbers = true;
    for (int i = 0; i < classes.size(); ++i) {
        numbered << QStringLiteral("%1 %2").arg(i).arg(classes[i]);
        areNamesNumbers = areNamesNumbers && classes[i] == QString::number(i);
    }
    const QString legend = areNamesNumbers ? QString() : tr("Classes: %1.").arg(numbered.join(tr(", ")));
    m_distributionNote->setText(real ? legend : tr("%1 Assumes classes of equal size.").arg(legend).trimmed());
}

void PreviewPanel::showCosts(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    const QLocale locale;
    const auto info = scenario.dataset.path.empty() ? findCatalogDataset(scenario.dataset.id) : std::nullopt;
    const bool trains = scenario.workload == gossip::Workload::training;
    const std::string& backbone = scenario.model.backbone;
    const std::optional<gossip::ImageShape> shape = !backbone.empty() ? featureShape(backbone, dataset)
                                                    : dataset         ? std::optional(dataset->shape)
                                                    : info            ? std::optional(info->shape)
                                                                      : std::nullopt;
    if (trains && (!shape || (!dataset && !info))) {
        m_costs->setText(tr("Shown after the data has been loaded."));
        return;
    }
    std::size_t values = std::size_t(std::max(0, scenario.dimension));
    QStringList lines;
    if (trains) {
        const auto input = gossip::networkInputShape(scenario.training.augment, *shape);
        const std::size_t classes = dataset ? dataset->classNames.size() : info->classNames.size();
        const auto layers = input ? gossip::resolveModel(scenario.model, *input, int(classes)) : input.error();
        if (!layers) {
            m_costs->setText(engineText(layers.error()));
            return;
        }
        values = gossip::parameterCount(*layers, *input);
        lines << (backbone.empty() ? tr("The model has %1 parameters.")
                                   : tr("The head has %1 parameters. The backbone is neither trained nor sent."))
                     .arg(locale.toString(qulonglong(values)));
    }
    const gossip::ExpectedTraffic step = gossip::expectedTraffic(scenario, values);
    if (step.messages <= 0.0) {
        lines << tr("No messages are sent.");
    } else {
        lines << tr("One message carries %1.").arg(byteCountText(std::uint64_t(step.bytes / step.messages)));
        lines << tr("Expected messages per step: %1 from all %2 workers, %3 from each.")
                     .arg(numberText(step.messages * scenario.workers.count))
                     .arg(scenario.workers.count)
                     .arg(numberText(step.messages));
        lines << tr("Total traffic when every worker takes 1,000 steps: about %1.")
                     .arg(byteCountText(std::uint64_t(1000.0 * step.bytes * scenario.workers.count)));
    }
    if (info && !info->available && trains) {
        lines << engineText(info->installHint);
    }
    m_costs->setText(lines.join(QStringLiteral("\n")));
}

void PreviewPanel::showSpectralGap(const gossip::Scenario& scenario)
{
    const auto topology = gossip::Topology::make(scenario.topology, scenario.workers.count, scenario.seed);
    const bool isQuick =
        topology && scenario.workers.count > 1 &&
        (scenario.workers.count <= kMaxWorkersForSpectralGap || topology->isComplete() || topology->isCirculant());
    const auto gap = isQuick ? gossip::spectralGap(*topology, scenario.protocol) : std::nullopt;
    m_spectralGap->setVisible(gap.has_value());
    m_spectralGapNote->setVisible(gap.has_value());
    if (!gap) {
        return;
    }
    m_spectralGap->setText(tr("Spectral gap: %1").arg(numberText(gap->gap)));
    const double rounds = gossip::halfLifeRounds(1.0 - gap->gap);
    m_spectralGapNote->setText(
        rounds < 1.0 ? tr("With this protocol and topology, one round at least halves the consensus distance.")
                     : tr("With this protocol and topology, the consensus distance halves in about %1 rounds. In one "
                          "round, every worker communicates once on average.")
                           .arg(estimateText(rounds)));
}

}  // namespace gossip::ui
