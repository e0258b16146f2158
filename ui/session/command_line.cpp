// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/command_line.h"

#include <gossip/scenario/command_line.h>

namespace gossip::ui {

QString shellQuoted(const QString& text)
{
    return QString::fromStdString(gossip::shellQuoted(text.toStdString()));
}

QString commandLine(const gossip::Scenario& scenario, const QString& path, const QString& command)
{
    return QString::fromStdString(gossip::commandLine(scenario, path.toStdString(), command.toStdString()));
}

}  // namespace gossip::ui
