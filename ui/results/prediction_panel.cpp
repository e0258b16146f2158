// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/prediction_panel.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/mistake_gallery.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/results/saliency_view.h"
#include "ui/session/run_session.h"

#include <gossip/run_store/cluster_result_text.h>

#include <QComboBox>
#include <QDir>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLocale>
#include <QMimeData>
#include <QProgressBar>
#include <QPushButton>
#include <QSaveFile>
#include <QSortFilterProxyModel>
#include <QStackedWidget>
#include <QTableView>
#include <QTemporaryDir>
#include <QUrl>
#include <QVBoxLayout>

#include <utility>

namespace gossip::ui {

namespace {

using datasets::Predictor;
using datasets::SamplePrediction;

// Indexes in the combo box that selects what the saliency map explains. The classes come last.
constexpr int kPredictedClassItem = 0;
constexpr int kNoSaliencyItem = 1;
constexpr int kFirstClassItem = 2;

/// Returns the model file of an opened run folder, or an empty string if there is none.
QString openedFolderModelPath(const RunSession& run)
{
    const QString file = run.folder() + QLatin1String("/model.onnx");
    return run.engineRun() == nullptr && !run.folder().isEmpty() && QFileInfo::exists(file) ? file : QString();
}

/// Loads the current model. A live run's model goes through the same file format as an export, and the call blocks
/// until the workers' next steps.
gossip::Result<gossip::ModelFilePtr> loadCurrentModel(const std::shared_ptr<gossip::Run>& live, const QString& file,
                                                      int worker)
{
    if (!live) {
        return gossip::ModelFile::read(file.toStdString());
    }
    const QTemporaryDir folder;
    const std::string written = folder.filePath(QStringLiteral("model.onnx")).toStdString();
    const gossip::Result<void> exported = live->exportModel(written, {worker});
    return exported ? gossip::ModelFile::read(written) : gossip::Result<gossip::ModelFilePtr>(exported.error());
}

QStringList localPathsIn(const QMimeData& dropped)
{
    QStringList paths;
    for (const QUrl& url : dropped.urls()) {
        if (url.isLocalFile()) {
            paths << url.toLocalFile();
        }
    }
    return paths;
}

}  // namespace

PredictionPanel::PredictionPanel(RunSession* run, RuleProvider rule, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_ruleProvider(std::move(rule)),
      m_predictions(new PredictionTableModel(this)),
      m_sorted(new QSortFilterProxyModel(this)),
      m_files(new QPushButton(this)),
      m_folder(new QPushButton(this)),
      m_save(new QPushButton(this)),
      m_status(makeRoleLabel(QStringLiteral("muted"), this)),
      m_partialWarning(makeRoleLabel(QStringLiteral("alert"), this)),
      m_progress(new QProgressBar(this)),
      m_stop(new QPushButton(this)),
      m_pages(new QStackedWidget(this)),
      m_hint(makeRoleLabel(QStringLiteral("muted"), this)),
      m_table(new QTableView(this)),
      m_saliencyView(new SaliencyView(this)),
      m_saliencyLegend(makeRoleLabel(QStringLiteral("muted"), this)),
      m_saliencyClassLabel(new QLabel(this)),
      m_saliencyClass(new QComboBox(this)),
      m_predictionLabel(makeRoleLabel(QString(), this))
{
    setAcceptDrops(true);
    const std::pair<QWidget*, const char*> names[] = {{m_files, "tryFiles"},
                                                      {m_folder, "tryFolder"},
                                                      {m_save, "tryCsv"},
                                                      {m_stop, "tryStop"},
                                                      {m_partialWarning, "tryPartialModel"},
                                                      {m_table, "tryAnswers"},
                                                      {m_saliencyClass, "tryWhy"},
                                                      {m_saliencyView, "tryPicture"},
                                                      {m_predictionLabel, "trySentence"}};
    for (const auto& [widget, name] : names) {
        widget->setObjectName(QLatin1String(name));
    }
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 8, 0, 0);
    row->setSpacing(8);
    row->addWidget(makeTablePane(), 3);
    m_detailPane = makeDetailPane();
    row->addWidget(m_detailPane, 2);
    connectControls();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    refresh();
}

PredictionPanel::~PredictionPanel()
{
    if (m_canceled) {
        *m_canceled = true;
    }
}

QFrame* PredictionPanel::makeTablePane()
{
    m_hint->setAlignment(Qt::AlignCenter);
    m_sorted->setSourceModel(m_predictions);
    m_sorted->setSortRole(PredictionTableModel::kSortRole);
    m_table->setModel(m_sorted);
    // Keep the order of discovery until the user sorts.
    m_table->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    m_table->setSortingEnabled(true);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setTabKeyNavigation(false);
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->verticalHeader()->hide();
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_pages->addWidget(m_hint);
    m_pages->addWidget(m_table);
    m_progress->setTextVisible(false);
    auto* buttons = new QHBoxLayout;
    for (QWidget* part : std::initializer_list<QWidget*>{m_files, m_folder, m_save}) {
        buttons->addWidget(part);
    }
    buttons->addWidget(m_status, 1);
    buttons->addWidget(m_progress);
    buttons->addWidget(m_stop);
    QFrame* frame = makePanel(this);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 8, 12, 8);
    m_partialWarning->setTextFormat(Qt::PlainText);
    column->addWidget(m_partialWarning);
    column->addWidget(m_pages, 1);
    column->addLayout(buttons);
    return frame;
}

