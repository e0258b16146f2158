// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_pages.h"

#include "ui/common/explain_control.h"
#include "ui/common/language.h"

namespace gossip::ui {

ComparePages::ComparePages(QWidget* race, QWidget* finished, QWidget* parent) : QTabWidget(parent)
{
    setObjectName(QStringLiteral("compareTabs"));
    setDocumentMode(true);
    addTab(race, QString());
    addTab(finished, QString());
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void ComparePages::retranslate()
{
    setTabText(0, tr("Protocol comparison"));
    setTabText(1, tr("Finished runs"));
    explainControl(this, tr("What to compare"),
                   tr("Switches between comparing protocols and viewing finished runs side by side. Only one "
                      "comparison can run at a time."));
    setToolTip({});  // Otherwise the tooltip would appear over every page.
}

}  // namespace gossip::ui
