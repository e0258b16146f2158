// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/diagnostics_panel.h"

#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/plot/heat_map.h"
#include "ui/run/details/layer_bars.h"
#include "ui/run/details/trajectory_view.h"
#include "ui/session/run_history.h"

#include <gossip/topology/topology.h>

#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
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

/// Formats a contraction factor per round, for example "× 0.9700, half in 23 rounds".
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
    return DiagnosticsPanel::tr("× %1, half in %2 rounds").arg(times, estimateText(half));
}

}  // namespace

DiagnosticsPanel::DiagnosticsPanel(RunHistory* history, int columns, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_pages(new QStackedWidget(this)),
      m_empty(makeRoleLabel(QStringLiteral("muted"), this)),
      m_note(makeRoleLabel(QStringLiteral("muted"), this)),
      m_distances(new HeatMap(this)),
      m_sent(new HeatMap(this)),
      m_expected(new HeatMap(this)),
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

void DiagnosticsPanel::updateSampling()
{
    if (m_largeButton == nullptr) {  // This is the large copy; the panel that opened it decides for both.
        Q_EMIT visibilityChanged();
        return;
    }
    const bool anyVisible = isVisible() || (m_largePanel && m_largePanel->isVisible());
    if (const auto& run = m_history->run()->engineRun()) {
        run->setDiagnosticsEnabled(anyVisible);
    }
}

void DiagnosticsPanel::reset()
{
    m_paths->setScenario(m_history->scenario());
    updateSampling();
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
        m_window = window;
        connect(m_largePanel, &DiagnosticsPanel::visibilityChanged, this, &DiagnosticsPanel::updateSampling);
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
    const RunSession& run = *m_history->run();
    const bool hasPast = !m_history->isEmpty();
    const bool ofFolder = hasPast && run.engineRun() == nullptr;
    const bool isPast = momentS || (hasPast && run.engineRun() != nullptr && !run.isActive());
    m_empty->setText(isPast     ? tr("Nobody watched the instruments up to this moment. They fill while they are seen.")
                     : ofFolder ? tr("An opened folder holds no models. Start the run again to see its instruments.")
                     : run.isActive() ? tr("The instruments fill at the next evaluation.")
                                      : tr("Start the run; the instruments fill at its evaluations."));
    if (!now || !evaluated) {
        return;
    }
    const int all = m_history->scenario().workers.count;
    const QString sample = int(evaluated->workers.size()) < all
                               ? tr(", %1 of %2 workers, evenly chosen").arg(evaluated->workers.size()).arg(all)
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
    const auto fill = [&](HeatMap* map, const std::vector<float>& numbers) {
        map->setValues({names, names, toHeatCells(numbers), maximum});
        map->setTexts(
            {},
            [names, numbers](int row, int column) {
                return tr("%1 to %2: %3 a step")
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
                                   : tr("Nothing is expected: this protocol has no exchange frequency."));
    if (known) {
        fill(m_expected, diagnostics.expectedPerStep);
    }
}

void DiagnosticsPanel::showContraction(const gossip::Diagnostics& diagnostics)
{
    const QString predicted = diagnostics.predictedContraction ? contractionFactorText(diagnostics.predictedContraction)
                                                               : tr("no rule for this protocol, topology or network");
    QString text = tr("Measured since the record before: %1\nPredicted for exchanges alone: %2")
                       .arg(contractionFactorText(diagnostics.contraction), predicted);
    if (m_history->scenario().workload != gossip::Workload::averaging) {
        text += QLatin1Char('\n') + tr("Steps push the models apart again: that is the difference between the two.");
    }
    m_contraction->setText(text);
    m_contraction->setAccessibleDescription(text);  // The accessible name does not include the values.
}

void DiagnosticsPanel::retranslate()
{
    const QString titles[] = {tr("Distances between models"), tr("Exchanges per step, from row to column"),
                              tr("Divergence by layer"), tr("Divergence from round to round"),
                              tr("Paths of the models")};
    for (int part = Distances; part <= Paths; ++part) {
        m_titles[part]->setText(titles[part]);
    }
    m_sentTitle->setText(tr("Seen"));
    m_distances->setAccessibleName(titles[Distances]);
    m_distances->setWhatsThis(tr("How far every two workers' models are apart, darker for farther in the light theme. "
                                 "Blocks along the diagonal are "
                                 "groups that agree among themselves."));
    m_sent->setAccessibleName(tr("Exchanges seen"));
    m_sent->setWhatsThis(tr("How many messages a step of the row's worker has sent to the column's worker so far. "
                            "Beside it stands what exchange "
                            "frequency and topology lead to expect."));
    m_expected->setAccessibleName(tr("Exchanges expected"));
    m_expected->setWhatsThis(tr("The exchange frequency of now, shared evenly by those whom a worker may send to. Both "
                                "matrices have one scale."));
    m_layers->setAccessibleName(titles[Layers]);
    m_layers->setWhatsThis(tr("How far the workers are from their mean in each layer of the network alone. The squares "
                              "of the bars add up to that of "
                              "the whole."));
    m_contraction->setAccessibleName(titles[Agreement]);
    m_contraction->setWhatsThis(
        tr("A round is one step of every worker; the factor tells what becomes of the divergence "
           "in one. The prediction is a rule "
           "of thumb for exchanges alone."));
    m_paths->setAccessibleName(titles[Paths]);
    m_paths->setWhatsThis(tr("Every worker's model as a point that moves on the plane in which models move and differ "
                             "most (principal components). "
                             "The plane is fitted anew at each evaluation, so that the whole course lies in one."));
    if (m_largeButton != nullptr) {
        m_largeButton->setText(tr("Large"));
        m_largeButton->setWhatsThis(
            tr("Opens the instruments in a window of their own, twice as large. Both show the same."));
    }
    if (m_window) {
        m_window->setWindowTitle(tr("Instruments"));
    }
    refresh();
}

void DiagnosticsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    updateSampling();
    refresh();
}

void DiagnosticsPanel::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    updateSampling();
}

}  // namespace gossip::ui
