// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/report_language.h"

#include <QRegularExpression>
#include <QStringList>

#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kBetweenValues = QT_TRANSLATE_NOOP("engine", ", ");

}  // namespace

QString inlineLabel(const QString& name)
{
    QString text = name.section(QStringLiteral("（"), 0, 0);
    if (text.size() > 1 && text.at(1).isLower()) {
        text[0] = text.at(0).toLower();
    }
    return text;
}

QString formatLocalizedText(const gossip::LocalizedText& message, const Translate& translate,
                            const gossip::SettingLabelMap& names)
{
    // Substitute with the engine's own function, which leaves a "%2" inside an argument untouched.
    gossip::LocalizedText translated{translate(message.text).toStdString(), {}};
    const auto isSetting = [&names](const gossip::TextArgument& argument) {
        return argument.isTranslatable && names.contains(argument.text);
    };
    for (const gossip::TextArgument& argument : message.arguments) {
        if (isSetting(argument)) {
            translated.arguments.emplace_back(settingText(names.at(argument.text), translate).toStdString());
        } else if (argument.isTranslatable) {
            const gossip::LocalizedText nested{argument.text, argument.arguments};
            translated.arguments.emplace_back(formatLocalizedText(nested, translate, names).toStdString());
        } else {
            translated.arguments.push_back(argument);
        }
    }
    QString text = QString::fromStdString(translated.str());
    if (message.text.starts_with("%1") && !message.arguments.empty() && isSetting(message.arguments.front())) {
        text[0] = text.at(0).toUpper();
    }
    return text;
}

QString settingText(const gossip::SettingLabel& setting, const Translate& translate)
{
    QStringList parts;
    for (const gossip::NamedValue& each : setting) {
        const QString value = formatLocalizedText(each.value, translate);
        parts << (each.name.text.empty()
                      ? value
                      : inlineLabel(formatLocalizedText(each.name, translate)) + QLatin1Char(' ') + value);
    }
    return parts.join(translate(kBetweenValues));
}

QString withJapanesePercentSigns(QString text)
{
    static const QRegularExpression percent(QStringLiteral("(?<=[0-9]) %"));
    return text.replace(percent, QStringLiteral("%"));
}

ReportLanguage::ReportLanguage(const std::string& code, gossip::SettingLabelMap names)
    : m_code(code == "ja" ? QStringLiteral("ja") : QStringLiteral("en")),
      m_names(std::move(names))
{
    if (m_code == QLatin1String("ja") && !m_translator.load(QStringLiteral(":/i18n/gossiplab_ja.qm"))) {
        qFatal("The Japanese texts are missing from the program's resources.");
    }
}

QString ReportLanguage::translated(const std::string& text) const
{
    const QString found = text.empty() ? QString() : m_translator.translate("engine", text.c_str());
    return found.isEmpty() ? QString::fromStdString(text) : found;
}

QString ReportLanguage::text(const gossip::LocalizedText& message) const
{
    static const QRegularExpression unit(
        QStringLiteral("(?<=[0-9]) (?=(%|ms|s|min|h|B|kB|MB|GB|TB|Mbit/s)(?![A-Za-z0-9]))"));
    QString result = formatLocalizedText(
        message, [this](const std::string& text) { return translated(text); }, m_names);
    if (m_code == QLatin1String("ja")) {
        result = withJapanesePercentSigns(result);
    }
    result.replace(unit, QString(QChar::Nbsp));  // Prevent a line break between a number and its unit.
    return noteScript(result);
}

QString ReportLanguage::noteScript(QString text) const
{
    for (const char32_t character : text.toUcs4()) {
        const QChar::Script script = QChar::script(character);
        if (script == QChar::Script_Han || script == QChar::Script_Hiragana || script == QChar::Script_Katakana) {
            m_hasReturnedJapanese = true;
        }
    }
    return text;
}

QString ReportLanguage::text(const std::vector<gossip::LocalizedText>& sentences) const
{
    QStringList all;
    for (const gossip::LocalizedText& sentence : sentences) {
        all << text(sentence);
    }
    return all.join(sentenceSeparator());
}

QString ReportLanguage::text(const gossip::report::TextByLanguage& texts) const
{
    for (const std::string& wanted : {m_code.toStdString(), std::string("en")}) {
        if (const auto found = texts.find(wanted); found != texts.end()) {
            return noteScript(QString::fromStdString(found->second));
        }
    }
    return texts.empty() ? QString() : noteScript(QString::fromStdString(texts.begin()->second));
}

QString ReportLanguage::titleOf(const gossip::report::Document& document) const
{
    return document.title.empty() ? text(document.question) : text(document.title);
}

QString ReportLanguage::datedConditionsOf(const gossip::report::Document& document) const
{
    QStringList parts{text(document.conditions), QString::fromStdString(document.date)};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QString ReportLanguage::sentenceSeparator() const
{
    return m_code == QLatin1String("ja") ? QString() : QStringLiteral(" ");
}

}  // namespace gossip::ui
