// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/report/figure.h"
#include "ui/report/report_language.h"

#include <QByteArray>
#include <QImage>
#include <QSize>
#include <QString>

#include <functional>
#include <string>
#include <vector>

class QPainter;

namespace gossip::ui {

/// An exported chart. It uses the light theme on white and states the conditions under which the data was measured.
struct Slide {
    QString conditions;  ///< Scenario, clock, seeds and so on.
    std::function<void(QPainter& painter, const QSizeF& size)> draw;
    gossip::Scenario scenario;  ///< The source scenario, embedded in every exported file.
    QSize size = {1280, 720};   ///< In pixels.

    /// Renders the slide with a device pixel ratio of 2.
    [[nodiscard]] QImage toImage() const;
    /// These save the slide as a raster or vector file. On failure they return false and leave no partial file.
    [[nodiscard]] bool savePng(const QString& path) const;
    [[nodiscard]] bool saveSvg(const QString& path) const;

private:
    void paint(QPainter& painter) const;
    [[nodiscard]] std::string provenanceFor(const QString& path) const;
};

/// Returns a slide with the figures below one another, which is higher than usual if they need it.
Slide slideOf(const std::vector<report::Figure>& figures, const TextOf& text, const QString& conditions,
              const gossip::Scenario& scenario);

/// Writes a file atomically. Returns false on failure.
bool saveFileAtomically(const QString& path, const QByteArray& content);

}  // namespace gossip::ui
