// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/manual_tables.h"

#include "datasets/catalog/catalog.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/parser.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/scenario_form.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <vector>

namespace gossip::ui {

namespace {

using Type = gossip::FieldInfo::Type;

constexpr auto kEmptyScenarioJson = "{\"schema_version\": 1}";

struct ManualTablesTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ManualTablesTr)
};

/// Returns the translated help of the entry \p id of a catalog, or an empty string if there is no such entry.
template <class Infos>
QString helpIn(const Infos& infos, const std::string& id)
{
    const auto found = std::find_if(infos.begin(), infos.end(), [&id](const auto& info) { return info.id == id; });
    return found == infos.end() ? QString() : engineText(found->help);
}

/// Returns the help text of a topology, model or dataset choice, or an empty string for other keys.
QString choiceHelpText(const std::string& path, const std::string& choice)
{
    if (path == "topology.id") {
        return helpIn(gossip::topologies(), choice);
    }
    if (path == "model.id") {
        return helpIn(gossip::models(), choice);
    }
    if (path == "dataset.id") {
        return helpIn(gossip::datasets::catalog(), choice);
    }
    return {};
}

/// Returns a list item with the value as it is written in a file, its name in the window if that differs, and its help.
QString choiceHtml(const std::string& path, const std::string& choice)
{
    const QString value = QString::fromStdString(choice.empty() ? "\"\"" : choice).toHtmlEscaped();
    QString html = QStringLiteral("<code>%1</code>").arg(value);
    const QString name = choiceText(path, choice).toHtmlEscaped();
    if (!name.isEmpty() && name != value) {
        html += QStringLiteral(" – ");
        if (path == "protocol.id") {
            html += QStringLiteral("<a href=\"protocols.html#%1\">%2</a>").arg(value, name);
        } else {
            html += name;
        }
    }
    const QString help = choiceHelpText(path, choice).toHtmlEscaped();
    if (!help.isEmpty()) {
        html += QStringLiteral("<br>") + help;
    }
    return QStringLiteral("<li>%1</li>").arg(html);
}

QString choicesHtml(const gossip::FieldInfo& info)
{
    if (info.choices.empty()) {
        return {};
    }
    QString items;
    for (const std::string& choice : info.choices) {
        items += choiceHtml(info.path, choice);
    }
    return QStringLiteral("<ul>%1</ul>").arg(items);
}

/// Returns the field's key in the scenario file, its allowed range and its default value.
QString detailsHtml(const FieldInfo& info, const gossip::Scenario& scenario)
{
    QStringList details{QStringLiteral("<code>%1</code>").arg(QString::fromStdString(info.path))};
    if (!info.isList() && (info.type == Type::number || info.type == Type::integer)) {
        details << FieldEditor::rangeText(info).toHtmlEscaped();
    }
    const std::string value = fieldValue(scenario, info.path);
    if (!info.isList() && value != "\"\"") {
        const QString label = engineText(gossip::valueLabel(info.path, value)).toHtmlEscaped();
        details << ManualTablesTr::tr("default: %1").arg(label);
    }
    return details.join(QStringLiteral(" · "));
}

/// Returns the description of one setting, under a heading with the anchor \p id.
/// \param heading  The heading's tag name, such as "h3".
QString entryHtml(const FieldInfo& field, const gossip::Scenario& scenario, const QString& heading, const QString& id)
{
    return QStringLiteral("<%1 id=\"%2\">%3</%1>\n<p>%4</p>\n%5<p class=\"details\">%6</p>\n")
        .arg(heading, id, engineText(field.label).toHtmlEscaped(), engineText(field.help).toHtmlEscaped(),
             choicesHtml(field), detailsHtml(field, scenario));
}

/// Returns true if \p path is one of the keys in \p prefixes, or lies below one.
bool isKeyUnder(const QString& path, const QStringList& prefixes)
{
    return std::ranges::any_of(prefixes, [&path](const QString& prefix) {
        return path == prefix || path.startsWith(prefix + QLatin1Char('.'));
    });
}

/// Returns the default scenario, followed by one for each topology, because each topology has keys of its own.
std::vector<Scenario> scenariosOfAllTopologies()
{
    const Scenario defaults = *gossip::parseScenario(kEmptyScenarioJson);
    std::vector<Scenario> scenarios{defaults};
    for (const TopologyInfo& topology : topologies()) {
        scenarios.push_back(defaults);
        scenarios.back().topology.id = topology.id;
    }
    return scenarios;
}

