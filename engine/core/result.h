// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Marks an English string for translation. `lupdate` collects it and the GUI translates it; the engine passes it on
/// unchanged.
#define GOSSIP_TEXT(text) text

/// Evaluates a Result and, if it holds an error, returns that error from the enclosing function:
///
///     GOSSIP_TRY(validate(scenario));
#define GOSSIP_TRY(...)                                                                                                \
    do {                                                                                                               \
        if (const auto& gossipTried = (__VA_ARGS__); !gossipTried) {                                                   \
            return gossipTried.error();                                                                                \
        }                                                                                                              \
    } while (false)

/// Like GOSSIP_TRY, but moves the value of a successful Result into a new or an existing variable:
///
///     GOSSIP_TRY_ASSIGN(const Topology topology, Topology::make(spec, workers, seed));
///
/// It expands to several statements, so it needs braces after an `if`. Use `auto` for a type that contains a comma.
#define GOSSIP_TRY_ASSIGN(target, ...)                                                                                 \
    GOSSIP_TRY_ASSIGN_THROUGH(GOSSIP_JOIN(gossipResult, __LINE__), target, __VA_ARGS__)
#define GOSSIP_TRY_ASSIGN_THROUGH(result, target, ...)                                                                 \
    auto result = (__VA_ARGS__);                                                                                       \
    if (!result) {                                                                                                     \
        return result.error();                                                                                         \
    }                                                                                                                  \
    target = std::move(*result)
#define GOSSIP_JOIN(first, second) GOSSIP_JOIN_EXPANDED(first, second)
#define GOSSIP_JOIN_EXPANDED(first, second) first##second

/// Results that hold a value or an error, and the translatable texts that errors consist of.
namespace gossip {

struct LocalizedText;

/// An argument of a LocalizedText. A string converts to a literal argument, which reads the same in every language, as
/// numbers, paths and the user's names must. A LocalizedText converts to an argument that is translated along with the
/// message around it. Use translatable() for the program's own plain texts.
struct TextArgument {
    TextArgument(std::string literal = {});
    TextArgument(const char* literal);
    TextArgument(const LocalizedText& message);

    // The type is recursive, so inline versions of these would be expanded several levels deep at every message.
    TextArgument(const TextArgument& other);
    TextArgument(TextArgument&& other) noexcept;
    TextArgument& operator=(const TextArgument& other);
    TextArgument& operator=(TextArgument&& other) noexcept;
    ~TextArgument();

    bool operator==(const TextArgument&) const = default;

    /// Returns the English text, with the arguments of a nested message substituted.
    [[nodiscard]] std::string str() const;

    std::string text;
    bool isTranslatable = false;
    std::vector<TextArgument> arguments;  ///< The arguments of `text`, if it is the template of a nested message.
};

/// Returns an argument that is translated along with its message. \p text is an English text that is marked with
/// GOSSIP_TEXT somewhere, such as a protocol's label; any other text is shown unchanged.
[[nodiscard]] TextArgument translatable(std::string text);

/// A user-facing message, stored as an English template with the placeholders %1…%9 and their arguments.
/// The command line prints str(); the GUI translates `text` and the translatable arguments first.
struct LocalizedText {
    std::string text;
    std::vector<TextArgument> arguments;

    /// Returns the English text with the arguments substituted.
    [[nodiscard]] std::string str() const;
};

/// The category of a failure that prevented a run from starting or finishing, used to suggest a remedy.
enum class FailureKind { other, diverged, memory, diskFull, folder, data, alreadyFinished, rule };

/// Describes an expected failure, such as invalid input or an unreadable file.
struct Error {
    LocalizedText message;  ///< What happened and where, and what is allowed or how to fix it.
    FailureKind kind = FailureKind::other;
    int ruleLine = 0;  ///< For FailureKind::rule: the line of the rule, from 1, or 0 if it is unknown.

    [[nodiscard]] std::string str() const { return message.str(); }
};

/// Creates an Error from a template marked with GOSSIP_TEXT and its arguments.
/// It is marked cold, so that the compiler spends no time on optimizing the branches that call it.
[[nodiscard, gnu::cold]] Error error(std::string_view text, std::vector<TextArgument> arguments = {},
                                     FailureKind kind = FailureKind::other);

/// Holds either a value or the Error of an expected failure. Check it first: asking for the missing one throws.
template <class T>
class [[nodiscard]] Result {
public:
    Result(T value) : m_value(std::move(value)) {}
    Result(Error error) : m_error(std::move(error)) {}

    explicit operator bool() const { return m_value.has_value(); }
    T& operator*() { return m_value.value(); }
    const T& operator*() const { return m_value.value(); }
    T* operator->() { return &m_value.value(); }
    const T* operator->() const { return &m_value.value(); }
    const Error& error() const { return m_error.value(); }

private:
    // Exactly one is set. A std::variant would say so, but is much slower to compile, and there is one for every T.
    std::optional<T> m_value;
    std::optional<Error> m_error;
};

/// The Result of an operation that returns no value. A default-constructed object means success.
template <>
class [[nodiscard]] Result<void> {
public:
    Result() = default;
    Result(Error error) : m_error(std::move(error)), m_failed(true) {}

    explicit operator bool() const { return !m_failed; }
    const Error& error() const { return m_error; }

private:
    Error m_error;
    bool m_failed = false;
};

}  // namespace gossip
