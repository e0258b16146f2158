// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/threshold_panel.h"

#include "engine/experiment/study/study_page.h"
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

namespace {

QString errorCountText(const Proportion& errors)
{
    const QString count =
        ThresholdPanel::tr("%1 of %2")
            .arg(QLocale().toString(qulonglong(errors.count)), QLocale().toString(qulonglong(errors.total)));
    return errors.total == 0 ? count : ThresholdPanel::tr("%1 (%2)").arg(count, percentText(errors.rate(), 0));
}

}  // namespace

ThresholdPanel::ThresholdPanel(const StudySession& session, ModelChoice& choice)
    : m_session(session),
      m_choice(choice),
      m_controls(new QWidget),
      m_threshold(makePlainLabel({})),
      m_slider(new QSlider(Qt::Horizontal)),
      m_origin(makePlainLabel({})),
      m_reset(new QPushButton(tr("Reset")))
{
    setRole(m_reset, "link");
    m_slider->setAccessibleName(tr("Threshold"));
    m_slider->setToolTip(tr("A sample is NG if its defect score reaches the threshold. A lower threshold misses fewer "
                            "defects and gives more false alarms."));
    auto* controls = new QGridLayout(m_controls);
    controls->setContentsMargins({});
    controls->setColumnStretch(0, 1);
    controls->addWidget(m_threshold, 0, 0);
    controls->addWidget(m_reset, 0, 1);
    controls->addWidget(m_slider, 1, 0, 1, 2);
    controls->addWidget(m_origin, 2, 0, 1, 2);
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

    connect(m_slider, &QSlider::valueChanged, this, [this](int index) {
        const StudyModel& model = *m_choice.model();
        m_choice.choose(model, model.curve[std::size_t(index)].threshold);
    });
    connect(m_reset, &QPushButton::clicked, this, [this] { m_choice.choose(*m_choice.model()); });
    connect(&choice, &ModelChoice::changed, this, &ThresholdPanel::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ThresholdPanel::refresh);
    refresh();
}

void ThresholdPanel::refresh()
{
    const StudyModel* model = m_choice.model();
    const bool hasThreshold = model != nullptr && !model->curve.empty();
    QStringList titles;
    QStringList values;
    if (hasThreshold) {
        refreshSlider();
        const OperatingPoint& point = model->curve[m_choice.pointIndex()];
        titles << tr("Missed defects") << tr("False alarms");
        values << errorCountText(point.missed) << errorCountText(point.falseAlarms);
        if (point.yearlyCost) {
            titles << tr("Cost of errors per year");
            values << engineText(roundedAmount(*point.yearlyCost, m_session.study()->prices.currency));
        }
    } else if (model != nullptr) {
        titles << tr("Misclassified");
        values << errorCountText(model->errors);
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
    const std::vector<OperatingPoint>& curve = m_choice.model()->curve;
    const QString threshold = percentText(curve[m_choice.pointIndex()].threshold);
    const bool isByHand = m_choice.thresholdByHand().has_value();
    const QSignalBlocker blocker(m_slider);
    m_slider->setVisible(curve.size() > 1);  // A study on several PCs has counted at one threshold only.
    m_slider->setRange(0, int(curve.size()) - 1);
    m_slider->setValue(int(m_choice.pointIndex()));
    m_slider->setAccessibleDescription(threshold);
    m_threshold->setFont(uiFont(14, true));
    m_threshold->setText(tr("Threshold: %1").arg(threshold));
    setRole(m_origin, isByHand ? "warning" : "muted");
    m_origin->setText(isByHand ? tr("Set by hand. It changes the trial and the export, but not the result.")
                               : tr("The threshold that the study reports."));
    m_reset->setVisible(curve.size() > 1);
    m_reset->setEnabled(isByHand);
}

}  // namespace gossip::ui
