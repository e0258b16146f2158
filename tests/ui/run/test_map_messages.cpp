// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/map_rig.h"
#include "ui/run/map/message_animator.h"
#include "ui/run/map/message_layer.h"

#include <QPainter>
#include <QTest>

#include <algorithm>
#include <functional>
#include <set>

namespace test_map_messages {

using namespace gossip;
using namespace gossip::ui;

/// Tests the message animation on the map: each dot is one message, with a symbol for its outcome.
class TestMapMessages : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(m_rig.settings.isValid()); }

    void atMostFortyInFlightAndEachIsARealMessage();
    void sparseMessagesAreAllShown();
    void lostMessagesStopAtSixtyPercent();
    void shortFlightsAreLengthenedLongOnesAreNot();
    void rejectedMessagesReachTheReceiver();
    void skippedMessagesStayHiddenWhenDelivered();
    void reducedMotionShowsNoFlights();
    void requestsAnswersAndStaleModelsHaveTheirSigns();
    void messageSignsDifferWithoutColor();

private:
    MapRig m_rig;
};

void TestMapMessages::atMostFortyInFlightAndEachIsARealMessage()
{
    MessageAnimator animator;
    std::set<std::uint64_t> reportedIds;
    std::uint64_t id = 0;
    std::size_t most = 0;
    for (int frame = 0; frame < 300; ++frame) {
        const double nowS = frame * 0.033;
        std::vector<MessageTrace> traces;
        for (int i = 0; i < 50; ++i) {
            traces.push_back(trace(++id, i % 8, (i + 3) % 8));
            reportedIds.insert(id);
        }
        animator.add(traces, nowS);
        animator.advance(nowS);
        most = std::max(most, animator.messages().size());
        QVERIFY(animator.messages().size() <= 40);
        for (const AnimatedMessage& flight : animator.messages()) {
            QVERIFY(reportedIds.contains(flight.trace.id));
        }
    }
    QVERIFY2(most >= 15, qPrintable(QString::number(most)));
    // 1500 messages per second that are each visible for 0.35 s make 525 at once, so at most every fourteenth is shown.
    QVERIFY2(animator.samplingInterval() >= 14, qPrintable(QString::number(animator.samplingInterval())));
    QVERIFY2(animator.samplingInterval() <= 50, qPrintable(QString::number(animator.samplingInterval())));
}

void TestMapMessages::sparseMessagesAreAllShown()
{
    MessageAnimator animator;
    int shown = 0;
    for (int i = 0; i < 20; ++i) {
        animator.add({trace(std::uint64_t(i), 0, 1)}, i);
        shown += int(animator.messages().size());
        animator.advance(i + 0.36);
        animator.advance(i + 0.9);
    }
    QCOMPARE(shown, 20);
    QCOMPARE(animator.samplingInterval(), std::uint64_t(1));
    QVERIFY(animator.isEmpty());
}

void TestMapMessages::lostMessagesStopAtSixtyPercent()
{
    MessageAnimator animator;
    animator.add({trace(1, 0, 1, MessageStatus::inFlight, 1.0)}, 0.0);
    animator.advance(0.3);
    QCOMPARE(animator.messages().at(0).phase, AnimatedMessage::Phase::flying);
    animator.add({trace(1, 0, 1, MessageStatus::lost, 1.0)}, 0.3);
    animator.advance(0.59);
    QCOMPARE(animator.messages().at(0).phase, AnimatedMessage::Phase::flying);
    animator.advance(0.61);
    QCOMPARE(animator.messages().at(0).phase, AnimatedMessage::Phase::lost);
    QVERIFY(std::abs(animator.messages()[0].progress - 0.6) < 0.02);
    animator.advance(1.0);
    QCOMPARE(animator.messages().size(), std::size_t(1));
    animator.advance(1.02);
    QVERIFY(animator.isEmpty());
}

void TestMapMessages::shortFlightsAreLengthenedLongOnesAreNot()
{
    MessageAnimator animator;
    animator.add({trace(1, 0, 1, MessageStatus::delivered, 0.001), trace(2, 0, 1, MessageStatus::delivered, 2.0)}, 0.0);
    QCOMPARE(animator.messages()[0].durationS, 0.35);
    QCOMPARE(animator.messages()[1].durationS, 2.0);
    QCOMPARE(animator.messages()[0].marker, MessageMarker::model);
    QCOMPARE(animator.messages()[1].marker, MessageMarker::late);
}

