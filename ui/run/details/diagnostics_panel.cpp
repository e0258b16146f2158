// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/diagnostics_panel.h"

#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/plot/heat_map_view.h"
#include "ui/run/details/layer_bars.h"
#include "ui/run/details/trajectory_view.h"
#include "ui/session/run_history.h"

#include <gossip/topology/topology.h>

#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

enum DiagnosticsSection { Distances, Exchanges, Layers, Agreement, Paths };

constexpr QSize kLargeSize(1100, 860);

std::vector<double> toHeatCells(const std::vector<float>& numbers)
{
    return {numbers.begin(), numbers.end()};
}

/// Formats a contraction factor per step, for example "× 0.9700, halves in 23 steps".
QString contractionFactorText(std::optional<double> factor)
{
    if (!factor) {
        return QStringLiteral("–");
    }
    const QString times = fixedText(*factor, 4);
    if (*factor >= 1.0) {
        return DiagnosticsPanel::tr("× %1").arg(times);
    }
    const double half = gossip::halfLifeRounds(*factor);
    return DiagnosticsPanel::tr("× %1, halves in %2 steps").arg(times, estimateText(half));
}

}  // namespace

DiagnosticsPanel::DiagnosticsPanel(RunHistory* history, int columns, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_pages(new QStackedWidget(this)),
      m_empty(makeRoleLabel(QStringLiteral("muted"), this)),
      m_note(makeRoleLabel(QStringLiteral("muted"), this)),
      m_distances(new HeatMapView(this)),
      m_sent(new HeatMapView(this)),
      m_expected(new HeatMapView(this)),
      m_sentTitle(makeRoleLabel(QStringLiteral("muted"), this)),
      m_expectedTitle(makeRoleLabel(QStringLiteral("muted"), this)),
      m_layers(new LayerBars(this)),
      m_contraction(makeRoleLabel(QString(), this)),
      m_paths(new TrajectoryView(this))
{
    for (QLabel*& title : m_titles) {
        title = makeRoleLabel(QStringLiteral("title"), this);
    }
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setContentsMargins(16, 0, 16, 0);
    m_contraction->setTextInteractionFlags(Qt::TextSelectableByMouse);
    if (columns == 1) {
        m_largeButton = new QPushButton(this);
        connect(m_largeButton, &QPushButton::clicked, this, &DiagnosticsPanel::showLarge);
    }
    auto* area = new QScrollArea(this);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(makeContent(columns));
    area->widget()->setAttribute(Qt::WA_StyledBackground);
    setRole(area->widget(), "bar");
    m_pages->addWidget(m_empty);
    m_pages->addWidget(area);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_pages);
    connect(m_history, &RunHistory::wasReset, this, &DiagnosticsPanel::reset);
    connect(m_history, &RunHistory::updateAdded, this, &DiagnosticsPanel::apply);
    connect(m_history, &RunHistory::momentChanged, this, &DiagnosticsPanel::refresh);
    connect(m_history->run(), &RunSession::ended, this, &DiagnosticsPanel::refresh);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    reset();
}

DiagnosticsPanel::~DiagnosticsPanel()
{
    delete m_window;
}

QWidget* DiagnosticsPanel::makeContent(int columns)
{
    auto* content = new QWidget;
    auto* grid = new QGridLayout(content);
    grid->setContentsMargins(12, 10, 8, 10);
    grid->setHorizontalSpacing(24);
    grid->setVerticalSpacing(12);
    QWidget* const bodies[] = {m_distances, makeExchanges(), m_layers, m_contraction, m_paths};
    auto* head = new QHBoxLayout;
    head->addWidget(m_note, 1);
    if (m_largeButton != nullptr) {
        head->addWidget(m_largeButton);
    }
    grid->addLayout(head, 0, 0, 1, columns);
    // Grid positions as (row, column). With two columns, the matrices are on the left and the rest on the right.
    const QPoint places[2][5] = {{{1, 0}, {2, 0}, {3, 0}, {4, 0}, {5, 0}}, {{1, 0}, {2, 0}, {2, 1}, {3, 1}, {1, 1}}};
    for (int part = Distances; part <= Paths; ++part) {
        auto* cell = new QVBoxLayout;
        cell->setSpacing(4);
        cell->addWidget(m_titles[part]);
        cell->addWidget(bodies[part], part == Paths ? 1 : 0);
        if (part != Paths) {
            cell->addStretch();
        }
        const QPoint place = places[columns - 1][part];
        grid->addLayout(cell, place.x(), place.y(), columns == 2 && part == Exchanges ? 2 : 1, 1);
    }
    for (int column = 0; column < columns; ++column) {
        grid->setColumnStretch(column, 1);
    }
    grid->setRowStretch(6, 1);
    return content;
}

