// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class ImportSession;

/// The bar below the checked data: how they will be trained, the progress of the import, and the start button.
class ImportFooter : public QFrame {
    Q_OBJECT
public:
    /// \param session  Must outlive the widget.
    explicit ImportFooter(ImportSession& session, QWidget* parent = nullptr);

    void setLeadsToConsent(bool leadsToConsent);  ///< The start button then returns to a study on several PCs.

Q_SIGNALS:
    void studyRequested();

private:
    void refresh();
    void offerBackbone();
    [[nodiscard]] QString trainingText() const;
    [[nodiscard]] QString statusText() const;

    ImportSession& m_session;
    QLabel* m_training;
    QPushButton* m_change;
    QPushButton* m_crop;
    QPushButton* m_download;
    QPushButton* m_undo;
    QLabel* m_status;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QPushButton* m_start;
};

}  // namespace gossip::ui
