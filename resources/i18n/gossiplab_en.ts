<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>gossip::ui::ClassBars</name>
    <message numerus="yes">
        <source>%n more classes</source>
        <translation>
            <numerusform>%n more class</numerusform>
            <numerusform>%n more classes</numerusform>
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
        <source>%n message(s) waiting</source>
        <translation>
            <numerusform>%n message waiting</numerusform>
            <numerusform>%n messages waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>disconnects %n link(s)</source>
        <translation>
            <numerusform>disconnects %n link</numerusform>
            <numerusform>disconnects %n links</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers selected</source>
        <translation>
            <numerusform>%n worker selected</numerusform>
            <numerusform>%n workers selected</numerusform>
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
        <source>%1 · %Ln samples</source>
        <extracomment>%1 is an accuracy&apos;s name, %n on how many images, or rows of a table, it was measured</extracomment>
        <translation>
            <numerusform>%1 · %Ln sample</numerusform>
            <numerusform>%1 · %Ln samples</numerusform>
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
        <source>%n image(s) selected</source>
        <translation>
            <numerusform>%n image selected</numerusform>
            <numerusform>%n images selected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pair(s) of similar images</source>
        <translation>
            <numerusform>%n pair of similar images</numerusform>
            <numerusform>%n pairs of similar images</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n image(s)</source>
        <translation>
            <numerusform>%1: %n image</numerusform>
            <numerusform>%1: %n images</numerusform>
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
        <source>%n other size(s)</source>
        <translation>
            <numerusform>%n other size</numerusform>
            <numerusform>%n other sizes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n site(s)</source>
        <translation>
            <numerusform>%n site</numerusform>
            <numerusform>%n sites</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other file(s) skipped</source>
        <translation>
            <numerusform>%n other file skipped</numerusform>
            <numerusform>%n other files skipped</numerusform>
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
        <source>(%n name(s) without a match)</source>
        <translation>
            <numerusform>(%n name without a match)</numerusform>
            <numerusform>(%n names without a match)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::LessonBar</name>
    <message numerus="yes">
        <source>%n point(s) lower than you predicted: %1, not %2.</source>
        <translation>
            <numerusform>%n point lower than you predicted: %1, not %2.</numerusform>
            <numerusform>%n points lower than you predicted: %1, not %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n point(s) higher than you predicted: %1, not %2.</source>
        <translation>
            <numerusform>%n point higher than you predicted: %1, not %2.</numerusform>
            <numerusform>%n points higher than you predicted: %1, not %2.</numerusform>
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
        <source>Training continues in %n parts.</source>
        <translation>
            <numerusform>Training continues in %n part.</numerusform>
            <numerusform>Training continues in %n parts.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers are averaging their values.</source>
        <translation>
            <numerusform>%n worker is averaging its value.</numerusform>
            <numerusform>%n workers are averaging their values.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers train on their own data</source>
        <translation>
            <numerusform>%n worker trains on its own data</numerusform>
            <numerusform>%n workers train on their own data</numerusform>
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
