// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/settings/fault_cells.h"

#include "engine/scenario/key_labels.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/value_text.h"

#include <QMap>
#include <QVariant>

namespace gossip::ui {

namespace {

constexpr QLatin1String kFaultTimeKey("at_s");
constexpr QLatin1String kFaultKindKey("kind");
constexpr QLatin1String kFaultWorkersKey("workers");
constexpr QLatin1String kFaultSidesKey("groups");
constexpr QLatin1String kFaultSiteKey("site");
constexpr QLatin1String kFaultDurationKey("for_s");

/// Returns the keys of \p fault that are shown in the column `value`.
QStringList faultValueKeys(QJsonObject fault)
{
    for (const QLatin1String key :
         {kFaultTimeKey, kFaultKindKey, kFaultWorkersKey, kFaultSidesKey, kFaultSiteKey, kFaultDurationKey}) {
        fault.remove(key);
    }
    return fault.keys();
}

/// Returns the names under which the column `value` shows the keys for the network. They are those of the settings.
QMap<QString, QString> faultValueLabels()
{
    QMap<QString, QString> labels;
    for (const LinkField& field : linkFields()) {
        labels.insert(QLatin1String(field.key), engineText(keyLabel(field.keyOfAllSites())));
    }
    labels.insert(QStringLiteral("pc"), engineText(keyLabel("pc.kind")));
    return labels;
}

/// Returns the key that has the label \p typed, or else \p typed itself, which may be a key.
QString faultValueKeyOf(const QString& typed)
{
    const QMap<QString, QString> labels = faultValueLabels();
    for (const auto& [key, label] : labels.asKeyValueRange()) {
        if (label.compare(typed, Qt::CaseInsensitive) == 0) {
            return key;
        }
    }
    return typed;
}

QString faultWorkersText(const QJsonObject& fault)
{
    if (fault.contains(kFaultSiteKey)) {
        return fault.value(kFaultSiteKey).toString();
    }
    const QJsonArray groups = fault.value(kFaultSidesKey).toArray();
    if (groups.isEmpty()) {
        return indicesText(fault.value(kFaultWorkersKey).toArray());
    }
    QStringList sides;
    for (const QJsonValue side : groups) {
        sides << indicesText(side.toArray());
    }
    return sides.join(QStringLiteral("; "));
}

QString faultValuesText(const QJsonObject& fault)
{
    QStringList entries;
    for (const QString& key : faultValueKeys(fault)) {
        entries << faultValueLabels().value(key, key) + QStringLiteral(": ") + fault.value(key).toVariant().toString();
    }
    return entries.join(QStringLiteral(", "));
}

/// Returns the key of the column `time` or `duration`.
QLatin1String faultSecondsKey(FaultColumn column)
{
    return column == FaultColumn::time ? kFaultTimeKey : kFaultDurationKey;
}

/// An empty cell removes its key, because QJsonObject does not store an undefined value.
QJsonValue unlessCellIsEmpty(const QString& text, const QJsonValue& value)
{
    return text.isEmpty() ? QJsonValue(QJsonValue::Undefined) : value;
}

void setFaultWorkers(QJsonObject& fault, const QString& text)
{
    if (kindOfFault(fault).takes(InterventionField::site)) {
        fault.insert(kFaultSiteKey, unlessCellIsEmpty(text, text));
        return;
    }
    if (!kindOfFault(fault).takes(InterventionField::groups)) {
        fault.insert(kFaultWorkersKey, unlessCellIsEmpty(text, indicesFromText(text)));
        return;
    }
    QJsonArray sides;
    for (const QString& side : splitEntries(text, u";；")) {
        sides.append(indicesFromText(side));
    }
    fault.insert(kFaultSidesKey, sides);
}

void setFaultValues(QJsonObject& fault, const QString& text)
{
    for (const QString& key : faultValueKeys(fault)) {
        fault.remove(key);
    }
    // NFKC turns the full-width letters, digits and colons of a Japanese input method into ASCII.
    for (const QString& entry : splitEntries(text.normalized(QString::NormalizationForm_KC))) {
        const QString key = faultValueKeyOf(entry.section(u':', 0, 0).trimmed());
        const QString value = entry.section(u':', 1).trimmed();
        fault.insert(key, numberOrWord(value));
    }
}

/// Returns the cell `value` of a new fault, or an empty string if the kind has no values.
QString initialFaultValues(const InterventionKindInfo& kind)
{
    for (const auto& [field, text] : {std::pair(InterventionField::factor, "factor: 4"),
                                      std::pair(InterventionField::linkSettings, "packet_loss: 0.03"),
                                      std::pair(InterventionField::probability, "probability: 0.1"),
                                      std::pair(InterventionField::mode, "mode: noise")}) {
        if (kind.takes(field)) {
            return QString::fromLatin1(text);
        }
    }
    return {};
}

}  // namespace

const InterventionKindInfo& kindOfFault(const QJsonObject& fault)
{
    const std::string name = fault.value(kFaultKindKey).toString().toStdString();
    return interventionKindInfo(findInterventionKind(name).value_or(InterventionKind::crash));
}

bool hasFaultCell(const InterventionKindInfo& kind, FaultColumn column)
{
    switch (column) {
    case FaultColumn::workers:
        return kind.takes(InterventionField::workers) || kind.takes(InterventionField::groups) ||
               kind.takes(InterventionField::site);
    case FaultColumn::duration:
        return kind.takes(InterventionField::duration);
    case FaultColumn::value:
        return !initialFaultValues(kind).isEmpty();
    default:
        return true;
    }
}

QString faultCellText(const QJsonObject& fault, FaultColumn column)
{
    if (column == FaultColumn::workers) {
        return faultWorkersText(fault);
    }
    if (column == FaultColumn::value) {
        return faultValuesText(fault);
    }
    return fault.value(faultSecondsKey(column)).toVariant().toString();
}

QJsonObject withFaultCell(QJsonObject fault, FaultColumn column, const QString& text)
{
    if (column == FaultColumn::workers) {
        setFaultWorkers(fault, text);
    } else if (column == FaultColumn::value) {
        setFaultValues(fault, text);
    } else {
        fault.insert(faultSecondsKey(column), unlessCellIsEmpty(text, numberOrWord(text)));
    }
    return fault;
}

QJsonObject withFaultKind(const QJsonObject& fault, const InterventionKindInfo& kind, const QString& site)
{
    // The cell reads like "0-3, server" or, with sides, "0-3; 4-7". Only some kinds accept the server or several sides,
    // so only the workers of the first side carry over.
    QString workers = faultWorkersText(fault).section(u';', 0, 0);
    workers.remove(QStringLiteral("server"));
    if (kind.takes(InterventionField::site)) {
        workers = site;
    } else if (workers.isEmpty() || fault.contains(kFaultSiteKey)) {
        workers = QStringLiteral("0");
    }
    QString duration = faultCellText(fault, FaultColumn::duration);
    if (duration.isEmpty() && kind.needs(InterventionField::duration)) {
        duration = QStringLiteral("2");
    }
    QJsonObject changed;
    changed.insert(kFaultKindKey, QLatin1String(kind.name));
    const auto setCell = [&](FaultColumn column, const QString& text) {
        if (hasFaultCell(kind, column)) {
            changed = withFaultCell(changed, column, text);
        }
    };
    setCell(FaultColumn::time, faultCellText(fault, FaultColumn::time));
    setCell(FaultColumn::workers, workers);
    setCell(FaultColumn::duration, duration);
    setCell(FaultColumn::value, initialFaultValues(kind));
    return changed;
}

}  // namespace gossip::ui
