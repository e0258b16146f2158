// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/member_list_keeper.h"

#include "engine/core/spec/scenario.h"
#include "engine/core/system/files.h"

#include <sodium.h>

#include <utility>

namespace gossip::transport {

std::string folderOf(const std::string& file)
{
    std::error_code ignored;
    return std::filesystem::absolute(file, ignored).parent_path().string();
}

Result<platform::FolderLock> lockMemberFolder(const std::string& folder)
{
    constexpr int kTries = 20;  // Each waits 50 ms for a lock that is held.
    Result<platform::FolderLock> lock = platform::FolderLock::acquire(folder);
    for (int tries = 1; !lock && tries < kTries; ++tries) {
        lock = platform::FolderLock::acquire(folder);
    }
    return lock;
}

std::optional<Signer> readOwnerKey(const std::string& folder)
{
    constexpr std::size_t kDigits = std::size_t{2} * crypto_kdf_KEYBYTES;
    const std::string seed =
        fromHex(platform::readFile(folder + kOwnerKeyFile, kDigits).value_or("").substr(0, kDigits));
    return seed.empty() || sodium_init() < 0 ? std::nullopt : std::optional(Signer(seed));
}

Result<MemberList> readMemberList(const std::string& folder, const std::string& ownerKey)
{
    return MemberList::read(platform::readFile(folder + kMemberListFile, MemberList::kMaxBytes).value_or(""), ownerKey);
}

Result<MemberList> uniteMemberLists(MemberList list, const MemberList& other, const Signer& owner)
{
    if (other.supersedes(list)) {
        return other;
    }
    if (!includesMembers(list.members, other.members)) {
        list.merge(other);
        list.sign(owner);
    }
    if (list.text.size() > MemberList::kMaxBytes) {
        return error(GOSSIP_TEXT("The list of members is full (%1 at a time). Create a new cluster."),
                     {std::to_string(kMaxMembers)});
    }
    return list;
}

Result<void> updateMemberFile(const std::string& path, const std::string& ownerKey, const MemberList& list)
{
    Result<MemberFile> file = MemberFile::read(path);
    if (!file || file->ownerKey != ownerKey || !list.supersedes(file->list)) {
        return {};
    }
    file->list = list;
    return file->write(path);
}

MemberListKeeper::MemberListKeeper(MemberFile& file, std::string path)
    : m_file(file),
      m_path(std::move(path)),
      m_folder(folderOf(m_path))
{}

void MemberListKeeper::reload()
{
    std::error_code ignored;
    const std::array times{std::filesystem::last_write_time(m_path, ignored),
                           std::filesystem::last_write_time(m_folder + kMemberListFile, ignored)};
    if (std::exchange(m_fileTimes, times) == times) {
        return;
    }
    const Result<MemberFile> file = MemberFile::read(m_path);
    const bool isOwnFile = file && file->ownerKey == m_file.ownerKey;
    if (isOwnFile) {
        takeIn(file->list);
    }
    const Result<MemberList> list = readMemberList(m_folder, m_file.ownerKey);
    if (list) {
        takeIn(*list);
    }
    if ((isOwnFile && m_file.list.supersedes(file->list)) || (list ? m_file.list.supersedes(*list) : createsListFile)) {
        save();
    }
}

bool MemberListKeeper::adopt(const MemberList& other)
{
    const bool hasChanged = takeIn(other);
    if (hasChanged) {
        save();
    }
    return hasChanged;
}

bool MemberListKeeper::takeIn(const MemberList& other)
{
    if (includesMembers(m_file.list.members, other.members)) {
        return false;
    }
    if (other.supersedes(m_file.list)) {
        m_file.list = other;
        m_fork = m_fork == ListFork::merged ? m_fork : ListFork::none;
        return true;
    }
    m_fork = ListFork::unresolved;
    if (const std::optional<Signer> owner = readOwnerKey(m_folder); owner && owner->verifier() == m_file.ownerKey) {
        if (Result<MemberList> united = uniteMemberLists(m_file.list, other, *owner)) {
            m_file.list = std::move(*united);
            m_file.list.introducedKeys.clear();
            m_fork = ListFork::merged;
        }
    }
    return m_fork == ListFork::merged;
}

/// Several processes may share the files. One that cannot write them receives the list again after its next start.
void MemberListKeeper::save() const
{
    const Result<platform::FolderLock> lock = lockMemberFolder(m_folder);
    if (!lock) {
        return;
    }
    (void)updateMemberFile(m_path, m_file.ownerKey, m_file.list);
    const std::string path = m_folder + kMemberListFile;
    const Result<MemberList> there = readMemberList(m_folder, m_file.ownerKey);
    if (std::error_code ignored;
        there ? m_file.list.supersedes(*there) : createsListFile && !std::filesystem::exists(path, ignored)) {
        (void)platform::writeFileAtomically(path, m_file.list.text + "\n");
    }
}

}  // namespace gossip::transport
