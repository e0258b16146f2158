// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"
#include "tests/datasets/support/memory_tree.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

static constexpr const char* kList = "list.csv";
static constexpr const char* kJsonList = "list.json";

std::vector<QByteArray> fuzz::seeds()
{
    return {
        "file,class,plant,split\nok/1.png,ok,A,train\nok/2.png,ok,B,test\nng/3.png,ng,A,train\n",
        "image,dent,good\n/data/upload/1/0a1b2c3d-3.png,1,0\nhttp://a/ok%2F1.png?x,0,1\n2,1,1\n",
        R"([{"data":{"image":"ok/1.png"},"annotations":[{"result":[{"from_name":"c","value":{"choices":["OK"]}}]}]}])",
        "{\"file_name\":\"ok/1.png\",\"label\":1}\n{\"file_name\":\"3\",\"label\":[\"a\"],\"o\":{\"bbox\":[]}}\n",
        "no;path;verdict\n1;C:\\data\\ng\\3.PNG;dent\n\n2;1;\"o \"\"k\"\"\"\n",
        "\x83\x74\x83\x40\x83\x43\x83\x8B,\x94\xBB\x92\xE8\nok/1.png,dent\nng/\x95\x94\x95\x69.png,good\n"};
}

static std::shared_ptr<test::MemoryTree> someFolder()
{
    datasets::ListingBuilder builder;
    std::size_t entry = 0;
    for (const char* name : {kList, kJsonList, "ok/1.png", "ok/2.png", "ng/3.png", "ng/部品.png", "1.png"}) {
        fuzz::must(bool(builder.addFile(name, 1, 1, entry++)));
    }
    return std::make_shared<test::MemoryTree>(builder.finish("folder"));
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const std::shared_ptr<test::MemoryTree> folder = someFolder();
    const char* list = size > 0 && (data[0] == '[' || data[0] == '{') ? kJsonList : kList;
    folder->contents[list].assign(data, data + size);
    const auto source = datasets::kImageListLayout.open({folder, list}, {});
    if (!source) {
        fuzz::mustBeOneSentence(source.error().message);
    } else if (*source) {
        for (const datasets::ImageFile& file : (*source)->files->files()) {
            fuzz::must(!file.foundClass.empty() && fuzz::isOneLine(file.foundClass) && fuzz::isOneLine(file.group));
        }
        for (const datasets::DataWarning& dataWarning : (*source)->warnings) {
            fuzz::mustBeOneSentence(dataWarning.text);
        }
        fuzz::must((*source)->lots.size() == (*source)->files->files().size());
    }
    return 0;
}
