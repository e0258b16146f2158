// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMainWindow>
#include <QStringList>
#include <QTimer>

#include <memory>

class QStackedWidget;

namespace gossip {
struct Lesson;
struct Scenario;
}  // namespace gossip

namespace gossip::ui {

class DemoPage;
class LabSession;
class Language;
class WindowContent;
struct WindowSessions;

/// The main window. It owns the sessions of the pages, and shows either the pages or the guided demo. It stores
/// its size and the Lab's settings in QSettings.
class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    enum class Page { lab, data, compare, lessons, pcs };
    Q_ENUM(Page)

    /// \param language  Must outlive the window.
    explicit MainWindow(Language& language);
    ~MainWindow() override;

    /// Opens a scenario (a file, or the name of a bundled one), the folder of a run, comparison or study, or the user's
    /// data, and shows its page. Errors appear in the message bar.
    void open(const QString& path);
    void beginLesson(const Lesson& lesson);
    [[nodiscard]] Page page() const;
    void setPage(Page shown);
    /// Pauses the Lab's run and fills the screen with the guided demo, until the user leaves it.
    void startDemo();
    /// Stops all work, waits for its files and ends the program, because the desktop session is ending.
    void quitWithoutPrompt();

    [[nodiscard]] LabSession& lab();
    [[nodiscard]] WindowSessions& sessions() { return *m_sessions; }

protected:
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void buildContent();
    void openPaths(const QStringList& paths);
    void leaveDemo();
    void restoreSize();
    void chooseTextSize();
    [[nodiscard]] bool confirmQuit();
    void closeWhenIdle();

    Language& m_language;
    std::unique_ptr<WindowSessions> m_sessions;
    QStackedWidget* m_root;
    WindowContent* m_content = nullptr;
    QString m_contentLanguage;
    DemoPage* m_demo = nullptr;
    Qt::WindowStates m_stateBeforeDemo;
    QTimer m_closeTimer;  ///< Active while quitting waits for the files of the work that was stopped.
    bool m_isSessionEnding = false;
};

}  // namespace gossip::ui