QFrame* PredictionPanel::makeDetailPane()
{
    m_predictionLabel->setTextFormat(Qt::PlainText);  // It quotes cells.
    m_predictionLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_saliencyClassLabel->setBuddy(m_saliencyClass);
    auto* classRow = new QHBoxLayout;
    classRow->addWidget(m_saliencyClassLabel);
    classRow->addWidget(m_saliencyClass, 1);
    QFrame* frame = makePanel(this);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 8, 12, 8);
    column->addWidget(m_predictionLabel);
    column->addWidget(m_saliencyView, 1);
    column->addWidget(m_saliencyLegend);
    column->addLayout(classRow);
    return frame;
}

void PredictionPanel::connectControls()
{
    connect(m_files, &QPushButton::clicked, this, [this] {
        predictFiles(QFileDialog::getOpenFileNames(this, tr("Choose data to classify"), QDir::homePath()));
    });
    connect(m_folder, &QPushButton::clicked, this, [this] {
        const QString folder = QFileDialog::getExistingDirectory(this, tr("Choose data to classify"), QDir::homePath());
        predictFiles(folder.isEmpty() ? QStringList() : QStringList{folder});
    });
    connect(m_save, &QPushButton::clicked, this, [this] {
        saveCsv(askWhereToSave(this, tr("Save the predictions"), QDir::home().filePath(QStringLiteral("answers.csv")),
                               tr("CSV table (*.csv)")));
    });
    connect(m_stop, &QPushButton::clicked, this, [this] { *m_canceled = true; });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &PredictionPanel::showSelected);
    connect(m_saliencyClass, &QComboBox::currentIndexChanged, this, &PredictionPanel::updateSaliency);
    connect(&m_job, &BackgroundJob::busyChanged, this, &PredictionPanel::refresh);
    connect(m_run, &RunSession::phaseChanged, this, &PredictionPanel::refresh);
    connect(m_run, &RunSession::started, this, [this] {  // The displayed predictions belong to another model.
        reset(nullptr);
        refresh();
    });
}

bool PredictionPanel::canPredict() const
{
    return m_run->hasRun() && m_run->scenario().workload == gossip::Workload::training &&
           (m_run->engineRun() || !openedFolderModelPath(*m_run).isEmpty());
}

void PredictionPanel::predictFiles(const QStringList& paths)
{
    if (paths.isEmpty()) {
        return;
    }
    startPrediction([paths](Predictor& predictor, const datasets::LoadProgress& progress) {
        for (const QString& path : paths) {
            predictor.add(path.toStdString(), progress);
        }
    });
}

void PredictionPanel::predictTestImage(std::size_t number, int worker)
{
    const gossip::DatasetPtr images = m_run->dataset();
    const std::string name = images->test.names.empty()
                                 ? tr("test image %1").arg(QLocale().toString(qulonglong(number + 1))).toStdString()
                                 : images->test.names[number];
    startPrediction(
        [images, number, name](Predictor& predictor, const auto&) { predictor.addTestImage(images, number, name); },
        worker);
}

