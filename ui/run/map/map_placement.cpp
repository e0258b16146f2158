// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/map_placement.h"

#include <QCryptographicHash>
#include <QSettings>
#include <QStringList>
#include <QVariantList>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr auto kPlacementOrderKey = "map/order";  // Lists the stored scenario keys, newest first.

QString placementSettingsKey(const QString& key)
{
    return QStringLiteral("map/places/") + key;
}

bool isUnitFraction(double value)
{
    return std::isfinite(value) && value >= 0.0 && value <= 1.0;
}

}  // namespace

void MapPlacement::load(const gossip::Scenario& scenario)
{
    const QByteArray what =
        QByteArray::fromStdString(scenario.name) + '\n' + QByteArray::number(scenario.workers.count);
    m_key = QString::fromLatin1(QCryptographicHash::hash(what, QCryptographicHash::Sha1).toHex());
    m_arrangement = MapArrangement::automatic;
    m_moved.clear();
    // The list holds the arrangement, followed by (node, x, y) for each moved node.
    const QVariantList stored = QSettings().value(placementSettingsKey(m_key)).toList();
    if (stored.isEmpty()) {
        return;
    }
    m_arrangement =
        MapArrangement(std::clamp(stored.front().toInt(), int(MapArrangement::automatic), int(MapArrangement::grid)));
    for (qsizetype i = 1; i + 2 < stored.size(); i += 3) {
        const int node = stored[i].toInt();
        const QPointF fraction(stored[i + 1].toDouble(), stored[i + 2].toDouble());
        if (node >= 0 && node <= scenario.workers.count && isUnitFraction(fraction.x()) &&
            isUnitFraction(fraction.y())) {
            m_moved[node] = fraction;
        }
    }
}

void MapPlacement::setArrangement(MapArrangement arrangement)
{
    m_arrangement = arrangement;
    m_moved.clear();
    save();
}

void MapPlacement::moveNode(int node, const QPointF& fraction)
{
    m_moved[node] = QPointF(std::clamp(fraction.x(), 0.0, 1.0), std::clamp(fraction.y(), 0.0, 1.0));
}

void MapPlacement::save() const
{
    QSettings settings;
    QVariantList stored{int(m_arrangement)};
    for (const auto& [node, fraction] : m_moved) {
        stored << node << fraction.x() << fraction.y();
    }
    settings.setValue(placementSettingsKey(m_key), stored);
    QStringList order = settings.value(QLatin1String(kPlacementOrderKey)).toStringList();
    order.removeAll(m_key);
    order.prepend(m_key);
    while (order.size() > kMaxStoredScenarios) {
        settings.remove(placementSettingsKey(order.takeLast()));
    }
    settings.setValue(QLatin1String(kPlacementOrderKey), order);
}

}  // namespace gossip::ui
