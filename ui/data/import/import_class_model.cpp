// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_class_model.h"

#include "ui/common/format.h"
#include "ui/data/import/class_merging.h"
#include "ui/data/import/import_sample.h"

#include <QLocale>
#include <QMimeData>

#include <algorithm>
#include <unordered_map>

namespace gossip::ui {

namespace {

constexpr int kCachedThumbnailSide = 64;  // In pixels; sufficient for 200 % display scaling.
constexpr auto kClassMimeType = "application/x-gossiplab-classes";

}  // namespace

void ClassTally::add(const ClassTally& other)
{
    files += other.files;
    training += other.training;
    heldOut += other.heldOut;
    sites.resize(std::max(sites.size(), other.sites.size()));
    for (std::size_t i = 0; i < other.sites.size(); ++i) {
        sites[i] += other.sites[i];
    }
}

void ImportClassModel::setImport(const ImportSession::ImportPtr& found, const gossip::ImportSpec& import)
{
    beginResetModel();
    if (found != m_result) {
        m_result = found;
        countSamples();
    }
    const ClassNameList& names = m_result->report.foundClasses;
    const auto numberOf = [&names](const std::string& name) {
        return std::size_t(std::find(names.begin(), names.end(), name) - names.begin());
    };
    m_rows.clear();
    std::vector<bool> isClassActive(names.size(), false);
    for (const auto& [name, members] : activeClasses(import, names)) {
        Row row{name, {}, true};
        for (const std::string& member : members) {
            row.members.push_back(numberOf(member));
            isClassActive[row.members.back()] = true;
        }
        m_rows.push_back(std::move(row));
    }
    for (std::size_t number = 0; number < names.size(); ++number) {
        if (!isClassActive[number]) {
            m_rows.push_back({names[number], {number}, false});
        }
    }
    m_maxClassSize = 0;
    for (int row = 0; row < rowCount(); ++row) {
        m_maxClassSize = std::max(m_maxClassSize, tally(index(row, 0)).files);
    }
    endResetModel();
}

/// Counts the samples in a first pass and picks evenly spaced thumbnails in a second.
void ImportClassModel::countSamples()
{
    const gossip::datasets::ImportReport& report = m_result->report;
    std::unordered_map<std::string, std::size_t> numbers;
    for (const std::string& name : report.foundClasses) {
        numbers.emplace(name, numbers.size());
    }
    m_tallies.assign(report.foundClasses.size(), {});
    m_samples.assign(report.foundClasses.size(), {});
    for (ClassTally& tally : m_tallies) {
        tally.sites.resize(report.groupNames.size());
    }
    for (const auto& sample : report.samples) {
        const auto number = numbers.find(sample.foundClass);
        if (number == numbers.end()) {
            continue;
        }
        ClassTally& tally = m_tallies[number->second];
        ++tally.files;
        if (sample.part != gossip::datasets::Split::excluded) {
            ++(sample.part == gossip::datasets::Split::training ? tally.training : tally.heldOut);
            if (sample.group >= 0) {
                ++tally.sites[std::size_t(sample.group)];
            }
        }
    }
    if (report.samples.empty()) {  // Standard datasets have no per-sample reports.
        std::transform(report.classes.begin(), report.classes.end(), m_tallies.begin(), [](const auto& each) {
            return ClassTally{each.training + each.test, each.training, each.test, {}};
        });
    }
    std::vector<std::size_t> seen(m_tallies.size(), 0);
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        const auto number = numbers.find(report.samples[i].foundClass);
        if (number == numbers.end() || report.samples[i].part == gossip::datasets::Split::excluded) {
            continue;
        }
        const std::size_t every = (m_tallies[number->second].used() + kThumbnailCount - 1) / kThumbnailCount;
        if (seen[number->second]++ % every == 0) {
            m_samples[number->second].push_back(i);
        }
    }
    for (std::size_t number = 0; number < m_samples.size(); ++number) {
        if (!m_samples[number].empty()) {
            m_thumbnails.erase(report.foundClasses[number]);
        }
    }
}

bool ImportClassModel::isEditable() const
{
    return m_result && !m_result->report.samples.empty();
}

