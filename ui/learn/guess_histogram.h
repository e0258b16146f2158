// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson/classroom.h>

#include <QStringList>
#include <QWidget>

namespace gossip::ui {

/// A histogram of the students' guesses for one question. The bin that contains the measured value is highlighted.
class GuessHistogram : public QWidget {
    Q_OBJECT
public:
    GuessHistogram(const gossip::LessonStep& step, gossip::StepTally tally, QWidget* parent);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    gossip::StepTally m_tally;
    QStringList m_names;
    QString m_axis;
};

}  // namespace gossip::ui
