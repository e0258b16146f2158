// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"

#include <QDialog>
#include <QPlainTextEdit>

#include <vector>

namespace gossip::ui {

/// Shows the class names and categories that a run on several PCs makes known to all of them, and lets the user add
/// those that occur only at other sites.
class ListedValuesDialog : public QDialog {
    Q_OBJECT
public:
    ListedValuesDialog(gossip::DatasetSpec spec, QWidget* parent);

    /// Returns the specification with the lists as they were edited.
    [[nodiscard]] gossip::DatasetSpec spec() const;

private:
    gossip::DatasetSpec m_spec;
    std::vector<QPlainTextEdit*> m_lists;  ///< The classes, followed by the categories of each text column.
};

}  // namespace gossip::ui
