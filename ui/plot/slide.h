// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QByteArray>
#include <QImage>
#include <QSizeF>
#include <QString>

#include <functional>
#include <string>

class QPainter;

namespace gossip::ui {

/// A figure exported for presentations. It uses the light theme on white and states the conditions under which the data
/// was measured.
struct Slide {
    QString title;       ///< Empty if the drawing has its own title.
    QString conditions;  ///< Scenario, clock, seeds and so on.
    std::function<void(QPainter& painter, const QSizeF& size)> draw;
    gossip::Scenario scenario;  ///< The source scenario, embedded in every exported file.
    double drawingScale = 1.5;  ///< Magnification relative to the window; 1 if `draw` scales itself.

    /// Renders the slide at 1280 × 720 with a device pixel ratio of 2.
    [[nodiscard]] QImage toImage() const;
    /// These save the slide as a raster or vector file. On failure they return false and leave no partial file.
    [[nodiscard]] bool savePng(const QString& path) const;
    [[nodiscard]] bool saveSvg(const QString& path) const;
    [[nodiscard]] bool savePdf(const QString& path) const;

private:
    void paint(QPainter& painter) const;
    [[nodiscard]] std::string provenanceFor(const QString& path) const;
};

/// Writes a file atomically. Returns false on failure.
bool saveFileAtomically(const QString& path, const QByteArray& content);

}  // namespace gossip::ui
