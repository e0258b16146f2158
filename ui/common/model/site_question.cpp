// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/site_question.h"

#include <QCoreApplication>
#include <QInputDialog>

#include <algorithm>

namespace gossip::ui {

std::optional<std::string> askForSite(QWidget* parent, const QString& question, const std::vector<std::string>& sites,
                                      const QString& preferred)
{
    if (sites.size() < 2) {
        return sites.empty() ? std::string() : sites.front();
    }
    QStringList names;
    std::ranges::transform(sites, std::back_inserter(names), QString::fromStdString);
    const int first = std::max(0, int(names.indexOf(preferred)));
    const QString title = QCoreApplication::translate("SiteQuestion", "Site");
    bool isAccepted = false;
    const QString name = QInputDialog::getItem(parent, title, question, names, first, false, &isAccepted);
    if (!isAccepted) {
        return std::nullopt;
    }
    return name.toStdString();
}

}  // namespace gossip::ui
