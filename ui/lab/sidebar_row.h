// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/role.h"

#include <QHBoxLayout>
#include <QLabel>

/// The rows of the Lab's left column, whose names LabControls gives one width.
namespace gossip::ui {

inline constexpr QLatin1String kSidebarRowName("rowName");  ///< The object name of those labels.
inline constexpr int kSidebarSpacing = 6;

/// Returns a row with \p name before \p editor.
inline QWidget* makeSidebarRow(const QString& name, QWidget* editor)
{
    auto* row = new QWidget;
    auto* label = new QLabel(name);
    label->setObjectName(kSidebarRowName);
    setRole(label, "muted");
    editor->setAccessibleName(name);
    editor->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* box = new QHBoxLayout(row);
    box->setContentsMargins({});
    box->setSpacing(kSidebarSpacing);
    box->addWidget(label);
    box->addWidget(editor, 1);
    return row;
}

}  // namespace gossip::ui
