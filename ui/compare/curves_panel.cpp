// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/curves_panel.h"

#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/language.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

CurvesPanel::CurvesPanel(QWidget* parent)
    : QWidget(parent),
      m_metric(new QComboBox(this)),
      m_axisLabel(new QLabel(this)),
      m_axis(new QComboBox(this)),
      m_logarithmic(new QCheckBox(this)),
      m_view(new PlotView(this))
{
    m_metric->setObjectName(QStringLiteral("curveMetric"));
    m_axis->setObjectName(QStringLiteral("curveAxis"));
    m_logarithmic->setObjectName(QStringLiteral("curveLogarithmic"));
    m_metric->addItems(QStringList(3, QString()));
    m_axis->addItems(QStringList(4, QString()));
    m_axisLabel->setBuddy(m_axis);
    auto* row = new QHBoxLayout;
    for (QWidget* control : std::initializer_list<QWidget*>{m_metric, m_axisLabel, m_axis, m_logarithmic}) {
        row->addWidget(control);
    }
    row->addStretch();
    auto* column = new QVBoxLayout(this);
    column->addLayout(row);
    column->addWidget(m_view, 1);
    for (QComboBox* box : {m_metric, m_axis}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        connect(box, &QComboBox::currentIndexChanged, this, &CurvesPanel::showCurves);
    }
    connect(m_logarithmic, &QCheckBox::clicked, this, [this](bool isChecked) {
        m_isLogarithmic = isChecked;
        showCurves();
    });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void CurvesPanel::setCurves(report::CurveSet curves)
{
    m_curves = std::move(curves);
    m_metric->setItemText(0, metricTitleText(m_curves.metric));
    showCurves();
}

void CurvesPanel::showCurves()
{
    const auto axis = report::CurveAxis(m_axis->currentIndex());
    const auto isEmpty = [](const report::Line& line) { return line.points.empty(); };
    report::LineFigure chart = report::curveFigure(m_curves, report::CurveMetric(m_metric->currentIndex()), axis);
    if (std::ranges::all_of(chart.lines, isEmpty)) {  // Runs that only average have no other metric.
        report::LineFigure distance = report::curveFigure(m_curves, report::CurveMetric::consensusDistance, axis);
        if (!std::ranges::all_of(distance.lines, isEmpty)) {
            chart = std::move(distance);
        }
    }
    using Scale = report::Axis::Scale;
    m_logarithmic->setChecked(m_isLogarithmic.value_or(chart.x.scale == Scale::logarithmic));
    chart.x.scale = m_logarithmic->isChecked() ? Scale::logarithmic : Scale::linear;
    m_view->setFigure(std::move(chart));
}

void CurvesPanel::retranslate()
{
    const QStringList metrics{metricTitleText(m_curves.metric), tr("Training loss"), tr("Parameter divergence")};
    for (int i = 0; i < m_metric->count(); ++i) {
        m_metric->setItemText(i, metrics[i]);
    }
    const QStringList axes{tr("Time"), tr("Data sent"), tr("Steps"), tr("Epochs")};
    for (int i = 0; i < m_axis->count(); ++i) {
        m_axis->setItemText(i, axes[i]);
    }
    m_axisLabel->setText(tr("X axis"));
    m_logarithmic->setText(tr("Log x axis"));
    m_view->setAccessibleName(tr("Learning curves"));
    explainControl(m_metric, tr("Metric"),
                   tr("Selects what the curves show. Each is the mean over seeds, with a band for its 95 % confidence "
                      "interval if there are three or more."));
    explainControl(m_axis, m_axisLabel->text(),
                   tr("Selects the horizontal axis. Time compares speed, data sent compares network cost, and steps or "
                      "epochs compare progress per update."));
    explainControl(m_logarithmic, m_logarithmic->text(),
                   tr("Makes the horizontal axis logarithmic. Short runs then stay readable next to long ones."));
}

}  // namespace gossip::ui