void TestMapMessages::rejectedMessagesReachTheReceiver()
{
    MessageAnimator animator;
    animator.add({trace(1, 0, 1, MessageStatus::rejected)}, 0.0);
    animator.advance(0.34);
    QCOMPARE(animator.messages()[0].phase, AnimatedMessage::Phase::flying);
    animator.advance(0.36);
    QCOMPARE(animator.messages()[0].phase, AnimatedMessage::Phase::rejected);
    QCOMPARE(animator.messages()[0].progress, 1.0);
}

void TestMapMessages::skippedMessagesStayHiddenWhenDelivered()
{
    MessageAnimator animator;
    std::vector<MessageTrace> sent;
    for (std::uint64_t i = 0; i < 200; ++i) {
        sent.push_back(trace(i, 0, 1, MessageStatus::inFlight, 0.1));
    }
    animator.add(sent, 0.0);
    const std::size_t shown = animator.messages().size();
    QVERIFY(shown > 0);
    QVERIFY(shown <= 40);
    for (MessageTrace& message : sent) {
        message.status = MessageStatus::delivered;
    }
    animator.add(sent, 0.1);
    QCOMPARE(animator.messages().size(), shown);
}

void TestMapMessages::reducedMotionShowsNoFlights()
{
    const Scenario scenario = fake::twoSites();
    SmallMap map(scenario);
    map.show();
    map.setReduceMotion(true);
    RunUpdate update = fake::updateAt(scenario, 1.0);
    update.delta.messages = {trace(1, 0, 1)};
    map.apply(update);
    QVERIFY(map.messageAnimator().isEmpty());
    QVERIFY(!map.isAnimating());
}

void TestMapMessages::requestsAnswersAndStaleModelsHaveTheirSigns()
{
    MessageAnimator animator;
    animator.setServer(8);
    std::vector<WorkerStatus> workers(8);
    workers[2].steps = 100;
    animator.setSteps(workers);
    MessageTrace ask = trace(1, 3, 4);
    ask.request = true;
    MessageTrace resent = trace(6, 6, 7);
    resent.resent = true;
    MessageTrace old = trace(7, 6, 5);
    old.ageSteps = 10;
    MessageTrace young = trace(8, 6, 5);
    young.ageSteps = 9;
    animator.add({ask, trace(2, 4, 3), trace(3, 4, 3), trace(4, 0, 8), trace(5, 8, 0), resent, old, young,
                  trace(9, 2, 1, MessageStatus::inFlight, 0.4)},
                 0.0);
    const auto markerOfMessage = [&](std::uint64_t id) {
        const auto found = std::find_if(animator.messages().begin(), animator.messages().end(),
                                        [id](const AnimatedMessage& f) { return f.trace.id == id; });
        return found->marker;
    };
    QCOMPARE(markerOfMessage(1), MessageMarker::request);
    QCOMPARE(markerOfMessage(2), MessageMarker::reply);
    QCOMPARE(markerOfMessage(3), MessageMarker::model);  // one answer to one request
    QCOMPARE(markerOfMessage(4), MessageMarker::request);
    QCOMPARE(markerOfMessage(5), MessageMarker::reply);
    QCOMPARE(markerOfMessage(6), MessageMarker::late);
    QCOMPARE(markerOfMessage(7), MessageMarker::stale);
    QCOMPARE(markerOfMessage(8), MessageMarker::model);
    QCOMPARE(markerOfMessage(9), MessageMarker::model);
    workers[2].steps = 110;  // The sender trains on while the message is in flight.
    animator.setSteps(workers);
    QCOMPARE(markerOfMessage(9), MessageMarker::stale);
    QCOMPARE(markerOfMessage(7), MessageMarker::stale);
}

void TestMapMessages::messageSignsDifferWithoutColor()
{
    std::vector<QImage> images;
    const auto grabbed = [&](const std::function<void(QPainter&)>& paint) {
        QImage image(24, 24, QImage::Format_ARGB32_Premultiplied);
        image.fill(theme().panel);
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        paint(painter);
        painter.end();
        images.push_back(image.convertToFormat(QImage::Format_Grayscale8));
    };
    for (const auto sign : {MessageMarker::model, MessageMarker::late, MessageMarker::stale, MessageMarker::request,
                            MessageMarker::reply}) {
        grabbed([sign](QPainter& painter) { paintMessageMarker(painter, sign, {12, 12}, 5.0, theme().gossip); });
    }
    grabbed([](QPainter& painter) { paintLostMarker(painter, {12, 12}); });
    grabbed([](QPainter& painter) { paintRejectedMarker(painter, {12, 12}); });
    for (std::size_t i = 0; i < images.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            QVERIFY2(differingPixels(images[i], images[j]) > 12, qPrintable(QStringLiteral("%1 and %2").arg(i).arg(j)));
        }
    }
}

QTEST_MAIN(TestMapMessages)

}  // namespace test_map_messages

#include "test_map_messages.moc"
