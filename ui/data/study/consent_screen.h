// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <QTimer>
#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace gossip::ui {

class DataSession;
class ImportPage;

/// Asks whether this PC's data may be used in a study on several PCs. The leader is asked like every member.
class ConsentScreen : public QWidget {
    Q_OBJECT
public:
    /// Both arguments must outlive the screen.
    ConsentScreen(DataSession& session, ImportPage& importPage);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    void refreshImages();
    void offerBackbone();
    [[nodiscard]] QString obstacle();
    [[nodiscard]] QString whyTooFewParts();
    [[nodiscard]] QString classCountsText() const;

    DataSession& m_session;
    QLabel* m_headline;
    QLabel* m_summary;
    QPushButton* m_check;
    QLabel* m_obstacle;
    QPushButton* m_folder;
    QPushButton* m_file;
    QPushButton* m_download;
    QVBoxLayout* m_imageRow;
    QWidget* m_images = nullptr;
    QLabel* m_terms;
    /// Sets Consent::sharesLocalModel: whether the other sites may test the model that this site trains alone.
    QCheckBox* m_secondTest;
    QPushButton* m_decline;
    QPushButton* m_accept;
    std::weak_ptr<const Dataset> m_countedData;  ///< The data that the next field is about.
    QString m_whyTooFewParts;
    QTimer m_justShown;  ///< While it runs, a click was probably meant for the screen that was here before.
};

}  // namespace gossip::ui
