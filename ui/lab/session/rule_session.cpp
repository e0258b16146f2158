// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/rule_session.h"

#include "engine/scenario/rule_file.h"
#include "ui/common/language.h"
#include "ui/lab/session/lab_session.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr auto kRuleDraftKey = "rule/draft";
constexpr auto kIsRuleEditedKey = "rule/edited";
constexpr auto kRuleVersionsKey = "rule/versions";
constexpr qsizetype kMaxRuleVersions = 100;
constexpr qsizetype kMaxRuleFileName = 80;  // With a number, it must fit NamedRule::name.

}  // namespace

QString RuleVersion::name() const
{
    // The first words of the opening comment, unless that is still the one that every rule begins with.
    static const QRegularExpression title(QStringLiteral(R"(^--\s*(\w[\w -]{0,23})(?:[\s,.:(（、。：]|$))"),
                                          QRegularExpression::UseUnicodePropertiesOption);
    const QString own = title.match(QString::fromStdString(text)).captured(1).trimmed();
    return !file.isEmpty()                    ? file
           : own.isEmpty() || own == u"GoSGD" ? RuleSession::tr("Your rule, version %1").arg(number)
                                              : RuleSession::tr("%1, version %2").arg(own).arg(number);
}

RuleSession::RuleSession(LabSession& lab) : m_lab(lab)
{
    connect(&lab, &LabSession::settingsChanged, this, &RuleSession::followDocument);
}

bool RuleSession::isUsed() const
{
    return m_lab.settings().protocol.id == kRuleId || m_lab.rivalProtocol() == kRuleId;
}

const std::string& RuleSession::textOf(const RuleExample& example)
{
    return Language::current() == u"ja" ? example.japaneseText : example.text;
}

std::string RuleSession::text() const
{
    const QString first = QString::fromStdString(textOf(ruleExamples().front()));
    return m_current ? m_current->text : QSettings().value(kRuleDraftKey, first).toString().toStdString();
}

Result<void> RuleSession::edit(const std::string& text)
{
    return write({text}, true);
}

Result<void> RuleSession::replace(const RuleVersion& version)
{
    return write(version, false);
}

Result<void> RuleSession::write(RuleVersion version, bool isEdited)
{
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, withRule(m_lab.document(), version.text));
    version.text = ruleOf(document);
    remember(version, isEdited);
    m_lab.adjustDocument(document);
    return {};
}

void RuleSession::remember(const RuleVersion& version, bool isEdited)
{
    if (QSettings stored; version.text != text()) {
        if (!isEdited && stored.value(kIsRuleEditedKey).toBool()) {
            keep(text());
        }
        stored.setValue(kRuleDraftKey, QString::fromStdString(version.text));
        stored.setValue(kIsRuleEditedKey, isEdited);
    }
    m_current = version;
    if (!isEdited) {
        Q_EMIT replaced();
    }
}

void RuleSession::followDocument()
{
    const std::string script = ruleOf(m_lab.document());
    if (m_current && m_current->text == script) {
        return;
    }
    const bool hasOwn = script != ruleExamples().front().text || m_lab.experiment().scenario().protocol.id == kRuleId;
    if (hasOwn || (isUsed() && !replace(m_current.value_or(RuleVersion{text()})))) {
        remember({script}, false);
    }
}

std::vector<RuleVersion> RuleSession::versions()
{
    std::vector<RuleVersion> found;
    for (const QVariant& entry : QSettings().value(kRuleVersionsKey).toList()) {
        const QStringList parts = entry.toStringList();
        found.push_back({parts.value(0).toStdString(), parts.value(1).toInt(), parts.value(2)});
    }
    return found;
}

RuleVersion RuleSession::keep(const std::string& text, const QString& path)
{
    const std::vector<RuleVersion> kept = versions();
    const QFileInfo info(path);
    RuleVersion added{text, kept.empty() ? 1 : kept.front().number + 1, info.fileName().right(kMaxRuleFileName)};
    // Students tend to choose the same file name, so a second one is told apart by its folder and its number.
    const QString longName = (info.dir().dirName() + u'/' + added.file).right(kMaxRuleFileName);
    for (const RuleVersion& each : kept) {
        const bool isSameFile = each.file == added.file || each.file.startsWith(longName + QLatin1String(" ("));
        if (each.text == text && (path.isEmpty() || isSameFile)) {
            return each;
        }
    }
    if (!path.isEmpty() && std::ranges::count(kept, added.file, &RuleVersion::file) > 0) {
        added.file = longName + QStringLiteral(" (%1)").arg(added.number);
    }
    QSettings stored;
    QVariantList entries = stored.value(kRuleVersionsKey).toList();
    entries.prepend(QStringList{QString::fromStdString(text), QString::number(added.number), added.file});
    stored.setValue(kRuleVersionsKey, entries.mid(0, kMaxRuleVersions));
    return added;
}

RuleVersion RuleSession::versionOf(const std::string& text) const
{
    return m_current && m_current->number > 0 && m_current->text == text ? *m_current : keep(text);
}

Result<RuleVersion> RuleSession::read(const QString& path)
{
    GOSSIP_TRY_ASSIGN(const std::string text, readRuleFile(QDir::toNativeSeparators(path).toStdString()));
    return keep(text, path);
}

}  // namespace gossip::ui
