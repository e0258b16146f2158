// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/canvas.h"

#include <QFile>
#include <QFontMetricsF>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace gossip::ui {

namespace {

using gossip::report::ColorRole;

constexpr double kMeasuringFontSize = 200.0;  // Pixels. Large enough that rounding to whole pixels is negligible.

const QJsonObject& themes()
{
    static const QJsonObject all = [] {
        QFile file(QStringLiteral(":/themes/theme.json"));
        if (!file.open(QIODevice::ReadOnly)) {
            qFatal("The theme is missing from the program's resources.");
        }
        return QJsonDocument::fromJson(file.readAll()).object();
    }();
    return all;
}

QJsonObject themeOf(bool isDark)
{
    return themes().value(isDark ? QLatin1String("dark") : QLatin1String("light")).toObject();
}

}  // namespace

QColor reportColor(const QString& name, bool isDark)
{
    const QJsonObject theme = themeOf(isDark);
    if (name.startsWith(QLatin1String("heat"))) {
        return QColor(theme.value(QLatin1String("heat")).toArray().at(name.mid(4).toInt()).toString());
    }
    return QColor(theme.value(name).toString());
}

QString colorName(ColorRole tone)
{
    switch (tone) {
    case ColorRole::ink:
        return QStringLiteral("ink");
    case ColorRole::muted:
        return QStringLiteral("muted");
    case ColorRole::gossip:
        return QStringLiteral("gossip");
    case ColorRole::allReduce:
        return QStringLiteral("allReduce");
    case ColorRole::localSgd:
        return QStringLiteral("localSgd");
    case ColorRole::server:
        return QStringLiteral("server");
    case ColorRole::isolated:
        return QStringLiteral("isolated");
    case ColorRole::pooled:
        return QStringLiteral("pooled");
    case ColorRole::running:
        return QStringLiteral("running");
    case ColorRole::slow:
        return QStringLiteral("slow");
    case ColorRole::failed:
        return QStringLiteral("failed");
    case ColorRole::cut:
        return QStringLiteral("cut");
    }
    return QStringLiteral("ink");
}

Stroke strokeOf(ColorRole tone, const std::vector<double>& dashes)
{
    constexpr double kDashUnit = 1.25;  // Points.
    Stroke stroke{colorName(tone), tone == ColorRole::pooled || tone == ColorRole::muted ? 0.9 : 1.6, dashes};
    for (double& length : stroke.dashes) {
        length *= kDashUnit;
    }
    return stroke;
}

QFont reportFont(double pixels, bool isBold)
{
    QFont font(themes().value(QLatin1String("font")).toString());
    font.setPixelSize(int(pixels + 0.5));
    font.setBold(isBold);
    font.setHintingPreference(QFont::PreferNoHinting);
    return font;
}

double reportTextWidth(const QString& text, double size, bool isBold)
{
    return QFontMetricsF(reportFont(kMeasuringFontSize, isBold)).horizontalAdvance(text) * size / kMeasuringFontSize;
}

}  // namespace gossip::ui
