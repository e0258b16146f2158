// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/inspection_panel.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/prices/price_form.h"
#include "ui/common/prices/price_store.h"
#include "ui/common/same_data.h"
#include "ui/plot/metric_cards.h"
#include "ui/results/threshold_chart.h"
#include "ui/session/run_session.h"
#include "ui/session/scenario_document.h"

#include <gossip/metrics/threshold.h>
#include <gossip/model_io/model_file.h>

#include <QComboBox>
#include <QHBoxLayout>
#include <QLocale>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSlider>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>
#include <vector>

namespace gossip::ui {

namespace {

constexpr int kSaveRuleDelayMs = 400;  // Wait until the slider has come to rest.

/// Formats a measured rate with its confidence interval, for example "2.5 %, in use 0.9 to 7.1 %".
QString rateWithIntervalText(const gossip::Proportion& share)
{
    const gossip::ConfidenceInterval limits = gossip::confidenceIntervalOf(share);
    //: %1 is a rate that was measured, %2 and %3 the limits between which the true one lies
    return InspectionPanel::tr("%1\nin production %2 to %3")
        .arg(percentText(share.rate()), percentText(limits.low), percentText(limits.high));
}

QString countOutOfText(const gossip::Proportion& share)
{
    return InspectionPanel::tr("%1 of %2", "a count and of how many")
        .arg(QLocale().toString(qulonglong(share.count)), QLocale().toString(qulonglong(share.total)));
}

std::string modelPathInFolder(const std::string& folder)
{
    return folder + "/model.onnx";
}

}  // namespace

/// Computes the inspection results for a live run's model. Also evaluates the model on the validation set, if there is
/// one.
std::optional<gossip::Inspection> InspectionPanel::computeInspection(const Source& source, int good,
                                                                     const std::atomic<bool>& canceled)
{
    gossip::Result<gossip::Evaluation> validation = gossip::Evaluation();
    if (source.data->validation.count() > 0) {
        const auto shouldContinue = [&canceled](double) { return !canceled; };
        validation = source.run->evaluate({source.worker},
                                          {.progress = shouldContinue, .onValidation = true, .probabilities = true});
    }
    return validation ? gossip::computeInspection(*source.data, good, *source.evaluation, *validation) : std::nullopt;
}

InspectionPanel::InspectionPanel(RunSession* run, ScenarioDocument* document, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_document(document),
      m_classLabel(makeRoleLabel({}, this)),
      m_class(new QComboBox(this)),
      m_cardRow(new QWidget(this)),
      m_curve(new QWidget(this)),
      m_chart(new ThresholdChart(m_curve)),
      m_fewerMissesLabel(makeRoleLabel(QStringLiteral("muted"), m_curve)),
      m_threshold(new QSlider(Qt::Horizontal, m_curve)),
      m_fewerAlarmsLabel(makeRoleLabel(QStringLiteral("muted"), m_curve)),
      m_thresholdText(makeRoleLabel(QStringLiteral("title"), m_curve)),
      m_cost(makeRoleLabel({}, this)),
      m_noMiss(new QPushButton(this)),
      m_cheapest(new QPushButton(this)),
      m_prices(new PriceForm(this)),
      m_conclusions(makeRoleLabel(QStringLiteral("muted"), this))
{
    m_class->setObjectName(QStringLiteral("goodClass"));
    m_class->setSizeAdjustPolicy(QComboBox::AdjustToContents);  // The class names change with every run.
    m_threshold->setObjectName(QStringLiteral("threshold"));
    m_noMiss->setObjectName(QStringLiteral("withoutMiss"));
    m_cheapest->setObjectName(QStringLiteral("cheapest"));
    m_cost->setObjectName(QStringLiteral("thresholdCost"));
    m_cost->setTextFormat(Qt::PlainText);
    makeLayout();
    connectControls();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

InspectionPanel::~InspectionPanel()
{
    *m_canceled = true;
}

void InspectionPanel::makeLayout()
{
    m_conclusions->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* cards = new QHBoxLayout(m_cardRow);
    cards->setContentsMargins(0, 0, 0, 0);
    cards->setSpacing(8);
    for (MetricCard*& card : m_cards) {
        card = new MetricCard(m_cardRow);
        cards->addWidget(card, 1);
    }
    auto* row = new QHBoxLayout;
    row->setSpacing(20);
    row->addWidget(makeCurve(), 1);
    row->addLayout(makeForm(), 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(m_cardRow);
    column->addLayout(row, 1);
    column->addWidget(m_conclusions);
    column->addStretch();
}

QWidget* InspectionPanel::makeCurve()
{
    for (QLabel* label : {m_fewerMissesLabel, m_fewerAlarmsLabel, m_thresholdText}) {
        label->setWordWrap(false);
    }
    auto* slider = new QHBoxLayout;
    slider->setSpacing(8);
    slider->addWidget(m_fewerMissesLabel);
    slider->addWidget(m_threshold, 1);
    slider->addWidget(m_fewerAlarmsLabel);
    auto* column = new QVBoxLayout(m_curve);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addWidget(m_chart, 1);
    column->addLayout(slider);
    column->addWidget(m_thresholdText);
    return m_curve;
}

QLayout* InspectionPanel::makeForm()
{
    m_classLabel->setBuddy(m_class);
    auto* choices = new QHBoxLayout;
    choices->setSpacing(8);
    choices->addWidget(m_classLabel);
    choices->addWidget(m_class);
    choices->addStretch();
    choices->addWidget(m_noMiss);
    choices->addWidget(m_cheapest);
    auto* form = new QVBoxLayout;
    form->setSpacing(8);
    form->addLayout(choices);
    form->addWidget(m_prices);
    form->addWidget(m_cost);
    form->addStretch();
    return form;
}

void InspectionPanel::connectControls()
{
    connect(m_class, &QComboBox::activated, this, &InspectionPanel::chooseGoodClass);
    connect(m_document, &ScenarioDocument::changed, this, &InspectionPanel::onDocumentChanged);
    connect(m_chart, &ThresholdChart::pointPicked, m_threshold, &QSlider::setValue);
    connect(m_threshold, &QSlider::valueChanged, this, &InspectionPanel::showSelectedThreshold);
    connect(m_threshold, &QSlider::valueChanged, &m_saveTimer, qOverload<>(&QTimer::start));
    m_saveTimer.setSingleShot(true);
    m_saveTimer.setInterval(kSaveRuleDelayMs);
    connect(&m_saveTimer, &QTimer::timeout, this, &InspectionPanel::saveRule);
    connect(m_noMiss, &QPushButton::clicked, this,
            [this] { m_threshold->setValue(int(gossip::zeroMissIndex(*m_inspection))); });
    connect(m_cheapest, &QPushButton::clicked, this,
            [this] { m_threshold->setValue(int(gossip::lowestCostIndex(*m_inspection, PriceStore::assumptions()))); });
    connect(&PriceStore::instance(), &PriceStore::changed, this, &InspectionPanel::refresh);
}

gossip::InspectionRule InspectionPanel::rule() const
{
    return m_inspection ? gossip::InspectionRule{m_inspection->goodClass, selectedPoint().threshold}
                        : gossip::InspectionRule();
}

std::optional<gossip::Inspection> InspectionPanel::outputModelInspection() const
{
    std::optional<gossip::Inspection> selected = m_source.worker < 0 ? m_inspection : std::nullopt;
    if (selected) {
        selected->selectedIndex = std::size_t(m_threshold->value());
    }
    return selected;
}

std::optional<gossip::ProductionForecast> InspectionPanel::lineOutcome() const
{
    return m_inspection ? std::optional(gossip::forecastProduction(m_inspection->test, selectedPoint().test,
                                                                   PriceStore::assumptions()))
                        : std::nullopt;
}

const gossip::ThresholdPoint& InspectionPanel::selectedPoint() const
{
    return m_inspection->curve[std::size_t(m_threshold->value())];
}

void InspectionPanel::clear()
{
    m_source = {};
    m_goodClass.reset();
    m_isStale = m_job.isBusy();
    setInspection({});
}

void InspectionPanel::setEvaluation(const gossip::Evaluation& evaluation, int worker)
{
    m_source = {{}, m_run->engineRun(), m_run->dataset(), m_run->folder().toStdString(), worker};
    m_goodClass.reset();
    if (!evaluation.probabilities.empty()) {
        m_source.evaluation = std::make_shared<const gossip::Evaluation>(evaluation);
        m_goodClass = goodClassOf(isEditable() ? m_document->scenario() : m_run->scenario());
    }
    recompute();
}

/// Returns true if the edited scenario uses the same data as the run, so that the good class can be stored in it.
bool InspectionPanel::isEditable() const
{
    return m_source.evaluation && haveSameData(m_document->scenario(), m_run->scenario());
}

std::optional<int> InspectionPanel::goodClassOf(const gossip::Scenario& scenario) const
{
    return gossip::findGoodClass(m_source.data->classNames, scenario.dataset.import.goodClass);
}

void InspectionPanel::chooseGoodClass(int number)
{
    gossip::Scenario scenario = m_document->scenario();
    scenario.dataset.import.goodClass = m_source.data->classNames[std::size_t(number)];
    m_document->edit(scenario, {tr("Good class"), "dataset.import.good_class", ScenarioChange::analysisOnly});
}

void InspectionPanel::onDocumentChanged()
{
    if (isEditable() && goodClassOf(m_document->scenario()) != m_goodClass) {
        m_goodClass = goodClassOf(m_document->scenario());
        recompute();
        m_saveTimer.start();
    }
    refresh();
}

void InspectionPanel::recompute()
{
    if (m_job.isBusy()) {
        m_isStale = true;
        return;
    }
    if (m_source.evaluation ? !m_goodClass : m_source.folder.empty()) {
        return setInspection({});
    }
    m_job.start([this, source = m_source, good = m_goodClass.value_or(0),
                 canceled = m_canceled]() -> BackgroundJob::Completion {
        auto found =
            source.evaluation ? computeInspection(source, good, *canceled) : gossip::readInspection(source.folder);
        if (found && source.worker < 0) {
            gossip::selectStoredThreshold(*found, modelPathInFolder(source.folder));
        }
        return
            [this, found = std::move(found)] { std::exchange(m_isStale, false) ? recompute() : setInspection(found); };
    });
}

/// Writes the good class and the threshold into the run's model file, where prediction reads them.
void InspectionPanel::saveRule()
{
    if (m_job.isBusy()) {
        return m_saveTimer.start();
    }
    if (!m_inspection || m_source.worker >= 0 || m_run->summary() == nullptr) {
        return;
    }
    const bool begun = m_saveJob.start(
        [this, file = modelPathInFolder(m_source.folder), rule = rule()]() -> BackgroundJob::Completion {
            const gossip::Result<void> kept = gossip::ModelFile::setInspection(file, rule);
            return [this, kept] {
                m_saveError = kept ? QString() : engineText(kept.error());
                refresh();
            };
        });
    if (!begun) {
        m_saveTimer.start();
    }
}

void InspectionPanel::setInspection(std::optional<gossip::Inspection> inspection)
{
    m_inspection = std::move(inspection);
    if (m_inspection) {
        const QSignalBlocker blocker(m_threshold);
        m_threshold->setRange(0, int(m_inspection->curve.size()) - 1);
        m_threshold->setValue(int(m_inspection->selectedIndex));
    }
    refresh();
    Q_EMIT inspectionChanged();
}

void InspectionPanel::fillClasses()
{
    QStringList names;
    int chosen = -1;
    if (m_source.evaluation) {
        for (const std::string& name : m_source.data->classNames) {
            names << classText(name, m_source.data->classNames);
        }
        chosen = m_goodClass.value_or(-1);
    } else if (m_inspection) {
        std::vector<std::string> classNames;
        if (m_run->summary() != nullptr) {
            for (const gossip::ClassScore& score : m_run->summary()->classes) {
                classNames.push_back(score.name);
            }
        }
        names << classText(m_inspection->goodClass, classNames);
        chosen = 0;
    }
    m_class->clear();
    m_class->addItems(names);
    m_class->setCurrentIndex(chosen);
    m_class->setEnabled(isEditable());
}

void InspectionPanel::refresh()
{
    fillClasses();
    const bool canChoose = m_source.evaluation != nullptr || m_inspection;
    m_class->setVisible(canChoose);
    m_classLabel->setVisible(canChoose);
    const bool isZeroMissAttainable = !m_inspection || gossip::isAttainable(gossip::zeroMissOutcome(*m_inspection));
    m_noMiss->setText(isZeroMissAttainable ? tr("No missed defects") : tr("No missed defects (not attainable)"));
    m_cheapest->setText(PriceStore::assumptions().hasPrices() ? tr("Lowest cost") : tr("Balanced"));
    for (QWidget* part : std::initializer_list<QWidget*>{m_cardRow, m_curve, m_noMiss, m_cheapest, m_prices, m_cost}) {
        part->setVisible(m_inspection.has_value());
    }
    m_conclusions->setText(!canChoose
                               ? tr("Missed defects and false alarms appear here once the model has been evaluated.")
                           : m_goodClass ? tr("The test set needs both good and defective parts for this analysis.")
                                         : tr("Choose the good class to see missed defects and false alarms."));
    if (m_inspection) {
        showSelectedThreshold();
    } else {
        Q_EMIT outcomeChanged();
    }
}

void InspectionPanel::showSelectedThreshold()
{
    const gossip::ThresholdPoint& point = selectedPoint();
    m_chart->setInspection(m_inspection, std::size_t(m_threshold->value()));
    m_thresholdText->setText(tr("Threshold: %1").arg(thresholdPercentText(point.threshold)));
    m_cost->setText(costText());
    const gossip::ProductionForecast line = *this->lineOutcome();
    m_cards[0]->display(tr("Missed defects"), countOutOfText(m_inspection->misses(point)),
                        rateWithIntervalText(m_inspection->misses(point)));
    m_cards[1]->display(tr("Rejected per 1,000 parts"), fixedText(line.rejected(), 0),
                        tr("%1 of them defective").arg(percentText(line.precision(), 0)));
    m_cards[2]->display(tr("False alarms"), countOutOfText(m_inspection->falseAlarms(point)),
                        rateWithIntervalText(m_inspection->falseAlarms(point)));
    m_cheapest->setVisible(gossip::hasEnoughPieces(m_inspection->selectionPieces()));
    QStringList sentences;
    if (!m_saveError.isEmpty()) {
        sentences << m_saveError;
    }
    for (const gossip::LocalizedText& sentence :
         gossip::inspectionConclusions(*m_inspection, point, PriceStore::assumptions())) {
        sentences << engineText(sentence);
    }
    m_conclusions->setText(sentences.join(QLatin1Char(' ')));
    Q_EMIT outcomeChanged();
}

/// Returns the cost of the mistakes at the selected threshold with its range, per year if the prices allow it.
QString InspectionPanel::costText() const
{
    const gossip::ProductionAssumptions line = PriceStore::assumptions();
    if (!line.hasPrices()) {
        return tr("Enter your prices to see the cost.");
    }
    const auto withRange = [&line](double cost, const gossip::ConfidenceInterval& range) {
        //: %1 is an estimated cost, %2 and %3 the limits between which the true one lies
        return tr("%1 (in production %2 to %3)")
            .arg(moneyText(cost, line.currency), moneyText(range.low, line.currency),
                 moneyText(range.high, line.currency));
    };
    const gossip::ThresholdPoint& point = selectedPoint();
    if (const auto range = gossip::yearlyCostRangeAt(*m_inspection, point, line)) {
        QString text =
            tr("Cost of errors per year: %1").arg(withRange(*gossip::yearlyCostAt(*m_inspection, point, line), *range));
        if (const std::optional<double> today = gossip::todaysYearlyCost(line)) {
            text += QLatin1Char('\n') +
                    tr("Today, including the cost of inspection: %1").arg(moneyText(*today, line.currency));
        }
        return text;
    }
    const QString cost = withRange(lineOutcome()->cost, gossip::costRangeAt(*m_inspection, point, line));
    return line.defectsPerThousand > 0.0 ? tr("Cost per 1,000 parts: %1").arg(cost)
                                         : tr("Cost per 1,000 parts, at the test set's defect rate: %1").arg(cost);
}

void InspectionPanel::retranslate()
{
    m_classLabel->setText(tr("Good class:"));
    m_fewerMissesLabel->setText(tr("fewer misses"));
    m_fewerAlarmsLabel->setText(tr("fewer false alarms"));
    m_class->setAccessibleName(tr("Good class"));
    m_threshold->setAccessibleName(tr("Threshold"));
    m_chart->setAccessibleName(tr("Missed defects versus false alarms"));
    setHelpTexts();
    refresh();
}

void InspectionPanel::setHelpTexts()
{
    m_class->setWhatsThis(tr("The class of good parts; all other classes count as defects. The choice is saved in the "
                             "scenario and can be undone."));
    m_chart->setWhatsThis(tr("Shows the trade-off at each threshold: lower means fewer missed defects, further left "
                             "means fewer false alarms. Click to select the nearest threshold."));
    m_threshold->setWhatsThis(tr("A part is rejected if its defect probability reaches the threshold. A lower "
                                 "threshold misses fewer defects and rejects more good parts."));
    m_noMiss->setWhatsThis(
        tr("Chooses the highest threshold that misses no defect of the validation set, or of the test set if there is "
           "no validation set. It is not attainable if that threshold rejects more than half of the good parts or "
           "still misses test defects."));
    m_cheapest->setWhatsThis(
        tr("Chooses the threshold at which mistakes cost least at your prices, or without prices the one with the "
           "lowest sum of both rates. It uses the validation set if there is one, and needs at least %1 defects and %1 "
           "good parts.")
            .arg(gossip::kMinPiecesPerClass));
}

}  // namespace gossip::ui