QWidget* DiagnosticsPanel::makeExchanges()
{
    auto* pair = new QWidget(this);
    auto* grid = new QGridLayout(pair);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_sentTitle, 0, 0);
    grid->addWidget(m_expectedTitle, 0, 1);
    grid->addWidget(m_sent, 1, 0, Qt::AlignTop);
    grid->addWidget(m_expected, 1, 1, Qt::AlignTop);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
    return pair;
}

void DiagnosticsPanel::reset()
{
    m_paths->setScenario(m_history->scenario());
    refresh();
}

void DiagnosticsPanel::apply(const gossip::RunUpdate& update)
{
    const bool any = std::any_of(update.delta.records.begin(), update.delta.records.end(),
                                 [](const gossip::Record& record) { return record.diagnostics != nullptr; });
    if (any && !m_history->momentS()) {
        refresh();
    }
}

void DiagnosticsPanel::setSelectedWorker(int worker)
{
    m_selected = worker;
    m_paths->setSelected(worker);
    if (m_largePanel) {
        m_largePanel->setSelectedWorker(worker);
    }
    refresh();
}

void DiagnosticsPanel::showLarge()
{
    if (!m_window) {
        auto* window = new QWidget(this, Qt::Window);
        window->setObjectName(QStringLiteral("page"));
        window->setAttribute(Qt::WA_DeleteOnClose);
        m_largePanel = new DiagnosticsPanel(m_history, 2, window);
        auto* column = new QVBoxLayout(window);
        column->addWidget(m_largePanel);
        window->resize(kLargeSize);
        connect(new QShortcut(QKeySequence::Cancel, window), &QShortcut::activated, window, &QWidget::close);
        m_window = window;
        m_largePanel->setSelectedWorker(m_selected);
        retranslate();
    }
    m_window->show();
    m_window->raise();
}

QStringList DiagnosticsPanel::namesOf(const std::vector<int>& workers) const
{
    QStringList names;
    for (const int worker : workers) {
        names << workerText(m_history->scenario(), worker);
    }
    return names;
}

QString DiagnosticsPanel::emptyText() const
{
    const RunSession& run = *m_history->run();
    if (!m_history->isEmpty() && run.engineRun() == nullptr) {
        return tr("Run folders do not store diagnostics. Run the scenario again to see them.");
    }
    if (m_history->diagnostics().newestEvaluated()) {
        return tr("There are no diagnostics for this time. Go to a later time to see them.");
    }
    return m_history->isEmpty() || run.isActive() ? tr("Diagnostics appear after the first evaluation.")
                                                  : tr("This run has no diagnostics.");
}

void DiagnosticsPanel::refresh()
{
    if (!isVisible()) {
        return;
    }
    const std::optional<double> momentS = m_history->momentS();
    const DiagnosticsHistory& diagnosticsHistory = m_history->diagnostics();
    const auto now = diagnosticsHistory.at(momentS);
    const auto evaluated = diagnosticsHistory.evaluatedAt(momentS);
    m_pages->setCurrentIndex(now && evaluated ? 1 : 0);
    if (!now || !evaluated) {
        return m_empty->setText(emptyText());
    }
    const int all = m_history->scenario().workers.count;
    const QString sample = int(evaluated->workers.size()) < all
                               ? tr(", sample of %1 of %2 workers").arg(evaluated->workers.size()).arg(all)
                               : QString();
    m_note->setText(tr("At %1%2").arg(timeText(evaluated->timeS), sample));
    showPairwiseDistances(*evaluated);
    showExchanges(*evaluated);
    m_layers->setLayers(now->layers);
    showContraction(*now);
    // The latest trajectories include all earlier points, so the projection plane stays fixed while scrubbing.
    const auto& latest = diagnosticsHistory.newestEvaluated();
    m_paths->setPaths(latest->trajectories, latest->workers, momentS);
}

void DiagnosticsPanel::showPairwiseDistances(const gossip::Diagnostics& diagnostics)
{
    const QStringList names = namesOf(diagnostics.workers);
    m_distances->setValues({names, names, toHeatCells(diagnostics.distances), 0.0});
    const auto distances = diagnostics.distances;
    m_distances->setTexts(
        {},
        [names, distances](int row, int column) {
            return tr("%1 and %2: %3")
                .arg(names.value(row), names.value(column),
                     numberText(distances[std::size_t(row * names.size() + column)]));
        },
        [](double value) { return numberText(value); });
    const auto place = std::find(diagnostics.workers.begin(), diagnostics.workers.end(), m_selected);
    m_distances->setMarked(place == diagnostics.workers.end() ? -1 : int(place - diagnostics.workers.begin()));
}

