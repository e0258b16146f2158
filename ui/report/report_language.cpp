// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/report_language.h"

#include <QRegularExpression>
#include <QStringList>

namespace gossip::ui {

QString withUnbrokenUnits(QString text)
{
    static const QRegularExpression spaceBeforeUnit(
        QStringLiteral("(?<=[0-9]) (?=(%|ms|s|min|h|B|kB|MB|GB|TB|Mbit/s)(?![A-Za-z0-9]))"));
    return text.replace(spaceBeforeUnit, QString(QChar::Nbsp));
}

QString formatLocalizedText(const gossip::LocalizedText& message, const Translate& translate)
{
    // Substitute with the engine's own function, which leaves a "%2" inside an argument untouched.
    gossip::LocalizedText translated{translate(message.text).toStdString(), {}};
    for (const gossip::TextArgument& argument : message.arguments) {
        if (argument.isTranslatable) {
            const gossip::LocalizedText nested{argument.text, argument.arguments};
            translated.arguments.emplace_back(formatLocalizedText(nested, translate).toStdString());
        } else {
            translated.arguments.push_back(argument);
        }
    }
    return QString::fromStdString(translated.str());
}

QString withJapanesePercentSigns(QString text)
{
    static const QRegularExpression percent(QStringLiteral("(?<=[0-9]) %"));
    return text.replace(percent, QStringLiteral("%"));
}

ReportLanguage::ReportLanguage(const std::string& code)
    : m_code(code == "ja" ? QStringLiteral("ja") : QStringLiteral("en"))
{
    if (isJapanese() && !m_translator.load(QStringLiteral(":/i18n/gossiplab_ja.qm"))) {
        qFatal("The Japanese texts are missing from the program's resources.");
    }
}

QString ReportLanguage::translated(const std::string& text) const
{
    if (text.empty()) {
        return {};
    }
    const QString found = m_translator.translate("engine", text.c_str());
    return found.isEmpty() ? QString::fromStdString(text) : found;
}

QString ReportLanguage::text(const gossip::LocalizedText& message) const
{
    QString result = formatLocalizedText(message, [this](const std::string& text) { return translated(text); });
    if (isJapanese()) {
        // Seconds that were formatted as part of an argument get the Japanese unit too.
        static const QRegularExpression seconds(QStringLiteral("([0-9]\\.[0-9]) s\\b"));
        result = withJapanesePercentSigns(result).replace(seconds, translated("%1 s").arg(QStringLiteral("\\1")));
    }
    return noteScript(withUnbrokenUnits(result));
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
    if (texts.empty()) {
        return {};
    }
    return noteScript(QString::fromStdString(texts.begin()->second));
}

QString ReportLanguage::titleOf(const gossip::report::Document& document) const
{
    if (document.title.empty()) {
        return text(report::studyQuestion());
    }
    return text(document.title);
}

QString ReportLanguage::sentenceSeparator() const
{
    return isJapanese() ? QString() : QStringLiteral(" ");
}

}  // namespace gossip::ui
