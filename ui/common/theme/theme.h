// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QFont>
#include <QObject>
#include <QPalette>
#include <QString>

#include <array>

class QWidget;

namespace gossip::ui {

/// The colors of the GUI. They are read from theme.json, the only place that defines them.
struct Theme {
    bool dark = false;
    QColor background, panel, grid, border;
    QColor ink, muted;            ///< Normal and secondary text.
    QColor primary, primaryText;  ///< The accent color, and text on top of it.
    /// The states of workers and links. "resting" means rejoining or not started.
    QColor running, slow, slowText, failed, failedText, cut, resting;
    QColor gauge;                                 ///< Fills a worker's circle from the bottom as its score rises.
    std::array<QColor, 2> classPoint, classArea;  ///< The playground's two classes, and where a model answers them.
    std::array<QColor, 6> heat;                   ///< Heat map color stops, from lowest to highest.
};

/// The user's theme setting.
enum class ThemeChoice { system, light, dark };

/// Holds the current theme and signals changes to it. There is one instance per application, created by main().
class ThemeStore : public QObject {
    Q_OBJECT
public:
    explicit ThemeStore(QObject* parent = nullptr);
    ~ThemeStore() override;
    static ThemeStore& instance();  ///< The instance must exist.
    [[nodiscard]] const Theme& theme() const { return m_theme; }
    [[nodiscard]] ThemeChoice choice() const { return m_choice; }
    void setChoice(ThemeChoice choice);  ///< Applies the palette and style sheet to the application.
    void setTextSize(int px);  ///< Sets the body text size (initially 13 px). Every uiFont() and Px scales with it.

Q_SIGNALS:
    void changed();

private:
    void apply();
    void applyText();

    Theme m_theme;
    ThemeChoice m_choice = ThemeChoice::system;
};

/// Shorthand for ThemeStore::instance().theme().
const Theme& theme();

/// Interpolates in RGB from \p a, at a share of 0, to \p b, at a share of 1.
QColor blendColors(const QColor& a, const QColor& b, double shareOfB);
/// Returns the heat map color for a fraction from 0 to 1, interpolated between the theme's six color stops.
QColor heatColor(double share);
/// Returns black or white, whichever has the higher contrast on \p background.
QColor heatTextColor(const QColor& background);

/// Returns the current text size relative to the default. MainWindow::chooseTextSize() sets the text size from the size
/// of the window.
double textScale();

/// Lays out and repaints \p widget whenever the colors or the text size change.
void updateOnThemeChange(QWidget* widget);

/// A length in pixels that scales with the text size. The constructor takes the length at the default text size.
class Px {
public:
    constexpr explicit Px(double base) : m_base(base) {}
    operator double() const { return m_base * textScale(); }
    [[nodiscard]] int rounded() const { return int(*this + 0.5); }

private:
    double m_base;
};

/// Returns the GUI font, which has Japanese glyphs ("Noto Sans CJK JP") and tabular digits. \p pixelSize is multiplied
/// by textScale().
QFont uiFont(int pixelSize = 13, bool bold = false);
/// Like uiFont(), but at exactly \p pixelSize, for drawings that are scaled as a whole.
QFont unscaledFont(int pixelSize = 13, bool bold = false);

}  // namespace gossip::ui
