// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "tests/support/model_server.h"
#include "tests/ui/support/user.h"
#include "tests/ui/support/waiting.h"
#include "ui/common/forms/backbone_dialog.h"

#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QtTest>

#include <memory>

namespace test_backbone_dialog {

using namespace gossip::test;
using namespace gossip::ui;

/// Tests the dialog against a server on this PC.
class TestBackboneDialog : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void nothingIsSentUntilTheUserClicks();
    void aFailureIsShownInPlaceAndCanBeRetried();
    void aDownloadShowsProgressAndCanBeCanceled();
    void aFileCanBeUsed();

private:
    QPushButton* button(const QString& text) const { return &user::control<QPushButton>(*m_dialog, text); }
    QString status() const { return m_dialog->findChild<QLabel*>("backboneStatus")->text(); }
    void download(const QByteArray& behavior) const
    {
        qputenv("HF_ENDPOINT", m_server->endpoint(behavior));
        button("Download")->click();
    }
    void useFile(const QString& path) const
    {
        QTimer::singleShot(0, m_dialog.get(), [path] {
            auto* chooser = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            chooser->findChild<QLineEdit*>("fileNameEdit")->setText(path);
            chooser->accept();
        });
        button("Use a file…")->click();
    }

    const gossip::PretrainedBackbone m_small = ModelServer::smallBackbone();
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ModelServer> m_server;
    std::unique_ptr<BackboneDialog> m_dialog;
};

void TestBackboneDialog::init()
{
    m_dialog.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    m_server = std::make_unique<ModelServer>();
    isolateDownloads(*m_folder);
    qputenv("XDG_CONFIG_HOME", m_folder->filePath("settings").toUtf8());
    QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    m_dialog = std::make_unique<BackboneDialog>(m_small, nullptr);
    m_dialog->show();
}

void TestBackboneDialog::nothingIsSentUntilTheUserClicks()
{
    qputenv("HF_ENDPOINT", m_server->endpoint("good"));
    m_dialog = std::make_unique<BackboneDialog>(nullptr);
    m_dialog->show();
    processPendingEvents();
    QString shown;
    for (const QLabel* label : m_dialog->findChildren<QLabel*>()) {
        shown += label->isVisible() ? label->text() : QString();
    }
    for (const char* part : {"DINOv2-small", "88.2", "/facebook/dinov2-small/", "Apache-2.0"}) {
        QVERIFY2(shown.contains(part), qPrintable(shown));
    }
    QVERIFY(button("Download")->isDefault());
    QVERIFY(button("Download")->isEnabled());
    QCOMPARE(m_server->requests(), "");
}

void TestBackboneDialog::aFailureIsShownInPlaceAndCanBeRetried()
{
    download("missing");
    QTRY_VERIFY_WITH_TIMEOUT(status().contains("HTTP status 404"), kPatienceMs);
    QVERIFY(status().contains("another PC"));
    QVERIFY(m_dialog->isVisible());
    processPendingEvents();
    const auto* label = m_dialog->findChild<QLabel*>("backboneStatus");
    QVERIFY(label->height() >= label->heightForWidth(label->width()));

    download("good");
    QTRY_COMPARE_WITH_TIMEOUT(m_dialog->result(), int(QDialog::Accepted), kPatienceMs);
    QVERIFY(gossip::isInstalledIntact(m_small));
}

void TestBackboneDialog::aDownloadShowsProgressAndCanBeCanceled()
{
    download("stalled");
    QTRY_COMPARE_WITH_TIMEOUT(m_dialog->findChild<QProgressBar*>()->value(), 50, kPatienceMs);
    QVERIFY(!button("Download")->isEnabled());
    QVERIFY(!button("Use a file…")->isEnabled());
    button("Cancel")->click();
    QVERIFY(!m_dialog->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(button("Download")->isEnabled(), 30000);  // Sooner than the stall is noticed.
    QCOMPARE(m_dialog->result(), int(QDialog::Rejected));
    QCOMPARE(gossip::installedPath(m_small), "");
}

void TestBackboneDialog::aFileCanBeUsed()
{
    useFile(GOSSIP_SOURCE_DIR "/LICENSE");
    QTRY_VERIFY_WITH_TIMEOUT(status().contains("is not the file of Small"), kPatienceMs);
    useFile(m_server->weightsFile());
    QTRY_COMPARE_WITH_TIMEOUT(m_dialog->result(), int(QDialog::Accepted), kPatienceMs);
    QVERIFY(gossip::isInstalledIntact(m_small));
    QCOMPARE(m_server->requests(), "");
}

QTEST_MAIN(TestBackboneDialog)

}  // namespace test_backbone_dialog

#include "test_backbone_dialog.moc"
