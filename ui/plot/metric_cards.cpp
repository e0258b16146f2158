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

}  // namespace

QString targetToolTip(const RunOverview& facts)
{
    return facts.targetAccuracy > 0.0 && facts.accuracy ? engineText(gossip::targetSplitNote(facts.usedValidation))
                                                        : QString();
}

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
    m_facts = {};
    m_facts.workers = gossip::effectiveWorkerCount(scenario);
    m_facts.targetAccuracy = gossip::TargetAccuracyMonitor(scenario).target();
    m_facts.metric = scenario.evaluation.metric;
    m_started = false;
    refresh();
}

void MetricCards::apply(const RunOverview& facts)
{
    const bool over = facts.state != gossip::RunState::running;
    m_facts = facts;
    m_started = true;
    if (m_sinceRefresh.isValid() && m_sinceRefresh.elapsed() < kCardRefreshIntervalMs && !over) {
        return;
    }
    m_sinceRefresh.start();
    refresh();
}

void MetricCards::applyImmediately(const RunOverview& facts)
{
    m_sinceRefresh.invalidate();
    apply(facts);
}

void MetricCards::refresh()
{
    m_cards[0]->setToolTip(targetToolTip(m_facts));
    if (m_scenario.workload == gossip::Workload::training) {
        showAccuracy();
    } else {
        showDistance();
    }
    // Where a partition leaves every worker alone, the second card would repeat the first.
    m_cards[1]->setHidden(m_scenario.workload == gossip::Workload::training && m_facts.partitionedSinceS &&
                          int(m_facts.islands.size()) == m_facts.workers);
    showWorkers();
    showTraffic();
}

/// Describes the target accuracy, if there is one, and when it was reached.
QString MetricCards::targetNote() const
{
    if (m_facts.targetAccuracy <= 0.0) {
        return {};
    }
    const QString target = compactPercentText(m_facts.targetAccuracy);
    const QString note = tr("Target %1").arg(target);
    if (!m_facts.targetReachedS) {
        return note;
    }
    const double timeS = *m_facts.targetReachedS;  // Rounded as in the lessons, which quote it.
    return note + u'\n' +
           (timeS < 60.0 ? tr("reached at %1 s").arg(fixedText(timeS, 1)) : tr("reached at %1").arg(clockText(timeS)));
}

void MetricCards::showAccuracy()
{
    if (const std::optional<gossip::RunScore>& result = m_facts.result) {
        m_cards[0]->displayAccuracy(scoreCaption(m_scenario, result->metric, result->isOfSeparateModels),
                                    int(result->samples), percentText(result->value),
                                    result->isOfSeparateModels ? islandsText(m_facts.islands, m_scenario)
                                                               : targetNote());
    } else if (m_facts.averagedModelAttainable) {
        m_cards[0]->displayAccuracy(scoreCaption(m_scenario, m_facts.metric, false),
                                    m_facts.testImageCounts.outputModel, percentText(m_facts.accuracy), targetNote());
    } else {
        m_cards[0]->displayAccuracy(scoreCaption(m_scenario, m_facts.metric, true), m_facts.testImageCounts.outputModel,
                                    percentText(m_facts.attainableAccuracy), islandsText(m_facts.islands, m_scenario));
    }
    QStringList note;
    note << tr("Lowest %1").arg(percentText(m_facts.workerAccuracyMin));
    if (m_facts.singleSiteLimit) {
        note << tr("Single-site limit %1").arg(compactPercentText(*m_facts.singleSiteLimit));
    }
    m_cards[1]->displayAccuracy(tr("Local models (mean)"), m_facts.testImageCounts.localModels,
                                percentText(m_facts.workerAccuracyMean), note.join(QLatin1Char('\n')));
}

void MetricCards::showDistance()
{
    m_cards[0]->display(tr("Consensus distance"), numberText(m_facts.consensusDistance), {});
    // With push-sum weights, this is not the plain mean of the values on the map.
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(m_scenario.protocol.id);
    const bool isWeighted = protocol != nullptr && (protocol->mixing == gossip::MixingModel::pushes ||
                                                    protocol->mixing == gossip::MixingModel::pushesInTurn);
    m_cards[1]->display(isWeighted ? tr("Weighted mean") : tr("Mean value"), numberText(m_facts.valueMean, 4), {});
}

void MetricCards::showWorkers()
{
    QString value = kNoValueText;
    QStringList note;
    if (m_started || m_scenario.workers.count > 0) {
        value = tr("%1 / %2", "running of all workers").arg(m_started ? m_facts.alive() : 0).arg(m_facts.workers);
    }
    if (!m_started) {
        note << tr("Not started");
    } else if (m_facts.partitionedSinceS) {
        note << tr("Partitioned at %1").arg(timeText(*m_facts.partitionedSinceS));
    } else if (!m_facts.exchanges) {
        note << tr("No communication");
    } else if (m_facts.hasLinkFaults) {
        note << tr("Some links degraded");
        // With a node down in a distributed run, the link state is unknown.
    } else if (m_scenario.clock != gossip::Clock::distributed || m_facts.down.empty()) {
        note << tr("Network OK");
    }
    if (!m_facts.slow.empty()) {
        note << tr("%n slow", nullptr, int(m_facts.slow.size()));
    } else if (m_facts.messageLoss > 0.0) {
        note << tr("%1 lost").arg(percentText(m_facts.messageLoss, 0));
    }
    m_cards[2]->display(tr("Workers"), value, note.join(QLatin1Char('\n')));
}

void MetricCards::showTraffic()
{
    const auto model = gossip::modelBytes(m_scenario, m_dataset, m_facts.bytesSent, m_facts.messagesSent);
    const double computed = model ? gossip::allReduceBytes(m_facts.workers, *model, m_facts.steps) : 0.0;
    const std::uint64_t total = m_facts.bytesSent + m_facts.extraBytes;
    const QString sent = byteCountText(total);
    m_cards[3]->setToolTip(
        m_facts.extraBytes == 0
            ? QString()
            : tr("Includes %1 for the final averaging or the upload.").arg(byteCountText(m_facts.extraBytes)));
    // Messages that a partition prevents are not a saving.
    if (m_scenario.workload != gossip::Workload::training || m_facts.bytesSent == 0 || computed <= 0.0 ||
        m_facts.partitionedSinceS) {
        const QString messages = tr("%1 messages").arg(QLocale().toString(qulonglong(m_facts.messagesSent)));
        return m_cards[3]->displayRatio(tr("Data sent"), sent, {}, messages);
    }
    const QString ratio = QString::fromStdString(gossip::formatRatio(double(total) / computed));
    m_cards[3]->displayRatio(tr("Data sent"), sent,
                             ratio.startsWith(QLatin1String("1/")) ? tr("%1 of all-reduce").arg(ratio)
                                                                   : tr("%1 × all-reduce").arg(ratio),
                             tr("%1, estimated").arg(byteCountText(std::uint64_t(computed), total)));
}

}  // namespace gossip::ui
