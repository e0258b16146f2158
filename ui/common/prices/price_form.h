// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <cstddef>
#include <vector>

class QLabel;
class QLineEdit;

namespace gossip::ui {

/// Edits the prices in the PriceStore and follows its changes, so any number of forms may exist. A field is empty until
/// the user fills it in. It is stored when the user leaves it or presses Enter; a text that is not an allowed number is
/// refused with a message.
class PriceForm : public QWidget {
    Q_OBJECT
public:
    explicit PriceForm(QWidget* parent = nullptr);

private:
    struct Row {
        std::size_t field;  ///< Index in the table of fields.
        QLabel* label;
        QLineEdit* edit;
        QLabel* unit;
    };
    void commit(const Row& row);
    void refresh();

    std::vector<Row> m_rows;
    QLabel* m_refusal;
};

}  // namespace gossip::ui
