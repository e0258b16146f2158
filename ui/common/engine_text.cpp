// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/engine_text.h"

#include "ui/report/report_language.h"

#include <QCoreApplication>

namespace gossip::ui {

QString engineText(const std::string& text)
{
    return text.empty() ? QString() : QCoreApplication::translate("engine", text.c_str());
}

QString engineText(const gossip::LocalizedText& message)
{
    return formatLocalizedText(message, [](const std::string& text) { return engineText(text); });
}

QString engineText(const gossip::Error& error)
{
    return engineText(error.message);
}

}  // namespace gossip::ui
