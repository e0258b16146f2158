// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QFrame>
#include <QSize>

#include <cstddef>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace gossip::ui {

/// Panel that lists the data warnings of an import, serious ones first, each with an icon, its text and the available
/// actions.
class ImportWarnings : public QFrame {
    Q_OBJECT
public:
    explicit ImportWarnings(QWidget* parent = nullptr);
    void setImport(const ImportSession::ImportPtr& found);

Q_SIGNALS:
    void showRequested(std::size_t warningIndex);  ///< Index into ImportReport::warnings.
    void nearDuplicatesRequested();
    void excludeRequested(const std::vector<std::size_t>& samples);
    void answered(const gossip::datasets::WarningAnswer& answer);
    void imageSizeRequested(const QSize& size);  ///< The user has accepted the offered sample size.

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void rebuild();
    void addWarningRow(std::size_t warningIndex);
    void addShrinkRow(const gossip::datasets::ShrinkReport& shrinking);
    void fitHeight();

    ImportSession::ImportPtr m_result;
    QLabel* m_title;
    QPushButton* m_nearDuplicates;  ///< Starts a search, whether or not a warning mentions near duplicates.
    QScrollArea* m_scroll;
    QWidget* m_lines;
    QVBoxLayout* m_column;
};

}  // namespace gossip::ui
