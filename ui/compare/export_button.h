// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/slide.h"

#include <QMenu>
#include <QPushButton>

#include <functional>
#include <string>

namespace gossip::ui {

/// A button whose menu saves or copies the chart of a page and, if the page has one, saves its table.
class ExportButton : public QPushButton {
    Q_OBJECT
public:
    /// \param fileName The suggested name, without an extension.
    /// \param csv Returns the table; may be empty.
    ExportButton(QString fileName, std::function<Slide()> slide, std::function<std::string()> csv, QWidget* parent);

    void setAvailable(bool hasChart, bool hasTable);
    /// \param format "png", "svg", "pdf" or "csv".
    [[nodiscard]] bool saveAs(const QString& path, const QString& format) const;

Q_SIGNALS:
    void failed(const QString& sentence);

private:
    QAction* addFormat(const QString& format);
    void retranslate();

    QString m_fileName;
    std::function<Slide()> m_slide;
    std::function<std::string()> m_csv;
    QAction *m_png, *m_svg, *m_pdf, *m_copy, *m_table;
};

}  // namespace gossip::ui
