// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/metric_cards.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <gossip/core/format.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/metrics/traffic.h>
#include <gossip/protocols/catalog.h>

#include <QHBoxLayout>
#include <QLocale>
#include <QResizeEvent>
#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kCardRefreshIntervalMs = 250;
constexpr Px kCardHeight(72);
constexpr Px kLargeCardHeight(83);
constexpr std::array kCardStretchFactors = {10, 10, 9, 12};  // Relative widths; the traffic card has the most text.
constexpr Px kNarrowCardWidth(262);                          // Below this width a card uses smaller fonts.
const QString kNoValueText = QStringLiteral("–");

QString islandsText(const std::vector<gossip::GroupRow>& islands, const gossip::Scenario& scenario)
{
    const auto score = [&](const gossip::GroupRow& island) {
        return gossip::scoreOf(island, scenario.evaluation.metric).value_or(NAN);
    };
    QStringList parts;
    if (islands.size() <= 2) {
        const std::vector<std::string> names = gossip::islandNames(islands, scenario);
        for (std::size_t i = 0; i < islands.size(); ++i) {
            parts << MetricCards::tr("%1 alone %2").arg(islandText(names[i]), percentText(score(islands[i])));
        }
        return parts.join(QLatin1Char('\n'));
    }
    const auto [low, high] = std::minmax_element(islands.begin(), islands.end(),
                                                 [&](const auto& a, const auto& b) { return score(a) < score(b); });
    return MetricCards::tr("Highest %1\nLowest %2").arg(percentText(score(*high)), percentText(score(*low)));
}

QString targetToolTip(const RunOverview& overview)
{
    return overview.targetAccuracy > 0.0 && overview.accuracy
               ? engineText(gossip::targetSplitNote(overview.usedValidation))
               : QString();
}

}  // namespace

MetricCard::MetricCard(QWidget* parent)
    : QFrame(parent),
      m_title(new QLabel(this)),
      m_value(new QLabel(this)),
      m_ratio(new QLabel(this)),
      m_note(new QLabel(this))
{
    setRole(this, "panel");
    setRole(m_title, "muted");
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_note->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_note->setTextFormat(Qt::PlainText);
    // The card's width must not depend on its text.
    m_note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_ratio->setTextFormat(Qt::PlainText);
    m_ratio->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_ratio->hide();
    auto* beside = new QVBoxLayout;
    beside->setSpacing(0);
    beside->addStretch();
    beside->addWidget(m_ratio);
    beside->addWidget(m_note);
    beside->addStretch();
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    row->addWidget(m_value);
    row->addLayout(beside, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 5, 10, 4);
    column->setSpacing(0);
    column->addWidget(m_title);
    column->addLayout(row, 1);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &MetricCard::applyTheme);
    applyTheme();
}

void MetricCard::display(const QString& title, const QString& value, const QString& note)
{
    m_plainTitle = title;
    m_testCount = 0;
    fitTitle();
    m_value->setText(value);
    m_note->setText(note);
}

void MetricCard::displayAccuracy(const QString& title, int images, const QString& value, const QString& note)
{
    display(title, value, note);
    m_testCount = images;
    fitTitle();
}

void MetricCard::displayRatio(const QString& title, const QString& value, const QString& ratio, const QString& note)
{
    display(title, value, note);
    m_ratio->setText(ratio);
    m_ratio->setVisible(!ratio.isEmpty());
}

void MetricCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    if ((event->oldSize().width() < kNarrowCardWidth) != (event->size().width() < kNarrowCardWidth)) {
        applyTheme();
    }
    fitTitle();
}

/// Where the title does not fit, the number of test images is left to the tooltip.
void MetricCard::fitTitle()
{
    const QString whole = withTestCount(m_plainTitle, m_testCount);
    const QFontMetrics metrics(m_title->font());
    const bool fits = metrics.horizontalAdvance(whole) <= m_title->width();
    m_title->setText(fits ? whole : metrics.elidedText(m_plainTitle, Qt::ElideRight, m_title->width()));
    m_title->setToolTip(fits ? QString() : whole);
}

void MetricCard::applyTheme()
{
    const Theme& t = theme();
    const bool narrow = width() < kNarrowCardWidth;
    const bool large = textScale() > 1.0;  // A large window has space for digits that are legible from a distance.
    setFixedHeight((large ? kLargeCardHeight : kCardHeight).rounded());
    m_title->setFont(uiFont(narrow ? 11 : 12));
    fitTitle();
    m_value->setFont(uiFont(large ? 35 : narrow ? 21 : 28, true));
    m_ratio->setFont(uiFont(large ? 18 : narrow ? 11 : 15, true));
    m_note->setFont(uiFont(12));
    m_value->setStyleSheet(QStringLiteral("color: %1").arg(t.ink.name()));
    m_note->setStyleSheet(QStringLiteral("color: %1").arg(t.muted.name()));
}

MetricCards::MetricCards(QWidget* parent) : QWidget(parent)
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    for (std::size_t i = 0; i < std::size(m_cards); ++i) {
        m_cards[i] = new MetricCard(this);
        row->addWidget(m_cards[i], kCardStretchFactors[i]);
    }
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void MetricCards::start(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    m_scenario = scenario;
    m_dataset = dataset;
    m_overview = {};
    m_overview.workers = gossip::effectiveWorkerCount(scenario);
    m_overview.targetAccuracy = gossip::TargetAccuracyMonitor(scenario).target();
    m_overview.metric = scenario.evaluation.metric;
    m_started = false;
    refresh();
}

