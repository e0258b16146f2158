// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/inspection_panel.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/same_data.h"
#include "ui/plot/metric_cards.h"
#include "ui/results/threshold_chart.h"
#include "ui/session/run_session.h"
#include "ui/session/scenario_document.h"

#include <gossip/model_io/model_file.h>

#include <QComboBox>
#include <QDoubleSpinBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLocale>
#include <QPushButton>
#include <QSettings>
#include <QSignalBlocker>
#include <QSlider>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr double kMaxDefectsPerThousand = 999.0;  // A line without any good pieces has nothing to sort.
constexpr double kMaxMistakePrice = 1e9;
constexpr int kSaveRuleDelayMs = 400;  // Wait until the slider has come to rest.

/// A production line parameter that the user enters, with its settings key.
struct LineTermField {
    const char* name;
    const char* key;
    double maximum;
};
constexpr std::array kLineTermFields{
    LineTermField{"defectsPerThousand", "inspection/defects per thousand", kMaxDefectsPerThousand},
    LineTermField{"missPrice", "inspection/price of a miss", kMaxMistakePrice},
    LineTermField{"falseAlarmPrice", "inspection/price of a false alarm", kMaxMistakePrice}};

/// Formats a measured rate with its confidence interval, for example "2.5 %, in use 0.9 to 7.1 %".
QString rateWithIntervalText(const gossip::Proportion& share)
{
    const gossip::ConfidenceInterval limits = gossip::confidenceIntervalOf(share);
    //: %1 is a rate that was measured, %2 and %3 the limits between which the true one lies
    return InspectionPanel::tr("%1\nin use %2 to %3")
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

/// Returns the curve index of the threshold stored in the model file, if it is on the curve and for the same good
/// class. Otherwise returns the index of the proposed threshold.
std::size_t storedThresholdIndex(const gossip::Inspection& inspection, const std::string& file)
{
    const auto model = gossip::ModelFile::read(file);
    if (!model || (*model)->inspection().goodClass != inspection.goodClass) {
        return inspection.selectedIndex;
    }
    const auto found = std::find_if(inspection.curve.begin(), inspection.curve.end(),
                                    [kept = (*model)->inspection().threshold](const gossip::ThresholdPoint& point) {
                                        return point.threshold == kept;
                                    });
    return found == inspection.curve.end() ? inspection.selectedIndex : std::size_t(found - inspection.curve.begin());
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
      m_lineForm(new QWidget(this)),
      m_thresholdText(makeRoleLabel(QStringLiteral("title"), m_lineForm)),
      m_noMiss(new QPushButton(m_lineForm)),
      m_cheapest(new QPushButton(m_lineForm)),
      m_conclusions(makeRoleLabel(QStringLiteral("muted"), this))
{
    m_class->setObjectName(QStringLiteral("goodClass"));
    m_class->setSizeAdjustPolicy(QComboBox::AdjustToContents);  // The class names change with every run.
    m_threshold->setObjectName(QStringLiteral("threshold"));
    m_noMiss->setObjectName(QStringLiteral("withoutMiss"));
    m_cheapest->setObjectName(QStringLiteral("cheapest"));
    for (std::size_t i = 0; i < kLineTermFields.size(); ++i) {
        m_termLabels[i] = makeRoleLabel({}, m_lineForm);
        m_terms[i] = new QDoubleSpinBox(m_lineForm);
        m_terms[i]->setObjectName(QLatin1String(kLineTermFields[i].name));
        m_terms[i]->setRange(0.0, kLineTermFields[i].maximum);
        m_terms[i]->setDecimals(i == 0 ? 1 : 2);
        m_terms[i]->setValue(QSettings().value(QLatin1String(kLineTermFields[i].key), 0.0).toDouble());
        m_termLabels[i]->setBuddy(m_terms[i]);
    }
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
    row->addWidget(makeCurve(), 3);
    row->addLayout(makeForm(), 2);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(m_cardRow);
    column->addLayout(row, 1);
    column->addWidget(m_conclusions);
    column->addStretch();
}

QWidget* InspectionPanel::makeCurve()
{
    for (QLabel* end : {m_fewerMissesLabel, m_fewerAlarmsLabel}) {
        end->setWordWrap(false);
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
    return m_curve;
}

QLayout* InspectionPanel::makeForm()
{
    m_classLabel->setBuddy(m_class);
    auto* classes = new QHBoxLayout;
    classes->setSpacing(8);
    classes->addWidget(m_classLabel);
    classes->addWidget(m_class);
    classes->addStretch();
    auto* choices = new QHBoxLayout;
    choices->setSpacing(8);
    choices->addWidget(m_thresholdText, 1);
    choices->addWidget(m_noMiss);
    choices->addWidget(m_cheapest);
    auto* line = new QGridLayout(m_lineForm);
    line->setContentsMargins(0, 0, 0, 0);
    line->setColumnStretch(0, 1);
    line->setVerticalSpacing(6);
    line->addLayout(choices, 0, 0, 1, 2);
    for (std::size_t i = 0; i < kLineTermFields.size(); ++i) {
        line->addWidget(m_termLabels[i], 1 + int(i), 0);
        line->addWidget(m_terms[i], 1 + int(i), 1);
    }
    auto* form = new QVBoxLayout;
    form->setSpacing(8);
    form->addLayout(classes);
    form->addWidget(m_lineForm);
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
            [this] { m_threshold->setValue(int(gossip::lowestCostIndex(*m_inspection, terms()))); });
    for (QDoubleSpinBox* term : m_terms) {
        connect(term, &QDoubleSpinBox::valueChanged, this, &InspectionPanel::saveTerms);
    }
}

gossip::ProductionAssumptions InspectionPanel::terms() const
{
    return {m_terms[0]->value(), m_terms[1]->value(), m_terms[2]->value()};
}

gossip::InspectionRule InspectionPanel::rule() const
{
    return m_inspection ? gossip::InspectionRule{m_inspection->goodClass, selectedPoint().threshold}
                        : gossip::InspectionRule();
}

std::optional<gossip::ProductionForecast> InspectionPanel::lineOutcome() const
{
    return m_inspection ? std::optional(gossip::forecastProduction(m_inspection->test, selectedPoint().test, terms()))
                        : std::nullopt;
}

const gossip::ThresholdPoint& InspectionPanel::selectedPoint() const
{
    return m_inspection->curve[std::size_t(m_threshold->value())];
}

void InspectionPanel::saveTerms()
{
    for (std::size_t i = 0; i < kLineTermFields.size(); ++i) {
        QSettings().setValue(QLatin1String(kLineTermFields[i].key), m_terms[i]->value());
    }
    retranslate();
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
            found->selectedIndex = storedThresholdIndex(*found, modelPathInFolder(source.folder));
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
        names << engineText(m_inspection->goodClass);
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
    for (QWidget* part : {m_cardRow, m_curve, m_lineForm}) {
        part->setVisible(m_inspection.has_value());
    }
    m_conclusions->setText(
        !canChoose    ? tr("Once the model has been evaluated, missed defects and false alarms stand here.")
        : m_goodClass ? tr("Among the tests is no good piece, or no defect: nothing can be said.")
                      : tr("Choose the class that is no defect: then missed defects and false alarms stand here."));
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
    m_thresholdText->setText(tr("Threshold: %1").arg(numberText(point.threshold, 2)));
    const gossip::ProductionForecast line = *this->lineOutcome();
    m_cards[0]->display(tr("Missed defects"), countOutOfText(m_inspection->misses(point)),
                        rateWithIntervalText(m_inspection->misses(point)));
    m_cards[1]->display(tr("To look at again"), fixedText(line.rejected(), 0),
                        tr("of 1,000 pieces;\n%1 of them defective").arg(percentText(line.precision(), 0)));
    m_cards[2]->display(tr("False alarms"), countOutOfText(m_inspection->falseAlarms(point)),
                        rateWithIntervalText(m_inspection->falseAlarms(point)));
    const bool isEnough = gossip::hasEnoughPieces(m_inspection->selectionPieces());
    m_cheapest->setEnabled(isEnough);
    QStringList sentences;
    if (!m_saveError.isEmpty()) {
        sentences << m_saveError;
    }
    for (const gossip::LocalizedText& sentence : gossip::inspectionConclusions(*m_inspection, point)) {
        sentences << engineText(sentence);
    }
    m_conclusions->setText(sentences.join(QLatin1Char(' ')));
    Q_EMIT outcomeChanged();
}

void InspectionPanel::retranslate()
{
    m_classLabel->setText(tr("Good class:"));
    m_fewerMissesLabel->setText(tr("fewer misses"));
    m_fewerAlarmsLabel->setText(tr("fewer false alarms"));
    m_noMiss->setText(tr("No miss at all"));
    m_cheapest->setText(terms().hasPrices() ? tr("Cheapest") : tr("Balanced"));
    m_termLabels[0]->setText(tr("Defects per 1,000 on your line"));
    m_termLabels[1]->setText(tr("A missed defect costs"));
    m_termLabels[2]->setText(tr("A false alarm costs"));
    m_terms[0]->setSpecialValueText(tr("as tested", "as many defects as among the test pictures"));
    for (std::size_t i = 0; i < kLineTermFields.size(); ++i) {
        m_terms[i]->setAccessibleName(m_termLabels[i]->text());
    }
    m_terms[1]->setSpecialValueText(QStringLiteral(" "));  // No price has been entered.
    m_terms[2]->setSpecialValueText(QStringLiteral(" "));
    m_class->setAccessibleName(tr("Class that is no defect"));
    m_threshold->setAccessibleName(tr("Threshold"));
    m_chart->setAccessibleName(tr("Missed defects against false alarms"));
    setHelpTexts();
    refresh();
}

void InspectionPanel::setHelpTexts()
{
    m_class->setWhatsThis(tr("The class that is no defect; all others count as defects. The scenario keeps the choice, "
                             "and it can be undone."));
    m_chart->setWhatsThis(
        tr("Shows what each threshold leads to: the lower, the fewer defects pass; the further left, the fewer good "
           "pieces are sorted out. A click chooses the nearest threshold."));
    m_threshold->setWhatsThis(
        tr("From how much suspicion on a piece is sorted out and looked at again. To the left more pieces are, and "
           "fewer defects pass."));
    m_noMiss->setWhatsThis(tr("Chooses the highest threshold that lets no defect pass. The figures tell how many good "
                              "pieces are then looked at in vain."));
    m_cheapest->setWhatsThis(
        tr("Chooses the threshold at which mistakes cost least by your prices; without prices the one at which both "
           "rates together are lowest. It needs at least %1 defects and %1 good pieces.")
            .arg(gossip::kMinPiecesPerClass));
    m_terms[0]->setWhatsThis(
        tr("How many of 1,000 pieces on your line are defective. Where defects are rare, most alarms are false ones."));
    m_terms[1]->setWhatsThis(
        tr("What it costs when a defect reaches the customer. Left empty, both kinds of mistakes weigh the same."));
    m_terms[2]->setWhatsThis(
        tr("What it costs to look at a good piece again. Left empty, both kinds of mistakes weigh the same."));
}

}  // namespace gossip::ui
