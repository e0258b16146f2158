// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/theme.h"

#include <QApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProxyStyle>
#include <QSettings>
#include <QStyle>
#include <QWidget>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kThemeSettingsKey = "look/theme";
constexpr double kDefaultTextSize = 13.0;  // px

ThemeStore* g_themeStore = nullptr;
double g_textScale = 1.0;

QJsonObject themeFile()
{
    QFile file(QStringLiteral(":/themes/theme.json"));
    if (!file.open(QIODevice::ReadOnly)) {
        qFatal("The theme is missing from the program's resources.");
    }
    return QJsonDocument::fromJson(file.readAll()).object();
}

const QString& fontFamily()
{
    static const QString family = themeFile().value(QLatin1String("font")).toString();
    return family;
}

Theme readTheme(const QString& variant)
{
    const QJsonObject all = themeFile().value(variant).toObject();
    const auto color = [&all](const char* name) {
        const QColor found(all.value(QLatin1String(name)).toString());
        if (!found.isValid()) {
            qFatal("Color %s is missing from theme.json.", name);
        }
        return found;
    };
    Theme t;
    t.dark = variant == QLatin1String("dark");
    const std::pair<const char*, QColor*> names[] = {{"background", &t.background},
                                                     {"panel", &t.panel},
                                                     {"ink", &t.ink},
                                                     {"muted", &t.muted},
                                                     {"grid", &t.grid},
                                                     {"border", &t.border},
                                                     {"primary", &t.primary},
                                                     {"primaryText", &t.primaryText},
                                                     {"running", &t.running},
                                                     {"slow", &t.slow},
                                                     {"slowText", &t.slowText},
                                                     {"failed", &t.failed},
                                                     {"failedText", &t.failedText},
                                                     {"cut", &t.cut},
                                                     {"resting", &t.resting},
                                                     {"yellowPoint", &t.classPoint[0]},
                                                     {"greenPoint", &t.classPoint[1]},
                                                     {"yellowArea", &t.classArea[0]},
                                                     {"greenArea", &t.classArea[1]},
                                                     {"gauge", &t.gauge}};
    for (const auto& [name, target] : names) {
        *target = color(name);
    }
    const QJsonArray heat = all.value(QLatin1String("heat")).toArray();
    Q_ASSERT_X(heat.size() == qsizetype(t.heat.size()), "theme.json", "six colours of heat maps");
    std::transform(heat.begin(), heat.end(), t.heat.begin(),
                   [](const QJsonValue& value) { return QColor(value.toString()); });
    return t;
}

QPalette paletteOf(const Theme& t)
{
    QPalette p;
    p.setColor(QPalette::Window, t.background);
    p.setColor(QPalette::WindowText, t.ink);
    p.setColor(QPalette::Base, t.panel);
    p.setColor(QPalette::AlternateBase, t.background);
    p.setColor(QPalette::Text, t.ink);
    p.setColor(QPalette::Button, t.background);
    p.setColor(QPalette::ButtonText, t.ink);
    p.setColor(QPalette::BrightText, t.failedText);
    p.setColor(QPalette::ToolTipBase, t.panel);
    p.setColor(QPalette::ToolTipText, t.ink);
    p.setColor(QPalette::PlaceholderText, t.muted);
    p.setColor(QPalette::Highlight, t.primary);
    p.setColor(QPalette::HighlightedText, t.primaryText);
    p.setColor(QPalette::Link, t.primary);
    p.setColor(QPalette::Light, t.panel);
    p.setColor(QPalette::Mid, t.grid);
    p.setColor(QPalette::Dark, t.border);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
        p.setColor(QPalette::Disabled, role, blendColors(t.muted, t.panel, 0.4));
    }
    return p;
}

/// Returns window.css with its color placeholders replaced by the theme's colors.
QString styleSheetOf(const Theme& t)
{
    QFile file(QStringLiteral(":/themes/window.css"));
    if (!file.open(QIODevice::ReadOnly)) {
        qFatal("The style sheet is missing from the program's resources.");
    }
    QString css = QString::fromUtf8(file.readAll());
    // Replace longer names first, because "primary" is a prefix of "primaryText".
    const std::pair<const char*, QString> names[] = {
        {"@primaryText", t.primaryText.name()},
        {"@primaryHover", blendColors(t.primary, t.ink, 0.15).name()},
        {"@primary", t.primary.name()},
        {"@background", t.background.name()},
        {"@panel", t.panel.name()},
        {"@ink", t.ink.name()},
        {"@muted", t.muted.name()},
        {"@grid", t.grid.name()},
        {"@border", t.border.name()},
        {"@hover", blendColors(t.background, t.primary, t.dark ? 0.22 : 0.10).name()},
        {"@question", blendColors(t.panel, t.slow, 0.12).name()},
        {"@link", t.primary.name()},
        {"@faint", blendColors(t.muted, t.panel, 0.4).name()},
        {"@slowText", t.slowText.name()},
        {"@failedText", t.failedText.name()},
        {"@mode", QLatin1String(t.dark ? "dark" : "light")}};
    for (const auto& [name, value] : names) {
        css.replace(QLatin1String(name), value);
    }
    return css;
}

ThemeChoice storedThemeChoice()
{
    const QString stored = QSettings().value(QLatin1String(kThemeSettingsKey)).toString();
    if (stored == QLatin1String("light")) {
        return ThemeChoice::light;
    }
    return stored == QLatin1String("dark") ? ThemeChoice::dark : ThemeChoice::system;
}

