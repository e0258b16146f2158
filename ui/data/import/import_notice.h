// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

/// The placeholder that the import page shows until there is a result: a prompt to choose data, the progress of the
/// first scan, or an error with advice.
class ImportNotice : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive this widget.
    explicit ImportNotice(ImportSession* session, QWidget* parent = nullptr);

    /// Returns the estimated remaining time of the current scan, or an empty string if it is too early to estimate.
    [[nodiscard]] static QString remainingTimeText(const ImportSession& session, double share);

Q_SIGNALS:
    void folderRequested();
    void fileRequested();
    void relocateRequested();  ///< The user wants to locate data that has moved.

private:
    void refresh();
    void showProgress(double share);
    void showMessage(const QString& title, const QString& text);
    void applyTheme();

    ImportSession* m_session;
    QLabel* m_title;
    QLabel* m_text;
    QProgressBar* m_progress;
    QPushButton* m_folder;
    QPushButton* m_file;
    QPushButton* m_relocate;
    QPushButton* m_rescan;
    QPushButton* m_cancel;
};

}  // namespace gossip::ui
