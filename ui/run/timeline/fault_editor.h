// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QDialog>

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QListWidget;
class QPushButton;

namespace gossip::ui {

/// A dialog that edits one fault on the timeline: its kind, start, duration, strength and affected nodes. Only the
/// fields relevant to the kind are shown, and Apply is enabled only if the scenario would accept the fault.
class FaultEditor : public QDialog {
    Q_OBJECT
public:
    FaultEditor(const gossip::Scenario& scenario, const gossip::Fault& fault, QWidget* parent = nullptr);
    [[nodiscard]] gossip::Fault fault() const;

private:
    /// A network parameter that the fault either overrides or leaves unchanged.
    struct OptionalField {
        QCheckBox* checkBox = nullptr;
        QDoubleSpinBox* value = nullptr;
    };

    /// The valid range of a spin box.
    struct FieldRange {
        QDoubleSpinBox* field = nullptr;
        double minimum = 0.0;
        double maximum = 0.0;
    };

    void makeButtons();
    void makeKindAndTimeFields();
    void makeStrengthFields();
    void makeNetworkFields();
    void makeNodeList();
    void fillFields();
    void fillNodes();
    void addRow(const char* name, const QString& label, QWidget* field, const QString& help);
    /// Adds a row with a check box and a spin box.
    /// \param path The scenario key whose maximum also applies to this field.
    OptionalField addOptionalRow(const char* name, const QString& label, const char* path, const QString& unit,
                                 const QString& help);
    QDoubleSpinBox* makeSpinBox(const char* name, double minimum, double maximum, int decimals, const QString& unit);
    [[nodiscard]] double maximumOf(const char* path) const;
    [[nodiscard]] QString rangeError() const;
    void updateVisibleRows();
    void validate();
    [[nodiscard]] gossip::FaultKind kind() const;
    [[nodiscard]] std::vector<int> checkedNodes() const;
    void readNetwork(gossip::Fault& fault) const;
    void readNodes(gossip::Fault& fault) const;

    gossip::Scenario m_scenario;
    gossip::Fault m_original;
    std::vector<int> m_originalNodes;  ///< The nodes that were checked when the dialog opened.
    QFormLayout* m_form;
    QComboBox* m_kind = nullptr;
    QDoubleSpinBox* m_at = nullptr;
    QCheckBox* m_ends = nullptr;
    QDoubleSpinBox* m_duration = nullptr;
    QDoubleSpinBox* m_factor = nullptr;
    QDoubleSpinBox* m_probability = nullptr;
    QComboBox* m_mode = nullptr;
    /// The spin boxes accept a wider range, so that input is never silently clamped.
    std::vector<FieldRange> m_ranges;
    OptionalField m_latency, m_jitter, m_bandwidth, m_loss;
    QListWidget* m_nodes = nullptr;
    QLabel* m_errorLabel;
    QPushButton* m_apply = nullptr;
    bool m_ready = false;  ///< True once all fields have been created and filled.
};

}  // namespace gossip::ui