void PredictionPanel::startPrediction(const InputLoader& loadInputs, int worker)
{
    if (!canPredict()) {
        return;
    }
    if (m_job.isBusy()) {  // Cancel the running job; the latest request wins.
        m_queuedRequest = [this, loadInputs, worker] { startPrediction(loadInputs, worker); };
        *m_canceled = true;
        return;
    }
    auto canceled = std::make_shared<std::atomic<bool>>(false);
    m_canceled = canceled;
    showStatus(tr("Loading the current model…"), true);
    m_progress->setRange(0, 0);
    m_job.start([this, canceled, loadInputs, worker, chosen = m_ruleProvider(), live = m_run->engineRun(),
                 file = openedFolderModelPath(*m_run)]() -> BackgroundJob::Completion {
        const auto model = loadCurrentModel(live, file, worker);
        if (!model) {
            return [this, why = model.error()] { showStatus(engineText(why), false); };
        }
        auto predictor =
            std::make_shared<Predictor>(*model, chosen.goodClass.empty() ? (*model)->inspection() : chosen);
        loadInputs(*predictor, [&](double) { return !*canceled; });
        if (predictor->fileCount() == 0) {
            return [this] { showStatus(tr("No files were found that this model can classify."), false); };
        }
        m_job.post([this, predictor] { reset(predictor); });
        predictor->run([&](const std::vector<SamplePrediction>& newest, std::size_t done) {
            m_job.post([this, predictor, newest, done] {
                if (predictor == m_predictor) {
                    appendPredictions(newest, done);
                }
            });
            return !*canceled;
        });
        return {};
    });
}

void PredictionPanel::reset(const std::shared_ptr<const Predictor>& predictor)
{
    m_predictor = predictor;
    m_predictions->begin(predictor);
    m_table->setColumnHidden(PredictionTableModel::Verdict, !predictor || predictor->rule().goodClass.empty());
    m_table->setColumnHidden(PredictionTableModel::Note, true);
    m_saliencyView->clear();
    m_predictionLabel->clear();
    m_status->clear();
    fillClasses();
    showPartialWarning();
}

void PredictionPanel::showPartialWarning()
{
    const auto warning = m_predictor ? gossip::partialModelWarning(m_predictor->model().missingSites()) : std::nullopt;
    m_partialWarning->setText(warning ? engineText(*warning) : QString());
    m_partialWarning->setVisible(warning.has_value());
}

void PredictionPanel::appendPredictions(const std::vector<SamplePrediction>& newest, std::size_t done)
{
    const bool isFirst = m_predictions->predictions().empty();
    m_predictions->append(newest);
    if (isFirst) {
        m_pages->setCurrentWidget(m_table);
        m_detailPane->setVisible(true);
        fitColumns();
        m_table->selectRow(0);
    }
    if (m_table->isColumnHidden(PredictionTableModel::Note) &&
        m_predictions->warningCount() + m_predictions->unreadableCount() + m_predictions->notedFileCount() > 0) {
        m_table->showColumn(PredictionTableModel::Note);
        m_table->resizeColumnToContents(PredictionTableModel::File);
    }
    m_done = done;
    m_progress->setRange(0, int(m_predictor->fileCount()));
    m_progress->setValue(int(done));
    showProgressStatus();
}

void PredictionPanel::fitColumns()
{
    for (const int column :
         {PredictionTableModel::Verdict, PredictionTableModel::Class, PredictionTableModel::Confidence}) {
        m_table->resizeColumnToContents(column);
    }
}

void PredictionPanel::showProgressStatus()
{
    const auto number = [](std::size_t value) { return QLocale().toString(qulonglong(value)); };
    const std::size_t unread = m_predictions->unreadableCount();
    const QString all = tr("%1 of %2 files").arg(number(m_done), number(m_predictor->fileCount()));
    const QString read = unread == 0 ? all : tr("%1; %2 could not be read").arg(all, number(unread));
    const std::size_t doubtful = m_predictions->warningCount();
    const QString warned = doubtful == 0 ? read : tr("%1; %2 with a warning").arg(read, number(doubtful));
    const std::size_t noted = m_predictions->notedFileCount();
    showStatus(noted == 0 ? warned : tr("%1; files with a note in their first row: %2").arg(warned, number(noted)),
               true);
}

