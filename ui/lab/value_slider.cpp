// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/value_slider.h"

#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/sidebar_row.h"

#include <QSignalBlocker>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {
constexpr int kSliderThrottleMs = 100;
constexpr Px kSliderValueWidth(80);  // It is fixed, so that the slider does not move under the pointer.
}  // namespace

ValueSlider::ValueSlider(const QString& name, std::vector<double> values, std::function<QString(double)> format,
                         Shape shape, QWidget* parent)
    : QWidget(parent),
      m_values(std::move(values)),
      m_format(std::move(format)),
      m_label(new QLabel(this)),
      m_slider(new QSlider(Qt::Horizontal, this))
{
    m_slider->setRange(0, int(m_values.size()) - 1);
    m_slider->setPageStep(std::max(1, int(m_values.size()) / 10));
    m_slider->setAccessibleName(name);
    setRole(m_label, "title");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    if (shape == Shape::oneLine) {
        QWidget* row = makeSidebarRow(name, m_slider);
        row->layout()->addWidget(m_label);
        column->addWidget(row);
        m_label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        const auto fitValue = [this] { m_label->setFixedWidth(kSliderValueWidth.rounded()); };
        connect(&ThemeStore::instance(), &ThemeStore::changed, this, fitValue);
        fitValue();
    } else {
        auto* nameLabel = new QLabel(name);
        setRole(nameLabel, "muted");
        auto* labels = new QHBoxLayout;
        labels->addWidget(nameLabel, 1);
        labels->addWidget(m_label);
        column->addLayout(labels);
        column->addWidget(m_slider);
    }
    m_delay.setSingleShot(true);
    m_delay.setInterval(kSliderThrottleMs);
    connect(m_slider, &QSlider::valueChanged, this, [this](int index) {
        m_value = m_values[std::size_t(index)];
        refresh();
        if (!m_slider->isSliderDown()) {
            report();
        } else if (!m_delay.isActive()) {
            m_delay.start();
        }
    });
    connect(&m_delay, &QTimer::timeout, this, &ValueSlider::report);
    connect(m_slider, &QSlider::sliderReleased, this, &ValueSlider::report);
}

void ValueSlider::report()
{
    m_delay.stop();
    if (m_value != m_lastReported) {  // The slider may have returned to its previous value.
        m_lastReported = m_value;
        Q_EMIT valuePicked(m_value);
    }
}

void ValueSlider::showValue(double value)
{
    if (m_slider->isSliderDown()) {
        return;
    }
    const auto nearest = std::min_element(m_values.begin(), m_values.end(), [value](double a, double b) {
        return std::abs(a - value) < std::abs(b - value);
    });
    const QSignalBlocker blocker(m_slider);
    m_slider->setValue(int(nearest - m_values.begin()));
    m_value = value;
    m_lastReported = value;
    refresh();
}

void ValueSlider::refresh()
{
    m_label->setText(m_format(m_value));
    m_slider->setAccessibleDescription(m_label->text());
}

}  // namespace gossip::ui