void DiagnosticsPanel::showExchanges(const gossip::Diagnostics& diagnostics)
{
    const QStringList names = namesOf(diagnostics.workers);
    double maximum = 0.0;
    for (const auto* numbers : {&diagnostics.sentPerStep, &diagnostics.expectedPerStep}) {
        for (const float number : *numbers) {
            maximum = std::max(maximum, double(number));
        }
    }
    const auto fill = [&](HeatMapView* map, const std::vector<float>& numbers) {
        map->setValues({names, names, toHeatCells(numbers), maximum});
        map->setTexts(
            {},
            [names, numbers](int row, int column) {
                return tr("%1 to %2: %3 per step")
                    .arg(names.value(row), names.value(column),
                         percentText(double(numbers[std::size_t(row * names.size() + column)]), 2));
            },
            [](double value) {
                return percentText(value, value == 0.0 ? 0 : value < 0.01 ? 2 : 1);
            });
    };
    fill(m_sent, diagnostics.sentPerStep);
    const bool known = !diagnostics.expectedPerStep.empty();
    m_expected->setVisible(known);
    m_expectedTitle->setText(known ? tr("Expected")
                                   : tr("No expected value: this protocol has no gossip probability."));
    if (known) {
        fill(m_expected, diagnostics.expectedPerStep);
    }
}

void DiagnosticsPanel::showContraction(const gossip::Diagnostics& diagnostics)
{
    const QString predicted = diagnostics.predictedContraction
                                  ? contractionFactorText(diagnostics.predictedContraction)
                                  : tr("not available for this protocol, topology or network");
    QString text = tr("Measured: %1\nPredicted for communication alone: %2")
                       .arg(contractionFactorText(diagnostics.contraction), predicted);
    if (m_history->scenario().workload != gossip::Workload::averaging) {
        text += QLatin1Char('\n') + tr("The two differ because local steps move the models apart.");
    }
    m_contraction->setText(text);
    m_contraction->setAccessibleDescription(text);  // The accessible name does not include the values.
}

void DiagnosticsPanel::retranslate()
{
    const QString titles[] = {tr("Pairwise model distances"), tr("Messages per step (row to column)"),
                              tr("Divergence by layer"), tr("Contraction per step"), tr("Model trajectories (PCA)")};
    for (int part = Distances; part <= Paths; ++part) {
        m_titles[part]->setText(titles[part]);
    }
    m_sentTitle->setText(tr("Observed"));
    m_distances->setAccessibleName(titles[Distances]);
    m_distances->setWhatsThis(tr("The Euclidean distance between the models of each pair of workers. Blocks along the "
                                 "diagonal are clusters of similar models."));
    m_sent->setAccessibleName(tr("Observed messages"));
    m_sent->setWhatsThis(tr("Messages per step that the row's worker has sent to the column's worker. The matrix "
                            "beside it shows what the gossip probability and topology predict."));
    m_expected->setAccessibleName(tr("Expected messages"));
    m_expected->setWhatsThis(tr("The current gossip probability, divided evenly among each worker's neighbors. Both "
                                "matrices use the same color scale."));
    m_layers->setAccessibleName(titles[Layers]);
    m_layers->setWhatsThis(tr("The consensus distance within each layer of the model. The squares of the bars sum to "
                              "the square of the total."));
    m_contraction->setAccessibleName(titles[Agreement]);
    m_contraction->setWhatsThis(tr("The factor by which the consensus distance changes while every worker takes one "
                                   "step. The prediction is an approximation that ignores training."));
    m_paths->setAccessibleName(titles[Paths]);
    m_paths->setWhatsThis(tr("Each worker's model, projected onto the first two principal components. The projection "
                             "is refitted to the whole run at every evaluation."));
    if (m_largeButton != nullptr) {
        m_largeButton->setText(tr("Enlarge"));
        m_largeButton->setWhatsThis(
            tr("Opens the diagnostics in a separate, larger window. Both views show the same data."));
    }
    if (m_window) {
        m_window->setWindowTitle(tr("Diagnostics"));
    }
    refresh();
}

void DiagnosticsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

}  // namespace gossip::ui
