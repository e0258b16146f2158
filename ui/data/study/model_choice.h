// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/study/study_session.h"

#include <QObject>
#include <QString>

#include <cstddef>
#include <optional>

namespace gossip::ui {

/// Which of a study's models the user tries and exports, and at which threshold. It never changes the study's results.
/// It is stored in the study's folder, so that a reopened study exports the same model.
///
/// Threading: GUI thread only.
class ModelChoice : public QObject {
    Q_OBJECT
public:
    /// \param session  Must outlive this object.
    explicit ModelChoice(const StudySession& session);

    /// Returns an element of StudySession::models(), or null if neither the verdict nor the user has named one.
    [[nodiscard]] const StudyModel* model() const;
    /// Returns the index of the threshold in the curve of model(), which must not be null.
    [[nodiscard]] std::size_t pointIndex() const;
    /// Returns the threshold if it differs from the study's. model() must not be null.
    [[nodiscard]] std::optional<double> thresholdByHand() const;

    /// \param threshold  One from the curve of \p chosen. If unset, the study's threshold is used.
    void choose(const StudyModel& chosen, std::optional<double> threshold = {});

Q_SIGNALS:
    void changed();
    void failed(const QString& message);  ///< A threshold that was set by hand could not be stored.

private:
    void onStudyChanged();
    [[nodiscard]] QString filePath() const;
    [[nodiscard]] bool isChosen(const StudyModel& candidate) const;

    const StudySession& m_session;
    QString m_folder;    ///< The study that the choice belongs to.
    QString m_modelKey;  ///< Empty unless the user has chosen.
    std::optional<double> m_threshold;
};

}  // namespace gossip::ui
