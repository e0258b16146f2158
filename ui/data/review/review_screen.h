// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/review/review_files.h"
#include "ui/common/background_job.h"

#include <QWidget>

class QBoxLayout;
class QButtonGroup;
class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class DataSession;
class ReviewList;
class ReviewListModel;
class SamplePanel;

/// The step "Review": every sample of the study with the worst mistakes first, their correction, and new images.
class ReviewScreen : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the screen.
    explicit ReviewScreen(DataSession& session, QWidget* parent = nullptr);

Q_SIGNALS:
    void exported(const QString& path);
    void failed(const QString& message);

protected:
    void showEvent(QShowEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    /// What to do about files whose path names no site: ask the user, or take the first site for the time being.
    enum class UnnamedSite { ask, assume };

    QWidget* makeFilters();
    void makeFooter(QBoxLayout* footer);
    [[nodiscard]] const Study& study() const;
    [[nodiscard]] ReviewFilter filter() const;
    [[nodiscard]] std::optional<std::size_t> currentSample() const;
    [[nodiscard]] QString caption() const;

    void onStudyChanged();
    void rereadFiles();
    void showList();
    void showCurrent();
    void showLabels();
    void refresh();
    void refreshFilters();
    void refreshListButtons();
    void refreshFooter();

    void correct(const std::string& label);
    void finishChange(const Result<void>& stored);
    void predict(const QStringList& paths);
    std::optional<std::vector<NewFiles>> assignModels(const QStringList& paths, UnnamedSite unnamed);
    void startPredicting(const QStringList& paths, UnnamedSite unnamed);
    QStringList addToReview(const PredictedFiles& files);
    void showPredictions(const Result<PredictedFiles>& files);
    void watchFolder();
    void saveCsv();

    DataSession& m_session;
    std::shared_ptr<Review> m_review;              ///< Null without a complete study.
    std::shared_ptr<const ReviewImages> m_images;  ///< Null for a table.
    QLabel* m_headline;
    QLabel* m_problem;
    QComboBox* m_site;
    QComboBox* m_kind;
    QComboBox* m_folder;
    QButtonGroup* m_lists;
    QLabel* m_missesByKind;
    QLabel* m_caption;
    QPushButton* m_confirm;
    ReviewListModel* m_samples;
    ReviewList* m_list;
    SamplePanel* m_panel;
    QPushButton* m_add;
    QPushButton* m_watch;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QLabel* m_changes;
    QPushButton* m_undo;
    QPushButton* m_repeat;
    BackgroundJob m_saving;
    BackgroundJob m_predicting;
};

}  // namespace gossip::ui
