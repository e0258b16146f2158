// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/consent_screen.h"

#include "ui/common/engine_text.h"
#include "ui/common/forms/backbone_dialog.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/step_layout.h"
#include "ui/common/theme/theme.h"
#include "ui/data/data_session.h"
#include "ui/data/import/import_page.h"

#include <QCheckBox>
#include <QPushButton>

namespace gossip::ui {

namespace {

constexpr std::size_t kConsentImages = 9;
constexpr int kStrayClickMs = 700;
constexpr Px kConsentImageSide(112);

QString consentTermsHtml(const ConsentText& text)
{
    QString html;
    for (const ConsentText::Section& section : text.sections) {
        html += QStringLiteral("<p><b>%1</b><br>%2</p>")
                    .arg(engineText(section.heading).toHtmlEscaped(), engineText(section.text).toHtmlEscaped());
    }
    return html;
}

}  // namespace

ConsentScreen::ConsentScreen(DataSession& session, ImportPage& importPage)
    : m_session(session),
      m_headline(makePlainLabel({})),
      m_summary(makePlainLabel({}, "muted")),
      m_check(new QPushButton(tr("Check the data"))),
      m_obstacle(makePlainLabel({}, "title")),
      m_folder(new QPushButton(tr("Choose a folder…"))),
      m_file(new QPushButton(tr("Choose a file…"))),
      m_download(new QPushButton(tr("Get the pretrained model…"))),
      m_imageRow(new QVBoxLayout),
      m_terms(makePlainLabel({})),
      m_secondTest(new QCheckBox),
      m_decline(new QPushButton),
      m_accept(new QPushButton)
{
    setRole(m_check, "link");
    setRole(m_accept, "primary");
    m_terms->setTextFormat(Qt::RichText);
    m_secondTest->setChecked(Consent().sharesLocalModel);
    auto* summaryRow = new QHBoxLayout;
    summaryRow->addWidget(m_summary, 1);
    summaryRow->addWidget(m_check);
    auto* card = new QFrame;
    setRole(card, "question");
    auto* cardRow = new QHBoxLayout(card);
    cardRow->setContentsMargins(16, 16, 16, 16);
    cardRow->addWidget(m_obstacle, 1);
    for (QPushButton* remedy : {m_folder, m_file, m_download}) {
        cardRow->addWidget(remedy);
    }
    const StepLayout parts = layOutStep(this);
    parts.body->addWidget(m_headline);
    parts.body->addLayout(summaryRow);
    parts.body->addWidget(card);
    parts.body->addLayout(m_imageRow);
    parts.body->addWidget(m_terms);
    parts.body->addWidget(m_secondTest);
    parts.body->addStretch(1);
    parts.footer->addStretch();
    parts.footer->addWidget(m_decline);
    parts.footer->addWidget(m_accept);

    m_justShown.setSingleShot(true);
    connect(&m_justShown, &QTimer::timeout, this, &ConsentScreen::refresh);
    connect(m_check, &QPushButton::clicked, this, [this] { m_session.setStep(DataSession::Step::check); });
    connect(m_folder, &QPushButton::clicked, &importPage, &ImportPage::chooseFolder);
    connect(m_file, &QPushButton::clicked, &importPage, &ImportPage::chooseFile);
    connect(m_download, &QPushButton::clicked, this, &ConsentScreen::offerBackbone);
    connect(m_decline, &QPushButton::clicked, &session, &DataSession::decline);
    connect(m_accept, &QPushButton::clicked, this, [this] { m_session.takePart(m_secondTest->isChecked()); });
    connect(&session, &DataSession::stepChanged, this, &ConsentScreen::refresh);
    connect(&session.study(), &StudySession::changed, this, &ConsentScreen::refresh);
    connect(&session.importSession(), &ImportSession::changed, this, &ConsentScreen::refresh);
    connect(&session.importSession(), &ImportSession::inspected, this, &ConsentScreen::refreshImages);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ConsentScreen::refresh);
    refreshImages();
    refresh();
}

void ConsentScreen::showEvent(QShowEvent*)
{
    m_justShown.start(kStrayClickMs);
    refresh();
}

/// Says what has to happen before the user can consent, or nothing.
QString ConsentScreen::obstacle()
{
    const ImportSession& import = m_session.importSession();
    const Result<StudyOffer> offer = m_session.offer();
    if (!m_session.isAsked()) {
        return tr("The leader has withdrawn its request, or is no longer connected. It can ask again.");
    }
    if (m_session.study().isActive()) {
        return tr("A study is running. Wait for it to finish, or cancel it.");
    }
    if (import.isEmpty()) {
        if (!offer) {
            return tr("Drop this site’s folder of images or its table here.");
        }
        if (offer->isOfTables()) {
            return tr("Drop this site’s table here.");
        }
        return tr("Drop this site’s folder of images here.");
    }
    if (!import.isReady()) {
        if (import.isInspecting()) {
            return tr("Reading the data…");
        }
        return import.failure();
    }
    const bool hasTable = import.layout().kind == datasets::SourceKind::table;
    if (offer && offer->isOfTables() && !hasTable) {
        return tr("This study is on tables, but these are images. Drop this site’s table here.");
    }
    if (offer && !offer->isOfTables() && hasTable) {
        return tr("This study is on images, but this is a table. Drop this site’s images here.");
    }
    if (!import.canStart()) {
        return tr("There is a question about these data. Click “Check the data” to answer it.");
    }
    if (!offer) {
        return engineText(offer.error());
    }
    if (m_session.lacksBackbone()) {
        return tr("This study needs the pretrained model, which this PC does not have yet.");
    }
    return whyTooFewParts();
}

