// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/image_area.h"
#include "engine/learning/data/image_shape.h"

#include <array>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The settings by which a user's file becomes a sample. The import finds them, and a model file stores them, so that a
/// prediction repeats them exactly. The folder `datasets` applies them.
namespace gossip {

/// The number type of the pixels in a file. Each also stands for the narrower numbers of its kind, so packed
/// 12-bit values are `uint16`. All but `uint8` need PixelLevels to become a sample.
enum class PixelType { uint8, uint16, uint32, int16, int32, floatingPoint };

/// Larger magnitudes are not measurements; programs write them for pixels without a value.
inline constexpr double kMaxPixelValue = 1e15;

/// The names are for messages and for model files.
template <>
struct EnumNames<PixelType> {
    using enum PixelType;
    static constexpr std::array<std::pair<PixelType, const char*>, 6> kAll{{{uint8, "uint8"},
                                                                            {uint16, "uint16"},
                                                                            {uint32, "uint32"},
                                                                            {int16, "int16"},
                                                                            {int32, "int32"},
                                                                            {floatingPoint, "float"}}};
};

/// A range of pixel values, in the units of the files.
struct PixelLevels {
    double black = 0.0;
    double white = 65535.0;
    bool operator==(const PixelLevels&) const = default;

    [[nodiscard]] double width() const { return white - black; }
};

inline constexpr int kMaxSampleSide = 1024;  ///< In pixels.

/// Returns true if the height and the width of \p shape are from 1 to kMaxSampleSide.
inline bool hasValidSides(const ImageShape& shape)
{
    return shape.height > 0 && shape.height <= kMaxSampleSide && shape.width > 0 && shape.width <= kMaxSampleSide;
}

/// Describes how an image is converted to a sample. As JSON:
///
///     {"kind": "images", "height": 48, "width": 48, "colour": "grey", "fit": "pad", "range": [0, 4095]}
///
/// Where they apply, it also has "pixel_types", "missing_pixels" and "crop", which is [left, top, right, bottom].
struct ImagePreprocessing {
    ImageShape shape;
    ImportFit fit = ImportFit::pad;
    PixelLevels levels = {};         ///< The values that are mapped to 0 and 255 in images of more than 8 bits.
    std::set<PixelType> types = {};  ///< Those of the training images; empty if they are not known.
    bool hasMissingPixels = false;   ///< True if a training image is known to have such pixels.
    ImageArea crop = {};

    [[nodiscard]] bool hasOnly8Bits() const { return types == std::set{PixelType::uint8}; }

    bool operator==(const ImagePreprocessing&) const = default;
};

/// Returns settings that scale and pad to \p shape, for models whose training data did not come from image files
/// (Fashion-MNIST, CIFAR-10, generated datasets).
ImagePreprocessing defaultPreprocessing(const ImageShape& shape);

inline constexpr std::size_t kMaxCsvRows = 1'048'576;  ///< The row limit of spreadsheets.
inline constexpr std::size_t kMaxCsvColumns = 4096;
inline constexpr std::size_t kMaxProducts = 256;  ///< Takes the place of kMaxCategories for the product column.

/// An input column and its encoding: one value for a number, or a one-hot vector for a category.
struct FeatureColumn {
    std::string name;
    std::vector<std::string> categories = {};  ///< Sorted; empty for a numeric column.
    bool hasOthers = false;                    ///< True if there is an extra slot for all other categories.
    double usual = 0.0;                        ///< Fill value for empty cells: a number or a category index.
    /// The offset is subtracted in double precision, because the model's input is a float and would lose small
    /// differences between large numbers. It is 0 for most columns.
    double offset = 0.0;

    [[nodiscard]] bool isNumeric() const { return categories.empty(); }
    /// Returns the number of model inputs that the column takes.
    [[nodiscard]] std::size_t width() const
    {
        if (isNumeric()) {
            return 1;
        }
        return hasOthers ? categories.size() + 1 : categories.size();
    }

    bool operator==(const FeatureColumn&) const = default;
};

/// Describes how table rows are converted to samples. As JSON:
///
///     {"kind": "table", "decimal": ".", "header_row": 1,
///      "columns": [{"name": "Torque", "usual": 40.1},
///                  {"name": "Type", "categories": ["H", "L", "M"], "others": false, "usual": 1}]}
///
/// Where they apply, a column also has "offset", and the table "site_column", "product_column" and "label_column".
struct TablePreprocessing {
    std::vector<FeatureColumn> columns;
    std::string decimal = ".";       ///< Applies to a new file only if its own decimal sign is ambiguous.
    int headerRow = 1;               ///< Applies to a new file only if its first row does not name the columns.
    std::string siteColumn = {};     ///< Empty if there is none. A new file need not have it.
    std::string productColumn = {};  ///< One of `columns`, or empty.
    std::string labelColumn = {};    ///< A new file that has it can be checked against its classes.

    [[nodiscard]] std::size_t width() const;  ///< Number of values per sample.

    bool operator==(const TablePreprocessing&) const = default;
};

/// The settings of images or of a table. Built-in images have neither.
struct Preprocessing {
    std::variant<std::monostate, ImagePreprocessing, TablePreprocessing> settings = {};

    /// These return null for data of another kind.
    [[nodiscard]] const ImagePreprocessing* images() const { return std::get_if<ImagePreprocessing>(&settings); }
    [[nodiscard]] const TablePreprocessing* table() const { return std::get_if<TablePreprocessing>(&settings); }

    bool operator==(const Preprocessing&) const = default;
};

/// Returns an empty text if there are no settings.
std::string toJson(const Preprocessing& preprocessing);

/// Reverses toJson(). Returns nullopt unless the untrusted \p json holds valid settings or is empty.
std::optional<Preprocessing> parsePreprocessing(std::string_view json);

}  // namespace gossip
