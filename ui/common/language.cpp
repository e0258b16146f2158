// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/language.h"

#include <QCoreApplication>
#include <QEvent>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>
#include <QWidget>

#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kLanguageSettingsKey = "look/language";

class LanguageChangeFilter : public QObject {
public:
    LanguageChangeFilter(QObject* parent, std::function<void()> callback)
        : QObject(parent),
          m_callback(std::move(callback))
    {}

    bool eventFilter(QObject*, QEvent* event) override
    {
        if (event->type() == QEvent::LanguageChange) {
            m_callback();
        }
        return false;
    }

private:
    std::function<void()> m_callback;
};

}  // namespace

Language::Language()
    : m_choice(QSettings().value(QLatin1String(kLanguageSettingsKey), QStringLiteral("system")).toString())
{
    apply();
}

void Language::setChoice(const QString& choice)
{
    if (choice == m_choice) {
        return;
    }
    m_choice = choice;
    QSettings().setValue(QLatin1String(kLanguageSettingsKey), choice);
    apply();
}

QString Language::current()
{
    return QLocale().language() == QLocale::Japanese ? QStringLiteral("ja") : QStringLiteral("en");
}

void Language::apply()
{
    const bool japanese = m_choice == QLatin1String("ja") ||
                          (m_choice != QLatin1String("en") && QLocale::system().language() == QLocale::Japanese);
    // Set the locale first, because widgets reformat their numbers when they receive the language change.
    QLocale::setDefault(japanese ? QLocale(QLocale::Japanese, QLocale::Japan)
                                 : QLocale(QLocale::English, QLocale::UnitedStates));
    QCoreApplication::removeTranslator(&m_appTranslator);
    QCoreApplication::removeTranslator(&m_qtTranslator);
    if (m_appTranslator.load(japanese ? QStringLiteral(":/i18n/gossiplab_ja.qm")
                                      : QStringLiteral(":/i18n/gossiplab_en.qm"))) {
        QCoreApplication::installTranslator(&m_appTranslator);
    }
    if (japanese &&
        m_qtTranslator.load(QStringLiteral("qtbase_ja"), QLibraryInfo::path(QLibraryInfo::TranslationsPath))) {
        QCoreApplication::installTranslator(&m_qtTranslator);
    }
}

void onLanguageChange(QWidget* widget, std::function<void()> retranslate)
{
    widget->installEventFilter(new LanguageChangeFilter(widget, std::move(retranslate)));
}

}  // namespace gossip::ui
