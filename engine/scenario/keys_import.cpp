// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

#include "scenario/compound_values.h"

#include <set>

namespace gossip::scenario {

namespace {

constexpr double kSmallestSide = 4;  // [pixels]
constexpr double kLargestSide = 1024;
constexpr std::size_t kLongestName = 4096;
constexpr std::size_t kMostNames = 100000;
constexpr double kLongestColumn = 200;

Key nameListKey(const std::string& path, std::vector<std::string> ImportSpec::*member)
{
    return ofNames(compoundKey(
        path, [member](const Scenario& s) { return Json(s.dataset.import.*member); },
        [=](const Json& json, Scenario& s) -> Result<void> {
            Result<std::vector<std::string>> names = readNames(json, path, kMostNames, kLongestName);
            if (!names) {
                return names.error();
            }
            s.dataset.import.*member = std::move(*names);
            return {};
        }));
}

Json writeSize(const Scenario& s)
{
    const ImportSpec& how = s.dataset.import;
    return how.height == 0 ? Json(Json::value_t::discarded) : Json{how.height, how.width};
}

Result<void> readSize(const Json& json, Scenario& s)
{
    const std::string path = "dataset.import.size";
    ImportSpec& how = s.dataset.import;
    if (json == "auto") {
        how.height = 0;
        how.width = 0;
        return {};
    }
    if (!json.is_array() || json.size() != 2) {
        return error(GOSSIP_TEXT("%1: %2 is not allowed; allowed: \"auto\", or [height, width] in pixels"),
                     {path, shown(json)});
    }
    const Result<std::int64_t> height = readInteger(json[0], pathTo(path, 0), kSmallestSide, kLargestSide);
    const Result<std::int64_t> width = readInteger(json[1], pathTo(path, 1), kSmallestSide, kLargestSide);
    if (!height || !width) {
        return height ? width.error() : height.error();
    }
    how.height = int(*height);
    how.width = int(*width);
    return {};
}

Json writeClasses(const Scenario& s)
{
    Json json = Json::object();
    for (const auto& [name, members] : s.dataset.import.classes) {
        json[name] = members;
    }
    return json;
}

Result<void> readClasses(const Json& json, Scenario& s)
{
    const std::string path = "dataset.import.classes";
    if (Result<void> object = needObject(json, path); !object) {
        return object.error();
    }
    MergedClasses classes;
    std::set<std::string> seen;
    for (const auto& [name, members] : json.items()) {
        const std::string where = pathTo(path, name);
        if (const Result<std::string> text = readText(name, where, 1, kLongestName); !text) {
            return text.error();
        }
        Result<std::vector<std::string>> names = readNames(members, where, kMostNames, kLongestName);
        if (!names) {
            return names.error();
        }
        if (names->empty()) {
            return error(GOSSIP_TEXT("%1: this list is empty; allowed: names of classes as the data have them"),
                         {where});
        }
        for (const std::string& each : *names) {
            if (!seen.insert(each).second) {
                return error(GOSSIP_TEXT("%1: %2 belongs to another class already; allowed: one"),
                             {where, shown(each)});
            }
        }
        classes.emplace_back(name, std::move(*names));
    }
    s.dataset.import.classes = std::move(classes);
    return {};
}

template <class List>
Json unlessEmpty(const List& list)
{
    return list.empty() ? Json(Json::value_t::discarded) : Json(list);
}

Result<void> readAllClasses(const Json& json, Scenario& s)
{
    constexpr std::size_t kMostListed = 1000;
    const std::string path = "dataset.classes";
    const Result<std::vector<std::string>> names = readNames(json, path, kMostListed, kLongestName);
    if (!names) {
        return names.error();
    }
    s.dataset.classes = *names;
    return {};
}

Result<void> readScaling(const Json& json, Scenario& s)
{
    constexpr double kFarthest = 1e15;
    const std::string path = "dataset.scaling";
    if (Result<void> list = needList(json, path, kMostNames); !list) {
        return list;
    }
    s.dataset.scaling.clear();
    for (const Json& pair : json) {
        const std::string where = pathTo(path, s.dataset.scaling.size());
        if (!pair.is_array() || pair.size() != 2) {
            return error(GOSSIP_TEXT("%1: %2 is not allowed; allowed: [mean, deviation]"), {where, shown(pair)});
        }
        const Result<double> mean = readNumber(pair[0], pathTo(where, 0), -kFarthest, kFarthest);
        const Result<double> deviation = mean ? readNumber(pair[1], pathTo(where, 1), 1 / kFarthest, kFarthest) : mean;
        if (!deviation) {
            return deviation.error();
        }
        s.dataset.scaling.push_back({*mean, *deviation});
    }
    return {};
}

void addPictureKeys(Keys& keys)
{
    keys.push_back(choiceKey(
        "dataset.import.kind",
        {GOSSIP_TEXT("What own data are"),
         GOSSIP_TEXT("Pictures in folders of classes (folders), pictures that a CSV file lists (list), or a table of "
                     "numbers and words (table); auto recognises them.")},
        [](auto& s) -> auto& { return s.dataset.import.kind; }));
    keys.push_back(compoundKey("dataset.import.size", writeSize, readSize));
    keys.push_back(choiceKey(
        "dataset.import.colour",
        {GOSSIP_TEXT("Colour"),
         GOSSIP_TEXT("Whether own pictures are learnt in grey or in colour; auto: in colour, unless fewer than one in "
                     "twenty has any.")},
        [](auto& s) -> auto& { return s.dataset.import.colour; }));
    keys.push_back(choiceKey(
        "dataset.import.fit",
        {GOSSIP_TEXT("Pictures of another shape"),
         GOSSIP_TEXT("Get an edge (pad), are stretched (stretch), or lose what does not fit (cut).")},
        [](auto& s) -> auto& { return s.dataset.import.fit; }));
    keys.push_back(choiceKey(
        "dataset.import.range",
        {GOSSIP_TEXT("Range of brightness"),
         GOSSIP_TEXT("Of pictures with 16 bits: auto takes the range that the whole set uses, as of cameras with 10 or "
                     "12 bits; full takes all 16.")},
        [](auto& s) -> auto& { return s.dataset.import.range; }));
}

Key columnKey(const std::string& path, std::string ImportSpec::*member, Words words)
{
    return textKey(
        path, {0, kLongestColumn}, std::move(words), [member](auto& s) -> auto& { return s.dataset.import.*member; });
}

void addColumnKeys(Keys& keys)
{
    keys.push_back(columnKey("dataset.import.file_column", &ImportSpec::fileColumn,
                             {GOSSIP_TEXT("Column of files"),
                              GOSSIP_TEXT("Of a list: the column that names the pictures; empty: recognised.")}));
    keys.push_back(columnKey("dataset.import.label_column", &ImportSpec::labelColumn,
                             {GOSSIP_TEXT("Column of classes"),
                              GOSSIP_TEXT("Of a list or table: the column that says what is to be recognised; empty: "
                                          "found by its name or its few values.")}));
    keys.push_back(
        columnKey("dataset.import.group_column", &ImportSpec::groupColumn,
                  {GOSSIP_TEXT("Column of plants"),
                   GOSSIP_TEXT("Of a list or table: the column that says which plant each row is from; empty: "
                               "found by its name, or none.")}));
    keys.push_back(columnKey("dataset.import.split_column", &ImportSpec::splitColumn,
                             {GOSSIP_TEXT("Column of the split"),
                              GOSSIP_TEXT("Of a list or table: the column that says train, validation or test; empty: "
                                          "found by its name, or none.")}));
    keys.push_back(nameListKey("dataset.import.leave_out", &ImportSpec::leaveOut));
    keys.push_back(choiceKey(
        "dataset.import.missing",
        {GOSSIP_TEXT("Empty cells"),
         GOSSIP_TEXT("Of a table: are filled with the usual value of their column (fill), or their rows are left out "
                     "(drop).")},
        [](auto& s) -> auto& { return s.dataset.import.missing; }));
}

/// One of a few words, "auto" among them.
Key textWordKey(const std::string& path, std::vector<std::string> words, std::string TextFormat::*member, Words about)
{
    return wordKey(
        path, std::move(words), std::move(about), [member](const Scenario& s) { return s.dataset.import.text.*member; },
        [member](Scenario& s, const std::string& word) { s.dataset.import.text.*member = word; });
}

void addTextKeys(Keys& keys)
{
    keys.push_back(textKey(
        "dataset.import.encoding", {1, 40},
        {GOSSIP_TEXT("Encoding"),
         GOSSIP_TEXT("Of the text in a list or table: auto, or a name such as UTF-8, Shift_JIS or Windows-1252.")},
        [](auto& s) -> auto& { return s.dataset.import.text.encoding; }));
    keys.push_back(textWordKey(
        "dataset.import.separator", {"auto", ",", ";", "tab", "|"}, &TextFormat::separator,
        {GOSSIP_TEXT("Separator"), GOSSIP_TEXT("The sign between the cells of a list or table; auto recognises it.")}));
    keys.push_back(
        textWordKey("dataset.import.decimal", {"auto", ".", ","}, &TextFormat::decimal,
                    {GOSSIP_TEXT("Decimal sign"), GOSSIP_TEXT("In the numbers of a table; auto recognises it.")}));
    keys.push_back(textWordKey(
        "dataset.import.header", {"auto", "yes", "no"}, &TextFormat::header,
        {GOSSIP_TEXT("Names in the first row"),
         GOSSIP_TEXT("Whether the first row of a list or table names its columns (yes) or is data already (no); auto "
                     "recognises it.")}));
}

void addSplitKeys(Keys& keys)
{
    keys.push_back(choiceKey(
        "dataset.split.kind",
        {GOSSIP_TEXT("Training and test part"),
         GOSSIP_TEXT("Of own data: as their folders or list say it (given; random where they say nothing), drawn from "
                     "each class (random), or drawn by parts or lots, none of which is on both sides (group).")},
        [](auto& s) -> auto& { return s.dataset.split.kind; }));
    keys.push_back(valueKey(
        "dataset.split.test_share", {0.01, 0.9},
        {GOSSIP_TEXT("Share for testing"), GOSSIP_TEXT("Of every class, where the parts are drawn.")},
        [](auto& s) -> auto& { return s.dataset.split.testShare; }));
    keys.push_back(valueKey(
        "dataset.split.validation_share", {0, 0.5},
        {GOSSIP_TEXT("Share for choosing a threshold"),
         GOSSIP_TEXT(
             "Of every class: a threshold chosen on the test part would make the test look too good. 0: none.")},
        [](auto& s) -> auto& { return s.dataset.split.validationShare; }));
    keys.push_back(valueKey(
        "dataset.split.seed", {0, kMaxExact},
        {GOSSIP_TEXT("Seed of the split"), GOSSIP_TEXT("Another one draws other parts. The run's own seed does not "
                                                       "change which pictures are held back for testing.")},
        [](auto& s) -> auto& { return s.dataset.split.seed; }));
    keys.push_back(choiceKey(
        "dataset.split.group_from",
        {GOSSIP_TEXT("Parts or lots are told by"),
         GOSSIP_TEXT(
             "For group: a column of the list or table, the folder that a picture is in, or a pattern in its name.")},
        [](auto& s) -> auto& { return s.dataset.split.groupFrom; }));
    keys.push_back(textKey(
        "dataset.split.pattern", {0, kLongestColumn},
        {GOSSIP_TEXT("Pattern or column"),
         GOSSIP_TEXT(
             "For group: a regular expression for files' names without their folders, whose one group is the part's "
             "name, such as ^([^_]+)_; or the name of the column, empty: that of the plants.")},
        [](auto& s) -> auto& { return s.dataset.split.pattern; }));
}

}  // namespace

void addImportKeys(Keys& keys)
{
    addPictureKeys(keys);
    addColumnKeys(keys);
    addTextKeys(keys);
    keys.push_back(compoundKey("dataset.import.classes", writeClasses, readClasses));
    keys.push_back(nameListKey("dataset.import.exclude", &ImportSpec::exclude));
    keys.push_back(textKey(
        "dataset.import.good_class", {0, kLongestColumn},
        {GOSSIP_TEXT("Good class"),
         GOSSIP_TEXT(
             "The class that is no defect, for false alarms and misses; empty: found by its name, such as OK.")},
        [](auto& s) -> auto& { return s.dataset.import.goodClass; }));
    addSplitKeys(keys);
    keys.push_back(ofNames(compoundKey(
        "dataset.classes", [](const Scenario& s) { return unlessEmpty(s.dataset.classes); }, readAllClasses)));
    keys.push_back(compoundKey(
        "dataset.scaling", [](const Scenario& s) { return unlessEmpty(s.dataset.scaling); }, readScaling));
}

}  // namespace gossip::scenario
