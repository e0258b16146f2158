// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QPointer>
#include <QWidget>

namespace gossip::ui {

/// Highlights one control of a page by drawing a ring around it and dimming the others to 60 % opacity. All controls
/// remain usable.
class Spotlight : public QWidget {
    Q_OBJECT
public:
    static constexpr double kDimmedOpacity = 0.6;

    explicit Spotlight(QWidget* page);
    /// Highlights \p target, which must be a descendant of the page, and dims \p others.
    void turnOn(QWidget* target, const QList<QWidget*>& others);
    void turnOff();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void moveToTarget();

    QPointer<QWidget> m_target;
    QList<QPointer<QWidget>> m_dimmed;
};

}  // namespace gossip::ui
