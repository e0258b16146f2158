// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/cluster_result.h"

#include <QFrame>

#include <optional>

class QGridLayout;
class QLabel;

namespace gossip::ui {

/// Shows the result of a run on several PCs: a warning if the model is partial, a row per site, and what was not
/// tested. It is hidden while there is no result.
class ClusterResultView : public QFrame {
    Q_OBJECT
public:
    explicit ClusterResultView(QWidget* parent = nullptr);

    void setResult(std::optional<gossip::ClusterResult> result);

private:
    void refresh();

    std::optional<gossip::ClusterResult> m_result;
    QLabel* m_warning;
    QLabel* m_title;
    QLabel* m_notes;
    QGridLayout* m_table;
};

}  // namespace gossip::ui
