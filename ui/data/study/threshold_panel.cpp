// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/threshold_panel.h"

#include "engine/core/text/format.h"
#include "engine/report/study/study_page.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/model_choice.h"

#include <QGridLayout>
#include <QLocale>
#include <QPushButton>
#include <QSlider>

namespace gossip::ui {

ThresholdPanel::ThresholdPanel(const StudySession& session, ModelChoice& choice)
    : m_session(session),
      m_choice(choice),
      m_controls(new QWidget),
      m_threshold(makePlainLabel({})),
      m_slider(new QSlider(Qt::Horizontal)),
      m_cheapest(makePlainLabel({}, "muted")),
      m_reset(new QPushButton(tr("Reset")))
{
    setRole(m_reset, "link");
    m_slider->setAccessibleName(tr("False alarms"));
    m_slider->setToolTip(tr("The more good parts the model may reject, the fewer defects it misses."));
    m_slider->setPageStep(1);
    auto* controls = new QGridLayout(m_controls);
    controls->setContentsMargins({});
    controls->setColumnStretch(0, 1);
    controls->addWidget(m_threshold, 0, 0);
    controls->addWidget(m_reset, 0, 1);
    controls->addWidget(m_slider, 1, 0, 1, 2);
    controls->addWidget(m_cheapest, 2, 0, 1, 2);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 14, 0, 14);
    row->setSpacing(36);
    row->addWidget(m_controls, 2, Qt::AlignTop);
    for (Number& number : m_numbers) {
        number = {makePlainLabel({}), makePlainLabel({})};
        auto* column = new QVBoxLayout;
        column->setSpacing(4);
        column->addWidget(number.title);
        column->addWidget(number.value);
        column->addStretch();
        row->addLayout(column, 1);
    }

    connect(m_slider, &QSlider::valueChanged, &choice, &ModelChoice::setPoint);
    connect(m_reset, &QPushButton::clicked, this,
            [this] { m_choice.setPoint(int(m_session.study()->defaultPoint())); });
    connect(&choice, &ModelChoice::changed, this, &ThresholdPanel::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ThresholdPanel::refresh);
    refresh();
}

/// Returns the missed defects of the model's site or, without a good class, its balanced accuracy.
QString ThresholdPanel::errorText(const Study& study, const StudyModel& model)
{
    if (!study.data.isScored(model.site)) {
        return tr("Not tested");
    }
    const double wrong = study.arm(model.arm)->bySite[model.site].curve[model.point].error;
    if (!study.data.goodClass) {
        return percentText(1.0 - wrong, 0);
    }
    const double defects = study.data.defects(model.site);
    const auto [low, high] = expectedMisses(study, model);
    return tr("%L1 of %L2 (expect %3 to %4)")
        .arg(qRound64(wrong * defects))
        .arg(qRound64(defects))
        .arg(percentText(low, 0), percentText(high, 0));
}

void ThresholdPanel::refresh()
{
    const std::optional<StudyModel> model = m_choice.model();
    const std::optional<Study>& study = m_session.study();
    const bool hasThreshold = model && study->data.goodClass;
    QStringList titles;
    QStringList values;
    if (model) {
        titles << (hasThreshold ? tr("Missed defects") : tr("Balanced accuracy"));
        values << errorText(*study, *model);
    }
    if (hasThreshold) {
        refreshSlider();
        const auto [low, high] = expectedFalseAlarms(*study, *model);
        titles << tr("False alarms to expect");
        values << tr("%1 to %2").arg(percentText(low), percentText(high));
        if (const std::optional<double> cost = study->costAt(model->arm, model->point)) {
            titles << (study->hasSites() ? tr("Cost per year, all sites") : tr("Cost of errors per year"));
            values << engineText(roundedAmount(*cost, study->prices.currency));
        }
    }
    m_controls->setVisible(hasThreshold);
    for (std::size_t i = 0; i < m_numbers.size(); ++i) {
        m_numbers[i].title->setFont(uiFont(14, true));
        m_numbers[i].title->setText(titles.value(qsizetype(i)));
        m_numbers[i].value->setFont(uiFont(20));
        m_numbers[i].value->setText(values.value(qsizetype(i)));
    }
}

void ThresholdPanel::refreshSlider()
{
    const Study& study = *m_session.study();
    const StudyModel model = *m_choice.model();
    const std::vector<OperatingPoint>& curve = study.arm(model.arm)->bySite[model.site].curve;
    const QString rate = compactPercentText(falseAlarmRateOf(study, model));
    const QSignalBlocker blocker(m_slider);
    m_slider->setRange(0, int(curve.size()) - 1);
    m_slider->setValue(int(model.point));
    m_slider->setAccessibleDescription(rate);
    m_threshold->setFont(uiFont(14, true));
    m_threshold->setText(tr("Reject %1 of the good parts (score from %2)")
                             .arg(rate, QString::fromStdString(formatScore(thresholdOf(study, model)))));
    m_cheapest->setText(engineText(cheapestRateText(study, model.arm)));
    m_reset->setEnabled(model.point != study.defaultPoint());
}

}  // namespace gossip::ui
