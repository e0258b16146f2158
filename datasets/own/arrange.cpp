// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/arrange.h"

#include "datasets/own/composed.h"
#include "datasets/own/csv_table.h"
#include "datasets/own/frozen_test.h"
#include "datasets/own/lots.h"
#include "datasets/own/split.h"

#include <gossip/inspection.h>
#include <gossip/text.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMostClasses = 1000;
constexpr std::size_t kMostGroups = 100;  ///< more are no plants but parts or days

bool isUsed(const SampleReport& sample)
{
    return sample.reason.text.empty();
}

void leaveOut(SampleReport& sample, const char* why, std::vector<std::string> arguments = {})
{
    sample.part = Part::leftOut;
    sample.label = -1;
    sample.reason = {why, std::move(arguments)};
}

/// Everything on the way from OwnSamples to Arranged; one step a function, in the order of arrange().
class Arrangement {
public:
    Arrangement(OwnSamples own, const DatasetSpec& spec)
        : m_own(std::move(own)),
          m_spec(spec),
          m_excluded(excludedNames(spec.import))
    {
        m_report.samples = std::move(m_own.samples);
        for (SampleReport& sample : samples()) {
            sample.label = -1;
            sample.group = -1;
            sample.part = Part::leftOut;
        }
    }

    void findGroups();
    void findCopies();
    Result<void> split();
    Result<void> nameClasses();
    void leaveOutByHand();
    void leaveOutLonely();
    Result<void> numberAsListed();
    void keepLimit(Part part, int limit);
    void tellSharedLots();
    Result<Arranged> finish();

private:
    std::vector<SampleReport>& samples() { return m_report.samples; }
    void assume(const char* text, std::vector<std::string> arguments = {}, bool serious = false)
    {
        m_report.concerns.push_back({Concern::Kind::assumed, serious, {text, std::move(arguments)}});
    }
    void countClasses();
    LabelledImages gather(Part part);

    OwnSamples m_own;
    const DatasetSpec& m_spec;
    std::unordered_set<std::string> m_excluded;
    std::unordered_set<std::string> m_tested;  ///< names by which runs have been judged
    ImportReport m_report;
};

void Arrangement::findGroups()
{
    std::set<std::string> names;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        if (isUsed(samples()[i])) {
            names.insert(m_own.origins[i].group);
        }
    }
    const bool some = names.erase("") > 0;
    if (names.size() > kMostGroups) {
        assume(GOSSIP_TEXT("The column of plants has %1 different values; these are no plants, and are not used"),
               {std::to_string(names.size())});
        return;
    }
    if (names.empty()) {
        return;
    }
    m_report.groupNames.assign(names.begin(), names.end());
    if (some) {
        m_report.groupNames.emplace_back("–");  // whoever is of no plant is of a plant without a name
    }
    for (std::size_t i = 0; i < samples().size(); ++i) {
        if (!isUsed(samples()[i])) {
            continue;
        }
        const std::string& group = m_own.origins[i].group;
        const auto end = m_report.groupNames.begin() + std::ptrdiff_t(names.size());
        const auto found = group.empty() ? end : std::lower_bound(m_report.groupNames.begin(), end, group);
        samples()[i].group = int(found - m_report.groupNames.begin());
    }
}

void Arrangement::findCopies()
{
    std::unordered_map<std::uint64_t, std::size_t> first;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        if (isUsed(samples()[i])) {
            const auto [place, isNew] = first.emplace(m_own.origins[i].content, i);
            samples()[i].copyOf = isNew ? -1 : std::int64_t(place->second);
        }
    }
}

