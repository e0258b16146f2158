// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/file_handle.h"

#include <filesystem>

namespace gossip::platform {

Error fileError(const std::string& path, const std::error_code& code)
{
    const char* text = GOSSIP_TEXT("%1: %2; choose another location");
    FailureKind kind = FailureKind::folder;
    if (code == std::errc::no_space_on_device || code == std::errc::file_too_large) {
        text = GOSSIP_TEXT("%1: %2; free up space or choose another disk");
        kind = FailureKind::diskFull;
    } else if (code == std::errc::permission_denied || code == std::errc::read_only_file_system ||
               code == std::errc::operation_not_permitted) {
        text = GOSSIP_TEXT("%1: %2; choose a folder that you can write to");
    } else if (code == std::errc::no_such_file_or_directory) {
        std::error_code ignored;
        const std::filesystem::path folder = std::filesystem::path(path).parent_path();
        text = folder.empty() || std::filesystem::exists(folder, ignored)
                   ? GOSSIP_TEXT("%1: %2; the file was removed")
                   : GOSSIP_TEXT("%1: %2; its folder does not exist or was removed");
    }
    return error(text, {path, code.message()}, kind);
}

}  // namespace gossip::platform
