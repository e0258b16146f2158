// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/language.h"

#include <QEvent>
#include <QTest>
#include <QWidget>

namespace test_language_change {

using gossip::ui::onLanguageChange;

namespace {

void sendEvent(QWidget& widget, QEvent::Type type)
{
    QEvent event(type);
    QCoreApplication::sendEvent(&widget, &event);
}

struct PaintCounter : QWidget {
    void paintEvent(QPaintEvent*) override { ++paints; }
    int paints = 0;
};

}  // namespace

class TestLanguageChange : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void parentsAreRetranslatedOnceAndBeforeTheirChildren();
    void widgetsAreRepaintedWithoutACallback();
};

void TestLanguageChange::parentsAreRetranslatedOnceAndBeforeTheirChildren()
{
    QString calls;
    QWidget parent;
    auto* child = new QWidget(&parent);
    onLanguageChange(child, [&] { calls += QStringLiteral("child "); });
    onLanguageChange(&parent, [&] { calls += QStringLiteral("parent "); });
    sendEvent(parent, QEvent::FontChange);
    QCOMPARE(calls, QString());
    sendEvent(parent, QEvent::LanguageChange);
    QCOMPARE(calls, QStringLiteral("parent child "));
}

/// Widgets that translate their texts while painting rely on this.
void TestLanguageChange::widgetsAreRepaintedWithoutACallback()
{
    PaintCounter widget;
    widget.show();
    QTRY_VERIFY(widget.paints > 0);
    QCoreApplication::processEvents();
    widget.paints = 0;
    sendEvent(widget, QEvent::LanguageChange);
    QTRY_VERIFY(widget.paints > 0);
}

QTEST_MAIN(TestLanguageChange)

}  // namespace test_language_change

#include "test_language_change.moc"
