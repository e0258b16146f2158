// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/about_dialog.h"

#include "engine/learning/nn/versions.h"
#include "engine/remote/study/study_offer.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QIcon>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace gossip::ui {

AboutDialog::AboutDialog(QWidget* parent) : QDialog(parent)
{
    constexpr Px kTextWidth(420);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("About Gossip Lab"));
    auto* icon = new QLabel;
    icon->setPixmap(QIcon(QStringLiteral(":/icons/gossiplab.svg")).pixmap(64, 64));
    auto* name = new QLabel(QStringLiteral("Gossip Lab"));
    name->setFont(uiFont(22, true));
    const QString about = tr(
        "Visualize, evaluate and teach decentralized training, in which workers train one model by gossip, without a "
        "server. A study on several PCs still needs its leader.\n\nNo usage data leave this PC. In a study with other "
        "PCs, models and sums are sent with your "
        "consent.");
    auto* text = new QLabel(about + u' ' + engineText(gossip::kRemainingRisk));
    text->setWordWrap(true);
    // Layouts use heightForWidth() only in windows that can grow.
    text->setFixedSize(kTextWidth.rounded(), text->heightForWidth(kTextWidth.rounded()));
    auto* versions = new QLabel(QStringLiteral("%1, Qt %2\n%3")
                                    .arg(QString::fromStdString(gossip::versions()), QLatin1String(qVersion()),
                                         tr("Free software, GNU General Public License 3 or later.")));
    setRole(versions, "muted");
    versions->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* closeButton = new QPushButton(tr("Close"));
    connect(closeButton, &QPushButton::clicked, this, &QDialog::accept);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    column->setSpacing(10);
    for (QLabel* label : {icon, name, text, versions}) {
        column->addWidget(label);
    }
    column->addWidget(closeButton, 0, Qt::AlignRight);
}

}  // namespace gossip::ui