void MetricCards::apply(const RunOverview& overview)
{
    const bool over = overview.state != gossip::RunState::running;
    m_overview = overview;
    m_started = true;
    if (m_sinceRefresh.isValid() && m_sinceRefresh.elapsed() < kCardRefreshIntervalMs && !over) {
        return;
    }
    m_sinceRefresh.start();
    refresh();
}

void MetricCards::applyImmediately(const RunOverview& overview)
{
    m_sinceRefresh.invalidate();
    apply(overview);
}

void MetricCards::refresh()
{
    m_cards[0]->setToolTip(targetToolTip(m_overview));
    if (m_scenario.workload == gossip::Workload::training) {
        showAccuracy();
    } else {
        showDistance();
    }
    // Where a partition leaves every worker alone, the second card would repeat the first.
    m_cards[1]->setHidden(m_scenario.workload == gossip::Workload::training && m_overview.partitionedSinceS &&
                          int(m_overview.islands.size()) == m_overview.workers);
    showWorkers();
    showTraffic();
}

/// Describes the target accuracy, if there is one, and when it was reached.
QString MetricCards::targetNote() const
{
    if (m_overview.targetAccuracy <= 0.0) {
        return {};
    }
    const QString target = compactPercentText(m_overview.targetAccuracy);
    const QString note = tr("Target %1").arg(target);
    if (!m_overview.targetReachedS) {
        return note;
    }
    const double timeS = *m_overview.targetReachedS;  // Rounded as in the lessons, which quote it.
    return note + u'\n' +
           (timeS < 60.0 ? tr("reached at %1 s").arg(fixedText(timeS, 1)) : tr("reached at %1").arg(clockText(timeS)));
}

void MetricCards::showAccuracy()
{
    const int samples = m_overview.result ? int(m_overview.result->samples) : m_overview.testImages;
    m_cards[0]->displayAccuracy(scoreCaption(m_scenario, m_overview.metric), samples, percentText(m_overview.accuracy),
                                m_overview.islands.empty() ? targetNote()
                                                           : islandsText(m_overview.islands, m_scenario));
    QStringList note;
    if (m_overview.averagedAccuracy && m_overview.averagedModelAttainable) {
        note << tr("Averaged model %1").arg(percentText(m_overview.averagedAccuracy));
    }
    if (m_overview.singleSiteLimit) {
        note << tr("Single-site limit %1").arg(compactPercentText(*m_overview.singleSiteLimit));
    }
    m_cards[1]->displayAccuracy(tr("Lowest local model"), samples, percentText(m_overview.workerAccuracyMin),
                                note.join(QLatin1Char('\n')));
}

void MetricCards::showDistance()
{
    m_cards[0]->display(tr("Consensus distance"), numberText(m_overview.consensusDistance), {});
    // With push-sum weights, this is not the plain mean of the values on the map.
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(m_scenario.protocol.id);
    const bool isWeighted = protocol != nullptr && (protocol->mixing == gossip::MixingModel::pushes ||
                                                    protocol->mixing == gossip::MixingModel::pushesInTurn);
    m_cards[1]->display(isWeighted ? tr("Weighted mean") : tr("Mean value"), numberText(m_overview.valueMean, 4), {});
}

void MetricCards::showWorkers()
{
    QString value = kNoValueText;
    QStringList note;
    if (m_started || m_scenario.workers.count > 0) {
        value = tr("%1 / %2", "running of all workers").arg(m_started ? m_overview.alive() : 0).arg(m_overview.workers);
    }
    if (!m_started) {
        note << tr("Not started");
    } else if (m_overview.partitionedSinceS) {
        note << tr("Partitioned at %1").arg(timeText(*m_overview.partitionedSinceS));
    } else if (!m_overview.exchanges) {
        note << tr("No communication");
    } else if (m_overview.hasLinkFaults) {
        note << tr("Some links degraded");
        // With a node down in a distributed run, the link state is unknown.
    } else if (m_scenario.clock != gossip::Clock::distributed || m_overview.down.empty()) {
        note << tr("Network OK");
    }
    if (!m_overview.slow.empty()) {
        note << tr("%n slow", nullptr, int(m_overview.slow.size()));
    } else if (m_overview.messageLoss > 0.0) {
        note << tr("%1 lost").arg(percentText(m_overview.messageLoss, 0));
    }
    m_cards[2]->display(tr("Workers"), value, note.join(QLatin1Char('\n')));
}

void MetricCards::showTraffic()
{
    const auto model = gossip::modelBytes(m_scenario, m_dataset, m_overview.bytesSent, m_overview.messagesSent);
    const double computed =
        model ? gossip::allReduceBytes(m_scenario, m_overview.workers, *model, m_overview.steps) : 0.0;
    const std::uint64_t total = m_overview.bytesSent;
    const QString sent = byteCountText(total);
    // Messages that a partition prevents are not a saving.
    if (m_scenario.workload != gossip::Workload::training || m_overview.bytesSent == 0 || computed <= 0.0 ||
        m_overview.partitionedSinceS) {
        const QString messages = tr("%1 messages").arg(QLocale().toString(qulonglong(m_overview.messagesSent)));
        return m_cards[3]->displayRatio(tr("Data sent"), sent, {}, messages);
    }
    const QString ratio = QString::fromStdString(gossip::formatRatio(double(total) / computed));
    m_cards[3]->displayRatio(tr("Data sent"), sent,
                             ratio.startsWith(QLatin1String("1/")) ? tr("%1 of all-reduce").arg(ratio)
                                                                   : tr("%1 × all-reduce").arg(ratio),
                             tr("%1, estimated").arg(byteCountText(std::uint64_t(computed), total)));
}

}  // namespace gossip::ui
