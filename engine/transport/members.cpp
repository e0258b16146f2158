// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/members.h>

#include "core/files.h"
#include "core/folder_lock.h"
#include "core/handles.h"
#include "transport/member_list.h"
#include "transport/wire.h"

#include <gossip/text.h>
#include <gossip/utf8.h>

#include <sodium.h>

#include <algorithm>
#include <filesystem>
#include <functional>

namespace gossip {

namespace {

using transport::Member;
using transport::MemberList;
using transport::raw;

constexpr const char* kOwnerName = "owner";
constexpr const char* kKeyFile = "/owner.key";
constexpr const char* kListFile = "/members.json";
constexpr std::size_t kSpares = 32;
constexpr std::size_t kLongestName = 32;  // characters

/// All keys of a cluster follow from its owner's one.
class Owner {
public:
    explicit Owner(std::string seed) : m_seed(std::move(seed)), m_signer(m_seed) {}
    [[nodiscard]] const std::string& key() const { return m_signer.verifier(); }
    /// Gives it the next keys, and signs.
    void add(MemberList& list, Member member) const
    {
        const std::string secret = secretOf(list.members.size());
        member.key = transport::publicKeyOf(secret);
        member.verifier = transport::Signer(secret).verifier();
        list.members.push_back(std::move(member));
        sign(list);
    }
    /// \param place  in the list
    Result<void> handOut(const MemberList& list, std::size_t place, const std::string& path) const
    {
        return transport::MemberFile{secretOf(place), key(), list}.write(path);
    }
    /// Makes it the next version.
    void sign(MemberList& list) const
    {
        ++list.version;
        list.spares.clear();
        while (list.spares.size() < kSpares) {
            list.spares.push_back(transport::publicKeyOf(secretOf(list.members.size() + list.spares.size())));
        }
        list.sign(m_signer);
    }
    Result<void> keep(const MemberList& list, const std::string& folder) const
    {
        const Result<void> written = platform::writeFileAtomically(folder + kListFile, list.text + "\n");
        return written ? handOut(list, 0, ownerFile(folder)) : written;
    }

private:
    [[nodiscard]] std::string secretOf(std::size_t place) const
    {
        std::string secret(crypto_kdf_KEYBYTES, '\0');
        crypto_kdf_derive_from_key(raw(secret), secret.size(), place, "members_", raw(m_seed));
        return secret;
    }