QString settingsHtml(const QStringList& prefixes)
{
    QString html;
    QStringList described;
    for (const Scenario& scenario : scenariosOfAllTopologies()) {
        for (const FieldInfo& field : formFields(scenario)) {
            const QString path = QString::fromStdString(field.path);
            if (isKeyUnder(path, prefixes) && !described.contains(path)) {
                described << path;
                html += entryHtml(field, scenario, QStringLiteral("h3"), path);
            }
        }
    }
    return html;
}

QString protocolHtml(const QString& id)
{
    static const QRegularExpression paper(QStringLiteral("arXiv (\\d{4}\\.\\d{4,5})"));
    const gossip::ProtocolInfo* info = gossip::findProtocol(id.toStdString());
    if (info == nullptr) {
        return {};
    }
    QString source = QString::fromStdString(info->source).toHtmlEscaped();
    source.replace(paper, QStringLiteral("<a href=\"https://arxiv.org/abs/\\1\">arXiv \\1</a>"));
    QString sourceNote;
    if (!source.isEmpty()) {
        sourceNote = QStringLiteral(" · ") + ManualTablesTr::tr("Source: %1").arg(source);
    }
    return QStringLiteral("<h3 id=\"%1\">%2</h3>\n<p>%3</p>\n<p class=\"details\"><code>%1</code>%4</p>\n")
        .arg(id, engineText(info->label).toHtmlEscaped(), engineText(info->help).toHtmlEscaped(), sourceNote);
}

/// Returns the ID of the first protocol that has \p parameter with the same meaning.
QString firstProtocolWith(const ParameterInfo& parameter)
{
    const auto isSame = [&parameter](const ParameterInfo& other) {
        return other.key == parameter.key && other.help == parameter.help && other.choices == parameter.choices;
    };
    for (const ProtocolInfo& protocol : protocols()) {
        if (std::ranges::any_of(protocol.parameters, isSame)) {
            return QString::fromStdString(protocol.id);
        }
    }
    return {};
}

/// A parameter that several protocols share is explained only once, and the other protocols link to it.
QString parametersHtml(const QString& id)
{
    const auto scenario = gossip::parseScenario(kEmptyScenarioJson, {"protocol.id=" + id.toStdString()});
    const auto fields = formFields(*scenario);
    QString html;
    for (const gossip::ParameterInfo& parameter : gossip::findProtocol(scenario->protocol.id)->parameters) {
        const auto field = std::ranges::find(fields, "protocol." + parameter.key, &FieldInfo::path);
        const QString suffix = QString::fromStdString("." + parameter.key);
        const QString first = firstProtocolWith(parameter);
        if (first == id) {
            html += entryHtml(*field, *scenario, QStringLiteral("h4"), id + suffix);
        } else {
            html += QStringLiteral("<p id=\"%1\" class=\"details\"><a href=\"#%2\">%3</a> · %4</p>\n")
                        .arg(id + suffix, first + suffix, engineText(field->label).toHtmlEscaped(),
                             detailsHtml(*field, *scenario));
        }
    }
    return html;
}

/// Returns the reference of rules, or the text of the example \p id.
QString ruleHtml(const QString& id)
{
    const auto code = [](const std::string& text) { return QString::fromStdString(text).toHtmlEscaped(); };
    for (const RuleExample& example : ruleExamples()) {
        if (id == QLatin1String(example.id.c_str())) {
            return QStringLiteral("<pre>%1</pre>\n").arg(code(example.text));
        }
    }
    QString rows;
    for (const RuleReferenceRow& row : ruleReference()) {
        rows += QStringLiteral("<tr><td><code>%1</code></td><td>%2</td></tr>\n")
                    .arg(code(row.code), engineText(row.meaning).toHtmlEscaped());
    }
    return QStringLiteral("<table>\n%1</table>\n").arg(rows);
}

}  // namespace

QString manualTable(const QString& kind, const QString& argument)
{
    if (kind == QLatin1String("settings")) {
        return settingsHtml(argument.split(QLatin1Char(' ')));
    }
    if (kind == QLatin1String("protocol")) {
        return protocolHtml(argument);
    }
    if (kind == QLatin1String("parameters")) {
        return parametersHtml(argument);
    }
    if (kind == QLatin1String("rule")) {
        return ruleHtml(argument);
    }
    return {};
}

}  // namespace gossip::ui
