// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/study/study_session.h"

#include <QObject>

#include <cstddef>
#include <optional>

namespace gossip::ui {

/// Which of a study's models the user tries and exports, and at which threshold. It never changes the study's results,
/// and it is forgotten when the study is replaced.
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

private:
    [[nodiscard]] bool isChosen(const StudyModel& candidate) const;

    const StudySession& m_session;
    std::optional<StudyArm> m_arm;
    std::optional<std::size_t> m_site;
    std::optional<double> m_threshold;
};

}  // namespace gossip::ui
