// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/run/details/run_insights.h"

#include <QLabel>
#include <QListView>
#include <QStackedWidget>
#include <QWidget>

namespace gossip::ui {

/// The "Why?" panel, which lists the measured effects of a run's events. Clicking an insight jumps to the time of its
/// event.
class InsightPanel : public QWidget {
    Q_OBJECT
public:
    explicit InsightPanel(QWidget* parent = nullptr);

    void begin(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void apply(const gossip::RunUpdate& update);
    [[nodiscard]] const InsightModel& insights() const { return *m_insights; }

Q_SIGNALS:
    void momentPicked(double timeS);

private:
    void retranslate();
    void updateCurrentPage();

    InsightModel* m_insights;
    QLabel* m_title;
    QStackedWidget* m_body;
    QLabel* m_empty;
    QListView* m_list;
};

}  // namespace gossip::ui
