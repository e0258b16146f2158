// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/user_data.h"
#include "engine/core/mutex.h"
#include "engine/remote/node/node.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <thread>

/// What the commands that work on several PCs have in common.
namespace gossip::cli {

inline constexpr std::chrono::milliseconds kNodePollInterval{50};

/// Owns a node, and prints its news on stderr whatever the calling thread is busy with: the code, which PCs are
/// connected, and their problems. Each is printed when it changes. Thread-safe.
class WatchedNode {
public:
    explicit WatchedNode(std::unique_ptr<Node> node);

    Node* operator->() const { return m_node.get(); }
    /// Returns the node's status, after printing what is new in it. The watcher prints that too, but it might do so
    /// only after the caller has acted on the status.
    NodeStatus report();
    /// Invites PCs until \p count are connected, including this one, and returns their names. Fails on Ctrl-C.
    Result<std::vector<std::string>> waitForNodes(std::size_t count);
    /// Calls \p takePart, which blocks, on another thread. If this PC's data change meanwhile, the user is asked again.
    /// \param consentsAlways  Answers that question with yes.
    Result<Study> attendStudy(const std::function<Result<Study>()>& takePart, bool consentsAlways);

private:
    /// Asks whether to take part with changed data, acts on the answer, and returns true if that was yes.
    bool askAgain(bool consentsAlways);
    void reportOwnFailure(const NodeStatus& status) GOSSIP_REQUIRES(m_mutex);
    void reportConnection(const NodeStatus& status) GOSSIP_REQUIRES(m_mutex);
    void reportNodes(const NodeStatus& status) GOSSIP_REQUIRES(m_mutex);
    /// Prints \p prefix and \p text, unless the text is empty or the same as the last one on this \p topic.
    void printIfNew(const std::string& topic, const std::string& prefix, const std::string& text)
        GOSSIP_REQUIRES(m_mutex);

    std::unique_ptr<Node> m_node;
    Mutex m_mutex;
    std::map<std::string, std::string> m_printed GOSSIP_GUARDED_BY(m_mutex);  ///< The latest text on each topic.
    std::jthread m_watcher;
};

/// Like inspectAfterQuestions(), for one site of a study on several PCs. On a terminal, it offers the pretrained model
/// if that is missing.
Result<UserData> inspectSiteData(
    const std::string& path, Settings& settings, bool quiet,
    const std::function<void(double share)>& onDownload = [](double) {});

/// Fails for a setting that the fixed recipes of a study on several PCs would overrule.
/// \param isLeader  Only the leader chooses among the recipes, with `model.id`.
Result<void> checkSiteSettings(const Settings& settings, bool isLeader);

/// Prints what the study sends and its risk. If \p asks is set, the user decides, and nullopt means no. Otherwise
/// it consents, including to the test of this site's local model by the others.
std::optional<Consent> obtainConsent(const StudyOffer& offer, const std::string& self, bool asks);

}  // namespace gossip::cli
