// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <gossip/lesson/classroom.h>

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

#include <array>
#include <functional>
#include <optional>
#include <stop_token>
#include <vector>

namespace gossip::ui {

/// The teacher's tools for a lesson: the command that opens it in a locked window, the worksheet and answer sheet, and
/// a tally of the students' guesses.
class ClassroomPanel : public QWidget {
    Q_OBJECT
public:
    enum class Sheet { worksheet, answers };

    explicit ClassroomPanel(QWidget* parent = nullptr);
    ~ClassroomPanel() override;

    void setLessons(const std::vector<gossip::Lesson>& lessons);  ///< Keeps the current selection.
    static bool containsGuessFiles(const QStringList& paths);
    /// Tallies the guesses in these files and folders. If none belongs to the selected lesson, their lesson is selected
    /// instead.
    void collectGuesses(const QStringList& paths);
    void writeSheet(Sheet sheet, const QString& path);
    [[nodiscard]] const std::optional<gossip::ClassTally>& tally() const { return m_tally; }

private:
    using WithAnswers = std::function<BackgroundJob::Completion(const gossip::LessonAnswers&)>;

    [[nodiscard]] const gossip::Lesson& lesson() const { return m_lessons[std::size_t(m_choice->currentIndex())]; }
    [[nodiscard]] QStringList lockArguments() const;
    void layOut();
    void connectButtons();
    void askAndWrite(Sheet sheet);
    void chooseLessonOf(const std::vector<std::string>& files);
    /// Runs the lesson's experiments with the given number of seeds and then calls \p use, both on a background thread.
    void runExperiments(int seeds, const WithAnswers& use);
    void showStatus(const QString& sentence, bool isError = false);
    void showTally();
    void refresh();
    void retranslate();

    std::vector<gossip::Lesson> m_lessons;
    std::optional<gossip::ClassTally> m_tally;
    gossip::Lesson m_talliedLesson;  ///< Copy of the lesson at the time of the tally.
    QFrame* m_controls;
    std::array<QLabel*, 4> m_titles{};  ///< The row titles of m_controls.
    QComboBox* m_choice;
    QLineEdit* m_command;
    QPushButton *m_copy, *m_try;
    QComboBox* m_language;
    QPushButton *m_worksheet, *m_answers;
    QLineEdit* m_folder;
    QPushButton *m_browse, *m_collect;
    QLabel* m_status;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QWidget* m_results = nullptr;
    std::stop_source m_stop;
    BackgroundJob m_job;  ///< Declared last, so that it finishes before the members that it uses are destroyed.
};

}  // namespace gossip::ui
