// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/support/fake_import.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_page.h"
#include "ui/data/import/import_session.h"

#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>
#include <memory>

/// The import page with fake data.
namespace gossip::ui {

struct ImportRig {
    static constexpr int kPatienceMs = 30000;

    ImportRig()
    {
        QStandardPaths::setTestModeEnabled(true);
        theme = std::make_unique<ThemeStore>();
    }
    ~ImportRig() { close(); }
    ImportRig(const ImportRig&) = delete;
    ImportRig& operator=(const ImportRig&) = delete;

    void open(const fake::UserDatasetSpec& data)
    {
        own = data;
        inspectionCount = 0;
        session = std::make_unique<ImportSession>(
            [this](const Scenario& asked, const datasets::LoadProgress& progress,
                   datasets::ValidationPolicy validationPolicy) -> Result<datasets::ImportResult> {
                ++inspectionCount;
                for (double share = 0.0; blocksInspection;
                     share += 0.0003 * (0.3 - share)) {  // Never nears completion.
                    if (!progress(share)) {
                        return error("given up");
                    }
                    QTest::qSleep(1);
                }
                return fake::inspectFakeDataset(own, asked, validationPolicy);
            });
        page = std::make_unique<ImportPage>(session.get());
        page->resize(1208, 704);
        page->show();
        session->openPath(folder.path());
    }
    void close()
    {
        blocksInspection = false;
        page.reset();
        session.reset();
    }

    template <typename Widget>
    Widget* find(const char* name)
    {
        return page->findChild<Widget*>(QLatin1String(name));
    }
    [[nodiscard]] const ImportSpec& import() const { return session->requested().dataset.import; }
    [[nodiscard]] bool waitForInspection() const
    {
        return QTest::qWaitFor([this] { return !session->isInspecting(); }, kPatienceMs);
    }

    QTemporaryDir folder;
    std::unique_ptr<ThemeStore> theme;
    fake::UserDatasetSpec own;
    std::atomic<int> inspectionCount = 0;
    std::atomic<bool> blocksInspection = false;  ///< While true, an inspection blocks until it is canceled.
    std::unique_ptr<ImportSession> session;
    std::unique_ptr<ImportPage> page;
};

}  // namespace gossip::ui
