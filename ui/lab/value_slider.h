// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>
#include <QSlider>
#include <QString>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <vector>

namespace gossip::ui {

/// A slider over a fixed list of values, with its name and current value shown above or beside it. While it is dragged,
/// it emits valuePicked() at most ten times a second, and otherwise at once.
class ValueSlider : public QWidget {
    Q_OBJECT
public:
    enum class Shape { twoLines, oneLine };

    /// \param values  The selectable values, from left to right.
    /// \param format  Formats a value for its label.
    ValueSlider(const QString& name, std::vector<double> values, std::function<QString(double)> format,
                Shape shape = Shape::twoLines, QWidget* parent = nullptr);

    /// Displays \p value without emitting a signal. Ignored while the user is dragging.
    void showValue(double value);

Q_SIGNALS:
    void valuePicked(double value);

private:
    void report();
    void refresh();

    std::vector<double> m_values;
    std::function<QString(double)> m_format;
    double m_value = 0.0;
    double m_lastReported = 0.0;  ///< The last value that was emitted or set with showValue().
    QLabel* m_label;
    QSlider* m_slider;
    QTimer m_delay;  ///< Limits the rate of the signals during a drag.
};

}  // namespace gossip::ui
