// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/folders/name_rules.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace gossip::datasets {

/// Returns the setting (KEY=VALUE) that gives the outermost levels these \p roles.
std::string levelsSetting(std::span<const FolderRole> roles);

/// Returns the first few folder names of a level, for a message.
std::string folderNamesOf(const FolderLevel& level);

/// Gives each level of folders a role. The settings give the roles of the outermost levels, and the rest is proposed:
/// 1. A level with one name, or with names that repeat the classes, sites or views of a list or pattern, is ignored.
///    A single name such as OK is the class, and folders that each hold the views of one part are parts.
/// 2. A level with a training folder beside a test or validation folder is the split.
/// 3. Of the other levels, the class is the one with a name such as OK or NG, or else the innermost that all images
///    have and that is not named like sites or lots.
/// 4. Many numbered folders with a few images each are parts, and not the classes if another level can be those. Other
///    folders that are named after dates are ignored.
/// 5. Any further level is asked about, as is a class level that is named like something else. There is no question
///    if all folders of the level are named as sites, such as site_A and site_B. The question is safe for a
///    few plain names above the classes, as in Osaka/OK and Nagoya/OK. It is also safe for folders that
///    divide only the defects, as in good/ beside defective/crack/, which are their kinds.
class FolderLevels {
public:
    /// \param samples  Only the usable ones count. If a list or pattern has given them classes, no level is the class.
    /// \param given  The roles of the outermost levels, from the settings.
    /// \param inNames  The classes that the file names could give instead.
    /// \param isPartOpen  True unless the settings say what names the part. Rule 4 applies only then.
    FolderLevels(std::span<const Sample> samples, const std::vector<FolderRole>& given, ClassPattern inNames,
                 bool isPartOpen = false);

    /// Returns the role and some folder names of each level, from the outermost.
    [[nodiscard]] std::vector<FolderLevel> describe() const;
    /// Returns the first level that has \p role.
    [[nodiscard]] std::optional<std::size_t> levelOf(FolderRole role) const;
    /// Returns true if a level would be the class, were the classes not given otherwise.
    [[nodiscard]] bool offersClasses() const;
    /// Returns true if a folder of any role has a name such as OK or NG.
    [[nodiscard]] bool namesVerdicts() const;
    /// Sets the class, site, part and split that the folders give, or the reason if a folder for them is missing.
    void applyTo(Sample& sample) const;
    /// Returns the question about the outermost level whose role is in doubt. Its answer leaves further ones open.
    [[nodiscard]] std::optional<Question> question() const;

private:
    struct Level {
        std::set<std::string> names;
        std::set<std::string> folders;  ///< Their whole paths.
        std::size_t images = 0;
        bool isComplete = false;    ///< True if nearly all images lie in a folder of this level.
        bool repeatsLabels = true;  ///< True if each folder is named like the class, site or view of its images.
        FolderRole role = FolderRole::ignore;
        bool isSettled = false;  ///< True once the role is given or proposed.
        bool isInDoubt = false;  ///< True if the user should confirm the proposed role.
        bool dependsOnOpenPart = false;

        [[nodiscard]] bool holdsParts() const;
        [[nodiscard]] bool holdsDates() const;
    };

    void collectLevels(std::span<const Sample> samples);
    void proposePartLevels(std::span<const Sample> samples);
    void proposeSplit(Level& level);
    [[nodiscard]] bool dividesOnlyDefects(const Level& level) const;
    [[nodiscard]] std::optional<std::size_t> proposeClassLevel() const;
    void proposeClass();
    void proposeSiteOrPart(Level& level);
    [[nodiscard]] std::string namesAt(std::size_t level) const;
    [[nodiscard]] std::string settingWith(std::size_t level, FolderRole role) const;
    [[nodiscard]] Question askAboutClasses(std::size_t level) const;
    [[nodiscard]] bool areEvidentlySites(std::size_t level) const;
    [[nodiscard]] Question askAboutSites(std::size_t level) const;

    std::vector<Level> m_levels;
    ClassPattern m_inNames;
    bool m_isPartOpen = false;
    bool m_hasClasses = false;  ///< True if a list or pattern gives the classes.
    bool m_hasSites = false;    ///< True if a list gives the sites.
};

}  // namespace gossip::datasets
