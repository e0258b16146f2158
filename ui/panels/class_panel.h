// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/panels/background_job.h"

#include <gossip/classroom.h>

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

/// What a teacher needs of a lesson: its locked window, worksheet and answers, and the pupils' guesses counted.
class ClassPanel : public QWidget {
    Q_OBJECT
public:
    enum class Sheet { worksheet, answers };

    explicit ClassPanel(QWidget* parent = nullptr);
    ~ClassPanel() override;

    void setLessons(const std::vector<gossip::Lesson>& lessons);  ///< the chosen one stays chosen
    static bool holdGuesses(const QStringList& paths);
    /// Counts the guesses in these files and folders. Where none is of the chosen lesson, theirs is chosen.
    void collect(const QStringList& paths);
    void write(Sheet sheet, const QString& path);
    [[nodiscard]] const std::optional<gossip::ClassTally>& tally() const { return m_tally; }

protected:
    void changeEvent(QEvent* event) override;

private:
    using WithAnswers = std::function<BackgroundJob::Outcome(const gossip::LessonAnswers&)>;

    [[nodiscard]] const gossip::Lesson& lesson() const { return m_lessons[std::size_t(m_choice->currentIndex())]; }
    [[nodiscard]] QStringList lockArguments() const;
    void layOut();
    void connectButtons();
    void askAndWrite(Sheet sheet);
    void chooseLessonOf(const std::vector<std::string>& files);
    /// Runs the lesson's experiments with so many seeds, and then \p use, on another thread.
    void measure(int seeds, const WithAnswers& use);
    void say(const QString& sentence, bool isError = false);
    void showTally();
    void refresh();
    void retranslate();

    std::vector<gossip::Lesson> m_lessons;
    std::optional<gossip::ClassTally> m_tally;
    gossip::Lesson m_counted;  ///< as it was for the tally
    QFrame* m_controls;
    std::array<QLabel*, 4> m_titles{};  ///< of its rows
    QComboBox* m_choice;
    QLineEdit* m_command;
    QPushButton *m_copy, *m_try;
    QComboBox* m_language;
    QPushButton *m_worksheet, *m_answers;
    QLineEdit* m_folder;
    QPushButton *m_browse, *m_collect;
    QLabel* m_said;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QWidget* m_results = nullptr;
    std::stop_source m_stop;
    BackgroundJob m_job;  ///< last: over before what it reports to is gone
};

}  // namespace gossip::ui
