// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace gossip::ui {

/// Emits terminationRequested() when the program must quit without prompting: on SIGTERM (for example at logout),
/// SIGHUP or Ctrl+C in the terminal. A repeated signal terminates the program immediately. There is one instance per
/// program, on the GUI thread.
class TerminationNotifier : public QObject {
    Q_OBJECT
public:
    explicit TerminationNotifier(QObject* parent = nullptr);

Q_SIGNALS:
    void terminationRequested();
};

}  // namespace gossip::ui
