// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/run/run.h"
#include "ui/common/background_job.h"

#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

class QWidget;

namespace gossip::ui {

class LabRun;
class RunComparison;

/// Saves the model or the report of a run, or the curves of several, to a file that the user chooses. The runs may be
/// in progress.
///
/// Threading: GUI thread only. The files are written in the background, in turn, even if the exporter is destroyed.
class RunExporter : public QObject {
    Q_OBJECT
public:
    enum class Kind { model, csv, workersCsv, report };

    /// \param window  Owns the exporter and its file dialogs.
    explicit RunExporter(QWidget* window);

    /// Asks for a file, whose extension selects the format, and writes it. Emits nothing if the user cancels.
    /// \param runs  At least one. A model or a report is that of the first.
    /// \param names  Names the runs in a table.
    void exportAs(Kind kind, const std::vector<std::shared_ptr<const LabRun>>& runs, const RunComparison& names);

Q_SIGNALS:
    /// \param warnings  What the user should know about the file, for example that the model is partial.
    void exported(const QString& path, const QStringList& warnings);
    void failed(const QString& message);

private:
    void exportModel(const std::shared_ptr<const LabRun>& run);
    void start(const std::function<Result<std::vector<LocalizedText>>()>& task, const QString& path,
               const std::vector<std::shared_ptr<const LabRun>>& runs);
    [[nodiscard]] QString askForPath(Kind kind, const QString& suggestion) const;
    void reportOutcome(const QString& path, const Result<std::vector<LocalizedText>>& written);

    QWidget* m_window;
    BackgroundJob m_job;
};

}  // namespace gossip::ui