/// Goes by what is there, not by what the scenario merges or leaves out: the same pictures are for testing whichever
/// classes are made of them.
Result<void> Arrangement::split()
{
    if (const Result<void> found = findLots(m_spec.split, samples(), m_own.origins); !found) {
        return found.error();
    }
    std::unordered_set<std::string_view> names;
    for (const SampleReport& sample : samples()) {
        names.insert(sample.name);
    }
    m_tested = rememberedTest(m_spec, names);
    const bool byGroups = m_spec.split.kind == SplitKind::group;
    std::vector<std::size_t> which;
    std::vector<ToSplit> all;
    bool grouped = false;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        const SampleReport& sample = samples()[i];
        if (isUsed(sample)) {
            const SampleOrigin& origin = m_own.origins[i];
            which.push_back(i);
            all.push_back({sample.name, sample.foundClass, byGroups ? std::string_view(origin.together) : "",
                           origin.content, origin.given, m_tested.contains(sample.name)});
            grouped = grouped || all.back().together != all.front().together;
        }
    }
    if (byGroups && !grouped) {
        return error(
            GOSSIP_TEXT("dataset.split: nothing tells which pictures belong together. Put each part or lot into a "
                        "folder of its own below its class, name a column of the list, or set group_from to "
                        "pattern and give a pattern that fits the files' names"));
    }
    const Split split = splitSamples(all, m_spec.split);
    std::unordered_map<std::uint64_t, std::size_t> kept;  // by content: the first one that is not left out
    for (std::size_t k = 0; k < which.size(); ++k) {
        samples()[which[k]].part = split.parts[k];
        if (split.parts[k] != Part::leftOut) {
            kept.emplace(all[k].content, which[k]);
        }
    }
    std::vector<std::size_t> leaks;
    for (std::size_t k = 0; k < which.size(); ++k) {
        SampleReport& sample = samples()[which[k]];
        if (sample.part == Part::leftOut) {
            leaveOut(sample, GOSSIP_TEXT("a copy of it is on the other side of the split"));
            if (!m_excluded.contains(sample.name)) {
                leaks.insert(leaks.end(), {kept.at(all[k].content), which[k]});
            }
        }
    }
    if (!leaks.empty()) {
        const std::string count = std::to_string(leaks.size() / 2);
        m_report.concerns.push_back(
            {Concern::Kind::leak,
             true,
             {GOSSIP_TEXT(
                  "The same content for training and for testing: %1 times. What was learnt by heart would count as "
                  "recognised, so these are left out of training"),
              {count}},
             std::move(leaks)});
    }
    if (split.validationTests) {
        assume(GOSSIP_TEXT("There is no test part; the validation part takes its place"));
    }
    if (split.givenIgnored) {
        assume(GOSSIP_TEXT("The training part has only one class, from which nothing can be learnt to tell "
                           "apart: training and test part were mixed anew"),
               {}, true);
    }
    if (!m_tested.empty()) {
        assume(GOSSIP_TEXT("The test part keeps what earlier runs were judged by"));
    }
    return {};
}

Result<void> Arrangement::nameClasses()
{
    m_report.foundClasses = m_own.foundClasses;
    const std::set<std::string> found(m_own.foundClasses.begin(), m_own.foundClasses.end());
    std::set<std::string> filled;
    for (const SampleReport& sample : samples()) {
        filled.insert(sample.foundClass);
    }
    std::map<std::string, int> labels;
    for (const auto& [name, members] : m_spec.import.classes) {
        for (const std::string& member : members) {
            if (!found.contains(composed(member)) && m_spec.classes.empty()) {
                return error(
                    GOSSIP_TEXT("dataset.import.classes: there is no class \"%1\" in these data; there are: %2"),
                    {member, namedList(m_own.foundClasses)});
            }
            labels[composed(member)] = int(m_report.classNames.size());
        }
        m_report.classNames.push_back(name);
    }
    if (m_spec.import.classes.empty()) {
        for (const std::string& name : m_own.foundClasses) {
            if (filled.contains(name)) {
                labels[name] = int(m_report.classNames.size());
                m_report.classNames.push_back(name);
            }
        }
    }
    if (m_report.classNames.size() > kMostClasses) {
        return error(
            GOSSIP_TEXT("%1 has %2 classes, and at most %3 can be told apart. Are the folders parts or days? Then put "
                        "them into folders of classes"),
            {m_spec.path, std::to_string(m_report.classNames.size()), std::to_string(kMostClasses)});
    }
    for (SampleReport& sample : samples()) {
        const auto label = labels.find(sample.foundClass);
        if (isUsed(sample) && label == labels.end()) {
            leaveOut(sample, GOSSIP_TEXT("its class is left out"));
        } else if (isUsed(sample)) {
            sample.label = label->second;
        }
    }
    return {};
}

/// Whatever else speaks against them: this is what can be taken back.
void Arrangement::leaveOutByHand()
{
    for (SampleReport& sample : samples()) {
        if (m_excluded.contains(sample.name)) {
            leaveOut(sample, GOSSIP_TEXT("left out by hand"));
        }
    }
}

