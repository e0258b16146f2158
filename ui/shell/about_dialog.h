// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

namespace gossip::ui {

/// Says what the program is, what it sends, and which versions it was built with. It deletes itself when it is closed.
class AboutDialog : public QDialog {
    Q_OBJECT
public:
    explicit AboutDialog(QWidget* parent);
};

}  // namespace gossip::ui
