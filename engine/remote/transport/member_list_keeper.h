// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/system/folder_lock.h"
#include "engine/remote/transport/member_list.h"

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace gossip::transport {

inline constexpr const char* kOwnerKeyFile = "/owner.key";
inline constexpr const char* kMemberListFile = "/members.json";

/// Returns the absolute path of the folder that contains \p file.
std::string folderOf(const std::string& file);
/// Locks a folder with member files. Waits briefly, because other processes hold the lock only while they write.
Result<platform::FolderLock> lockMemberFolder(const std::string& folder);
/// Returns the key that signs member lists, or nullopt if \p folder is not that of an owner.
std::optional<Signer> readOwnerKey(const std::string& folder);
/// Reads members.json in \p folder. Fails unless it is signed by the owner.
Result<MemberList> readMemberList(const std::string& folder, const std::string& ownerKey);
/// Returns a signed list that includes both: one of the two if possible, and otherwise their union. Fails if that is
/// too large.
Result<MemberList> uniteMemberLists(MemberList list, const MemberList& other, const Signer& owner);
/// Puts \p list into the member file at \p path, if it supersedes the list there. The folder should be locked.
Result<void> updateMemberFile(const std::string& path, const std::string& ownerKey, const MemberList& list);

/// What a process has found out about forks of its member list.
enum class ListFork : std::uint8_t {
    none,
    unresolved,  ///< It has met a fork, and only the owner can merge that.
    merged,      ///< It has merged a fork with the owner's key.
};

/// Keeps the member list of one process up to date, in memory and on disk. A list is only ever replaced by one that
/// supersedes it, so no revocation is undone and no member is dropped. If the owner's key lies beside the member file,
/// forks are merged.
/// Threading: one thread at a time.
class MemberListKeeper {
public:
    /// \param file  The contents of \p path. It must outlive this object, which updates its list.
    MemberListKeeper(MemberFile& file, std::string path);

    /// Takes in what has changed in the member file, or in a members.json beside it.
    void reload();
    /// Takes in a list from another process.
    /// \return True if the own list has changed.
    bool adopt(const MemberList& other);

    [[nodiscard]] const std::string& folder() const { return m_folder; }
    [[nodiscard]] ListFork fork() const { return m_fork; }

    /// Whether to create members.json. It holds no secret, so it can be copied to a PC whose list is too old.
    bool createsListFile = false;

private:
    bool takeIn(const MemberList& other);
    void save() const;

    MemberFile& m_file;
    const std::string m_path;
    const std::string m_folder;
    std::array<std::filesystem::file_time_type, 2> m_fileTimes{};  ///< Of the member file and of members.json.
    ListFork m_fork = ListFork::none;
};

}  // namespace gossip::transport
