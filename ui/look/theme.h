// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QFont>
#include <QObject>
#include <QPalette>
#include <QPen>
#include <QString>

#include <gossip/records.h>

#include <array>

class QWidget;

namespace gossip::ui {

/// Colours and fonts of the window, read from resources/themes/theme.json, the one place that names them.
struct Theme {
    bool dark = false;
    QColor background, panel, ink, muted, grid, border;
    QColor primary, primaryText;
    QColor running, slow, slowText, failed, failedText, cut,
        resting;                 ///< worker and link states; resting: rejoining, not started
    QColor gauge;                ///< fill of a node
    std::array<QColor, 6> heat;  ///< heat maps, from nothing to most
    QColor gossip, allReduce, server, localSgd, isolated, pooled;  ///< protocols

    /// Colour and pen of a protocol's line.
    [[nodiscard]] QColor protocolColor(const std::string& protocolId) const;
    [[nodiscard]] QPen protocolPen(const std::string& protocolId) const;
};

/// How the theme is chosen.
enum class ThemeChoice { system, light, dark };

/// Holds the theme in force and tells when it changes. One per application, created by the window's main().
class ThemeStore : public QObject {
    Q_OBJECT
public:
    explicit ThemeStore(QObject* parent = nullptr);
    ~ThemeStore() override;
    static ThemeStore& instance();  ///< set up by the first construction
    [[nodiscard]] const Theme& theme() const { return m_theme; }
    [[nodiscard]] ThemeChoice choice() const { return m_choice; }
    void setChoice(ThemeChoice choice);  ///< applies palette and style sheet to the application
    void setTextSize(int px);            ///< of ordinary text, 13 px at first: every uiFont() and Px follows

Q_SIGNALS:
    void changed();

private:
    void apply();
    void applyText();

    Theme m_theme;
    ThemeChoice m_choice = ThemeChoice::system;
};

/// Short for ThemeStore::instance().theme(), but see ExportColors.
const Theme& theme();

/// While it lives, colours and sizes of text are those of exported figures: the light theme's, whatever the window has.
class ExportColors {
public:
    ExportColors();
    ~ExportColors();
    Q_DISABLE_COPY_MOVE(ExportColors)

private:
    double m_textScale;  ///< the window's
};

/// How large text is beside its usual size: it follows the window (ThemeStore::setTextSize()).
double textScale();

/// Lays \p widget out and paints it anew whenever colours or the size of text change.
void followTheme(QWidget* widget);

/// A length that holds text or stands beside it: \p usual px at the usual size of text.
class Px {
public:
    constexpr explicit Px(double usual) : m_usual(usual) {}
    operator double() const { return m_usual * textScale(); }
    [[nodiscard]] int whole() const { return int(*this + 0.5); }

private:
    double m_usual;
};

/// The family with Japanese glyphs ("Noto Sans CJK JP"), 13 px at the usual size of text; tabular figures.
QFont uiFont(int pixelSize = 13, bool bold = false);
/// The same of exactly this size, for pictures that are scaled as a whole.
QFont plainFont(int pixelSize = 13, bool bold = false);

}  // namespace gossip::ui
