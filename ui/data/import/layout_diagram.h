// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QPainter;

namespace gossip::ui {

/// A drawing of the layouts that the import expects: folders with and without sites, and a table.
class LayoutDiagram : public QWidget {
    Q_OBJECT
public:
    explicit LayoutDiagram(QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static void drawTable(QPainter& painter);
};

}  // namespace gossip::ui
