// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/run_overview.h"

#include <gossip/data/dataset.h>
#include <gossip/spec/scenario.h>

#include <QElapsedTimer>
#include <QFrame>
#include <QLabel>
#include <QString>

namespace gossip::ui {

/// A card that shows one metric: a title, the value in large digits, and beside it a note with an optional emphasized
/// ratio above.
class MetricCard : public QFrame {
    Q_OBJECT
public:
    explicit MetricCard(QWidget* parent = nullptr);
    void display(const QString& title, const QString& value, const QString& note);
    /// Like display(), and also shows \p ratio, a comparison of the value with a reference, in a larger font than the
    /// note.
    void displayRatio(const QString& title, const QString& value, const QString& ratio, const QString& note);
    /// Like display(), for an accuracy. The title also states the number of test \p images, unless it is 0 (unknown).
    void displayAccuracy(const QString& title, int images, const QString& value, const QString& note);
    [[nodiscard]] QString title() const { return m_plainTitle; }  ///< The title without the image count.
    [[nodiscard]] QString valueText() const { return m_value->text(); }
    [[nodiscard]] QString ratio() const { return m_ratio->text(); }
    [[nodiscard]] QString note() const { return m_note->text(); }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();
    void fitTitle();

    QString m_plainTitle;
    int m_testCount = 0;
    QLabel* m_title;
    QLabel* m_value;
    QLabel* m_ratio;
    QLabel* m_note;
};

/// The row of four metric cards on the run page. While a run is in progress, the values change at most four times a
/// second.
class MetricCards : public QWidget {
    Q_OBJECT
public:
    explicit MetricCards(QWidget* parent = nullptr);
    /// Resets the cards for a new run of \p scenario.
    /// \param dataset  Null before a run and for workloads without data.
    void start(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void apply(const RunOverview& overview);
    void applyImmediately(const RunOverview& overview);  ///< Like apply(), but bypasses the rate limit.
    enum Card { accuracy, localModels, running, traffic };
    [[nodiscard]] const MetricCard& card(Card which) const { return *m_cards[which]; }

private:
    void refresh();
    void showAccuracy();
    [[nodiscard]] QString targetNote() const;
    void showDistance();
    void showWorkers();
    void showTraffic();

    MetricCard* m_cards[4];
    gossip::Scenario m_scenario;
    RunOverview m_overview;
    gossip::DatasetPtr m_dataset;
    bool m_started = false;
    QElapsedTimer m_sinceRefresh;
};

}  // namespace gossip::ui
