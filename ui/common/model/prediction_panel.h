// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/model_file.h"
#include "ui/common/background_job.h"
#include "ui/common/model/classification.h"

#include <QFrame>
#include <QStringList>

#include <functional>

class QLabel;
class QMimeData;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class SampleGrid;

/// Returns the files and folders of a drag-and-drop operation that are on this PC. Other URLs are left out.
QStringList droppedLocalPaths(const QMimeData& dropped);

/// A place to drop new images or tables. It shows the class that a model predicts for each, and the counts.
class PredictionPanel : public QFrame {
    Q_OBJECT
public:
    /// Returns the model. It is called on a background thread for every drop, so it must own what it uses.
    using ModelLoader = std::function<Result<ModelFilePtr>()>;

    explicit PredictionPanel(ModelLoader loadModel, QWidget* parent = nullptr);

protected:
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void classify(const QStringList& paths);
    BackgroundJob::Completion runClassification(const ModelLoader& loadModel, const QStringList& paths,
                                                const std::stop_token& stop);
    void showClassification();
    void showStatus(const QString& text, const char* role);

    ModelLoader m_loadModel;
    Classification m_result;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QLabel* m_status;
    SampleGrid* m_grid;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
