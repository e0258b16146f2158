// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/derived_images.h"

#include "datasets/folders/folder_levels.h"
#include "datasets/folders/name_hints.h"
#include "datasets/images/image_decoder.h"
#include "datasets/io/file_names.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <unordered_map>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxMaskFamilies = 60;  ///< With kProbesPerFamily, this limits the number of decoded files.
constexpr std::size_t kProbesPerFamily = 3;

/// Ordered by how much an image looks like a mask. A photograph of a small object on a saturated background is `flat`.
enum class ImageLook { unreadable, photograph, flat, fewValues, blackAndWhite };

ImageLook lookOf(const std::vector<std::uint8_t>& file)
{
    constexpr int kMaxProbedRows = 128;
    constexpr std::size_t kMaxMaskValues = 8;
    const Result<std::unique_ptr<ImageDecoder>> opened = ImageDecoder::open(file);
    if (!opened || !(*opened)->decode()) {
        return ImageLook::unreadable;
    }
    constexpr double kWhite = 255.0;
    constexpr double kTolerance = kWhite / 8;  // JPEG compression blurs the edges of a mask.
    const ImageSize size = (*opened)->decodedSize();
    const auto width = std::size_t(size.width);
    std::vector<double> row(3 * width);
    std::set<double> values;
    double all = 0.0;
    double repeated = 0.0;
    double pure = 0.0;
    double dark = 0.0;
    double bright = 0.0;
    for (int y = 0; y < size.height; y += size.height / kMaxProbedRows + 1) {
        (*opened)->readRow(y, row);
        for (std::size_t i = 0; i < row.size(); ++i) {
            if (values.size() <= kMaxMaskValues) {
                values.insert(row[i]);
            }
            all += 1.0;
            repeated += i % width > 0 && row[i] == row[i - 1] ? 1.0 : 0.0;
            pure += row[i] == 0 || row[i] == kWhite ? 1.0 : 0.0;
            dark += row[i] < kTolerance ? 1.0 : 0.0;
            bright += row[i] > kWhite - kTolerance ? 1.0 : 0.0;
        }
    }
    const bool hasEightBits = (*opened)->properties().type == PixelType::uint8;  // Other types have no fixed white.
    if (hasEightBits && dark > 0.0 && bright > 0.0 && dark + bright >= 0.97 * all && pure >= 0.4 * all) {
        return ImageLook::blackAndWhite;
    }
    if (repeated < 0.8 * all) {
        return ImageLook::photograph;
    }
    if (values.size() == 2 && values.contains(0.0)) {
        return ImageLook::blackAndWhite;
    }
    return values.size() <= kMaxMaskValues ? ImageLook::fewValues : ImageLook::flat;
}

/// How strongly its name alone says that a file is the mask of its partner.
enum class MaskNaming {
    certain,    ///< 001_mask.png beside 001.png, or masks/001.png beside images/001.png.
    likely,     ///< Another extension or an added word in the same folder, or a folder with a name such as "mask".
    sameNumber  ///< Only the same name in another folder, which is also usual between classes.
};

/// The files of one folder that are named alike: the naming, the added word with the extension, and the folder.
using MaskFamily = std::tuple<MaskNaming, std::string, std::string_view>;
/// Pairs of a possible mask and its partner, as indices into the images.
using MaskPairs = std::vector<std::pair<std::size_t, std::size_t>>;

/// Pairs images by their names.
class ImagePairing {
public:
    explicit ImagePairing(std::vector<std::string_view> names) : m_names(std::move(names))
    {
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            const auto [place, isNew] = m_folders.try_emplace(folderPartOf(m_names[i]));
            FolderHints& folder = place->second;
            if (isNew) {
                folder.path = foldersOf(m_names[i]);
            }
            folder.stems.emplace(stemOf(m_names[i]), i);
        }
        // A word in a folder that holds everything, such as "seg_data", says nothing about single files.
        const std::size_t common = commonLevels();
        for (auto& [name, folder] : m_folders) {
            for (std::size_t level = common; level < folder.path.size(); ++level) {
                const std::string_view each = folder.path[level];
                folder.isMask = folder.isMask || (suggests(each, NameHint::mask) && !splitFromFolderName(each));
                folder.isThumbnail = folder.isThumbnail || suggests(each, NameHint::thumbnail);
                folder.isOverlay = folder.isOverlay || suggests(each, NameHint::overlay);
            }
        }
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            if (!folderOf(i).isNamed()) {
                m_originals[stemOf(m_names[i])].push_back(i);
                m_anyOriginal = m_anyOriginal.value_or(i);
            }
        }
    }

    /// Marks image \p i in \p derivations as far as names tell, and adds it to \p families if it may be a mask.
    void classify(std::size_t i, std::vector<Derivation>& derivations, std::map<MaskFamily, MaskPairs>& families) const
    {
        const std::string_view stem = stemOf(m_names[i]);
        const std::string_view folderName = folderPartOf(m_names[i]);
        const std::string extension = extensionOf(i);
        const FolderHints& folder = folderOf(i);
        const auto add = [&](MaskNaming naming, std::string_view word, std::size_t partner) {
            families[{naming, std::string(word) + extension, folderName}].emplace_back(i, partner);
        };
        std::optional<std::size_t> elsewhere;
        for (const auto& [base, word] : readingsOf(stem)) {
            const std::optional<std::size_t> beside = partnerBeside(i, base);
            const std::optional<std::size_t> partner = beside ? beside : partnerAnywhere(i, base);
            if (!partner) {
                continue;
            }
            // A class can be called "thumbs", but its files are not named after those of the folder around it.
            if (suggests(word, NameHint::thumbnail) || (folder.isThumbnail && isInStep(i, *partner))) {
                derivations[i] = Derivation::thumbnail;
                return;
            }
            if (suggests(word, NameHint::mask) || (folder.isMask && isInStep(i, *partner))) {
                return add(MaskNaming::certain, word, *partner);
            }
            if (suggests(word, NameHint::overlay) || (folder.isOverlay && isInStep(i, *partner))) {
                derivations[i] = Derivation::overlay;
                return;
            }
            if (beside) {
                derivations[i] = extension == extensionOf(*beside) ? Derivation::none : Derivation::companion;
                return add(MaskNaming::likely, word, *partner);
            }
            elsewhere = word.empty() ? partner : elsewhere;
        }
        if (hasNamesakeAbove(i)) {
            derivations[i] = Derivation::companion;
        }
        if (folder.isMask && m_anyOriginal) {
            add(MaskNaming::likely, "", elsewhere.value_or(*m_anyOriginal));
        } else if (elsewhere && extension != ".jpg" && extension != ".jpeg") {
            add(MaskNaming::sameNumber, "", *elsewhere);
        }
    }

