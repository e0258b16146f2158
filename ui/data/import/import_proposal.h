// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QFrame>

#include <cstddef>
#include <map>
#include <string>

class QComboBox;
class QLabel;
class QPushButton;

namespace gossip::ui {

class ImportFields;
class ImportModelChoice;
class AugmentationPreview;

/// Panel that shows the proposed training settings for a user dataset as a form, with the buttons that start
/// the study or a single run.
class ImportProposal : public QFrame {
    Q_OBJECT
public:
    /// \param session  Receives the user's edits; must outlive this widget.
    explicit ImportProposal(ImportSession* session, QWidget* parent = nullptr);

    void commit();                                  ///< Commits the text that is being typed.
    [[nodiscard]] QString validationError() const;  ///< The message of the first invalid entry, or an empty string.

Q_SIGNALS:
    void studyRequested();
    void trainingRequested();  ///< Requests a single run.
    void labRequested();

private:
    void refresh();
    void updatePreviews(const gossip::Scenario& shown);
    void connectFields();
    void fillSizes();
    void chooseSize(int index);
    void applyTheme();
    [[nodiscard]] QString sitesText(const gossip::Scenario& scenario) const;

    ImportSession* m_session;
    QLabel* m_title;
    ImportModelChoice* m_modelChoice;
    QLabel* m_sizeLabel;
    QComboBox* m_size;
    ImportFields* m_preprocessingFields;
    ImportFields* m_trainingFields;
    QLabel* m_sites;
    QLabel* m_augmentationTitle;
    ImportFields* m_augmentationFields;
    QPushButton* m_otherImage;
    std::map<std::string, AugmentationPreview*> m_previews;  ///< The preview of each augmentation, by scenario key.
    std::size_t m_previewImage = 0;                          ///< Index of the training image that the previews show.
    QPushButton* m_study;
    QPushButton* m_train;
    QPushButton* m_toLab;
};

}  // namespace gossip::ui
