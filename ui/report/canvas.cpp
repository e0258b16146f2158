// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/canvas.h"

#include <QFile>
#include <QFontMetricsF>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace gossip::ui {

namespace {

using gossip::report::Tone;

constexpr double kNoLigatures = 0.01;  // px: nobody finds "traffic" where ffi is one letter
constexpr double kMeasured = 200.0;    // px: so large that whole pixels do not matter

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

QColor colourOf(const QString& name, bool isDark)
{
    const QJsonObject theme = themeOf(isDark);
    if (name.startsWith(QLatin1String("heat"))) {
        return QColor(theme.value(QLatin1String("heat")).toArray().at(name.mid(4).toInt()).toString());
    }
    return QColor(theme.value(name).toString());
}

QString colourVariables(bool isDark)
{
    QString css;
    const QJsonObject theme = themeOf(isDark);
    for (auto entry = theme.begin(); entry != theme.end(); ++entry) {
        if (entry->isString()) {
            css += QStringLiteral("--%1:%2;").arg(entry.key(), entry->toString());
        }
    }
    const QJsonArray heat = theme.value(QLatin1String("heat")).toArray();
    for (int i = 0; i < int(heat.size()); ++i) {
        css += QStringLiteral("--heat%1:%2;").arg(i).arg(heat.at(i).toString());
    }
    return css;
}

QString colourName(Tone tone)
{
    switch (tone) {
    case Tone::ink:
        return QStringLiteral("ink");
    case Tone::muted:
        return QStringLiteral("muted");
    case Tone::gossip:
        return QStringLiteral("gossip");
    case Tone::allReduce:
        return QStringLiteral("allReduce");
    case Tone::localSgd:
        return QStringLiteral("localSgd");
    case Tone::server:
        return QStringLiteral("server");
    case Tone::isolated:
        return QStringLiteral("isolated");
    case Tone::pooled:
        return QStringLiteral("pooled");
    case Tone::running:
        return QStringLiteral("running");
    case Tone::slow:
        return QStringLiteral("slow");
    case Tone::failed:
        return QStringLiteral("failed");
    case Tone::cut:
        return QStringLiteral("cut");
    }
    return QStringLiteral("ink");
}

Stroke strokeOf(Tone tone, const std::vector<double>& dashes)
{
    constexpr double kDashUnit = 1.25;  // [pt]
    Stroke stroke{colourName(tone), tone == Tone::pooled || tone == Tone::muted ? 0.9 : 1.6, dashes};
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
    font.setLetterSpacing(QFont::AbsoluteSpacing, kNoLigatures);
    return font;
}

double widthOf(const QString& text, double size, bool isBold)
{
    return QFontMetricsF(reportFont(kMeasured, isBold)).horizontalAdvance(text) * size / kMeasured;
}

}  // namespace gossip::ui
