// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/report.h>

#include <QColor>
#include <QFont>
#include <QPointF>
#include <QRectF>
#include <QString>

#include <vector>

/// What figures are drawn on: paper or a web page. All lengths are points (1/72 inch); colours are names of
/// resources/themes/theme.json, so that a page can have a light and a dark form.
namespace gossip::ui {

struct Stroke {
    QString colour;
    double width = 0.75;
    std::vector<double> dashes = {};  ///< line, gap, …; empty: solid
    double opacity = 1.0;
};

struct Lettering {
    double size = 8.0;
    QString colour = QStringLiteral("ink");
    bool isBold = false;
    Qt::AlignmentFlag side = Qt::AlignLeft;  ///< of the text that stands at its point: left, right, centre
    bool isUpright = false;                  ///< reads from below
};

class Canvas {
public:
    virtual ~Canvas() = default;
    virtual void line(const std::vector<QPointF>& points, const Stroke& stroke) = 0;
    virtual void box(const QRectF& box, const QString& colour, double opacity = 1.0) = 0;
    /// \param at  on the base line
    virtual void text(const QPointF& at, const QString& text, const Lettering& lettering) = 0;
};

/// The colour of that name, "heat0" to "heat5" of heat maps included.
QColor colourOf(const QString& name, bool isDark = false);
/// All of them, as CSS' custom properties.
QString colourVariables(bool isDark);

QString colourName(gossip::report::Tone tone);
/// \param dashes  as gossip/dashes.h: they tell lines apart without colour
Stroke strokeOf(gossip::report::Tone tone, const std::vector<double>& dashes);

/// The family with Japanese letters, of this size in pixels.
QFont reportFont(double pixels, bool isBold = false);
/// [points]
double widthOf(const QString& text, double size, bool isBold = false);

}  // namespace gossip::ui