bool ImportClassModel::hasImages() const
{
    return m_result && gossip::ui::hasImages(*m_result);
}

const ImportClassModel::Row* ImportClassModel::rowOf(const QModelIndex& index) const
{
    const auto number = std::size_t(index.internalId() == 0 ? quintptr(index.row()) : index.internalId() - 1);
    return index.isValid() && number < m_rows.size() ? &m_rows[number] : nullptr;
}

std::vector<std::size_t> ImportClassModel::classIndicesOf(const QModelIndex& index) const
{
    const Row* row = rowOf(index);
    if (row == nullptr) {
        return {};
    }
    return index.internalId() == 0 ? row->members : std::vector{row->members[std::size_t(index.row())]};
}

std::vector<std::string> ImportClassModel::membersOf(const QModelIndex& index) const
{
    std::vector<std::string> names;
    for (const std::size_t number : classIndicesOf(index)) {
        names.push_back(m_result->report.foundClasses[number]);
    }
    return names;
}

bool ImportClassModel::isActive(const QModelIndex& index) const
{
    const Row* row = rowOf(index);
    return row != nullptr && row->active;
}

ClassTally ImportClassModel::tally(const QModelIndex& index) const
{
    ClassTally sum;
    for (const std::size_t number : classIndicesOf(index)) {
        sum.add(m_tallies[number]);
    }
    return sum;
}

std::vector<QImage> ImportClassModel::thumbnails(const QModelIndex& index) const
{
    std::vector<QImage> all;
    const std::vector<std::size_t> numbers = classIndicesOf(index);
    for (const std::size_t number : numbers) {
        auto& kept = m_thumbnails[m_result->report.foundClasses[number]];
        if (kept.empty()) {
            for (const std::size_t sample : m_samples[number]) {
                const QImage whole = sampleImage(*m_result, sample);
                kept.push_back(whole.width() > kCachedThumbnailSide || whole.height() > kCachedThumbnailSide
                                   ? whole.scaled(kCachedThumbnailSide, kCachedThumbnailSide, Qt::KeepAspectRatio,
                                                  Qt::SmoothTransformation)
                                   : whole);
            }
        }
        const std::size_t share = std::max<std::size_t>(1, kThumbnailCount / numbers.size());
        all.insert(all.end(), kept.begin(), kept.begin() + std::ptrdiff_t(std::min(kept.size(), share)));
        if (all.size() >= kThumbnailCount) {
            break;
        }
    }
    return all;
}

QModelIndex ImportClassModel::index(int row, int column, const QModelIndex& parent) const
{
    return hasIndex(row, column, parent) ? createIndex(row, column, parent.isValid() ? quintptr(parent.row()) + 1 : 0)
                                         : QModelIndex();
}

QModelIndex ImportClassModel::parent(const QModelIndex& child) const
{
    return child.isValid() && child.internalId() > 0 ? createIndex(int(child.internalId() - 1), 0, quintptr(0))
                                                     : QModelIndex();
}

int ImportClassModel::rowCount(const QModelIndex& parent) const
{
    if (!parent.isValid()) {
        return int(m_rows.size());
    }
    const Row* row = parent.internalId() == 0 && parent.column() == 0 ? rowOf(parent) : nullptr;
    return row != nullptr && row->members.size() > 1 ? int(row->members.size()) : 0;
}

int ImportClassModel::columnCount(const QModelIndex&) const
{
    return FirstSite + (m_result ? int(m_result->report.groupNames.size()) : 0);
}

QString ImportClassModel::rowDescription(const QModelIndex& index) const
{
    const ClassTally sum = tally(index);
    const QLocale locale;
    const auto text = [&locale](std::size_t count) { return locale.toString(qulonglong(count)); };
    if (!isActive(index)) {
        return tr("Excluded: %1").arg(text(sum.files));
    }
    QStringList lines = {tr("%1 for training, %2 for testing").arg(text(sum.training), text(sum.heldOut))};
    if (sum.files > sum.used()) {
        lines << tr("%1 excluded").arg(text(sum.files - sum.used()));
    }
    for (std::size_t site = 0; site < sum.sites.size(); ++site) {
        lines << tr("%1: %2").arg(siteText(m_result->report.groupNames[site]), text(sum.sites[site]));
    }
    return lines.join(QLatin1Char('\n'));
}

