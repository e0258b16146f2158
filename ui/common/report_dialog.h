// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"
#include "ui/common/background_job.h"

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

/// A dialog that asks for the language, format and content of a study's report, writes it in the background, and offers
/// to open it. It remembers the author and the company, and proposes a new file so that one click saves. The report
/// uses the prices in the study's folder.
///
/// Ownership: create it with `new`. It deletes itself once it is closed and has finished saving.
class ReportDialog : public QDialog {
    Q_OBJECT
public:
    /// \param hasImages  False for a study of a table.
    ReportDialog(std::string folder, bool hasImages, QWidget* parent);

    [[nodiscard]] bool isBusy() const { return m_job.isBusy(); }

private:
    QLineEdit* makeRememberedField(const QString& key);
    void layOut();
    [[nodiscard]] gossip::report::StudyReportOptions studyOptions() const;
    [[nodiscard]] QString proposedPath() const;
    void askForPathAndGenerate();
    void generate(const QString& path);
    void showSaved(const QString& path);
    void showFailure(const Error& failure);
    void refresh();
    void showStatus(const QString& text, const char* role);

    std::string m_folder;
    bool m_hasImages;
    QString m_writtenPath;
    QFormLayout* m_form;
    QComboBox* m_language;
    QComboBox* m_format;
    QCheckBox* m_includeImages;
    QLabel* m_privacyNote;
    QLineEdit* m_title;
    QLineEdit* m_author;
    QLineEdit* m_company;
    QLabel* m_destination;
    QLabel* m_status;
    QProgressBar* m_progress;
    QPushButton* m_generateButton;
    QPushButton* m_saveButton;  ///< Saves the report without asking for a path.
    QPushButton* m_openButton;
    QTimer m_progressDelay;  ///< Delays the progress bar, so that it does not flash for quick reports.
    BackgroundJob m_job;
};

}  // namespace gossip::ui
