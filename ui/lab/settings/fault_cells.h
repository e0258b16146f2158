// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/intervention_kinds.h"

#include <QJsonObject>
#include <QString>

/// Converts between a fault, as it is written in a scenario file, and the cells of its row in the FaultTable.
namespace gossip::ui {

/// The column `value` holds all keys that have no column of their own, such as "latency_ms: 200, packet_loss: 0.03".
enum class FaultColumn { time, kind, workers, duration, value };

/// Treats a missing or unknown kind as a crash.
[[nodiscard]] const InterventionKindInfo& kindOfFault(const QJsonObject& fault);
[[nodiscard]] bool hasFaultCell(const InterventionKindInfo& kind, FaultColumn column);
/// Returns the text of a cell in any column but `kind`.
[[nodiscard]] QString faultCellText(const QJsonObject& fault, FaultColumn column);
/// Returns \p fault with the text of one cell replaced. The result may be invalid.
[[nodiscard]] QJsonObject withFaultCell(QJsonObject fault, FaultColumn column, const QString& text);
/// Returns a valid fault of another kind, which keeps the time, workers and duration of \p fault where it can.
[[nodiscard]]  /// \param site  The site that the fault names, if \p kind takes one.
QJsonObject
withFaultKind(const QJsonObject& fault, const InterventionKindInfo& kind, const QString& site);

}  // namespace gossip::ui