QVariant ImportClassModel::data(const QModelIndex& index, int role) const
{
    const Row* row = rowOf(index);
    if (row == nullptr) {
        return {};
    }
    const bool isClass = index.internalId() == 0;
    const QString name = QString::fromStdString(isClass ? row->name : membersOf(index).front());
    if (role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole) {
        return name + QLatin1Char('\n') + rowDescription(index);
    }
    if (role == Qt::CheckStateRole && isClass && index.column() == Name && isEditable()) {
        return int(row->active ? Qt::Checked : Qt::Unchecked);
    }
    if (role != Qt::DisplayRole && role != Qt::EditRole) {
        return {};
    }
    const ClassTally sum = tally(index);
    switch (index.column()) {
    case Name:
        return name;
    case Images:
        return qulonglong(row->active ? sum.used() : sum.files);
    case Thumbnails:
        return {};
    default:
        return qulonglong(sum.sites[std::size_t(index.column() - FirstSite)]);
    }
}

bool ImportClassModel::setData(const QModelIndex& index, const QVariant& value, int role)
{
    const Row* row = rowOf(index);
    if (row == nullptr || index.column() != Name || index.internalId() != 0) {
        return false;
    }
    if (role == Qt::CheckStateRole) {
        Q_EMIT useRequested(membersOf(index), value.toInt() == Qt::Checked);
        return true;
    }
    const std::string next = value.toString().normalized(QString::NormalizationForm_C).trimmed().toStdString();
    if (role != Qt::EditRole || next.empty() || next == row->name) {
        return false;
    }
    const std::string name = row->name;
    Q_EMIT renameRequested(name, next);
    return true;
}

QVariant ImportClassModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || !m_result || section >= columnCount()) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignLeft | Qt::AlignVCenter);
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
        return {};
    }
    switch (section) {
    case Name:
        return tr("Class");
    case Images:
        return m_result->report.kind == gossip::datasets::SourceKind::table ? tr("Rows") : tr("Images");
    case Thumbnails:
        return tr("Examples");
    default:
        return siteText(m_result->report.groupNames[std::size_t(section - FirstSite)]);
    }
}

Qt::ItemFlags ImportClassModel::flags(const QModelIndex& index) const
{
    if (!index.isValid()) {
        return Qt::NoItemFlags;
    }
    if (!isEditable()) {
        return Qt::ItemIsEnabled | Qt::ItemIsSelectable;
    }
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsDragEnabled;
    if (index.internalId() == 0) {
        flags |= isActive(index) ? Qt::ItemIsDropEnabled : Qt::NoItemFlags;
        if (index.column() == Name) {
            flags |= Qt::ItemIsUserCheckable | (isActive(index) ? Qt::ItemIsEditable : Qt::NoItemFlags);
        }
    }
    return flags;
}

QStringList ImportClassModel::mimeTypes() const
{
    return {QLatin1String(kClassMimeType)};
}

QMimeData* ImportClassModel::mimeData(const QModelIndexList& indexes) const
{
    QStringList names;
    for (const QModelIndex& index : indexes) {
        for (const std::string& member : index.column() == Name ? membersOf(index) : ClassNameList()) {
            names << QString::fromStdString(member);
        }
    }
    auto* data = new QMimeData;
    data->setData(QLatin1String(kClassMimeType), names.join(QChar(0)).toUtf8());
    return data;
}

bool ImportClassModel::dropMimeData(const QMimeData* data, Qt::DropAction, int, int, const QModelIndex& parent)
{
    const Row* target = rowOf(parent);
    if (target == nullptr || !target->active || !data->hasFormat(QLatin1String(kClassMimeType))) {
        return false;
    }
    ClassNameList members;
    for (const QString& name : QString::fromUtf8(data->data(QLatin1String(kClassMimeType))).split(QChar(0))) {
        members.push_back(name.toStdString());
    }
    const std::string into = target->name;
    Q_EMIT mergeRequested(members, into);
    return true;
}

}  // namespace gossip::ui
