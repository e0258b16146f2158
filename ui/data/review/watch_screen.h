// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;

namespace gossip::ui {

class LargeView;
class WatchSession;

/// Takes the place of the step "Review" while a folder is watched: the latest verdict in large type, and its image.
class WatchScreen : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the screen.
    explicit WatchScreen(WatchSession& session, QWidget* parent = nullptr);

private:
    void refresh();
    void showImage();
    void showVerdict(const QString& text, const QColor& background);
    [[nodiscard]] QString countsText() const;
    [[nodiscard]] QString problemsText() const;

    const WatchSession& m_session;
    QLabel* m_verdict;
    QLabel* m_name;
    QLabel* m_details;
    QLabel* m_doubt;
    LargeView* m_view;
    QLabel* m_problems;
    QLabel* m_counts;
    QLabel* m_places;
};

}  // namespace gossip::ui