/// The answer is kept, because it takes a pass over all samples.
QString ConsentScreen::whyTooFewParts()
{
    const ImportSession& import = m_session.importSession();
    const DatasetPtr& samples = import.found()->data;
    if (m_countedData.lock() != samples) {
        m_countedData = samples;
        const Result<void> enough = checkHasEnoughParts(import.scenario(), samples, m_session.pcs().status().self);
        m_whyTooFewParts = enough ? QString() : engineText(enough.error());
    }
    return m_whyTooFewParts;
}

/// Lists the classes of the imported data with their numbers of samples.
QString ConsentScreen::classCountsText() const
{
    const ImportSession& import = m_session.importSession();
    if (!import.isReady()) {
        return {};
    }
    QStringList classes;
    for (const datasets::ClassReport& each : import.found()->report.classes) {
        classes << tr("%1: %2").arg(QString::fromStdString(each.name), QLocale().toString(qulonglong(each.total())));
    }
    return classes.join(tr(" · "));
}

void ConsentScreen::refresh()
{
    if (m_session.step() != DataSession::Step::consent) {
        return;
    }
    const ImportSession& import = m_session.importSession();
    const NodeStatus& status = m_session.pcs().status();
    ConsentText text;
    if (m_session.offer()) {
        text = describeConsent(*m_session.offer(), status.self);
    }
    m_headline->setFont(uiFont(26, true));
    if (status.isLeader) {
        m_headline->setText(tr("The study begins with this PC’s data and consent"));
    } else if (m_session.isAsked()) {
        m_headline->setText(engineText(text.title));
    } else {
        m_headline->setText(tr("Study with other PCs"));
    }
    m_summary->setFont(uiFont(15));
    m_obstacle->setFont(uiFont(15, true));
    m_terms->setFont(uiFont(15));
    m_secondTest->setFont(uiFont(15));
    m_summary->setText(tr("This PC is %1.").arg(QString::fromStdString(status.self)) + u' ' + classCountsText());
    m_check->setVisible(!import.isEmpty());
    const QString missing = obstacle();
    const bool suggestsBackbone = status.isLeader && import.isReady() && import.offersBackbone();
    m_obstacle->setText(missing.isEmpty() ? tr("The pretrained model usually misses far fewer defects.") : missing);
    m_obstacle->parentWidget()->setVisible(!missing.isEmpty() || suggestsBackbone);
    m_folder->setVisible(import.isEmpty() && m_session.isAsked() && !m_session.study().isActive());
    m_file->setHidden(m_folder->isHidden());
    m_download->setVisible(m_session.lacksBackbone() || suggestsBackbone);
    m_terms->setText(consentTermsHtml(text));
    m_secondTest->setText(engineText(text.secondTest));
    m_secondTest->setVisible(bool(m_session.offer()));
    m_decline->setText(status.isLeader || !m_session.isAsked() ? tr("Cancel") : tr("Decline"));
    m_accept->setText(status.isLeader ? tr("Take part and ask the others") : tr("Take part"));
    m_accept->setEnabled(missing.isEmpty() && !m_justShown.isActive());
}

void ConsentScreen::refreshImages()
{
    delete std::exchange(m_images, nullptr);
    const ImportPtr& found = m_session.importSession().found();
    if (found && found->files) {
        std::vector<std::size_t> samples;
        const std::size_t count = std::min(kConsentImages, found->report.samples.size());
        for (std::size_t i = 0; i < count; ++i) {
            samples.push_back(i * found->report.samples.size() / count);
        }
        m_images = new ExampleStrip(m_session.importSession().examples(), samples, kConsentImageSide.rounded());
        m_imageRow->addWidget(m_images);
    }
}

void ConsentScreen::offerBackbone()
{
    auto* dialog = new BackboneDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &BackboneDialog::progressed, &m_session.pcs(), &NodeSession::setProgress);
    connect(dialog, &QDialog::finished, this, [this](int result) {
        m_session.pcs().setProgress({});
        ImportSession& import = m_session.importSession();
        const bool hasImages = import.found() && import.found()->files;
        if (result == QDialog::Accepted && hasImages && !m_session.study().isActive()) {
            import.setBackbone(kDefaultBackbone);
        }
        refresh();
    });
    dialog->open();
}

}  // namespace gossip::ui
