// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/class_merging.h"

#include <algorithm>
#include <iterator>

namespace gossip::ui {

namespace {

bool containsClassName(const ClassNameList& names, const std::string& name)
{
    return std::find(names.begin(), names.end(), name) != names.end();
}

gossip::MergedClasses unmergedClasses(const ClassNameList& found)
{
    gossip::MergedClasses classes;
    for (const std::string& name : found) {
        classes.push_back({name, {name}});
    }
    return classes;
}

/// Returns the automatic name of a merged class: "Cracking + Hot-Spot", or the first member and a count if there are
/// many.
std::string automaticClassName(ClassNameList members)
{
    constexpr std::size_t kMaxNamed = 3;
    std::sort(members.begin(), members.end());
    std::string name = members.front();
    if (members.size() > kMaxNamed) {
        return name + " + " + std::to_string(members.size() - 1);
    }
    for (std::size_t i = 1; i < members.size(); ++i) {
        name += " + " + members[i];
    }
    return name;
}

const ClassNameList* membersOf(const gossip::MergedClasses& classes, const std::string& name)
{
    const auto found =
        std::find_if(classes.begin(), classes.end(), [&](const auto& each) { return each.first == name; });
    return found == classes.end() ? nullptr : &found->second;
}

void sortAsFound(gossip::MergedClasses& classes, const ClassNameList& found)
{
    const auto place = [&found](const std::string& name) { return std::find(found.begin(), found.end(), name); };
    for (auto& [name, members] : classes) {
        std::stable_sort(members.begin(), members.end(),
                         [&place](const auto& a, const auto& b) { return place(a) < place(b); });
    }
    std::stable_sort(classes.begin(), classes.end(), [&place](const auto& a, const auto& b) {
        return place(a.second.front()) < place(b.second.front());
    });
}

}  // namespace

gossip::MergedClasses activeClasses(const gossip::ImportSpec& import, const ClassNameList& found)
{
    if (import.classes.empty()) {
        return unmergedClasses(found);
    }
    // A list that was written for other data may name classes that do not exist here.
    gossip::MergedClasses classes;
    for (const auto& [name, members] : import.classes) {
        ClassNameList here;
        std::copy_if(members.begin(), members.end(), std::back_inserter(here),
                     [&found](const std::string& member) { return containsClassName(found, member); });
        if (!here.empty()) {
            classes.emplace_back(name, here);
        }
    }
    sortAsFound(classes, found);
    return classes;
}

void setClasses(gossip::ImportSpec& import, const gossip::MergedClasses& classes, const ClassNameList& found)
{
    const gossip::MergedClasses before = activeClasses(import, found);
    const ClassNameList* good = membersOf(before, import.goodClass);
    import.classes = classes;
    sortAsFound(import.classes, found);
    if (membersOf(classes, import.goodClass) == nullptr) {  // The good class may merely have been renamed.
        const auto same = std::find_if(import.classes.begin(), import.classes.end(),
                                       [good](const auto& each) { return good != nullptr && each.second == *good; });
        import.goodClass = same == import.classes.end() ? std::string() : same->first;
    }
    if (import.classes == unmergedClasses(found)) {
        import.classes.clear();
    }
}

gossip::MergedClasses moveToClass(const gossip::MergedClasses& classes, const ClassNameList& members,
                                  const std::string& into)
{
    gossip::MergedClasses next = excludeClasses(classes, members);
    auto target = std::find_if(next.begin(), next.end(), [&into](const auto& each) { return each.first == into; });
    if (target == next.end()) {
        target = next.insert(next.end(), {into, {}});
    }
    target->second.insert(target->second.end(), members.begin(), members.end());
    return next;
}

gossip::MergedClasses mergeClasses(const gossip::MergedClasses& classes, const ClassNameList& members,
                                   const std::string& into)
{
    const ClassNameList* target = membersOf(classes, into);
    if (target == nullptr) {
        return moveToClass(classes, members, into);
    }
    ClassNameList all = *target;
    std::copy_if(members.begin(), members.end(), std::back_inserter(all),
                 [target](const std::string& member) { return !containsClassName(*target, member); });
    return moveToClass(classes, all, into == automaticClassName(*target) ? automaticClassName(all) : into);
}

gossip::MergedClasses excludeClasses(const gossip::MergedClasses& classes, const ClassNameList& members)
{
    gossip::MergedClasses next;
    for (const auto& [name, before] : classes) {
        ClassNameList left;
        std::copy_if(before.begin(), before.end(), std::back_inserter(left),
                     [&members](const std::string& member) { return !containsClassName(members, member); });
        if (!left.empty()) {
            next.emplace_back(name == automaticClassName(before) ? automaticClassName(left) : name, left);
        }
    }
    return next;
}

gossip::MergedClasses unmergeClasses(const gossip::MergedClasses& classes, const ClassNameList& members)
{
    gossip::MergedClasses next = excludeClasses(classes, members);
    for (const std::string& member : members) {
        next = moveToClass(next, {member}, member);
    }
    // OK or NG alone is no longer a verdict.
    if ((membersOf(next, kOkClassName) == nullptr) != (membersOf(next, kNgClassName) == nullptr)) {
        for (auto& [name, left] : next) {
            name = (name == kOkClassName || name == kNgClassName) && left.size() == 1 ? left.front() : name;
        }
    }
    return next;
}

gossip::MergedClasses binaryClasses(const gossip::MergedClasses& classes, const ClassNameList& good)
{
    ClassNameList others;
    for (const auto& [name, members] : classes) {
        std::copy_if(members.begin(), members.end(), std::back_inserter(others),
                     [&good](const std::string& member) { return !containsClassName(good, member); });
    }
    gossip::MergedClasses two = {{kOkClassName, good}};
    if (!others.empty()) {
        two.emplace_back(kNgClassName, others);
    }
    return two;
}

}  // namespace gossip::ui