QString themeChoiceName(ThemeChoice choice)
{
    switch (choice) {
    case ThemeChoice::light:
        return QStringLiteral("light");
    case ThemeChoice::dark:
        return QStringLiteral("dark");
    case ThemeChoice::system:
        break;
    }
    return QStringLiteral("system");
}

/// Qt 6.4 has no API for the system color scheme, so it is inferred from the palette before the theme replaces it.
bool systemIsDark()
{
    static const bool dark = qApp->palette().color(QPalette::Window).lightness() < 128;
    return dark;
}

/// WCAG 2 relative luminance.
double luminance(const QColor& color)
{
    const auto linear = [](double part) {
        return part <= 0.03928 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

/// The Fusion style, except that a click on a slider's groove moves the handle there.
class JumpingSliderStyle : public QProxyStyle {
public:
    JumpingSliderStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

    int styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                  QStyleHintReturn* result) const override
    {
        return hint == SH_Slider_AbsoluteSetButtons ? int(Qt::LeftButton)
                                                    : QProxyStyle::styleHint(hint, option, widget, result);
    }
};

}  // namespace

ThemeStore::ThemeStore(QObject* parent) : QObject(parent), m_choice(storedThemeChoice())
{
    Q_ASSERT_X(g_themeStore == nullptr, "ThemeStore", "one per application");
    g_themeStore = this;
    // Without this attribute, a widget keeps the font size it had when the style sheet was first applied to it.
    QCoreApplication::setAttribute(Qt::AA_UseStyleSheetPropagationInWidgetStyles);
    (void)systemIsDark();  // Cache the result before the theme replaces the system palette.
    qApp->setStyle(new JumpingSliderStyle);
    apply();
}

ThemeStore::~ThemeStore()
{
    g_themeStore = nullptr;
}

ThemeStore& ThemeStore::instance()
{
    Q_ASSERT_X(g_themeStore != nullptr, "ThemeStore", "main() makes it first");
    return *g_themeStore;
}

void ThemeStore::setChoice(ThemeChoice choice)
{
    if (choice == m_choice) {
        return;
    }
    m_choice = choice;
    QSettings().setValue(QLatin1String(kThemeSettingsKey), themeChoiceName(choice));
    apply();
}

void ThemeStore::setTextSize(int px)
{
    const double scale = px / kDefaultTextSize;
    if (scale == g_textScale) {
        return;
    }
    g_textScale = scale;
    applyText();  // Skip the style sheet: reapplying it to all widgets takes about a second.
}

void ThemeStore::apply()
{
    const bool dark = m_choice == ThemeChoice::dark || (m_choice == ThemeChoice::system && systemIsDark());
    m_theme = readTheme(dark ? QStringLiteral("dark") : QStringLiteral("light"));
    qApp->setPalette(paletteOf(m_theme));
    qApp->setStyleSheet(styleSheetOf(m_theme));
    // A style sheet changes fonts without notifying widgets that cached their metrics.
    for (QWidget* widget : QApplication::allWidgets()) {
        QEvent event(QEvent::FontChange);
        QCoreApplication::sendEvent(widget, &event);
        widget->updateGeometry();
    }
    applyText();
}

void ThemeStore::applyText()
{
    qApp->setFont(uiFont());
    Q_EMIT changed();
}

const Theme& theme()
{
    return ThemeStore::instance().theme();
}

QColor blendColors(const QColor& a, const QColor& b, double shareOfB)
{
    const auto variant = [shareOfB](int x, int y) { return int(x + (y - x) * shareOfB + 0.5); };
    return {variant(a.red(), b.red()), variant(a.green(), b.green()), variant(a.blue(), b.blue())};
}

QColor heatColor(double share)
{
    const auto& heat = theme().heat;
    const double place = std::clamp(share, 0.0, 1.0) * double(heat.size() - 1);
    const std::size_t low = std::min(std::size_t(place), heat.size() - 2);
    const double part = place - double(low);
    const auto mix = [part](double a, double b) { return float(a + part * (b - a)); };
    const QColor& a = heat[low];
    const QColor& b = heat[low + 1];
    return QColor::fromRgbF(mix(a.redF(), b.redF()), mix(a.greenF(), b.greenF()), mix(a.blueF(), b.blueF()));
}

QColor heatTextColor(const QColor& background)
{
    // Black and white have equal contrast on a background of luminance √(1.05 · 0.05) − 0.05.
    constexpr double kEqualContrast = 0.179;
    return luminance(background) > kEqualContrast ? QColor(Qt::black) : QColor(Qt::white);
}

double textScale()
{
    return g_textScale;
}

void updateOnThemeChange(QWidget* widget)
{
    QObject::connect(&ThemeStore::instance(), &ThemeStore::changed, widget, [widget] {
        widget->updateGeometry();
        widget->update();
    });
}

QFont uiFont(int pixelSize, bool bold)
{
    return unscaledFont(int(pixelSize * g_textScale + 0.5), bold);
}

QFont unscaledFont(int pixelSize, bool bold)
{
    // This font has tabular digits by default, so changing numbers do not jitter.
    QFont font(fontFamily());
    font.setPixelSize(pixelSize);
    font.setBold(bold);
    return font;
}

}  // namespace gossip::ui
