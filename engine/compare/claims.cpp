// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/claims.h"

#include "engine/compare/comparison.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <thread>
#include <utility>

namespace gossip::compare {

namespace {

namespace fs = std::filesystem;

constexpr const char* kClaimsFolder = ".claims";

/// Opening a folder makes an NFS client forget which of its files were missing when it last looked.
void refreshListing(const fs::path& folder)
{
    std::error_code ignored;
    const fs::directory_iterator opened(folder, ignored);
}

}  // namespace

Result<void> createSharedFolder(const std::string& folder)
{
    // Another process that is just creating the folder may have left its claims and a half-written file.
    const auto isContent = [](const fs::directory_entry& entry) {
        return entry.path().filename() != kClaimsFolder && entry.path().extension() != ".part";
    };
    std::error_code code;
    const bool hasFiles = std::any_of(fs::directory_iterator(folder, code), fs::directory_iterator(), isContent);
    // The plan is the first file that is written, so it is looked for last.
    if (hasFiles && !isComparisonFolder(folder)) {
        return error(GOSSIP_TEXT("The run folder %1 is not empty; choose a new or empty folder"), {folder});
    }
    fs::create_directories(folder, code);
    if (!code) {
        fs::create_directory(fs::path(folder) / kClaimsFolder, code);
    }
    if (code) {
        return error(GOSSIP_TEXT("The run folder %1 cannot be created: %2; choose another location"),
                     {folder, code.message()}, FailureKind::folder);
    }
    return {};
}

Result<platform::FolderLock> lockSharedFiles(const std::string& folder)
{
    constexpr std::chrono::milliseconds kRetryInterval{20};
    while (true) {
        GOSSIP_TRY_ASSIGN(auto lock,
                          platform::FolderLock::tryLockFile((fs::path(folder) / kClaimsFolder / "tables").string()));
        if (lock) {
            refreshListing(folder);
            return Result<platform::FolderLock>(std::move(*lock));
        }
        std::this_thread::sleep_for(kRetryInterval);
    }
}

Result<std::optional<platform::FolderLock>> claimRun(const std::string& folder, const Trial& run)
{
    auto claim = platform::FolderLock::tryLockFile((fs::path(folder) / kClaimsFolder / run.name).string());
    if (claim && *claim) {
        const fs::path runFolder = trialFolder(folder, run);
        refreshListing(runFolder.parent_path());
        refreshListing(runFolder);
    }
    return claim;
}

}  // namespace gossip::compare