void PredictionPanel::showStatus(const QString& message, bool success)
{
    m_status->setText(message);
    setRole(m_status, success ? QStringLiteral("muted") : QStringLiteral("error"));
}

void PredictionPanel::refresh()
{
    if (!m_job.isBusy() && m_queuedRequest) {
        return std::exchange(m_queuedRequest, nullptr)();
    }
    const bool hasAnswers = !m_predictions->predictions().empty();
    m_pages->setCurrentWidget(hasAnswers ? static_cast<QWidget*>(m_table) : m_hint);
    m_detailPane->setVisible(hasAnswers);
    m_files->setEnabled(canPredict());
    m_folder->setEnabled(canPredict());
    m_progress->setVisible(m_job.isBusy());
    m_stop->setVisible(m_job.isBusy());
    m_save->setEnabled(hasAnswers && !m_job.isBusy());
    m_saliencyClass->setEnabled(m_predictor && !m_predictor->model().isTabular());
    m_saliencyLegend->setVisible(m_saliencyClass->isEnabled());
}

const SamplePrediction* PredictionPanel::selectedPrediction() const
{
    const int row = m_sorted->mapToSource(m_table->currentIndex()).row();
    return row >= 0 && row < m_predictions->rowCount() ? &m_predictions->predictions()[std::size_t(row)] : nullptr;
}

void PredictionPanel::showSelected()
{
    if (const SamplePrediction* prediction = selectedPrediction()) {
        m_predictionLabel->setText(predictionText(*prediction));
        m_saliencyView->clear();  // The previous image must not appear under this prediction.
        updateSaliency();
    }
}

QString PredictionPanel::predictionText(const SamplePrediction& prediction) const
{
    if (!prediction.rejection.text.empty()) {
        return engineText(prediction.rejection);
    }
    const auto label = std::size_t(prediction.answer.label);
    const QString sure =
        tr("%1, confidence %2.")
            .arg(classText(m_predictor->model().classNames()[label], m_predictor->model().classNames()),
                 percentText(double(prediction.answer.probabilities[label])));
    const QString warning =
        prediction.warning.text.empty() ? QString() : QLatin1Char('\n') + engineText(prediction.warning);
    if (prediction.verdict == datasets::Verdict::none) {
        return sure + warning;
    }
    //: %1 is OK or NG; %2 how sure the model is that the piece is defective
    return sure + QLatin1Char('\n') +
           tr("%1: defect probability %2, threshold %3.")
               .arg(QString::fromStdString(verdictText(prediction)), percentText(prediction.defectScore),
                    thresholdPercentText(m_predictor->rule().threshold)) +
           warning;
}

/// Reloads the selected image and computes the saliency map for the requested class in the background.
void PredictionPanel::updateSaliency()
{
    if (m_saliencyJob.isBusy()) {
        m_saliencyStale = true;
        return;
    }
    const SamplePrediction* prediction = selectedPrediction();
    if (prediction == nullptr || !prediction->rejection.text.empty() || m_predictor->model().isTabular()) {
        return m_saliencyView->clear();
    }
    const int asked = m_saliencyClass->currentIndex();
    const int label = asked >= kFirstClassItem ? asked - kFirstClassItem : prediction->answer.label;
    m_saliencyJob.start([this, predictor = m_predictor, file = prediction->file, asked,
                         label]() -> BackgroundJob::Completion {
        const auto sample = predictor->samplesOf(file);
        const QImage image = sample ? sampleImage(*sample, predictor->model().shape(), 0) : QImage();
        m_saliencyJob.post([this, predictor, image] {  // The map may take seconds, so show the image first.
            if (!m_saliencyStale && predictor == m_predictor) {
                m_saliencyView->setImage(image, {});
            }
        });
        const gossip::OcclusionMap map =
            sample && asked != kNoSaliencyItem ? predictor->model().explain(*sample, 0, label) : gossip::OcclusionMap();
        return [this, predictor, image, map] {
            if (std::exchange(m_saliencyStale, false)) {
                return updateSaliency();
            }
            if (predictor == m_predictor) {
                m_saliencyView->setImage(image, map);
            }
        };
    });
}

