// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/file_handle.h"

#include <filesystem>
#include <vector>

namespace gossip::platform {

Error fileError(const std::string& path, const std::error_code& code)
{
    const std::vector<TextArgument> arguments{path, code.message()};
    if (code == std::errc::no_space_on_device || code == std::errc::file_too_large) {
        return error(GOSSIP_TEXT("%1: %2; free up space or choose another disk"), arguments, FailureKind::diskFull);
    }
    const bool isForbidden = code == std::errc::permission_denied || code == std::errc::read_only_file_system ||
                             code == std::errc::operation_not_permitted;
    if (isForbidden) {
        return error(GOSSIP_TEXT("%1: %2; choose a folder that you can write to"), arguments, FailureKind::folder);
    }
    if (code == std::errc::no_such_file_or_directory) {
        std::error_code ignored;
        const std::filesystem::path folder = std::filesystem::path(path).parent_path();
        if (folder.empty() || std::filesystem::exists(folder, ignored)) {
            return error(GOSSIP_TEXT("%1: %2; the file was removed"), arguments, FailureKind::folder);
        }
        return error(GOSSIP_TEXT("%1: %2; its folder does not exist or was removed"), arguments, FailureKind::folder);
    }
    return error(GOSSIP_TEXT("%1: %2; choose another location"), arguments, FailureKind::folder);
}

}  // namespace gossip::platform
