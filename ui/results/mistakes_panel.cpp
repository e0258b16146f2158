// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/mistakes_panel.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/mistake_gallery.h"
#include "ui/common/same_data.h"
#include "ui/common/table_row.h"
#include "ui/common/theme/theme.h"
#include "ui/session/run_session.h"
#include "ui/session/scenario_document.h"

#include <QHBoxLayout>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kMistakesPerPage = 24;
constexpr Px kThumbnailSize(64);
constexpr Px kMistakeWidth(94);  // A cell holds an image and its caption.
constexpr Px kMistakeHeight(122);

QIcon testImageIcon(const gossip::Dataset& data, std::size_t index)
{
    const QImage image = sampleImage(data.test, data.shape, index);
    const int side = kThumbnailSize.rounded();
    const bool isEnlarged = std::max(image.width(), image.height()) < side;  // Do not smooth an enlarged image.
    return QPixmap::fromImage(
        image.scaled(side, side, Qt::KeepAspectRatio, isEnlarged ? Qt::FastTransformation : Qt::SmoothTransformation));
}

/// Returns true for tabular data, whose samples are listed as text instead of images.
bool hasTabularTestSet(const gossip::DatasetPtr& data)
{
    return data && !data->test.values.empty();
}

}  // namespace

MistakesPanel::MistakesPanel(RunSession* run, ScenarioDocument* document, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_document(document),
      m_note(makeRoleLabel(QStringLiteral("muted"), this)),
      m_images(new QListWidget(this)),
      m_previous(new QPushButton(this)),
      m_rangeLabel(makeRoleLabel(QStringLiteral("muted"), this)),
      m_next(new QPushButton(this)),
      m_explainButton(new QPushButton(this)),
      m_excludeButton(new QPushButton(this))
{
    m_images->setObjectName(QStringLiteral("sureMistakes"));
    m_previous->setObjectName(QStringLiteral("surerMistakes"));
    m_next->setObjectName(QStringLiteral("furtherMistakes"));
    m_explainButton->setObjectName(QStringLiteral("whyMistaken"));
    m_excludeButton->setObjectName(QStringLiteral("leaveOut"));
    m_images->setViewMode(QListView::IconMode);
    m_images->setMovement(QListView::Static);
    m_images->setResizeMode(QListView::Adjust);
    m_images->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_images->setTabKeyNavigation(false);
    m_images->setStyleSheet(QStringLiteral("QListWidget { padding: 6px; }"));
    m_rangeLabel->setWordWrap(false);
    auto* row = new QHBoxLayout;
    for (QWidget* part : std::initializer_list<QWidget*>{m_previous, m_rangeLabel, m_next}) {
        row->addWidget(part);
    }
    row->addStretch();
    row->addWidget(m_explainButton);
    row->addWidget(m_excludeButton);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(m_note);
    column->addWidget(m_images, 1);
    column->addLayout(row);
    column->addStretch();
    connect(m_previous, &QPushButton::clicked, this, [this] { showPage(m_page - 1); });
    connect(m_next, &QPushButton::clicked, this, [this] { showPage(m_page + 1); });
    connect(m_excludeButton, &QPushButton::clicked, this, &MistakesPanel::toggleExclusion);
    connect(m_explainButton, &QPushButton::clicked, this, &MistakesPanel::requestExplanation);
    connect(m_images, &QListWidget::itemActivated, this, &MistakesPanel::requestExplanation);
    connect(m_images, &QListWidget::itemSelectionChanged, this, &MistakesPanel::refresh);
    connect(m_document, &ScenarioDocument::changed, this, &MistakesPanel::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] { showPage(m_page); });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void MistakesPanel::setEvaluation(const gossip::Evaluation& evaluation, const gossip::DatasetPtr& dataset)
{
    m_data = dataset;
    m_isEvaluated = m_data && !evaluation.probabilities.empty();
    m_mistakes = m_isEvaluated ? gossip::mistakesByConfidence(evaluation, m_data->test)
                               : std::vector<gossip::ConfidentMistake>();
    showPage(0);
}

void MistakesPanel::showPage(int page)
{
    m_page = page;
    m_images->clear();
    m_images->setIconSize({kThumbnailSize.rounded(), kThumbnailSize.rounded()});
    m_images->setViewMode(hasTabularTestSet(m_data) ? QListView::ListMode : QListView::IconMode);
    m_images->setWordWrap(hasTabularTestSet(m_data));
    m_images->setGridSize(hasTabularTestSet(m_data) ? QSize()
                                                    : QSize(kMistakeWidth.rounded(), kMistakeHeight.rounded()));
    m_images->setFont(uiFont(11));
    const std::size_t first = std::size_t(page) * kMistakesPerPage;
    for (std::size_t i = first; i < std::min(first + kMistakesPerPage, m_mistakes.size()); ++i) {
        const gossip::Mistake& mistake = m_mistakes[i].mistake;
        auto* item = new QListWidgetItem(textOf(m_mistakes[i]), m_images);
        if (!hasTabularTestSet(m_data)) {
            item->setIcon(testImageIcon(*m_data, mistake.image));
            item->setTextAlignment(Qt::AlignHCenter | Qt::AlignTop);
        }
        if (!m_data->test.names.empty()) {
            const std::string& name = m_data->test.names[mistake.image];
            item->setData(Qt::UserRole, QByteArray::fromStdString(name));
            item->setToolTip(QString::fromStdString(name));
        }
    }
    refresh();
}

QString MistakesPanel::textOf(const gossip::ConfidentMistake& entry) const
{
    const auto className = [this](int number) {
        return classText(m_data->classNames[std::size_t(number)], m_data->classNames);
    };
    const auto& [image, truth, predicted] = entry.mistake;
    if (hasTabularTestSet(m_data)) {
        //: a row of a table, its label, what the model takes it for, how sure it is, and what stands in the row
        return tr("%1: %2 → %3, confidence %4\n%5")
            .arg(rowText(m_data->test, image), className(truth), className(predicted), percentText(entry.probability),
                 cellsText(*m_data, m_data->test, image));
    }
    //: an image's label, what the model takes it for, and how sure it is
    return tr("%1\n→ %2\n%3").arg(className(truth), className(predicted), percentText(entry.probability));
}

std::vector<std::string> MistakesPanel::selectedNames() const
{
    std::vector<std::string> names;
    for (int i = 0; i < m_images->count(); ++i) {
        if (const QListWidgetItem* item = m_images->item(i); item->isSelected()) {
            names.push_back(item->data(Qt::UserRole).toByteArray().toStdString());
        }
    }
    return names;
}

bool MistakesPanel::areExcluded(const std::vector<std::string>& names) const
{
    const std::vector<std::string>& excluded = m_document->scenario().dataset.import.exclude;
    return std::all_of(names.begin(), names.end(), [&excluded](const std::string& name) {
        return std::find(excluded.begin(), excluded.end(), name) != excluded.end();
    });
}

void MistakesPanel::toggleExclusion()
{
    const std::vector<std::string> names = selectedNames();
    const bool reinclude = areExcluded(names);
    gossip::Scenario scenario = m_document->scenario();
    std::vector<std::string>& excluded = scenario.dataset.import.exclude;
    for (const std::string& name : names) {
        std::erase(excluded, name);
        if (!reinclude) {
            excluded.push_back(name);
        }
    }
    m_document->edit(scenario, {reinclude ? tr("Include images") : tr("Exclude images"), {}});
}

void MistakesPanel::requestExplanation()
{
    if (const QList<QListWidgetItem*> chosen = m_images->selectedItems(); chosen.size() == 1) {
        const int place = m_page * kMistakesPerPage + m_images->row(chosen.front());
        Q_EMIT explanationRequested(m_mistakes[std::size_t(place)].mistake.image);
    }
}

QString MistakesPanel::note() const
{
    if (!m_mistakes.empty()) {
        return m_data->test.names.empty()
                   ? tr("The model's most confident errors, each with its label, the prediction and the confidence.")
                   : tr("The model's most confident errors. Check their labels; images that you exclude are not used "
                        "from the next run on.");
    }
    if (m_isEvaluated) {
        return tr("The model classifies every test sample correctly.");
    }
    return m_run->hasRun() && m_run->engineRun() == nullptr
               ? tr("A run folder stores metrics, not individual predictions. Run the scenario again to see the "
                    "errors.")
               : tr("The most confident errors appear here once the model has been evaluated.");
}

/// Marks the images that the scenario excludes and updates the controls.
void MistakesPanel::refresh()
{
    const bool hasNames = m_data && !m_data->test.names.empty();
    const bool isEditable = hasNames && haveSameData(m_document->scenario(), m_run->scenario());
    for (int i = 0; i < m_images->count(); ++i) {
        QListWidgetItem* item = m_images->item(i);
        const bool isExcluded = isEditable && areExcluded({item->data(Qt::UserRole).toByteArray().toStdString()});
        QFont font = uiFont(11);
        font.setStrikeOut(isExcluded);
        item->setFont(font);
        item->setForeground(isExcluded ? theme().muted : theme().ink);
    }
    const std::vector<std::string> names = selectedNames();
    m_explainButton->setEnabled(names.size() == 1);
    m_excludeButton->setVisible(hasNames);
    m_excludeButton->setEnabled(isEditable && !names.empty());
    m_excludeButton->setText(!names.empty() && isEditable && areExcluded(names) ? tr("Include again")
                                                                                : tr("Exclude as mislabeled"));
    const int all = int(m_mistakes.size());
    const int first = m_page * kMistakesPerPage;
    m_previous->setEnabled(m_page > 0);
    m_next->setEnabled(first + kMistakesPerPage < all);
    for (QWidget* part : std::initializer_list<QWidget*>{m_previous, m_rangeLabel, m_next, m_explainButton, m_images}) {
        part->setVisible(all > 0);
    }
    m_rangeLabel->setText(tr("%1 to %2 of %3")
                              .arg(QLocale().toString(first + 1),
                                   QLocale().toString(std::min(first + kMistakesPerPage, all)),
                                   QLocale().toString(all)));
    m_note->setText(note());
}

void MistakesPanel::retranslate()
{
    m_previous->setText(tr("Previous"));
    m_next->setText(tr("Next"));
    m_explainButton->setText(tr("Show why"));
    m_images->setAccessibleName(tr("Images misclassified with high confidence"));
    m_images->setWhatsThis(tr("Shows misclassified test images with their label, prediction and confidence, the most "
                              "confident first. Ctrl+click selects several."));
    m_previous->setWhatsThis(tr("Shows the previous page. Its errors have higher confidence."));
    m_next->setWhatsThis(tr("Shows the next page. Its errors have lower confidence."));
    m_explainButton->setWhatsThis(tr("Highlights the regions of the selected image that support the prediction or any "
                                     "other class. You can also double-click the image."));
    m_excludeButton->setWhatsThis(tr("Excludes the selected images because their labels are wrong. The scenario "
                                     "records their names and the files are not changed; Edit ▸ Undo reverts it."));
    showPage(m_page);
}

}  // namespace gossip::ui
