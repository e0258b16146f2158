// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace gossip::ui {

class ImportSession;

/// Says which of the user's earlier settings and corrections the data are read with, and lets the user do without them.
/// It hides itself if there are none.
class EarlierWork : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the widget.
    explicit EarlierWork(ImportSession& session, QWidget* parent = nullptr);

private:
    void refresh();
    [[nodiscard]] QString correctionsNotice() const;

    ImportSession& m_session;
    QLabel* m_settings;
    QPushButton* m_useProposed;
    QLabel* m_corrections;
    QPushButton* m_toggleCorrections;
};

}  // namespace gossip::ui
