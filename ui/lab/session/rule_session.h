// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/rule/rule.h"
#include "engine/scenario/scenario_document.h"

#include <QObject>

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

class LabSession;

/// A text of the user's rule that has been run, opened or set aside.
struct RuleVersion {
    std::string text;
    int number = 0;     ///< Counts from 1, across starts of the program. It is 0 if the text has not been kept.
    QString file = {};  ///< The name of the file that the text came from, if any. No two versions have the same.

    /// Returns the file, or else a text such as "Your rule, version 2", which begins as the rule's first comment does.
    [[nodiscard]] QString name() const;
    bool operator==(const RuleVersion&) const = default;
};

/// Sees to it that the user's rule is never lost. Its text lives in the Lab's document, and follows the user into
/// experiments that have no rule of their own. An edited text that something replaces becomes a version. The text and
/// the versions are stored in the application settings, which are written atomically at every change.
///
/// Threading: GUI thread only.
class RuleSession : public QObject {
    Q_OBJECT
public:
    explicit RuleSession(LabSession& lab);

    [[nodiscard]] bool isUsed() const;  ///< True if the Lab's next run or its rival is the rule.
    [[nodiscard]] std::string text() const;
    /// These change the text of the next run. They fail, and change nothing, if no scenario can hold the text.
    Result<void> edit(const std::string& text);
    Result<void> replace(const RuleVersion& version);

    /// Returns the latest versions, newest first.
    static std::vector<RuleVersion> versions();
    /// Returns the version that has \p text, which is added if there is none.
    /// \param path  The file that the text came from, if any.
    static RuleVersion keep(const std::string& text, const QString& path = {});
    /// Reads a Lua file, or the rule of a scenario file, and keeps it. The file need not be trusted.
    static Result<RuleVersion> read(const QString& path);
    /// Like keep(), but two files with the same text remain two versions.
    [[nodiscard]] RuleVersion versionOf(const std::string& text) const;
    /// Returns the text of \p example, with its comments in the window's language.
    static const std::string& textOf(const RuleExample& example);

Q_SIGNALS:
    void replaced();  ///< text() has been set, and not through edit().

private:
    void followDocument();
    Result<void> write(RuleVersion version, bool isEdited);
    void remember(const RuleVersion& version, bool isEdited);

    LabSession& m_lab;
    std::optional<RuleVersion> m_current;  ///< Unset until this session has seen a rule.
};

}  // namespace gossip::ui