void PredictionPanel::saveCsv(const QString& path)
{
    if (path.isEmpty() || !m_predictor || m_job.isBusy()) {
        return;
    }
    m_job.start(
        [this, path, predictor = m_predictor, answers = m_predictions->predictions()]() -> BackgroundJob::Completion {
            const QByteArray text =
                QByteArray::fromStdString(predictionCsvHeader(*predictor) + predictionCsvLines(*predictor, answers));
            QSaveFile file(path);
            const bool written = file.open(QIODevice::WriteOnly) && file.write(text) == text.size() && file.commit();
            return [this, written, shown = QDir::toNativeSeparators(path)] {
                showStatus(written ? tr("Saved the predictions to %1.").arg(shown)
                                   : tr("Cannot write %1. Choose a writable folder.").arg(shown),
                           written);
            };
        });
}

QString PredictionPanel::statusText() const
{
    return m_status->text();
}

void PredictionPanel::fillClasses()
{
    const int before = m_saliencyClass->currentIndex();
    const QSignalBlocker blocker(m_saliencyClass);
    m_saliencyClass->clear();
    m_saliencyClass->addItems({tr("predicted class"), tr("none (image only)")});
    if (m_predictor) {
        for (const std::string& name : m_predictor->model().classNames()) {
            m_saliencyClass->addItem(classText(name, m_predictor->model().classNames()));
        }
    }
    m_saliencyClass->setCurrentIndex(before >= 0 && before < m_saliencyClass->count() ? before : kPredictedClassItem);
}

void PredictionPanel::retranslate()
{
    m_hint->setText(tr("Drop images, a folder or a table here to classify them.\nThey are preprocessed like the "
                       "training data and stay on this PC."));
    m_files->setText(tr("Files…"));
    m_folder->setText(tr("Folder…"));
    m_save->setText(tr("Save as CSV…"));
    m_stop->setText(tr("Stop"));
    m_saliencyLegend->setText(tr("Orange marks what influenced the model, which is not always the defect. Even an "
                                 "unrelated image gets one of the classes, often with high confidence."));
    m_saliencyClassLabel->setText(tr("Show evidence for"));
    m_saliencyClass->setAccessibleName(m_saliencyClassLabel->text());
    m_table->setAccessibleName(tr("Predictions"));
    m_saliencyView->setAccessibleName(tr("Model input"));
    m_progress->setAccessibleName(tr("Progress"));
    setHelpTexts();
    m_predictions->retranslate();
    fillClasses();
    showPartialWarning();
    if (const SamplePrediction* prediction = selectedPrediction()) {
        m_predictionLabel->setText(predictionText(*prediction));
        fitColumns();
        showProgressStatus();
    }
}

void PredictionPanel::setHelpTexts()
{
    m_files->setWhatsThis(
        tr("Classifies images, an archive of images or a table with the current model. You can also drop them here."));
    m_folder->setWhatsThis(tr("Classifies every image in a folder and its subfolders. System files are skipped."));
    m_save->setWhatsThis(tr("Saves all predictions as a CSV file. It includes the probability of each class."));
    m_stop->setWhatsThis(tr("Stops classifying. The predictions so far are kept."));
    m_table->setWhatsThis(tr("Lists the prediction for each file. The selected image is shown beside the list."));
    m_saliencyView->setWhatsThis(tr("Shows the image as the model receives it. Highlighted regions support the class "
                                    "below: covering them with the mean training color lowers its probability. A "
                                    "highlighted background means that the model relies on the wrong features."));
    m_saliencyClass->setWhatsThis(
        tr("Selects the class whose evidence is highlighted. The default is the predicted class."));
}

void PredictionPanel::dragEnterEvent(QDragEnterEvent* event)
{
    if (event->mimeData()->hasUrls() && canPredict()) {
        event->acceptProposedAction();
    }
}

void PredictionPanel::dropEvent(QDropEvent* event)
{
    predictFiles(localPathsIn(*event->mimeData()));
    event->acceptProposedAction();
}

}  // namespace gossip::ui