private:
    struct FolderHints {
        FolderPath path;
        std::unordered_multimap<std::string_view, std::size_t> stems;
        bool isMask = false;
        bool isThumbnail = false;
        bool isOverlay = false;

        [[nodiscard]] bool isNamed() const { return isMask || isThumbnail || isOverlay; }
    };

    [[nodiscard]] std::string extensionOf(std::size_t i) const
    {
        return toLowerAscii(m_names[i].substr(folderPartOf(m_names[i]).size() + stemOf(m_names[i]).size()));
    }

    [[nodiscard]] const FolderHints& folderOf(std::size_t i) const { return m_folders.at(folderPartOf(m_names[i])); }

    [[nodiscard]] std::size_t commonLevels() const
    {
        const FolderPath& first = m_folders.begin()->second.path;
        return std::size_t(std::ranges::mismatch(first, m_folders.rbegin()->second.path).in1 - first.begin());
    }

    /// Returns the ways to divide \p stem into the stem of another image and an added word, which may be empty.
    static std::vector<std::pair<std::string_view, std::string_view>> readingsOf(std::string_view stem)
    {
        constexpr std::string_view kSeparators = "_-. ";
        constexpr int kMaxAddedWords = 2;
        std::vector<std::pair<std::string_view, std::string_view>> readings;
        std::size_t end = stem.size();
        for (int words = 0; words < kMaxAddedWords && end != stem.npos && end > 0; ++words) {
            end = stem.find_last_of(kSeparators, end - 1);
            if (end != stem.npos) {
                readings.emplace_back(stem.substr(0, end), stem.substr(end));
            }
        }
        if (const std::size_t first = stem.find_first_of(kSeparators); first != stem.npos) {
            readings.emplace_back(stem.substr(first + 1), stem.substr(0, first + 1));
        }
        if (const std::size_t digit = stem.find_last_of("0123456789"); digit != stem.npos && digit + 1 < stem.size()) {
            readings.emplace_back(stem.substr(0, digit + 1), stem.substr(digit + 1));
        }
        readings.emplace_back(stem, "");
        return readings;
    }

    [[nodiscard]] std::optional<std::size_t> partnerBeside(std::size_t i, std::string_view stem) const
    {
        const auto [begin, end] = folderOf(i).stems.equal_range(stem);
        const auto found = std::find_if(begin, end, [i](const auto& each) { return each.second != i; });
        return found == end ? std::nullopt : std::optional(found->second);
    }

    [[nodiscard]] bool hasNamesakeAbove(std::size_t i) const
    {
        const std::string_view folder = folderPartOf(m_names[i]);
        if (folder.empty()) {
            return false;
        }
        const auto above = m_folders.find(folderPartOf(folder.substr(0, folder.size() - 1)));
        return above != m_folders.end() && above->second.stems.contains(stemOf(m_names[i]));
    }

    /// Prefers a partner for which isInStep() holds.
    [[nodiscard]] std::optional<std::size_t> partnerAnywhere(std::size_t i, std::string_view stem) const
    {
        constexpr std::size_t kMaxTried = 64;
        const auto found = m_originals.find(stem);
        if (found == m_originals.end()) {
            return std::nullopt;
        }
        std::optional<std::size_t> partner;
        for (std::size_t k = 0; k < std::min(found->second.size(), kMaxTried); ++k) {
            const std::size_t other = found->second[k];
            if (other != i && (!folderOf(i).isNamed() || isInStep(i, other))) {
                return other;
            }
            partner = partner || other == i ? partner : other;
        }
        return partner;
    }

    /// Returns true if the folders of two images are related more closely than two classes side by side: they have
    /// the same name, the first lies in the second, or the second is called "images".
    [[nodiscard]] bool isInStep(std::size_t i, std::size_t partner) const
    {
        const FolderPath& own = folderOf(i).path;
        const FolderPath& other = folderOf(partner).path;
        return std::ranges::mismatch(other, own).in1 == other.end() || own.back() == other.back() ||
               suggests(other.back(), NameHint::container);
    }

    std::vector<std::string_view> m_names;
    std::map<std::string_view, FolderHints> m_folders;
    /// The images outside the folders of masks, thumbnails and overlays, by stem.
    std::unordered_map<std::string_view, std::vector<std::size_t>> m_originals;
    std::optional<std::size_t> m_anyOriginal;
};

