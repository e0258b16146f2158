// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"
#include "engine/core/spec/import_spec.h"
#include "tests/datasets/support/memory_tree.h"
#include "tests/fuzz/fuzzed_archive.h"

using namespace gossip;

static constexpr const char* kList = "list.csv";

std::vector<QByteArray> fuzz::seeds()
{
    return {"file,class,plant,split\nok/1.png,ok,A,train\nok/2.png,ok,B,test\nng/3.png,ng,A,train\n",
            "image,dent,good\n/data/upload/1/0a1b2c3d-3.png,1,0\nhttp://a/ok%2F1.png?x,0,1\n2,1,1\n",
            "no;path;verdict\n1;C:\\data\\ng\\3.PNG;dent\n\n2;1;\"o \"\"k\"\"\"\n",
            "\x83\x74\x83\x40\x83\x43\x83\x8B,\x94\xBB\x92\xE8\nok/1.png,dent\nng/\x95\x94\x95\x69.png,good\n"};
}

static std::shared_ptr<test::MemoryTree> folderOf(std::initializer_list<const char*> names)
{
    datasets::ListingBuilder builder;
    std::size_t entry = 0;
    for (const char* name : names) {
        fuzz::must(bool(builder.addFile(name, 1, 1, entry++)));
    }
    return std::make_shared<test::MemoryTree>(builder.finish());
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const std::shared_ptr<test::MemoryTree> folder =
        folderOf({kList, "ok/1.png", "ok/2.png", "ng/3.png", "ng/部品.png", "1.png"});
    static const std::shared_ptr<test::MemoryTree> list = folderOf({kList});
    folder->contents[kList].assign(data, data + size);
    list->contents = folder->contents;
    // The file names never change, and guessing patterns for them would take nearly all the time.
    ImportSpec options;
    options.classPattern = "none";
    options.partPattern = "none";
    options.viewPattern = "none";
    fuzz::readImages({folder, true, list}, options);
    fuzz::readImages({folder, true}, options);
    return 0;
}
