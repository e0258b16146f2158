// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/user_dataset.h"
#include "datasets/tables/table_values.h"
#include "tests/fuzz/fuzz_target.h"

#include <algorithm>
#include <cmath>

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    QByteArray csv = "Teil,Länge [mm],Gewicht,\"Ort, Halle\",Klasse\r\n";
    for (int row = 0; row < 12; ++row) {
        csv += QByteArray::number(row * 7 % 60) + ",\"" + QByteArray::number(row * row % 17) + ",5\"," +
               QByteArray::number(row % 11) + (row % 3 == 0 ? ",Süd" : ",\"Nord \"\"1\"\"\"") +
               (row % 2 == 0 ? ",gut\r\n" : ",schlecht\r\n");
    }
    const QString text = QString::fromUtf8(csv);
    const QByteArray wide(reinterpret_cast<const char*>(text.utf16()), 2 * text.size());
    const QByteArray log =
        "Model,LX\n# note\n\nA,,c\nx,y,\nmm,[s],\nUSL,9,\n1,2,p\n3,4,q\n5,6,p\n7,8,q\nTotal,1\n\nu,v\n1,2\n";
    QByteArray series = "date,time,part id,x,class\n";
    for (int row = 0; row < 100; ++row) {
        series += (row < 50 ? "01-Mar-26," : "2026/3/2,") + QByteArray::number(row % 12) + ":30:00.5 PM,P" +
                  QByteArray::number(row / 2) + ',' + QByteArray::number(row * (100 - row)) +
                  (row / 8 % 2 == 0 ? ",ok\n" : ",ng\n");
    }
    return {csv,
            series,
            text.toLatin1(),
            wide,
            log,
            "# t x y\n2026-01-05 10:00 1 a\n2026-01-05 10:01 2 b\na b.png 1 c d\n",
            "a\tb\tc\n1\t1e3\tx\n2\t-,5\ty\n\n3\t\tx\n4\t5 %\ty\n",
            "a;b;c\n1,5 kΩ;>64;x\n470 Ω;(1 200);y\n=\"12\";▲３;x\n9,9E+37;¥1.200;y\nOVER;-9999;x\n2 Ω;5以下;y\n"};
}

/// Returns true if the rows are valid for training.
static bool isSound(const LabeledSamples& rows, std::size_t width, std::size_t classes)
{
    return rows.count() > 0 && width > 0 && rows.values.size() == rows.count() * width &&
           std::all_of(rows.values.begin(), rows.values.end(), [](float value) { return std::isfinite(value); }) &&
           std::all_of(rows.labels.begin(), rows.labels.end(), [&](std::uint16_t label) { return label < classes; });
}

/// Reads the table again as prediction does, using the stored description of the training table.
static void readAgain(std::span<const std::uint8_t> bytes, const std::string& preprocessing)
{
    const auto rows = datasets::applyTablePreprocessing(preprocessing, bytes, "a.csv");
    // Prediction is stricter about the rows and tables that training skips, and may then refuse the file.
    if (const auto table = datasets::readCsv(bytes, "a.csv"); !rows && !(table && table->warnings.empty())) {
        fuzz::mustBeOneSentence(rows.error().message);
        return;
    }
    fuzz::must(rows && rows->samples.count() > 0 && rows->samples.count() == rows->rowNumbers.size());
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    DatasetSpec spec;
    spec.path = fuzz::written("a.csv", {data, size});
    const auto loaded = datasets::UserSource().read(spec, {});
    if (!loaded) {
        fuzz::mustBeOneSentence(loaded.error().message);
        return 0;
    }
    const Dataset& set = loaded->data;
    fuzz::must(isSound(set.train, set.shape.size(), set.classNames.size()) &&
               isSound(set.test, set.shape.size(), set.classNames.size()));
    for (const datasets::DataWarning& dataWarning : loaded->report.warnings) {
        fuzz::mustBeOneSentence(dataWarning.text);
    }
    const bool packed = size > 1 && data[0] == 0x1F && data[1] == 0x8B;
    if (!packed) {
        readAgain({data, size}, set.preprocessing);
    }
    return 0;
}
