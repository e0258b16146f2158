// SPDX-License-Identifier: GPL-3.0-or-later
#include "export/wait_attribution.h"
#include "run_store/run_folder.h"
#include "run_store/timeline_csv.h"

#include <QTemporaryDir>
#include <QtTest>  // First, because the moc of Qt 6.4 fails on <concepts> as the first standard header.

#include <algorithm>

using namespace gossip;
using io::Activity;
using io::TimelineSpan;
using io::WaitAttribution;

/// Tests the timeline file, which records each node's activities, and the analysis of which node delayed which.
class TestTimelineFile : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void linesReadBack();
    void aFullFileEndsAtTheSameLineHoweverItIsWritten();
    void inARingTheSlowestIsWaitedFor_data();
    void inARingTheSlowestIsWaitedFor();
    void aPeerThatRepliesAtOnceIsStillTheCause();
    void aServerIsWaitedForItself();
    void aTimeoutIsAttributedToNoNode();
};

namespace {

/// Writes the spans to a run folder in batches and reads them back.
io::Timeline written(const std::vector<TimelineSpan>& spansToWrite, std::size_t spansPerBatch)
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    Scenario scenario;
    scenario.recordTimeline = true;
    auto run = io::RunFolder::create(folder, scenario);
    for (std::size_t at = 0; at < spansToWrite.size(); at += spansPerBatch) {
        const auto begin = spansToWrite.begin() + std::ptrdiff_t(at);
        const auto end = spansToWrite.begin() + std::ptrdiff_t(std::min(at + spansPerBatch, spansToWrite.size()));
        if (!(*run)->append(std::vector<TimelineSpan>(begin, end))) {
            return {};
        }
    }
    return io::readTimeline(folder + "/timeline.csv", scenario.workers.count);
}

}  // namespace

void TestTimelineFile::linesReadBack()
{
    const std::vector<TimelineSpan> all{{0.0, 0.0105, 3, Activity::step},
                                        {0.0105, 0.25, 3, Activity::wait},
                                        {0.1, 0.25, 8, Activity::model, 3},  // Node 8 is the server.
                                        {0.2, 0.3, 0, Activity::lost, 7}};
    const io::Timeline timeline = written(all, 2);
    QCOMPARE(timeline.spans.size(), all.size());
    QVERIFY(!timeline.isTruncated);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const TimelineSpan& read = timeline.spans[i];
        QVERIFY(read.sinceS == all[i].sinceS);
        QVERIFY(read.untilS == all[i].untilS);
        QVERIFY(read.node == all[i].node);
        QVERIFY(read.activity == all[i].activity);
        QVERIFY(read.peer == all[i].peer);
    }
}

void TestTimelineFile::aFullFileEndsAtTheSameLineHoweverItIsWritten()
{
    const std::vector<TimelineSpan> many(700'000, {1.0, 2.0, 1, Activity::step});
    const io::Timeline atOnce = written(many, many.size());
    QVERIFY(atOnce.isTruncated);
    QVERIFY(atOnce.spans.size() < many.size());
    QCOMPARE(written(many, 9'973).spans.size(), atOnce.spans.size());
}

void TestTimelineFile::inARingTheSlowestIsWaitedFor_data()
{
    QTest::addColumn<double>("latencyS");
    QTest::newRow("far") << 0.01;
    QTest::newRow("no distance") << 0.0;
}

void TestTimelineFile::inARingTheSlowestIsWaitedFor()
{
    QFETCH(double, latencyS);
    // Worker 2 is the last of four to finish computing, and its message travels twice around the ring.
    std::vector<TimelineSpan> all;
    for (const int worker : {0, 1, 3}) {
        all.push_back({0.0, 0.1 + 0.01 * worker, worker, Activity::step});
    }
    all.push_back({0.0, 0.5, 2, Activity::step});
    double atS = 0.5;
    for (int hop = 0; hop < 6; ++hop) {
        all.push_back({atS, atS + latencyS, (2 + hop) % 4, Activity::model, (3 + hop) % 4});
        atS += latencyS;
    }
    const WaitAttribution attribution(all, 4);
    QCOMPARE(attribution.causeOf({0.1, atS, 0, Activity::wait}).value_or(-1), 2);
}

void TestTimelineFile::aPeerThatRepliesAtOnceIsStillTheCause()
{
    const WaitAttribution attribution(
        {{0.0, 0.1, 0, Activity::step}, {0.1, 0.2, 0, Activity::model, 1}, {0.2, 0.3, 1, Activity::model, 0}}, 2);
    QCOMPARE(attribution.causeOf({0.1, 0.3, 0, Activity::wait}).value_or(-1), 1);
}

void TestTimelineFile::aServerIsWaitedForItself()
{
    const WaitAttribution attribution({{0.0, 0.1, 0, Activity::step},
                                       {0.05, 0.15, 1, Activity::model, 2},
                                       {0.1, 0.2, 0, Activity::model, 2},
                                       {0.2, 0.3, 2, Activity::model, 0}},
                                      2);
    QCOMPARE(attribution.causeOf({0.1, 0.3, 0, Activity::wait}).value_or(-1), 2);
}

void TestTimelineFile::aTimeoutIsAttributedToNoNode()
{
    const WaitAttribution attribution({{0.0, 0.1, 0, Activity::step}, {0.1, 0.2, 1, Activity::lost, 0}}, 2);
    QVERIFY(!attribution.causeOf({0.1, 0.2, 0, Activity::wait}));
}

QTEST_GUILESS_MAIN(TestTimelineFile)
#include "test_timeline_file.moc"
