<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ja_JP">
<context>
    <name>ChartContents</name>
    <message>
        <source>server’s model</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>averaged model</source>
        <translation>共同モデル</translation>
    </message>
    <message>
        <source>true mean</source>
        <translation>真の平均</translation>
    </message>
    <message>
        <source>formula</source>
        <translation>式</translation>
    </message>
    <message>
        <source>test loss</source>
        <translation>テスト損失</translation>
    </message>
    <message>
        <source>budget: %1</source>
        <translation>上限：%1通</translation>
    </message>
    <message>
        <source>sent: %1</source>
        <translation>送信：%1通</translation>
    </message>
    <message>
        <source>latest models</source>
        <translation>最新のモデル</translation>
    </message>
</context>
<context>
    <name>ConditionLabels</name>
    <message>
        <source>All sites: %1</source>
        <translation>全拠点：%1</translation>
    </message>
</context>
<context>
    <name>CropDialog</name>
    <message>
        <source>Crop the images</source>
        <translation>画像の切り抜き</translation>
    </message>
    <message>
        <source>Drag a rectangle around the area in which defects can occur. The model sees only this area of every image, and so in more detail. The arrow keys move the rectangle, and with Shift they resize it.</source>
        <translation>欠陥が発生しうる範囲をドラッグして囲んでください。モデルはすべての画像でこの範囲だけを、より細かく見ます。矢印キーで移動、Shift＋矢印キーで大きさを変更できます。</translation>
    </message>
    <message>
        <source>Crop rectangle</source>
        <translation>切り抜く範囲</translation>
    </message>
    <message>
        <source>Next image</source>
        <translation>次の画像</translation>
    </message>
    <message>
        <source>Whole image</source>
        <translation>画像全体</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>適用</translation>
    </message>
</context>
<context>
    <name>ImageActions</name>
    <message>
        <source>Copy image</source>
        <translation>画像をコピー</translation>
    </message>
    <message>
        <source>Save image…</source>
        <translation>画像を保存…</translation>
    </message>
</context>
<context>
    <name>ReplicaPainter</name>
    <message>
        <source>Has all classes</source>
        <translation>全クラスを保有</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between the names of classes</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>切断中</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Training loss: %1</source>
        <translation>学習時の損失：%1</translation>
    </message>
    <message>
        <source>Steps: %1</source>
        <translation>ステップ数：%1</translation>
    </message>
    <message>
        <source>Distance from the mean: %1</source>
        <translation>平均からの距離：%1</translation>
    </message>
    <message>
        <source>Has no defects</source>
        <translation>不良画像なし</translation>
    </message>
    <message>
        <source>Has seen: %1</source>
        <translation>自前の画像：%1</translation>
    </message>
    <message>
        <source>Weight w: %1</source>
        <translation>重み w：%1</translation>
    </message>
    <message>
        <source>slow (1/%1)</source>
        <translation>低速（1/%1）</translation>
    </message>
    <message>
        <source>Test points</source>
        <translation>テスト用の点</translation>
    </message>
    <message>
        <source>Server’s model</source>
        <translation>サーバーのモデル</translation>
    </message>
    <message>
        <source>Averaged model</source>
        <translation>共同モデル</translation>
    </message>
    <message>
        <source>Largest group</source>
        <translation>最大のグループ</translation>
    </message>
    <message>
        <source>Preparing…</source>
        <translation>準備中…</translation>
    </message>
    <message>
        <source>no contact</source>
        <translation>応答なし</translation>
    </message>
    <message>
        <source>link down</source>
        <translation>回線断</translation>
    </message>
</context>
<context>
    <name>RunComparison</name>
    <message>
        <source>τ = %1</source>
        <translation>τ = %1</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1（ほか%2件）</translation>
    </message>
    <message>
        <source>no faults</source>
        <translation>障害なし</translation>
    </message>
    <message>
        <source>equal</source>
        <translation>均一</translation>
    </message>
    <message>
        <source>Slowed</source>
        <translation>スロー</translation>
    </message>
    <message>
        <source>Full speed</source>
        <translation>最高速</translation>
    </message>
    <message>
        <source>Simulated</source>
        <translation>シミュレーション</translation>
    </message>
    <message>
        <source>Several PCs</source>
        <translation>複数台のPC</translation>
    </message>
    <message>
        <source>Same mix for all</source>
        <translation>均等</translation>
    </message>
    <message>
        <source>Unequal classes</source>
        <translation>クラスに偏り</translation>
    </message>
    <message>
        <source>By site</source>
        <translation>拠点ごと</translation>
    </message>
    <message>
        <source>By region</source>
        <translation>区域ごと</translation>
    </message>
    <message>
        <source>By class</source>
        <translation>クラスごと</translation>
    </message>
    <message>
        <source>One number each</source>
        <translation>各PCに数値1つ</translation>
    </message>
</context>
<context>
    <name>RunLauncher</name>
    <message>
        <source>%1 was not started, because a race needs the same PCs for both runs.</source>
        <translation>2つの実行には同じPCが必要なため、%1は開始しませんでした。</translation>
    </message>
</context>
<context>
    <name>RunTexts</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 Mbit/s</source>
        <translation>%1 Mbit/s</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>無制限</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>%1 workers</source>
        <translation>%1台</translation>
    </message>
    <message>
        <source>p = %1</source>
        <translation>p = %1</translation>
    </message>
    <message>
        <source>%1 disconnected</source>
        <translation>%1を切断</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between the differences of a run</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>Nothing moves: every worker is waiting or down.</source>
        <translation>すべてのPCが待機中か停止中のため、学習が進みません。</translation>
    </message>
    <message>
        <source>Down: %1. The others go on.</source>
        <translation>%1が停止しました。ほかは学習を続けます。</translation>
    </message>
    <message>
        <source>Disconnected: %1. No models cross the gap.</source>
        <translation>%1を切断しました。モデルは行き来できません。</translation>
    </message>
    <message>
        <source>Slowed down: %1.</source>
        <translation>%1が低速になっています。</translation>
    </message>
    <message>
        <source>All workers are running and connected again.</source>
        <translation>すべて復旧し、再びつながりました。</translation>
    </message>
    <message>
        <source>own model</source>
        <translation>自分のモデル</translation>
    </message>
    <message>
        <source>received model</source>
        <translation>受信したモデル</translation>
    </message>
    <message>
        <source>%1 receives from %2: %3</source>
        <translation>%1が%2から受信：%3</translation>
    </message>
    <message>
        <source>%1 mixes in the mean of %2: %3</source>
        <translation>%1が%2の平均を取り込み：%3</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ</translation>
    </message>
    <message>
        <source>Synchronous</source>
        <translation>同期</translation>
    </message>
    <message>
        <source>%1: failed.</source>
        <translation>%1：失敗しました。</translation>
    </message>
    <message>
        <source>%1: every worker is waiting or down.</source>
        <translation>%1：すべてのPCが待機中または停止中です。</translation>
    </message>
    <message>
        <source>%1: %2 after %3.</source>
        <translation>%1：%3で%2に到達しました。</translation>
    </message>
    <message>
        <source>%1: %2 not reached.</source>
        <translation>%1：%2に到達しませんでした。</translation>
    </message>
    <message>
        <source>%1: the mean went from %2 to %3.</source>
        <translation>%1：平均は%2から%3になりました。</translation>
    </message>
    <message>
        <source>%1: %2 reached, but lost again.</source>
        <translation>%1：%2に到達しましたが、維持できませんでした。</translation>
    </message>
    <message>
        <source>%1: stopped before %2.</source>
        <translation>%1：%2に到達する前に中止しました。</translation>
    </message>
    <message>
        <source>%1 packet loss</source>
        <translation>パケット損失%1</translation>
    </message>
    <message>
        <source>%1 dropped messages</source>
        <translation>メッセージの破棄%1</translation>
    </message>
    <message>
        <source>1 worker</source>
        <translation>PC 1台</translation>
    </message>
    <message>
        <source>Alone</source>
        <translation>単独では</translation>
    </message>
    <message>
        <source>With %1</source>
        <translation>%1では</translation>
    </message>
    <message>
        <source>%1 and %2 of traffic</source>
        <translation>%1・通信量%2</translation>
    </message>
    <message>
        <source>%1, the workers reached %2 after %3, and ended at %4.</source>
        <translation>%1、%3で%2に達し、最後は%4でした。</translation>
    </message>
    <message>
        <source>%1, the workers ended at %2 after %3.</source>
        <translation>%1、%3で最後は%2でした。</translation>
    </message>
    <message>
        <source>no contact with %1, so this PC only</source>
        <translation>%1と通信できず、このPCのみの値</translation>
    </message>
    <message>
        <source>no contact with %1</source>
        <translation>%1と通信できず</translation>
    </message>
    <message>
        <source>%1, this PC ended at %2.</source>
        <translation>%1、このPCの最終結果は%2でした。</translation>
    </message>
    <message>
        <source>No contact with %1. This PC goes on.</source>
        <translation>%1と通信できません。このPCは学習を続けます。</translation>
    </message>
    <message>
        <source>%1, the workers reached %2 after %3.</source>
        <translation>%1、%3で%2に達しました。</translation>
    </message>
    <message>
        <source>images/s</source>
        <translation>枚/秒</translation>
    </message>
    <message>
        <source>samples/s</source>
        <translation>件/秒</translation>
    </message>
    <message>
        <source>%1, while %2.</source>
        <translation>%1。%2。</translation>
    </message>
    <message>
        <source>%1 reached %2 after %3</source>
        <translation>%1は%3で%2に達しました</translation>
    </message>
    <message>
        <source>%1 ended at %2</source>
        <translation>「%1」の最終結果は%2でした</translation>
    </message>
    <message>
        <source>This PC’s processor is the limit. Use fewer workers, or set Pace to Simulated.</source>
        <translation>このPCのCPU性能が上限です。台数を減らすか、「ペース」を「シミュレーション」にしてください。</translation>
    </message>
    <message>
        <source>Yes, each learned from the others: %1, while %2.</source>
        <translation>はい、互いに学べました。%1。%2。</translation>
    </message>
    <message>
        <source>%1, the model misses %2 of %3 defects at %4 false alarms, after %5.</source>
        <translation>%1、%5の後、過検出率%4で不良%3件のうち%2件を見逃します。</translation>
    </message>
    <message>
        <source>%1 moves toward the mean of its %2 neighbors, which is %3: %4</source>
        <translation>%1は、隣の%2台の平均（%3）に近づきます：%4</translation>
    </message>
    <message>
        <source>%1 and %2 average their models: %3</source>
        <translation>%1と%2がモデルを平均します：%3</translation>
    </message>
    <message>
        <source>%1 and %2 average. %1 takes %3, and %2 goes from %4 to %5. The sum stays.</source>
        <translation>%1と%2が平均をとります。%1は%3、%2は%4から%5になり、合計は変わりません。</translation>
    </message>
    <message>
        <source>%2 pushes to %1 with half of its weight. That makes up %4 of the receiver’s new weight, so it takes %3</source>
        <translation>%2が%1へ、重みの半分と一緒にプッシュします。これは受信側の新しい重みの%4にあたるため、%3</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%2から%1</translation>
    </message>
    <message>
        <source>Training stood still at times, and the workers waited for %1 in all.</source>
        <translation>学習が止まった時間があり、ワーカーは合計%1待ちました。</translation>
    </message>
    <message>
        <source>%1: %2 only at the end.</source>
        <translation>%1：%2に達したのは終了時のみです。</translation>
    </message>
    <message>
        <source>After reaching %1, it fell to %2 for a while.</source>
        <translation>%1に達した後、一時%2まで下がりました。</translation>
    </message>
    <message>
        <source>%1 finds %2 of the defects</source>
        <translation>「%1」は不良の%2を検出しました</translation>
    </message>
</context>
<context>
    <name>SiteQuestion</name>
    <message>
        <source>Site</source>
        <translation>拠点</translation>
    </message>
</context>
<context>
    <name>engine</name>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1を読み込めません：%2</translation>
    </message>
    <message>
        <source>%1 has damaged gzip data; copy or download it again</source>
        <translation>%1の圧縮データ（gzip）が破損しています。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>There is no file %1</source>
        <translation>ファイル%1がありません</translation>
    </message>
    <message>
        <source>%1 is not a file</source>
        <translation>%1はファイルではありません</translation>
    </message>
    <message>
        <source>Not enough memory to read %1</source>
        <translation>%1を読むにはメモリが足りません</translation>
    </message>
    <message>
        <source>There is no file %1 or %1.gz in %2</source>
        <translation>%2に%1も%1.gzもありません</translation>
    </message>
    <message>
        <source>Fashion-MNIST (clothing, 10 classes)</source>
        <translation>Fashion-MNIST（衣料品、10クラス）</translation>
    </message>
    <message>
        <source>T-shirt/top</source>
        <translation>Tシャツ</translation>
    </message>
    <message>
        <source>Trouser</source>
        <translation>ズボン</translation>
    </message>
    <message>
        <source>Pullover</source>
        <translation>プルオーバー</translation>
    </message>
    <message>
        <source>Dress</source>
        <translation>ワンピース</translation>
    </message>
    <message>
        <source>Coat</source>
        <translation>コート</translation>
    </message>
    <message>
        <source>Sandal</source>
        <translation>サンダル</translation>
    </message>
    <message>
        <source>Shirt</source>
        <translation>シャツ</translation>
    </message>
    <message>
        <source>Sneaker</source>
        <translation>スニーカー</translation>
    </message>
    <message>
        <source>Bag</source>
        <translation>バッグ</translation>
    </message>
    <message>
        <source>Ankle boot</source>
        <translation>ショートブーツ</translation>
    </message>
    <message>
        <source>Stripes (generated, 4 classes)</source>
        <translation>しま模様（自動生成、4クラス）</translation>
    </message>
    <message>
        <source>%1 is empty: its header says 0 entries</source>
        <translation>%1は空です（0件と書かれています）</translation>
    </message>
    <message>
        <source>%1 is not an IDX file of labels: it starts with %2 instead of %3</source>
        <translation>%1はラベルのIDXファイルではありません（先頭が%3でなく%2です）</translation>
    </message>
    <message>
        <source>horizontal</source>
        <translation>横</translation>
    </message>
    <message>
        <source>vertical</source>
        <translation>縦</translation>
    </message>
    <message>
        <source>rising</source>
        <translation>右上がり</translation>
    </message>
    <message>
        <source>falling</source>
        <translation>右下がり</translation>
    </message>
    <message>
        <source>%1: %2; its folder does not exist or was removed</source>
        <translation>%1：%2。フォルダーが存在しないか、削除されています</translation>
    </message>
    <message>
        <source>The target accuracy was reached.</source>
        <translation>目標正解率に到達しました。</translation>
    </message>
    <message>
        <source>This workload trains no network, so there is no model to export.</source>
        <translation>この実行はモデルを学習しないため、エクスポートできるモデルはありません。</translation>
    </message>
    <message>
        <source>This workload trains no network, so there is nothing to evaluate.</source>
        <translation>この実行はモデルを学習しないため、評価できません。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Skew (Dirichlet α)</source>
        <translation>偏り（ディリクレα）</translation>
    </message>
    <message>
        <source>Shards per worker</source>
        <translation>1台あたりのシャード数</translation>
    </message>
    <message>
        <source>Classes per worker</source>
        <translation>1台あたりのクラス数</translation>
    </message>
    <message>
        <source>Format version</source>
        <translation>形式のバージョン</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>シード</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>実行内容</translation>
    </message>
    <message>
        <source>Label noise</source>
        <translation>ラベルノイズ</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>モデル</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>帯域幅</translation>
    </message>
    <message>
        <source>Mbit/s</source>
        <translation>Mbit/s</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>再送制御</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>時間の基準</translation>
    </message>
    <message>
        <source>epochs</source>
        <translation>エポック</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>ステップ</translation>
    </message>
    <message>
        <source>Stop at accuracy</source>
        <translation>終了条件の正解率</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>プロトコル</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>トポロジー</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>遅延</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>ジッター</translation>
    </message>
    <message>
        <source>Warm-up</source>
        <translation>ウォームアップ</translation>
    </message>
    <message>
        <source>Schedule length</source>
        <translation>スケジュールの長さ</translation>
    </message>
    <message>
        <source>Precision</source>
        <translation>適合率</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>ワーカー</translation>
    </message>
    <message>
        <source>Learning rate</source>
        <translation>学習率</translation>
    </message>
    <message>
        <source>Momentum</source>
        <translation>モーメンタム</translation>
    </message>
    <message>
        <source>Nesterov momentum</source>
        <translation>Nesterovモーメンタム</translation>
    </message>
    <message>
        <source>Weight decay</source>
        <translation>重み減衰</translation>
    </message>
    <message>
        <source>Label smoothing</source>
        <translation>ラベル平滑化</translation>
    </message>
    <message>
        <source>Gradient clipping</source>
        <translation>勾配クリッピング</translation>
    </message>
    <message>
        <source>Sampling</source>
        <translation>サンプリング</translation>
    </message>
    <message>
        <source>CIFAR-10 (animals and vehicles, 10 classes)</source>
        <translation>CIFAR-10（動物と乗り物、10クラス）</translation>
    </message>
    <message>
        <source>dataset.path: there is no folder or file %1</source>
        <translation>dataset.path：%1が見つかりません</translation>
    </message>
    <message>
        <source>There is no file %1 in %2; CIFAR-10 has data_batch_1.bin to data_batch_5.bin and test_batch.bin</source>
        <translation>%2に%1がありません。CIFAR-10はdata_batch_1.bin～data_batch_5.binとtest_batch.binからなります</translation>
    </message>
    <message>
        <source>airplane</source>
        <translation>飛行機</translation>
    </message>
    <message>
        <source>automobile</source>
        <translation>自動車</translation>
    </message>
    <message>
        <source>bird</source>
        <translation>鳥</translation>
    </message>
    <message>
        <source>cat</source>
        <translation>猫</translation>
    </message>
    <message>
        <source>deer</source>
        <translation>鹿</translation>
    </message>
    <message>
        <source>dog</source>
        <translation>犬</translation>
    </message>
    <message>
        <source>frog</source>
        <translation>カエル</translation>
    </message>
    <message>
        <source>horse</source>
        <translation>馬</translation>
    </message>
    <message>
        <source>ship</source>
        <translation>船</translation>
    </message>
    <message>
        <source>truck</source>
        <translation>トラック</translation>
    </message>
    <message>
        <source>Random crop</source>
        <translation>ランダム切り抜き</translation>
    </message>
    <message>
        <source>pixels</source>
        <translation>画素</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>回線</translation>
    </message>
    <message>
        <source>For %1: %2</source>
        <translation>%1の設定：%2</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>無制限</translation>
    </message>
    <message>
        <source>Compression</source>
        <translation>通信の圧縮</translation>
    </message>
    <message>
        <source>%1: &quot;currency&quot; must be a text of at most %2 characters, such as &quot;JPY&quot;.</source>
        <translation>%1：&quot;currency&quot;には&quot;JPY&quot;のような%2文字以内の文字列を指定してください。</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; must be a number from 0 to %3.</source>
        <translation>%1：&quot;%2&quot;には0から%3までの数を指定してください。</translation>
    </message>
    <message>
        <source>%1 cannot be read as a prices file, which is a small JSON object such as %2.</source>
        <translation>%1を単価ファイルとして読み込めません。単価ファイルは%2のような小さなJSONオブジェクトです。</translation>
    </message>
    <message>
        <source>The predictions in %1 are missing or damaged.</source>
        <translation>判定結果のファイル%1がないか、破損しています。</translation>
    </message>
    <message>
        <source>classes</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>The learning rate schedule of the run in %1 ends at %2, so the length of the run cannot change; start a new run with the new limit, or with a fixed length in training.schedule.epochs</source>
        <translation>%1の実行は学習率のスケジュールが%2で終わるため、学習の長さは変えられません。新しい上限を設定するか、training.schedule.epochsで長さを固定して、新しい実行を始めてください</translation>
    </message>
    <message>
        <source>%1: %2; the file was removed</source>
        <translation>%1：%2。ファイルは削除されています</translation>
    </message>
    <message>
        <source>%1 gets no verdict: it diverged in %2 of %3 runs.</source>
        <translation>%1は%3回中%2回で発散したため、判定の対象外です。</translation>
    </message>
    <message>
        <source>Only %1 seeds were run, which is too few to estimate the run-to-run variance.</source>
        <translation>試行は%1回のみで、結果のばらつきを推定するには不足しています。</translation>
    </message>
    <message>
        <source>Traffic to target</source>
        <translation>目標到達までの通信量</translation>
    </message>
    <message>
        <source>%1 is a zip archive, not a table; unpack it and choose the file inside</source>
        <translation>%1は表ではなくzipファイルです。展開して、中のファイルを選んでください</translation>
    </message>
    <message>
        <source>%1 is an incomplete or damaged workbook; copy it again, or open it in Excel and save the table as CSV or .xlsx</source>
        <translation>%1は不完全か、破損しているブックです。コピーし直すか、Excelで開いて表をCSVまたは.xlsxで保存してください</translation>
    </message>
    <message>
        <source>Only the sheet &quot;%1&quot; is read</source>
        <translation>シート「%1」だけを読みます</translation>
    </message>
    <message>
        <source>Sheet</source>
        <translation>シート</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is missing; the model was trained with it</source>
        <translation>「%1」の列がありません。このモデルの学習に使われた列です</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is missing</source>
        <translation>「%1」がありません</translation>
    </message>
    <message>
        <source>tab</source>
        <translation>タブ</translation>
    </message>
    <message>
        <source>At only one of %1 and %2, the column &quot;%3&quot; has large numbers with tiny differences. Subtract the nominal value from it on all PCs.</source>
        <translation>%1と%2の一方だけで、列「%3」の値が大きく、その差がごくわずかです。すべてのPCで、この列から基準値を引いてください。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which is an overload or error code</source>
        <translation>「%1」の「%2」はオーバーレンジ値またはエラーコードです</translation>
    </message>
    <message>
        <source>The image is far darker or brighter than the training images; check the lighting</source>
        <translation>学習に使った画像より極端に暗いか、明るい画像です。照明を確認してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which did not occur in training</source>
        <translation>「%1」の「%2」は学習データになかった値です</translation>
    </message>
    <message>
        <source>the model&apos;s output is not a number; its training may have diverged</source>
        <translation>モデルの出力が数値ではありません。学習が発散した可能性があります</translation>
    </message>
    <message>
        <source>training data</source>
        <translation>学習データ</translation>
    </message>
    <message>
        <source>test data</source>
        <translation>テストデータ</translation>
    </message>
    <message>
        <source>MNIST (handwritten digits, 10 classes)</source>
        <translation>MNIST（手書き数字、10クラス）</translation>
    </message>
    <message>
        <source>Put the four IDX files of MNIST into the folder mnist of %1.</source>
        <translation>MNISTの4つのIDXファイルを、%1の中のフォルダーmnistに置いてください。</translation>
    </message>
    <message>
        <source>Digits (handwritten, 10 classes)</source>
        <translation>数字（手書き、10クラス）</translation>
    </message>
    <message>
        <source>Surface inspection (synthetic, 5 classes)</source>
        <translation>表面検査（合成画像、5クラス）</translation>
    </message>
    <message>
        <source>The format HEIC is not supported; convert the file to JPEG, or set the phone&apos;s camera to save JPEG (&quot;Most Compatible&quot;)</source>
        <translation>HEIC形式には対応していません。JPEGに変換するか、スマートフォンのカメラをJPEGで保存する設定（「互換性優先」）にしてください</translation>
    </message>
    <message>
        <source>The format %1 is not supported; convert the file to JPEG, PNG or TIFF</source>
        <translation>%1形式には対応していません。JPEG、PNG、TIFFのいずれかに変換してください</translation>
    </message>
    <message>
        <source>This variant of the format is not supported (%1); save the image as PNG or as uncompressed gray or RGB TIFF</source>
        <translation>この保存方式には対応していません（%1）。PNGか、非圧縮のグレーまたはRGBのTIFFで保存してください</translation>
    </message>
    <message>
        <source>No pixel of the image has a value: all are NaN or infinite. Check the measurement</source>
        <translation>値のある画素がありません。すべてNaNか無限大です。測定を確認してください</translation>
    </message>
    <message>
        <source>The image is saved with another bit depth (%1) than the training images; set the camera or its software to the pixel format that was used for training</source>
        <translation>画像のビット深度（%1）が学習に使った画像と異なります。カメラや撮影ソフトの画素形式を学習時と同じ設定にしてください</translation>
    </message>
    <message>
        <source>A large part of the image has one constant value, unlike the training images; check for an incomplete frame or a covered lens</source>
        <translation>画像の広い範囲が同じ値で、学習に使った画像と異なります。画像の転送が途切れていないか、レンズがふさがれていないか確認してください</translation>
    </message>
    <message>
        <source>The image has only %1 × %2 pixels, far fewer than the model&apos;s input of %3 × %4; check that it is not a thumbnail</source>
        <translation>画像が%1×%2画素しかなく、モデルの入力（%3×%4）よりはるかに小さくなっています。サムネイルでないか確認してください</translation>
    </message>
    <message>
        <source>floating-point numbers</source>
        <translation>浮動小数点数</translation>
    </message>
    <message>
        <source>32 bits</source>
        <translation>32ビット</translation>
    </message>
    <message>
        <source>10 to 16 bits</source>
        <translation>10～16ビット</translation>
    </message>
    <message>
        <source>8 bits</source>
        <translation>8ビット</translation>
    </message>
    <message>
        <source>The pixel values, %1 to %2, lie far outside the range of the training images, %3 to %4; check the exposure and the unit</source>
        <translation>画素値（%1～%2）が、学習に使った画像の範囲（%3～%4）から大きく外れています。露光と単位を確認してください</translation>
    </message>
    <message>
        <source>The file has further pages, frames or channels; only its first image was judged</source>
        <translation>ファイルにほかのページ、フレーム、またはチャンネルがあります。最初の画像だけを判定しました</translation>
    </message>
    <message>
        <source>Some pixels have no value (NaN or infinite)</source>
        <translation>値のない画素（NaNまたは無限大）があります</translation>
    </message>
    <message>
        <source>Files with further pages, frames or channels that are not used: %1. Only the first image of each file is read. If a defect shows in the others, save those as files of their own</source>
        <translation>使われないページ、フレーム、チャンネルのあるファイル：%1件。各ファイルの最初の画像だけを読み込みます。ほかの部分に欠陥が写っている場合は、別のファイルとして保存してください</translation>
    </message>
    <message>
        <source>Images with pixels that have no value (NaN or infinite): %1. These pixels get the lowest value of their image, or the highest for positive infinity</source>
        <translation>値のない画素（NaNまたは無限大）を含む画像：%1枚。これらの画素は、その画像の最小値で補います。正の無限大は最大値で補います</translation>
    </message>
    <message>
        <source>In images of more than 8 bits, the value %1 becomes black and %2 becomes white</source>
        <translation>8ビットを超える画像では、画素値%1を黒、%2を白とします</translation>
    </message>
    <message>
        <source>The file is empty</source>
        <translation>ファイルが空です</translation>
    </message>
    <message>
        <source>good</source>
        <translation>良品</translation>
    </message>
    <message>
        <source>scratch</source>
        <translation>傷</translation>
    </message>
    <message>
        <source>dent</source>
        <translation>へこみ</translation>
    </message>
    <message>
        <source>stain</source>
        <translation>汚れ</translation>
    </message>
    <message>
        <source>pits</source>
        <translation>ピンホール</translation>
    </message>
    <message>
        <source>Surface: camera noise</source>
        <translation>表面検査：カメラノイズ</translation>
    </message>
    <message>
        <source>Evaluation metric</source>
        <translation>評価指標</translation>
    </message>
    <message>
        <source>Random shift</source>
        <translation>ランダム平行移動</translation>
    </message>
    <message>
        <source>Random brightness</source>
        <translation>ランダム輝度変化</translation>
    </message>
    <message>
        <source>Random contrast</source>
        <translation>ランダムコントラスト変化</translation>
    </message>
    <message>
        <source>it is not a file</source>
        <translation>ファイルではありません</translation>
    </message>
    <message>
        <source>its class is left out</source>
        <translation>クラスが除外されています</translation>
    </message>
    <message>
        <source>it is larger than %1 bytes</source>
        <translation>%1バイトを超えています</translation>
    </message>
    <message>
        <source>The file</source>
        <translation>このファイル</translation>
    </message>
    <message>
        <source>%1 is only a Git LFS pointer; fetch the file itself with &quot;git lfs pull&quot;</source>
        <translation>%1はGit LFSのポインターです。「git lfs pull」でファイル本体を取得してください</translation>
    </message>
    <message>
        <source>%1 is empty; copy, download or save it again</source>
        <translation>%1は空です。コピー、ダウンロード、または保存をやり直してください</translation>
    </message>
    <message>
        <source>The folder %1 cannot be read: %2</source>
        <translation>フォルダー%1を読み込めません：%2</translation>
    </message>
    <message>
        <source>it cannot be read: %1</source>
        <translation>読み込めません：%1</translation>
    </message>
    <message>
        <source>it was changed while the folder was read; open the folder again</source>
        <translation>フォルダーの読み込み中に変更されました。フォルダーを開き直してください</translation>
    </message>
    <message>
        <source>%1 was changed while it was read</source>
        <translation>%1は読み込み中に変更されました</translation>
    </message>
    <message>
        <source>it is the mask of another image</source>
        <translation>ほかの画像のマスクです</translation>
    </message>
    <message>
        <source>its name does not match the class pattern</source>
        <translation>ファイル名がクラスのパターンに一致しません</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; is not a regular expression with one group in parentheses; an example is ^([^_]+)_, which finds abc in abc_0012.png</source>
        <translation>%1：「%2」は、かっこのグループを1つ含む正規表現ではありません。例の^([^_]+)_は、abc_0012.pngからabcを見つけます</translation>
    </message>
    <message>
        <source>Encoding</source>
        <translation>文字コード</translation>
    </message>
    <message>
        <source>Keep similar samples together</source>
        <translation>類似データをまとめる</translation>
    </message>
    <message>
        <source>Good class</source>
        <translation>良品クラス</translation>
    </message>
    <message>
        <source>The data have changed since the runs in %1 were made; restore them or choose another folder</source>
        <translation>%1の実行後にデータが変更されています。データを元に戻すか、別のフォルダーを選択してください</translation>
    </message>
    <message>
        <source>%1 decides how results are measured, so it must be the same for all runs; set it in the scenario</source>
        <translation>%1は評価方法を決める設定のため、実行ごとには変更できません。シナリオで設定してください</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>%1 / %2ページ</translation>
    </message>
    <message>
        <source>The Excel file cannot be written: %1</source>
        <translation>Excelファイルを書き込めません：%1</translation>
    </message>
    <message>
        <source>%1 holds no tables (CSV files).</source>
        <translation>%1に表（CSVファイル）がありません。</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1に書き込めません：%2</translation>
    </message>
    <message>
        <source>The final %1 is %2.</source>
        <translation>最終%1は%2です。</translation>
    </message>
    <message>
        <source>Validation set</source>
        <translation>検証データ</translation>
    </message>
    <message>
        <source>The model is not fit for use, whatever its accuracy suggests.</source>
        <translation>正解率の値にかかわらず、このモデルは実用に適しません。</translation>
    </message>
    <message>
        <source>not learned</source>
        <translation>学習不成立</translation>
    </message>
    <message>
        <source>Site</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>Test samples</source>
        <translation>テストデータ数</translation>
    </message>
    <message>
        <source>%1 (not included)</source>
        <translation>%1（平均化に不参加）</translation>
    </message>
    <message>
        <source>Partial model: its final averaging did not include %1.</source>
        <translation>部分モデルです。最終平均化に%1が含まれていません。</translation>
    </message>
    <message>
        <source>Partial model: its final averaging did not include %1, and it is untested there. Before you use it there, train again with all PCs connected.</source>
        <translation>部分モデルです。最終平均化に%1が含まれておらず、その拠点ではテストされていません。その拠点で使う前に、すべてのPCを接続して学習し直してください。</translation>
    </message>
    <message>
        <source>Each site&apos;s own model</source>
        <translation>各拠点のモデル</translation>
    </message>
    <message>
        <source>%1 is damaged or from another version of Gossip Lab: &quot;%2&quot; is missing or invalid.</source>
        <translation>%1は破損しているか、別のバージョンのGossip Labのものです。「%2」がないか、値が正しくありません。</translation>
    </message>
    <message>
        <source>%1 is damaged, so the results per site are unknown, and the model may be partial.</source>
        <translation>%1が破損しているため、拠点別の結果は不明です。モデルは部分モデルの可能性があります。</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>通信量</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>未到達</translation>
    </message>
    <message>
        <source>Test data</source>
        <translation>テストデータ</translation>
    </message>
    <message>
        <source>Study result</source>
        <translation>導入評価の結果</translation>
    </message>
    <message>
        <source>Sample counts</source>
        <translation>データ件数</translation>
    </message>
    <message>
        <source>95 % confidence interval</source>
        <translation>95%信頼区間</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Time to %1</source>
        <translation>目標%1までの時間</translation>
    </message>
    <message>
        <source>Missed defects</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>False alarms</source>
        <translation>過検出</translation>
    </message>
    <message>
        <source>Time to %1 [s]</source>
        <translation>%1到達までの時間［秒］</translation>
    </message>
    <message>
        <source>Consensus distance</source>
        <translation>コンセンサス距離</translation>
    </message>
    <message>
        <source>%1 over time</source>
        <translation>%1の推移</translation>
    </message>
    <message>
        <source>%1 of %2 (%3)</source>
        <translation>%2個中%1個（%3）</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>How it was measured</source>
        <translation>測定条件</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>プログラム</translation>
    </message>
    <message>
        <source>Computer</source>
        <translation>PC</translation>
    </message>
    <message>
        <source>Your data.</source>
        <translation>お手持ちのデータ：</translation>
    </message>
    <message>
        <source>Privacy.</source>
        <translation>機密性：</translation>
    </message>
    <message>
        <source>Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>Faults.</source>
        <translation>障害：</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>Down: %1</source>
        <translation>停止中：%1</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>PCを停止</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1が停止</translation>
    </message>
    <message>
        <source>%1 slow</source>
        <translation>%1が低速</translation>
    </message>
    <message>
        <source>Link changed: %1</source>
        <translation>回線の状態を変更しました：%1</translation>
    </message>
    <message>
        <source>Network changed</source>
        <translation>ネットワーク変更</translation>
    </message>
    <message>
        <source>Network changed: %1</source>
        <translation>ネットワーク条件を変更しました：%1</translation>
    </message>
    <message>
        <source>%1 at normal speed</source>
        <translation>%1が通常速度</translation>
    </message>
    <message>
        <source>%1 sends noise</source>
        <translation>%1がノイズを送信</translation>
    </message>
    <message>
        <source>Time [s]</source>
        <translation>時間［秒］</translation>
    </message>
    <message>
        <source>Balanced accuracy</source>
        <translation>クラス平均正解率</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>正解率</translation>
    </message>
    <message>
        <source>This run has no best model, because it was not evaluated on a validation set. Set dataset.split.validation_share, for example to 0.15, and start a new run.</source>
        <translation>この実行は検証データで評価していないため、最良のモデルはありません。dataset.split.validation_shareを0.15などに設定して、新しく実行してください。</translation>
    </message>
    <message>
        <source>Try a tenth of the learning rate</source>
        <translation>学習率を10分の1にして再実行</translation>
    </message>
    <message>
        <source>%1 instead of %2.</source>
        <translation>%2から%1に変更します。</translation>
    </message>
    <message>
        <source>Try without momentum</source>
        <translation>モーメンタムなしで再実行</translation>
    </message>
    <message>
        <source>Try ten times the learning rate</source>
        <translation>学習率を10倍にして再実行</translation>
    </message>
    <message>
        <source>Try gradient clipping</source>
        <translation>勾配クリッピングを有効にして再実行</translation>
    </message>
    <message>
        <source>Limits the norm of each gradient to %1, so that one bad step cannot ruin the model.</source>
        <translation>勾配のノルムを%1までに抑え、1回の更新でモデルが壊れるのを防ぎます。</translation>
    </message>
    <message>
        <source>Try balanced sampling</source>
        <translation>クラス均等サンプリングで再実行</translation>
    </message>
    <message>
        <source>Draws rare classes more often. The largest class is %1 times the size of the smallest.</source>
        <translation>少ないクラスを多めに選んで学習します。最多のクラスは最少のクラスの%1倍あります。</translation>
    </message>
    <message>
        <source>Try without flipping the images</source>
        <translation>画像の反転なしで再実行</translation>
    </message>
    <message>
        <source>Flipping hides the difference between classes that are mirror images.</source>
        <translation>向きだけが違うクラスは、画像を反転すると見分けられなくなります。</translation>
    </message>
    <message>
        <source>Try round-robin GoSGD</source>
        <translation>ラウンドロビンGoSGDで再実行</translation>
    </message>
    <message>
        <source>Regular pushes to the peers in turn give all workers the same influence, which matters most on non-IID data.</source>
        <translation>一定の間隔で順番に送信し、各PCの影響を均等にします。非IID（データの偏り）の場合に特に有効です。</translation>
    </message>
    <message>
        <source>Train three times as long</source>
        <translation>学習を3倍に延長して再実行</translation>
    </message>
    <message>
        <source>This run ended after %1 steps.</source>
        <translation>今回は%1ステップで終了しました。</translation>
    </message>
    <message>
        <source>Try half as many workers</source>
        <translation>PCの台数を半分にして再実行</translation>
    </message>
    <message>
        <source>The training of this model diverged, so there is nothing to export.</source>
        <translation>このモデルは学習が発散したため、エクスポートできません。</translation>
    </message>
    <message>
        <source>The model has not learned.</source>
        <translation>モデルは学習できていません。</translation>
    </message>
    <message>
        <source>Find the data</source>
        <translation>データの場所を指定</translation>
    </message>
    <message>
        <source>Accuracy cannot be compared here: the models were tested on different data.</source>
        <translation>テストデータが異なるため、正解率は比較できません。</translation>
    </message>
    <message>
        <source>constant</source>
        <translation>一定</translation>
    </message>
    <message>
        <source>linear decay</source>
        <translation>線形減衰</translation>
    </message>
    <message>
        <source>shuffle</source>
        <translation>シャッフル</translation>
    </message>
    <message>
        <source>ring</source>
        <translation>リング</translation>
    </message>
    <message>
        <source>star</source>
        <translation>スター</translation>
    </message>
    <message>
        <source>none</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>, (comma)</source>
        <translation>,（カンマ）</translation>
    </message>
    <message>
        <source>; (semicolon)</source>
        <translation>;（セミコロン）</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>はい</translation>
    </message>
    <message>
        <source>no</source>
        <translation>いいえ</translation>
    </message>
    <message>
        <source>stretch</source>
        <translation>引き伸ばし</translation>
    </message>
    <message>
        <source>MLP (256, 128)</source>
        <translation>MLP（256、128）</translation>
    </message>
    <message>
        <source>EASGD-CNN (7 layers, slower)</source>
        <translation>EASGD-CNN（7層、低速）</translation>
    </message>
    <message>
        <source>balanced</source>
        <translation>クラス均等</translation>
    </message>
    <message>
        <source>accuracy</source>
        <translation>正解率</translation>
    </message>
    <message>
        <source>balanced accuracy</source>
        <translation>クラス平均正解率</translation>
    </message>
    <message>
        <source>Question %1</source>
        <translation>問%1</translation>
    </message>
    <message>
        <source>Further reading</source>
        <translation>参考文献</translation>
    </message>
    <message>
        <source>Seed %1</source>
        <translation>シード%1</translation>
    </message>
    <message>
        <source>Worksheet</source>
        <translation>ワークシート</translation>
    </message>
    <message>
        <source>Name: ______________________________    Date: ________________</source>
        <translation>氏名：______________________________&#x3000;&#x3000;日付：________________</translation>
    </message>
    <message>
        <source>Outer learning rate</source>
        <translation>外側の学習率</translation>
    </message>
    <message>
        <source>Outer momentum</source>
        <translation>外側のモーメンタム</translation>
    </message>
    <message>
        <source>Optimizer</source>
        <translation>オプティマイザー</translation>
    </message>
    <message>
        <source>That model is on another PC, and was not sent here.</source>
        <translation>このモデルは別のPCにあり、このPCには送信されていません。</translation>
    </message>
    <message>
        <source>dataset.import.categories: the column &quot;%1&quot; also has %2. List these too, or add &quot;*&quot; for all other values</source>
        <translation>dataset.import.categories：列「%1」には%2もあります。これらを追加するか、その他の値を表す「*」を加えてください</translation>
    </message>
    <message>
        <source>On several PCs the real network and clock replace these settings: %1.</source>
        <translation>複数台のPCでは実際の回線と時計を使うため、次の設定は使われません：%1。</translation>
    </message>
    <message>
        <source>Only %1 of the %2 PCs take part, because each needs a worker. Raise workers.count to use all.</source>
        <translation>PCごとにワーカーが必要なため、%2台のうち%1台だけが参加します。すべてを使うにはworkers.countを増やしてください。</translation>
    </message>
    <message>
        <source>yen</source>
        <translation>円</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>There is no result yet.</source>
        <translation>まだ結果はありません。</translation>
    </message>
    <message>
        <source>A study compares trained models; choose data or a scenario that trains one.</source>
        <translation>導入評価では学習済みモデルを比較します。データか、学習を行うシナリオを選択してください。</translation>
    </message>
    <message>
        <source>A study needs a training budget; set stop.steps or stop.epochs.</source>
        <translation>導入評価には学習量の指定が必要です。stop.stepsまたはstop.epochsを設定してください。</translation>
    </message>
    <message>
        <source>Centralized</source>
        <translation>1か所に集約して学習</translation>
    </message>
    <message>
        <source>The costs cover only missed defects and false alarms, not equipment or operation; today&apos;s cost includes the inspection itself.</source>
        <translation>費用は見逃しと過検出の分だけで、設備費や運用費は含みません。現在の費用には検査そのものの費用を含みます。</translation>
    </message>
    <message>
        <source>%1 is damaged: %2</source>
        <translation>%1が破損しています：%2</translation>
    </message>
    <message>
        <source>The costs assume %1 parts per month, of which %2 % are defective, %3 %5 for a missed defect and %4 %5 for a false alarm.</source>
        <translation>費用の前提は、月間の検査数%1個、不良率%2%、見逃し1件あたり%3%5、過検出1件あたり%4%5です。</translation>
    </message>
    <message>
        <source>One name per worker, separated by commas. Empty: workers are numbered.</source>
        <translation>PCごとの名前をカンマ区切りで入力します。空欄：番号を使います。</translation>
    </message>
    <message>
        <source>The classes at each site, numbered from 0. Example: A: 0-4; B: 5-9.</source>
        <translation>各拠点が持つクラスを、0から始まる番号で指定します。例：A: 0-4; B: 5-9</translation>
    </message>
    <message>
        <source>Epochs in ascending order, separated by commas. Example: 11, 13.</source>
        <translation>エポック数を昇順にカンマ区切りで入力します。例：11, 13</translation>
    </message>
    <message>
        <source>Directed links between workers, numbered from 0. Example: [0, 1], [1, 0] links two workers both ways.</source>
        <translation>送信元と送信先のPCを、0から始まる番号で指定します。例：[0, 1], [1, 0]で2台を双方向に接続します。</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>学習時間</translation>
    </message>
    <message>
        <source>Cannot write %1: %2. Choose a writable folder.</source>
        <translation>%1に書き込めません：%2。書き込み可能なフォルダーを選択してください。</translation>
    </message>
    <message>
        <source>%1 exists twice; remove one of the copies</source>
        <translation>%1が2つあります。どちらかを削除してください</translation>
    </message>
    <message>
        <source>%1 is not a CIFAR-10 batch: it must hold 1 to %2 whole records of %3 bytes; copy or download it again</source>
        <translation>%1はCIFAR-10のファイルではありません。1件%3バイトのデータが1～%2件必要です。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1 holds %2 images but %3 holds %4 labels; they do not belong together</source>
        <translation>%1の画像は%2枚、%3のラベルは%4個です。ファイルの組み合わせを確認してください</translation>
    </message>
    <message>
        <source>%1: training and test images differ in size</source>
        <translation>%1：学習用とテスト用で画像サイズが違います</translation>
    </message>
    <message>
        <source>%1 is truncated: it is shorter than its header says; copy or download it again</source>
        <translation>%1は途中で終わっています。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1: images of %2 × %3 pixels are not supported; each side must be between 1 and %4</source>
        <translation>%1：%2×%3画素の画像は使えません。縦横それぞれ1～%4画素です</translation>
    </message>
    <message>
        <source>%1 has images with %2 channels; IDX files must be grayscale, with 1 channel</source>
        <translation>%1の画像は%2チャンネルです。IDXファイルは、1チャンネルのグレースケール画像だけに対応しています</translation>
    </message>
    <message>
        <source>%1 is not an IDX file of images: it starts with %2 instead of %3</source>
        <translation>%1は画像のIDXファイルではありません（先頭が%3でなく%2です）</translation>
    </message>
    <message>
        <source>%1 holds %2 MB, more than the limit of %3 MB; limit the number of images</source>
        <translation>%1は%2 MBあり、上限の%3 MBを超えています。画像の枚数を制限してください</translation>
    </message>
    <message>
        <source>%1 is longer than its header says; it is damaged or the wrong file</source>
        <translation>%1のサイズがヘッダーの記載を超えています。破損しているか、別のファイルです</translation>
    </message>
    <message>
        <source>%1: label %2 of image %3 is out of range; the %4 classes have labels 0 to %5</source>
        <translation>%1：画像%3のラベル%2は範囲外です。%4クラスのラベルは0～%5です</translation>
    </message>
    <message>
        <source>70,000 grayscale images of clothing, 28 × 28 pixels, by Zalando Research. A standard benchmark for image classification.</source>
        <translation>衣料品のグレースケール画像70,000枚（28×28画素、Zalando Research）。画像認識の標準的なベンチマークです。</translation>
    </message>
    <message>
        <source>Install the package dataset-fashion-mnist (Debian, Ubuntu), or put the four IDX files into the folder fashion-mnist under the path in the environment variable GOSSIPLAB_DATA.</source>
        <translation>パッケージdataset-fashion-mnist（Debian、Ubuntu）をインストールするか、環境変数GOSSIPLAB_DATAが指すフォルダーの中のfashion-mnistに4つのIDXファイルを置いてください。</translation>
    </message>
    <message>
        <source>60,000 color photographs of animals and vehicles, 32 × 32 pixels, by A. Krizhevsky. Harder than Fashion-MNIST; suited to the model easgd-cnn.</source>
        <translation>動物と乗り物のカラー写真60,000枚（32×32画素、A. Krizhevsky）。Fashion-MNISTより難しく、モデルeasgd-cnnに向きます。</translation>
    </message>
    <message>
        <source>Put cifar-10-binary.tar.gz (the binary version from the CIFAR website) or the unpacked folder cifar-10-batches-bin into %1.</source>
        <translation>cifar-10-binary.tar.gz（公式サイトのバイナリ版）か、それを展開したフォルダーcifar-10-batches-binを%1に置いてください。</translation>
    </message>
    <message>
        <source>2,500 small noisy images of stripes in four directions, generated by the program. Needs no files and trains in seconds.</source>
        <translation>4方向のしま模様の小さな画像2,500枚を自動生成します。ファイルは不要で、数秒で学習できます。</translation>
    </message>
    <message>
        <source>70,000 grayscale images of handwritten digits, 28 × 28 pixels, by Y. LeCun, C. Cortes and C. Burges. Easier than Fashion-MNIST.</source>
        <translation>手書き数字のグレースケール画像70,000枚（28×28画素）。Y. LeCun、C. Cortes、C. Burges作。Fashion-MNISTよりやさしい課題です。</translation>
    </message>
    <message>
        <source>1,797 small handwritten digits, 8 × 8 pixels, by E. Alpaydin and C. Kaynak (UCI). Built in; trains in seconds.</source>
        <translation>小さな手書き数字1,797枚（8×8画素）。E. Alpaydin、C. Kaynak作（UCI）。内蔵データで、数秒で学習できます。</translation>
    </message>
    <message>
        <source>Synthetic images of brushed metal from the cameras of three factories, 64 × 64 pixels: good parts, scratches, dents, stains and pits. Needs no files.</source>
        <translation>3つの工場で撮影したヘアライン加工の金属を模した合成画像です（64×64画素）。良品、傷、へこみ、汚れ、ピンホールがあります。ファイルは不要です。</translation>
    </message>
    <message>
        <source>The files of Fashion-MNIST were not found. Install the package dataset-fashion-mnist (Debian, Ubuntu), or put the four IDX files into the folder fashion-mnist under the path in the environment variable GOSSIPLAB_DATA.</source>
        <translation>Fashion-MNISTのファイルが見つかりません。パッケージdataset-fashion-mnist（Debian、Ubuntu）をインストールするか、環境変数GOSSIPLAB_DATAが指すフォルダーの中のfashion-mnistに4つのIDXファイルを置いてください。</translation>
    </message>
    <message>
        <source>CIFAR-10 was not found. Put cifar-10-binary.tar.gz or the folder cifar-10-batches-bin into %1, or set dataset.path to its location.</source>
        <translation>CIFAR-10が見つかりません。cifar-10-binary.tar.gzかフォルダーcifar-10-batches-binを%1に置くか、dataset.pathで場所を指定してください。</translation>
    </message>
    <message>
        <source>MNIST was not found. Put its four IDX files into the folder mnist of %1, or set dataset.path to their location.</source>
        <translation>MNISTが見つかりません。4つのIDXファイルを%1の中のフォルダーmnistに置くか、dataset.pathで場所を指定してください。</translation>
    </message>
    <message>
        <source>dataset.id: there is no dataset &quot;%1&quot;; it must be one of %2</source>
        <translation>dataset.id：データセット「%1」はありません。%2のいずれかを指定してください</translation>
    </message>
    <message>
        <source>dataset.path: %1 holds several datasets; name the folder of one, such as %2</source>
        <translation>dataset.path：%1には複数のデータがあります。%2のように、どれか1つのフォルダーを指定してください</translation>
    </message>
    <message>
        <source>Not enough memory for the dataset; set dataset.train_limit</source>
        <translation>データを読むメモリが足りません。dataset.train_limitで枚数を減らしてください</translation>
    </message>
    <message>
        <source>Lesson &quot;%1&quot; not found. Give a lesson folder or one of these names: %2</source>
        <translation>教材「%1」が見つかりません。教材のフォルダーか、次の名前を指定してください：%2</translation>
    </message>
    <message>
        <source>Loading the dataset was canceled</source>
        <translation>データの読み込みをキャンセルしました</translation>
    </message>
    <message>
        <source>The decoded images could not be cached (%1), so they will be decoded again next time</source>
        <translation>画像のキャッシュを保存できませんでした（%1）。次回も読み込みに同じ時間がかかります</translation>
    </message>
    <message>
        <source>The content is not a JPEG, PNG, BMP, PGM, PPM, TIFF or WebP image</source>
        <translation>ファイルの内容がJPEG、PNG、BMP、PGM、PPM、TIFF、WebPのいずれでもありません</translation>
    </message>
    <message>
        <source>The image file is truncated; copy it again</source>
        <translation>ファイルが画像の途中で終わっています。もう一度コピーしてください</translation>
    </message>
    <message>
        <source>The image is damaged; save or copy it again</source>
        <translation>画像が破損しています。保存かコピーをやり直してください</translation>
    </message>
    <message>
        <source>Its %1 × %2 pixels would take %3 MB of memory, but the limit is %4 MB; make it smaller or cut it into tiles</source>
        <translation>%1×%2画素を開くにはメモリが%3 MB必要ですが、上限は%4 MBです。画像を縮小するか、分割してください</translation>
    </message>
    <message>
        <source>This program was built without Qt, which reads images: install qt6-base-dev and build it again</source>
        <translation>このプログラムは、画像の読み込みに使うQtなしでビルドされています。qt6-base-devをインストールして、ビルドし直してください</translation>
    </message>
    <message>
        <source>The Qt plug-in for %1 images is missing: install qt6-image-formats-plugins</source>
        <translation>%1形式用のQtプラグインがありません。qt6-image-formats-pluginsをインストールしてください</translation>
    </message>
    <message>
        <source>There is not enough memory for this image</source>
        <translation>この画像を開くメモリが足りません</translation>
    </message>
    <message>
        <source>16 bits, signed</source>
        <translation>符号付き16ビット</translation>
    </message>
    <message>
        <source>32 bits, signed</source>
        <translation>符号付き32ビット</translation>
    </message>
    <message>
        <source>Identical samples in two classes: %1. One of the labels must be wrong</source>
        <translation>同じデータが2つのクラスに入っています：%1件。どちらかのラベルが誤っています</translation>
    </message>
    <message>
        <source>a copy of it is in another split</source>
        <translation>同じ画像が別の分割に含まれています</translation>
    </message>
    <message>
        <source>Samples in both the training and the test data: %1. They would inflate the test result, so they are left out of training</source>
        <translation>学習用とテスト用の両方に同じデータがあります：%1件。テストの結果が実際より良くなるため、学習用から除外しました</translation>
    </message>
    <message>
        <source>There is no test set, so the validation set is used instead</source>
        <translation>テストデータがないため、代わりに検証データを使います</translation>
    </message>
    <message>
        <source>dataset.import.classes: there is no class &quot;%1&quot; in the data; the classes are %2</source>
        <translation>dataset.import.classes：クラス「%1」はありません。データにあるクラスは%2です</translation>
    </message>
    <message>
        <source>excluded manually</source>
        <translation>手動で除外されました</translation>
    </message>
    <message>
        <source>it is the only sample of its class</source>
        <translation>このクラスのデータが1件しかありません</translation>
    </message>
    <message>
        <source>dataset.classes: the data also has the class &quot;%1&quot;; the listed classes are %2</source>
        <translation>dataset.classes：このデータにはクラス「%1」もあります。一覧にあるのは%2です</translation>
    </message>
    <message>
        <source>beyond the scenario&apos;s sample limit</source>
        <translation>設定した上限を超えています</translation>
    </message>
    <message>
        <source>dataset.import.good_class: there is no class &quot;%1&quot; in the data; the classes are %2</source>
        <translation>dataset.import.good_class：クラス「%1」はありません。データにあるクラスは%2です</translation>
    </message>
    <message>
        <source>%1 is a single image; choose the folder that contains the class folders</source>
        <translation>%1は1枚の画像です。クラスごとのフォルダーの、1つ上のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>the model&apos;s stored preprocessing does not match its input</source>
        <translation>モデルに書かれた前処理が、モデルの入力と合いません</translation>
    </message>
    <message>
        <source>it no longer exists</source>
        <translation>ファイルが見つかりません</translation>
    </message>
    <message>
        <source>%1 has truncated gzip data; copy or download it again</source>
        <translation>%1は途中で切れています（gzip）。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1 is an archive in the format %2, which is not supported; unpack it and choose the folder or file inside</source>
        <translation>%1は%2形式の圧縮ファイルで、読み込めません。展開して、中のフォルダーかファイルを選んでください</translation>
    </message>
    <message>
        <source>%1 holds data in the format %2, which is not supported; export it as a CSV table or as image files</source>
        <translation>%1は%2形式のデータで、読み込めません。CSVの表か画像ファイルとして書き出してください</translation>
    </message>
    <message>
        <source>There are more than %1 files; choose a folder that contains only the images</source>
        <translation>ファイルが%1個を超えています。画像だけのフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1 is in an unsupported format; choose a folder, an archive (zip, tar, tar.gz) or a table (CSV, text, .xlsx)</source>
        <translation>%1は読み込めない形式です。フォルダー、圧縮ファイル（zip、tar、tar.gz）、表（CSV、テキスト、.xlsx）のいずれかを選んでください</translation>
    </message>
    <message>
        <source>%1 no longer exists, or you have no permission to read it</source>
        <translation>%1が見つからないか、読み取り権限がありません</translation>
    </message>
    <message>
        <source>%1 is not a tar archive, or it is damaged or truncated; copy or download it again</source>
        <translation>%1はtarファイルではないか、破損しているか、途中で切れています。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1: its gzip data is damaged or truncated, or holds more than %2 MB</source>
        <translation>%1：gzipのデータが破損しているか、途中で切れているか、中身が%2 MBを超えています</translation>
    </message>
    <message>
        <source>dataset.import.sheet: there is no sheet &quot;%1&quot; in %2; the sheets are %3</source>
        <translation>dataset.import.sheet：%2にシート「%1」はありません。使えるシートは%3です</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is missing, so a typical value was used</source>
        <translation>「%1」が欠損しているため、代表値で補いました</translation>
    </message>
    <message>
        <source>it has %1 cells, but the table has %2 columns</source>
        <translation>セルが%1個あります（表は%2列）</translation>
    </message>
    <message>
        <source>The model has no valid column information; it was not trained on a table, or has been modified</source>
        <translation>モデルの列情報を読み込めません。表で学習したモデルではないか、学習後に変更されています</translation>
    </message>
    <message>
        <source>%1: the column &quot;%2&quot; has %3 distinct values in %4 rows. Gossip Lab predicts classes, not quantities; add a column that assigns each row to one of a few classes</source>
        <translation>%1：「%2」の列には、%4行に%3通りの値があります。数値の予測には対応していません。各行がどのクラスかを示す列を追加してください</translation>
    </message>
    <message>
        <source>%1: no row can be used. Each lacks its class, its site or, as dataset.import.missing is &quot;drop&quot;, a value</source>
        <translation>%1：使える行がありません。どの行にも、クラスか拠点か、値（dataset.import.missingがdropのため）が欠けています</translation>
    </message>
    <message>
        <source>%1 has no rows below its header</source>
        <translation>%1には、見出し行の下にデータがありません</translation>
    </message>
    <message>
        <source>%1: no feature columns are left; these are excluded or unusable: %2</source>
        <translation>%1：学習に使える列が残っていません。除外した列または使用できない列：%2</translation>
    </message>
    <message>
        <source>%1: there is no column &quot;%2&quot; in %3; the columns are %4</source>
        <translation>%1：%3に「%2」という列はありません。使える列は%4です</translation>
    </message>
    <message>
        <source>Several columns are called &quot;%1&quot;; rename those that the model should not use</source>
        <translation>「%1」という名前の列が複数あります。モデルに使わせない列の名前を変えてください</translation>
    </message>
    <message>
        <source>it is not a checkpoint</source>
        <translation>チェックポイントのファイルではありません</translation>
    </message>
    <message>
        <source>it has format version %1, but this program reads version %2; resume with the version that wrote it</source>
        <translation>形式のバージョンが%1ですが、本ソフトが対応するのは%2です。保存したときのバージョンで再開してください</translation>
    </message>
    <message>
        <source>it is damaged (checksum mismatch)</source>
        <translation>チェックサムが一致せず、破損しています</translation>
    </message>
    <message>
        <source>its section &quot;%1&quot; is invalid</source>
        <translation>セクション「%1」の内容が正しくありません</translation>
    </message>
    <message>
        <source>%1: %2; choose another location</source>
        <translation>%1：%2。別の場所を選択してください</translation>
    </message>
    <message>
        <source>%1: %2; free up space or choose another disk</source>
        <translation>%1：%2。空き容量を増やすか、別のディスクを選択してください</translation>
    </message>
    <message>
        <source>%1: %2; choose a folder that you can write to</source>
        <translation>%1：%2。書き込み可能なフォルダーを選択してください</translation>
    </message>
    <message>
        <source>%1: the file is shorter than it was at the checkpoint, so the run cannot be resumed</source>
        <translation>%1：チェックポイントの時点よりファイルが短いため、再開できません</translation>
    </message>
    <message>
        <source>%1: the file was modified after the run wrote it (another program may have changed its line endings), so the run cannot be resumed; restore the original file</source>
        <translation>%1：実行後にファイルが変更されているため、再開できません。ほかのアプリで改行コードが変更された可能性があります。元のファイルに戻してください</translation>
    </message>
    <message>
        <source>%1 is being written by %2 (process %3, since %4); wait for it to finish or choose another folder</source>
        <translation>%1は%2が書き込み中です（プロセス%3、開始%4）。終了を待つか、別のフォルダーを選択してください</translation>
    </message>
    <message>
        <source>Cannot create another thread: this user is limited to %1 processes and threads (ulimit -u). Close other programs, raise the limit, or use fewer threads.</source>
        <translation>スレッドを作成できません。このユーザーのプロセスとスレッドの上限は合計%1個です（ulimit -u）。ほかのアプリを終了するか、上限を引き上げるか、スレッド数を減らしてください。</translation>
    </message>
    <message>
        <source>Cannot create another thread: the system or container limit has been reached. Close other programs, raise the limit, or use fewer threads.</source>
        <translation>スレッドを作成できません。システムまたはコンテナの上限に達しています。ほかのアプリを終了するか、上限を引き上げるか、スレッド数を減らしてください。</translation>
    </message>
    <message>
        <source>%1 is not a zip archive, or it is damaged or truncated; copy or download it again</source>
        <translation>%1はzipファイルではないか、破損しています。コピーまたはダウンロードをやり直してください</translation>
    </message>
    <message>
        <source>%1 contains more than %2 files</source>
        <translation>%1に含まれるファイルが上限の%2個を超えています</translation>
    </message>
    <message>
        <source>%1 declares more content than it can hold; it is damaged or malicious</source>
        <translation>%1に記録されたサイズが実際と合いません。破損しているか、悪意のあるファイルの可能性があります</translation>
    </message>
    <message>
        <source>it is password-protected; extract the archive and choose the folder</source>
        <translation>パスワードで保護されています。展開してからフォルダーを選択してください</translation>
    </message>
    <message>
        <source>it uses an unsupported compression method (%1); extract the archive and choose the folder</source>
        <translation>未対応の圧縮形式（%1）です。展開してからフォルダーを選択してください</translation>
    </message>
    <message>
        <source>its data in the archive is damaged; copy or download the archive again</source>
        <translation>圧縮ファイル内のデータが破損しています。コピーまたはダウンロードをやり直してください</translation>
    </message>
    <message>
        <source>training.augment.crop: %1 is too large for images of %2 × %3 pixels; it must be between 0 (no cropping) and %4</source>
        <translation>training.augment.crop：%2×%3画素の画像に対して%1は大きすぎます。0（切り抜きなし）～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>training.augment.quarter_turns: images of %1 × %2 pixels are not square and cannot be rotated; turn this off, or crop them to squares with training.augment.crop</source>
        <translation>training.augment.quarter_turns：%1×%2画素の画像は正方形ではないため回転できません。無効にするか、training.augment.cropで正方形に切り抜いてください</translation>
    </message>
    <message>
        <source>training.augment.shift: %1 is too large for images of %2 × %3 pixels; it must be between 0 (no shift) and %4</source>
        <translation>training.augment.shift：%2×%3画素の画像に対して%1は大きすぎます。0（移動なし）～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>channels, height and width</source>
        <translation>チャンネル数・高さ・幅</translation>
    </message>
    <message>
        <source>The run in %1 used different data (%2: %3 in the run, %4 now)</source>
        <translation>%1の実行時とデータが異なります（%2：実行時%3、現在%4）</translation>
    </message>
    <message>
        <source>training.class_weights: the data has no class &quot;%1&quot;; its classes are %2</source>
        <translation>training.class_weights：クラス「%1」はデータにありません。データのクラスは%2です</translation>
    </message>
    <message>
        <source>dataset.partition.shards_per_worker: %1 shards for each of %2 workers exceed the %3 training samples; use fewer shards or workers</source>
        <translation>dataset.partition.shards_per_worker：%1個×%2台のシャード数が、学習データの%3件を超えています。シャード数またはPC台数を減らしてください</translation>
    </message>
    <message>
        <source>dataset.partition.labels_per_worker: %1 exceeds the %2 classes in the dataset</source>
        <translation>dataset.partition.labels_per_worker：%1はデータセットのクラス数（%2）を超えています</translation>
    </message>
    <message>
        <source>dataset.partition.classes: site &quot;%1&quot; is not in workers.groups</source>
        <translation>dataset.partition.classes：拠点「%1」はworkers.groupsにありません</translation>
    </message>
    <message>
        <source>dataset.partition.classes.%1: class %2 does not exist; the dataset has classes 0 to %3</source>
        <translation>dataset.partition.classes.%1：クラス%2は存在しません。クラス番号は0～%3です</translation>
    </message>
    <message>
        <source>dataset.partition.kind: &quot;sites&quot; requires data that records the site of each sample, and this data does not; choose another data distribution</source>
        <translation>dataset.partition.kind：データに拠点の情報がないため、sitesは使用できません。別の配分方法を選択してください</translation>
    </message>
    <message>
        <source>workers.groups: no sample comes from site &quot;%1&quot;; the sites in the data are %2</source>
        <translation>workers.groups：拠点「%1」のデータがありません。データに含まれる拠点は%2です</translation>
    </message>
    <message>
        <source>workers.groups: site &quot;%2&quot; has %1 training samples but no workers; partition kind sites requires workers for every site</source>
        <translation>workers.groups：拠点「%2」には学習データが%1件ありますが、PCが割り当てられていません。配分方法がsitesの場合は、すべての拠点にPCが必要です</translation>
    </message>
    <message>
        <source>%1 already exists and was not changed. Move it away, or choose another name.</source>
        <translation>%1はすでにあるため、変更しません。別の場所に移すか、別の名前にしてください。</translation>
    </message>
    <message>
        <source>This run is not set up for several PCs.</source>
        <translation>これは複数台のPC用の実行ではありません。</translation>
    </message>
    <message>
        <source>This run has reached the limit of %1 commands.</source>
        <translation>この実行の操作回数が上限の%1回に達しました。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid address; it must be HOST or HOST:PORT, such as 192.168.1.20:47800 or [fd00::20]:47800</source>
        <translation>「%1」はアドレスではありません。192.168.1.20:47800や[fd00::20]:47800のように、HOSTかHOST:PORTの形で指定してください</translation>
    </message>
    <message>
        <source>This system&apos;s ZeroMQ does not support encryption (CURVE), so it cannot connect to other PCs.</source>
        <translation>このシステムのZeroMQは暗号化（CURVE）に対応していないため、ほかのPCとは通信しません。</translation>
    </message>
    <message>
        <source>%1: %2 is not valid; it must be one of %3</source>
        <translation>%1：%2は指定できません。%3のいずれかを指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is invalid; expected a list of values such as [0.01, 0.1], or a range such as {&quot;from&quot;: 0.01, &quot;to&quot;: 1, &quot;count&quot;: 5, &quot;scale&quot;: &quot;log&quot;}</source>
        <translation>%1：%2は指定できません。[0.01, 0.1]のような値のリストか、{&quot;from&quot;: 0.01, &quot;to&quot;: 1, &quot;count&quot;: 5, &quot;scale&quot;: &quot;log&quot;}のような範囲を指定してください</translation>
    </message>
    <message>
        <source>jobs: parallel runs on the live clock would distort each other&apos;s timing; run one at a time, or set clock to simulated</source>
        <translation>jobs：実時間で並列実行すると、時間を正しく測定できません。1件ずつ実行するか、clockをsimulatedにしてください</translation>
    </message>
    <message>
        <source>simulated time</source>
        <translation>シミュレーション時間</translation>
    </message>
    <message>
        <source>%1: a grid needs the number of values; add a count</source>
        <translation>%1：kindがgridの場合は値の個数が必要です。countを追加してください</translation>
    </message>
    <message>
        <source>Local only</source>
        <translation>単独で学習</translation>
    </message>
    <message>
        <source>%1 used different data from the earlier runs, so they cannot be compared</source>
        <translation>%1はそれまでの実行とデータが異なるため、比較できません</translation>
    </message>
    <message>
        <source>%1 holds no trained model: the run has not finished, or does not train one. Resume an interrupted run first.</source>
        <translation>%1に学習済みモデルがありません。実行が完了していないか、モデルを学習しないシナリオです。中断した実行は、先に再開してください。</translation>
    </message>
    <message>
        <source>%1 holds no run metrics (metrics.csv).</source>
        <translation>%1に指標のファイル（metrics.csv）がありません。</translation>
    </message>
    <message>
        <source>%1 exceeds Excel&apos;s row limit; only its first %2 rows were written.</source>
        <translation>%1はExcelの行数の上限を超えるため、先頭の%2行のみ出力しました。</translation>
    </message>
    <message>
        <source>%1 cannot be read. A lesson folder needs lesson.json, scenario.json, and en.md or ja.md.</source>
        <translation>%1を読み込めません。教材のフォルダーにはlesson.json、scenario.jsonと、en.mdまたはja.mdが必要です。</translation>
    </message>
    <message>
        <source>%1: expected three numbers: minimum, median and maximum</source>
        <translation>%1：最小値、中央値、最大値の3つを指定してください</translation>
    </message>
    <message>
        <source>%1: this key is required</source>
        <translation>%1：このキーは必須です</translation>
    </message>
    <message>
        <source>%1: the scenario must be reproducible and end by itself; set &quot;clock&quot;: &quot;simulated&quot; and stop.seconds</source>
        <translation>%1：再現可能で自動的に終了するシナリオが必要です。&quot;clock&quot;: &quot;simulated&quot;とstop.secondsを指定してください</translation>
    </message>
    <message>
        <source>%1: a lesson needs at least one step</source>
        <translation>%1：教材には1つ以上のステップが必要です</translation>
    </message>
    <message>
        <source>%1: step %2 is &quot;%3&quot; here and &quot;%4&quot; in lesson.json; list the same steps in the same order</source>
        <translation>%1：%2番目のステップが、このファイルでは「%3」、lesson.jsonでは「%4」です。同じステップを同じ順序で記述してください</translation>
    </message>
    <message>
        <source>%1, line %2: this step has %3 answers but needs %4, one more than it has limits</source>
        <translation>%1、%2行目：選択肢が%3個あります。limitsより1つ多い%4個にしてください</translation>
    </message>
    <message>
        <source>%1, line %2: unknown placeholder {%3}; use a metric name or the id of an earlier step</source>
        <translation>%1、%2行目：{%3}は使用できません。指標名か、前のステップのIDを指定してください</translation>
    </message>
    <message>
        <source>%1, line %2: this is not plain text; save the file as UTF-8 without control characters</source>
        <translation>%1、%2行目：テキストとして読み込めません。制御文字を含まないUTF-8で保存してください</translation>
    </message>
    <message>
        <source>%1, line %2: emphasis, code, links and HTML are not supported; use only headings, paragraphs and lists</source>
        <translation>%1、%2行目：強調、コード、リンク、HTMLには対応していません。見出し、段落、箇条書きだけを使用してください</translation>
    </message>
    <message>
        <source>%1, line %2: the file must begin with # and the title</source>
        <translation>%1、%2行目：ファイルの先頭には#とタイトルを記述してください</translation>
    </message>
    <message>
        <source>%1, line %2: the text at %3 is %4 columns wide but must be 1 to %5 (a Japanese character counts as two)</source>
        <translation>%1、%2行目：%3の文が%4桁あります。全角文字を2桁として、1～%5桁にしてください</translation>
    </message>
    <message>
        <source>Step &quot;%1&quot; observes %2, but its run produced no such value.</source>
        <translation>ステップ「%1」の指標%2は、実行しても得られませんでした。</translation>
    </message>
    <message>
        <source>Over %1 seeds: median %2, range %3 to %4.</source>
        <translation>%1シードの中央値は%2、範囲は%3～%4です。</translation>
    </message>
    <message>
        <source>Each worker trained alone, so the result is the mean over the local models. The misclassified samples, per-class results and exported model are those of worker %1.</source>
        <translation>各PCが単独で学習したため、結果は各PCのモデルの平均値です。誤判定、クラス別の結果、エクスポートするモデルはPC %1のものです。</translation>
    </message>
    <message>
        <source>The models have not learned: no local model is clearly better than always predicting the majority class.</source>
        <translation>モデルは学習できていません。どのPCのモデルも、常に最多のクラスと判定した場合を明確には上回っていません。</translation>
    </message>
    <message>
        <source>The model has not learned: it predicts “%1” for %2 of %3 test samples, regardless of their class.</source>
        <translation>モデルは学習できていません。実際のクラスにかかわらず、テストデータ%3件のうち%2件を「%1」と判定しています。</translation>
    </message>
    <message>
        <source>The model has not learned: on %1 test samples it is not clearly better than always predicting the majority class (accuracy %2 vs. %3, balanced accuracy %4 vs. %5).</source>
        <translation>モデルは学習できていません。テストデータ%1件での正解率は%2、クラス平均正解率は%4で、常に最多のクラスと判定した場合（%3、%5）を明確には上回っていません。</translation>
    </message>
    <message>
        <source>Exporting the model would overwrite %1, which is not part of a model. Move that file or choose another name.</source>
        <translation>モデルをエクスポートすると、モデルとは無関係のファイル%1が上書きされます。ファイルを移動するか、別の名前を指定してください。</translation>
    </message>
    <message>
        <source>%1 is too large to be a Gossip Lab model.</source>
        <translation>%1はサイズが大きすぎるため、Gossip Labのモデルとして読み込めません。</translation>
    </message>
    <message>
        <source>%1 is not a Gossip Lab model. Only models exported by Gossip Lab can be used here, because they include their preprocessing.</source>
        <translation>%1はGossip Labのモデルではありません。使用できるのは、前処理の情報を含む、Gossip Labからエクスポートしたモデルのみです。</translation>
    </message>
    <message>
        <source>The model %1 uses a feature that this version of Gossip Lab does not support (%2). Use the version that exported it.</source>
        <translation>モデル%1には、このバージョンのGossip Labが対応していない内容（%2）が含まれています。エクスポートしたときのバージョンを使用してください。</translation>
    </message>
    <message>
        <source>The model %1 diverged during training and cannot make predictions. Retrain it with a lower learning rate.</source>
        <translation>モデル%1は学習が発散しているため、判定に使用できません。学習率を下げて再学習してください。</translation>
    </message>
    <message>
        <source>The model cannot be exported to ONNX: %1</source>
        <translation>モデルをONNX形式でエクスポートできません：%1</translation>
    </message>
    <message>
        <source>%1 of the %2 layer is %3; it must be between %4 and %5.</source>
        <translation>%2層の%1が%3になっています。%4～%5の範囲で指定してください。</translation>
    </message>
    <message>
        <source>%1: the %2 × %2 kernel is larger than its input of %3 × %4 pixels. Use a smaller kernel, fewer layers before it, or larger images.</source>
        <translation>%1：%2×%2のカーネルが入力（%3×%4画素）より大きくなっています。カーネルを小さくするか、前段の層を減らすか、大きい画像を使用してください。</translation>
    </message>
    <message>
        <source>%1 is %2; the dropout rate must be at least 0 and less than 1.</source>
        <translation>%1が%2になっています。ドロップアウト率は0以上1未満で指定してください。</translation>
    </message>
    <message>
        <source>Softmax regression: a single linear layer. It is the fastest model, and its loss is convex.</source>
        <translation>線形層1つのソフトマックス回帰です。最も高速で、損失関数は凸です。</translation>
    </message>
    <message>
        <source>Multilayer perceptron with two hidden layers of 256 and 128 units.</source>
        <translation>隠れ層2つ（256、128ユニット）の多層パーセプトロンです。</translation>
    </message>
    <message>
        <source>Small convolutional network (LeNet-5) for images of about 28 × 28 pixels.</source>
        <translation>28×28画素程度の画像に適した、小型の畳み込みネットワーク（LeNet-5）です。</translation>
    </message>
    <message>
        <source>The seven-layer convolutional network from the EASGD paper, for color images of about 28 × 28 pixels.</source>
        <translation>EASGDの論文で使われた7層の畳み込みネットワークです。28×28画素程度のカラー画像に適しています。</translation>
    </message>
    <message>
        <source>Convolutional network that scales with the image size, for your grayscale or color images of 8 to 224 pixels per side.</source>
        <translation>画像サイズに合わせて構成が変わる畳み込みネットワークです。1辺8～224画素のグレースケール画像とカラー画像に対応します。</translation>
    </message>
    <message>
        <source>Five convolutional layers with global pooling and about 70,000 parameters, for your grayscale or color images of any size.</source>
        <translation>畳み込み層5つとグローバルプーリングで構成され、パラメータ数は画像サイズによらず約7万です。お手持ちのグレースケール画像やカラー画像の学習に適しています。</translation>
    </message>
    <message>
        <source>model.id &quot;%1&quot; is unknown; use one of %2, or specify model.layers.</source>
        <translation>model.id「%1」は存在しません。%2のいずれかを指定するか、model.layersで層を指定してください。</translation>
    </message>
    <message>
        <source>Classification requires at least 2 classes, but the dataset has %1.</source>
        <translation>データセットのクラス数が%1です。学習には2クラス以上が必要です。</translation>
    </message>
    <message>
        <source>A batch size of %1 is not possible with this model; it must be between 1 and %2 to fit in memory. Choose a smaller batch size or a smaller model.</source>
        <translation>このモデルではバッチサイズを%1にできません。メモリに収まるのは1～%2です。バッチサイズを小さくするか、小さいモデルを選択してください。</translation>
    </message>
    <message>
        <source>The model could not be initialized on this PC. oneDNN reported &quot;%1&quot;.</source>
        <translation>このPCではモデルを初期化できませんでした（oneDNN：%1）。</translation>
    </message>
    <message>
        <source>%1: a %2 layer requires image input, but the preceding layers output a flat vector. Move it before the flatten and linear layers.</source>
        <translation>%1：%2層の入力は画像である必要がありますが、前段の出力がベクトルになっています。flatten層とlinear層より前に配置してください。</translation>
    </message>
    <message>
        <source>model.layers has %1 entries; it must have between 1 and %2.</source>
        <translation>model.layersの層が%1個あります。1～%2個で指定してください。</translation>
    </message>
    <message>
        <source>model.layers ends with a %1 layer; the last layer must be linear, with one output per class.</source>
        <translation>model.layersの最後が%1層です。最後の層は、クラスごとに1つの値を出力するlinear層にしてください。</translation>
    </message>
    <message>
        <source>Images of %1 × %2 pixels with %3 channels cannot be used; an image must have at least one pixel and at most %4 values.</source>
        <translation>%1×%2画素、%3チャンネルの画像は使用できません。1画素以上で、値の総数が%4個以下の画像にしてください。</translation>
    </message>
    <message>
        <source>model.layers[%1] (%2) makes the model too large: it has %3 parameters and %4 activations per sample, and the limits are %5 and %6.</source>
        <translation>model.layers[%1]（%2）でモデルが大きくなりすぎます。パラメータ数は%3（上限%5）、データ1件あたりの中間出力数は%4（上限%6）です。</translation>
    </message>
    <message>
        <source>model.layers[%1] requires images, but the data is a table; use only linear, relu and dropout layers</source>
        <translation>model.layers[%1]は画像用の層のため、表データには使用できません。linear、relu、dropoutを使用してください</translation>
    </message>
    <message>
        <source>model.id: %1 requires images, but the data is a table; use one of %2</source>
        <translation>model.id：%1は画像用のモデルのため、表データには使用できません。%2のいずれかを指定してください</translation>
    </message>
    <message>
        <source>training.augment applies only to images, but the data is a table; remove it</source>
        <translation>training.augmentは画像用の設定のため、表データには使用できません。設定を削除してください</translation>
    </message>
    <message>
        <source>Baseline without communication: each worker trains only on its own data.</source>
        <translation>通信を行わず、各PCが自分のデータだけで学習します。モデル交換の効果を測る基準になります。</translation>
    </message>
    <message>
        <source>Baseline in which a single worker trains on all the data. The number of workers is ignored.</source>
        <translation>すべてのデータを1台のPCに集めて学習します。到達できる性能の目安になります。PC台数の設定は使用しません。</translation>
    </message>
    <message>
        <source>Batch size multiplier</source>
        <translation>バッチサイズの倍率</translation>
    </message>
    <message>
        <source>Centralized training (pooled) runs on one PC only: it needs all the data in one place.</source>
        <translation>「1か所に集約して学習」（pooled）は1台のPCでのみ実行できます。すべてのデータを1か所に置く必要があるためです。</translation>
    </message>
    <message>
        <source>Adaptive p</source>
        <translation>pの自動調整</translation>
    </message>
    <message>
        <source>Minimum p</source>
        <translation>pの下限</translation>
    </message>
    <message>
        <source>Lower bound of the adaptive gossip probability.</source>
        <translation>自動調整するゴシップ確率の下限です。</translation>
    </message>
    <message>
        <source>Maximum p</source>
        <translation>pの上限</translation>
    </message>
    <message>
        <source>Upper bound of the adaptive gossip probability.</source>
        <translation>自動調整するゴシップ確率の上限です。</translation>
    </message>
    <message>
        <source>Target distance</source>
        <translation>目標距離</translation>
    </message>
    <message>
        <source>The distance between models, relative to their norm, that p is adjusted to maintain.</source>
        <translation>モデル間の距離の目標値です。モデルのノルムに対する比で指定し、この値を保つようにpを調整します。</translation>
    </message>
    <message>
        <source>Traffic budget per worker</source>
        <translation>1台あたりの通信量の上限</translation>
    </message>
    <message>
        <source>Upper limit on each worker&apos;s outgoing traffic, averaged from the start of the run.</source>
        <translation>各PCの送信量の上限です。実行開始からの平均がこの値を超えないようにします。</translation>
    </message>
    <message>
        <source>Token bucket size</source>
        <translation>連続送信数の上限</translation>
    </message>
    <message>
        <source>Maximum number of messages that a worker can send in a burst after an idle period.</source>
        <translation>送信のない期間のあとに、連続して送信できるメッセージの数です。</translation>
    </message>
    <message>
        <source>GoSGD</source>
        <translation>GoSGD</translation>
    </message>
    <message>
        <source>Asynchronous gossip: after each step, a worker pushes its model to one random peer with probability p. No worker waits and there is no server.</source>
        <translation>非同期のゴシップ方式です。各PCがステップごとに確率pで、ランダムに選んだ1台へモデルを送信します。待ち合わせがなく、サーバーも不要です。</translation>
    </message>
    <message>
        <source>Round-robin GoSGD</source>
        <translation>ラウンドロビンGoSGD</translation>
    </message>
    <message>
        <source>Gossip Lab&apos;s variant of GoSGD: each worker pushes its model to its peers in turn, at regular intervals. This evens out the workers&apos; influence, which helps on non-IID data. No worker waits and there is no server.</source>
        <translation>GoSGDをもとにしたGossip Lab独自の方式です。各PCが一定間隔で、相手を順番に替えながらモデルを送信します。各PCの影響が均等になるため、非IID（データの偏り）に適しています。待ち合わせがなく、サーバーも不要です。</translation>
    </message>
    <message>
        <source>Unweighted push gossip</source>
        <translation>重みなしプッシュゴシップ</translation>
    </message>
    <message>
        <source>GoSGD without push-sum weights: the receiver averages the two models equally. No worker waits, but the global average drifts with every push.</source>
        <translation>GoSGDから重みwを除いた方式で、受信側は2つのモデルを単純平均します。待ち合わせはありませんが、送信のたびに全体の平均が少しずつずれます。</translation>
    </message>
    <message>
        <source>Elastic Gossip</source>
        <translation>Elastic Gossip</translation>
    </message>
    <message>
        <source>Pairs of workers move their models toward each other, which preserves the global average. The models stay closer than with push gossip at the same rate, but traffic doubles and the initiator waits for the reply.</source>
        <translation>2台のPCが互いのモデルを近づけ、全体の平均を保ちます。同じ頻度の一方向のゴシップよりばらつきは小さくなりますが、通信量は2倍で、要求した側は応答を待ちます。</translation>
    </message>
    <message>
        <source>How far the two models move toward each other. At 0.5 they meet at their average.</source>
        <translation>2つのモデルを互いに近づける割合です。0.5で両者の平均になります。</translation>
    </message>
    <message>
        <source>AD-PSGD</source>
        <translation>AD-PSGD</translation>
    </message>
    <message>
        <source>Asynchronous decentralized SGD: at every step, each worker averages with one random peer while it computes. It tolerates stragglers and keeps the models close, but sends two models per step.</source>
        <translation>非同期の分散SGDです。各PCが毎ステップ、計算と並行してランダムな1台とモデルを平均します。低速PCに強く、ばらつきも小さく保てますが、1ステップにモデル2個分を通信します。</translation>
    </message>
    <message>
        <source>SGP (push-sum)</source>
        <translation>SGP</translation>
    </message>
    <message>
        <source>Stochastic Gradient Push: at every step, each worker pushes half of its push-sum weight to the next peer in turn, which keeps the average unbiased on directed graphs. It sends one model per step and waits briefly unless communication is overlapped.</source>
        <translation>Stochastic Gradient Pushです。各PCが毎ステップ、Push-sumの重みwの半分を順番に次の相手へ送り、一方向の回線でも平均を正しく保ちます。1ステップにモデル1個分を通信し、通信を並行させない場合は短い待ちが生じます。</translation>
    </message>
    <message>
        <source>Overlap communication</source>
        <translation>通信と計算の並行</translation>
    </message>
    <message>
        <source>1 (OSGP) mixes incoming models at the next step without waiting. 0 (SGP) waits for the incoming push at every step.</source>
        <translation>1（OSGP）では待たずに、受信したモデルを次のステップで統合します。0（SGP）では毎ステップ受信を待ちます。</translation>
    </message>
    <message>
        <source>Consensus step size γ</source>
        <translation>合意のステップ幅γ</translation>
    </message>
    <message>
        <source>How far a worker moves toward its neighbors&apos; public copies at each step. Stronger compression requires a smaller value.</source>
        <translation>各ステップで、隣接PCの公開モデルに近づける割合です。圧縮を強くするほど小さくする必要があります。</translation>
    </message>
    <message>
        <source>Compression operator</source>
        <translation>差分の圧縮方法</translation>
    </message>
    <message>
        <source>How model differences are compressed: none sends them in full, top-k sends only the largest, and int8 quantizes them to 8 bits.</source>
        <translation>モデルの差分の圧縮方法です。「なし」はそのまま、top-kは大きい差分のみ、int8は8ビットに量子化して送信します。</translation>
    </message>
    <message>
        <source>Top-k fraction</source>
        <translation>top-kの割合</translation>
    </message>
    <message>
        <source>Fraction of the parameters sent at each step: those that differ most from the neighbors&apos; copy.</source>
        <translation>各ステップで送信するパラメータの割合です。隣接PCが持つコピーとの差が大きいものから選びます。</translation>
    </message>
    <message>
        <source>CHOCO-SGD</source>
        <translation>CHOCO-SGD</translation>
    </message>
    <message>
        <source>Synchronous gossip with compressed model differences. What is left out is sent later, so the average is preserved with a fraction of the traffic. Each worker stores a copy of every neighbor&apos;s model.</source>
        <translation>モデルの差分を圧縮して送る同期型のゴシップ方式です。省いた分はあとで送るため、少ない通信量で平均を正しく保てます。隣接PCの台数分のモデルを保持するメモリが必要です。</translation>
    </message>
    <message>
        <source>CHOCO-SGD (choco) runs on one PC only: between real PCs, its sparse updates would be sent as full models. Try d-psgd with network.compression.</source>
        <translation>CHOCO-SGD（choco）は1台のPCでのみ実行できます。実際の回線では、圧縮した差分もモデル全体と同じ通信量になるためです。d-psgdとnetwork.compressionの併用をお試しください。</translation>
    </message>
    <message>
        <source>Gossip probability</source>
        <translation>ゴシップ確率</translation>
    </message>
    <message>
        <source>Probability p that a worker gossips with a random peer after a step. Higher values keep the models closer but use more bandwidth.</source>
        <translation>各ステップのあとに、ランダムな1台とモデルを交換する確率pです。高いほどモデルのばらつきが小さくなり、通信量が増えます。</translation>
    </message>
    <message>
        <source>Local steps τ</source>
        <translation>ローカルステップ数τ</translation>
    </message>
    <message>
        <source>Local steps between communication rounds. More steps save bandwidth but let the models drift apart.</source>
        <translation>通信と通信の間に各PCが単独で学習するステップ数です。多いほど通信量が減り、モデルのばらつきが大きくなります。</translation>
    </message>
    <message>
        <source>Step size of the outer optimizer, applied to the update from each round of local steps. 1 applies the full update.</source>
        <translation>1ラウンド分の更新をモデルに反映する割合です。1ですべて反映します。</translation>
    </message>
    <message>
        <source>Momentum of the outer optimizer. Without global averaging, a high value drives the models apart.</source>
        <translation>前のラウンドの更新を引き継ぐ割合です。全体で平均しない方式では、大きすぎるとモデルのばらつきが広がります。</translation>
    </message>
    <message>
        <source>DiLoCo</source>
        <translation>DiLoCo</translation>
    </message>
    <message>
        <source>Local SGD with an outer momentum step on the averaged update, designed for infrequent communication. Every round waits for the slowest worker, and one crash stalls all workers.</source>
        <translation>Local SGDの平均にモーメンタムを加えた、通信頻度が低い場合向けの方式です。ラウンドごとに最も遅いPCを待ち、1台が停止すると全体が止まります。</translation>
    </message>
    <message>
        <source>Moving rate α</source>
        <translation>移動率α</translation>
    </message>
    <message>
        <source>How far the worker and the server move toward each other at each exchange. 0 uses 0.9 divided by the number of workers.</source>
        <translation>交換のたびに、PCとサーバーのモデルを互いに近づける割合です。0の場合は「0.9÷PC台数」を使用します。</translation>
    </message>
    <message>
        <source>Elastic penalty ρ</source>
        <translation>弾性係数ρ</translation>
    </message>
    <message>
        <source>Sets the moving rate as in the paper: α = ρ × learning rate. 0 turns this off.</source>
        <translation>論文と同様に、移動率をα = ρ×学習率で決めます。0で無効になります。</translation>
    </message>
    <message>
        <source>EASGD</source>
        <translation>EASGD</translation>
    </message>
    <message>
        <source>Elastic Averaging SGD: each worker and a central model on a server periodically move toward each other. It is stable with infrequent communication, but the server is a bottleneck and a single point of failure.</source>
        <translation>各PCのモデルとサーバー上の中心モデルを、定期的に互いに近づける方式です。通信頻度が低くても安定しますが、サーバーに通信が集中し、単一障害点になります。</translation>
    </message>
    <message>
        <source>Momentum δ</source>
        <translation>モーメンタムδ</translation>
    </message>
    <message>
        <source>Nesterov momentum of the workers, which replaces the training momentum. High values require a small learning rate.</source>
        <translation>各PCのNesterovモーメンタムです。学習設定のモーメンタムの代わりに使用します。大きくする場合は学習率を下げてください。</translation>
    </message>
    <message>
        <source>EAMSGD</source>
        <translation>EAMSGD</translation>
    </message>
    <message>
        <source>EASGD with Nesterov momentum on the workers. Of the server-based protocols it copes best with infrequent communication, but it needs a smaller learning rate and the server remains a bottleneck.</source>
        <translation>EASGDの各PCにNesterovモーメンタムを加えた方式です。サーバーを使う方式の中では通信頻度の低さに最も強い一方、小さい学習率が必要で、サーバーに通信が集中します。</translation>
    </message>
    <message>
        <source>Downpour SGD</source>
        <translation>Downpour SGD</translation>
    </message>
    <message>
        <source>Workers push their accumulated updates to a parameter server and continue from its parameters. It is fast with frequent communication and unstable otherwise; the server is a bottleneck and a single point of failure.</source>
        <translation>各PCが更新量をパラメータサーバーに送信し、サーバーのモデルから学習を続けます。通信頻度が高いと高速ですが、低いと不安定です。サーバーに通信が集中し、単一障害点になります。</translation>
    </message>
    <message>
        <source>All-reduce SGD</source>
        <translation>All-reduce SGD</translation>
    </message>
    <message>
        <source>Local SGD</source>
        <translation>Local SGD</translation>
    </message>
    <message>
        <source>Each worker takes τ local steps, and then all workers average their models, as in federated averaging (FedAvg). Traffic is low, but every round waits for the slowest worker, and one crash stalls all workers.</source>
        <translation>各PCがτステップ学習するごとに全PCでモデルを平均する、連合学習のFedAvgと同様の方式です。通信量は少ない一方、ラウンドごとに最も遅いPCを待ち、1台が停止すると全体が止まります。</translation>
    </message>
    <message>
        <source>D-PSGD</source>
        <translation>D-PSGD</translation>
    </message>
    <message>
        <source>Decentralized parallel SGD: at every step, each worker takes a weighted average of its neighbors&apos; models. It preserves the average without a server, but neighbors wait for each other, and one crash soon stalls all workers.</source>
        <translation>毎ステップ、隣接PCのモデルと加重平均をとる同期型の方式です。サーバーなしで平均を正しく保てますが、隣接PCとの待ち合わせがあり、1台が停止するとやがて全体が止まります。</translation>
    </message>
    <message>
        <source>Gossip-PGA</source>
        <translation>Gossip-PGA</translation>
    </message>
    <message>
        <source>Gossip with periodic global averaging: neighbors average at every step, and all workers average every H steps. It keeps large, sparse networks close to consensus, but all workers wait for each other.</source>
        <translation>毎ステップ隣接PCと平均し、Hステップごとに全PCで平均する方式です。大規模で疎なネットワークでもばらつきを抑えられますが、全PCの待ち合わせが生じます。</translation>
    </message>
    <message>
        <source>Global averaging period H</source>
        <translation>全体平均の間隔H</translation>
    </message>
    <message>
        <source>Number of steps between global averages. 1 averages globally at every step.</source>
        <translation>全PCで平均をとる間隔（ステップ数）です。1で毎ステップになります。</translation>
    </message>
    <message>
        <source>Simulated time [s]</source>
        <translation>シミュレーション時間［秒］</translation>
    </message>
    <message>
        <source>Training loss</source>
        <translation>学習損失</translation>
    </message>
    <message>
        <source>%1 (mean and 95 % confidence interval over seeds)</source>
        <translation>%1（全試行の平均と95%信頼区間）</translation>
    </message>
    <message>
        <source>%1 (mean over seeds)</source>
        <translation>%1（全試行の平均）</translation>
    </message>
    <message>
        <source>Parameter divergence</source>
        <translation>パラメータのばらつき</translation>
    </message>
    <message>
        <source>The %2 was measured on only %1 test samples. Its 95 % confidence interval is %3.</source>
        <translation>%2の測定に使用したテストデータは%1件のみです。95%信頼区間は%3です。</translation>
    </message>
    <message>
        <source>The %2 was measured on %1 test samples. Its 95 % confidence interval is %3.</source>
        <translation>%2はテストデータ%1件で測定しました。95%信頼区間は%3です。</translation>
    </message>
    <message>
        <source>Only one seed was run, so the run-to-run variance is unknown.</source>
        <translation>試行は1回のみのため、結果のばらつきは不明です。</translation>
    </message>
    <message>
        <source>This run was interrupted or is still in progress. The report covers its first %1 s.</source>
        <translation>この実行は中断されたか、まだ実行中です。本報告書は開始から%1秒間の記録に基づきます。</translation>
    </message>
    <message>
        <source>This run ended early:</source>
        <translation>この実行は途中で終了しました。</translation>
    </message>
    <message>
        <source>Run report</source>
        <translation>評価報告書</translation>
    </message>
    <message>
        <source>This comparison is incomplete. Only the finished runs are counted.</source>
        <translation>この比較は完了していません。完了した実行のみを集計しています。</translation>
    </message>
    <message>
        <source>real time on several PCs</source>
        <translation>複数台のPCでの実時間</translation>
    </message>
    <message>
        <source>real time on one PC</source>
        <translation>PC 1台での実時間</translation>
    </message>
    <message>
        <source>Target: %1</source>
        <translation>目標：%1</translation>
    </message>
    <message>
        <source>The run in %1 was interrupted before anything was recorded; there is nothing to report.</source>
        <translation>%1の実行は記録の開始前に中断されたため、報告書を作成できません。</translation>
    </message>
    <message>
        <source>Recall</source>
        <translation>再現率</translation>
    </message>
    <message>
        <source>The %1 of %2 classes with the lowest recall.</source>
        <translation>%2クラスのうち、再現率の低い%1クラスを示します。</translation>
    </message>
    <message>
        <source>Confusion matrix</source>
        <translation>判定の内訳（混同行列）</translation>
    </message>
    <message>
        <source>True class</source>
        <translation>正解クラス</translation>
    </message>
    <message>
        <source>Predicted class</source>
        <translation>判定したクラス</translation>
    </message>
    <message>
        <source>Averaged model</source>
        <translation>共同モデル</translation>
    </message>
    <message>
        <source>Local models (mean)</source>
        <translation>各PCのモデル（平均）</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>指標</translation>
    </message>
    <message>
        <source>Scenario key</source>
        <translation>シナリオのキー</translation>
    </message>
    <message>
        <source>Worker speeds</source>
        <translation>各PCの速度</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>評価条件</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>実行環境</translation>
    </message>
    <message>
        <source>Wall-clock time</source>
        <translation>所要時間</translation>
    </message>
    <message>
        <source>Limitations</source>
        <translation>留意事項</translation>
    </message>
    <message>
        <source>Timing.</source>
        <translation>時間：</translation>
    </message>
    <message>
        <source>Test set size.</source>
        <translation>テストデータ数：</translation>
    </message>
    <message>
        <source>Run-to-run variance.</source>
        <translation>結果のばらつき：</translation>
    </message>
    <message>
        <source>Selection bias.</source>
        <translation>選定による偏り：</translation>
    </message>
    <message>
        <source>The data are synthetic. Real data are usually harder.</source>
        <translation>合成データによる結果です。実際のデータでは、一般に判定がより難しくなります。</translation>
    </message>
    <message>
        <source>The data come from a public dataset. Results on your data need a separate test.</source>
        <translation>公開データセットによる結果です。お手持ちのデータでは、別途評価が必要です。</translation>
    </message>
    <message>
        <source>The test data come from the same source as the training data. A different camera, lighting or product needs a new test.</source>
        <translation>テストデータは学習データと同じ条件で取得したものです。カメラ、照明、製品が変わる場合は、改めて評価が必要です。</translation>
    </message>
    <message>
        <source>No worker or link failed here. To test fault tolerance, run a scenario with faults.</source>
        <translation>PCや回線の障害は発生させていません。障害時の動作は、障害を設定したシナリオで確認してください。</translation>
    </message>
    <message>
        <source>Study report: %1</source>
        <translation>導入評価報告書：%1</translation>
    </message>
    <message>
        <source>The data are synthetic. The results say nothing about real products.</source>
        <translation>合成データによる結果のため、実際の製品には当てはまりません。</translation>
    </message>
    <message>
        <source>Key concepts</source>
        <translation>キーワード</translation>
    </message>
    <message>
        <source>Experimental setup</source>
        <translation>実験条件</translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>数式</translation>
    </message>
    <message>
        <source>Model answer:</source>
        <translation>解答例：</translation>
    </message>
    <message>
        <source>Seed %1 (used in the lesson)</source>
        <translation>シード%1（教材で使用）</translation>
    </message>
    <message>
        <source>What you tried</source>
        <translation>試したこと</translation>
    </message>
    <message>
        <source>What you found</source>
        <translation>分かったこと</translation>
    </message>
    <message>
        <source>Prediction [%]</source>
        <translation>予想［%］</translation>
    </message>
    <message>
        <source>Measured result</source>
        <translation>測定結果</translation>
    </message>
    <message>
        <source>Explanation in your own words</source>
        <translation>考察</translation>
    </message>
    <message>
        <source>Open question: the result depends on what the student tries.</source>
        <translation>自由課題です。結果は学生が試した内容によって異なります。</translation>
    </message>
    <message>
        <source>Answer key</source>
        <translation>解答と解説</translation>
    </message>
    <message>
        <source>Measured on this PC. The other seeds show the run-to-run variation.</source>
        <translation>このPCでの測定値です。ほかのシードの結果から、実行ごとのばらつきが分かります。</translation>
    </message>
    <message>
        <source>The run in %1 cannot be resumed: it has no checkpoint</source>
        <translation>%1の実行はチェックポイントがないため、再開できません</translation>
    </message>
    <message>
        <source>The run in %1 used a different %2; only the stop limits and the data location may change</source>
        <translation>%1の実行とは%2が異なります。変更できるのは終了条件とデータの場所のみです</translation>
    </message>
    <message>
        <source>The run in %1 cannot be resumed from its checkpoint: %2</source>
        <translation>%1の実行をチェックポイントから再開できません：%2</translation>
    </message>
    <message>
        <source>A momentum of %1 makes updates up to %2 times as large.</source>
        <translation>モーメンタムが%1の場合、更新量は最大%2倍になります。</translation>
    </message>
    <message>
        <source>%1 instead of %2: each worker keeps its own model in memory.</source>
        <translation>%2台から%1台に変更します。PCごとにモデル1つ分のメモリを使用します。</translation>
    </message>
    <message>
        <source>Try half the batch size</source>
        <translation>バッチサイズを半分にして再実行</translation>
    </message>
    <message>
        <source>%1 instead of %2: a smaller batch needs less memory for activations.</source>
        <translation>%2から%1に変更します。1ステップあたりのメモリ使用量が減ります。</translation>
    </message>
    <message>
        <source>Resume the run</source>
        <translation>実行を再開</translation>
    </message>
    <message>
        <source>First free at least %1 MB, as much as the run has written so far. It resumes from its latest checkpoint.</source>
        <translation>これまでの出力量と同じ%1 MB以上の空き容量を確保してください。最新のチェックポイントから再開します。</translation>
    </message>
    <message>
        <source>Save to another folder</source>
        <translation>別のフォルダーに保存</translation>
    </message>
    <message>
        <source>The run restarts there, and later runs are saved there too.</source>
        <translation>新しい保存先で最初から実行します。以降の実行も同じ場所に保存します。</translation>
    </message>
    <message>
        <source>The training diverged: at a learning rate of %1, the parameters of at least one model overflowed.</source>
        <translation>学習が発散しました。学習率%1で、1つ以上のモデルのパラメータがオーバーフローしました。</translation>
    </message>
    <message>
        <source>The training of all workers diverged after %1 steps: at a learning rate of %2, the parameters overflowed.</source>
        <translation>%1ステップですべてのPCの学習が発散しました。学習率%2で、パラメータがオーバーフローしました。</translation>
    </message>
    <message>
        <source>The disk was full after %1 s. The results recorded until then have been kept.</source>
        <translation>開始から%1秒でディスクの空き容量がなくなりました。それまでの記録は保存されています。</translation>
    </message>
    <message>
        <source>After %1 s, the run folder could no longer be written to.</source>
        <translation>開始から%1秒で、結果フォルダーに書き込めなくなりました。</translation>
    </message>
    <message>
        <source>Shows the current contents and lets you choose another folder or file.</source>
        <translation>現在の内容を確認し、別のフォルダーやファイルを選択できます。</translation>
    </message>
    <message>
        <source>There is not enough memory for this run. Use fewer workers, a smaller batch size or a smaller model.</source>
        <translation>メモリが不足しています。PCの台数かバッチサイズを減らすか、小さいモデルを選択してください。</translation>
    </message>
    <message>
        <source>The run in %1 is finished; to continue it, raise a stop limit</source>
        <translation>%1の実行は完了しています。続行するには終了条件の値を大きくしてください</translation>
    </message>
    <message>
        <source>No worker could continue, and no recovery is scheduled.</source>
        <translation>学習を継続できるPCがなく、復旧の予定もありません。</translation>
    </message>
    <message>
        <source>The time limit was reached.</source>
        <translation>設定した学習時間に達しました。</translation>
    </message>
    <message>
        <source>The step limit was reached.</source>
        <translation>設定したステップ数に達しました。</translation>
    </message>
    <message>
        <source>The epoch limit was reached.</source>
        <translation>設定したエポック数に達しました。</translation>
    </message>
    <message>
        <source>This PC has left the run, which was not stopped on the other PCs.</source>
        <translation>このPCは実行から離脱しました。ほかのPCでは実行を終了していません。</translation>
    </message>
    <message>
        <source>The run was stopped by the user.</source>
        <translation>実行を中止しました。</translation>
    </message>
    <message>
        <source>%1 However, the training of %2 of %3 workers diverged under the Byzantine fault.</source>
        <translation>%1ただし、ビザンチン障害により%3台中%2台の学習が発散しました。</translation>
    </message>
    <message>
        <source>Nothing has been evaluated yet, so there is no best model.</source>
        <translation>まだ評価を行っていないため、最良のモデルはありません。</translation>
    </message>
    <message>
        <source>These data have no validation set; set dataset.split.validation_share to create one.</source>
        <translation>検証データがありません。dataset.split.validation_shareを設定してください。</translation>
    </message>
    <message>
        <source>The evaluation was canceled.</source>
        <translation>評価を中止しました。</translation>
    </message>
    <message>
        <source>This run needs at least %1 GB of memory, but less than %2 GB is free. Use fewer workers, a smaller batch size or a smaller model.</source>
        <translation>メモリが%1 GB以上必要ですが、空きは%2 GB未満です。PCの台数かバッチサイズを減らすか、小さいモデルを選択してください。</translation>
    </message>
    <message>
        <source>Training needs a dataset, but none was loaded.</source>
        <translation>学習に必要なデータが読み込まれていません。</translation>
    </message>
    <message>
        <source>This protocol does not communicate, so there is no averaged model. Each site tested its own model.</source>
        <translation>この方式は通信しないため、共同モデルはありません。各拠点がそれぞれのモデルをテストしました。</translation>
    </message>
    <message>
        <source>The averaged model at each site</source>
        <translation>共同モデルの拠点別の結果</translation>
    </message>
    <message>
        <source>%1, line %2: invalid line; it and all following lines were skipped.</source>
        <translation>%1の%2行目は形式が正しくないため、以降の行は読み込みませんでした。</translation>
    </message>
    <message>
        <source>%1 has no valid metrics.csv. Choose a run folder. If a spreadsheet has saved the file, save it again with commas.</source>
        <translation>%1に有効なmetrics.csvがありません。結果フォルダーを選択してください。表計算ソフトで保存した場合は、カンマ区切りで保存し直してください。</translation>
    </message>
    <message>
        <source>%1 has an unexpected format and was skipped.</source>
        <translation>%1は形式が正しくないため、読み込みませんでした。</translation>
    </message>
    <message>
        <source>%1 has no scenario.json; choose a run folder.</source>
        <translation>%1にscenario.jsonがありません。結果フォルダーを選択してください。</translation>
    </message>
    <message>
        <source>The run folder %1 cannot be created: %2; choose another location</source>
        <translation>結果フォルダー%1を作成できません：%2。別の場所を選択してください</translation>
    </message>
    <message>
        <source>The run folder %1 is not empty; choose a new or empty folder</source>
        <translation>結果フォルダー%1は空ではありません。新しいフォルダーか空のフォルダーを選択してください</translation>
    </message>
    <message>
        <source>%1: this key is required for a %2 layer; it must be between %3 and %4</source>
        <translation>%1：%2層にはこのキーが必要です。%3～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>%1: the list is empty; it must contain at least one number</source>
        <translation>%1：リストが空です。番号を1つ以上指定してください</translation>
    </message>
    <message>
        <source>%1: the list is empty; specify 1 to %2 layers, or use a model id instead</source>
        <translation>%1：リストが空です。層を1～%2個指定するか、モデルのidを指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not greater than %3; the epochs must be in ascending order</source>
        <translation>%1：%2が%3以下になっています。エポックは昇順で指定してください</translation>
    </message>
    <message>
        <source>%1: the list has %2 entries for %3 workers; specify one per worker, or a single number for all</source>
        <translation>%1：PC %3台に対して値が%2個あります。PCごとに1つずつ、または全台共通の値を1つ指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is out of range; it must be 0 (unlimited) or between %3 and %4</source>
        <translation>%1：%2は範囲外です。0（無制限）または%3～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>%1: this key is required for a %2 fault</source>
        <translation>%1：障害%2にはこのキーが必要です</translation>
    </message>
    <message>
        <source>%1: specify a link either with both from and to, or with workers alone</source>
        <translation>%1：回線はfromとtoの組、またはworkersのどちらか一方で指定してください</translation>
    </message>
    <message>
        <source>%1: a link fault requires from and to, or workers</source>
        <translation>%1：回線の障害にはfromとtoの組、またはworkersが必要です</translation>
    </message>
    <message>
        <source>%1: from and to are both %2; a link must connect two different workers</source>
        <translation>%1：fromとtoがどちらも%2です。異なる2台のPCを指定してください</translation>
    </message>
    <message>
        <source>%1: site %2 is unknown because workers.groups is empty; use lists of workers instead</source>
        <translation>%1：workers.groupsが空のため、拠点%2は使用できません。PC番号のリストで指定してください</translation>
    </message>
    <message>
        <source>%1: site %2 is not in workers.groups; the sites are %3</source>
        <translation>%1：拠点%2はworkers.groupsにありません。指定できる拠点は%3です</translation>
    </message>
    <message>
        <source>%1: the list is empty; it must contain lists of workers or site names</source>
        <translation>%1：リストが空です。PC番号のリストまたは拠点名を指定してください</translation>
    </message>
    <message>
        <source>%1: worker %2 is in two groups; each worker can be in only one</source>
        <translation>%1：PC %2が2つのグループに含まれています。どちらか一方にしてください</translation>
    </message>
    <message>
        <source>%1: %2 is not a worker index; use a number starting from 0, or &quot;others&quot;</source>
        <translation>%1：%2はPC番号ではありません。0から始まる番号または&quot;others&quot;を指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not a link; use [from, to] with two worker indices starting from 0</source>
        <translation>%1：%2は回線の形式ではありません。0から始まるPC番号で[送信元,送信先]と指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is too close to 0 to be represented; use 0 instead</source>
        <translation>%1：%2は0に近すぎて扱えません。0を指定してください</translation>
    </message>
    <message>
        <source>%1: this key appears twice</source>
        <translation>%1：キーが重複しています</translation>
    </message>
    <message>
        <source>%1: too many keys; an object can have at most %2</source>
        <translation>%1：キーが多すぎます。1つのオブジェクトにつき%2個までです</translation>
    </message>
    <message>
        <source>%1: nested too deeply; the limit is %2 levels</source>
        <translation>%1：入れ子が深すぎます。上限は%2階層です</translation>
    </message>
    <message>
        <source>The scenario is too large: it has %1 bytes and the limit is %2</source>
        <translation>シナリオのサイズ（%1バイト）が上限の%2バイトを超えています</translation>
    </message>
    <message>
        <source>byte %1: the file contains a null byte; it must be UTF-8 text</source>
        <translation>%1バイト目：NULL文字が含まれています。UTF-8のテキストファイルを指定してください</translation>
    </message>
    <message>
        <source>%1: unknown key; did you mean %2? Valid keys are %3</source>
        <translation>%1：不明なキーです。%2の誤りではありませんか。使用できるキーは%3です</translation>
    </message>
    <message>
        <source>%1: unknown key; valid keys are %2</source>
        <translation>%1：不明なキーです。使用できるキーは%2です</translation>
    </message>
    <message>
        <source>%1: %2 is listed twice</source>
        <translation>%1：%2が重複しています</translation>
    </message>
    <message>
        <source>%1: %2 is out of range; it must be between %3 and %4</source>
        <translation>%1：%2は範囲外です。%3～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>IID (uniform)</source>
        <translation>均等（IID）</translation>
    </message>
    <message>
        <source>non-IID (Dirichlet)</source>
        <translation>非IID（ディリクレ分布）</translation>
    </message>
    <message>
        <source>non-IID (shards)</source>
        <translation>非IID（シャード）</translation>
    </message>
    <message>
        <source>non-IID (few classes each)</source>
        <translation>非IID（少数クラスのみ）</translation>
    </message>
    <message>
        <source>quantity skew</source>
        <translation>データ量に偏り</translation>
    </message>
    <message>
        <source>classes by site</source>
        <translation>拠点ごとにクラスを指定</translation>
    </message>
    <message>
        <source>by site of origin</source>
        <translation>各拠点のデータを使用</translation>
    </message>
    <message>
        <source>model training</source>
        <translation>モデルの学習</translation>
    </message>
    <message>
        <source>averaging (no data)</source>
        <translation>平均化のみ（データなし）</translation>
    </message>
    <message>
        <source>random walk (no data)</source>
        <translation>ランダムウォーク（データなし）</translation>
    </message>
    <message>
        <source>step decay</source>
        <translation>ステップ減衰</translation>
    </message>
    <message>
        <source>cosine decay</source>
        <translation>コサイン減衰</translation>
    </message>
    <message>
        <source>warmup-stable-decay (WSD)</source>
        <translation>終盤のみ減衰（WSD）</translation>
    </message>
    <message>
        <source>best-effort</source>
        <translation>再送なし</translation>
    </message>
    <message>
        <source>reliable (retransmit)</source>
        <translation>再送あり</translation>
    </message>
    <message>
        <source>fully connected</source>
        <translation>全結合</translation>
    </message>
    <message>
        <source>torus</source>
        <translation>トーラス</translation>
    </message>
    <message>
        <source>exponential graph</source>
        <translation>指数グラフ</translation>
    </message>
    <message>
        <source>one-peer exponential graph</source>
        <translation>1ピア指数グラフ</translation>
    </message>
    <message>
        <source>random (Erdős–Rényi)</source>
        <translation>ランダム（Erdős–Rényi）</translation>
    </message>
    <message>
        <source>small world</source>
        <translation>スモールワールド</translation>
    </message>
    <message>
        <source>custom edge list</source>
        <translation>回線を個別に指定</translation>
    </message>
    <message>
        <source>auto-detect</source>
        <translation>自動判別</translation>
    </message>
    <message>
        <source>. (period)</source>
        <translation>.（ピリオド）</translation>
    </message>
    <message>
        <source>grayscale</source>
        <translation>グレースケール</translation>
    </message>
    <message>
        <source>color</source>
        <translation>カラー</translation>
    </message>
    <message>
        <source>pad</source>
        <translation>余白を追加</translation>
    </message>
    <message>
        <source>crop</source>
        <translation>切り抜き</translation>
    </message>
    <message>
        <source>impute</source>
        <translation>補完</translation>
    </message>
    <message>
        <source>drop the row</source>
        <translation>行を除外</translation>
    </message>
    <message>
        <source>random</source>
        <translation>ランダム</translation>
    </message>
    <message>
        <source>16-bit (bf16)</source>
        <translation>16ビット（bf16）</translation>
    </message>
    <message>
        <source>8-bit (int8)</source>
        <translation>8ビット（int8）</translation>
    </message>
    <message>
        <source>top-k sparsification</source>
        <translation>top-kスパース化</translation>
    </message>
    <message>
        <source>by consensus distance</source>
        <translation>コンセンサス距離</translation>
    </message>
    <message>
        <source>by network capacity</source>
        <translation>回線の容量</translation>
    </message>
    <message>
        <source>by traffic budget (tokens)</source>
        <translation>通信量の上限</translation>
    </message>
    <message>
        <source>SGD</source>
        <translation>SGD</translation>
    </message>
    <message>
        <source>AdamW</source>
        <translation>AdamW</translation>
    </message>
    <message>
        <source>real time (this PC)</source>
        <translation>実時間（このPC）</translation>
    </message>
    <message>
        <source>real time (multiple PCs)</source>
        <translation>実時間（複数台のPC）</translation>
    </message>
    <message>
        <source>softmax regression</source>
        <translation>ソフトマックス回帰</translation>
    </message>
    <message>
        <source>LeNet-5</source>
        <translation>LeNet-5</translation>
    </message>
    <message>
        <source>small CNN (any image size)</source>
        <translation>小型CNN（任意の画像サイズ）</translation>
    </message>
    <message>
        <source>compact CNN (for your images)</source>
        <translation>コンパクトCNN（お手持ちの画像向け）</translation>
    </message>
    <message>
        <source>spike</source>
        <translation>スパイク</translation>
    </message>
    <message>
        <source>two clusters</source>
        <translation>2グループ</translation>
    </message>
    <message>
        <source>ramp</source>
        <translation>等間隔</translation>
    </message>
    <message>
        <source>Workers per site</source>
        <translation>各拠点のPC</translation>
    </message>
    <message>
        <source>Worker names</source>
        <translation>PC名</translation>
    </message>
    <message>
        <source>Classes per site</source>
        <translation>各拠点のクラス</translation>
    </message>
    <message>
        <source>Model layers</source>
        <translation>モデルの層構成</translation>
    </message>
    <message>
        <source>Decay at epochs</source>
        <translation>学習率を下げるエポック</translation>
    </message>
    <message>
        <source>Topology changes</source>
        <translation>トポロジーの変更</translation>
    </message>
    <message>
        <source>Scheduled faults</source>
        <translation>予定された障害</translation>
    </message>
    <message>
        <source>name: %1 cannot be used as a folder name; it must not contain / or \ or begin with a dot</source>
        <translation>name：%1はフォルダー名に使用できません。/と\を含まず、ピリオドで始まらない名前にしてください</translation>
    </message>
    <message>
        <source>Fraction of training samples whose label is replaced with a random wrong class. To set it per worker, use indices starting from 0: {&quot;3&quot;: 0.4}.</source>
        <translation>学習データのうち、ラベルをランダムに誤ったクラスへ置き換える割合です。PCごとに設定する場合は、0から始まる番号で{&quot;3&quot;: 0.4}のように指定します。</translation>
    </message>
    <message>
        <source>Data distribution</source>
        <translation>データの分布</translation>
    </message>
    <message>
        <source>How the training data is distributed across workers. IID gives every worker the same mix of classes; non-IID gives each worker mostly or only some classes. With sites, each site keeps its own data.</source>
        <translation>学習データを各PCに配分する方法です。IIDでは全PCのクラス構成が同じになり、非IIDではPCごとにクラスが偏ります。「各拠点のデータを使用」では、各拠点が自拠点のデータだけを持ちます。</translation>
    </message>
    <message>
        <source>Concentration of the Dirichlet distribution. Smaller values are more skewed: 10 is nearly IID and 0.1 is strongly non-IID.</source>
        <translation>ディリクレ分布の集中度です。小さいほど偏りが強くなり、10でほぼ均等、0.1で強い偏りになります。</translation>
    </message>
    <message>
        <source>The samples are sorted by class and cut into shards, and each worker gets this many shards.</source>
        <translation>データをクラス順に並べてシャードに分割し、各PCにこの数ずつ割り当てます。</translation>
    </message>
    <message>
        <source>Quantity skew</source>
        <translation>データ量の偏り</translation>
    </message>
    <message>
        <source>Power-law exponent: the share of worker k is proportional to 1 / (k + 1) raised to this power. 0 gives equal shares.</source>
        <translation>べき乗則の指数です。k番目のPCのデータ量は、(k+1)をこの指数で累乗した値に反比例します。0で均等になります。</translation>
    </message>
    <message>
        <source>Initial values</source>
        <translation>初期値</translation>
    </message>
    <message>
        <source>Short name of the scenario, also used to name the run folder.</source>
        <translation>シナリオの短い名前です。結果フォルダーの名前にも使われます。</translation>
    </message>
    <message>
        <source>Random seed. The same seed gives the same initial model, data distribution and mini-batches.</source>
        <translation>乱数のシードです。同じシードでは、モデルの初期値、データの配分、ミニバッチが同じになります。</translation>
    </message>
    <message>
        <source>What the workers compute: model training, averaging (each worker holds a vector and only exchanges it) or a random walk (averaging with random noise added at every step).</source>
        <translation>各PCが行う処理です。「平均化のみ」では各PCが持つベクトルの交換だけを行い、「ランダムウォーク」ではさらにステップごとに乱数を加えます。</translation>
    </message>
    <message>
        <source>Vector dimension</source>
        <translation>ベクトルの次元数</translation>
    </message>
    <message>
        <source>Length of each worker&apos;s vector in the averaging and random-walk workloads.</source>
        <translation>平均化とランダムウォークで、各PCが持つベクトルの長さです。</translation>
    </message>
    <message>
        <source>Dataset</source>
        <translation>データセット</translation>
    </message>
    <message>
        <source>The dataset that the workers train on.</source>
        <translation>学習に使用するデータセットです。</translation>
    </message>
    <message>
        <source>Your data</source>
        <translation>お手持ちのデータ</translation>
    </message>
    <message>
        <source>Path to your data, relative to the scenario file: a folder or archive (zip, tar) with one subfolder of images per class, an image list or table (CSV, .xlsx), or dataset files (IDX, CIFAR-10). Leave it empty to use the built-in dataset.</source>
        <translation>データの場所です。クラス別に画像を入れたフォルダーや圧縮ファイル（zip、tar）、画像リストや表（CSV、.xlsx）、データセットのファイル（IDX、CIFAR-10）を、シナリオファイルからの相対パスで指定できます。空欄の場合は内蔵のデータセットを使用します。</translation>
    </message>
    <message>
        <source>Training sample limit</source>
        <translation>学習データの上限数</translation>
    </message>
    <message>
        <source>Maximum number of training samples to use. 0 uses all.</source>
        <translation>使用する学習データの上限数です。0ですべて使用します。</translation>
    </message>
    <message>
        <source>Test sample limit</source>
        <translation>テストデータの上限数</translation>
    </message>
    <message>
        <source>Maximum number of test samples to use. 0 uses all.</source>
        <translation>使用するテストデータの上限数です。0ですべて使用します。</translation>
    </message>
    <message>
        <source>The neural network that each worker trains.</source>
        <translation>各PCが学習するニューラルネットワークです。</translation>
    </message>
    <message>
        <source>%1: %2 is not valid; it must be &quot;auto&quot; or [height, width] in pixels</source>
        <translation>%1：%2は指定できません。&quot;auto&quot;または画素数で[高さ,幅]を指定してください</translation>
    </message>
    <message>
        <source>%1: the list is empty; it must contain class names as they appear in the data</source>
        <translation>%1：リストが空です。データに含まれるクラス名を指定してください</translation>
    </message>
    <message>
        <source>%1: %2 already belongs to another class</source>
        <translation>%1：%2はすでに別のクラスに含まれています</translation>
    </message>
    <message>
        <source>%1: %2 is not valid; it must be [mean, standard deviation]</source>
        <translation>%1：%2は指定できません。[平均,標準偏差]の形式で指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not valid; it must be [black, white], two pixel values in ascending order</source>
        <translation>%1：%2は指定できません。2つの画素値を昇順で[黒,白]と指定してください</translation>
    </message>
    <message>
        <source>%1: there are %2 categories; specify 1 to %3, plus &quot;*&quot; for all other values</source>
        <translation>%1：カテゴリが%2個あります。指定できるのは1～%3個と、その他の値を表す&quot;*&quot;です</translation>
    </message>
    <message>
        <source>Color mode</source>
        <translation>カラーモード</translation>
    </message>
    <message>
        <source>Resize mode</source>
        <translation>リサイズ方法</translation>
    </message>
    <message>
        <source>Intensity range</source>
        <translation>輝度範囲</translation>
    </message>
    <message>
        <source>Class pattern in file names</source>
        <translation>ファイル名のクラスパターン</translation>
    </message>
    <message>
        <source>File column</source>
        <translation>ファイル名の列</translation>
    </message>
    <message>
        <source>The column of an image list that holds the file names. Leave it empty to detect it.</source>
        <translation>画像リストのうち、ファイル名が入っている列です。空欄の場合は自動で判別します。</translation>
    </message>
    <message>
        <source>Class column</source>
        <translation>クラスの列</translation>
    </message>
    <message>
        <source>Site column</source>
        <translation>拠点の列</translation>
    </message>
    <message>
        <source>Split column</source>
        <translation>分割の列</translation>
    </message>
    <message>
        <source>Missing values</source>
        <translation>欠損値</translation>
    </message>
    <message>
        <source>Delimiter</source>
        <translation>区切り文字</translation>
    </message>
    <message>
        <source>Decimal separator</source>
        <translation>小数点の記号</translation>
    </message>
    <message>
        <source>Header row</source>
        <translation>見出し行</translation>
    </message>
    <message>
        <source>Test fraction</source>
        <translation>テストデータの割合</translation>
    </message>
    <message>
        <source>Fraction of each class that is held out for testing, unless the data defines the split.</source>
        <translation>各クラスからテストデータとして取り分ける割合です。データ側で分割が指定されている場合は使用しません。</translation>
    </message>
    <message>
        <source>Validation fraction</source>
        <translation>検証データの割合</translation>
    </message>
    <message>
        <source>Split seed</source>
        <translation>分割のシード</translation>
    </message>
    <message>
        <source>Random seed of the train/test split. The run&apos;s seed does not affect which samples are held out.</source>
        <translation>データ分割に使うシードです。実行のシードを変更しても、テストデータは変わりません。</translation>
    </message>
    <message>
        <source>What happens to a lost message: best-effort drops it, and reliable retransmits it until it arrives.</source>
        <translation>メッセージが失われたときの動作です。「再送なし」ではそのまま破棄し、「再送あり」では届くまで再送します。</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>タイムアウト</translation>
    </message>
    <message>
        <source>Epoch limit</source>
        <translation>エポック数の上限</translation>
    </message>
    <message>
        <source>Stops the run after this many passes over the training set, counted across all workers. 0 means no limit.</source>
        <translation>全PCの合計でこのエポック数に達すると終了します。0で無制限になります。</translation>
    </message>
    <message>
        <source>Stops the run after this many seconds, not counting pauses. 0 means no limit.</source>
        <translation>この時間が経過すると終了します。一時停止中の時間は含みません。0で無制限になります。</translation>
    </message>
    <message>
        <source>Stops the run after this many steps, counted across all workers. 0 means no limit.</source>
        <translation>全PCの合計でこのステップ数に達すると終了します。0で無制限になります。</translation>
    </message>
    <message>
        <source>Recording interval</source>
        <translation>記録間隔</translation>
    </message>
    <message>
        <source>Time between two recorded rows of metrics.</source>
        <translation>指標を記録する間隔です。</translation>
    </message>
    <message>
        <source>Evaluation interval</source>
        <translation>評価間隔</translation>
    </message>
    <message>
        <source>Target accuracy</source>
        <translation>目標正解率</translation>
    </message>
    <message>
        <source>Checkpoint interval</source>
        <translation>チェックポイントの間隔</translation>
    </message>
    <message>
        <source>Wall-clock time between checkpoints, from which an interrupted run can be resumed. 0 saves one only at the end.</source>
        <translation>中断した実行を再開するためのチェックポイントを保存する間隔（実時間）です。0の場合は終了時にのみ保存します。</translation>
    </message>
    <message>
        <source>The algorithm by which workers exchange and combine their models.</source>
        <translation>PC間でモデルを交換・統合するアルゴリズムです。</translation>
    </message>
    <message>
        <source>The communication graph: which workers can send to which.</source>
        <translation>どのPCからどのPCへ送信できるかを決める接続形態です。</translation>
    </message>
    <message>
        <source>Random extra delay of each message. It is half-normal, with a mean of 0.8 and a standard deviation of 0.6 times this value.</source>
        <translation>メッセージごとに加わるランダムな遅延です。半正規分布に従い、平均はこの値の0.8倍、標準偏差は0.6倍です。</translation>
    </message>
    <message>
        <source>Server processing time</source>
        <translation>サーバーの処理時間</translation>
    </message>
    <message>
        <source>Time that the server of a server-based protocol spends on each message. It handles one message at a time.</source>
        <translation>サーバーを使う方式で、メッセージ1件の処理にかかる時間です。サーバーは1件ずつ順に処理します。</translation>
    </message>
    <message>
        <source>Surface: images</source>
        <translation>表面検査：画像数</translation>
    </message>
    <message>
        <source>Number of images generated for the synthetic surface dataset. One fifth is used for testing.</source>
        <translation>表面検査の合成データで生成する画像の枚数です。5分の1をテスト画像に使用します。</translation>
    </message>
    <message>
        <source>Surface: sites</source>
        <translation>表面検査：拠点数</translation>
    </message>
    <message>
        <source>Number of sites in the surface dataset. Each has its own lighting and mostly its own defect types.</source>
        <translation>表面検査の合成データに含まれる拠点の数です。拠点ごとに照明条件と主な不良の種類が異なります。</translation>
    </message>
    <message>
        <source>Standard deviation of the camera noise in the surface dataset, as a fraction of full brightness.</source>
        <translation>表面検査の合成データに加えるカメラノイズの標準偏差です。最大輝度に対する割合で指定します。</translation>
    </message>
    <message>
        <source>Surface: good parts per defect</source>
        <translation>表面検査：不良品1個あたりの良品数</translation>
    </message>
    <message>
        <source>Number of good images per defective image in the surface dataset.</source>
        <translation>表面検査の合成データで、不良品の画像1枚あたりに生成する良品の画像の枚数です。</translation>
    </message>
    <message>
        <source>Random vertical flip</source>
        <translation>ランダム上下反転</translation>
    </message>
    <message>
        <source>Flips each training image vertically with a probability of 50 %. Use it for parts that can lie either way up.</source>
        <translation>学習画像を50%の確率で上下反転します。上下どちらの向きにも置かれる部品に適しています。</translation>
    </message>
    <message>
        <source>Random 90° rotation</source>
        <translation>ランダム90度回転</translation>
    </message>
    <message>
        <source>Rotates each training image by 0, 90, 180 or 270 degrees at random. Use it for square images with no fixed orientation.</source>
        <translation>学習画像を0、90、180、270度のいずれかにランダムに回転します。向きが決まっていない正方形の画像に適しています。</translation>
    </message>
    <message>
        <source>Shifts each training image by up to this many pixels in each direction, to tolerate variation in part position. 0 turns this off.</source>
        <translation>学習画像を上下左右に最大この画素数だけ移動し、部品の位置ずれに強くします。0で無効になります。</translation>
    </message>
    <message>
        <source>Changes the brightness of each training image by up to this fraction of the full range, to tolerate variation in lighting. 0 turns this off.</source>
        <translation>学習画像の明るさを、最大輝度に対してこの割合の範囲で変化させ、照明の違いに強くします。0で無効になります。</translation>
    </message>
    <message>
        <source>Changes the contrast of each training image by up to this fraction. 0 turns this off.</source>
        <translation>学習画像のコントラストを、この割合の範囲で変化させます。0で無効になります。</translation>
    </message>
    <message>
        <source>Class weights</source>
        <translation>クラスの重み</translation>
    </message>
    <message>
        <source>Learning rate schedule</source>
        <translation>学習率スケジュール</translation>
    </message>
    <message>
        <source>Decay factor</source>
        <translation>減衰係数</translation>
    </message>
    <message>
        <source>With step decay, the learning rate is multiplied by this factor at each of the given epochs.</source>
        <translation>ステップ減衰で、指定したエポックごとに学習率に掛ける係数です。</translation>
    </message>
    <message>
        <source>Decay fraction</source>
        <translation>減衰期間の割合</translation>
    </message>
    <message>
        <source>With WSD, the final fraction of the run, during which the learning rate decays linearly to 0.</source>
        <translation>WSDで、学習率を0まで直線的に下げる終盤の期間です。学習全体に対する割合で指定します。</translation>
    </message>
    <message>
        <source>Number of initial epochs during which the learning rate rises linearly. 0 turns this off.</source>
        <translation>学習の開始時に、学習率を直線的に上げていくエポック数です。0で無効になります。</translation>
    </message>
    <message>
        <source>Warm-up fraction</source>
        <translation>ウォームアップの割合</translation>
    </message>
    <message>
        <source>Initial fraction of the run during which the learning rate rises linearly, as an alternative to a warm-up in epochs. 0 turns this off.</source>
        <translation>ウォームアップの期間を、エポック数の代わりに学習全体に対する割合で指定します。0で無効になります。</translation>
    </message>
    <message>
        <source>Number of workers. Each trains its own copy of the model on its own share of the data.</source>
        <translation>学習に参加するPCの台数です。各PCがそれぞれのデータで、それぞれのモデルを学習します。</translation>
    </message>
    <message>
        <source>Step time</source>
        <translation>ステップ時間</translation>
    </message>
    <message>
        <source>Batch size</source>
        <translation>バッチサイズ</translation>
    </message>
    <message>
        <source>Number of samples in each worker&apos;s mini-batch.</source>
        <translation>各PCが1ステップの学習に使うデータの数です。</translation>
    </message>
    <message>
        <source>Step size of the optimizer. Training diverges if it is too high and is slow if it is too low.</source>
        <translation>1ステップでパラメータを更新する大きさです。大きすぎると発散し、小さすぎると学習が遅くなります。</translation>
    </message>
    <message>
        <source>SGD follows the gradient. AdamW adapts the step size per parameter, has its own momentum, and needs a learning rate near 0.001.</source>
        <translation>SGDは勾配に沿って更新します。AdamWはパラメータごとに更新幅を調整します。AdamWはモーメンタムを内蔵しており、学習率は0.001前後が目安です。</translation>
    </message>
    <message>
        <source>Fraction of the previous update that carries over to the next step. 0 turns this off.</source>
        <translation>前回の更新を次のステップに引き継ぐ割合です。0で無効になります。</translation>
    </message>
    <message>
        <source>Uses Nesterov&apos;s look-ahead variant of momentum. Requires a momentum above 0.</source>
        <translation>更新方向を先読みするNesterov型のモーメンタムを使用します。モーメンタムを0より大きくする必要があります。</translation>
    </message>
    <message>
        <source>Shrinks the parameters toward 0 at every step to reduce overfitting. 0 turns this off.</source>
        <translation>ステップごとにパラメータを0に近づけ、過学習を抑えます。0で無効になります。</translation>
    </message>
    <message>
        <source>Limits the L2 norm of each mini-batch gradient to this value, which stabilizes training at high learning rates. 0 turns this off.</source>
        <translation>ミニバッチの勾配のL2ノルムをこの値以下に制限し、学習率が高い場合の学習を安定させます。0で無効になります。</translation>
    </message>
    <message>
        <source>Spreads this fraction of each label over all classes, which reduces overconfidence on small datasets. 0 turns this off.</source>
        <translation>正解ラベルのうちこの割合を全クラスに均等に配分し、データが少ない場合の過信を抑えます。0で無効になります。</translation>
    </message>
    <message>
        <source>Size of a square crop, taken at a random position for training and at the center for testing. 0 uses the whole image. Use 28 for EASGD-CNN on CIFAR-10.</source>
        <translation>画像から切り抜く正方形の大きさです。学習時はランダムな位置、テスト時は中央を切り抜きます。0の場合は画像全体を使用します。CIFAR-10をEASGD-CNNで学習する場合は28にします。</translation>
    </message>
    <message>
        <source>Random horizontal flip</source>
        <translation>ランダム左右反転</translation>
    </message>
    <message>
        <source>Flips each training image horizontally with a probability of 50 %. Do not use it for text or where left and right matter.</source>
        <translation>学習画像を50%の確率で左右反転します。文字など、左右の区別が必要な画像には使用しないでください。</translation>
    </message>
    <message>
        <source>Step time jitter</source>
        <translation>ステップ時間のばらつき</translation>
    </message>
    <message>
        <source>In simulated time, the random variation of the step time (standard deviation of its logarithm). 0 turns this off.</source>
        <translation>シミュレーション時間でのステップ時間のばらつき（対数の標準偏差）です。0で無効になります。</translation>
    </message>
    <message>
        <source>The scenario is %1; it must be a JSON object such as {&quot;schema_version&quot;: 1}</source>
        <translation>シナリオの内容が%1です。{&quot;schema_version&quot;: 1}のようなJSONオブジェクトにしてください</translation>
    </message>
    <message>
        <source>model: both id and layers are set; use only one of them</source>
        <translation>model：idとlayersの両方が指定されています。どちらか一方にしてください</translation>
    </message>
    <message>
        <source>%1: not a valid key path; use key=value, such as training.batch=64</source>
        <translation>%1：キーの書式が正しくありません。training.batch=64のように指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not a section, so it has no keys</source>
        <translation>%1：%2の下にキーはありません</translation>
    </message>
    <message>
        <source>%1: invalid value: %2</source>
        <translation>%1：値が正しくありません。%2</translation>
    </message>
    <message>
        <source>workload_options.dimension: %1 values for each of %2 workers is too many; the limit is %3 in total</source>
        <translation>workload_options.dimension：%1次元×%2台は大きすぎます。全PCの合計で%3以下にしてください</translation>
    </message>
    <message>
        <source>workload_options.start: there are %1 values for %2 workers; specify one per worker</source>
        <translation>workload_options.start：PC %2台に対して値が%1個あります。PCごとに1つずつ指定してください</translation>
    </message>
    <message>
        <source>protocol.batch_multiple: %1 times a batch size of %2 is too large; the limit is %3 samples per step</source>
        <translation>protocol.batch_multiple：バッチサイズ%2の%1倍は大きすぎます。1ステップあたり%3件以下にしてください</translation>
    </message>
    <message>
        <source>workers.names: there are %1 names for %2 workers; specify one per worker, or none</source>
        <translation>workers.names：PC %2台に対して名前が%1個あります。PCごとに1つずつ指定するか、省略してください</translation>
    </message>
    <message>
        <source>workers.groups: there are %1 sites; the limit is %2</source>
        <translation>workers.groups：拠点が%1か所あります。上限は%2か所です</translation>
    </message>
    <message>
        <source>%1: this site is not in workers.groups</source>
        <translation>%1：この拠点はworkers.groupsにありません</translation>
    </message>
    <message>
        <source>dataset.partition.kind: &quot;%1&quot; requires workers.groups</source>
        <translation>dataset.partition.kind：「%1」にはworkers.groupsが必要です</translation>
    </message>
    <message>
        <source>%1: missing; partition kind groups requires classes for every site</source>
        <translation>%1：指定がありません。配分方法がgroupsの場合は、すべての拠点にクラスを指定してください</translation>
    </message>
    <message>
        <source>workers.groups: worker %1 has no site; partition kind %2 requires one for every worker</source>
        <translation>workers.groups：PC %1がどの拠点にも属していません。配分方法が%2の場合は、すべてのPCを拠点に割り当ててください</translation>
    </message>
    <message>
        <source>%1: worker %2 does not exist; the workers are numbered 0 to %3</source>
        <translation>%1：PC %2は存在しません。PC番号は0～%3です</translation>
    </message>
    <message>
        <source>dataset.label_noise: worker %1 does not exist; the workers are numbered 0 to %2</source>
        <translation>dataset.label_noise：PC %1は存在しません。PC番号は0～%2です</translation>
    </message>
    <message>
        <source>training.nesterov: Nesterov momentum requires training.momentum to be above 0</source>
        <translation>training.nesterov：有効にするには、training.momentumを0より大きくしてください</translation>
    </message>
    <message>
        <source>training.class_weights: balanced cannot be combined with balanced sampling, because rare classes would be compensated twice; set it to none, or set training.sampling to shuffle</source>
        <translation>training.class_weights：少数クラスの補正が二重になるため、クラス均等のサンプリングとは併用できません。noneにするか、training.samplingをshuffleにしてください</translation>
    </message>
    <message>
        <source>training.schedule: both warmup_epochs and warmup_share are set; use only one of them</source>
        <translation>training.schedule：warmup_epochsとwarmup_shareの両方が設定されています。どちらか一方にしてください</translation>
    </message>
    <message>
        <source>workers.step_ms: &quot;measure&quot; requires the simulated clock; on the live clock, it must be between 0 and 60000</source>
        <translation>workers.step_ms：&quot;measure&quot;はシミュレーション時間でのみ使用できます。実時間では0～60000の範囲で指定してください</translation>
    </message>
    <message>
        <source>workers.step_ms: %1 is too short for the simulated clock; it must be between %2 and 60000, or &quot;measure&quot;</source>
        <translation>workers.step_ms：シミュレーション時間では%1は短すぎます。%2～60000の範囲、または&quot;measure&quot;を指定してください</translation>
    </message>
    <message>
        <source>topology_changes: %1 runs in synchronous rounds and requires a fixed topology; choose a protocol such as gosgd</source>
        <translation>topology_changes：%1は同期型の方式のため、途中でトポロジーを変更できません。gosgdなどの方式を選択してください</translation>
    </message>
    <message>
        <source>network.delivery: retransmissions would exceed the traffic budget of protocol.adapt; use best-effort</source>
        <translation>network.delivery：再送するとprotocol.adaptの通信量の上限を超えます。best-effortを指定してください</translation>
    </message>
    <message>
        <source>nodes.hosts: list at most %1 PCs, assign each of the workers 0 to %2 exactly once, and assign the server at most once</source>
        <translation>nodes.hosts：PCは%1台まで指定できます。0～%2の各番号を1回ずつ割り当て、サーバーの割り当ては1回までにしてください</translation>
    </message>
    <message>
        <source>nodes.silent_s: %1 is out of range; it must be between two heartbeat intervals and nodes.dead_after_s</source>
        <translation>nodes.silent_s：%1は範囲外です。ハートビート間隔の2倍以上、nodes.dead_after_s以下にしてください</translation>
    </message>
    <message>
        <source>stop.epochs: %1 cannot be used because the %2 workload has no epochs; set stop.steps or stop.seconds</source>
        <translation>stop.epochs：%2にはエポックがないため、%1は指定できません。stop.stepsまたはstop.secondsを指定してください</translation>
    </message>
    <message>
        <source>stop.target_accuracy: %1 cannot be used because the %2 workload has no accuracy; set stop.steps or stop.seconds</source>
        <translation>stop.target_accuracy：%2には正解率がないため、%1は指定できません。stop.stepsまたはstop.secondsを指定してください</translation>
    </message>
    <message>
        <source>protocol.id: &quot;pooled&quot; cannot be used because the %1 workload has no data to centralize</source>
        <translation>protocol.id：%1には集約するデータがないため、pooledは指定できません</translation>
    </message>
    <message>
        <source>%1: %2 is not a number; it must be between %3 and %4</source>
        <translation>%1：%2は数値ではありません。%3～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not a whole number; it must be between %3 and %4</source>
        <translation>%1：%2は整数ではありません。%3～%4の範囲で指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not a string; it must be a quoted string of %3 characters</source>
        <translation>%1：%2は文字列ではありません。%3文字の文字列を引用符で囲んで指定してください</translation>
    </message>
    <message>
        <source>%1: the text is not valid UTF-8; file and folder names must also be UTF-8</source>
        <translation>%1：UTF-8として読み込めません。ファイル名やフォルダー名もUTF-8にしてください</translation>
    </message>
    <message>
        <source>%1: the text has %2 characters; it must have %3</source>
        <translation>%1：%2文字あります。%3文字で指定してください</translation>
    </message>
    <message>
        <source>%1: %2 contains control characters; use printable characters only</source>
        <translation>%1：%2に制御文字が含まれています。制御文字を削除してください</translation>
    </message>
    <message>
        <source>%1: %2 is not an object; put keys and values in braces</source>
        <translation>%1：%2はオブジェクトではありません。キーと値を{ }で囲んで指定してください</translation>
    </message>
    <message>
        <source>%1: %2 is not a list; put the values in square brackets</source>
        <translation>%1：%2はリストではありません。値を[ ]で囲んで指定してください</translation>
    </message>
    <message>
        <source>%1: the list has %2 entries; the limit is %3</source>
        <translation>%1：リストの要素が%2個あります。上限は%3個です</translation>
    </message>
    <message>
        <source>Crashed</source>
        <translation>停止しました</translation>
    </message>
    <message>
        <source>Outage ended</source>
        <translation>停止が終了しました</translation>
    </message>
    <message>
        <source>Restart worker</source>
        <translation>PCの再起動</translation>
    </message>
    <message>
        <source>%1 restarted</source>
        <translation>%1を再起動</translation>
    </message>
    <message>
        <source>Restart requested</source>
        <translation>再起動を指示しました</translation>
    </message>
    <message>
        <source>Straggler</source>
        <translation>低速PC（ストラグラー）</translation>
    </message>
    <message>
        <source>Straggler: %1</source>
        <translation>低速PC：%1</translation>
    </message>
    <message>
        <source>Slowed to 1/%1 of normal speed</source>
        <translation>速度が1/%1に低下しました</translation>
    </message>
    <message>
        <source>Slowdown ended</source>
        <translation>速度低下が終了しました</translation>
    </message>
    <message>
        <source>Network partition</source>
        <translation>ネットワーク分断</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分断</translation>
    </message>
    <message>
        <source>Network partitioned</source>
        <translation>ネットワークが分断されました</translation>
    </message>
    <message>
        <source>Partition ended</source>
        <translation>分断が解消しました</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>再接続</translation>
    </message>
    <message>
        <source>Reconnected</source>
        <translation>再接続</translation>
    </message>
    <message>
        <source>Network reconnected</source>
        <translation>ネットワークを再接続しました</translation>
    </message>
    <message>
        <source>Link fault</source>
        <translation>回線の障害</translation>
    </message>
    <message>
        <source>%1 link changed</source>
        <translation>%1の回線変更</translation>
    </message>
    <message>
        <source>Network fault</source>
        <translation>ネットワーク障害</translation>
    </message>
    <message>
        <source>Link restored</source>
        <translation>回線の状態が元に戻りました</translation>
    </message>
    <message>
        <source>Change network conditions</source>
        <translation>ネットワーク条件の変更</translation>
    </message>
    <message>
        <source>Network conditions restored</source>
        <translation>ネットワーク条件が元に戻りました</translation>
    </message>
    <message>
        <source>Byzantine worker</source>
        <translation>異常PC（ビザンチン障害）</translation>
    </message>
    <message>
        <source>%1 sends corrupt data</source>
        <translation>%1が異常データを送信</translation>
    </message>
    <message>
        <source>Byzantine: %1</source>
        <translation>異常PC：%1</translation>
    </message>
    <message>
        <source>Started sending corrupt data</source>
        <translation>異常データの送信を開始しました</translation>
    </message>
    <message>
        <source>Stopped sending corrupt data</source>
        <translation>異常データの送信が止まりました</translation>
    </message>
    <message>
        <source>Change gossip probability</source>
        <translation>ゴシップ確率の変更</translation>
    </message>
    <message>
        <source>Gossip %1</source>
        <translation>ゴシップ確率%1</translation>
    </message>
    <message>
        <source>Gossip probability %1</source>
        <translation>ゴシップ確率%1</translation>
    </message>
    <message>
        <source>Gossip probability set to %1</source>
        <translation>ゴシップ確率を%1に変更しました</translation>
    </message>
    <message>
        <source>Gossip probability restored</source>
        <translation>ゴシップ確率が元に戻りました</translation>
    </message>
    <message>
        <source>Back to normal speed</source>
        <translation>通常の速度に戻りました</translation>
    </message>
    <message>
        <source>Link %1 → %2 down</source>
        <translation>%1→%2を切断</translation>
    </message>
    <message>
        <source>Link %1 → %2 changed</source>
        <translation>%1→%2の回線変更</translation>
    </message>
    <message>
        <source>%1 disconnected</source>
        <translation>%1を切断</translation>
    </message>
    <message>
        <source>%1 trains on flipped labels</source>
        <translation>%1が誤ったラベルで学習</translation>
    </message>
    <message>
        <source>%1: too many links for %2 workers. Use at most %3 links, or the topology &quot;complete&quot;.</source>
        <translation>%1：PC %2台に対して回線が多すぎます。%3本以下にするか、トポロジー「complete」を使用してください。</translation>
    </message>
    <message>
        <source>topology.id: a torus needs rows and columns, which %1 workers cannot form. Use a workers.count that is not prime, such as 4, 6, 8, 9 or 16.</source>
        <translation>topology.id：PC %1台では、トーラスの行と列を構成できません。workers.countを4、6、8、9、16などの素数でない値にしてください。</translation>
    </message>
    <message>
        <source>topology.edge_probability: with %1, none of %2 random graphs of %3 workers was connected. Use a higher value, such as %4, or 0 for the default.</source>
        <translation>topology.edge_probability：%1では、PC %3台のランダムグラフを%2回生成しても連結になりませんでした。%4などの大きい値か、既定値を表す0を指定してください。</translation>
    </message>
    <message>
        <source>topology.degree: %1 is not allowed for %2 workers. Use an even number below the number of workers.</source>
        <translation>topology.degree：PC %2台では%1を指定できません。台数より小さい偶数にしてください。</translation>
    </message>
    <message>
        <source>topology.rewire: with %1 and degree %2, none of %3 random graphs of %4 workers was connected. Lower the rewiring probability or raise the degree.</source>
        <translation>topology.rewire：確率%1、次数%2では、PC %4台のランダムグラフを%3回生成しても連結になりませんでした。確率を下げるか、次数を上げてください。</translation>
    </message>
    <message>
        <source>%1: worker %2 cannot be linked to itself</source>
        <translation>%1：PC %2を自分自身には接続できません</translation>
    </message>
    <message>
        <source>%1: the link from %2 to %3 is listed twice</source>
        <translation>%1：%2から%3への回線が重複しています</translation>
    </message>
    <message>
        <source>topology.edges: there is no path from worker %1 to worker %2. Add links until every worker can reach every other; [from, to] is one direction.</source>
        <translation>topology.edges：PC %1からPC %2への経路がありません。すべてのPCが互いに到達できるよう、回線を追加してください。[from, to]は片方向です。</translation>
    </message>
    <message>
        <source>Edge probability</source>
        <translation>接続確率</translation>
    </message>
    <message>
        <source>Probability that two workers are linked. 0 selects 2 ln(n)/n for n workers, which almost always gives a connected graph.</source>
        <translation>2台のPCが接続される確率です。0にすると、n台に対して2 ln(n)/nを使用し、ほぼ確実に連結なグラフになります。</translation>
    </message>
    <message>
        <source>Degree</source>
        <translation>次数</translation>
    </message>
    <message>
        <source>Number of nearest neighbors on the ring that each worker is linked to before rewiring. Must be even.</source>
        <translation>つなぎ替えの前に、各PCをリング上の近くの何台と接続するかを偶数で指定します。</translation>
    </message>
    <message>
        <source>Rewiring probability</source>
        <translation>つなぎ替え確率</translation>
    </message>
    <message>
        <source>Probability that a link is redirected to a random worker, which creates a shortcut across the ring.</source>
        <translation>回線をランダムなPCにつなぎ替える確率です。リングを横切る近道ができます。</translation>
    </message>
    <message>
        <source>Every worker can send to every other worker.</source>
        <translation>すべてのPCが互いに送信できます。</translation>
    </message>
    <message>
        <source>Each worker has two neighbors. Needs few links, but large rings reach consensus slowly.</source>
        <translation>各PCを両隣の2台と接続します。回線は少なく済みますが、台数が多いと合意に時間がかかります。</translation>
    </message>
    <message>
        <source>A grid that wraps around, with four neighbors per worker. The number of workers must not be prime.</source>
        <translation>上下と左右の端がつながった格子で、各PCを4台と接続します。台数は素数以外にしてください。</translation>
    </message>
    <message>
        <source>Each worker sends to the workers 1, 2, 4, 8, … places ahead. Reaches consensus quickly with few links.</source>
        <translation>各PCが1、2、4、8…台先のPCに送信します。少ない回線で速く合意に達します。</translation>
    </message>
    <message>
        <source>The exponential graph with one peer per step: each worker cycles through the distances 1, 2, 4, …</source>
        <translation>指数グラフの送信先を、ステップごとに1、2、4…台先の順で1台ずつ切り替えます。</translation>
    </message>
    <message>
        <source>All workers are linked only to worker 0, which is a single point of failure.</source>
        <translation>すべてのPCをPC 0だけと接続します。PC 0が単一障害点になります。</translation>
    </message>
    <message>
        <source>A random graph in which every pair of workers is linked with the same probability.</source>
        <translation>どの2台も同じ確率で接続するランダムグラフです。</translation>
    </message>
    <message>
        <source>A ring with some links rewired at random (Watts–Strogatz).</source>
        <translation>リングの一部の回線をランダムにつなぎ替えたグラフです（Watts–Strogatzモデル）。</translation>
    </message>
    <message>
        <source>A custom list of directed links, [[from, to], …]. Workers are numbered from 0.</source>
        <translation>片方向の回線を[[from, to], …]の形式で指定します。PCの番号は0から始まります。</translation>
    </message>
    <message>
        <source>%1: the file extension selects the format; use one of %2</source>
        <translation>%1：出力形式は拡張子で指定します。使用できる拡張子：%2</translation>
    </message>
    <message>
        <source>There is no worker %1; the workers are numbered 0 to %2</source>
        <translation>PC %1は存在しません。0～%2を指定してください</translation>
    </message>
    <message>
        <source>dataset.import.good_class: there is no class %1; the classes are %2</source>
        <translation>dataset.import.good_class：クラス%1は存在しません。指定できるクラス：%2</translation>
    </message>
    <message>
        <source>dataset.scaling: it has %1 entries but needs %2, one for each channel or input of the data</source>
        <translation>dataset.scaling：%1組あります。このデータのチャンネルまたは入力ごとに1組、合わせて%2組にしてください</translation>
    </message>
    <message>
        <source>threads: %1 is out of range; it must be between 0 (one per core) and %2.</source>
        <translation>threads：%1は指定できません。0（コア数と同じ）～%2を指定してください。</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; is not a key of a prices file; valid keys are %3.</source>
        <translation>%1：&quot;%2&quot;は単価ファイルのキーではありません。使えるキー：%3。</translation>
    </message>
    <message>
        <source>Today&apos;s cost assumes %1 %2 per month for inspection, and a miss rate of %3.</source>
        <translation>現在の費用の前提は、月間の検査費%1%2、見逃し率%3です。</translation>
    </message>
    <message>
        <source>The model %1 needs larger images than %2 × %3 pixels. Use mlp or compact-cnn.</source>
        <translation>モデル「%1」には、%2×%3ピクセルより大きい画像が必要です。mlpまたはcompact-cnnを使用してください。</translation>
    </message>
    <message>
        <source>How often a worker sends its model, at regular intervals: 25 % (p = 0.25) means every fourth step. Higher values keep the models closer but use more bandwidth.</source>
        <translation>モデルを一定の間隔で送信する頻度です。25%（p=0.25）では4ステップごとに1回送信します。大きいほどモデルの差は小さくなりますが、通信量が増えます。</translation>
    </message>
    <message>
        <source>Your prediction:</source>
        <translation>予想：</translation>
    </message>
    <message>
        <source>Training steps</source>
        <translation>学習ステップ数</translation>
    </message>
    <message>
        <source>model.backbone: cannot read %1. Use %2 or the path of a safetensors file.</source>
        <translation>model.backbone：%1を読み込めません。%2、またはsafetensorsファイルのパスを指定してください。</translation>
    </message>
    <message>
        <source>The pretrained model %1 is not installed. Download it on the Data page or with %2.</source>
        <translation>事前学習済みモデル%1がインストールされていません。データ画面、または%2でダウンロードしてください。</translation>
    </message>
    <message>
        <source>The pretrained model %1 is damaged. Replace it with %2.</source>
        <translation>事前学習済みモデル%1が破損しています。%2で入れ直してください。</translation>
    </message>
    <message>
        <source>model.backbone needs grayscale or color images, but these have %1 channels.</source>
        <translation>model.backboneにはグレースケールまたはカラーの画像が必要ですが、この画像は%1チャンネルです。</translation>
    </message>
    <message>
        <source>model.backbone applies only to images, but the data is a table; remove it</source>
        <translation>model.backboneは画像専用です。表データでは設定を削除してください</translation>
    </message>
    <message>
        <source>%1 is not an HTTP or HTTPS address. Check the environment variable HF_ENDPOINT.</source>
        <translation>%1はHTTPまたはHTTPSのアドレスではありません。環境変数HF_ENDPOINTを確認してください。</translation>
    </message>
    <message>
        <source>The certificate of %1 could not be verified (%2). Check this PC&apos;s clock. If your network inspects HTTPS traffic, set the environment variable %3 to its CA certificate file.</source>
        <translation>%1の証明書を検証できません（%2）。このPCの日時を確認してください。HTTPS通信を検査するネットワークでは、そのCA証明書のファイルを環境変数%3に設定してください。</translation>
    </message>
    <message>
        <source>The CA certificates could not be read (%1). Check the environment variables REQUESTS_CA_BUNDLE, CURL_CA_BUNDLE and SSL_CERT_FILE, or install the package ca-certificates.</source>
        <translation>CA証明書を読み込めません（%1）。環境変数REQUESTS_CA_BUNDLE、CURL_CA_BUNDLE、SSL_CERT_FILEを確認するか、ca-certificatesパッケージをインストールしてください。</translation>
    </message>
    <message>
        <source>%1 could not be reached (%2). Check the internet connection. If your network requires a proxy, set the environment variable HTTPS_PROXY.</source>
        <translation>%1に接続できません（%2）。インターネット接続を確認してください。プロキシが必要なネットワークでは、環境変数HTTPS_PROXYを設定してください。</translation>
    </message>
    <message>
        <source>%1 could not be reached (%2). Check the network and the proxy %3, which is set in the system settings.</source>
        <translation>%1に接続できません（%2）。ネットワークと、システムに設定されたプロキシ%3を確認してください。</translation>
    </message>
    <message>
        <source>%1 could not be reached (%2). Check the network and the proxy %3, which is set in the environment variable %4.</source>
        <translation>%1に接続できません（%2）。ネットワークと、環境変数%4に設定されたプロキシ%3を確認してください。</translation>
    </message>
    <message>
        <source>The download was canceled.</source>
        <translation>ダウンロードをキャンセルしました。</translation>
    </message>
    <message>
        <source>The proxy %1 requires a valid user name and password. Set the environment variable %2 to http://USER:PASSWORD@%1.</source>
        <translation>プロキシ%1には、正しいユーザー名とパスワードが必要です。環境変数%2をhttp://USER:PASSWORD@%1の形式で設定してください。</translation>
    </message>
    <message>
        <source>The proxy %1 did not connect to %2 (HTTP status %3). Ask your network administrator to allow access.</source>
        <translation>プロキシ%1から%2に接続できません（HTTPステータス%3）。ネットワーク管理者に接続の許可を依頼してください。</translation>
    </message>
    <message>
        <source>%1 answered with HTTP status %2 instead of the file. Try again later, or ask your network administrator whether the site is blocked.</source>
        <translation>%1からファイルを取得できません（HTTPステータス%2）。時間をおいてやり直すか、接続が制限されていないかネットワーク管理者に確認してください。</translation>
    </message>
    <message>
        <source>%1 sent a web page instead of the file. Your network may require a login or block the site. Open the address in a browser to find out.</source>
        <translation>%1から、ファイルではなくWebページが返されました。ネットワークへのログインが必要か、接続が制限されている可能性があります。入手元のアドレスをブラウザーで開いて確認してください。</translation>
    </message>
    <message>
        <source>The download from %1 stopped after %2 of %3 (%4). Check the connection and try again.</source>
        <translation>%1からのダウンロードが、%3のうち%2で中断しました（%4）。接続を確認して、やり直してください。</translation>
    </message>
    <message>
        <source>The file from %1 was discarded because its size or checksum is not that of %2. Try again. If this happens again, the file on the server has changed.</source>
        <translation>%1から取得したファイルは、サイズまたはチェックサムが%2と一致しないため破棄しました。やり直しても同じ場合は、サーバー上のファイルが変更されています。</translation>
    </message>
    <message>
        <source>%1 cannot be opened. Check that it exists and that you may read it.</source>
        <translation>%1を開けません。ファイルの有無と読み取り権限を確認してください。</translation>
    </message>
    <message>
        <source>%1 is not the file of %2, or it is damaged. Download it from %3 (%4).</source>
        <translation>%1は%2のファイルではないか、破損しています。%3 からダウンロードしてください（%4）。</translation>
    </message>
    <message>
        <source>backbone</source>
        <translation>バックボーン</translation>
    </message>
    <message>
        <source>model.init: %1 was trained on data that was prepared differently. Set %2 to %3, or remove model.init.</source>
        <translation>model.init：%1 は、前処理の異なるデータで学習されています。%2 を %3 にするか、model.init を削除してください。</translation>
    </message>
    <message>
        <source>model.init: %1 was trained without a backbone. Remove model.backbone or model.init.</source>
        <translation>model.init：%1 は、バックボーンなしで学習されています。model.backbone か model.init を削除してください。</translation>
    </message>
    <message>
        <source>model.init: %1 was trained with the backbone %2. Set model.backbone to exactly those weights, or remove model.init.</source>
        <translation>model.init：%1 は、バックボーン %2 で学習されています。model.backbone に同じ重みを指定するか、model.init を削除してください。</translation>
    </message>
    <message>
        <source>model.init: %1 was trained on another kind or size of input. Choose a model that was trained on data like this, or remove model.init.</source>
        <translation>model.init：%1 は、入力の形式やサイズが異なるデータで学習されています。同じ形式のデータで学習したモデルを選ぶか、model.init を削除してください。</translation>
    </message>
    <message>
        <source>The run cannot be resumed with another model or other data.</source>
        <translation>モデルやデータを変更して実行を再開することはできません。</translation>
    </message>
    <message>
        <source>%1 holds only the head of a model and needs its backbone. %2</source>
        <translation>%1にはモデルのヘッドだけが保存されているため、バックボーンが必要です。%2</translation>
    </message>
    <message>
        <source>%1 was trained with a different version of the backbone %2. Restore that version, or train the model again.</source>
        <translation>%1の学習に使ったバックボーンは、現在の%2とバージョンが異なります。学習時のファイルに戻すか、学習をやり直してください。</translation>
    </message>
    <message>
        <source>%1 is %2; it must be a divisor of the number of channels, which is %3.</source>
        <translation>%1が%2になっています。チャンネル数（%3）の約数を指定してください。</translation>
    </message>
    <message>
        <source>Residual network with 20 layers, group normalization and about 270,000 parameters. It is the usual benchmark for CIFAR-10.</source>
        <translation>グループ正規化を使う20層の残差ネットワークです。パラメータは約27万個で、CIFAR-10の標準的なベンチマークです。</translation>
    </message>
    <message>
        <source>model.layers[%1]: a %2 layer must directly follow a convolution.</source>
        <translation>model.layers[%1]：%2層は畳み込み層の直後に置いてください。</translation>
    </message>
    <message>
        <source>%1 is not a safetensors file, or it is damaged. In PyTorch, save the weights with safetensors.torch.save_file().</source>
        <translation>%1 はsafetensorsファイルではないか、破損しています。PyTorchでは safetensors.torch.save_file() で重みを保存してください。</translation>
    </message>
    <message>
        <source>%1: the tensor %2 has the unsupported type %3. Save it as F32, F16, BF16 or F64.</source>
        <translation>%1：テンソル %2 の型 %3 には対応していません。F32、F16、BF16、F64のいずれかで保存してください。</translation>
    </message>
    <message>
        <source>%1 has no tensor %2, which the model needs with the shape %3. Tensors must be named by their layer&apos;s index, as in a torch.nn.Sequential.</source>
        <translation>%1 に、モデルに必要なテンソル %2（形状 %3）がありません。テンソル名には、torch.nn.Sequential と同じく層の番号を使ってください。</translation>
    </message>
    <message>
        <source>%1: the tensor %2 has the shape %3, but the model needs %4. Use the layers and the input size that the weights were trained with.</source>
        <translation>%1：テンソル %2 の形状は %3 ですが、モデルには %4 が必要です。層と入力サイズを、この重みの学習時と同じにしてください。</translation>
    </message>
    <message>
        <source>%1: the tensor %2 belongs to no layer of the model. Use the layers that the weights were trained with.</source>
        <translation>%1：テンソル %2 に対応する層がモデルにありません。層の構成を、この重みの学習時と同じにしてください。</translation>
    </message>
    <message>
        <source>%1: the tensor %2 has invalid values, such as NaN or infinity. Use weights from before the training diverged.</source>
        <translation>%1：テンソル %2 に、NaNや無限大などの使えない値があります。学習が発散する前の重みを使ってください。</translation>
    </message>
    <message>
        <source>The data was loaded for another model.backbone than that of the scenario.</source>
        <translation>データは、シナリオとは異なるmodel.backboneの設定で読み込まれています。</translation>
    </message>
    <message>
        <source>ResNet-20 (slow)</source>
        <translation>ResNet-20（低速）</translation>
    </message>
    <message>
        <source>none (from scratch)</source>
        <translation>なし（最初から学習）</translation>
    </message>
    <message>
        <source>Pretrained backbone</source>
        <translation>事前学習済みバックボーン</translation>
    </message>
    <message>
        <source>Initial weights</source>
        <translation>初期の重み</translation>
    </message>
    <message>
        <source>The weights that all workers start with: a run folder, an exported model (.onnx) or a safetensors file, relative to the scenario file. The layers must be the same. Leave it empty to start with random weights.</source>
        <translation>すべてのPCが学習を始めるときの重みです。結果フォルダー、エクスポートしたモデル（.onnx）、safetensorsファイルのいずれかを指定します。相対パスの基準はシナリオファイルです。層の構成は同じにしてください。空欄の場合は、ランダムな重みから始めます。</translation>
    </message>
    <message>
        <source>custom layers</source>
        <translation>独自の層構成</translation>
    </message>
    <message>
        <source>%1 (pretrained) + %2</source>
        <translation>%1（事前学習済み）＋%2</translation>
    </message>
    <message>
        <source>model.init is not available on several PCs, because a scenario cannot name a file on another PC. Remove it, or train on one PC.</source>
        <translation>シナリオではほかのPCのファイルを指定できないため、model.init は複数PCでの実行には使えません。削除するか、1台のPCで学習してください。</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>%1を使う</translation>
    </message>
    <message>
        <source>Use the folders</source>
        <translation>フォルダーを使う</translation>
    </message>
    <message>
        <source>Use the file names</source>
        <translation>ファイル名を使う</translation>
    </message>
    <message>
        <source>%1 could not be reached (%2). Check the environment variable HF_ENDPOINT, which names this server. If your network requires a proxy, set the environment variable HTTPS_PROXY.</source>
        <translation>%1に接続できません（%2）。このサーバーを指定している環境変数HF_ENDPOINTを確認してください。プロキシが必要なネットワークでは、環境変数HTTPS_PROXYを設定してください。</translation>
    </message>
    <message>
        <source>The test result is too good, because the initial weights were trained on %1 of the test images. Test on other images, or keep the earlier data folder and its split settings.</source>
        <translation>テスト画像のうち%1枚が元のモデルの学習に使われているため、結果が実際より良く出ています。別の画像でテストするか、前回と同じフォルダーと分割の設定を使用してください。</translation>
    </message>
    <message>
        <source>The model no longer recognizes these classes of the initial weights, because the data lacks them: %1. To keep them, add their samples to the data.</source>
        <translation>元のモデルにあった次のクラスは、データに含まれていないため判定できなくなりました：%1。引き続き判定するには、これらのクラスのデータを追加してください。</translation>
    </message>
    <message>
        <source>model.init: %1 has no model.onnx. Choose the folder of a finished run, an exported model or a safetensors file. For a study, export its model first.</source>
        <translation>model.init：%1 に model.onnx がありません。完了した実行の結果フォルダー、エクスポートしたモデル、safetensorsファイルのいずれかを指定してください。導入評価のモデルは、先にエクスポートしてください。</translation>
    </message>
    <message>
        <source>training.augment cannot be used with model.backbone, because the features of each image are computed only once. Set training.augment to {}, or let %1 propose all settings for the backbone.</source>
        <translation>特徴量は画像ごとに1回だけ計算するため、training.augmentとmodel.backboneは併用できません。training.augmentを{}にするか、%1が提案する設定を使用してください。</translation>
    </message>
    <message>
        <source>model.init: %1 has other layers than this scenario&apos;s model. Use the same model.id or model.layers; the scenario.json of the earlier run names them.</source>
        <translation>model.init：%1 は、このシナリオのモデルと層の構成が異なります。model.id または model.layers を同じにしてください。元の設定は、以前の実行の scenario.json で確認できます。</translation>
    </message>
    <message>
        <source>%1: another program is writing to this file; give each run its own folder</source>
        <translation>%1：別のプログラムがこのファイルに書き込んでいます。実行ごとに別のフォルダーを指定してください</translation>
    </message>
    <message>
        <source>The outputs of the initial weights were assumed to be in the order %1, but torchvision&apos;s ImageFolder sorts these names differently. If the accuracy at the start is low, reorder the rows of the last layer.</source>
        <translation>初期の重みの出力は%1の順と仮定しましたが、torchvisionのImageFolderではこれらの名前の並び順が異なります。学習開始時の正解率が低い場合は、最後の層の行を並べ替えてください。</translation>
    </message>
    <message>
        <source>%1 was modified or truncated. Export the model again.</source>
        <translation>%1は変更されたか、破損しています。モデルをエクスポートし直してください。</translation>
    </message>
    <message>
        <source>%1 of %2 workers have only %3 of the training samples, but %4 of the influence on the model. Use fewer workers, or divide the data more evenly.</source>
        <translation>%2台のうち%1台のPCは、学習データの%3しか持っていませんが、モデルへの影響の%4を占めます。PCの台数を減らすか、データをより均等に配分してください。</translation>
    </message>
    <message>
        <source>training.schedule.warmup_epochs: a warm-up of %1 epochs never ends in a training of %2 epochs; shorten it, or train longer</source>
        <translation>training.schedule.warmup_epochs: %1エポックのウォームアップは、%2エポックの学習では終わりません。ウォームアップを短くするか、学習を長くしてください</translation>
    </message>
    <message>
        <source>training.schedule: the learning rate is 0 after %1 of %2 epochs, so the rest of the run would learn nothing; end the run there, or change %3</source>
        <translation>training.schedule: %2エポックのうち%1エポックで学習率が0になり、以降は何も学習しません。そこで実行を終了するか、%3を変更してください</translation>
    </message>
    <message>
        <source>95 % CI %1</source>
        <translation>95%信頼区間%1</translation>
    </message>
    <message>
        <source>The run has no test result.</source>
        <translation>この実行にはテスト結果がありません。</translation>
    </message>
    <message>
        <source>for comparison</source>
        <translation>参考値</translation>
    </message>
    <message>
        <source>Single-site limit</source>
        <translation>1拠点の上限</translation>
    </message>
    <message>
        <source>calculated</source>
        <translation>計算値</translation>
    </message>
    <message>
        <source>after %1 sent</source>
        <translation>通信量%1で到達</translation>
    </message>
    <message>
        <source>The target was measured on the validation set, and the results on the test set.</source>
        <translation>目標は検証データで判定し、結果はテストデータで測定しました。</translation>
    </message>
    <message>
        <source>Worst class</source>
        <translation>再現率が最も低いクラス</translation>
    </message>
    <message>
        <source>%1 of all-reduce for as many steps</source>
        <translation>同じステップ数のAll-reduceの%1</translation>
    </message>
    <message>
        <source>%1 × all-reduce for as many steps</source>
        <translation>同じステップ数のAll-reduceの%1倍</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Messages delivered</source>
        <translation>届いたメッセージ</translation>
    </message>
    <message>
        <source>Final averaging</source>
        <translation>最終平均化</translation>
    </message>
    <message>
        <source>%1 s; calculated, in addition to the data sent</source>
        <translation>%1秒、通信量には含まない計算値</translation>
    </message>
    <message>
        <source>Push-sum weight: %1 was lost, and %2 is waiting to be resent.</source>
        <translation>重みwのうち%1が失われ、%2が再送を待っています。</translation>
    </message>
    <message>
        <source>Exchanges that updated only one side: %1.</source>
        <translation>片側だけが更新された交換は%1回です。</translation>
    </message>
    <message>
        <source>Initial weights were loaded. If that model has seen any of the test samples, the result is too good.</source>
        <translation>初期の重みを読み込みました。そのモデルがテストデータの一部を学習していると、結果は実際より良く見えます。</translation>
    </message>
    <message>
        <source>Assumed order of classes: %1.</source>
        <translation>クラスの順序を%1とみなしました。</translation>
    </message>
    <message>
        <source>The final consensus distance is %1.</source>
        <translation>最終的なコンセンサス距離は%1です。</translation>
    </message>
    <message>
        <source>Japanese text cannot be drawn, because no Japanese font is installed. Install the package fonts-noto-cjk.</source>
        <translation>日本語フォントがインストールされていないため、日本語を描画できません。fonts-noto-cjkパッケージをインストールしてください。</translation>
    </message>
    <message>
        <source>The final averaging failed, because no two workers were connected at the end. The exported model is that of one worker.</source>
        <translation>終了時に通信できるPCがなかったため、最終平均化に失敗しました。エクスポートされるのは1台のPCのモデルです。</translation>
    </message>
    <message>
        <source>The final averaging reached only %1 of %2 workers, because the network was split at the end. The exported model lacks what the others learned.</source>
        <translation>終了時にネットワークが分断されていたため、最終平均化できたのは%2台中%1台だけです。エクスポートされるモデルには、残りのPCの学習結果が含まれません。</translation>
    </message>
    <message>
        <source>The mean %1 of the workers&apos; own models is %2 (lowest: %3).</source>
        <translation>各PCのモデルの%1は平均%2（最低%3）です。</translation>
    </message>
    <message>
        <source>Server&apos;s model</source>
        <translation>サーバーのモデル</translation>
    </message>
    <message>
        <source>the model that is exported</source>
        <translation>エクスポートされるモデル</translation>
    </message>
    <message>
        <source>recall of “%1” in the local models</source>
        <translation>各PCのモデルでの「%1」の再現率</translation>
    </message>
    <message>
        <source>line %1, column %2: invalid JSON; check the commas, quotation marks, brackets and numbers up to here, remove comments, and use / in paths</source>
        <translation>%1行%2列：JSONの構文が正しくありません。この位置までのカンマ、引用符、括弧、数値を確認してください。コメントは削除し、パスの区切りには/を使用してください</translation>
    </message>
    <message>
        <source>This folder has no charts. Use the folder of a run or comparison.</source>
        <translation>このフォルダーにはグラフがありません。実行または比較のフォルダーを指定してください。</translation>
    </message>
    <message>
        <source>%1 is set in two ways; remove one of them</source>
        <translation>%1が2か所で指定されています。どちらかを削除してください</translation>
    </message>
    <message>
        <source>The traffic cannot be matched, because none of these protocols has an exchange rate</source>
        <translation>どの方式も通信頻度を設定できないため、通信量をそろえられません</translation>
    </message>
    <message>
        <source>workers.step_ms: &quot;measure&quot; works only if nothing but the protocol is varied; give a number</source>
        <translation>workers.step_ms：&quot;measure&quot;は方式だけを変える場合に使えます。数値を指定してください</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1 stalled in %2 of %3 runs.</source>
        <translation>%1は、%3回中%2回の実行で学習が進まなくなりました。</translation>
    </message>
    <message>
        <source>%1 never communicated in %2 of %3 runs.</source>
        <translation>%1は、%3回中%2回の実行で一度も通信しませんでした。</translation>
    </message>
    <message>
        <source>%1 missed its traffic budget: at the closest exchange rate it sent %2.</source>
        <translation>%1は指定した通信量に合いませんでした。最も近い通信頻度での通信量は%2です。</translation>
    </message>
    <message>
        <source>Nothing is decided yet: %1 of %2 runs have finished.</source>
        <translation>結論はまだ出ていません。%2回中%1回の実行が終了しました。</translation>
    </message>
    <message>
        <source>%1 has no experiment.json; choose the folder of a comparison or a study.</source>
        <translation>%1にexperiment.jsonがありません。比較または導入評価のフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>To match the traffic, the model must fit the data and the number of steps must be known; set stop.steps or stop.epochs</source>
        <translation>通信量をそろえるには、モデルがデータに合い、ステップ数が決まっている必要があります。stop.stepsまたはstop.epochsを設定してください</translation>
    </message>
    <message>
        <source>not matched</source>
        <translation>調整なし</translation>
    </message>
    <message>
        <source>%1 against traffic</source>
        <translation>通信量と%1</translation>
    </message>
    <message>
        <source>Exchange rate</source>
        <translation>通信頻度</translation>
    </message>
    <message>
        <source>No run in %1 has finished yet; there is nothing to report.</source>
        <translation>%1には終了した実行がまだないため、報告書を作成できません。</translation>
    </message>
    <message>
        <source>%1 · seeds: %2</source>
        <translation>%1 · シード数：%2</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>Sparse broadcast</source>
        <translation>スパースブロードキャスト</translation>
    </message>
    <message>
        <source>Synchronous, and not gossip: at every step, each worker sends the largest values of its update to all others and keeps the rest for later. With few workers it comes close to all-reduce at a fraction of the traffic, but every step waits for the slowest worker.</source>
        <translation>ゴシップではなく、同期型の方式です。毎ステップ、各PCが更新のうち絶対値の大きい値だけをほかの全PCへ送信し、残りは後に持ち越します。台数が少なければ、わずかな通信量でAll-reduceに近い正解率が得られますが、毎ステップ最も遅いPCを待ちます。</translation>
    </message>
    <message>
        <source>Update density</source>
        <translation>更新の密度</translation>
    </message>
    <message>
        <source>Fraction of the parameters in each update. A lower density saves traffic, but small changes are sent later.</source>
        <translation>1回の更新で送信するパラメータの割合です。小さくすると通信量は減りますが、小さな変化の送信が遅れます。</translation>
    </message>
    <message>
        <source>%1 belongs to the results that are being exported. Choose another name or folder.</source>
        <translation>%1は、出力元の結果ファイルです。別の名前かフォルダーを指定してください。</translation>
    </message>
    <message>
        <source>%1: enter numbers from %2 to %3, separated by commas.</source>
        <translation>%1：%2から%3までの数値を、カンマで区切って入力してください。</translation>
    </message>
    <message>
        <source>%1: only accuracies can be predicted as a number; add limits between the answers, such as [0.1, 0.5]</source>
        <translation>%1：数値で予想できるのは正解率だけです。[0.1, 0.5]のように、選択肢の境界をlimitsに指定してください</translation>
    </message>
    <message>
        <source>A standard dataset with %1 classes.</source>
        <translation>%1クラスの標準データセットです。</translation>
    </message>
    <message>
        <source>Names that differ only by case, width, spaces or number format count as one: %1</source>
        <translation>大文字と小文字、全角と半角、空白、数値の書き方だけが異なる名前は、同じものとして扱います：%1</translation>
    </message>
    <message>
        <source>Are these folders the classes?</source>
        <translation>これらのフォルダーはクラスですか？</translation>
    </message>
    <message>
        <source>The folders %1 may also be sites, lots or test data. If they are, the classes must come from other folders, the file names or a list.</source>
        <translation>フォルダー%1は、拠点、ロット、テストデータの可能性もあります。その場合は、別のフォルダー、ファイル名、リストのいずれかでクラスを指定してください。</translation>
    </message>
    <message>
        <source>They are the classes</source>
        <translation>クラスです</translation>
    </message>
    <message>
        <source>Are these folders sites?</source>
        <translation>これらのフォルダーは拠点ですか？</translation>
    </message>
    <message>
        <source>The folders are %1. Each site trains on its own images. The images of one part or lot are never divided between training and test.</source>
        <translation>対象のフォルダーは%1です。各拠点は自拠点の画像で学習します。同じ部品やロットの画像は、学習用とテスト用に分かれません。</translation>
    </message>
    <message>
        <source>They are sites</source>
        <translation>拠点です</translation>
    </message>
    <message>
        <source>They are parts or lots</source>
        <translation>部品またはロットです</translation>
    </message>
    <message>
        <source>Ignore these folders</source>
        <translation>このフォルダー分けを無視</translation>
    </message>
    <message>
        <source>They are the split</source>
        <translation>学習とテストの分割です</translation>
    </message>
    <message>
        <source>Swap classes and sites</source>
        <translation>クラスと拠点を入れ替え</translation>
    </message>
    <message>
        <source>%1 is not used as a list, because no column names the images. Write their file names into one column, or choose the file to read it as a table</source>
        <translation>%1には画像名の列がないため、リストとして使用しません。1つの列にファイル名を記入するか、表として読み込む場合はこのファイルを選択してください</translation>
    </message>
    <message>
        <source>%1 has no list %2; choose a CSV file in it (dataset.import.list)</source>
        <translation>%1にリスト%2がありません。その中のCSVファイルを選択してください（dataset.import.list）</translation>
    </message>
    <message>
        <source>Are these images masks?</source>
        <translation>これらの画像はマスクですか？</translation>
    </message>
    <message>
        <source>Images that are named like masks: %1, such as %2. A mask marks the defect in another image, so it would give the class away.</source>
        <translation>マスクのような名前の画像が%1枚あります（例：%2）。マスクは別の画像の欠陥位置を示すため、使用するとクラスが分かってしまいます。</translation>
    </message>
    <message>
        <source>Leave the masks out</source>
        <translation>マスクを除外</translation>
    </message>
    <message>
        <source>They are ordinary images</source>
        <translation>通常の画像です</translation>
    </message>
    <message>
        <source>Where do the classes come from?</source>
        <translation>クラスは何で決まりますか？</translation>
    </message>
    <message>
        <source>%1 is a list of the images. Only one list is read; to use several, join them and add a column for the split or the site.</source>
        <translation>%1は画像のリストです。読み込むリストは1つだけです。複数を使う場合は1つにまとめ、分割または拠点の列を追加してください。</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; matches no file name; one of them is %3</source>
        <translation>%1：「%2」に一致するファイル名がありません（ファイル名の例：%3）</translation>
    </message>
    <message>
        <source>dataset.import.levels gives level %1 a role, but no image lies that deep in %2; remove the role</source>
        <translation>dataset.import.levelsで第%1階層に役割が指定されていますが、%2にはその深さの画像がありません。この役割を削除してください</translation>
    </message>
    <message>
        <source>Do the file names give the classes?</source>
        <translation>クラスはファイル名で決まりますか？</translation>
    </message>
    <message>
        <source>No folders give classes, so they are taken from names such as %1. If that is wrong, put the images of each class into a folder of its own.</source>
        <translation>クラスを表すフォルダーがないため、%1などのファイル名からクラスを取得します。違う場合は、画像をクラスごとのフォルダーに分けてください。</translation>
    </message>
    <message>
        <source>With these roles no image can be used, so change them. The first is %1: %2</source>
        <translation>この役割では使用できる画像がありません。役割を変更してください。最初の画像は%1です（%2）</translation>
    </message>
    <message>
        <source>Neither the folders, the file names nor a CSV list in %1 give classes; annotations for object detection are not read. Put the images of each class into a folder of its own</source>
        <translation>%1のフォルダー、ファイル名、CSVリストのいずれからもクラスが分かりません。物体検出用のアノテーションは読み込みません。画像をクラスごとのフォルダーに分けてください</translation>
    </message>
    <message>
        <source>%1 has no column &quot;%2&quot;, or it has two roles; choose among %3</source>
        <translation>%1に列「%2」がないか、この列に2つの役割が指定されています。%3から選択してください</translation>
    </message>
    <message>
        <source>Does a column of the list name the sites?</source>
        <translation>リストに拠点を表す列はありますか？</translation>
    </message>
    <message>
        <source>Does a column of the list name the part or lot?</source>
        <translation>リストに部品またはロットを表す列はありますか？</translation>
    </message>
    <message>
        <source>Which column of the list is the class?</source>
        <translation>リストのどの列がクラスですか？</translation>
    </message>
    <message>
        <source>One column must hold the name of the class. If each class has a column of its own, add such a column to %1.</source>
        <translation>クラス名を記入した列が1つ必要です。クラスごとに列が分かれている場合は、%1にクラス名の列を追加してください。</translation>
    </message>
    <message>
        <source>%1 has further columns whose values repeat. They are not used so far.</source>
        <translation>%1には、同じ値が繰り返される列がほかにもあります。現在は使用していません。</translation>
    </message>
    <message>
        <source>No such column</source>
        <translation>該当する列はありません</translation>
    </message>
    <message>
        <source>Column &quot;%1&quot;</source>
        <translation>列「%1」</translation>
    </message>
    <message>
        <source>its split is not train, validation or test</source>
        <translation>分割が学習、検証、テストのいずれでもありません</translation>
    </message>
    <message>
        <source>Classes that are left out because they have only one sample: %1</source>
        <translation>サンプルが1件しかないため除外したクラス：%1</translation>
    </message>
    <message>
        <source>Which class holds the good parts?</source>
        <translation>良品はどのクラスですか？</translation>
    </message>
    <message>
        <source>With a good class, the result also counts missed defects and false alarms.</source>
        <translation>良品のクラスを指定すると、見逃しと過検出も集計します。</translation>
    </message>
    <message>
        <source>None of them</source>
        <translation>該当なし</translation>
    </message>
    <message>
        <source>%1 has %2 classes, but the limit is %3. Choose other folders or another column as the classes</source>
        <translation>%1にはクラスが%2個ありますが、上限は%3個です。別のフォルダーまたは列をクラスに指定してください</translation>
    </message>
    <message>
        <source>Sites that do not train, because none of their samples is training data: %1</source>
        <translation>学習データがないため学習しない拠点：%1</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
    <message>
        <source>%1 classes</source>
        <translation>%1クラス</translation>
    </message>
    <message>
        <source>%1 kinds of defects</source>
        <translation>不良%1種類</translation>
    </message>
    <message>
        <source>good and defective parts</source>
        <translation>良品と不良品</translation>
    </message>
    <message>
        <source>%1 sites, %2.</source>
        <translation>%1拠点、%2です。</translation>
    </message>
    <message>
        <source>%1 sites, %2. No site has seen all of them.</source>
        <translation>%1拠点、%2です。全種類がそろった拠点はありません。</translation>
    </message>
    <message>
        <source>%1 sites, %2. Not every site has seen all of them.</source>
        <translation>%1拠点、%2です。すべてはそろっていない拠点があります。</translation>
    </message>
    <message>
        <source>%1 sites, %2. Every site has seen all of them.</source>
        <translation>%1拠点、%2です。どの拠点にもすべてそろっています。</translation>
    </message>
    <message>
        <source>Samples that cannot be used: %1 of %2, such as %3 (%4)</source>
        <translation>%2件中%1件のサンプルは使用できません。例：%3（%4）</translation>
    </message>
    <message>
        <source>%1 has %2 sites, but the limit is %3. If they are parts or lots, give them that role</source>
        <translation>%1には拠点が%2か所ありますが、上限は%3か所です。部品やロットであれば、役割を部品に変更してください</translation>
    </message>
    <message>
        <source>%1 has fewer than two classes with at least two samples each. Add samples of another class, or choose other folders or another column as the classes</source>
        <translation>%1には、サンプルが2件以上あるクラスが2つ未満しかありません。別のクラスのサンプルを追加するか、別のフォルダーまたは列をクラスに指定してください</translation>
    </message>
    <message>
        <source>%1: no training or no test samples are left, because copies and the samples of one part stay on one side of the split. Add samples of other parts</source>
        <translation>%1：重複や同じ部品のサンプルは同じ側に振り分けるため、学習用またはテスト用のサンプルが残りません。別の部品のサンプルを追加してください</translation>
    </message>
    <message>
        <source>Images are shrunk from %1 to %2 pixels, so a defect smaller than about %3 pixels may vanish. If yours are that small, choose a larger image size or crop the images to the area that matters</source>
        <translation>画像を%1から%2ピクセルに縮小するため、約%3ピクセルより小さい欠陥は消えるおそれがあります。欠陥がそれほど小さい場合は、画像サイズを大きくするか、必要な範囲に切り抜いてください</translation>
    </message>
    <message>
        <source>Are these several photos of one part?</source>
        <translation>同じ部品を複数回撮影した画像ですか？</translation>
    </message>
    <message>
        <source>Yes, keep them together</source>
        <translation>はい、まとめて扱う</translation>
    </message>
    <message>
        <source>No</source>
        <translation>いいえ</translation>
    </message>
    <message>
        <source>The given training data have fewer than two classes, so all samples were combined and split again</source>
        <translation>指定された学習データのクラスが2つ未満のため、すべてのサンプルを合わせて分割し直しました</translation>
    </message>
    <message>
        <source>%1 is a document in a format that is not read, or it is locked; save its table as CSV</source>
        <translation>%1は読み込めない形式の文書か、保護されています。表をCSVで保存してください</translation>
    </message>
    <message>
        <source>%1 holds neither images nor tables (CSV, .xlsx); unpack or convert its files, or choose another folder</source>
        <translation>%1には画像も表（CSV、.xlsx）もありません。ファイルを展開または変換するか、別のフォルダーを選択してください</translation>
    </message>
    <message>
        <source>Files such as %1 are not used. If they hold samples or classes, unpack them, or convert them to PNG images or CSV tables</source>
        <translation>%1などのファイルは使用しません。サンプルやクラスを含む場合は、展開するか、PNG画像またはCSVの表に変換してください</translation>
    </message>
    <message>
        <source>Does the column &quot;%1&quot; name the site?</source>
        <translation>列「%1」は拠点を表しますか？</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>はい</translation>
    </message>
    <message>
        <source>Which column holds the class?</source>
        <translation>クラスはどの列にありますか？</translation>
    </message>
    <message>
        <source>The model learns to predict this column from the others.</source>
        <translation>モデルは、この列をほかの列から予測するように学習します。</translation>
    </message>
    <message>
        <source>Does the column &quot;%1&quot; name the part or lot?</source>
        <translation>列「%1」は個体またはロットを表しますか？</translation>
    </message>
    <message>
        <source>Its values repeat. The rows of one part must stay in one split, or the test result is too good.</source>
        <translation>同じ値が繰り返し現れます。同じ個体の行が学習データとテストデータに分かれると、テスト結果が実際より良くなります。</translation>
    </message>
    <message>
        <source>it is the same in all rows</source>
        <translation>すべての行で同じ値です</translation>
    </message>
    <message>
        <source>it holds dates or times</source>
        <translation>日付または時刻です</translation>
    </message>
    <message>
        <source>it counts the rows</source>
        <translation>行の連番です</translation>
    </message>
    <message>
        <source>it holds identifiers or free text</source>
        <translation>識別番号または自由記述です</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; has two roles. Choose another one for dataset.import.%2</source>
        <translation>列「%1」に2つの役割があります。dataset.import.%2には別の列を選んでください</translation>
    </message>
    <message>
        <source>%1: no column seems to hold classes. Choose one of %2 as the class column (dataset.import.label_column)</source>
        <translation>%1：クラスの列が見つかりません。%2からクラスの列（dataset.import.label_column）を選んでください</translation>
    </message>
    <message>
        <source>%1 has formulas whose results were not saved. Open it in Excel and save it again</source>
        <translation>%1には計算結果が保存されていない数式があります。Excelで開いて保存し直してください</translation>
    </message>
    <message>
        <source>%1, row %2 holds data rather than names. Insert a row above it that names the columns</source>
        <translation>%1の%2行目は列名ではなくデータです。その上に列名の行を挿入してください</translation>
    </message>
    <message>
        <source>%1, row %2 has no numbers. If the table begins there, make it the header row (dataset.import.header_row); otherwise delete it</source>
        <translation>%1の%2行目には数値がありません。表がこの行から始まる場合は見出し行（dataset.import.header_row）に指定し、そうでなければ削除してください</translation>
    </message>
    <message>
        <source>Which sheet holds the table?</source>
        <translation>表はどのシートにありますか？</translation>
    </message>
    <message>
        <source>Only one sheet is read. For one table per site, save each sheet as a file of its own.</source>
        <translation>読み込むシートは1つだけです。拠点ごとに表がある場合は、各シートを別々のファイルに保存してください。</translation>
    </message>
    <message>
        <source>Is &quot;%1&quot; the decimal separator in %2?</source>
        <translation>%2の「%1」は小数点ですか？</translation>
    </message>
    <message>
        <source>Are the rows in time order?</source>
        <translation>行は時間順に並んでいますか？</translation>
    </message>
    <message>
        <source>Neighboring rows of a time series are alike, so a random split gives too good a test result. With &quot;Yes&quot;, the last rows are tested; sort the rows by time first.</source>
        <translation>時系列では隣り合う行が似ているため、ランダムに分割するとテスト結果が実際より良くなります。「はい」を選ぶと最後の行をテストに使います。先に行を時間順に並べてください。</translation>
    </message>
    <message>
        <source>Are these columns known before the class is: %1?</source>
        <translation>%1の値は、判定の前に分かりますか？</translation>
    </message>
    <message>
        <source>They give the class away. If they are filled in afterward, the model is useless in production.</source>
        <translation>これらの列からクラスが分かってしまいます。判定の後に記入される列であれば、モデルは現場で役に立ちません。</translation>
    </message>
    <message>
        <source>Yes, use them</source>
        <translation>はい、使います</translation>
    </message>
    <message>
        <source>No, leave them out</source>
        <translation>いいえ、除外します</translation>
    </message>
    <message>
        <source>Each of these columns alone nearly decides the class: %1. Leave out any that is filled in after the class is known</source>
        <translation>次の列は、それぞれ単独でクラスをほぼ決定します：%1。クラスが決まった後に記入される列は除外してください</translation>
    </message>
    <message>
        <source>Empty cells are filled with a typical value: %1 in %2</source>
        <translation>空欄のセルを代表的な値で補完します：%2の%1個</translation>
    </message>
    <message>
        <source>These columns are not used, because they hold identifiers, times, free text or a constant: %1</source>
        <translation>次の列は、識別番号、時刻、自由記述、または一定の値のため使いません：%1</translation>
    </message>
    <message>
        <source>%1 has only one column. Save it with commas, semicolons or tabs between the cells</source>
        <translation>%1には列が1つしかありません。セルをカンマ、セミコロン、またはタブで区切って保存してください</translation>
    </message>
    <message>
        <source>%1 lacks the column &quot;%2&quot;, which %3 has. Keep only tables with the same columns in the folder</source>
        <translation>%1には、%3にある列「%2」がありません。フォルダーには同じ列を持つ表だけを置いてください</translation>
    </message>
    <message>
        <source>Is each file one site?</source>
        <translation>1つのファイルが1つの拠点ですか？</translation>
    </message>
    <message>
        <source>%1, row %2: the column &quot;%3&quot; names no split. Write train, validation or test in all its cells</source>
        <translation>%1の%2行目：列「%3」に分割の名前がありません。すべてのセルにtrain、validation、testのいずれかを書いてください</translation>
    </message>
    <message>
        <source>There is no table. Choose a CSV or .xlsx file</source>
        <translation>表がありません。CSVまたは.xlsxファイルを選んでください</translation>
    </message>
    <message>
        <source>model.init: %1 was trained on numbers in the column %2. Write them as in the earlier table, or remove model.init.</source>
        <translation>model.init：%1は列%2を数値として学習しています。以前の表と同じ書き方にするか、model.initを削除してください。</translation>
    </message>
    <message>
        <source>not answered</source>
        <translation>未回答</translation>
    </message>
    <message>
        <source>A regular expression whose one capture group finds the class in a file name, such as ^([^_]+)_.</source>
        <translation>ファイル名からクラスを取り出す正規表現です。キャプチャーグループを1つ含めます。例：^([^_]+)_</translation>
    </message>
    <message>
        <source>Part pattern in file names</source>
        <translation>ファイル名の部品のパターン</translation>
    </message>
    <message>
        <source>The column that holds the class to predict. If it is empty, one is proposed.</source>
        <translation>判定するクラスが入っている列です。空欄の場合は候補を提案します。</translation>
    </message>
    <message>
        <source>The column that names the site, or (none). If it is empty, one may be proposed.</source>
        <translation>拠点を示す列です。ない場合は(none)を指定します。空欄の場合は、候補があれば提案します。</translation>
    </message>
    <message>
        <source>Part column</source>
        <translation>部品の列</translation>
    </message>
    <message>
        <source>The column that names the part or lot, or (none). The samples of one part stay in one split.</source>
        <translation>部品やロットを示す列です。ない場合は(none)を指定します。同じ部品のサンプルは、学習用とテスト用に分かれません。</translation>
    </message>
    <message>
        <source>The class of good parts, or (none). It is used to count missed defects and false alarms. If it is empty, a name such as OK is proposed.</source>
        <translation>良品のクラスです。ない場合は(none)を指定します。見逃しと過検出の集計に使います。空欄の場合は、OKなどの名前のクラスを提案します。</translation>
    </message>
    <message>
        <source>Skip masks</source>
        <translation>マスク画像を除外</translation>
    </message>
    <message>
        <source>Whether the files that are named like masks are left out.</source>
        <translation>名前からマスク画像と思われるファイルを除外するかどうかを指定します。</translation>
    </message>
    <message>
        <source>One file per site</source>
        <translation>1拠点に1ファイル</translation>
    </message>
    <message>
        <source>Whether each of several tables holds the rows of one site.</source>
        <translation>複数の表が、それぞれ1つの拠点のデータかどうかを指定します。</translation>
    </message>
    <message>
        <source>The character encoding of a list or table. CP932 is Shift_JIS.</source>
        <translation>リストや表の文字コードです。CP932はShift_JISのことです。</translation>
    </message>
    <message>
        <source>Whether near duplicates stay in one split, so that they do not inflate the test result.</source>
        <translation>テスト結果が実際より良く出ないように、類似画像を同じ振り分け先にまとめるかどうかを指定します。</translation>
    </message>
    <message>
        <source>Rows in time order</source>
        <translation>行は時間順</translation>
    </message>
    <message>
        <source>Whether the rows of a table are in time order. If so, the last rows of each site are tested.</source>
        <translation>表の行が時間順かどうかを指定します。時間順の場合は、各拠点の末尾の行をテストに使います。</translation>
    </message>
    <message>
        <source>Next step.</source>
        <translation>次のステップ：</translation>
    </message>
    <message>
        <source>¥%1</source>
        <translation>約%2円</translation>
    </message>
    <message>
        <source>$%1</source>
        <translation>約%2ドル</translation>
    </message>
    <message>
        <source>%1 %3</source>
        <translation>約%2%3</translation>
    </message>
    <message>
        <source>Keep today’s inspection for now: in this estimate, it costs less.</source>
        <translation>試算では現在の検査のほうが費用が低いため、当面は現在の検査を続けてください。</translation>
    </message>
    <message>
        <source>Alone</source>
        <translation>単独</translation>
    </message>
    <message>
        <source>Together</source>
        <translation>共同</translation>
    </message>
    <message>
        <source>The labels of %1 disagree with those of the other sites.</source>
        <translation>%1のラベルは、他の拠点と食い違っています。</translation>
    </message>
    <message>
        <source>Open the data, answer the question, and repeat the study.</source>
        <translation>データを開いて質問に答えてから、もう一度評価してください。</translation>
    </message>
    <message>
        <source>This report is abridged. The study’s workbook lists every site and warning.</source>
        <translation>この報告書では一部を省略しています。すべての拠点と注意事項は、Excel出力で確認できます。</translation>
    </message>
    <message>
        <source>The rows stay here</source>
        <translation>表データは拠点内に保管</translation>
    </message>
    <message>
        <source>The images stay here</source>
        <translation>画像は拠点内に保管</translation>
    </message>
    <message>
        <source>Site no. %1</source>
        <translation>拠点%1</translation>
    </message>
    <message>
        <source>How training together by gossip works</source>
        <translation>ゴシップ方式による共同学習のしくみ</translation>
    </message>
    <message>
        <source>Alone:</source>
        <translation>単独：</translation>
    </message>
    <message>
        <source>Each site trains a model on its own data. The model knows only what that site has seen.</source>
        <translation>各拠点が自拠点のデータだけで学習します。モデルが学べるのは、その拠点で起きた事例だけです。</translation>
    </message>
    <message>
        <source>Together:</source>
        <translation>共同：</translation>
    </message>
    <message>
        <source>Centralized:</source>
        <translation>1か所に集約して学習：</translation>
    </message>
    <message>
        <source>All data are copied to one place, where one model is trained. This is the reference.</source>
        <translation>すべてのデータを1か所に集めて、1つのモデルを学習します。比較のための参考値です。</translation>
    </message>
    <message>
        <source>Gossip helps most where a site lacks examples that another site has. The data stay where they are, but a model can reveal something about them.</source>
        <translation>共同学習が最も役立つのは、ある拠点にない事例を他の拠点が持っている場合です。データは拠点の外に出ませんが、モデルからデータの特徴が推測される可能性はあります。</translation>
    </message>
    <message>
        <source>Evidence and assumptions</source>
        <translation>根拠と前提</translation>
    </message>
    <message>
        <source>it has no class; write it into every row</source>
        <translation>クラスが書かれていません。すべての行に記入してください</translation>
    </message>
    <message>
        <source>it has no site; write it into every row</source>
        <translation>拠点が書かれていません。すべての行に記入してください</translation>
    </message>
    <message>
        <source>its rows in the list contradict each other; keep only the right one</source>
        <translation>リスト内の該当する行の内容が矛盾しています。正しい行だけを残してください</translation>
    </message>
    <message>
        <source>it is outside the training and test folders; move it into one, or remove all such folders</source>
        <translation>学習用とテスト用のフォルダーの外にあります。どちらかに移すか、この区分をすべてなくしてください</translation>
    </message>
    <message>
        <source>it is not in a class folder; move it into one</source>
        <translation>どのクラスのフォルダーにも入っていません。いずれかに移してください</translation>
    </message>
    <message>
        <source>it is not in a site folder; move it into one</source>
        <translation>拠点のフォルダーに入っていません。いずれかに移してください</translation>
    </message>
    <message>
        <source>The classes come from a folder level, a pattern or a list; use only one of dataset.import.levels, dataset.import.class_pattern and dataset.import.list for them</source>
        <translation>クラスはフォルダー階層、パターン、リストのいずれかで決まります。dataset.import.levels、dataset.import.class_pattern、dataset.import.listのうち1つだけで指定してください</translation>
    </message>
    <message>
        <source>%1: no column names the images in or below its folder. Write their file names into one column, exactly as the files are called</source>
        <translation>%1：同じフォルダー以下にある画像の名前が、どの列にもありません。実際のファイル名を1つの列に記入してください</translation>
    </message>
    <message>
        <source>no image, or more than one, is named &quot;%1&quot;; correct the name in the list</source>
        <translation>「%1」という名前の画像がないか、複数あります。リストの名前を修正してください</translation>
    </message>
    <message>
        <source>it is not in the list; add a row for it</source>
        <translation>リストにありません。行を追加してください</translation>
    </message>
    <message>
        <source>Sites that share most of their samples with other sites: %1. Remove any file or folder that repeats others, such as a total</source>
        <translation>サンプルの大半がほかの拠点と重複している拠点：%1。全体の集計など、内容が重複するファイルやフォルダーを取り除いてください</translation>
    </message>
    <message>
        <source>Too few classes or samples are left in %1. %2</source>
        <translation>%1には、使用できるクラスまたはサンプルが足りません。%2</translation>
    </message>
    <message>
        <source>Archives inside the data are not read: %1. Unpack them, or move them elsewhere</source>
        <translation>データの中にある圧縮ファイルは読み込みません：%1。展開するか、別の場所に移してください</translation>
    </message>
    <message>
        <source>Does a column name the site?</source>
        <translation>拠点を表す列はありますか？</translation>
    </message>
    <message>
        <source>%1 is on a file system without working file locks; choose a folder on another one</source>
        <translation>%1はファイルロックが機能しないファイルシステム上にあります。別のファイルシステムのフォルダーを選んでください</translation>
    </message>
    <message>
        <source>There are %1 ranks, but this run can use at most %2. Each rank needs a worker.</source>
        <translation>ランクが%1個ありますが、この実行で使えるのは%2個までです。各ランクにワーカーが1つ以上必要です。</translation>
    </message>
    <message>
        <source>The run in %1 has already ended.</source>
        <translation>%1の実行はすでに終了しています。</translation>
    </message>
    <message>
        <source>The run starts again. The unfinished attempt was moved to %1.</source>
        <translation>最初から実行し直します。未完了の実行は%1に移動しました。</translation>
    </message>
    <message>
        <source>This program was built without the Excel export. Export a CSV table instead.</source>
        <translation>このプログラムはExcel出力なしでビルドされています。代わりにCSV形式で保存してください。</translation>
    </message>
    <message>
        <source>All sites used the same test set, so the rows are not added up.</source>
        <translation>すべての拠点が同じテストデータを使ったため、各行は合計していません。</translation>
    </message>
    <message>
        <source>Costs need four numbers above 0: the parts per month, the defect rate, and the costs of a missed defect and of a false alarm.</source>
        <translation>費用の計算には、月間の検査数、不良率、見逃し1件の費用、過検出1件の費用の4つが必要です。いずれも0より大きい値を入力してください。</translation>
    </message>
    <message>
        <source>Give both the cost and the miss rate of today’s inspection, or neither.</source>
        <translation>現在の検査の費用と見逃し率は、両方を入力するか、両方を空欄にしてください。</translation>
    </message>
    <message>
        <source>Is %1 really a class?</source>
        <translation>%1をクラスとして扱いますか？</translation>
    </message>
    <message>
        <source>The name suggests samples that have not been judged yet. As a class, they would distort the result.</source>
        <translation>名前から、まだ判定されていないデータと思われます。クラスとして扱うと、正しい結果が得られません。</translation>
    </message>
    <message>
        <source>It is a class</source>
        <translation>クラスとして扱う</translation>
    </message>
    <message>
        <source>Leave these samples out</source>
        <translation>このデータを除外</translation>
    </message>
    <message>
        <source>Takes less than a minute</source>
        <translation>所要時間：1分未満</translation>
    </message>
    <message>
        <source>Takes about %1 min</source>
        <translation>所要時間：約%1分</translation>
    </message>
    <message>
        <source>This would compare %1 variants, but the limit is %2</source>
        <translation>比較する条件が%1通りになりますが、上限は%2通りです</translation>
    </message>
    <message>
        <source>%1: the exported model failed to learn in %2 of %3 runs.</source>
        <translation>%1：エクスポートされるモデルは、%3回中%2回で学習できていません。</translation>
    </message>
    <message>
        <source>There is no verdict: no variant has a result.</source>
        <translation>結果のある条件がないため、判定できません。</translation>
    </message>
    <message>
        <source>¥0</source>
        <translation>0円</translation>
    </message>
    <message>
        <source>$0</source>
        <translation>0ドル</translation>
    </message>
    <message>
        <source>Misclassified</source>
        <translation>誤判定</translation>
    </message>
    <message>
        <source>Variant</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>%1 For centralized training, the table includes the data upload, but the curves do not.</source>
        <translation>%1 1か所に集約して学習する場合のデータ転送は、表には含まれますが、曲線には含まれません。</translation>
    </message>
    <message>
        <source>Comparison of %1 variants</source>
        <translation>%1条件の比較</translation>
    </message>
    <message>
        <source>The command below reproduces the comparison from the plan file in its folder. The scenario of the leading variant is embedded in this file.</source>
        <translation>次のコマンドは、フォルダー内の実行計画から比較を再現します。このファイルには最上位の条件のシナリオが埋め込まれています。</translation>
    </message>
    <message>
        <source>%1: a step without an explanation is an open question and has no limits</source>
        <translation>%1：解説のないステップは自由課題のため、limitsは指定できません</translation>
    </message>
    <message>
        <source>validation data</source>
        <translation>検証データ</translation>
    </message>
    <message>
        <source>sites</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>An error has occurred in the program: %1</source>
        <translation>プログラムの不具合により続行できません：%1</translation>
    </message>
    <message>
        <source>network: a run on multiple PCs uses the real network; set latency, jitter, bandwidth, loss and server time to 0</source>
        <translation>network：複数台のPCでの実行には実際の回線を使用します。遅延、ジッター、帯域幅、メッセージ損失、サーバーの処理時間を0にしてください</translation>
    </message>
    <message>
        <source>Averaging algorithm</source>
        <translation>平均のアルゴリズム</translation>
    </message>
    <message>
        <source>How all workers compute their average. A direct exchange costs one latency but sends the most. A sharded exchange costs two, and a ring two per worker; both send the least. By default, the fastest for the network at the start is used.</source>
        <translation>全PCの平均を求める方法です。直接交換は遅延1回分で済みますが、通信量が最大です。分割交換は遅延2回分、リングは1台あたり2回分かかり、どちらも通信量は最小です。既定では、開始時のネットワークで最も速い方法を使います。</translation>
    </message>
    <message>
        <source>Update gossip</source>
        <translation>更新ゴシップ</translation>
    </message>
    <message>
        <source>Synchronous SGD: at every step, the workers average their gradients, which is equivalent to one worker with a larger batch. Every step waits for the slowest worker, and one crash stalls all workers.</source>
        <translation>毎ステップ全PCで勾配を平均する同期型の方式で、バッチサイズを大きくした1台での学習と同等です。常に最も遅いPCを待ち、1台が停止すると全体が止まります。</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>%1以上</translation>
    </message>
    <message>
        <source>%1 holds this comparison with other seeds; add yours with --resume, or choose another folder</source>
        <translation>%1には、同じ比較がほかのシードで保存されています。--resumeでシードを追加するか、別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>Every variant had %2 s. %1</source>
        <translation>どの条件も制限時間は%2秒です。%1</translation>
    </message>
    <message>
        <source>fastest</source>
        <translation>最速の方法</translation>
    </message>
    <message>
        <source>sharded exchange</source>
        <translation>分割交換</translation>
    </message>
    <message>
        <source>direct exchange</source>
        <translation>直接交換</translation>
    </message>
    <message>
        <source>The duration of one training step, without waiting. In real time, it is a minimum, and 0 runs at full speed.</source>
        <translation>待ち時間を除いた、1ステップの所要時間です。実時間では最短の時間で、0の場合は最速で実行します。</translation>
    </message>
    <message>
        <source>The epoch at which cosine, linear and WSD schedules reach 0; the warm-up and decay fractions refer to it. 0 uses the run&apos;s epoch or step limit, whichever comes first, or else its time limit.</source>
        <translation>学習率が0になるエポックです。ウォームアップと減衰期間の割合の基準にもなります。0の場合は、エポック数とステップ数の上限のうち先に達するほうを使用し、どちらもなければ時間の上限を使用します。</translation>
    </message>
    <message>
        <source>training.schedule: %1 requires the length of the run; set stop.epochs, stop.steps, stop.seconds or training.schedule.epochs</source>
        <translation>training.schedule：%1には学習の長さが必要です。stop.epochs、stop.steps、stop.seconds、training.schedule.epochsのいずれかを設定してください</translation>
    </message>
    <message>
        <source>Lists with one column per class, such as %1, are not read. Put the images of each class into a folder of its own</source>
        <translation>%1のように、クラスごとに列があるリストは読み込めません。画像をクラスごとのフォルダーに分けてください</translation>
    </message>
    <message>
        <source>Do all of %1 hold good parts?</source>
        <translation>%1はすべて良品ですか？</translation>
    </message>
    <message>
        <source>Good parts that count as defects would appear as missed defects.</source>
        <translation>良品を不良として扱うと、見逃しとして数えられてしまいます。</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>%1のみ</translation>
    </message>
    <message>
        <source>All of them</source>
        <translation>すべて良品</translation>
    </message>
    <message>
        <source>%1. Taken as classes: %2 (from %3). Taken as sites: %4.</source>
        <translation>%1。クラスとみなしたもの：%2（%3より）。拠点とみなしたもの：%4。</translation>
    </message>
    <message>
        <source>the folders</source>
        <translation>フォルダー名</translation>
    </message>
    <message>
        <source>%1 Still open: %2</source>
        <translation>%1未回答の質問：%2</translation>
    </message>
    <message>
        <source>The image is blank: it has far less contrast than the training images; check the camera</source>
        <translation>画像のコントラストが学習画像より極端に低く、何も写っていないようです。カメラを確認してください</translation>
    </message>
    <message>
        <source>%1 is part of the input and was not changed. Choose another name.</source>
        <translation>%1は入力データの一部のため、変更しませんでした。別の名前を指定してください。</translation>
    </message>
    <message>
        <source>The pretrained model usually misses far fewer defects, and shows where it looked.</source>
        <translation>事前学習済みモデルを使うと、多くの場合は見逃しが大きく減り、注目箇所も表示できます。</translation>
    </message>
    <message>
        <source>All samples of %1 count as one part, so none can be tested. Add other parts, or check what names the part.</source>
        <translation>%1のサンプルはすべて同じ部品とみなされるため、テストできません。別の部品を追加するか、部品の指定を確認してください。</translation>
    </message>
    <message>
        <source>A study cannot use model.init, whose model may have seen the test samples. To train again, repeat the study on all data.</source>
        <translation>model.initのモデルはテストデータを学習済みの可能性があるため、導入評価には使えません。再学習するには、全データで導入評価をやり直してください。</translation>
    </message>
    <message>
        <source>The data of the sites do not fit what the study has seen so far. If they have changed, start a new study.</source>
        <translation>拠点のデータが、これまでの内容と一致しません。データを変更した場合は、新しい導入評価を始めてください。</translation>
    </message>
    <message>
        <source>%1 holds no study.</source>
        <translation>%1に導入評価の結果はありません。</translation>
    </message>
    <message>
        <source>Missed</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>Guessing gives %1</source>
        <translation>当て推量では%1</translation>
    </message>
    <message>
        <source>Every model is set to %1 false alarms</source>
        <translation>どのモデルも過検出%1に設定</translation>
    </message>
    <message>
        <source>At %1 false alarms</source>
        <translation>過検出%1のとき</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1分</translation>
    </message>
    <message>
        <source>for the whole study</source>
        <translation>導入評価全体の所要時間</translation>
    </message>
    <message>
        <source>a year for errors</source>
        <translation>誤判定の年間費用</translation>
    </message>
    <message>
        <source>Good samples</source>
        <translation>良品数</translation>
    </message>
    <message>
        <source>Defects</source>
        <translation>不良数</translation>
    </message>
    <message>
        <source>Samples</source>
        <translation>サンプル数</translation>
    </message>
    <message>
        <source>At your prices, %2 false alarms cost least: %1 a year.</source>
        <translation>この単価では、過検出%2のときに費用が最小（年間%1）になります。</translation>
    </message>
    <message>
        <source>At your prices, passing every part costs less than using the model: %1 a year.</source>
        <translation>この単価では、モデルを使わずに全数を通すほうが低コスト（年間%1）です。</translation>
    </message>
    <message>
        <source>At your prices, inspecting every part again costs less than using the model: %1 a year.</source>
        <translation>この単価では、モデルを使わずに全数を再検査するほうが低コスト（年間%1）です。</translation>
    </message>
    <message>
        <source>What it takes</source>
        <translation>負荷の目安</translation>
    </message>
    <message>
        <source>Found, and where the model looked</source>
        <translation>検出した不良とモデルの注目箇所</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>検出した不良</translation>
    </message>
    <message>
        <source>Classified correctly</source>
        <translation>正解</translation>
    </message>
    <message>
        <source>Training together helps with kinds that a site has not seen.</source>
        <translation>自拠点で見たことのない種類には、共同学習が有効です。</translation>
    </message>
    <message>
        <source>Training together is better than training alone: %2 against %1.</source>
        <translation>共同学習は単独学習より優れています（共同%2、単独%1）。</translation>
    </message>
    <message>
        <source>Each of the %1 samples was tested once, in five folds, by models that were not trained on its part. Nothing was tuned.</source>
        <translation>5分割交差検証により、%1件のサンプルを、その部品を学習していないモデルで1回ずつテストしました。設定の調整は行っていません。</translation>
    </message>
    <message>
        <source>The test has %1 samples: the given test set, or the latest rows. Nothing was trained or tuned on them.</source>
        <translation>テストには、指定されたテストデータまたは最新の行の%1件を使いました。学習や調整には使っていません。</translation>
    </message>
    <message>
        <source>The exported model is trained again on all samples.</source>
        <translation>出力するモデルは、全サンプルで学習し直したものです。</translation>
    </message>
    <message>
        <source>All training ran on one PC, with a simulated network.</source>
        <translation>学習はすべて1台のPCで行い、ネットワークはシミュレーションです。</translation>
    </message>
    <message>
        <source>Check the data before you trust this result.</source>
        <translation>この結果を使う前に、データを確認してください。</translation>
    </message>
    <message>
        <source>%1 is not scored, because it has fewer than five good parts.</source>
        <translation>%1は良品が5個未満のため、評価していません。</translation>
    </message>
    <message>
        <source>The shared model</source>
        <translation>共同モデル</translation>
    </message>
    <message>
        <source>A site’s own model</source>
        <translation>単独モデル</translation>
    </message>
    <message>
        <source>The model</source>
        <translation>このモデル</translation>
    </message>
    <message>
        <source>%1 has a balanced accuracy of %2.</source>
        <translation>%1のクラス平均正解率は%2です。</translation>
    </message>
    <message>
        <source>There is no verdict until the question about the data is answered.</source>
        <translation>データについての質問に回答するまで、結論は出せません。</translation>
    </message>
    <message>
        <source>That is not good enough: even at 20 % false alarms, more than 20 % of the defects pass.</source>
        <translation>実用には不十分です。過検出を20%まで許しても、不良の20%超を見逃します。</translation>
    </message>
    <message>
        <source>That is not good enough: it is not clearly better than guessing.</source>
        <translation>実用には不十分です。当て推量より良いとは言えません。</translation>
    </message>
    <message>
        <source>On new samples like these, expect %1 to %2.</source>
        <translation>同様の新しいサンプルでは、%1から%2と見込まれます。</translation>
    </message>
    <message>
        <source>The kinds that a site has not seen were not tested.</source>
        <translation>自拠点で見たことのない種類はテストしていません。</translation>
    </message>
    <message>
        <source>Check that the marks lie on real defects.</source>
        <translation>線で囲まれた箇所が実際の不良と合っているか確認してください。</translation>
    </message>
    <message>
        <source>The data name no sites, so there is no verdict on gossip.</source>
        <translation>データに拠点の区別がないため、ゴシップ学習についての結論はありません。</translation>
    </message>
    <message>
        <source>The results hold only for products, equipment and defects like those in these data.</source>
        <translation>結果は、このデータと同様の製品、設備、不良にのみ当てはまります。</translation>
    </message>
    <message>
        <source>A training of the study has diverged. Start a new study with a lower training.learning_rate.</source>
        <translation>学習が発散しました。training.learning_rateを下げて、新しい導入評価を始めてください。</translation>
    </message>
    <message>
        <source>The study was stopped.</source>
        <translation>導入評価を中止しました。</translation>
    </message>
    <message>
        <source>model.backbone: %1 is too large to be DINOv2-small.</source>
        <translation>model.backbone：%1はDINOv2-smallとしては大きすぎます。</translation>
    </message>
    <message>
        <source>model.backbone takes images of up to 518 × 518 pixels. Lower dataset.import.size.</source>
        <translation>model.backboneで扱える画像は518 × 518ピクセルまでです。dataset.import.sizeを小さくしてください。</translation>
    </message>
    <message>
        <source>model.backbone: %1 does not hold DINOv2-small with finite weights and the tensor names of the transformers library.</source>
        <translation>model.backbone：%1は、transformersライブラリのテンソル名と有限の重みを持つDINOv2-smallではありません。</translation>
    </message>
    <message>
        <source>model.backbone takes up to %1 images. Set dataset.train_limit, or train from scratch.</source>
        <translation>model.backboneで扱える画像は%1枚までです。dataset.train_limitを設定するか、ゼロから学習してください。</translation>
    </message>
    <message>
        <source>The weights are published by Meta under Apache-2.0, which allows commercial use.</source>
        <translation>重みはMetaがApache-2.0で公開しており、商用利用できます。</translation>
    </message>
    <message>
        <source>%1 is a folder, not a model. Write its model to a file first: %2</source>
        <translation>%1はフォルダーで、モデルではありません。先にモデルをファイルに出力してください：%2</translation>
    </message>
    <message>
        <source>--site has no effect, because this model has no settings for other sites.</source>
        <translation>このモデルには、ほかの拠点用の設定がないため、--siteは使えません。</translation>
    </message>
    <message>
        <source>Each site has its own settings for this model. Choose one of %1 with --site.</source>
        <translation>このモデルの設定は拠点ごとに異なります。--siteで%1のいずれかを指定してください。</translation>
    </message>
    <message>
        <source>Softmax regression on piecewise-linear functions of each column, for your tables. It learns tolerances on both sides, but no interactions.</source>
        <translation>各列の区分線形関数を使う、表データ用のソフトマックス回帰です。両側の公差を学習できますが、列どうしの交互作用は学習できません。</translation>
    </message>
    <message>
        <source>Judges every patch of an image by the features of the pretrained backbone, and so gives a heat map.</source>
        <translation>事前学習済みバックボーンの特徴量で画像をパッチごとに判定し、ヒートマップを出力します。</translation>
    </message>
    <message>
        <source>model.layers: a patch-head must be the only layer.</source>
        <translation>model.layers：patch-headは、ほかの層と組み合わせられません。</translation>
    </message>
    <message>
        <source>model.backbone and the model patch-head need each other. Set both or neither.</source>
        <translation>model.backboneとモデルpatch-headは組み合わせて使います。両方を設定するか、両方を外してください。</translation>
    </message>
    <message>
        <source>How well can a model inspect these parts?</source>
        <translation>この部品をモデルでどこまで検査できるか</translation>
    </message>
    <message>
        <source>Results per site</source>
        <translation>拠点別の結果</translation>
    </message>
    <message>
        <source>piecewise linear (for your tables)</source>
        <translation>区分線形（表データ用）</translation>
    </message>
    <message>
        <source>patch head</source>
        <translation>パッチヘッド</translation>
    </message>
    <message>
        <source>A frozen network that turns each image into features: dinov2-small, or the path of a safetensors file with such a model. The workers then train and exchange only the model on top of it, the head.</source>
        <translation>画像を特徴量に変換する、固定されたネットワークです。dinov2-small、または同じ形式のsafetensorsファイルのパスを指定します。学習と交換の対象は、その上のヘッドだけです。</translation>
    </message>
    <message>
        <source>%1 samples, %2. The data are not divided into sites.</source>
        <translation>サンプル%1件、%2です。データは拠点に分かれていません。</translation>
    </message>
    <message>
        <source>Each site trains on its own rows. Without sites, only one model is trained.</source>
        <translation>各拠点は自拠点のデータで学習します。拠点がない場合は、モデルを1つだけ学習します。</translation>
    </message>
    <message>
        <source>The sites would be %1. Otherwise the rows are combined.</source>
        <translation>拠点は%1になります。そうでない場合は、行を1つにまとめます。</translation>
    </message>
    <message>
        <source>a year for errors; today %1 with inspection</source>
        <translation>誤判定の年間費用（現状は検査費込みで%1）</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>Missed defects and false alarms follow from the confusion matrix of the final model. To choose a threshold, make a study.</source>
        <translation>見逃しと過検出は、最終モデルの混同行列から数えています。判定しきい値を決めるには、導入評価を行ってください。</translation>
    </message>
    <message>
        <source>Fraction of the training data that is held out for validation. It is used to check the target accuracy and to select the best model, which keeps the test result unbiased. 0 means no validation set.</source>
        <translation>学習データから検証データとして取り分ける割合です。目標の達成判定と最良モデルの選択に使用し、テスト結果に偏りが出るのを防ぎます。0の場合は検証データを作成しません。</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>概要</translation>
    </message>
    <message>
        <source>Curves</source>
        <translation>推移</translation>
    </message>
    <message>
        <source>The final model, by class</source>
        <translation>最終モデルのクラス別の結果</translation>
    </message>
    <message>
        <source>%1 (synthetic data)</source>
        <translation>%1（合成データ）</translation>
    </message>
    <message>
        <source>1 worker</source>
        <translation>PC 1台</translation>
    </message>
    <message>
        <source>%1 workers</source>
        <translation>PC %1台</translation>
    </message>
    <message>
        <source>Report on one variant</source>
        <translation>1条件の評価報告書</translation>
    </message>
    <message>
        <source>Which variant reaches the target accuracy first?</source>
        <translation>目標の正解率に最も早く達するのは、どの条件ですか。</translation>
    </message>
    <message>
        <source>Which variant gives the most accurate model?</source>
        <translation>正解率が最も高くなるのは、どの条件ですか。</translation>
    </message>
    <message>
        <source>Which variant gives the smallest consensus distance?</source>
        <translation>コンセンサス距離が最も小さくなるのは、どの条件ですか。</translation>
    </message>
    <message>
        <source>recall of “%1”</source>
        <translation>「%1」の再現率</translation>
    </message>
    <message>
        <source>Test set</source>
        <translation>テストデータ</translation>
    </message>
    <message>
        <source>The workers shared one PC&apos;s processor, so the times cannot be used to compare protocols.</source>
        <translation>すべての処理を1台のPCで実行したため、時間は方式の比較には使用できません。</translation>
    </message>
    <message>
        <source>%1 · %2 · %3 · seed %4</source>
        <translation>%1 · %2 · %3 · シード%4</translation>
    </message>
    <message>
        <source>%1 does not run with its tuned values of: %2.</source>
        <translation>%1は、次の設定で調整済みの値を使っていません：%2。</translation>
    </message>
    <message>
        <source>Some variants of %1 do not use: %2.</source>
        <translation>%1の一部の条件は次の設定を使いません：%2。</translation>
    </message>
    <message>
        <source>None of the compared protocols uses it.</source>
        <translation>比較するどのプロトコルもこの設定を使いません。</translation>
    </message>
    <message>
        <source>protocol.id: a study compares gossip with training alone and centrally, so it needs a gossip protocol that exchanges models, such as gosgd-rr.</source>
        <translation>protocol.id：導入評価は、ゴシップ学習を単独での学習や集約した学習と比べます。gosgd-rrなど、モデルを交換するゴシップ方式のプロトコルを指定してください。</translation>
    </message>
    <message>
        <source>faults: a study trains without faults. Remove them, or use a run or a comparison.</source>
        <translation>faults：導入評価は障害なしで学習します。障害を削除するか、実行または比較を使ってください。</translation>
    </message>
    <message>
        <source>A study arranges this itself; it is meant for single runs.</source>
        <translation>この設定は単独の実行用です。導入評価では自動で決まります。</translation>
    </message>
    <message>
        <source>This protocol has no gossip probability.</source>
        <translation>このプロトコルにはゴシップ確率がありません。</translation>
    </message>
    <message>
        <source>Nothing is trained in this workload.</source>
        <translation>この実行内容では学習を行いません。</translation>
    </message>
    <message>
        <source>This protocol sends no messages.</source>
        <translation>このプロトコルは通信を行いません。</translation>
    </message>
    <message>
        <source>Centralized training has one worker with all the data.</source>
        <translation>1か所に集約して学習する場合は、1台のワーカーがすべてのデータを使います。</translation>
    </message>
    <message>
        <source>This protocol has no server.</source>
        <translation>このプロトコルにはサーバーがありません。</translation>
    </message>
    <message>
        <source>This protocol has no such parameter.</source>
        <translation>このプロトコルにはこのパラメータがありません。</translation>
    </message>
    <message>
        <source>%1 has no effect. %2</source>
        <translation>%1は効果がありません。%2</translation>
    </message>
    <message>
        <source>%1 does not use: %2.</source>
        <translation>%1は次の設定を使いません：%2。</translation>
    </message>
    <message>
        <source>It applies only if %1 is %2.</source>
        <translation>%1が%2の場合にのみ有効です。</translation>
    </message>
    <message>
        <source>It applies only if %1 is one of these: %2.</source>
        <translation>%1が次のいずれかの場合にのみ有効です：%2。</translation>
    </message>
    <message>
        <source>%1 has no effect. %2 has no such parameter; it is for protocols such as %3.</source>
        <translation>%1は効果がありません。%2にはこのパラメータがありません。%3などのプロトコル用です。</translation>
    </message>
    <message>
        <source>This protocol decides by itself where it sends. GoSGD and D-PSGD, for example, follow a topology.</source>
        <translation>このプロトコルは送信先を自分で決めます。トポロジーに従うのは、GoSGDやD-PSGDなどです。</translation>
    </message>
    <message>
        <source>Quantizes messages to reduce traffic: none sends 32 bits per value, bf16 sends 16 and int8 about 8.</source>
        <translation>値を量子化して通信量を減らします。1つの値あたり、「なし」は32ビット、bf16は16ビット、int8は約8ビットです。</translation>
    </message>
    <message>
        <source>This protocol sends exact values or has an encoding of its own.</source>
        <translation>このプロトコルは、値をそのまま送るか、専用の符号化を使います。</translation>
    </message>
    <message>
        <source>A built-in dataset is split only if it gets a validation set.</source>
        <translation>内蔵データセットは、検証データを作る場合にのみ分割されます。</translation>
    </message>
    <message>
        <source>This learning rate schedule does not depend on its length.</source>
        <translation>この学習率スケジュールは長さに依存しません。</translation>
    </message>
    <message>
        <source>This protocol has a momentum of its own.</source>
        <translation>このプロトコルには専用のモーメンタムがあります。</translation>
    </message>
    <message>
        <source>The run was stopped by the user. Its results are estimates from %1 of the test samples and %2 of the workers.</source>
        <translation>実行を中止しました。結果は、テストデータ%1件と%2台分のモデルから求めた推定値です。</translation>
    </message>
    <message>
        <source>It applies only to images, and these data are a table.</source>
        <translation>この設定は画像にのみ有効ですが、このデータは表です。</translation>
    </message>
    <message>
        <source>It applies only to a table, and these data are images.</source>
        <translation>この設定は表にのみ有効ですが、このデータは画像です。</translation>
    </message>
    <message>
        <source>The run ends before this fault begins.</source>
        <translation>この障害が始まる前に実行が終了します。</translation>
    </message>
    <message>
        <source>With this protocol, a worker waits only when it rejoins after a crash.</source>
        <translation>このプロトコルでワーカーが待つのは、停止後に復帰するときだけです。</translation>
    </message>
    <message>
        <source>yellow</source>
        <translation>黄色</translation>
    </message>
    <message>
        <source>green</source>
        <translation>緑色</translation>
    </message>
    <message>
        <source>Draw at least %1 points of each color, so that there is something to tell apart. So far, %2 has %3.</source>
        <translation>見分ける対象ができるよう、どちらの色も%1点以上描いてください。%2はまだ%3点です。</translation>
    </message>
    <message>
        <source>Points in a plane (playground, 2 classes)</source>
        <translation>平面上の点（プレイグラウンド、2クラス）</translation>
    </message>
    <message>
        <source>A spiral, rings, clusters or your own drawing. The Lab shows what each worker’s model answers everywhere in the plane.</source>
        <translation>渦巻き、同心円、かたまり、または自分で描いた点です。ラボでは、各PCのモデルが平面の各場所で出す答えを表示します。</translation>
    </message>
    <message>
        <source>The character “%1” can stand only in a comment. Use plain half-width letters, digits, signs and spaces.</source>
        <translation>文字「%1」はコメントの中でしか使えません。英数字、記号、スペースは半角で入力してください。</translation>
    </message>
    <message>
        <source>Write ~= for “is not equal to”, instead of !=.</source>
        <translation>「等しくない」は、!= ではなく ~= と書きます。</translation>
    </message>
    <message>
        <source>Lua has no +=, ++ or the like. Write it out: n = n + 1.</source>
        <translation>Luaには += や ++ がありません。n = n + 1 のように書いてください。</translation>
    </message>
    <message>
        <source>Write the words and, or, not instead of &amp;&amp;, ||, !.</source>
        <translation>&amp;&amp;、||、! の代わりに and、or、not と書きます。</translation>
    </message>
    <message>
        <source>Write a ^ b for a power, instead of a ** b.</source>
        <translation>べき乗は、a ** b ではなく a ^ b と書きます。</translation>
    </message>
    <message>
        <source>A comment begins with two hyphens: -- like this.</source>
        <translation>コメントはハイフン2つ（--）で始めます。</translation>
    </message>
    <message>
        <source>Lua has no colons or braces around blocks. Write: function f() ... end, or: if a then ... elseif b then ... else ... end.</source>
        <translation>Luaではブロックにコロンや波かっこを使いません。function f() ... end や、if a then ... elseif b then ... else ... end のように書きます。</translation>
    </message>
    <message>
        <source>Write == to compare. A single = gives a variable a value.</source>
        <translation>比較には == を使います。= は変数への代入です。</translation>
    </message>
    <message>
        <source>“then” is missing after the condition: if a &lt; b then ... end.</source>
        <translation>条件の後に「then」がありません。if a &lt; b then ... end のように書きます。</translation>
    </message>
    <message>
        <source>A loop is written as: for i = 1, n do ... end, or: while a &lt; b do ... end.</source>
        <translation>繰り返しは、for i = 1, n do ... end または while a &lt; b do ... end と書きます。</translation>
    </message>
    <message>
        <source>An “end” is missing in the block that begins here. Every function, if, for and while needs its own.</source>
        <translation>ここから始まるブロックの中で「end」が足りません。function、if、for、whileにはそれぞれendが必要です。</translation>
    </message>
    <message>
        <source>This “end” closes nothing. There is one too many, here or above.</source>
        <translation>この「end」に対応するブロックがありません。この行かその上に余分なendがあります。</translation>
    </message>
    <message>
        <source>A bracket is not closed, or a comma or an operator is missing inside it.</source>
        <translation>かっこが閉じていないか、その中でカンマや演算子が抜けています。</translation>
    </message>
    <message>
        <source>A quoted text or a long comment is not closed.</source>
        <translation>文字列の引用符、または複数行のコメントが閉じていません。</translation>
    </message>
    <message>
        <source>The rule ends in the middle of a statement.</source>
        <translation>ルールが文の途中で終わっています。</translation>
    </message>
    <message>
        <source>“%1” is not expected here. Look for a missing or mistyped word or sign just before it.</source>
        <translation>ここに「%1」は書けません。直前の語や記号に、抜けや入力ミスがないか確認してください。</translation>
    </message>
    <message>
        <source>Lua reports: %1</source>
        <translation>Luaからのメッセージ：%1</translation>
    </message>
    <message>
        <source>A for loop needs numbers, as in: for i = 1, n do, or a table, as in: for k, v in pairs(t) do.</source>
        <translation>forには、for i = 1, n do のように数値を指定するか、for k, v in pairs(t) do のようにテーブルを指定します。</translation>
    </message>
    <message>
        <source>The single elements of a vector cannot be read or changed.</source>
        <translation>ベクトルの個々の要素は、読み取ることも変更することもできません。</translation>
    </message>
    <message>
        <source>Only a table has entries. Create one first: t = {}.</source>
        <translation>要素を持てるのはテーブルだけです。先に t = {} で作成してください。</translation>
    </message>
    <message>
        <source>Something that is not a function is followed by brackets. Check its spelling, or write * to multiply.</source>
        <translation>関数ではないものの後にかっこがあります。つづりを確認してください。掛け算には * が必要です。</translation>
    </message>
    <message>
        <source>A value is missing (nil). It may be an entry that the table does not have, or a number that was not sent.</source>
        <translation>値がありません（nil）。テーブルにない要素か、送られていない数値を使っている可能性があります。</translation>
    </message>
    <message>
        <source>A function is used as a number. Add brackets to call it, as in random().</source>
        <translation>関数を数値として使っています。呼び出すには random() のようにかっこを付けます。</translation>
    </message>
    <message>
        <source>A vector is used where a number is needed. norm(v) gives its length as a number.</source>
        <translation>数値が必要な場所でベクトルを使っています。長さは norm(v) で数値として得られます。</translation>
    </message>
    <message>
        <source>Something that is not a number is used in a calculation or a comparison.</source>
        <translation>数値ではないものを計算や比較に使っています。</translation>
    </message>
    <message>
        <source>A number is divided by zero.</source>
        <translation>数値を0で割っています。</translation>
    </message>
    <message>
        <source>%1 Look at “%2”.</source>
        <translation>%1「%2」を確認してください。</translation>
    </message>
    <message>
        <source>The rule does nothing, because it has none of these functions: %1.</source>
        <translation>次の関数が1つもないため、このルールは何もしません：%1</translation>
    </message>
    <message>
        <source>A message has arrived, but the rule has no function on_receive(j, x_j).</source>
        <translation>メッセージが届きましたが、ルールに関数 on_receive(j, x_j) がありません。</translation>
    </message>
    <message>
        <source>“%1” exists only inside functions. Move this line into function on_start() ... end.</source>
        <translation>「%1」は関数の中でしか使えません。この行を function on_start() ... end の中に移してください。</translation>
    </message>
    <message>
        <source>“%1” is not available in a rule.</source>
        <translation>「%1」はルールでは使えません。</translation>
    </message>
    <message>
        <source>“%1” has no value. Check its spelling, or give it a value at the top of the rule.</source>
        <translation>「%1」には値がありません。つづりを確認するか、ルールの先頭で値を設定してください。</translation>
    </message>
    <message>
        <source>Give the weight w its first value at the top of the rule: w = 1 / workers.</source>
        <translation>重みwの初期値は、w = 1 / workers のようにルールの先頭で設定してください。</translation>
    </message>
    <message>
        <source>The name “%1” is already taken and cannot be changed. Choose another one.</source>
        <translation>「%1」はすでに使われている名前で、変更できません。別の名前にしてください。</translation>
    </message>
    <message>
        <source>“%1” is given a function inside another function. Look for a missing “end” above, or for missing brackets.</source>
        <translation>関数の中で「%1」に関数を代入しています。上の行の「end」や、呼び出しのかっこが抜けていないか確認してください。</translation>
    </message>
    <message>
        <source>Remove the word “local” before “%1”.</source>
        <translation>「%1」の前の「local」を削除してください。</translation>
    </message>
    <message>
        <source>The program never calls “%1”. Did you mean “%2”?</source>
        <translation>「%1」は呼び出されません。「%2」の誤りではありませんか。</translation>
    </message>
    <message>
        <source>A weight must not be negative or keep growing. What is sent must be subtracted from w.</source>
        <translation>重みが負になったか、増え続けています。送った分はwから引いてください。</translation>
    </message>
    <message>
        <source>Write random(), or random(n) with a whole number n of at least 1.</source>
        <translation>random()、またはnを1以上の整数として random(n) と書いてください。</translation>
    </message>
    <message>
        <source>Worker %1 cannot send to %2, which is not one of its neighbors(). Ids start at 0.</source>
        <translation>ID %1のPCから%2には送れません。neighbors()に含まれていないためです。IDは0から始まります。</translation>
    </message>
    <message>
        <source>A rule that has the weight w must send a part of it: send(j, x, w).</source>
        <translation>重みwのあるルールでは、send(j, x, w) のように重みの一部を送る必要があります。</translation>
    </message>
    <message>
        <source>A message can carry one vector, the weight and two more numbers at most.</source>
        <translation>1通のメッセージで送れるのは、ベクトル1個、重み、数値2個までです。</translation>
    </message>
    <message>
        <source>A worker can send %1 messages per step at most.</source>
        <translation>1台のPCが1ステップに送れるメッセージは%1通までです。</translation>
    </message>
    <message>
        <source>Too many messages are on their way at once. Send less often or to fewer workers.</source>
        <translation>送信中のメッセージが多すぎます。送る頻度か、送り先の数を減らしてください。</translation>
    </message>
    <message>
        <source>Your rule</source>
        <translation>自作ルール</translation>
    </message>
    <message>
        <source>A gossip rule that you write yourself, in a few lines of Lua. It starts as GoSGD.</source>
        <translation>数行のLuaで自作するゴシップのルールです。最初はGoSGDが入っています。</translation>
    </message>
    <message>
        <source>Your rule (rule) runs on one PC only: a rule is a program, and is never run on another person&apos;s PC.</source>
        <translation>自作ルール（rule）は1台のPCでのみ実行できます。ルールはプログラムであり、ほかの人のPCでは実行しません。</translation>
    </message>
    <message>
        <source>Gossip without weights</source>
        <translation>重みのないゴシップ</translation>
    </message>
    <message>
        <source>Merge by age</source>
        <translation>学習量に応じた統合</translation>
    </message>
    <message>
        <source>Epidemic Learning</source>
        <translation>Epidemic Learning</translation>
    </message>
    <message>
        <source>GoSGD with clipping</source>
        <translation>クリッピング付きGoSGD</translation>
    </message>
    <message>
        <source>The slider Gossip probability, from 0 to 1.</source>
        <translation>スライダー「ゴシップ確率」の値（0〜1）です。</translation>
    </message>
    <message>
        <source>Called first, and again after a crash, which resets all variables. Outside functions, x, id, p, step, time and random do not exist yet.</source>
        <translation>最初と、停止からの復旧時に呼ばれます。停止すると変数は初期値に戻ります。x、id、p、step、time、randomは関数の外では使えません。</translation>
    </message>
    <message>
        <source>Counts from 1 to n.</source>
        <translation>1からnまで繰り返します。</translation>
    </message>
    <message>
        <source>Visits each key and value of a table, in the order of the keys.</source>
        <translation>テーブルのキーと値を、キーの順にたどります。</translation>
    </message>
    <message>
        <source>Save the rule as UTF-8 text.</source>
        <translation>ルールはUTF-8のテキストで保存してください。</translation>
    </message>
    <message>
        <source>A rule must have 1 to %1 characters.</source>
        <translation>ルールの長さは1〜%1文字にしてください。</translation>
    </message>
    <message>
        <source>This line has an invisible control character. Type it again.</source>
        <translation>この行に見えない制御文字があります。行を入力し直してください。</translation>
    </message>
    <message>
        <source>Line %1 of the rule: %2</source>
        <translation>ルールの%1行目：%2</translation>
    </message>
    <message>
        <source>The rule keeps too much in memory. Look for a table that grows without end.</source>
        <translation>ルールがメモリを使いすぎています。増え続けるテーブルがないか確認してください。</translation>
    </message>
    <message>
        <source>A text in a rule can have about 1,000 bytes at most.</source>
        <translation>ルール内の文字列は約1,000バイトまでです。</translation>
    </message>
    <message>
        <source>A function keeps calling itself and never returns.</source>
        <translation>関数が自分自身を呼び出し続けて、終了しません。</translation>
    </message>
    <message>
        <source>The rule does too much work at once. Look for a loop that never ends.</source>
        <translation>ルールの1回の処理量が多すぎます。終わらないループがないか確認してください。</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>数値</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>真偽値</translation>
    </message>
    <message>
        <source>a text</source>
        <translation>文字列</translation>
    </message>
    <message>
        <source>a table</source>
        <translation>テーブル</translation>
    </message>
    <message>
        <source>a missing value (nil)</source>
        <translation>値なし（nil）</translation>
    </message>
    <message>
        <source>a vector</source>
        <translation>ベクトル</translation>
    </message>
    <message>
        <source>a function</source>
        <translation>関数</translation>
    </message>
    <message>
        <source>“%1” needs %2 here, but got %3.</source>
        <translation>ここでは「%1」に%2が必要ですが、%3が渡されました。</translation>
    </message>
    <message>
        <source>A value is infinite or not a number (NaN). Look for a division by zero, or for values that keep growing.</source>
        <translation>値が無限大または非数（NaN）になりました。0での割り算や、増え続ける値がないか確認してください。</translation>
    </message>
    <message>
        <source>“%1” cannot combine %2 and %3. With vectors u and v and a number a, you can write u + v, u - v, a * v, v / a and dot(u, v).</source>
        <translation>%2と%3は「%1」で計算できません。ベクトルu、vと数値aについて書けるのは、u + v、u - v、a * v、v / a、dot(u, v)です。</translation>
    </message>
    <message>
        <source>The keys of a table must be numbers or texts, but one is %1.</source>
        <translation>テーブルのキーには数値か文字列が必要ですが、%1が使われています。</translation>
    </message>
    <message>
        <source>A table that lasts from step to step cannot hold a function.</source>
        <translation>ステップをまたいで残るテーブルには、関数を入れられません。</translation>
    </message>
    <message>
        <source>The traffic of a rule cannot be matched, because only the rule knows how much it sends. Vary %1 instead.</source>
        <translation>ルールの通信量はルール次第のため、そろえられません。代わりに%1を変えて比較してください。</translation>
    </message>
    <message>
        <source>%1 gets no verdict. %2</source>
        <translation>%1は判定できません。%2</translation>
    </message>
    <message>
        <source>%1: the lesson&apos;s folder has no readable file %2</source>
        <translation>%1：教材のフォルダーに、読み込めるファイル「%2」がありません</translation>
    </message>
    <message>
        <source>%1: a step with a solution is an exercise, and has an answer instead of an explanation</source>
        <translation>%1：solutionのあるステップは演習のため、explainではなくanswerを書きます</translation>
    </message>
    <message>
        <source>%1, line %2: unexpected heading; the title (#) may be followed by ### concepts, setup, formula and notation, and each step (##) by ### formula, ask, explain and answer</source>
        <translation>%1、%2行目：この見出しは使用できません。タイトル（#）の後には### concepts、setup、formula、notationを、各ステップ（##）の後には### formula、ask、explain、answerを記述できます</translation>
    </message>
    <message>
        <source>Consensus distance left [%]</source>
        <translation>残りのコンセンサス距離 [%]</translation>
    </message>
    <message>
        <source>Error of the workers’ mean [%]</source>
        <translation>各PCの値の平均のずれ [%]</translation>
    </message>
    <message>
        <source>Share of all possible steps [%]</source>
        <translation>ステップの進捗率 [%]</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>ルール</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <translation>ルール：%1</translation>
    </message>
    <message>
        <source>Accuracy [%]</source>
        <translation>正解率 [%]</translation>
    </message>
    <message>
        <source>Before each run, sketch the curve that you expect, and label it with the number of the question. Then add the measured curve.</source>
        <translation>実行する前に、予想する曲線を描き、問題の番号を添えてください。実行した後に、実測の曲線を描き足します。</translation>
    </message>
    <message>
        <source>Start from the rule above. Hand in your rule as a .lua file, and this sheet with your result and why the rule works. It will be checked with:</source>
        <translation>上のルールを書き換えてください。この用紙に結果とうまく動く理由を書き、ルールの.luaファイルと一緒に提出します。次のコマンドで確認します：</translation>
    </message>
    <message>
        <source>%1: a point is written as [x, y, class], and its class is 0 or 1</source>
        <translation>%1：点は [x, y, クラス] の形で書き、クラスは0または1にしてください</translation>
    </message>
    <message>
        <source>by region (playground)</source>
        <translation>区域ごと（プレイグラウンド）</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>点</translation>
    </message>
    <message>
        <source>spiral</source>
        <translation>渦巻き</translation>
    </message>
    <message>
        <source>rings</source>
        <translation>同心円</translation>
    </message>
    <message>
        <source>clusters</source>
        <translation>かたまり</translation>
    </message>
    <message>
        <source>drawn</source>
        <translation>手描き</translation>
    </message>
    <message>
        <source>dataset.partition.kind: only the playground’s points (dataset.id &quot;points&quot;) have regions; choose another data distribution</source>
        <translation>dataset.partition.kind：区域があるのはプレイグラウンドの点（dataset.id &quot;points&quot;）だけです。別のデータの分け方を選んでください</translation>
    </message>
    <message>
        <source>The model is “x”, in lowercase. Lua tells capital letters from small ones.</source>
        <translation>モデルは小文字の「x」です。Luaは大文字と小文字を区別します。</translation>
    </message>
    <message>
        <source>This function uses “%1”, which is “local” further up. Remove that word there, because only ordinary variables last from step to step.</source>
        <translation>この関数は、上で「local」を付けた「%1」を使っています。ステップをまたいで残るのは通常の変数だけなので、その「local」を削除してください。</translation>
    </message>
    <message>
        <source>“send” needs a worker&apos;s id first, but got a missing value (nil). Lists such as neighbors() start at 1.</source>
        <translation>「send」の最初にはPCのidが必要ですが、値がありません（nil）。neighbors() などのリストは1から始まります。</translation>
    </message>
    <message>
        <source>Called after each training step, on every worker.</source>
        <translation>各PCで、学習の1ステップごとに呼ばれます。</translation>
    </message>
    <message>
        <source>Called for each message from worker j.</source>
        <translation>PC jからのメッセージごとに呼ばれます。</translation>
    </message>
    <message>
        <source>This worker&apos;s model, a vector that you can assign to.</source>
        <translation>このPCのモデル（ベクトル）。代入できます。</translation>
    </message>
    <message>
        <source>Arithmetic on vectors u and v and a number a.</source>
        <translation>ベクトルu、vと数aの計算です。</translation>
    </message>
    <message>
        <source>The inner product and the length.</source>
        <translation>内積と長さです。</translation>
    </message>
    <message>
        <source>Sends a vector and up to two numbers; never waits.</source>
        <translation>ベクトルと数2個までを、待たずに送ります。</translation>
    </message>
    <message>
        <source>One neighbor&apos;s id, or a list of all.</source>
        <translation>隣のPC1台のid、または全台のリストです。</translation>
    </message>
    <message>
        <source>Own id from 0, worker count, steps done, seconds.</source>
        <translation>自分のid（0から）、台数、ステップ数、秒数です。</translation>
    </message>
    <message>
        <source>A number from 0 to 1, or a whole one from 1 to n.</source>
        <translation>0から1の乱数、または1からnの整数の乱数です。</translation>
    </message>
    <message>
        <source>As in Lua, of whose library only math exists.</source>
        <translation>Luaと同じです。ライブラリはmathだけです。</translation>
    </message>
    <message>
        <source>If the rule sets the weight w at its top, each message carries a weight w_j. To keep the mean, subtract it from w when sending, and add it when receiving.</source>
        <translation>ルールの先頭で重みwを設定すると、各メッセージに重みw_jが付きます。平均を保つには、送るときにwから引き、受け取るときに足します。</translation>
    </message>
    <message>
        <source>Nothing is sent while earlier messages still fill the link&apos;s bandwidth. The weight then returns to w by itself.</source>
        <translation>前のメッセージで回線の帯域がふさがっている間は送られません。その場合、重みは自動でwに戻ります。</translation>
    </message>
    <message>
        <source>on_receive may answer its sender. Send a number that tells an answer from a request, or the two will never stop.</source>
        <translation>on_receiveの中で送信元に返信できます。やり取りが止まらなくならないよう、依頼と返信を区別する数を付けてください。</translation>
    </message>
    <message>
        <source>Called after the messages and before the step. With old = x here, x - old in after_step is the step&apos;s update: the gradient times minus the learning rate.</source>
        <translation>受信の後、ステップの前に呼ばれます。ここで old = x とすると、after_stepでの x - old がそのステップの更新量（−学習率×勾配）になります。</translation>
    </message>
    <message>
        <source>A variable lasts from step to step. Inside a function, local n = 0 makes one that does not.</source>
        <translation>変数はステップをまたいで残ります。関数の中で local n = 0 と書いた変数は残りません。</translation>
    </message>
    <message>
        <source>A table, whose lists start at 1 and have the length #t. A stored vector is a copy, and its elements cannot be read.</source>
        <translation>テーブルです。リストは1から始まり、長さは #t です。保存したベクトルはコピーで、個々の要素は読めません。</translation>
    </message>
    <message>
        <source>Conditions use == ~= &lt; &lt;= &gt; &gt;= and or not. Even 0 counts as true, so write step % 10 == 0 for every tenth step.</source>
        <translation>条件には == ~= &lt; &lt;= &gt; &gt;= and or not を使います。0も真なので、10ステップごとなら step % 10 == 0 と書きます。</translation>
    </message>
    <message>
        <source>The pattern of the playground’s points.</source>
        <translation>プレイグラウンドの点の模様です。</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>エラー</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>メッセージ数</translation>
    </message>
    <message>
        <source>%1 cannot be read. Choose a Lua file or a scenario file.</source>
        <translation>%1を読み込めません。Luaファイルかシナリオファイルを選んでください。</translation>
    </message>
    <message>
        <source>%1 has no rule. A rule is plain text of at most %2 characters.</source>
        <translation>%1にはルールがありません。ルールは%2文字以内のテキストです。</translation>
    </message>
    <message>
        <source>Mean gossip probability p [%]</source>
        <translation>ゴシップ確率pの平均 [%]</translation>
    </message>
    <message>
        <source>This command marks a folder of handed-in files, with the seed that the students had. Of a scenario file, only the rule counts.</source>
        <translation>次のコマンドで、フォルダー内の提出ファイルを受講者と同じシードでまとめて採点できます。シナリオのファイルが提出された場合は、その中のルールだけを使います。</translation>
    </message>
    <message>
        <source>Are these several views of one part?</source>
        <translation>これらは1つの製品を複数の面から撮影した画像ですか？</translation>
    </message>
    <message>
        <source>Several images differ only in a name such as &quot;%1&quot;. They count as one part, which is defective if one of its views is.</source>
        <translation>「%1」などの名前だけが異なる画像があります。これらを1つの製品として数え、1つの面でも不良であれば不良品とします。</translation>
    </message>
    <message>
        <source>Judge them together</source>
        <translation>まとめて判定する</translation>
    </message>
    <message>
        <source>Judge each image</source>
        <translation>画像ごとに判定する</translation>
    </message>
    <message>
        <source>it only tells which images are views of one part</source>
        <translation>同じ製品の画像をまとめるためだけに使います</translation>
    </message>
    <message>
        <source>Only a few samples of %1 can be tested, so the results for them are rough</source>
        <translation>%1はテストできるデータが少ないため、その結果は目安です</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>%1 has only good parts, but a table also needs rows of defective ones</source>
        <translation>%1には良品しかありません。表データでは、不良品の行も必要です</translation>
    </message>
    <message>
        <source>The images differ in bit depth: %1. Their brightness is scaled differently, so the model may learn the file format instead of the defect. Save all images with the same bit depth</source>
        <translation>画像のビット深度が異なります：%1。明るさの換算が異なるため、モデルが不良ではなくファイル形式を学習するおそれがあります。すべての画像を同じビット深度で保存してください</translation>
    </message>
    <message>
        <source>%1 images look nearly the same as others (groups: %2). Testing on a part that was trained on makes the results look too good.</source>
        <translation>%1枚の画像が、ほかの画像とほぼ同じです（%2グループ）。学習に使った部品でテストすると、結果が実際より良く見えます。</translation>
    </message>
    <message>
        <source>%1: most rows do not have as many cells as row %2. Row %3 is an example: %4. Add any missing name, such as that of a first column with row names, or set the header row (dataset.import.header_row) to the row that names all columns</source>
        <translation>%1：ほとんどの行で、セルの数が%2行目と異なります。例：%3行目（%4）。行名の列などの見出しが欠けていれば追加するか、すべての列名がある行を見出し行（dataset.import.header_row）に指定してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, a site for which this model has no settings</source>
        <translation>「%1」が「%2」ですが、このモデルにはその拠点の設定がありません</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, a product whose nominal values are not known here</source>
        <translation>「%1」が「%2」ですが、その品種の基準値がありません</translation>
    </message>
    <message>
        <source>A study needs a site that can test at least five good parts. Add images of others.</source>
        <translation>導入評価には、良品を5個以上テストできる拠点が必要です。別の部品の画像を追加してください。</translation>
    </message>
    <message>
        <source>A study needs a site that can test at least five good parts and one defect. Add samples of other parts. Images need no defect if the pretrained model is used.</source>
        <translation>導入評価には、良品5個以上と不良品1個以上をテストできる拠点が必要です。別の部品のデータを追加してください。画像で学習済みモデルを使う場合は、不良品がなくても構いません。</translation>
    </message>
    <message>
        <source>The most unusual of the good images, and where the model looked</source>
        <translation>良品のうち特に異常度の高い画像と、モデルが注目した箇所</translation>
    </message>
    <message>
        <source>A sample is a part with all its views, and has the score of its worst view.</source>
        <translation>1件は1個の部品の全方向の画像で、スコアはそのうち最も悪いものです。</translation>
    </message>
    <message>
        <source>Balanced accuracy is the mean of the classes’ accuracies.</source>
        <translation>クラス平均正解率は、クラスごとの正解率の平均です。</translation>
    </message>
    <message>
        <source>The defects come from at most %1 independent parts or lots.</source>
        <translation>これらの不良品は、独立した部品またはロットとしては多くても%1個です。</translation>
    </message>
    <message>
        <source>On a site’s own parts, training together gains %1 points over training alone (%2 to %3).</source>
        <translation>自拠点の部品では、単独に対する共同の効果は%1ポイント（%2～%3）です。</translation>
    </message>
    <message>
        <source>%1 has no defects, so its misses are unknown.</source>
        <translation>%1には不良品がないため、その見逃しは不明です。</translation>
    </message>
    <message>
        <source>No defect was tested, so this is a first model, which rejects what looks unusual.</source>
        <translation>不良品をテストしていないため、普段と違うものを不良と判定する暫定のモデルです。</translation>
    </message>
    <message>
        <source>Check that the most unusual images are really good. To measure the misses, add images of defects in Review, and repeat the study.</source>
        <translation>特に異常度の高い画像が本当に良品か確かめてください。見逃しを測るには、「見直し」で不良品の画像を追加して、導入評価をやり直します。</translation>
    </message>
    <message>
        <source>So few defects cannot measure the misses. Add more in Review, and repeat the study.</source>
        <translation>不良品が少なすぎて、見逃しを測れません。「見直し」で追加して、導入評価をやり直してください。</translation>
    </message>
    <message>
        <source>Missed, by kind:</source>
        <translation>種類別の見逃し：</translation>
    </message>
    <message>
        <source>Misclassified, by class:</source>
        <translation>種類別の誤判定：</translation>
    </message>
    <message>
        <source>Test:</source>
        <translation>テスト：</translation>
    </message>
    <message>
        <source>Rates:</source>
        <translation>数値の定義：</translation>
    </message>
    <message>
        <source>Gossip:</source>
        <translation>ゴシップ学習：</translation>
    </message>
    <message>
        <source>Without defects, there is no verdict on training together.</source>
        <translation>不良品がないため、共同学習の効果は判断できません。</translation>
    </message>
    <message>
        <source>Network:</source>
        <translation>通信：</translation>
    </message>
    <message>
        <source>Costs:</source>
        <translation>費用：</translation>
    </message>
    <message>
        <source>Model:</source>
        <translation>モデル：</translation>
    </message>
    <message>
        <source>Scope:</source>
        <translation>適用範囲：</translation>
    </message>
    <message>
        <source>Open question:</source>
        <translation>未回答の質問：</translation>
    </message>
    <message>
        <source>Assumption:</source>
        <translation>仮定：</translation>
    </message>
    <message>
        <source>Warning:</source>
        <translation>警告：</translation>
    </message>
    <message>
        <source>model.init: %1 comes from a study. To improve it, repeat the study.</source>
        <translation>model.init：%1は導入評価で作ったモデルです。改良するには、導入評価をやり直してください。</translation>
    </message>
    <message>
        <source>The weights alone are only a part of this model. Export it as ONNX.</source>
        <translation>重みだけでは、このモデルの一部にしかなりません。ONNXでエクスポートしてください。</translation>
    </message>
    <message>
        <source>Models and sums travel</source>
        <translation>モデルと集計値を送信</translation>
    </message>
    <message>
        <source>%1: %2 is not valid; it must be [left, top, right, bottom] as fractions of the image, such as [0.25, 0, 0.75, 0.5]</source>
        <translation>%1：%2は無効です。[0.25, 0, 0.75, 0.5]のように、[左, 上, 右, 下]を画像に対する割合で指定してください</translation>
    </message>
    <message>
        <source>View pattern in file names</source>
        <translation>ファイル名の撮影面パターン</translation>
    </message>
    <message>
        <source>A regular expression whose one capture group finds the view in the path of an image, such as (cam[0-9]), or (none). A part has the score of its worst view.</source>
        <translation>画像のパスから撮影面を取り出す、キャプチャグループが1つの正規表現です（例：(cam[0-9])）。使わない場合は(none)とします。最もスコアの高い面が製品のスコアになります。</translation>
    </message>
    <message>
        <source>Product column</source>
        <translation>品種の列</translation>
    </message>
    <message>
        <source>The column that names the product, or (none). In a study, each product has its own nominal values.</source>
        <translation>品種を表す列、または(none)です。導入評価では、品種ごとに基準値を求めます。</translation>
    </message>
    <message>
        <source>all taken as good parts</source>
        <translation>すべて良品の扱い</translation>
    </message>
    <message>
        <source>A view is missing: the verdict rests on only %1 of the part&apos;s %2 views</source>
        <translation>足りない面があります。この判定は、製品の%2面のうち%1面だけに基づいています</translation>
    </message>
    <message>
        <source>A single run needs defects to train on; add some, or run a study with the pretrained model, which can learn from good images alone.</source>
        <translation>単独の実行には、学習用の不良品が必要です。不良品を追加するか、良品の画像だけで学習できる事前学習済みモデルで導入評価を行ってください。</translation>
    </message>
    <message>
        <source>%1, row %2: a correction needs a sample and one class, and its content must be left as it was written. Repair or delete the row.</source>
        <translation>%1の%2行目：修正にはサンプルと1つのクラスが必要で、列contentは書き換えられません。この行を直すか削除してください。</translation>
    </message>
    <message>
        <source>Corrections that were not used, because the sample is missing or has changed: %1, such as %2</source>
        <translation>サンプルが見つからないか変更されたため、使われなかった修正が%1件あります（例：%2）</translation>
    </message>
    <message>
        <source>No files were found that this model can classify.</source>
        <translation>このモデルで判定できるファイルがありません。</translation>
    </message>
    <message>
        <source>Labels changed: %1.</source>
        <translation>ラベルの変更は%1件です。</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>除外は%1件です。</translation>
    </message>
    <message>
        <source>New images confirmed: %1.</source>
        <translation>確定した新しい画像は%1枚です。</translation>
    </message>
    <message>
        <source>A study needs a site that can test at least five good parts and one defect, and a lot counts as one part. Add other parts or lots. If the lots do not differ, set dataset.import.part_column to (none).</source>
        <translation>導入評価には、良品5個以上と不良1個以上をテストできる拠点が必要です。1ロットは1個と数えます。別の部品やロットを追加してください。ロット間に差がない場合は、dataset.import.part_columnを(none)にしてください。</translation>
    </message>
    <message>
        <source>Of %3 defects, the model missed %1 before and %2 now.</source>
        <translation>不良%3件中の見逃しは、前回%1件、今回%2件です。</translation>
    </message>
    <message>
        <source>Of %3 samples, the model got %1 wrong before and %2 now.</source>
        <translation>%3件中の誤りは、前回%1件、今回%2件です。</translation>
    </message>
    <message>
        <source>The same samples were counted in both studies, with the corrected labels.</source>
        <translation>両方の導入評価に共通するサンプルを、修正後のラベルで比べます。</translation>
    </message>
    <message>
        <source>Of %3 good parts, the model rejected %1 before and %2 now.</source>
        <translation>良品%3件中の過検出は、前回%1件、今回%2件です。</translation>
    </message>
    <message>
        <source>Parts or groups of very similar images on both sides of the split: %1, such as %2 and %3. The test result may be too good. Test with other parts than those that are trained on</source>
        <translation>学習用とテスト用に分かれている部品や類似画像のグループが%1件あります（例：%2と%3）。テスト結果が実際より良く出るおそれがあります。学習に使っていない部品でテストしてください</translation>
    </message>
    <message>
        <source>“%1” %2 of %3</source>
        <translation>「%1」%3件中%2件</translation>
    </message>
    <message>
        <source>The images are cropped, and the model sees no defect outside that area.</source>
        <translation>画像を切り抜いているため、範囲外の欠陥は検出できません。</translation>
    </message>
    <message>
        <source>Brightness alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may learn the lighting instead of the defect. Check that all classes were captured under the same conditions</source>
        <translation>明るさだけでクラスを見分けられます（クラス平均正解率%1%、当て推量では%2%）。モデルが不良ではなく照明を学習するおそれがあります。すべてのクラスを同じ条件で撮影したか確認してください</translation>
    </message>
    <message>
        <source>Sharpness alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may learn the focus instead of the defect. Check that all classes were captured under the same conditions</source>
        <translation>鮮明さだけでクラスを見分けられます（クラス平均正解率%1%、当て推量では%2%）。モデルが不良ではなくピントを学習するおそれがあります。すべてのクラスを同じ条件で撮影したか確認してください</translation>
    </message>
    <message>
        <source>Image size alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may learn the camera instead of the defect. Check that all classes were captured under the same conditions</source>
        <translation>画像サイズだけでクラスを見分けられます（クラス平均正解率%1%、当て推量では%2%）。モデルが不良ではなくカメラの違いを学習するおそれがあります。すべてのクラスを同じ条件で撮影したか確認してください</translation>
    </message>
    <message>
        <source>The file date alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may learn day-to-day differences instead of the defect. Check that all classes were captured under the same conditions</source>
        <translation>ファイルの日付だけでクラスを見分けられます（クラス平均正解率%1%、当て推量では%2%）。モデルが不良ではなく撮影日による違いを学習するおそれがあります。すべてのクラスを同じ条件で撮影したか確認してください</translation>
    </message>
    <message>
        <source>Simple properties such as brightness and sharpness tell the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may learn the lighting and camera instead of the defect. Check that all classes were captured under the same conditions</source>
        <translation>明るさや鮮明さなどの単純な特徴でクラスを見分けられます（クラス平均正解率%1%、当て推量では%2%）。モデルが不良ではなく照明やカメラの違いを学習するおそれがあります。すべてのクラスを同じ条件で撮影したか確認してください</translation>
    </message>
    <message>
        <source>The study takes “%2” as the answer to “%1”</source>
        <translation>「%1」への答えを「%2」として評価しています。</translation>
    </message>
    <message>
        <source>Each site has its own answers in its file scores.csv.</source>
        <translation>各拠点の判定は、その拠点のscores.csvにあります。</translation>
    </message>
    <message>
        <source>Each site trained and tested on its own PC, which keeps its data and scores.</source>
        <translation>各拠点が自分のPCで学習とテストを行い、データとスコアはそのPCに残しています。</translation>
    </message>
    <message>
        <source>To test them, repeat the study, and have every site agree that the others test its model.</source>
        <translation>テストするには、導入評価をやり直し、単独モデルを他拠点でテストすることに全拠点で同意してください。</translation>
    </message>
    <message>
        <source>Partners see a site’s defect counts and miss rate, and may learn about single samples. Take part only with sites that you would trust with the data.</source>
        <translation>各拠点の不良の件数と見逃し率は相手の拠点に伝わり、個々のサンプルの情報も知られるおそれがあります。データを預けてもよいと思える拠点とだけ実施してください。</translation>
    </message>
    <message>
        <source>Cannot listen on port %1: %2. Close the other program that uses it.</source>
        <translation>ポート%1で待ち受けできません：%2。このポートを使っているほかのプログラムを終了してください。</translation>
    </message>
    <message>
        <source>The leader has another version of Gossip Lab. Install the same version on all PCs.</source>
        <translation>リーダーのGossip Labはバージョンが異なります。すべてのPCに同じバージョンをインストールしてください。</translation>
    </message>
    <message>
        <source>A code has 16 letters and digits, such as K7QM-3XWP-9TDA-42HF. Compare it with the leader’s screen.</source>
        <translation>コードは K7QM-3XWP-9TDA-42HF のような16文字の英数字です。リーダーの画面と見比べてください。</translation>
    </message>
    <message>
        <source>%1 has removed this PC. To join again, ask there for a new code.</source>
        <translation>%1がこのPCを削除しました。もう一度参加するには、リーダーに新しいコードを表示してもらってください。</translation>
    </message>
    <message>
        <source>The last four characters of the code are wrong. Compare them with the leader’s screen.</source>
        <translation>コードの最後の4文字が違います。リーダーの画面と見比べてください。</translation>
    </message>
    <message>
        <source>A wrong code was entered here five times. Ask for a new one at the leader.</source>
        <translation>このPCから誤ったコードが5回入力されました。リーダーに新しいコードを表示してもらってください。</translation>
    </message>
    <message>
        <source>The leader already has %1 PCs. Remove one there, and ask for a new code.</source>
        <translation>リーダーにはすでに%1台のPCがあります。リーダーで1台を削除し、新しいコードを表示してもらってください。</translation>
    </message>
    <message>
        <source>The leader at %1 answers, but does not let this PC connect. On the leader, allow Gossip Lab in the firewall (TCP port %2).</source>
        <translation>%1のリーダーから応答はありますが、接続できません。リーダーのファイアウォールでGossip Labを許可してください（TCPポート%2）。</translation>
    </message>
    <message>
        <source>%1 does not answer. Check the network cable or Wi-Fi of this PC, and that Gossip Lab is open on %1 and allowed in its firewall. This PC keeps trying.</source>
        <translation>%1から応答がありません。このPCのLANケーブルやWi-Fiを確認し、%1でGossip Labが起動していて、ファイアウォールで許可されていることを確認してください。このPCは接続を試み続けます。</translation>
    </message>
    <message>
        <source>A leader answers, but it shows another code. Compare the code with its screen. If your leader is on another network, enter its address.</source>
        <translation>リーダーから応答はありますが、コードが一致しません。リーダーの画面と見比べてください。リーダーが別のネットワークにある場合は、そのアドレスを入力してください。</translation>
    </message>
    <message>
        <source>%1 is not among the PCs that have joined this one.</source>
        <translation>%1は、このPCに参加しているPCの中にありません。</translation>
    </message>
    <message>
        <source>%1 holds only one PC&apos;s part of a run. Use the folder that the leader has written.</source>
        <translation>%1には、実行のうちPC 1台分しか入っていません。リーダーが保存したフォルダーを使ってください。</translation>
    </message>
    <message>
        <source>This scenario is for several PCs: start it with Other PCs or %1, or choose another clock.</source>
        <translation>このシナリオは複数台のPC用です。「ほかのPC」か%1で開始するか、「時間の基準」を変更してください。</translation>
    </message>
    <message>
        <source>Not connected: %1. Check their network, and that Gossip Lab is open there.</source>
        <translation>未接続：%1。そのPCのネットワークと、Gossip Labが起動していることを確認してください。</translation>
    </message>
    <message>
        <source>The PCs are busy with a study. Wait for its end, or stop it.</source>
        <translation>PCは導入評価を実行中です。終了を待つか、停止してください。</translation>
    </message>
    <message>
        <source>Stopped waiting for the other PCs.</source>
        <translation>ほかのPCを待つのをやめました。</translation>
    </message>
    <message>
        <source>%1 cannot load the dataset %2. Install it there, or choose another example.</source>
        <translation>%1はデータセット「%2」を読み込めません。そのPCにインストールするか、別の例を選んでください。</translation>
    </message>
    <message>
        <source>This run could take %2 on %1, which is more than half of its memory. Choose fewer workers, a smaller model or fewer images.</source>
        <translation>この実行は%1で%2を使う可能性があり、メモリの半分を超えます。ワーカー数、モデル、画像数のいずれかを小さくしてください。</translation>
    </message>
    <message>
        <source>%1 cannot write the files of the run. Check the free space on its disk.</source>
        <translation>%1は実行のファイルを書き込めません。そのPCのディスクの空き容量を確認してください。</translation>
    </message>
    <message>
        <source>Fewer than half of the models that %1 sent have arrived. If its link is too slow, raise workers.step_ms, or communicate less often.</source>
        <translation>%1が送ったモデルのうち、届いたのは半分未満です。回線が遅い場合は、workers.step_ms を大きくするか、通信の頻度を下げてください。</translation>
    </message>
    <message>
        <source>%1 has left the run, which was using up its memory.</source>
        <translation>メモリが不足しそうになったため、%1は実行から抜けました。</translation>
    </message>
    <message>
        <source>%1 has left the run after an hour.</source>
        <translation>1時間が過ぎたため、%1は実行から抜けました。</translation>
    </message>
    <message>
        <source>%1 does not have the pretrained model. Download it there, and try again.</source>
        <translation>%1には事前学習済みモデルがありません。そのPCでダウンロードしてから、やり直してください。</translation>
    </message>
    <message>
        <source>Only the leader can remove a PC, and this PC does not lead.</source>
        <translation>PCを削除できるのはリーダーだけです。このPCはリーダーではありません。</translation>
    </message>
    <message>
        <source>Another Gossip Lab on this PC already works with other PCs. Close it first.</source>
        <translation>このPCでは、別のGossip LabがすでにほかのPCと接続しています。先にそちらを終了してください。</translation>
    </message>
    <message>
        <source>This PC has not joined a leader yet. Enter the code that the leader shows.</source>
        <translation>このPCはまだリーダーに参加していません。リーダーに表示されているコードを入力してください。</translation>
    </message>
    <message>
        <source>A study on several PCs needs at least one other PC. Invite one first.</source>
        <translation>複数のPCでの導入評価には、ほかのPCが1台以上必要です。先に招待してください。</translation>
    </message>
    <message>
        <source>Another PC is connected as %1, probably one that was copied from this one. Join with a code and another name.</source>
        <translation>別のPCが%1として接続しています。このPCの複製と思われます。別の名前とコードで参加してください。</translation>
    </message>
    <message>
        <source>%1 has another version of Gossip Lab. Install the same version on all PCs.</source>
        <translation>%1のGossip Labはバージョンが異なります。すべてのPCに同じバージョンをインストールしてください。</translation>
    </message>
    <message>
        <source>Check that Gossip Lab is open on %1, and the network cable or Wi-Fi there and on this PC. It returns by itself.</source>
        <translation>%1でGossip Labが起動していることと、%1とこのPCのLANケーブルやWi-Fiを確認してください。つながれば自動的に戻ります。</translation>
    </message>
    <message>
        <source>Check that Gossip Lab is open on %1, and the network cable or Wi-Fi there. It returns by itself.</source>
        <translation>%1でGossip Labが起動していることと、そのLANケーブルやWi-Fiを確認してください。つながれば自動的に戻ります。</translation>
    </message>
    <message>
        <source>%1 and %2 cannot reach each other, and this run of %3 needs that link. Choose GoSGD with all workers linked, or allow Gossip Lab in the firewall of one of the two.</source>
        <translation>%1と%2は互いに接続できませんが、この%3の実行にはそのリンクが必要です。全ワーカーをつないだGoSGDを選ぶか、どちらかのファイアウォールでGossip Labを許可してください。</translation>
    </message>
    <message>
        <source>Other PCs use their own data only in a study to which they have consented. Choose a built-in example, or ask for a study.</source>
        <translation>ほかのPCが自分のデータを使うのは、同意した導入評価の中だけです。組み込みの例を選ぶか、導入評価を依頼してください。</translation>
    </message>
    <message>
        <source>Other PCs read no files for a run. Remove these settings: %1</source>
        <translation>ほかのPCは実行のためにファイルを読み込みません。次の設定を削除してください：%1</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>準備完了</translation>
    </message>
    <message>
        <source>Is downloading the pretrained model</source>
        <translation>事前学習済みモデルをダウンロード中</translation>
    </message>
    <message>
        <source>Has not answered yet</source>
        <translation>回答待ち</translation>
    </message>
    <message>
        <source>Is preparing its data</source>
        <translation>データを準備中</translation>
    </message>
    <message>
        <source>Is waiting for the others</source>
        <translation>ほかのPCを待っています</translation>
    </message>
    <message>
        <source>Is training</source>
        <translation>学習中</translation>
    </message>
    <message>
        <source>Does not take part</source>
        <translation>不参加</translation>
    </message>
    <message>
        <source>Is not connected</source>
        <translation>未接続</translation>
    </message>
    <message>
        <source>Has no direct link to %1 of the other PCs. Gossip still works.</source>
        <translation>ほかのPCのうち%1台とは直接つながっていません。この状態でも学習できます。</translation>
    </message>
    <message>
        <source>Has no direct link to %1. Gossip still works.</source>
        <translation>%1とは直接つながっていません。この状態でも学習できます。</translation>
    </message>
    <message>
        <source>%2 has a class of good parts, and %1 has none. Choose the good class on %1.</source>
        <translation>%2には良品のクラスがありますが、%1にはありません。%1で良品のクラスを選んでください。</translation>
    </message>
    <message>
        <source>The class &quot;%3&quot; is the good one on %2, but not on %1. Check the good class on both.</source>
        <translation>クラス「%3」は%2では良品ですが、%1では良品ではありません。両方で良品のクラスを確認してください。</translation>
    </message>
    <message>
        <source>Only one of %1 and %2 has a test set of its own. Give one to every site or to none.</source>
        <translation>%1と%2の一方にだけ専用のテストデータがあります。すべての拠点に用意するか、どの拠点にも用意しないでください。</translation>
    </message>
    <message>
        <source>%2 uses the column &quot;%3&quot;, and %1 has no such column. Give it the same name and kind of values on both, or leave it out.</source>
        <translation>%2は列「%3」を使っていますが、%1にはその列がありません。両方で列の名前と値の種類をそろえるか、その列を除外してください。</translation>
    </message>
    <message>
        <source>No other site has any class of %1, which are %2. Give the same classes the same names on all PCs.</source>
        <translation>%1のクラス（%2）は、ほかのどの拠点にもありません。同じクラスには、すべてのPCで同じ名前を付けてください。</translation>
    </message>
    <message>
        <source>%1 has a table, and this study is on images.</source>
        <translation>%1のデータは表ですが、この導入評価は画像が対象です。</translation>
    </message>
    <message>
        <source>%1 has images, and this study is on tables.</source>
        <translation>%1のデータは画像ですが、この導入評価は表が対象です。</translation>
    </message>
    <message>
        <source>%1 has an open question about its data. Answer it there, and ask again.</source>
        <translation>%1のデータに未回答の質問があります。そのPCで回答してから、もう一度依頼してください。</translation>
    </message>
    <message>
        <source>The result may look better than it is, because the data of %1 give the class away. Its own result says how.</source>
        <translation>%1のデータにクラスが分かってしまう手がかりがあるため、結果が実際より良く見える可能性があります。詳細はその拠点の結果に表示されます。</translation>
    </message>
    <message>
        <source>%1 has warnings about its data, which its own result shows.</source>
        <translation>%1のデータに警告があります。内容はその拠点の結果に表示されます。</translation>
    </message>
    <message>
        <source>%1 has declined the study. Talk to the people there and ask again, or remove that PC.</source>
        <translation>%1が導入評価を辞退しました。担当者と相談してからもう一度依頼するか、そのPCを削除してください。</translation>
    </message>
    <message>
        <source>The consent to this study has ended. The leader has to ask for a new one.</source>
        <translation>この導入評価への同意は終了しています。リーダーから改めて依頼してもらってください。</translation>
    </message>
    <message>
        <source>A study on several PCs trains only the models that Gossip Lab proposes.</source>
        <translation>複数のPCでの導入評価で学習できるのは、Gossip Labが提案するモデルだけです。</translation>
    </message>
    <message>
        <source>%1 asks for a study on your table</source>
        <translation>%1から、表データでの導入評価の依頼です</translation>
    </message>
    <message>
        <source>%1 asks for a study on your images</source>
        <translation>%1から、画像での導入評価の依頼です</translation>
    </message>
    <message>
        <source>Stays on this PC</source>
        <translation>このPCから出ないもの</translation>
    </message>
    <message>
        <source>The rows, the file names and the scores.</source>
        <translation>表の行、ファイル名、スコア。</translation>
    </message>
    <message>
        <source>The images, their file names, scores and heat maps.</source>
        <translation>画像、そのファイル名、スコア、ヒートマップ。</translation>
    </message>
    <message>
        <source>Is sent to %1</source>
        <translation>%1に送るもの</translation>
    </message>
    <message>
        <source>Models, class and column names, the categories of text columns, counts and sums, all encrypted.</source>
        <translation>モデル、クラス名と列名、文字列の列のカテゴリー、件数、合計値。すべて暗号化されます。</translation>
    </message>
    <message>
        <source>Models, class names, counts and sums, all encrypted.</source>
        <translation>モデル、クラス名、件数、合計値。すべて暗号化されます。</translation>
    </message>
    <message>
        <source>Your risk</source>
        <translation>残るリスク</translation>
    </message>
    <message>
        <source>Also test our model on their defects, and theirs on ours</source>
        <translation>自拠点のモデルをほかの拠点の不良で、ほかの拠点のモデルを自拠点の不良でテストする</translation>
    </message>
    <message>
        <source>%1 is missing or damaged. Reinstall Gossip Lab.</source>
        <translation>%1が見つからないか、壊れています。Gossip Labを再インストールしてください。</translation>
    </message>
    <message>
        <source>Handout of Gossip Lab’s guided demo</source>
        <translation>Gossip Lab ガイド付きデモの配布資料</translation>
    </message>
    <message>
        <source>time to %1</source>
        <translation>%1への到達時間</translation>
    </message>
    <message>
        <source>consensus distance</source>
        <translation>コンセンサス距離</translation>
    </message>
    <message>
        <source>Only %1 has a result: its %3 is %2.</source>
        <translation>結果があるのは「%1」だけです。%3は%2です。</translation>
    </message>
    <message>
        <source>%1: the %2 is %4 for %3 and %6 for %5.</source>
        <translation>%1。%2は「%3」が%4、「%5」が%6です。</translation>
    </message>
    <message>
        <source>The runs are too short to name a winner</source>
        <translation>実行時間が短く、優劣は判定できません</translation>
    </message>
    <message>
        <source>A winner needs at least three seeds</source>
        <translation>優劣の判定には3回以上の試行が必要です</translation>
    </message>
    <message>
        <source>Too close to call in %1 runs</source>
        <translation>%1回の試行では優劣がつきません</translation>
    </message>
    <message>
        <source>There is no winner, because %1 has a warning</source>
        <translation>「%1」に警告があるため、優劣は判定しません</translation>
    </message>
    <message>
        <source>%1 wins: its %2 is %3, against %5 for %4.</source>
        <translation>「%1」が最良です。%2は%3で、「%4」は%5です。</translation>
    </message>
    <message>
        <source>%1 wins: it reaches %2 in %3, while %4 misses it in %5 of %6 runs.</source>
        <translation>「%1」が最速です。%3で%2に到達し、「%4」は%6回中%5回が未到達です。</translation>
    </message>
    <message>
        <source>%1 wins: it reaches %2 in %3, %6 times as fast as %4 (%5).</source>
        <translation>「%1」が最速です。%3で%2に到達し、「%4」（%5）の%6倍の速さです。</translation>
    </message>
    <message>
        <source>%1 of traffic</source>
        <translation>通信量 %1</translation>
    </message>
    <message>
        <source>%1 — %2</source>
        <translation>%1の場合：%2</translation>
    </message>
    <message>
        <source>Update gossip sends to all peers and relays nothing.</source>
        <translation>更新ゴシップは、ほかの全PCへ直接送信し、中継はしません。</translation>
    </message>
    <message>
        <source>ends at %1</source>
        <translation>未到達（最終%1）</translation>
    </message>
    <message>
        <source>%1 The target and the curves refer to the validation data.</source>
        <translation>%1目標の判定とグラフには、検証データを使っています。</translation>
    </message>
    <message>
        <source>%1 seeds were run. Tables and curves show their mean.</source>
        <translation>%1回試行しました。表とグラフはその平均です。</translation>
    </message>
    <message>
        <source>distance from the true mean</source>
        <translation>真の平均からのずれ</translation>
    </message>
    <message>
        <source>Distance from the true mean</source>
        <translation>真の平均からのずれ</translation>
    </message>
    <message>
        <source>Which variant comes closest to the true mean?</source>
        <translation>真の平均に最も近づくのは、どの条件ですか。</translation>
    </message>
    <message>
        <source>%1 reaches %2 in %3 and %4 does not, but a winner needs more seeds or longer runs.</source>
        <translation>「%1」は%3で%2に到達し、「%4」は未到達です。結論を出すには、試行回数か制限時間を増やしてください。</translation>
    </message>
    <message>
        <source>No leader answers at %1. Compare the address with its screen, and allow Gossip Lab in the leader’s firewall (TCP and UDP port %2). Or let another PC invite.</source>
        <translation>%1のリーダーから応答がありません。アドレスをリーダーの画面と見比べ、リーダーのファイアウォールでGossip Labを許可してください（TCPとUDPのポート%2）。別のPCから招待する方法もあります。</translation>
    </message>
    <message>
        <source>No leader answers. Enter the address that it shows with the code.</source>
        <translation>リーダーから応答がありません。リーダーの画面でコードと一緒に表示されているアドレスを入力してください。</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%2は%1</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1: from %2 s on, a scheduled change gives all variants the same value.</source>
        <translation>%1：%2秒以降は、予定された変更により、すべての条件で同じ値になります。</translation>
    </message>
    <message>
        <source>%1 needs less traffic: %2, against %4 for %3.</source>
        <translation>通信量は「%1」のほうが少なく、%2です（「%3」は%4）。</translation>
    </message>
    <message>
        <source>%1 has no rival under this condition: its %3 is %2.</source>
        <translation>この条件で「%1」と比べられる相手はありません。%3は%2です。</translation>
    </message>
    <message>
        <source>%1: the %2 is %4 for %3, and %5 falls back to %6.</source>
        <translation>%1。「%3」の%2は%4で、「%5」は到達後に%6まで下がります。</translation>
    </message>
    <message>
        <source>%1 wins: it reaches %2 in %3 and keeps it, while %4 falls back to %5.</source>
        <translation>「%1」が最良です。%3で%2に到達して維持し、「%4」は到達後に%5まで下がります。</translation>
    </message>
    <message>
        <source>No variant keeps %1, so they are ranked by how they end.</source>
        <translation>%1を維持できた条件がないため、終了時の値で比べます。</translation>
    </message>
    <message>
        <source>This study is from another version of Gossip Lab. Open it there, or run it again.</source>
        <translation>この導入評価は、別のバージョンのGossip Labで作成されました。そのバージョンで開くか、もう一度実行してください。</translation>
    </message>
    <message>
        <source>There is no worker %1 among the models in %2. A single run on one PC saves the local models that it scores at its end, so none of a crashed worker.</source>
        <translation>%2には、PC %1のモデルがありません。各PCのモデルが保存されるのは、1台のPCで単独に実行し、最後に評価した場合だけです。停止中のPCのモデルは含まれません。</translation>
    </message>
    <message>
        <source>latency %1 ms</source>
        <translation>遅延%1 ms</translation>
    </message>
    <message>
        <source>jitter %1 ms</source>
        <translation>ジッター%1 ms</translation>
    </message>
    <message>
        <source>bandwidth unlimited</source>
        <translation>帯域幅の制限なし</translation>
    </message>
    <message>
        <source>bandwidth %1 Mbit/s</source>
        <translation>帯域幅%1 Mbit/s</translation>
    </message>
    <message>
        <source>all</source>
        <translation>すべて</translation>
    </message>
    <message>
        <source>first reached after %1</source>
        <translation>%1で一度は到達</translation>
    </message>
    <message>
        <source>Faults and changes</source>
        <translation>障害と設定変更</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>イベント</translation>
    </message>
    <message>
        <source>Duration [s]</source>
        <translation>継続時間 [s]</translation>
    </message>
    <message>
        <source>The first %1 of %2.</source>
        <translation>%2件のうち最初の%1件です。</translation>
    </message>
    <message>
        <source>%1 has faults that are damaged. They took place, but are not shown.</source>
        <translation>%1の障害の記録が壊れています。障害は発生しましたが、表示されません。</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>未到達</translation>
    </message>
    <message>
        <source>reached</source>
        <translation>到達</translation>
    </message>
    <message>
        <source>fell back</source>
        <translation>維持できず</translation>
    </message>
    <message>
        <source>stopped early</source>
        <translation>途中で中止</translation>
    </message>
    <message>
        <source>The rule keeps too much in memory: each of the %1 workers has room for %2 models, including intermediate results. Keep fewer, or use fewer workers or a smaller model.</source>
        <translation>ルールがメモリを使いすぎています。PCが%1台のとき、1台が保持できるモデルは計算の途中結果を含めて%2個です。保持する数を減らすか、PCの台数を減らすか、小さいモデルを使ってください。</translation>
    </message>
    <message>
        <source>The rule does too much work per step. Shorten its loops, or send fewer messages.</source>
        <translation>ルールの1ステップあたりの処理量が多すぎます。ループを短くするか、送るメッセージを減らしてください。</translation>
    </message>
    <message>
        <source>%1 is left out, because it cannot be read as a rule.</source>
        <translation>%1はルールとして読めないため、除外しました。</translation>
    </message>
    <message>
        <source>The scores are those of the honest workers. Byzantine workers left out: %1.</source>
        <translation>成績は正常なPCだけで集計しています。除外した異常PC：%1台。</translation>
    </message>
    <message>
        <source>The workers never communicated.</source>
        <translation>PCは一度も通信しませんでした。</translation>
    </message>
    <message>
        <source>Full links allowed only %1 of %2 attempts to send (%3).</source>
        <translation>回線がいっぱいだったため、%2回の送信のうち実行できたのは%1回（%3）だけです。</translation>
    </message>
    <message>
        <source>The run ended after %1 s, before %2 of its scheduled faults and changes.</source>
        <translation>実行は%1秒で終了したため、予定していた障害や変更のうち%2件は発生しませんでした。</translation>
    </message>
    <message>
        <source>Only %1 of %2 messages were delivered, mainly because of a network partition.</source>
        <translation>%2件のメッセージのうち、届いたのは%1件だけです。主な原因はネットワークの分断です。</translation>
    </message>
    <message>
        <source>Only %1 of %2 messages were delivered, mainly because of message loss on the links.</source>
        <translation>%2件のメッセージのうち、届いたのは%1件だけです。主な原因は回線でのメッセージの損失です。</translation>
    </message>
    <message>
        <source>Only %1 of %2 messages were delivered, mainly because the run ended while they were on their way. Run for longer, or use faster links.</source>
        <translation>%2件のメッセージのうち、届いたのは%1件だけです。主な原因は、届く前に実行が終了したことです。実行時間を延ばすか、より速い回線にしてください。</translation>
    </message>
    <message>
        <source>%1 of %2 messages were delivered.</source>
        <translation>%2件のメッセージのうち、届いたのは%1件だけです。</translation>
    </message>
    <message>
        <source>Messages arrived, but the rule never changed x. Assign the result, as in x = (x + x_j) / 2, without “local” or “return”.</source>
        <translation>メッセージは届きましたが、ルールはxを一度も変更しませんでした。「local」や「return」を付けずに、x = (x + x_j) / 2のように結果を代入してください。</translation>
    </message>
    <message>
        <source>it is a test image without a class</source>
        <translation>クラスのないテスト画像です</translation>
    </message>
    <message>
        <source>%1 is not used as a list, because it is named like the form for the answers to a competition. If its classes are real, rename it</source>
        <translation>%1はコンペティションの解答用紙のような名前のため、一覧として使いません。記載されたクラスが正しい場合は、名前を変更してください</translation>
    </message>
    <message>
        <source>%1 However, nearly all samples of %2 would then count as one part, so that no model could be both trained and tested on them.</source>
        <translation>%1ただしその場合、%2のほぼすべてのサンプルが1つの製品として扱われ、学習とテストの両方に使うことができません。</translation>
    </message>
    <message>
        <source>These data have a standard format, which is read as it is.</source>
        <translation>このデータは標準形式のため、そのまま読み込みます。</translation>
    </message>
    <message>
        <source>It applies only to a list or table, and none is read.</source>
        <translation>一覧か表を読み込む場合だけの設定ですが、どちらも読み込んでいません。</translation>
    </message>
    <message>
        <source>It applies only to an Excel workbook, and this is a text file.</source>
        <translation>Excelブックだけの設定ですが、これはテキストファイルです。</translation>
    </message>
    <message>
        <source>It applies only to a text file, and this is an Excel workbook.</source>
        <translation>テキストファイルだけの設定ですが、これはExcelブックです。</translation>
    </message>
    <message>
        <source>It applies only to images of more than 8 bits, and there are none.</source>
        <translation>8ビットを超える画像だけの設定ですが、該当する画像がありません。</translation>
    </message>
    <message>
        <source>It needs several tables with different names.</source>
        <translation>名前の異なる複数の表が必要です。</translation>
    </message>
    <message>
        <source>No two sites have a class in common, so the model may learn the site instead. If they only name their classes differently, rename or merge them%1</source>
        <translation>拠点間に共通のクラスがないため、モデルが拠点の違いを学習するおそれがあります。呼び方が違うだけであれば、名前をそろえるかクラスを統合してください%1</translation>
    </message>
    <message>
        <source>Images with values outside %2 to %3, such as hot pixels or tiny defects: %1. These values are clipped to black or white. If the differences among them matter, widen the pixel range%4</source>
        <translation>ホットピクセルや微小な欠陥など、%2～%3の範囲外の値を含む画像：%1枚。範囲外の値は黒または白になります。その値の違いが重要な場合は、画素値の範囲%4を広げてください</translation>
    </message>
    <message>
        <source>Images with almost no contrast in the range %2 to %3: %1. Faint defects in them are lost. Check that all images use the same unit and offset, or set the pixel range%4</source>
        <translation>%2～%3の範囲ではコントラストがほとんど残らない画像：%1枚。薄い欠陥は見えなくなります。すべての画像で単位とオフセットが同じか確認するか、画素値の範囲%4を指定してください</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, %2 is read as a code for a missing value. If it was measured, list the column as confirmed%3</source>
        <translation>列「%1」の%2は、欠損値を表すコードとして扱います。測定値の場合は、この列を確認済みの列%3に指定してください</translation>
    </message>
    <message>
        <source> (%1)</source>
        <translation>（%1）</translation>
    </message>
    <message>
        <source>Repeat the study in more detail%1. If defects occur in one area only, crop the images to it, with “Crop…” in step 1%2.</source>
        <translation>高解像度で再評価してください%1。欠陥の出る場所が限られている場合は、ステップ1の「切り抜き…」%2で、その範囲を切り抜いてください。</translation>
    </message>
    <message>
        <source>Crop the images to the area that matters, with “Crop…” in step 1%1, and repeat the study.</source>
        <translation>ステップ1の「切り抜き…」%1で画像を必要な範囲に切り抜いて、導入評価をやり直してください。</translation>
    </message>
    <message>
        <source>A study merges the workers of each site into one.</source>
        <translation>導入評価では、各拠点のワーカーを1つにまとめます。</translation>
    </message>
    <message>
        <source>A study divides the data only by their sites, and trains one model if they name none.</source>
        <translation>導入評価では、データを拠点だけで分けます。拠点の情報がなければ、モデルを1つだけ学習します。</translation>
    </message>
    <message>
        <source>Without sites, a study trains one model, and nothing is exchanged.</source>
        <translation>拠点がない場合、導入評価はモデルを1つだけ学習し、通信は行いません。</translation>
    </message>
    <message>
        <source>In the run’s folder, the command below repeats the run, and goes on after %1 s, where it was stopped. The scenario is embedded in this file.</source>
        <translation>結果フォルダーで下のコマンドを実行すると、この実行を再現し、止めた時点（%1秒）の先も続けます。シナリオはこのファイルに埋め込まれています。</translation>
    </message>
    <message>
        <source>In the run’s folder, the command below repeats the run. The scenario is embedded in this file.</source>
        <translation>結果フォルダーで下のコマンドを実行すると、この実行を再現できます。シナリオはこのファイルに埋め込まれています。</translation>
    </message>
    <message>
        <source>The %2 was measured on %1 test samples.</source>
        <translation>%2はテストデータ%1件で測定しました。</translation>
    </message>
    <message>
        <source>dataset.partition.kind: a study divides the data only by their sites, and they name no site “%1”. Choose &quot;iid&quot; for one model, or compare protocols instead.</source>
        <translation>dataset.partition.kind: 導入評価ではデータを拠点だけで分けますが、データに拠点「%1」はありません。モデルを1つだけ学習するには &quot;iid&quot; を選ぶか、代わりにプロトコルを比較してください。</translation>
    </message>
    <message>
        <source>A study uses only the protocol of protocol.id.</source>
        <translation>導入評価では、protocol.id のプロトコルだけを使います。</translation>
    </message>
    <message>
        <source>%1 holds a comparison with other settings; choose another folder</source>
        <translation>%1には設定の異なる結果が保存されています。別のフォルダーを選択してください</translation>
    </message>
    <message>
        <source>%1 holds a run of another comparison; choose another folder</source>
        <translation>%1には別の比較の結果が保存されています。別のフォルダーを選択してください</translation>
    </message>
    <message>
        <source>The code has expired because a study has begun.</source>
        <translation>導入評価が始まったため、コードは無効になりました。</translation>
    </message>
    <message>
        <source>The code has expired because a PC was removed.</source>
        <translation>PCを削除したため、コードは無効になりました。</translation>
    </message>
    <message>
        <source>The code has expired after 15 minutes.</source>
        <translation>15分が過ぎたため、コードは無効になりました。</translation>
    </message>
    <message>
        <source>The code has expired because it was entered wrongly 20 times.</source>
        <translation>誤った入力が20回あったため、コードは無効になりました。</translation>
    </message>
    <message>
        <source>This code has expired. Ask for a new one at the leader.</source>
        <translation>このコードは無効になっています。リーダーに新しいコードを表示してもらってください。</translation>
    </message>
    <message>
        <source>Idle time</source>
        <translation>待ち時間の割合</translation>
    </message>
    <message>
        <source>Enter how many milliseconds one training step of that model takes.</source>
        <translation>そのモデルの学習1ステップにかかる時間を、ミリ秒で入力してください。</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>往復時間</translation>
    </message>
    <message>
        <source>The average time that ping prints.</source>
        <translation>pingが表示する平均の時間です。</translation>
    </message>
    <message>
        <source>Ping loss</source>
        <translation>pingのパケット損失</translation>
    </message>
    <message>
        <source>The PCs that train, usually one at each site.</source>
        <translation>学習するPCの台数です。通常は各拠点に1台です。</translation>
    </message>
    <message>
        <source>With network.model_mb, nothing can be tuned or matched in traffic, because accuracy does not carry over to another model. Vary the exchange rate instead.</source>
        <translation>正解率は別のモデルには当てはまらないため、network.model_mbを指定すると、設定の調整や通信量をそろえた比較はできません。代わりに通信頻度を変えて比較してください。</translation>
    </message>
    <message>
        <source>A comparison with network.model_mb needs the simulated clock, and that model&apos;s step time as a number in workers.step_ms.</source>
        <translation>network.model_mbを指定した比較では、シミュレーション時間を使い、そのモデルのステップ時間をworkers.step_msに数値で指定してください。</translation>
    </message>
    <message>
        <source>Centralized training sends no model, so leave it out of a comparison with network.model_mb.</source>
        <translation>「1か所に集約して学習」はモデルを送信しないため、network.model_mbを指定した比較からは外してください。</translation>
    </message>
    <message>
        <source>network.model_mb: 0 needs a model that fits the data; give its size instead</source>
        <translation>network.model_mb：0を指定するには、データに合ったモデルが必要です。代わりにサイズを指定してください</translation>
    </message>
    <message>
        <source>A comparison with network.model_mb trains no model.</source>
        <translation>network.model_mbを指定した比較では、モデルの学習は行いません。</translation>
    </message>
    <message>
        <source>Nothing is decided yet: %1 of about %2 runs have finished.</source>
        <translation>結論はまだ出ていません。約%2回中%1回の実行が終了しました。</translation>
    </message>
    <message>
        <source>%1 of the time with %2</source>
        <translation>%2で%1</translation>
    </message>
    <message>
        <source>%1 of the time with %2 (needs %3)</source>
        <translation>%2で%1（必要な帯域幅%3）</translation>
    </message>
    <message>
        <source>At this latency and packet loss, one TCP connection carries at most about %1, however fast its link is.</source>
        <translation>この遅延とパケット損失では、回線がどれほど速くても、TCP接続1本あたりの速度は最大で約%1です。</translation>
    </message>
    <message>
        <source>%1: the numbers are rough, because a worker completed only %2 exchanges in a run. Set stop.seconds for longer runs.</source>
        <translation>%1：1回の実行で完了した通信がワーカーあたり%2回のみのため、数値は概算です。長く実行するにはstop.secondsを指定してください。</translation>
    </message>
    <message>
        <source>No run has a result.</source>
        <translation>結果のある実行がありません。</translation>
    </message>
    <message>
        <source>Workers wait %1.</source>
        <translation>ワーカーの待ち時間の割合は、%1です。</translation>
    </message>
    <message>
        <source>Workers wait %1 and %2.</source>
        <translation>ワーカーの待ち時間の割合は、%1、%2です。</translation>
    </message>
    <message>
        <source>Bandwidth that is enough: %1.</source>
        <translation>十分な帯域幅：%1</translation>
    </message>
    <message>
        <source>That is the lowest of those tried that costs at most %1 more time.</source>
        <translation>試した値のうち、時間の増加が%1以内に収まる最小の値です。</translation>
    </message>
    <message>
        <source>density %1</source>
        <translation>密度%1</translation>
    </message>
    <message>
        <source>learning rate %1</source>
        <translation>学習率%1</translation>
    </message>
    <message>
        <source>%1: a %2 fault requires at least one of latency_ms, jitter_ms, bandwidth_mbps, packet_loss and loss</source>
        <translation>%1：障害%2には、latency_ms、jitter_ms、bandwidth_mbps、packet_loss、lossのいずれかが必要です</translation>
    </message>
    <message>
        <source>Mean time to each accuracy (band: 95 % confidence interval)</source>
        <translation>各正解率に達するまでの平均時間（帯は95%信頼区間）</translation>
    </message>
    <message>
        <source>Mean time to each accuracy</source>
        <translation>各正解率に達するまでの平均時間</translation>
    </message>
    <message>
        <source>Steps per exchange</source>
        <translation>通信1回あたりのステップ数</translation>
    </message>
    <message>
        <source>Steps/s</source>
        <translation>ステップ/秒</translation>
    </message>
    <message>
        <source>Traffic per hour</source>
        <translation>1時間あたりの通信量</translation>
    </message>
    <message>
        <source>Bandwidth needed</source>
        <translation>必要な帯域幅</translation>
    </message>
    <message>
        <source>Assumed: %1. Steps are per worker, and traffic is that of all. Workers that do not wait for a full link exchange less often instead. The bandwidth needed just carries the chosen exchange rate; workers that wait for each exchange are then still idle half of the time. Nothing was trained, because accuracy does not carry over to another model.</source>
        <translation>前提：%1。ステップ数はワーカー1台あたり、通信量は全体の値です。回線の空きを待たない方式では、代わりに通信の回数が減ります。必要な帯域幅は、設定した通信頻度をちょうどまかなえる値です。通信のたびに待つ方式では、この帯域幅でも時間の半分が待ち時間になります。正解率は別のモデルには当てはまらないため、学習は行っていません。</translation>
    </message>
    <message>
        <source>What should we use?</source>
        <translation>どの方式を使うべきか</translation>
    </message>
    <message>
        <source>How long would the workers wait, and what bandwidth do they need?</source>
        <translation>ワーカーはどれだけ待つことになり、どれだけの帯域幅が必要でしょうか。</translation>
    </message>
    <message>
        <source>packet loss %1</source>
        <translation>パケット損失%1</translation>
    </message>
    <message>
        <source>dropped messages %1</source>
        <translation>メッセージの破棄%1</translation>
    </message>
    <message>
        <source>With a model of %1, a worker takes %2 steps per second.</source>
        <translation>%1のモデルでは、各ワーカーは毎秒%2ステップ進みます。</translation>
    </message>
    <message>
        <source>Traffic to %1</source>
        <translation>%1到達の通信量</translation>
    </message>
    <message>
        <source>What this assumes</source>
        <translation>前提条件</translation>
    </message>
    <message>
        <source>No model of this size was run. The times follow from the assumed step time and network.</source>
        <translation>このサイズのモデルを実際に動かした結果ではありません。時間は、仮定したステップ時間と回線に基づく試算です。</translation>
    </message>
    <message>
        <source>The training was really computed, but the durations of steps and transfers are simulated. They hold only for PCs and links like those that were assumed.</source>
        <translation>学習は実際に計算していますが、ステップと通信の時間は仮定に基づく試算です。想定と同様のPCと回線にだけ当てはまります。</translation>
    </message>
    <message>
        <source>Packet loss.</source>
        <translation>パケット損失：</translation>
    </message>
    <message>
        <source>The links are modeled as TCP with CUBIC, the default of Linux and Windows, and lose single packets at random. With BBR or bursts of loss, times differ.</source>
        <translation>回線は、LinuxとWindowsの標準であるTCP（CUBIC）として試算し、パケットは1個ずつランダムに失われるものとしています。BBRを使う場合や損失が連続する場合は、時間が異なります。</translation>
    </message>
    <message>
        <source>Time and traffic are those of a model of %1. Accuracy and the time to reach it belong to the model that was trained, and do not carry over.</source>
        <translation>時間と通信量は、%1のモデルを想定した値です。正解率とその到達時間は実際に学習したモデルのもので、想定したモデルには当てはまりません。</translation>
    </message>
    <message>
        <source>Delay in one direction, which is half of the round trip that ping prints.</source>
        <translation>片方向の遅延です。pingが表示する往復時間の半分に当たります。</translation>
    </message>
    <message>
        <source>Packet loss</source>
        <translation>パケット損失</translation>
    </message>
    <message>
        <source>Fraction of packets that are lost in one direction, which is about half of the loss that ping prints. TCP sends them again and slows down, so messages arrive late.</source>
        <translation>片方向で失われるパケットの割合です。pingが表示する損失の約半分に当たります。TCPが再送して速度を落とすため、メッセージの到着が遅れます。</translation>
    </message>
    <message>
        <source>Dropped messages</source>
        <translation>メッセージの破棄</translation>
    </message>
    <message>
        <source>Fraction of whole messages that are dropped. TCP drops none; this shows how a protocol copes without it.</source>
        <translation>丸ごと破棄されるメッセージの割合です。TCPでは破棄は起こりません。TCPがない場合のプロトコルの挙動を調べられます。</translation>
    </message>
    <message>
        <source>Model size</source>
        <translation>モデルサイズ</translation>
    </message>
    <message>
        <source>Charges every message as if the model had this size, at 4 bytes per parameter. The model that is trained stays the same. 0 uses its real size.</source>
        <translation>モデルがこのサイズ（1パラメータ4バイト）であるものとして通信を計算します。学習するモデルは変わりません。0は実際のサイズです。</translation>
    </message>
    <message>
        <source>as trained</source>
        <translation>実際のサイズ</translation>
    </message>
    <message>
        <source>network.model_mb is not available on several PCs, because they send the model that they train. Set it to 0, or run on one PC.</source>
        <translation>複数のPCでは学習するモデルをそのまま送るため、network.model_mbは使えません。0にするか、1台のPCで実行してください。</translation>
    </message>
    <message>
        <source>network.model_mb: a study reports on the model that it trains. Set it to 0, or use a comparison.</source>
        <translation>network.model_mb：導入評価の結果は、実際に学習したモデルについてのものです。0にするか、比較を使ってください。</translation>
    </message>
    <message>
        <source>↙ faster, with less traffic</source>
        <translation>↙ 速く、通信量が少ない</translation>
    </message>
    <message>
        <source>%1 The target of %2 is the %3 of the workers’ own models on test data.</source>
        <translation>%1目標の%2は、各ワーカーのモデルのテストデータでの%3です。</translation>
    </message>
    <message>
        <source>Protocols</source>
        <translation>プロトコル</translation>
    </message>
    <message>
        <source>The best of %1 variants is partly lucky and will probably do a little worse with other seeds. A better setting may lie between or beyond the values tried.</source>
        <translation>%1通りから選んだ最良値には偶然が含まれ、別のシードではやや悪化する見込みです。試した値の間や範囲外に、より良い設定がある可能性もあります。</translation>
    </message>
    <message>
        <source>%1:</source>
        <translation>%1：</translation>
    </message>
    <message>
        <source>Is connecting</source>
        <translation>接続しています</translation>
    </message>
    <message>
        <source>%1 has dropped out %2 times during one training, and the study waits for it each time.</source>
        <translation>%1は1回の学習中に%2回切断されました。導入評価はそのたびに復帰を待ちます。</translation>
    </message>
    <message>
        <source>The study has gone on without this PC. The leader can ask for a new one.</source>
        <translation>導入評価は、このPCを除いて続行されました。リーダーから改めて依頼できます。</translation>
    </message>
    <message>
        <source>No other site of this study is called %1.</source>
        <translation>この導入評価に、%1という相手の拠点はありません。</translation>
    </message>
    <message>
        <source>%1 is not running the study now. It goes on here if it is continued there.</source>
        <translation>%1は現在、導入評価を実行していません。リーダーが再開すると、このPCでも続行します。</translation>
    </message>
    <message>
        <source>%1 has too few good parts to take part without revealing them. It needs at least ten different ones.</source>
        <translation>%1は良品が少なすぎるため、参加すると個々の良品が推測されてしまいます。異なる良品を10個以上用意してください。</translation>
    </message>
    <message>
        <source>If a PC fails</source>
        <translation>PCが停止した場合</translation>
    </message>
    <message>
        <source>sent in all</source>
        <translation>総通信量</translation>
    </message>
    <message>
        <source>sent in all; the rows (%1) stay</source>
        <translation>総通信量（表%1は送りません）</translation>
    </message>
    <message>
        <source>sent in all; the images (%1) stay</source>
        <translation>総通信量（画像%1は送りません）</translation>
    </message>
    <message>
        <source>No other site remained, so there is no verdict on gossip.</source>
        <translation>ほかの拠点が残らなかったため、ゴシップ方式の効果は判定していません。</translation>
    </message>
    <message>
        <source>The study went on without %1. The result and the models are those of the other sites.</source>
        <translation>%1を除いて導入評価を続行しました。結果とモデルは、残りの拠点によるものです。</translation>
    </message>
    <message>
        <source>The study went on without %1. The result and the model are those of this site alone.</source>
        <translation>%1を除いて導入評価を続行しました。結果とモデルは、この拠点単独のものです。</translation>
    </message>
    <message>
        <source>The run lost contact with %1 of its workers after %2 s. As the others train on, they forget what their own data lack. The model from just before the failure scores %3, and the final one %4.</source>
        <translation>開始から%2秒後に%1台が離脱しました。残りのPCは、学習を続けるうちに、自分のデータにない内容を忘れていきます。離脱直前のモデルの正解率は%3、最終モデルは%4です。</translation>
    </message>
    <message>
        <source>This run has no model from before a loss. One is kept only if workers crash or are cut off for good, and others remain.</source>
        <translation>この実行には、離脱直前のモデルがありません。一部のPCが停止または切断されたまま終了した場合にだけ保存されます。</translation>
    </message>
    <message>
        <source>The accuracy is %1, but %2 is needed.</source>
        <translation>正解率は%1ですが、%2が必要です。</translation>
    </message>
    <message>
        <source>Pairs of sender and receiver with exactly %1 messages: %2 of %3.</source>
        <translation>ちょうど%1通を送った送信元と宛先の組は、%3組中%2組です。</translation>
    </message>
    <message>
        <source>It sends %1 messages, but the budget is %2.</source>
        <translation>%1通を送りましたが、上限は%2通です。</translation>
    </message>
    <message>
        <source>%1: a variation must keep the data and the protocol of its step</source>
        <translation>%1：条件を変える場合も、データとプロトコルはそのステップと同じにしてください</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ方式</translation>
    </message>
    <message>
        <source>In this run, gossip did not help the factories find more defects.</source>
        <translation>今回は、ゴシップ方式でも見逃しは減りませんでした。</translation>
    </message>
    <message>
        <source>Together, the factories miss fewer defects, but reject more good parts.</source>
        <translation>共同で学習すると見逃しは減りますが、過検出が増えます。</translation>
    </message>
    <message>
        <source>Together, the factories miss fewer defects.</source>
        <translation>共同で学習すると、見逃しが減ります。</translation>
    </message>
    <message>
        <source>Together, the factories find the defects that each would miss.</source>
        <translation>単独では見逃す不良も、共同で学習すれば見つかります。</translation>
    </message>
    <message>
        <source>%1: found</source>
        <translation>%1：検出</translation>
    </message>
    <message>
        <source>%1: missed</source>
        <translation>%1：見逃し</translation>
    </message>
    <message>
        <source>Training time, slowed for viewing</source>
        <translation>学習時間（実演用に減速）</translation>
    </message>
    <message>
        <source>Training time</source>
        <translation>学習時間</translation>
    </message>
    <message>
        <source>False alarms, against %1 alone</source>
        <translation>過検出（単独では%1）</translation>
    </message>
    <message>
        <source>Sent in all, and no images</source>
        <translation>総通信量（画像は送りません）</translation>
    </message>
    <message>
        <source>Each factory alone</source>
        <translation>各工場が単独で学習</translation>
    </message>
    <message>
        <source>With gossip</source>
        <translation>ゴシップ方式</translation>
    </message>
    <message>
        <source>of the defects missed</source>
        <translation>見逃し率（工場の平均）</translation>
    </message>
    <message>
        <source>What Factory %1 says about the other factories’ defects</source>
        <translation>ほかの工場の不良に対する%1工場の判定</translation>
    </message>
    <message>
        <source>The study goes on without %1 and its data.</source>
        <translation>導入評価は、%1とそのデータなしで続行します。</translation>
    </message>
    <message>
        <source>%1: found
(as %2)</source>
        <translation>%1：検出
（%2と判定）</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>It passes the first run, but not the second one, which is varied:</source>
        <translation>1回目は合格ですが、条件を変えた2回目は不合格です：</translation>
    </message>
    <message>
        <source>dataset.partition.classes: no site holds class %1 (“%2”), so it would never be trained; add it to a site, or choose another data distribution</source>
        <translation>dataset.partition.classes：クラス%1「%2」を持つ拠点がないため、このクラスは学習されません。いずれかの拠点に追加するか、別の配分方法を選択してください</translation>
    </message>
    <message>
        <source>%1 training samples are too few for %2 workers; each needs at least one, so use fewer workers</source>
        <translation>PC %2台に対して学習データが%1件しかありません。1台につき1件以上必要なため、台数を減らしてください</translation>
    </message>
    <message>
        <source>dataset.partition: worker %1 would get no training samples; use fewer workers, or choose another data distribution</source>
        <translation>dataset.partition：PC %1に学習データが割り当てられません。台数を減らすか、別の配分方法を選択してください</translation>
    </message>
    <message>
        <source>Number of classes in each worker&apos;s training data. Workers get more if a class would otherwise be left out.</source>
        <translation>各PCの学習データに含まれるクラスの数です。どのPCにも割り当てられないクラスが残る場合は、この数より多くなります。</translation>
    </message>
    <message>
        <source>The workers at each site, numbered from 0. Example: A: 0-3; B: 4-7. A worker that is listed at several sites holds the data of all of them.</source>
        <translation>各拠点に属するPCを、0から始まる番号で指定します。例：A: 0-3; B: 4-7。複数の拠点に指定したPCは、それらすべてのデータを持ちます。</translation>
    </message>
    <message>
        <source>How the gossip probability p adapts. By consensus distance, it rises when received models are far from the worker&apos;s own. By network capacity, it matches what the link carries. By traffic budget, it keeps the traffic within a limit.</source>
        <translation>ゴシップ確率pの調整方法です。「コンセンサス距離」は受信したモデルとの差が大きいほどpを上げ、「回線の容量」は送信できる量に合わせます。「通信量の上限」は指定した通信量以内に抑えます。</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1または%2</translation>
    </message>
    <message>
        <source>It applies only if “%1” is %2.</source>
        <translation>「%1」が%2の場合にのみ有効です。</translation>
    </message>
    <message>
        <source>It applies only to your own data.</source>
        <translation>お手持ちのデータを使う場合にのみ有効です。</translation>
    </message>
    <message>
        <source>Initial values for averaging: random, a spike (the first worker has 100 and all others 0), two clusters (at 0 and 100) or a ramp (evenly spaced from 0 to 100). A scenario file can also list one value per worker.</source>
        <translation>平均化で各PCが最初に持つ値です。「スパイク」は1台目のみ100でほかは0、「2グループ」は半数が0で残りが100、「等間隔」は0から100までの等間隔です。シナリオファイルではPCごとの値も指定できます。</translation>
    </message>
    <message>
        <source>Your own data take the place of a built-in dataset.</source>
        <translation>お手持ちのデータが内蔵データセットの代わりに使われます。</translation>
    </message>
    <message>
        <source>Whether your images are loaded in grayscale or color. Auto-detect uses color if any image has color.</source>
        <translation>画像をグレースケールとカラーのどちらで読み込むかを指定します。「自動判別」では、カラー画像が1枚でもあればカラーになります。</translation>
    </message>
    <message>
        <source>How images with a different aspect ratio are resized: padded, stretched or cropped.</source>
        <translation>縦横比が異なる画像の扱いです。余白の追加、引き伸ばし、切り抜きから選択します。</translation>
    </message>
    <message>
        <source>For images with more than 8 bits. Auto-detect uses the range found in the dataset, ignoring outliers such as hot pixels. The full range is 0 to 65535.</source>
        <translation>8ビットを超える画像の輝度範囲です。「自動判別」はホットピクセルなどの外れ値を除いたデータ全体の範囲、「全範囲」は0～65535を使用します。</translation>
    </message>
    <message>
        <source>full range</source>
        <translation>全範囲</translation>
    </message>
    <message>
        <source>How empty cells in a table are handled: they are imputed with a typical value of their column, or their rows are dropped.</source>
        <translation>表の空のセルの扱いです。その列の代表値で補完するか、行を除外するかを選択します。</translation>
    </message>
    <message>
        <source>The character that separates the cells of a list or table. Usually it is detected.</source>
        <translation>リストや表のセルを区切る文字です。通常は自動で判別します。</translation>
    </message>
    <message>
        <source>The decimal separator of the numbers in a table. Usually it is detected.</source>
        <translation>表の数値で使われている小数点の記号です。通常は自動で判別します。</translation>
    </message>
    <message>
        <source>Real time is that of this PC or of several PCs. Simulated time is computed, so it is exactly reproducible and can model more workers than this PC has cores.</source>
        <translation>実行中の時間の測り方です。実時間は、このPCまたは複数のPCの時計で測ります。「シミュレーション時間」では結果を完全に再現でき、このPCのコア数を超える台数も試せます。</translation>
    </message>
    <message>
        <source>How the learning rate changes. Step decay multiplies it by a factor at given epochs. Cosine and linear decay lower it to 0. Warmup-stable-decay keeps it constant, and then lowers it linearly to 0.</source>
        <translation>学習率の変化のさせ方です。「ステップ減衰」は指定したエポックで係数を掛けます。「コサイン減衰」と「線形減衰」は0まで徐々に下げ、「終盤のみ減衰」は一定に保ったあと0まで直線的に下げます。</translation>
    </message>
    <message>
        <source>The learning rate never decays, because no epochs are listed for that.</source>
        <translation>減衰させるエポックが指定されていないため、学習率は減衰しません。</translation>
    </message>
    <message>
        <source>Shuffling uses each of a worker&apos;s samples equally often. Balanced sampling oversamples rare classes, such as defects among many good parts.</source>
        <translation>「シャッフル」では各データを同じ回数ずつ使用します。「クラス均等」では、不良品などデータの少ないクラスを多めに抽出します。</translation>
    </message>
    <message>
        <source>Balanced weights make rare classes, such as defects among many good parts, count as much in the loss as frequent ones. A scenario file can also set weights by class name: {&quot;scratch&quot;: 5}.</source>
        <translation>「クラス均等」では、不良品などデータの少ないクラスも同等に学習されるよう、損失に重みを付けます。シナリオファイルでは{&quot;傷&quot;: 5}のようにクラス名でも指定できます。</translation>
    </message>
    <message>
        <source>%1 epochs</source>
        <translation>%1エポック</translation>
    </message>
    <message>
        <source>The data %1 are not on this PC.</source>
        <translation>データ「%1」はこのPCにありません。</translation>
    </message>
    <message>
        <source>These data have no sites.</source>
        <translation>このデータには拠点の区別がありません。</translation>
    </message>
    <message>
        <source>The run was interrupted.</source>
        <translation>実行は中断されました。</translation>
    </message>
    <message>
        <source>Run %1 is left out, because %2 has no %3.</source>
        <translation>%2に%3がないため、実行%1は除外しました。</translation>
    </message>
    <message>
        <source>running average</source>
        <translation>移動平均</translation>
    </message>
    <message>
        <source>%1 ms of latency and %2 packet loss</source>
        <translation>遅延%1 ms、パケット損失%2</translation>
    </message>
    <message>
        <source>Each factory now and then sends its model to another (GoSGD), and uses a running average of the models that it has seen.</source>
        <translation>各工場はときどきモデルをほかの工場に送り（GoSGD）、自分と受け取ったモデルの移動平均を使います。</translation>
    </message>
    <message>
        <source>Running average</source>
        <translation>移動平均</translation>
    </message>
    <message>
        <source>Each worker is tested and exported as the average of the recent models that it has seen, which costs no traffic.</source>
        <translation>各PCのモデルとして、自分と受け取った最近のモデルの平均を評価・エクスポートします。通信量は増えません。</translation>
    </message>
    <message>
        <source>False alarms, the same as alone</source>
        <translation>過検出（単独と同じ）</translation>
    </message>
    <message>
        <source>One ordinary PC per factory</source>
        <translation>各工場に普通のPCを1台</translation>
    </message>
    <message>
        <source>%1 PCs</source>
        <translation>%1台</translation>
    </message>
    <message>
        <source>Trained without outages, and tested on %1 synthetic defects. Real ones are harder, so try your own.</source>
        <translation>障害なしで学習し、合成画像の不良%1件で試した結果です。実際の不良はより難しいため、自社の画像でお試しください。</translation>
    </message>
    <message>
        <source>What it cost</source>
        <translation>かかったコスト</translation>
    </message>
    <message>
        <source>The final %1 of the running average is %2.</source>
        <translation>移動平均の最終的な%1は%2です。</translation>
    </message>
    <message>
        <source>The mean %1 of the workers&apos; running averages is %2 (lowest: %3).</source>
        <translation>各PCのモデル（移動平均）の%1は平均%2（最低%3）です。</translation>
    </message>
    <message>
        <source>Each factory has seen only its own kinds of defect, and the images may not leave it.</source>
        <translation>各工場には自工場の不良の画像しかなく、画像は持ち出せません。</translation>
    </message>
    <message>
        <source>The lost pings of those sent, such as 1/157. Windows rounds its percentage down.</source>
        <translation>「1/157」のように、損失数/送信数で入力できます。Windowsが表示する割合は切り捨てです。</translation>
    </message>
    <message>
        <source>The time of one training step on your PCs. The length of the run follows it.</source>
        <translation>お使いのPCで学習1ステップにかかる時間です。実行時間もこれに合わせて変わります。</translation>
    </message>
    <message>
        <source>It does not matter; keep %1 as it is.</source>
        <translation>どれを選んでも変わりません。「%1」を今の設定のままお使いください。</translation>
    </message>
    <message>
        <source>All protocols end about equally well.</source>
        <translation>どのプロトコルも、ほぼ同じ結果になります。</translation>
    </message>
    <message>
        <source>All protocols reach %1 in %2 to %3 s.</source>
        <translation>どのプロトコルも%2〜%3秒で%1に到達します。</translation>
    </message>
    <message>
        <source>Use %1: it reaches %2 in %3 s, and sends %4.</source>
        <translation>「%1」を推奨します。%3秒で%2に到達し、通信量は%4です。</translation>
    </message>
    <message>
        <source>Nothing keeps %1 in every run. %2</source>
        <translation>すべての試行で%1を維持できる設定はありません。%2</translation>
    </message>
    <message>
        <source>It is about as fast as any, and sends the least of those.</source>
        <translation>最速とほぼ同じ速さの設定の中で、通信量が最も少ないためです。</translation>
    </message>
    <message>
        <source>The next best, %1, keeps %2 in %3 of %4 runs, and ends at %5.</source>
        <translation>次点の「%1」が%2を維持したのは%4回中%3回で、最終的には%5です。</translation>
    </message>
    <message>
        <source>as fast</source>
        <translation>同じ速さで</translation>
    </message>
    <message>
        <source>%1 s slower</source>
        <translation>%1秒遅く</translation>
    </message>
    <message>
        <source>%1 s faster</source>
        <translation>%1秒速く</translation>
    </message>
    <message>
        <source>%1 (which may be chance)</source>
        <translation>%1（偶然の差かもしれません）</translation>
    </message>
    <message>
        <source>%1 would be %2, and send %3.</source>
        <translation>「%1」なら%2、通信量は%3です。</translation>
    </message>
    <message>
        <source>%1 would be %2, for %3 of the traffic.</source>
        <translation>「%1」なら%2、通信量は%3で済みます。</translation>
    </message>
    <message>
        <source>%1 would be %2, with %3 times the traffic.</source>
        <translation>「%1」なら%2、通信量は%3倍です。</translation>
    </message>
    <message>
        <source>This advice is for runs in the Lab. A study on several PCs keeps its fixed recipe, which protects your data.</source>
        <translation>この推奨はラボでの実行が対象です。複数のPCでの導入評価は、データを保護するため、決まった学習方法のままです。</translation>
    </message>
    <message>
        <source>There are too few defects to choose; keep the default.</source>
        <translation>不良品が少なすぎるため、方式を選べません。今の設定のままお使いください。</translation>
    </message>
    <message>
        <source>The test set has %1, so chance alone would decide between the protocols. Ask again when it has %2 or more. Nothing was run.</source>
        <translation>テストデータの不良品は%1個で、プロトコルの優劣が偶然で決まってしまいます。%2個以上になってから、もう一度お試しください。学習は実行していません。</translation>
    </message>
    <message>
        <source>Means over the seeds. A run ends once the target has held through an exchange.</source>
        <translation>値は全試行の平均です。交換の後も目標を保った実行は、そこで終了します。</translation>
    </message>
    <message>
        <source>%1 has no runs to report, because there were too few defects to choose.</source>
        <translation>不良品が少なすぎて方式を選べなかったため、%1にはレポートにする実行がありません。</translation>
    </message>
    <message>
        <source>as it is</source>
        <translation>今の設定</translation>
    </message>
    <message>
        <source>Simulated. Means over seeds that the tuning did not see (at most %1).</source>
        <translation>シミュレーションの結果です。調整に使っていない最大%1回の試行の平均です。</translation>
    </message>
    <message>
        <source>Means over seeds that the tuning did not see (at most %1).</source>
        <translation>調整に使っていない最大%1回の試行の平均です。</translation>
    </message>
    <message>
        <source>undecided at %1 s</source>
        <translation>未決着（%1秒）</translation>
    </message>
    <message>
        <source>%1, kept in %2 of %3</source>
        <translation>%1（%3回中%2回維持）</translation>
    </message>
    <message>
        <source>not in %1 s</source>
        <translation>%1秒で未到達</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>通信量</translation>
    </message>
    <message>
        <source>%1 as it is</source>
        <translation>%1（今の設定）</translation>
    </message>
    <message>
        <source>The ring marks the advice, and bars the 95 % confidence intervals</source>
        <translation>丸囲みは推奨の設定、縦線は95%信頼区間</translation>
    </message>
    <message>
        <source>Each dot is a setting that has been tried</source>
        <translation>点は、これまでに試した設定</translation>
    </message>
    <message>
        <source>This assumes a model of %1, and %2 ms for a training step.</source>
        <translation>モデルのサイズは%1、学習1ステップは%2 msを前提としています。</translation>
    </message>
    <message>
        <source>The forecast does not hold for a packet loss of %1: above %2, real TCP delivers much less.</source>
        <translation>パケット損失%1では、この予測は成り立ちません。%2を超えると、実際のTCPで届く量はずっと少なくなります。</translation>
    </message>
    <message>
        <source>The search has ended the run.</source>
        <translation>探索がこの実行を終了しました。</translation>
    </message>
    <message>
        <source>Stops the run once this accuracy has held through an exchange. 0 turns this off.</source>
        <translation>この正解率に達し、交換の後も保てたら終了します。0で無効になります。</translation>
    </message>
    <message>
        <source>None of the %1 pings was answered. Check the address, and that the firewall lets ping through.</source>
        <translation>%1回のpingに1回も応答がありません。アドレスと、ファイアウォールがpingを通すかを確認してください。</translation>
    </message>
    <message>
        <source>This is not the end of ping’s output. Copy its last lines, with the packets sent and received and the minimum, average and maximum time.</source>
        <translation>pingの出力の末尾が見つかりません。送信数と受信数、最小・平均・最大の時間が書かれた最後の数行をコピーしてください。</translation>
    </message>
    <message>
        <source>The accuracy that time to target is measured against. It counts as reached once it has held through an exchange, and does not stop the run.</source>
        <translation>到達時間を測る基準の正解率です。交換の後も保てたら到達とみなします。到達しても実行は続きます。</translation>
    </message>
    <message>
        <source>%1 spends %2 of the time waiting for the others, against %3.</source>
        <translation>ほかのPCを待つ時間の割合は%3で、「%1」では%2になります。</translation>
    </message>
    <message>
        <source>It waits %4 of the time, but needs only %1 steps, against %2 for %3.</source>
        <translation>時間の%4は待ち時間ですが、「%3」が%2ステップかかるところを%1ステップで済みます。</translation>
    </message>
    <message>
        <source>It needs only %1 steps, against %2 for %3.</source>
        <translation>「%3」が%2ステップかかるところを、%1ステップで済みます。</translation>
    </message>
    <message>
        <source>The next best, %1, ends at %2.</source>
        <translation>次点の「%1」は、最終的に%2です。</translation>
    </message>
    <message>
        <source>There is no advice: every setting diverged, or hardly any of its messages arrived.</source>
        <translation>推奨できる設定はありません。どの設定も、発散したか、メッセージがほとんど届きませんでした。</translation>
    </message>
    <message>
        <source>Payload relative to all-reduce [%]</source>
        <translation>All-reduce比のペイロード [%]</translation>
    </message>
    <message>
        <source>Monitoring</source>
        <translation>監視用の通信</translation>
    </message>
    <message>
        <source>Time between two evaluations of the models on the test set. 0 fits it to the length of the run, and on the live clock keeps the evaluations within 8 % of the processor time. Real PCs skip up to three in a row if fetching their models would cost more traffic than the training.</source>
        <translation>テストデータでモデルを評価する間隔です。0の場合は実行の長さに合わせ、実時間では評価に使うCPU時間を8%以内に抑えます。実際のPCでは、モデルの取得が学習より多くの通信量を要する場合、評価を最大3回続けて省きます。</translation>
    </message>
    <message>
        <source>Too close to call, but %1 ends best: its %2 is %3, after %4 s and %5 of traffic.</source>
        <translation>優劣はつきませんが、最終結果が最も良いのは「%1」です。%2は%3、時間は%4秒、通信量は%5です。</translation>
    </message>
    <message>
        <source>Use %1: its %2 is %3, after %4 s and %5 of traffic.</source>
        <translation>「%1」を推奨します。%2は%3、時間は%4秒、通信量は%5です。</translation>
    </message>
    <message>
        <source>Undecided, because the steps ran out before that time: %1.</source>
        <translation>%1は、その時間より前にステップ数の上限に達したため未決着です。</translation>
    </message>
    <message>
        <source>%1 after %2 s</source>
        <translation>%1（%2秒後）</translation>
    </message>
    <message>
        <source>%1 of it before the training</source>
        <translation>うち%1は学習の前に送信</translation>
    </message>
    <message>
        <source>Sending before the training</source>
        <translation>学習前の送信</translation>
    </message>
    <message>
        <source>Set to %1 false alarms, the final model misses %2 of %3 defects.</source>
        <translation>過検出率を%1に設定すると、最終モデルは不良%3件のうち%2件を見逃します。</translation>
    </message>
    <message>
        <source>%1 The workers’ own models find %2 of them on average.</source>
        <translation>%1各PCのモデルの検出率は平均%2です。</translation>
    </message>
    <message>
        <source>sent in all; a copy of the data, if allowed, takes only %1</source>
        <translation>総通信量（持ち出せるなら、データのコピーは%1）</translation>
    </message>
    <message>
        <source>for one training on your network</source>
        <translation>自社の回線での学習1回の所要時間</translation>
    </message>
    <message>
        <source>detection rate</source>
        <translation>検出率</translation>
    </message>
    <message>
        <source>Detection rate</source>
        <translation>検出率</translation>
    </message>
    <message>
        <source>The detection rate needs good and defective test samples from the same site. Add samples, or choose another evaluation.metric.</source>
        <translation>検出率の計算には、同じ拠点の良品と不良品のテストデータが必要です。データを追加するか、evaluation.metricを変更してください。</translation>
    </message>
    <message>
        <source>Fold of a study</source>
        <translation>導入評価の分割</translation>
    </message>
    <message>
        <source>Trains the model of a study, and tests it on this fold of the study. 0 trains a plain classifier on the usual split.</source>
        <translation>導入評価のモデルを学習し、この番号の分割でテストします。0では、通常の分割でクラスを判定するモデルを学習します。</translation>
    </message>
    <message>
        <source>Accuracy is the fraction of test samples classified correctly. Balanced accuracy is the mean recall over the classes, so rare classes count as much as frequent ones. The detection rate is the share of the defects that are found at a given rate of false alarms.</source>
        <translation>正解率は、テストデータ全体のうち正しく判定できた割合です。クラス平均正解率はクラスごとの正解率の平均で、データの少ないクラスも同じ重みで評価します。検出率は、設定した過検出率で見つかった不良の割合です。</translation>
    </message>
    <message>
        <source>The share of good parts that a model may reject. Its threshold is set to that on the good test samples.</source>
        <translation>不良と判定してもよい良品の割合です。テストデータの良品がこの割合になるように、判定しきい値を設定します。</translation>
    </message>
    <message>
        <source>A fold of a study and the detection rate are for runs on one PC. On several PCs, start a study instead.</source>
        <translation>導入評価の分割と検出率は、1台のPCでの実行用です。複数のPCでは、導入評価を開始してください。</translation>
    </message>
    <message>
        <source>dataset.split.fold: these data bring their own test set, which is the only fold. Set it to 1.</source>
        <translation>dataset.split.fold：このデータにはテストデータが指定されているため、分割は1つだけです。1を指定してください。</translation>
    </message>
    <message>
        <source>The folders %1 count as sites.</source>
        <translation>フォルダー%1は拠点として扱います。</translation>
    </message>
    <message>
        <source>Images that share a name such as &quot;%1&quot; count as one part (parts: %2).</source>
        <translation>「%1」などの名前が共通する画像は、1つの製品として扱います（製品数：%2）。</translation>
    </message>
    <message>
        <source>Files that are named like masks are left out: %1, such as %2.</source>
        <translation>名前がマスクを示すファイル%1件（%2など）は除外します。</translation>
    </message>
    <message>
        <source>Images that differ only in a name such as &quot;%1&quot; count as views of one part.</source>
        <translation>「%1」などの名前だけが異なる画像は、1つの製品の別の面として扱います。</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; names no field of the file names; examples are %3</source>
        <translation>%1：「%2」はファイル名の項目ではありません。指定例：%3</translation>
    </message>
    <message>
        <source>views need a part column, and there is none</source>
        <translation>複数の面をまとめるには部品の列が必要です</translation>
    </message>
    <message>
        <source>Do all of these images show good parts?</source>
        <translation>これらの画像はすべて良品ですか？</translation>
    </message>
    <message>
        <source>There is only one class, with images such as %1. If they show defects, add good parts in a folder named OK.</source>
        <translation>クラスが1つしかありません（画像の例：%1）。不良品の画像であれば、「OK」フォルダーに良品を追加してください。</translation>
    </message>
    <message>
        <source>%1. Without the given split, five folds would test all %2 of them</source>
        <translation>%1。指定された分割を使わなければ、5分割で%2件すべてをテストできます</translation>
    </message>
    <message>
        <source>Test all in five folds</source>
        <translation>5分割ですべてテスト</translation>
    </message>
    <message>
        <source>Images that look nearly the same count as one part.</source>
        <translation>ほぼ同じに見える画像は、1つの製品として扱います。</translation>
    </message>
    <message>
        <source>it holds remarks</source>
        <translation>備考の列です</translation>
    </message>
    <message>
        <source>The test set has too few defects to measure the misses. Repeat the study with “Test all in five folds” in step 1%1.</source>
        <translation>テストデータの不良品が少なすぎて、見逃しを測れません。ステップ1の「5分割ですべてテスト」%1を選んで、導入評価をやり直してください。</translation>
    </message>
    <message>
        <source>The column that marks each row as train, validation or test. With (none), any given split is ignored, also that of folders or files.</source>
        <translation>各行がtrain、validation、testのどれかを示す列です。(none)にすると、フォルダーやファイルによるものも含め、指定された分割を使いません。</translation>
    </message>
    <message>
        <source>%1 cannot be read (%2). Its images are judged as soon as it can.</source>
        <translation>%1を読み込めません（%2）。読み込めるようになり次第、画像を判定します。</translation>
    </message>
    <message>
        <source>%1 is in the watched folder, where the heat maps would be judged too. Choose another folder.</source>
        <translation>%1は監視するフォルダーの中にあるため、ヒートマップも判定されてしまいます。別のフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>Only images can be watched, and this model takes the rows of a table.</source>
        <translation>監視できるのは画像だけです。このモデルは表データ用です。</translation>
    </message>
    <message>
        <source>%1 is a file. Choose the folder in which the camera saves its images.</source>
        <translation>%1はファイルです。カメラが画像を保存するフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>The log is a CSV file, so its name must end in .csv: %1</source>
        <translation>ログはCSVファイルです。拡張子を.csvにしてください：%1</translation>
    </message>
    <message>
        <source>%1 is empty. If it is on a network drive, check that the drive is connected.</source>
        <translation>%1は空です。ネットワークドライブの場合は、接続を確認してください。</translation>
    </message>
    <message>
        <source>%1 is incomplete or unreadable. Waiting up to %2 seconds for it to change.</source>
        <translation>%1は書き込み途中か、読み込めないファイルです。更新されるまで最大%2秒待ちます。</translation>
    </message>
    <message>
        <source>%1 cannot be reached. It records which images have been judged, so new ones wait until it is back.</source>
        <translation>%1にアクセスできません。判定済み画像の記録のため、復旧するまで新しい画像の判定を保留します。</translation>
    </message>
    <message>
        <source>%1 exists, but %2 with the record of its images does not. Choose another name for the log, or put that folder back.</source>
        <translation>%1はありますが、判定済み画像の記録である%2がありません。ログに別の名前を付けるか、このフォルダーを元に戻してください。</translation>
    </message>
    <message>
        <source>%1 no longer begins with the column “number”. Put that column first again, or rename the file; no row is lost.</source>
        <translation>%1の先頭の列が「number」ではありません。この列を先頭に戻すか、ファイル名を変更してください。記録は失われません。</translation>
    </message>
    <message>
        <source>%1 cannot be written (%2). If it is open in Excel, close it. Its new rows are kept, and are added then.</source>
        <translation>%1に書き込めません（%2）。Excelで開いている場合は閉じてください。新しい行は保持しており、閉じた後に追加します。</translation>
    </message>
    <message>
        <source>%1 connects, but keeps losing its connection. Unless it is being restarted, its link is unstable, or a VPN drops large packets. In that case, lower the MTU on %1.</source>
        <translation>%1は接続できますが、切断を繰り返しています。再起動を繰り返していなければ、回線が不安定か、VPNが大きなパケットを破棄しています。VPNの場合は、%1のMTUを下げてください。</translation>
    </message>
    <message>
        <source>Has an error, and tries again by itself</source>
        <translation>エラー発生（自動で再試行します）</translation>
    </message>
    <message>
        <source>Has not reconnected yet</source>
        <translation>再接続待ち</translation>
    </message>
    <message>
        <source>The disk of %1 is full.</source>
        <translation>%1のディスクに空きがありません。</translation>
    </message>
    <message>
        <source>%1 cannot write its files.</source>
        <translation>%1でファイルを保存できません。</translation>
    </message>
    <message>
        <source>%1 cannot read its data.</source>
        <translation>%1でデータを読み込めません。</translation>
    </message>
    <message>
        <source>%1 does not have enough memory.</source>
        <translation>%1のメモリが不足しています。</translation>
    </message>
    <message>
        <source>%1 has an error, which its own screen shows.</source>
        <translation>%1がエラーで止まっています。詳細はそのPCの画面に表示されています。</translation>
    </message>
    <message>
        <source>Samples to which this PC has consented are gone from %1, or have changed. Put them back, or consent to the data as they are now. All sites then train again, and may learn about the samples that differ.</source>
        <translation>このPCが同意したサンプルの一部が、%1から削除されたか、変更されています。元に戻すか、現在のデータで改めて同意してください。同意すると全拠点で学習し直し、変更されたサンプルの情報が相手の拠点に知られるおそれがあります。</translation>
    </message>
    <message>
        <source>The data of %1 have changed, and it has consented again. All sites train again from the start.</source>
        <translation>%1のデータが変更され、改めて同意が得られました。全拠点で最初から学習し直します。</translation>
    </message>
    <message>
        <source>The data of %1 have changed since its consent, so it is asked again.</source>
        <translation>%1のデータが同意の後に変更されたため、改めて同意を求めています。</translation>
    </message>
    <message>
        <source>%1 has new samples, which this study does not use.</source>
        <translation>%1にサンプルが追加されていますが、この導入評価では使いません。</translation>
    </message>
    <message>
        <source>The model predicts the column &quot;%1&quot; from %2.</source>
        <translation>モデルは%2から列「%1」を予測します。</translation>
    </message>
    <message>
        <source>for the whole study on one PC</source>
        <translation>1台のPCでの導入評価の所要時間</translation>
    </message>
    <message>
        <source>Only OK against NG is tested. The kind of defect that the model names may be wrong.</source>
        <translation>評価したのはOKかNGかの判定だけです。モデルが示す不良の種類は誤っていることがあります。</translation>
    </message>
    <message>
        <source>The model predicts the column &quot;%1&quot; from %2. It does not use %3.</source>
        <translation>モデルは%2から列「%1」を予測します。%3は使いません。</translation>
    </message>
    <message>
        <source>Missed: kinds new to a site</source>
        <translation>見逃し：その拠点で未経験の種類</translation>
    </message>
    <message>
        <source>Balanced accuracy: new classes</source>
        <translation>クラス平均正解率：未経験のクラス</translation>
    </message>
    <message>
        <source>Missed: kinds that a site knows</source>
        <translation>見逃し：その拠点で経験済みの種類</translation>
    </message>
    <message>
        <source>Balanced accuracy: known classes</source>
        <translation>クラス平均正解率：経験済みのクラス</translation>
    </message>
    <message>
        <source>Each site trains on its own data, and now and then sends its model to another site, which averages it with its own. What one site has learned spreads like gossip, without a central server. In the end, all sites share one model. Only a study on several PCs has one PC in charge, and it pauses while that PC cannot be reached.</source>
        <translation>各拠点が自拠点のデータで学習しながら、ときどきモデルを他の拠点に送ります。受け取った拠点は、自拠点のモデルと平均します。学んだ内容がうわさ話（ゴシップ）のように広まるため、中央のサーバーは不要です。最後は全拠点が同じモデルを持ちます。ただし、複数台での導入評価だけは1台のPCが取りまとめ、そのPCにつながらない間は一時停止します。</translation>
    </message>
    <message>
        <source>For the kinds that it knows, there are too few samples to tell.</source>
        <translation>経験済みの種類については、データが少なく、まだ判断できません。</translation>
    </message>
    <message>
        <source>For the kinds that it knows, it is slightly worse.</source>
        <translation>経験済みの種類では、わずかに劣ります。</translation>
    </message>
    <message>
        <source>For the kinds that it knows, it gains little or nothing.</source>
        <translation>経験済みの種類では、効果はほとんどありません。</translation>
    </message>
    <message>
        <source>Over all sites, training together is worse than training alone: %2 against %1.</source>
        <translation>全拠点の合計では、共同学習は単独学習より劣ります（共同%2、単独%1）。</translation>
    </message>
    <message>
        <source>Over all sites, training together gains little or nothing: %2 against %1 alone.</source>
        <translation>全拠点の合計では、共同学習の効果はほとんどありません（共同%2、単独%1）。</translation>
    </message>
    <message>
        <source>On new parts like these, expect it to reject %1 to %2 of the good ones.</source>
        <translation>同様の新しい部品では、過検出は%1から%2と見込まれます。</translation>
    </message>
    <message>
        <source>On new parts like these, expect it to miss %1 to %2 of the defects, and to reject %3 to %4 of the good ones.</source>
        <translation>同様の新しい部品では、見逃しは%1から%2、過検出は%3から%4と見込まれます。</translation>
    </message>
    <message>
        <source>Repeat the study with a neural network, which also learns combinations of columns.</source>
        <translation>列の組み合わせも学習できるニューラルネットワークで、導入評価をやり直してください。</translation>
    </message>
    <message>
        <source>Look at its mistakes, and check that the data show their cause.</source>
        <translation>誤判定を見て、その原因がデータに表れているか確かめてください。</translation>
    </message>
    <message>
        <source>To improve the model: %1</source>
        <translation>モデルの改善策：%1</translation>
    </message>
    <message>
        <source>Several samples can come from one part or lot. The rates count each of them.</source>
        <translation>1つの部品やロットに複数のサンプルがある場合は、それぞれを1件と数えています。</translation>
    </message>
    <message>
        <source>The test rejected %1 of %2 good samples.</source>
        <translation>テストでは、良品%2件中%1件が過検出でした。</translation>
    </message>
    <message>
        <source>The test rejected %1 of %2 good samples, and missed %3 of %4 defects.</source>
        <translation>テストでは、良品%2件中%1件が過検出、不良%4件中%3件が見逃しでした。</translation>
    </message>
    <message>
        <source>More good samples would narrow the range of false alarms: site %3 has only %1 to set the exported model’s threshold, and %2 are advisable.</source>
        <translation>良品を追加すると、過検出の見込みの幅が狭まります。拠点%3では、エクスポートするモデルのしきい値を決める良品が%1件だけです（目安は%2件）。</translation>
    </message>
    <message>
        <source>More good samples would narrow the range of false alarms: only %1 set the exported model’s threshold, and %2 are advisable.</source>
        <translation>良品を追加すると、過検出の見込みの幅が狭まります。エクスポートするモデルのしきい値を決める良品は%1件だけです（目安は%2件）。</translation>
    </message>
    <message>
        <source>The ranges, and the lines in the charts, are 95 % intervals.</source>
        <translation>見込みの幅とグラフの線は、95%信頼区間です。</translation>
    </message>
    <message>
        <source>The threshold is a setting. It is chosen so that %1 of a site’s new good samples are rejected, or more if the site has few.</source>
        <translation>判定しきい値は設定値で、各拠点の新しい良品の%1が過検出になるように決めています。良品が少ない拠点では、これより高くなります。</translation>
    </message>
    <message>
        <source>A neural network, %1.</source>
        <translation>ニューラルネットワーク、%1。</translation>
    </message>
    <message>
        <source>The exported model is one that was tested. Only the samples that it was not trained on set its thresholds.</source>
        <translation>テストしたモデルをそのまま出力します。しきい値は、その学習に使わなかったサンプルだけで決めています。</translation>
    </message>
    <message>
        <source>Do not use the model as it is. %1</source>
        <translation>このモデルは、このままでは使わないでください。%1</translation>
    </message>
    <message>
        <source>Missed defects:</source>
        <translation>不良の見逃し：</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2件中%1件</translation>
    </message>
    <message>
        <source>You have confirmed that the model may use these columns as they are: %1.</source>
        <translation>次の列は、そのままモデルの入力に使ってよいと確認済みです：%1。</translation>
    </message>
    <message>
        <source>Check that the data show “%1” at all, since it misses %2 of %3, against %4 of the rest.</source>
        <translation>「%1」の特徴がデータに表れているか確かめてください。%3件中%2件を見逃しており、その他の見逃しは%4です。</translation>
    </message>
    <message>
        <source>Try the model beside today’s inspection for a month.</source>
        <translation>このモデルを、現在の検査と並行して1か月試してください。</translation>
    </message>
    <message>
        <source>Try the model beside today’s inspection for a month, with “Watch a folder” in Review.</source>
        <translation>「見直し」の「フォルダーを監視」で、現在の検査と並行して1か月試してください。</translation>
    </message>
    <message>
        <source>Count the mistakes of both, and replace nothing before that.</source>
        <translation>両方の誤判定を数え、その結果が出るまでは現在の検査を続けてください。</translation>
    </message>
    <message>
        <source>%1 has more than %2 files. Choose the folder that holds only the homework.</source>
        <translation>%1には%2個を超えるファイルがあります。提出物だけを含むフォルダーを指定してください。</translation>
    </message>
    <message>
        <source>There is no file or folder %1</source>
        <translation>ファイルまたはフォルダー%1がありません</translation>
    </message>
    <message>
        <source>There are more than %1 files that may hold a rule, so none was graded.</source>
        <translation>ルールの候補が%1個を超えるため、採点していません。</translation>
    </message>
    <message>
        <source>There are several rules, so none was graded: %1</source>
        <translation>ルールが複数あるため、採点していません：%1</translation>
    </message>
    <message>
        <source>There is no rule, which is a .lua file.</source>
        <translation>ルール（.luaファイル）がありません。</translation>
    </message>
    <message>
        <source>No homework was found. Each student needs a folder, a zip file or a .lua file.</source>
        <translation>提出物が見つかりません。学生ごとに、フォルダー、zipファイル、.luaファイルのいずれかが必要です。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which is far from the usual values</source>
        <translation>「%1」の「%2」は通常の値から大きく外れています</translation>
    </message>
    <message>
        <source>In this test, site %1 gained most: of %4 defects, it missed %2 alone and %3 together.</source>
        <translation>今回のテストで最も効果が大きかったのは拠点%1で、不良%4件のうち見逃しは単独で%2件、共同で%3件でした。</translation>
    </message>
    <message>
        <source>In this test, site %1 lost most: of %4 defects, it missed %2 alone and %3 together.</source>
        <translation>今回のテストで最も悪化したのは拠点%1で、不良%4件のうち見逃しは単独で%2件、共同で%3件でした。</translation>
    </message>
    <message>
        <source>On new parts like these, expect it to miss %1 to %2 of all defects, and at any one site to reject %3 to %4 of the good parts.</source>
        <translation>同様の新しい部品では、見逃しは全体で%1から%2、過検出は拠点ごとに%3から%4と見込まれます。</translation>
    </message>
    <message>
        <source>Add more defects like those that it missed.</source>
        <translation>見逃したものと同様の不良品を追加してください。</translation>
    </message>
    <message>
        <source>In the study’s folder, scores.csv has every score and study.json the thresholds.</source>
        <translation>導入評価のフォルダーのscores.csvにすべてのスコアが、study.jsonにしきい値があります。</translation>
    </message>
    <message>
        <source>Each site sets the model’s scores and threshold by its own good parts.</source>
        <translation>スコアとしきい値は、各拠点の良品に合わせて設定します。</translation>
    </message>
    <message>
        <source>%1 holds a comparison of version %2; choose another folder</source>
        <translation>%1にはバージョン%2の比較があります。別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>Version %1 measured the traffic and the time to the target differently, so do not compare them with newer results.</source>
        <translation>バージョン%1では通信量と目標到達時間の測り方が異なるため、新しい結果とは比べられません。</translation>
    </message>
    <message>
        <source>There is no verdict. %1</source>
        <translation>結論は出せません。%1</translation>
    </message>
    <message>
        <source>heartbeats and charts, in addition to the data sent</source>
        <translation>ハートビートとグラフ用で、通信量には含みません</translation>
    </message>
    <message>
        <source>heartbeats; calculated, in addition to the data sent</source>
        <translation>ハートビートの計算値で、通信量には含みません</translation>
    </message>
    <message>
        <source>%1 (version %2)</source>
        <translation>%1（バージョン%2）</translation>
    </message>
    <message>
        <source>How long a worker waits for others before it goes on without them. 0 waits indefinitely. The default of 1 s grows with the slowest link and the slowest worker.</source>
        <translation>ほかのワーカーを待つ時間の上限で、過ぎると待たずに進みます。0では無期限に待ちます。既定の1秒は、最も遅い回線とワーカーに合わせて延びます。</translation>
    </message>
    <message>
        <source>Number of test samples from which the scores are estimated during the run. 0 uses all. The target and the final scores are always measured on all.</source>
        <translation>実行中に成績を推定するためのテストサンプルの数です。0ではすべてを使います。目標への到達と最終成績は、常にすべてのサンプルで測ります。</translation>
    </message>
    <message>
        <source>A newer version of Gossip Lab has written the settings in %1, which hold your list of runs and your rules. Use that version, or rename the settings to start without them.</source>
        <translation>%1の設定は、より新しいバージョンのGossip Labが保存したものです。この設定には、実行の一覧や自作ルールが入っています。そのバージョンを使うか、設定の名前を変更して、設定なしで起動してください。</translation>
    </message>
    <message>
        <source>%1 could not be drawn.</source>
        <translation>%1を描画できませんでした。</translation>
    </message>
    <message>
        <source>The images in a folder such as &quot;%1&quot; count as one part.</source>
        <translation>「%1」などのフォルダー内の画像は、1つの製品として扱います。</translation>
    </message>
    <message>
        <source>Samples with the same value in the column &quot;%1&quot; count as one part.</source>
        <translation>列「%1」の値が同じサンプルは、1つの製品として扱います。</translation>
    </message>
    <message>
        <source>Which field of the file names identifies the part?</source>
        <translation>ファイル名のどの項目が製品を表しますか？</translation>
    </message>
    <message>
        <source>Names such as %1 leave that open. The images of one part must stay in one split, or the test result is too good.</source>
        <translation>%1などの名前からは判断できません。同じ製品の画像が学習データとテストデータに分かれると、テスト結果が実際より良くなります。</translation>
    </message>
    <message>
        <source>Each image is a part</source>
        <translation>画像ごとに別の製品</translation>
    </message>
    <message>
        <source>%1 has a black edge. Waiting %2 seconds in case it is still being written.</source>
        <translation>%1は端が真っ黒です。書き込み途中の可能性があるため、%2秒待ちます。</translation>
    </message>
    <message>
        <source>%1 has a fixed input size, which its script and your programs rely on. Export with a fixed input size again (%2), or choose another name.</source>
        <translation>%1は入力サイズが固定のモデルで、付属のスクリプトやお使いのプログラムはそれを前提としています。今回も入力サイズを固定（%2）してエクスポートするか、別の名前を選んでください。</translation>
    </message>
    <message>
        <source>%1 takes images of any size, which its examples and your programs rely on. This export has a fixed input size, so choose another name for it.</source>
        <translation>%1は任意のサイズの画像を入力できるモデルで、サンプルコードやお使いのプログラムはそれを前提としています。今回のモデルは入力サイズが固定のため、別の名前を選んでください。</translation>
    </message>
    <message>
        <source>This workbook names every sample and its part, with its class and scores. It holds no images and no measured values.</source>
        <translation>このブックには、全サンプルと部品の名前、クラス、スコアが含まれます。画像と測定値は含まれません。</translation>
    </message>
    <message>
        <source>The study’s folder also holds the table’s rows, so pass on a report instead.</source>
        <translation>導入評価のフォルダーには表の行も含まれるため、ほかの人には報告書を渡してください。</translation>
    </message>
    <message>
        <source>The study’s folder also holds some of the images, so pass on a report instead.</source>
        <translation>導入評価のフォルダーには一部の画像も含まれるため、ほかの人には報告書を渡してください。</translation>
    </message>
    <message>
        <source>Apart from the traffic, the PCs sent %1 of heartbeats to monitor each other.</source>
        <translation>通信量とは別に、PCどうしの死活監視のハートビートを%1送信しました。</translation>
    </message>
    <message>
        <source>Version of the scenario format. This program writes version 2, and also reads version 1.</source>
        <translation>シナリオ形式のバージョンです。本ソフトはバージョン2で保存し、バージョン1も読み込めます。</translation>
    </message>
    <message>
        <source>The field of the file names that identifies the part, such as field2 or folder+field1, or (none). If it is empty, the field that the names suggest is used. A regular expression with one capture group also works.</source>
        <translation>製品を表すファイル名の項目です。field2、folder+field1、(none)のように指定します。空欄の場合は、ファイル名から推定した項目を使います。キャプチャーグループが1つの正規表現も使えます。</translation>
    </message>
    <message>
        <source>A newer version of Gossip Lab wrote this scenario (schema_version %1). Update Gossip Lab to open it.</source>
        <translation>このシナリオは新しいバージョンのGossip Labで作成されています（schema_version %1）。開くにはGossip Labを更新してください。</translation>
    </message>
    <message>
        <source>%1 is damaged, and was not changed. Restore it from a backup, or move it away to go on without it.</source>
        <translation>%1は壊れています。変更はしていません。バックアップから復元してください。このファイルなしで続けるには、別の場所に移動してください。</translation>
    </message>
    <message>
        <source>%1 = %2 (parts: %3)</source>
        <translation>%1 = %2（製品数：%3）</translation>
    </message>
    <message>
        <source>%1 is from a newer version of Gossip Lab, and was not changed. Update Gossip Lab to open it.</source>
        <translation>%1 は新しいバージョンの Gossip Lab で作成されたもので、変更していません。開くには Gossip Lab を更新してください。</translation>
    </message>
    <message>
        <source>Dropouts</source>
        <translation>瞬断</translation>
    </message>
    <message>
        <source>The share of the time for which a site’s link is down.</source>
        <translation>拠点の回線が切れている時間の割合です。</translation>
    </message>
    <message>
        <source>Images whose times or numbers follow each other closely, as from &quot;%1&quot; on, count as one part (parts: %2).</source>
        <translation>「%1」から続く画像のように、時刻や番号が連続する画像は1つの製品として扱います（製品数：%2）。</translation>
    </message>
    <message>
        <source>The folders %1 show the same parts, so they do not count as sites.</source>
        <translation>フォルダー%1には同じ製品が写っているため、拠点として扱いません。</translation>
    </message>
    <message>
        <source>%2 of %3 runs at %1</source>
        <translation>%1では%3回中%2回</translation>
    </message>
    <message>
        <source>%1 reaches %2 only in %3.</source>
        <translation>%1が%2に到達するのは、%3だけです。</translation>
    </message>
    <message>
        <source>%1 misses or loses %2 at every value.</source>
        <translation>%1は、どの値でも%2に到達しないか、維持できません。</translation>
    </message>
    <message>
        <source>%1 reaches %2 at %3.</source>
        <translation>%1は%3で%2に到達します。</translation>
    </message>
    <message>
        <source>%1 reaches %2 at every value from %3 to %4.</source>
        <translation>%1は、%3から%4までのどの値でも%2に到達します。</translation>
    </message>
    <message>
        <source>%1 reaches %2 %3; %4.</source>
        <translation>%1は%3%2に到達します。%4。</translation>
    </message>
    <message>
        <source>more saves traffic but misses the target</source>
        <translation>それより大きいと通信量は減りますが、目標に届きません</translation>
    </message>
    <message>
        <source>more misses the target</source>
        <translation>それより大きいと目標に届きません</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>%1で</translation>
    </message>
    <message>
        <source>less saves traffic but misses the target</source>
        <translation>それより小さいと通信量は減りますが、目標に届きません</translation>
    </message>
    <message>
        <source>less misses the target</source>
        <translation>それより小さいと目標に届きません</translation>
    </message>
    <message>
        <source>from %1 on</source>
        <translation>%1以上なら</translation>
    </message>
    <message>
        <source>the other values miss the target</source>
        <translation>ほかの値では目標に届きません</translation>
    </message>
    <message>
        <source>%1 That difference may be chance.</source>
        <translation>%1この差は偶然の可能性があります。</translation>
    </message>
    <message>
        <source>It takes %1 s.</source>
        <translation>所要時間は%1秒です。</translation>
    </message>
    <message>
        <source>It is fastest at %1 (%2 s) and slowest at %3 (%4 s).</source>
        <translation>最短は%1のときの%2秒、最長は%3のときの%4秒です。</translation>
    </message>
    <message>
        <source>With %1, the %2 is %3 at %4.</source>
        <translation>%1の%2は、%4のとき%3です。</translation>
    </message>
    <message>
        <source>With %1, the %2 stays at %3.</source>
        <translation>%1の%2は%3で変わりません。</translation>
    </message>
    <message>
        <source>With %1, the %2 is best at %3 (%4) and worst at %5 (%6).</source>
        <translation>%1の%2は、最良が%3のときの%4、最悪が%5のときの%6です。</translation>
    </message>
    <message>
        <source>No variant reaches and keeps %1.</source>
        <translation>%1に到達して維持できる条件はありません。</translation>
    </message>
    <message>
        <source>%1: %2 is not a possible share of the time; write a fraction from 0 to %3, such as 0.1 for 10 %. For a lasting failure, schedule a fault</source>
        <translation>%1：%2 は時間の割合として指定できません。10%なら 0.1 のように、0～%3 の小数で指定してください。続く障害は、障害の予定で指定します</translation>
    </message>
    <message>
        <source>%1: there is no site %2; use one of %3, or add it to workers.groups</source>
        <translation>%1：拠点 %2 はありません。%3 のいずれかを指定するか、workers.groups に追加してください</translation>
    </message>
    <message>
        <source>Link drops out</source>
        <translation>回線の瞬断</translation>
    </message>
    <message>
        <source>%1 drops out</source>
        <translation>%1が瞬断</translation>
    </message>
    <message>
        <source>Dropout: %1</source>
        <translation>瞬断：%1</translation>
    </message>
    <message>
        <source>Link dropped out</source>
        <translation>回線が瞬断しました</translation>
    </message>
    <message>
        <source>Link carries messages again</source>
        <translation>通信が再開しました</translation>
    </message>
    <message>
        <source>Change a site’s link or PC</source>
        <translation>拠点の回線・PCの変更</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1を変更</translation>
    </message>
    <message>
        <source>Changed: %1</source>
        <translation>変更：%1</translation>
    </message>
    <message>
        <source>Site changed: %1</source>
        <translation>拠点の条件を変更しました：%1</translation>
    </message>
    <message>
        <source>Site restored</source>
        <translation>拠点の条件が元に戻りました</translation>
    </message>
    <message>
        <source>Perfect</source>
        <translation>理想的</translation>
    </message>
    <message>
        <source>Office LAN</source>
        <translation>社内LAN</translation>
    </message>
    <message>
        <source>Wi-Fi</source>
        <translation>Wi-Fi</translation>
    </message>
    <message>
        <source>Mobile</source>
        <translation>モバイル</translation>
    </message>
    <message>
        <source>Overseas</source>
        <translation>海外</translation>
    </message>
    <message>
        <source>Always on</source>
        <translation>常時稼働</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>低速</translation>
    </message>
    <message>
        <source>Busy now and then</source>
        <translation>ときどき高負荷</translation>
    </message>
    <message>
        <source>Switched off now and then</source>
        <translation>ときどき電源オフ</translation>
    </message>
    <message>
        <source>PC always on</source>
        <translation>常時稼働のPC</translation>
    </message>
    <message>
        <source>slow PC</source>
        <translation>低速なPC</translation>
    </message>
    <message>
        <source>busy PC</source>
        <translation>高負荷のPC</translation>
    </message>
    <message>
        <source>PC off at times</source>
        <translation>ときどき電源オフ</translation>
    </message>
    <message>
        <source>dropouts %1</source>
        <translation>瞬断%1</translation>
    </message>
    <message>
        <source>%1 varied</source>
        <translation>%1は条件ごとに変更</translation>
    </message>
    <message>
        <source>real link</source>
        <translation>実際の回線</translation>
    </message>
    <message>
        <source>Worker %1</source>
        <translation>PC %1</translation>
    </message>
    <message>
        <source>Workers %1</source>
        <translation>PC %1</translation>
    </message>
    <message>
        <source>Site %1</source>
        <translation>拠点%1</translation>
    </message>
    <message>
        <source>Sites %1</source>
        <translation>拠点%1</translation>
    </message>
    <message>
        <source>All sites</source>
        <translation>全拠点</translation>
    </message>
    <message>
        <source>All workers</source>
        <translation>すべてのPC</translation>
    </message>
    <message>
        <source>The other %1</source>
        <translation>ほかの%1か所</translation>
    </message>
    <message>
        <source>The variants have different faults.</source>
        <translation>障害は条件ごとに異なります。</translation>
    </message>
    <message>
        <source>At %1 s</source>
        <translation>%1秒の時点</translation>
    </message>
    <message>
        <source>At %1 s for %2 s</source>
        <translation>%1秒の時点から%2秒間</translation>
    </message>
    <message>
        <source>%1 (%2): %3.</source>
        <translation>%1（%2）：%3。</translation>
    </message>
    <message>
        <source>Later faults and changes: %1.</source>
        <translation>その後の障害と設定変更：%1件。</translation>
    </message>
    <message>
        <source>Conditions.</source>
        <translation>前提条件：</translation>
    </message>
    <message>
        <source>What if “%1” changes?</source>
        <translation>「%1」が変わるとどうなるか</translation>
    </message>
    <message>
        <source>PC: %1</source>
        <translation>PC：%1</translation>
    </message>
    <message>
        <source>The first page says which sites have another link or PC.</source>
        <translation>回線やPCが異なる拠点は、1ページ目に記載しています。</translation>
    </message>
    <message>
        <source>PC</source>
        <translation>PC</translation>
    </message>
    <message>
        <source>How the PC of each site behaves, unless the site has its own setting. A server is always on.</source>
        <translation>各拠点のPCの動作です。拠点ごとの設定があれば、そちらが優先されます。サーバーは常に稼働します。</translation>
    </message>
    <message>
        <source>Slowdown of a PC</source>
        <translation>PCの遅さ（倍率）</translation>
    </message>
    <message>
        <source>How many times as long a step takes on a slow PC, and on a busy one while it is busy.</source>
        <translation>遅いPCや高負荷中のPCで、1ステップに何倍の時間がかかるかを指定します。</translation>
    </message>
    <message>
        <source>No PC is slow or busy.</source>
        <translation>遅いPCも、高負荷になるPCもありません。</translation>
    </message>
    <message>
        <source>No PC is busy now and then.</source>
        <translation>高負荷になるPCはありません。</translation>
    </message>
    <message>
        <source>Time busy</source>
        <translation>高負荷の時間の割合</translation>
    </message>
    <message>
        <source>The share of the time for which a busy PC is slowed by other work.</source>
        <translation>ほかの処理でPCが遅くなる時間の割合です。</translation>
    </message>
    <message>
        <source>Length of a busy spell</source>
        <translation>高負荷の長さ</translation>
    </message>
    <message>
        <source>The mean time for which a PC stays busy.</source>
        <translation>高負荷が続く時間の平均です。</translation>
    </message>
    <message>
        <source>No PC is switched off now and then.</source>
        <translation>電源が切られるPCはありません。</translation>
    </message>
    <message>
        <source>Time switched off</source>
        <translation>電源オフの時間の割合</translation>
    </message>
    <message>
        <source>The share of the time for which such a PC is off. It restarts as after a crash.</source>
        <translation>PCの電源が切れている時間の割合です。停止したPCと同じ方法で復帰します。</translation>
    </message>
    <message>
        <source>Length of a switch-off</source>
        <translation>電源オフの長さ</translation>
    </message>
    <message>
        <source>The mean time for which a PC stays off.</source>
        <translation>電源が切れている時間の平均です。</translation>
    </message>
    <message>
        <source>The share of the time for which the link of each site is down, at random moments. Nobody is told: messages wait, and the others give the site up after 2 s.</source>
        <translation>各拠点の回線がランダムに切れる時間の割合です。通知はなく、メッセージは待たされます。2秒続くと、ほかの拠点はその拠点を切り離します。</translation>
    </message>
    <message>
        <source>Length of a dropout</source>
        <translation>瞬断の長さ</translation>
    </message>
    <message>
        <source>The mean time for which a link stays down.</source>
        <translation>回線が切れている時間の平均です。</translation>
    </message>
    <message>
        <source>No link drops out.</source>
        <translation>瞬断する回線はありません。</translation>
    </message>
    <message>
        <source>Sites</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>A study trains without faults, on equal links and PCs. Remove network.dropouts, pc and sites, or use a run or a comparison.</source>
        <translation>導入評価は、障害がなく回線とPCが同じ条件で学習します。network.dropouts、pc、sitesを削除するか、実行または比較を使ってください。</translation>
    </message>
    <message>
        <source>All others</source>
        <translation>その他すべて</translation>
    </message>
    <message>
        <source>%1: a round trip of %2 ms, %3 ping loss, %4 Mbit/s and %5 dropouts.</source>
        <translation>%1：往復時間%2 ms、pingの損失%3、%4 Mbit/s、瞬断%5。</translation>
    </message>
    <message>
        <source>The time on your network is calculated for these links, without reading the data.</source>
        <translation>自社の回線での所要時間は、次の回線での試算です（データの読み込みは含みません）。</translation>
    </message>
    <message>
        <source>A dropout lasts %1 s on average, and all sites wait for its end.</source>
        <translation>瞬断は平均%1秒続き、その間は全拠点が待つものとします。</translation>
    </message>
    <message>
        <source>only %1 do</source>
        <translation>%1しか到達しません</translation>
    </message>
    <message>
        <source>at values up to %1</source>
        <translation>%1までなら</translation>
    </message>
    <message>
        <source>Of the values that reach it, it is fastest at %1 (%2 s) and slowest at %3 (%4 s).</source>
        <translation>到達する範囲では、最短は%1のときの%2秒、最長は%3のときの%4秒です。</translation>
    </message>
    <message>
        <source>only at the end</source>
        <translation>終了時のみ</translation>
    </message>
    <message>
        <source>Means over the seeds. With at least three, the 95 % confidence interval in parentheses covers the seeds and the choice of test samples.</source>
        <translation>値はシード間の平均です。シードが3つ以上の場合、かっこ内はシードとテストデータの選び方を考慮した95%信頼区間です。</translation>
    </message>
    <message>
        <source>Means over the seeds and the last half of each run. With at least three, the 95 % confidence interval is in parentheses.</source>
        <translation>値は各実行の後半についてのシード間の平均です。シードが3つ以上の場合、かっこ内は95%信頼区間です。</translation>
    </message>
    <message>
        <source>momentum %1</source>
        <translation>モーメンタム%1</translation>
    </message>
    <message>
        <source>batch × %1</source>
        <translation>バッチ%1倍</translation>
    </message>
    <message>
        <source>prediction %1</source>
        <translation>予測：%1</translation>
    </message>
    <message>
        <source>Multiplies the batch size and the step time. Workers that mostly wait then learn more from each round, and a single one can match the batch of several.</source>
        <translation>バッチサイズとステップ時間をこの倍率にします。待ち時間の長いワーカーは1回の交換でより多く学習でき、1台での学習では複数台分のバッチにそろえられます。</translation>
    </message>
    <message>
        <source>Prediction</source>
        <translation>予測</translation>
    </message>
    <message>
        <source>Whose recent updates stand in for those that are under way. A worker’s own updates suit only IID data, and it then never waits.</source>
        <translation>まだ届いていない更新を、どのPCの最近の更新から予測するかを選びます。自分の更新からの予測は、データに偏りがない場合にだけ適しており、ほかのPCを待ちません。</translation>
    </message>
    <message>
        <source>Beat</source>
        <translation>拍の長さ</translation>
    </message>
    <message>
        <source>Time between two updates of a worker. With 0, the workers agree on about one step plus one network delay.</source>
        <translation>各ワーカーが更新を送る間隔です。0にすると、1ステップと遅延1回分を合わせたほどの長さに、ワーカー同士でそろえます。</translation>
    </message>
    <message>
        <source>from the peers’ updates</source>
        <translation>相手の更新から</translation>
    </message>
    <message>
        <source>from own updates</source>
        <translation>自分の更新から</translation>
    </message>
    <message>
        <source>Troubles apply to the protocols as they are set, so they go neither with tuning nor with matched traffic.</source>
        <translation>トラブルの比較は、設定どおりのプロトコルで行います。調整や通信量の統一とは併用できません。</translation>
    </message>
    <message>
        <source>Troubles need a model that trains. Set network.model_mb to 0.</source>
        <translation>トラブルの比較には、学習するモデルが必要です。network.model_mbを0にしてください。</translation>
    </message>
    <message>
        <source>Nothing goes wrong</source>
        <translation>トラブルなし</translation>
    </message>
    <message>
        <source>Lossy links</source>
        <translation>パケット損失のある回線</translation>
    </message>
    <message>
        <source>One slow PC</source>
        <translation>遅いPCが1台</translation>
    </message>
    <message>
        <source>Links drop out</source>
        <translation>回線の瞬断</translation>
    </message>
    <message>
        <source>It takes %1 times as long per step</source>
        <translation>1ステップに%1倍の時間がかかる</translation>
    </message>
    <message>
        <source>Each is down for %1 of the time</source>
        <translation>各回線が稼働時間の%1は不通</translation>
    </message>
    <message>
        <source>The links and PCs as they are set</source>
        <translation>設定どおりの回線とPC</translation>
    </message>
    <message>
        <source>when nothing goes wrong</source>
        <translation>正常時</translation>
    </message>
    <message>
        <source>on lossy links</source>
        <translation>パケット損失時</translation>
    </message>
    <message>
        <source>with one slow PC</source>
        <translation>遅いPCがあるとき</translation>
    </message>
    <message>
        <source>when links drop out</source>
        <translation>瞬断時</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>ahead %1</source>
        <translation>%1は優位</translation>
    </message>
    <message>
        <source>%1 times as fast %2</source>
        <translation>%2は%1倍の速さ</translation>
    </message>
    <message>
        <source>There is no verdict: it needs results of gossip and of a protocol that waits.</source>
        <translation>判定できません。ゴシップと、待ち合わせるプロトコルの両方の結果が必要です。</translation>
    </message>
    <message>
        <source>Gossip needs no server, but has no clear lead here.</source>
        <translation>ゴシップはサーバー不要ですが、ここでは明確な優位はありません。</translation>
    </message>
    <message>
        <source>Gossip needs no server, and is %1.</source>
        <translation>ゴシップはサーバー不要で、%1です。</translation>
    </message>
    <message>
        <source>It is too close to call %1.</source>
        <translation>%1は、明確な差がありません。</translation>
    </message>
    <message>
        <source>Gossip loses %1.</source>
        <translation>%1は、ゴシップが劣ります。</translation>
    </message>
    <message>
        <source>This PC takes part in no unfinished study.</source>
        <translation>このPCが参加している未完了の導入評価はありません。</translation>
    </message>
    <message>
        <source>%1 has gone on with the study without %2.</source>
        <translation>%1が、%2を除いて導入評価を続行しました。</translation>
    </message>
    <message>
        <source>%1 leads this study, so only there can it go on without %2.</source>
        <translation>この導入評価のリーダーは%1です。%2を除いて続行する操作は、そのPCでのみ行えます。</translation>
    </message>
    <message>
        <source>The study waits for it. It can go on with fewer partners under this consent, and any of them can lead it if %1 stays away.</source>
        <translation>復帰を待ちます。この同意のまま、拠点を減らして続行することもできます。%1が戻らない場合は、どの拠点でもリーダーを代行できます。</translation>
    </message>
    <message>
        <source>If you can collect the images in one place, train there.</source>
        <translation>画像を1か所に集められる場合は、そこで学習してください。</translation>
    </message>
    <message>
        <source>These are %1 sites with different kinds of clothing images (Fashion-MNIST). Each protocol was tuned for each row, and raced %2 times.</source>
        <translation>衣類画像（Fashion-MNIST）の種類が異なる%1拠点で、各プロトコルを行ごとに調整し、%2回ずつ測定しました。</translation>
    </message>
    <message>
        <source>What if things go wrong?</source>
        <translation>トラブルが起きたら？</translation>
    </message>
    <message>
        <source>With a server</source>
        <translation>サーバーあり</translation>
    </message>
    <message>
        <source>All wait for each other</source>
        <translation>全拠点を待つ同期方式</translation>
    </message>
    <message>
        <source>In lockstep, as in all-reduce</source>
        <translation>All-reduceのように毎回足並みをそろえる</translation>
    </message>
    <message>
        <source>The best protocol of each kind. Shaded: the best of the row, or too close to it to call</source>
        <translation>各方式で最良のプロトコル。色付きは、その行の最良か、それと差がつかないもの</translation>
    </message>
    <message>
        <source>Mean time to the target of %1. Shaded: the fastest, or too close to it to call</source>
        <translation>目標の%1に達するまでの平均時間。色付きは、最速か、それと差がつかないもの</translation>
    </message>
    <message>
        <source>has none</source>
        <translation>中央のPCは不要</translation>
    </message>
    <message>
        <source>The central PC fails</source>
        <translation>中央のPCが故障</translation>
    </message>
    <message>
        <source>all sharing stops</source>
        <translation>共有がすべて止まる</translation>
    </message>
    <message>
        <source>If you do not trust your partners: a model can reveal parts of its images.</source>
        <translation>相手を信頼できない場合は、モデルから画像が漏れるおそれがあります。</translation>
    </message>
    <message>
        <source>A fast network and equal PCs</source>
        <translation>回線は高速、PCの性能は同一</translation>
    </message>
    <message>
        <source>A central PC merges the models</source>
        <translation>中央のPCがモデルをまとめる</translation>
    </message>
    <message>
        <source>No center, and no lockstep</source>
        <translation>中央のPCも、毎回の同期も不要</translation>
    </message>
    <message>
        <source>The times are simulated. The rivals cannot compute while they communicate, or give a slow PC smaller batches. Coding updates costs no simulated time.</source>
        <translation>時間はシミュレーションです。比較相手は、通信中に計算することも、遅いPCのバッチを小さくすることもできません。更新の符号化にかかる時間は含みません。</translation>
    </message>
    <message>
        <source>When not to use gossip:</source>
        <translation>ゴシップが向かない場合：</translation>
    </message>
    <message>
        <source>The next step:</source>
        <translation>次の一歩：</translation>
    </message>
    <message>
        <source>That is against its best rival.</source>
        <translation>最も優れた比較相手との比です。</translation>
    </message>
    <message>
        <source>Update gossip is our improvement on GoSGD, the published method that the three factories used. A study of your own images tests accuracy, not speed: it uses round-robin GoSGD, and waits for every site.</source>
        <translation>更新ゴシップは、先ほどの3工場で使った公開手法（GoSGD）の改良版です。導入評価が調べるのは速さではなく成績で、ラウンドロビンGoSGDを使い、全拠点を待ちます。</translation>
    </message>
    <message>
        <source>Run a study with 100 good images and a few defects per factory, on one PC or on their own PCs. It says whether sharing helps you.</source>
        <translation>工場ごとに良品画像100枚と少数の不良画像を用意し、1台のPCか各工場のPCで導入評価を行います。共有の効果がわかります。</translation>
    </message>
    <message>
        <source>Gossip needs no server, but loses %1.</source>
        <translation>ゴシップはサーバー不要ですが、%1は劣ります。</translation>
    </message>
    <message>
        <source>Are these folders kinds of defect?</source>
        <translation>これらのフォルダーは不良の種類ですか？</translation>
    </message>
    <message>
        <source>The folders are %1. The result counts the missed defects of each kind.</source>
        <translation>フォルダーは%1です。結果には、不良の種類ごとの見逃し数を表示します。</translation>
    </message>
    <message>
        <source>The folders %1 count as kinds of defect.</source>
        <translation>フォルダー%1は不良の種類として扱います。</translation>
    </message>
    <message>
        <source>They are kinds of defect</source>
        <translation>不良の種類です</translation>
    </message>
    <message>
        <source>Crop the images to the part?</source>
        <translation>画像を製品の範囲で切り抜きますか？</translation>
    </message>
    <message>
        <source>It lies within %1 % of the image. The model would see it in more detail, and nothing around it.</source>
        <translation>製品は画像の%1%の範囲に収まっています。切り抜くと、モデルは製品をより細かく見ますが、その周囲は見ません。</translation>
    </message>
    <message>
        <source>Whole images</source>
        <translation>画像全体を使う</translation>
    </message>
    <message>
        <source>Crop to the part</source>
        <translation>製品の範囲で切り抜く</translation>
    </message>
    <message>
        <source>The images are not cropped, although much of them is background.</source>
        <translation>画像の多くは背景ですが、切り抜いていません。</translation>
    </message>
    <message>
        <source>The corners of the images alone tell good from defective: %1 % balanced accuracy, where guessing gives %2 %. If they show only background, the model may learn that instead of the defect. Capture all parts under the same conditions, or crop the images</source>
        <translation>画像の四隅だけで良品と不良品を見分けられます（クラス平均正解率%1%、当て推量では%2%）。四隅が背景だけなら、モデルが不良ではなく背景を学習するおそれがあります。すべての製品を同じ条件で撮影するか、画像を切り抜いてください</translation>
    </message>
    <message>
        <source>This model knows only the good parts of %1. Export it for the other site instead.</source>
        <translation>このモデルは%1の良品だけを基準にしています。ほかの拠点で使うには、その拠点用にエクスポートしてください。</translation>
    </message>
    <message>
        <source>model.backbone_blocks: it must be 9 or 12</source>
        <translation>model.backbone_blocks: 9または12を指定してください</translation>
    </message>
    <message>
        <source>Improve the model first. %1 Then try it beside today’s inspection for a month.</source>
        <translation>まずモデルを改善してください。%1その後、現在の検査と並行して1か月試してください。</translation>
    </message>
    <message>
        <source>It applies only to a pretrained backbone.</source>
        <translation>事前学習済みバックボーンを使う場合にだけ有効です。</translation>
    </message>
    <message>
        <source>Backbone blocks</source>
        <translation>バックボーンのブロック数</translation>
    </message>
    <message>
        <source>Backbone precision</source>
        <translation>バックボーンの数値形式</translation>
    </message>
    <message>
        <source>8-bit integers</source>
        <translation>8ビット整数</translation>
    </message>
    <message>
        <source>32-bit floats</source>
        <translation>32ビット浮動小数点数</translation>
    </message>
    <message>
        <source>Add good parts, since so few force a high rate of false alarms.</source>
        <translation>良品が少ないために過検出率が高くなっています。良品を追加してください。</translation>
    </message>
    <message>
        <source>The model holds averages of small areas of its own site’s good images. Gossip Lab never sends them to another site.</source>
        <translation>モデルには、自拠点の良品画像の小さな領域を平均した値が含まれます。Gossip Labがこの平均値をほかの拠点へ送ることはありません。</translation>
    </message>
    <message>
        <source>There are too few samples to tell whether training together helps: %2 against %1 alone, on a site’s own parts.</source>
        <translation>データが少なく、共同学習の効果はまだ判断できません（自拠点の製品で共同%2、単独%1）。</translation>
    </message>
    <message>
        <source>On kinds of which a site has fewer than five parts, it gains %1 points (%2 to %3). These are tested on the other sites’ parts, so some of this gain may come from differences between the sites’ products.</source>
        <translation>自拠点に5個未満しかない種類での効果は%1ポイント（%2～%3）です。これは他拠点の部品でテストしているため、拠点間の製品の違いによる分も含まれることがあります。</translation>
    </message>
    <message>
        <source>This type of model is weak at absent or misplaced things, such as a print or a component.</source>
        <translation>この種のモデルは、印字や部品の欠落や位置ずれが苦手です。</translation>
    </message>
    <message>
        <source>%1 is set to reject %2 of the good parts. Its misses are unknown.</source>
        <translation>%1は良品の%2を過検出する設定です。見逃しは不明です。</translation>
    </message>
    <message>
        <source>%1 missed %3 of %4 defects and is set to reject %2 of the good parts.</source>
        <translation>%1の見逃しは不良品%4件中%3件、過検出の設定は%2です。</translation>
    </message>
    <message>
        <source>%1 misses %2 of the defects and is set to reject %3 of the good parts.</source>
        <translation>%1は、良品の%3を過検出する設定で、不良の%2を見逃します。</translation>
    </message>
    <message>
        <source>This replays fold %1 of the study with these settings. It tests so few parts that a small lead may be chance. Quote the study’s page, and export the study’s model for the line.</source>
        <translation>導入評価の%1番目の分割を、現在の設定で再生しています。テストする部品が少ないため、小さな差は偶然のこともあります。報告には導入評価のページを、ラインには導入評価のモデルをお使いください。</translation>
    </message>
    <message>
        <source>All its misses are “%1”, so keep a separate check for that.</source>
        <translation>見逃しはすべて「%1」なので、この種類は別の方法でも検査を続けてください。</translation>
    </message>
    <message>
        <source>One training of the shared model sends %1. The total counts every training of the study.</source>
        <translation>共同モデルの学習1回あたりの通信量は%1です。総通信量は、導入評価のすべての学習の合計です。</translation>
    </message>
    <message>
        <source>No part is named, so images that look different count as different parts.</source>
        <translation>個体の指定がないため、見た目が異なる画像は別々の個体として扱います。</translation>
    </message>
    <message>
        <source>A gain counts only if its whole range lies above 0, and the range ends at 5 points or more.</source>
        <translation>信頼区間が0を上回り、上限が5ポイント以上のときに効果ありと判定します。</translation>
    </message>
    <message>
        <source>The traffic includes a sum from each site that tells how much its good images vary. Their averages stay at the site.</source>
        <translation>通信量には、各拠点の良品画像のばらつきを表す集計値も含まれます。画像の平均値は拠点の外に出ません。</translation>
    </message>
    <message>
        <source>The folder %1 is not read, because it exceeds the limit of %2 levels</source>
        <translation>フォルダー%1は、上限の%2階層を超えているため読み込みません</translation>
    </message>
    <message>
        <source>%1 is far too large for a dataset of this kind, whose limit is %2; it is damaged or the wrong file</source>
        <translation>%1は、この形式のデータの上限（%2）を大きく超えています。破損しているか、別のファイルです</translation>
    </message>
    <message>
        <source>%1 exceeds the limit of %2 files; it is damaged or the wrong file</source>
        <translation>%1は、上限の%2ファイルを超えています。破損しているか、別のファイルです</translation>
    </message>
    <message>
        <source>it is a total, a statistic or a heading of other rows</source>
        <translation>ほかの行の合計、統計値、または見出しです</translation>
    </message>
    <message>
        <source>row %1, column %2 exceeds the limit of %3 bytes for a cell. Shorten it</source>
        <translation>%1行%2列のセルが、上限の%3バイトを超えています。短くしてください</translation>
    </message>
    <message>
        <source>row %1 exceeds the limit of %2 columns. Save a part of the table</source>
        <translation>%1行目が、上限の%2列を超えています。表の一部を保存してください</translation>
    </message>
    <message>
        <source>the table exceeds the limit of %1 rows. Save a part of it</source>
        <translation>表が上限の%1行を超えています。表の一部を保存してください</translation>
    </message>
    <message>
        <source>by row %1, the table exceeds the limit of %2 cells. Save a part of it</source>
        <translation>%1行目で、表が上限の%2セルを超えています。表の一部を保存してください</translation>
    </message>
    <message>
        <source>the table exceeds the limit of %1 MB of text. Save a part of it</source>
        <translation>表の文字データが、上限の%1 MBを超えています。表の一部を保存してください</translation>
    </message>
    <message>
        <source>row %1: a quote is not closed in its row. Remove the quote</source>
        <translation>%1行目：引用符が行内で閉じられていません。引用符を削除してください</translation>
    </message>
    <message>
        <source>by row %1, the cells exceed the limit of %2 times the size of the workbook&apos;s XML. Save the sheet as CSV</source>
        <translation>%1行目で、セルの内容が上限（ブックのXMLの%2倍）を超えています。シートをCSVで保存してください</translation>
    </message>
    <message>
        <source>%1: its part %2 exceeds the limit of %3 MB of XML. Save the table as CSV</source>
        <translation>%1：内部の%2が、XMLの上限の%3 MBを超えています。表をCSVで保存してください</translation>
    </message>
    <message>
        <source>%1, sheet &quot;%2&quot;: %3</source>
        <translation>%1のシート「%2」：%3</translation>
    </message>
    <message>
        <source>%1, row %2: &quot;%3&quot; in the column &quot;%4&quot; can have a decimal separator or a thousands separator. Write it like the other numbers, or choose the decimal separator (dataset.import.decimal)</source>
        <translation>%1の%2行目：列「%4」の「%3」は、小数点とも桁区切りとも読めます。ほかの数値と同じ書き方にするか、小数点を指定してください（dataset.import.decimal）</translation>
    </message>
    <message>
        <source>%1, row %2: &quot;%3&quot; in the column &quot;%4&quot; is no number or is an overload code. Write numbers without units and with one kind of decimal separator, and leave a cell empty if it has no value</source>
        <translation>%1の%2行目：列「%4」の「%3」は数値ではないか、オーバーレンジを示す値です。数値は単位を付けず、小数点の記号をそろえて書き、値がないセルは空欄にしてください</translation>
    </message>
    <message>
        <source>A number such as %1 can have a decimal separator or a thousands separator.</source>
        <translation>%1などの数値は、小数点とも桁区切りとも読めます。</translation>
    </message>
    <message>
        <source>this is no text. Save the table as &quot;CSV UTF-8&quot;</source>
        <translation>テキストではありません。表を「CSV UTF-8」形式で保存してください</translation>
    </message>
    <message>
        <source>%1: the sheet &quot;%2&quot; holds no table with several columns. The sheets are %3</source>
        <translation>%1：シート「%2」には、複数の列を持つ表がありません。シートは%3です</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which can have a decimal separator or a thousands separator</source>
        <translation>「%1」の値「%2」は、小数点とも桁区切りとも読めます</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which is no number or is an overload code</source>
        <translation>「%1」の値「%2」は数値ではないか、オーバーレンジを示す値です</translation>
    </message>
    <message>
        <source>These rows get no verdict, because they are totals or headings, or have none of the model&apos;s inputs: %1</source>
        <translation>次の行は、合計や見出しの行であるか、モデルの入力が1つもないため、判定しません：%1</translation>
    </message>
    <message>
        <source>line %1 is not UTF-8. Save the file as UTF-8</source>
        <translation>%1行目の文字コードがUTF-8ではありません。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>the text is not valid %1. Save the file as UTF-8</source>
        <translation>%1のテキストとして読めません。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>Run %1 is incomplete, because a table in %2 is damaged or was saved by another program.</source>
        <translation>%2の表が破損しているか、ほかのプログラムで保存されているため、実行%1は途中までです。</translation>
    </message>
    <message>
        <source>The row that names the columns. The rows above it are skipped. With 0, it is detected.</source>
        <translation>列名が書かれている行です。それより上の行は読み飛ばします。0の場合は自動で検出します。</translation>
    </message>
    <message>
        <source>The sheet of an Excel workbook. If it is empty, the first one that holds a table is read.</source>
        <translation>Excelブックのシートです。空欄の場合は、表がある最初のシートを読み込みます。</translation>
    </message>
    <message>
        <source>%1 has more than %2 after its end; it is damaged or the wrong file</source>
        <translation>%1は、終端の後に%2を超えるデータがあります。破損しているか、別のファイルです</translation>
    </message>
    <message>
        <source>%1, row %2: %3</source>
        <translation>%1の%2行目：%3</translation>
    </message>
    <message>
        <source>%1; ranges in brackets</source>
        <translation>%1（括弧内は推定範囲）</translation>
    </message>
    <message>
        <source>s</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>upload %1 Mbit/s</source>
        <translation>上り%1 Mbit/s</translation>
    </message>
    <message>
        <source>%1 and %2 differ in their settings or data.</source>
        <translation>%1と%2で、設定またはデータが異なります。</translation>
    </message>
    <message>
        <source>A server: %1.</source>
        <translation>サーバー：%1。</translation>
    </message>
    <message>
        <source>Reconnecting prolongs each dropout.</source>
        <translation>再接続のため、瞬断は毎回少し長くなります。</translation>
    </message>
    <message>
        <source>This is an earlier model, which did better on the validation data than the final one.</source>
        <translation>検証データで最終モデルより良かった、学習途中のモデルを書き出しました。</translation>
    </message>
    <message>
        <source>This is the model from before the failure. %1</source>
        <translation>離脱直前のモデルを書き出しました。%1</translation>
    </message>
    <message>
        <source>an earlier model is exported</source>
        <translation>エクスポートされるのは学習途中のモデル</translation>
    </message>
    <message>
        <source>Only %1 of %2 messages were delivered, mainly because links had dropped out.</source>
        <translation>%2件のメッセージのうち、届いたのは%1件だけです。主な原因は回線の瞬断です。</translation>
    </message>
    <message>
        <source>Only %1 of %2 messages were delivered, mainly because PCs had crashed or were switched off.</source>
        <translation>%2件のメッセージのうち、届いたのは%1件だけです。主な原因はPCの停止または電源オフです。</translation>
    </message>
    <message>
        <source>%1 An export gives the earlier one.</source>
        <translation>%1エクスポートされるのは離脱直前のモデルです。</translation>
    </message>
    <message>
        <source>Upload and download bandwidth of each site, which its workers share. 0 means unlimited.</source>
        <translation>各拠点の上りと下りの通信速度です。同じ拠点のPCで共有します。0で無制限になります。</translation>
    </message>
    <message>
        <source>Upload</source>
        <translation>上りの帯域幅</translation>
    </message>
    <message>
        <source>Upload bandwidth of each site, if it differs from the download. 0 means that it does not.</source>
        <translation>各拠点の上りの通信速度が下りと異なる場合に指定します。0では下りと同じです。</translation>
    </message>
    <message>
        <source>as the bandwidth</source>
        <translation>帯域幅と同じ</translation>
    </message>
    <message>
        <source>upload as the bandwidth</source>
        <translation>上りは帯域幅と同じ</translation>
    </message>
    <message>
        <source>Each worker sends the largest values of its updates to all peers, and predicts the updates that are still under way. The majority goes on without a silent site, which later catches up exactly. It ignores the topology, and suits tens of workers, not thousands.</source>
        <translation>各ワーカーが更新のうち大きい値を全員に送り、まだ届いていない更新は予測します。応答のない拠点があっても過半数で学習を続け、その拠点は復帰後に正確に追いつきます。トポロジーは使いません。数十台の規模に向いており、数千台には向きません。</translation>
    </message>
    <message>
        <source>Remember absent sites</source>
        <translation>不在拠点のクラスを保持</translation>
    </message>
    <message>
        <source>While a site is away, the others allow for its missing classes in their loss, so that they do not unlearn them. Without faults, this changes nothing.</source>
        <translation>拠点が不在の間、ほかの拠点は欠けたクラスを損失の計算で考慮し、そのクラスを忘れないようにします。障害がなければ何も変わりません。</translation>
    </message>
    <message>
        <source>Skip a silent site after</source>
        <translation>応答のない拠点を除外するまでの時間</translation>
    </message>
    <message>
        <source>The others go on without a worker whose update is this late, until they hear from it again. With 0, they wait for it in every round.</source>
        <translation>更新がこの時間だけ遅れたPCを、再び応答があるまで除外して学習を続けます。0の場合は、毎ラウンドそのPCを待ちます。</translation>
    </message>
    <message>
        <source>It applies only to workers that communicate and have different data.</source>
        <translation>通信を行い、データに偏りがある場合にのみ適用されます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::AboutDialog</name>
    <message>
        <source>About Gossip Lab</source>
        <translation>Gossip Labについて</translation>
    </message>
    <message>
        <source>Free software, GNU General Public License 3 or later.</source>
        <translation>フリーソフトウェア（GNU General Public License 3以降）。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Visualize, evaluate and teach decentralized training, in which workers train one model by gossip, without a server. A study on several PCs still needs its leader.

No usage data leave this PC. In a study with other PCs, models and sums are sent with your consent.</source>
        <translation>サーバーを使わず、複数のPCがゴシップ通信で1つのモデルを学習する「分散学習」の、可視化・評価・教育用ソフトウェアです。ただし、複数台での導入評価にはリーダーのPCが必要です。

利用状況をこのPCの外に送信することはありません。ほかのPCとの導入評価では、同意した場合にだけモデルと集計値を送信します。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::BackboneDialog</name>
    <message>
        <source>Download the pretrained model</source>
        <translation>事前学習済みモデルのダウンロード</translation>
    </message>
    <message>
        <source>Download progress</source>
        <translation>ダウンロードの進捗</translation>
    </message>
    <message>
        <source>Use a file…</source>
        <translation>ファイルを指定…</translation>
    </message>
    <message>
        <source>Installs the model from a file that you downloaded on another PC. This needs no internet access.</source>
        <translation>別のPCでダウンロードしたファイルからモデルをインストールします。インターネット接続は不要です。</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>ダウンロード</translation>
    </message>
    <message>
        <source>Downloads the model, verifies its checksum and installs it. None of your data is sent.</source>
        <translation>モデルをダウンロードし、チェックサムを検証してインストールします。お手持ちのデータは送信しません。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中断</translation>
    </message>
    <message>
        <source>Stops the download and closes this dialog.</source>
        <translation>ダウンロードを中止して、この画面を閉じます。</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>サイズ</translation>
    </message>
    <message>
        <source>License</source>
        <translation>ライセンス</translation>
    </message>
    <message>
        <source>%1 has already learned from over a million photos, so training needs far fewer of your images and finishes sooner.</source>
        <translation>%1は100万枚以上の写真で学習済みのため、少ない画像でも短時間で学習できます。</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>接続しています…</translation>
    </message>
    <message>
        <source>If this PC has no internet access, download the file from the source above on another PC, copy it here and click “Use a file…”.</source>
        <translation>このPCがインターネットに接続できない場合は、別のPCで上記の入手元からダウンロードし、このPCにコピーして「ファイルを指定…」をクリックしてください。</translation>
    </message>
    <message>
        <source>Choose the downloaded model</source>
        <translation>ダウンロードしたモデルの選択</translation>
    </message>
    <message>
        <source>Model weights (*.safetensors);;All files (*)</source>
        <translation>モデルの重み (*.safetensors);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Checking the file…</source>
        <translation>ファイルを確認しています…</translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation>ダウンロード中：%1 / %2</translation>
    </message>
    <message>
        <source>Source URL</source>
        <translation>入手元</translation>
    </message>
    <message>
        <source>None of your data is sent. Without internet access, download the file on another PC and click “Use a file…”.</source>
        <translation>お手持ちのデータは送信されません。インターネットに接続できない場合は、別のPCでダウンロードして「ファイルを指定…」をクリックしてください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::BlockView</name>
    <message>
        <source>Table of the results</source>
        <translation>結果の表</translation>
    </message>
    <message>
        <source>Chart of the results</source>
        <translation>結果のグラフ</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ByHandBoard</name>
    <message>
        <source>weight %1</source>
        <translation>重み %1</translation>
    </message>
    <message>
        <source>Worker %1</source>
        <translation>PC %1</translation>
    </message>
    <message>
        <source>First number of %1</source>
        <translation>%1の最初の数</translation>
    </message>
    <message>
        <source>Starts with</source>
        <translation>最初の数</translation>
    </message>
    <message>
        <source>Type a number from −%1 to %1.</source>
        <translation>−%1から%1までの数を入力してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ByHandPage</name>
    <message>
        <source>Gossip by hand</source>
        <translation>手で動かすゴシップ</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>最初から</translation>
    </message>
    <message>
        <source>Drop the next message</source>
        <translation>次のメッセージを破棄</translation>
    </message>
    <message>
        <source>Leave lesson</source>
        <translation>教材を終了</translation>
    </message>
    <message>
        <source>Gossip probability</source>
        <translation>ゴシップ確率</translation>
    </message>
    <message>
        <source>Weighted sum</source>
        <translation>重み付きの合計</translation>
    </message>
    <message>
        <source>Sum</source>
        <translation>合計</translation>
    </message>
    <message>
        <source>Total weight</source>
        <translation>重みの合計</translation>
    </message>
    <message>
        <source>True mean (dashed)</source>
        <translation>真の平均（破線）</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>一時停止</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Push until they agree</source>
        <translation>そろうまでプッシュ</translation>
    </message>
    <message>
        <source>Gossip probability %1</source>
        <translation>ゴシップ確率 %1</translation>
    </message>
    <message>
        <source>Ticks: %1 · Messages: %2</source>
        <translation>時刻：%1 · メッセージ：%2通</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>%1手</translation>
    </message>
    <message>
        <source>Now with models</source>
        <translation>次はモデルで</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>次へ</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ByHandTexts</name>
    <message>
        <source>Two average</source>
        <translation>2台で平均</translation>
    </message>
    <message>
        <source>One way</source>
        <translation>一方向</translation>
    </message>
    <message>
        <source>Weights</source>
        <translation>重み</translation>
    </message>
    <message>
        <source>Chance</source>
        <translation>ランダム</translation>
    </message>
    <message>
        <source>Four workers, each a computer, hold one number each. All want to know the mean of the four, but no one collects the numbers. They can only talk in pairs, and that is called gossip. Click two workers, and both take their average. Can you make all four equal in four moves?</source>
        <translation>4台のPCが数を1つずつ持っています。どのPCも4つの平均を知りたいのですが、数を集める係はいません。できるのは2台ずつの会話だけで、これをゴシップと呼びます。2台をクリックすると、両方がその平均になります。4手ですべて同じ数にできますか。</translation>
    </message>
    <message>
        <source>To average, a worker must wait for the other’s reply. A push needs none: the sender sends its number, and only the receiver takes the average. Click a sender and then a receiver, and watch the sum. Do they still find the true mean?</source>
        <translation>2台で平均をとるには、相手の返信を待つ必要があります。プッシュなら返信は不要です。送信側は数を送るだけで、受信側だけが平均をとります。送信側、受信側の順にクリックして、合計を見てください。今度も真の平均になるでしょうか。</translation>
    </message>
    <message>
        <source>In a real network, no one chooses the pairs. At each tick of the clock, every worker decides by chance whether to push, and to whom. The gossip probability says how often it does. Click Start, and move the slider.</source>
        <translation>実際のネットワークには、相手を決める係もいません。時刻が1つ進むたびに、各PCはプッシュするかどうかと、その相手をランダムに決めます。プッシュする割合がゴシップ確率です。「開始」を押して、スライダーを動かしてください。</translation>
    </message>
    <message>
        <source>All hold %1, the true mean. What one worker gains, the other loses, so the sum is still %2. Four equal numbers with that sum can only be the true mean.</source>
        <translation>すべて%1になりました。これは真の平均です。一方が増えた分だけ他方が減るため、合計は%2のままです。合計が同じで4つとも等しい数は、真の平均しかありません。</translation>
    </message>
    <message>
        <source>All hold %1, the true mean, but only by luck: a push can change the sum. Start again, and push in another order.</source>
        <translation>すべて真の平均の%1になりましたが、これは偶然です。プッシュでは合計が変わることがあります。最初からやり直して、別の順でプッシュしてください。</translation>
    </message>
    <message>
        <source>All hold %1, but the true mean is %2. The receiver changes and the sender does not, so nothing makes up for the change, and the sum drifts. Whoever sends most, and earliest, counts too much.</source>
        <translation>すべて%1になりましたが、真の平均は%2です。受信側だけが変わり、送信側がそれを埋め合わせないため、合計がずれていきます。早く、多く送ったPCの数ほど、重く数えられてしまいます。</translation>
    </message>
    <message>
        <source>All hold %1, and the true mean is %2. A dropped message takes its weight and its part of the weighted sum with it. The workers find the mean of what is left: %3 ÷ %4.</source>
        <translation>すべて%1になりました。真の平均は%2です。破棄されたメッセージと一緒に、その分の重みと重み付きの合計が失われます。求まるのは、残った分の平均（%3 ÷ %4）です。</translation>
    </message>
    <message>
        <source>All hold %1, the true mean, without a single reply. The sender gives up exactly what the receiver gets, so the weighted sum stays %2 and the total weight 4. This rule is called GoSGD. Now start again, and drop a message.</source>
        <translation>返信なしで、すべて真の平均の%1になりました。受信側が得る分だけ送信側が手放すため、重み付きの合計は%2、重みの合計は4のままです。この方法をGoSGDと呼びます。次は最初からやり直して、メッセージを1通破棄してみてください。</translation>
    </message>
    <message>
        <source>All hold %1, the true mean, although no one was in charge. A higher probability needs fewer ticks, but sends more at each. A model that learns from data is just a long list of numbers, and gossip averages each of them in the same way.</source>
        <translation>まとめ役がいなくても、すべて真の平均の%1になりました。確率を上げると早くそろいますが、時刻ごとの通信は増えます。データから学習するモデルも数の長い並びにすぎず、ゴシップはその1つ1つを同じように平均します。</translation>
    </message>
    <message>
        <source>Who averages with %1?</source>
        <translation>%1と平均をとる相手を選んでください。</translation>
    </message>
    <message>
        <source>Click two workers, or press two of the keys A, B, C and D.</source>
        <translation>2台をクリックするか、A、B、C、Dのキーを2つ押してください。</translation>
    </message>
    <message>
        <source>To whom does %1 push?</source>
        <translation>%1がプッシュする相手を選んでください。</translation>
    </message>
    <message>
        <source>Click the sender first, and then the receiver.</source>
        <translation>送信側、受信側の順にクリックしてください。</translation>
    </message>
    <message>
        <source>No one has pushed at this tick.</source>
        <translation>この時刻には、どのPCもプッシュしませんでした。</translation>
    </message>
    <message>
        <source>%1 gains %3 and %2 loses %3</source>
        <translation>%1は%3増え、%2は%3減る</translation>
    </message>
    <message>
        <source>%1 and %2 both take their average.</source>
        <translation>%1と%2は、どちらも2台の平均になります。</translation>
    </message>
    <message>
        <source>%1, so the sum stays %2.</source>
        <translation>%1ため、合計は%2のままです。</translation>
    </message>
    <message>
        <source>The two numbers were already alike, so the sum stays %1.</source>
        <translation>2つの数がすでに同じなので、合計は%1のままです。</translation>
    </message>
    <message>
        <source>%1 changes and %2 does not, so the sum goes from %3 to %4.</source>
        <translation>%1だけが変わり、%2は変わらないため、合計は%3から%4になります。</translation>
    </message>
    <message>
        <source>%1 pushes its number to %2, which takes the average.</source>
        <translation>%1が%2へ数をプッシュし、%2が平均をとります。</translation>
    </message>
    <message>
        <source>%1 pushes its number %3 to %2, with half of its weight: %4.</source>
        <translation>%1が%2へ、数%3と重みの半分（%4）をプッシュします。</translation>
    </message>
    <message>
        <source>Lost: %1</source>
        <translation>失われた分：%1</translation>
    </message>
    <message>
        <source>The message never arrives, so the weighted sum is now %1, and the total weight %2.</source>
        <translation>メッセージが届かないため、重み付きの合計は%1、重みの合計は%2になります。</translation>
    </message>
    <message>
        <source>In weight × number, %1, so the weighted sum stays %2.</source>
        <translation>重み × 数で見ると、%1ため、重み付きの合計は%2のままです。</translation>
    </message>
    <message>
        <source>Weights repair the push. A weight says how much a number counts, and a push carries half of the sender’s. The receiver adds up weight × number of both, divides by the two weights together, and keeps them. Push D to A, and watch weight × number, the area of each bar.</source>
        <translation>このずれは重みで防げます。重みはその数をどれだけ重く数えるかを表し、プッシュでは重みの半分を渡します。受信側は、両方の重み × 数を足して重みの和で割り、その重みを引き継ぎます。DからAへプッシュして、重み × 数（棒の面積）を見てください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ChoiceBox</name>
    <message>
        <source>More…</source>
        <translation>その他…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClassResults</name>
    <message>
        <source>Recall</source>
        <translation>再現率</translation>
    </message>
    <message>
        <source>%1 predicted as %2: %3 (%4 of the class)</source>
        <translation>%1を%2と判定：%3件（クラス内の%4）</translation>
    </message>
    <message>
        <source>Confusion matrix</source>
        <translation>判定の内訳（混同行列）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClassTable</name>
    <message>
        <source>Classes</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Examples of %1</source>
        <translation>「%1」の画像の例</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>例</translation>
    </message>
    <message>
        <source>none</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>good parts</source>
        <translation>良品</translation>
    </message>
    <message>
        <source>mark as good</source>
        <translation>良品にする</translation>
    </message>
    <message>
        <source>%1 is the good class</source>
        <translation>「%1」を良品クラスにする</translation>
    </message>
    <message>
        <source>Missed defects and false alarms are counted against the good class.</source>
        <translation>見逃しと過検出は、良品クラスを基準に数えます。</translation>
    </message>
    <message>
        <source>Samples</source>
        <translation>サンプル数</translation>
    </message>
</context>
<context>
    <name>gossip::ui::CompareControls</name>
    <message>
        <source>Setting</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>値</translation>
    </message>
    <message>
        <source>The values to try, separated by commas.</source>
        <translation>試す値を、カンマで区切って入力します。</translation>
    </message>
    <message>
        <source>More</source>
        <translation>その他</translation>
    </message>
    <message>
        <source>Add files…</source>
        <translation>ファイルを追加…</translation>
    </message>
    <message>
        <source>Add rules</source>
        <translation>ルールを追加</translation>
    </message>
    <message>
        <source>Rules (*.lua *.json)</source>
        <translation>ルール (*.lua *.json)</translation>
    </message>
    <message>
        <source>Other rules</source>
        <translation>ほかのルール</translation>
    </message>
    <message>
        <source>Comparisons repeat the Lab&apos;s selected run with its faults and slider changes, or use the settings that you have changed since. They run in simulated time.</source>
        <translation>比較では、ラボで選択中の実行を、障害やスライダーの変更も含めて再現します。その後に設定を変更した場合は、新しい設定を使います。時間はシミュレーションです。</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>知りたいこと</translation>
    </message>
    <message>
        <source>Was it luck?</source>
        <translation>偶然ではないか</translation>
    </message>
    <message>
        <source>What should we use?</source>
        <translation>どの方式を使うべきか</translation>
    </message>
    <message>
        <source>What if … changes?</source>
        <translation>条件が変わるとどうなるか</translation>
    </message>
    <message>
        <source>Add a protocol or rule…</source>
        <translation>プロトコルやルールを追加…</translation>
    </message>
    <message>
        <source>Protocols</source>
        <translation>プロトコル</translation>
    </message>
    <message>
        <source>Step time of that model</source>
        <translation>そのモデルのステップ時間</translation>
    </message>
    <message>
        <source>such as 500</source>
        <translation>例：500</translation>
    </message>
    <message>
        <source>How long one training step of the larger model takes on your PCs.</source>
        <translation>自社のPCで、大きなモデルの学習1ステップにかかる時間です。</translation>
    </message>
    <message>
        <source>From the Lab: %1</source>
        <translation>ラボの設定：%1</translation>
    </message>
    <message>
        <source>Faults and changes: %1</source>
        <translation>障害と設定変更：%1件</translation>
    </message>
    <message>
        <source>%1 against %2</source>
        <translation>%1と%2の比較</translation>
    </message>
    <message>
        <source>The Lab&apos;s protocol is always compared.</source>
        <translation>ラボの方式は常に比較に含まれます。</translation>
    </message>
    <message>
        <source>For</source>
        <translation>対象</translation>
    </message>
    <message>
        <source>All workers</source>
        <translation>すべてのPC</translation>
    </message>
    <message>
        <source>All sites</source>
        <translation>全拠点</translation>
    </message>
    <message>
        <source>What if things go wrong?</source>
        <translation>トラブルが起きたら？</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ComparePage</name>
    <message>
        <source>Start</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>エクスポート…</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1を保存しました</translation>
    </message>
    <message>
        <source>Progress of the comparison</source>
        <translation>比較の進行状況</translation>
    </message>
    <message>
        <source>There is nothing to export yet. Start a comparison, and wait until it has ended.</source>
        <translation>保存できる結果がまだありません。比較を開始し、終了するまでお待ちください。</translation>
    </message>
    <message>
        <source>Report (*.pdf)</source>
        <translation>レポート (*.pdf)</translation>
    </message>
    <message>
        <source>Table (*.csv)</source>
        <translation>表 (*.csv)</translation>
    </message>
    <message>
        <source>Excel workbook (*.xlsx)</source>
        <translation>Excelブック (*.xlsx)</translation>
    </message>
    <message>
        <source>Chart (*.png)</source>
        <translation>グラフ (*.png)</translation>
    </message>
    <message>
        <source>Chart (*.svg)</source>
        <translation>グラフ (*.svg)</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>エクスポート</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>保存しています…</translation>
    </message>
    <message>
        <source>Reading the data…</source>
        <translation>データを読み込んでいます…</translation>
    </message>
    <message>
        <source>Saving what has been trained so far…</source>
        <translation>ここまでの学習を保存しています…</translation>
    </message>
    <message>
        <source>Less than a minute left</source>
        <translation>残り1分未満</translation>
    </message>
    <message>
        <source>About %1 min left</source>
        <translation>残り約%1分</translation>
    </message>
    <message>
        <source>Simulated time</source>
        <translation>シミュレーション時間</translation>
    </message>
    <message>
        <source>Real time</source>
        <translation>実時間</translation>
    </message>
    <message>
        <source>Seeds: %1</source>
        <translation>試行%1回</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>再開</translation>
    </message>
    <message>
        <source>Try in the Lab</source>
        <translation>ラボで試す</translation>
    </message>
    <message>
        <source>Reading the results…</source>
        <translation>結果を読み込んでいます…</translation>
    </message>
    <message>
        <source>One race can be luck. Start repeats it with %1 seeds.</source>
        <translation>1回の結果は偶然に左右されます。「開始」を押すと、%1回試行します。</translation>
    </message>
    <message>
        <source>Enter your links under “My network…”. Start then finds the best setting of each protocol, and recommends one.</source>
        <translation>「自社の回線…」に回線を入力して「開始」を押すと、各プロトコルの最適な設定を探し、1つを推奨します。</translation>
    </message>
    <message>
        <source>Choose a setting and its values. Start runs each protocol with each value.</source>
        <translation>設定とその値を選んでください。「開始」を押すと、各プロトコルをそれぞれの値で実行します。</translation>
    </message>
    <message>
        <source>Another comparison is running. Wait for it or stop it, and then ask again.</source>
        <translation>別の比較を実行中です。終わるのを待つか中止してから、もう一度お試しください。</translation>
    </message>
    <message>
        <source>This result is not for the Lab’s present setup.</source>
        <translation>この結果は、ラボの今の設定によるものではありません。</translation>
    </message>
    <message>
        <source>What if the model were larger?</source>
        <translation>モデルがもっと大きかったら？</translation>
    </message>
    <message>
        <source>Gives the Lab the recommended setting, or the finalist that you have selected in the chart.</source>
        <translation>推奨の設定、またはグラフで選んだ点の設定をラボに反映します。</translation>
    </message>
    <message>
        <source>“My network…” measures the real step time.</source>
        <translation>実際のステップ時間は「自社の回線…」で測定できます。</translation>
    </message>
    <message>
        <source>What the chart shows.</source>
        <translation>グラフに表示する値です。</translation>
    </message>
    <message>
        <source>Start runs these protocols and those with a server as they are set, and again on lossy links, with one slow PC and with dropouts.</source>
        <translation>「開始」で、これらのプロトコルとサーバーを使うプロトコルを、現在の設定と、パケット損失・遅いPC・瞬断のある条件で実行します。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::CompareSession</name>
    <message>
        <source>A comparison is running. Stop it before you open another.</source>
        <translation>比較を実行中です。停止してから別の比較を開いてください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ConditionControls</name>
    <message>
        <source>The site whose link and PC the controls below change. You can also click it on the map. Between two sites, the worse value holds.</source>
        <translation>下の設定で回線とPCを変更する拠点です。ネットワーク図でクリックしても選べます。2つの拠点の間では、悪いほうの値を使います。</translation>
    </message>
    <message>
        <source>For</source>
        <translation>対象</translation>
    </message>
    <message>
        <source>Own</source>
        <translation>独自の値</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>回線</translation>
    </message>
    <message>
        <source>Packet loss</source>
        <translation>パケット損失</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>遅延</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>帯域幅</translation>
    </message>
    <message>
        <source>Dropouts</source>
        <translation>瞬断</translation>
    </message>
    <message>
        <source>PC</source>
        <translation>PC</translation>
    </message>
    <message>
        <source>All sites</source>
        <translation>全拠点</translation>
    </message>
    <message>
        <source>Sets the four sliders to values that are typical of such a link.</source>
        <translation>4つのスライダーを、その回線の代表的な値にします。</translation>
    </message>
    <message>
        <source>How the PC behaves. How often and for how long is under “All settings…”.</source>
        <translation>PCの状態です。頻度と長さは「すべての設定…」にあります。</translation>
    </message>
    <message>
        <source>Differs by site</source>
        <translation>拠点ごとに異なる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ConsentScreen</name>
    <message>
        <source>Check the data</source>
        <translation>データを確認</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選択…</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Get the pretrained model…</source>
        <translation>事前学習済みモデルを入手…</translation>
    </message>
    <message>
        <source>A study is running. Wait for it to finish, or cancel it.</source>
        <translation>導入評価を実行中です。完了を待つか、中断してください。</translation>
    </message>
    <message>
        <source>Drop this site’s folder of images or its table here.</source>
        <translation>この拠点の画像のフォルダーまたは表を、ここにドロップしてください。</translation>
    </message>
    <message>
        <source>Drop this site’s table here.</source>
        <translation>この拠点の表を、ここにドロップしてください。</translation>
    </message>
    <message>
        <source>Drop this site’s folder of images here.</source>
        <translation>この拠点の画像のフォルダーを、ここにドロップしてください。</translation>
    </message>
    <message>
        <source>Reading the data…</source>
        <translation>データを読み込んでいます…</translation>
    </message>
    <message>
        <source>This study is on tables, but these are images. Drop this site’s table here.</source>
        <translation>この導入評価は表が対象ですが、開いているのは画像です。この拠点の表をドロップしてください。</translation>
    </message>
    <message>
        <source>This study is on images, but this is a table. Drop this site’s images here.</source>
        <translation>この導入評価は画像が対象ですが、開いているのは表です。この拠点の画像をドロップしてください。</translation>
    </message>
    <message>
        <source>There is a question about these data. Click “Check the data” to answer it.</source>
        <translation>このデータについて質問があります。「データを確認」をクリックして回答してください。</translation>
    </message>
    <message>
        <source>This study needs the pretrained model, which this PC does not have yet.</source>
        <translation>この導入評価には事前学習済みモデルが必要ですが、このPCにはまだありません。</translation>
    </message>
    <message>
        <source>This PC is %1.</source>
        <translation>このPCは%1です。</translation>
    </message>
    <message>
        <source>The pretrained model usually misses far fewer defects.</source>
        <translation>事前学習済みモデルを使うと、多くの場合は見逃しが大きく減ります。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Decline</source>
        <translation>辞退する</translation>
    </message>
    <message>
        <source>Take part and ask the others</source>
        <translation>同意してほかのPCに依頼</translation>
    </message>
    <message>
        <source>Take part</source>
        <translation>同意して参加</translation>
    </message>
    <message>
        <source>The study begins with this PC’s data and consent</source>
        <translation>導入評価には、まずこのPCのデータと同意が必要です</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>The leader has withdrawn its request, or is no longer connected. It can ask again.</source>
        <translation>リーダーが依頼を取り下げたか、接続が切れました。リーダーからもう一度依頼できます。</translation>
    </message>
    <message>
        <source>Study with other PCs</source>
        <translation>ほかのPCとの導入評価</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DataPage</name>
    <message>
        <source>Other data…</source>
        <translation>別のデータ…</translation>
    </message>
    <message>
        <source>1 Check the data</source>
        <translation>1 データの確認</translation>
    </message>
    <message>
        <source>2 Result</source>
        <translation>2 結果</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選択…</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Rescan</source>
        <translation>再読み込み</translation>
    </message>
    <message>
        <source>%1 sites</source>
        <translation>%1拠点</translation>
    </message>
    <message>
        <source>%1 rows</source>
        <translation>%1行</translation>
    </message>
    <message>
        <source>%1 images</source>
        <translation>%1枚</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>A study is reopened without its data. Open them with “Other data…”.</source>
        <translation>保存済みの導入評価では、データは読み込まれません。「別のデータ…」から開いてください。</translation>
    </message>
    <message>
        <source>3 Review</source>
        <translation>3 見直し</translation>
    </message>
    <message>
        <source>4 Export</source>
        <translation>4 エクスポート</translation>
    </message>
    <message>
        <source>%1 parts</source>
        <translation>製品%1個</translation>
    </message>
    <message>
        <source>Study with other PCs</source>
        <translation>ほかのPCとの導入評価</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DemoPage</name>
    <message>
        <source>Synthetic images</source>
        <translation>合成画像</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>The problem</source>
        <translation>課題</translation>
    </message>
    <message>
        <source>Each factory has seen only its own kinds of defect.</source>
        <translation>各工場には、自工場で発生した不良の画像しかありません。</translation>
    </message>
    <message>
        <source>Next month, any kind may turn up anywhere. The images may not leave their factory.</source>
        <translation>来月は、どの工場でどの不良が出るか分かりません。画像は工場の外に持ち出せません。</translation>
    </message>
    <message>
        <source>Alone</source>
        <translation>単独</translation>
    </message>
    <message>
        <source>Three models are training on this PC right now. A red cross is a wrong answer.</source>
        <translation>いま、このPC上で3つのモデルが学習しています。赤い×は誤判定です。</translation>
    </message>
    <message>
        <source>Together</source>
        <translation>共同</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>障害</translation>
    </message>
    <message>
        <source>Next (Space)</source>
        <translation>次へ（Space）</translation>
    </message>
    <message>
        <source>The result</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>もう一度</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Correct answers over time</source>
        <translation>正解率の推移</translation>
    </message>
    <message>
        <source>Live: a race with a fresh seed, which gossip may lose.</source>
        <translation>実演：乱数だけ変えて比較します。負けることもあります。</translation>
    </message>
    <message>
        <source>Live: this race was a tie.</source>
        <translation>実演：今回は引き分けです。</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ方式</translation>
    </message>
    <message>
        <source>Live: a typical one of the measured races.</source>
        <translation>実演：事前測定のうち、平均に近い1回を再現しています。</translation>
    </message>
    <message>
        <source>A red cross is a wrong answer: a missed defect, or a defect of the wrong kind.</source>
        <translation>赤い×は誤判定（見逃し、または不良の種類の取り違え）です。</translation>
    </message>
    <message>
        <source>Alone, each factory learns only from its own images.</source>
        <translation>単独では、自工場の画像からしか学べません。</translation>
    </message>
    <message>
        <source>With gossip, the factories learn from each other.</source>
        <translation>ゴシップ方式では、工場どうしが学び合います。</translation>
    </message>
    <message>
        <source>The factories are still training…</source>
        <translation>各工場はまだ学習中です…</translation>
    </message>
    <message>
        <source>Correct answers</source>
        <translation>正解率</translation>
    </message>
    <message>
        <source>Live: neither reached the target in this race.</source>
        <translation>実演：今回はどちらも目標に届きませんでした。</translation>
    </message>
    <message>
        <source>Why gossip</source>
        <translation>選ぶ理由</translation>
    </message>
    <message>
        <source>Race (optional)</source>
        <translation>比較（任意）</translation>
    </message>
    <message>
        <source>Live: gossip won this race. Another may go the other way.</source>
        <translation>実演：今回はゴシップ方式が先でした。逆になることもあります。</translation>
    </message>
    <message>
        <source>Live: gossip lost this race. Another may go the other way.</source>
        <translation>実演：今回はAll-reduceが先でした。逆になることもあります。</translation>
    </message>
    <message>
        <source>Alone, the factories miss %1 of the defects.</source>
        <translation>単独では、不良の%1を見逃します。</translation>
    </message>
    <message>
        <source>With gossip, they miss %1 of the defects.</source>
        <translation>ゴシップ方式では、不良の見逃しは%1です。</translation>
    </message>
    <message>
        <source>In the mean of %1 races, gossip needed %2 s, and its best rival %3 s.</source>
        <translation>%1回の平均では、ゴシップは%2秒、最速の比較相手は%3秒でした。</translation>
    </message>
    <message>
        <source>What happens when one PC fails?</source>
        <translation>PCが1台故障したら、どうなるでしょうか？</translation>
    </message>
    <message>
        <source>The server fails on the left, and a factory’s PC on the right. Without their server, the factories share nothing new.</source>
        <translation>左はサーバー、右は工場のPCが止まります。サーバーが止まると、工場は新しく学んだことを共有できません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DemoResultView</name>
    <message>
        <source>Try your own images</source>
        <translation>自社の画像で試す</translation>
    </message>
    <message>
        <source>Handout (*.pdf)</source>
        <translation>配布資料 (*.pdf)</translation>
    </message>
    <message>
        <source>Save the handout…</source>
        <translation>配布資料を保存…</translation>
    </message>
    <message>
        <source>Why gossip</source>
        <translation>選ぶ理由</translation>
    </message>
    <message>
        <source>A click on a row runs its race. %1</source>
        <translation>行をクリックすると、その条件で比較を実演します。%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DemoSession</name>
    <message>
        <source>Saved %1</source>
        <translation>%1を保存しました</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DrawingDialog</name>
    <message>
        <source>Draw the points</source>
        <translation>点を描く</translation>
    </message>
    <message>
        <source>Yellow</source>
        <translation>黄色</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>緑色</translation>
    </message>
    <message>
        <source>Erase</source>
        <translation>消しゴム</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>すべて消去</translation>
    </message>
    <message>
        <source>Use these points</source>
        <translation>この点を使う</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Drag the mouse to draw points, first in one color and then in the other.</source>
        <translation>マウスをドラッグして、2色の点を1色ずつ描いてください。</translation>
    </message>
    <message>
        <source>%1 of at most %2 points. Every fifth is kept back for testing.</source>
        <translation>%1点（上限%2点）。5点に1点はテスト用に取っておきます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::EarlierWork</name>
    <message>
        <source>Your earlier settings for these data are in use.</source>
        <translation>このデータで前回行った設定を使用しています。</translation>
    </message>
    <message>
        <source>Use the proposed settings</source>
        <translation>提案された設定に戻す</translation>
    </message>
    <message>
        <source>Ignore the corrections</source>
        <translation>修正を適用しない</translation>
    </message>
    <message>
        <source>Apply the corrections</source>
        <translation>修正を適用する</translation>
    </message>
    <message>
        <source>Your corrections from “%1” are ignored.</source>
        <translation>「%1」で行った修正は適用していません。</translation>
    </message>
    <message>
        <source>Your corrections from “%1” are applied. %2</source>
        <translation>「%1」で行った修正を適用しています。%2</translation>
    </message>
</context>
<context>
    <name>gossip::ui::EventLog</name>
    <message>
        <source>Run started</source>
        <translation>実行を開始しました</translation>
    </message>
    <message>
        <source>Rejoined and resumed training</source>
        <translation>復帰して学習を再開しました</translation>
    </message>
    <message>
        <source>Diverged and stopped; the others continue</source>
        <translation>発散して停止しました。ほかのPCは動作中です</translation>
    </message>
    <message>
        <source>Rejected a corrupt model</source>
        <translation>破損したモデルを拒否しました</translation>
    </message>
    <message>
        <source>PC connected</source>
        <translation>PCが接続されました</translation>
    </message>
    <message>
        <source>PC not responding</source>
        <translation>PCが応答していません</translation>
    </message>
    <message>
        <source>PC unreachable for a long time; it can still rejoin</source>
        <translation>PCが長時間応答していません。再参加は可能です</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>一時停止しました</translation>
    </message>
    <message>
        <source>Resumed</source>
        <translation>再開しました</translation>
    </message>
    <message>
        <source>Run finished</source>
        <translation>実行が完了しました</translation>
    </message>
    <message>
        <source>Run stopped</source>
        <translation>実行を中止しました</translation>
    </message>
    <message>
        <source>Run stalled: no worker can proceed</source>
        <translation>処理を続けられるPCがありません</translation>
    </message>
    <message>
        <source>Run failed</source>
        <translation>実行が異常終了しました</translation>
    </message>
    <message>
        <source>network</source>
        <translation>ネットワーク</translation>
    </message>
    <message>
        <source>run</source>
        <translation>実行</translation>
    </message>
    <message>
        <source>Event log</source>
        <translation>イベントログ</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>対象</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>イベント</translation>
    </message>
    <message>
        <source>A direct link between PCs was lost</source>
        <translation>PC間の直接の通信が切れました</translation>
    </message>
    <message>
        <source>The lost links between PCs work again</source>
        <translation>切れていたPC間の通信が復旧しました</translation>
    </message>
    <message>
        <source>Random faults: the latest %1 events</source>
        <translation>ランダムな障害：直近の%1件</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ExchangeMatrix</name>
    <message>
        <source>Server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>all receivers</source>
        <translation>すべての受信側</translation>
    </message>
    <message>
        <source>Exchange matrix</source>
        <translation>交換行列</translation>
    </message>
    <message>
        <source>Messages from %1 to %2: %3</source>
        <translation>%1から%2へのメッセージ：%3件</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FailureCard</name>
    <message>
        <source>The server is down. No factory can learn from another.</source>
        <translation>サーバーが停止中です。どの工場も、他工場から学習できません。</translation>
    </message>
    <message>
        <source>%1 and %2 still learn from each other.</source>
        <translation>%1と%2は、引き続き学び合っています。</translation>
    </message>
    <message>
        <source>All learn from each other.</source>
        <translation>全工場が学び合っています。</translation>
    </message>
    <message>
        <source>All learn from each other again.</source>
        <translation>全工場が再び学び合っています。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FaultTable</name>
    <message>
        <source>Remove fault</source>
        <translation>障害を削除</translation>
    </message>
    <message>
        <source>Scheduled faults</source>
        <translation>予定された障害</translation>
    </message>
    <message>
        <source>Time (s)</source>
        <translation>時刻（秒）</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>ワーカー</translation>
    </message>
    <message>
        <source>Duration (s)</source>
        <translation>継続時間（秒）</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Add fault</source>
        <translation>障害を追加</translation>
    </message>
    <message>
        <source>Kind of fault %1</source>
        <translation>障害%1の種類</translation>
    </message>
    <message>
        <source>Workers are numbered from 0, such as 0-3, 5; a semicolon separates the sides of a partition. A fault without a duration does not end. The network values are Latency and Jitter (ms), Bandwidth (Mbit/s), and Packet loss and Dropped messages (0 to 1), as in “Latency: 50, Packet loss: 0.03”.</source>
        <translation>ワーカーは0から始まる番号で「0-3, 5」のように指定します。ネットワーク分断ではグループをセミコロンで区切ります。継続時間のない障害は終了しません。ネットワークの値は、遅延とジッター（ms）、帯域幅（Mbit/s）、パケット損失とメッセージの破棄（0～1）で、「遅延：50、パケット損失：0.03」のように指定します。</translation>
    </message>
    <message>
        <source>A change of a site has its name under Workers. That and a change of the network also take Dropouts (0 to 0.9) and PC (always-on, slow, busy or switched-off).</source>
        <translation>拠点の変更では、ワーカーの欄に拠点名を入力します。拠点とネットワークの変更には、瞬断（0～0.9）とPC（always-on、slow、busy、switched-off）も指定できます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FieldEditor</name>
    <message>
        <source>a whole number </source>
        <translation>整数</translation>
    </message>
    <message>
        <source>%1–%2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選択…</translation>
    </message>
    <message>
        <source>%1 is empty. Enter %2.</source>
        <translation>「%1」が空欄です。%2の範囲で入力してください。</translation>
    </message>
    <message>
        <source>%1 must be %2 (you entered %3).</source>
        <translation>「%1」は%2の範囲で入力してください（入力値：%3）。</translation>
    </message>
    <message>
        <source>Weights (*.safetensors);;All files (*)</source>
        <translation>重み (*.safetensors);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Other file…</source>
        <translation>その他のファイル…</translation>
    </message>
    <message>
        <source>%1: browse</source>
        <translation>%1：参照</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Choose the weights of a DINOv2-small</source>
        <translation>DINOv2-smallの重みを選択</translation>
    </message>
    <message>
        <source>%1 cannot have the unit of “%3”. Enter %2.</source>
        <translation>「%3」の単位は、%1には使えません。%2で入力してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FileMenu</name>
    <message>
        <source>&amp;File</source>
        <translation>ファイル(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Open file…</source>
        <translation>ファイルを開く(&amp;O)…</translation>
    </message>
    <message>
        <source>Open a scenario or data</source>
        <translation>シナリオまたはデータを開く</translation>
    </message>
    <message>
        <source>Open &amp;folder…</source>
        <translation>フォルダーを開く(&amp;F)…</translation>
    </message>
    <message>
        <source>Open results or data</source>
        <translation>結果またはデータを開く</translation>
    </message>
    <message>
        <source>Re&amp;cent</source>
        <translation>最近の作業(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Save the Lab’s settings…</source>
        <translation>ラボの設定を保存(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>エクスポート(&amp;E)</translation>
    </message>
    <message>
        <source>Nothing to export on this page</source>
        <translation>このページにはエクスポートできるものがありません</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>終了(&amp;Q)</translation>
    </message>
    <message>
        <source>No recent work</source>
        <translation>最近の作業はありません</translation>
    </message>
    <message>
        <source>Save scenario</source>
        <translation>シナリオを保存</translation>
    </message>
    <message>
        <source>Scenarios (*.json)</source>
        <translation>シナリオ (*.json)</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FolderRoles</name>
    <message>
        <source>Folders</source>
        <translation>フォルダー</translation>
    </message>
    <message>
        <source>Class pattern in file names</source>
        <translation>ファイル名のクラスパターン</translation>
    </message>
    <message>
        <source>A regular expression whose part in parentheses is the class. For example, ^([^_]+)_ finds “scratch” in scratch_01.png.</source>
        <translation>かっこ内の部分をクラス名とする正規表現です。たとえば ^([^_]+)_ は、scratch_01.png から「scratch」を取り出します。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Role of folder level %1</source>
        <translation>フォルダーの第%1階層の役割</translation>
    </message>
    <message>
        <source>sites</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>classes</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>training or test</source>
        <translation>学習・テストの区分</translation>
    </message>
    <message>
        <source>parts or lots</source>
        <translation>個体・ロット</translation>
    </message>
    <message>
        <source>no meaning</source>
        <translation>区別しない</translation>
    </message>
    <message>
        <source>kinds of defect</source>
        <translation>不良の種類</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FormatTr</name>
    <message>
        <source>running</source>
        <translation>実行中</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>低速</translation>
    </message>
    <message>
        <source>down</source>
        <translation>停止中</translation>
    </message>
    <message>
        <source>diverged</source>
        <translation>発散</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>待機中</translation>
    </message>
    <message>
        <source>the server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>Worker %1</source>
        <translation>PC %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>Untitled</source>
        <translation>名称未設定</translation>
    </message>
    <message numerus="yes">
        <source>%n worker(s)</source>
        <translation>
            <numerusform>%n台</numerusform>
        </translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>シード%1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a score</comment>
        <extracomment>%1 is the name of a metric, %2 its value</extracomment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 (synthetic data)</source>
        <translation>%1（合成データ）</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>再起動中</translation>
    </message>
    <message>
        <source>Site %1</source>
        <translation>拠点%1</translation>
    </message>
    <message>
        <source>Factory %1</source>
        <translation>%1工場</translation>
    </message>
    <message>
        <source>Factories %1</source>
        <translation>%1工場</translation>
    </message>
    <message>
        <source>Sites %1</source>
        <translation>拠点%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::HeldModels</name>
    <message>
        <source>Export the shared model…</source>
        <translation>共同モデルをエクスポート…</translation>
    </message>
    <message>
        <source>Export this site’s own model…</source>
        <translation>この拠点の単独モデルをエクスポート…</translation>
    </message>
    <message>
        <source>This model is final, but the study has no verdict on it.</source>
        <translation>このモデルは完成していますが、導入評価の判定はありません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportFindings</name>
    <message>
        <source>Questions still to come: %1</source>
        <translation>残りの質問：%1件</translation>
    </message>
    <message>
        <source>Other answer</source>
        <translation>その他の回答</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>Which ones?</source>
        <translation>対象を表示</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Samples concerned</source>
        <translation>対象のデータ</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportFooter</name>
    <message>
        <source>Change…</source>
        <translation>変更…</translation>
    </message>
    <message>
        <source>Get the pretrained model…</source>
        <translation>事前学習済みモデルを入手…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中断</translation>
    </message>
    <message>
        <source>Start the study</source>
        <translation>導入評価を開始</translation>
    </message>
    <message>
        <source>Takes back the latest answer or change.</source>
        <translation>直前の回答または変更を取り消します。</translation>
    </message>
    <message>
        <source>Progress of reading the data</source>
        <translation>データの読み込みの進捗</translation>
    </message>
    <message>
        <source>pretrained %1</source>
        <translation>事前学習済み%1</translation>
    </message>
    <message>
        <source>Model: %1</source>
        <translation>モデル：%1</translation>
    </message>
    <message>
        <source>%1 held out for testing</source>
        <translation>テストデータ%1</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>Answer the question first</source>
        <translation>先に質問に回答してください</translation>
    </message>
    <message>
        <source>The pretrained model usually misses far fewer defects, and shows where it looked.</source>
        <translation>事前学習済みモデルを使うと、多くの場合は見逃しが大きく減り、注目箇所も表示できます。</translation>
    </message>
    <message>
        <source>5 folds</source>
        <translation>5分割交差検証</translation>
    </message>
    <message>
        <source>%1 false alarms</source>
        <translation>過検出%1</translation>
    </message>
    <message>
        <source>Crop…</source>
        <translation>切り抜き…</translation>
    </message>
    <message>
        <source>cropped</source>
        <translation>切り抜きあり</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>次へ</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportPage</name>
    <message>
        <source>Choose an archive, list or table</source>
        <translation>圧縮ファイル、リスト、表の選択</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選択…</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Your files are never changed and stay on this PC.</source>
        <translation>ファイルを変更したり、このPCの外に送信したりすることはありません。</translation>
    </message>
    <message>
        <source>Choose a folder of images or tables</source>
        <translation>画像または表のフォルダーの選択</translation>
    </message>
    <message>
        <source>Archives, lists and tables (*.zip *.tar *.tar.gz *.tgz *.csv *.tsv *.txt *.xlsx);;All files (*)</source>
        <translation>圧縮ファイル、リスト、表 (*.zip *.tar *.tar.gz *.tgz *.csv *.tsv *.txt *.xlsx);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Drop a folder of images or a table here.</source>
        <translation>画像のフォルダーまたは表を、ここにドロップしてください。</translation>
    </message>
    <message>
        <source>These data cannot be used yet.</source>
        <translation>このデータは、このままでは使用できません。</translation>
    </message>
    <message>
        <source>Reading the data…</source>
        <translation>データを読み込んでいます…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::InspectDialog</name>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>The run is in progress. These are the results of the workers’ own models so far.</source>
        <translation>実行中です。各PCのモデルの途中結果を示します。</translation>
    </message>
    <message>
        <source>This run ended before its final evaluation.</source>
        <translation>この実行は、最終評価の前に中断されました。</translation>
    </message>
    <message>
        <source>Try the model on new data</source>
        <translation>新しいデータでモデルを試す</translation>
    </message>
    <message>
        <source>Exchange matrix</source>
        <translation>交換行列</translation>
    </message>
    <message>
        <source>No messages have been recorded.</source>
        <translation>記録されたメッセージはありません。</translation>
    </message>
    <message>
        <source>Messages sent. Rows: sender. Columns: receiver.</source>
        <translation>送信したメッセージ数です。行は送信側、列は受信側です。</translation>
    </message>
    <message>
        <source>Event log</source>
        <translation>イベントログ</translation>
    </message>
    <message>
        <source>The final model (%1): %2.</source>
        <translation>最終モデル（%1）の結果は%2です。</translation>
    </message>
    <message>
        <source>Results per class</source>
        <translation>クラス別の結果</translation>
    </message>
    <message>
        <source>A run folder stores metrics, not individual predictions. Run the scenario again to see the errors.</source>
        <translation>結果フォルダーには画像ごとの判定結果が保存されていません。誤判定を確認するには、再実行してください。</translation>
    </message>
    <message>
        <source>Confident mistakes</source>
        <translation>要確認の誤判定</translation>
    </message>
    <message>
        <source>First worker&apos;s model</source>
        <translation>1台目のPCのモデル</translation>
    </message>
    <message>
        <source>Averaged model</source>
        <translation>共同モデル</translation>
    </message>
    <message>
        <source>Model of worker %1</source>
        <translation>ワーカー%1のモデル</translation>
    </message>
    <message>
        <source>Partial average</source>
        <translation>一部のPCの平均</translation>
    </message>
    <message>
        <source>Rows: true class. Columns: predicted class.</source>
        <translation>行：正解のクラス、列：判定したクラス</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LabCharts</name>
    <message>
        <source>Accuracy</source>
        <translation>正解率</translation>
    </message>
    <message>
        <source>Parameter divergence</source>
        <translation>パラメータのばらつき</translation>
    </message>
    <message>
        <source>The workers’ values</source>
        <translation>各PCの値</translation>
    </message>
    <message>
        <source>mean of the workers · lowest %1</source>
        <translation>平均（最低%1）</translation>
    </message>
    <message>
        <source>The consensus distance: how far the workers’ parameters are from their mean. Gossip pulls them together.</source>
        <translation>コンセンサス距離です。各PCのパラメータが平均からどれだけ離れているかを示し、ゴシップによって小さくなります。</translation>
    </message>
    <message>
        <source>Training loss</source>
        <translation>学習損失</translation>
    </message>
    <message>
        <source>- - test loss</source>
        <translation>- - テスト損失</translation>
    </message>
    <message>
        <source>Press Start to train.</source>
        <translation>「開始」を押すと学習します。</translation>
    </message>
    <message>
        <source>Press Start to run.</source>
        <translation>「開始」を押すと実行します。</translation>
    </message>
    <message>
        <source>All workers hold the same model.</source>
        <translation>すべてのPCが同じモデルを持っています。</translation>
    </message>
    <message>
        <source>(rival: 0)</source>
        <translation>（比較対象：0）</translation>
    </message>
    <message>
        <source>The mean cross-entropy of the workers’ models. Lower is better. Label smoothing, if it is on, softens the labels in training only, and so keeps the training loss above the test loss.</source>
        <translation>各モデルの交差エントロピーの平均です。小さいほど良い値です。ラベル平滑化は学習時にだけ正解ラベルをぼかすため、有効な場合は学習損失がテスト損失より大きくなります。</translation>
    </message>
    <message>
        <source>Messages sent</source>
        <translation>送信したメッセージ</translation>
    </message>
    <message>
        <source>this PC only</source>
        <translation>このPCのみ</translation>
    </message>
    <message>
        <source>Each worker</source>
        <translation>PC別</translation>
    </message>
    <message>
        <source>Against</source>
        <translation>横軸</translation>
    </message>
    <message>
        <source>Show all charts</source>
        <translation>全グラフを表示</translation>
    </message>
    <message>
        <source>Show divergence</source>
        <translation>ばらつきを表示</translation>
    </message>
    <message>
        <source>Show loss</source>
        <translation>損失を表示</translation>
    </message>
    <message>
        <source>Draw the workers of the selected run one by one</source>
        <translation>選択中の実行の曲線を、PCごとに表示します</translation>
    </message>
    <message>
        <source>Stop drawing this worker</source>
        <translation>このPCの曲線を非表示にします</translation>
    </message>
    <message>
        <source>What the horizontal axis measures</source>
        <translation>横軸に使う量を選びます</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>エポック</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>通信量</translation>
    </message>
    <message>
        <source>How well the models that the workers hold do on the test samples. The shaded band reaches from the worst worker to the best. The last point is measured on more samples than the others, so it is the most exact.</source>
        <translation>各PCのモデルをテストデータで評価した結果です。帯は最も低いPCから最も高いPCまでの範囲です。最後の点は、ほかの点より多くのデータで評価するため、最も正確です。</translation>
    </message>
    <message>
        <source>mean</source>
        <translation>平均</translation>
    </message>
    <message>
        <source>Latest models</source>
        <translation>最新のモデル</translation>
    </message>
    <message>
        <source>Each worker uses a running average of the models that it has seen. This also draws the latest models, which go on training.</source>
        <translation>各PCは、自分と受け取ったモデルの移動平均を使います。オンにすると、学習を続けている最新のモデルも表示します。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LabControls</name>
    <message>
        <source>All settings…</source>
        <translation>すべての設定…</translation>
    </message>
    <message>
        <source>Example</source>
        <translation>例</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>プロトコル</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>台数</translation>
    </message>
    <message>
        <source>Gossip probability</source>
        <translation>ゴシップ確率</translation>
    </message>
    <message>
        <source>Steps between rounds</source>
        <translation>交換間隔（ステップ）</translation>
    </message>
    <message>
        <source>These buttons act on a run in progress. To choose the worker, click it on the map.</source>
        <translation>実行中に使えます。対象を選ぶには、ネットワーク図でPCをクリックしてください。</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>PCを停止</translation>
    </message>
    <message>
        <source>Slow down</source>
        <translation>低速化</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Restore all</source>
        <translation>すべて復旧</translation>
    </message>
    <message>
        <source>Stop the run to change this.</source>
        <translation>変更するには、実行を中止してください。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>Race against</source>
        <translation>比較対象</translation>
    </message>
    <message>
        <source>Dropped messages</source>
        <translation>メッセージの破棄</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>データ</translation>
    </message>
    <message>
        <source>Split</source>
        <translation>データ配分</translation>
    </message>
    <message>
        <source>Runs a second protocol with the same data, sliders and faults. At full speed and on real PCs, the two run in turn.</source>
        <translation>同じデータ、スライダー、障害で、別のプロトコルも実行します。「最高速」の場合と実際のPCでは、2つを順番に実行します。</translation>
    </message>
    <message>
        <source>Real threads, with every step stretched to the step time so that you can watch.</source>
        <translation>実際のスレッドで実行します。様子を目で追えるように、各ステップをステップ時間まで引き延ばします。</translation>
    </message>
    <message>
        <source>Real threads, as fast as this PC can.</source>
        <translation>実際のスレッドで、このPCの性能いっぱいに実行します。</translation>
    </message>
    <message>
        <source>Each worker has a simulated PC of its own. The result is the same every time.</source>
        <translation>ワーカーごとに専用のPCを模擬します。結果は毎回同じです。</translation>
    </message>
    <message>
        <source>Pace</source>
        <translation>ペース</translation>
    </message>
    <message>
        <source>IID: every worker gets a random part of the data.</source>
        <translation>IID：データをランダムに分けて、各PCに配ります。</translation>
    </message>
    <message>
        <source>Non-IID: each worker has much of some classes, and little of the others.</source>
        <translation>非IID：PCごとに、多いクラスと少ないクラスがあります。</translation>
    </message>
    <message>
        <source>Each site keeps its own data. With fewer workers than sites, a worker holds several.</source>
        <translation>各拠点が自拠点のデータを持ちます。台数が拠点数より少ない場合は、1台が複数の拠点を受け持ちます。</translation>
    </message>
    <message>
        <source>Each worker sees one region of the plane.</source>
        <translation>各PCは、平面の1つの区域の点だけを持ちます。</translation>
    </message>
    <message>
        <source>Each worker sees the points of one class.</source>
        <translation>各PCは、1つのクラスの点だけを持ちます。</translation>
    </message>
    <message>
        <source>The data bring a model, training settings, a target and a split that suit them.</source>
        <translation>データを選ぶと、それに合ったモデル、学習の設定、目標、データ配分に切り替わります。</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>独自の設定</translation>
    </message>
    <message>
        <source>Network and faults</source>
        <translation>回線と障害</translation>
    </message>
    <message>
        <source>Crash server</source>
        <translation>サーバーを停止</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LabPage</name>
    <message>
        <source>There is nothing to export yet. Start a run, or select one in the list.</source>
        <translation>エクスポートできる結果がありません。実行を開始するか、一覧から選んでください。</translation>
    </message>
    <message>
        <source>Change the rule, such as p to p / 4, and start. Ctrl+Enter does the same.</source>
        <translation>ルールを書き換えて（例：p を p / 4 に）開始します。Ctrl+Enterでも開始できます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LabSession</name>
    <message>
        <source>Stop the run to restore the settings of another.</source>
        <translation>ほかの実行の設定を復元するには、実行を中止してください。</translation>
    </message>
    <message>
        <source>The workers of this run were real PCs, so its settings cannot be restored.</source>
        <translation>実際の複数台のPCで行った実行のため、設定は復元できません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LargeView</name>
    <message>
        <source>Large view</source>
        <translation>拡大表示</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LayoutDiagram</name>
    <message>
        <source>Expected layouts</source>
        <translation>読み込めるデータの構成</translation>
    </message>
    <message>
        <source>Images lie in one folder per class, optionally inside one folder per site. A table has a header row and one row per sample.</source>
        <translation>画像はクラスごとのフォルダーに入れます。拠点ごとのフォルダーにまとめることもできます。表は見出し行の下に、1件を1行で記入します。</translation>
    </message>
    <message>
        <source>Images from several sites</source>
        <translation>複数拠点の画像</translation>
    </message>
    <message>
        <source>Osaka</source>
        <translation>大阪</translation>
    </message>
    <message>
        <source>site</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>good</source>
        <translation>良品</translation>
    </message>
    <message>
        <source>class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>scratch</source>
        <translation>傷</translation>
    </message>
    <message>
        <source>Nagoya</source>
        <translation>名古屋</translation>
    </message>
    <message>
        <source>Images from one place</source>
        <translation>1か所の画像</translation>
    </message>
    <message>
        <source>A table (CSV or Excel)</source>
        <translation>表（CSV、Excel）</translation>
    </message>
    <message>
        <source>width</source>
        <translation>幅</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LessonStrip</name>
    <message>
        <source>Setup and symbols</source>
        <translation>条件と記号</translation>
    </message>
    <message>
        <source>Model answer</source>
        <translation>解答例</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>次へ</translation>
    </message>
    <message>
        <source>Leave lesson</source>
        <translation>教材を終了</translation>
    </message>
    <message>
        <source>Your prediction</source>
        <translation>あなたの予想</translation>
    </message>
    <message>
        <source>%1 · Step %2 of %3</source>
        <translation>%1 · ステップ%2/%3</translation>
    </message>
    <message>
        <source>Your prediction: %1</source>
        <translation>あなたの予想：%1</translation>
    </message>
    <message>
        <source>The run ended early, so it gives no answer. Start it again.</source>
        <translation>途中で終了したため、結果はありません。もう一度実行してください。</translation>
    </message>
    <message>
        <source>No result: the run ended before this could be measured.</source>
        <translation>測定できる前に実行が終了したため、結果はありません。</translation>
    </message>
    <message>
        <source>You added faults, so the explanation may not apply. Start the run again.</source>
        <translation>障害を追加したため、解説と合わない場合があります。もう一度実行してください。</translation>
    </message>
    <message>
        <source>Measured: %1. Your prediction was correct.</source>
        <translation>結果は%1で、予想どおりでした。</translation>
    </message>
    <message>
        <source>Measured: %1. The correct answer is &quot;%2&quot;.</source>
        <translation>結果は%1で、正解は「%2」でした。</translation>
    </message>
    <message>
        <source>The workers did not reach the target accuracy.</source>
        <translation>目標正解率に届きませんでした。</translation>
    </message>
    <message>
        <source>Measured in the last run: %1</source>
        <translation>前回の実行結果：%1</translation>
    </message>
    <message>
        <source>Measured: %1.</source>
        <translation>結果は%1でした。</translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>式</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>ステップ%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>You changed the rule, so the explanation may not apply. Click the step’s number to restore it.</source>
        <translation>ルールが変更されたため、解説が当てはまらない場合があります。ステップの番号を押すと元に戻ります。</translation>
    </message>
    <message>
        <source>Checking your rule…</source>
        <translation>ルールを採点しています…</translation>
    </message>
    <message>
        <source>Passed.</source>
        <translation>合格です。</translation>
    </message>
    <message>
        <source>Not passed yet.</source>
        <translation>まだ合格ではありません。</translation>
    </message>
    <message>
        <source>Start the changed rule to check it.</source>
        <translation>変更したルールを採点するには、実行してください。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LessonsPage</name>
    <message>
        <source>Learn by experiment</source>
        <translation>実験で学ぶ分散学習</translation>
    </message>
    <message>
        <source>In each step, predict the outcome, run the experiment and read the explanation. Every lesson ends with an open question.</source>
        <translation>各ステップで結果を予想し、実験を実行して解説を読みます。どの教材も最後は自由課題です。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Worksheet</source>
        <translation>ワークシート</translation>
    </message>
    <message>
        <source>Start lesson</source>
        <translation>教材を開始</translation>
    </message>
    <message>
        <source>Open a lesson folder…</source>
        <translation>教材のフォルダーを開く…</translation>
    </message>
    <message>
        <source>To keep your own lessons in this list, put their folders in %1.</source>
        <translation>自作の教材をこの一覧に表示するには、そのフォルダーを%1に置いてください。</translation>
    </message>
    <message>
        <source>Open a lesson folder</source>
        <translation>教材のフォルダーを開く</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>%1に保存しました</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MainWindow</name>
    <message>
        <source>Stop and quit</source>
        <translation>中断して終了</translation>
    </message>
    <message>
        <source>A study or comparison is running. Stop it? You can resume it later.</source>
        <translation>導入評価または比較を実行中です。中断しますか？あとで再開できます。</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>実行を続ける</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ManualTablesTr</name>
    <message>
        <source>Source: %1</source>
        <translation>出典：%1</translation>
    </message>
    <message>
        <source>default: %1</source>
        <translation>既定値：%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MapPanel</name>
    <message>
        <source>The workers at %1.</source>
        <translation>%1の時点の状態です。</translation>
    </message>
    <message>
        <source>Click two workers to add or remove their link.</source>
        <translation>PCを2台クリックすると、回線を追加または削除できます。</translation>
    </message>
    <message>
        <source>Each worker’s own model, on the same test images.</source>
        <translation>同じテスト画像を、それぞれのモデルで判定します。</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>PCを停止</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>再起動</translation>
    </message>
    <message>
        <source>Slow down</source>
        <translation>低速化</translation>
    </message>
    <message>
        <source>Restore the speed</source>
        <translation>速度を戻す</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>再接続</translation>
    </message>
    <message>
        <source>The fraction by which each step shrinks the slowest mode of the consensus distance.</source>
        <translation>コンセンサス距離のうち最も減りにくい成分が、1ステップごとに縮む割合です。</translation>
    </message>
    <message>
        <source>This link stays: without it the graph is disconnected, its spectral gap is 0, and the workers never agree. Add another link first.</source>
        <translation>この回線は外せません。外すとグラフが分断されてスペクトルギャップが0になり、各PCの値が一致しなくなります。先に別の回線を追加してください。</translation>
    </message>
    <message>
        <source>A worker’s color is its value. Dots are messages.</source>
        <translation>色は各PCの値、点はメッセージです。</translation>
    </message>
    <message>
        <source>Each card shows which classes the worker has.</source>
        <translation>各カードは、そのPCが持つクラスを示します。</translation>
    </message>
    <message>
        <source>Show all workers</source>
        <translation>すべてのPCを表示</translation>
    </message>
    <message>
        <source>A saved run has no images of its models. Replay draws them again.</source>
        <translation>保存した実行にはモデルの図がありません。「再現」を押すと表示されます。</translation>
    </message>
    <message>
        <source>Each card shows a worker’s points. After Start, the colors are its answers everywhere.</source>
        <translation>カードは各PCが持つ点です。開始すると、モデルの答えが色で表示されます。</translation>
    </message>
    <message>
        <source>The fault buttons act on this worker. Click it for its numbers.</source>
        <translation>障害のボタンはこのPCに作用します。クリックで数値を表示します。</translation>
    </message>
    <message>
        <source>Dots are messages. Click a worker for its curves.</source>
        <translation>点はメッセージです。PCをクリックすると曲線が出ます。</translation>
    </message>
    <message>
        <source>%1: colors are each model’s answers. Point at a chart to look back.</source>
        <translation>%1：色は各モデルの答えです。グラフを指すと過去に戻れます。</translation>
    </message>
    <message>
        <source>%1 was not tested during this run.</source>
        <translation>%1は、この実行の途中では評価していません。</translation>
    </message>
    <message>
        <source>Each uses a running average of the models it has seen.</source>
        <translation>各PCは、見てきたモデルの移動平均を使います。</translation>
    </message>
    <message>
        <source>Spectral gap γ = %1</source>
        <translation>スペクトルギャップ γ = %1</translation>
    </message>
    <message>
        <source>To save time, only %1 are tested. The others are gray.</source>
        <translation>時間短縮のため%1台だけを評価します。残りは灰色です。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MessageBar</name>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MistakesView</name>
    <message>
        <source>Confident mistakes</source>
        <translation>要確認の誤判定</translation>
    </message>
    <message>
        <source>The model makes no confident mistake on the test data.</source>
        <translation>テストデータに要確認の誤判定はありません。</translation>
    </message>
    <message>
        <source>The model&apos;s most confident errors, each with its label, the prediction and the confidence.</source>
        <translation>確信度の高い誤判定です。上から順に、ラベル、判定結果、確信度を示します。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ModelChoice</name>
    <message>
        <source>The threshold holds only until the study is closed, because %1 cannot be written.</source>
        <translation>%1に書き込めないため、この判定しきい値は導入評価を閉じるまでの間だけ有効です。</translation>
    </message>
    <message>
        <source>%1 cannot be read, so check the model and the threshold before you export.</source>
        <translation>%1を読み込めません。エクスポートの前に、モデルと判定しきい値を確認してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ModelExporter</name>
    <message>
        <source>Export the model</source>
        <translation>モデルをエクスポート</translation>
    </message>
    <message>
        <source>ONNX model (*.onnx)</source>
        <translation>ONNXモデル (*.onnx)</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ModelScreen</name>
    <message>
        <source>Export the model</source>
        <translation>モデルをエクスポート</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>モデル</translation>
    </message>
    <message>
        <source>%1: its own model</source>
        <translation>%1：単独モデル</translation>
    </message>
    <message>
        <source>%1: the shared model</source>
        <translation>%1：共同モデル</translation>
    </message>
    <message>
        <source>%1: the centralized model</source>
        <translation>%1：集約して学習したモデル</translation>
    </message>
    <message>
        <source>Your model</source>
        <translation>学習したモデル</translation>
    </message>
    <message>
        <source>Enter prices…</source>
        <translation>単価を入力…</translation>
    </message>
    <message>
        <source>Lets you enter your production volume and the cost of errors. The study then shows the cost per year without retraining.</source>
        <translation>検査数と、誤判定1件あたりの費用を入力します。再学習なしで年間費用を表示します。</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>エクスポート中…</translation>
    </message>
    <message>
        <source>Fixed input size</source>
        <translation>入力サイズを固定</translation>
    </message>
    <message>
        <source>With the heat map</source>
        <translation>ヒートマップを含める</translation>
    </message>
    <message>
        <source>Saves this model as ONNX, with this threshold and example code that runs it.</source>
        <translation>このモデルをONNX形式で保存します。表示中の判定しきい値と、実行用のサンプルコードが付きます。</translation>
    </message>
    <message>
        <source>For batches, and for runtimes that need a fixed size.
Your program must then resize the images and apply the threshold.
Images of more than 8 bits are always exported this way.</source>
        <translation>バッチ処理や、固定サイズが必要なランタイム向けです。
画像のサイズ変更としきい値による判定は、お使いのプログラムで行います。
8ビットを超える画像のモデルは、常にこの形式です。</translation>
    </message>
    <message>
        <source>The threshold applies to the export and to samples that you add or start to watch, but not to the result.</source>
        <translation>判定しきい値は、エクスポートと、この後に追加するサンプルや開始する監視に反映されます。導入評価の結果は変わりません。</translation>
    </message>
    <message>
        <source>A description and example code are saved beside the model.</source>
        <translation>モデルと一緒に、説明ファイルとサンプルコードも保存します。</translation>
    </message>
    <message>
        <source>Export once for each site, because the file is set to that site’s good parts.</source>
        <translation>ファイルは各拠点の良品に合わせてあるため、拠点ごとにエクスポートしてください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::NetworkDialog</name>
    <message>
        <source>My network</source>
        <translation>自社の回線</translation>
    </message>
    <message>
        <source>My network…</source>
        <translation>自社の回線…</translation>
    </message>
    <message>
        <source>Enter %1.</source>
        <translation>%1を入力してください。</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>適用</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>The round trip was measured on the slowest link between the connected PCs. Add the loss that ping prints there, and the bandwidth; these values serve all links.</source>
        <translation>往復時間は、接続中のPC間で最も遅い回線の実測値です。その回線でpingが表示するパケット損失と、帯域幅を入力してください。これらの値をすべての回線に使います。</translation>
    </message>
    <message>
        <source>Paste ping’s output</source>
        <translation>pingの出力を貼り付け</translation>
    </message>
    <message>
        <source>Read the round trip. The line with the packets is missing, so the loss is as before.</source>
        <translation>往復時間を読み取りました。パケット数の行がないため、損失は変更していません。</translation>
    </message>
    <message>
        <source>Read the round trip, and that %1 of %2 pings were lost.</source>
        <translation>往復時間と、損失（%2回中%1回）を読み取りました。</translation>
    </message>
    <message>
        <source>Measuring a step on this PC…</source>
        <translation>このPCでステップ時間を測定しています…</translation>
    </message>
    <message>
        <source>The step time could not be measured. %1</source>
        <translation>ステップ時間を測定できませんでした。%1</translation>
    </message>
    <message>
        <source>A step takes %1 ms on this PC.</source>
        <translation>このPCでは、1ステップに%1 msかかります。</translation>
    </message>
    <message>
        <source>Paste what ping prints between your sites, and enter their bandwidth.</source>
        <translation>拠点間のpingの出力を貼り付け、帯域幅を入力します。</translation>
    </message>
    <message>
        <source>Use this step time</source>
        <translation>このステップ時間を使う</translation>
    </message>
    <message>
        <source>Send a few hundred pings to each site, and paste the whole output. Ping covers both directions, so the Lab will show about half of its time and loss.</source>
        <translation>各拠点にpingを数百回送り、出力全体を貼り付けてください。pingは往復の値なので、ラボには時間と損失の約半分が表示されます。</translation>
    </message>
    <message>
        <source>For</source>
        <translation>対象</translation>
    </message>
    <message>
        <source>All sites</source>
        <translation>全拠点</translation>
    </message>
    <message>
        <source>Read the round trip and the loss. Dropouts: %1, for %2 in all.</source>
        <translation>往復時間と損失を読み取りました。瞬断は%1回、合計%2です。</translation>
    </message>
    <message>
        <source>Which protocol is fastest depends on the step time. A step takes %1 ms on this PC, but %2 ms are assumed. Use the measured time, also in the Lab?</source>
        <translation>どのプロトコルが最も速いかは、ステップ時間で変わります。このPCでは1ステップに%1 msかかりますが、現在は%2 msと仮定しています。測定値を使いますか。ラボにも反映されます。</translation>
    </message>
    <message>
        <source>Use %1 ms</source>
        <translation>%1 msを使う</translation>
    </message>
    <message>
        <source>Keep %1 ms</source>
        <translation>%1 msのままにする</translation>
    </message>
</context>
<context>
    <name>gossip::ui::NodeList</name>
    <message>
        <source>Remove</source>
        <translation>削除</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1を削除</translation>
    </message>
    <message>
        <source>%1 (this PC)</source>
        <translation>%1（このPC）</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>%1 ms to %2</source>
        <translation>%2まで%1 ms</translation>
    </message>
    <message>
        <source>Round trip: %1</source>
        <translation>往復時間：%1</translation>
    </message>
    <message>
        <source>Go on without it</source>
        <translation>この拠点を除いて続行</translation>
    </message>
    <message>
        <source>Go on without %1</source>
        <translation>%1を除いて続行</translation>
    </message>
    <message>
        <source>The other sites train again from the start, and get their result and model. This site cannot return to the study.</source>
        <translation>残りの拠点で最初から学習し直し、結果とモデルを作成します。この拠点は、この導入評価には戻れません。</translation>
    </message>
    <message>
        <source>A study is unfinished. If you remove %1, the other sites train again without it.</source>
        <translation>導入評価が未完了です。%1を削除すると、残りの拠点で学習し直します。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Take part with the changed data</source>
        <translation>変更後のデータで同意して参加</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>再試行</translation>
    </message>
    <message>
        <source>Tries now, without waiting for the next automatic try. No finished training is lost.</source>
        <translation>次の自動再試行を待たずに、すぐに試します。完了した学習は失われません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PartFieldRow</name>
    <message>
        <source>No field</source>
        <translation>該当なし</translation>
    </message>
    <message>
        <source>Part in the file names</source>
        <translation>ファイル名の製品番号</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>If several images show one part, click the field that names it.</source>
        <translation>1つの製品に複数の画像がある場合は、製品を表す項目をクリックしてください。</translation>
    </message>
    <message>
        <source>The folder is the part</source>
        <translation>フォルダーを製品番号にする</translation>
    </message>
    <message>
        <source>Field %1 is the part</source>
        <translation>項目%1を製品番号にする</translation>
    </message>
    <message>
        <source>Images that agree in this field are never divided between training and test. Hold Shift to combine several fields, such as a lot and a number that restarts in each lot.</source>
        <translation>この項目が同じ画像は、学習用とテスト用に分けません。ロットごとに番号を振り直している場合などは、Shiftキーを押しながら複数の項目を組み合わせます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PathOpener</name>
    <message>
        <source>%1 cannot be opened. Drop a scenario file, a results folder, or your data as a folder, archive or table.</source>
        <translation>%1は開けません。シナリオファイル、結果フォルダー、またはお手持ちのデータ（フォルダー、圧縮ファイル、表）をドロップしてください。</translation>
    </message>
    <message>
        <source>To drop several items at once, use image folders that lie side by side, one per class.</source>
        <translation>複数の項目を同時にドロップする場合は、同じ場所にあるクラスごとの画像フォルダーを選んでください。</translation>
    </message>
    <message>
        <source>A study is running. Wait for it to finish, or cancel it.</source>
        <translation>導入評価を実行中です。完了を待つか、中断してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PcBar</name>
    <message>
        <source>Use this PC alone</source>
        <translation>このPCだけで使う</translation>
    </message>
    <message>
        <source>On %1 real PCs</source>
        <translation>実際のPC %1台で実行</translation>
    </message>
    <message>
        <source>No other PC is connected</source>
        <translation>ほかのPCが接続されていません</translation>
    </message>
    <message>
        <source>This PC is %1, in the blue frame.</source>
        <translation>このPCは%1（青い枠）です。</translation>
    </message>
    <message>
        <source>%1 controls the run.</source>
        <translation>実行は%1が操作します。</translation>
    </message>
    <message>
        <source>The real network replaces the simulated one.</source>
        <translation>模擬のネットワークではなく、実際のネットワークを使います。</translation>
    </message>
    <message>
        <source>%1 PCs lack a direct link to some others.</source>
        <translation>%1台のPCは、一部のPCと直接通信できません。</translation>
    </message>
    <message>
        <source>%1 and %2 have no direct link.</source>
        <translation>%1と%2は直接通信できません。</translation>
    </message>
    <message>
        <source>%1 does not answer, so the scores and the traffic are this PC’s own. Check the cable here and there.</source>
        <translation>%1が応答しないため、成績と通信量はこのPCだけの値です。双方のケーブルを確認してください。</translation>
    </message>
    <message>
        <source>%1 does not answer. This PC has kept its result.</source>
        <translation>%1が応答しません。このPCの結果は保存されています。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PcsPage</name>
    <message>
        <source>Show a new code</source>
        <translation>新しいコードを表示</translation>
    </message>
    <message>
        <source>Continue the study</source>
        <translation>導入評価を再開</translation>
    </message>
    <message>
        <source>Trains the Lab’s example on these PCs, and shows it on every screen.</source>
        <translation>ラボの例をこれらのPCで学習し、すべての画面に表示します。</translation>
    </message>
    <message>
        <source>Asks these PCs to train one model together, each on its own data. Check their names first.</source>
        <translation>各PCのデータを使って1つのモデルを共同で学習するよう依頼します。先にPCの名前を確認してください。</translation>
    </message>
    <message>
        <source>Name of this PC</source>
        <translation>このPCの名前</translation>
    </message>
    <message>
        <source>Invite</source>
        <translation>招待</translation>
    </message>
    <message>
        <source>On the first PC</source>
        <translation>1台目のPCでは</translation>
    </message>
    <message>
        <source>It shows a code, starts the runs and studies, and trains too.</source>
        <translation>このPCがリーダーとしてコードを表示し、実行や導入評価を開始します。学習にも加わります。</translation>
    </message>
    <message>
        <source>Join</source>
        <translation>参加</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>コード</translation>
    </message>
    <message>
        <source>Address shown below the code</source>
        <translation>リーダーのIPアドレス</translation>
    </message>
    <message>
        <source>On every other PC</source>
        <translation>2台目以降のPCでは</translation>
    </message>
    <message>
        <source>Type the code that the first PC shows.</source>
        <translation>1台目のPCに表示されたコードを入力してください。</translation>
    </message>
    <message>
        <source>Stop leading</source>
        <translation>リーダーをやめる</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Run the Lab on %1 PCs</source>
        <translation>%1台のPCでラボを実行</translation>
    </message>
    <message>
        <source>Run the Lab</source>
        <translation>ラボを実行</translation>
    </message>
    <message>
        <source>Type this code on the other PCs</source>
        <translation>このコードをほかのPCで入力してください</translation>
    </message>
    <message>
        <source>There, click Other PCs, type the code, and click Join. It is valid for another %1 min.</source>
        <translation>各PCで「ほかのPC」を開き、コードを入力して「参加」をクリックします。コードはあと%1分間有効です。</translation>
    </message>
    <message>
        <source>This PC leads</source>
        <translation>このPCがリーダーです</translation>
    </message>
    <message>
        <source>The PCs below return by themselves. Another PC needs a new code.</source>
        <translation>下のPCは自動で再接続します。PCを追加するには、新しいコードが必要です。</translation>
    </message>
    <message>
        <source>This PC has joined %1</source>
        <translation>%1のグループに参加しています</translation>
    </message>
    <message>
        <source>Keep this window open. %1 starts the runs, and you are asked before your data are used.</source>
        <translation>このウィンドウは開いたままにしてください。実行は%1が開始します。このPCのデータを使う前には、必ず同意を求めます。</translation>
    </message>
    <message>
        <source>Looking for the leading PC…</source>
        <translation>リーダーのPCを探しています…</translation>
    </message>
    <message>
        <source>Train together with other PCs</source>
        <translation>ほかのPCと共同で学習する</translation>
    </message>
    <message>
        <source>Run the Lab on real PCs, or get one shared model for several sites. Each PC needs Gossip Lab.</source>
        <translation>実際のPCでラボを実行したり、複数の拠点で1つの共同モデルを作ったりできます。どのPCにもGossip Labが必要です。</translation>
    </message>
    <message>
        <source>If no PC can join, allow Gossip Lab in this PC’s firewall, or have port %1 opened for TCP and UDP. Or let another PC invite.</source>
        <translation>どのPCも参加できない場合は、このPCのファイアウォールでGossip Labを許可するか、ポート%1のTCPとUDPを開放してもらってください。別のPCから招待する方法もあります。</translation>
    </message>
    <message>
        <source>Forgets the other PCs. Working with them again takes a new code.</source>
        <translation>ほかのPCの登録を消去します。再び接続するには、新しいコードが必要です。</translation>
    </message>
    <message>
        <source>Train a shared model</source>
        <translation>共同モデルを学習</translation>
    </message>
    <message>
        <source>Address of this PC: %1</source>
        <translation>このPCのアドレス：%1</translation>
    </message>
    <message>
        <source>A study is unfinished. If this PC stops leading, no site gets a result.</source>
        <translation>導入評価が未完了です。リーダーをやめると、どの拠点も結果を得られません。</translation>
    </message>
    <message>
        <source>A study is unfinished. If this PC leaves, it gets no result, and the others have to go on without it.</source>
        <translation>導入評価が未完了です。退出するとこのPCは結果を得られず、残りの拠点だけで続行することになります。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>This PC leads the study</source>
        <translation>このPCが導入評価のリーダーを代行しています</translation>
    </message>
    <message>
        <source>Once that is over, %1 leads again.</source>
        <translation>終了後は、再び%1がリーダーになります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PlaygroundBar</name>
    <message>
        <source>Points</source>
        <translation>点</translation>
    </message>
    <message>
        <source>Spiral</source>
        <translation>渦巻き</translation>
    </message>
    <message>
        <source>Rings</source>
        <translation>同心円</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>かたまり</translation>
    </message>
    <message>
        <source>Draw…</source>
        <translation>描く…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PlotView</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>95 % confidence interval: %1 to %2</source>
        <translation>95%信頼区間：%1～%2</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PointCanvas</name>
    <message>
        <source>Drawing</source>
        <translation>描画領域</translation>
    </message>
    <message>
        <source>The arrow keys move the brush, and the space bar draws.</source>
        <translation>矢印キーで筆を動かし、スペースキーで描きます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PredictionPanel</name>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Choose data to classify</source>
        <translation>判定するデータを選択</translation>
    </message>
    <message>
        <source>No files were found that this model can classify.</source>
        <translation>このモデルで判定できるファイルがありません。</translation>
    </message>
    <message>
        <source>Drop images, a folder or a table here to classify them.
They are preprocessed like the training data and stay on this PC.</source>
        <translation>画像、フォルダー、表をここにドロップすると判定します。
前処理は学習時と同じです。データはこのPCの外に出ません。</translation>
    </message>
    <message>
        <source>Predictions</source>
        <translation>判定結果</translation>
    </message>
    <message>
        <source>%1, row %2</source>
        <translation>%1、%2行目</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>unreadable</source>
        <translation>読み込み不可</translation>
    </message>
    <message>
        <source>with a warning</source>
        <translation>警告あり</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中断</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Only the first %1 are shown.</source>
        <translation>最初の%1件のみ表示しています。</translation>
    </message>
    <message>
        <source>score %1</source>
        <translation>スコア %1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PriceDialog</name>
    <message>
        <source>Parts per month</source>
        <translation>月間の検査数（全拠点）</translation>
    </message>
    <message>
        <source>Defect rate</source>
        <translation>不良率</translation>
    </message>
    <message>
        <source>The share of defective parts on your line. It is needed for the cost per year. Where defects are rare, most alarms are false alarms.</source>
        <translation>実際のラインでの不良品の割合です。年間費用の計算に必要です。不良がまれなほど、NG判定の多くは過検出になります。</translation>
    </message>
    <message>
        <source>Cost of a missed defect</source>
        <translation>見逃し1個の費用</translation>
    </message>
    <message>
        <source>What it costs when one defective part passes. Include returns, rework and claims.</source>
        <translation>不良品が1個流出したときにかかる費用です。返品、手直し、クレーム対応の費用も含めます。</translation>
    </message>
    <message>
        <source>Cost of a false alarm</source>
        <translation>過検出1個の費用</translation>
    </message>
    <message>
        <source>What it costs to inspect one good part again. If rejected parts are scrapped, enter the value of a part.</source>
        <translation>良品1個を再検査するのにかかる費用です。NG品を廃棄する場合は、製品1個の価値を入力します。</translation>
    </message>
    <message>
        <source>Today&apos;s cost per month</source>
        <translation>現在の月間検査費</translation>
    </message>
    <message>
        <source>What your present inspection costs per month, without the defects that it misses. It is needed for today&apos;s cost per year.</source>
        <translation>現在の検査に1か月でかかる費用で、見逃しによる費用は含めません。現在の年間費用の計算に必要です。</translation>
    </message>
    <message>
        <source>Today&apos;s miss rate</source>
        <translation>現在の見逃し率</translation>
    </message>
    <message>
        <source>The share of defective parts that pass your present inspection. It is needed for today&apos;s cost per year.</source>
        <translation>不良品のうち、現在の検査で見逃している割合です。現在の年間費用の計算に必要です。</translation>
    </message>
    <message>
        <source>USD</source>
        <comment>usual currency of this language&apos;s readers</comment>
        <translation>円</translation>
    </message>
    <message>
        <source>Prices</source>
        <translation>単価</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>通貨</translation>
    </message>
    <message>
        <source>The currency of all prices. Amounts are not converted.</source>
        <translation>すべての単価に共通の通貨です。金額は換算されません。</translation>
    </message>
    <message>
        <source>JPY</source>
        <translation>円</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>適用</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>%1: “%2” was not accepted. Enter a number from 0 to %3.</source>
        <translation>%1：「%2」は使えません。0から%3までの数を入力してください。</translation>
    </message>
    <message>
        <source>How many parts all sites together inspect per month.</source>
        <translation>全拠点の合計で、1か月に検査する製品の数です。</translation>
    </message>
    <message>
        <source>The prices give the cost per year and the cheapest false-alarm rate. They are saved with this study.</source>
        <translation>単価から、年間費用と、費用が最小になる過検出率を求めます。単価はこの導入評価と一緒に保存されます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ProblemView</name>
    <message>
        <source>The defects that each factory has seen</source>
        <translation>各工場にある不良画像</translation>
    </message>
    <message>
        <source>Never seen</source>
        <translation>画像なし</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RaceCard</name>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>to reach %1</source>
        <translation>%1到達までの時間</translation>
    </message>
    <message>
        <source>and not yet at %1</source>
        <translation>%1に未到達</translation>
    </message>
    <message>
        <source>of the time waiting</source>
        <translation>待ち時間の割合</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Each row is a site. A block is one step of training, and gray is waiting.</source>
        <translation>1行が1拠点です。1ブロックが学習の1ステップ、灰色は待ち時間です。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RecentFiles</name>
    <message>
        <source>Study of %1 (%2)</source>
        <translation>%1の導入評価（%2）</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ReportDialog</name>
    <message>
        <source>Open</source>
        <translation>開く</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>報告書</translation>
    </message>
    <message>
        <source>Excel workbook (*.xlsx)</source>
        <translation>Excelブック (*.xlsx)</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>表題</translation>
    </message>
    <message>
        <source>Author</source>
        <translation>作成者</translation>
    </message>
    <message>
        <source>Company</source>
        <translation>会社・部署</translation>
    </message>
    <message>
        <source>Save to</source>
        <translation>保存先</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>名前を付けて保存…</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>言語</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Make the report</source>
        <translation>報告書を作成</translation>
    </message>
    <message>
        <source>Anyone who receives the file can see them.</source>
        <translation>ファイルを受け取った人は、これらの画像を閲覧できます。</translation>
    </message>
    <message>
        <source>PDF, for printing and sharing</source>
        <translation>PDF（印刷・配布用）</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>形式</translation>
    </message>
    <message>
        <source>Excel workbook, for further analysis</source>
        <translation>Excelブック（集計用）</translation>
    </message>
    <message>
        <source>Saved the report to %1.</source>
        <translation>報告書を%1に保存しました。</translation>
    </message>
    <message>
        <source>Study-report_%1_%2</source>
        <translation>導入評価報告書_%1_%2</translation>
    </message>
    <message>
        <source>Include the example images</source>
        <translation>画像の例を載せる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ReviewList</name>
    <message>
        <source>Samples</source>
        <translation>サンプル</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ReviewListModel</name>
    <message>
        <source>The file has changed</source>
        <translation>ファイルが変更されています</translation>
    </message>
    <message>
        <source>The file is missing</source>
        <translation>ファイルがありません</translation>
    </message>
    <message>
        <source>left out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>%1 (was %2)</source>
        <translation>%2→%1</translation>
    </message>
    <message>
        <source>%1, but the model says %2</source>
        <translation>%1（モデルの判定は%2）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ReviewScreen</name>
    <message>
        <source>Are there defects among the most unusual samples?</source>
        <translation>特に変わったサンプルの中に、不良はありませんか。</translation>
    </message>
    <message>
        <source>Is the model wrong, or the label?</source>
        <translation>誤っているのはモデルですか、ラベルですか。</translation>
    </message>
    <message>
        <source>“%1” is missed most often.</source>
        <translation>見逃しが最も多いのは「%1」です。</translation>
    </message>
    <message>
        <source>Missed, by kind</source>
        <translation>種類別の見逃し</translation>
    </message>
    <message>
        <source>%L1 of %L2</source>
        <translation>%L2件中%L1件</translation>
    </message>
    <message>
        <source>Confirm (C)</source>
        <translation>確定 (C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Repeat the study</source>
        <translation>導入評価をやり直す</translation>
    </message>
    <message>
        <source>Site</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>Save as CSV</source>
        <translation>CSVで保存</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選択…</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Lets the exported model judge them. You can also drop them on this page.</source>
        <translation>エクスポートするモデルで判定します。このページにドロップすることもできます。</translation>
    </message>
    <message>
        <source>Saves the list that is shown, with the model’s answers and your labels.</source>
        <translation>表示中の一覧を、モデルの判定とラベルとともに保存します。</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進捗</translation>
    </message>
    <message>
        <source>Drop new files here to let the exported model judge them.</source>
        <translation>新しいファイルをここにドロップすると、エクスポートするモデルで判定します。</translation>
    </message>
    <message>
        <source>Only the images that you confirm join the next study.</source>
        <translation>確定した画像だけが次の導入評価に加わります。</translation>
    </message>
    <message>
        <source>The exported model has judged these:</source>
        <translation>エクスポートするモデルの判定です。</translation>
    </message>
    <message>
        <source>There are none.</source>
        <translation>該当するものはありません。</translation>
    </message>
    <message>
        <source>These corrections apply to the next study:</source>
        <translation>次の導入評価に反映される修正です。</translation>
    </message>
    <message>
        <source>The model was least sure about these:</source>
        <translation>判定の確信が低い順です。</translation>
    </message>
    <message>
        <source>The most unusual come first:</source>
        <translation>通常と異なる度合いが大きい順です。</translation>
    </message>
    <message>
        <source>The model was most wrong about these:</source>
        <translation>判定が大きく外れた順です。</translation>
    </message>
    <message>
        <source>All sites</source>
        <translation>全拠点</translation>
    </message>
    <message>
        <source>All kinds</source>
        <translation>すべての種類</translation>
    </message>
    <message>
        <source>Missed</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>Wrong</source>
        <translation>誤り</translation>
    </message>
    <message>
        <source>False alarms</source>
        <translation>過検出</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>NG判定</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>検出した不良</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>正解</translation>
    </message>
    <message>
        <source>All rows</source>
        <translation>すべての行</translation>
    </message>
    <message>
        <source>All images</source>
        <translation>すべての画像</translation>
    </message>
    <message>
        <source>New rows</source>
        <translation>新しい行</translation>
    </message>
    <message>
        <source>New images</source>
        <translation>新しい画像</translation>
    </message>
    <message>
        <source>Changed by you</source>
        <translation>修正済み</translation>
    </message>
    <message>
        <source>Try the model on new samples.</source>
        <translation>新しいサンプルでモデルを試せます。</translation>
    </message>
    <message>
        <source>Add new rows…</source>
        <translation>新しい行を追加…</translation>
    </message>
    <message>
        <source>Add new images…</source>
        <translation>新しい画像を追加…</translation>
    </message>
    <message>
        <source>Your files are not touched.</source>
        <translation>元のファイルは変更されません。</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>変更できませんでした。%1</translation>
    </message>
    <message>
        <source>From which site are they?</source>
        <translation>どの拠点のものですか。</translation>
    </message>
    <message>
        <source>Images that the study has already: %L1.</source>
        <translation>導入評価にすでに含まれている画像が%L1枚あります。</translation>
    </message>
    <message>
        <source> (and %L1 more)</source>
        <translation>（ほか%L1件）</translation>
    </message>
    <message>
        <source>CSV (*.csv)</source>
        <translation>CSV (*.csv)</translation>
    </message>
    <message>
        <source>%L1 of %L2 defects missed</source>
        <translation>不良%L2件中%L1件を見逃し</translation>
    </message>
    <message>
        <source>%L1 of %L2 wrong</source>
        <translation>%L2枚中%L1枚が誤り</translation>
    </message>
    <message>
        <source>%L1 of %L2 good ones rejected</source>
        <translation>良品%L2件中%L1件を過検出</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>フォルダー</translation>
    </message>
    <message>
        <source>To label a whole folder, choose it, press Ctrl+A, and then the key of its kind.</source>
        <translation>フォルダーごとラベルを付けるには、フォルダーを選び、Ctrl+Aに続けて種類のキーを押します。</translation>
    </message>
    <message>
        <source>All folders</source>
        <translation>すべてのフォルダー</translation>
    </message>
    <message>
        <source>Your files are not touched. Corrections count in the next study with other PCs.</source>
        <translation>元のファイルは変更されません。修正は、ほかのPCとの次回の導入評価に反映されます。</translation>
    </message>
    <message>
        <source>Adds the selected images to the next study, with the label of their folder or else the model’s answer. Ctrl+A selects all.</source>
        <translation>選択した画像を次の導入評価に加えます。ラベルはフォルダーに従い、なければモデルの判定を採用します。Ctrl+Aですべて選択できます。</translation>
    </message>
    <message>
        <source>Start a log, or choose one to continue</source>
        <translation>ログの新規作成、または追記するログの選択</translation>
    </message>
    <message>
        <source>Watch a folder…</source>
        <translation>フォルダーを監視…</translation>
    </message>
    <message>
        <source>Judges each image as a camera’s software saves it, and adds a row to a CSV file.</source>
        <translation>カメラのソフトウェアが保存した画像を順次判定し、CSVファイルに1行ずつ追加します。</translation>
    </message>
    <message>
        <source>Watch a folder</source>
        <translation>フォルダーを監視</translation>
    </message>
    <message>
        <source>This folder holds several sites, and each has its own threshold. Choose the folder of one.</source>
        <translation>このフォルダーには複数の拠点があり、判定しきい値は拠点ごとに異なります。1つの拠点のフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>From which site are the rows that name none?</source>
        <translation>拠点の記載がない行は、どの拠点のものですか。</translation>
    </message>
    <message>
        <source>The model rejects %L1 of %L2</source>
        <translation>モデルのNG判定は%L2件中%L1件</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RuleSession</name>
    <message>
        <source>Your rule, version %1</source>
        <translation>自作ルール 第%1版</translation>
    </message>
    <message>
        <source>%1, version %2</source>
        <translation>%1 第%2版</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RuleTabs</name>
    <message>
        <source>Workers</source>
        <translation>ネットワーク図</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>ルール</translation>
    </message>
    <message>
        <source>Examples…</source>
        <translation>サンプル…</translation>
    </message>
    <message>
        <source>Versions…</source>
        <translation>履歴…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>開く…</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>The rule, in Lua</source>
        <translation>ルール（Lua）</translation>
    </message>
    <message>
        <source>Tab indents. To leave the editor, press Esc and then Tab.</source>
        <translation>Tabは字下げです。エディターから出るには、Escに続けてTabを押してください。</translation>
    </message>
    <message>
        <source>Printed lines</source>
        <translation>printの出力</translation>
    </message>
    <message>
        <source>What a rule can use</source>
        <translation>ルールで使えるもの</translation>
    </message>
    <message>
        <source>%1, id %2: %3</source>
        <translation>%1 id %2：%3</translation>
    </message>
    <message>
        <source>Each text that you run is kept here.</source>
        <translation>実行したルールがここに残ります。</translation>
    </message>
    <message>
        <source>Open a rule</source>
        <translation>ルールを開く</translation>
    </message>
    <message>
        <source>Rules (*.lua *.json)</source>
        <translation>ルール (*.lua *.json)</translation>
    </message>
    <message>
        <source>Save the rule</source>
        <translation>ルールを保存</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunBar</name>
    <message>
        <source>Pause</source>
        <translation>一時停止</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Synthetic images</source>
        <translation>合成画像</translation>
    </message>
    <message>
        <source>Start, pause or resume (F5)</source>
        <translation>開始、一時停止、再開（F5）</translation>
    </message>
    <message>
        <source>Stop the run and keep its results (Shift+F5)</source>
        <translation>実行を止めて結果を保存します（Shift+F5）</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>再開</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Loading the data… %1</source>
        <translation>データを読み込んでいます… %1</translation>
    </message>
    <message>
        <source>Starting…</source>
        <translation>開始しています…</translation>
    </message>
    <message>
        <source>Training has stopped. Testing and saving the models…</source>
        <translation>学習を止めました。モデルを評価して保存しています…</translation>
    </message>
    <message>
        <source>Paused.</source>
        <translation>一時停止中です。</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>/ %1</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>%1完了</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>再現</translation>
    </message>
    <message>
        <source>Run the selected run again, with the slider changes and faults at the same times</source>
        <translation>選択した実行を、スライダー操作と障害も同じ時刻で再現します</translation>
    </message>
    <message>
        <source>One exchange</source>
        <translation>1回交換</translation>
    </message>
    <message>
        <source>Now running: %1.</source>
        <translation>%1を実行中です。</translation>
    </message>
    <message>
        <source>The two runs met different faults.</source>
        <translation>2つの実行では、起きた障害が異なります。</translation>
    </message>
    <message>
        <source>Both protocols have the same data and faults.</source>
        <translation>どちらの方式も、データと障害は同じです。</translation>
    </message>
    <message>
        <source>Speed ×%1</source>
        <translation>%1倍速</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>How fast simulated time passes. It does not change the result.</source>
        <translation>シミュレーション時間の進む速さです。結果は変わりません。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Speed max.</source>
        <translation>速度最大</translation>
    </message>
    <message>
        <source>The two run in turn, and %1 is next.</source>
        <translation>2つを順番に実行します。次は%1です。</translation>
    </message>
    <message>
        <source>%1 workers share this PC’s cores. Simulated gives each its own PC.</source>
        <translation>%1台のワーカーがこのPCのコアを共有します。「シミュレーション」では、それぞれに専用のPCを模擬します。</translation>
    </message>
    <message>
        <source>%1 per step</source>
        <translation>1ステップ%1</translation>
    </message>
    <message>
        <source>%1 on 1 core</source>
        <translation>1コアで%1</translation>
    </message>
    <message>
        <source>%1 on %2 cores</source>
        <translation>%2コアで%1</translation>
    </message>
    <message>
        <source>This PC could not keep the pace. For a fair race, set Pace to Simulated.</source>
        <translation>このPCの処理が追いつきませんでした。公平に比べるには、「ペース」を「シミュレーション」にしてください。</translation>
    </message>
    <message>
        <source>Scheduled for the next run: %1. All settings can remove that.</source>
        <translation>次の実行には、予定された障害があります：%1。「すべての設定」で削除できます。</translation>
    </message>
    <message>
        <source>%1 (Others have changed at the same instant.)</source>
        <translation>%1（同じ瞬間に、ほかのPCも変化しています）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunExporter</name>
    <message>
        <source>This run has no trained model. Start a run that trains one.</source>
        <translation>この実行には学習済みモデルがありません。モデルを学習する実行を開始してください。</translation>
    </message>
    <message>
        <source>Export the model</source>
        <translation>モデルをエクスポート</translation>
    </message>
    <message>
        <source>ONNX model (*.onnx)</source>
        <translation>ONNXモデル (*.onnx)</translation>
    </message>
    <message>
        <source>Export the metrics</source>
        <translation>指標をエクスポート</translation>
    </message>
    <message>
        <source>CSV table (*.csv)</source>
        <translation>CSVファイル (*.csv)</translation>
    </message>
    <message>
        <source>Excel workbook (*.xlsx)</source>
        <translation>Excelブック (*.xlsx)</translation>
    </message>
    <message>
        <source>Export the report</source>
        <translation>レポートの保存</translation>
    </message>
    <message>
        <source>PDF report (*.pdf)</source>
        <translation>PDFレポート (*.pdf)</translation>
    </message>
    <message>
        <source>Charts as PNG (*.png)</source>
        <translation>グラフのPNG画像 (*.png)</translation>
    </message>
    <message>
        <source>Charts as SVG (*.svg)</source>
        <translation>グラフのSVG画像 (*.svg)</translation>
    </message>
    <message>
        <source>At which site will the model be used?</source>
        <translation>どの拠点でこのモデルを使いますか。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunHistory</name>
    <message>
        <source>%1 could not be deleted.</source>
        <translation>%1を削除できませんでした。</translation>
    </message>
    <message>
        <source>Run #%1: %2</source>
        <translation>実行#%1：%2</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunList</name>
    <message>
        <source>Runs</source>
        <translation>実行の一覧</translation>
    </message>
    <message>
        <source>Restore the settings</source>
        <translation>設定を復元</translation>
    </message>
    <message>
        <source>Draw only these</source>
        <translation>選択した実行だけを表示</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>名前を変更</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>削除…</translation>
    </message>
    <message>
        <source>Remove run #%1?</source>
        <translation>実行#%1を削除しますか？</translation>
    </message>
    <message>
        <source>Remove these %1 runs?</source>
        <translation>選択した%1件の実行を削除しますか？</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>削除</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>This deletes all files of the run folders for good (%1).</source>
        <translation>結果フォルダー内のすべてのファイル（%1）が削除され、元に戻せません。</translation>
    </message>
    <message>
        <source>Remove… (%1 on disk)</source>
        <translation>削除…（ディスク使用量 %1）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunMessages</name>
    <message>
        <source>The run in %1 was interrupted. It can resume from its last checkpoint.</source>
        <translation>%1の実行は中断されています。最後のチェックポイントから再開できます。</translation>
    </message>
    <message>
        <source>Resume the run</source>
        <translation>実行を再開</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunPanel</name>
    <message>
        <source>Inspect model</source>
        <translation>モデルを確認</translation>
    </message>
    <message>
        <source>Was it luck?</source>
        <translation>偶然ではないか</translation>
    </message>
    <message>
        <source>Export model</source>
        <translation>モデルをエクスポート</translation>
    </message>
    <message>
        <source>Export CSV</source>
        <translation>CSVをエクスポート</translation>
    </message>
    <message>
        <source>Repeat it with other seeds, on the simulated clock</source>
        <translation>シードを変えて、シミュレーションで繰り返します</translation>
    </message>
    <message>
        <source>Save the curves of the checked runs in one table</source>
        <translation>チェックした実行の曲線を、1つの表に保存します</translation>
    </message>
    <message>
        <source>Save the curves of each worker of the checked runs in one table</source>
        <translation>チェックした実行のPC別の曲線を、1つの表に保存します</translation>
    </message>
    <message>
        <source>CSV per worker</source>
        <translation>PC別のCSV</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>エクスポート…</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>報告書</translation>
    </message>
    <message>
        <source>Save a report on the selected run</source>
        <translation>選択した実行の報告書を保存します</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunSession</name>
    <message>
        <source>No other PC is connected. Wait for them, or use this PC alone.</source>
        <translation>ほかのPCが接続されていません。接続を待つか、このPCだけで使ってください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunTable</name>
    <message>
        <source>Distance from the true mean</source>
        <translation>真の平均からのずれ</translation>
    </message>
    <message>
        <source>Divergence</source>
        <translation>ばらつき</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>実行</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>通信量</translation>
    </message>
    <message>
        <source>Idle time</source>
        <translation>待ち時間の割合</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Time to %1</source>
        <translation>目標%1までの時間</translation>
    </message>
    <message>
        <source>Traffic to %1</source>
        <translation>%1到達の通信量</translation>
    </message>
    <message>
        <source>A double click restores the settings, and F2 renames the run.</source>
        <translation>ダブルクリックで設定を復元し、F2キーで名前を変更します。</translation>
    </message>
    <message>
        <source>This run has other data. Select it to draw the runs that use its data.</source>
        <translation>データが異なる実行です。選択すると、そのデータでの実行をグラフに表示します。</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>unfinished</source>
        <translation>未完了</translation>
    </message>
    <message>
        <source>What the workers’ messages have put on the links.</source>
        <translation>ワーカーのメッセージが回線を流れた量です。</translation>
    </message>
    <message>
        <source>The target is reached once it has held on all test samples, before and after an exchange.</source>
        <translation>交換の前後ともテストデータ全体で目標を満たしたときに、到達とみなします。</translation>
    </message>
    <message>
        <source>Missed defects</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>The charts have room for %1 runs. Select this one to draw it. An export has all checked runs.</source>
        <translation>グラフに表示できる実行は%1件までです。この実行を表示するには、行を選択してください。エクスポートには、チェックしたすべての実行が含まれます。</translation>
    </message>
    <message>
        <source>diverged</source>
        <translation>発散</translation>
    </message>
    <message>
        <source>The share of the time for which a worker waits for others.</source>
        <translation>PCがほかのPCを待っていた時間の割合です。</translation>
    </message>
    <message>
        <source>%1 in all</source>
        <translation>合計%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SamplePanel</name>
    <message>
        <source>Heat map (H)</source>
        <translation>ヒートマップ (H)</translation>
    </message>
    <message>
        <source>It really is:</source>
        <translation>正しい種類：</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>テスト対象外</translation>
    </message>
    <message>
        <source>Model: %1</source>
        <translation>モデル：%1</translation>
    </message>
    <message>
        <source>Other kind…</source>
        <translation>ほかの種類…</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Other kind</source>
        <translation>ほかの種類</translation>
    </message>
    <message>
        <source>Choose a kind, or name a new one:</source>
        <translation>種類を選ぶか、新しい名前を入力してください。</translation>
    </message>
    <message>
        <source>score %1, threshold %2</source>
        <translation>スコア%1、判定しきい値%2</translation>
    </message>
    <message>
        <source>%1 above the threshold</source>
        <translation>しきい値より%1高い</translation>
    </message>
    <message>
        <source>%1 below the threshold</source>
        <translation>しきい値より%1低い</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ScenarioIoTr</name>
    <message>
        <source>%1 is not a run folder: it has no scenario.json. Choose the output folder of a run, or a scenario file.</source>
        <translation>%1にはscenario.jsonがありません。結果フォルダーか、シナリオファイルを選択してください。</translation>
    </message>
    <message>
        <source>%1 is not a regular file. Choose a scenario file (JSON) or a run folder.</source>
        <translation>%1は通常のファイルではありません。シナリオファイル（JSON）か、結果フォルダーを選択してください。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1を読み込めません：%2。</translation>
    </message>
    <message>
        <source>%1 is not a valid scenario. %2</source>
        <translation>%1はシナリオとして開けません。%2</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SettingsSheet</name>
    <message>
        <source>No setting of this experiment matches the search.</source>
        <translation>この実験には、検索に一致する設定がありません。</translation>
    </message>
    <message>
        <source>All settings</source>
        <translation>すべての設定</translation>
    </message>
    <message>
        <source>Search settings</source>
        <translation>設定を検索</translation>
    </message>
    <message>
        <source>Changes apply to the next run. Those that have a slider also act on this one.</source>
        <translation>変更は次の実行に適用されます。スライダーのある設定は現在の実行にも反映されます。</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>リセット</translation>
    </message>
    <message>
        <source>Restores the settings with which the experiment was opened.</source>
        <translation>実験を開いたときの設定に戻します。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>General</source>
        <translation>全般</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>ワーカー</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>プロトコル</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>トポロジー</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>ネットワーク</translation>
    </message>
    <message>
        <source>Scheduled faults</source>
        <translation>予定された障害</translation>
    </message>
    <message>
        <source>Data distribution</source>
        <translation>データの分布</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>データ</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>モデル</translation>
    </message>
    <message>
        <source>Training</source>
        <translation>学習</translation>
    </message>
    <message>
        <source>Stop conditions</source>
        <translation>終了条件</translation>
    </message>
    <message>
        <source>Evaluation and recording</source>
        <translation>評価と記録</translation>
    </message>
    <message>
        <source>PCs</source>
        <translation>PC</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyProgress</name>
    <message>
        <source>Less than a minute left</source>
        <translation>残り1分未満</translation>
    </message>
    <message>
        <source>About %1 min left</source>
        <translation>残り約%1分</translation>
    </message>
    <message>
        <source>Saving what has been trained so far…</source>
        <translation>ここまでの学習を保存しています…</translation>
    </message>
    <message>
        <source>Reading the data…</source>
        <translation>データを読み込んでいます…</translation>
    </message>
    <message>
        <source>Progress of the study</source>
        <translation>導入評価の進捗</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中断</translation>
    </message>
    <message>
        <source>Stops the study. What has been trained is kept, and you can resume later.</source>
        <translation>導入評価を中断します。学習済みの結果は保存され、あとで再開できます。</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>再開</translation>
    </message>
    <message>
        <source>Continues the study where it stopped. The data must still be in the same place.</source>
        <translation>導入評価を続きから再開します。データが元の場所にある必要があります。</translation>
    </message>
    <message>
        <source>The study is unfinished.</source>
        <translation>導入評価は完了していません。</translation>
    </message>
    <message>
        <source>Training…</source>
        <translation>学習しています…</translation>
    </message>
    <message>
        <source>Waiting for the other PCs…</source>
        <translation>ほかのPCを待っています…</translation>
    </message>
    <message>
        <source>Withdraw</source>
        <translation>同意を撤回</translation>
    </message>
    <message>
        <source>Takes back this site’s consent. The study ends for all sites.</source>
        <translation>この拠点の同意を撤回します。導入評価はすべての拠点で終了します。</translation>
    </message>
    <message>
        <source>If this site withdraws, the study ends for all sites, without a result.</source>
        <translation>同意を撤回すると、すべての拠点で導入評価が終了し、結果は得られません。</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>実行を続ける</translation>
    </message>
    <message>
        <source>The study waits for this PC.</source>
        <translation>導入評価はこのPCの復旧を待っています。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyScreen</name>
    <message>
        <source>Make a report</source>
        <translation>報告書を作成</translation>
    </message>
    <message>
        <source>Writes a report for management or an Excel workbook. Its first page is this page.</source>
        <translation>経営層向けの報告書、またはExcelブックを作成します。1ページ目はこの画面と同じ内容です。</translation>
    </message>
    <message>
        <source>Watch it train</source>
        <translation>学習の様子を見る</translation>
    </message>
    <message>
        <source>Reading the study…</source>
        <translation>導入評価を読み込んでいます…</translation>
    </message>
    <message>
        <source>Starts another study that trains a whole network. It takes longer, and is better on some data. This study stays in File ▸ Recent.</source>
        <translation>ネットワーク全体を学習する導入評価を新しく始めます。時間はかかりますが、データによっては良くなります。今回の結果は「ファイル」メニューから開けます。</translation>
    </message>
    <message>
        <source>Repeat with a neural network</source>
        <translation>ニューラルネットワークでやり直す</translation>
    </message>
    <message>
        <source>Every model is tested on parts that it has not seen.</source>
        <translation>どのモデルも、学習していない部品でテストします。</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>見直し</translation>
    </message>
    <message>
        <source>Starts another study that shrinks the images half as much, so that smaller defects stay visible. Its model takes about five times as long per image. This study stays in File ▸ Recent.</source>
        <translation>画像の縮小を半分に抑えて、導入評価をやり直します。より小さな欠陥が見えるようになりますが、1枚あたりの判定時間は約5倍になります。今回の結果は、「ファイル」メニューの履歴から開けます。</translation>
    </message>
    <message>
        <source>Repeat in more detail</source>
        <translation>高解像度で再評価</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>Ask the other PCs again</source>
        <translation>ほかのPCにもう一度依頼</translation>
    </message>
    <message>
        <source>Replays the study&apos;s first fold in the Lab, where you can change it. The study&apos;s results do not change.</source>
        <translation>導入評価の最初の分割をラボで再生します。設定を変えて試せます。導入評価の結果は変わりません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyView</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>Evidence and assumptions</source>
        <translation>根拠と前提</translation>
    </message>
    <message>
        <source>Next step.</source>
        <translation>次のステップ：</translation>
    </message>
    <message>
        <source>Results per site, evidence and assumptions</source>
        <translation>拠点別の結果、根拠と前提</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TablePreview</name>
    <message>
        <source>Sheet</source>
        <translation>シート</translation>
    </message>
    <message>
        <source>Header row</source>
        <translation>見出し行</translation>
    </message>
    <message>
        <source>Delimiter</source>
        <translation>区切り文字</translation>
    </message>
    <message>
        <source>comma</source>
        <translation>カンマ</translation>
    </message>
    <message>
        <source>semicolon</source>
        <translation>セミコロン</translation>
    </message>
    <message>
        <source>tab</source>
        <translation>タブ</translation>
    </message>
    <message>
        <source>Decimal sign</source>
        <translation>小数点</translation>
    </message>
    <message>
        <source>point (1.5)</source>
        <translation>ピリオド（1.5）</translation>
    </message>
    <message>
        <source>comma (1,5)</source>
        <translation>カンマ（1,5）</translation>
    </message>
    <message>
        <source>Encoding</source>
        <translation>文字コード</translation>
    </message>
    <message>
        <source>Preview of the table</source>
        <translation>表のプレビュー</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>役割</translation>
    </message>
    <message>
        <source>image file</source>
        <translation>画像ファイル</translation>
    </message>
    <message>
        <source>input (category)</source>
        <translation>入力（カテゴリ）</translation>
    </message>
    <message>
        <source>input</source>
        <translation>入力</translation>
    </message>
    <message>
        <source>class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>site</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>part or lot</source>
        <translation>個体・ロット</translation>
    </message>
    <message>
        <source>training or test</source>
        <translation>学習・テストの区分</translation>
    </message>
    <message>
        <source>not used</source>
        <translation>使用しない</translation>
    </message>
    <message>
        <source>Role of %1</source>
        <translation>「%1」の役割</translation>
    </message>
    <message>
        <source>product</source>
        <translation>品種</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TableRow</name>
    <message>
        <source>Row %1</source>
        <extracomment>A row of a table, by its number in the spreadsheet</extracomment>
        <translation>%1行目</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ThresholdPanel</name>
    <message>
        <source>Reset</source>
        <translation>リセット</translation>
    </message>
    <message>
        <source>Missed defects</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>False alarms</source>
        <translation>過検出</translation>
    </message>
    <message>
        <source>Cost of errors per year</source>
        <translation>誤判定による年間費用</translation>
    </message>
    <message>
        <source>The more good parts the model may reject, the fewer defects it misses.</source>
        <translation>過検出を多く許すほど、不良の見逃しは減ります。</translation>
    </message>
    <message>
        <source>Balanced accuracy</source>
        <translation>クラス平均正解率</translation>
    </message>
    <message>
        <source>False alarms to expect</source>
        <translation>見込まれる過検出</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>Cost per year, all sites</source>
        <translation>全拠点の年間費用</translation>
    </message>
    <message>
        <source>Reject %1 of the good parts (score from %2)</source>
        <translation>良品の%1を過検出（スコア%2以上）</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>未テスト</translation>
    </message>
    <message>
        <source>%L1 of %L2 (expect %3 to %4)</source>
        <translation>%L2件中%L1件（見込み%3～%4）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TimeChart</name>
    <message>
        <source>target %1</source>
        <translation>目標%1</translation>
    </message>
    <message>
        <source>The wheel or + and − zoom, dragging or Shift with the arrow keys pans, and 0 resets. A double click or Enter enlarges a chart.</source>
        <translation>ホイールまたは+キーと−キーでズーム、ドラッグまたはShift+矢印キーで移動、0キーで元に戻します。ダブルクリックまたはEnterキーで、グラフを大きく表示します。</translation>
    </message>
    <message>
        <source>Reset zoom</source>
        <translation>ズームを解除</translation>
    </message>
</context>
<context>
    <name>gossip::ui::Timeline</name>
    <message>
        <source>Timeline</source>
        <translation>タイムライン</translation>
    </message>
    <message>
        <source>Each row is a worker, each block is one step, and gray is waiting. At most eight workers are shown.</source>
        <translation>各行が1台のPC、各ブロックが1ステップ、灰色が待ち時間です。最大8台を表示します。</translation>
    </message>
    <message>
        <source>%1: %2 waiting in the last %3 s</source>
        <translation>%1：直近%3秒の待ち時間%2</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TopRow</name>
    <message>
        <source>Lab</source>
        <translation>ラボ</translation>
    </message>
    <message>
        <source>Your data</source>
        <translation>お手持ちのデータ</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>教材</translation>
    </message>
    <message>
        <source>Guided demo</source>
        <translation>ガイド付きデモ</translation>
    </message>
    <message>
        <source>Other PCs</source>
        <translation>ほかのPC</translation>
    </message>
    <message>
        <source>Looking for the leading PC…</source>
        <translation>リーダーのPCを探しています…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TrainingDialog</name>
    <message>
        <source>Training settings</source>
        <translation>学習の設定</translation>
    </message>
    <message>
        <source>Merge classes</source>
        <translation>クラスの統合</translation>
    </message>
    <message>
        <source>Class in the data</source>
        <translation>データ内のクラス</translation>
    </message>
    <message>
        <source>Counts as</source>
        <translation>統合後のクラス</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Give classes the same name to merge them. Clear a name to leave the class out.</source>
        <translation>同じ名前を付けたクラスは統合されます。名前を空にしたクラスは使用しません。</translation>
    </message>
    <message>
        <source>Image size</source>
        <translation>画像サイズ</translation>
    </message>
    <message>
        <source>%1 (auto)</source>
        <translation>%1（自動）</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自動</translation>
    </message>
    <message>
        <source>False alarms</source>
        <translation>過検出</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ViewMenu</name>
    <message>
        <source>&amp;View</source>
        <translation>表示(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>テーマ(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;System default</source>
        <translation>システムの設定に従う(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>ライト(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>ダーク(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>言語(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>全画面表示(&amp;F)</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WatchScreen</name>
    <message>
        <source>Verdict</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>Stop watching</source>
        <translation>監視を停止</translation>
    </message>
    <message>
        <source>Watching %1 with the model of %2. The log is %3.</source>
        <translation>%1を監視中です。モデル：%2、ログ：%3</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>待機中</translation>
    </message>
    <message>
        <source>No. %L1</source>
        <translation>No. %L1</translation>
    </message>
    <message>
        <source>Unreadable</source>
        <translation>読込不可</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>score %1, threshold %2</source>
        <translation>スコア%1、判定しきい値%2</translation>
    </message>
    <message>
        <source>Classified</source>
        <translation>判定済み</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>No image has been judged yet.</source>
        <translation>判定した画像はまだありません。</translation>
    </message>
    <message>
        <source>This is taking unusually long. If the folder or the log is on a network drive, check the connection.</source>
        <translation>処理に時間がかかっています。フォルダーやログがネットワークドライブにある場合は、接続を確認してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WindowContent</name>
    <message>
        <source>&amp;Help</source>
        <translation>ヘルプ(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>マニュアル(&amp;M)</translation>
    </message>
    <message>
        <source>The manual could not be opened in a web browser. To save it as web pages, run: gossiplab --manual FOLDER</source>
        <translation>マニュアルをWebブラウザーで開けませんでした。Webページとして保存するには、次のコマンドを実行してください：gossiplab --manual FOLDER</translation>
    </message>
    <message>
        <source>&amp;About Gossip Lab</source>
        <translation>Gossip Labについて(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Model…</source>
        <translation>モデル(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;CSV…</source>
        <translation>CSV(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Report…</source>
        <translation>報告書(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Comparison…</source>
        <translation>比較結果(&amp;C)…</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>保存しました：%1</translation>
    </message>
    <message>
        <source>CSV of each &amp;worker…</source>
        <translation>PC別のCSV(&amp;W)…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkerMap</name>
    <message>
        <source>Map of the workers</source>
        <translation>ネットワーク図</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Write the manual as HTML to FOLDER and exit.</source>
        <translation>マニュアルをHTML形式でFOLDERに出力して終了します。</translation>
    </message>
    <message>
        <source>The scenario file, results folder or data to open.</source>
        <translation>開くシナリオファイル、結果フォルダー、またはデータです。</translation>
    </message>
    <message>
        <source>To start a lesson, use: gossiplab --lesson ID</source>
        <translation>教材は次の形式で指定してください：gossiplab --lesson ID</translation>
    </message>
    <message>
        <source>Start a lesson, given by its name (such as 04-gossip) or its folder.</source>
        <translation>名前（例：04-gossip）またはフォルダーで指定した教材を開始します。</translation>
    </message>
</context>
</TS>
