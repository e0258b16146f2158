// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/picture_store.h"

#include "datasets/idx_reader.h"
#include "datasets/own/cache.h"
#include "datasets/own/decode_crew.h"
#include "datasets/own/decode_hash.h"
#include "datasets/own/decode_sample.h"

#include <gossip/mutex.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

namespace gossip::datasets {
namespace {

using PictureContent = Result<std::vector<std::uint8_t>>;

/// Calls the progress callback at most twenty times a second: there may be a million files.
class Ticker {
public:
    Ticker(const LoadProgress& progress, std::size_t files) : m_progress(progress), m_files(files) {}

    /// One more file is read. \return false when the person has cancelled
    bool goesOn()
    {
        constexpr auto kPause = std::chrono::milliseconds(50);
        const auto now = std::chrono::steady_clock::now();
        ++m_read;
        if (m_progress && now >= m_next) {
            m_next = now + kPause;
            m_goesOn = m_progress(double(m_read) / double(m_files));
        }
        return m_goesOn;
    }
    [[nodiscard]] bool isCancelled() const { return !m_goesOn; }

private:
    const LoadProgress& m_progress;
    std::size_t m_files;
    std::size_t m_read = 0;
    std::chrono::steady_clock::time_point m_next;
    bool m_goesOn = true;
};

int median(std::vector<int> values)
{
    const auto middle = values.begin() + std::ptrdiff_t(values.size() / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

/// As the pictures are when they are small, else their shape in 64 pixels; of very many 32, which learn in a quarter of
/// the time.
PictureSize proposedSize(const std::vector<PictureSize>& sizes, std::size_t files)
{
    constexpr std::size_t kVeryMany = 20000;
    constexpr int kLeast = 16;  // less is nothing for a convolution
    const int most = files > kVeryMany ? 32 : 64;
    if (sizes.empty()) {
        return {most, most};
    }
    std::vector<int> heights;
    std::vector<int> widths;
    for (const PictureSize& size : sizes) {
        heights.push_back(size.height);
        widths.push_back(size.width);
    }
    const PictureSize usual{median(std::move(heights)), median(std::move(widths))};
    const double scale = std::min(1.0, double(most) / double(std::max(usual.height, usual.width)));
    const auto side = [&](int pixels) { return std::clamp(int(std::lround(scale * double(pixels))), kLeast, most); };
    return {side(usual.height), side(usual.width)};
}

/// Looks at the headers of some files, evenly spread over all.
Result<PictureSize> sizeFor(const PictureFiles& files, const ImportSpec& how)
{
    if (how.height > 0) {
        return PictureSize{how.height, how.width};
    }
    constexpr std::size_t kEnough = 100;
    const std::size_t count = files.files().size();
    std::vector<std::size_t> some(std::min(kEnough, count));
    for (std::size_t i = 0; i < some.size(); ++i) {
        some[i] = i * count / some.size();
    }
    std::vector<PictureSize> sizes;
    const Result<void> visited = files.visit(some, [&](std::size_t /*number*/, const PictureContent& content) {
        if (const auto picture = content ? Picture::open(*content) : content.error(); picture) {
            sizes.push_back((*picture)->size());
        }
        return true;
    });
    return visited ? Result<PictureSize>(proposedSize(sizes, count)) : visited.error();
}

/// The samples of all files, in whatever order they are finished. Safe to fill from several threads.
class Samples {
public:
    Samples(std::size_t files, PictureSize size, const ImportSpec& how);

    void put(std::size_t number, LookedAt looked);
    void refuse(std::size_t number, const Error& why);
    /// When everything is there.
    DecodedPictures take();

private:
    void becomeColouredAmong(std::size_t files) REQUIRES(m_mutex);
    void write(std::size_t number, const SmallPicture& small) REQUIRES(m_mutex);

    const ImportColour m_colour;
    const ImportRange m_range;
    Mutex m_mutex;
    Preprocessing m_how GUARDED_BY(m_mutex);
    DecodedPictures m_pictures GUARDED_BY(m_mutex);
    std::size_t m_coloured GUARDED_BY(m_mutex) = 0;  ///< files
    /// Wait until range and colour of all of them are known: deep ones, and the first coloured ones.
    std::map<std::size_t, SmallPicture> m_waiting GUARDED_BY(m_mutex);
    std::uint16_t m_darkest GUARDED_BY(m_mutex) = 0xFFFF;  ///< of the deep ones
    std::uint16_t m_brightest GUARDED_BY(m_mutex) = 0;
};

Samples::Samples(std::size_t files, PictureSize size, const ImportSpec& how) : m_colour(how.colour), m_range(how.range)
{
    m_how.fit = how.fit;
    m_how.shape = {how.colour == ImportColour::rgb ? 3 : 1, size.height, size.width};
    m_pictures.facts.resize(files);
    m_pictures.pixels.resize(files * m_how.shape.size());
}

void Samples::put(std::size_t number, LookedAt looked)
{
    const Lock lock(m_mutex);
    m_pictures.facts[number] = std::move(looked.facts);
    m_coloured += looked.small.channels > 1 ? 1 : 0;
    becomeColouredAmong(m_pictures.facts.size());
    if (looked.small.isDeep) {
        m_darkest = std::min(m_darkest, looked.darkest);
        m_brightest = std::max(m_brightest, looked.brightest);
    }
    const bool mayBeColoured = m_colour == ImportColour::automatic && looked.small.channels > m_how.shape.channels;
    if (looked.small.isDeep || mayBeColoured) {
        m_waiting.emplace(number, std::move(looked.small));
    } else {
        write(number, looked.small);
    }
}

void Samples::refuse(std::size_t number, const Error& why)
{
    const Lock lock(m_mutex);
    m_pictures.facts[number].refusal = why.message;
}

/// One coloured picture among a thousand grey ones would make all three times as large, and a network no better.
void Samples::becomeColouredAmong(std::size_t files)
{
    constexpr std::size_t kOneIn = 20;
    if (m_colour != ImportColour::automatic || m_how.shape.channels > 1 || m_coloured == 0 ||
        m_coloured * kOneIn < files) {
        return;
    }
    // All were grey so far. From the last to the first, since each moves behind where it was.
    const std::size_t plane = m_how.shape.size();
    m_how.shape.channels = 3;
    std::vector<std::uint8_t>& pixels = m_pictures.pixels;
    pixels.resize(3 * pixels.size());
    for (std::size_t number = m_pictures.facts.size(); number-- > 0;) {
        const auto from = pixels.begin() + std::ptrdiff_t(number * plane);
        const std::vector<std::uint8_t> grey(from, from + std::ptrdiff_t(plane));
        for (std::size_t channel = 0; channel < 3; ++channel) {
            std::copy(grey.begin(), grey.end(), pixels.begin() + std::ptrdiff_t((3 * number + channel) * plane));
        }
    }
}

void Samples::write(std::size_t number, const SmallPicture& small)
{
    const std::size_t size = m_how.shape.size();
    writeSample(small, m_how, std::span(m_pictures.pixels).subspan(number * size, size));
}

DecodedPictures Samples::take()
{
    const Lock lock(m_mutex);
    const std::vector<PictureFacts>& facts = m_pictures.facts;
    becomeColouredAmong(std::size_t(
        std::count_if(facts.begin(), facts.end(), [](const PictureFacts& each) { return each.refusal.text.empty(); })));
    if (m_range == ImportRange::automatic && m_darkest < m_brightest) {
        m_how.black = m_darkest;
        m_how.white = m_brightest;
    }
    for (const auto& [number, small] : m_waiting) {
        write(number, small);
    }
    m_pictures.shape = m_how.shape;
    m_pictures.preprocessing = toJson(m_how);
    return std::move(m_pictures);
}

/// \param allRead  set to false when a file could not be read, which may be otherwise next time
Result<DecodedPictures> decodeAll(const PictureFiles& files, const ImportSpec& how, const LoadProgress& progress,
                                  bool& allRead)
{
    const Result<PictureSize> size = sizeFor(files, how);
    if (!size) {
        return size.error();
    }
    const std::size_t count = files.files().size();
    std::vector<std::size_t> all(count);
    std::iota(all.begin(), all.end(), std::size_t{0});
    Samples samples(count, *size, how);
    Ticker ticker(progress, count);
    Crew crew([&](std::size_t number, const std::vector<std::uint8_t>& content) {
        if (Result<LookedAt> looked = lookAt(content, *size, how.fit); looked) {
            samples.put(number, std::move(*looked));
        } else {
            samples.refuse(number, looked.error());
        }
    });
    const Result<void> visited = files.visit(all, [&](std::size_t number, PictureContent content) {
        if (content) {
            crew.add(number, std::move(*content));
        } else {
            samples.refuse(number, content.error());
            allRead = false;
        }
        return ticker.goesOn();
    });
    if (!visited) {
        return visited.error();
    }
    if (ticker.isCancelled()) {
        return loadCancelled();
    }
    crew.finish();
    return samples.take();
}

/// All that the decoded pictures depend on.
std::uint64_t keyOf(const PictureFiles& files, const ImportSpec& how, const std::string& reader)
{
    Hash hash;
    const auto addText = [&hash](const std::string& text) { hash.add(std::as_bytes(std::span(text))); };
    addText(reader);
    for (const int choice : {how.height, how.width, int(how.colour), int(how.fit), int(how.range)}) {
        hash.add(std::uint64_t(choice));
    }
    for (const PictureFile& file : files.files()) {
        addText(file.name);
        hash.add(file.bytes);
        hash.add(std::uint64_t(file.changedNs));
    }
    return hash.value();
}

}  // namespace

Result<DecodedPictures> decodePictures(const PictureFiles& files, const std::string& source, const ImportSpec& how,
                                       const LoadProgress& progress)
{
    const Result<std::string> reader = pictureReader();
    if (!reader) {
        return reader.error();
    }
    const std::uint64_t key = keyOf(files, how, *reader);
    if (std::optional<DecodedPictures> kept = readKept(source, key, files.files().size())) {
        return std::move(*kept);
    }
    bool allRead = true;
    Result<DecodedPictures> pictures = decodeAll(files, how, progress, allRead);
    if (pictures && allRead) {
        if (const Result<void> written = keep(source, key, *pictures); !written) {
            pictures->notKept = written.error().message;
        }
    }
    return pictures;
}

}  // namespace gossip::datasets
