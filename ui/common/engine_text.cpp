// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/engine_text.h"

#include "ui/report/report_language.h"

#include <QCoreApplication>
#include <QLocale>

namespace gossip::ui {

QString engineText(const std::string& text)
{
    if (text.empty()) {
        return {};
    }
    return QCoreApplication::translate("engine", text.c_str());
}

QString engineText(const gossip::LocalizedText& message)
{
    return withLocalPercentSigns(
        formatLocalizedText(message, [](const std::string& text) { return engineText(text); }));
}

QString engineText(const gossip::Error& error)
{
    return engineText(error.message);
}

LocalizedText literalText(const QString& text)
{
    if (text.isEmpty()) {
        return {};
    }
    return LocalizedText{"%1", {text.toStdString()}};
}

QString withLocalPercentSigns(const QString& text)
{
    return QLocale().language() == QLocale::Japanese ? withJapanesePercentSigns(text) : text;
}

}  // namespace gossip::ui
