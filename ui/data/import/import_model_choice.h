// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class ImportFields;

/// Switches the proposal between a pretrained backbone and training from scratch. It also shows the progress of their
/// comparison, its result, or the offer to download the backbone.
class ImportModelChoice : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive this widget.
    ImportModelChoice(ImportSession* session, QWidget* parent);

private:
    void refresh();
    void offerDownload();

    ImportSession* m_session;
    ImportFields* m_backbone;
    QLabel* m_note;
    QProgressBar* m_progress;
    QPushButton* m_skip;
    QPushButton* m_download;
};

}  // namespace gossip::ui
