// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"
#include "ui/data/study/study_session.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace gossip::ui {

class StudyIntro;
class StudySheet;

/// The screen of a study: the progress, the StudyPage and what can be done with it.
class StudyScreen : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit StudyScreen(StudySession& session, QWidget* parent = nullptr);

    [[nodiscard]] QList<QPushButton*> exportButtons() const { return {m_report, m_export}; }
    /// Starts writing the model of centralized training if that is recommended, and otherwise the model of gossip. The
    /// study must have results.
    /// \param path  An ONNX file. Its companion files are written beside it.
    void exportModel(const QString& path);

Q_SIGNALS:
    void dataRequested();
    void trainingRequested(const gossip::Scenario& scenario);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeLayout();
    void refresh();
    void refreshButtons();
    void refreshMargins();
    void showMessage(const QString& text, bool isError);
    void showPrices();
    void askForPathAndExport();

    StudySession& m_session;
    QLabel* m_title;
    StudyIntro* m_intro = nullptr;
    StudySheet* m_sheet = nullptr;
    QLabel* m_message;
    QWidget* m_buttons;
    QPushButton* m_data;
    QPushButton* m_report;
    QPushButton* m_export;
    QPushButton* m_watch;
    QPushButton* m_details;
    QPushButton* m_prices;
    BackgroundJob m_exporting;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui
