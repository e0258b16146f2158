// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/failure.h"
#include "ui/common/message_bar.h"

#include <QObject>

namespace gossip::ui {

struct WindowSessions;

/// Shows the failures and warnings of the Lab's runs in the message bar, with buttons for what may help.
class RunMessages : public QObject {
    Q_OBJECT
public:
    /// \param sessions  Must outlive \p bar, which owns this object.
    RunMessages(WindowSessions& sessions, MessageBar& bar);

private:
    void showFailure(const QString& message);
    void showWarning();
    void addRemedies();
    void tryRemedy(const Remedy& remedy);
    void offerToResume();

    WindowSessions& m_sessions;
    MessageBar& m_bar;
};

}  // namespace gossip::ui
