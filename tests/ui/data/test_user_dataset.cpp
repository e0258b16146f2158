// SPDX-License-Identifier: GPL-3.0-or-later
// Tests a new user's path: drop a folder of images on the window, review the import page, and train.
#include "tests/datasets/support/user_files.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/message_bar.h"
#include "ui/data/import/import_page.h"
#include "ui/data/import/import_session.h"
#include "ui/data/import/shrink_preview.h"

#include <QDir>
#include <QImage>
#include <QPushButton>
#include <QTest>

#include <algorithm>

namespace test_user_dataset {

using namespace gossip::ui;

namespace {

constexpr int kWaitTimeoutMs = 60000;
constexpr int kImages = 40;  // of each class
constexpr int kSide = 20;    // px

}  // namespace

class TestUserDataset : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { m_rig.open(); }
    void cleanupTestCase() { m_rig.close(); }

    void aDroppedFolderIsTrainedInTheLab();
    void theDataStayWhenTheLanguageChanges();
    void foldersSideBySideAreTheClasses();
    void anEmptyFolderIsReportedOnThePage();
    void theLabGetsTheDataOnlyOnRequest();
    void shrunkImagesAreShownAndALargerSizeIsOffered();

private:
    void drop(const QStringList& paths) { dropFiles(*m_rig.window, paths); }
    [[nodiscard]] bool isShown() const;
    template <typename Widget>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    [[nodiscard]] ImportSession& session() const { return m_rig.window->sessions().yourData.importSession(); }
    void undo();

    WindowRig m_rig;
    QTemporaryDir m_folder;
    const QStringList m_classes = {QStringLiteral("良品"), QStringLiteral("キズ 深い"), QStringLiteral("dent")};
};

/// Each class has its own brightness, with some noise.
void TestUserDataset::initTestCase()
{
    for (int number = 0; number < int(m_classes.size()); ++number) {
        QVERIFY(QDir(m_folder.path()).mkpath(m_classes[number]));
        for (int i = 0; i < kImages; ++i) {
            QImage image(kSide, kSide, QImage::Format_Grayscale8);
            for (int y = 0; y < kSide; ++y) {
                for (int x = 0; x < kSide; ++x) {
                    image.scanLine(y)[x] = uchar(40 + 80 * number + (x * 7 + y * 13 + i * 29) % 31);
                }
            }
            QVERIFY(image.save(m_folder.filePath(QStringLiteral("%1/%2.png").arg(m_classes[number]).arg(i))));
        }
    }
}

/// Returns true once the import page is current and its inspection has finished.
bool TestUserDataset::isShown() const
{
    const auto* page = m_rig.window->findChild<ImportPage*>();
    return page->isVisible() && QTest::qWaitFor([this] { return !session().isInspecting(); }, kWaitTimeoutMs) &&
           session().isReady();
}

void TestUserDataset::undo()
{
    m_rig.window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_rig.window.get()));
    QTest::keySequence(m_rig.window.get(), QKeySequence::Undo);
}

void TestUserDataset::aDroppedFolderIsTrainedInTheLab()
{
    drop({m_folder.path()});
    QVERIFY(isShown());
    user::click(*m_rig.window, QStringLiteral("Train once"));
    QCOMPARE(m_rig.window->page(), MainWindow::Page::lab);
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.lab().selected() != nullptr, kWaitTimeoutMs);
    QCOMPARE(m_rig.lab().settings().dataset.path, m_folder.path().toStdString());
    const gossip::DatasetPtr dataset = m_rig.lab().selected()->dataset;
    QCOMPARE(dataset->classNames.size(), std::size_t(3));
    QCOMPARE(dataset->train.count() + dataset->test.count(), std::size_t(3 * kImages));
    user::click(*m_rig.window, QStringLiteral("Your data"));
    QVERIFY(isShown());
}

void TestUserDataset::theDataStayWhenTheLanguageChanges()
{
    m_rig.window->open(m_folder.path());
    QVERIFY(isShown());
    chooseMenuItem(*m_rig.window, {"View", "Language", "日本語"});
    processPendingEvents();
    QVERIFY(isShown());
    QVERIFY(user::visibleText(*m_rig.window).contains(m_folder.path()));
}

void TestUserDataset::foldersSideBySideAreTheClasses()
{
    drop({m_folder.filePath(m_classes[0]), m_folder.filePath(m_classes[2])});
    QVERIFY(isShown());
    QCOMPARE(session().found()->report.classNames.size(), std::size_t(2));
}

void TestUserDataset::anEmptyFolderIsReportedOnThePage()
{
    const QTemporaryDir empty;
    drop({empty.path()});
    QTRY_VERIFY_WITH_TIMEOUT(!session().failure().isEmpty(), kWaitTimeoutMs);
    QVERIFY(find<QPushButton>("importFolder")->isVisible());
    QVERIFY(!m_rig.window->findChild<MessageBar*>()->isVisible());
}

void TestUserDataset::theLabGetsTheDataOnlyOnRequest()
{
    drop({m_folder.path()});
    QVERIFY(isShown());
    QVERIFY(m_rig.lab().settings().dataset.path.empty());
    user::click(*m_rig.window, QStringLiteral("Open in the Lab"));
    QCOMPARE(m_rig.window->page(), MainWindow::Page::lab);
    QCOMPARE(m_rig.lab().settings().dataset.path, m_folder.path().toStdString());
    QVERIFY(!m_rig.lab().control().isActive());
}

void TestUserDataset::shrunkImagesAreShownAndALargerSizeIsOffered()
{
    const QTemporaryDir folder;
    user_files::write(folder.path(),
                      user_files::wideImages("good", 10, false) + user_files::wideImages("pit", 5, true));
    drop({folder.path()});
    QVERIFY(isShown());
    const gossip::ImageShape proposed = session().found()->data->shape;
    const auto previews = [this] {
        QList<ShrinkPreview*> all = m_rig.window->findChildren<ShrinkPreview*>();
        all.removeIf([](const ShrinkPreview* each) { return !each->isVisible(); });
        return all;
    };
    QTRY_COMPARE(previews().size(), 2);
    const ShrinkPreview* original = previews().at(0);
    const ShrinkPreview* scaled = previews().at(1);
    QCOMPARE(original->accessibleName(), QStringLiteral("Original (pit)"));
    QCOMPARE(scaled->image().size(), QSize(proposed.width, proposed.height));
    QTRY_COMPARE(scaled->visibleRegion().boundingRect(), scaled->rect());  // It is seen without scrolling.
    const auto darkestDetail = [](const ShrinkPreview* preview) {
        const QImage detail = preview->image().copy(preview->detail());
        int darkest = 255;
        for (int i = 0; i < detail.width() * detail.height(); ++i) {
            darkest = std::min(darkest, qGray(detail.pixel(i % detail.width(), i / detail.width())));
        }
        return darkest;
    };
    QCOMPARE(darkestDetail(original), 0);
    QVERIFY(darkestDetail(scaled) > 90);

    find<QPushButton>("importLargerSize")->click();
    QVERIFY(isShown());
    QCOMPARE(QSize(session().scenario().dataset.import.width, session().scenario().dataset.import.height),
             QSize(288, 120));
    QVERIFY(previews().isEmpty());
    undo();
    QVERIFY(isShown());
    QVERIFY(session().found()->data->shape == proposed);
    QTRY_COMPARE(previews().size(), 2);
}

QTEST_MAIN(TestUserDataset)

}  // namespace test_user_dataset

#include "test_user_dataset.moc"
