// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_notice.h"

#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/theme.h"

#include <QDir>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

namespace gossip::ui {

namespace {

constexpr Px kNoticeWidth(620);
constexpr Px kProgressWidth(360);
constexpr int kNoticeProgressSteps = 1000;

}  // namespace

ImportNotice::ImportNotice(ImportSession* session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_text(makeRoleLabel(QStringLiteral("muted"), this)),
      m_progress(new QProgressBar(this)),
      m_folder(namedButton("importFolder", this)),
      m_file(namedButton("importFile", this)),
      m_relocate(namedButton("importFindAgain", this)),
      m_rescan(namedButton("importLookAgain", this)),
      m_cancel(namedButton("importCancel", this))
{
    for (QLabel* text : {m_title, m_text}) {
        text->setAlignment(Qt::AlignCenter);
        text->setTextFormat(Qt::PlainText);
    }
    m_progress->setTextVisible(false);
    m_progress->setRange(0, kNoticeProgressSteps);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch();
    for (QPushButton* each : {m_relocate, m_rescan, m_folder, m_file, m_cancel}) {
        buttons->addWidget(each);
    }
    buttons->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setSpacing(10);
    column->addStretch();
    column->addWidget(m_title, 0, Qt::AlignHCenter);
    column->addWidget(m_text, 0, Qt::AlignHCenter);
    column->addWidget(m_progress, 0, Qt::AlignHCenter);
    column->addLayout(buttons);
    column->addStretch();

    connect(m_session, &ImportSession::changed, this, &ImportNotice::refresh);
    connect(m_session, &ImportSession::progressed, this, &ImportNotice::showProgress);
    connect(m_folder, &QPushButton::clicked, this, &ImportNotice::folderRequested);
    connect(m_file, &QPushButton::clicked, this, &ImportNotice::fileRequested);
    connect(m_relocate, &QPushButton::clicked, this, &ImportNotice::relocateRequested);
    connect(m_rescan, &QPushButton::clicked, m_session, &ImportSession::reinspect);
    connect(m_cancel, &QPushButton::clicked, m_session, &ImportSession::cancel);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportNotice::applyTheme);
    m_progress->setAccessibleName(tr("Scan progress"));
    m_folder->setText(tr("Choose a folder…"));
    m_file->setText(tr("Choose a file…"));
    m_relocate->setText(tr("Locate…"));
    m_rescan->setText(tr("Rescan"));
    m_cancel->setText(tr("Cancel"));
    applyTheme();
}

void ImportNotice::showMessage(const QString& title, const QString& text)
{
    m_title->setText(title);
    m_text->setText(text);
    for (QLabel* each : {m_title, m_text}) {
        // Layouts honor heightForWidth() only in windows that may grow.
        each->setFixedHeight(each->heightForWidth(each->minimumWidth()));
    }
}

void ImportNotice::refresh()
{
    const QString place = QString::fromStdString(m_session->requested().dataset.path);
    const QString name = QFileInfo(place).fileName();
    const bool scanning = m_session->isInspecting();
    const bool failed = !m_session->failure().isEmpty();
    const bool gone = failed && !place.isEmpty() && !QFileInfo::exists(place);
    if (scanning) {
        showMessage(tr("Scanning %1").arg(name), tr("Everything stays on this PC."));
        m_progress->setValue(0);
    } else if (gone) {
        showMessage(
            tr("%1 was not found.").arg(QDir::toNativeSeparators(place)),
            tr("It may have been moved, or its drive may be disconnected. Locate it to keep your import settings."));
    } else if (failed) {
        showMessage(tr("%1 cannot be used for training yet.").arg(name), m_session->failure());
    } else {
        showMessage(
            tr("Drop a folder of your images here."),
            tr("Use one folder per class, such as OK, scratch and dent. Site or date folders above them, image lists, "
               "tables (CSV, Excel) and archives also work. Your files are never changed and stay on this PC. A model "
               "that you share can reveal information about the data; there is no differential privacy."));
    }
    m_progress->setVisible(scanning);
    m_cancel->setVisible(scanning);
    m_folder->setVisible(!scanning && !gone);
    m_file->setVisible(!scanning && !gone);
    m_relocate->setVisible(gone);
    m_rescan->setVisible(failed);
}

void ImportNotice::showProgress(double share)
{
    m_progress->setValue(int(share * kNoticeProgressSteps));
    if (const QString left = remainingTimeText(*m_session, share); !left.isEmpty()) {
        m_text->setText(left);
    }
}

QString ImportNotice::remainingTimeText(const ImportSession& session, double share)
{
    const std::optional<double> left = session.secondsLeft(share);
    if (!left || !session.isInspecting()) {
        return {};
    }
    // The checks after reading take a moment longer and are not part of the estimate.
    return *left < 1.0 ? tr("Almost done. Everything stays on this PC.")
                       : tr("About %1 left. Everything stays on this PC.").arg(timeText(*left));
}

void ImportNotice::applyTheme()
{
    m_title->setFont(uiFont(16, true));
    m_title->setFixedWidth(kNoticeWidth.rounded());
    m_text->setFixedWidth(kNoticeWidth.rounded());
    m_progress->setFixedWidth(kProgressWidth.rounded());
    refresh();
}

}  // namespace gossip::ui
