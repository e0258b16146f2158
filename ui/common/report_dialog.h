// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <gossip/data/dataset.h>
#include <gossip/report/report.h>

#include <QDialog>
#include <QString>
#include <QTimer>

#include <string>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

/// Returns the options that all reports of the window share: the names of the built-in data.
gossip::report::Options windowReportOptions();

/// The inputs of a report.
struct ReportSource {
    std::string folder;          ///< The output folder of a run, comparison or study.
    gossip::DatasetPtr dataset;  ///< If null, the dataset is loaded again when the report includes images.
    bool hasImages = true;       ///< False for a table.
};

/// A dialog that asks for the report's language, format and content, writes the report in the background, and offers to
/// open it. For a study, it also asks for a title and the author and company, which it remembers, offers the workbook,
/// and proposes a new file so that one click saves. A study's report uses the prices in its folder.
class ReportDialog : public QDialog {
    Q_OBJECT
public:
    ReportDialog(ReportSource source, QWidget* parent);

    /// Starts writing the report.
    /// \param path  The output file; must end in .pdf, or for a study's workbook in .xlsx.
    void generate(const QString& path);
    [[nodiscard]] QString statusText() const;  ///< The success or error message of the last attempt.
    [[nodiscard]] bool isBusy() const { return m_job.isBusy(); }

private:
    void addStudyFields();
    [[nodiscard]] gossip::report::StudyReportOptions studyOptions() const;
    [[nodiscard]] QString proposedPath() const;
    void askForPathAndGenerate();
    void refresh();
    void showStatus(const QString& text, bool succeeded);

    ReportSource m_source;
    bool m_isStudy;
    QString m_writtenPath;
    QFormLayout* m_form;
    QComboBox* m_language;
    QComboBox* m_format;
    QCheckBox* m_includeImages;
    QLabel* m_privacyNote;
    // The next four are null unless the source is a study.
    QLineEdit* m_title = nullptr;
    QLineEdit* m_author = nullptr;
    QLineEdit* m_company = nullptr;
    QLabel* m_destination = nullptr;
    QLabel* m_status;
    QProgressBar* m_progress;
    QPushButton* m_generateButton;
    QPushButton* m_saveButton;  ///< Saves a study's report without asking for a path.
    QPushButton* m_openButton;
    QTimer m_progressDelay;  ///< Delays the progress bar, so that it does not flash for quick reports.
    BackgroundJob m_job;     // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
