// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QWidget>

#include <array>

class QHBoxLayout;

namespace gossip::ui {

class Workspace;
class RunPage;

/// A single-line label with a preferred font size. The font shrinks only when the text would not fit the width.
class FitLabel : public QLabel {
    Q_OBJECT
public:
    FitLabel(int pixelSize, bool bold, QWidget* parent);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;
    /// Sets the text and refits the font. Does nothing if the text is unchanged.
    void setFittedText(const QString& text);
    void setScale(double scale);  ///< Multiplies the preferred font size by \p scale.
    [[nodiscard]] QFont preferredFont() const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitFont();

    int m_pixelSize;
    bool m_bold;
    double m_scale = 1.0;
};

/// Presenter mode (発表モード): a page that can be read from three meters away. It shows one status sentence, three
/// metrics, the map and the accuracy chart; three fault buttons appear while the mouse moves. The map and the chart are
/// borrowed from the RunPage between enter() and leave(), as is the bar of a lesson, which replaces the sentence.
class PresenterPage : public QWidget {
    Q_OBJECT
public:
    PresenterPage(Workspace* workspace, RunPage* page, QWidget* parent = nullptr);

    /// Moves the map and the main chart from the run page into this page and enlarges them.
    void enter();
    void leave();  ///< Returns the borrowed widgets to the run page.
    [[nodiscard]] QString statusText() const { return m_statusLabel->text(); }

Q_SIGNALS:
    void leaveRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct MetricLabels {
        FitLabel* title;
        FitLabel* value;
        FitLabel* note;
    };

    QWidget* makeMetricPanel(MetricLabels& labels);
    void makeButtons();
    void scaleTexts();
    void scaleViews();
    void refresh();
    void refreshButtons();

    Workspace* m_workspace;
    RunPage* m_page;
    FitLabel* m_statusLabel;
    std::array<MetricLabels, 3> m_metrics{};
    QHBoxLayout* m_body;
    QWidget* m_buttons;
    std::array<QPushButton*, 3> m_faultButtons{};  ///< Crash, disconnect and restore, in this order.
    QTimer m_hideButtonsTimer;
    bool m_active = false;
};

}  // namespace gossip::ui
