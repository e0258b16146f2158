// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/fields.h"

#include <QDialog>

class QLabel;
class QPushButton;

namespace gossip::ui {

class FieldEditor;
class LabSettings;

/// "My network…": asks for what `ping` prints and for the bandwidth, and gives the Lab that network.
class NetworkDialog : public QDialog {
    Q_OBJECT
public:
    /// \param settings  Must outlive the dialog.
    NetworkDialog(LabSettings& settings, QWidget* parent);

    /// Returns a link that opens the dialog over \p page.
    static QPushButton* makeLink(LabSettings& settings, QWidget* page);

    void accept() override;  ///< Keeps the dialog open, and says why, if a value is impossible.

protected:
    bool event(QEvent* event) override;

private:
    FieldEditor* addField(const FieldInfo& field, double value);
    void addButtons();

    LabSettings& m_settings;
    FieldEditor* m_roundTrip = nullptr;
    FieldEditor* m_pingLoss = nullptr;
    FieldEditor* m_bandwidth = nullptr;
    FieldEditor* m_workers = nullptr;
    FieldEditor* m_stepTime = nullptr;
    QLabel* m_refusal;
};

}  // namespace gossip::ui
