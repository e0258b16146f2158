<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.gossiplab.scenario+json">
    <comment>Gossip Lab scenario or run</comment>
    <comment xml:lang="ja">Gossip Lab のシナリオまたは実行結果</comment>
    <sub-class-of type="application/json"/>
    <icon name="gossiplab"/>
    <!-- Few of the files named so are ours: by this weight they stay JSON unless their beginning says otherwise. -->
    <glob pattern="*.json" weight="40"/>
    <magic priority="80">
      <match type="string" offset="0:16" value="&quot;schema_version&quot;">
        <match type="string" offset="16:4096" value="&quot;protocol&quot;"/>
      </match>
    </magic>
  </mime-type>
</mime-info>
