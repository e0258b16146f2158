// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"
#include "ui/data/import/import_session.h"

#include <QFrame>
#include <QTimer>

class QLabel;
class QPushButton;

namespace gossip::ui {

class ImportFields;

/// Illustrates how a split treats images of the same workpiece: twelve images of four workpieces, either mixed across
/// the splits or kept together.
class SplitIllustration : public QWidget {
    Q_OBJECT
public:
    explicit SplitIllustration(QWidget* parent = nullptr);
    void setGrouped(bool together);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    bool m_grouped = false;
};

/// Panel that shows and edits how samples are divided into the training, validation and test splits.
class ImportSplit : public QFrame {
    Q_OBJECT
public:
    /// \param session  Receives the user's edits; must outlive this widget.
    explicit ImportSplit(ImportSession* session, QWidget* parent = nullptr);
    /// Commits the text that is being typed.
    void commit();
    /// Returns the message of the first invalid entry, or an empty string.
    [[nodiscard]] QString validationError() const;

Q_SIGNALS:
    void expandedChanged(bool open);  ///< While expanded, the panel needs space for all its settings.

private:
    void refresh();
    void makeLayout();
    [[nodiscard]] QString countsText() const;
    void watchPattern();
    void updateLotPreview();

    ImportSession* m_session;
    QLabel* m_title;
    QPushButton* m_change;  ///< Shows m_details while checked.
    QWidget* m_details;
    ImportFields* m_kind;
    ImportFields* m_shares;
    SplitIllustration* m_drawing;
    QLabel* m_explanation;
    QLabel* m_lots;  ///< The lots that the pattern finds, updated while typing.
    QTimer m_lotPreviewTimer;
    BackgroundJob m_job;  ///< Applies the pattern to all file names.
};

}  // namespace gossip::ui
