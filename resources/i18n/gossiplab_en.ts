<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>gossip::ui::ClassBars</name>
    <message numerus="yes">
        <source>%n further classes</source>
        <translation>
            <numerusform>%n further class</numerusform>
            <numerusform>%n further classes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClusterMap</name>
    <message numerus="yes">
        <source>1 of %n shown</source>
        <translation>
            <numerusform>all shown</numerusform>
            <numerusform>1 of %n shown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>cuts %n link(s)</source>
        <translation>
            <numerusform>cuts %n link</numerusform>
            <numerusform>cuts %n links</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n machines chosen</source>
        <translation>
            <numerusform>%n machine chosen</numerusform>
            <numerusform>%n machines chosen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) waiting</source>
        <translation>
            <numerusform>%n message waiting</numerusform>
            <numerusform>%n messages waiting</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::FinishedRunsPage</name>
    <message numerus="yes">
        <source>%1 (And %n more.)</source>
        <comment>a complaint, and how many others there are</comment>
        <translation>
            <numerusform>%1 (And %n more.)</numerusform>
            <numerusform>%1 (And %n more.)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n finished runs</source>
        <translation>
            <numerusform>%n finished run</numerusform>
            <numerusform>%n finished runs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::FormatTr</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <extracomment>%1 is a worker&apos;s name, %n how many others are with it</extracomment>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n worker(s)</source>
        <translation>
            <numerusform>%n worker</numerusform>
            <numerusform>%n workers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 · %Ln tests</source>
        <extracomment>%1 is an accuracy&apos;s name, %n on how many images, or rows of a table, it was measured</extracomment>
        <translation>
            <numerusform>%1 · %Ln test</numerusform>
            <numerusform>%1 · %Ln tests</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportClasses</name>
    <message numerus="yes">
        <source>%n class(es)</source>
        <translation>
            <numerusform>%n class</numerusform>
            <numerusform>%n classes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportColumns</name>
    <message numerus="yes">
        <source>%n column(s)</source>
        <translation>
            <numerusform>%n column</numerusform>
            <numerusform>%n columns</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportImages</name>
    <message numerus="yes">
        <source>%n picture(s) chosen</source>
        <translation>
            <numerusform>%n picture chosen</numerusform>
            <numerusform>%n pictures chosen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pair(s) that look alike</source>
        <translation>
            <numerusform>%n pair that look alike</numerusform>
            <numerusform>%n pairs that look alike</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n picture(s)</source>
        <translation>
            <numerusform>%1: %n picture</numerusform>
            <numerusform>%1: %n pictures</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportPage</name>
    <message numerus="yes">
        <source>%n class(es)</source>
        <translation>
            <numerusform>%n class</numerusform>
            <numerusform>%n classes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n plant(s)</source>
        <translation>
            <numerusform>%n plant</numerusform>
            <numerusform>%n plants</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other size(s)</source>
        <translation>
            <numerusform>%n other size</numerusform>
            <numerusform>%n other sizes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other file(s) passed over</source>
        <translation>
            <numerusform>%n other file passed over</numerusform>
            <numerusform>%n other files passed over</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportSplit</name>
    <message numerus="yes">
        <source>%n part(s) found: %1</source>
        <translation>
            <numerusform>%n part found: %1</numerusform>
            <numerusform>%n parts found: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>(%n name(s) without one)</source>
        <translation>
            <numerusform>(%n name without one)</numerusform>
            <numerusform>(%n names without one)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::LessonBar</name>
    <message numerus="yes">
        <source>%n point(s) lower than you guessed: %1, not %2.</source>
        <translation>
            <numerusform>%n point lower than you guessed: %1, not %2.</numerusform>
            <numerusform>%n points lower than you guessed: %1, not %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n point(s) higher than you guessed: %1, not %2.</source>
        <translation>
            <numerusform>%n point higher than you guessed: %1, not %2.</numerusform>
            <numerusform>%n points higher than you guessed: %1, not %2.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::MetricCards</name>
    <message numerus="yes">
        <source>%n slow</source>
        <translation>
            <numerusform>%n slow</numerusform>
            <numerusform>%n slow</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alone
(%1–%2 %)</source>
        <extracomment>%1 and %2 are the lowest and highest accuracy</extracomment>
        <translation>
            <numerusform>%n alone
(%1–%2 %)</numerusform>
            <numerusform>%n alone
(%1–%2 %)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n parts
(%1–%2 %)</source>
        <translation>
            <numerusform>%n parts
(%1–%2 %)</numerusform>
            <numerusform>%n parts
(%1–%2 %)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::Narrator</name>
    <message numerus="yes">
        <source>%n workers</source>
        <translation>
            <numerusform>%n worker</numerusform>
            <numerusform>%n workers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers are ready.</source>
        <translation>
            <numerusform>%n worker is ready.</numerusform>
            <numerusform>%n workers are ready.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers exchange their numbers now and then.</source>
        <translation>
            <numerusform>%n worker is left; there is nobody to exchange with.</numerusform>
            <numerusform>%n workers exchange their numbers now and then.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers learn from their own pictures</source>
        <translation>
            <numerusform>%n worker learns from its own pictures</numerusform>
            <numerusform>%n workers learn from their own pictures</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n plants learn apart.</source>
        <translation>
            <numerusform>%n plant learns apart.</numerusform>
            <numerusform>%n plants learn apart.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The workers learn in %n parts.</source>
        <translation>
            <numerusform>The workers learn in %n part.</numerusform>
            <numerusform>The workers learn in %n parts.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::RacePage</name>
    <message numerus="yes">
        <source>%n protocols</source>
        <translation>
            <numerusform>%n protocol</numerusform>
            <numerusform>%n protocols</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers</source>
        <translation>
            <numerusform>%n worker</numerusform>
            <numerusform>%n workers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunEditor</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::SweepPage</name>
    <message numerus="yes">
        <source>%n runs</source>
        <translation>
            <numerusform>%n run</numerusform>
            <numerusform>%n runs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %n workers.</source>
        <translation>
            <numerusform>%1, %n worker.</numerusform>
            <numerusform>%1, %n workers.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::SweepSetup</name>
    <message numerus="yes">
        <source>%n protocols</source>
        <translation>
            <numerusform>%n protocol</numerusform>
            <numerusform>%n protocols</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::TimeChart</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkerItem</name>
    <message numerus="yes">
        <source>%1: %n waiting</source>
        <translation>
            <numerusform>%1: %n waiting</numerusform>
            <numerusform>%1: %n waiting</numerusform>
        </translation>
    </message>
</context>
</TS>