/// Returns at most kMaxMaskFamilies families. If there are more, as with one folder for each part, those of different
/// folders are merged, and the largest are kept.
std::vector<std::pair<MaskNaming, MaskPairs>> limitFamilies(const std::map<MaskFamily, MaskPairs>& families)
{
    std::map<MaskFamily, MaskPairs> merged;
    for (const auto& [family, pairs] : families) {
        const auto& [naming, word, folder] = family;
        const bool keepsFolder = families.size() <= kMaxMaskFamilies || naming == MaskNaming::sameNumber;
        MaskPairs& all = merged[{naming, word, keepsFolder ? folder : std::string_view()}];
        all.insert(all.end(), pairs.begin(), pairs.end());
    }
    std::vector<std::pair<MaskNaming, MaskPairs>> kept;
    for (auto& [family, pairs] : merged) {
        kept.emplace_back(std::get<MaskNaming>(family), std::move(pairs));
    }
    std::ranges::stable_sort(kept, [](const auto& a, const auto& b) {
        return a.first != b.first ? a.first < b.first : a.second.size() > b.second.size();
    });
    kept.resize(std::min(kept.size(), kMaxMaskFamilies));
    return kept;
}

MaskPairs probesOf(const MaskPairs& pairs)
{
    const std::size_t count = std::min(pairs.size(), kProbesPerFamily);
    MaskPairs probes;
    for (std::size_t k = 0; k < count; ++k) {
        probes.push_back(pairs[k * pairs.size() / count]);
    }
    return probes;
}

bool looksLikeMaskOf(ImageLook own, ImageLook partner, MaskNaming naming)
{
    switch (naming) {
    case MaskNaming::certain:
        return own >= ImageLook::flat;
    case MaskNaming::likely:
        return own > partner && (partner == ImageLook::photograph || partner == ImageLook::flat);
    case MaskNaming::sameNumber:
        break;
    }
    return own == ImageLook::blackAndWhite && partner == ImageLook::photograph;
}

}  // namespace

Result<std::vector<Derivation>> findDerivedImages(const FileTree& tree, std::span<const std::size_t> images)
{
    std::vector<Derivation> derivations(images.size(), Derivation::none);
    if (images.empty()) {
        return derivations;
    }
    std::vector<std::string_view> names;
    for (const std::size_t number : images) {
        names.emplace_back(tree.listing().files[number].name);
    }
    const ImagePairing pairing(std::move(names));
    std::map<MaskFamily, MaskPairs> all;
    for (std::size_t i = 0; i < images.size(); ++i) {
        pairing.classify(i, derivations, all);
    }
    const std::vector<std::pair<MaskNaming, MaskPairs>> families = limitFamilies(all);
    std::map<std::size_t, ImageLook> looks;  // By index in the listing.
    for (const auto& [naming, pairs] : families) {
        for (const auto& [own, partner] : probesOf(pairs)) {
            looks.insert({{images[own], ImageLook::unreadable}, {images[partner], ImageLook::unreadable}});
        }
    }
    std::vector<std::size_t> wanted;
    std::ranges::transform(looks, std::back_inserter(wanted), [](const auto& each) { return each.first; });
    GOSSIP_TRY(tree.visit(wanted, [&looks](std::size_t number, const Result<std::vector<std::uint8_t>>& content) {
        looks[number] = content ? lookOf(*content) : ImageLook::unreadable;
        return true;
    }));
    for (const auto& family : families) {
        const MaskPairs probes = probesOf(family.second);
        const auto masks = std::ranges::count_if(probes, [&](const auto& pair) {
            return looksLikeMaskOf(looks[images[pair.first]], looks[images[pair.second]], family.first);
        });
        if (2 * std::size_t(masks) > probes.size()) {
            for (const auto& [own, partner] : family.second) {
                derivations[own] = family.first == MaskNaming::sameNumber ? Derivation::possibleMask : Derivation::mask;
                if (derivations[partner] == Derivation::companion) {  // Its companion is now explained.
                    derivations[partner] = Derivation::none;
                }
            }
        }
    }
    return derivations;
}

}  // namespace gossip::datasets
