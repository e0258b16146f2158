# SPDX-License-Identifier: GPL-3.0-or-later
# resources/docs/CHANGELOG.md as a Debian changelog (-v form=debian -v maintainer='Name <address>') or as AppStream's releases
# (-v form=appstream). Read are "## VERSION (DATE)", "### Heading", "- point" and plain paragraphs, a line each.

function in_xml(text)
{
    gsub(/&/, "\\&amp;", text)
    gsub(/</, "\\&lt;", text)
    gsub(/>/, "\\&gt;", text)
    return text
}

# Words in lines of at most 80 characters, the first one after `first`, the others after as many blanks.
function wrapped(first, text,    words, count, i, line, result)
{
    count = split(text, words, " ")
    line = first words[1]
    for (i = 2; i <= count; ++i) {
        if (length(line) + 1 + length(words[i]) > 80) {
            result = result line "\n"
            line = sprintf("%" length(first) "s", "") words[i]
        } else {
            line = line " " words[i]
        }
    }
    return result line
}

function end_list()
{
    if (listing) {
        print "</ul>"
    }
    listing = 0
}

function end_release()
{
    if (date == "") {
        return
    }
    if (form == "debian") {
        ("LC_ALL=C date -u -R -d " date) | getline stamp
        print "\n -- " maintainer "  " stamp "\n"
    } else {
        end_list()
        print "</description></release>"
    }
}

/^## [0-9]/ {
    end_release()
    date = $3
    between = ""
    gsub(/[()]/, "", date)
    if (form == "debian") {
        print "gossiplab (" $2 ") stable; urgency=medium\n"
    } else {
        print "<release version=\"" $2 "\" date=\"" date "\"><description>"
    }
    next
}

date == "" || /^$/ { next }

{
    gsub(/`/, "")
    point = sub(/^- /, "")
    heading = sub(/^### /, "")
    if (form == "debian") {
        print heading ? between "  [ " $0 " ]" : wrapped("  * ", $0)
        between = "\n"
    } else if (point) {
        print (listing ? "" : "<ul>") "<li>" in_xml($0) "</li>"
        listing = 1
    } else {
        end_list()
        print "<p>" in_xml($0) "</p>"
    }
}

END { end_release() }
