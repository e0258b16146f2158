// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonArray>
#include <QWidget>

#include <string>

class QComboBox;
class QLabel;
class QPushButton;
class QTableWidget;

namespace gossip::ui {

/// An editable table of a scenario's scheduled faults. It edits the JSON value of the key `faults`, and leaves the
/// validation to the receiver of edited(), which answers with setValue() or showError().
class FaultTable : public QWidget {
    Q_OBJECT
public:
    explicit FaultTable(QWidget* parent);

    [[nodiscard]] static QString helpText();
    [[nodiscard]] const std::string& value() const { return m_value; }
    void setValue(const std::string& json);  ///< Displays the faults and clears any error.
    void showError(const QString& message);
    [[nodiscard]] bool hasError() const;
    /// Sets the site that a fault names when it becomes the change of a site.
    void setFirstSite(const QString& site) { m_firstSite = site; }

Q_SIGNALS:
    void edited(const std::string& json);

private:
    void showRow(int row);
    QComboBox* makeKindBox(int row);
    void addFault();
    void removeFault();
    void replaceFault(int row, const QJsonObject& fault);

    std::string m_value;
    QJsonArray m_faults;
    QString m_firstSite;
    QTableWidget* m_table;
    QLabel* m_error;
    QPushButton* m_remove;
};

}  // namespace gossip::ui
