// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractButton>
#include <QApplication>
#include <QElapsedTimer>
#include <QMouseEvent>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <thread>
#include <vector>

/// What the benchmarks of the window's responsiveness share.
namespace gossip::ui {

inline double quantile(std::vector<double> values, double share)
{
    if (values.empty()) {
        return 0.0;
    }
    std::sort(values.begin(), values.end());
    return values[std::size_t(share * double(values.size() - 1))];
}

/// Watches one widget's paints and one button's clicks.
class Observer : public QObject {
public:
    Observer(QWidget* painted, QAbstractButton* clicked) : m_painted(painted), m_clicked(clicked)
    {
        painted->installEventFilter(this);
        clicked->installEventFilter(this);
        m_clock.start();
    }
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (watched == m_painted && event->type() == QEvent::Resize) {
            isPainted = false;
        }
        if (watched == m_painted && event->type() == QEvent::Paint) {
            frames.push_back(nowMs());
            isPainted = true;
        }
        if (watched == m_clicked && event->type() == QEvent::MouseButtonRelease) {
            m_released = true;
        }
        if (watched == m_clicked && event->type() == QEvent::Paint && m_released) {
            m_released = false;
            clickLatenciesMs.push_back(nowMs() - postedMs.load());
        }
        return false;
    }
    double nowMs() const { return double(m_clock.nsecsElapsed()) * 1e-6; }

    std::atomic<double> postedMs{0.0};
    std::vector<double> frames;
    std::vector<double> clickLatenciesMs;
    bool isPainted = false;  ///< True once the widget has been painted at its current size.

private:
    QWidget* m_painted;
    QAbstractButton* m_clicked;
    QElapsedTimer m_clock;
    bool m_released = false;
};

inline void postClick(QAbstractButton* button, Observer& observer)
{
    // Posts the click from another thread, as a display server would, so that a busy event loop delays it.
    // The mouse is released beside the button, which repaints it but does not trigger it.
    observer.postedMs = observer.nowMs();
    for (const auto type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
        const bool isPress = type == QEvent::MouseButtonPress;
        const QPointF position = isPress ? QPointF(button->rect().center()) : QPointF(-1.0, -1.0);
        QCoreApplication::postEvent(button,
                                    new QMouseEvent(type, position, button->mapToGlobal(position), Qt::LeftButton,
                                                    isPress ? Qt::LeftButton : Qt::NoButton, Qt::NoModifier));
    }
}

inline void wait(std::chrono::milliseconds time)
{
    QTimer::singleShot(time, Qt::PreciseTimer, qApp, [] { QCoreApplication::exit(); });  // quit() would end the run.
    QApplication::exec();
}

/// Processes events for \p time, while \p button is clicked three times a second.
inline void waitAndClick(std::chrono::milliseconds time, QAbstractButton* button, Observer& observer)
{
    const std::jthread clicker([&](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            postClick(button, observer);
            std::this_thread::sleep_for(std::chrono::milliseconds(330));
        }
    });
    wait(time);
}

}  // namespace gossip::ui
