// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <gossip/report/curves.h>

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>

#include <optional>

namespace gossip::ui {

/// The learning curves of a comparison, with the choice of the metric and of the x axis.
class CurvesPanel : public QWidget {
    Q_OBJECT
public:
    explicit CurvesPanel(QWidget* parent = nullptr);

    void setCurves(report::CurveSet curves);
    [[nodiscard]] const PlotView& view() const { return *m_view; }

private:
    void showCurves();
    void retranslate();

    report::CurveSet m_curves;
    std::optional<bool> m_isLogarithmic;  ///< Unset until the user chooses; the curves decide until then.
    QComboBox* m_metric;
    QLabel* m_axisLabel;
    QComboBox* m_axis;
    QCheckBox* m_logarithmic;
    PlotView* m_view;
};

}  // namespace gossip::ui
