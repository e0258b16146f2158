// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_gallery.h"

#include <QFrame>

class QLabel;
class QPushButton;
class QSlider;

namespace gossip::ui {

/// Panel for browsing the images of a user dataset: those of a class, those of a warning, or similar pairs with a
/// slider for the tolerance. Selected images can be excluded.
class ImportImages : public QFrame {
    Q_OBJECT
public:
    explicit ImportImages(QWidget* parent = nullptr);

    void showClasses(const ImportSession::ImportPtr& found, const QString& title,
                     const std::vector<std::string>& classes);
    void showWarning(const ImportSession::ImportPtr& found, std::size_t index);
    void showNearDuplicates(const ImportSession::ImportPtr& found);
    /// Switches to a new import result and shows the same subject, as far as it still exists.
    void updateImport(const ImportSession::ImportPtr& found);
    void clear();  ///< Releases the import result.
    [[nodiscard]] ImportGallery& gallery() { return *m_gallery; }

Q_SIGNALS:
    void closeRequested();
    void excludeRequested(const std::vector<std::size_t>& samples);  ///< Indices into ImportReport::samples.

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class Subject { classes, warning, nearDuplicates };
    void refresh();
    void refreshSelection();
    void refreshCaptions();

    ImportSession::ImportPtr m_result;
    Subject m_subject = Subject::classes;
    QString m_className;
    std::vector<std::string> m_classes;  ///< The source classes shown.
    gossip::datasets::DataWarning::Kind m_warningKind = {};
    std::size_t m_warningIndex = 0;
    QPushButton* m_back;
    QLabel* m_title;
    QLabel* m_note;
    QWidget* m_toleranceRow;  ///< The slider and its label.
    QLabel* m_toleranceLabel;
    QSlider* m_toleranceSlider;
    ImportGallery* m_gallery;
    QLabel* m_selectionLabel;
    QPushButton* m_exclude;
};

}  // namespace gossip::ui
