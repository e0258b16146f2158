#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts the program of the same name in the tarball's libexec. A symbolic link to this script works too.
self=$(readlink -f "$0")
root=${self%/bin/*}
program=${self##*/}

# The variables below would break a PDF viewer or a browser, so these are started through a helper that restores them.
if command -v xdg-open >/dev/null; then
    GOSSIPLAB_USER_ENVIRONMENT=$(export -p)
    export GOSSIPLAB_USER_ENVIRONMENT PATH="$root/libexec/helpers:$PATH"
fi
export GCONV_PATH="$root/lib/gconv"
export FONTCONFIG_FILE="$root/share/fonts/fonts.conf"
if [ "$program" = gossiplab-cli ]; then
    # Qt reads qt.conf only in an application object, which the command line does not have while it decodes images.
    export QT_PLUGIN_PATH="$root/plugins"
else
    # The plugins of another Qt installation would not fit the bundled libraries.
    unset QT_PLUGIN_PATH QT_QPA_PLATFORM_PLUGIN_PATH
    # The keyboard layout comes from the X server, but libxkbcommon refuses to start without a data folder.
    [ -d /usr/share/X11/xkb ] || export XKB_CONFIG_ROOT="${XKB_CONFIG_ROOT:-$root/share}"
fi
exec "$root/libexec/$program" --library-path "$root/lib" --argv0 "$root/libexec/$program" "$root/libexec/$program.bin" "$@"
