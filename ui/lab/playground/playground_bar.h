// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"

#include <QWidget>

class QButtonGroup;

namespace gossip::ui {

class LabSession;

/// Chooses the playground's points. A choice during a run starts it anew.
class PlaygroundBar : public QWidget {
    Q_OBJECT
public:
    explicit PlaygroundBar(LabSession& lab, QWidget* parent = nullptr);

Q_SIGNALS:
    void failed(const QString& message);

private:
    QButtonGroup* addChips(const QString& title, const std::vector<std::pair<int, QString>>& chips);
    void refresh();
    void chooseShape(PointsShape shape);
    void openDrawingDialog();
    void apply(const Settings& settings);

    LabSession& m_lab;
    QButtonGroup* m_shapes;  ///< The id of each button is its PointsShape.
};

}  // namespace gossip::ui
