// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"
#include "ui/data/study/study_session.h"

#include <QObject>

namespace gossip::ui {

/// The state of the page "Your data": the data being checked, the study, and which of the two is shown.
///
/// Threading: GUI thread only.
class DataSession : public QObject {
    Q_OBJECT
public:
    enum class Step { check, result };

    /// \param loader  Must outlive the session.
    explicit DataSession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] ImportSession& importSession() { return m_import; }
    [[nodiscard]] StudySession& study() { return m_study; }
    [[nodiscard]] const StudySession& study() const { return m_study; }
    [[nodiscard]] Step step() const { return m_step; }
    void setStep(Step next);

    /// Starts checking the data at \p path; see ImportSession::openPath().
    void openData(const QString& path, const QStringList& folders = {});
    /// These show the result step, and return false if another study is still running.
    bool openStudy(const QString& folder);
    bool startStudy();  ///< The checked data must be ready.

Q_SIGNALS:
    void stepChanged();

private:
    DatasetLoader& m_loader;
    ImportSession m_import;
    StudySession m_study;
    Step m_step = Step::check;
};

}  // namespace gossip::ui
