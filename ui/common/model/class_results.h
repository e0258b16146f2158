// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/records.h"

#include <QTableView>

#include <string>
#include <vector>

namespace gossip::ui {

/// The confusion matrix of one model. Rows are true classes and begin with their recall; the other columns are the
/// predicted classes.
class ClassResults : public QTableView {
    Q_OBJECT
public:
    /// \param classNames  One untranslated name for each row of the evaluation's confusion matrix.
    ClassResults(const Evaluation& evaluation, const std::vector<std::string>& classNames, QWidget* parent = nullptr);
};

}  // namespace gossip::ui
