// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"

#include <QWidget>

class QHBoxLayout;
class QVBoxLayout;

namespace gossip::ui {

class ImportSession;

/// The open questions of the import as cards with a button per answer, and its most harmful warnings.
class ImportFindings : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the widget.
    explicit ImportFindings(ImportSession& session, QWidget* parent = nullptr);

Q_SIGNALS:
    void failed(const QString& message);

private:
    void refresh();
    void addFinding(QWidget* finding);
    QWidget* makeCard(const datasets::Question& question);
    void addChoices(QHBoxLayout& row, const datasets::Question& question);
    QWidget* makeWarning(const datasets::DataWarning& warning);
    void answer(const datasets::Question::Choice& choice);
    void listSamples(const datasets::DataWarning& warning);

    ImportSession& m_session;
    QVBoxLayout* m_column;
};

}  // namespace gossip::ui