/// One sample cannot be learnt from and tested with: its class goes, by name, and the others are numbered anew.
void Arrangement::leaveOutLonely()
{
    std::vector<std::size_t> counts(m_report.classNames.size(), 0);
    for (const SampleReport& sample : samples()) {
        counts[std::size_t(std::max(sample.label, 0))] += sample.label >= 0 ? 1 : 0;
    }
    std::vector<int> numbers(counts.size(), -1);
    std::vector<std::string> kept;
    for (std::size_t c = 0; c < counts.size(); ++c) {
        if (counts[c] > 1) {
            numbers[c] = int(kept.size());
            kept.push_back(m_report.classNames[c]);
        } else if (counts[c] == 1) {
            m_report.concerns.push_back(
                {Concern::Kind::smallClass,
                 true,
                 {GOSSIP_TEXT("The class %1 has only one example and is left out: one to learn from and one to test "
                              "with are the least"),
                  {m_report.classNames[c]}}});
        }
    }
    for (SampleReport& sample : samples()) {
        if (sample.label >= 0 && numbers[std::size_t(sample.label)] < 0) {
            leaveOut(sample, GOSSIP_TEXT("it is the only one of its class"));
        } else if (sample.label >= 0) {
            sample.label = numbers[std::size_t(sample.label)];
        }
    }
    m_report.classNames = std::move(kept);
}

/// So that plants that see different defects can learn one model.
Result<void> Arrangement::numberAsListed()
{
    const std::vector<std::string>& listed = m_spec.classes;
    std::vector<int> numbers;
    for (const std::string& name : m_report.classNames) {
        const auto found =
            std::ranges::find(listed, composed(name), [](const std::string& each) { return composed(each); });
        if (found == listed.end()) {
            return error(GOSSIP_TEXT("dataset.classes: these data also have the class \"%1\"; listed are: %2"),
                         {name, namedList(listed)});
        }
        numbers.push_back(int(found - listed.begin()));
    }
    for (SampleReport& sample : samples()) {
        sample.label = sample.label < 0 ? -1 : numbers[std::size_t(sample.label)];
    }
    m_report.classNames = listed;
    return {};
}

/// Keeps the classes' proportions, the same samples whatever the limit was before, and first of all those by which runs
/// have been judged.
void Arrangement::keepLimit(Part part, int limit)
{
    struct Drawn {
        bool isNew = false;  ///< no run has been judged by it
        double place = 0.0;  ///< within its class, 0–1
        std::uint64_t rank = 0;
        std::size_t sample = 0;
    };
    std::map<int, std::vector<Drawn>> classes;
    std::vector<Drawn> all;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        const SampleReport& sample = samples()[i];
        if (sample.part == part && sample.label >= 0) {
            classes[sample.label].push_back(
                {!m_tested.contains(sample.name), 0.0, rankOf(sample.name, m_spec.split.seed), i});
        }
    }
    for (auto& [label, members] : classes) {
        std::sort(members.begin(), members.end(),
                  [](const Drawn& a, const Drawn& b) { return std::tie(a.isNew, a.rank) < std::tie(b.isNew, b.rank); });
        for (std::size_t k = 0; k < members.size(); ++k) {
            members[k].place = (double(k) + 0.5) / double(members.size());
        }
        all.insert(all.end(), members.begin(), members.end());
    }
    if (limit <= 0 || all.size() <= std::size_t(limit)) {
        return;
    }
    std::sort(all.begin(), all.end(), [](const Drawn& a, const Drawn& b) {
        return std::tie(a.isNew, a.place, a.rank) < std::tie(b.isNew, b.place, b.rank);
    });
    for (std::size_t k = std::size_t(limit); k < all.size(); ++k) {
        leaveOut(samples()[all[k].sample], GOSSIP_TEXT("more than the scenario's limit"));
    }
}

void Arrangement::tellSharedLots()
{
    if (std::optional<Concern> shared = sharedLots(m_spec.split, samples(), m_own.origins)) {
        m_report.concerns.push_back(std::move(*shared));
    }
}

void Arrangement::countClasses()
{
    for (const std::string& name : m_report.classNames) {
        m_report.classes.push_back({name, 0, 0, 0});
    }
    for (SampleReport& sample : samples()) {
        if (sample.label < 0) {
            continue;
        }
        ClassReport& counts = m_report.classes[std::size_t(sample.label)];
        ++(sample.part == Part::training     ? counts.training
           : sample.part == Part::validation ? counts.validation
                                             : counts.test);
    }
    std::set<std::string> filled;
    for (const SampleReport& sample : samples()) {
        filled.insert(sample.foundClass);
    }
    for (const std::string& name : m_report.foundClasses) {
        if (!filled.contains(name)) {
            m_report.classes.push_back({name, 0, 0, 0});
        }
    }
}