    std::string m_seed;
    transport::Signer m_signer;
};

Result<void> asOwner(const std::string& folder, const std::function<Result<void>(const Owner&, MemberList&)>& change)
{
    constexpr std::size_t kDigits = std::size_t{2} * crypto_kdf_KEYBYTES;
    const std::string seed =
        transport::fromHex(platform::readFile(folder + kKeyFile, kDigits).value_or("").substr(0, kDigits));
    if (seed.empty() || sodium_init() < 0) {
        return error(GOSSIP_TEXT("%1 is not the folder of a cluster's owner: it has no readable owner.key."), {folder});
    }
    const Result<platform::FolderLock> lock = platform::FolderLock::take(folder);
    if (!lock) {
        return lock.error();
    }
    const Owner owner(seed);
    Result<MemberList> list =
        MemberList::read(platform::readFile(folder + kListFile, MemberList::kLongest).value_or(""), owner.key());
    return list ? change(owner, *list) : list.error();
}

Result<void> needNothingAt(const std::string& path)
{
    std::error_code ignored;  // writing says it better
    return std::filesystem::exists(path, ignored)
               ? error(GOSSIP_TEXT("%1 exists already, and is left as it is. Move it away, or choose another name."),
                       {path})
               : Result<void>();
}

std::vector<std::string> namesIn(const MemberList& list)
{
    std::vector<std::string> names;
    for (const Member& member : list.members) {
        if (!member.isShutOut()) {
            names.push_back(member.name);
        }
    }
    return names;
}

Result<void> checkNewName(const std::string& name, const MemberList& list)
{
    constexpr std::size_t kOfAnEntry = 1024;  // [bytes] at most
    if (name.empty() || !decodeUtf8(name) || shortened(name, kLongestName) != name ||
        name.find_first_of(" /\\:*?\"<>|.,;=%") != std::string::npos) {
        return error(GOSSIP_TEXT("\"%1\" is no name for a PC; allowed: up to %2 letters, digits, - and _"),
                     {shortened(name, kLongestName), std::to_string(kLongestName)});
    }
    const std::vector<std::string> names = namesIn(list);
    if (std::find(names.begin(), names.end(), name) != names.end()) {
        return error(GOSSIP_TEXT("%1 is a member already. If its file is lost, revoke it and invite it again."),
                     {name});
    }
    if (names.size() >= kMostMembers || list.text.size() + kOfAnEntry > MemberList::kLongest) {
        return error(GOSSIP_TEXT("The list of members is full (%1 at a time). Make a new cluster."),
                     {std::to_string(kMostMembers)});
    }
    return {};
}

}  // namespace

Result<Roles> rolesOf(const std::vector<std::string>& names)
{
    Roles roles{false, false, false};
    for (const std::string& name : names) {
        bool* role = name == "worker"       ? &roles.worker
                     : name == "observer"   ? &roles.observer
                     : name == "controller" ? &roles.controller
                                            : nullptr;
        if (role == nullptr) {
            return error(GOSSIP_TEXT("%1: %2 is not allowed; allowed: %3"),
                         {"roles", name, "worker, observer, controller"});
        }
        *role = true;
    }
    return roles;
}

std::string ownerFile(const std::string& folder)
{
    return (std::filesystem::path(folder) / memberFileOf(kOwnerName)).string();
}

std::string memberFileOf(const std::string& name)
{
    return name + ".member";
}

Result<void> checkFirstMembers(const std::vector<std::string>& names)
{
    MemberList list;
    list.members.emplace_back().name = kOwnerName;
    for (const std::string& name : names) {
        const Result<void> named = checkNewName(name, list);
        if (Result<void> free = named ? needNothingAt(memberFileOf(name)) : named; !free) {
            return free;
        }
        list.members.emplace_back().name = name;
    }
    return {};
}

Result<void> foundCluster(const std::string& folder)
{
    if (Result<void> free = needNothingAt(folder); !free) {
        return free;
    }
    std::error_code failure;
    std::filesystem::create_directories(folder, failure);
    if (failure || sodium_init() < 0) {
        return platform::fileError(folder, failure);
    }
    std::string seed(crypto_kdf_KEYBYTES, '\0');
    crypto_kdf_keygen(raw(seed));
    const Owner owner(seed);
    const std::string name = std::filesystem::canonical(folder, failure).stem().string();
    MemberList list;
    list.cluster = shortened(name.substr(0, validUtf8(name)), kLongestName);
    owner.add(list, {kOwnerName, {}, {}, {.worker = false}, {}});
    const Result<void> written =
        platform::writeFileAtomically(folder + kKeyFile, transport::toHex(seed) + "\n", platform::Readers::owner);
    return written ? owner.keep(list, folder) : written;
}

Result<void> inviteMember(const std::string& folder, const Invitation& invitation, const std::string& file)
{
    constexpr double kDayS = 86400.0;
    const Result<std::string> address =
        invitation.address.empty() ? std::string() : transport::addressOf(invitation.address);
    if (!address) {
        return address.error();
    }
    return asOwner(folder, [&](const Owner& owner, MemberList& list) -> Result<void> {
        // The file is tried first and filled last: no key is in a file before the list says whose it is.
        Result<void> done = checkNewName(invitation.name, list);
        done = done ? needNothingAt(file) : done;
        done = done ? platform::writeFileAtomically(file, {}) : done;
        if (!done) {
            return done;
        }
        const std::size_t place = list.members.size();
        const auto expires =
            std::int64_t(invitation.days != 0 ? transport::calendarS() + invitation.days * kDayS : 0.0);
        owner.add(list, {invitation.name, {}, {}, invitation.roles, *address, expires});
        done = owner.keep(list, folder);
        return done ? owner.handOut(list, place, file) : done;
    });
}

Result<void> revokeMember(const std::string& folder, const std::string& name)
{
    return asOwner(folder, [&](const Owner& owner, MemberList& list) -> Result<void> {
        const auto found = std::find_if(list.members.rbegin(), list.members.rend(),
                                        [&name](const Member& each) { return each.name == name; });
        if (found == list.members.rend() || name == kOwnerName) {
            const std::vector<std::string> names = namesIn(list);
            return error(GOSSIP_TEXT("Nobody was invited as %1; invited are: %2"),
                         {name, namedList(std::span(names).subspan(1))});
        }
        found->revoked = true;
        owner.sign(list);
        return owner.keep(list, folder);
    });
}

}  // namespace gossip