/// The chosen ones out of a store of so many values each, in their order; the store is used up when it is the last
/// time, so that large sets need no memory for a second copy.
std::vector<std::uint8_t> taken(std::vector<std::uint8_t>& store, std::size_t size,
                                const std::vector<std::size_t>& chosen, bool last)
{
    std::vector<std::uint8_t> other(last || store.empty() ? 0 : chosen.size() * size);
    std::vector<std::uint8_t>& to = last ? store : other;
    if (!store.empty()) {
        for (std::size_t k = 0; k < chosen.size(); ++k) {  // rising, so nothing is overwritten before it is read
            std::copy_n(store.begin() + std::ptrdiff_t(chosen[k] * size), size, to.begin() + std::ptrdiff_t(k * size));
        }
        to.resize(chosen.size() * size);
    }
    return std::move(to);
}

LabelledImages Arrangement::gather(Part part)
{
    LabelledImages images;
    std::vector<std::size_t> chosen;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        SampleReport& sample = samples()[i];
        if (sample.part != part || sample.label < 0) {
            continue;
        }
        sample.place = chosen.size();
        chosen.push_back(i);
        images.labels.push_back(std::uint16_t(sample.label));
        images.names.push_back(sample.name);
        if (!m_report.groupNames.empty()) {
            images.groups.push_back(std::uint16_t(sample.group));
        }
    }
    const bool last = part == Part::training;
    images.pixels = taken(m_own.pixels, m_own.shape.size(), chosen, last);
    return images;
}

Result<Arranged> Arrangement::finish()
{
    countClasses();
    const auto counted = [&](std::size_t ClassReport::*part) {
        std::size_t sum = 0;
        for (const ClassReport& each : m_report.classes) {
            sum += each.*part;
        }
        return sum;
    };
    if (m_report.classNames.size() < 2) {
        return error(GOSSIP_TEXT("%1 has examples of one class only (%2). A network learns to tell classes apart: add "
                                 "some of another"),
                     {m_spec.path, m_report.classNames.empty() ? "–" : m_report.classNames.front()});
    }
    if (counted(&ClassReport::training) == 0 || counted(&ClassReport::test) == 0) {
        return error(GOSSIP_TEXT("%1: nothing is left to learn from, or nothing to test with; leave out less, or set "
                                 "dataset.split.kind to random"),
                     {m_spec.path});
    }
    const std::vector<std::string>& names = m_report.classNames;
    const std::string& wanted = m_spec.import.goodClass;
    if (!wanted.empty() && std::find(names.begin(), names.end(), wanted) == names.end()) {
        return error(GOSSIP_TEXT("dataset.import.good_class: there is no class \"%1\" in these data; there are: %2"),
                     {wanted, namedList(names)});
    }
    const std::optional<int> good = findGoodClass(names, wanted);
    m_report.goodClass = good ? names[std::size_t(*good)] : "";
    Dataset data;
    data.shape = m_own.shape;
    data.classNames = m_report.classNames;
    data.groupNames = m_report.groupNames;
    data.preprocessing = m_own.preprocessing;
    data.test = gather(Part::test);
    data.validation = gather(Part::validation);
    data.train = gather(Part::training);  // the last one: it takes the store
    return Arranged{std::move(m_report), std::move(data)};
}

}  // namespace

void sortClasses(std::vector<std::string>& names, char decimal)
{
    std::sort(names.begin(), names.end(), [decimal](const std::string& a, const std::string& b) {
        const std::optional<double> first = numberIn(a, decimal);
        const std::optional<double> second = numberIn(b, decimal);
        if (first.has_value() != second.has_value()) {
            return first.has_value();
        }
        return first && *first != *second ? *first < *second : a < b;
    });
}

std::unordered_set<std::string> excludedNames(const ImportSpec& how)
{
    std::unordered_set<std::string> names;
    for (const std::string& name : how.exclude) {
        names.insert(composed(name));
    }
    return names;
}

Result<Arranged> arrange(OwnSamples own, const DatasetSpec& spec)
{
    Arrangement arrangement(std::move(own), spec);
    arrangement.findGroups();
    arrangement.findCopies();
    if (const Result<void> split = arrangement.split(); !split) {
        return split.error();
    }
    if (const Result<void> named = arrangement.nameClasses(); !named) {
        return named.error();
    }
    arrangement.leaveOutByHand();
    arrangement.leaveOutLonely();
    if (const Result<void> listed = spec.classes.empty() ? Result<void>() : arrangement.numberAsListed(); !listed) {
        return listed.error();
    }
    arrangement.keepLimit(Part::training, spec.trainLimit);
    arrangement.keepLimit(Part::test, spec.testLimit);
    arrangement.tellSharedLots();
    return arrangement.finish();
}

}  // namespace gossip::datasets
