<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ja_JP">
<context>
    <name>CsvChoice</name>
    <message>
        <source>Write CSV files for Excel</source>
        <translation>CSVをExcel用に書き出す</translation>
    </message>
</context>
<context>
    <name>engine</name>
    <message>
        <source>Plants</source>
        <translation>拠点（工場）</translation>
    </message>
    <message>
        <source>Divides the workers evenly into so many plants and names them A-1, A-2, … 0: no plants.</source>
        <translation>計算機をこの数の拠点に等しく分け、A-1、A-2… と名付けます。0：拠点なし。</translation>
    </message>
    <message>
        <source>Workers of each plant</source>
        <translation>拠点ごとの計算機</translation>
    </message>
    <message>
        <source>Which workers, counted from 0, share a site: A: 0-3; B: 4-7.</source>
        <translation>同じ拠点にある計算機の番号（0から数えます）。例&#x3000;A: 0-3; B: 4-7</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>One for each worker, with commas between; empty: their numbers.</source>
        <translation>計算機ごとに1つ、コンマで区切ります。空欄なら番号になります。</translation>
    </message>
    <message>
        <source>Classes of each plant</source>
        <translation>拠点ごとの種類</translation>
    </message>
    <message>
        <source>Which classes, counted from 0, each plant&apos;s pictures show: A: 0-4; B: 5-9.</source>
        <translation>各拠点の画像に写る種類の番号（0から数えます）。例&#x3000;A: 0-4; B: 5-9</translation>
    </message>
    <message>
        <source>Rate drops after epochs</source>
        <translation>学習率を下げる周回</translation>
    </message>
    <message>
        <source>Rising numbers with commas between, e.g. 11, 13.</source>
        <translation>小さい順にコンマで区切ります。例&#x3000;11, 13</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 を読めません：%2</translation>
    </message>
    <message>
        <source>%1 is cut off in the middle of its gzip data; copy or download it again</source>
        <translation>%1 は途中で切れています（gzip）。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1 has damaged gzip data; copy or download it again</source>
        <translation>%1 の圧縮データ（gzip）が壊れています。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>There is no file %1</source>
        <translation>ファイル %1 がありません</translation>
    </message>
    <message>
        <source>%1 is not a file</source>
        <translation>%1 はファイルではありません</translation>
    </message>
    <message>
        <source>Not enough memory to read %1</source>
        <translation>%1 を読むにはメモリが足りません</translation>
    </message>
    <message>
        <source>There is no file %1 or %1.gz in %2</source>
        <translation>%2 に %1 も %1.gz もありません</translation>
    </message>
    <message>
        <source>%1 holds %2 pictures but %3 holds %4 labels; they do not belong together</source>
        <translation>%1 の画像は%2枚、%3 のラベルは%4個です。組になるファイルではありません</translation>
    </message>
    <message>
        <source>%1: training and test pictures differ in size</source>
        <translation>%1：学習用とテスト用で画像の大きさが違います</translation>
    </message>
    <message>
        <source>Fashion-MNIST (clothing, 10 classes)</source>
        <translation>Fashion-MNIST（衣料品、10種類）</translation>
    </message>
    <message>
        <source>70,000 grey pictures of clothes, 28 × 28 pixels, by Zalando Research. The usual first test of a picture classifier.</source>
        <translation>衣料品の白黒画像7万枚（28×28画素、Zalando Research）。画像を見分ける学習の最初の試しによく使われます。</translation>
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
        <source>Install the package dataset-fashion-mnist (Debian, Ubuntu), or put the four IDX files into the folder fashion-mnist of a folder that the environment variable GOSSIPLAB_DATA names.</source>
        <translation>パッケージ dataset-fashion-mnist（Debian、Ubuntu）を入れるか、環境変数 GOSSIPLAB_DATA が指すフォルダーの中の fashion-mnist に4つのIDXファイルを置いてください。</translation>
    </message>
    <message>
        <source>Stripes (generated, 4 classes)</source>
        <translation>しま模様（自動生成、4種類）</translation>
    </message>
    <message>
        <source>2,500 small noisy pictures of stripes in four directions, made by the program itself. Needs no files and trains in seconds.</source>
        <translation>4方向のしま模様の小さな画像2,500枚を、このプログラムが作ります。ファイルは要らず、数秒で学習できます。</translation>
    </message>
    <message>
        <source>The files of Fashion-MNIST were not found. Install the package dataset-fashion-mnist (Debian, Ubuntu), or put the four IDX files into the folder fashion-mnist of a folder that the environment variable GOSSIPLAB_DATA names.</source>
        <translation>Fashion-MNIST のファイルが見つかりません。パッケージ dataset-fashion-mnist（Debian、Ubuntu）を入れるか、環境変数 GOSSIPLAB_DATA が指すフォルダーの中の fashion-mnist に4つのIDXファイルを置いてください。</translation>
    </message>
    <message>
        <source>Not enough memory for the data set; set dataset.train_limit</source>
        <translation>データを読むメモリが足りません。dataset.train_limit で枚数を減らしてください</translation>
    </message>
    <message>
        <source>%1 ends too early: it holds less than its header says; copy or download it again</source>
        <translation>%1 は途中で終わっています（先頭に書かれた数より少ない）。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1: pictures of %2 × %3 pixels are not possible; each side may have 1 to %4</source>
        <translation>%1：%2×%3画素の画像は使えません。縦横それぞれ1～%4画素です</translation>
    </message>
    <message>
        <source>%1 is empty: its header says 0 entries</source>
        <translation>%1 は空です（0件と書かれています）</translation>
    </message>
    <message>
        <source>%1 is not an IDX file of pictures: it starts with %2 instead of %3</source>
        <translation>%1 は画像のIDXファイルではありません（先頭が %3 でなく %2 です）</translation>
    </message>
    <message>
        <source>%1 is not an IDX file of labels: it starts with %2 instead of %3</source>
        <translation>%1 はラベルのIDXファイルではありません（先頭が %3 でなく %2 です）</translation>
    </message>
    <message>
        <source>%1 holds %2 MB, more than the %3 MB that are read into memory; set a limit of pictures</source>
        <translation>%1 は%2 MBあり、読み込める%3 MBを超えます。枚数の上限を決めてください</translation>
    </message>
    <message>
        <source>%1 holds more than its header says; it is damaged or another file&apos;s</source>
        <translation>%1 には先頭に書かれた数より多くのデータがあります。壊れているか、別のファイルのものです</translation>
    </message>
    <message>
        <source>%1: label %2 of picture %3 is out of range; the %4 classes have labels 0 to %5</source>
        <translation>%1：画像%3のラベル%2は範囲外です。%4種類のラベルは0～%5です</translation>
    </message>
    <message>
        <source>Loading the data set was cancelled</source>
        <translation>データの読み込みを取りやめました</translation>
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
        <source>%1: %2; choose another place</source>
        <translation>%1：%2。別の場所を選んでください</translation>
    </message>
    <message>
        <source>%1: %2; free some space or choose another disk</source>
        <translation>%1：%2。空きを増やすか、別のディスクを選んでください</translation>
    </message>
    <message>
        <source>%1: %2; choose a folder that you may write to</source>
        <translation>%1：%2。書き込めるフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1: %2; its folder does not exist or was removed</source>
        <translation>%1：%2。フォルダーがないか、消されています</translation>
    </message>
    <message>
        <source>dataset.partition.shards_per_worker: %1 shards for each of %2 workers are more than the %3 training pictures; use fewer shards or workers</source>
        <translation>dataset.partition.shards_per_worker：%1個×%2台は学習用画像%3枚より多くなります。個数か台数を減らしてください</translation>
    </message>
    <message>
        <source>dataset.partition.labels_per_worker: %1 is more than the %2 classes of the data set</source>
        <translation>dataset.partition.labels_per_worker：%1はデータの種類の数%2より多くなっています</translation>
    </message>
    <message>
        <source>dataset.partition.classes: there is no group &quot;%1&quot; in workers.groups</source>
        <translation>dataset.partition.classes：拠点「%1」は workers.groups にありません</translation>
    </message>
    <message>
        <source>dataset.partition.classes.%1: class %2 does not exist; the data set has classes 0 to %3</source>
        <translation>dataset.partition.classes.%1：種類%2はありません。データの種類は0～%3です</translation>
    </message>
    <message>
        <source>%1 training pictures are too few for %2 workers; each needs at least one</source>
        <translation>学習用画像%1枚は%2台には少なすぎます。1台に1枚以上が必要です</translation>
    </message>
    <message>
        <source>The model cannot be written as ONNX: %1</source>
        <translation>モデルをONNXで書き出せません：%1</translation>
    </message>
    <message>
        <source>Writing the model would replace %1, which does not belong to a model. Move that file or choose another name.</source>
        <translation>モデルを書き出すと、モデルとは関係のないファイル %1 を上書きしてしまいます。そのファイルを移動するか、別の名前を指定してください。</translation>
    </message>
    <message>
        <source>The run folder %1 cannot be created: %2; choose another place</source>
        <translation>実験フォルダー %1 を作れません：%2。別の場所を選んでください</translation>
    </message>
    <message>
        <source>The run folder %1 is not empty; a run overwrites nothing, so choose a new or an empty folder</source>
        <translation>実験フォルダー %1 は空ではありません。実験は上書きをしないので、新しいフォルダーか空のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>One linear layer: softmax regression. The fastest, and convex.</source>
        <translation>1層だけのソフトマックス回帰。最も速く、解は1つに決まります（凸）。</translation>
    </message>
    <message>
        <source>Two hidden layers of 256 and 128 units, no convolutions.</source>
        <translation>中間層2つ（256と128）。畳み込みはありません。</translation>
    </message>
    <message>
        <source>Small convolutional network (LeNet-5) for pictures of about 28 × 28 pixels.</source>
        <translation>28×28画素ほどの画像に向く、小さな畳み込みネットワーク（LeNet-5）。</translation>
    </message>
    <message>
        <source>Seven-layer convolutional network of the EASGD paper, for colour pictures of about 28 × 28 pixels.</source>
        <translation>EASGDの論文で使われた7層の畳み込みネットワーク。28×28画素ほどのカラー画像に向きます。</translation>
    </message>
    <message>
        <source>model.id &quot;%1&quot; is unknown; known are %2, or give model.layers.</source>
        <translation>model.id「%1」はありません。使えるのは %2 です。model.layers で層を並べることもできます。</translation>
    </message>
    <message>
        <source>The data set has %1 classes; at least 2 are needed to tell pictures apart.</source>
        <translation>データの種類が%1つです。見分けるには2種類以上が必要です。</translation>
    </message>
    <message>
        <source>A batch of %1 pictures is not possible with this model: at least 1 and at most %2 fit into memory. Choose a smaller batch or a smaller model.</source>
        <translation>このモデルでは1回%1枚にできません。メモリに入るのは1～%2枚です。1回の枚数を減らすか、小さいモデルを選んでください。</translation>
    </message>
    <message>
        <source>The network could not be prepared for this computer: oneDNN says &quot;%1&quot;.</source>
        <translation>このPC用にネットワークを準備できませんでした（oneDNN：%1）。</translation>
    </message>
    <message>
        <source>%1 of the %2 layer is %3; allowed is %4 to %5.</source>
        <translation>%2層の %1 が%3です。使えるのは%4～%5です。</translation>
    </message>
    <message>
        <source>%1: a %2 layer needs pictures, but the layers before it end in a flat vector. Put it before the flatten and linear layers.</source>
        <translation>%1：%2層には画像が必要ですが、前の層で1列に並べ替えられています。flatten層とlinear層より前に置いてください。</translation>
    </message>
    <message>
        <source>%1: the kernel of %2 × %2 pixels is larger than its input of %3 × %4 pixels. Use a smaller kernel, fewer layers before it, or larger pictures.</source>
        <translation>%1：%2×%2画素の窓が入力%3×%4画素より大きくなっています。窓を小さくするか、前の層を減らすか、大きい画像を使ってください。</translation>
    </message>
    <message>
        <source>%1 is %2; allowed is 0 to less than 1 (the share of values dropped).</source>
        <translation>%1 が%2です。使えるのは0以上1未満です（落とす値の割合）。</translation>
    </message>
    <message>
        <source>model.layers has %1 entries; allowed is 1 to %2.</source>
        <translation>model.layers が%1個あります。使えるのは1～%2個です。</translation>
    </message>
    <message>
        <source>model.layers ends with a %1 layer; the last layer must be linear: it gives one value per class.</source>
        <translation>model.layers の最後が%1層です。最後は種類ごとに1つの値を出す linear 層にしてください。</translation>
    </message>
    <message>
        <source>Pictures of %1 × %2 pixels with %3 channels cannot be used: at least one pixel and at most %4 values.</source>
        <translation>%1×%2画素・%3チャンネルの画像は使えません。1画素以上、全部で%4個以下の値にしてください。</translation>
    </message>
    <message>
        <source>model.layers[%1] (%2) makes the network too large: %3 learnable values and %4 values for one picture; allowed are %5 and %6.</source>
        <translation>model.layers[%1]（%2）でネットワークが大きくなりすぎます。学習する値が%3個、画像1枚あたりの値が%4個です。上限は%5個と%6個です。</translation>
    </message>
    <message>
        <source>Exchange probability p</source>
        <translation>情報交換の頻度（交換確率 p）</translation>
    </message>
    <message>
        <source>Gossip (GoSGD)</source>
        <translation>ゴシップ方式（GoSGD）</translation>
    </message>
    <message>
        <source>Every worker trains on its own and now and then pushes its parameters to one random peer. Nobody waits and there is no server.</source>
        <translation>各計算機は自分で学習し、ときどきほかの1台へモデルを送ります。だれも待たず、中央サーバーもありません。</translation>
    </message>
    <message>
        <source>GoSGD, round-robin</source>
        <translation>ゴシップ方式（ラウンドロビン）</translation>
    </message>
    <message>
        <source>Our variant of GoSGD: every worker pushes its model at regular intervals, to its peers in turn. The workers keep a more even influence, which helps on non-IID data. No worker waits and there is no server.</source>
        <translation>GoSGD をもとにした Gossip Lab 独自の方式です。各PCが一定の間隔で、相手を順番に替えながらモデルを送ります。各PCの影響力がそろうため、拠点ごとに偏ったデータ（非IID）に向いています。待ち合わせも中央サーバーもありません。</translation>
    </message>
    <message>
        <source>No exchange (isolated)</source>
        <translation>通信なし（単独学習）</translation>
    </message>
    <message>
        <source>Every worker trains alone on its own data and never sends anything: what is lost without any exchange.</source>
        <translation>各計算機が自分のデータだけで学習し、何も送りません。情報交換がないと何を失うかが分かります。</translation>
    </message>
    <message>
        <source>All data in one place (pooled)</source>
        <translation>データ一括（1台に集約）</translation>
    </message>
    <message>
        <source>One worker holds all the data, as if they had been collected first: what is possible at best. The number of workers is ignored.</source>
        <translation>全データを1台に集めた場合です。どこまで良くなり得るかが分かります。計算機の台数は無視されます。</translation>
    </message>
    <message>
        <source>Batch multiple</source>
        <translation>1回の枚数の倍率</translation>
    </message>
    <message>
        <source>The batch is this many times the scenario&apos;s, to compare with as many workers in step.</source>
        <translation>1回の枚数を実験条件のこの倍にします。同じ台数が足並みをそろえた場合と比べるためです。</translation>
    </message>
    <message>
        <source>No worker could go on, and nothing on the timeline brings one back.</source>
        <translation>学習を続けられる計算機がなく、復帰の予定もありません。</translation>
    </message>
    <message>
        <source>The set time was over.</source>
        <translation>設定した時間になりました。</translation>
    </message>
    <message>
        <source>The set number of steps was done.</source>
        <translation>設定した学習回数に達しました。</translation>
    </message>
    <message>
        <source>The set number of epochs was done.</source>
        <translation>設定した周回数に達しました。</translation>
    </message>
    <message>
        <source>The run was stopped by hand.</source>
        <translation>手動で実験を終えました。</translation>
    </message>
    <message>
        <source>The target accuracy was reached.</source>
        <translation>目標の正解率に達しました。</translation>
    </message>
    <message>
        <source>This workload trains no network, so there is no model to export.</source>
        <translation>この実験はネットワークを学習しないので、書き出すモデルがありません。</translation>
    </message>
    <message>
        <source>This workload trains no network, so there is nothing to evaluate.</source>
        <translation>この実験はネットワークを学習しないので、正解率を測れません。</translation>
    </message>
    <message>
        <source>threads: %1 is not allowed; allowed: 0 (one per core) to %2.</source>
        <translation>threads：%1は使えません。0（コアごとに1つ）～%2です。</translation>
    </message>
    <message>
        <source>Training needs a data set, and none was loaded.</source>
        <translation>学習にはデータが必要ですが、読み込まれていません。</translation>
    </message>
    <message>
        <source>workload_options.dimension: %1 numbers for each of %2 workers do not fit; allowed: at most %3 for all workers together</source>
        <translation>workload_options.dimension：%1個×%2台は入りません。全台の合計で%3個までです</translation>
    </message>
    <message>
        <source>protocol.batch_multiple: %1 times a batch of %2 does not fit; allowed: at most %3 pictures a step</source>
        <translation>protocol.batch_multiple：%2枚の%1倍は入りません。1回%3枚までです</translation>
    </message>
    <message>
        <source>workers.names: %1 names for %2 workers; allowed: one for each worker, or none</source>
        <translation>workers.names：%2台に対して名前が%1個です。全台に1つずつ付けるか、なしにしてください</translation>
    </message>
    <message>
        <source>workers.groups: %1 groups are not allowed; allowed: at most %2</source>
        <translation>workers.groups：拠点が%1個あります。%2個までです</translation>
    </message>
    <message>
        <source>%1: worker %2 is in two groups; allowed: one</source>
        <translation>%1：計算機%2が2つの拠点に入っています。1つだけにしてください</translation>
    </message>
    <message>
        <source>%1: there is no such group in workers.groups</source>
        <translation>%1：その拠点は workers.groups にありません</translation>
    </message>
    <message>
        <source>%1: missing; with partition kind groups every group needs its classes</source>
        <translation>%1：ありません。種類を拠点で分けるときは、拠点ごとに種類が必要です</translation>
    </message>
    <message>
        <source>training.nesterov: true is not allowed without momentum; set training.momentum above 0</source>
        <translation>training.nesterov：慣性なしでは true にできません。training.momentum を0より大きくしてください</translation>
    </message>
    <message>
        <source>training.class_weights: balanced is not allowed with balanced sampling, because rare classes would be compensated twice; set it to none, or training.sampling to shuffle</source>
        <translation>training.class_weights：少ないクラスを二重に補正してしまうため、balanced は balanced のサンプリングと併用できません。none にするか、training.sampling を shuffle にしてください</translation>
    </message>
    <message>
        <source>training.schedule: warmup_epochs and warmup_share are both set; allowed: one of them</source>
        <translation>training.schedule：warmup_epochs と warmup_share の両方が設定されています。どちらか一方にしてください</translation>
    </message>
    <message>
        <source>training.schedule: %1 needs the length of the run; set stop.epochs, stop.steps or training.schedule.epochs</source>
        <translation>training.schedule：%1 には学習の長さが必要です。stop.epochs、stop.steps、training.schedule.epochs のいずれかを設定してください</translation>
    </message>
    <message>
        <source>stop.epochs: %1 is not allowed, the workload %2 has no epochs; set stop.steps or stop.seconds</source>
        <translation>stop.epochs：%1は使えません。%2 には周回がないので、stop.steps か stop.seconds を決めてください</translation>
    </message>
    <message>
        <source>stop.target_accuracy: %1 is not allowed, the workload %2 has no accuracy; set stop.steps or stop.seconds</source>
        <translation>stop.target_accuracy：%1は使えません。%2 には正解率がないので、stop.steps か stop.seconds を決めてください</translation>
    </message>
    <message>
        <source>protocol.id: &quot;pooled&quot; is not allowed, the workload %1 has no data to pool</source>
        <translation>protocol.id：「pooled」は使えません。%1 には集めるデータがありません</translation>
    </message>
    <message>
        <source>%1: this key is given twice; allowed: once</source>
        <translation>%1：同じ項目が2回書かれています。1回だけにしてください</translation>
    </message>
    <message>
        <source>%1: too many keys; allowed: at most %2 in one object</source>
        <translation>%1：項目が多すぎます。1つのまとまりに%2個までです</translation>
    </message>
    <message>
        <source>line %1, column %2: this is not JSON; allowed: one complete JSON document</source>
        <translation>%1行目%2文字目：JSONとして読めません。完全なJSONを1つ書いてください</translation>
    </message>
    <message>
        <source>%1: nested too deeply; allowed: %2 levels</source>
        <translation>%1：入れ子が深すぎます。%2段までです</translation>
    </message>
    <message>
        <source>The scenario is too big: %1 bytes; allowed: at most %2</source>
        <translation>実験条件が大きすぎます（%1バイト）。%2バイトまでです</translation>
    </message>
    <message>
        <source>byte %1: zero bytes are not allowed; allowed: UTF-8 text</source>
        <translation>%1バイト目：値0のバイトは使えません。UTF-8の文章にしてください</translation>
    </message>
    <message>
        <source>%1: this key is not known; nearest: %2; allowed: %3</source>
        <translation>%1：その項目はありません。近いのは %2、使えるのは %3 です</translation>
    </message>
    <message>
        <source>%1: this key is not known; allowed: %2</source>
        <translation>%1：その項目はありません。使えるのは %2 です</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: %3</source>
        <translation>%1：%2 は使えません。使えるのは %3 です</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: %3 to %4</source>
        <translation>%1：%2 は使えません。%3～%4です</translation>
    </message>
    <message>
        <source>%1: a fault of kind %2 needs this key</source>
        <translation>%1：障害 %2 にはこの項目が必要です</translation>
    </message>
    <message>
        <source>%1: this list is empty; allowed: at least one number</source>
        <translation>%1：空です。1つ以上の番号が必要です</translation>
    </message>
    <message>
        <source>%1: a link is named by from and to together, or by workers alone</source>
        <translation>%1：回線は from と to の両方か、workers だけで指定します</translation>
    </message>
    <message>
        <source>%1: a link needs from and to, or workers</source>
        <translation>%1：回線には from と to、または workers が必要です</translation>
    </message>
    <message>
        <source>%1: a link leads from one worker to another; from and to are both %2</source>
        <translation>%1：回線は2台を結びますが、from も to も%2です</translation>
    </message>
    <message>
        <source>%1: there is no group %2, workers.groups is empty; allowed: lists of workers</source>
        <translation>%1：拠点 %2 がありません（workers.groups が空です）。計算機の番号で書いてください</translation>
    </message>
    <message>
        <source>%1: there is no group %2 in workers.groups; allowed: %3</source>
        <translation>%1：拠点 %2 は workers.groups にありません。使えるのは %3 です</translation>
    </message>
    <message>
        <source>%1: this list is empty; allowed: lists of workers, or names of groups</source>
        <translation>%1：空です。計算機の番号か拠点の名前を書いてください</translation>
    </message>
    <message>
        <source>%1: a fault of kind %2 needs at least one of latency_ms, jitter_ms, bandwidth_mbps, loss</source>
        <translation>%1：障害 %2 には latency_ms、jitter_ms、bandwidth_mbps、loss のどれかが必要です</translation>
    </message>
    <message>
        <source>%1: a scenario has no such key</source>
        <translation>%1：実験条件にその項目はありません</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>name: %1 cannot name a folder; allowed: a name without / and \ that does not begin with a dot</source>
        <translation>name：%1 はフォルダー名にできません。/ と \ を含まず、点で始まらない名前にしてください</translation>
    </message>
    <message>
        <source>Data split</source>
        <translation>データの配り方</translation>
    </message>
    <message>
        <source>Skew (Dirichlet α)</source>
        <translation>偏り（ディリクレ α）</translation>
    </message>
    <message>
        <source>For dirichlet: smaller is more skewed; 10 is nearly even, 0.1 severe.</source>
        <translation>小さいほど偏ります。10でほぼ均等、0.1で強い偏りです。</translation>
    </message>
    <message>
        <source>Shards per worker</source>
        <translation>1台あたりの束の数</translation>
    </message>
    <message>
        <source>For shards: pictures are sorted by class and cut into pieces; each worker gets so many.</source>
        <translation>画像を種類順に並べて束に分け、1台にこの数だけ配ります。</translation>
    </message>
    <message>
        <source>Classes per worker</source>
        <translation>1台あたりの種類の数</translation>
    </message>
    <message>
        <source>For labels: how many classes each worker sees.</source>
        <translation>各計算機が見る種類の数です。</translation>
    </message>
    <message>
        <source>Inequality of amounts</source>
        <translation>枚数の差</translation>
    </message>
    <message>
        <source>For quantity: worker k gets a share that falls with this power of k + 1; 0 is equal.</source>
        <translation>k番の計算機の割合が k+1 のこの乗で減ります。0で等分です。</translation>
    </message>
    <message>
        <source>Format version</source>
        <translation>書式の版</translation>
    </message>
    <message>
        <source>Version of the scenario format; this program reads version 1.</source>
        <translation>実験条件の書式の版です。このプログラムは版1を読みます。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Short name of the scenario; the run&apos;s folder is called after it.</source>
        <translation>実験条件の短い名前。実験フォルダーの名前になります。</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>乱数の種（シード）</translation>
    </message>
    <message>
        <source>Start of all random draws: the same seed gives the same initial network, data split and batches.</source>
        <translation>すべての乱数の始まりです。同じ種なら、最初のネットワーク、データの配り方、学習の順番が同じになります。</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>実験の種類</translation>
    </message>
    <message>
        <source>Training a network, or only numbers: averaging (each worker holds a vector and exchanges it) or random-walk (which also adds a random step each time).</source>
        <translation>ネットワークを学習するか、数値だけを使うかです。「平均だけ」では各計算機が数の列を送り合い、「ランダムウォーク」ではさらに毎回乱数を足します。</translation>
    </message>
    <message>
        <source>Numbers per worker</source>
        <translation>1台あたりの数の個数</translation>
    </message>
    <message>
        <source>For averaging and random-walk: length of the vector that each worker holds.</source>
        <translation>「平均だけ」と「ランダムウォーク」で、各計算機が持つ数の列の長さです。</translation>
    </message>
    <message>
        <source>Data set</source>
        <translation>データ</translation>
    </message>
    <message>
        <source>The pictures that the workers learn.</source>
        <translation>計算機が学習する画像です。</translation>
    </message>
    <message>
        <source>Own data</source>
        <translation>自分のデータ</translation>
    </message>
    <message>
        <source>Training pictures</source>
        <translation>学習用画像</translation>
    </message>
    <message>
        <source>Use only so many training pictures; 0: all.</source>
        <translation>学習用画像をこの枚数だけ使います。0：全部。</translation>
    </message>
    <message>
        <source>Test pictures</source>
        <translation>テスト用画像</translation>
    </message>
    <message>
        <source>Use only so many pictures of the test set; 0: all.</source>
        <translation>テスト用画像をこの枚数だけ使います。0：全部。</translation>
    </message>
    <message>
        <source>Label noise</source>
        <translation>ラベルの誤り</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>モデル</translation>
    </message>
    <message>
        <source>The network that every worker trains.</source>
        <translation>各計算機が学習するネットワークです。</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>回線速度（帯域）</translation>
    </message>
    <message>
        <source>Rate of each worker&apos;s line, up and down; 0: unlimited.</source>
        <translation>各計算機の回線の速さ（上り・下り）。0：制限なし。</translation>
    </message>
    <message>
        <source>Mbit/s</source>
        <translation>Mbit/s</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>送り方</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>時計</translation>
    </message>
    <message>
        <source>What the seconds of the run are: live is this computer&apos;s real time; simulated is virtual time, repeats exactly and shows more machines than there are.</source>
        <translation>実験の「秒」の意味です。「このPCの実時間」か「仮想時間」を選びます。仮想時間は何度でも同じ結果になり、実際より多い台数も試せます。</translation>
    </message>
    <message>
        <source>Stop after</source>
        <translation>終了する周回</translation>
    </message>
    <message>
        <source>Ends the run when all workers together have seen the training set so often; 0: not set.</source>
        <translation>全台の合計で学習用画像をこの回数だけ見たら終わります。0：決めない。</translation>
    </message>
    <message>
        <source>epochs</source>
        <translation>周回</translation>
    </message>
    <message>
        <source>Stop after time</source>
        <translation>終了する時間</translation>
    </message>
    <message>
        <source>Ends the run after so many seconds, pauses excluded; 0: not set.</source>
        <translation>この秒数で終わります（一時停止は除く）。0：決めない。</translation>
    </message>
    <message>
        <source>Stop after steps</source>
        <translation>終了する学習回数</translation>
    </message>
    <message>
        <source>Ends the run after so many steps of all workers together; 0: not set.</source>
        <translation>全台の合計でこの学習回数になったら終わります。0：決めない。</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>回</translation>
    </message>
    <message>
        <source>Stop at accuracy</source>
        <translation>終了する正解率</translation>
    </message>
    <message>
        <source>Record every</source>
        <translation>記録の間隔</translation>
    </message>
    <message>
        <source>How often a row of figures is recorded.</source>
        <translation>数値を1行記録する間隔です。</translation>
    </message>
    <message>
        <source>Evaluate every</source>
        <translation>正解率を測る間隔</translation>
    </message>
    <message>
        <source>How often the models are tried on the test set.</source>
        <translation>テスト用画像でモデルを試す間隔です。</translation>
    </message>
    <message>
        <source>Test pictures, mean model</source>
        <translation>テスト用画像（統合モデル）</translation>
    </message>
    <message>
        <source>So many test pictures judge the mean model; 0: all.</source>
        <translation>統合モデルをこの枚数で確かめます。0：全部。</translation>
    </message>
    <message>
        <source>Test pictures, each worker</source>
        <translation>テスト用画像（手元のモデル）</translation>
    </message>
    <message>
        <source>So many test pictures judge each single worker&apos;s model; 0: all.</source>
        <translation>手元のモデルをそれぞれこの枚数で確かめます。0：全部。</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>目標</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>学習方式</translation>
    </message>
    <message>
        <source>Who sends its parameters to whom, and when.</source>
        <translation>だれが、いつ、だれにモデルを送るかです。</translation>
    </message>
    <message>
        <source>Time-out</source>
        <translation>待つ時間の上限</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>つなぎ方（トポロジー）</translation>
    </message>
    <message>
        <source>Which workers may send to which.</source>
        <translation>どの計算機からどの計算機へ送れるかです。</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>遅延</translation>
    </message>
    <message>
        <source>How long every message is on its way at least.</source>
        <translation>情報が届くまでに最低限かかる時間です。</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>遅延のゆらぎ（ジッター）</translation>
    </message>
    <message>
        <source>Message loss</source>
        <translation>届かない割合（消失率）</translation>
    </message>
    <message>
        <source>Learning rate over time</source>
        <translation>学習率の変え方</translation>
    </message>
    <message>
        <source>constant, step (multiplied by a factor at given epochs), cosine (falls smoothly to 0), linear (falls evenly to 0) or wsd (stays constant, then falls evenly to 0).</source>
        <translation>「一定」、決めたエポックで倍率を掛ける「段階的に下げる」、0まで下げる「なめらかに下げる」と「直線的に下げる」、終盤だけ0まで下げる「一定のあと下げる」から選びます。</translation>
    </message>
    <message>
        <source>Factor</source>
        <translation>倍率</translation>
    </message>
    <message>
        <source>For step: what the learning rate is multiplied by at each of the given epochs.</source>
        <translation>「段階的に下げる」で、決めた周回ごとに学習率に掛ける数です。</translation>
    </message>
    <message>
        <source>Warm-up</source>
        <translation>立ち上げ</translation>
    </message>
    <message>
        <source>Decay share</source>
        <translation>減衰の割合</translation>
    </message>
    <message>
        <source>For wsd: the last part of the run, in which the learning rate falls linearly to 0.</source>
        <translation>「一定のあと下げる」で、学習の最後のこの割合をかけて、学習率を直線的に0まで下げます。</translation>
    </message>
    <message>
        <source>Warm-up share</source>
        <translation>ウォームアップの割合</translation>
    </message>
    <message>
        <source>The first part of the run, in which the learning rate rises linearly. Use it instead of a warm-up in epochs; 0: not set.</source>
        <translation>学習の最初のこの割合をかけて、学習率を直線的に上げます。エポック数で決める「立ち上げ」の代わりに使います。0：設定しない。</translation>
    </message>
    <message>
        <source>Schedule length</source>
        <translation>スケジュールの長さ</translation>
    </message>
    <message>
        <source>Where cosine, linear and wsd reach 0, and what the shares refer to; 0: the end of the run, in epochs or steps, whichever comes first.</source>
        <translation>cosine、linear、wsd で学習率が0になるエポックで、割合の基準にもなります。0：実験の終わり（エポック数と学習回数のうち、先に達するほう）。</translation>
    </message>
    <message>
        <source>Precision</source>
        <translation>数値の形式</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>計算機（ワーカー）</translation>
    </message>
    <message>
        <source>How many workers learn, each with its own copy of the model and its own part of the data.</source>
        <translation>学習する計算機の台数。それぞれがモデルの写しと自分のデータを持ちます。</translation>
    </message>
    <message>
        <source>Time of a step</source>
        <translation>学習1回の時間</translation>
    </message>
    <message>
        <source>Live clock: least time between two steps of a worker, 0: as fast as possible. Simulated clock: how long a step takes.</source>
        <translation>実時間：1台が次の学習を始めるまでの最短時間（0：できるだけ速く）。仮想時間：1ステップにかかる時間。</translation>
    </message>
    <message>
        <source>Spread of step times</source>
        <translation>学習1回の時間のばらつき</translation>
    </message>
    <message>
        <source>Simulated clock: how much a step&apos;s time varies (standard deviation of its logarithm); 0: not at all.</source>
        <translation>仮想時間：1ステップの時間のばらつき（対数の標準偏差）。0：ばらつきなし。</translation>
    </message>
    <message>
        <source>Batch</source>
        <translation>1回の枚数（バッチ）</translation>
    </message>
    <message>
        <source>Pictures that a worker learns from in one step.</source>
        <translation>1回の学習で使う画像の枚数です。</translation>
    </message>
    <message>
        <source>Learning rate</source>
        <translation>学習率</translation>
    </message>
    <message>
        <source>How far one step moves the parameters. Too high diverges, too low learns slowly.</source>
        <translation>1回の学習でどれだけ動かすか。大きすぎると発散し、小さすぎると遅くなります。</translation>
    </message>
    <message>
        <source>Momentum</source>
        <translation>慣性（モーメンタム）</translation>
    </message>
    <message>
        <source>How much of the last step&apos;s direction is kept; 0: none.</source>
        <translation>前回の動きをどれだけ残すか。0：残さない。</translation>
    </message>
    <message>
        <source>Nesterov momentum</source>
        <translation>先読みの慣性（Nesterov）</translation>
    </message>
    <message>
        <source>Looks one step ahead along the momentum; needs a momentum above 0.</source>
        <translation>慣性の方向を1歩先読みします。慣性が0より大きいときに使えます。</translation>
    </message>
    <message>
        <source>Weight decay</source>
        <translation>重み減衰</translation>
    </message>
    <message>
        <source>Pulls all parameters towards 0 in each step, against learning by heart; 0: none.</source>
        <translation>学習のたびに値を0へ引き戻し、丸暗記を防ぎます。0：しない。</translation>
    </message>
    <message>
        <source>Label smoothing</source>
        <translation>ラベル平滑化</translation>
    </message>
    <message>
        <source>Spreads this fraction of each label over all classes, which keeps a model from becoming overconfident on few samples; 0: off.</source>
        <translation>各ラベルのこの割合を全クラスに均等に配り、少ないデータでモデルが自信過剰になるのを防ぎます。0：しない。</translation>
    </message>
    <message>
        <source>Gradient clipping</source>
        <translation>勾配クリッピング</translation>
    </message>
    <message>
        <source>Scales each mini-batch gradient down to at most this L2 norm, which keeps training stable at a high learning rate; 0: off.</source>
        <translation>ミニバッチごとの勾配を、L2ノルムがこの値以下になるように縮めます。学習率が高くても学習が安定します。0：しない。</translation>
    </message>
    <message>
        <source>Sampling</source>
        <translation>サンプリング</translation>
    </message>
    <message>
        <source>shuffle: a worker uses each of its samples equally often. balanced: it draws samples of rare classes more often, so that few defects among many good parts are learned too.</source>
        <translation>shuffle：手元のデータをどれも同じ回数ずつ使います。balanced：少ないクラスのデータを多めに選びます。良品が多く不良が少なくても、不良を学習できます。</translation>
    </message>
    <message>
        <source>The scenario is %1; allowed: an object such as {&quot;schema_version&quot;: 1}</source>
        <translation>実験条件が %1 です。{&quot;schema_version&quot;: 1} のような形にしてください</translation>
    </message>
    <message>
        <source>model: id and layers are both given; allowed: one of them</source>
        <translation>model：id と layers の両方があります。どちらか1つにしてください</translation>
    </message>
    <message>
        <source>%1: a layer of kind %2 needs this key; allowed: %3 to %4</source>
        <translation>%1：%2層にはこの項目が必要です。%3～%4です</translation>
    </message>
    <message>
        <source>%1: this list is empty; allowed: 1 to %2 layers, or a model&apos;s id instead</source>
        <translation>%1：空です。1～%2層を書くか、代わりにモデルの id を書いてください</translation>
    </message>
    <message>
        <source>%1: %2 does not come after %3; allowed: rising epochs</source>
        <translation>%1：%2は%3より後になっていません。小さい順に書いてください</translation>
    </message>
    <message>
        <source>%1: %2 is listed twice; allowed: once</source>
        <translation>%1：%2が2回あります。1回だけにしてください</translation>
    </message>
    <message>
        <source>%1: a list of %2 entries for %3 workers; allowed: one for each worker, or one number for all</source>
        <translation>%1：%3台に対して%2個あります。1台に1つずつか、全台に1つの数にしてください</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: 0 (unlimited), or %3 to %4</source>
        <translation>%1：%2 は使えません。0（制限なし）か、%3～%4です</translation>
    </message>
    <message>
        <source>workers.step_ms: &quot;measure&quot; belongs to the simulated clock; allowed on the live clock: 0 to 60000</source>
        <translation>workers.step_ms：&quot;measure&quot; は仮想時間のものです。実時間では 0～60000です</translation>
    </message>
    <message>
        <source>workers.step_ms: %1 is not allowed on the simulated clock, where steps take time; allowed: %2 to 60000, or &quot;measure&quot;</source>
        <translation>workers.step_ms：仮想時間では1ステップに時間がかかるので、%1 は使えません。%2～60000 か &quot;measure&quot; です</translation>
    </message>
    <message>
        <source>%1: this is no path to a key; allowed: key=value with a path such as training.batch=64</source>
        <translation>%1：項目の書き方が違います。training.batch=64 のように書いてください</translation>
    </message>
    <message>
        <source>%1: the value cannot be taken: %2</source>
        <translation>%1：その値は使えません：%2</translation>
    </message>
    <message>
        <source>%1: %2 holds no keys</source>
        <translation>%1：%2 の下に項目はありません</translation>
    </message>
    <message>
        <source>%1: %2 is not a number; allowed: %3 to %4</source>
        <translation>%1：%2 は数ではありません。%3～%4です</translation>
    </message>
    <message>
        <source>%1: %2 is not a whole number; allowed: %3 to %4</source>
        <translation>%1：%2 は整数ではありません。%3～%4です</translation>
    </message>
    <message>
        <source>%1: %2 is not a text; allowed: a text in quotation marks, %3 characters</source>
        <translation>%1：%2 は文字列ではありません。引用符で囲んだ%3文字の文字列です</translation>
    </message>
    <message>
        <source>%1: a text of %2 characters is not allowed; allowed: %3 characters</source>
        <translation>%1：%2文字は使えません。%3文字です</translation>
    </message>
    <message>
        <source>%1: %2 holds control characters; allowed: printable characters</source>
        <translation>%1：%2 に制御文字があります。表示できる文字だけにしてください</translation>
    </message>
    <message>
        <source>%1: %2 is not an object; allowed: keys and values in braces</source>
        <translation>%1：%2 は項目のまとまりではありません。{ } の中に項目と値を書いてください</translation>
    </message>
    <message>
        <source>%1: %2 is not a list; allowed: values in square brackets</source>
        <translation>%1：%2 は一覧ではありません。[ ] の中に値を書いてください</translation>
    </message>
    <message>
        <source>%1: a list of %2 entries is not allowed; allowed: at most %3</source>
        <translation>%1：一覧が%2個あります。%3個までです</translation>
    </message>
    <message>
        <source>Every worker may send to every other.</source>
        <translation>どの計算機からどの計算機へも送れます。</translation>
    </message>
    <message>
        <source>Ends the run when two evaluations in a row reach this accuracy; 0: not set.</source>
        <translation>2回続けてこの正解率に達したら終わります。0：決めない。</translation>
    </message>
    <message>
        <source>Accuracy that is drawn as a line and timed, without ending the run.</source>
        <translation>線で示し、到達時間を測る正解率です。実験は終わりません。</translation>
    </message>
    <message>
        <source>Share of the messages that never arrive.</source>
        <translation>届かない情報の割合です。</translation>
    </message>
    <message>
        <source>it is no saved state</source>
        <translation>途中保存のファイルではありません</translation>
    </message>
    <message>
        <source>its format has the number %1 and this version reads %2; continue with the version that wrote it</source>
        <translation>形式の番号が %1 ですが、この版で読めるのは %2 です。保存した版で続けてください</translation>
    </message>
    <message>
        <source>it is damaged: its checksum is wrong</source>
        <translation>壊れています（検査値が合いません）</translation>
    </message>
    <message>
        <source>its part &quot;%1&quot; is not what it should be</source>
        <translation>「%1」の部分の内容が正しくありません</translation>
    </message>
    <message>
        <source>CIFAR-10 (animals and vehicles, 10 classes)</source>
        <translation>CIFAR-10（動物と乗り物、10種類）</translation>
    </message>
    <message>
        <source>60,000 colour photographs of animals and vehicles, 32 × 32 pixels, by A. Krizhevsky. Harder than clothes; made for the model easgd-cnn.</source>
        <translation>動物と乗り物のカラー写真6万枚（32×32画素、A. Krizhevsky）。衣料品より難しく、モデル easgd-cnn に向きます。</translation>
    </message>
    <message>
        <source>CIFAR-10 was not found. Put cifar-10-binary.tar.gz or the folder cifar-10-batches-bin into %1, or say in dataset.path where it is.</source>
        <translation>CIFAR-10 が見つかりません。cifar-10-binary.tar.gz かフォルダー cifar-10-batches-bin を %1 に置くか、dataset.path に場所を書いてください。</translation>
    </message>
    <message>
        <source>dataset.path: there is no folder or file %1</source>
        <translation>dataset.path：フォルダーもファイルも %1 にありません</translation>
    </message>
    <message>
        <source>%1 is no list of class names: allowed are at most %2 lines of printable UTF-8 with up to %3 bytes</source>
        <translation>%1 は種類の名前の一覧ではありません。使えるのは%2行まで、1行%3バイトまでの文字（UTF-8）です</translation>
    </message>
    <message>
        <source>%1 is there twice; which one is meant cannot be told</source>
        <translation>%1 が2つあり、どちらを使うか決められません</translation>
    </message>
    <message>
        <source>%1 is no batch of CIFAR-10: it must hold 1 to %2 whole records of %3 bytes; copy or download it again</source>
        <translation>%1 は CIFAR-10 のファイルではありません。1件%3バイトのデータが1～%2件必要です。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>There is no file %1 in %2; CIFAR-10 has data_batch_1.bin to data_batch_5.bin and test_batch.bin</source>
        <translation>%2 に %1 がありません。CIFAR-10 は data_batch_1.bin～data_batch_5.bin と test_batch.bin からなります</translation>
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
        <source>%1 is no tar archive, or it is damaged or cut off; copy or download it again</source>
        <translation>%1 は tar アーカイブではないか、壊れているか、途中で切れています。もう一度コピーするか、ダウンロードしてください</translation>
    </message>
    <message>
        <source>%1 holds far more than a data set of this kind; it is damaged or another file</source>
        <translation>%1 はこの種のデータよりはるかに大きいものです。壊れているか、別のファイルです</translation>
    </message>
    <message>
        <source>training.augment.crop: %1 is not possible with pictures of %2 × %3 pixels; allowed: 0 (whole pictures) to %4</source>
        <translation>training.augment.crop：%2×%3画素の画像では%1にできません。使えるのは0（画像全体）～%4です</translation>
    </message>
    <message>
        <source>Random crop</source>
        <translation>ランダムな切り出し</translation>
    </message>
    <message>
        <source>The network sees square windows of so many pixels: at a random place when training, the centre when testing. 0: whole pictures. easgd-cnn on CIFAR-10: 28.</source>
        <translation>画像からこの画素数の正方形を切り出します。学習では毎回ランダムな位置、確認では中央です。0：画像全体。CIFAR-10 を EASGD-CNN で学ぶときは28です。</translation>
    </message>
    <message>
        <source>pixels</source>
        <translation>画素</translation>
    </message>
    <message>
        <source>Random mirroring</source>
        <translation>ランダムな左右反転</translation>
    </message>
    <message>
        <source>Mirrors every other training picture left to right, at random. Not for writing or where left and right matter.</source>
        <translation>学習用画像の半分を、ランダムに左右反転します。文字など、左右に意味がある画像には使いません。</translation>
    </message>
    <message>
        <source>%1: it is shorter than at the checkpoint, so the run cannot go on</source>
        <translation>%1 が途中保存の時点より短いため、実験を続けられません</translation>
    </message>
    <message>
        <source>The run in %1 cannot go on: it has no checkpoint</source>
        <translation>%1 の実験は続けられません。途中保存がありません</translation>
    </message>
    <message>
        <source>The run in %1 was made with another kind of processor or another oneDNN, which lay models out differently. Let it go on where it began, or start it anew.</source>
        <translation>%1 の実験は、モデルの並べ方が異なる別の種類のプロセッサー（または別の oneDNN）で行われました。始めたPCで続けるか、最初からやり直してください。</translation>
    </message>
    <message>
        <source>The run in %1 cannot go on from its checkpoint: %2</source>
        <translation>%1 の実験を途中保存から続けられません：%2</translation>
    </message>
    <message>
        <source>The run in %1 is finished; to let it go on, raise a stop limit</source>
        <translation>%1 の実験は終わっています。続けるには終了条件を大きくしてください</translation>
    </message>
    <message>
        <source>Save state every</source>
        <translation>途中保存の間隔</translation>
    </message>
    <message>
        <source>How much real time passes between two complete states in the run folder, from which an interrupted run goes on; 0: only at its end.</source>
        <translation>中断した実験を続けるための途中保存を、実時間でこの間隔ごとに実験フォルダーに作ります。0：終わりにだけ作ります。</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>つながり</translation>
    </message>
    <message>
        <source>Who may send to whom, workers counted from 0: [0, 1], [1, 0] links two in both directions.</source>
        <translation>どの計算機からどの計算機へ送れるか（番号は0から）。[0, 1], [1, 0] で2台が互いに送れます。</translation>
    </message>
    <message>
        <source>%1: %2 is no link; allowed: [from, to], two workers counted from 0</source>
        <translation>%1：%2はつながりではありません。[送り手, 受け手] と、0から数えた2台の番号を書いてください</translation>
    </message>
    <message>
        <source>%1: this gives %2 workers too many links; allowed: at most %3 in all, or the topology complete</source>
        <translation>%1：%2台ではつながりが多すぎます。全部で%3本まで、または complete にしてください</translation>
    </message>
    <message>
        <source>topology.id: a torus needs rows and columns, which %1 workers do not give; allowed: a workers.count such as 4, 6, 8, 9 or 16 that is no prime number</source>
        <translation>topology.id：トーラスには行と列が必要ですが、%1台では作れません。workers.count を 4、6、8、9、16 のような素数でない数にしてください</translation>
    </message>
    <message>
        <source>topology.edge_probability: with %1 none of %2 graphs drawn for %3 workers was connected; allowed: more, such as %4, or 0 for the usual one</source>
        <translation>topology.edge_probability：%1では、%3台について引いた%2個のグラフのどれも全体がつながりませんでした。%4のようにもっと大きくするか、標準の値にする0にしてください</translation>
    </message>
    <message>
        <source>topology.degree: %1 is not allowed for %2 workers; allowed: an even number below the number of workers</source>
        <translation>topology.degree：%2台のとき%1は使えません。計算機の台数より小さい偶数にしてください</translation>
    </message>
    <message>
        <source>topology.rewire: with %1 and degree %2 none of %3 graphs drawn for %4 workers was connected; allowed: rewire less, or a higher degree</source>
        <translation>topology.rewire：%1、degree %2では、%4台について引いた%3個のグラフのどれも全体がつながりませんでした。rewire を小さくするか、degree を大きくしてください</translation>
    </message>
    <message>
        <source>%1: there is no worker %2; allowed: 0 to %3</source>
        <translation>%1：計算機%2はありません。0から%3までです</translation>
    </message>
    <message>
        <source>%1: a link from worker %2 to itself is not allowed; allowed: two different workers</source>
        <translation>%1：計算機%2から自分自身へのつながりは使えません。異なる2台にしてください</translation>
    </message>
    <message>
        <source>%1: the link from %2 to %3 is listed twice; allowed: once</source>
        <translation>%1：%2から%3へのつながりが2回書かれています。1回だけにしてください</translation>
    </message>
    <message>
        <source>Probability of a link</source>
        <translation>つながる確率</translation>
    </message>
    <message>
        <source>How likely two workers are linked; 0: 2 ln n ÷ n for n workers, which nearly always reaches everybody.</source>
        <translation>2台の計算機がつながる確率。0：n台のとき 2 ln n ÷ n（ほとんどいつも全体がつながります）。</translation>
    </message>
    <message>
        <source>Links of each worker</source>
        <translation>1台あたりのつながり</translation>
    </message>
    <message>
        <source>So many nearest neighbours on the ring every worker is linked with at first; an even number.</source>
        <translation>最初に各計算機がつながる、輪の上の近い計算機の数。偶数にします。</translation>
    </message>
    <message>
        <source>Rewired links</source>
        <translation>つなぎ替える割合</translation>
    </message>
    <message>
        <source>Share of the links that lead to a random worker instead: a few shortcuts across the ring.</source>
        <translation>かわりにランダムに選んだ計算機へつなぐ割合。輪を横切る近道ができます。</translation>
    </message>
    <message>
        <source>Every worker has two neighbours. Cheap, but news travel slowly around a large ring.</source>
        <translation>どの計算機にも隣が2台あります。通信は少なくて済みますが、大きな輪では情報が伝わるのに時間がかかります。</translation>
    </message>
    <message>
        <source>A grid whose edges meet: four neighbours each. The number of workers must divide into rows and columns.</source>
        <translation>端どうしがつながった格子で、隣は4台です。台数が行と列に分けられる必要があります。</translation>
    </message>
    <message>
        <source>Every worker may send to those 1, 2, 4, 8, … places ahead: few links, and news reach everybody quickly.</source>
        <translation>どの計算機も1、2、4、8、…台先へ送れます。つながりは少なく、情報は全体へ速く伝わります。</translation>
    </message>
    <message>
        <source>As exponential, but one place ahead at a time: 1, then 2, then 4 with each of the worker&apos;s own steps, and again.</source>
        <translation>1、2、4、…台先の相手に、一度に1台ずつ送ります。学習1回ごとに1台先、2台先、4台先と変わり、繰り返します。</translation>
    </message>
    <message>
        <source>Worker 0 is linked with all others, and they only with it: everything depends on it.</source>
        <translation>計算機0がほかのすべてとつながり、ほかは計算機0とだけつながります。すべてが計算機0に頼ります。</translation>
    </message>
    <message>
        <source>Random links: every pair of workers is linked with the same probability.</source>
        <translation>ランダムなつながり。どの2台も同じ確率でつながります。</translation>
    </message>
    <message>
        <source>A ring with some links led elsewhere at random (Watts and Strogatz).</source>
        <translation>輪のつながりの一部をランダムにつなぎ替えたもの（Watts と Strogatz）。</translation>
    </message>
    <message>
        <source>An own list of links, [[from, to], …], each in one direction, workers counted from 0.</source>
        <translation>自分で書いたつながりの一覧 [[送り手, 受け手], …]。それぞれ一方向で、番号は0からです。</translation>
    </message>
    <message>
        <source>topology.edges: no way leads from worker %1 to worker %2; allowed: links over which everybody reaches everybody else ([from, to] is one direction)</source>
        <translation>topology.edges：計算機%1から計算機%2へ届く道がありません。すべての計算機が互いに届くようにつないでください（[送り手, 受け手] は一方向です）</translation>
    </message>
    <message>
        <source>Gossip, plain halves</source>
        <translation>ゴシップ方式（単純平均）</translation>
    </message>
    <message>
        <source>As gossip, but the receiver simply takes the middle of both models. Nobody waits; without weights the mean of all workers wanders a little with every push.</source>
        <translation>ゴシップ方式と同じように送り、受け取った側は2つのモデルのちょうど中間にします。だれも待ちませんが、重みがないため、送るたびに全体の平均が少しずつずれます。</translation>
    </message>
    <message>
        <source>Gossip in pairs (Elastic Gossip)</source>
        <translation>2台ずつのゴシップ方式（Elastic Gossip）</translation>
    </message>
    <message>
        <source>Two workers move towards each other and keep the mean of all exactly. Closer together than one-way gossip at the same rate, but twice the traffic, and the one who asks waits for the answer.</source>
        <translation>2台が互いに近づき、全体の平均は正確に保たれます。同じ頻度なら一方向のゴシップよりモデルが近くなりますが、通信量は2倍で、頼んだ側は返事を待ちます。</translation>
    </message>
    <message>
        <source>Pull rho</source>
        <translation>引き合う強さ rho</translation>
    </message>
    <message>
        <source>How far both move towards each other: 0.5 meets in the middle.</source>
        <translation>2台がどれだけ近づくかです。0.5でちょうど中間になります。</translation>
    </message>
    <message>
        <source>Asynchronous pairs (AD-PSGD)</source>
        <translation>非同期ペア方式（AD-PSGD）</translation>
    </message>
    <message>
        <source>In every step each worker averages with one random peer while it computes. Stands slow workers well and keeps the models close, but sends two models a step.</source>
        <translation>毎回の学習で、計算しながらほかの1台と平均をとります。遅い計算機に強く、モデルどうしも近く保てますが、1回の学習でモデルを2回送ります。</translation>
    </message>
    <message>
        <source>How likely a worker is to exchange parameters with one random peer after a step. Higher keeps the models closer together and costs more traffic.</source>
        <translation>1回学習するごとに、ほかの1台とモデルをやりとりする確率です。高いほどモデルどうしが近くなり、通信量が増えます。</translation>
    </message>
    <message>
        <source>Pushes per step, at regular intervals: 0.25 is one push every fourth step. Higher keeps the models closer together and costs more traffic.</source>
        <translation>学習1回あたりの送信回数です。一定の間隔で送り、0.25 なら学習4回ごとに1回です。高いほどモデルどうしが近くなり、通信量が増えます。</translation>
    </message>
    <message>
        <source>Local steps tau</source>
        <translation>単独で学習する回数 tau</translation>
    </message>
    <message>
        <source>So many steps of its own a worker makes between two exchanges. More saves traffic and lets the models drift apart.</source>
        <translation>情報交換から次の情報交換までに、自分だけで学習する回数です。多いほど通信量は減り、モデルのばらつきが大きくなります。</translation>
    </message>
    <message>
        <source>Pull alpha</source>
        <translation>引き合う強さ alpha</translation>
    </message>
    <message>
        <source>How far worker and server move towards each other at each exchange; 0: 0.9 divided by the number of workers.</source>
        <translation>情報交換のたびに、計算機と中央サーバーがどれだけ近づくかです。0なら 0.9÷台数 になります。</translation>
    </message>
    <message>
        <source>Pull by rho</source>
        <translation>rho による強さ</translation>
    </message>
    <message>
        <source>The paper&apos;s other way to set the pull: alpha is rho times the learning rate; 0: not used.</source>
        <translation>論文にあるもう1つの決め方で、alpha = rho × 学習率 です。0なら使いません。</translation>
    </message>
    <message>
        <source>Elastic server (EASGD)</source>
        <translation>中央サーバー方式（EASGD）</translation>
    </message>
    <message>
        <source>A server holds a centre; now and then each worker and the centre pull on each other like springs. Steady with few exchanges, but all traffic meets at the server, and without it nobody exchanges.</source>
        <translation>中央サーバーが中心のモデルを持ち、各計算機とときどきばねのように引き合います。情報交換が少なくても安定しますが、通信がすべてサーバーに集中し、サーバーが止まるとだれも情報交換できません。</translation>
    </message>
    <message>
        <source>Momentum delta</source>
        <translation>慣性 delta</translation>
    </message>
    <message>
        <source>Nesterov momentum of the workers; it takes the place of the training&apos;s. High momentum needs a small learning rate.</source>
        <translation>計算機のネステロフ慣性で、学習の設定の慣性に代わります。大きいときは学習率を小さくします。</translation>
    </message>
    <message>
        <source>Elastic server with momentum (EAMSGD)</source>
        <translation>中央サーバー方式＋慣性（EAMSGD）</translation>
    </message>
    <message>
        <source>EASGD whose workers have Nesterov momentum. Stands long times between exchanges best of the server&apos;s methods, but wants its own small learning rate; the server stays the bottleneck.</source>
        <translation>計算機に慣性をもたせたEASGDです。中央サーバーを使う方式のなかで情報交換の間隔が長くてもいちばん強いのですが、専用の小さい学習率が要り、サーバーに通信が集中する点は変わりません。</translation>
    </message>
    <message>
        <source>Parameter server (Downpour)</source>
        <translation>パラメータサーバー方式（Downpour）</translation>
    </message>
    <message>
        <source>Workers push the sum of their steps to a server and go on from its parameters. Simple and quick with frequent exchanges, unstable with rare ones; the server is the bottleneck and what breaks.</source>
        <translation>各計算機が学習した分の合計を中央サーバーへ送り、サーバーのモデルから続けます。情報交換が多ければ単純で速く、少ないと不安定です。サーバーに通信が集中し、故障の弱点にもなります。</translation>
    </message>
    <message>
        <source>All in step (all-reduce)</source>
        <translation>全員同期方式（All-Reduce）</translation>
    </message>
    <message>
        <source>After every step all workers take the exact mean, passed round in a ring: the same as one machine with a larger batch. Exact, but everybody waits for the slowest and one crash stops all.</source>
        <translation>1回学習するごとに、全員が輪になって正確な平均をとります。1回の枚数を増やした1台の学習と同じ結果です。正確ですが、全員がいちばん遅い1台を待ち、1台の故障で全体が止まります。</translation>
    </message>
    <message>
        <source>Mean now and then (local SGD)</source>
        <translation>定期同期方式（Local SGD）</translation>
    </message>
    <message>
        <source>Every worker trains alone for some steps, then all take the exact mean together. Little traffic, but at each mean everybody waits for the slowest and one crash stops all.</source>
        <translation>各計算機が何回か単独で学習し、そのあと全員で正確な平均をとります。通信量は少ないのですが、平均のたびに全員がいちばん遅い1台を待ち、1台の故障で全体が止まります。</translation>
    </message>
    <message>
        <source>%1: the server is listed twice; allowed: once</source>
        <translation>%1：中央サーバーが2回書かれています。指定できるのは1回です</translation>
    </message>
    <message>
        <source>What becomes of a lost message: best-effort does not send it again, reliable does until it arrives.</source>
        <translation>届かなかった情報の扱いです。「送りっぱなし」なら再送せず、「届くまで再送」なら届くまで送り直します。</translation>
    </message>
    <message>
        <source>How long a worker waits for others before it trains on; 0: for ever.</source>
        <translation>ほかの計算機を待つ時間の上限で、過ぎると学習を続けます。0なら待ち続けます。</translation>
    </message>
    <message>
        <source>Server time</source>
        <translation>サーバーの処理時間</translation>
    </message>
    <message>
        <source>How long the server of a centralised protocol takes for each message; it handles one at a time.</source>
        <translation>中央サーバー方式で、サーバーが情報1件の処理にかける時間です。1件ずつ処理します。</translation>
    </message>
    <message>
        <source>A race needs at least one protocol</source>
        <translation>方式比較には、学習方式が少なくとも1つ必要です</translation>
    </message>
    <message>
        <source>A race compares accuracies, which this workload has none of; set workload to training</source>
        <translation>方式比較では正解率を比べますが、この作業には正解率がありません。workload を training にしてください</translation>
    </message>
    <message>
        <source>For %1: %2</source>
        <translation>%1 の条件：%2</translation>
    </message>
    <message>
        <source>No run has come to its end yet.</source>
        <translation>まだ最後まで終わった実験がありません。</translation>
    </message>
    <message>
        <source>%1 lost %2 of its time waiting for others, %3 lost %4.</source>
        <translation>%1は時間の %2 を待つことに費やしました（%3は %4）。</translation>
    </message>
    <message>
        <source>The race was stopped before all runs came to their end.</source>
        <translation>すべての実験が終わる前に方式比較を止めました。</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>無制限</translation>
    </message>
    <message>
        <source>%1 workers; latency %2 ms, bandwidth %3, message loss %4; virtual time (simulated clock)</source>
        <translation>計算機%1台、遅延 %2 ms、回線速度 %3、届かない割合 %4、仮想時間（シミュレーション）</translation>
    </message>
    <message>
        <source>%1 workers; latency %2 ms, bandwidth %3, message loss %4; real time (live clock)</source>
        <translation>計算機%1台、遅延 %2 ms、回線速度 %3、届かない割合 %4、このPCの実時間</translation>
    </message>
    <message>
        <source>Adapt p</source>
        <translation>p の自動調整</translation>
    </message>
    <message>
        <source>Least p</source>
        <translation>p の下限</translation>
    </message>
    <message>
        <source>Adapting never makes p smaller.</source>
        <translation>自動調整で p がこれより小さくなることはありません。</translation>
    </message>
    <message>
        <source>Largest p</source>
        <translation>p の上限</translation>
    </message>
    <message>
        <source>Adapting never makes p larger.</source>
        <translation>自動調整で p がこれより大きくなることはありません。</translation>
    </message>
    <message>
        <source>Wanted distance</source>
        <translation>目標のずれ</translation>
    </message>
    <message>
        <source>How far apart the models may be, relative to their size; p follows.</source>
        <translation>モデルどうしのずれをどこまで許すかで、モデルの大きさに対する割合です。p がこれに合わせて変わります。</translation>
    </message>
    <message>
        <source>Last p</source>
        <translation>最後の p</translation>
    </message>
    <message>
        <source>Where p ends. Smaller than the first: often at first, rarely later; larger: the other way round.</source>
        <translation>p の行き着く値です。最初より小さければ初めに多くあとで少なく、大きければその逆になります。</translation>
    </message>
    <message>
        <source>Steps to the last p</source>
        <translation>最後の p までの学習回数</translation>
    </message>
    <message>
        <source>After so many steps of its own a worker&apos;s p is at its last value.</source>
        <translation>計算機がこの回数だけ学習すると、p が最後の値になります。</translation>
    </message>
    <message>
        <source>Pushes in turn (SGP)</source>
        <translation>順番に送る方式（SGP）</translation>
    </message>
    <message>
        <source>In every step each worker pushes half of its weight to the next peer in turn. Weights keep the mean right even over one-way links; one model a step, and a short wait unless transfers overlap with the next step.</source>
        <translation>1回学習するごとに、重みの半分を順番に次の相手へ送ります。重みのおかげで、一方向の回線でも平均が正しく保たれます。1回にモデル1つ分の通信で、重ねて送らないかぎり少し待ちます。</translation>
    </message>
    <message>
        <source>Overlap transfers</source>
        <translation>送りながら学習する</translation>
    </message>
    <message>
        <source>1 (OSGP): nobody waits, what arrives is mixed at the next step. 0 (SGP): each step waits for its push.</source>
        <translation>1（OSGP）：だれも待たず、届いたものを次の回に混ぜます。0（SGP）：毎回、届くのを待ちます。</translation>
    </message>
    <message>
        <source>Consensus step gamma</source>
        <translation>近づく強さ gamma</translation>
    </message>
    <message>
        <source>How far a worker moves towards its neighbours&apos; public copies in each step. The less is sent, the smaller it has to be.</source>
        <translation>1回ごとに、隣の公開モデルへどれだけ近づくかです。送る量が少ないほど小さくします。</translation>
    </message>
    <message>
        <source>What is sent</source>
        <translation>送るもの</translation>
    </message>
    <message>
        <source>none: all differences as they are. top-k: only the largest. int8: all, rounded to 8 bits.</source>
        <translation>「なし」は差をそのまますべて、「大きい変化だけ」は大きい差だけ、「8ビット」はすべてを8ビットに丸めて送ります。</translation>
    </message>
    <message>
        <source>Share sent by top-k</source>
        <translation>大きい変化の割合</translation>
    </message>
    <message>
        <source>This share of all values is sent in each step, those that differ most from what the neighbours know.</source>
        <translation>1回に送る値の割合です。隣が知っている値との差が大きいものから選びます。</translation>
    </message>
    <message>
        <source>Compressed gossip (CHOCO-SGD)</source>
        <translation>圧縮ゴシップ（CHOCO-SGD）</translation>
    </message>
    <message>
        <source>Neighbours in step that send only the most important changes. What is left out is caught up later, so the mean stays exact with a fraction of the traffic; needs memory for a copy of every neighbour.</source>
        <translation>隣どうしが足並みをそろえ、大事な変化だけを送ります。送らなかった分はあとで補うので、わずかな通信で平均が正確に保たれます。隣の台数分の控えを置くメモリが要ります。</translation>
    </message>
    <message>
        <source>Neighbours in step (D-PSGD)</source>
        <translation>隣と同期する方式（D-PSGD）</translation>
    </message>
    <message>
        <source>In every step each worker takes a weighted mean of its neighbours&apos; models, sent while it computes. Exact and without a centre, but neighbours wait for each other, and one crash soon stops all.</source>
        <translation>1回ごとに、計算中に届いた隣のモデルとの重みつき平均をとります。正確で中心がいりませんが、隣どうしが待ち合い、1台の故障でやがて全体が止まります。</translation>
    </message>
    <message>
        <source>Neighbours, and all now and then (Gossip-PGA)</source>
        <translation>隣と毎回、全員とときどき（Gossip-PGA）</translation>
    </message>
    <message>
        <source>Neighbours mix in every step, and every so often all workers take the exact mean together: gossip with a central average now and then. Keeps large sparse networks together; everybody waits.</source>
        <translation>毎回隣どうしで混ぜ、ときどき全員で正確な平均をとります。ゴシップに全体の平均を加えた方式です。まばらで大きなつながりでもまとまりますが、全員が待ち合います。</translation>
    </message>
    <message>
        <source>Steps between averages H</source>
        <translation>全員平均の間隔 H</translation>
    </message>
    <message>
        <source>Every so many steps all workers take the mean of all instead of their neighbours&apos;; 1: always.</source>
        <translation>この回数ごとに、隣との平均の代わりに全員の平均をとります。1なら毎回です。</translation>
    </message>
    <message>
        <source>Compression</source>
        <translation>通信の圧縮</translation>
    </message>
    <message>
        <source>How numbers travel: none sends 32 bits each, bf16 sends 16 and int8 about 8. Less traffic, but what arrives is rounded. Training with all-reduce is never compressed.</source>
        <translation>数値の送り方です。「なし」は1つ32ビット、ほかは16ビットか約8ビットで送ります。通信量は減りますが、届く値は丸められます。All-Reduce での学習では圧縮しません。</translation>
    </message>
    <message>
        <source>%1: a scene needs this key</source>
        <translation>%1：場面にはこのキーが必要です</translation>
    </message>
    <message>
        <source>%1: there is no text; allowed: one for each language, like {&quot;en&quot;: …, &quot;ja&quot;: …}</source>
        <translation>%1：文がありません。使える形：{&quot;en&quot;: …, &quot;ja&quot;: …} のように言語ごとに1つ</translation>
    </message>
    <message>
        <source>%1: %2 does not come after %3; allowed: rising times</source>
        <translation>%1：%2 は %3 より後ではありません。使える値：増えていく時刻</translation>
    </message>
    <message>
        <source>%1, line %2: this is no line that a run writes; it and what follows was left out.</source>
        <translation>%1 の %2 行目は、実験が書いた行ではありません。ここから後は読み込みませんでした。</translation>
    </message>
    <message>
        <source>%1 has no metrics.csv of a run; choose a folder that a run has written.</source>
        <translation>%1 に実験の metrics.csv がありません。実験が書いたフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>%1 has no scenario.json; choose a folder that a run has written.</source>
        <translation>%1 に scenario.json がありません。実験が書いたフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>%1: &quot;currency&quot; must be a text of at most %2 characters, such as &quot;JPY&quot;.</source>
        <translation>%1：&quot;currency&quot; には &quot;JPY&quot; のような%2文字以内の文字列を指定してください。</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; is not a key of a prices file; allowed: %3.</source>
        <translation>%1：&quot;%2&quot; は単価ファイルのキーではありません。使えるキー：%3。</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; must be a number from 0 to %3.</source>
        <translation>%1：&quot;%2&quot; には0から%3までの数を指定してください。</translation>
    </message>
    <message>
        <source>%1 cannot be read as a prices file, which is a small JSON object such as %2.</source>
        <translation>%1 を単価ファイルとして読めません。単価ファイルは %2 のような小さなJSONオブジェクトです。</translation>
    </message>
    <message>
        <source>%1 is not one that a run writes; it was left out.</source>
        <translation>%1 は実験が書いたものではないので、読み込みませんでした。</translation>
    </message>
    <message>
        <source>The predictions in %1 are missing or damaged.</source>
        <translation>予測結果のファイル %1 がないか、壊れています。</translation>
    </message>
    <message>
        <source>The evaluation was given up.</source>
        <translation>測定を途中でやめました。</translation>
    </message>
    <message>
        <source>Record how models lie to each other</source>
        <translation>モデルどうしの位置を記録</translation>
    </message>
    <message>
        <source>Distances by layer and by pair, exchanges beside expected ones and the models&apos; paths, in CSV files of their own.</source>
        <translation>層ごと・2台ごとの距離、情報交換の測定と見込み、モデルの道すじを、別のCSVファイルに記録します。</translation>
    </message>
    <message>
        <source>How much the latency varies: every message takes a random time longer, on average 0.8 times this (half-normal, standard deviation 0.6 times this).</source>
        <translation>遅延のばらつき。情報ごとにランダムな遅れが加わります。平均はこの値の0.8倍、標準偏差は0.6倍です（半正規分布）。</translation>
    </message>
    <message>
        <source>The learning rate rises evenly, step by step, over so many epochs first; 0: no warm-up.</source>
        <translation>最初のこの周回で、学習率を1回の学習ごとに均等に上げます。0：しない。</translation>
    </message>
    <message>
        <source>%1: it was changed after the run had written it (another program may have saved it with other line ends), so the run cannot go on; put back the file as it was</source>
        <translation>%1 は、実験が書いたあとに変更されています（別のアプリが改行を変えて保存した可能性があります）。このままでは続けられません。元のファイルに戻してください</translation>
    </message>
    <message>
        <source>%1 is being written by %2 (process %3, since %4); wait until it has ended or choose another folder</source>
        <translation>%1 には %2 が書き込んでいます（プロセス %3、%4 から）。終わるまで待つか、別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>channels, rows and columns</source>
        <translation>チャンネル・縦・横</translation>
    </message>
    <message>
        <source>classes</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>The run in %1 was made with other data; its %2 were %3, these are %4</source>
        <translation>%1 の実験は別のデータで行われました。%2：実験では %3、今のデータでは %4</translation>
    </message>
    <message>
        <source>The learning rate schedule of the run in %1 ends at %2, so the length of the run cannot change; start a new run with the new limit, or with a fixed length in training.schedule.epochs</source>
        <translation>%1 の実験は学習率のスケジュールが %2 で終わるため、学習の長さは変えられません。新しい上限を設定するか、training.schedule.epochs で長さを固定して、新しい実験を始めてください</translation>
    </message>
    <message>
        <source>The run in %1 was made with another %2; only the stop limits and the place of the data may differ</source>
        <translation>%1 の実験とは %2 が違います。変えられるのは終了条件とデータの場所だけです</translation>
    </message>
    <message>
        <source>dataset.path: %1 holds several data sets; name the folder of one, such as %2</source>
        <translation>dataset.path：%1 には複数のデータがあります。%2 のように、どれか1つのフォルダーを指定してください</translation>
    </message>
    <message>
        <source>%1 is the Python version of CIFAR-10; take the binary version, %2</source>
        <translation>%1 は CIFAR-10 のPython版です。バイナリ版の %2 を使ってください</translation>
    </message>
    <message>
        <source>%1 is CIFAR-100, which is not read; take CIFAR-10, the binary version, %2</source>
        <translation>%1 は CIFAR-100 です。読めるのは CIFAR-10 だけなので、バイナリ版の %2 を使ってください</translation>
    </message>
    <message>
        <source>%1 holds several data sets; name a file of the one that is meant: %2</source>
        <translation>%1 には複数のデータがあります。使うデータのファイルを1つ指定してください：%2</translation>
    </message>
    <message>
        <source>%1 holds pictures with %2 values a pixel; IDX files are read as grey pictures, with 1</source>
        <translation>%1 の画像は1画素に値が%2個あります。IDXファイルで読めるのは、値が1個の白黒画像です</translation>
    </message>
    <message>
        <source>%1: label %2 of picture %3 is not possible; allowed: 0 to %4</source>
        <translation>%1：画像%3のラベル%2は使えません。使えるのは0～%4です</translation>
    </message>
    <message>
        <source>The system refuses another thread: this user may have %1 processes and threads at once (ulimit -u). Close other programs, raise the limit, or use fewer threads.</source>
        <translation>スレッドをこれ以上作れません。このユーザーが同時に使えるプロセスとスレッドは合わせて%1個までです（ulimit -u）。ほかのアプリを閉じるか、上限を上げるか、スレッドを減らしてください。</translation>
    </message>
    <message>
        <source>The system refuses another thread: its limit, or that of this container, is reached. Close other programs, raise the limit, or use fewer threads.</source>
        <translation>スレッドをこれ以上作れません。システムかコンテナの上限に達しています。ほかのアプリを閉じるか、上限を上げるか、スレッドを減らしてください。</translation>
    </message>
    <message>
        <source>%1 But under the Byzantine fault the training of %2 of %3 workers diverged.</source>
        <translation>%1ただし、ビザンチン障害のもとで%3台のうち%2台の学習が発散しました。</translation>
    </message>
    <message>
        <source>%1: %2 is too close to 0 to be computed with; allowed: 0</source>
        <translation>%1：%2 は0に近すぎて計算できません。0と書いてください</translation>
    </message>
    <message>
        <source>The scenario is in UTF-16; save the file as UTF-8</source>
        <translation>実験条件のファイルがUTF-16です。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>line %1, column %2: a single \ means something else in JSON; allowed: \\ for each \, or / in paths</source>
        <translation>%1行目%2文字目：JSONでは \ を1つだけ書くと別の意味になります。\ は \\ と書くか、場所は / で区切ってください</translation>
    </message>
    <message>
        <source>line %1, column %2: a text goes beyond its line or holds a control character; allowed: a closing quotation mark on the same line</source>
        <translation>%1行目%2文字目：文字列が行の終わりで閉じていないか、制御文字が入っています。同じ行で &quot; を閉じてください</translation>
    </message>
    <message>
        <source>line %1, column %2: this text is in Shift_JIS; save the file as UTF-8</source>
        <translation>%1行目%2文字目：文字コードがShift_JISです。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>line %1, column %2: this text is not in UTF-8 but in another encoding, such as Windows-1252 (Latin-1); save the file as UTF-8</source>
        <translation>%1行目%2文字目：文字コードがUTF-8ではありません（Windows-1252など）。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>line %1, column %2: the text ends before the JSON document does; allowed: every bracket and quotation mark closed</source>
        <translation>%1行目%2文字目：JSONが途中で終わっています。括弧と &quot; をすべて閉じてください</translation>
    </message>
    <message>
        <source>line %1, column %2: a comma or colon is missing before this text</source>
        <translation>%1行目%2文字目：この文字列の前にコンマかコロンが足りません</translation>
    </message>
    <message>
        <source>line %1, column %2: a comma before a closing bracket; allowed: commas between entries only</source>
        <translation>%1行目%2文字目：閉じ括弧の前に余分なコンマがあります。コンマは項目の間だけに書きます</translation>
    </message>
    <message>
        <source>line %1, column %2: a comment; JSON has none, so take it out</source>
        <translation>%1行目%2文字目：JSONにはコメントを書けません。取り除いてください</translation>
    </message>
    <message>
        <source>line %1, column %2: %3 is beyond every number that can be computed with</source>
        <translation>%1行目%2文字目：%3 は大きすぎて計算できません</translation>
    </message>
    <message>
        <source>line %1, column %2: %3 is no value of JSON; allowed: numbers such as 0.5, texts in double quotation marks, true, false, null</source>
        <translation>%1行目%2文字目：%3 はJSONの値ではありません。書けるのは0.5のような数値、&quot; で囲んだ文字列、true、false、nullです</translation>
    </message>
    <message>
        <source>%1: this text is not valid UTF-8; allowed: UTF-8, also in names of files and folders</source>
        <translation>%1：UTF-8として読めません。ファイル名やフォルダー名もUTF-8にしてください</translation>
    </message>
    <message>
        <source>Put cifar-10-binary.tar.gz (the binary version from its makers&apos; page) or the unpacked folder cifar-10-batches-bin into %1.</source>
        <translation>cifar-10-binary.tar.gz（作成者のページにあるバイナリー版）か、それを展開したフォルダー cifar-10-batches-bin を %1 に置いてください。</translation>
    </message>
    <message>
        <source>%1: %2; the file was removed</source>
        <translation>%1：%2。ファイルが削除されました</translation>
    </message>
    <message>
        <source>%1 and %2 are tied: the difference of %3 (95 % CI %4 to %5, n = %6) is within one evaluation interval.</source>
        <translation>%1 と %2 は同等です。差は %3（95 %信頼区間 %4～%5、n = %6）で、評価間隔1回分以内です。</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be told apart, because too few runs have a result.</source>
        <translation>結果のある実験が少ないため、%1 と %2 の優劣は判断できません。</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be told apart: the difference is %3 (95 % CI %4 to %5, n = %6).</source>
        <translation>%1 と %2 の優劣は判断できません。差は %3（95 %信頼区間 %4～%5、n = %6）です。</translation>
    </message>
    <message>
        <source>%1 and %2 cannot be told apart: the difference of %3 (95 % CI %4 to %5, n = %6) is not significant after Holm&apos;s correction for multiple comparisons.</source>
        <translation>%1 と %2 の優劣は判断できません。差は %3（95 %信頼区間 %4～%5、n = %6）ですが、Holm 法で多重比較を補正すると有意ではありません。</translation>
    </message>
    <message>
        <source>%1 cannot reach %2 however long it trains: a site alone reaches %3 at most.</source>
        <translation>%1 は、どれだけ学習しても %2 には届きません。1拠点だけでは最大でも %3 です。</translation>
    </message>
    <message>
        <source>%1 gets no verdict: it diverged in %2 of %3 runs.</source>
        <translation>%1 は判定の対象外です。%3 回中 %2 回の実験で発散しました。</translation>
    </message>
    <message>
        <source>%1 gets no verdict: it has not learned in %2 of %3 runs.</source>
        <translation>%1 は判定の対象外です。%3 回中 %2 回の実験で学習できていません。</translation>
    </message>
    <message>
        <source>%1 leads %2 by %3 (95 % CI %4 to %5, n = %6).</source>
        <translation>%1 は %2 より %3 優れています（95 %信頼区間 %4～%5、n = %6）。</translation>
    </message>
    <message>
        <source>%1 leads %2, which missed the target, by at least %3 (95 % CI %4 to %5, n = %6).</source>
        <translation>%1 は、目標に届かなかった %2 より少なくとも %3 優れています（95 %信頼区間 %4～%5、n = %6）。</translation>
    </message>
    <message>
        <source>%1 missed the target in %2 of %3 runs: %4 stopped it after %5 s, at epoch %6.</source>
        <translation>%1 は %3 回中 %2 回の実験で目標に届きませんでした。%4により、%5 秒、%6 エポックで停止しました。</translation>
    </message>
    <message>
        <source>%1 more cannot be told apart from %2 either.</source>
        <translation>ほかの %1 件も、%2 との優劣は判断できません。</translation>
    </message>
    <message>
        <source>%1 never communicated in %2 of %3 runs: its workers trained alone until the final averaging.</source>
        <translation>%1 は %3 回中 %2 回の実験で一度も通信していません。最後の平均化まで、各PCが単独で学習しました。</translation>
    </message>
    <message>
        <source>%1 seeds were run. Tables show their mean with its 95 % confidence interval (CI), and the thin lines on bars their range.</source>
        <translation>%1 個のシードで実行しました。表は平均とその95 %信頼区間を、棒グラフの細い線は最小から最大までの範囲を示します。</translation>
    </message>
    <message>
        <source>%1%2: %3 is best, with %4.</source>
        <translation>%1%2：%3 が最良で、%4 です。</translation>
    </message>
    <message>
        <source>%1%2: %4 for %3.</source>
        <translation>%1%2：%3 は %4 です。</translation>
    </message>
    <message>
        <source>%1%2: %4 for %3; no other has a comparable result.</source>
        <translation>%1%2：%3 は %4 です。ほかに比較できる結果はありません。</translation>
    </message>
    <message>
        <source>%1%2: from %4 for %3 to %6 for %5.</source>
        <translation>%1%2：%3 の %4 から、%5 の %6 までの範囲です。</translation>
    </message>
    <message>
        <source>%1%2: no clear winner, from %4 for %3 to %6 for %5.</source>
        <translation>%1%2：明確な優劣はつきません。%3 の %4 から、%5 の %6 までの範囲です。</translation>
    </message>
    <message>
        <source>%1%2: no winner, because none has a result with every seed.</source>
        <translation>%1%2：すべてのシードで結果が得られた候補がないため、最良は決められません。</translation>
    </message>
    <message>
        <source>%1, chosen on the validation set, scores %2 on the test set.</source>
        <translation>検証データで選んだ %1 の、テストデータでの値は %2 です。</translation>
    </message>
    <message>
        <source>%1; clear winner</source>
        <translation>%1（明確に最良）</translation>
    </message>
    <message>
        <source>%1; no clear winner</source>
        <translation>%1（明確な優劣なし）</translation>
    </message>
    <message>
        <source>Balanced validation accuracy</source>
        <translation>検証データのクラス平均正解率</translation>
    </message>
    <message>
        <source>Final accuracy</source>
        <translation>最終正解率</translation>
    </message>
    <message>
        <source>Final balanced accuracy</source>
        <translation>最終のクラス平均正解率</translation>
    </message>
    <message>
        <source>No run reached the target accuracy of %1.</source>
        <translation>目標正解率 %1 に届いた実験はありません。</translation>
    </message>
    <message>
        <source>No winner is named: the settings differ in “%1”, so they are not measured alike.</source>
        <translation>設定によって「%1」が異なり、同じ基準で測っていないため、最良は判定しません。</translation>
    </message>
    <message>
        <source>No winner is named: the settings ran on different data, so a better result may only mean an easier test.</source>
        <translation>設定によってデータが異なるため、最良は判定しません。結果が良いのは、テストが易しいだけの可能性があります。</translation>
    </message>
    <message>
        <source>Only %1 seeds were run, which is too few to estimate the run-to-run variance.</source>
        <translation>シードは %1 個だけで、実験ごとのばらつきを見積もるには足りません。</translation>
    </message>
    <message>
        <source>The learning rates were not tuned, which can change the order; “gossiplab-cli race --tune” tunes every protocol alike.</source>
        <translation>学習率を調整していないため、調整すると順位が変わる可能性があります。「gossiplab-cli race --tune」を使うと、すべての方式を同じ方法で調整できます。</translation>
    </message>
    <message>
        <source>The stronger the color, the better; a clear winner has a frame.</source>
        <translation>色が濃いほど良い結果です。明確に最良の設定には枠が付きます。</translation>
    </message>
    <message>
        <source>There are %1 more such cases.</source>
        <translation>同様のものが、ほかに %1 件あります。</translation>
    </message>
    <message>
        <source>There is no result that could be ranked.</source>
        <translation>順位を付けられる結果がありません。</translation>
    </message>
    <message>
        <source>There is no verdict: each candidate diverged or did not learn.</source>
        <translation>すべての候補が発散したか学習できなかったため、判定できません。</translation>
    </message>
    <message>
        <source>These runs have no validation scores, so the choice was made on the test set and its result is optimistic.</source>
        <translation>検証データでの値がないため、テストデータで選びました。この結果は実際より良く見えます。</translation>
    </message>
    <message>
        <source>Time to target</source>
        <translation>目標到達までの時間</translation>
    </message>
    <message>
        <source>Traffic to target</source>
        <translation>目標到達までの通信量</translation>
    </message>
    <message>
        <source>Validation accuracy</source>
        <translation>検証データの正解率</translation>
    </message>
    <message>
        <source>With %1 the busiest worker&apos;s link was in use for %2 of the time.</source>
        <translation>%1 では、最も混雑したPCの回線が全体の %2 の時間、使用中でした。</translation>
    </message>
    <message>
        <source>With %1 the server&apos;s link was in use for %2 of the time.</source>
        <translation>%1 では、サーバーの回線が全体の %2 の時間、使用中でした。</translation>
    </message>
    <message>
        <source>With fewer than three seeds, run-to-run variance is unknown, so no winner is named.</source>
        <translation>シードが3個未満では実験ごとのばらつきが分からないため、最良は判定しません。</translation>
    </message>
    <message>
        <source>a stall</source>
        <translation>学習の停滞</translation>
    </message>
    <message>
        <source>an unrecorded cause</source>
        <translation>記録のない原因</translation>
    </message>
    <message>
        <source>the epoch limit</source>
        <translation>エポック数の上限</translation>
    </message>
    <message>
        <source>the step limit</source>
        <translation>ステップ数の上限</translation>
    </message>
    <message>
        <source>the time limit</source>
        <translation>時間の上限</translation>
    </message>
    <message>
        <source>“%1” had no effect: runs that differ only in it have the same results.</source>
        <translation>「%1」は結果に影響しませんでした。この項目だけが異なる実験の結果は同じです。</translation>
    </message>
    <message>
        <source>Nothing is decided yet: only %1 of %2 protocols came to the end of a run.</source>
        <translation>まだ勝敗は決まっていません。最後まで終わった実験があるのは %2 方式のうち %1 方式だけです。</translation>
    </message>
    <message>
        <source>%1, line %2: a quote opens a cell, and none closes it</source>
        <translation>%1、%2行目：引用符（&quot;）で始まるセルが閉じられていません</translation>
    </message>
    <message>
        <source>%1, line %2: allowed are %3 columns, and %4 bytes in a cell; is this a table?</source>
        <translation>%1、%2行目：使えるのは%3列まで、1つのセルは%4バイトまでです。表のファイルか確かめてください</translation>
    </message>
    <message>
        <source>%1 is a zip archive, not a table; unpack it and choose the file inside</source>
        <translation>%1 は表ではなく zip アーカイブです。展開して、中のファイルを選んでください</translation>
    </message>
    <message>
        <source>%1 is an incomplete or damaged workbook; copy it again, or open it in Excel and save the table as CSV or .xlsx</source>
        <translation>%1 は不完全か、壊れているブックです。コピーし直すか、Excel で開いて表を CSV または .xlsx で保存してください</translation>
    </message>
    <message>
        <source>%1: the sheet &quot;%2&quot; is too large, or has cells beyond column %3; save only the table, as CSV or .xlsx</source>
        <translation>%1：シート「%2」が大きすぎるか、%3列目より右にセルがあります。表だけを CSV または .xlsx で保存してください</translation>
    </message>
    <message>
        <source>dataset.import.sheet: there is no sheet &quot;%1&quot; in %2; there are %3</source>
        <translation>dataset.import.sheet：%2 にシート「%1」はありません。あるのは %3 です</translation>
    </message>
    <message>
        <source>Several sheets hold tables. Only &quot;%1&quot; is read, not %2; choose one with dataset.import.sheet, or copy all rows into one sheet</source>
        <translation>複数のシートに表があります。「%1」だけを読み、%2 は読みません。dataset.import.sheet でシートを選ぶか、すべての行を1つのシートにまとめてください</translation>
    </message>
    <message>
        <source>Only the sheet &quot;%1&quot; is read; dataset.import.sheet can name another</source>
        <translation>シート「%1」だけを読みます。dataset.import.sheet で別のシートを指定できます</translation>
    </message>
    <message>
        <source>There are several tables. Only the largest is read, rows %1 to %2; another begins in row %3. Give them the same columns, or save the one that you mean in a file of its own</source>
        <translation>表が複数あります。最大の表（%1～%2行目）だけを読みます。別の表が%3行目から始まっています。列をそろえるか、使う表だけを別のファイルに保存してください</translation>
    </message>
    <message>
        <source>%1 holds several tables or sheets with data; save each in a file of its own, so that every row gets an answer</source>
        <translation>%1 には、データのある表またはシートが複数あります。すべての行を判定できるよう、それぞれを別のファイルに保存してください</translation>
    </message>
    <message>
        <source>Only the sheet &quot;%1&quot; is read</source>
        <translation>シート「%1」だけを読みます</translation>
    </message>
    <message>
        <source>Column names are repeated: %1. If these are tables side by side, put the blocks below each other under one header; otherwise give each column its own name</source>
        <translation>列名が重複しています：%1。複数の表が横に並んでいる場合は、見出しを 1 行にして縦に並べてください。そうでない場合は、列ごとに別の名前を付けてください</translation>
    </message>
    <message>
        <source>Columns with the same name are told apart by their order: %1</source>
        <translation>同じ名前の列は、並び順で区別します：%1</translation>
    </message>
    <message>
        <source>Rows that are not data, such as comments, units, limits, totals and repeated headers, are skipped: %1 (row %2). The first is &quot;%3&quot;</source>
        <translation>コメント、単位、規格値、合計、繰り返しの見出しなど、データでない%1行を読み飛ばします（行番号 %2）。最初の行は「%3」です</translation>
    </message>
    <message>
        <source>Rows in which every cell is empty get no answer: %1 (row %2)</source>
        <translation>すべてのセルが空欄の行は判定しません：%1件（%2行目）</translation>
    </message>
    <message>
        <source>%1: column %2 has formulas whose results were not saved; open the workbook in Excel or LibreOffice, recalculate it and save it again</source>
        <translation>%1：列 %2 の数式に計算結果が保存されていません。Excel か LibreOffice で開き、再計算して保存し直してください</translation>
    </message>
    <message>
        <source>Formulas whose results were not saved: %1. Open the workbook in Excel or LibreOffice, recalculate it and save it again</source>
        <translation>計算結果が保存されていない数式が%1個あります。Excel か LibreOffice で開き、再計算して保存し直してください</translation>
    </message>
    <message>
        <source>%1, row %2 has %3 words, but the rows below it have %4; put quotes around column names that contain spaces, or save the table as CSV</source>
        <translation>%1 の%2行目は%3語ですが、その下の行は%4語です。スペースを含む列名を引用符で囲むか、表を CSV で保存してください</translation>
    </message>
    <message>
        <source>Rows with too few cells: %1, the first is row %2. With spaces as the separator, their values may be in the wrong columns; write NA into empty cells, or save the table as CSV</source>
        <translation>セルの足りない行が%1行あります（最初は%2行目）。スペース区切りでは、値が別の列にずれるおそれがあります。空のセルに NA と書くか、表を CSV で保存してください</translation>
    </message>
    <message>
        <source>Read from the sheet &quot;%1&quot;; the first row names the columns</source>
        <translation>シート「%1」から読みました。1行目は列名です</translation>
    </message>
    <message>
        <source>Read from the sheet &quot;%1&quot;; the first row is data already</source>
        <translation>シート「%1」から読みました。1行目からデータです</translation>
    </message>
    <message>
        <source>spaces</source>
        <translation>スペース</translation>
    </message>
    <message>
        <source>Sheet</source>
        <translation>シート</translation>
    </message>
    <message>
        <source>The sheet of an Excel workbook; empty: the one with the largest table.</source>
        <translation>Excel ブックのシート名です。空欄：最大の表があるシートを読みます。</translation>
    </message>
    <message>
        <source>%1 is larger than %2 MB; save a part of the table</source>
        <translation>%1 は%2 MBを超えています。表の一部を保存して使ってください</translation>
    </message>
    <message>
        <source>%1 is empty</source>
        <translation>%1 は空です</translation>
    </message>
    <message>
        <source>%1, row %2 names %3 columns, but most rows below it have %4; name every column</source>
        <translation>%1、%2行目の列名は%3個ですが、その下の行はほとんどが%4列です。すべての列に名前を付けてください</translation>
    </message>
    <message>
        <source>%1 has more than %2 rows or %3 cells; save a part of the table</source>
        <translation>%1 は%2行または%3セルを超えています。表の一部を保存して使ってください</translation>
    </message>
    <message>
        <source>%1, line %2 holds a zero byte: it is no text, or was cut off while it was written</source>
        <translation>%1、%2行目に値0のバイトがあります。テキストではないか、書き込みの途中で切れたファイルです</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; alone tells the class of %2 of %3 rows. If it is filled in after the class is known, leave it out (dataset.import.leave_out)</source>
        <translation>「%1」の列だけで、%3行のうち%2行の種類が分かります。種類が決まったあとに記入される列なら、除外してください（dataset.import.leave_out）</translation>
    </message>
    <message>
        <source>Wherever the column &quot;%1&quot; says &quot;%2&quot;, the class is &quot;%3&quot; (%4 of %5 rows of that class). If it is filled in after the class is known, leave it out (dataset.import.leave_out)</source>
        <translation>「%1」の列が「%2」の行は、種類がすべて「%3」です（この種類の%5行のうち%4行）。種類が決まったあとに記入される列なら、除外してください（dataset.import.leave_out）</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is missing; the model was trained with it</source>
        <translation>「%1」の列がありません。このモデルの学習に使われた列です</translation>
    </message>
    <message>
        <source>What the model says of its columns cannot be used; it was not trained with a table, or was changed since</source>
        <translation>モデルの中の列の情報が使えません。表で学習したモデルではないか、あとから変更されています</translation>
    </message>
    <message>
        <source>%1: the column &quot;%2&quot; has %3 different values in %4 rows. What is learnt are classes, no amounts: add a column that says to which of a few classes a row belongs</source>
        <translation>%1：「%2」の列には、%4行に%3通りの値があります。学習できるのは数量ではなく種類です。各行がどの種類かを示す列を加えてください</translation>
    </message>
    <message>
        <source>it has %1 cells, the table %2 columns</source>
        <translation>セルが%1個あります（表は%2列）</translation>
    </message>
    <message>
        <source>it has no class</source>
        <translation>種類が書かれていません</translation>
    </message>
    <message>
        <source>its class is a question mark</source>
        <translation>クラスが疑問符です</translation>
    </message>
    <message>
        <source>it has no plant</source>
        <translation>拠点が書かれていません</translation>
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
        <source>If letters look wrong, the file has another encoding; dataset.import.encoding can name it</source>
        <translation>文字が化けているときは、文字コードが違います。dataset.import.encoding で指定できます</translation>
    </message>
    <message>
        <source>The table begins in row %1; what stands above it is passed over</source>
        <translation>表は%1行目から始まります。その上は読みません</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, cells that are not numbers count as empty: %2, such as %3 (row %4)</source>
        <translation>列「%1」の数値でないセルは空欄として扱います：%2 件、例は %3（%4 行目）</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, overload or error codes count as empty: %2, such as %3 (row %4)</source>
        <translation>列「%1」のオーバーレンジ値やエラーコードは空欄として扱います：%2 件、例は %3（%4 行目）</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, cells in a unit that cannot be converted count as empty: %2, such as %3 (row %4). Write the whole column in one unit</source>
        <translation>列「%1」の換算できない単位のセルは空欄として扱います：%2 件、例は %3（%4 行目）。列の単位を1つにそろえてください</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; names several units (%2), and the numbers in %3 change with them. They are not converted, so they cannot be compared. Convert all rows to one unit</source>
        <translation>列「%1」に複数の単位（%2）があり、%3 の数値が単位によって変わっています。換算は行わないため、値を比較できません。すべての行を1つの単位に換算してください</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, limits count as the number that they name: %2, such as %3 (row %4)</source>
        <translation>列「%1」の不等号などが付いたセルは、書かれた限界値として扱います：%2 件、例は %3（%4 行目）</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, cells in other units are converted to %5: %2, such as %3 (row %4)</source>
        <translation>列「%1」の単位が異なるセルは %5 に換算します：%2 件、例は %3（%4 行目）</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, numbers without a unit are taken to be in %5: %2, such as %3 (row %4). If that is wrong, write the whole column in one unit</source>
        <translation>列「%1」の単位のない数値は %5 とみなします：%2 件、例は %3（%4 行目）。違う場合は、列の単位を1つにそろえてください</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, extreme outliers are kept, and they hide the differences between the other values: %2, such as %3 (row %4). If they are not real measurements, correct or empty these cells</source>
        <translation>列「%1」の極端な外れ値はそのまま使うため、ほかの値の違いが埋もれます：%2 件、例は %3（%4 行目）。実際の測定値でなければ、修正するか空欄にしてください</translation>
    </message>
    <message>
        <source>In the column &quot;%1&quot;, %2 of the %3 cells that count as empty belong to the class &quot;%4&quot;. They carry information that the model does not get: write them as a limit, such as &gt;100, or add a column that marks them</source>
        <translation>列「%1」で空欄として扱う %3 件のうち %2 件がクラス「%4」です。この情報はモデルに伝わりません。&gt;100 のような限界値で書くか、該当する行を示す列を追加してください</translation>
    </message>
    <message>
        <source>The numbers in the column &quot;%1&quot; can be read in two ways, and &quot;%2&quot; is taken for the decimal sign. Confirm or change it with dataset.import.decimal</source>
        <translation>列「%1」の数値は2通りに読めるため、「%2」を小数点とみなしました。dataset.import.decimal で確定または変更してください</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is read as numbers in %2</source>
        <translation>列「%1」は単位 %2 の数値として読みます</translation>
    </message>
    <message>
        <source>Together, the columns %1 give away the class %2 in %3 of its %4 rows. If they are filled in after the class is known, leave them all out (dataset.import.leave_out)</source>
        <translation>列 %1 を合わせると、クラス %2 の %4 行のうち %3 行でクラスが分かってしまいます。クラスが決まった後に記入する列であれば、すべて除外してください（dataset.import.leave_out）</translation>
    </message>
    <message>
        <source>dataset.import.columns: the numbers in the column &quot;%1&quot; have a unit that is not a standard one. Remove it from the cells</source>
        <translation>dataset.import.columns：列「%1」の数値に標準的でない単位が付いています。セルから単位を取り除いてください</translation>
    </message>
    <message>
        <source>%1 and %2 write the column &quot;%3&quot; in different units. Use the same unit in the cells on all PCs.</source>
        <translation>%1 と %2 で列「%3」の単位が異なります。すべてのPCでセルの単位をそろえてください。</translation>
    </message>
    <message>
        <source>At only one of %1 and %2, the column &quot;%3&quot; has large numbers with tiny differences. Subtract the nominal value from it on all PCs.</source>
        <translation>%1 と %2 の一方だけで、列「%3」の値が大きく、その差がごくわずかです。すべてのPCで、この列から基準値を引いてください。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is missing, so its usual value was used</source>
        <translation>「%1」が欠損しているため、代表値で補いました</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which is an overload or error code</source>
        <translation>「%1」の「%2」はオーバーレンジ値またはエラーコードです</translation>
    </message>
    <message>
        <source>Several columns are called &quot;%1&quot;; rename those that the model is not to use</source>
        <translation>「%1」という名前の列が複数あります。モデルに使わせない列の名前を変えてください</translation>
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
        <source>&quot;%1&quot; is &quot;%2&quot;, which is not a number</source>
        <translation>「%1」の「%2」は数値ではありません</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, but the model was not trained with that unit</source>
        <translation>「%1」の「%2」は学習時と単位が異なります</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, so the limit was used instead of the true value</source>
        <translation>「%1」が「%2」のため、実際の値の代わりに限界値を使いました</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, which is far outside the training range</source>
        <translation>「%1」の「%2」は学習時の範囲から大きく外れています</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is &quot;%2&quot;, in which &quot;%3&quot; was taken for the decimal sign</source>
        <translation>「%1」の「%2」は、「%3」を小数点とみなして読みました</translation>
    </message>
    <message>
        <source>the model&apos;s output is not a number; its training may have diverged</source>
        <translation>モデルの出力が数値ではありません。学習が発散した可能性があります</translation>
    </message>
    <message>
        <source>Rows with more cells than the table has columns are left out: %1. Text that holds a separator needs quotes</source>
        <translation>表の列数よりセルが多い行を除外しました：%1行。区切り文字を含む文字列は引用符（&quot;）で囲んでください</translation>
    </message>
    <message>
        <source>%1: no row can be used. Each lacks its class, its plant or, as dataset.import.missing is &quot;drop&quot;, a value</source>
        <translation>%1：使える行がありません。どの行にも、種類か拠点か、値（dataset.import.missing が drop のため）が欠けています</translation>
    </message>
    <message>
        <source>%1 has no rows below the names of its columns</source>
        <translation>%1 には、列名の下に行がありません</translation>
    </message>
    <message>
        <source>%1: no column is left to learn from; left out or of no use are %2</source>
        <translation>%1：学習に使える列が残っていません。除外されたか、役に立たない列：%2</translation>
    </message>
    <message>
        <source>%1: there is no column &quot;%2&quot; in %3; there are %4</source>
        <translation>%1：%3 に「%2」という列はありません。あるのは %4 です</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is taken for the plant that a row comes from</source>
        <translation>「%1」の列を、各行の拠点（工場）とみなします</translation>
    </message>
    <message>
        <source>dataset.split.pattern: name the column whose rows must stay on one side together, such as that of the lot; there are %1</source>
        <translation>dataset.split.pattern：学習用とテスト用に分けてはならない行をまとめる列（ロットなど）を指定してください。あるのは %1 です</translation>
    </message>
    <message>
        <source>%1: no column looks like a class. Name it in dataset.import.label_column; there are %2</source>
        <translation>%1：種類を示す列が見つかりません。dataset.import.label_column で指定してください。あるのは %2 です</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is taken for the class; dataset.import.label_column can name another</source>
        <translation>「%1」の列を種類とみなします。別の列は dataset.import.label_column で指定できます</translation>
    </message>
    <message>
        <source>The columns &quot;%1&quot; to &quot;%2&quot; are taken for the classes, one for each; dataset.import.label_column can name others</source>
        <translation>「%1」から「%2」までの列を、1列ずつクラスとみなします。別の列は dataset.import.label_column で指定できます</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; only counts the rows; it is left out</source>
        <translation>「%1」の列は行の番号なので、除外します</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; seems to name parts with several rows each, such as &quot;%2&quot;, so the test result will be too good. Add a column that names only the part, and set dataset.split.kind to group and dataset.split.pattern to that column</source>
        <translation>「%1」の列は、「%2」のように複数の行を持つ部品を表しているようです。このままではテストの結果が実際より良くなります。部品名だけの列を追加し、dataset.split.kind を group に、dataset.split.pattern をその列にしてください</translation>
    </message>
    <message>
        <source>Nearly every row has its own value in the column &quot;%1&quot;; it is left out</source>
        <translation>「%1」の列はほとんどの行で値が違うので、除外します</translation>
    </message>
    <message>
        <source>Left out, as every row says the same there: %1</source>
        <translation>どの行も同じ値なので除外した列：%1</translation>
    </message>
    <message>
        <source>dataset.import.encoding: &quot;%1&quot; is no encoding that this computer knows; allowed: auto, UTF-8, UTF-16, Shift_JIS, EUC-JP, CP1252 and others</source>
        <translation>dataset.import.encoding：「%1」という文字コードはこのPCにありません。使えるのは auto、UTF-8、UTF-16、Shift_JIS、EUC-JP、CP1252 などです</translation>
    </message>
    <message>
        <source>%1, line %2: these bytes are no text in the encoding %3. Save the file as UTF-8, or name its encoding in dataset.import.encoding</source>
        <translation>%1、%2行目：文字コード %3 として読めません。UTF-8で保存し直すか、dataset.import.encoding で文字コードを指定してください</translation>
    </message>
    <message>
        <source>training data</source>
        <translation>学習用データ</translation>
    </message>
    <message>
        <source>test data</source>
        <translation>テスト用データ</translation>
    </message>
    <message>
        <source>model.layers[%1] slides over pictures, but the data are a table; allowed are linear, relu and dropout layers</source>
        <translation>model.layers[%1] は画像用の層ですが、データは表です。使えるのは linear、relu、dropout です</translation>
    </message>
    <message>
        <source>model.id: %1 is made for pictures, but the data are a table; allowed: %2</source>
        <translation>model.id：%1 は画像用のモデルですが、データは表です。使えるもの：%2</translation>
    </message>
    <message>
        <source>training.augment changes pictures, but the data are a table; leave it out</source>
        <translation>training.augment は画像を加工する設定ですが、データは表です。設定を外してください</translation>
    </message>
    <message>
        <source>MNIST (handwritten digits, 10 classes)</source>
        <translation>MNIST（手書き数字、10種類）</translation>
    </message>
    <message>
        <source>70,000 grey pictures of handwritten digits, 28 × 28 pixels, by Y. LeCun, C. Cortes and C. Burges. Easier than clothes.</source>
        <translation>手書き数字の白黒画像70,000枚（28 × 28画素）。Y. LeCun、C. Cortes、C. Burges 作。衣料品よりやさしい課題です。</translation>
    </message>
    <message>
        <source>Put the four IDX files of MNIST into the folder mnist of %1.</source>
        <translation>MNIST の4つの IDX ファイルを、%1 の中のフォルダー mnist に置いてください。</translation>
    </message>
    <message>
        <source>Digits (handwritten, 10 classes)</source>
        <translation>数字（手書き、10種類）</translation>
    </message>
    <message>
        <source>1,797 small handwritten digits, 8 × 8 pixels, by E. Alpaydin and C. Kaynak (UCI). A part of the program; trains in seconds.</source>
        <translation>小さな手書き数字1,797枚（8 × 8画素）。E. Alpaydin、C. Kaynak 作（UCI）。このプログラムに入っていて、数秒で学習できます。</translation>
    </message>
    <message>
        <source>Surface inspection (synthetic, 5 classes)</source>
        <translation>表面検査（合成画像、5種類）</translation>
    </message>
    <message>
        <source>Synthetic pictures of brushed metal, 64 × 64 pixels, as the cameras of three plants would see it: good, or with a scratch, a dent, a stain or pits. Needs no files.</source>
        <translation>ヘアライン加工の金属を3つの工場のカメラで撮ったように作った合成画像です（64 × 64画素）。良品と、傷・へこみ・汚れ・小穴のある品があります。ファイルは要りません。</translation>
    </message>
    <message>
        <source>MNIST was not found. Put its four IDX files into the folder mnist of %1, or say in dataset.path where they are.</source>
        <translation>MNIST が見つかりません。4つの IDX ファイルを %1 の中のフォルダー mnist に置くか、dataset.path に場所を書いてください。</translation>
    </message>
    <message>
        <source>The decoded pictures could not be kept (%1): the next opening will take as long as this one</source>
        <translation>読み込んだ画像を次回のために保存できませんでした（%1）。次に開くときも、今回と同じ時間がかかります</translation>
    </message>
    <message>
        <source>It is no JPEG, PNG, BMP, PGM, PPM, TIFF or WebP picture, whatever its name says</source>
        <translation>ファイル名はともかく、中身が JPEG、PNG、BMP、PGM、PPM、TIFF、WebP のどの画像でもありません</translation>
    </message>
    <message>
        <source>The file ends in the middle of the picture; copy it again</source>
        <translation>ファイルが画像の途中で終わっています。もう一度コピーしてください</translation>
    </message>
    <message>
        <source>The picture is damaged; save or copy it again</source>
        <translation>画像が壊れています。保存かコピーをやり直してください</translation>
    </message>
    <message>
        <source>Its %1 × %2 pixels would take %3 MB of memory, and %4 MB are allowed; make it smaller or cut it into pieces</source>
        <translation>%1 × %2 画素を開くにはメモリが %3 MB 必要ですが、上限は %4 MB です。画像を縮小するか、分割してください</translation>
    </message>
    <message>
        <source>The format HEIC is not supported; convert the file to JPEG, or set the phone&apos;s camera to save JPEG (&quot;Most Compatible&quot;)</source>
        <translation>HEIC 形式には対応していません。JPEG に変換するか、スマートフォンのカメラを JPEG で保存する設定（「互換性優先」）にしてください</translation>
    </message>
    <message>
        <source>The format %1 is not supported; convert the file to JPEG, PNG or TIFF</source>
        <translation>%1 形式には対応していません。JPEG、PNG、TIFF のいずれかに変換してください</translation>
    </message>
    <message>
        <source>This variant of the format is not supported (%1); save the image as PNG or as uncompressed gray or RGB TIFF</source>
        <translation>この保存方式には対応していません（%1）。PNG か、非圧縮のグレーまたは RGB の TIFF で保存してください</translation>
    </message>
    <message>
        <source>No pixel of the image has a value: all are NaN or infinite. Check the measurement</source>
        <translation>値のある画素がありません。すべて NaN か無限大です。測定を確認してください</translation>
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
        <translation>画像が %1 × %2 ピクセルしかなく、モデルの入力（%3 × %4）よりはるかに小さくなっています。サムネイルでないか確認してください</translation>
    </message>
    <message>
        <source>floating-point numbers</source>
        <translation>浮動小数点数</translation>
    </message>
    <message>
        <source>32 bits with a sign</source>
        <translation>符号付き32ビット</translation>
    </message>
    <message>
        <source>16 bits with a sign</source>
        <translation>符号付き16ビット</translation>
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
        <translation>値のない画素（NaN または無限大）があります</translation>
    </message>
    <message>
        <source>The images differ in bit depth: %1. Their brightness is scaled differently, so the network may learn the file format instead of the defect. Save all images with the same bit depth</source>
        <translation>ビット深度の異なる画像が混在しています：%1。明るさの換算が異なるため、欠陥ではなくファイル形式を学習するおそれがあります。すべて同じビット深度で保存してください</translation>
    </message>
    <message>
        <source>Files with further pages, frames or channels that are not used: %1. Only the first image of each file is read. If a defect shows in the others, save those as files of their own</source>
        <translation>使われないページ、フレーム、チャンネルのあるファイル：%1件。各ファイルの最初の画像だけを読み込みます。ほかの部分に欠陥が写っている場合は、別のファイルとして保存してください</translation>
    </message>
    <message>
        <source>Images with pixels that have no value (NaN or infinite): %1. These pixels get the lowest value of their image, or the highest for positive infinity</source>
        <translation>値のない画素（NaN または無限大）を含む画像：%1枚。これらの画素は、その画像の最小値で補います。正の無限大は最大値で補います</translation>
    </message>
    <message>
        <source>In images of more than 8 bits, the value %1 becomes black and %2 becomes white</source>
        <translation>8ビットを超える画像では、画素値 %1 を黒、%2 を白とします</translation>
    </message>
    <message>
        <source>Images with values outside %2 to %3, such as hot pixels or tiny defects: %1. These values are clipped to black or white. If the differences among them matter, set dataset.import.pixel_range to [%4, %5]</source>
        <translation>ホットピクセルや微小な欠陥など、%2～%3 の範囲外の値を含む画像：%1枚。範囲外の値は黒または白になります。その値の違いが重要な場合は、dataset.import.pixel_range を [%4, %5] にしてください</translation>
    </message>
    <message>
        <source>Images with almost no contrast in the range %2 to %3: %1. Faint defects in them are lost. Check that all images use the same unit and offset, or set dataset.import.pixel_range</source>
        <translation>%2～%3 の範囲ではコントラストがほとんど残らない画像：%1枚。薄い欠陥は見えなくなります。すべての画像で単位とオフセットが同じか確認するか、dataset.import.pixel_range を指定してください</translation>
    </message>
    <message>
        <source>The file is empty</source>
        <translation>ファイルが空です</translation>
    </message>
    <message>
        <source>It is a %1 picture, and Qt&apos;s plug-in for those is missing: install qt6-image-formats-plugins</source>
        <translation>%1 形式の画像ですが、読むための Qt プラグインがありません。qt6-image-formats-plugins をインストールしてください</translation>
    </message>
    <message>
        <source>This program was built without Qt, which reads pictures: install qt6-base-dev and build it again</source>
        <translation>このプログラムは、画像の読み込みに使う Qt なしでビルドされています。qt6-base-dev をインストールして、ビルドし直してください</translation>
    </message>
    <message>
        <source>There is not enough memory for this picture</source>
        <translation>この画像を開くメモリが足りません</translation>
    </message>
    <message>
        <source>How the pictures were prepared is written in a way that this version does not know</source>
        <translation>画像の前処理の記録が、このバージョンでは読めない形で書かれています</translation>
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
        <translation>小穴</translation>
    </message>
    <message>
        <source>Surface: pictures</source>
        <translation>表面検査：枚数</translation>
    </message>
    <message>
        <source>For the synthetic set surface: how many pictures are made; a fifth is for testing.</source>
        <translation>合成データ surface で作る画像の枚数です。5分の1はテスト用になります。</translation>
    </message>
    <message>
        <source>Surface: plants</source>
        <translation>表面検査：工場の数</translation>
    </message>
    <message>
        <source>For surface: how many plants the pictures come from. Each has its own lighting and mostly its own kinds of defects.</source>
        <translation>surface の画像を撮る工場の数です。工場ごとに照明が違い、出る不良の種類もおおむね違います。</translation>
    </message>
    <message>
        <source>Surface: camera noise</source>
        <translation>表面検査：カメラのノイズ</translation>
    </message>
    <message>
        <source>For surface: deviation of the camera&apos;s noise, as a share of full brightness.</source>
        <translation>surface のカメラノイズの標準偏差です。最大の明るさに対する割合で指定します。</translation>
    </message>
    <message>
        <source>Surface: good for each defective</source>
        <translation>表面検査：不良1枚あたりの良品</translation>
    </message>
    <message>
        <source>For surface: how many pictures without a defect there are for each with one.</source>
        <translation>surface で、不良のある画像1枚に対して良品の画像を何枚作るかです。</translation>
    </message>
    <message>
        <source>On these pictures nobody can tell which is better: %1 alone is right on %2, %3 alone on %4. That may be chance.</source>
        <translation>この画像だけでは、どちらが良いとも言えません。%1だけが正解したのは%2枚、%3だけが正解したのは%4枚で、偶然の範囲です。</translation>
    </message>
    <message>
        <source>%1 is better than %3, and not by chance: %1 alone is right on %2 pictures, %3 alone on %4.</source>
        <translation>%1は%3より良く、偶然ではありません。%1だけが正解したのは%2枚、%3だけが正解したのは%4枚です。</translation>
    </message>
    <message>
        <source>None of %1 defects was missed: in use it will be fewer than %2 (95 % certain).</source>
        <translation>不良品%1個の見逃しは0でした。実際の運用でも見逃しは%2未満です（確からしさ95 %）。</translation>
    </message>
    <message>
        <source>None of %1 defects was missed, but in use it may be up to %2 of them. To show that it is below %3, about %4 defects without a miss are needed.</source>
        <translation>不良品%1個の見逃しは0でしたが、実際の運用では最大%2を見逃すおそれがあります。%3未満と言うには、見逃し0のまま約%4個の不良品が必要です。</translation>
    </message>
    <message>
        <source>Only %1 defects were tested: in use anything from %2 to %3 of the defects may be missed.</source>
        <translation>試した不良品は%1個だけです。実際の運用での見逃しは%2から%3まで考えられます。</translation>
    </message>
    <message>
        <source>The threshold in use is the default, %1. Choosing a better one without bias takes a validation set of at least %2 defects and %2 good parts.</source>
        <translation>現在の判定しきい値は既定値の%1です。よりよい値を偏りなく選ぶには、不良品と良品が%2個以上ずつある検証データが必要です。</translation>
    </message>
    <message>
        <source>Only %1 good parts were tested: in use anything from %2 to %3 of the good ones may be false alarms.</source>
        <translation>試した良品は%1個だけです。実際の運用での過検出は%2から%3まで考えられます。</translation>
    </message>
    <message>
        <source>These data have no validation part; dataset.split.validation_share makes one.</source>
        <translation>このデータには検証データがありません。dataset.split.validation_share で取り分けられます。</translation>
    </message>
    <message>
        <source>dataset.import.good_class: there is no class %1; allowed: %2</source>
        <translation>dataset.import.good_class：種類%1はありません。使えるもの：%2</translation>
    </message>
    <message>
        <source>This sample is no picture: there is nothing to show of it.</source>
        <translation>このデータは画像ではないので、表示できるものがありません。</translation>
    </message>
    <message>
        <source>training.class_weights: the data have no class &quot;%1&quot;; they have %2</source>
        <translation>training.class_weights：種類「%1」はデータにありません。あるのは %2 です</translation>
    </message>
    <message>
        <source>dataset.partition.kind: &quot;sites&quot; needs data that say from which plant each sample comes, and these do not; choose another way to divide them</source>
        <translation>dataset.partition.kind：sites は、どの工場のデータか分かるときだけ使えます。このデータには書かれていないので、別の配り方を選んでください</translation>
    </message>
    <message>
        <source>workers.groups: no sample comes from a plant &quot;%1&quot;; the data have %2</source>
        <translation>workers.groups：拠点「%1」のデータがありません。データにあるのは %2 です</translation>
    </message>
    <message>
        <source>workers.groups: %1 training samples come from plant &quot;%2&quot;, and no group of workers has that name; with partition kind sites every plant needs workers</source>
        <translation>workers.groups：学習用の%1件は拠点「%2」のものですが、その名前の計算機の組がありません。sites では、すべての拠点に計算機が必要です</translation>
    </message>
    <message>
        <source>Convolutional network that grows with the pictures, grey or colour, from 8 to 224 pixels a side. For own data.</source>
        <translation>画像の大きさに合わせて作られる畳み込みネットワークです。白黒でもカラーでも、1辺8～224画素で使えます。自分のデータ向けです。</translation>
    </message>
    <message>
        <source>Five convolutions and global pooling, with about 70,000 parameters for images of any size, gray or color. For training on your own images.</source>
        <translation>5つの畳み込み層とグローバルプーリングからなり、パラメータは画像の大きさによらず約7万個です。白黒でもカラーでも使えます。自分の画像での学習に向きます。</translation>
    </message>
    <message>
        <source>training.augment.quarter_turns: pictures of %1 × %2 pixels are not square and cannot be turned; leave it off, or cut squares out of them with training.augment.crop</source>
        <translation>training.augment.quarter_turns：%1 × %2 画素の画像は正方形ではないので回せません。オフにするか、training.augment.crop で正方形に切り出してください</translation>
    </message>
    <message>
        <source>training.augment.shift: %1 would leave little of pictures of %2 × %3 pixels; allowed: 0 (none) to %4</source>
        <translation>training.augment.shift：%1 では %2 × %3 画素の画像がほとんど残りません。使えるのは0（なし）～%4です</translation>
    </message>
    <message>
        <source>The final accuracy is balanced: each class counts the same, however many samples it has.</source>
        <translation>最終的な正解率はクラス平均正解率です。データの数にかかわらず、どのクラスも同じ重みで数えます。</translation>
    </message>
    <message>
        <source>dataset.partition.kind: &quot;%1&quot; needs workers.groups</source>
        <translation>dataset.partition.kind：「%1」には workers.groups が必要です</translation>
    </message>
    <message>
        <source>workers.groups: worker %1 is in no group; with partition kind %2 every worker needs one</source>
        <translation>workers.groups：計算機%1がどの拠点にも入っていません。%2 で分けるときは、全台に拠点が必要です</translation>
    </message>
    <message>
        <source>dataset.label_noise: there is no worker %1; allowed: 0 to %2</source>
        <translation>dataset.label_noise：計算機%1はありません。使えるのは0～%2です</translation>
    </message>
    <message>
        <source>%1: %2 is no worker&apos;s number; allowed: numbers from 0, and &quot;others&quot;</source>
        <translation>%1：%2 は計算機の番号ではありません。使えるのは0からの番号と &quot;others&quot; です</translation>
    </message>
    <message>
        <source>Share of training pictures that get a random wrong class, as careless labelling would give them. For single workers, counted from 0: {&quot;3&quot;: 0.4}.</source>
        <translation>学習用画像のうち、誤った種類を付ける割合。ラベル付けの間違いを再現します。計算機ごとに決めるなら、0から数えて {&quot;3&quot;: 0.4} のように書きます。</translation>
    </message>
    <message>
        <source>How the training pictures are divided among the workers: evenly mixed (iid), or each worker sees mostly or only some classes, as in separate plants. sites: each plant keeps the pictures that come from it.</source>
        <translation>学習用画像を計算機にどう配るか。均等に配る（iid）か、離れた工場のように、一部の種類だけを（または多めに）配ります。sites では、各工場の画像をその工場だけが持ちます。</translation>
    </message>
    <message>
        <source>Evaluation metric</source>
        <translation>評価指標</translation>
    </message>
    <message>
        <source>accuracy: the share of all test pictures that are right. balanced_accuracy: the mean of the classes&apos; shares, so that a rare class counts as much as a frequent one.</source>
        <translation>accuracy：テスト用画像全体のうち、正しく答えた割合。balanced_accuracy：種類ごとの割合の平均で、少ない種類も多い種類と同じ重みになります。</translation>
    </message>
    <message>
        <source>Random turning over</source>
        <translation>上下の反転（ランダム）</translation>
    </message>
    <message>
        <source>Mirrors every other training picture top to bottom, at random. For parts that lie either way.</source>
        <translation>学習用画像の半分を、ランダムに上下反転します。上下どちら向きにも置かれる部品向けです。</translation>
    </message>
    <message>
        <source>Random quarter turns</source>
        <translation>90度回転（ランダム）</translation>
    </message>
    <message>
        <source>Turns training pictures by 0, 90, 180 or 270 degrees. For square pictures without an upper side.</source>
        <translation>学習用画像を0、90、180、270度のどれかに回します。上下のない正方形の画像向けです。</translation>
    </message>
    <message>
        <source>Random shift</source>
        <translation>位置ずらし（ランダム）</translation>
    </message>
    <message>
        <source>Moves training pictures by up to so many pixels in each direction, as parts do not always lie at the same place. 0: not at all.</source>
        <translation>学習用画像を、上下左右に最大この画素数だけ動かします。部品がいつも同じ場所に置かれるとは限らないからです。0：動かしません。</translation>
    </message>
    <message>
        <source>Random brightness</source>
        <translation>明るさの変化（ランダム）</translation>
    </message>
    <message>
        <source>Makes training pictures brighter or darker by up to this share of the full range, as lamps differ. 0: not at all.</source>
        <translation>学習用画像を、最大の明るさに対して最大この割合だけ明るく、または暗くします。照明の違いに備えます。0：変えません。</translation>
    </message>
    <message>
        <source>Random contrast</source>
        <translation>コントラストの変化（ランダム）</translation>
    </message>
    <message>
        <source>Raises or lowers the contrast of training pictures by up to this share. 0: not at all.</source>
        <translation>学習用画像のコントラストを、最大この割合だけ強く、または弱くします。0：変えません。</translation>
    </message>
    <message>
        <source>Weights of the classes</source>
        <translation>種類の重み</translation>
    </message>
    <message>
        <source>balanced: rare classes count as much as frequent ones, so that few defects among many good parts are learnt, too. A file can give factors by name: {&quot;scratch&quot;: 5}.</source>
        <translation>balanced：少ない種類も多い種類と同じ重みで学習します。良品が多く不良が少なくても、不良を学べます。ファイルでは {&quot;傷&quot;: 5} のように名前で倍率を書けます。</translation>
    </message>
    <message>
        <source>it is not a file</source>
        <translation>ファイルではありません</translation>
    </message>
    <message>
        <source>the model does not say truly how its samples were prepared</source>
        <translation>モデルに書かれた前処理が、モデルの入力と合いません</translation>
    </message>
    <message>
        <source>it is not there any more</source>
        <translation>もうそこにありません</translation>
    </message>
    <message>
        <source>%1 is larger than any model that Gossip Lab writes.</source>
        <translation>%1は、Gossip Lab が書き出すどのモデルよりも大きいファイルです。</translation>
    </message>
    <message>
        <source>%1 is no model that Gossip Lab wrote. Only those can be tried here: they say how a file becomes their input.</source>
        <translation>%1は Gossip Lab が書き出したモデルではありません。ここで試せるのは、ファイルを入力に変える手順が入っている Gossip Lab のモデルだけです。</translation>
    </message>
    <message>
        <source>%1 is not as Gossip Lab wrote it: it was changed or cut off, or is from version 0.2 or before. Export the model again.</source>
        <translation>%1は Gossip Lab が書き出したときと中身が違います。変更されたか、途中で切れているか、バージョン0.2以前のものです。モデルをもう一度書き出してください。</translation>
    </message>
    <message>
        <source>The model %1 holds something that this version of Gossip Lab does not know (%2). Use the version that wrote it.</source>
        <translation>モデル%1には、このバージョンの Gossip Lab が知らない内容（%2）があります。書き出したバージョンで使ってください。</translation>
    </message>
    <message>
        <source>The training of the model %1 diverged: it has no answers. Train it again with a smaller learning rate.</source>
        <translation>モデル%1は学習が発散したため、判定できません。学習率を小さくして学習し直してください。</translation>
    </message>
    <message>
        <source>The column of plants has %1 different values; these are no plants, and are not used</source>
        <translation>工場の列に%1通りの値があります。工場とは考えにくいので、使いません</translation>
    </message>
    <message>
        <source>dataset.split: nothing tells which pictures belong together. Put each part or lot into a folder of its own below its class, name a column of the list, or set group_from to pattern and give a pattern that fits the files&apos; names</source>
        <translation>dataset.split：どの画像をひとまとめにするかが分かりません。種類のフォルダーの中に部品やロットごとのフォルダーを作るか、リストの列を指定するか、group_from を pattern にして、ファイル名に合うパターンを書いてください</translation>
    </message>
    <message>
        <source>a copy of it is on the other side of the split</source>
        <translation>同じ画像が、分けた反対側にあります</translation>
    </message>
    <message>
        <source>The same content for training and for testing: %1 times. What was learnt by heart would count as recognised, so these are left out of training</source>
        <translation>同じ内容が学習用とテスト用の両方にあります：%1件。覚えただけのものが正解に数えられるので、学習用から外しました</translation>
    </message>
    <message>
        <source>There is no test part; the validation part takes its place</source>
        <translation>テスト用の部分がないので、検証用の部分を代わりに使います</translation>
    </message>
    <message>
        <source>The training part has only one class, from which nothing can be learnt to tell apart: training and test part were mixed anew</source>
        <translation>学習用に種類が1つしかなく、見分け方を学べません。学習用とテスト用を混ぜて分け直しました</translation>
    </message>
    <message>
        <source>The test part keeps what earlier runs were judged by</source>
        <translation>テスト用には、前の実験で使ったものを残しています</translation>
    </message>
    <message>
        <source>dataset.import.classes: there is no class &quot;%1&quot; in these data; there are: %2</source>
        <translation>dataset.import.classes：種類「%1」はこのデータにありません。あるのは %2 です</translation>
    </message>
    <message>
        <source>%1 has %2 classes, and at most %3 can be told apart. Are the folders parts or days? Then put them into folders of classes</source>
        <translation>%1 には種類が%2個あり、見分けられるのは%3個までです。フォルダーは部品や日付の単位ですか？&#x3000;それなら、種類のフォルダーにまとめてください</translation>
    </message>
    <message>
        <source>its class is left out</source>
        <translation>その種類は除外されています</translation>
    </message>
    <message>
        <source>left out by hand</source>
        <translation>手動で除外されました</translation>
    </message>
    <message>
        <source>The class %1 has only one example and is left out: one to learn from and one to test with are the least</source>
        <translation>種類%1は1件しかないので除外しました。学習用とテスト用に1件ずつ、少なくとも2件必要です</translation>
    </message>
    <message>
        <source>it is the only one of its class</source>
        <translation>その種類で1件しかありません</translation>
    </message>
    <message>
        <source>more than the scenario&apos;s limit</source>
        <translation>設定した上限を超えています</translation>
    </message>
    <message>
        <source>%1 has examples of one class only (%2). A network learns to tell classes apart: add some of another</source>
        <translation>%1 には1種類（%2）しかありません。ネットワークは種類の違いを学ぶので、別の種類も加えてください</translation>
    </message>
    <message>
        <source>%1: nothing is left to learn from, or nothing to test with; leave out less, or set dataset.split.kind to random</source>
        <translation>%1：学習用かテスト用のデータが残っていません。除外を減らすか、dataset.split.kind を random にしてください</translation>
    </message>
    <message>
        <source>%1: every training sample is also in the validation or test set; for example, %2 equals %3. If the folders are the folds of a cross-validation, choose the folder of one fold. Otherwise set dataset.split.kind to random</source>
        <translation>%1：学習用のサンプルがすべて、検証用またはテスト用にも入っています（例えば %2 と %3 は同じ内容です）。フォルダーが交差検証の fold の場合は、1つの fold のフォルダーを選んでください。そうでなければ dataset.split.kind を random にしてください</translation>
    </message>
    <message>
        <source>dataset.import.good_class: there is no class &quot;%1&quot; in these data; there are: %2</source>
        <translation>dataset.import.good_class：種類「%1」はこのデータにありません。あるのは %2 です</translation>
    </message>
    <message>
        <source>The same content in two classes: %1 times. One of the classes must be wrong</source>
        <translation>同じ内容が2つの種類に入っています：%1件。どちらかの種類が誤りです</translation>
    </message>
    <message>
        <source>Samples that are exact copies of another: %1. Each stays with its original, so that none is in both training and test</source>
        <translation>ほかとまったく同じ内容のサンプル：%1件。学習用とテスト用にまたがらないよう、元のサンプルと同じ側に置きます</translation>
    </message>
    <message>
        <source>Near duplicates, such as repeated exposures or flipped copies: %1 images in %2 groups. Each group stays on one side of the split</source>
        <translation>撮り直しや反転コピーなど、ほぼ同じ画像があります：%1枚、%2グループ。各グループは、分割の片側にそろえました</translation>
    </message>
    <message>
        <source>Near duplicates: %1 images in %2 groups. The split given with the data divides %3 of these groups, such as %4 and %5, so the test result will be too good. Set dataset.split.kind to random, which keeps each group on one side</source>
        <translation>ほぼ同じ画像があります：%1枚、%2グループ。データで指定された分割では、%4 と %5 など%3グループが両側に分かれるため、テストの成績が実際より良くなります。dataset.split.kind を random にすると、各グループを片側にそろえます</translation>
    </message>
    <message>
        <source>Near duplicates: %1 images in %2 groups. The split divides %3 of these groups, such as %4 and %5, so the test result will be too good. Set dataset.split.keep_similar_together to true</source>
        <translation>ほぼ同じ画像があります：%1枚、%2グループ。%4 と %5 など%3グループが分割の両側に分かれるため、テストの成績が実際より良くなります。dataset.split.keep_similar_together を true にしてください</translation>
    </message>
    <message>
        <source>Nearly all samples of %1 belong to one part, lot or chain of near duplicates. It was divided between training and testing, so the test result will be too good. Add samples of other parts or lots</source>
        <translation>%1 のサンプルは、ほとんどが1つの部品、ロット、またはほぼ同じ画像のグループです。これを学習用とテスト用に分けたため、テストの成績が実際より良くなります。別の部品やロットのサンプルを追加してください</translation>
    </message>
    <message>
        <source>Parts or lots: %1, such as %2. Each stays on one side of the split</source>
        <translation>部品またはロット：%1個（%2 など）。それぞれ、分割の片側にそろえました</translation>
    </message>
    <message>
        <source>There are too few independent parts or lots for a validation set, so there is none. Add samples of other parts or lots</source>
        <translation>独立した部品やロットが少なすぎるため、検証データを作れません。別の部品やロットのサンプルを追加してください</translation>
    </message>
    <message>
        <source>Samples that earlier runs were tested on and that are no longer in the test set: %1. The results cannot be compared with those runs</source>
        <translation>以前の実験でテストに使い、今回はテストデータに入らないサンプル：%1件。以前の実験とは成績を比較できません</translation>
    </message>
    <message>
        <source>The class rarely changes in the test rows (stretches of the same class: %1). Neighboring rows are alike, so the test result can be far off by chance. Record a longer time</source>
        <translation>テスト用の行には、同じクラスが続く期間が%1個しかありません。隣り合う行は似ているため、テストの成績は偶然で大きく変わります。もっと長い期間を記録してください</translation>
    </message>
    <message>
        <source>The rows are taken for a time series in the order of the file, and are split by time: the first are for training, the last for testing. A random split would put similar neighboring rows on both sides and make the test result too good</source>
        <translation>行をファイルの順の時系列とみなし、時間で分割しました。前の行は学習用、後ろの行はテスト用です。ランダムに分割すると、よく似た隣の行が両側に入り、テストの成績が実際より良くなります</translation>
    </message>
    <message>
        <source>The rows are a time series, and are split by the time in &quot;%1&quot;: the earliest are for training, the latest for testing</source>
        <translation>行は時系列のため、「%1」の時間で分割しました。古い行は学習用、新しい行はテスト用です</translation>
    </message>
    <message>
        <source>Many rows are near duplicates of others, such as rows %1 and %2, so the test result will be too good. If the table was oversampled, use the original. If parts were measured repeatedly, set dataset.split.kind to group and dataset.split.pattern to a column that names them</source>
        <translation>ほかの行とほぼ同じ行が多いため（例：%1 行目と %2 行目）、テストの成績が実際より良くなります。オーバーサンプリングした表なら、元の表を使ってください。同じ部品を繰り返し測定した場合は、dataset.split.kind を group にし、dataset.split.pattern に部品を表す列を指定してください</translation>
    </message>
    <message>
        <source>Some classes occur only early or only late, so the last block of each class is tested instead. Slow drift can then pass for a class and make the test result too good. Record every class at several times</source>
        <translation>最初か最後にしか現れないクラスがあるため、クラスごとに最後の区間をテスト用にしました。ゆるやかなドリフトがクラスの違いに見え、テストの成績が実際より良くなることがあります。どのクラスも複数の時期に記録してください</translation>
    </message>
    <message>
        <source>The rows are a time series, and test rows lie between neighboring training rows that are alike, so the test result will be too good. Set dataset.split.kind to time</source>
        <translation>行は時系列で、テスト用の行がよく似た学習用の行にはさまれているため、テストの成績が実際より良くなります。dataset.split.kind を time にしてください</translation>
    </message>
    <message>
        <source>dataset.split.kind: only a table can be split by time. For images, put each day into a folder of its own below its class and choose group</source>
        <translation>dataset.split.kind：時間で分割できるのは表だけです。画像は、クラスの下に日ごとのフォルダーを作り、group を選んでください</translation>
    </message>
    <message>
        <source>dataset.split.time_column: the column &quot;%1&quot; cannot order the rows; it needs numbers, or times such as 2026-03-01 14:30:00</source>
        <translation>dataset.split.time_column：列「%1」では行を並べられません。数値か、2026-03-01 14:30:00 のような日時が必要です</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; tells the time of a row; it is not used as a feature</source>
        <translation>列「%1」は行の日時を表すため、特徴量には使いません</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; seems to hold durations, which are not read as numbers, so it is not used. To learn from it, write it in seconds, such as 62.5 for 01:02.5; otherwise leave it out (dataset.import.leave_out)</source>
        <translation>列「%1」は所要時間のようですが、この形式は数値として読めないため使いません。学習に使うには、01:02.5 を 62.5 とするように秒数で書いてください。不要であれば除外してください（dataset.import.leave_out）</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; names parts or lots with several similar rows; it is not used as a feature</source>
        <translation>列「%1」は、似た行が複数ある部品やロットを表すため、特徴量には使いません</translation>
    </message>
    <message>
        <source>Classes with nothing to learn from: %1. Everything of them will be taken for something else</source>
        <translation>学習するものがない種類：%1。その種類はすべて、ほかの種類と答えることになります</translation>
    </message>
    <message>
        <source>Classes with nothing to test with: %1. How well they are recognised will not be known</source>
        <translation>確認するものがない種類：%1。どれだけ見分けられるかは分かりません</translation>
    </message>
    <message>
        <source>Too few defects: %1 for training and %2 for testing. With so few, detection cannot be learned or measured reliably, and calling everything good already scores %3 accuracy. Collect more defects, ideally %4 or more each for training and testing</source>
        <translation>不良品が少なすぎます（学習用%1件、テスト用%2件）。この数では十分な学習も評価もできず、すべて良品と判定するだけで正解率は %3 になります。学習用、テスト用それぞれ%4件以上を目安に、不良品を集めてください</translation>
    </message>
    <message>
        <source>Classes with too few samples (training / test): %1. They cannot be learned or measured reliably, and accuracy can look high even if they are always missed. Collect more, ideally %2 or more each for training and testing, or merge similar classes</source>
        <translation>データが少なすぎるクラス（学習用 / テスト用）：%1。十分な学習も評価もできず、すべて見逃しても正解率は高く見えることがあります。学習用、テスト用それぞれ%2件以上を目安に集めるか、似たクラスをまとめてください</translation>
    </message>
    <message>
        <source>Images are shrunk from %1 to %2 pixels, %3-fold, so a defect smaller than about %3 pixels may vanish. If yours are that small, use the image size %4</source>
        <translation>画像を %1 から %2 画素へ、約%3分の1に縮小します。約%3画素より小さい欠陥は消えるおそれがあります。欠陥が小さい場合は、画像の大きさを %4 にしてください</translation>
    </message>
    <message>
        <source>Images are shrunk from %1 to %2 pixels, %3-fold, so a defect smaller than about %3 pixels may vanish. If yours are that small, crop the images to the area that matters; the largest practical image size, %4, still shrinks them %5-fold</source>
        <translation>画像を %1 から %2 画素へ、約%3分の1に縮小します。約%3画素より小さい欠陥は消えるおそれがあります。欠陥が小さい場合は、検査する範囲だけを切り出した画像を使ってください。実用上の上限の %4 にしても、約%5分の1に縮小されます</translation>
    </message>
    <message>
        <source>Images are shrunk from %1 to %2 pixels, %3-fold, so a defect smaller than about %3 pixels may vanish. If yours are that small, crop the images to the area that matters; a much larger image size is not practical</source>
        <translation>画像を %1 から %2 画素へ、約%3分の1に縮小します。約%3画素より小さい欠陥は消えるおそれがあります。欠陥が小さい場合は、検査する範囲だけを切り出した画像を使ってください。画像の大きさは、すでに実用上の上限に近い値です</translation>
    </message>
    <message>
        <source>Few examples to test with: %1. Below 30, the results of a class say little</source>
        <translation>テスト用が少ない種類：%1。30件より少ないと、その種類の成績はほとんど当てになりません</translation>
    </message>
    <message>
        <source>Classes without a picture: %1</source>
        <translation>画像のない種類：%1</translation>
    </message>
    <message>
        <source>it is larger than %1 bytes</source>
        <translation>%1バイトを超えています</translation>
    </message>
    <message>
        <source>There are more than %1 files; choose the folder that holds the pictures only</source>
        <translation>ファイルが%1個を超えています。画像だけのフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1 is in a format that is not read; choose a folder, an archive (zip, tar, tar.gz) or a table (CSV, text, .xlsx)</source>
        <translation>%1 は読み込めない形式です。フォルダー、アーカイブ（zip、tar、tar.gz）、表（CSV、テキスト、.xlsx）のいずれかを選んでください</translation>
    </message>
    <message>
        <source>%1 is an archive in the format %2, which is not read; unpack it and choose the folder or file inside</source>
        <translation>%1 は %2 形式のアーカイブで、読み込めません。展開して、中のフォルダーかファイルを選んでください</translation>
    </message>
    <message>
        <source>%1 is a spreadsheet in the format %2, which is not read; open it and save the table as CSV or .xlsx</source>
        <translation>%1 は %2 形式の表計算ファイルで、読み込めません。開いて、表を CSV または .xlsx で保存してください</translation>
    </message>
    <message>
        <source>%1 holds data in the format %2, which is not read; export them as a CSV table or as image files</source>
        <translation>%1 は %2 形式のデータで、読み込めません。CSV の表か画像ファイルとして書き出してください</translation>
    </message>
    <message>
        <source>%1 is a document in the format %2; save its table as CSV or .xlsx, or its images as files</source>
        <translation>%1 は %2 形式の文書です。表は CSV または .xlsx で、画像は画像ファイルとして保存してください</translation>
    </message>
    <message>
        <source>%1 is a video; save its frames as images, in one folder for each class</source>
        <translation>%1 は動画です。フレームを画像として保存し、クラスごとのフォルダーに分けてください</translation>
    </message>
    <message>
        <source>%1 is only a shortcut; choose the folder or file that it points to</source>
        <translation>%1 はショートカットです。リンク先のフォルダーかファイルを選んでください</translation>
    </message>
    <message>
        <source>The file</source>
        <translation>このファイル</translation>
    </message>
    <message>
        <source>%1 is only a Git LFS pointer; fetch the file itself with &quot;git lfs pull&quot;</source>
        <translation>%1 は Git LFS のポインターです。「git lfs pull」でファイル本体を取得してください</translation>
    </message>
    <message>
        <source>%1 is a web page (HTML). If it is a download, get the file again in a browser; if it shows a table, save the table as CSV or .xlsx</source>
        <translation>%1 はウェブページ（HTML）です。ダウンロードしたものなら、ブラウザーで取得し直してください。表が載っている場合は、CSV または .xlsx で保存してください</translation>
    </message>
    <message>
        <source>%1 is locked with a password or a sensitivity label; open it and save a copy without that protection</source>
        <translation>%1 はパスワードか秘密度ラベルで保護されています。開いて、保護のないコピーを保存してください</translation>
    </message>
    <message>
        <source>%1 is empty; copy, download or save it again</source>
        <translation>%1 は空です。コピー、ダウンロード、または保存をやり直してください</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is named like a split, but is not used as one. To use it, name it &quot;split&quot; and write train, val or test in its cells. If it means something else, rename it</source>
        <translation>列「%1」は分割を表すような名前ですが、分割には使われません。使うには、列名を「split」にして、セルに train、val、test のいずれかを書いてください。別の意味の列であれば、名前を変えてください</translation>
    </message>
    <message>
        <source>%1 is one part of a split archive; unpack all parts together and choose the folder</source>
        <translation>%1 は分割されたアーカイブの一部です。すべての部分をまとめて展開し、フォルダーを選んでください</translation>
    </message>
    <message>
        <source>The folder %1 cannot be read: %2</source>
        <translation>フォルダー %1 を読めません：%2</translation>
    </message>
    <message>
        <source>it cannot be read: %1</source>
        <translation>読めません：%1</translation>
    </message>
    <message>
        <source>it was changed while the folder was read; open the folder again</source>
        <translation>フォルダーの読み込み中に変更されました。フォルダーを開き直してください</translation>
    </message>
    <message>
        <source>%1 was changed while it was read</source>
        <translation>%1 は読み込み中に変更されました</translation>
    </message>
    <message>
        <source>%1 is no longer there, or may not be read</source>
        <translation>%1 がなくなったか、読む権限がありません</translation>
    </message>
    <message>
        <source>None of the %1 pictures in %2 could be read; the first one: %3</source>
        <translation>%2 の画像%1枚は、どれも読めませんでした。最初の理由：%3</translation>
    </message>
    <message>
        <source>Pictures that could not be read: %1 of %2. The other %3 are used</source>
        <translation>読めなかった画像：%2枚のうち%1枚。残りの%3枚を使います</translation>
    </message>
    <message>
        <source>%1 is a single picture; choose the folder above the folders of the classes</source>
        <translation>%1 は1枚の画像です。種類ごとのフォルダーの、1つ上のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>dataset.path: %1 holds no data set that is known. Put the pictures of each class into a folder of its own, or add a list (CSV or .xlsx) with a column of file names and one of classes</source>
        <translation>dataset.path：%1 には、使えるデータがありません。画像を種類ごとのフォルダーに分けるか、ファイル名の列と種類の列があるリスト（CSV または .xlsx）を加えてください</translation>
    </message>
    <message>
        <source>it lies beside the folders of the training and the test part</source>
        <translation>学習用とテスト用のフォルダーの外にあります</translation>
    </message>
    <message>
        <source>it lies in no class&apos;s folder</source>
        <translation>どの種類のフォルダーにも入っていません</translation>
    </message>
    <message>
        <source>it is the mask of another image</source>
        <translation>ほかの画像のマスクです</translation>
    </message>
    <message>
        <source>Segmentation masks are left out: %1, such as %2</source>
        <translation>セグメンテーション用のマスク%1枚（%2 など）を除外します</translation>
    </message>
    <message>
        <source>it is the thumbnail of another image</source>
        <translation>ほかの画像のサムネイルです</translation>
    </message>
    <message>
        <source>Thumbnails are left out: %1, such as %2</source>
        <translation>サムネイル%1枚（%2 など）を除外します</translation>
    </message>
    <message>
        <source>it shows the inspection result of another image</source>
        <translation>ほかの画像の検査結果を示す画像です</translation>
    </message>
    <message>
        <source>Images that are named as the results of other images are left out, because marks drawn into them would give the class away: %1, such as %2</source>
        <translation>ほかの画像の検査結果を示す名前の画像は、描き込まれた印でクラスが分かってしまうため除外しました：%1枚（%2 など）</translation>
    </message>
    <message>
        <source>Both the folders and the file names may give the classes. For now the classes are %1; choose the folders with %2, or the file names with %3</source>
        <translation>フォルダーとファイル名のどちらもクラスを表している可能性があります。現在のクラスは %1 です。フォルダーを使う場合は %2、ファイル名を使う場合は %3 を指定してください</translation>
    </message>
    <message>
        <source>the name of its folder is not that of a class</source>
        <translation>フォルダー名がクラス名ではありません</translation>
    </message>
    <message>
        <source>Images in folders whose names are not those of classes are left out: %1, such as %2. If such a folder is a class, rename it or list it in dataset.import.classes</source>
        <translation>クラス名ではないフォルダーの画像%1枚（%2 など）を除外します。クラスとして使う場合は、フォルダー名を変えるか、dataset.import.classes に指定してください</translation>
    </message>
    <message>
        <source>Images beside the folders of the splits are left out: %1, such as %2. To use them, move them into a split, or give that folder level another role</source>
        <translation>学習用・テスト用のフォルダーの外にある画像%1枚（%2 など）を除外します。使う場合は、どちらかのフォルダーに移すか、その階層の役割を変えてください</translation>
    </message>
    <message>
        <source>its name does not match the class pattern</source>
        <translation>ファイル名がクラスのパターンに一致しません</translation>
    </message>
    <message>
        <source>Images whose names do not match the class pattern are left out: %1, such as %2</source>
        <translation>ファイル名がクラスのパターンに一致しない画像%1枚（%2 など）を除外します</translation>
    </message>
    <message>
        <source>Images outside the folders of the classes are left out: %1, such as %2. To use them, move them into the folder of their class</source>
        <translation>クラスのフォルダーの外にある画像%1枚（%2 など）を除外します。使う場合は、該当するクラスのフォルダーに移してください</translation>
    </message>
    <message>
        <source>%1 is a dataset for object detection or segmentation: it has annotations such as %2, but no folders of classes. Gossip Lab learns one class for each whole image. Sort the images, or crops of the objects, into one folder for each class, or set dataset.import.class_pattern if the file names hold the classes</source>
        <translation>%1 は物体検出またはセグメンテーション用のデータセットです。%2 などのアノテーションがあり、クラスのフォルダーがありません。Gossip Lab は画像1枚につき1つのクラスを学習します。画像、または対象を切り出した画像をクラスごとのフォルダーに分けてください。ファイル名にクラスが含まれる場合は、dataset.import.class_pattern を指定してください</translation>
    </message>
    <message>
        <source>dataset.import.class_pattern: &quot;%1&quot; matches no file name; one of them is %2</source>
        <translation>dataset.import.class_pattern：「%1」に一致するファイル名がありません。ファイル名の例は %2 です</translation>
    </message>
    <message>
        <source>%1: neither the folders nor the file names give classes (one image is %2). Put the images of each class into a folder of its own, give a folder level the role class (dataset.import.levels), set dataset.import.class_pattern, or add a list (CSV)</source>
        <translation>%1：フォルダーからもファイル名からもクラスが分かりません（画像の例は %2）。画像をクラスごとのフォルダーに分けるか、いずれかの階層の役割をクラスにするか（dataset.import.levels）、dataset.import.class_pattern を指定するか、一覧（CSV）を加えてください</translation>
    </message>
    <message>
        <source>dataset.import.levels has a class level and dataset.import.class_pattern is set; allowed: one of them</source>
        <translation>dataset.import.levels のクラスの階層と dataset.import.class_pattern は、どちらか一方だけを指定してください</translation>
    </message>
    <message>
        <source>The folders give no classes, so they are taken from the file names with the pattern %1 (dataset.import.class_pattern)</source>
        <translation>フォルダーからはクラスが分からないため、パターン %1 でファイル名から取り出します（dataset.import.class_pattern）</translation>
    </message>
    <message>
        <source>The folders can be read in several ways. For now the classes are %1; confirm that with %2, or choose another reading (with its classes): %3</source>
        <translation>フォルダー構成には複数の解釈があります。現在は %1 をクラスとしています。%2 で確定するか、次の解釈から選んでください（かっこ内はクラス）：%3</translation>
    </message>
    <message>
        <source>The folders %1 are taken for classes, but may be dates, lots, sites, cameras or parts of a dataset for object detection. If they are classes, confirm that with %2; otherwise sort the images into one folder for each class</source>
        <translation>フォルダー %1 をクラスとしていますが、日付、ロット、拠点、カメラ、または物体検出用データセットの一部の可能性があります。クラスであれば %2 で確定してください。そうでなければ、画像をクラスごとのフォルダーに分けてください</translation>
    </message>
    <message>
        <source>The folder %1 is taken for a class, but is named like test data. If it is a class, confirm that with %2; otherwise leave it out</source>
        <translation>フォルダー %1 をクラスとしていますが、テストデータのような名前です。クラスであれば %2 で確定してください。そうでなければ除外してください</translation>
    </message>
    <message>
        <source>Black-and-white images with the same names as other images are used as samples: %1, such as %2. If they are segmentation masks, rename their folder to &quot;masks&quot; or move it away</source>
        <translation>ほかの画像と同じ名前の2値画像%1枚（%2 など）をデータとして使います。セグメンテーション用のマスクであれば、フォルダー名を「masks」に変えるか、別の場所に移してください</translation>
    </message>
    <message>
        <source>dataset.import.levels: no folder at level %1 is named after a split, such as train, val or test. Give that level another role, or rename its folders</source>
        <translation>dataset.import.levels：階層%1には、train、val、test のような分割を表す名前のフォルダーがありません。役割を変えるか、フォルダー名を変えてください</translation>
    </message>
    <message>
        <source>dataset.import.levels: the number of roles is %1, but the number of folder levels is %2 (%3). Give each level one role, for example with %4</source>
        <translation>dataset.import.levels：役割は%1個ですが、フォルダーは%2階層です（%3）。%4 のように、階層ごとに役割を1つ指定してください</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; is not a regular expression with one group in parentheses; an example is ^([^_]+)_, which finds abc in abc_0012.png</source>
        <translation>%1：「%2」は、かっこのグループを1つ含む正規表現ではありません。例の ^([^_]+)_ は、abc_0012.png から abc を見つけます</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: site, part, ignore, and once each split and class</source>
        <translation>%1：%2 は使えません。使えるのは site、part、ignore と、1回ずつの split、class です</translation>
    </message>
    <message>
        <source>Class in the file name</source>
        <translation>ファイル名の中のクラス</translation>
    </message>
    <message>
        <source>A regular expression for file names whose one group is the class, such as ^([^_]+)_. If it is empty, a pattern is proposed when the folders give no classes.</source>
        <translation>ファイル名からクラスを取り出す、グループを1つ含む正規表現です（例 ^([^_]+)_）。空の場合、フォルダーからクラスが分からなければパターンを提案します。</translation>
    </message>
    <message>
        <source>The data of %1 suggest other classes than dataset.import.levels or class_pattern would give. Use %2, or ask that site to list the pattern or &quot;dataset.import.levels&quot; as policy.label_columns in its node.json.</source>
        <translation>dataset.import.levels または class_pattern の指定では、%1 のデータから想定されるものとは別のクラスになります。%2 を指定するか、その拠点に、node.json の policy.label_columns へのパターンまたは「dataset.import.levels」の追加を依頼してください。</translation>
    </message>
    <message>
        <source>%1: there is no column &quot;%2&quot;; there are: %3</source>
        <translation>%1：「%2」という列はありません。あるのは %3 です</translation>
    </message>
    <message>
        <source>it is marked with several classes</source>
        <translation>複数のクラスに印が付いています</translation>
    </message>
    <message>
        <source>it is listed with different classes</source>
        <translation>リストに異なるクラスで重複しています</translation>
    </message>
    <message>
        <source>These labels name several classes at once: %1. A sample has one class, so each combination counts as a class of its own; dataset.import.classes can merge them</source>
        <translation>複数のクラスを同時に表すラベルがあります：%1。1つのサンプルのクラスは1つなので、組み合わせごとに別のクラスとして扱います。dataset.import.classes でまとめられます</translation>
    </message>
    <message>
        <source>No class is recognized as the good one, so misses and false alarms are not measured. If one class is free of defects, name it, for example with %1</source>
        <translation>良品のクラスが分からないため、見逃しと過検出は測定されません。良品のクラスがある場合は、%1 のように指定してください</translation>
    </message>
    <message>
        <source>Several classes look like the good one: %1. Only one can be, and the others count as defects. To merge them, use %2</source>
        <translation>良品と思われるクラスが複数あります：%1。良品のクラスは1つだけで、ほかは不良品として扱われます。まとめるには %2 を指定してください</translation>
    </message>
    <message>
        <source>Labels that differ only by case, width, spaces or number format are one class: %1. To keep them apart, list them in dataset.classes</source>
        <translation>大文字と小文字、全角と半角、空白、数値の書式だけが異なるラベルを1つのクラスにしました：%1。区別するには、dataset.classes に両方を書いてください</translation>
    </message>
    <message>
        <source>Samples that have no class are left out: %1 of %2. Their label is blank, or a marker such as NA or -. If that means no defect, use %3</source>
        <translation>クラスのないサンプルを除外します：%2件中%1件。ラベルが空欄か、NA や - などの記号です。「不良なし」の意味であれば、%3 を指定してください</translation>
    </message>
    <message>
        <source>These classes probably hold samples that have no label yet: %1. They are learned like any other class. Label them, or leave them out with %2</source>
        <translation>次のクラスは、まだラベルのないサンプルと思われます：%1。このままでは通常のクラスとして学習します。ラベルを付けるか、%2 で除外してください</translation>
    </message>
    <message>
        <source>Samples whose label is a question mark are left out: %1 of %2. Label them to use them</source>
        <translation>ラベルが疑問符のサンプルを除外します：%2件中%1件。使うにはラベルを付けてください</translation>
    </message>
    <message>
        <source>Samples that are marked with several classes are left out: %1 of %2. A sample has one class; multi-label data cannot be learned</source>
        <translation>複数のクラスに印が付いたサンプルを除外します：%2件中%1件。1つのサンプルのクラスは1つで、マルチラベルのデータは学習できません</translation>
    </message>
    <message>
        <source>The classes are taken from the column &quot;%1&quot;, but they could also be in %2. Confirm the column with %3, or choose another, as with %4</source>
        <translation>クラスは「%1」の列から取りますが、%2 の可能性もあります。この列でよければ %3 を、別の列にするには %4 のように指定してください</translation>
    </message>
    <message>
        <source>%1 is too large for a list in JSON; export it as CSV</source>
        <translation>%1 は JSON のリストとしては大きすぎます。CSV でエクスポートしてください</translation>
    </message>
    <message>
        <source>%1 is not valid JSON in UTF-8; export it again</source>
        <translation>%1 は UTF-8 の JSON として読めません。もう一度エクスポートしてください</translation>
    </message>
    <message>
        <source>%1 marks boxes or regions in the images: it is data for object detection. Gossip Lab classifies whole images. Crop the regions into one folder per class, or list one class per image</source>
        <translation>%1 は画像内の枠や領域を示す、物体検出用のデータです。Gossip Lab は画像全体を判定します。領域を切り出してクラスごとのフォルダーに入れるか、1枚に1つのクラスを書いたリストにしてください</translation>
    </message>
    <message>
        <source>%1 has bounding boxes, as for object detection. They are not used: each whole image gets the class of its box</source>
        <translation>%1 には物体検出用のバウンディングボックスがあります。位置は使わず、そのクラスを画像全体のクラスとします</translation>
    </message>
    <message>
        <source>%1 names images, but none of its columns looks like a class: %2. If one is, name it in dataset.import.label_column</source>
        <translation>%1 には画像の名前がありますが、クラスと思われる列がありません：%2。クラスの列がある場合は、dataset.import.label_column で指定してください</translation>
    </message>
    <message>
        <source>%1 names images that are not there, or whose names occur in several folders, such as %2. Choose a folder that holds both the list and the images, and give their paths in the list</source>
        <translation>%1 に書かれた画像が見つからないか、同じ名前が複数のフォルダーにあります（%2 など）。リストと画像の両方を含むフォルダーを選び、リストには画像のパスを書いてください</translation>
    </message>
    <message>
        <source>dataset.import.list: there is no list &quot;%1&quot; in these data; there are: %2</source>
        <translation>dataset.import.list：このデータに「%1」というリストはありません。あるのは %2 です</translation>
    </message>
    <message>
        <source>The list %1 is used, and not %2, which labels the images differently. Confirm this with %3, or choose the other with %4</source>
        <translation>リスト %1 を使い、ラベルの異なる %2 は使いません。これでよければ %3 を、もう一方を使うには %4 を指定してください</translation>
    </message>
    <message>
        <source>The list %1 is used, and not %2, which gives the same labels. Confirm this with %3, or choose the other with %4</source>
        <translation>リスト %1 を使い、ラベルが同じ %2 は使いません。これでよければ %3 を、もう一方を使うには %4 を指定してください</translation>
    </message>
    <message>
        <source>No column of %1 names images that are in its folder or below. If one does, name it in dataset.import.file_column</source>
        <translation>%1 には、同じフォルダー以下の画像を指す列がありません。ある場合は、dataset.import.file_column で指定してください</translation>
    </message>
    <message>
        <source>The list %1 is not used, because it names few of the images. To take the classes from it, use %2; to confirm the folders, use %3</source>
        <translation>リスト %1 は、ごく一部の画像しか挙げていないため使いません。このリストからクラスを取るには %2 を、フォルダーのままでよければ %3 を指定してください</translation>
    </message>
    <message>
        <source>The list %1 is not used, because none of its columns is named like a label. To take the classes from it, use %2; to confirm the folders, use %3</source>
        <translation>リスト %1 は、ラベルらしい名前の列がないため使いません。このリストからクラスを取るには %2 を、フォルダーのままでよければ %3 を指定してください</translation>
    </message>
    <message>
        <source>Files that the list names and that are not there: %1, such as %2</source>
        <translation>リストに名前があるのに見つからないファイル：%1個（%2 など）</translation>
    </message>
    <message>
        <source>Rows of the list that fit several files and are left out: %1, such as %2. Give the folder and the extension in the list</source>
        <translation>複数のファイルに当てはまるため除外するリストの行：%1行（%2 など）。リストにフォルダーと拡張子も書いてください</translation>
    </message>
    <message>
        <source>Images that are listed twice with different classes are left out: %1, such as %2</source>
        <translation>リストに異なるクラスで重複している画像を除外します：%1枚（%2 など）</translation>
    </message>
    <message>
        <source>Images that are listed for two splits are kept out of training: %1, such as %2</source>
        <translation>学習用、検証用、テスト用のうち複数に指定された画像は、学習に使いません：%1枚（%2 など）</translation>
    </message>
    <message>
        <source>Images that are not in the list are left out: %1, such as %2. If they are the good ones, add them to the list</source>
        <translation>リストにない画像を除外します：%1枚（%2 など）。これらが良品であれば、リストに追加してください</translation>
    </message>
    <message>
        <source>Images whose folder contradicts the list: %1, such as %2. The list counts; to take the classes from the folders, use --set dataset.import.kind=folders</source>
        <translation>フォルダーとリストでクラスが食い違う画像：%1枚（%2 など）。リストを優先します。フォルダーからクラスを取るには、--set dataset.import.kind=folders を指定してください</translation>
    </message>
    <message>
        <source>The list %1 gives no image a class; the first image: %2</source>
        <translation>リスト %1 では、どの画像にもクラスが付きません。最初の画像：%2</translation>
    </message>
    <message>
        <source>dataset.import.list names a file, and file names are not sent to other PCs. Remove it, and give each node its list with --data.</source>
        <translation>dataset.import.list はファイル名ですが、ファイル名はほかのPCに送りません。この設定を削除し、各ノードの --data でリストを指定してください。</translation>
    </message>
    <message>
        <source>Classes are taken from the list %1, column &quot;%2&quot;; its text is read as %3</source>
        <translation>種類はリスト %1 の「%2」の列から取ります（文字コード %3）</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; is taken to name parts or lots: images with the same value stay in one split. To turn this off, use %2</source>
        <translation>列「%1」を部品またはロットの番号とみなし、値が同じ画像は学習用とテスト用に分かれないようにします。オフにするには %2 を指定してください</translation>
    </message>
    <message>
        <source>it is not in the list</source>
        <translation>リストにありません</translation>
    </message>
    <message>
        <source>Brightness alone tells the classes apart: %1 % right, where guessing gives %2 %. The network may learn the lamp instead of the defect</source>
        <translation>明るさだけで種類が分かってしまいます：正解%1%（当てずっぽうなら%2%）。ネットワークが、不良ではなく照明の違いを覚えるおそれがあります</translation>
    </message>
    <message>
        <source>Sharpness alone tells the classes apart: %1 % right, where guessing gives %2 %. The network may learn the focus instead of the defect</source>
        <translation>鮮明さだけで種類が分かってしまいます：正解%1%（当てずっぽうなら%2%）。ネットワークが、不良ではなくピントの違いを覚えるおそれがあります</translation>
    </message>
    <message>
        <source>The size of the pictures alone tells the classes apart: %1 % right, where guessing gives %2 %. The network may learn the camera instead of the defect</source>
        <translation>画像の大きさだけで種類が分かってしまいます：正解%1%（当てずっぽうなら%2%）。ネットワークが、不良ではなくカメラの違いを覚えるおそれがあります</translation>
    </message>
    <message>
        <source>The day of the files alone tells the classes apart: %1 % right, where guessing gives %2 %. The network may learn what else was different on these days instead of the defect</source>
        <translation>ファイルの日付だけで種類が分かってしまいます：正解%1%（当てずっぽうなら%2%）。ネットワークが、不良ではなく日ごとの違いを覚えるおそれがあります</translation>
    </message>
    <message>
        <source>Brightness, sharpness, size and day together tell the classes apart: %1 % right, where guessing gives %2 %. The network may learn lamp and camera instead of the defect</source>
        <translation>明るさ、鮮明さ、大きさ、日付だけで種類が分かってしまいます：正解%1%（当てずっぽうなら%2%）。ネットワークが、不良ではなく照明やカメラの違いを覚えるおそれがあります</translation>
    </message>
    <message>
        <source>%1 is no zip archive, or it is damaged or cut off; copy or download it again</source>
        <translation>%1 は zip ファイルではないか、壊れているか、途中で切れています。コピーかダウンロードをやり直してください</translation>
    </message>
    <message>
        <source>%1 holds more than %2 files</source>
        <translation>%1 に%2個を超えるファイルが入っています</translation>
    </message>
    <message>
        <source>%1 claims to hold more than can be in it; it is damaged or a trap</source>
        <translation>%1 は、入るはずのない大きさの中身を示しています。壊れているか、悪意のあるファイルです</translation>
    </message>
    <message>
        <source>it is locked with a password; unpack the archive and choose the folder</source>
        <translation>パスワードで保護されています。展開してフォルダーを選んでください</translation>
    </message>
    <message>
        <source>it is packed in a way that is not read (method %1); unpack the archive and choose the folder</source>
        <translation>読めない圧縮方法（%1番）です。展開してフォルダーを選んでください</translation>
    </message>
    <message>
        <source>its data in the archive are damaged; copy or download the archive again</source>
        <translation>圧縮ファイルの中のデータが壊れています。コピーかダウンロードをやり直してください</translation>
    </message>
    <message>
        <source>f32 was chosen, as this processor does not compute in bf16.</source>
        <translation>このプロセッサは bf16 で計算できないので、f32 を選びました。</translation>
    </message>
    <message>
        <source>bf16 was chosen: a step takes %1 ms, in f32 %2 ms.</source>
        <translation>bf16 を選びました：学習1回 %1 ms（f32 では %2 ms）。</translation>
    </message>
    <message>
        <source>f32 was chosen: a step takes %1 ms, in bf16 %2 ms.</source>
        <translation>f32 を選びました：学習1回 %1 ms（bf16 では %2 ms）。</translation>
    </message>
    <message>
        <source>bf16 is slower than f32 on this processor: a step takes %1 ms instead of %2 ms. Set the precision to f32 or auto.</source>
        <translation>このプロセッサでは bf16 のほうが f32 より遅くなります：学習1回 %1 ms（f32 では %2 ms）。数値の形式を f32 か auto にしてください。</translation>
    </message>
    <message>
        <source>training.precision: oneDNN does not compute in bf16 on this processor; it needs AVX-512. Choose f32 or auto.</source>
        <translation>training.precision：このプロセッサでは、oneDNN が bf16 で計算できません（AVX-512 が必要です）。f32 か auto を選んでください。</translation>
    </message>
    <message>
        <source>dataset.split: %1 for testing and %2 for validation leave nothing to learn from; allowed: less than 1 together</source>
        <translation>dataset.split：テスト用 %1 と検証用 %2 を取ると、学習用が残りません。合わせて1より小さくしてください</translation>
    </message>
    <message>
        <source>dataset.split.pattern: missing; allowed: a regular expression with one group in parentheses, such as ^([^_]+)_</source>
        <translation>dataset.split.pattern：ありません。かっこの組が1つある正規表現を書いてください。例：^([^_]+)_</translation>
    </message>
    <message>
        <source>Folder or archive (zip, tar) with the pictures of each class in a folder of its own, a list or table (CSV, .xlsx), or a data set&apos;s files (IDX, CIFAR-10), relative to the scenario&apos;s file; empty: the one named above.</source>
        <translation>種類ごとのフォルダーに画像を入れたフォルダーか圧縮ファイル（zip、tar）、リストや表（CSV、.xlsx）、またはデータのファイル（IDX、CIFAR-10）の場所です。設定ファイルからの相対パスで書けます。空欄：上で選んだデータを使います。</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: &quot;auto&quot;, or [height, width] in pixels</source>
        <translation>%1：%2 は使えません。使えるのは &quot;auto&quot; か、[高さ, 幅]（画素）です</translation>
    </message>
    <message>
        <source>%1: this list is empty; allowed: names of classes as the data have them</source>
        <translation>%1：リストが空です。データにある種類の名前を書いてください</translation>
    </message>
    <message>
        <source>%1: %2 belongs to another class already; allowed: one</source>
        <translation>%1：%2 はもう別の種類に入っています。入れられるのは1つだけです</translation>
    </message>
    <message>
        <source>What own data are</source>
        <translation>自分のデータの形</translation>
    </message>
    <message>
        <source>Pictures in folders of classes (folders), pictures that a CSV file lists (list), or a table of numbers and words (table); auto recognises them.</source>
        <translation>種類のフォルダーに入った画像（folders）、CSVファイルに書かれた画像（list）、数値と言葉の表（table）のどれかです。auto なら自動で見分けます。</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>色</translation>
    </message>
    <message>
        <source>Pictures of another shape</source>
        <translation>縦横比の違う画像</translation>
    </message>
    <message>
        <source>Get an edge (pad), are stretched (stretch), or lose what does not fit (cut).</source>
        <translation>余白を付ける（pad）、引き伸ばす（stretch）、はみ出す部分を切る（cut）のどれかです。</translation>
    </message>
    <message>
        <source>Range of brightness</source>
        <translation>明るさの範囲</translation>
    </message>
    <message>
        <source>For images of more than 8 bits: auto takes the range that the whole set uses, without outliers such as hot pixels; full takes 0 to 65535.</source>
        <translation>8ビットを超える画像で使います。auto：ホットピクセルなどの外れ値を除いて、データ全体で実際に使われている範囲。full：0～65535。</translation>
    </message>
    <message>
        <source>Column of files</source>
        <translation>ファイル名の列</translation>
    </message>
    <message>
        <source>Of a list: the column that names the pictures; empty: recognised.</source>
        <translation>リストで、画像の名前が書かれた列です。空欄：自動で見分けます。</translation>
    </message>
    <message>
        <source>Column of classes</source>
        <translation>種類の列</translation>
    </message>
    <message>
        <source>Of a list or table: the column that says what is to be recognised; empty: found by its name or its few values.</source>
        <translation>リストや表で、見分けたい種類が書かれた列です。空欄：名前か、値の少なさから見つけます。</translation>
    </message>
    <message>
        <source>Column of plants</source>
        <translation>工場の列</translation>
    </message>
    <message>
        <source>Of a list or table: the column that says which plant each row is from; empty: found by its name, or none.</source>
        <translation>リストや表で、どの工場のものかが書かれた列です。空欄：名前から見つけます。なければ使いません。</translation>
    </message>
    <message>
        <source>Column of the split</source>
        <translation>分け方の列</translation>
    </message>
    <message>
        <source>Of a list or table: the column that says train, validation or test; empty: found by its name, or none.</source>
        <translation>リストや表で、train、validation、test が書かれた列です。空欄：名前から見つけます。なければ使いません。</translation>
    </message>
    <message>
        <source>Empty cells</source>
        <translation>空のセル</translation>
    </message>
    <message>
        <source>Of a table: are filled with the usual value of their column (fill), or their rows are left out (drop).</source>
        <translation>表の空のセルを、その列のよくある値で埋める（fill）か、その行を除外する（drop）かです。</translation>
    </message>
    <message>
        <source>Encoding</source>
        <translation>文字コード</translation>
    </message>
    <message>
        <source>Of the text in a list or table: auto, or a name such as UTF-8, Shift_JIS or Windows-1252.</source>
        <translation>リストや表の文字コードです。auto か、UTF-8、Shift_JIS、Windows-1252 などの名前を書きます。</translation>
    </message>
    <message>
        <source>Decimal sign</source>
        <translation>小数点</translation>
    </message>
    <message>
        <source>In the numbers of a table; auto recognises it.</source>
        <translation>表の数値の小数点です。auto なら自動で見分けます。</translation>
    </message>
    <message>
        <source>Training and test part</source>
        <translation>データの分け方</translation>
    </message>
    <message>
        <source>Of your data: as the folders or the list say (given; where they say nothing, by time for a time series and otherwise random), drawn from each class (random), by parts or lots (group), or with the latest rows of a table for testing (time).</source>
        <translation>自分のデータの分け方です。given：フォルダーやリストのとおり（書かれていなければ、時系列は時間順、それ以外はランダム）。random：クラスごとにランダム。group：部品やロットごと。time：表の新しい行をテスト用にします。</translation>
    </message>
    <message>
        <source>Share for testing</source>
        <translation>テスト用の割合</translation>
    </message>
    <message>
        <source>Of every class, where the parts are drawn.</source>
        <translation>分けるときに、各種類から取る割合です。</translation>
    </message>
    <message>
        <source>Share for validation</source>
        <translation>検証用</translation>
    </message>
    <message>
        <source>Of every class, held out from training. It judges the target and chooses the best model and the threshold, so that the test set chooses nothing. 0: none.</source>
        <translation>各クラスから取り分け、学習には使わない割合です。目標の判定と、最良のモデルや判定しきい値の選択に使い、テストデータでは何も選ばないようにします。0：取りません。</translation>
    </message>
    <message>
        <source>Seed of the split</source>
        <translation>分け方の種</translation>
    </message>
    <message>
        <source>Another one draws other parts. The run&apos;s own seed does not change which pictures are held back for testing.</source>
        <translation>変えると分け方が変わります。実験の乱数の種を変えても、テスト用は変わりません。</translation>
    </message>
    <message>
        <source>Parts or lots are told by</source>
        <translation>部品やロットの見分け方</translation>
    </message>
    <message>
        <source>For group: a column of the list or table, the folder that a picture is in, or a pattern in its name.</source>
        <translation>group のとき：リストや表の列（column）、画像の入ったフォルダー（folder）、ファイル名のパターン（pattern）のどれで見分けるかです。</translation>
    </message>
    <message>
        <source>Pattern or column</source>
        <translation>パターンか列</translation>
    </message>
    <message>
        <source>Keep similar samples together</source>
        <translation>似たサンプルをまとめる</translation>
    </message>
    <message>
        <source>Near duplicates and the samples of one part or lot stay on one side of the split. Otherwise the test rewards memorizing them.</source>
        <translation>ほぼ同じ画像や、同じ部品やロットのサンプルを、分割の片側にそろえます。そうしないと、覚えているだけでテストに正解できます。</translation>
    </message>
    <message>
        <source>Time column</source>
        <translation>日時の列</translation>
    </message>
    <message>
        <source>Of a table: the column that orders the rows for a split by time; empty: detected, or the order of the file.</source>
        <translation>表を時間で分割するときに、行の順序を決める列です。空欄なら自動で見つけ、なければファイルの順にします。</translation>
    </message>
    <message>
        <source>Good class</source>
        <translation>良品の種類</translation>
    </message>
    <message>
        <source>The class that is no defect, for false alarms and misses; empty: found by its name, such as OK.</source>
        <translation>不良ではない種類です。過検出と見逃しの計算に使います。空欄：OK などの名前から見つけます。</translation>
    </message>
    <message>
        <source>Numbers that convolutions and products multiply; parameters and sums stay f32. bf16 is faster on some processors, slower on others. auto: a few steps are timed before the run, and the faster one is taken.</source>
        <translation>畳み込みと積の計算に使う数値の形式です。パラメータと合計は f32 のままです。bf16 は、速くなるプロセッサも遅くなるプロセッサもあります。auto：実験の前に数回ずつ測り、速いほうを使います。</translation>
    </message>
    <message>
        <source>dataset.id: there is no data set &quot;%1&quot;; allowed: %2</source>
        <translation>dataset.id：データセット「%1」はありません。指定できるもの：%2</translation>
    </message>
    <message>
        <source>Only %1 holds class %2. Give it to another worker first, or its pictures would be left out.</source>
        <translation>種類%2を持つのは%1だけです。外すと画像が使われなくなるので、先にほかの計算機へ渡してください。</translation>
    </message>
    <message>
        <source>Read as %1, cells separated by &quot;%2&quot;, decimal sign &quot;%3&quot;; the first row names the columns</source>
        <translation>文字コード %1、区切り「%2」、小数点「%3」、最初の行は列名</translation>
    </message>
    <message>
        <source>Read as %1, cells separated by &quot;%2&quot;, decimal sign &quot;%3&quot;; the first row is data already</source>
        <translation>文字コード %1、区切り「%2」、小数点「%3」、最初の行もデータ（列名なし）</translation>
    </message>
    <message>
        <source>%1: its gzip data are damaged or cut off, or hold more than %2 MB</source>
        <translation>%1：gzip のデータが壊れているか、途中で切れているか、中身が %2 MB を超えています</translation>
    </message>
    <message>
        <source>Parts, lots or days for training and for testing at once: %1, such as %2. What belongs together looks alike, so the test will look better than the line: split by groups</source>
        <translation>学習用とテスト用の両方に入っている部品、ロット、撮影日があります：%1件（例：%2）。同じまとまりのものは似ているので、現場より良い成績が出てしまいます。まとまりごとに分けてください</translation>
    </message>
    <message>
        <source>%1 holds several tables: %2. Choose one of them; an archive has to be unpacked first</source>
        <translation>%1 には表がいくつもあります：%2。どれか1つを選んでください。圧縮ファイルは先に展開してください</translation>
    </message>
    <message>
        <source>Nobody holds %1: %2 of %3 training pictures are not used.</source>
        <translation>%1 を持つ計算機がありません。学習用画像%3枚のうち%2枚は使われません。</translation>
    </message>
    <message>
        <source>dataset.partition.holders: class %1 does not exist; the data set has classes 0 to %2</source>
        <translation>dataset.partition.holders：種類%1はありません。データの種類は0～%2です</translation>
    </message>
    <message>
        <source>dataset.partition: worker %1 would get no training picture; give it a class, or use more pictures (dataset.train_limit) or another way to divide them</source>
        <translation>dataset.partition：計算機%1に学習用画像が1枚も渡りません。種類を渡すか、枚数（dataset.train_limit）を増やすか、別の配り方にしてください</translation>
    </message>
    <message>
        <source>%1: %2 is no class&apos;s number; allowed: numbers from 0</source>
        <translation>%1：%2 は種類の番号ではありません。使えるのは0からの番号です</translation>
    </message>
    <message>
        <source>Whether your images are used in gray or in color; auto: in color if any image has color.</source>
        <translation>自分の画像を白黒とカラーのどちらで学習するか。auto：色のある画像が1枚でもあればカラーにします。</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>区切り文字</translation>
    </message>
    <message>
        <source>The sign between the cells of a list or table; auto recognises it.</source>
        <translation>一覧や表で、セルとセルの間にある記号です。auto なら自動で見分けます。</translation>
    </message>
    <message>
        <source>Names in the first row</source>
        <translation>最初の行の列名</translation>
    </message>
    <message>
        <source>Whether the first row of a list or table names its columns (yes) or is data already (no); auto recognises it.</source>
        <translation>一覧や表の最初の行が列名（yes）か、すでにデータ（no）かです。auto なら自動で見分けます。</translation>
    </message>
    <message>
        <source>For group: a regular expression for files&apos; names without their folders, whose one group is the part&apos;s name, such as ^([^_]+)_; or the name of the column, empty: that of the plants.</source>
        <translation>group のとき：フォルダーを除いたファイル名から部品の名前を見つける正規表現（名前をかっこで囲みます。例：^([^_]+)_）か、列の名前です。空欄：工場の列を使います。</translation>
    </message>
    <message>
        <source>“No missed defects” cannot be attained without rejecting most or all good parts.</source>
        <translation>「見逃しゼロ」は、良品の大半またはすべてをNGにしない限り達成できません。</translation>
    </message>
    <message>
        <source>“No missed defects” is not attained: it holds on the validation set only.</source>
        <translation>「見逃しゼロ」は検証データでしか成り立たず、達成できていません。</translation>
    </message>
    <message>
        <source>On the validation set, the threshold %1 misses none of %2 defects and rejects %3 of %4 good parts; on the test set, it misses %5 of %6 and rejects %7 of %8.</source>
        <translation>判定しきい値を%1にすると、検証データでは見逃しが%2個中0個、過検出が%4個中%3個、テストデータでは見逃しが%6個中%5個、過検出が%8個中%7個です。</translation>
    </message>
    <message>
        <source>The threshold %1 misses none of %2 test defects and rejects %3 of %4 good parts, but it was chosen on the test set itself, so it may miss new defects.</source>
        <translation>判定しきい値を%1にすると、テストデータでは見逃しが%2個中0個、過検出が%4個中%3個です。ただし、テストデータ自体で選んだ値のため、新しい不良品は見逃すおそれがあります。</translation>
    </message>
    <message>
        <source>The threshold in use, %1, was chosen on %2 validation parts, so its test result is unbiased.</source>
        <translation>現在の判定しきい値%1は検証データ%2個で選んだため、テストデータでの結果に偏りはありません。</translation>
    </message>
    <message>
        <source>Without prices, the %1 validation parts suggest the threshold %2. A threshold that is picked by its test result will do a little worse in use.</source>
        <translation>単価を考慮しない場合、検証データ%1個から選ばれる判定しきい値は%2です。テストデータでの結果を見て選んだ値は、実際の運用では成績が少し下がります。</translation>
    </message>
    <message>
        <source>The threshold in use, %1, was chosen on the test set, so it will do a little worse on new parts. An unbiased result takes a validation set of at least %2 defects and %2 good parts.</source>
        <translation>現在の判定しきい値%1はテストデータで選んだため、実際の運用では成績が少し下がります。偏りのない評価には、不良品と良品が%2個以上ずつある検証データが必要です。</translation>
    </message>
    <message>
        <source>The ranges in use hold for this very model and for parts like the tested ones; training again gives another model with other figures.</source>
        <translation>「運用では」の範囲は、このモデルをテスト用データと同じような品物に使うときのものです。学習し直すと別のモデルになり、数字も変わります。</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: a list of values such as [0.01, 0.1], or {&quot;from&quot;: 0.01, &quot;to&quot;: 1, &quot;count&quot;: 5, &quot;scale&quot;: &quot;log&quot;}</source>
        <translation>%1：%2 は使えません。[0.01, 0.1] のような値の一覧か、{&quot;from&quot;: 0.01, &quot;to&quot;: 1, &quot;count&quot;: 5, &quot;scale&quot;: &quot;log&quot;} のような範囲にしてください</translation>
    </message>
    <message>
        <source>%1 holds a run of another experiment; choose another folder</source>
        <translation>%1 には別の比較の実験が入っています。別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1 used other data than the runs before it, so they cannot be compared</source>
        <translation>%1 はそれまでの実験と異なるデータを使っているため、比較できません</translation>
    </message>
    <message>
        <source>The data have changed since the runs in %1 were made; restore them or choose another folder</source>
        <translation>%1 の実験のあとでデータが変わっています。データを元に戻すか、別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1 decides how results are measured, so it must be the same for all runs; set it in the scenario</source>
        <translation>%1 は結果の測り方を決める項目なので、実験ごとに変えることはできません。実験条件で設定してください</translation>
    </message>
    <message>
        <source>The specification is %1; allowed: an object such as {&quot;scenario&quot;: &quot;two-plants&quot;, &quot;keys&quot;: {&quot;protocol.probability&quot;: [0.01, 0.1]}}</source>
        <translation>条件振りの指定が %1 です。{&quot;scenario&quot;: &quot;two-plants&quot;, &quot;keys&quot;: {&quot;protocol.probability&quot;: [0.01, 0.1]}} のように書いてください</translation>
    </message>
    <message>
        <source>scenario: %1 is not allowed; allowed: a scenario&apos;s name, its file, or the scenario itself</source>
        <translation>scenario：%1 は使えません。実験条件の名前かファイル、または実験条件そのものにしてください</translation>
    </message>
    <message>
        <source>%1: this is said by %2 for all runs; leave out one of them</source>
        <translation>%1：%2 がすべての実験について決めています。どちらか一方を除いてください</translation>
    </message>
    <message>
        <source>keys: a list has its keys in runs, such as [{&quot;protocol.probability&quot;: 0.01, &quot;protocol_overrides.easgd.tau&quot;: 100}]</source>
        <translation>keys：種類が list のときは、項目を runs に [{&quot;protocol.probability&quot;: 0.01, &quot;protocol_overrides.easgd.tau&quot;: 100}] のように書いてください</translation>
    </message>
    <message>
        <source>%1: a grid needs to know how many values; add a count</source>
        <translation>%1：種類が grid のときは、値の数が必要です。count を加えてください</translation>
    </message>
    <message>
        <source>runs: only a list has them; set kind to &quot;list&quot; or leave them out</source>
        <translation>runs：使えるのは種類が list のときだけです。kind を &quot;list&quot; にするか、runs を除いてください</translation>
    </message>
    <message>
        <source>runs: a list needs them, such as [{&quot;protocol.probability&quot;: 0.01, &quot;protocol_overrides.easgd.tau&quot;: 100}]</source>
        <translation>runs：種類が list のときに必要です。[{&quot;protocol.probability&quot;: 0.01, &quot;protocol_overrides.easgd.tau&quot;: 100}] のように書いてください</translation>
    </message>
    <message>
        <source>budget_runs: only the kinds random and halving have a budget</source>
        <translation>budget_runs：使えるのは種類が random か halving のときだけです</translation>
    </message>
    <message>
        <source>keys: there is nothing to choose from; give at least one key with its range</source>
        <translation>keys：変える項目がありません。少なくとも1つの項目と、その範囲を書いてください</translation>
    </message>
    <message>
        <source>workers: on the live clock runs side by side would take each other&apos;s time; run one at a time, or set clock to simulated</source>
        <translation>workers：このPCの実時間で測る実験は、同時に進めると互いに時間を奪います。1つずつ進めるか、clock を simulated にしてください</translation>
    </message>
    <message>
        <source>Halving needs all results of a round to choose the next, so it cannot be divided; more workers make it faster</source>
        <translation>種類が halving のときは、すべての結果を見て次に進む設定を選ぶので、分担できません。同時に進める実験を増やすと速くなります</translation>
    </message>
    <message>
        <source>%1 has no experiment.json; choose a folder that a race, a sweep or a study has written.</source>
        <translation>%1 に experiment.json がありません。比較や条件振りが書き出したフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>%1 holds an experiment with other settings; choose another folder</source>
        <translation>%1 には設定の異なる実験が入っています。別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>workers.step_ms: &quot;measure&quot; differs from run to run; for a sweep give a number</source>
        <translation>workers.step_ms：&quot;measure&quot; は実験ごとに変わります。条件振りでは数値にしてください</translation>
    </message>
    <message>
        <source>training.precision: &quot;auto&quot; may differ from run to run; for a sweep choose f32 or bf16</source>
        <translation>training.precision：&quot;auto&quot; は実験ごとに変わることがあります。条件振りでは f32 か bf16 にしてください</translation>
    </message>
    <message>
        <source>This comes to %1 runs; allowed: at most %2</source>
        <translation>実験が%1回になります。%2回までです</translation>
    </message>
    <message>
        <source>With %1: %2</source>
        <translation>%1 のとき：%2</translation>
    </message>
    <message>
        <source>stop: nothing ends a run of this scenario; set stop.epochs, stop.seconds or stop.steps</source>
        <translation>stop：この実験条件には実験の終わりがありません。stop.epochs、stop.seconds、stop.steps のどれかを設定してください</translation>
    </message>
    <message>
        <source>budget_runs: %1 is too little for so many protocols and seeds</source>
        <translation>budget_runs：学習方式と乱数の種の数に対して、%1 では足りません</translation>
    </message>
    <message>
        <source>No setting keeps to the limits of the goal.</source>
        <translation>目標の上限を守れる設定はありませんでした。</translation>
    </message>
    <message>
        <source>Of %1 settings, the best %2 ran to the end.</source>
        <translation>%1通りの設定のうち、良いほうの%2通りを最後まで実験しました。</translation>
    </message>
    <message>
        <source>%1 runs equal others: what differs in them does not count for their protocol.</source>
        <translation>%1回の実験は、ほかと同じ内容です。変えた項目が、その学習方式では使われないためです。</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>%1 / %2 ページ</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2. Choose a folder that you may write to.</source>
        <translation>%1 に書き込めません：%2。書き込めるフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>%1 holds no figures of a run (metrics.csv).</source>
        <translation>%1 に実験の数値（metrics.csv）がありません。</translation>
    </message>
    <message>
        <source>What it says of its scenario was changed and cannot be read any more.</source>
        <translation>中に書かれた実験条件が変更されていて、もう読めません。</translation>
    </message>
    <message>
        <source>It comes from Gossip Lab %1, which is newer than this one (%2): %3</source>
        <translation>このバージョン（%2）より新しい Gossip Lab %1 で作られています：%3</translation>
    </message>
    <message>
        <source>Its scenario cannot be read: %1</source>
        <translation>中の実験条件を読めません：%1</translation>
    </message>
    <message>
        <source>The scenario in this file was changed after Gossip Lab had written it.</source>
        <translation>このファイルの実験条件は、Gossip Lab が書き出したあとで変更されています。</translation>
    </message>
    <message>
        <source>This file comes from Gossip Lab %1, which is newer than this one (%2).</source>
        <translation>このファイルは、このバージョン（%2）より新しい Gossip Lab %1 で作られています。</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>%1 を読めません</translation>
    </message>
    <message>
        <source>%1 does not say what scenario it comes from.</source>
        <translation>%1 には、もとの実験条件が書かれていません。</translation>
    </message>
    <message>
        <source>%1: the file&apos;s ending says what is written; allowed: %2</source>
        <translation>%1：書き出す形式は拡張子で決まります。使えるもの：%2</translation>
    </message>
    <message>
        <source>%1 holds no trained model: the run has not ended, or trained none.</source>
        <translation>%1 に学習したモデルがありません。実験が終わっていないか、モデルを学習しない実験です。</translation>
    </message>
    <message>
        <source>The run in %1 did not record who computed, waited and sent when. Run it again with &quot;Record who waited for whom&quot; switched on (recording.timeline).</source>
        <translation>%1 の実験では、どの計算機がいつ計算し、待ち、送ったかを記録していません。「どの計算機がどれを待ったかを記録」（recording.timeline）をオンにして、もう一度実行してください。</translation>
    </message>
    <message>
        <source>The run went on after the last step that the trace shows: timeline.csv was full (8 MB).</source>
        <translation>記録は途中までです。timeline.csv がいっぱい（8 MB）になったあとも、実験は続きました。</translation>
    </message>
    <message>
        <source>%1 is longer than a sheet of Excel; its first %2 rows are in the file.</source>
        <translation>%1 はExcelの1枚のシートに入りません。はじめの%2行を書き出しました。</translation>
    </message>
    <message>
        <source>The Excel file cannot be written: %1</source>
        <translation>Excelファイルを書き込めません：%1</translation>
    </message>
    <message>
        <source>%1 holds no tables (CSV files).</source>
        <translation>%1 に表（CSVファイル）がありません。</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1 に書き込めません：%2</translation>
    </message>
    <message>
        <source>The run ended before anything was measured.</source>
        <translation>何も測定しないうちに実験が終わりました。</translation>
    </message>
    <message>
        <source>The final %1 is %2.</source>
        <translation>最終的な%1は%2です。</translation>
    </message>
    <message>
        <source>The goal of %1 was not reached within %2 s: the final %3 is %4.</source>
        <translation>目標の%1には%2秒以内に届きませんでした。最終的な%3は%4です。</translation>
    </message>
    <message>
        <source>The goal of %1 was reached after %2 s of virtual time; the final %3 is %4.</source>
        <translation>目標の%1に、仮想時間で%2秒後に到達しました。最終的な%3は%4です。</translation>
    </message>
    <message>
        <source>The target of %1 was not reached on the validation set within %2 s. On the test set the final %3 is %4.</source>
        <translation>検証データでは、%2秒以内に目標の%1に届きませんでした。テストデータでの最終的な%3は%4です。</translation>
    </message>
    <message>
        <source>Validation set</source>
        <translation>検証データ</translation>
    </message>
    <message>
        <source>The goal of %1 was reached after %2 s; the final %3 is %4.</source>
        <translation>目標の%1に、%2秒後に到達しました。最終的な%3は%4です。</translation>
    </message>
    <message>
        <source>The machines have not come closer: at the end they are %1 times as far apart as at first.</source>
        <translation>計算機どうしの差は縮まっていません。最後の差は最初の%1倍です。</translation>
    </message>
    <message>
        <source>The machines have come closer: at the end %1 of their first differences is left.</source>
        <translation>計算機どうしの差が縮まりました。最後に残った差は、最初の%1です。</translation>
    </message>
    <message>
        <source>The machines sent %1, as much as if all had been averaged after every step.</source>
        <translation>送ったデータ量は%1で、毎回全員の平均を取る方式と変わりません。</translation>
    </message>
    <message>
        <source>The machines sent %1. Averaging all of them after every step (all-reduce) would have taken %2, so this is %3 of it.</source>
        <translation>送ったデータ量は%1です。毎回全員の平均を取る方式（全員同期）なら%2が必要なので、その%3で済みました。</translation>
    </message>
    <message>
        <source>The machines sent %1, which is %3 times what averaging all of them after every step (all-reduce) would have taken (%2).</source>
        <translation>送ったデータ量は%1です。毎回全員の平均を取る方式（全員同期）に必要な%2の%3倍になりました。</translation>
    </message>
    <message>
        <source>What a single machine holds is weaker than the model made of all: %1 on average and %2 at worst, against %3.</source>
        <translation>1台ずつの手元のモデルは、全台をまとめた統合モデル（%3）に及びません。平均%1、最低%2です。</translation>
    </message>
    <message>
        <source>None of the %1 defects was missed; %2 of %3 good pieces (%4) would be looked at again.</source>
        <translation>不良品%1個の見逃しは0でした。良品%3個のうち%2個（%4）は再確認になります。</translation>
    </message>
    <message>
        <source>Of %1 defects %2 were missed (%3); %4 of %5 good pieces (%6) would be looked at again.</source>
        <translation>不良品%1個のうち%2個（%3）を見逃しました。良品%5個のうち%4個（%6）は再確認になります。</translation>
    </message>
    <message>
        <source>The most frequent mistake: “%1” taken for “%2”, %3 times of %4.</source>
        <translation>いちばん多い間違い：「%1」%4枚のうち%3枚を「%2」と判定しました。</translation>
    </message>
    <message>
        <source>Nobody had to wait: while machines or lines were disturbed, the others learnt on at full pace.</source>
        <translation>待たされた計算機はありません。障害の間も、残りはふだんの速さで学習を続けました。</translation>
    </message>
    <message>
        <source>The others were held up, too: while machines or lines were disturbed, they fell to %1 of their pace.</source>
        <translation>残りの計算機も待たされました。障害の間、学習の速さはふだんの%1に落ちました。</translation>
    </message>
    <message>
        <source>did not wait</source>
        <translation>待たずに学習を継続</translation>
    </message>
    <message>
        <source>stood still, too</source>
        <translation>いっしょに停止</translation>
    </message>
    <message>
        <source>slowed down: %1 steps a second before, %2 meanwhile</source>
        <translation>低下：毎秒%1回から%2回へ</translation>
    </message>
    <message>
        <source>No method had to wait for the disturbed machines or lines.</source>
        <translation>どの方式も、障害の起きた計算機や回線を待ちませんでした。</translation>
    </message>
    <message>
        <source>Every method was held up: %1 least, at %2 of its pace, %3 most, at %4.</source>
        <translation>どの方式も待たされました。影響が最も小さいのは%1（ふだんの%2の速さ）、最も大きいのは%3（%4）です。</translation>
    </message>
    <message>
        <source>With %1 the other machines learnt on at full pace; with %2 they stood still.</source>
        <translation>%1では、残りの計算機がふだんの速さで学習を続けました。%2では、残りもいっしょに止まりました。</translation>
    </message>
    <message>
        <source>With %1 the other machines learnt on at full pace; with %2 they fell to %3 of it.</source>
        <translation>%1では、残りの計算機がふだんの速さで学習を続けました。%2では、ふだんの%3に落ちました。</translation>
    </message>
    <message>
        <source>Everything goes through the server: it takes part in %1 of all messages.</source>
        <translation>すべてのやり取りがサーバーを通ります。全メッセージの%1にサーバーが関わりました。</translation>
    </message>
    <message>
        <source>Traffic piles up at one machine (%1), which takes part in %2 of all messages.</source>
        <translation>通信が1台（%1）に集中しています。全メッセージの%2に関わりました。</translation>
    </message>
    <message>
        <source>Nobody is a bottleneck: the busiest machine (%1) takes part in %2 of all messages.</source>
        <translation>通信の集中はありません。最も忙しい計算機（%1）でも、関わったのは全メッセージの%2です。</translation>
    </message>
    <message>
        <source>Only %1 test pictures stand behind the %2. On others like them it may be anything from %3 (95 % certain).</source>
        <translation>%2を測ったテスト用画像は%1枚だけです。似た別の画像では%3と考えられます（95 %信頼区間）。</translation>
    </message>
    <message>
        <source>%1 test pictures stand behind the %2. On others like them it is %3 (95 % certain).</source>
        <translation>%2はテスト用画像%1枚で測りました。似た別の画像では%3です（95 %信頼区間）。</translation>
    </message>
    <message>
        <source>Only one seed was run. Another one, with other first steps and other partners, gives other figures; how far apart they lie is not known.</source>
        <translation>乱数の種は1つだけです。種を変えると、学習の始まりも情報交換の相手も変わり、結果も変わります。どのくらい変わるかは分かりません。</translation>
    </message>
    <message>
        <source>How quickly do %1 machines agree when each tells others its numbers?</source>
        <translation>%1台が互いに数値を伝え合うと、どのくらい早くそろうでしょうか。</translation>
    </message>
    <message>
        <source>How far do %1 machines get when each learns alone?</source>
        <translation>%1台がそれぞれ単独で学習すると、どこまで行けるでしょうか。</translation>
    </message>
    <message>
        <source>Do %1 machines go on learning one model together when machines or lines fail?</source>
        <translation>計算機や回線が故障しても、%1台はいっしょに学習を続けられるでしょうか。</translation>
    </message>
    <message>
        <source>Can %1 plants learn one model together without handing out their pictures?</source>
        <translation>%1つの工場は、画像を外に出さずに1つのモデルをいっしょに学習できるでしょうか。</translation>
    </message>
    <message>
        <source>Can %1 machines learn one model together, and what has to travel between them?</source>
        <translation>%1台で1つのモデルをいっしょに学習できるでしょうか。そのために、どれだけのデータを送るのでしょうか。</translation>
    </message>
    <message>
        <source>This run broke off, or is still going on. What stands here is what was written in its first %1 s.</source>
        <translation>この実験は途中で切れたか、まだ続いています。ここにあるのは、最初の%1秒の記録です。</translation>
    </message>
    <message>
        <source>This run did not come to its planned end:</source>
        <translation>この実験は予定の終わりまで進みませんでした。</translation>
    </message>
    <message>
        <source>The model is not fit for use, whatever its accuracy suggests.</source>
        <translation>正解率の値にかかわらず、このモデルは実用には使えません。</translation>
    </message>
    <message>
        <source>not learned</source>
        <translation>学習不成立</translation>
    </message>
    <message>
        <source>Report of a run on synthetic data</source>
        <translation>実験の報告書（合成データ）</translation>
    </message>
    <message>
        <source>Report of a run</source>
        <translation>実験の報告書</translation>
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
        <source>All sites</source>
        <translation>全拠点</translation>
    </message>
    <message>
        <source>Sites that tested</source>
        <translation>テストした拠点の合計</translation>
    </message>
    <message>
        <source>%1 (not included)</source>
        <translation>%1（平均化に不参加）</translation>
    </message>
    <message>
        <source>No site tested these classes: %1.</source>
        <translation>どの拠点でもテストされていないクラス：%1。</translation>
    </message>
    <message>
        <source>Classes that were not tested at &quot;%1&quot;: %2.</source>
        <translation>「%1」でテストされていないクラス：%2。</translation>
    </message>
    <message>
        <source>There is no test result from %1, so the accuracy there is unknown.</source>
        <translation>%1 のテスト結果がないため、その拠点での正解率は不明です。</translation>
    </message>
    <message>
        <source>Partial model: its final averaging did not include %1.</source>
        <translation>部分モデルです。最終平均化に %1 が含まれていません。</translation>
    </message>
    <message>
        <source>Partial model: its final averaging did not include %1, and it is untested there. Before you use it there, train again with all PCs connected.</source>
        <translation>部分モデルです。最終平均化に %1 が含まれておらず、その拠点ではテストされていません。その拠点で使う前に、すべてのPCを接続して学習し直してください。</translation>
    </message>
    <message>
        <source>Each site&apos;s own model</source>
        <translation>各拠点のモデル</translation>
    </message>
    <message>
        <source>This protocol does not communicate, so there is no common model. Each site tested its own model.</source>
        <translation>この学習方式は通信しないため、共同モデルはありません。各拠点がそれぞれのモデルをテストしました。</translation>
    </message>
    <message>
        <source>The common model at each site</source>
        <translation>共同モデルの拠点別の成績</translation>
    </message>
    <message>
        <source>Each site used its own test data and sent only counts.</source>
        <translation>各拠点が自拠点のテストデータで評価し、件数だけを送りました。</translation>
    </message>
    <message>
        <source>All sites used the same built-in test set, so the rows are not added up.</source>
        <translation>すべての拠点が同じ内蔵のテストデータを使ったため、合計は示しません。</translation>
    </message>
    <message>
        <source>The common model has the default threshold, because a threshold tuned at one site would not suit the others.</source>
        <translation>1つの拠点で調整した値はほかの拠点に合わないため、共同モデルの判定しきい値は既定値です。</translation>
    </message>
    <message>
        <source>The test results below were measured only on this PC&apos;s test data. Other sites may get different results.</source>
        <translation>以下の成績は、このPCのテストデータだけで測ったものです。ほかの拠点では異なる場合があります。</translation>
    </message>
    <message>
        <source>This PC&apos;s own model is in %1. It is not a common model of all sites.</source>
        <translation>このPCのモデルを %1 に保存しました。全拠点の共同モデルではありません。</translation>
    </message>
    <message>
        <source>The partial model is in %1, and the results per site are in sites.csv beside it.</source>
        <translation>部分モデルを %1 に保存しました。拠点別の成績は、同じフォルダーの sites.csv にあります。</translation>
    </message>
    <message>
        <source>The common model is in %1, and the results per site are in sites.csv beside it.</source>
        <translation>共同モデルを %1 に保存しました。拠点別の成績は、同じフォルダーの sites.csv にあります。</translation>
    </message>
    <message>
        <source>%1 is damaged or from another version of Gossip Lab: &quot;%2&quot; is missing or invalid.</source>
        <translation>%1 は壊れているか、別のバージョンの Gossip Lab のものです。「%2」がないか、値が正しくありません。</translation>
    </message>
    <message>
        <source>%1 is damaged, so the results per site are unknown, and the model may be partial.</source>
        <translation>%1 が壊れているため、拠点別の成績は不明です。モデルは部分モデルの可能性があります。</translation>
    </message>
    <message>
        <source>Each site tested its own model (%1 sites): the %2 is %3 overall and lowest at &quot;%4&quot;, with %5.</source>
        <translation>各拠点がそれぞれのモデルをテストしました（%1 拠点）。%2は全体で%3、最も低い「%4」で%5です。</translation>
    </message>
    <message>
        <source>On the sites&apos; own test data (%1 sites), the %2 is %3 overall and lowest at &quot;%4&quot;, with %5.</source>
        <translation>各拠点のテストデータ（%1 拠点）での%2は全体で%3、最も低い「%4」で%5です。</translation>
    </message>
    <message>
        <source>on the test data of %1 sites</source>
        <translation>%1 拠点のテストデータで測定</translation>
    </message>
    <message>
        <source>Lowest site</source>
        <translation>最も低い拠点</translation>
    </message>
    <message>
        <source>on this PC&apos;s test data only</source>
        <translation>このPCのテストデータのみで測定</translation>
    </message>
    <message>
        <source>%1 · %2 machines · %3 · seed %4</source>
        <translation>%1 · 計算機%2台 · %3 · 乱数の種 %4</translation>
    </message>
    <message>
        <source>virtual time (simulated)</source>
        <translation>仮想時間（シミュレーション）</translation>
    </message>
    <message>
        <source>real time of one PC</source>
        <translation>PC1台の実時間</translation>
    </message>
    <message>
        <source>Comparison of %1 methods on synthetic data</source>
        <translation>%1方式の比較（合成データ）</translation>
    </message>
    <message>
        <source>Comparison of %1 methods</source>
        <translation>%1方式の比較</translation>
    </message>
    <message>
        <source>Which of %1 methods brings %2 machines to %3 soonest, with how little traffic, and how good does the model become?</source>
        <translation>%1つの方式のうち、%2台を最も早く正解率%3に導くのはどれでしょうか。送るデータ量は、そして最終的な正解率はどうでしょうか。</translation>
    </message>
    <message>
        <source>Which of %1 methods makes the most accurate model, and with how much traffic?</source>
        <translation>%1つの方式のうち、正解率が最も高くなるのはどれでしょうか。通信量はどれくらいでしょうか。</translation>
    </message>
    <message>
        <source>This comparison was ended before all runs were done. Only those that came to their end count.</source>
        <translation>この比較は、すべての実験が終わる前に終了しました。最後まで進んだ実験だけを数えています。</translation>
    </message>
    <message>
        <source>Shown for %1, seed %2.</source>
        <translation>%1（乱数の種 %2）のモデルについて示します。</translation>
    </message>
    <message>
        <source>No run in %1 came to its end, so there is no model.</source>
        <translation>%1 には最後まで進んだ実験がないので、モデルがありません。</translation>
    </message>
    <message>
        <source>The model in %1 learnt from a table: it has no pictures to show.</source>
        <translation>%1 のモデルは表で学習したので、載せられる画像がありません。</translation>
    </message>
    <message>
        <source>The model in %1 learnt from other pictures than these.</source>
        <translation>%1 のモデルは、別の画像で学習したものです。</translation>
    </message>
    <message>
        <source>The run in %1 was tested on other images: the data or their split have changed since.</source>
        <translation>%1 の実験は、別の画像でテストされました。その後、データか分割が変わっています。</translation>
    </message>
    <message>
        <source>Wrong, and surest of it</source>
        <translation>自信があるのに間違えた画像</translation>
    </message>
    <message>
        <source>taken for %1, %2 sure</source>
        <translation>%1と判定（確信%2）</translation>
    </message>
    <message>
        <source>Of the runs with seed %1.</source>
        <translation>乱数の種 %1 の実験の値です。</translation>
    </message>
    <message>
        <source>%1 holds a run that broke off before anything was recorded; there is nothing to report.</source>
        <translation>%1 の実験は、何も記録しないうちに途中で切れています。報告できるものがありません。</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1分</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1時間</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>学習方式</translation>
    </message>
    <message>
        <source>Machine time</source>
        <translation>計算機の延べ時間</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>送ったデータ量</translation>
    </message>
    <message>
        <source>Machines stood still</source>
        <translation>止まっていた延べ時間</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>費用</translation>
    </message>
    <message>
        <source>until the goal</source>
        <translation>目標まで</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>届かず</translation>
    </message>
    <message>
        <source>What it would cost</source>
        <translation>費用の見積もり</translation>
    </message>
    <message>
        <source>Assumed: %1 for an hour of one machine, %2 for a gigabyte sent.</source>
        <translation>前提：計算機1台1時間あたり%1、送信1 GBあたり%2。</translation>
    </message>
    <message>
        <source>Nobody has said what a machine or a gigabyte costs, so no money stands here.</source>
        <translation>計算機や通信の単価が決められていないので、金額は出していません。</translation>
    </message>
    <message>
        <source>Machine time counts all machines that were up, whether they computed or waited.</source>
        <translation>延べ時間には、動いていた計算機をすべて数えます。計算中も待ち時間も含みます。</translation>
    </message>
    <message>
        <source>It is virtual time: with slower machines it grows.</source>
        <translation>仮想時間なので、計算機が遅ければ長くなります。</translation>
    </message>
    <message>
        <source>Mistakes among 1,000 pieces cost %1: %2 for each defect that passes, %3 for each good piece that is looked at again.</source>
        <translation>1,000個あたりの間違いの費用は%1です（見逃し1個%2、良品の再確認1個%3）。</translation>
    </message>
    <message>
        <source>At %1 parts per month, that is %2 per year.</source>
        <translation>月間%1個を検査すると、年間%2になります。</translation>
    </message>
    <message>
        <source>From</source>
        <translation>送信元</translation>
    </message>
    <message>
        <source>To</source>
        <translation>送信先</translation>
    </message>
    <message>
        <source>Who exchanged with whom</source>
        <translation>だれがだれと情報交換したか</translation>
    </message>
    <message>
        <source>Is training together by gossip worth it?</source>
        <translation>ゴシップ方式による共同学習の効果検証</translation>
    </message>
    <message>
        <source>Report of a study: %1</source>
        <translation>効果検証の報告書：%1</translation>
    </message>
    <message>
        <source>Report of a study on synthetic data: %1</source>
        <translation>合成データによる効果検証の報告書：%1</translation>
    </message>
    <message>
        <source>The data</source>
        <translation>使用したデータ</translation>
    </message>
    <message>
        <source>“%1” has images of %2 classes at %3 sites.</source>
        <translation>「%1」は、%3拠点、%2クラスの画像データです。</translation>
    </message>
    <message>
        <source>“%1” has table rows of %2 classes at %3 sites.</source>
        <translation>「%1」は、%3拠点、%2クラスの表データです。</translation>
    </message>
    <message>
        <source>The sites are simulated, because the data name none.</source>
        <translation>データに拠点の情報がないため、仮想の拠点に分けています。</translation>
    </message>
    <message>
        <source>%1 other sites</source>
        <translation>ほか%1拠点</translation>
    </message>
    <message>
        <source>%1 other classes</source>
        <translation>ほか%1クラス</translation>
    </message>
    <message>
        <source>%1 (no defect)</source>
        <translation>%1（欠陥なし）</translation>
    </message>
    <message>
        <source>All classes</source>
        <translation>合計</translation>
    </message>
    <message>
        <source>Validation data</source>
        <translation>検証データ</translation>
    </message>
    <message>
        <source>Test data</source>
        <translation>テストデータ</translation>
    </message>
    <message>
        <source>The column of a site counts its training data. The results are measured on the test data.</source>
        <translation>拠点の列は学習データの件数です。結果はテストデータで測定しています。</translation>
    </message>
    <message>
        <source>This section is abridged. The study&apos;s workbook lists every site, class and warning.</source>
        <translation>一部を省略しています。すべての拠点、クラス、注意事項は、効果検証のExcelブックに載っています。</translation>
    </message>
    <message>
        <source>The evidence</source>
        <translation>判断の根拠</translation>
    </message>
    <message>
        <source>Examples of mistakes</source>
        <translation>誤判定の例</translation>
    </message>
    <message>
        <source>Test images that the gossip model gets wrong with the highest confidence</source>
        <translation>ゴシップ方式のモデルが高い確信度で誤判定したテスト画像</translation>
    </message>
    <message>
        <source>The true class is in bold, above the class that the model finds most likely. These are the worst cases of one model, not typical ones.</source>
        <translation>太字は正解のクラス、その下はモデルが最も確からしいとしたクラスです。1つのモデルの最も悪い例であり、典型的な例ではありません。</translation>
    </message>
    <message>
        <source>What the study does not show</source>
        <translation>この検証では分からないこと</translation>
    </message>
    <message>
        <source>The data were generated by the program. The results say nothing about real products.</source>
        <translation>データはプログラムが生成した合成データです。この結果は実際の製品には当てはまりません。</translation>
    </message>
    <message>
        <source>How to read the table of results</source>
        <translation>結果の表の見方</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>項目</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>意味</translation>
    </message>
    <message>
        <source>Appendix: effective settings</source>
        <translation>付録：実際に使った設定</translation>
    </message>
    <message>
        <source>Appendix: messages between the sites</source>
        <translation>付録：拠点間の通信</translation>
    </message>
    <message>
        <source>Appendix: repeating the study</source>
        <translation>付録：再現の方法</translation>
    </message>
    <message>
        <source>The study in %1 has no gossip model whose mistakes could be shown.</source>
        <translation>%1 の効果検証にはゴシップ方式のモデルがないため、誤判定の例を載せられません。</translation>
    </message>
    <message>
        <source>Study result</source>
        <translation>効果検証の結果</translation>
    </message>
    <message>
        <source>Sample counts</source>
        <translation>データ件数</translation>
    </message>
    <message>
        <source>Training data at site %1</source>
        <translation>学習データ（拠点 %1）</translation>
    </message>
    <message>
        <source>95 % confidence interval</source>
        <translation>95%信頼区間</translation>
    </message>
    <message>
        <source>Messages that arrived, from the machine of the row at that of the column. The darker, the more.</source>
        <translation>行の計算機から列の計算機に届いたメッセージの数です。色が濃いほど多く届いています。</translation>
    </message>
    <message>
        <source>Class by class</source>
        <translation>種類ごとの成績</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Recognised</source>
        <translation>検出率</translation>
    </message>
    <message>
        <source>Right when named</source>
        <translation>適合率</translation>
    </message>
    <message>
        <source>The %1 of %2 classes that are recognised worst.</source>
        <translation>%2種類のうち、検出率の低い%1種類です。</translation>
    </message>
    <message>
        <source>What it is taken for</source>
        <translation>判定の内訳</translation>
    </message>
    <message>
        <source>What it is</source>
        <translation>実際の種類</translation>
    </message>
    <message>
        <source>What the model says</source>
        <translation>モデルの判定</translation>
    </message>
    <message>
        <source>Of 1,000 pieces with %1 defective ones, %2 defects would pass and %3 pieces would be looked at again.</source>
        <translation>1,000個の中に不良品が%1個あるとすると、%2個を見逃し、%3個を再確認することになります。</translation>
    </message>
    <message>
        <source>What the model gets wrong</source>
        <translation>モデルの間違い</translation>
    </message>
    <message>
        <source>no run came to its end</source>
        <translation>最後まで進んだ実験なし</translation>
    </message>
    <message>
        <source>Time to %1</source>
        <translation>%1までの時間</translation>
    </message>
    <message>
        <source>hatched: share of the run spent waiting</source>
        <translation>斜線：実験全体に占める待ち時間の割合</translation>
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
        <translation>%1までの時間［秒］</translation>
    </message>
    <message>
        <source>Machines&apos; own models [%]</source>
        <translation>手元のモデル［%］</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>by no method</source>
        <translation>どの方式も届かず</translation>
    </message>
    <message>
        <source>Time, traffic, quality</source>
        <translation>時間・データ量・正解率</translation>
    </message>
    <message>
        <source>Data sent until then</source>
        <translation>それまでに送ったデータ量</translation>
    </message>
    <message>
        <source>Data sent in all</source>
        <translation>全体で送ったデータ量</translation>
    </message>
    <message>
        <source>What the disturbances did</source>
        <translation>障害の影響</translation>
    </message>
    <message>
        <source>Pace that the others kept</source>
        <translation>残りの計算機の速さ（ふだん比）</translation>
    </message>
    <message>
        <source>Accuracy before</source>
        <translation>直前の正解率</translation>
    </message>
    <message>
        <source>at its end</source>
        <translation>終わりの正解率</translation>
    </message>
    <message>
        <source>(from %1 s to %2 s).</source>
        <translation>（%1秒から%2秒まで）。</translation>
    </message>
    <message>
        <source>Model made of all</source>
        <translation>統合モデル</translation>
    </message>
    <message>
        <source>Each alone (mean)</source>
        <translation>単独学習（平均）</translation>
    </message>
    <message>
        <source>Each worker trained alone, so the result is the mean over their own models. The mistakes, the results by class and the exported model are those of worker %1.</source>
        <translation>各計算機が単独で学習したため、結果は各モデルの成績の平均です。誤判定、クラス別の成績、保存するモデルは計算機 %1 のものです。</translation>
    </message>
    <message>
        <source>A machine&apos;s own</source>
        <translation>手元のモデル（平均）</translation>
    </message>
    <message>
        <source>How far the machines are apart</source>
        <translation>計算機どうしの差の推移</translation>
    </message>
    <message>
        <source>Consensus distance</source>
        <translation>モデルのばらつき（合意距離）</translation>
    </message>
    <message>
        <source>Data sent for as many steps</source>
        <translation>同じ学習回数で送るデータ量</translation>
    </message>
    <message>
        <source>All-reduce (computed)</source>
        <translation>全員同期方式（計算値）</translation>
    </message>
    <message>
        <source>95 % CI %1, on %2 test images</source>
        <translation>95 %信頼区間 %1、テスト画像%2枚</translation>
    </message>
    <message>
        <source>%1 over time</source>
        <translation>%1の推移</translation>
    </message>
    <message>
        <source>%1 at the end</source>
        <translation>最終的な%1</translation>
    </message>
    <message>
        <source>%1 at the end [%]</source>
        <translation>最終的な%1 [%]</translation>
    </message>
    <message>
        <source>%1 before</source>
        <translation>直前の%1</translation>
    </message>
    <message>
        <source>%1 of %2 (%3)</source>
        <translation>%2個のうち%1個（%3）</translation>
    </message>
    <message>
        <source>at threshold %1</source>
        <translation>判定しきい値 %1</translation>
    </message>
    <message>
        <source>virtual time; confirmed by the next evaluation; %1</source>
        <translation>仮想時間。次の測定でも目標以上。%1</translation>
    </message>
    <message>
        <source>target judged on the validation set</source>
        <translation>目標の判定は検証データ</translation>
    </message>
    <message>
        <source>target judged on the test set</source>
        <translation>目標の判定はテストデータ</translation>
    </message>
    <message>
        <source>headers and repeats included</source>
        <translation>見出し部分と再送を含む</translation>
    </message>
    <message>
        <source>%1 messages, of which %2 were lost</source>
        <translation>メッセージ%1件、うち消失%2件</translation>
    </message>
    <message>
        <source>including %1 to upload the data</source>
        <translation>データのアップロード %1 を含む</translation>
    </message>
    <message>
        <source>including %1 for the final averaging</source>
        <translation>最後のモデル平均化 %1 を含む</translation>
    </message>
    <message>
        <source>Machines&apos; own models</source>
        <translation>手元のモデル</translation>
    </message>
    <message>
        <source>on average; the weakest %1</source>
        <translation>平均。いちばん低い1台は%1</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>項目</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>How it was measured</source>
        <translation>測り方</translation>
    </message>
    <message>
        <source>virtual time</source>
        <translation>仮想時間</translation>
    </message>
    <message>
        <source>%1 of all-reduce (computed)</source>
        <translation>全員同期の%1（計算値）</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>メッセージ%1件</translation>
    </message>
    <message>
        <source>false alarms: %1</source>
        <translation>過検出 %1</translation>
    </message>
    <message>
        <source>Disturbance</source>
        <translation>障害</translation>
    </message>
    <message>
        <source>From [s]</source>
        <translation>開始［秒］</translation>
    </message>
    <message>
        <source>To [s]</source>
        <translation>終了［秒］</translation>
    </message>
    <message>
        <source>The other machines</source>
        <translation>残りの計算機</translation>
    </message>
    <message>
        <source>end</source>
        <translation>最後まで</translation>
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
        <source>Key in the scenario</source>
        <translation>実験条件の項目名</translation>
    </message>
    <message>
        <source>Speeds of the machines</source>
        <translation>計算機ごとの速さ</translation>
    </message>
    <message>
        <source>How it was made</source>
        <translation>実験の条件</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>作成環境</translation>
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
        <source>Real time that it took</source>
        <translation>計算にかかった実時間</translation>
    </message>
    <message>
        <source>Real time, summed over the runs</source>
        <translation>計算にかかった実時間（全実験の合計）</translation>
    </message>
    <message>
        <source>This line repeats it. The scenario is inside this file, too: “gossiplab-cli show” prints it.</source>
        <translation>次のコマンドで同じ実験を繰り返せます。実験条件はこのファイルの中にも入っていて、gossiplab-cli show で取り出せます。</translation>
    </message>
    <message>
        <source>What this does not show</source>
        <translation>この報告書では分からないこと</translation>
    </message>
    <message>
        <source>Seconds on your machines.</source>
        <translation>実際の機械での秒数。</translation>
    </message>
    <message>
        <source>Every step of learning was really computed, but how long it and each transfer take was modelled. Virtual time compares methods; it promises no seconds.</source>
        <translation>学習の計算はすべて実際に行いましたが、計算と通信にかかる時間はモデルによるものです。仮想時間は方式を比べるためのもので、実際の秒数を約束するものではありません。</translation>
    </message>
    <message>
        <source>All %1 machines shared the processor of one PC. The times show the course of this run and do not compare methods.</source>
        <translation>%1台の計算機は、すべて1台のPCのプロセッサを分け合いました。時間はこの実験の経過を示すもので、方式の速さの比較には使えません。</translation>
    </message>
    <message>
        <source>Other pictures.</source>
        <translation>別の画像での成績。</translation>
    </message>
    <message>
        <source>Chance.</source>
        <translation>偶然の影響。</translation>
    </message>
    <message>
        <source>Your data.</source>
        <translation>自社のデータでの成績。</translation>
    </message>
    <message>
        <source>Privacy.</source>
        <translation>機密保持。</translation>
    </message>
    <message>
        <source>Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>The pictures were generated by the program. Real ones are harder.</source>
        <translation>画像はプログラムが作ったものです。実物の画像はもっと難しくなります。</translation>
    </message>
    <message>
        <source>The pictures are a public collection. What comes of your own only your own can show.</source>
        <translation>画像は公開データです。自社の画像での成績は、自社の画像で試さなければ分かりません。</translation>
    </message>
    <message>
        <source>The test pictures come from the same source as those learnt from. Another camera, another lamp or another product needs a test of its own.</source>
        <translation>テスト用画像は、学習した画像と同じところから取っています。カメラ、照明、製品が変わるときは、改めて確認が必要です。</translation>
    </message>
    <message>
        <source>Faults.</source>
        <translation>障害に対する強さ。</translation>
    </message>
    <message>
        <source>No machine and no line failed here. What happens then needs a run with disturbances.</source>
        <translation>この実験では、計算機も回線も故障していません。故障したときの様子は、障害を入れた実験で確かめてください。</translation>
    </message>
    <message>
        <source>Lost messages.</source>
        <translation>消失の実際。</translation>
    </message>
    <message>
        <source>A message is lost as a whole with the same chance, however large it is. On real lines large ones suffer more.</source>
        <translation>メッセージは、大きさに関係なく同じ割合で丸ごと消えるものとしています。実際の回線では、大きいものほど影響を受けます。</translation>
    </message>
    <message>
        <source>One model for all.</source>
        <translation>全体で1つのモデル。</translation>
    </message>
    <message>
        <source>At the end not all machines could reach each other, so each part has a model of its own. The %1 is the mean of these.</source>
        <translation>最後の時点で一部の計算機どうしがつながっていなかったので、モデルはまとまりごとに別々です。%1はその平均です。</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>Down: %1</source>
        <translation>故障中：%1</translation>
    </message>
    <message>
        <source>Slow: %1</source>
        <translation>低速：%1</translation>
    </message>
    <message>
        <source>Sends corrupt data: %1</source>
        <translation>壊れたデータを送信：%1</translation>
    </message>
    <message>
        <source>Line cut</source>
        <translation>回線断</translation>
    </message>
    <message>
        <source>Exchange after %1 of the steps</source>
        <translation>情報交換の頻度 %1</translation>
    </message>
    <message>
        <source>Network disturbed</source>
        <translation>回線の乱れ</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>故障させる</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>%1を故障させる</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1 故障</translation>
    </message>
    <message>
        <source>Went down</source>
        <translation>故障しました</translation>
    </message>
    <message>
        <source>The outage is over</source>
        <translation>故障が終わりました</translation>
    </message>
    <message>
        <source>Bring back</source>
        <translation>復帰させる</translation>
    </message>
    <message>
        <source>Bring %1 back</source>
        <translation>%1を復帰させる</translation>
    </message>
    <message>
        <source>%1 back</source>
        <translation>%1 復帰</translation>
    </message>
    <message>
        <source>Told to come back</source>
        <translation>復帰を指示しました</translation>
    </message>
    <message>
        <source>Slow down</source>
        <translation>遅くする</translation>
    </message>
    <message>
        <source>Slow %1 down</source>
        <translation>%1を遅くする</translation>
    </message>
    <message>
        <source>%1 slow</source>
        <translation>%1 低速</translation>
    </message>
    <message>
        <source>Slowed down to 1/%1</source>
        <translation>速さが1/%1になりました</translation>
    </message>
    <message>
        <source>No longer slowed down</source>
        <translation>元の速さに戻りました</translation>
    </message>
    <message>
        <source>Cut the line between parts</source>
        <translation>組の間の回線を切る</translation>
    </message>
    <message>
        <source>Cut the line between the groups</source>
        <translation>拠点の間の回線を切る</translation>
    </message>
    <message>
        <source>The line was cut</source>
        <translation>回線が切れました</translation>
    </message>
    <message>
        <source>The cut is over</source>
        <translation>回線が元に戻りました</translation>
    </message>
    <message>
        <source>Restore the line</source>
        <translation>回線を復旧</translation>
    </message>
    <message>
        <source>Line joined</source>
        <translation>回線復旧</translation>
    </message>
    <message>
        <source>The line was repaired</source>
        <translation>回線が復旧しました</translation>
    </message>
    <message>
        <source>Disturb lines</source>
        <translation>特定の回線を悪くする</translation>
    </message>
    <message>
        <source>Cut the line of %1</source>
        <translation>%1の回線を切る</translation>
    </message>
    <message>
        <source>Line of %1 changed</source>
        <translation>%1の回線を変更</translation>
    </message>
    <message>
        <source>Link changed: %1</source>
        <translation>回線（リンク）の変更：%1</translation>
    </message>
    <message>
        <source>The link is as before</source>
        <translation>回線（リンク）が元に戻りました</translation>
    </message>
    <message>
        <source>Change the network</source>
        <translation>回線の状態を変える</translation>
    </message>
    <message>
        <source>Network changed</source>
        <translation>回線を変更</translation>
    </message>
    <message>
        <source>Network changed: %1</source>
        <translation>回線の変更：%1</translation>
    </message>
    <message>
        <source>The network is as before</source>
        <translation>回線の設定が元に戻りました</translation>
    </message>
    <message>
        <source>Send broken data</source>
        <translation>壊れたデータを送る</translation>
    </message>
    <message>
        <source>%1 sends broken data</source>
        <translation>%1 壊れたデータを送信</translation>
    </message>
    <message>
        <source>Sends damaged data</source>
        <translation>壊れたデータを送っています</translation>
    </message>
    <message>
        <source>No longer sends damaged data</source>
        <translation>壊れたデータの送信が止まりました</translation>
    </message>
    <message>
        <source>Change the exchange frequency</source>
        <translation>情報交換の頻度を変える</translation>
    </message>
    <message>
        <source>Exchange %1</source>
        <translation>情報交換 %1</translation>
    </message>
    <message>
        <source>Exchange frequency set to %1</source>
        <translation>情報交換の頻度を%1にしました</translation>
    </message>
    <message>
        <source>Exchange frequency as before</source>
        <translation>情報交換の頻度が元に戻りました</translation>
    </message>
    <message>
        <source>%1 at normal speed</source>
        <translation>%1 元の速さ</translation>
    </message>
    <message>
        <source>Back at normal speed</source>
        <translation>元の速さに戻りました</translation>
    </message>
    <message>
        <source>Line %1 → %2 cut</source>
        <translation>%1→%2の回線を切断</translation>
    </message>
    <message>
        <source>Line %1 → %2 changed</source>
        <translation>%1→%2の回線を変更</translation>
    </message>
    <message>
        <source>Line of %1 cut</source>
        <translation>%1の回線を切断</translation>
    </message>
    <message>
        <source>%1 sends noise</source>
        <translation>%1が雑音を送信</translation>
    </message>
    <message>
        <source>%1 learns swapped labels</source>
        <translation>%1 が入れ替えたラベルで学習</translation>
    </message>
    <message>
        <source>Virtual time [s]</source>
        <translation>仮想時間［秒］</translation>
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
        <source>Goal: %1</source>
        <translation>目標 %1</translation>
    </message>
    <message>
        <source>There is no worker %1; allowed: 0 to %2</source>
        <translation>計算機%1はありません。使えるもの：0から%2</translation>
    </message>
    <message>
        <source>Nothing has been evaluated yet, so no model is the best so far.</source>
        <translation>まだ一度も測っていないので、いちばんよいモデルは決まっていません。</translation>
    </message>
    <message>
        <source>This run has no best model, because it was not evaluated on a validation set. Set dataset.split.validation_share, for example to 0.15, and start a new run.</source>
        <translation>この実験は検証データで評価していないため、最良のモデルはありません。dataset.split.validation_share を 0.15 などに設定して、新しく実験してください。</translation>
    </message>
    <message>
        <source>Record who waited for whom</source>
        <translation>どの計算機がどれを待ったかを記録</translation>
    </message>
    <message>
        <source>Every step, wait and message with its times, in timeline.csv; the run can then be exported as a trace for Perfetto.</source>
        <translation>1回ごとの学習、待ち時間、情報交換の時刻を timeline.csv に記録します。Perfettoで見られる形に書き出せます。</translation>
    </message>
    <message>
        <source>Try a tenth of the learning rate</source>
        <translation>学習率を10分の1にしてやり直す</translation>
    </message>
    <message>
        <source>%1 instead of %2.</source>
        <translation>%2を%1にします。</translation>
    </message>
    <message>
        <source>Try without momentum</source>
        <translation>慣性（モーメンタム）なしでやり直す</translation>
    </message>
    <message>
        <source>A momentum of %1 makes steps up to %2 times as long.</source>
        <translation>慣性が%1だと、1回に動く幅が最大%2倍になります。</translation>
    </message>
    <message>
        <source>Try ten times the learning rate</source>
        <translation>学習率を10倍にしてやり直す</translation>
    </message>
    <message>
        <source>Try gradient clipping</source>
        <translation>勾配クリッピングを使ってやり直す</translation>
    </message>
    <message>
        <source>Limits the norm of each gradient to %1, so that one bad step cannot ruin the model.</source>
        <translation>勾配のノルムを%1までに抑え、1回の更新でモデルが壊れるのを防ぎます。</translation>
    </message>
    <message>
        <source>Try robust aggregation</source>
        <translation>ロバストな集約を使ってやり直す</translation>
    </message>
    <message>
        <source>The median of several senders keeps a Byzantine worker&apos;s models out.</source>
        <translation>複数の送信元の中央値を使い、異常なモデルの影響を除きます。</translation>
    </message>
    <message>
        <source>Try balanced sampling</source>
        <translation>クラス均等サンプリングでやり直す</translation>
    </message>
    <message>
        <source>Draws rare classes more often. The largest class is %1 times the size of the smallest.</source>
        <translation>少ないクラスを多めに選んで学習します。最多のクラスは最少のクラスの%1倍あります。</translation>
    </message>
    <message>
        <source>Try without flipping the images</source>
        <translation>画像を反転せずに試す</translation>
    </message>
    <message>
        <source>Flipping hides the difference between classes that are mirror images.</source>
        <translation>向きだけが違うクラスは、画像を反転すると見分けられなくなります。</translation>
    </message>
    <message>
        <source>Try round-robin GoSGD</source>
        <translation>ゴシップをラウンドロビンにしてやり直す</translation>
    </message>
    <message>
        <source>Regular pushes to the peers in turn give all workers the same influence, which matters most on non-IID data.</source>
        <translation>一定の間隔で順番に送り、各PCの影響をそろえます。データに偏りがある（non-IID）ときに特に有効です。</translation>
    </message>
    <message>
        <source>Train three times as long</source>
        <translation>学習を3倍に延ばしてやり直す</translation>
    </message>
    <message>
        <source>This run ended after %1 steps.</source>
        <translation>今回は%1ステップで終了しました。</translation>
    </message>
    <message>
        <source>Try half as many workers</source>
        <translation>計算機を半分にしてやり直す</translation>
    </message>
    <message>
        <source>%1 instead of %2: each holds a model of its own.</source>
        <translation>%2台を%1台にします。計算機ごとにモデルを1つ持つためです。</translation>
    </message>
    <message>
        <source>Try half the batch</source>
        <translation>1回の枚数（バッチ）を半分にしてやり直す</translation>
    </message>
    <message>
        <source>%1 instead of %2: a step holds what every layer makes of them.</source>
        <translation>%2枚を%1枚にします。学習1回に使うメモリが減ります。</translation>
    </message>
    <message>
        <source>Go on with the run</source>
        <translation>実験を続ける</translation>
    </message>
    <message>
        <source>Free at least %1 MB first, as much as it has written so far. It goes on from its newest checkpoint.</source>
        <translation>先に%1 MB以上（これまでに書いた量）を空けてください。最新の途中保存から続きます。</translation>
    </message>
    <message>
        <source>Write into another folder</source>
        <translation>別のフォルダーに書く</translation>
    </message>
    <message>
        <source>This run starts again there, and later ones are written beside it.</source>
        <translation>この実験をそこで最初からやり直します。次からの実験も同じ場所に書きます。</translation>
    </message>
    <message>
        <source>The training of all workers diverged after %1 steps: at a learning rate of %2 the numbers grew beyond all bounds.</source>
        <translation>%1回の学習で、すべての計算機が発散しました。学習率%2では、数値が際限なく大きくなります。</translation>
    </message>
    <message>
        <source>The training diverged: at a learning rate of %1 the numbers of at least one model grew beyond all bounds.</source>
        <translation>学習が発散しました。学習率%1で、少なくとも1つのモデルの数値が際限なく大きくなりました。</translation>
    </message>
    <message>
        <source>The training of this model diverged, so there is nothing to export.</source>
        <translation>このモデルは学習が発散したため、保存できません。</translation>
    </message>
    <message>
        <source>The model has not learned.</source>
        <translation>モデルは学習できていません。</translation>
    </message>
    <message>
        <source>The models have not learned: no worker has one that is clearly better than always answering the majority class.</source>
        <translation>モデルは学習できていません。どの計算機のモデルも、最も多いクラスを常に答える場合と比べて明らかに良いとはいえません。</translation>
    </message>
    <message>
        <source>The model has not learned: it answers “%1” for %2 of %3 test samples, whatever their class.</source>
        <translation>モデルは学習できていません。実際のクラスにかかわらず、テストデータ%3件のうち%2件を「%1」と判定しています。</translation>
    </message>
    <message>
        <source>The model has not learned: on %1 test samples it is not clearly better than always answering the majority class (accuracy %2 against %3, balanced accuracy %4 against %5).</source>
        <translation>モデルは学習できていません。テストデータ%1件での正解率は%2、クラス平均正解率は%4で、常に最多のクラスを答えた場合（%3、%5）を明確には上回っていません。</translation>
    </message>
    <message>
        <source>The disk was full after %1 s. What the run had recorded until then is kept.</source>
        <translation>%1秒でディスクがいっぱいになりました。それまでの記録は残っています。</translation>
    </message>
    <message>
        <source>After %1 s nothing more could be written into the run&apos;s folder.</source>
        <translation>%1秒で、実験フォルダーに書けなくなりました。</translation>
    </message>
    <message>
        <source>Find the data</source>
        <translation>データを探す</translation>
    </message>
    <message>
        <source>Shows what is there now, and takes another folder or file.</source>
        <translation>今あるものを確かめ、別のフォルダーやファイルも選べます。</translation>
    </message>
    <message>
        <source>There is not enough memory for this run. Take fewer workers, a smaller batch or a smaller model.</source>
        <translation>この実験にはメモリが足りません。計算機の数か1回の枚数を減らすか、小さいモデルを選んでください。</translation>
    </message>
    <message>
        <source>This run needs at least %1 GB of memory, and less than %2 GB are free. Take fewer workers, a smaller batch or a smaller model.</source>
        <translation>この実験にはメモリが%1 GB以上必要ですが、空きは%2 GB未満です。計算機の数か1回の枚数を減らすか、小さいモデルを選んでください。</translation>
    </message>
    <message>
        <source>Seconds do not compare speeds here: they are the real time of a PC, whose cores all machines of a run shared.</source>
        <translation>ここの秒数で速さは比べられません。1台のPCのコアを全台で分け合った実時間です。</translation>
    </message>
    <message>
        <source>Seconds cannot be compared here: some runs went in virtual time, others in the real time of a PC.</source>
        <translation>ここの秒数は比べられません。仮想時間の実験と、PCの実時間の実験が混ざっています。</translation>
    </message>
    <message>
        <source>Accuracy cannot be compared here: the models were tested on different data.</source>
        <translation>正解率は比べられません。確認に使ったデータが違います。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Data sent in all [%1]</source>
        <translation>全体のデータ量［%1］</translation>
    </message>
    <message>
        <source>Search among %1 settings on synthetic data</source>
        <translation>%1とおりの設定の比較（合成データ）</translation>
    </message>
    <message>
        <source>Search among %1 settings</source>
        <translation>%1とおりの設定の比較</translation>
    </message>
    <message>
        <source>This search broke off, or is still going on: %1 of %2 runs have come to their end. The others may change what stands here.</source>
        <translation>この探索は途中で切れたか、まだ続いています。%2件の実験のうち、最後まで進んだのは%1件です。残りの結果で、ここの内容が変わることがあります。</translation>
    </message>
    <message>
        <source>Data sent until then [%1]</source>
        <translation>それまでのデータ量［%1］</translation>
    </message>
    <message>
        <source>This line repeats it, with the plan file from the search&apos;s folder. The scenario of the best setting is inside this file: “gossiplab-cli show” prints it.</source>
        <translation>探索のフォルダーにある計画のファイルと次のコマンドで、同じ探索を繰り返せます。いちばん良い設定の実験条件はこのファイルの中に入っていて、gossiplab-cli show で取り出せます。</translation>
    </message>
    <message>
        <source>The best of many.</source>
        <translation>多くの中の1位。</translation>
    </message>
    <message>
        <source>Whoever comes first among %1 settings also had luck: with other seeds its figures will be a little worse. Between and beyond the values that were tried a better one may lie.</source>
        <translation>%1とおりの中で1位になった設定には、運も味方しています。別の乱数の種では、数値が少し下がるでしょう。試した値の間や外側に、もっと良い設定があるかもしれません。</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>%1以下</translation>
    </message>
    <message>
        <source>Time to the goal</source>
        <translation>目標までの時間</translation>
    </message>
    <message>
        <source>Data sent until the goal</source>
        <translation>目標までのデータ量</translation>
    </message>
    <message>
        <source>Share of time spent waiting</source>
        <translation>待ち時間の割合</translation>
    </message>
    <message>
        <source>No run of the sweep in %1 has come to its end yet; there is nothing to report.</source>
        <translation>%1 の探索では、まだどの実験も最後まで進んでいません。報告できるものがありません。</translation>
    </message>
    <message>
        <source>Data sent until %1</source>
        <translation>目標 %1 までの通信量</translation>
    </message>
    <message>
        <source>%1 of %2 seeds</source>
        <translation>種%2個中%1個で到達</translation>
    </message>
    <message>
        <source>%1 methods · %2 machines · %3 · seeds: %4</source>
        <translation>%1方式 · 計算機%2台 · %3 · 乱数の種：%4</translation>
    </message>
    <message>
        <source>%1 · %2 machines · %3 · seeds: %4</source>
        <translation>%1 · 計算機%2台 · %3 · 乱数の種：%4</translation>
    </message>
    <message>
        <source>Which of %1 settings brings the machines closest together?</source>
        <translation>%1とおりの設定のうち、計算機どうしの差を最も小さくするのはどれでしょうか。</translation>
    </message>
    <message>
        <source>Which of %1 settings reaches %2 soonest?</source>
        <translation>%1とおりの設定のうち、正解率%2に最も早く届くのはどれでしょうか。</translation>
    </message>
    <message>
        <source>Which of %1 settings reaches %2 with the least traffic?</source>
        <translation>%1とおりの設定のうち、正解率%2に最も少ない通信量で届くのはどれでしょうか。</translation>
    </message>
    <message>
        <source>Which of %1 settings makes the most accurate model?</source>
        <translation>%1とおりの設定のうち、正解率が最も高いモデルになるのはどれでしょうか。</translation>
    </message>
    <message>
        <source>by any setting</source>
        <translation>どの設定も届かず</translation>
    </message>
    <message>
        <source>The best %1 of %2 settings.</source>
        <translation>%2とおりのうち、上位%1件です。</translation>
    </message>
    <message>
        <source>Each value is the mean over the seeds.</source>
        <translation>値は、乱数の種ごとの結果の平均です。</translation>
    </message>
    <message>
        <source>Each bar is the mean over the seeds; the thin line goes from the least to the largest.</source>
        <translation>棒は、乱数の種ごとの結果の平均です。細い線は最小から最大までを表します。</translation>
    </message>
    <message>
        <source>And %1 more in sweep.csv.</source>
        <translation>ほかに%1件が sweep.csv にあります。</translation>
    </message>
    <message>
        <source>The settings compared</source>
        <translation>設定の比較</translation>
    </message>
    <message>
        <source>%1 of these settings exceed the limits of the search; they stand last.</source>
        <translation>このうち%1件は探索の上限を超えています。表の最後に並べました。</translation>
    </message>
    <message>
        <source>Data sent [%1]</source>
        <translation>送ったデータ量［%1］</translation>
    </message>
    <message>
        <source>even (IID)</source>
        <translation>均等に配る（IID）</translation>
    </message>
    <message>
        <source>skewed (Dirichlet)</source>
        <translation>偏らせる（Dirichlet）</translation>
    </message>
    <message>
        <source>in sorted slices (shards)</source>
        <translation>種類順に束で配る（shards）</translation>
    </message>
    <message>
        <source>a few classes each</source>
        <translation>1台に数種類だけ</translation>
    </message>
    <message>
        <source>different amounts</source>
        <translation>枚数に差をつける</translation>
    </message>
    <message>
        <source>classes by plant</source>
        <translation>拠点ごとに種類を分ける</translation>
    </message>
    <message>
        <source>each plant its own</source>
        <translation>工場ごとのデータ</translation>
    </message>
    <message>
        <source>training a network</source>
        <translation>ネットワークの学習</translation>
    </message>
    <message>
        <source>averaging only, no data</source>
        <translation>平均だけ（データなし）</translation>
    </message>
    <message>
        <source>random walk, no data</source>
        <translation>ランダムウォーク（データなし）</translation>
    </message>
    <message>
        <source>constant</source>
        <translation>一定</translation>
    </message>
    <message>
        <source>drops in steps</source>
        <translation>段階的に下げる</translation>
    </message>
    <message>
        <source>falls smoothly (cosine)</source>
        <translation>なめらかに下げる（cosine）</translation>
    </message>
    <message>
        <source>linear decay</source>
        <translation>直線的に下げる（linear）</translation>
    </message>
    <message>
        <source>constant, then decay (WSD)</source>
        <translation>一定のあと下げる（WSD）</translation>
    </message>
    <message>
        <source>shuffle</source>
        <translation>シャッフル</translation>
    </message>
    <message>
        <source>as the protocol needs</source>
        <translation>学習方式に合わせる</translation>
    </message>
    <message>
        <source>send and forget (best-effort)</source>
        <translation>送りっぱなし</translation>
    </message>
    <message>
        <source>resend until delivered (reliable)</source>
        <translation>届くまで再送</translation>
    </message>
    <message>
        <source>everyone with everyone</source>
        <translation>全台どうし</translation>
    </message>
    <message>
        <source>ring</source>
        <translation>輪</translation>
    </message>
    <message>
        <source>grid (torus)</source>
        <translation>格子（トーラス）</translation>
    </message>
    <message>
        <source>1, 2, 4, … places ahead (exponential)</source>
        <translation>1、2、4、…台先（exponential）</translation>
    </message>
    <message>
        <source>exponential, one at a time</source>
        <translation>exponential（一度に1台）</translation>
    </message>
    <message>
        <source>star</source>
        <translation>星形</translation>
    </message>
    <message>
        <source>random links (Erdős–Rényi)</source>
        <translation>ランダム（Erdős–Rényi）</translation>
    </message>
    <message>
        <source>ring with shortcuts (small world)</source>
        <translation>近道のある輪（small world）</translation>
    </message>
    <message>
        <source>own list of links</source>
        <translation>自分で書いたつながり</translation>
    </message>
    <message>
        <source>none</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>as recognised</source>
        <translation>自動で判断</translation>
    </message>
    <message>
        <source>, (comma)</source>
        <translation>,（コンマ）</translation>
    </message>
    <message>
        <source>; (semicolon)</source>
        <translation>;（セミコロン）</translation>
    </message>
    <message>
        <source>. (point)</source>
        <translation>.（ピリオド）</translation>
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
        <source>grey</source>
        <translation>グレー</translation>
    </message>
    <message>
        <source>in colour</source>
        <translation>カラー</translation>
    </message>
    <message>
        <source>add a margin</source>
        <translation>余白を足す</translation>
    </message>
    <message>
        <source>stretch</source>
        <translation>伸縮する</translation>
    </message>
    <message>
        <source>cut the edges</source>
        <translation>端を切る</translation>
    </message>
    <message>
        <source>fill in</source>
        <translation>補う</translation>
    </message>
    <message>
        <source>leave the row out</source>
        <translation>その行を除外</translation>
    </message>
    <message>
        <source>as the data say</source>
        <translation>データの指定どおり</translation>
    </message>
    <message>
        <source>at random</source>
        <translation>ランダム</translation>
    </message>
    <message>
        <source>parts together</source>
        <translation>部品ごとにまとめる</translation>
    </message>
    <message>
        <source>by time</source>
        <translation>時間順</translation>
    </message>
    <message>
        <source>a column</source>
        <translation>列</translation>
    </message>
    <message>
        <source>the folder</source>
        <translation>フォルダー</translation>
    </message>
    <message>
        <source>the file name</source>
        <translation>ファイル名</translation>
    </message>
    <message>
        <source>32 bits (f32)</source>
        <translation>32ビット（f32）</translation>
    </message>
    <message>
        <source>16 bits (bf16)</source>
        <translation>16ビット（bf16）</translation>
    </message>
    <message>
        <source>8 bits (int8)</source>
        <translation>8ビット（int8）</translation>
    </message>
    <message>
        <source>the largest changes (top-k)</source>
        <translation>大きい変化だけ（top-k）</translation>
    </message>
    <message>
        <source>by distance (consensus)</source>
        <translation>ずれで調整</translation>
    </message>
    <message>
        <source>by the line (network)</source>
        <translation>回線で調整</translation>
    </message>
    <message>
        <source>by schedule</source>
        <translation>予定どおり</translation>
    </message>
    <message>
        <source>real time of this PC</source>
        <translation>このPCの実時間</translation>
    </message>
    <message>
        <source>virtual time (simulation)</source>
        <translation>仮想時間（シミュレーション）</translation>
    </message>
    <message>
        <source>softmax (one layer)</source>
        <translation>softmax（1層）</translation>
    </message>
    <message>
        <source>MLP (256, 128)</source>
        <translation>MLP（256、128）</translation>
    </message>
    <message>
        <source>LeNet-5 (small picture network)</source>
        <translation>LeNet-5（小さな画像用）</translation>
    </message>
    <message>
        <source>EASGD-CNN (7 layers, slower)</source>
        <translation>EASGD-CNN（7層、低速）</translation>
    </message>
    <message>
        <source>small CNN (fits any picture size)</source>
        <translation>小さなCNN（どの大きさの画像にも合う）</translation>
    </message>
    <message>
        <source>compact CNN (for your own images)</source>
        <translation>コンパクトCNN（自分の画像向け）</translation>
    </message>
    <message>
        <source>balanced</source>
        <translation>種類を均等に</translation>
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
        <source>Speeds of the workers</source>
        <translation>計算機の速さ</translation>
    </message>
    <message>
        <source>Classes given by hand</source>
        <translation>手で割り当てた種類</translation>
    </message>
    <message>
        <source>Layers of the model</source>
        <translation>モデルの層</translation>
    </message>
    <message>
        <source>Planned disturbances</source>
        <translation>予定した障害</translation>
    </message>
    <message>
        <source>the faster one (auto)</source>
        <translation>速いほう（自動）</translation>
    </message>
    <message>
        <source>%1 is the smallest that was tried: a better one may lie below.</source>
        <translation>%1は、試した中で最も小さい値です。もっと小さい値のほうが良いかもしれません。</translation>
    </message>
    <message>
        <source>%1 is the largest that was tried: a better one may lie above.</source>
        <translation>%1は、試した中で最も大きい値です。もっと大きい値のほうが良いかもしれません。</translation>
    </message>
    <message>
        <source>Numbers by hand</source>
        <translation>自分で決めた数値</translation>
    </message>
    <message>
        <source>One for each worker, with commas between; empty: as chosen above.</source>
        <translation>計算機ごとに1つずつ、コンマで区切って入力します。空なら、上で選んだ配り方になります。</translation>
    </message>
    <message>
        <source>%1 cannot be read; a lesson&apos;s folder has lesson.json, scenario.json, and its words in en.md, ja.md or both</source>
        <translation>%1 を読めません。教材のフォルダーには lesson.json と scenario.json、それに文章の en.md か ja.md（または両方）を入れてください</translation>
    </message>
    <message>
        <source>%1: a step needs this key</source>
        <translation>%1：段階にはこの項目が必要です</translation>
    </message>
    <message>
        <source>%1: this experiment does not end by itself, or not alike on every PC; allowed: &quot;clock&quot;: &quot;simulated&quot; and a time in stop.seconds</source>
        <translation>%1：この実験は自分で終わらないか、PCによって結果が変わります。&quot;clock&quot;: &quot;simulated&quot; と stop.seconds の時間を指定してください</translation>
    </message>
    <message>
        <source>%1: only accuracies are guessed on the chart; allowed: limits between answers, such as [0.1, 0.5]</source>
        <translation>%1：グラフの上で予想できるのは正解率だけです。[0.1, 0.5] のように、答えの境目を書いてください</translation>
    </message>
    <message>
        <source>%1: a lesson needs a step</source>
        <translation>%1：教材には段階が1つ以上必要です</translation>
    </message>
    <message>
        <source>%1: step %2 is &quot;%3&quot; here and &quot;%4&quot; in lesson.json; allowed: the same steps in the same order</source>
        <translation>%1：%2番目の段階がここでは「%3」、lesson.json では「%4」です。同じ段階を同じ順に書いてください</translation>
    </message>
    <message>
        <source>%1, line %2: this step has %3 answers; allowed: %4, one more than limits</source>
        <translation>%1の%2行目：この段階の答えは%3個です。limits の数より1つ多い%4個にしてください</translation>
    </message>
    <message>
        <source>%1, line %2: {%3} is no figure; allowed: what lesson.json may observe, or the id of an earlier step</source>
        <translation>%1の%2行目：{%3} という数値はありません。lesson.json の observe に書ける名前か、前の段階の id を使ってください</translation>
    </message>
    <message>
        <source>%1, line %2: this is no plain text; allowed: printable characters in UTF-8</source>
        <translation>%1の%2行目：文字として読めません。UTF-8で保存してください</translation>
    </message>
    <message>
        <source>%1, line %2: stress, code, links and HTML are not shown; allowed: headings, paragraphs and lists</source>
        <translation>%1の%2行目：強調、コード、リンク、HTMLは表示できません。見出し、段落、箇条書きを使ってください</translation>
    </message>
    <message>
        <source>%1, line %2: nothing stands above this text; allowed: # and the title first</source>
        <translation>%1の%2行目：この文の前に見出しがありません。最初に # と題名を書いてください</translation>
    </message>
    <message>
        <source>%1, line %2: there is no title; allowed: a first line such as # One machine learns</source>
        <translation>%1の%2行目：題名がありません。最初の行に「# 1台で学ぶ」のように書いてください</translation>
    </message>
    <message>
        <source>%1, line %2: the text at %3 has %4 columns; allowed: 1 to %5, of which a Japanese character takes two</source>
        <translation>%1の%2行目：%3 の文は%4桁です。1～%5桁にしてください（日本語の1文字は2桁です）</translation>
    </message>
    <message>
        <source>%1, line %2: this heading is not known here; allowed: # and the title first, then for each step ## and its id, ### ask and ### explain</source>
        <translation>%1の%2行目：この見出しはここでは使えません。最初に # と題名、次に段階ごとに ## と id、### ask、### explain を書いてください</translation>
    </message>
    <message>
        <source>workload_options.start: %1 numbers for %2 workers; allowed: one for each worker</source>
        <translation>workload_options.start：数値が%1個、計算機が%2台です。計算機ごとに1つ必要です</translation>
    </message>
    <message>
        <source>Numbers at the start</source>
        <translation>最初の数値</translation>
    </message>
    <message>
        <source>For averaging: random, or spike (the first worker has 100, all others 0), camps (half have 0, half 100) or ramp (evenly from 0 to 100). A file can give a list with one for each worker.</source>
        <translation>平均だけを求めるとき、計算機が最初に持つ数値です。random（ランダム）、spike（1台目が100、ほかは0）、camps（半分が0、半分が100）、ramp（0から100まで等間隔）から選びます。ファイルでは、計算機ごとの数値を並べて書くこともできます。</translation>
    </message>
    <message>
        <source>one spike</source>
        <translation>1台だけ大きい</translation>
    </message>
    <message>
        <source>two camps</source>
        <translation>2つに分かれる</translation>
    </message>
    <message>
        <source>evenly rising</source>
        <translation>少しずつ大きくなる</translation>
    </message>
    <message>
        <source>There is no lesson &quot;%1&quot;; allowed: a lesson&apos;s folder, or %2</source>
        <translation>「%1」という教材はありません。使えるのは教材のフォルダー、または次の名前です：%2</translation>
    </message>
    <message>
        <source>It cannot be read, or was changed after it was handed in.</source>
        <translation>読み取れないか、提出のあとで書き換えられています。</translation>
    </message>
    <message>
        <source>What it says of the step &quot;%1&quot; is not what the seed %2 gives on this PC.</source>
        <translation>段階「%1」の値が、このPCで乱数の種 %2 から得られる値と違います。</translation>
    </message>
    <message>
        <source>It is of another lesson, %1.</source>
        <translation>別の教材（%1）のものです。</translation>
    </message>
    <message>
        <source>It is of another version of this lesson or of the program.</source>
        <translation>教材またはアプリの版が違います。</translation>
    </message>
    <message>
        <source>It is a copy of %1.</source>
        <translation>%1 のコピーです。</translation>
    </message>
    <message>
        <source>The step &quot;%1&quot; observes %2, which its experiment does not measure.</source>
        <translation>段階「%1」は %2 を観察しますが、この実験では測定されません。</translation>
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
        <source>Seed %1, as in the lesson</source>
        <translation>乱数の種 %1（教材と同じ）</translation>
    </message>
    <message>
        <source>Seed %1</source>
        <translation>乱数の種 %1</translation>
    </message>
    <message>
        <source>What I tried</source>
        <translation>試したこと</translation>
    </message>
    <message>
        <source>What I found</source>
        <translation>わかったこと</translation>
    </message>
    <message>
        <source>My guess [%]</source>
        <translation>自分の予想 [%]</translation>
    </message>
    <message>
        <source>Measured [%]</source>
        <translation>測定結果 [%]</translation>
    </message>
    <message>
        <source>Why, in my own words</source>
        <translation>理由（自分の言葉で）</translation>
    </message>
    <message>
        <source>Worksheet</source>
        <translation>ワークシート</translation>
    </message>
    <message>
        <source>Name: ______________________________    Date: ________________</source>
        <translation>名前：______________________________&#x3000;&#x3000;日付：________________</translation>
    </message>
    <message>
        <source>An open question: what comes out depends on what the pupil tries.</source>
        <translation>自由課題です。結果は、生徒が何を試すかによって変わります。</translation>
    </message>
    <message>
        <source>Answers for the teacher</source>
        <translation>解答（先生用）</translation>
    </message>
    <message>
        <source>Measured on this PC. The other seeds show how much of a figure is chance.</source>
        <translation>このPCで測定した値です。ほかの乱数の種の値と比べると、偶然による違いの大きさがわかります。</translation>
    </message>
    <message>
        <source>Messages altered by the defence: %1. That moved the weighted sum of the models by a distance of %2.</source>
        <translation>対策で修正したメッセージ：%1件。これにより、モデルの重み付き合計が距離 %2 だけずれました。</translation>
    </message>
    <message>
        <source>Messages altered by the defence: %1.</source>
        <translation>対策で修正したメッセージ：%1件。</translation>
    </message>
    <message>
        <source>%1, line %2: the column &quot;%3&quot; is not known, or is there twice; allowed, with commas between: %4</source>
        <translation>%1、%2行目：列「%3」は使えないか、重複しています。使える列（コンマ区切り）：%4</translation>
    </message>
    <message>
        <source>%1, line %2: there are %3 cells; allowed: %4, as in the first line</source>
        <translation>%1、%2行目：欄が%3個あります。1行目と同じ%4個にしてください</translation>
    </message>
    <message>
        <source>%1, line %2: nobody is called &quot;%3&quot;; allowed: a worker&apos;s name or number (0 to %4), a group, server, or nothing for all</source>
        <translation>%1、%2行目：「%3」という相手はありません。使えるのは計算機の名前か番号（0～%4）、工場、server、空欄（全台）です</translation>
    </message>
    <message>
        <source>%1, line %2: %3 is not allowed; allowed: %4</source>
        <translation>%1、%2行目：%3 は使えません。使える範囲：%4</translation>
    </message>
    <message>
        <source>none: p stays. consensus: each worker exchanges more often the farther what it receives is from its own model. network: as often as its line can carry. schedule: p goes from its first to its last value. tokens: never more than a budget of traffic.</source>
        <translation>「なし」では頻度を変えません。「ばらつき」に合わせると、届いたモデルが自分と違うほど多く送ります。「回線」に合わせると、運べるだけ送ります。「予定」では最初の値から最後の値へ変えます。「上限以内」では、決めた通信量を超えません。</translation>
    </message>
    <message>
        <source>Budget of each worker</source>
        <translation>1台あたりの通信量の上限</translation>
    </message>
    <message>
        <source>A worker&apos;s pushes never come to more than this, counted from the start of the run.</source>
        <translation>実験の開始から数えて、1台が送る量はこの上限を超えません。</translation>
    </message>
    <message>
        <source>Messages that may be saved up</source>
        <translation>ためておける送信回数</translation>
    </message>
    <message>
        <source>So many messages a worker may send in a row after a quiet time.</source>
        <translation>しばらく送らなかったあと、この回数まで続けて送れます。</translation>
    </message>
    <message>
        <source>Receivers s</source>
        <translation>送り先の台数 s</translation>
    </message>
    <message>
        <source>To so many random peers goes each model, or each of its fragments.</source>
        <translation>モデルまたはその各断片を、ランダムに選んだこの台数へ送ります。</translation>
    </message>
    <message>
        <source>Plain means (Epidemic Learning)</source>
        <translation>拡散方式（Epidemic Learning）</translation>
    </message>
    <message>
        <source>Every worker sends its model to a few random peers and takes the plain mean of what came. Nobody waits and news spreads fast; without weights the mean of all wanders.</source>
        <translation>各計算機がランダムな数台にモデルを送り、届いたものと単純に平均します。だれも待たず、速く広まりますが、重みがないので全体の平均は少しずつずれます。</translation>
    </message>
    <message>
        <source>Who draws the receivers</source>
        <translation>送り先の選び方</translation>
    </message>
    <message>
        <source>local: each sender, among its neighbours. oracle: all together, whatever the topology, so that everybody gets equally many.</source>
        <translation>「送り手ごと」では、各計算機がつながっている相手から選びます。「全体で」では、つなぎ方に関係なく、全台が同じ数を受け取るように選びます。</translation>
    </message>
    <message>
        <source>Gossip in fragments (DivShare)</source>
        <translation>断片ゴシップ方式（DivShare）</translation>
    </message>
    <message>
        <source>The model is cut into random fragments, each for other peers; what is not sent in time is dropped. Nobody waits, and even a slow line carries a little to many.</source>
        <translation>モデルをランダムな断片に分けて別々の相手に送り、間に合わなかった分は捨てます。だれも待たず、遅い回線でも多くの相手に少しずつ届きます。</translation>
    </message>
    <message>
        <source>Fragments</source>
        <translation>断片の数</translation>
    </message>
    <message>
        <source>Into so many parts a model is cut, each of which travels by itself.</source>
        <translation>モデルをこの数に分けて、別々に送ります。</translation>
    </message>
    <message>
        <source>Defence against bad models</source>
        <translation>おかしなモデルへの対策</translation>
    </message>
    <message>
        <source>none: what comes is mixed in as it is. clip: a model that is too far away is brought nearer first. trimmed, median: each number is compared with those of the last senders, and extremes are left out.</source>
        <translation>「なし」では、届いたモデルをそのまま混ぜます。「距離を制限」では、遠すぎるモデルを近づけてから混ぜます。「刈り込み平均」と「中央値」では、数値ごとに最近の送り手と比べて、極端な値を除きます。</translation>
    </message>
    <message>
        <source>Farthest distance</source>
        <translation>距離の上限</translation>
    </message>
    <message>
        <source>No model counts as farther away than this; 0: the second largest distance among the last senders.</source>
        <translation>これより遠いモデルは、この距離まで近づけます。0なら、最近の送り手のうち2番目に遠い距離を使います。</translation>
    </message>
    <message>
        <source>Senders compared</source>
        <translation>比べる送り手の台数</translation>
    </message>
    <message>
        <source>The newest model of so many different senders is remembered. More stand more bad ones, but are older.</source>
        <translation>この台数の送り手について、最新のモデルを覚えておきます。多いほどおかしなモデルに強くなりますが、情報は古くなります。</translation>
    </message>
    <message>
        <source>Left out at each end</source>
        <translation>両端から除く個数</translation>
    </message>
    <message>
        <source>So many of the largest and of the smallest values do not count: as many as there may be bad senders.</source>
        <translation>大きいほうと小さいほうから、この個数ずつ除きます。おかしな送り手の台数に合わせてください。</translation>
    </message>
    <message>
        <source>Outer learning rate</source>
        <translation>外側の学習率</translation>
    </message>
    <message>
        <source>How much of what a round of local steps came to is taken; 1: all of it.</source>
        <translation>ひと区切りの学習の成果を取り入れる割合です。1ならすべてです。</translation>
    </message>
    <message>
        <source>Outer momentum</source>
        <translation>外側の慣性</translation>
    </message>
    <message>
        <source>How much of the last round&apos;s move is made again. Too much drives apart models that are not all averaged.</source>
        <translation>前の区切りの動きを繰り返す割合です。全台で平均しない方式では、大きすぎるとモデルが離れていきます。</translation>
    </message>
    <message>
        <source>Mean with momentum (DiLoCo)</source>
        <translation>慣性つき定期同期方式（DiLoCo）</translation>
    </message>
    <message>
        <source>As local SGD, but the mean of all is carried further by a momentum from round to round. Made for rare exchanges; at each of them everybody waits for the slowest, and one crash stops all.</source>
        <translation>定期同期方式の平均に、区切りごとの慣性を加えます。情報交換が少ない場合に向きますが、そのたびに全台がいちばん遅い1台を待ち、1台の故障で全台が止まります。</translation>
    </message>
    <message>
        <source>Who meets</source>
        <translation>情報交換の相手</translation>
    </message>
    <message>
        <source>pairs: random pairs of all workers, others in every round. neighbours: all neighbours of the topology.</source>
        <translation>「ランダムな2台の組」では、毎回全台の中から組を選び直します。「隣の計算機」では、つながっているすべての相手と情報交換します。</translation>
    </message>
    <message>
        <source>Gossip with momentum (after GASLoC)</source>
        <translation>慣性つきゴシップ方式（GASLoC型）</translation>
    </message>
    <message>
        <source>DiLoCo&apos;s rounds and momentum, but a worker meets only one random partner or its neighbours. Little traffic and no centre; partners wait for each other.</source>
        <translation>DiLoCoと同じ区切りと慣性を使い、ランダムな1台か隣の計算機とだけ情報交換します。通信量が少なく中心もありませんが、相手どうしは待ち合います。</translation>
    </message>
    <message>
        <source>Pairs with momentum (NoLoCo)</source>
        <translation>慣性つきペア方式（NoLoCo）</translation>
    </message>
    <message>
        <source>After each round of local steps random pairs move towards their middle, with a momentum. One message a round and never a mean of all; the two wait for each other.</source>
        <translation>区切りごとに、ランダムな2台が慣性をつけて互いの中間へ近づきます。1区切りに1通だけ送り、全台の平均は取りません。2台は互いを待ちます。</translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>統合に必要な割合</translation>
    </message>
    <message>
        <source>The server merges a fragment once this share of the workers has sent it. With fewer alive nothing is merged.</source>
        <translation>この割合の計算機から断片が届くと、中央サーバーが統合します。稼働中の台数が足りないと統合されません。</translation>
    </message>
    <message>
        <source>Grace time</source>
        <translation>猶予時間</translation>
    </message>
    <message>
        <source>So long the server waits for the others after the quorum is there.</source>
        <translation>必要な数がそろったあと、中央サーバーが残りを待つ時間です。</translation>
    </message>
    <message>
        <source>Quorum server (after Decoupled DiLoCo)</source>
        <translation>定足数サーバー方式（Decoupled DiLoCo型）</translation>
    </message>
    <message>
        <source>Workers send fragments to a server and never wait; it merges as soon as enough of them are there. Slow and dead workers stop nobody, but without the server nobody exchanges.</source>
        <translation>各計算機は断片を中央サーバーに送り、返事を待ちません。必要な数が届けば統合されるので、遅い計算機や故障では止まりませんが、中央サーバーがなければ情報交換できません。</translation>
    </message>
    <message>
        <source>Sums along a tree (RelaySGD)</source>
        <translation>中継方式（RelaySGD）</translation>
    </message>
    <message>
        <source>Workers pass sums of models along a tree, so that each gets the exact mean, a few steps late. Good with uneven data, but neighbours wait for each other, and one crash or cut divides the tree.</source>
        <translation>モデルの合計を木に沿って中継し、全台が数回遅れで正確な平均を得ます。データの偏りに強い一方、隣どうしが待ち合い、故障や回線断が1つあると木が分かれます。</translation>
    </message>
    <message>
        <source>%1 workers; lines or speeds by the scenario&apos;s tables; %2</source>
        <translation>計算機%1台、回線や速さは実験条件の表のとおり、%2</translation>
    </message>
    <message>
        <source>topology_changes: with %1 neighbours go in step, and could not agree on the round in which links change; choose a protocol such as gosgd</source>
        <translation>topology_changes：%1 では隣どうしが歩調を合わせるため、途中でつなぎ方を変えられません。gosgd などの学習方式を選んでください</translation>
    </message>
    <message>
        <source>network.delivery: messages that are sent again would break the budget of protocol.adapt; allowed: best-effort</source>
        <translation>network.delivery：再送すると protocol.adapt の通信量の上限を守れません。best-effort にしてください</translation>
    </message>
    <message>
        <source>%1: %2 cannot be read as a table; allowed: a CSV file in UTF-8 of at most %3 kB</source>
        <translation>%1：%2 を表として読めません。使えるのは %3 kB までのUTF-8のCSVファイルです</translation>
    </message>
    <message>
        <source>Optimizer</source>
        <translation>更新の方法（オプティマイザー）</translation>
    </message>
    <message>
        <source>sgd: steps along the gradient. adamw: every parameter has its own size of step; it wants a learning rate near 0.001, and brings its own momentum.</source>
        <translation>SGDは勾配に沿って更新します。AdamWはパラメータごとに更新の幅を調整します。AdamWの学習率は0.001前後が目安で、慣性は内蔵されています。</translation>
    </message>
    <message>
        <source>within a budget (tokens)</source>
        <translation>上限以内（トークン）</translation>
    </message>
    <message>
        <source>limit the distance (clip)</source>
        <translation>距離を制限（クリップ）</translation>
    </message>
    <message>
        <source>trimmed mean</source>
        <translation>刈り込み平均</translation>
    </message>
    <message>
        <source>median</source>
        <translation>中央値</translation>
    </message>
    <message>
        <source>each sender (EL-Local)</source>
        <translation>送り手ごと（EL-Local）</translation>
    </message>
    <message>
        <source>all together (EL-Oracle)</source>
        <translation>全体で（EL-Oracle）</translation>
    </message>
    <message>
        <source>random pairs</source>
        <translation>ランダムな2台の組</translation>
    </message>
    <message>
        <source>neighbours</source>
        <translation>隣の計算機</translation>
    </message>
    <message>
        <source>gradient descent (SGD)</source>
        <translation>勾配降下法（SGD）</translation>
    </message>
    <message>
        <source>adaptive steps (AdamW)</source>
        <translation>自動調整（AdamW）</translation>
    </message>
    <message>
        <source>Changes of the topology</source>
        <translation>つなぎ方の変更</translation>
    </message>
    <message>
        <source>Lines by pair</source>
        <translation>組ごとの回線</translation>
    </message>
    <message>
        <source>Lines over time</source>
        <translation>回線の時間変化</translation>
    </message>
    <message>
        <source>Speeds over time</source>
        <translation>速さの時間変化</translation>
    </message>
    <message>
        <source>clip limits how far a message moves a model. That may not save the training: the sums of the others pass through the bad machine.</source>
        <translation>clip は、1通でモデルが動く量を制限します。ほかの計算機の合計も異常な計算機を通るため、学習を守れないことがあります。</translation>
    </message>
    <message>
        <source>Nothing that comes counts as farther away than this. Give a distance: 0 limits nothing here.</source>
        <translation>届いた値を、これより遠いとは見なしません。距離を指定してください。この方式では、0 は制限なしです。</translation>
    </message>
    <message>
        <source>Other sizes: the samples of %1 are %2, those of %3 are %4.</source>
        <translation>大きさが違います。%1 のデータは %2、%3 は %4 です。</translation>
    </message>
    <message>
        <source>Other data: the shipped set has %2 training samples on %1, and %4 on %3.</source>
        <translation>データが違います。付属データの学習用の件数が、%1 では %2、%3 では %4 です。</translation>
    </message>
    <message>
        <source>The processors of %1 and %2 lay the model out differently, and this protocol or int8 sends it in parts. Start all nodes with ONEDNN_MAX_CPU_ISA=AVX2, or send whole models by adding:%3</source>
        <translation>%1 と %2 のCPUではモデルの並べ方が違い、この学習方式や int8 はモデルを分けて送ります。すべての node を ONEDNN_MAX_CPU_ISA=AVX2 を付けて起動するか、次の指定を加えてモデル全体を送ってください：%3</translation>
    </message>
    <message>
        <source>This is no run for several PCs.</source>
        <translation>これは複数台のPC用の実験ではありません。</translation>
    </message>
    <message>
        <source>This run has had %1 commands and takes no more.</source>
        <translation>この実験はすでに %1 回の操作を受けたため、これ以上は受け付けません。</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>準備完了</translation>
    </message>
    <message>
        <source>reading data</source>
        <translation>データ読み込み中</translation>
    </message>
    <message>
        <source>taking part</source>
        <translation>参加中</translation>
    </message>
    <message>
        <source>via %1</source>
        <translation>%1 経由</translation>
    </message>
    <message>
        <source>done, and ready</source>
        <translation>終了・準備完了</translation>
    </message>
    <message>
        <source>cannot take part</source>
        <translation>参加できません</translation>
    </message>
    <message>
        <source>not seen yet</source>
        <translation>未接続</translation>
    </message>
    <message>
        <source>not answering</source>
        <translation>応答なし</translation>
    </message>
    <message>
        <source>long gone</source>
        <translation>長時間応答なし</translation>
    </message>
    <message>
        <source>shut out</source>
        <translation>招待取り消し済み</translation>
    </message>
    <message>
        <source>choco runs on one PC only: its sparse differences have no form for real lines, where they would travel as whole models. Try d-psgd with network.compression.</source>
        <translation>choco は1台のPCでだけ使えます。間引いた差分を実際の回線で送る形式がなく、モデル全体と同じ量になるためです。d-psgd と network.compression を試してください。</translation>
    </message>
    <message>
        <source>divshare runs on one PC only: it plans its fragments by the rate of each line, which is not known of real ones. Try epidemic.</source>
        <translation>divshare は1台のPCでだけ使えます。回線の速さに合わせて断片を送りますが、実際の回線の速さは分からないためです。epidemic を試してください。</translation>
    </message>
    <message>
        <source>pooled runs on one PC only: it needs all pictures in one place, and none leaves its PC.</source>
        <translation>pooled は1台のPCでだけ使えます。すべての画像を1か所に集める方式ですが、画像は各PCの外に出さないためです。</translation>
    </message>
    <message>
        <source>The times were measured on %1 real PCs and the lines between them. Other PCs and lines give other times.</source>
        <translation>時間は、実際の %1 台のPCとその間の回線で測ったものです。PCや回線が違えば、時間も変わります。</translation>
    </message>
    <message>
        <source>real time of several PCs</source>
        <translation>複数台のPCの実時間</translation>
    </message>
    <message>
        <source>The run has ended, or this member may only watch it.</source>
        <translation>実験が終わっているか、このメンバーには見る権限しかありません。</translation>
    </message>
    <message>
        <source>This PC has left the run, which was not stopped on the others.</source>
        <translation>このPCは実験から抜けました。ほかのPCの実験は止めていません。</translation>
    </message>
    <message>
        <source>That model is on another PC, and was not sent here.</source>
        <translation>そのモデルはほかのPCにあり、ここには送られていません。</translation>
    </message>
    <message>
        <source>This scenario is for several PCs: start it by Run ▸ Several PCs… or gossiplab-cli control, or choose another clock.</source>
        <translation>この実験条件は複数台のPC用です。メニューの「複数台のPC…」か gossiplab-cli control で始めるか、ほかの時計を選んでください。</translation>
    </message>
    <message>
        <source>nodes.hosts: allowed are at most %1 PCs that hold each of the workers 0 to %2 once, and the server at most once</source>
        <translation>nodes.hosts: PCは %1 台までです。0 から %2 の計算機をそれぞれ1回ずつ、サーバーは多くても1回だけ割り当ててください</translation>
    </message>
    <message>
        <source>network: between several PCs the lines are real; set latency, jitter, bandwidth, loss and server time to 0, and leave out traces</source>
        <translation>network: 複数台のPCでは実際の回線を使います。遅延、ゆらぎ、帯域、損失、サーバーの処理時間は 0 にし、実測の表は外してください</translation>
    </message>
    <message>
        <source>Waiting for the other PCs was given up.</source>
        <translation>ほかのPCを待つのをやめました。</translation>
    </message>
    <message>
        <source>Not all PCs have confirmed in time. They pass it on among themselves; look at how they stand.</source>
        <translation>時間内に確認の返事がないPCがあります。指示はPCどうしでも伝わります。各PCの状態を確かめてください。</translation>
    </message>
    <message>
        <source>%1 was invited without the role %2. Use the owner&apos;s member file, or ask the owner for a new invitation with --roles.</source>
        <translation>%1 の招待には %2 の権限がありません。管理者の招待ファイルを使うか、--roles を付けて招待し直してもらってください。</translation>
    </message>
    <message>
        <source>No run is going on on these PCs.</source>
        <translation>これらのPCで進行中の実験はありません。</translation>
    </message>
    <message>
        <source>No node of %1 answers. Is gossiplab-cli node running, and port %2 open? Beyond one LAN, give the address of a node.</source>
        <translation>%1 のどのPCからも応答がありません。gossiplab-cli node が動いているか、ポート %2 が開いているかを確かめてください。LANをまたぐ場合は、1台のアドレスを指定します。</translation>
    </message>
    <message>
        <source>Not there: %1. Start their nodes, change nodes.hosts, or let them come later by nodes.min_peers.</source>
        <translation>%1 が見つかりません。そのPCで node を起動するか、nodes.hosts を変えるか、nodes.min_peers で途中参加を認めてください。</translation>
    </message>
    <message>
        <source>%1 is not let in at %2: it was revoked, has expired, or was invited from an old backup. Ask the owner to run gossiplab-cli control status, and if that does not help, for a new invitation.</source>
        <translation>%1 は %2 に接続を断られました。招待が取り消されたか、期限が切れたか、古いバックアップから招待されています。管理者に gossiplab-cli control status を実行してもらい、それでも直らなければ招待し直してもらってください。</translation>
    </message>
    <message>
        <source>What answers at %1 is no member of %2: it was shut out, is of another cluster, or was invited after this PC. Check the address and the member file. If it was invited later, copy its members.json into the folder of this member file.</source>
        <translation>%1 で応答しているPCは %2 のメンバーではありません。招待を取り消されたPC、別のPCグループのPC、またはこのPCより後に招待されたPCです。アドレスと招待ファイルを確かめてください。後から招待されたPCの場合は、そのPCの members.json を、この招待ファイルのあるフォルダーにコピーしてください。</translation>
    </message>
    <message>
        <source>Two nodes use the member file of %1, and only the first counts. Each PC needs an invitation of its own.</source>
        <translation>%1 の招待ファイルが2か所で使われています。先に起動したほうだけが有効です。PCごとに別の招待が必要です。</translation>
    </message>
    <message>
        <source>There is no unfinished run in %1.</source>
        <translation>%1 に途中の実験はありません。</translation>
    </message>
    <message>
        <source>%1 is damaged or of another version. Start without --resume.</source>
        <translation>%1 は壊れているか、別のバージョンのものです。--resume を付けずに起動してください。</translation>
    </message>
    <message>
        <source>%1 cannot read its data or write its files. Its node says why, on that PC.</source>
        <translation>%1 はデータを読めないか、ファイルを書けません。理由は、そのPCの画面に出ています。</translation>
    </message>
    <message>
        <source>%1 is still in another run. Stop that first.</source>
        <translation>%1 はまだ別の実験の途中です。先にその実験を終えてください。</translation>
    </message>
    <message>
        <source>Site policy: controllers %1; min_batch %2; min_steps %3; columns %4; label_columns %5; memory_mb %6</source>
        <translation>拠点ポリシー：controllers %1、min_batch %2、min_steps %3、columns %4、label_columns %5、memory_mb %6</translation>
    </message>
    <message>
        <source>all with that role</source>
        <translation>その役割を持つ全員</translation>
    </message>
    <message>
        <source>not restricted</source>
        <translation>制限なし</translation>
    </message>
    <message>
        <source>only the detected one</source>
        <translation>自動検出した列のみ</translation>
    </message>
    <message>
        <source>policy.%1: an empty list is not allowed; leave the key out for the default</source>
        <translation>policy.%1：空のリストは指定できません。既定値を使う場合は、このキーを省いてください</translation>
    </message>
    <message>
        <source>%1 takes part only in runs that are started by %2 (policy.controllers in its node.json).</source>
        <translation>%1 は、%2 が開始した実験にだけ参加します（そのPCの node.json の policy.controllers）。</translation>
    </message>
    <message>
        <source>%1 requires batches of at least %2 samples (policy.min_batch). Use %3.</source>
        <translation>%1 では、バッチサイズを %2 以上にする必要があります（policy.min_batch）。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 allows no label noise on its data, because that can single out a sample (policy.min_batch is %2). Use %3.</source>
        <translation>%1 は、個々のデータの特定につながるため、ラベルノイズを許可していません（policy.min_batch は %2）。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 requires at least %2 steps of each worker (policy.min_steps), and this run would end earlier. Use %3.</source>
        <translation>%1 では各ワーカーに %2 ステップ以上の学習が必要ですが（policy.min_steps）、この実験はその前に終わります。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 requires at least %2 steps of each worker (policy.min_steps), and with this schedule and weight decay only a few of them would count. Use %3.</source>
        <translation>%1 では各ワーカーに %2 ステップ以上の学習が必要ですが（policy.min_steps）、この学習率スケジュールと重み減衰では、ごく一部のステップしかモデルに残りません。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 has not allowed this label, group or split column. Ask that site to list it as policy.label_columns in its node.json.</source>
        <translation>%1 は、この列をラベル、グループ、分割に使うことを許可していません。その拠点に、node.json の policy.label_columns への追加を依頼してください。</translation>
    </message>
    <message>
        <source>%1 allows only %2 to be chosen as the label, group or split column (policy.label_columns). Use %3.</source>
        <translation>%1 でラベル、グループ、分割の列に指定できるのは %2 だけです（policy.label_columns）。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 allows only the columns %2 as inputs (policy.columns). Use %3.</source>
        <translation>%1 で入力に使える列は %2 だけです（policy.columns）。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 has fewer than %2 training samples for this run (policy.min_batch). Leave out fewer classes, or ask that site to add data.</source>
        <translation>%1 には、この実験に使える学習データが %2 件ありません（policy.min_batch）。除外するクラスを減らすか、その拠点にデータの追加を依頼してください。</translation>
    </message>
    <message>
        <source>%1 requires that each worker learns from at least %2 samples (policy.min_batch), and this run would single out fewer. Use %3.</source>
        <translation>%1 では各ワーカーが %2 件以上のデータから学習する必要がありますが（policy.min_batch）、この実験はそれより少ないデータに偏ります。%3 を指定してください。</translation>
    </message>
    <message>
        <source>%1 may need %2 MB of memory for this run, and allows %3 MB (policy.memory_mb). Use %4, or ask that site to raise the limit.</source>
        <translation>%1 ではこの実験に最大 %2 MB のメモリが必要ですが、上限は %3 MB です（policy.memory_mb）。%4 を指定するか、その拠点に上限の引き上げを依頼してください。</translation>
    </message>
    <message>
        <source>%1 may need %2 MB of memory for this run, and allows %3 MB (policy.memory_mb). Use smaller images or fewer samples, or ask that site to raise the limit.</source>
        <translation>%1 ではこの実験に最大 %2 MB のメモリが必要ですが、上限は %3 MB です（policy.memory_mb）。画像を小さくするか、データを減らすか、その拠点に上限の引き上げを依頼してください。</translation>
    </message>
    <message>
        <source>%1 has left the run, which was growing beyond its limit of %2 MB (policy.memory_mb). Delay fewer messages, or exchange less often.</source>
        <translation>%1 は、メモリの上限 %2 MB（policy.memory_mb）を超えるおそれがあるため、実験から抜けました。通信の遅延を減らすか、情報交換の頻度を下げてください。</translation>
    </message>
    <message>
        <source>%1 cannot write its audit log. Its node says why, on that PC.</source>
        <translation>%1 は監査ログに書き込めません。理由はそのPCの node に表示されています。</translation>
    </message>
    <message>
        <source>In this run each PC learns from its own data, and %1 has none. Start its node with --data.</source>
        <translation>この実験では各PCが自分のデータで学習しますが、%1 にはデータがありません。--data を付けて node を起動してください。</translation>
    </message>
    <message>
        <source>Taking part in %1 with %2 of %3 workers; writing to %4</source>
        <translation>%1 に参加します（計算機 %3 台のうち %2 台）。書き込み先：%4</translation>
    </message>
    <message>
        <source>%1 has no worker in this run, and waits for the next.</source>
        <translation>この実験には %1 の受け持ちがありません。次の実験を待ちます。</translation>
    </message>
    <message>
        <source>For %1 this run is over, and it waits for the next.</source>
        <translation>%1 ではこの実験は終了しています。次の実験を待ちます。</translation>
    </message>
    <message>
        <source>%1 stays out of the current run, because %2, who started it, is no longer a member. End that run by gossiplab-cli control stop, and start a new one.</source>
        <translation>現在の実験を開始した %2 がメンバーではなくなったため、%1 は参加しません。gossiplab-cli control stop でその実験を終了し、新しい実験を開始してください。</translation>
    </message>
    <message>
        <source>Connections or messages were refused: %1</source>
        <translation>接続またはメッセージを拒否しました：%1</translation>
    </message>
    <message>
        <source>The list of members is damaged, or not signed by the cluster&apos;s owner.</source>
        <translation>メンバー一覧が壊れているか、管理者の署名がありません。</translation>
    </message>
    <message>
        <source>%1 is no member file, or it was altered. Ask the cluster&apos;s owner for an invitation.</source>
        <translation>%1 は招待ファイルではないか、書き換えられています。管理者に招待してもらってください。</translation>
    </message>
    <message>
        <source>The member file %1 cannot be read. Is it there, and is it this user&apos;s?</source>
        <translation>招待ファイル %1 を読めません。ファイルがあるか、このユーザーのものかを確かめてください。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no address; allowed: HOST or HOST:PORT, such as 192.168.1.20:47800 or [fd00::20]:47800</source>
        <translation>「%1」はアドレスではありません。192.168.1.20:47800 や [fd00::20]:47800 のように、HOST か HOST:PORT の形で指定してください</translation>
    </message>
    <message>
        <source>%1 is not the folder of a cluster&apos;s owner: it has no readable owner.key.</source>
        <translation>%1 は管理者のフォルダーではありません。読める owner.key がありません。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no name for a PC; allowed: up to %2 letters, digits, - and _</source>
        <translation>「%1」はPCの名前に使えません。文字、数字、-、_ で %2 文字までにしてください</translation>
    </message>
    <message>
        <source>%1 is a member already. If its file is lost, revoke it and invite it again.</source>
        <translation>%1 はすでにメンバーです。ファイルをなくした場合は、招待を取り消してから招待し直してください。</translation>
    </message>
    <message>
        <source>The list of members is full (%1 at a time). Make a new cluster.</source>
        <translation>メンバー一覧がいっぱいです（同時に %1 まで）。新しいPCグループを作ってください。</translation>
    </message>
    <message>
        <source>Nobody was invited as %1; invited are: %2</source>
        <translation>%1 という名前の招待はありません。招待済み：%2</translation>
    </message>
    <message>
        <source>These nodes have confirmed the new list of members: %1</source>
        <translation>新しいメンバー一覧の受け取りを確認できたPC：%1</translation>
    </message>
    <message>
        <source>Not reached: %1. They keep the old list until they meet a PC that has the new one.</source>
        <translation>連絡できなかったPC：%1。新しい一覧を持つPCにつながるまでは、古い一覧を使います。</translation>
    </message>
    <message>
        <source>The owner&apos;s list of members and that of the nodes had diverged, probably because a backup was restored. They have been merged: all invitations and all revocations of both hold.</source>
        <translation>管理者と各PCのメンバー一覧が食い違っていました。バックアップから復元したためと考えられます。一覧を統合しました。両方の招待と取り消しは、すべて有効です。</translation>
    </message>
    <message>
        <source>Two lists of members have diverged, probably because a backup was restored. To merge them, run gossiplab-cli control status with owner.member in the owner&apos;s folder.</source>
        <translation>2つのメンバー一覧が食い違っています。バックアップから復元したためと考えられます。統合するには、管理者のフォルダーにある owner.member で gossiplab-cli control status を実行してください。</translation>
    </message>
    <message>
        <source>%1 was invited twice, and both member files are valid. Revoke it, which cancels both, and invite it again.</source>
        <translation>%1 は2回招待されており、どちらの招待ファイルも有効です。招待を取り消して両方を無効にしてから、招待し直してください。</translation>
    </message>
    <message>
        <source>No node was reached, so %1 will bring them the new list of members. If the owner&apos;s folder is from a backup, the owner has to connect to a node first.</source>
        <translation>どのPCにも連絡できなかったため、新しいメンバー一覧は %1 が接続するときに届けます。管理者のフォルダーをバックアップから復元した場合は、先に管理者がいずれかのPCに接続する必要があります。</translation>
    </message>
    <message>
        <source>%1 is revoked.</source>
        <translation>%1 の招待を取り消しました。</translation>
    </message>
    <message>
        <source>No node has confirmed that %1 is revoked, so the nodes may still let it in. The revocation is saved in the owner&apos;s folder. Start a node or give the address of one, and revoke %1 again.</source>
        <translation>%1 の招待の取り消しをどのPCも確認していないため、まだ接続できる可能性があります。取り消しは管理者のフォルダーに保存しました。いずれかのPCで node を起動するか、そのアドレスを指定して、もう一度 %1 の招待を取り消してください。</translation>
    </message>
    <message>
        <source>This system&apos;s ZeroMQ cannot encrypt (CURVE), so no other PC is spoken to.</source>
        <translation>このシステムの ZeroMQ は暗号化（CURVE）に対応していないため、ほかのPCとは通信しません。</translation>
    </message>
    <message>
        <source>The network interface %1 is not up or has no address. It is used as soon as it has one. If that does not happen, check its name with: ip address</source>
        <translation>ネットワークインターフェース %1 は、停止しているか、アドレスがありません。アドレスが付き次第、使用します。いつまでも変わらない場合は、ip address コマンドで名前を確認してください。</translation>
    </message>
    <message>
        <source>Cannot listen on %1: %2. A second node on the same PC needs another --port.</source>
        <translation>%1 で待ち受けできません：%2。同じPCの2つ目の node には、別の --port が必要です。</translation>
    </message>
    <message>
        <source>%1 holds only one PC&apos;s part of a run. Take the folder of the window or of gossiplab-cli observe.</source>
        <translation>%1 には、PC 1台分の記録しかありません。ウィンドウか gossiplab-cli observe が書いたフォルダーを使ってください。</translation>
    </message>
    <message>
        <source>Recording began %1 s into the run: the goal may have been reached earlier, and what PCs that failed before had sent is not counted.</source>
        <translation>記録は実験の %1 秒目から始まっています。それより前に、目標に届いていた可能性があります。それまでに故障したPCの通信量は数えていません。</translation>
    </message>
    <message>
        <source>real time; confirmed by the next evaluation; %1</source>
        <translation>実時間。次の測定でも目標以上。%1</translation>
    </message>
    <message>
        <source>Of a run on several PCs a folder keeps only model.onnx. Single workers&apos; models are exported from the window that watches it.</source>
        <translation>複数台のPCでの実験では、フォルダーに残るのは model.onnx だけです。計算機ごとのモデルは、実験を見ているウィンドウから書き出してください。</translation>
    </message>
    <message>
        <source>nodes.silent_s: %1 is not allowed; allowed: from two heartbeats to nodes.dead_after_s</source>
        <translation>nodes.silent_s: %1 は使えません。生存確認の間隔の2倍から nodes.dead_after_s までにしてください</translation>
    </message>
    <message>
        <source>The run is paused. Let it go on in the window, or by gossiplab-cli control resume.</source>
        <translation>実験は一時停止中です。ウィンドウか gossiplab-cli control resume で再開できます。</translation>
    </message>
    <message>
        <source>No PC that answers is in the run any more. Start their nodes with --resume, or end the recording.</source>
        <translation>この実験を続けているPCから応答がありません。各PCの node を --resume を付けて起動するか、記録を終えてください。</translation>
    </message>
    <message>
        <source>dataset.classes: these data also have the class &quot;%1&quot;; listed are: %2</source>
        <translation>dataset.classes：このデータには種類「%1」もあります。一覧にあるのは %2 です</translation>
    </message>
    <message>
        <source>dataset.import.categories: the column &quot;%1&quot; also has %2. List these too, or add &quot;*&quot; for all other values</source>
        <translation>dataset.import.categories：列「%1」には %2 もあります。これらを追加するか、その他の値を表す「*」を加えてください</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: [black, white], two pixel values in ascending order</source>
        <translation>%1：%2 は使えません。使える値：[黒, 白] の2つの画素値（小さい順）</translation>
    </message>
    <message>
        <source>%1: %2 categories are not allowed; allowed: 1 to %3, and &quot;*&quot; for all other values</source>
        <translation>%1：カテゴリを %2 個にはできません。使えるのは 1～%3 個と、その他の値を表す「*」です</translation>
    </message>
    <message>
        <source>Other classes: %1 has %2; %3 has %4. Give them the same names, or list the classes of all PCs in dataset.classes.</source>
        <translation>種類が違います：%1 には %2、%3 には %4 があります。名前をそろえるか、すべてのPCの種類を dataset.classes に並べてください。</translation>
    </message>
    <message>
        <source>%1 and %2 cannot prepare their data in the same way. Give all PCs images, or all PCs tables with the same columns; gossiplab-cli data shows what a PC has.</source>
        <translation>%1 と %2 では、データに同じ前処理をできません。すべてのPCで画像を使うか、すべてのPCで同じ列の表を使ってください。各PCのデータは gossiplab-cli data で確認できます。</translation>
    </message>
    <message>
        <source>%1 To start with the default protocol instead, add: %2</source>
        <translation>%1既定の学習方式で始めるには、次の指定を加えてください：%2</translation>
    </message>
    <message>
        <source>On several PCs the real network and clock replace these settings: %1.</source>
        <translation>複数台のPCでは実際の回線と時計を使うため、次の設定は使われません：%1。</translation>
    </message>
    <message>
        <source>Only %1 of the %2 PCs take part, because each needs a worker. Raise workers.count to use all.</source>
        <translation>PCごとにワーカーが必要なため、%2 台のうち %1 台だけが参加します。すべてを使うには workers.count を増やしてください。</translation>
    </message>
    <message>
        <source>Invited, but not connected: %1. The model would not learn from their data and would not be tested on them. Start their nodes, or confirm by --without-absent.</source>
        <translation>招待済みで未接続のPCがあります：%1。そのPCのデータは、学習にもテストにも使われません。node を起動するか、このまま始める場合は --without-absent を付けてください。</translation>
    </message>
    <message>
        <source>On several PCs the scenario must list the classes and categories of a table, because every PC and every user of the model sees them. To list the values of %1 as they are on this PC, add: %2</source>
        <translation>表のクラスとカテゴリは、すべてのPCとモデルの利用者に見えるため、複数台のPCでは実験条件に書く必要があります。このPCにある %1 の値を使うには、次の指定を加えてください：%2</translation>
    </message>
    <message>
        <source>The scenario does not list the names in this PC&apos;s table. If the other PCs may see them, the run can be started with: %1</source>
        <translation>このPCの表にある名前が、実験条件に書かれていません。ほかのPCに見せてよければ、次の指定で実験を始められます：%1</translation>
    </message>
    <message>
        <source>%1 has a table, an image list or classes in file names, whose names it does not send. List them in dataset.classes and, for a table, dataset.import.columns: its node shows the --set options on that PC. Or let dataset.path name a copy of the data on this PC.</source>
        <translation>%1 のデータは、表、画像の一覧、ファイル名にクラスを含む画像のいずれかで、その中の名前は送られません。dataset.classes と、表の場合は dataset.import.columns に名前を書いてください。必要な --set は、そのPCの node に表示されます。このPCにあるデータのコピーを dataset.path に指定することもできます。</translation>
    </message>
    <message>
        <source>At %1 there is text in %2, and dataset.import.categories lists no categories for it. Its node shows the --set option with the values on that PC.</source>
        <translation>%1 では %2 に文字列がありますが、dataset.import.categories にそのカテゴリがありません。値を含む --set は、そのPCの node に表示されます。</translation>
    </message>
    <message>
        <source>%1 has a class that dataset.classes does not list. Its node shows the name on that PC; add it by %2</source>
        <translation>%1 には、dataset.classes にないクラスがあります。名前はそのPCの node に表示されます。次の指定で追加してください：%2</translation>
    </message>
    <message>
        <source>At %1 the column &quot;%2&quot; has values that dataset.import.categories does not list. Its node shows them on that PC. List them too, or treat all other values alike by %3</source>
        <translation>%1 の列「%2」には、dataset.import.categories にない値があります。値はそのPCの node に表示されます。それらを追加するか、次の指定でその他の値を1つにまとめてください：%3</translation>
    </message>
    <message>
        <source>%1 has no column &quot;%2&quot;. Give the column the same name on all PCs, or change %3.</source>
        <translation>%1 には列「%2」がありません。すべてのPCで列の名前をそろえるか、%3 を変更してください。</translation>
    </message>
    <message>
        <source>dataset.scaling: it has %1 entries; allowed: %2, one for each channel or input of these data</source>
        <translation>dataset.scaling：%1 組あります。このデータのチャンネルまたは入力ごとに1組、合わせて %2 組にしてください</translation>
    </message>
    <message>
        <source>%1: %2 is not allowed; allowed: [mean, deviation]</source>
        <translation>%1：%2 は使えません。[平均, 標準偏差] の形で書いてください</translation>
    </message>
    <message>
        <source>%1 sends messages of version %2, %3 of version %4. Install the same Gossip Lab on all PCs.</source>
        <translation>%1 の通信形式は %2、%3 は %4 です。すべてのPCに同じ Gossip Lab を入れてください。</translation>
    </message>
    <message>
        <source>%1 cannot be read, or is far too long. Mend it, or move it away.</source>
        <translation>%1 を読めないか、大きすぎます。直すか、別の場所に移してください。</translation>
    </message>
    <message>
        <source>%1 exists already, and is left as it is. Move it away, or choose another name.</source>
        <translation>%1 はすでにあるため、変更しません。別の場所に移すか、別の名前にしてください。</translation>
    </message>
    <message>
        <source>yen</source>
        <translation>円</translation>
    </message>
    <message>
        <source>The share of the defective test samples that the model lets pass.</source>
        <translation>テスト用の不良品のうち、モデルが合格にした割合です。</translation>
    </message>
    <message>
        <source>The share of the good test samples that the model rejects.</source>
        <translation>テスト用の良品のうち、モデルが不合格にした割合です。</translation>
    </message>
    <message>
        <source>The share of the test samples that get the right class, with every class counting equally. The recommendation rests on this row.</source>
        <translation>テストデータで正しく判定できた割合を、クラスごとに求めて平均した値です。推奨はこの行に基づきます。</translation>
    </message>
    <message>
        <source>The share of the test samples that get the right class. The recommendation rests on this row.</source>
        <translation>テストデータのうち、正しく判定できた割合です。推奨はこの行に基づきます。</translation>
    </message>
    <message>
        <source>The result of the model that the site ends up with, on the test samples of all sites.</source>
        <translation>その拠点が最終的に持つモデルを、全拠点のテストデータで評価した結果です。</translation>
    </message>
    <message>
        <source>Simulated site %1</source>
        <translation>仮想拠点%1</translation>
    </message>
    <message>
        <source>Best of %1 sites</source>
        <translation>%1拠点中の最良</translation>
    </message>
    <message>
        <source>Worst of %1 sites</source>
        <translation>%1拠点中の最悪</translation>
    </message>
    <message>
        <source>Training time (simulated)</source>
        <translation>学習時間（試算）</translation>
    </message>
    <message>
        <source>Calculated from the assumed time per step and the network, for one PC per site or one central PC. It was not measured.</source>
        <translation>拠点ごとにPC1台、または集約先のPC1台で学習する場合の、仮定に基づく試算です。実測値ではありません。</translation>
    </message>
    <message>
        <source>The total for one training. Gossip sends models, including the final averaging; centralized training uploads the source files.</source>
        <translation>学習1回あたりの合計です。ゴシップ方式は最後の平均化を含めてモデルを送り、集約する場合は元のファイルを送ります。</translation>
    </message>
    <message>
        <source>%1 of models</source>
        <translation>モデル %1</translation>
    </message>
    <message>
        <source>%1 of records</source>
        <translation>データ %1</translation>
    </message>
    <message>
        <source>%1 of images</source>
        <translation>画像 %1</translation>
    </message>
    <message>
        <source>Records leave the site</source>
        <translation>データを拠点の外に出す</translation>
    </message>
    <message>
        <source>Images leave the site</source>
        <translation>画像を拠点の外に出す</translation>
    </message>
    <message>
        <source>Whether the training data themselves are sent. Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>学習データそのものを送るかどうかを示します。モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>Cost per year (today: %1 %2)</source>
        <translation>年間費用（現状は%1%2）</translation>
    </message>
    <message>
        <source>Cost per year</source>
        <translation>年間費用</translation>
    </message>
    <message>
        <source>The cost of missed defects and false alarms at your prices. It needs the parts per month, the defect rate and the two prices.</source>
        <translation>入力した単価で計算した、見逃しと過検出の費用です。月間の生産数、不良率、2つの単価が必要です。</translation>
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
        <translation>効果検証では学習したモデルを比較します。データか、学習を行うシナリオを選んでください。</translation>
    </message>
    <message>
        <source>A study needs a training budget; set stop.steps or stop.epochs.</source>
        <translation>効果検証には学習量の指定が必要です。stop.stepsまたはstop.epochsを設定してください。</translation>
    </message>
    <message>
        <source>%1 does not hold a study; choose a folder that a study has written.</source>
        <translation>%1は効果検証のフォルダーではありません。効果検証で作成したフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>The results in %1 do not belong to this study; delete that folder and resume the study.</source>
        <translation>%1の結果は、この効果検証のものではありません。そのフォルダーを削除してから再開してください。</translation>
    </message>
    <message>
        <source>Training together raises the %1 from %2 to %3, without moving a record.</source>
        <translation>各拠点のみの場合に比べ、共同学習ではデータを持ち出さずに%1が%2から%3に上がります。</translation>
    </message>
    <message>
        <source>Training together raises the %1 from %2 to %3, without moving an image.</source>
        <translation>各拠点のみの場合に比べ、共同学習では画像を持ち出さずに%1が%2から%3に上がります。</translation>
    </message>
    <message>
        <source>Training together cuts missed defects from %1 to %2, while false alarms go from %3 to %4.</source>
        <translation>各拠点のみの場合に比べ、共同学習では見逃しが%1から%2に減り、過検出は%3から%4になります。</translation>
    </message>
    <message>
        <source>Training together cuts missed defects from %1 to %2, without moving a record.</source>
        <translation>各拠点のみの場合に比べ、共同学習ではデータを持ち出さずに見逃しが%1から%2に減ります。</translation>
    </message>
    <message>
        <source>Training together cuts missed defects from %1 to %2, without moving an image.</source>
        <translation>各拠点のみの場合に比べ、共同学習では画像を持ち出さずに見逃しが%1から%2に減ります。</translation>
    </message>
    <message>
        <source>Gossip is recommended: it gains %1 points (%2 to %3) in %4 over each site alone.</source>
        <translation>ゴシップ方式を推奨します。各拠点のみで学習する場合より、%4が%1ポイント（%2～%3）高くなります。</translation>
    </message>
    <message>
        <source>Centralized training differs from gossip by %1 points (%2 to %3).</source>
        <translation>1か所に集約した場合は、ゴシップ方式と比べて%1ポイント（%2～%3）です。</translation>
    </message>
    <message>
        <source>Next, try the exported model on newly collected samples from every site.</source>
        <translation>次は、書き出したモデルを、各拠点で新しく集めたデータで試してください。</translation>
    </message>
    <message>
        <source>Centralized training is recommended, but the records must then leave their sites.</source>
        <translation>1か所に集約して学習することを推奨します。ただし、データを拠点の外に出す必要があります。</translation>
    </message>
    <message>
        <source>Centralized training is recommended, but the images must then leave their sites.</source>
        <translation>1か所に集約して学習することを推奨します。ただし、画像を拠点の外に出す必要があります。</translation>
    </message>
    <message>
        <source>If the data must stay, gossip still gains %1 points (%2 to %3) in %4 over each site alone.</source>
        <translation>持ち出せない場合でも、ゴシップ方式なら各拠点のみより%4が%1ポイント（%2～%3）高くなります。</translation>
    </message>
    <message>
        <source>Next, find out whether the data may be moved.</source>
        <translation>次は、持ち出しが認められるかどうかを確認してください。</translation>
    </message>
    <message>
        <source>No method can be recommended on this evidence.</source>
        <translation>この結果からは、どの方法も推奨できません。</translation>
    </message>
    <message>
        <source>Next, repeat the study with more data or more seeds.</source>
        <translation>次は、データまたは試行回数を増やして、もう一度評価してください。</translation>
    </message>
    <message>
        <source>With fewer than three seeds the run-to-run variance is unknown, so there is no recommendation.</source>
        <translation>試行が3回未満では結果のばらつきが分からないため、推奨は出せません。</translation>
    </message>
    <message>
        <source>Next, repeat the study with three seeds.</source>
        <translation>次は、試行回数を3回にして、もう一度評価してください。</translation>
    </message>
    <message>
        <source>It follows when the study is complete.</source>
        <translation>評価が完了すると推奨を表示します。</translation>
    </message>
    <message>
        <source>“%1” has no result, because its training diverged.</source>
        <translation>「%1」は学習が発散したため、結果がありません。</translation>
    </message>
    <message>
        <source>“%1” did not learn: it is no better than guessing.</source>
        <translation>「%1」は学習できませんでした。当て推量と変わらない結果です。</translation>
    </message>
    <message>
        <source>The difference in missed defects between gossip and each site alone could be chance.</source>
        <translation>ゴシップ方式と各拠点のみで見逃しに差があるかどうかは、今回のデータでは判断できません。</translation>
    </message>
    <message>
        <source>In this test, every method missed more defects than today&apos;s inspection (%1).</source>
        <translation>今回のテストでは、どの方法も現状の検査（%1）より見逃しが多い結果でした。</translation>
    </message>
    <message>
        <source>“%1” minus “%2” in %3: %4 points (95 % interval %5 to %6, %7 seeds); significant.</source>
        <translation>「%1」から「%2」を引いた%3の差は%4ポイントです（95 %信頼区間 %5～%6、試行%7回）。有意な差です。</translation>
    </message>
    <message>
        <source>“%1” minus “%2” in %3: %4 points (95 % interval %5 to %6, %7 seeds); not significant.</source>
        <translation>「%1」から「%2」を引いた%3の差は%4ポイントです（95 %信頼区間 %5～%6、試行%7回）。有意な差ではありません。</translation>
    </message>
    <message>
        <source>The learning rates were not tuned, because there are too few samples for a validation set.</source>
        <translation>データが少なく検証用データを確保できないため、学習率は調整していません。</translation>
    </message>
    <message>
        <source>The learning rates have not been tuned yet.</source>
        <translation>学習率はまだ調整していません。</translation>
    </message>
    <message>
        <source>With the first seed, each method tried the learning rates %1 on %2 validation samples. The best was %3 alone, %4 with gossip and %5 centralized.</source>
        <translation>最初のシードで、どの方法も、学習率%1を検証用データ%2件で比べました。最良の値は、各拠点のみが%3、ゴシップ方式が%4、集約が%5でした。</translation>
    </message>
    <message>
        <source>Each site alone</source>
        <translation>各拠点のみで学習</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>ゴシップ方式</translation>
    </message>
    <message>
        <source>Centralized</source>
        <translation>1か所に集約して学習</translation>
    </message>
    <message>
        <source>Training together shows no clear gain: the %1 is %2 alone, %3 with gossip and %4 centralized.</source>
        <translation>共同で学習しても明確な効果は見られません。%1は、各拠点のみで%2、ゴシップ方式で%3、集約で%4です。</translation>
    </message>
    <message>
        <source>Centralized training does best: the %1 is %2 alone, %3 with gossip and %4 centralized.</source>
        <translation>1か所に集約する方法が最も良い結果です。%1は、各拠点のみで%2、ゴシップ方式で%3、集約で%4です。</translation>
    </message>
    <message>
        <source>No method learned to tell the classes apart better than guessing.</source>
        <translation>どの方法でも、当て推量より良い判定はできませんでした。</translation>
    </message>
    <message>
        <source>The result is inconclusive: the %1 is %2 alone, %3 with gossip and %4 centralized.</source>
        <translation>今回の結果では判断できません。%1は、各拠点のみで%2、ゴシップ方式で%3、集約で%4です。</translation>
    </message>
    <message>
        <source>First result: the %1 is %2 alone, %3 with gossip and %4 centralized.</source>
        <translation>速報：%1は、各拠点のみで%2、ゴシップ方式で%3、集約で%4です。</translation>
    </message>
    <message>
        <source>Let each site train alone: gossip differs from that by %1 points (%2 to %3), which does not show a gain.</source>
        <translation>各拠点のみでの学習を推奨します。ゴシップ方式との差は%1ポイント（%2～%3）で、効果は確認できません。</translation>
    </message>
    <message>
        <source>Repeat the study when there are more data, or new kinds of samples at some sites.</source>
        <translation>データが増えたときや、一部の拠点で新しい種類が出たときに、もう一度評価してください。</translation>
    </message>
    <message>
        <source>Do not use any of these models.</source>
        <translation>これらのモデルは使用しないでください。</translation>
    </message>
    <message>
        <source>Next, check the labels and whether the data show what distinguishes the classes, and collect more samples.</source>
        <translation>次は、ラベルが正しいか、クラスの違いがデータに表れているかを確認し、データを増やしてください。</translation>
    </message>
    <message>
        <source>The study is not complete (%1 of %2 seeds), so the numbers may still change.</source>
        <translation>評価は完了していません（試行%2回中%1回）。数値は変わることがあります。</translation>
    </message>
    <message>
        <source>Uploading the records (%1) would take less traffic than gossip (%2).</source>
        <translation>データを送る場合の通信量（%1）は、ゴシップ方式（%2）より少なく済みます。</translation>
    </message>
    <message>
        <source>Uploading the images (%1) would take less traffic than gossip (%2).</source>
        <translation>画像を送る場合の通信量（%1）は、ゴシップ方式（%2）より少なく済みます。</translation>
    </message>
    <message>
        <source>The data were divided among %1 simulated sites. Real sites can give another result.</source>
        <translation>データを%1か所の仮想拠点に分けて評価しました。実際の拠点では結果が異なることがあります。</translation>
    </message>
    <message>
        <source>Read the warnings about the data (%1) before relying on these numbers.</source>
        <translation>この数値を使う前に、データに関する注意（%1件）を確認してください。</translation>
    </message>
    <message>
        <source>Every model was tested on the same %1 samples from all sites, which were not used for training. “Each site alone” is the mean over the sites.</source>
        <translation>どのモデルも、学習に使っていない全拠点のテストデータ%1件で評価しました。「各拠点のみで学習」は拠点の平均です。</translation>
    </message>
    <message>
        <source>Values are means over %1 seeds, with 95 % intervals in parentheses that cover the seeds and the choice of test samples.</source>
        <translation>数値は試行%1回の平均です。かっこ内は、試行とテストデータの選び方によるばらつきを考慮した95 %信頼区間です。</translation>
    </message>
    <message>
        <source>Misses are out of %1 defects and false alarms out of %2 good samples, at the threshold that was cheapest on %3 validation samples.</source>
        <translation>見逃しは不良品%1件、過検出は良品%2件に対する割合です。判定しきい値は、検証用データ%3件で費用が最小になる値です。</translation>
    </message>
    <message>
        <source>Misses are out of %1 defects, at the threshold that rejects up to %2 of the %3 good test samples.</source>
        <translation>見逃しは不良品%1件に対する割合です。判定しきい値は、テスト用の良品%3件の過検出が%2以下になる値にそろえています。</translation>
    </message>
    <message>
        <source>The costs cover only missed defects and false alarms, not equipment or operation; today&apos;s cost includes the inspection itself.</source>
        <translation>費用は見逃しと過検出の分だけで、設備費や運用費は含みません。現状の費用には検査そのものの費用を含みます。</translation>
    </message>
    <message>
        <source>missed defects</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>The differences are paired by seed and test sample. Significance is judged at 5 %, with Holm&apos;s correction for the three comparisons of the %1.</source>
        <translation>差は、同じシード、同じテストデータどうしで比べています。有意水準は5 %で、%1の3つの比較にはHolm法の補正をかけています。</translation>
    </message>
    <message>
        <source>The results hold for samples like those in these data. Other products, equipment or kinds of defects need a new test.</source>
        <translation>この結果は、今回と同じようなデータについてのものです。製品、設備、不良の種類が変わる場合は、改めて評価が必要です。</translation>
    </message>
    <message>
        <source>Each site&apos;s own model was tuned and tested on samples from all sites. A site that will only ever see samples like its own may gain nothing from training together, or lose.</source>
        <translation>各拠点のモデルは、全拠点のデータで調整し、評価しています。自拠点と同じようなデータしか扱わない拠点では、共同で学習しても効果がないか、かえって悪くなることがあります。</translation>
    </message>
    <message>
        <source>All training ran on one PC. Times and traffic come from a simulated network without faults.</source>
        <translation>学習はすべて1台のPCで行いました。時間と通信量は、障害のないネットワークを仮定した試算です。</translation>
    </message>
    <message>
        <source>One model was trained for a fixed number of steps, and at most its learning rate was tuned. Another model or longer training may do better with any method.</source>
        <translation>モデルは1種類、学習量は一定で、調整の対象は学習率だけです。別のモデルや長い学習では、どの方法でも結果が良くなる可能性があります。</translation>
    </message>
    <message>
        <source>Gossip sends models instead of data. Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>ゴシップ方式はデータの代わりにモデルを送ります。モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>The exported model&apos;s threshold is chosen on validation data, so its rates in use can differ from those in the table.</source>
        <translation>書き出すモデルの判定しきい値は検証用データで決めるため、運用時の見逃しや過検出は表の値と異なることがあります。</translation>
    </message>
    <message>
        <source>Time and traffic to the target include the final averaging or upload; %1.</source>
        <translation>目標までの時間と通信量には、最後の平均化やデータの送信を含みます（%1）。</translation>
    </message>
    <message>
        <source>The recommendation rests on the %1. “%2” had the lower cost, which may be chance.</source>
        <translation>推奨は%1に基づきます。費用は「%2」のほうが低い結果でしたが、偶然の可能性もあります。</translation>
    </message>
    <message>
        <source>The recommendation rests on the %1. “%2” missed fewer defects, which may be chance.</source>
        <translation>推奨は%1に基づきます。見逃しは「%2」のほうが少ない結果でしたが、偶然の可能性もあります。</translation>
    </message>
    <message>
        <source>Gossip changes the missed defects by %1 points (%2 to %3), compared with each site alone.</source>
        <translation>ゴシップ方式の見逃しは、各拠点のみと比べて%1ポイント（%2～%3）です。</translation>
    </message>
    <message>
        <source>The learning rates have not been tuned yet, so the numbers may still change a lot.</source>
        <translation>学習率をまだ調整していないため、数値は大きく変わることがあります。</translation>
    </message>
    <message>
        <source>Where the best rate is at an end of this range, a rate beyond it may be better still.</source>
        <translation>最良の値が範囲の端にある場合は、範囲の外にさらに良い値がある可能性があります。</translation>
    </message>
    <message>
        <source>It gains %1 points (%2 to %3) in %4 over gossip.</source>
        <translation>ゴシップ方式より%4が%1ポイント（%2～%3）高くなります。</translation>
    </message>
    <message>
        <source>The recommended method has not been shown to cost less than today&apos;s inspection.</source>
        <translation>推奨する方法でも、現状の検査より費用が下がるとは言えません。</translation>
    </message>
    <message>
        <source>The test covers every class, but some sites have never seen some of them. A site that will not meet those classes may be as well off alone.</source>
        <translation>テストは全種類が対象ですが、一部の種類のデータを持たない拠点があります。その種類が発生しない拠点では、各拠点のみの学習で十分な場合があります。</translation>
    </message>
    <message>
        <source>The training time assumes that a PC takes %1 ms per %2 samples, and no time for sending data.</source>
        <translation>学習時間は、PC1台が%2件を%1 msで処理し、通信時間は0と仮定しています。</translation>
    </message>
    <message>
        <source>Only the kinds of defects that a site has seen</source>
        <translation>自拠点にある種類の不良のみ</translation>
    </message>
    <message>
        <source>Only the classes that a site has seen</source>
        <translation>自拠点にある種類のみ</translation>
    </message>
    <message>
        <source>Each site&apos;s result on only the classes in its own training data, averaged over the sites. This matters if a site will never meet the other classes.</source>
        <translation>自拠点の学習データにある種類だけで評価した結果を、拠点で平均した値です。ほかの種類が発生しない拠点では、こちらが重要です。</translation>
    </message>
    <message>
        <source>%1 is damaged: %2</source>
        <translation>%1が壊れています：%2</translation>
    </message>
    <message>
        <source>This line repeats it. If it names scenario.json, first save the output of “gossiplab-cli show” for this report under that name. Prices are in the study&apos;s folder.</source>
        <translation>次のコマンドで再現できます。コマンドに scenario.json がある場合は、この報告書に対する「gossiplab-cli show」の出力を、先にその名前で保存してください。単価は効果検証のフォルダーにあります。</translation>
    </message>
    <message>
        <source>No winner is named, because an earlier version did some of these runs and did not count the final averaging or the upload.</source>
        <translation>一部の実験は以前のバージョンで実行されており、最終平均化やアップロードが計上されていないため、優劣は判定しません。</translation>
    </message>
    <message>
        <source>%1 ran with %2.</source>
        <translation>%1 の実際の設定は %2 です。</translation>
    </message>
    <message>
        <source>Whether centralized training is better is open: it differs by %1 points (%2 to %3).</source>
        <translation>1か所に集約した場合は、ゴシップ方式と比べて%1ポイント（%2～%3）ですが、どちらが優れているかは判断できません。</translation>
    </message>
    <message>
        <source>The test includes kinds of defects that some sites have never seen. Of the kinds that they have seen, the sites missed fewer alone (%1) than with gossip (%2).</source>
        <translation>テストには、一部の拠点にない種類の不良も含まれます。自拠点にある種類の不良に限ると、見逃しは各拠点のみ（%1）のほうがゴシップ方式（%2）より少ない結果でした。</translation>
    </message>
    <message>
        <source>The test includes classes that some sites have never seen. On the classes that they have seen, the sites did better alone (%1) than with gossip (%2).</source>
        <translation>テストには、一部の拠点にないクラスも含まれます。自拠点にあるクラスに限ると、各拠点のみ（%1）のほうがゴシップ方式（%2）より良い結果でした。</translation>
    </message>
    <message>
        <source>Do not replace today&apos;s inspection yet: in this estimate, it costs less.</source>
        <translation>ただし、試算では現状の検査のほうが費用が低いため、まだ置き換えないでください。</translation>
    </message>
    <message>
        <source>False alarms (set equal)</source>
        <translation>過検出（同じ値に設定）</translation>
    </message>
    <message>
        <source>Model of %1</source>
        <translation>%1のモデル</translation>
    </message>
    <message>
        <source>Model of simulated site %1</source>
        <translation>仮想拠点%1のモデル</translation>
    </message>
    <message>
        <source>The costs assume %1 parts per month, of which %2 % are defective, %3 %5 for a missed defect and %4 %5 for a false alarm.</source>
        <translation>費用の前提は、月間の検査数%1個、不良率%2 %、見逃し1件あたり%3%5、過検出1件あたり%4%5です。</translation>
    </message>
    <message>
        <source>No PC has sent the model. Its model.onnx may have been moved or changed there, or the connection was lost. Try again when all PCs are connected.</source>
        <translation>どのPCからもモデルが届きませんでした。model.onnx が移動または変更されたか、接続が切れた可能性があります。すべてのPCが接続された状態で、もう一度お試しください。</translation>
    </message>
    <message>
        <source>No PC that answers has a trained model from the last run. Start the nodes that took part in it, with the same --out folder as then.</source>
        <translation>応答しているPCには、前回の実験の学習済みモデルがありません。その実験に参加したノードを、当時と同じ --out フォルダーで起動してください。</translation>
    </message>
    <message>
        <source>%1 To learn the classes of all PCs as they are, add: --set %2</source>
        <translation>%1 すべてのPCの種類をそのまま学習するには、次を追加してください：--set %2</translation>
    </message>
    <message>
        <source>These columns of %1 are not used: %2. If one gives the class, the site, the split or the part, name it in dataset.import.label_column, group_column or split_column, or in dataset.split.pattern. Otherwise confirm with %3</source>
        <translation>%1 の次の列は使っていません：%2。クラス、拠点、分割、部品を表す列があれば、dataset.import.label_column、group_column、split_column、または dataset.split.pattern で指定してください。このままでよければ %3 で確定してください</translation>
    </message>
    <message>
        <source>Files that are not used: %1, such as %2. If they hold samples, labels or a split, unpack them, or convert them to PNG images or a CSV table. Otherwise move them away, or confirm with %3</source>
        <translation>使っていないファイルが %1 個あります（%2 など）。サンプル、ラベル、分割の情報が入っている場合は、展開するか、PNG 画像または CSV の表に変換してください。不要であれば別の場所へ移すか、%3 で確定してください</translation>
    </message>
    <message>
        <source>The column &quot;%1&quot; may hold measurements, but they cannot be read as numbers, so it is not used. To learn from it, write one plain number in each cell; otherwise leave it out (dataset.import.leave_out)</source>
        <translation>「%1」の列は測定値の可能性がありますが、数値として読めないため使いません。学習に使うには、各セルに数値を 1 つだけ書いてください。使わない場合は除外してください（dataset.import.leave_out）</translation>
    </message>
    <message>
        <source>Only some classes have images that were saved again in another format or folder: %1, such as %2. If marks are drawn into these copies, the model will learn the marks, so move the copies away</source>
        <translation>一部のクラスにだけ、別の形式または別のフォルダーにも保存された画像があります：%1枚（%2など）。コピーに印が描き込まれていると、モデルはその印を学習してしまいます。その場合はコピーを別の場所に移してください</translation>
    </message>
    <message>
        <source>In row %1, quotes join several lines that look like rows into one cell. If they are rows, remove the quotes</source>
        <translation>%1行目で、データ行に見える複数の行が引用符によって1つのセルにまとめられています。別々の行であれば、引用符を削除してください</translation>
    </message>
</context>
<context>
    <name>explain</name>
    <message>
        <source>Starts the run, or goes on after a pause. The pictures are read first, then all workers begin with the same model.</source>
        <translation>実験を始めます。一時停止のあとは続きから進みます。最初に画像を読み、全員が同じモデルから始めます。</translation>
    </message>
    <message>
        <source>Holds all workers and messages where they are, or lets them go on. Pauses do not count in the run&apos;s time.</source>
        <translation>すべての計算機と通信をその場で止めます。もう一度押すと続けます。止めている間は実験の時間に入りません。</translation>
    </message>
    <message>
        <source>Lets every worker take one step and then holds them. Without a run it starts one and holds it after the first step.</source>
        <translation>全員が1回だけ学習して止まります。実験がなければ始めて、1回目のあとで止まります。</translation>
    </message>
    <message>
        <source>Ends the run: a last evaluation is made and everything is written. The results can be seen and exported afterwards.</source>
        <translation>実験を終えます。最後の測定をして、すべて書き出します。そのあと結果を見たり書き出したりできます。</translation>
    </message>
    <message>
        <source>Stops reading the pictures. No run begins, and nothing is written.</source>
        <translation>画像の読み込みをやめます。実験は始まらず、何も書き出しません。</translation>
    </message>
    <message>
        <source>Leads to the results of this run. There every class can be seen and the model exported.</source>
        <translation>この実験の結果を開きます。種類ごとの正解率を見て、モデルを書き出せます。</translation>
    </message>
    <message>
        <source>Makes the selected worker fail, or brings it back. The others go on; who comes back takes a model from a peer.</source>
        <translation>選択中の1台を故障させます。もう一度押すと復帰します。ほかの計算機は止まらず、復帰した1台は相手からモデルを受け取ります。</translation>
    </message>
    <message>
        <source>Makes the selected worker four times slower, or as fast as before. Gossip does not wait for it, other protocols may.</source>
        <translation>選択中の1台を4倍遅くします。もう一度押すと元の速さに戻ります。ゴシップ方式は待ちませんが、待つ方式もあります。</translation>
    </message>
    <message>
        <source>Cuts the line between the groups, or joins it. While it is cut each side learns only from its own pictures.</source>
        <translation>拠点間の回線を切ります。もう一度押すとつなぎます。切れている間、それぞれは自分の画像だけから学びます。</translation>
    </message>
    <message>
        <source>Undoes all disturbances: line, workers, and the sliders as the scenario says. What was measured stays.</source>
        <translation>回線、計算機、つまみをすべて実験条件のとおりに戻します。測定した値は残ります。</translation>
    </message>
    <message>
        <source>Makes the selected worker fail, or brings it back. Arrow keys on the map select another one.</source>
        <translation>選択中の1台を故障させます。もう一度押すと復帰します。やり取りの図の矢印キーで別の1台を選べます。</translation>
    </message>
    <message>
        <source>How often a worker sends its model after a step. More often keeps the models closer together and costs more traffic.</source>
        <translation>学習1回ごとに、どのくらいの割合でモデルを送るかです。多いほどモデルが近づき、送るデータ量が増えます。</translation>
    </message>
    <message>
        <source>How long every message is on its way. Gossip learns on meanwhile; protocols that wait become slower.</source>
        <translation>送ったデータが届くまでの時間です。ゴシップ方式はその間も学びますが、待つ方式は遅くなります。</translation>
    </message>
    <message>
        <source>Which share of the messages never arrives. Gossip learns on with those that do.</source>
        <translation>届かずに消えるデータの割合です。ゴシップ方式は届いたものだけで学び続けます。</translation>
    </message>
    <message>
        <source>Leads to the scenario: data, model, workers, protocol and network. Changes count from the next start on.</source>
        <translation>データ、モデル、計算機、学習方式、回線を決める画面を開きます。変更は次に始める実験から効きます。</translation>
    </message>
    <message>
        <source>Leads to the run: map, curves and disturbances. The run of an opened folder is shown there, too.</source>
        <translation>実験の画面を開きます。やり取りの図、グラフ、障害があります。開いた実験フォルダーの実験もここに表示します。</translation>
    </message>
    <message>
        <source>Leads to the race of several protocols. All run under the same conditions and are compared in time, traffic and accuracy.</source>
        <translation>いくつかの学習方式を比べる画面を開きます。同じ条件で学習し、時間、通信量、正解率を比べます。</translation>
    </message>
    <message>
        <source>Leads to what the last run came to. Classes, confusions, costs, and the model to take away.</source>
        <translation>直前の実験の結果を開きます。種類ごとの成績、取り違え、費用、持ち帰るモデルがあります。</translation>
    </message>
    <message>
        <source>Leads to short lessons. Each asks for a guess, shows the experiment, and says why.</source>
        <translation>短い教材を開きます。予想し、実験し、理由を知る流れです。</translation>
    </message>
    <message>
        <source>Shows the accuracy or balanced accuracy on test images over time. The wheel zooms, dragging moves, a double click follows the newest again.</source>
        <translation>テスト画像での正解率またはクラス平均正解率の推移を示します。ホイールで拡大、ドラッグで移動、ダブルクリックで最新に戻ります。</translation>
    </message>
    <message>
        <source>Shows how far the workers&apos; models are apart. The scale is logarithmic, so equal steps mean equal factors.</source>
        <translation>計算機どうしのモデルがどれだけ離れているかを示します。目盛りは対数で、同じ幅は同じ倍率です。</translation>
    </message>
    <message>
        <source>Shows the training error of the selected worker and of all. Lower is better; the scale follows the data.</source>
        <translation>選択中の1台と全体の誤差を示します。低いほどよく、目盛りは値に合わせて変わります。</translation>
    </message>
    <message>
        <source>Shows how much data was sent so far. The computed line tells what all-reduce would have sent for the same steps.</source>
        <translation>これまでに送ったデータ量を示します。計算値の線は、同じ回数を全員同期方式で学んだ場合の量です。</translation>
    </message>
    <message>
        <source>Follows the newest values again. Zooming and moving had left them.</source>
        <translation>最新の値の表示に戻ります。拡大や移動で離れていました。</translation>
    </message>
    <message>
        <source>Opens or closes the details at the right. They show single workers, all workers, further charts and the log.</source>
        <translation>右側の詳細を開閉します。1台ごと、一覧、ほかのグラフ、記録を見られます。</translation>
    </message>
    <message>
        <source>Chooses what the details show. The selected worker, all workers, further charts, or what happened and why.</source>
        <translation>詳細に何を表示するかを選びます。選択中の1台、一覧、ほかのグラフ、起きたこととその理由です。</translation>
    </message>
    <message>
        <source>Lists all workers with their newest numbers. Selecting a row selects the machine on the map, too.</source>
        <translation>すべての計算機の最新の値です。行を選ぶと、やり取りの図でも同じ計算機が選ばれます。</translation>
    </message>
    <message>
        <source>Lists what happened, oldest first. The file events.csv in the run folder holds the same lines.</source>
        <translation>起きたことを古い順に並べています。実験フォルダーの events.csv に同じ内容があります。</translation>
    </message>
    <message>
        <source>Says what the measured numbers show of each disturbance. Clicking a sentence marks its moment in the log.</source>
        <translation>障害ごとに、測定値が示すことを文にします。文をクリックすると、その時刻の記録に印が付きます。</translation>
    </message>
    <message>
        <source>Makes this worker fail, or brings it back. The others go on without it.</source>
        <translation>この計算機を故障させます。もう一度押すと復帰します。ほかの計算機は止まりません。</translation>
    </message>
    <message>
        <source>Makes this worker four times slower, or as fast as before. Only protocols that wait for it become slower, too.</source>
        <translation>この計算機を4倍遅くします。もう一度押すと元に戻ります。一緒に遅くなるのは、待つ方式だけです。</translation>
    </message>
    <message>
        <source>Closes this message. Nothing else changes.</source>
        <translation>このお知らせを閉じます。ほかは何も変わりません。</translation>
    </message>
    <message>
        <source>Lists how well each class is recognised. Every number is one class against all others.</source>
        <translation>種類ごとの成績です。どの値も、その種類とそれ以外を比べたものです。</translation>
    </message>
    <message>
        <source>Shows what each class was taken for. The diagonal is right, everything beside it is a mistake.</source>
        <translation>それぞれの種類が何と判定されたかを示します。対角線は正解、それ以外は間違いです。</translation>
    </message>
    <message>
        <source>Starts a run of the present scenario. Its results will stand here.</source>
        <translation>今の実験条件で実験を始めます。結果はここに表示されます。</translation>
    </message>
    <message>
        <source>Lists the shipped scenarios and those used last. Choosing one opens it for editing.</source>
        <translation>用意された実験条件と最近使ったものの一覧です。選ぶと開いて編集できます。</translation>
    </message>
    <message>
        <source>Leads to this part of the form. The form itself stays as it is.</source>
        <translation>入力欄のこの部分へ移動します。内容は変わりません。</translation>
    </message>
    <message>
        <source>Brings back what was changed before another scenario was opened. It can be saved then.</source>
        <translation>別の実験条件を開く前の変更を復元します。そのあと保存できます。</translation>
    </message>
    <message>
        <source>Saves the scenario as a file. The command line runs the same file.</source>
        <translation>実験条件をファイルに保存します。コマンドでも同じファイルを実行できます。</translation>
    </message>
    <message>
        <source>Chooses whose model is evaluated or exported. The mean model is what gossip is meant to give.</source>
        <translation>測定や書き出しに使うモデルを選びます。ゴシップ方式の成果は統合モデルです。</translation>
    </message>
    <message>
        <source>Tries the chosen model on all test pictures. The tables above then show its numbers.</source>
        <translation>選んだモデルをすべてのテスト用画像で試します。上の表にその値が出ます。</translation>
    </message>
    <message>
        <source>Saves the chosen model as ONNX. A JSON file beside it describes its input, and a Python script runs it without Gossip Lab.</source>
        <translation>選んだモデルを ONNX 形式で保存します。入力の仕様を記した JSON ファイルと、Gossip Lab なしで判定できる Python スクリプトも一緒に保存します。</translation>
    </message>
    <message>
        <source>Opens the folder of a run. Window and command line write the same files there.</source>
        <translation>実験フォルダーを開きます。ウィンドウでもコマンドでも、同じファイルが書き出されます。</translation>
    </message>
    <message>
        <source>Sets this value back to its default. Other values stay.</source>
        <translation>この値を初期値に戻します。ほかの値は変わりません。</translation>
    </message>
    <message>
        <source>Chooses where own data are: a folder or an archive. They are only read, and never leave this PC. A model that you share can reveal information about the data; there is no differential privacy.</source>
        <translation>手元のデータの場所（フォルダーまたは書庫ファイル）を選びます。読むだけで、このPCの外には出ません。ただし、モデルを共有すると、データの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>Begins a new scenario with usual values. Changes that were not saved are asked for first.</source>
        <translation>標準の値で新しい実験条件を作ります。保存していない変更があれば先に確認します。</translation>
    </message>
    <message>
        <source>Opens a scenario from a file. Dropping the file on the window does the same.</source>
        <translation>実験条件をファイルから開きます。ウィンドウへのドロップでも開けます。</translation>
    </message>
    <message>
        <source>Saves the scenario to its file. A star in the title tells that something is not saved.</source>
        <translation>実験条件をファイルに保存します。題名の * は未保存の変更があるしるしです。</translation>
    </message>
    <message>
        <source>Saves the scenario under another name. The window goes on with the new file.</source>
        <translation>実験条件を別の名前で保存します。以後は新しいファイルを使います。</translation>
    </message>
    <message>
        <source>Saves the run&apos;s scenario with everything that was disturbed by hand. Running that file repeats the same disturbances.</source>
        <translation>手で加えた障害を含めて実験条件を保存します。そのファイルを実行すると、同じ障害が繰り返されます。</translation>
    </message>
    <message>
        <source>Leads to where the model and the figures are exported. A run must have begun.</source>
        <translation>モデルやグラフを書き出す画面を開きます。実験を始めたあとに使えます。</translation>
    </message>
    <message>
        <source>Copies the line for a shell that repeats what this window runs. What was disturbed by hand is part of it.</source>
        <translation>このウィンドウの実験を繰り返すコマンドをコピーします。手で加えた障害も含まれます。</translation>
    </message>
    <message>
        <source>Closes the window. It asks before it ends a run or a race.</source>
        <translation>ウィンドウを閉じます。実験や比較の途中なら、終えてよいか先に確認します。</translation>
    </message>
    <message>
        <source>Shows what most people need. Numbers for experts are put away, not switched off.</source>
        <translation>ふだん必要なものだけを表示します。専門的な値は隠れるだけで、記録は続きます。</translation>
    </message>
    <message>
        <source>Opens the details beside the charts. Workers, error, traffic and the log stand there.</source>
        <translation>グラフの横に詳細を開きます。計算機、誤差、通信量、記録があります。</translation>
    </message>
    <message>
        <source>Shows one sentence, three figures, map and accuracy on the whole screen, to be read from three metres. On the Study page it shows the study. Esc leads back.</source>
        <translation>一文、3つの数字、やり取りの図、正解率を全画面に表示します。3 m 離れても読めます。［効果検証］ページでは、その結果を表示します。Esc で戻ります。</translation>
    </message>
    <message>
        <source>Leads to this page of the window. The keys Ctrl+1 to Ctrl+6 do the same.</source>
        <translation>この画面を開きます。キー Ctrl+1～Ctrl+6 でも切り替えられます。</translation>
    </message>
    <message>
        <source>Leads to the study. It answers whether training together by gossip is worth it on your data.</source>
        <translation>効果検証を開きます。お手元のデータで、ゴシップ方式の共同学習が有効かどうかが分かります。</translation>
    </message>
    <message>
        <source>Trains on these data at each site alone, by gossip and centralized. One page then compares the three and recommends one.</source>
        <translation>このデータを、各拠点のみ、ゴシップ方式、1か所に集約の3通りで学習します。結果を1画面で比べ、推奨する方式を示します。</translation>
    </message>
    <message>
        <source>Starts a new study of the open scenario or data. Earlier studies stay in their folders.</source>
        <translation>開いている実験条件やデータで、新しい効果検証を始めます。以前の効果検証はフォルダーに残ります。</translation>
    </message>
    <message>
        <source>Chooses light or dark colours. As the system: the window follows the desktop.</source>
        <translation>明るい色か暗い色かを選びます。「システムに合わせる」ではデスクトップの設定に従います。</translation>
    </message>
    <message>
        <source>Chooses the window&apos;s language. A run goes on meanwhile.</source>
        <translation>ウィンドウの言語を選びます。実験はそのまま続きます。</translation>
    </message>
    <message>
        <source>Says which program this is and what it is built from. Licences are named there.</source>
        <translation>このソフトの説明と、使っている部品を示します。ライセンスもここにあります。</translation>
    </message>
    <message>
        <source>Lists the keys of the window. Everything can be done without a mouse.</source>
        <translation>ウィンドウのキー操作の一覧です。マウスなしでもすべて操作できます。</translation>
    </message>
    <message>
        <source>Explains the next control that is clicked. Shift+F1 explains the one that has the keyboard.</source>
        <translation>次にクリックした部品を説明します。Shift+F1 でも使えます。</translation>
    </message>
    <message>
        <source>Shows the run as it was one second before. The run itself goes on meanwhile.</source>
        <translation>1秒前の実験の様子を表示します。実験はそのまま続きます。</translation>
    </message>
    <message>
        <source>Shows the run as it was one second after the moment that is shown. At its end the present is shown again.</source>
        <translation>表示中の時刻の1秒後を表示します。最後まで進むと、いまの様子に戻ります。</translation>
    </message>
    <message>
        <source>Shows the present again after looking back. Map, figures and details follow the run from then on.</source>
        <translation>振り返りをやめて、最新の様子に戻ります。やり取りの図、数字、詳細はまた実験に追従します。</translation>
    </message>
    <message>
        <source>How fast virtual time passes at most, beside real time. What the run computes does not depend on it.</source>
        <translation>仮想時間を実時間の何倍まで進めるかです。計算される結果は変わりません。</translation>
    </message>
    <message>
        <source>Shows the machines as gauges filled to their own accuracy, and every message on its way. Click, Ctrl+click or a frame choose; the right button and keys such as K, L, X and R disturb.</source>
        <translation>計算機を、手元のモデルの正解率まで満たしたゲージで示し、行き来する情報もすべて描きます。クリック、Ctrl+クリック、囲み選択で選び、右ボタンのメニューや K、L、X、R などのキーで障害を起こします。</translation>
    </message>
    <message>
        <source>Takes back the last edit of the scenario, and during a run the last disturbance: what was before it is in force again. The log keeps both.</source>
        <translation>実験条件に加えた最後の編集を取り消します。実験中は最後に起こした障害を取り消し、その前の状態に戻します。どちらも記録に残ります。</translation>
    </message>
    <message>
        <source>Does once more what was undone. During a run it acts now, not at its old time.</source>
        <translation>取り消した操作をもう一度行います。実験中は、元の時刻ではなく今すぐ働きます。</translation>
    </message>
    <message>
        <source>Shows what the signs of machines and messages mean. Any click closes it again.</source>
        <translation>計算機と通信の記号の意味を示します。どこかをクリックすると閉じます。</translation>
    </message>
    <message>
        <source>Shows what disturbs the run and when: filled signs have happened, hollow ones are planned. A click plans a fault, dragging moves what is still to come, and a double click edits it.</source>
        <translation>いつ、どんな障害が起きるかを示します。塗りつぶした印は起きたもの、白抜きの印は予定です。クリックで予定を加え、まだ起きていない予定はドラッグで動かし、ダブルクリックで編集できます。</translation>
    </message>
    <message>
        <source>Your guess where the line will end. Drag it up or down, or press the arrow keys.</source>
        <translation>線が最後にどこへ着くかの予想です。上下に動かすか、矢印キーを押してください。</translation>
    </message>
    <message>
        <source>Starts the lesson&apos;s experiment. Your guess stays where it is meanwhile.</source>
        <translation>教材の実験を始めます。予想の印はそのまま残ります。</translation>
    </message>
    <message>
        <source>Leaves the lesson. The window is as usual again, and the experiment stays open.</source>
        <translation>教材を閉じます。画面は元の状態に戻り、実験条件は開いたまま残ります。</translation>
    </message>
    <message>
        <source>Leads to the race. There other protocols learn under the same conditions as this one.</source>
        <translation>学習方式を比べる画面を開きます。ほかの方式を、この実験と同じ条件で試せます。</translation>
    </message>
    <message>
        <source>Leaves the scenarios whose title or description has these words. Empty, it shows all again.</source>
        <translation>題名か説明にこの言葉を含む実験条件だけを残します。空欄にすると、またすべて表示します。</translation>
    </message>
    <message>
        <source>How unevenly the classes are spread over the workers. Far right all have the same mixture, far left hardly any share a class.</source>
        <translation>種類がどれだけ偏って配られるかを決めます。右端ではどの計算機も同じ割合で持ち、左端では同じ種類を持つ計算機がほとんどありません。</translation>
    </message>
    <message>
        <source>Leads to own pictures or tables: what is in them, and how they would be learnt. Dropping a folder on the window does the same.</source>
        <translation>自分の画像や表の中身と、学習のしかたの案を表示します。フォルダーをウィンドウにドロップしても同じです。</translation>
    </message>
    <message>
        <source>Chooses a folder with own pictures. They are only read, and never leave this PC. A model that you share can reveal information about the data; there is no differential privacy.</source>
        <translation>自分の画像が入ったフォルダーを選びます。読み取るだけで、このPCの外には出ません。ただし、モデルを共有すると、データの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>Chooses an archive, a list of pictures or a table. It is only read, and never leaves this PC. A model that you share can reveal information about the data; there is no differential privacy.</source>
        <translation>アーカイブ、画像の一覧、または表を選びます。読み取るだけで、このPCの外には出ません。ただし、モデルを共有すると、データの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>Says where the data are now. Classes, exceptions and the split stay as they were.</source>
        <translation>データの今の場所を指定します。種類、除外、分け方の設定はそのまま残ります。</translation>
    </message>
    <message>
        <source>Looks at the same data once more. Use it when files were added or mended.</source>
        <translation>同じデータをもう一度調べます。ファイルを足したり直したりしたあとに使います。</translation>
    </message>
    <message>
        <source>Gives up and goes back to what was found before. No file is changed.</source>
        <translation>途中でやめて、前に調べた状態に戻ります。ファイルは変わりません。</translation>
    </message>
    <message>
        <source>Turns to another folder, archive or table, or looks at this one again. What was learnt already stays.</source>
        <translation>別のフォルダー、アーカイブ、表に切り替えるか、今のデータを調べ直します。済んだ学習の結果は残ります。</translation>
    </message>
    <message>
        <source>Lists every file with its class and whether it is learnt, tested or left out, and why. The list can be searched and saved.</source>
        <translation>すべてのファイルについて、種類と、学習用・テスト用・除外のどれになったか、その理由を一覧にします。検索や保存もできます。</translation>
    </message>
    <message>
        <source>Lists the classes with their pictures. Remove a tick to leave one out, drop one on another to merge them, press F2 to rename it.</source>
        <translation>種類とその画像の一覧です。チェックを外すと除外、別の種類の上にドロップするとまとめ、F2キーで名前を変えます。</translation>
    </message>
    <message>
        <source>Shows all pictures of the chosen class. A double click on the class does the same.</source>
        <translation>選んだ種類の画像をすべて表示します。種類をダブルクリックしても同じです。</translation>
    </message>
    <message>
        <source>Makes one class of those that are chosen, called after the first. Ctrl+Z takes it back.</source>
        <translation>選んだ種類を1つにまとめ、最初のものの名前を付けます。Ctrl+Zで元に戻ります。</translation>
    </message>
    <message>
        <source>Makes single classes again of what was merged. Ctrl+Z takes it back.</source>
        <translation>まとめた種類を元の種類に分けます。Ctrl+Zで元に戻ります。</translation>
    </message>
    <message>
        <source>Makes two classes of many: the chosen ones are OK, all others are not. That is what an inspection asks.</source>
        <translation>多くの種類を2つにします。選んだものがOK、ほかはすべてNGです。検査で知りたいのはこの区別です。</translation>
    </message>
    <message>
        <source>Leads back to the overview of these data. The key Esc does the same.</source>
        <translation>このデータの概要に戻ります。Escキーでも戻れます。</translation>
    </message>
    <message>
        <source>How different two pictures may be to be shown as a pair. Far left only equal ones are, far right also those that merely resemble each other.</source>
        <translation>どのくらい違う画像までを組として表示するかを決めます。左端では同じものだけ、右端ではなんとなく似たものも表示します。</translation>
    </message>
    <message>
        <source>Shows the pictures as the network will get them. Click, Ctrl+click, Shift+click or the arrow keys choose.</source>
        <translation>ネットワークに渡される形で画像を表示します。クリック、Ctrl+クリック、Shift+クリック、矢印キーで選びます。</translation>
    </message>
    <message>
        <source>Leaves out what is chosen, now and whenever these data are learnt from. The files themselves stay as they are.</source>
        <translation>選んだものを、今回も今後の学習でも除外します。ファイルそのものは変わりません。</translation>
    </message>
    <message>
        <source>Uses again what was left out by hand. What cannot be read stays out.</source>
        <translation>手で除外したものをまた使います。読めないものは除外のままです。</translation>
    </message>
    <message>
        <source>Leaves the lines in which all these words stand. Names, classes, plants and reasons are searched.</source>
        <translation>入力した語をすべて含む行だけを残します。名前、種類、工場、理由を検索します。</translation>
    </message>
    <message>
        <source>Lists where every file went. Chosen lines can be left out or taken back.</source>
        <translation>すべてのファイルの行き先の一覧です。選んだ行は除外したり、元に戻したりできます。</translation>
    </message>
    <message>
        <source>Saves the whole list as a table for spreadsheets. It holds names, no pictures.</source>
        <translation>一覧全体を表計算ソフト用の表として保存します。入るのは名前だけで、画像は入りません。</translation>
    </message>
    <message>
        <source>Makes the chosen column what is to be learnt. The others are learnt from.</source>
        <translation>選んだ列を、当てる対象にします。ほかの列は手がかりとして学習に使います。</translation>
    </message>
    <message>
        <source>Says that the chosen column names the plant or lot. The workers can be divided by it.</source>
        <translation>選んだ列を、工場やロットの名前として扱います。これに沿って計算機を分けられます。</translation>
    </message>
    <message>
        <source>Does not learn from the chosen columns. They stay in the file.</source>
        <translation>選んだ列を学習に使いません。ファイルには残ります。</translation>
    </message>
    <message>
        <source>Learns from the chosen columns again. It takes back that they were left out.</source>
        <translation>選んだ列をまた学習に使います。除外を取り消します。</translation>
    </message>
    <message>
        <source>To how many pixels every picture is made smaller or larger. Small ones are learnt fast, large ones show fine defects.</source>
        <translation>すべての画像を何画素にそろえるかを決めます。小さいほど早く学習でき、大きいほど細かい欠陥が見えます。</translation>
    </message>
    <message>
        <source>Starts a run that learns from these data as this page says. F5 does the same.</source>
        <translation>この画面のとおりに、このデータで学習する実験を始めます。F5キーでも始まります。</translation>
    </message>
    <message>
        <source>Takes these data into the scenario and shows all of its settings. Nothing starts yet.</source>
        <translation>このデータを実験条件に取り込み、すべての設定を表示します。まだ何も始まりません。</translation>
    </message>
    <message>
        <source>Shows how many pictures of each class every worker gets. Drag a class to a worker (with Shift to its plant), or use the arrow keys, Enter and Space.</source>
        <translation>計算機ごとに、どの種類の画像を何枚持つかを示します。種類は計算機（Shiftキーを押しながらなら工場全体）へドラッグして移せます。矢印キーとEnter、スペースキーでもできます。</translation>
    </message>
    <message>
        <source>Divides all classes as the data split above says. Undo brings back what was given by hand.</source>
        <translation>すべての種類を「データの配り方」のとおりに分け直します。手で渡した分は「元に戻す」で戻ります。</translation>
    </message>
    <message>
        <source>Trains each site alone, by gossip and centralized, with the scenario of this run. The page Study then says whether gossip is worth it.</source>
        <translation>この実験の条件で、各拠点のみ、ゴシップ方式、集約の3通りの学習を行います。ゴシップ方式に効果があるかどうかは「効果検証」ページに表示されます。</translation>
    </message>
    <message>
        <source>Shows pairs of pictures that look alike, the most alike first. A slider says how different they may be.</source>
        <translation>よく似た画像の組を、似ている順に表示します。どこまでの違いを許すかはスライダーで変えられます。</translation>
    </message>
    <message>
        <source>Shows how the data are divided into those that are learnt and those that are held back. Pictures of one part or lot can be kept together there.</source>
        <translation>学習用とテスト用などの分け方を表示します。同じ部品やロットの画像をまとめて扱うこともできます。</translation>
    </message>
    <message>
        <source>Shows what the settings do to another one of the pictures. Nothing is changed by it.</source>
        <translation>同じ設定が別の画像をどう変えるかを表示します。データは変わりません。</translation>
    </message>
    <message>
        <source>Shows the first rows as they were read, and what each column is taken for. The buttons below change that for the chosen ones.</source>
        <translation>最初の数行を読み取ったとおりに示し、それぞれの列の役割も示します。下のボタンで、選んだ列の役割を変えられます。</translation>
    </message>
    <message>
        <source>Shows how the file is read: its encoding, the signs in it, and whether the first row names the columns. Change it where the rows look wrong.</source>
        <translation>ファイルの読み方（文字コード、記号、最初の行が列名かどうか）を示します。行の見え方がおかしいときに変えてください。</translation>
    </message>
    <message>
        <source>Goes on with the run that was ended before its time. It keeps all that it has learnt, and its folder.</source>
        <translation>途中で終えた実験を続きから再開します。学んだことも実験フォルダーもそのままです。</translation>
    </message>
    <message>
        <source>Leads to the form of all settings. It is about the same data, and nothing that was decided here is lost.</source>
        <translation>すべての設定の画面に移ります。同じデータについての設定で、ここで決めたことは失われません。</translation>
    </message>
    <message>
        <source>Saves the recorded numbers for other programs. An Excel workbook has them all in one file, with charts.</source>
        <translation>記録した数値を、ほかのプログラムで使えるように保存します。Excelなら、グラフ付きの1つのファイルになります。</translation>
    </message>
    <message>
        <source>Saves all charts, as pictures for slides (PNG) or as drawings that stay sharp at any size (SVG, PDF). Scenario, clock and seed stand below each.</source>
        <translation>すべてのグラフを保存します。PNGはスライド用の画像、SVGとPDFは拡大してもきれいな図です。それぞれの下に、実験条件、時間の種類、乱数の種が入ります。</translation>
    </message>
    <message>
        <source>Does what it says and starts the run again. A setting that it changes is brought back by Ctrl+Z.</source>
        <translation>書いてあるとおりにして、実験をやり直します。変えた設定はCtrl+Zで元に戻ります。</translation>
    </message>
    <message>
        <source>Copies versions, this PC&apos;s processor and memory, the settings and the newest messages. Pictures and names of folders are left out.</source>
        <translation>バージョン、このPCのCPUとメモリ、設定、最新のメッセージをコピーします。画像とフォルダー名は含みません。</translation>
    </message>
    <message>
        <source>Opens the manual at what it says of the control that has the keyboard. It needs no connection, and its search finds any word.</source>
        <translation>いま選ばれているボタンや欄の説明を、マニュアルで開きます。ネットワークは要らず、どんな言葉でも検索できます。</translation>
    </message>
    <message>
        <source>Leaves the headings below which all these words stand. Enter opens the first one.</source>
        <translation>入力した言葉をすべて含む見出しだけを残します。Enterで最初のものを開きます。</translation>
    </message>
    <message>
        <source>Lists the chapters and what is in them. Choosing a line opens it.</source>
        <translation>章とその内容の一覧です。行を選ぶと開きます。</translation>
    </message>
    <message>
        <source>Goes back to what was read before, or forward again. Alt+Left and Alt+Right do the same.</source>
        <translation>前に読んだところへ戻り、また進みます。Alt+左矢印とAlt+右矢印でも同じです。</translation>
    </message>
    <message>
        <source>Makes the text of the manual smaller or larger. Ctrl and the wheel do the same.</source>
        <translation>マニュアルの文字を小さく、または大きくします。Ctrlを押しながらホイールを回しても同じです。</translation>
    </message>
    <message>
        <source>One of the answers to the lesson&apos;s question. Choose what you expect, then run it.</source>
        <translation>教材の問いに対する答えの1つです。予想する答えを選んでから、実験を始めてください。</translation>
    </message>
    <message>
        <source>Goes on to the next step or lesson. After the last one all lessons are shown.</source>
        <translation>次の段階、または次の教材に進みます。最後の教材の後は、一覧に戻ります。</translation>
    </message>
    <message>
        <source>Puts this step back to its beginning and asks for a new guess. A run that goes on is ended first.</source>
        <translation>この段階を最初に戻し、もう一度予想します。続いている実験は先に終わらせます。</translation>
    </message>
    <message>
        <source>Shows the number that each worker holds, and their mean. Exchanges bring them together; the mean stays where it is, unless the protocol or lost messages move it.</source>
        <translation>各計算機が持つ数値と、その平均を表示します。情報交換で数値は近づきますが、平均は動きません。動くのは、学習方式のせいか、情報が届かなかったときだけです。</translation>
    </message>
    <message>
        <source>Shows the number that each worker starts with. Drag a bar, turn the wheel on it, or mark it with left and right and change it with up and down.</source>
        <translation>各計算機が最初に持つ数値を表示します。棒をドラッグするか、棒の上でホイールを回して変えます。左右キーで選び、上下キーで変えることもできます。</translation>
    </message>
    <message>
        <source>Puts this run out of sight and shows what the next one starts with. The numbers can be changed there.</source>
        <translation>この実験の表示を閉じ、次の実験の最初の数値を表示します。数値はそこで変えられます。</translation>
    </message>
    <message>
        <source>Opens the first example and leads through it in three stops. It takes a minute, and you cut the line yourself.</source>
        <translation>最初の例を開き、3つの場面で案内します。1分ほどで、最後はご自分で回線を切ります。</translation>
    </message>
    <message>
        <source>Makes a cluster of real PCs, and runs the scenario on them. Models travel between them, encrypted; pictures never do. Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>実際のPCをつないで、その上で実験します。PCの間を行き来するのは暗号化したモデルで、画像は送りません。ただし、モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::AccuracyChart</name>
    <message>
        <source>Mean model</source>
        <translation>統合モデル</translation>
    </message>
    <message>
        <source>Workers&apos; models</source>
        <translation>手元のモデル</translation>
    </message>
    <message>
        <source>Limit of one plant</source>
        <translation>1工場の上限</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>%1だけ</translation>
    </message>
    <message>
        <source>%1 [%]</source>
        <translation>%1 [%]</translation>
    </message>
    <message>
        <source>Start the experiment and the accuracy appears here.</source>
        <translation>実験を始めると、ここに正解率が出ます。</translation>
    </message>
    <message>
        <source>This workload has no pictures, so there is no accuracy. Watch the model divergence.</source>
        <translation>この実験には画像がないので、正解率はありません。モデルのばらつきをご覧ください。</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>If collected</source>
        <translation>全台（仮定）</translation>
    </message>
    <message>
        <source>Each alone</source>
        <translation>単独学習</translation>
    </message>
    <message>
        <source>Validation set</source>
        <translation>検証データ</translation>
    </message>
    <message>
        <source>Goal %1</source>
        <translation>目標 %1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::Actions</name>
    <message>
        <source>&amp;File</source>
        <translation>ファイル(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>編集(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>表示(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>実験(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>ヘルプ(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;New scenario</source>
        <translation>新しい実験条件(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open scenario…</source>
        <translation>実験条件を開く(&amp;O)…</translation>
    </message>
    <message>
        <source>Open a study or &amp;run folder…</source>
        <translation>効果検証・実験のフォルダーを開く(&amp;R)…</translation>
    </message>
    <message>
        <source>Run the stu&amp;dy</source>
        <translation>効果検証を始める(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Examples</source>
        <translation>用意された実験(&amp;E)</translation>
    </message>
    <message>
        <source>Re&amp;cent</source>
        <translation>最近使ったファイル(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Save scenario</source>
        <translation>実験条件を保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save scenario &amp;as…</source>
        <translation>名前を付けて保存(&amp;A)…</translation>
    </message>
    <message>
        <source>Save with what was &amp;disturbed…</source>
        <translation>起こした障害ごと保存(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Export model and figures…</source>
        <translation>モデルと数値を書き出す(&amp;X)…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>アプリを閉じる(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Start or go on</source>
        <translation>始める・再開(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Pause or go on</source>
        <translation>一時停止・再開(&amp;P)</translation>
    </message>
    <message>
        <source>One s&amp;tep</source>
        <translation>1ステップ(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;End the run</source>
        <translation>実験を終える(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Crash or bring back the selected worker</source>
        <translation>選択中の1台を故障・復帰(&amp;C)</translation>
    </message>
    <message>
        <source>S&amp;low the selected worker down or not</source>
        <translation>選択中の1台を低速・通常(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;ut or join the line</source>
        <translation>回線を切る・つなぐ(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Restore all</source>
        <translation>すべて復旧(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>キー操作(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Gossip Lab</source>
        <translation>Gossip Lab について(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Simple</source>
        <translation>かんたん(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Detailed</source>
        <translation>詳細(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Colors</source>
        <translation>配色(&amp;C)</translation>
    </message>
    <message>
        <source>As the &amp;system</source>
        <translation>システムに合わせる(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>明るい(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>暗い(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>言語(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Copy as command</source>
        <translation>コマンドとしてコピー(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Presenter mode</source>
        <translation>発表モード(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;What&apos;s this?</source>
        <translation>これは何？(&amp;W)</translation>
    </message>
    <message>
        <source>Look one second &amp;back</source>
        <translation>1秒前を見る(&amp;B)</translation>
    </message>
    <message>
        <source>Look one second &amp;ahead</source>
        <translation>1秒先を見る(&amp;A)</translation>
    </message>
    <message>
        <source>Back to l&amp;ive</source>
        <translation>最新に戻る(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>元に戻す(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo: %1</source>
        <translation>元に戻す：%1(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>やり直す(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo: %1</source>
        <translation>やり直す：%1(&amp;R)</translation>
    </message>
    <message>
        <source>Copy &amp;diagnostics</source>
        <translation>診断情報をコピー(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>マニュアル(&amp;M)</translation>
    </message>
    <message>
        <source>A &amp;first look</source>
        <translation>はじめての案内(&amp;F)</translation>
    </message>
    <message>
        <source>Se&amp;veral PCs…</source>
        <translation>複数台のPC(&amp;V)…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::AugmentationPreview</name>
    <message>
        <source>Examples of varied pictures</source>
        <translation>変化を付けた画像の例</translation>
    </message>
    <message>
        <source>One picture as training would vary it, anew each time. Tests use pictures as they are.</source>
        <translation>1枚の画像に、学習のたびに付く変化の例です。確認では元の画像を使います。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::BudgetBox</name>
    <message>
        <source> steps</source>
        <translation> ステップ</translation>
    </message>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source> epochs</source>
        <translation> 周回</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ChartDecor</name>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between names</comment>
        <translation>、</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClassBars</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>%n further classes</source>
        <translation>
            <numerusform>ほか%n種類</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClassScoreModel</name>
    <message>
        <source>Class</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>Precision</source>
        <translation>適合率</translation>
    </message>
    <message>
        <source>Recall</source>
        <translation>検出率</translation>
    </message>
    <message>
        <source>False alarm</source>
        <translation>過検出率</translation>
    </message>
    <message>
        <source>Miss</source>
        <translation>見逃し率</translation>
    </message>
    <message>
        <source>Tests</source>
        <translation>件数</translation>
    </message>
    <message>
        <source>What it is</source>
        <translation>正しい種類</translation>
    </message>
    <message>
        <source>How many of this class were tested</source>
        <translation>確認に使ったこの種類の数</translation>
    </message>
    <message>
        <source>Of all that is called this class: the share that is right</source>
        <translation>この種類と判定したうち、正しかった割合（適合率）</translation>
    </message>
    <message>
        <source>Of this class: the share that was found</source>
        <translation>この種類のうち、見つけられた割合（検出率・再現率）</translation>
    </message>
    <message>
        <source>Of the other classes: the share wrongly called this class</source>
        <translation>ほかの種類のうち、誤ってこの種類と判定した割合（過検出率・誤検出率）</translation>
    </message>
    <message>
        <source>Of this class: the share that was missed (1 − recall)</source>
        <translation>この種類のうち、見逃した割合（1 − 検出率）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClassroomPanel</name>
    <message>
        <source>Copied. Start it on each pupil&apos;s PC, in a terminal or from a launcher.</source>
        <translation>コピーしました。各生徒のPCで、端末またはランチャーから起動してください。</translation>
    </message>
    <message>
        <source>The system starts no second window. Copy the command and try it in a terminal.</source>
        <translation>2つ目の画面を起動できません。コマンドをコピーして、端末で試してください。</translation>
    </message>
    <message>
        <source>The lesson&apos;s experiments are run on this PC…</source>
        <translation>このPCで教材の実験を行っています…</translation>
    </message>
    <message>
        <source>Written: %1</source>
        <translation>書き出しました：%1</translation>
    </message>
    <message>
        <source>There are no guesses in this folder yet. A locked window writes its file when the pupil runs the first step.</source>
        <translation>このフォルダーには、まだ予想がありません。生徒用の画面で最初の実験を始めると、ファイルができます。</translation>
    </message>
    <message>
        <source>The guesses of your class will stand here, one chart a question.

1. Choose a folder that all PCs can write to, and start the command above on each of them.
2. Each pupil&apos;s first guess on each question goes into a small file there, without a name.
3. Press [Count the guesses]. Without a shared folder, gather the files and drop them on this window.</source>
        <translation>ここに、クラスの予想が問ごとのグラフで出ます。

1. すべてのPCから書き込めるフォルダーを選び、各PCで上のコマンドを起動します。
2. 各問への最初の予想が、名前なしの小さなファイルとしてそこに保存されます。
3. ［予想を集計する］を押します。共有フォルダーがなければ、ファイルを集めてこの画面にドロップします。</translation>
    </message>
    <message>
        <source>Pupils counted: %1. Of them with every step run to its end and confirmed by the seed: %2. Files left out: %3.</source>
        <translation>%1人分を集計しました。そのうち、すべての実験を最後まで行い、乱数の種で確認できたのは%2人です。除外したファイルは%3件です。</translation>
    </message>
    <message>
        <source>Left out: %1. %2</source>
        <translation>除外：%1。%2</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>教材</translation>
    </message>
    <message>
        <source>The lesson that the class goes through. Everything below is about this one.</source>
        <translation>授業で使う教材です。下の操作はすべて、この教材についてのものです。</translation>
    </message>
    <message>
        <source>Locked window</source>
        <translation>生徒用の画面</translation>
    </message>
    <message>
        <source>This command opens a window with nothing but the lesson. Files, other experiments and the answers are out of reach there.</source>
        <translation>このコマンドは、教材だけの画面を開きます。そこからは、ファイル、ほかの実験、解答を開けません。</translation>
    </message>
    <message>
        <source>On paper</source>
        <translation>印刷用</translation>
    </message>
    <message>
        <source>The language of worksheet and answers. It need not be that of the window.</source>
        <translation>ワークシートと解答の言語です。画面の言語と違っていてもかまいません。</translation>
    </message>
    <message>
        <source>Guesses go to</source>
        <translation>予想の提出先</translation>
    </message>
    <message>
        <source>The folder into which locked windows write the guesses. On a shared drive nobody has to carry files.</source>
        <translation>生徒用の画面が予想を書き込むフォルダーです。共有ドライブにすると、ファイルを運ぶ必要がありません。</translation>
    </message>
    <message>
        <source>Copy the command</source>
        <translation>コマンドをコピー</translation>
    </message>
    <message>
        <source>Copies the command of the locked window. Start it on each pupil&apos;s PC.</source>
        <translation>生徒用の画面のコマンドをコピーします。各生徒のPCで起動してください。</translation>
    </message>
    <message>
        <source>Open it on this PC</source>
        <translation>このPCで開く</translation>
    </message>
    <message>
        <source>Opens the locked window beside this one. What is guessed there is handed in like a pupil&apos;s.</source>
        <translation>この画面とは別に、生徒用の画面を開きます。そこでの予想も、生徒のものと同じように提出されます。</translation>
    </message>
    <message>
        <source>Worksheet…</source>
        <translation>ワークシート…</translation>
    </message>
    <message>
        <source>Writes the lesson&apos;s questions as a PDF. It has room for the guess, what was measured, and why.</source>
        <translation>教材の問をPDFに書き出します。予想、測定結果、理由を書く欄があります。</translation>
    </message>
    <message>
        <source>Answers…</source>
        <translation>解答…</translation>
    </message>
    <message>
        <source>Runs every step with three seeds and writes figures and reasons as a PDF. That takes some seconds.</source>
        <translation>各実験を3つの乱数の種で行い、値と理由をPDFに書き出します。数秒かかります。</translation>
    </message>
    <message>
        <source>Another folder…</source>
        <translation>別のフォルダー…</translation>
    </message>
    <message>
        <source>Chooses the folder for the guesses. The command above follows it.</source>
        <translation>予想を提出するフォルダーを選びます。上のコマンドもそれに合わせて変わります。</translation>
    </message>
    <message>
        <source>Count the guesses</source>
        <translation>予想を集計する</translation>
    </message>
    <message>
        <source>Shows what the class guessed on each question. The experiments are run again here, and files that tell other figures are left out.</source>
        <translation>各問へのクラスの予想を表示します。実験をこのPCでやり直し、値の合わないファイルは除外します。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Ends the experiments that are run for answers or guesses. Nothing is written.</source>
        <translation>解答や集計のための実験を中止します。何も書き出しません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClusterDialog</name>
    <message>
        <source>Member files (*.member)</source>
        <translation>招待ファイル (*.member)</translation>
    </message>
    <message>
        <source>Name the cluster</source>
        <translation>PCグループに名前を付ける</translation>
    </message>
    <message>
        <source>Clusters (*.net)</source>
        <translation>PCグループ (*.net)</translation>
    </message>
    <message>
        <source>Open a member file</source>
        <translation>招待ファイルを開く</translation>
    </message>
    <message>
        <source>Name the file as the PC is to be called</source>
        <translation>PCの呼び名をファイル名にしてください</translation>
    </message>
    <message>
        <source>Several PCs</source>
        <translation>複数台のPC</translation>
    </message>
    <message>
        <source>Each PC learns from the data that it has. Only models and figures travel, encrypted, and only between PCs that were invited. Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>各PCは手元のデータで学習します。送るのはモデルと数値だけで、招待したPCの間だけを暗号化して行き来します。ただし、モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>Make a cluster…</source>
        <translation>PCグループを作る…</translation>
    </message>
    <message>
        <source>Makes a folder with the key of a new cluster. Whoever has that folder can invite PCs and shut them out.</source>
        <translation>新しいPCグループの鍵を入れたフォルダーを作ります。このフォルダーを持つ人が、招待とその取り消しをできます。</translation>
    </message>
    <message>
        <source>Open a member file…</source>
        <translation>招待ファイルを開く…</translation>
    </message>
    <message>
        <source>Joins a cluster that somebody has made. This window watches and controls; it does not learn itself.</source>
        <translation>すでにあるPCグループに加わります。このウィンドウは表示と操作を受け持ち、自分では学習しません。</translation>
    </message>
    <message>
        <source>Invite a PC…</source>
        <translation>PCを招待する…</translation>
    </message>
    <message>
        <source>Writes the file that lets one PC in. Carry it there by hand, and keep it as secret as a password.</source>
        <translation>PCを1台参加させるためのファイルを書き出します。手で持ち運び、パスワードと同じように大切に扱ってください。</translation>
    </message>
    <message>
        <source>The next PC invited may also start and watch runs</source>
        <translation>次に招待するPCに、実験の開始と閲覧も許可する</translation>
    </message>
    <message>
        <source>Without this, an invited PC only trains. With it, that PC can also fetch models, which can reveal the data of other sites.</source>
        <translation>オフの場合、招待したPCは学習だけを行います。オンにすると、そのPCはモデルも取得できます。モデルからは、ほかの拠点のデータが分かる場合があります。</translation>
    </message>
    <message>
        <source>Asking the PCs…</source>
        <translation>各PCに問い合わせています…</translation>
    </message>
    <message>
        <source>Shut out</source>
        <translation>招待を取り消す</translation>
    </message>
    <message>
        <source>Makes the file of the selected PC worthless. The others end their connections to it at once.</source>
        <translation>選んだPCの招待ファイルを無効にします。ほかのPCは、すぐにそのPCとの接続を切ります。</translation>
    </message>
    <message>
        <source>Start on these PCs</source>
        <translation>これらのPCで始める</translation>
    </message>
    <message>
        <source>Runs the window&apos;s scenario on the PCs that are ready. It is shown, disturbed and recorded as any run.</source>
        <translation>ウィンドウの実験条件を、準備のできたPCで実行します。表示も、障害も、記録も、いつもの実験と同じです。</translation>
    </message>
    <message>
        <source>Watch their run</source>
        <translation>実験を見る</translation>
    </message>
    <message>
        <source>Shows and records the run that is going on, from now on. Of one that has ended it fetches the result.</source>
        <translation>進行中の実験を、今から表示して記録します。終わった実験なら、その結果を受け取ります。</translation>
    </message>
    <message>
        <source>Stop watching</source>
        <translation>見るのをやめる</translation>
    </message>
    <message>
        <source>Ends the recording in this window. The PCs go on with the run.</source>
        <translation>このウィンドウでの記録を終えます。各PCは実験を続けます。</translation>
    </message>
    <message>
        <source>Save their model…</source>
        <translation>モデルを保存…</translation>
    </message>
    <message>
        <source>Fetches the model of the last finished run and its results per site. It needs no data on this PC, and also works after the PCs were restarted.</source>
        <translation>最後に終了した実験のモデルと拠点別の成績を受け取ります。このPCにデータは不要で、各PCを再起動した後でも使えます。</translation>
    </message>
    <message>
        <source>Choose where to save their model</source>
        <translation>モデルの保存先を選ぶ</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Hides this list. A run goes on, and is still recorded.</source>
        <translation>この一覧を閉じます。実験と記録は続きます。</translation>
    </message>
    <message>
        <source>Address of a PC</source>
        <translation>PCのアドレス</translation>
    </message>
    <message>
        <source>only if none is found, e.g. 192.168.1.20</source>
        <translation>見つからないときだけ（例：192.168.1.20）</translation>
    </message>
    <message>
        <source>PCs in the same LAN are found without it. Elsewhere one address is enough: that PC tells of the others.</source>
        <translation>同じLANのPCは、指定しなくても見つかります。それ以外でも、1台のアドレスがあれば、そのPCが残りを教えます。</translation>
    </message>
    <message>
        <source>What each PC has sent to the others stands beside what the simulation counts for the same messages. What it sends to be watched is counted apart.</source>
        <translation>各PCが実際に送った量と、同じメッセージをシミュレーションで数えた量を並べます。表示のために送った量は、別に数えます。</translation>
    </message>
    <message>
        <source>Make a cluster, or open the member file that you were given.</source>
        <translation>PCグループを作るか、受け取った招待ファイルを開いてください。</translation>
    </message>
    <message>
        <source>“%1” is running on these PCs.</source>
        <translation>これらのPCで「%1」を実験中です。</translation>
    </message>
    <message>
        <source>Carry %1.member to its PC, and enter this there (port %2 must be open; for own pictures add --data FOLDER):
gossiplab-cli node --join %1.member</source>
        <translation>%1.member をそのPCへ運び、次を入力します（ポート %2 を開けておきます。自分の画像を使うなら --data フォルダー を付けます）。
gossiplab-cli node --join %1.member</translation>
    </message>
    <message>
        <source>Invite each PC that is to learn; this one too, if it is.</source>
        <translation>学習させるPCを1台ずつ招待してください。このPCも学習させるなら、このPCも招待します。</translation>
    </message>
    <message>
        <source>No PC answers now.</source>
        <translation>今はどのPCからも応答がありません。</translation>
    </message>
    <message>
        <source>Ready to start “%1”.</source>
        <translation>「%1」を始められます。</translation>
    </message>
    <message>
        <source>Invited, but not connected: %1. The model would not learn from their data and would not be tested on them. Start without them?</source>
        <translation>招待済みで未接続のPCがあります：%1。そのPCのデータは、学習にもテストにも使われません。このまま始めますか？</translation>
    </message>
    <message>
        <source>Cluster %1, as %2</source>
        <translation>PCグループ %1（%2 として参加）</translation>
    </message>
    <message>
        <source>No cluster yet</source>
        <translation>PCグループはまだありません</translation>
    </message>
    <message>
        <source>Shut %1 out? To come back it needs a new invitation.</source>
        <translation>%1 の招待を取り消しますか？ もう一度参加するには、新しい招待が必要です。</translation>
    </message>
    <message>
        <source>That run is on each PC&apos;s own data. First drop on the window the pictures that its model is to be tested on here.</source>
        <translation>この実験は、各PCが自分のデータで学習しています。ここでモデルの確認に使う画像を、先にウィンドウにドロップしてください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ClusterMap</name>
    <message>
        <source>Line cut %1</source>
        <translation>回線断 %1</translation>
    </message>
    <message>
        <source>Map of the machines</source>
        <translation>やり取りの図</translation>
    </message>
    <message>
        <source>numbers: messages so far</source>
        <translation>数字：これまでの件数</translation>
    </message>
    <message>
        <source>Crash	K</source>
        <translation>故障させる	K</translation>
    </message>
    <message>
        <source>Bring back	R</source>
        <translation>復帰させる	R</translation>
    </message>
    <message>
        <source>Slow down 4 times	L</source>
        <translation>4倍遅くする	L</translation>
    </message>
    <message>
        <source>Back to full speed</source>
        <translation>元の速さに戻す</translation>
    </message>
    <message>
        <source>Cut the line	X</source>
        <translation>回線を切る	X</translation>
    </message>
    <message>
        <source>%1: not started</source>
        <translation>%1：未開始</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>学習回数 %1</translation>
    </message>
    <message>
        <source>own model: %1</source>
        <translation>手元のモデルの%1</translation>
    </message>
    <message>
        <source>flights slowed</source>
        <translation>送信の動きはゆっくり表示</translation>
    </message>
    <message numerus="yes">
        <source>1 of %n shown</source>
        <translation>
            <numerusform>%n件に1件を表示</numerusform>
        </translation>
    </message>
    <message>
        <source>Exchanges between machines</source>
        <translation>やり取りの図</translation>
    </message>
    <message numerus="yes">
        <source>cuts %n link(s)</source>
        <translation>
            <numerusform>回線%n本を切る</numerusform>
        </translation>
    </message>
    <message>
        <source>drag from one machine to another: link on or off</source>
        <translation>計算機から計算機へドラッグすると回線を追加・削除</translation>
    </message>
    <message numerus="yes">
        <source>%n machines chosen</source>
        <translation>
            <numerusform>%n台を選択中</numerusform>
        </translation>
    </message>
    <message>
        <source>Server</source>
        <translation>中央サーバー</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) waiting</source>
        <translation>
            <numerusform>受信待ち%n件</numerusform>
        </translation>
    </message>
    <message>
        <source>sends broken data</source>
        <translation>壊れたデータを送信中</translation>
    </message>
    <message>
        <source>The line crosses no link.
Draw it across links with Shift held down.</source>
        <translation>線と交わる回線がありません。
Shiftを押したまま、回線を横切るように引いてください。</translation>
    </message>
    <message>
        <source>This way of learning has no links of its own.
Choose one whose machines exchange directly.</source>
        <translation>この学習方式には変えられる回線がありません。
計算機どうしが直接情報交換する方式を選んでください。</translation>
    </message>
    <message>
        <source>Links can be changed before a run.
End this one first; a cut acts at once.</source>
        <translation>つなぎ方を変えられるのは実験の前です。
先に実験を終えてください。回線を切ることは今でもできます。</translation>
    </message>
    <message>
        <source>Choose two machines or more first.
Ctrl+click, Shift+arrows or a frame does it.</source>
        <translation>先に2台以上を選んでください。
Ctrl+クリック、Shift+矢印キー、枠で選べます。</translation>
    </message>
    <message>
        <source>Send broken data	D</source>
        <translation>壊れたデータを送らせる	D</translation>
    </message>
    <message>
        <source>Send noise instead of the model</source>
        <translation>モデルの代わりに雑音を送らせる</translation>
    </message>
    <message>
        <source>Cut off from the others	I</source>
        <translation>1台だけ切り離す	I</translation>
    </message>
    <message>
        <source>Cut off each alone	I</source>
        <translation>1台ずつ切り離す	I</translation>
    </message>
    <message>
        <source>Cut off together	X</source>
        <translation>まとめて切り離す	X</translation>
    </message>
    <message>
        <source>Cut the line</source>
        <translation>回線を切る</translation>
    </message>
    <message>
        <source>Restore the line	H</source>
        <translation>回線を復旧	H</translation>
    </message>
    <message>
        <source>Change links by dragging	E</source>
        <translation>ドラッグしてつなぎ方を変える	E</translation>
    </message>
    <message>
        <source>Link or unlink the chosen	N</source>
        <translation>選んだ計算機をつなぐ・外す	N</translation>
    </message>
    <message>
        <source>Arrangement</source>
        <translation>並べ方</translation>
    </message>
    <message>
        <source>As fits best</source>
        <translation>おまかせ</translation>
    </message>
    <message>
        <source>By groups</source>
        <translation>拠点ごと</translation>
    </message>
    <message>
        <source>Ring</source>
        <translation>輪</translation>
    </message>
    <message>
        <source>Circles</source>
        <translation>同心円</translation>
    </message>
    <message>
        <source>Grid</source>
        <translation>格子</translation>
    </message>
    <message>
        <source>Arrange again</source>
        <translation>並べ直す</translation>
    </message>
    <message>
        <source>These are too many links to cut one by one.
Draw the line right across to part the machines.</source>
        <translation>1本ずつ切るには回線が多すぎます。
端から端まで線を引いて、計算機を2つに分けてください。</translation>
    </message>
    <message>
        <source>What the signs mean</source>
        <translation>記号の意味</translation>
    </message>
    <message>
        <source>What the signs mean (?)</source>
        <translation>記号の意味（?）</translation>
    </message>
    <message>
        <source>What the signs mean	?</source>
        <translation>記号の意味	?</translation>
    </message>
    <message>
        <source>?</source>
        <translation>？</translation>
    </message>
    <message>
        <source>These links are cut already.
The key H restores them.</source>
        <translation>これらの回線はもう切れています。
Hキーで復旧します。</translation>
    </message>
    <message>
        <source>the wheel changes a number</source>
        <translation>ホイールで数値を変更</translation>
    </message>
    <message>
        <source>its number: %1</source>
        <translation>持っている数値：%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ComparePages</name>
    <message>
        <source>Race of protocols</source>
        <translation>学習方式を比べる</translation>
    </message>
    <message>
        <source>Search for the best setting</source>
        <translation>最適な設定を探す</translation>
    </message>
    <message>
        <source>What to compare</source>
        <translation>比較の内容</translation>
    </message>
    <message>
        <source>Finished runs</source>
        <translation>終わった実験</translation>
    </message>
    <message>
        <source>Chooses between a race of protocols under the same conditions, a search for the best values, and runs that are over side by side. Only one race or search goes on at a time.</source>
        <translation>同じ条件での方式比較、最適な値を探すこと、終わった実験を並べることを切り替えます。方式比較と探索は、同時に1つだけ動きます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ConfusionModel</name>
    <message>
        <source>%1 taken for %2: %3 (%4 of the class)</source>
        <translation>%1を%2と判定：%3枚（その種類の%4）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::CostPanel</name>
    <message>
        <source>virtual time</source>
        <translation>仮想時間</translation>
    </message>
    <message>
        <source>Goal reached after %1 (%2)</source>
        <translation>目標到達：%1（%2）</translation>
    </message>
    <message>
        <source>Goal not reached in %1 (%2)</source>
        <translation>目標に届かず：%1（%2）</translation>
    </message>
    <message>
        <source>Data sent: %1, until the goal %2</source>
        <translation>送ったデータ量：%1（目標まで %2）</translation>
    </message>
    <message>
        <source>Data sent: %1</source>
        <translation>送ったデータ量：%1</translation>
    </message>
    <message>
        <source>; until the goal %1</source>
        <translation>、目標まで %1</translation>
    </message>
    <message>
        <source>Outages: none</source>
        <translation>障害：なし</translation>
    </message>
    <message>
        <source>What it would cost</source>
        <translation>費用の目安</translation>
    </message>
    <message>
        <source>So far: %1 (%2)</source>
        <translation>これまで：%1（%2）</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1分</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1時間</translation>
    </message>
    <message>
        <source>Machines: %1 together. With your prices above, the cost stands here.</source>
        <translation>計算機：延べ%1。上に単価を入れると、費用がここに出ます。</translation>
    </message>
    <message>
        <source>Cost: %1 (machines, %2 together: %3; data: %4)</source>
        <translation>費用：%1（計算機は延べ%2で%3、データは%4）</translation>
    </message>
    <message>
        <source>Length: %1 (%2)</source>
        <translation>長さ：%1（%2）</translation>
    </message>
    <message>
        <source>Outages: %1 with machines or lines down; machines stood still for %2</source>
        <translation>障害：計算機か回線の停止が%1、計算機の停止は延べ%2</translation>
    </message>
    <message>
        <source> (%1)</source>
        <comment>money</comment>
        <translation>（%1）</translation>
    </message>
    <message>
        <source>What mistakes cost stands here once “Good or defective” knows the good class.</source>
        <translation>「良品か不良か」で良品の種類を選ぶと、間違いの費用がここに出ます。</translation>
    </message>
    <message>
        <source>Say under “Good or defective” what a mistake costs: then both stand here, mistakes with this model and without any inspection.</source>
        <translation>「良品か不良か」で間違い1個の費用を入れると、このモデルで検査したときと検査しないときの費用がここに並びます。</translation>
    </message>
    <message>
        <source>Mistakes among 1,000 parts: %1. Without any inspection: %2.</source>
        <translation>1,000個あたりの誤判定の費用：%1。検査しない場合：%2。</translation>
    </message>
    <message>
        <source>With this threshold the inspection does not pay.</source>
        <translation>この判定しきい値では、検査しないほうが安くなります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DataDistributionView</name>
    <message>
        <source>Picture of how the data are spread over the workers</source>
        <translation>計算機へのデータの配り方の図</translation>
    </message>
    <message>
        <source>none</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>%1 pictures</source>
        <translation>%1枚</translation>
    </message>
    <message>
        <source>%1: %2 pictures of %3 (class %4)</source>
        <translation>%1：%3（種類%4）の画像%2枚</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DetailDrawer</name>
    <message>
        <source>Details</source>
        <translation>詳細</translation>
    </message>
    <message>
        <source>Details of workers and events</source>
        <translation>計算機と出来事の詳細</translation>
    </message>
    <message>
        <source>Opens and closes the details</source>
        <translation>詳細を開く・閉じる</translation>
    </message>
    <message>
        <source>Selected</source>
        <translation>選択中</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>一覧</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>グラフ</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>記録</translation>
    </message>
    <message>
        <source>All workers</source>
        <translation>すべての計算機</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>出来事</translation>
    </message>
    <message>
        <source>Models</source>
        <translation>計器</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DiagnosticsPanel</name>
    <message>
        <source>× %1</source>
        <translation>× %1</translation>
    </message>
    <message>
        <source>× %1, half in %2 rounds</source>
        <translation>× %1（%2周で半分）</translation>
    </message>
    <message>
        <source>Nobody watched the instruments up to this moment. They fill while they are seen.</source>
        <translation>この時点までに、計器は開かれていません。計器は開いている間に記録されます。</translation>
    </message>
    <message>
        <source>An opened folder holds no models. Start the run again to see its instruments.</source>
        <translation>開いたフォルダーにモデルはありません。計器を見るには、実験をもう一度始めてください。</translation>
    </message>
    <message>
        <source>The instruments fill at the next evaluation.</source>
        <translation>次の測定で、ここに計器が出ます。</translation>
    </message>
    <message>
        <source>Start the run; the instruments fill at its evaluations.</source>
        <translation>実験を始めると、測定のたびにここへ計器が出ます。</translation>
    </message>
    <message>
        <source>, %1 of %2 workers, evenly chosen</source>
        <translation>、%2台から均等に選んだ%1台</translation>
    </message>
    <message>
        <source>At %1%2</source>
        <translation>%1 の時点%2</translation>
    </message>
    <message>
        <source>%1 and %2: %3</source>
        <translation>%1 と %2：%3</translation>
    </message>
    <message>
        <source>%1 to %2: %3 a step</source>
        <translation>%1 から %2：学習1回あたり %3</translation>
    </message>
    <message>
        <source>Nothing is expected: this protocol has no exchange frequency.</source>
        <translation>この学習方式には情報交換の頻度がないので、見込みはありません。</translation>
    </message>
    <message>
        <source>no rule for this protocol, topology or network</source>
        <translation>この学習方式・つなぎ方・回線では見込みを計算できません</translation>
    </message>
    <message>
        <source>Measured since the record before: %1
Predicted for exchanges alone: %2</source>
        <translation>前の記録からの測定：%1
情報交換だけの場合の見込み：%2</translation>
    </message>
    <message>
        <source>Steps push the models apart again: that is the difference between the two.</source>
        <translation>差は、学習がモデルどうしをふたたび離す分です。</translation>
    </message>
    <message>
        <source>Distances between models</source>
        <translation>モデルどうしの距離</translation>
    </message>
    <message>
        <source>Exchanges per step, from row to column</source>
        <translation>学習1回あたりの情報交換（行から列へ）</translation>
    </message>
    <message>
        <source>Divergence by layer</source>
        <translation>層ごとのばらつき</translation>
    </message>
    <message>
        <source>Divergence from round to round</source>
        <translation>1周ごとのばらつきの変化</translation>
    </message>
    <message>
        <source>Paths of the models</source>
        <translation>モデルの道すじ</translation>
    </message>
    <message>
        <source>Seen</source>
        <translation>測定</translation>
    </message>
    <message>
        <source>How far every two workers&apos; models are apart, darker for farther in the light theme. Blocks along the diagonal are groups that agree among themselves.</source>
        <translation>2台のモデルがどれだけ離れているかを色で示し、明るいテーマでは遠いほど濃くなります。対角線に沿った四角は、仲間どうしで近いグループです。</translation>
    </message>
    <message>
        <source>Exchanges seen</source>
        <translation>情報交換（測定）</translation>
    </message>
    <message>
        <source>How many messages a step of the row&apos;s worker has sent to the column&apos;s worker so far. Beside it stands what exchange frequency and topology lead to expect.</source>
        <translation>行の計算機が学習1回あたり列の計算機へ送った数です。となりに、情報交換の頻度とつなぎ方から見込まれる値を並べています。</translation>
    </message>
    <message>
        <source>Exchanges expected</source>
        <translation>情報交換（見込み）</translation>
    </message>
    <message>
        <source>The exchange frequency of now, shared evenly by those whom a worker may send to. Both matrices have one scale.</source>
        <translation>いまの情報交換の頻度を、送ってよい相手で等分した値です。2つの図の色の目盛りは同じです。</translation>
    </message>
    <message>
        <source>How far the workers are from their mean in each layer of the network alone. The squares of the bars add up to that of the whole.</source>
        <translation>ネットワークの層ごとに、計算機が平均からどれだけ離れているかです。棒の値の2乗を足すと、全体のばらつきの2乗になります。</translation>
    </message>
    <message>
        <source>A round is one step of every worker; the factor tells what becomes of the divergence in one. The prediction is a rule of thumb for exchanges alone.</source>
        <translation>1周は全台が1回ずつ学習することで、倍率はその間にばらつきが何倍になるかです。見込みは、情報交換だけを考えた目安です。</translation>
    </message>
    <message>
        <source>Every worker&apos;s model as a point that moves on the plane in which models move and differ most (principal components). The plane is fitted anew at each evaluation, so that the whole course lies in one.</source>
        <translation>各計算機のモデルを、いちばん大きく動き、いちばん違いの出る平面（主成分）の上の点で示します。平面は測定のたびに全体に合わせ直すので、道すじはすべて同じ平面にあります。</translation>
    </message>
    <message>
        <source>Large</source>
        <translation>拡大</translation>
    </message>
    <message>
        <source>Opens the instruments in a window of their own, twice as large. Both show the same.</source>
        <translation>計器を別の大きなウィンドウで開きます。内容は同じです。</translation>
    </message>
    <message>
        <source>Instruments</source>
        <translation>計器</translation>
    </message>
    <message>
        <source>Expected</source>
        <translation>見込み</translation>
    </message>
</context>
<context>
    <name>gossip::ui::DivergenceChart</name>
    <message>
        <source>All workers</source>
        <translation>全台</translation>
    </message>
    <message>
        <source>Model divergence (consensus distance, log scale)</source>
        <translation>モデルのばらつき（合意距離・対数目盛）</translation>
    </message>
    <message>
        <source>Start the experiment and it shows here how far the models are apart.</source>
        <translation>実験を始めると、モデルどうしの離れ具合がここに出ます。</translation>
    </message>
    <message>
        <source>Rough forecast</source>
        <translation>おおよその予測</translation>
    </message>
</context>
<context>
    <name>gossip::ui::EventLogModel</name>
    <message>
        <source>Time</source>
        <translation>時刻</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>出来事</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>対象</translation>
    </message>
</context>
<context>
    <name>gossip::ui::EventLogTr</name>
    <message>
        <source>latency %1 ms</source>
        <translation>遅延 %1 ms</translation>
    </message>
    <message>
        <source>jitter %1 ms</source>
        <translation>ゆらぎ %1 ms</translation>
    </message>
    <message>
        <source>bandwidth %1 Mbit/s</source>
        <translation>回線速度 %1 Mbit/s</translation>
    </message>
    <message>
        <source>bandwidth unlimited</source>
        <translation>回線速度の制限なし</translation>
    </message>
    <message>
        <source>message loss %1</source>
        <translation>届かない割合 %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>The run started</source>
        <translation>実験を始めました</translation>
    </message>
    <message>
        <source>Is back and learns again</source>
        <translation>復帰して学習を再開しました</translation>
    </message>
    <message>
        <source>Diverged: its numbers left all bounds; the others go on</source>
        <translation>発散しました（計算異常）。ほかは続いています</translation>
    </message>
    <message>
        <source>Refused a damaged model</source>
        <translation>壊れたモデルを受け取り拒否しました</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>一時停止しました</translation>
    </message>
    <message>
        <source>Went on</source>
        <translation>再開しました</translation>
    </message>
    <message>
        <source>The run finished</source>
        <translation>実験が最後まで終わりました</translation>
    </message>
    <message>
        <source>The run ended</source>
        <translation>実験を終えました</translation>
    </message>
    <message>
        <source>Nobody can go on</source>
        <translation>続けられる計算機がありません</translation>
    </message>
    <message>
        <source>The run broke off</source>
        <translation>実験が途中で止まりました</translation>
    </message>
    <message>
        <source>network</source>
        <translation>回線</translation>
    </message>
    <message>
        <source>run</source>
        <translation>実験</translation>
    </message>
    <message>
        <source>One step of every worker</source>
        <translation>全台が1回だけ学習しました</translation>
    </message>
    <message>
        <source>The plan of faults was changed</source>
        <translation>障害の予定を変えました</translation>
    </message>
    <message>
        <source>Workers in its average from now on: %1</source>
        <translation>平均に含まれる台数：%1</translation>
    </message>
    <message>
        <source>The PC answers and takes part</source>
        <translation>PCが応答し、参加しています</translation>
    </message>
    <message>
        <source>The PC does not answer any more</source>
        <translation>PCが応答しなくなりました</translation>
    </message>
    <message>
        <source>The PC has been away for long; it may still come back</source>
        <translation>PCから長時間応答がありません。あとから戻ることもできます</translation>
    </message>
    <message>
        <source>Some PCs do not hear each other</source>
        <translation>互いに通信できないPCがあります</translation>
    </message>
    <message>
        <source>The PCs that answer hear each other</source>
        <translation>応答するPCは互いに通信できます</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ExportPanel</name>
    <message>
        <source>%1 already holds files. Choose another folder.</source>
        <translation>%1 にはすでにファイルがあります。別のフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>The folder %1 cannot be made. Choose one that you may write to.</source>
        <translation>フォルダー %1 を作れません。書き込める場所を選んでください。</translation>
    </message>
    <message>
        <source>The run folder %1 holds no CSV files any more.</source>
        <translation>実験フォルダー %1 にCSVファイルが残っていません。</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>%1 に書き込めません：%2。</translation>
    </message>
    <message>
        <source>Mean model</source>
        <translation>統合モデル</translation>
    </message>
    <message>
        <source>First worker&apos;s model</source>
        <translation>先頭の計算機のモデル</translation>
    </message>
    <message>
        <source>Something else is still being written. Try again in a moment.</source>
        <translation>ほかの書き出しが続いています。少し待ってからもう一度お試しください。</translation>
    </message>
    <message>
        <source>The model is being written …</source>
        <translation>モデルを書き出しています…</translation>
    </message>
    <message>
        <source>The model is in %1.</source>
        <translation>モデルを %1 に書き出しました。</translation>
    </message>
    <message>
        <source>The model is in %1. Beside it, %2.json describes its input and the Python script %2.py runs it.</source>
        <translation>モデルを %1 に書き出しました。同じフォルダーに、入力の仕様 %2.json と判定用の Python スクリプト %2.py があります。</translation>
    </message>
    <message>
        <source>The figures are being copied …</source>
        <translation>数値を書き出しています…</translation>
    </message>
    <message>
        <source>The figures are in %1.</source>
        <translation>数値を %1 に書き出しました。</translation>
    </message>
    <message>
        <source>%1 cannot be written. Choose a folder that you may write to.</source>
        <translation>%1 に書き込めません。書き込めるフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>The charts are in %1.</source>
        <translation>グラフを %1 に書き出しました。</translation>
    </message>
    <message>
        <source>Export the model</source>
        <translation>モデルを書き出す</translation>
    </message>
    <message>
        <source>ONNX model (*.onnx)</source>
        <translation>ONNXモデル (*.onnx)</translation>
    </message>
    <message>
        <source>Where to put the figures</source>
        <translation>数値の書き出し先</translation>
    </message>
    <message>
        <source>Where to put the charts</source>
        <translation>グラフの書き出し先</translation>
    </message>
    <message>
        <source>Model:</source>
        <translation>モデル：</translation>
    </message>
    <message>
        <source>Evaluate now</source>
        <translation>いま測る</translation>
    </message>
    <message>
        <source>Open run folder</source>
        <translation>実験フォルダーを開く</translation>
    </message>
    <message>
        <source>Model to evaluate or export</source>
        <translation>測る・書き出すモデル</translation>
    </message>
    <message>
        <source>Work in progress</source>
        <translation>処理中</translation>
    </message>
    <message>
        <source>%1 is being tried on all that is held back …</source>
        <translation>%1をすべてのテスト用データで試しています…</translation>
    </message>
    <message>
        <source>%1: %2 on all %3 test samples.</source>
        <translation>%1：%2（テストデータ全%3件）</translation>
    </message>
    <message>
        <source>Tests the model on all that is held back for it, while the run goes on too</source>
        <translation>すべてのテスト用データでモデルを試します。実験中でも使えます</translation>
    </message>
    <message>
        <source>Best on validation data</source>
        <translation>検証データで最良のモデル</translation>
    </message>
    <message>
        <source>The file is being written …</source>
        <translation>ファイルを書き出しています…</translation>
    </message>
    <message>
        <source>All is in %1.</source>
        <translation>%1 に書き出しました。</translation>
    </message>
    <message>
        <source>Export the figures</source>
        <translation>数値を書き出す</translation>
    </message>
    <message>
        <source>Excel workbook…</source>
        <translation>Excelブック…</translation>
    </message>
    <message>
        <source>TensorBoard…</source>
        <translation>TensorBoard…</translation>
    </message>
    <message>
        <source>Who waited for whom (Perfetto)…</source>
        <translation>どの計算機がどれを待ったか（Perfetto）…</translation>
    </message>
    <message>
        <source>CSV files…</source>
        <translation>CSVファイル…</translation>
    </message>
    <message>
        <source>All as %1…</source>
        <translation>すべて%1で保存…</translation>
    </message>
    <message>
        <source>Export model…</source>
        <translation>モデルを書き出す…</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>数値</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>グラフ</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FailurePanel</name>
    <message>
        <source>The run could not begin</source>
        <translation>実験を始められませんでした</translation>
    </message>
    <message>
        <source>Do not use this model</source>
        <translation>このモデルは使用しないでください</translation>
    </message>
    <message>
        <source>Its folder: %1</source>
        <translation>実験フォルダー：%1</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>やり直す</translation>
    </message>
    <message>
        <source>The run broke off</source>
        <translation>実験が途中で止まりました</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FaultControls</name>
    <message>
        <source>Crash one</source>
        <translation>1台を故障させる</translation>
    </message>
    <message>
        <source>Bring back %1</source>
        <translation>%1を復帰</translation>
    </message>
    <message>
        <source>%1 takes a model from a peer and goes on.</source>
        <translation>%1がほかの1台からモデルをもらい、学習を再開します。</translation>
    </message>
    <message>
        <source>Stops %1, the selected worker. Key K on the map.</source>
        <translation>選択中の%1を止めます。やり取りの図ではKキー。</translation>
    </message>
    <message>
        <source>Slow one down</source>
        <translation>1台を遅くする</translation>
    </message>
    <message>
        <source>%1 to full speed</source>
        <translation>%1を元の速さに</translation>
    </message>
    <message>
        <source>Makes %1, the selected worker, four times slower. Key L on the map.</source>
        <translation>選択中の%1の速さを1/4にします。やり取りの図ではLキー。</translation>
    </message>
    <message>
        <source>Join the line</source>
        <translation>回線をつなぐ</translation>
    </message>
    <message>
        <source>Cut the line</source>
        <translation>回線を切る</translation>
    </message>
    <message>
        <source>Cuts between the groups; without groups, the first half from the second. Key X on the map.</source>
        <translation>拠点と拠点の間を切ります。拠点がなければ前半と後半の間です。やり取りの図ではXキー。</translation>
    </message>
    <message>
        <source>Try faults</source>
        <translation>障害を試す</translation>
    </message>
    <message>
        <source>Restore all</source>
        <translation>すべて復旧</translation>
    </message>
    <message>
        <source>Joins the line, brings everyone back, sets the sliders as the scenario says (Ctrl+R).</source>
        <translation>回線をつなぎ、全台を復帰させ、つまみを実験条件の値に戻します（Ctrl+R）。</translation>
    </message>
    <message>
        <source>Exchange frequency</source>
        <translation>情報交換の頻度</translation>
    </message>
    <message>
        <source>How often a worker sends its model after a step (exchange probability p).</source>
        <translation>1回学習するごとにモデルを送る確率です（交換確率 p）。</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>遅延</translation>
    </message>
    <message>
        <source>How long every message is on its way.</source>
        <translation>情報が届くまでの時間です。</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>届かない割合</translation>
    </message>
    <message>
        <source>Share of the messages that never arrive.</source>
        <translation>届かない情報の割合です（消失率）。</translation>
    </message>
    <message>
        <source>Showing %1 s of %2 s</source>
        <translation>%2秒のうち%1秒の時点を表示中</translation>
    </message>
    <message>
        <source>The run is over; this is how it was then.</source>
        <translation>実験は終わりました。そのときの様子です。</translation>
    </message>
    <message>
        <source>The run is paused; this is how it was then.</source>
        <translation>実験は一時停止中です。そのときの様子です。</translation>
    </message>
    <message>
        <source>The run goes on meanwhile.</source>
        <translation>実験はこの間も続いています。</translation>
    </message>
    <message>
        <source>To the end (End)</source>
        <translation>終わりへ（End）</translation>
    </message>
    <message>
        <source>Back to live (End)</source>
        <translation>最新に戻る（End）</translation>
    </message>
    <message>
        <source>Shows again what is happening now, or how the run ended. The key End does the same.</source>
        <translation>いまの様子、または実験の終わりの様子に戻します。Endキーでも同じです。</translation>
    </message>
    <message>
        <source>%1 is down.
Bring it back first, or select another one.</source>
        <translation>%1は停止中です。
先に復帰させるか、ほかの1台を選んでください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FaultEditor</name>
    <message>
        <source>Fault on the timeline</source>
        <translation>タイムラインの障害</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>決定</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>何が起きるか</translation>
    </message>
    <message>
        <source>What this entry does to the run. The fields below follow it.</source>
        <translation>この項目が実験に何をするかです。下の欄はこれに合わせて変わります。</translation>
    </message>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source>At</source>
        <translation>時刻</translation>
    </message>
    <message>
        <source>When it acts, in seconds of the run&apos;s clock. Pauses do not count.</source>
        <translation>起きる時刻（実験の時計の秒）です。一時停止中は数えません。</translation>
    </message>
    <message>
        <source>Ends by itself after</source>
        <translation>自動で終わるまで</translation>
    </message>
    <message>
        <source>How long it lasts. Without it, it lasts until another entry ends it.</source>
        <translation>続く長さです。印を外すと、別の項目が終わらせるまで続きます。</translation>
    </message>
    <message>
        <source> times</source>
        <translation> 倍</translation>
    </message>
    <message>
        <source>Slower by</source>
        <translation>遅さ</translation>
    </message>
    <message>
        <source>How many times longer each step takes. 1 is the usual speed.</source>
        <translation>1回の学習が何倍長くかかるかです。1はいつもの速さです。</translation>
    </message>
    <message>
        <source>unreadable: receivers reject it</source>
        <translation>読めないデータ：相手が受け取りを拒否</translation>
    </message>
    <message>
        <source>noise: nobody notices</source>
        <translation>雑音：誰も気づかない</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>送る内容</translation>
    </message>
    <message>
        <source>What the machines send instead of their models. Noise spreads, unreadable data does not.</source>
        <translation>モデルの代わりに送るものです。雑音は広がりますが、読めないデータは広がりません。</translation>
    </message>
    <message>
        <source> %</source>
        <translation> %</translation>
    </message>
    <message>
        <source>Exchange frequency</source>
        <translation>情報交換の頻度</translation>
    </message>
    <message>
        <source>How often a machine sends its model after a step. 0 % stops all exchanges.</source>
        <translation>1回の学習の後にモデルを送る割合です。0 %で情報交換が止まります。</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>遅延</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>How long every message is on its way. Unticked, it stays as it is.</source>
        <translation>届くまでの時間です。印がなければ変わりません。</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>遅延のゆらぎ</translation>
    </message>
    <message>
        <source>How much the latency varies. Unticked, it stays as it is.</source>
        <translation>遅延のばらつきです。印がなければ変わりません。</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>回線速度</translation>
    </message>
    <message>
        <source> Mbit/s</source>
        <translation> Mbit/s</translation>
    </message>
    <message>
        <source>How much a line carries; 0 is unlimited. Unticked, it stays as it is.</source>
        <translation>回線が運べる量です（0は無制限）。印がなければ変わりません。</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>届かない割合</translation>
    </message>
    <message>
        <source>Share of the messages that never arrive. Unticked, it stays as it is.</source>
        <translation>届かずに消える割合です。印がなければ変わりません。</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>計算機</translation>
    </message>
    <message>
        <source>Whom it concerns. For a cut: who stays together, apart from all others.</source>
        <translation>対象の計算機です。回線断では、ほかと切り離される組です。</translation>
    </message>
    <message>
        <source>%1: allowed is %2–%3%4 (entered: %5).</source>
        <translation>%1は%2～%3%4です（入力：%5）。</translation>
    </message>
    <message>
        <source>the opposite of its model</source>
        <translation>符号を逆にしたモデル</translation>
    </message>
    <message>
        <source>ten times its model</source>
        <translation>10倍にしたモデル</translation>
    </message>
    <message>
        <source>what it learns from swapped labels</source>
        <translation>入れ替えたラベルで学んだモデル</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FetchResultDialog</name>
    <message>
        <source>Open the folder</source>
        <translation>フォルダーを開く</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Result of the last run</source>
        <translation>最後の実験の結果</translation>
    </message>
    <message>
        <source>Fetching the result from the PCs…</source>
        <translation>各PCから結果を受け取っています…</translation>
    </message>
    <message>
        <source>The model of “%1” and its results per site are in %2.</source>
        <translation>「%1」のモデルと拠点別の成績を %2 に保存しました。</translation>
    </message>
    <message>
        <source>The results per site of “%1” are in %2. The model of this run stays on the PCs.</source>
        <translation>「%1」の拠点別の成績を %2 に保存しました。この実験のモデルは各PCだけに保存されています。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FieldEditor</name>
    <message>
        <source>%1: allowed is %2 (entered: %3).</source>
        <translation>%1は%2です（入力：%3）。</translation>
    </message>
    <message>
        <source>a whole number </source>
        <translation>整数 </translation>
    </message>
    <message>
        <source>%1–%2</source>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>Back to the default</source>
        <translation>初期値に戻す</translation>
    </message>
    <message>
        <source>%1: back to the default</source>
        <translation>%1：初期値に戻す</translation>
    </message>
    <message>
        <source>%1 (in the file: %2)</source>
        <translation>%1（ファイルでは %2）</translation>
    </message>
    <message>
        <source>Archives (*.tar.gz *.tgz *.tar);;All files (*)</source>
        <translation>アーカイブ (*.tar.gz *.tgz *.tar);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選ぶ…</translation>
    </message>
    <message>
        <source>Choose an archive…</source>
        <translation>アーカイブを選ぶ…</translation>
    </message>
    <message>
        <source>Choose where the data are</source>
        <translation>データの場所を選ぶ</translation>
    </message>
    <message>
        <source>%1 In the scenario&apos;s file it is called %2.</source>
        <translation>%1 実験条件のファイルでの名前は %2 です。</translation>
    </message>
    <message>
        <source>%1 is empty; allowed is %2.</source>
        <translation>%1は空欄です。%2を入れてください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FinishedRunsPage</name>
    <message>
        <source>%1: %2</source>
        <extracomment>%1 is a folder, %2 a sentence on what is wrong in it</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>At most %1 runs stand side by side. Remove some to add others.</source>
        <translation>並べられる実験は%1件までです。追加するには、どれかを外してください。</translation>
    </message>
    <message numerus="yes">
        <source>%1 (And %n more.)</source>
        <comment>a complaint, and how many others there are</comment>
        <translation>
            <numerusform>%1（ほか%n件）</numerusform>
        </translation>
    </message>
    <message>
        <source>Training loss [nat]</source>
        <translation>誤差 [nat]</translation>
    </message>
    <message>
        <source>Model divergence (consensus distance)</source>
        <translation>モデルのばらつき（合意距離）</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>実験</translation>
    </message>
    <message>
        <source>How it ended</source>
        <translation>終わり方</translation>
    </message>
    <message>
        <source>Add another run, and what differs will be here.</source>
        <translation>実験をもう1つ加えると、設定の違いがここに出ます。</translation>
    </message>
    <message>
        <source>All settings are the same.</source>
        <translation>設定はすべて同じです。</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>設定の違い</translation>
    </message>
    <message>
        <source>The settings are the same; only the seed differs.</source>
        <translation>設定は同じです。違うのは乱数の種だけです。</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Folders of finished runs</source>
        <translation>終わった実験のフォルダー</translation>
    </message>
    <message>
        <source>Save the comparison</source>
        <translation>比較を保存</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>%1 に書き込めません。</translation>
    </message>
    <message numerus="yes">
        <source>%n finished runs</source>
        <translation>
            <numerusform>終わった実験%n件の比較</numerusform>
        </translation>
    </message>
    <message>
        <source>Seconds are virtual time (simulation).</source>
        <translation>秒は仮想時間（シミュレーション）です。</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between scenarios</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>.</source>
        <comment>after scenarios</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>Here runs that are over stand side by side, whatever their scenarios: one chart, one table, and what differs in their settings. Drop their folders on the window, or choose them.</source>
        <translation>終わった実験を、条件が違っていても並べて比べられます。1つのグラフと1つの表に、設定の違いが付きます。実験フォルダーをこのウィンドウにドロップするか、選んでください。</translation>
    </message>
    <message>
        <source>Add runs…</source>
        <translation>実験を追加…</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>表示</translation>
    </message>
    <message>
        <source>Training loss</source>
        <translation>誤差</translation>
    </message>
    <message>
        <source>Model divergence</source>
        <translation>モデルのばらつき</translation>
    </message>
    <message>
        <source>over</source>
        <translation>横軸</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>送ったデータ量</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>学習回数</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>周回</translation>
    </message>
    <message>
        <source>Logarithmic</source>
        <translation>対数目盛</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>書き出す</translation>
    </message>
    <message>
        <source>Picture (PNG)…</source>
        <translation>図（PNG）…</translation>
    </message>
    <message>
        <source>Picture (SVG)…</source>
        <translation>図（SVG）…</translation>
    </message>
    <message>
        <source>Picture (PDF)…</source>
        <translation>図（PDF）…</translation>
    </message>
    <message>
        <source>Copy as picture</source>
        <translation>画像としてコピー</translation>
    </message>
    <message>
        <source>What came of them</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>Remove from here</source>
        <translation>ここから外す</translation>
    </message>
    <message>
        <source>Puts more runs beside these; several folders can be chosen at once. Folders of races and searches bring all their runs.</source>
        <translation>並べる実験を増やします。フォルダーは一度にいくつでも選べます。方式比較や探索のフォルダーなら、その中の実験がすべて加わります。</translation>
    </message>
    <message>
        <source>What the chart shows of each run. The thick line is smoothed; what was measured stands pale behind it.</source>
        <translation>グラフに何を描くかを選びます。太い線はならしたもので、測ったままの値は後ろに薄く出ます。</translation>
    </message>
    <message>
        <source>What the chart goes by. Time shows who is fast, data sent who is thrifty, steps and epochs who learns most from each.</source>
        <translation>グラフの横軸を選びます。時間なら速さ、送ったデータ量なら通信の少なさ、学習回数と周回なら学びの効率が分かります。</translation>
    </message>
    <message>
        <source>Equal ways along the axis are equal factors. So a long run does not squeeze the others.</source>
        <translation>横軸の同じ幅が、同じ倍率になります。長い実験があっても、ほかの線がつぶれません。</translation>
    </message>
    <message>
        <source>Saves or copies the chart. Nothing leaves this PC by itself.</source>
        <translation>グラフを保存、またはコピーします。ひとりでにPCの外へ出ることはありません。</translation>
    </message>
    <message>
        <source>Takes the selected run out of the comparison; the Delete key does the same. Its folder stays as it is.</source>
        <translation>選んだ実験を比較から外します。Deleteキーでも外せます。フォルダーはそのまま残ります。</translation>
    </message>
    <message>
        <source>One row for each run, with the measures of a race. A double click opens the run in Results.</source>
        <translation>1行が1つの実験で、方式比較と同じ項目が並びます。ダブルクリックすると、結果のページで開きます。</translation>
    </message>
    <message>
        <source>The settings that are not the same in all runs. A dash says that a setting plays no part there.</source>
        <translation>すべての実験で同じではない設定です。「–」は、その実験では使わない設定です。</translation>
    </message>
    <message>
        <source>Chart of the finished runs</source>
        <translation>終わった実験のグラフ</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>フォルダー</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FinishedRunsTr</name>
    <message>
        <source>all</source>
        <translation>すべて</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a setting</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between settings</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>how a run ended, and how long it was</extracomment>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>without end</source>
        <translation>無制限</translation>
    </message>
</context>
<context>
    <name>gossip::ui::FormatTr</name>
    <message>
        <source>running</source>
        <translation>稼働中</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>低速</translation>
    </message>
    <message>
        <source>down</source>
        <translation>故障中</translation>
    </message>
    <message>
        <source>coming back</source>
        <translation>復帰中</translation>
    </message>
    <message>
        <source>diverged</source>
        <translation>発散</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>待ち</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>一時停止</translation>
    </message>
    <message>
        <source>ending</source>
        <translation>終えています</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>終了</translation>
    </message>
    <message>
        <source>ended by hand</source>
        <translation>手動で終了</translation>
    </message>
    <message>
        <source>stood still</source>
        <translation>停止（続行不可）</translation>
    </message>
    <message>
        <source>broke off</source>
        <translation>途中で停止</translation>
    </message>
    <message>
        <source>the server</source>
        <translation>中央サーバー</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <extracomment>%1 is a worker&apos;s name, %n how many others are with it</extracomment>
        <translation>
            <numerusform>%1ほか%n台</numerusform>
        </translation>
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
        <translation>乱数の種 %1</translation>
    </message>
    <message>
        <source>Plant %1</source>
        <translation>%1工場</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a score</comment>
        <extracomment>%1 is the name of a metric, %2 its value</extracomment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Separate models, mean %1</source>
        <translation>個別モデルの%1の平均</translation>
    </message>
    <message>
        <source>Mean model, %1</source>
        <translation>統合モデルの%1</translation>
    </message>
    <message>
        <source>This PC&apos;s data, %1</source>
        <translation>このPCのデータでの%1</translation>
    </message>
    <message>
        <source>This PC&apos;s data, mean %1</source>
        <translation>このPCのデータでの%1（平均）</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a target and its metric</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 (synthetic data)</source>
        <translation>%1（合成データ）</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %Ln tests</source>
        <extracomment>%1 is an accuracy&apos;s name, %n on how many images, or rows of a table, it was measured</extracomment>
        <translation>
            <numerusform>%1（%Ln件）</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::GroupsTextTr</name>
    <message>
        <source>“%1” cannot be read. Write a name, a colon and numbers, like A: 0-3; B: 4-7.</source>
        <translation>「%1」を読み取れません。名前、コロン、番号の順に A: 0-3; B: 4-7 のように書いてください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::GuessHistogram</name>
    <message>
        <source>Number of pupils by their guess [%]</source>
        <translation>予想 [%] ごとの人数</translation>
    </message>
    <message>
        <source>Number of pupils by their answer</source>
        <translation>答えごとの人数</translation>
    </message>
    <message>
        <source>Measured: %1</source>
        <translation>結果：%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::GuessMark</name>
    <message>
        <source>Your guess</source>
        <translation>予想</translation>
    </message>
    <message>
        <source>Your guess: %1</source>
        <translation>予想：%1</translation>
    </message>
    <message>
        <source>Measured: %1</source>
        <translation>結果：%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::HelpDialogsTr</name>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>About Gossip Lab</source>
        <translation>Gossip Lab について</translation>
    </message>
    <message>
        <source>Free software, GNU General Public License 3 or later.</source>
        <translation>フリーソフトウェア（GNU General Public License 3 以降）。</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>キー操作</translation>
    </message>
    <message>
        <source>The six pages</source>
        <translation>6つのページ</translation>
    </message>
    <message>
        <source>On the map: arrows</source>
        <translation>やり取りの図：矢印</translation>
    </message>
    <message>
        <source>Select a worker</source>
        <translation>計算機を選ぶ</translation>
    </message>
    <message>
        <source>On the map: K, L, X, R</source>
        <translation>やり取りの図：K, L, X, R</translation>
    </message>
    <message>
        <source>Crash, slow down, cut the line, bring back</source>
        <translation>故障・低速・回線断・復帰</translation>
    </message>
    <message>
        <source>On the map: Shift or Ctrl with arrows</source>
        <translation>やり取りの図：Shift／Ctrl＋矢印</translation>
    </message>
    <message>
        <source>Select several, move them</source>
        <translation>複数を選ぶ／動かす</translation>
    </message>
    <message>
        <source>On the map: I, D, H</source>
        <translation>やり取りの図：I, D, H</translation>
    </message>
    <message>
        <source>Cut off alone, send broken data, restore the line</source>
        <translation>切り離す・壊れたデータを送る・回線を復旧</translation>
    </message>
    <message>
        <source>On the map: Shift+drag</source>
        <translation>やり取りの図：Shift＋ドラッグ</translation>
    </message>
    <message>
        <source>Cut the links that the line crosses</source>
        <translation>線が横切る回線を切る</translation>
    </message>
    <message>
        <source>On the map: Alt+drag, E, N</source>
        <translation>やり取りの図：Alt＋ドラッグ, E, N</translation>
    </message>
    <message>
        <source>Before a run: change links</source>
        <translation>実験の前につなぎ方を変える</translation>
    </message>
    <message>
        <source>On the timeline: arrows, with Ctrl</source>
        <translation>タイムライン：矢印／Ctrl＋矢印</translation>
    </message>
    <message>
        <source>Select an entry, move it</source>
        <translation>項目を選ぶ／動かす</translation>
    </message>
    <message>
        <source>On the timeline: Enter, Delete, Insert</source>
        <translation>タイムライン：Enter, Delete, Insert</translation>
    </message>
    <message>
        <source>Edit, delete, add an entry</source>
        <translation>編集・削除・追加</translation>
    </message>
    <message>
        <source>See how many machines train one network by telling each other now and then what they know, without a center and without waiting.

Nothing leaves this PC: no pictures, no models, no usage data. Only in a cluster that you make yourself do models travel, between its PCs. Model parameters can reveal information about the data; there is no differential privacy.</source>
        <translation>たくさんの計算機が、中央の管理なしに、だれも待たずに、ときどき教え合って1つのネットワークを育てる様子を見るためのソフトです。

画像も、モデルも、使い方の記録も、このPCの外に出ません。自分で複数台のPCをつないだときだけ、その間でモデルを送ります。モデルのパラメータからデータの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportAssignmentModel</name>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>Plant</source>
        <translation>工場</translation>
    </message>
    <message>
        <source>Where it went</source>
        <translation>行き先</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>理由</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportAssignments</name>
    <message>
        <source>%1 of %2</source>
        <translation>%2件中%1件</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>%1 に書き込めません：%2。</translation>
    </message>
    <message>
        <source>where each one went.csv</source>
        <translation>行き先の一覧.csv</translation>
    </message>
    <message>
        <source>Tables (*.csv)</source>
        <translation>表 (*.csv)</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>Where did each one go?</source>
        <translation>それぞれの行き先</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Find a file, class or reason</source>
        <translation>ファイル、種類、理由を検索</translation>
    </message>
    <message>
        <source>Where each one went</source>
        <translation>それぞれの行き先の一覧</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Take back</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Uses again what was left out by hand.</source>
        <translation>手で除外したものをまた使います。</translation>
    </message>
    <message>
        <source>Save as CSV…</source>
        <translation>CSVで保存…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportClassModel</name>
    <message>
        <source>Left out: %1</source>
        <translation>除外：%1</translation>
    </message>
    <message>
        <source>%1 for learning, %2 held back for testing</source>
        <translation>学習用 %1、テスト用 %2</translation>
    </message>
    <message>
        <source>%1 left out</source>
        <translation>除外 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>種類</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>行</translation>
    </message>
    <message>
        <source>Pictures</source>
        <translation>画像</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>例</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportClasses</name>
    <message>
        <source>Merge classes</source>
        <translation>種類をまとめる</translation>
    </message>
    <message>
        <source>Take classes apart</source>
        <translation>種類を分ける</translation>
    </message>
    <message>
        <source>Take a class in</source>
        <translation>種類を使う</translation>
    </message>
    <message>
        <source>Leave a class out</source>
        <translation>種類を除外</translation>
    </message>
    <message>
        <source>Rename a class</source>
        <translation>種類の名前の変更</translation>
    </message>
    <message>
        <source>OK or not OK</source>
        <translation>OKとNGの2つにする</translation>
    </message>
    <message>
        <source>Choose the good classes first.</source>
        <translation>先に良品の種類を選んでください。</translation>
    </message>
    <message>
        <source>OK: %1. Not OK: all others.</source>
        <translation>OK：%1。NG：ほかのすべて。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>%n class(es)</source>
        <translation>
            <numerusform>%n種類</numerusform>
        </translation>
    </message>
    <message>
        <source>solid: for learning, hatched: held back for testing</source>
        <translation>塗りつぶし：学習用、斜線：テスト用</translation>
    </message>
    <message>
        <source>Merge</source>
        <translation>まとめる</translation>
    </message>
    <message>
        <source>Makes one class of the chosen. Dropping one class on another does the same.</source>
        <translation>選んだ種類を1つにします。種類を別の種類の上にドロップしても同じです。</translation>
    </message>
    <message>
        <source>Take apart</source>
        <translation>分ける</translation>
    </message>
    <message>
        <source>See its pictures</source>
        <translation>画像を見る</translation>
    </message>
    <message>
        <source>Classes of these data</source>
        <translation>このデータの種類</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportColumnModel</name>
    <message>
        <source>number</source>
        <translation>数値</translation>
    </message>
    <message>
        <source>words</source>
        <translation>語句</translation>
    </message>
    <message>
        <source>the class</source>
        <translation>種類（当てる対象）</translation>
    </message>
    <message>
        <source>file name</source>
        <translation>ファイル名</translation>
    </message>
    <message>
        <source>plant or lot</source>
        <translation>工場・ロット</translation>
    </message>
    <message>
        <source>learning or test</source>
        <translation>学習用・テスト用の別</translation>
    </message>
    <message>
        <source>left out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Taken for</source>
        <translation>役割</translation>
    </message>
    <message>
        <source>%1 different</source>
        <translation>%1通り</translation>
    </message>
    <message>
        <source>%1 empty, %2</source>
        <translation>空欄 %1、%2</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>値</translation>
    </message>
    <message>
        <source>First rows</source>
        <translation>最初の行</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportColumns</name>
    <message numerus="yes">
        <source>%n column(s)</source>
        <translation>
            <numerusform>%n列</numerusform>
        </translation>
    </message>
    <message>
        <source>This is the class</source>
        <translation>当てる対象にする</translation>
    </message>
    <message>
        <source>This is the plant or lot</source>
        <translation>工場・ロットにする</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Learn from it</source>
        <translation>学習に使う</translation>
    </message>
    <message>
        <source>Columns of this table</source>
        <translation>この表の列</translation>
    </message>
    <message>
        <source>Class: %1</source>
        <translation>当てる対象：%1</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>Read it differently</source>
        <translation>読み方を変える</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportImages</name>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message numerus="yes">
        <source>%n picture(s) chosen</source>
        <translation>
            <numerusform>%n枚を選択中</numerusform>
        </translation>
    </message>
    <message>
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Leaves the chosen pictures out for good (Del). The files stay as they are.</source>
        <translation>選んだ画像を今後も除外します（Delキー）。ファイルは変わりません。</translation>
    </message>
    <message>
        <source>Pictures</source>
        <translation>画像</translation>
    </message>
    <message>
        <source>How different two pictures may be</source>
        <translation>2枚の違いの許容範囲</translation>
    </message>
    <message>
        <source>How different they may be</source>
        <translation>違いの許容範囲</translation>
    </message>
    <message numerus="yes">
        <source>%n pair(s) that look alike</source>
        <translation>
            <numerusform>よく似た画像 %n組</numerusform>
        </translation>
    </message>
    <message>
        <source>The most alike come first. Pictures of one part look alike, too: choose what is one and the same picture and leave one of them out.</source>
        <translation>似ている順に並んでいます。同じ部品を写した別の画像も似て見えます。同じ画像だと分かったものだけ、片方を選んで除外してください。</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n picture(s)</source>
        <translation>
            <numerusform>%1：%n枚</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportLevels</name>
    <message>
        <source>Site</source>
        <translation>拠点</translation>
    </message>
    <message>
        <source>Split</source>
        <translation>分割</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>部品</translation>
    </message>
    <message>
        <source>Ignore</source>
        <translation>無視</translation>
    </message>
    <message>
        <source>Each of these folders is a site, such as a factory. Each site becomes one worker.</source>
        <translation>この階層のフォルダーは、工場などの拠点です。拠点ごとにワーカーが1台できます。</translation>
    </message>
    <message>
        <source>These folders divide the images into training, validation and test data. Their names say which.</source>
        <translation>この階層のフォルダーは、画像を学習データ、検証データ、テストデータに分けます。どれに当たるかはフォルダー名で決まります。</translation>
    </message>
    <message>
        <source>Each of these folders is a class. The model learns to tell them apart.</source>
        <translation>この階層のフォルダーはクラスです。モデルはその見分け方を学習します。</translation>
    </message>
    <message>
        <source>Each of these folders is one part, lot or day. Its images stay together in one split.</source>
        <translation>この階層のフォルダーは、1つの部品、ロット、または日付です。その中の画像は、学習用とテスト用に分かれないようにします。</translation>
    </message>
    <message>
        <source>The names of these folders mean nothing. The images in them are still used.</source>
        <translation>この階層のフォルダー名は使いません。中の画像は使います。</translation>
    </message>
    <message>
        <source>Level %1: %2</source>
        <translation>階層%1：%2</translation>
    </message>
    <message>
        <source>Are these folders really classes? They may be dates, lots, sites, cameras or parts of a dataset for object detection.</source>
        <translation>これらのフォルダーはクラスですか。日付、ロット、拠点、カメラ、または物体検出用データセットの一部の可能性があります。</translation>
    </message>
    <message>
        <source>These folders can be read in several ways. Which is right?</source>
        <translation>このフォルダー構成には複数の解釈があります。正しいものを選んでください。</translation>
    </message>
    <message>
        <source>%1: the classes are %2</source>
        <translation>%1：クラスは %2</translation>
    </message>
    <message>
        <source>Gives the folder levels these roles. You can still change each of them.</source>
        <translation>各階層にこの役割を設定します。あとから個別に変更できます。</translation>
    </message>
    <message>
        <source>What the folders stand for</source>
        <translation>フォルダーの役割</translation>
    </message>
    <message>
        <source>Use the proposed roles</source>
        <translation>提案された役割に戻す</translation>
    </message>
    <message>
        <source>Discards your roles and your pattern. The program proposes them again from the names.</source>
        <translation>指定した役割とパターンを取り消します。名前をもとに、あらためて提案します。</translation>
    </message>
    <message>
        <source>Class in the file name</source>
        <translation>ファイル名の中のクラス</translation>
    </message>
    <message>
        <source>A regular expression whose one group is the class. For example, ^([^_]+)_ finds dent in dent_0012.png.</source>
        <translation>クラスを取り出すグループを1つ含む正規表現です。たとえば ^([^_]+)_ は、dent_0012.png から dent を取り出します。</translation>
    </message>
    <message>
        <source>Folder roles</source>
        <translation>フォルダーの役割</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportNotice</name>
    <message>
        <source>Looking through %1</source>
        <translation>%1 を調べています</translation>
    </message>
    <message>
        <source>Everything stays on this PC.</source>
        <translation>データはこのPCの外に出ません。</translation>
    </message>
    <message>
        <source>%1 is no longer there.</source>
        <translation>%1 が見つかりません。</translation>
    </message>
    <message>
        <source>It may have been moved, or its drive is not connected. Find it, and everything that you decided about it counts again.</source>
        <translation>移動したか、ドライブがつながっていないようです。場所を指定すると、これまでに決めた設定がそのまま使えます。</translation>
    </message>
    <message>
        <source>Nothing can be learnt from %1 yet.</source>
        <translation>%1 からは、まだ学習できません。</translation>
    </message>
    <message>
        <source>Drop a folder with your own pictures here.</source>
        <translation>自分の画像のフォルダーをここにドロップしてください。</translation>
    </message>
    <message>
        <source>One folder for each class is enough: OK, scratch, dent. Folders of plants or days above them, lists, tables (CSV, Excel) and archives are understood, too. Everything is only read, and stays on this PC. A model that you share can reveal information about the data; there is no differential privacy.</source>
        <translation>「OK」「キズ」「へこみ」のように、種類ごとにフォルダーを分けるだけで使えます。その上に工場や日付のフォルダーがあっても、一覧、表（CSV、Excel）、アーカイブでもかまいません。読み取るだけで、このPCの外には出ません。ただし、モデルを共有すると、データの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>About %1 left. Everything stays on this PC.</source>
        <translation>残り約 %1。データはこのPCの外に出ません。</translation>
    </message>
    <message>
        <source>Progress of looking</source>
        <translation>調べた割合</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選ぶ…</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>ファイルを選ぶ…</translation>
    </message>
    <message>
        <source>Find it…</source>
        <translation>場所を指定…</translation>
    </message>
    <message>
        <source>Look again</source>
        <translation>もう一度調べる</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Almost done. Everything stays on this PC.</source>
        <translation>まもなく終わります。データはこのPCの外に出ません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportPage</name>
    <message>
        <source>These data are still being looked through. Learning can begin after that.</source>
        <translation>データを調べています。終わると学習を始められます。</translation>
    </message>
    <message>
        <source>Own data</source>
        <translation>自分のデータ</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>除外</translation>
    </message>
    <message>
        <source>Take back</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Choose a folder with pictures</source>
        <translation>画像のフォルダーを選ぶ</translation>
    </message>
    <message>
        <source>Choose an archive, list or table</source>
        <translation>アーカイブ、一覧、表を選ぶ</translation>
    </message>
    <message>
        <source>Archives, lists and tables (*.zip *.tar *.tar.gz *.tgz *.csv *.tsv *.txt *.dat *.log *.xlsx *.xlsm);;All files (*)</source>
        <translation>アーカイブ、一覧、表 (*.zip *.tar *.tar.gz *.tgz *.csv *.tsv *.txt *.dat *.log *.xlsx *.xlsm);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Where are these data now?</source>
        <translation>このデータは今どこにありますか</translation>
    </message>
    <message>
        <source>%1 rows</source>
        <translation>%1行</translation>
    </message>
    <message>
        <source>%1 pictures</source>
        <translation>%1枚</translation>
    </message>
    <message numerus="yes">
        <source>%n class(es)</source>
        <translation>
            <numerusform>%n種類</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n plant(s)</source>
        <translation>
            <numerusform>%n工場</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2画素</translation>
    </message>
    <message numerus="yes">
        <source>%n other size(s)</source>
        <translation>
            <numerusform>ほか%n種の大きさ</numerusform>
        </translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Everything is only read, and stays on this PC.</source>
        <translation>読み取るだけで、このPCの外には出ません。</translation>
    </message>
    <message numerus="yes">
        <source>%n other file(s) passed over</source>
        <translation>
            <numerusform>ほかの%n個のファイルは対象外</numerusform>
        </translation>
    </message>
    <message>
        <source>Larger image size</source>
        <translation>画像を大きくする</translation>
    </message>
    <message>
        <source>Looking at them in the new way</source>
        <translation>新しい設定で調べています</translation>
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
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>To the form of the scenario, which stays as it was</source>
        <translation>実験条件の画面へ（内容はそのまま）</translation>
    </message>
    <message>
        <source>Progress of looking</source>
        <translation>調べた割合</translation>
    </message>
    <message>
        <source>Where did each one go?</source>
        <translation>それぞれの行き先</translation>
    </message>
    <message>
        <source>Other data</source>
        <translation>別のデータ</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>フォルダーを選ぶ…</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>ファイルを選ぶ…</translation>
    </message>
    <message>
        <source>Look again</source>
        <translation>もう一度調べる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportProposal</name>
    <message>
        <source>%1 (proposed)</source>
        <translation>%1（提案）</translation>
    </message>
    <message>
        <source>as proposed</source>
        <translation>提案のとおり</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1. Each plant&apos;s machines learn from that plant&apos;s own data and no others.</source>
        <translation>%1。各工場の計算機は、その工場のデータだけで学習します。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>How they will learn</source>
        <translation>学習のしかた</translation>
    </message>
    <message>
        <source>Vary the pictures when learning</source>
        <translation>学習時に画像に変化を付ける</translation>
    </message>
    <message>
        <source>Picture size</source>
        <translation>画像の大きさ</translation>
    </message>
    <message>
        <source>Is gossip worth it? Run the study</source>
        <translation>ゴシップ方式の効果を検証する</translation>
    </message>
    <message>
        <source>Train only once  F5</source>
        <translation>1回だけ学習する  F5</translation>
    </message>
    <message>
        <source>All settings…</source>
        <translation>すべての設定…</translation>
    </message>
    <message>
        <source>Another picture</source>
        <translation>別の画像</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportSampleTr</name>
    <message>
        <source>for learning</source>
        <translation>学習用</translation>
    </message>
    <message>
        <source>for validation</source>
        <translation>検証用</translation>
    </message>
    <message>
        <source>for testing</source>
        <translation>テスト用</translation>
    </message>
    <message>
        <source>left out</source>
        <translation>除外</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportSession</name>
    <message>
        <source>Look again</source>
        <translation>もう一度調べる</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportSplit</name>
    <message numerus="yes">
        <source>%n part(s) found: %1</source>
        <translation>
            <numerusform>%n個のまとまり：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>The rows are split by time: the earliest are for training and the latest for testing.</source>
        <translation>行を時間で分割します。古い行は学習用、新しい行はテスト用です。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>(%n name(s) without one)</source>
        <translation>
            <numerusform>（%n個の名前はどれにも当てはまりません）</numerusform>
        </translation>
    </message>
    <message>
        <source>Pictures of one part or lot stay on one side. So the test shows what the network makes of parts that it has never seen.</source>
        <translation>同じ部品やロットの画像は、必ず片側にそろえます。だから確認では、まだ見たことのない部品をどう判定するかが分かります。</translation>
    </message>
    <message>
        <source>Several pictures of the same part? If some are learnt and others tested, the test only shows that the network remembers the part. Then keep groups together.</source>
        <translation>同じ部品の画像が何枚もありますか。一部で学習し残りで確認すると、部品を覚えているだけでも正解になります。その場合は「部品ごとにまとめる」を選んでください。</translation>
    </message>
    <message>
        <source>A pattern with one pair of brackets finds the part in a file&apos;s name: with %1, &quot;LOT12_0007.jpg&quot; is of part LOT12.</source>
        <translation>かっこを1組含むパターンで、ファイル名から部品を見分けます。%1 なら「LOT12_0007.jpg」は LOT12 の画像です。</translation>
    </message>
    <message>
        <source>%1 for learning, %2 held back for testing</source>
        <translation>学習用 %1、テスト用 %2</translation>
    </message>
    <message>
        <source>%1 for learning, %2 for validation, %3 held back for testing</source>
        <translation>学習用 %1、検証用 %2、テスト用 %3</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>変更…</translation>
    </message>
    <message>
        <source>A part counts as defective from a defect probability of 50 %.</source>
        <translation>不良の確率が50 %以上のものを不良品と判定します。</translation>
    </message>
    <message>
        <source>With %1 defects and as many good pieces, a better threshold could be chosen.</source>
        <translation>不良品と良品が%1個ずつあれば、もっとよいしきい値を選べます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ImportWarnings</name>
    <message>
        <source>Nothing stands out: no unreadable files, copies or classes too small.</source>
        <translation>気になる点はありません。読めないファイル、重複、少なすぎる種類は見つかりませんでした。</translation>
    </message>
    <message>
        <source>Before you learn from these</source>
        <translation>学習の前に確認してください</translation>
    </message>
    <message>
        <source>Serious: %1</source>
        <translation>重要：%1</translation>
    </message>
    <message>
        <source>Original (%1)</source>
        <translation>元の画像（%1）</translation>
    </message>
    <message>
        <source>Model input (%1 × %2)</source>
        <translation>モデルへの入力（%1 × %2）</translation>
    </message>
    <message>
        <source>The square magnifies the place where shrinking loses the most detail.</source>
        <translation>四角い枠は、縮小で細部が最も失われる場所の拡大です。</translation>
    </message>
    <message>
        <source>Use %1 × %2 pixels</source>
        <translation>%1 × %2 画素にする</translation>
    </message>
    <message>
        <source>Reads the images again at this size, so that smaller defects stay visible. Training takes longer and needs more memory.</source>
        <translation>小さい欠陥も残るように、このサイズで画像を読み込み直します。学習時間とメモリ使用量は増えます。</translation>
    </message>
    <message>
        <source>Training takes about %1 times as long.</source>
        <translation>学習時間は約%1倍になります</translation>
    </message>
    <message>
        <source>Leave them out for good</source>
        <translation>今後も除外</translation>
    </message>
    <message>
        <source>Leaves these files out from now on. The files themselves stay as they are.</source>
        <translation>これらのファイルを今後は使いません。ファイルそのものは変わりません。</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>見る</translation>
    </message>
    <message>
        <source>Shows what this sentence is about. Nothing is changed by it.</source>
        <translation>この文が指しているものを表示します。何も変わりません。</translation>
    </message>
    <message>
        <source>Show: %1</source>
        <translation>見る：%1</translation>
    </message>
    <message>
        <source>Look for near copies…</source>
        <translation>よく似た画像を探す…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::InitialValueBars</name>
    <message>
        <source>Numbers at the start</source>
        <translation>最初の数値</translation>
    </message>
    <message>
        <source>Mean %1</source>
        <translation>平均 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>drag a bar, or turn the wheel on it</source>
        <translation>棒をドラッグするか、ホイールを回して変更</translation>
    </message>
</context>
<context>
    <name>gossip::ui::InsightPanel</name>
    <message>
        <source>Why?</source>
        <translation>なぜ？</translation>
    </message>
    <message>
        <source>Disturb the run. Five seconds later it says here what has changed, with the measured numbers.</source>
        <translation>障害を試してください。5秒後に、何が変わったかを測定値とともにここに示します。</translation>
    </message>
    <message>
        <source>Why? What the numbers show</source>
        <translation>なぜ？ 数値が示すこと</translation>
    </message>
</context>
<context>
    <name>gossip::ui::InspectionPanel</name>
    <message>
        <source>%1
in use %2 to %3</source>
        <extracomment>%1 is a rate that was measured, %2 and %3 the limits between which the true one lies</extracomment>
        <translation>%1
運用では%2～%3</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>a count and of how many</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Good class</source>
        <translation>良品の種類</translation>
    </message>
    <message>
        <source>Once the model has been evaluated, missed defects and false alarms stand here.</source>
        <translation>モデルを測ると、見逃しと過検出がここに出ます。</translation>
    </message>
    <message>
        <source>Choose the class that is no defect: then missed defects and false alarms stand here.</source>
        <translation>不良ではない種類を選ぶと、見逃しと過検出がここに出ます。</translation>
    </message>
    <message>
        <source>Threshold: %1</source>
        <translation>判定しきい値：%1</translation>
    </message>
    <message>
        <source>Missed defects</source>
        <translation>見逃し</translation>
    </message>
    <message>
        <source>To look at again</source>
        <translation>再確認する個数</translation>
    </message>
    <message>
        <source>of 1,000 parts;
%1 of them defective</source>
        <translation>1,000個のうち
本当の不良は%1</translation>
    </message>
    <message>
        <source>False alarms</source>
        <translation>過検出</translation>
    </message>
    <message>
        <source>Good class:</source>
        <translation>良品の種類：</translation>
    </message>
    <message>
        <source>fewer misses</source>
        <translation>見逃しを減らす</translation>
    </message>
    <message>
        <source>fewer false alarms</source>
        <translation>過検出を減らす</translation>
    </message>
    <message>
        <source>No missed defects</source>
        <translation>見逃しゼロ</translation>
    </message>
    <message>
        <source>No missed defects (not attainable)</source>
        <translation>見逃しゼロ（達成できません）</translation>
    </message>
    <message>
        <source>Enter your prices to see what it costs.</source>
        <translation>単価を入力すると、費用を表示します。</translation>
    </message>
    <message>
        <source>Cost per year: %1 (today: %2)</source>
        <translation>年間費用：%1（現在：%2）</translation>
    </message>
    <message>
        <source>Cost per year: %1</source>
        <translation>年間費用：%1</translation>
    </message>
    <message>
        <source>Cost per 1,000 parts: %1</source>
        <translation>1,000個あたりの費用：%1</translation>
    </message>
    <message>
        <source>Cost per 1,000 parts, at the test set&apos;s defect rate: %1</source>
        <translation>1,000個あたりの費用：%1（テストデータの不良率で計算）</translation>
    </message>
    <message>
        <source>Cheapest</source>
        <translation>費用が最小</translation>
    </message>
    <message>
        <source>Balanced</source>
        <translation>両方を少なく</translation>
    </message>
    <message>
        <source>Class that is no defect</source>
        <translation>不良ではない種類</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>判定しきい値</translation>
    </message>
    <message>
        <source>Missed defects against false alarms</source>
        <translation>見逃しと過検出の関係</translation>
    </message>
    <message>
        <source>The class that is no defect; all others count as defects. The scenario keeps the choice, and it can be undone.</source>
        <translation>不良ではない種類です。ほかの種類はすべて不良として数えます。選んだ内容は実験条件に残り、元に戻せます。</translation>
    </message>
    <message>
        <source>Shows what each threshold leads to: the lower, the fewer defects pass; the further left, the fewer good pieces are sorted out. A click chooses the nearest threshold.</source>
        <translation>判定しきい値ごとの結果です。下ほど見逃しが少なく、左ほど過検出が少なくなります。クリックすると、いちばん近いしきい値を選びます。</translation>
    </message>
    <message>
        <source>A part is rejected if its defect probability reaches the threshold. A lower threshold misses fewer defects and rejects more good parts.</source>
        <translation>不良の確率が判定しきい値以上のものをNGと判定します。値を下げると、見逃しが減り、過検出が増えます。</translation>
    </message>
    <message>
        <source>Chooses the highest threshold that misses no defect of the validation set, or of the test set if there is no validation set. It is not attainable if that threshold rejects more than half of the good parts or still misses test defects.</source>
        <translation>検証データで見逃しが出ない、最も高い判定しきい値を選びます。検証データがなければテストデータを使います。その値で良品の半数超がNGになる場合や、テストデータで見逃しが残る場合は、達成できないと表示します。</translation>
    </message>
    <message>
        <source>Chooses the threshold at which mistakes cost least at your prices, or without prices the one with the lowest sum of both rates. It uses the validation set if there is one, and needs at least %1 defects and %1 good parts.</source>
        <translation>入力した単価で誤判定の費用が最小になる判定しきい値を選びます。単価がなければ、見逃し率と過検出率の和が最小になる値です。検証データがあればそれを使います。不良品と良品が%1個以上ずつ必要です。</translation>
    </message>
    <message>
        <source>Among the tests is no good piece, or no defect: nothing can be said.</source>
        <translation>テスト用データに良品か不良品のどちらかがないため、何も言えません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LayerBars</name>
    <message>
        <source>All values</source>
        <translation>すべての値</translation>
    </message>
    <message>
        <source>Layer %1</source>
        <translation>第%1層</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1: %2, %3 parameters</source>
        <translation>%1：%2（パラメータ%3個）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LearnPage</name>
    <message>
        <source>Learn by trying</source>
        <translation>試して学ぶ</translation>
    </message>
    <message>
        <source>Begin</source>
        <translation>はじめる</translation>
    </message>
    <message>
        <source>Begin: %1</source>
        <translation>はじめる：%1</translation>
    </message>
    <message>
        <source>About %1 min.</source>
        <translation>約%1分</translation>
    </message>
    <message>
        <source>Opens this lesson&apos;s first experiment on the page Run. What was open before comes back with undo.</source>
        <translation>この教材の最初の実験を［実験］のページで開きます。それまで開いていた実験条件は、「元に戻す」で戻ります。</translation>
    </message>
    <message>
        <source>Each step asks one question. Guess first, run the experiment, then see what was measured and why. The last step of each lesson is yours.</source>
        <translation>段階ごとに問いが1つあります。まず予想し、実験で確かめ、結果と理由を読みます。最後の段階では、ご自分で自由に試せます。</translation>
    </message>
    <message>
        <source>Further reading, opened in your web browser</source>
        <translation>参考文献（ウェブブラウザーで開きます）</translation>
    </message>
    <message>
        <source>Lessons of your own appear here, too. Drop their folders on this window to try them, or put them into %1 to keep them.</source>
        <translation>自作の教材もここに並びます。試すにはフォルダーをこの画面にドロップし、いつも使うには %1 に置いてください。</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>教材</translation>
    </message>
    <message>
        <source>For a class</source>
        <translation>授業で使う</translation>
    </message>
    <message>
        <source>Alone or in a class</source>
        <translation>ひとりで、または授業で</translation>
    </message>
    <message>
        <source>Lessons are gone through alone. For a class there are a locked window, worksheets, and everybody&apos;s guesses in one picture.</source>
        <translation>教材はひとりで進められます。授業用には、生徒用の画面、ワークシート、全員の予想のグラフがあります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LessonBar</name>
    <message>
        <source>Nothing was measured this time. Start again.</source>
        <translation>今回は測定できませんでした。［最初に戻す］でもう一度試せます。</translation>
    </message>
    <message>
        <source>Just as you guessed: %1.</source>
        <translation>予想どおり %1 でした。</translation>
    </message>
    <message numerus="yes">
        <source>%n point(s) lower than you guessed: %1, not %2.</source>
        <translation>
            <numerusform>予想より%nポイント低くなりました（予想 %2、結果 %1）。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n point(s) higher than you guessed: %1, not %2.</source>
        <translation>
            <numerusform>予想より%nポイント高くなりました（予想 %2、結果 %1）。</numerusform>
        </translation>
    </message>
    <message>
        <source>Run</source>
        <translation>実験を始める</translation>
    </message>
    <message>
        <source>To all lessons</source>
        <translation>教材の一覧へ</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>次の教材へ</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>最初に戻す</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答え</translation>
    </message>
    <message>
        <source>Measured: &quot;%1&quot;.</source>
        <translation>結果は「%1」でした。</translation>
    </message>
    <message>
        <source>Just as you guessed: &quot;%1&quot;.</source>
        <translation>予想どおり「%1」でした。</translation>
    </message>
    <message>
        <source>Measured: &quot;%1&quot;. You guessed: &quot;%2&quot;.</source>
        <translation>結果は「%1」でした（予想は「%2」）。</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>次へ</translation>
    </message>
    <message>
        <source>%1 Draw on the chart, from left to right, how the line will go. Then press [Run].</source>
        <translation>%1線がどう動くかをグラフに左から右へ描いて、［実験を始める］を押してください。</translation>
    </message>
    <message>
        <source> Chance alone moves this figure by some %1 points.</source>
        <translation>この値は、偶然だけでも%1ポイントほど変わります。</translation>
    </message>
    <message>
        <source>Next pupil</source>
        <translation>次の生徒へ</translation>
    </message>
    <message>
        <source>%1 Drag the mark to your guess, then press [Run].</source>
        <translation>%1印を予想の位置まで動かし、［実験を始める］を押してください。</translation>
    </message>
    <message>
        <source>Measured: %1, &quot;%2&quot;.</source>
        <translation>結果：%1（%2）</translation>
    </message>
    <message>
        <source>You had a hand in this run, so the lesson&apos;s reason may not fit it. For the reason, press [Start again] and let it run by itself.</source>
        <translation>この実験には手が加わったため、教材の説明が当てはまらないことがあります。説明を見るには、［最初に戻す］を押して、そのまま最後まで実験してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LessonLock</name>
    <message>
        <source>Your guesses are not handed in yet. Tell your teacher; it is tried again with every run. %1</source>
        <translation>予想はまだ提出されていません。先生に伝えてください。実験のたびに提出をやり直します。%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ListedValuesDialog</name>
    <message>
        <source>Classes and categories</source>
        <translation>クラスとカテゴリ</translation>
    </message>
    <message>
        <source>Every PC and every user of the model will see these names. Add those that occur only at other sites, one per line. Among categories, * stands for all other values, and the first one replaces empty cells.</source>
        <translation>これらの名前は、すべてのPCとモデルの利用者に見えます。ほかの拠点にしかない名前は、1行に1つずつ追加してください。カテゴリでは、* がその他のすべての値を表し、空のセルは先頭の値で補います。</translation>
    </message>
    <message>
        <source>Classes</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Share and start</source>
        <translation>共有して始める</translation>
    </message>
</context>
<context>
    <name>gossip::ui::LossChart</name>
    <message>
        <source>Training loss [nat]</source>
        <translation>誤差（損失関数）[nat]</translation>
    </message>
    <message>
        <source>Start the experiment and the training loss appears here.</source>
        <translation>実験を始めると、ここに誤差が出ます。</translation>
    </message>
    <message>
        <source>Nothing is learned here, so there is no training loss. Watch the model divergence.</source>
        <translation>ここでは学習しないので、誤差はありません。モデルのばらつきを見てください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MainWindow</name>
    <message>
        <source>The window was closed before &quot;%1&quot; was saved. The changes are still there.</source>
        <translation>「%1」を保存する前にウィンドウが閉じました。変更は残っています。</translation>
    </message>
    <message>
        <source>Bring them back</source>
        <translation>変更を復元する</translation>
    </message>
    <message>
        <source>Drop them</source>
        <translation>変更を捨てる</translation>
    </message>
    <message>
        <source>The run in %1 broke off. It can go on from its last saved state.</source>
        <translation>%1 に中断した実験があります。最後の途中保存から続けられます。</translation>
    </message>
    <message>
        <source>Go on with it</source>
        <translation>続きから再開</translation>
    </message>
    <message>
        <source>Leave it</source>
        <translation>そのままにする</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>コピーしました：%1</translation>
    </message>
    <message>
        <source>Copied: a command of %1 characters that repeats exactly this. Paste it into a terminal.</source>
        <translation>この実験をそのまま繰り返すコマンド（%1文字）をコピーしました。端末に貼り付けて実行できます。</translation>
    </message>
    <message>
        <source>A comparison is running. End it first; you can resume it later.</source>
        <translation>比較を実行中です。先に終えてください。あとで再開できます。</translation>
    </message>
    <message>
        <source>%1 Until that is mended nothing starts and nothing is saved.</source>
        <translation>%1 直すまで、開始も保存もできません。</translation>
    </message>
    <message>
        <source>Look at it</source>
        <translation>記録を見る</translation>
    </message>
    <message>
        <source>The recording in %1 broke off. The other PCs may be going on with the run.</source>
        <translation>%1 の記録は途中で止まりました。ほかのPCでは実験が続いている可能性があります。</translation>
    </message>
    <message>
        <source>Show the PCs</source>
        <translation>PCの一覧を見る</translation>
    </message>
    <message>
        <source>The run in %1 broke off before its state was saved. It can only start again.</source>
        <translation>%1 に中断した実験があります。途中保存の前に止まったため、最初からやり直すことしかできません。</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>最初からやり直す</translation>
    </message>
    <message>
        <source>End it and close</source>
        <translation>終えて閉じる</translation>
    </message>
    <message>
        <source>End it and learn</source>
        <translation>終えて学習を始める</translation>
    </message>
    <message>
        <source>End it and run the study</source>
        <translation>終えて効果検証を始める</translation>
    </message>
    <message>
        <source>Scenario of the study</source>
        <translation>効果検証の実験条件</translation>
    </message>
    <message>
        <source>A study is running. Wait until the study has finished, or cancel it.</source>
        <translation>効果検証を実行中です。終わるのを待つか、中断してください。</translation>
    </message>
    <message>
        <source>Where runs are written</source>
        <translation>実験を書くフォルダー</translation>
    </message>
    <message>
        <source>Show what to try</source>
        <translation>対処を表示</translation>
    </message>
    <message>
        <source>Copied: versions, this PC, the settings and the newest messages. No pictures, and no folders. Paste it where you ask for help.</source>
        <translation>コピーしました：バージョン、このPC、設定、最新のメッセージ。画像とフォルダー名は含みません。問い合わせの文面に貼り付けてください。</translation>
    </message>
    <message>
        <source>Make your guess first.</source>
        <translation>先に予想してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ManualControlsTr</name>
    <message>
        <source>On every page</source>
        <translation>どのページでも</translation>
    </message>
    <message>
        <source>Menus and keys</source>
        <translation>メニューとキー</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ManualTablesTr</name>
    <message>
        <source>usually %1</source>
        <translation>標準 %1</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>出典：%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>マニュアル</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Find in the manual</source>
        <translation>マニュアルを検索</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目次</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Forward</source>
        <translation>進む</translation>
    </message>
    <message>
        <source>Smaller</source>
        <translation>小さく</translation>
    </message>
    <message>
        <source>Larger</source>
        <translation>大きく</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MapLegend</name>
    <message>
        <source>Machines</source>
        <translation>計算機</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>通信</translation>
    </message>
    <message>
        <source>What the signs mean</source>
        <translation>記号の意味</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MapLegendTr</name>
    <message>
        <source>line cut</source>
        <translation>回線断</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未開始</translation>
    </message>
    <message>
        <source>sends broken data</source>
        <translation>壊れたデータを送信中</translation>
    </message>
    <message>
        <source>selected</source>
        <translation>選択中</translation>
    </message>
    <message>
        <source>server and the messages that wait there</source>
        <translation>中央サーバーと順番待ち</translation>
    </message>
    <message>
        <source>a model on its way</source>
        <translation>送信中のモデル</translation>
    </message>
    <message>
        <source>late, or sent again</source>
        <translation>遅れ・再送</translation>
    </message>
    <message>
        <source>stale: the sender has long learned on</source>
        <translation>古い情報（送り手は学習が進んだ）</translation>
    </message>
    <message>
        <source>request</source>
        <translation>要求</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>返答</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>消失</translation>
    </message>
    <message>
        <source>rejected by the receiver</source>
        <translation>受け取り拒否</translation>
    </message>
    <message>
        <source>running; filled up to its own accuracy</source>
        <translation>稼働中（手元の正解率まで塗る）</translation>
    </message>
    <message>
        <source>without pictures: its number, larger ones in a stronger colour</source>
        <translation>画像を使わないとき：持っている数値（大きいほど目立つ色）</translation>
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
    <name>gossip::ui::MetricCards</name>
    <message>
        <source>%1 alone %2</source>
        <translation>%1だけ %2</translation>
    </message>
    <message>
        <source>Goal %1</source>
        <translation>目標 %1</translation>
    </message>
    <message>
        <source>reached at %1</source>
        <translation>到達 %1</translation>
    </message>
    <message>
        <source>Lowest %1</source>
        <translation>最低 %1</translation>
    </message>
    <message>
        <source>Limit of one plant %1</source>
        <translation>1工場の上限 %1</translation>
    </message>
    <message>
        <source>Divergence of the models</source>
        <translation>モデルのばらつき</translation>
    </message>
    <message>
        <source>Distance to
their mean</source>
        <translation>平均からの
距離</translation>
    </message>
    <message>
        <source>%1 / %2</source>
        <comment>running of all workers</comment>
        <translation>%1 / %2 台</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>未開始</translation>
    </message>
    <message>
        <source>Line cut since %1</source>
        <translation>回線断 %1から</translation>
    </message>
    <message>
        <source>No exchange</source>
        <translation>情報交換なし</translation>
    </message>
    <message>
        <source>Lines in order</source>
        <translation>回線は正常</translation>
    </message>
    <message numerus="yes">
        <source>%n slow</source>
        <translation>
            <numerusform>低速%n台</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>%1が届かない</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>稼働</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>送信%1件</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>送ったデータ量</translation>
    </message>
    <message>
        <source>If all models were collected</source>
        <translation>全台を集めた場合（仮定）</translation>
    </message>
    <message>
        <source>Single lines disturbed</source>
        <translation>一部の回線に障害</translation>
    </message>
    <message numerus="yes">
        <source>%n alone
(%1–%2 %)</source>
        <extracomment>%1 and %2 are the lowest and highest accuracy</extracomment>
        <translation>
            <numerusform>%n台が孤立
（%1～%2 %）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n parts
(%1–%2 %)</source>
        <translation>
            <numerusform>%nつに分断
（%1～%2 %）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of all-reduce</source>
        <translation>全員同期の%1</translation>
    </message>
    <message>
        <source>%1 × all-reduce</source>
        <translation>全員同期の%1倍</translation>
    </message>
    <message>
        <source>%1, computed</source>
        <translation>計算値 %1</translation>
    </message>
    <message>
        <source>Workers&apos; models (mean)</source>
        <translation>手元のモデル（平均）</translation>
    </message>
    <message>
        <source>Mean of the numbers</source>
        <translation>数値の平均</translation>
    </message>
    <message>
        <source>Sum %1</source>
        <translation>合計 %1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MistakeGallery</name>
    <message>
        <source>%1, taken for %2</source>
        <extracomment>%1 is what an image shows, %2 what the model says that it is</extracomment>
        <translation>%1 を %2 と判定</translation>
    </message>
</context>
<context>
    <name>gossip::ui::MistakesPanel</name>
    <message>
        <source>%1
→ %2
%3</source>
        <extracomment>an image&apos;s label, what the model takes it for, and how sure it is</extracomment>
        <translation>%1
→ %2
%3</translation>
    </message>
    <message>
        <source>Take pictures back in</source>
        <translation>画像を戻す</translation>
    </message>
    <message>
        <source>Leave pictures out</source>
        <translation>画像の除外</translation>
    </message>
    <message>
        <source>What the model is surest of and still wrong about: the label, what it says instead, and how sure it is.</source>
        <translation>モデルが自信を持って間違えた画像です。上から、ラベル、モデルの答え、その自信の順です。</translation>
    </message>
    <message>
        <source>What the model is surest of and still wrong about. Look whether the label is right; what is left out is missing from the next run on.</source>
        <translation>モデルが自信を持って間違えた画像です。ラベルが正しいか見てください。除外した画像は、次の実験から使いません。</translation>
    </message>
    <message>
        <source>An opened folder holds figures, not answers. Start the run again to see its mistakes.</source>
        <translation>開いたフォルダーにあるのは記録だけで、1枚ごとの答えはありません。間違いを見るには、実験をもう一度始めてください。</translation>
    </message>
    <message>
        <source>Once the model has been evaluated, what it is surest of and still wrong about stands here.</source>
        <translation>モデルを測ると、自信を持って間違えた画像がここに出ます。</translation>
    </message>
    <message>
        <source>Take back in</source>
        <translation>戻す</translation>
    </message>
    <message>
        <source>Wrongly labelled: leave out</source>
        <translation>ラベルの誤り：除外する</translation>
    </message>
    <message>
        <source>%1 to %2 of %3</source>
        <translation>%3枚中 %1～%2</translation>
    </message>
    <message>
        <source>Surer ones</source>
        <translation>前へ</translation>
    </message>
    <message>
        <source>Further ones</source>
        <translation>次へ</translation>
    </message>
    <message>
        <source>Pictures that the model is sure of and wrong about</source>
        <translation>モデルが自信を持って間違えた画像</translation>
    </message>
    <message>
        <source>Test pictures that the model gets wrong, the surest answers first: below each stand its label, the answer and how sure the model is. Ctrl+click chooses several.</source>
        <translation>モデルが間違えたテスト用の画像を、自信の強い順に並べています。下にラベル、答え、自信の強さが出ます。Ctrl+クリックで複数を選べます。</translation>
    </message>
    <message>
        <source>Shows the page before. There the model is surer of its wrong answers.</source>
        <translation>前のページに戻ります。そちらのほうが、間違った答えへの自信が強いものです。</translation>
    </message>
    <message>
        <source>Shows the next page. There the model is less sure of its wrong answers.</source>
        <translation>次のページに進みます。間違った答えへの自信が、だんだん弱くなります。</translation>
    </message>
    <message>
        <source>Leaves the chosen pictures out because their label is wrong. The files stay as they are; the scenario remembers the names, and Edit ▸ Undo takes it back.</source>
        <translation>ラベルが誤っている画像を除外します。ファイルはそのまま残り、名前だけを実験条件が覚えます。［編集］▸［元に戻す］で取り消せます。</translation>
    </message>
    <message>
        <source>Show why</source>
        <translation>理由を見る</translation>
    </message>
    <message>
        <source>Shows what in the chosen picture speaks for the model&apos;s answer, or for any other class. A double click on the picture does the same.</source>
        <translation>選んだ画像のどこが判定の根拠になったかを示します。ほかの種類についても見られます。画像をダブルクリックしても同じです。</translation>
    </message>
    <message>
        <source>%1: %2 → %3, %4 sure
%5</source>
        <extracomment>a row of a table, its label, what the model takes it for, how sure it is, and what stands in the row</extracomment>
        <translation>%1：%2 → %3（確からしさ%4）
%5</translation>
    </message>
    <message>
        <source>The model gets every test right.</source>
        <translation>テスト用データはすべて正解です。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::Narrator</name>
    <message numerus="yes">
        <source>%n workers</source>
        <translation>
            <numerusform>%n台</numerusform>
        </translation>
    </message>
    <message>
        <source> and </source>
        <comment>between names of workers</comment>
        <translation>と</translation>
    </message>
    <message>
        <source>The data are being read.
The workers start by themselves as soon as they are there.</source>
        <translation>画像を読み込んでいます。
終わると、計算機が自動で学習を始めます。</translation>
    </message>
    <message numerus="yes">
        <source>%n workers are ready.</source>
        <translation>
            <numerusform>%n台の計算機が待っています。</numerusform>
        </translation>
    </message>
    <message>
        <source>Paused. Everything stands still.
Space goes on, F10 makes one step of every worker.</source>
        <translation>一時停止中です。
スペースキーで再開、F10で全台が1回だけ学習します。</translation>
    </message>
    <message>
        <source>%1 diverged and stopped.
The other %2 go on. A smaller learning rate helps.</source>
        <translation>%1の学習が発散しました。他の%2台は続いています。
学習率を下げると防げます。</translation>
    </message>
    <message>
        <source>The workers&apos; own models: %1 at the repair, now %2.</source>
        <translation>手元のモデルの平均は、復旧時%1、いま%2です。</translation>
    </message>
    <message>
        <source>The run is ending: last evaluation, files are written.</source>
        <translation>実験を終えています（最後の測定と記録）。</translation>
    </message>
    <message>
        <source>The run is over.</source>
        <translation>実験が終わりました。</translation>
    </message>
    <message>
        <source>The run is over, but the model has not learned.
[Results] says why and what to try.</source>
        <translation>実験は終わりましたが、モデルは学習できていません。
理由と対処は［結果］にあります。</translation>
    </message>
    <message>
        <source>Every worker is down. [Restore all] brings them back.</source>
        <translation>全台が故障中です。［すべて復旧］で元に戻ります。</translation>
    </message>
    <message>
        <source>Down: %1. The other %2 go on without waiting.</source>
        <translation>%1が故障中。残り%2台は止まらず学習中。</translation>
    </message>
    <message>
        <source>Slow: %1. Nobody waits for it.</source>
        <translation>%1が低速です。ほかの計算機は待ちません。</translation>
    </message>
    <message>
        <source>What it knew lives on in the others&apos; models.</source>
        <translation>学んだことは、ほかの計算機のモデルに残っています。</translation>
    </message>
    <message>
        <source>All is well. Try [Cut the line]:
what happens when the plants cannot reach each other?</source>
        <translation>順調です。［回線を切る］を押してみてください。
工場どうしがつながらないと、どうなるでしょう。</translation>
    </message>
    <message>
        <source>%1 of the messages get lost on their way.
Learning goes on with those that arrive.</source>
        <translation>情報の%1が途中で消えています。
届いた分だけで学習は続いています。</translation>
    </message>
    <message numerus="yes">
        <source>%n workers exchange their numbers now and then.</source>
        <translation>
            <numerusform>%n台が、ときどき数値を交換しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workers learn from their own pictures</source>
        <translation>
            <numerusform>%n台が自分の画像で学びながら、</numerusform>
        </translation>
    </message>
    <message>
        <source>and send their model to a random peer now and then.</source>
        <translation>ときどきモデルをほかの1台へ送っています。</translation>
    </message>
    <message>
        <source>and send their model to their peers in turn.</source>
        <translation>モデルをほかのPCへ順番に送っています。</translation>
    </message>
    <message>
        <source>The mean model has reached the goal of %1 at %2.</source>
        <translation>統合モデルが目標の%1に届きました（%2）。</translation>
    </message>
    <message>
        <source>Press [Start the run]: they learn and teach each other.</source>
        <translation>［実験を始める］を押すと、学びながら教え合います。</translation>
    </message>
    <message>
        <source>The run is over. %1: %2.</source>
        <translation>実験が終わりました。%1は%2です。</translation>
    </message>
    <message>
        <source>Nobody stops. Once joined, they recover in seconds.</source>
        <translation>学習は止まりません。つなげば数秒で戻ります（目安）。</translation>
    </message>
    <message>
        <source>The mean model beats the limit of one plant (%1).
Only models were sent, though they can reveal some data.</source>
        <translation>統合モデルが1工場の上限（%1）を超えました。
送ったのはモデルだけです（データ推測の余地はあります）。</translation>
    </message>
    <message>
        <source>Nobody can go on: every worker waits or is down.
Bring one back, restore the line, or end the run.</source>
        <translation>動ける計算機がありません：すべて待ちか故障中です。
1台を復帰させるか、回線を復旧してください。</translation>
    </message>
    <message>
        <source>All is well. Try [Cut the line]:
what happens when the halves cannot reach each other?</source>
        <translation>順調です。［回線を切る］を押してみてください。
半分ずつに分かれると、どうなるでしょう。</translation>
    </message>
    <message>
        <source>The line has been back for %1 s; all exchange again.</source>
        <translation>復旧から%1秒。全台がまた情報交換しています。</translation>
    </message>
    <message>
        <source>[Results] has the details and everything to take away.</source>
        <translation>［結果］で詳しく見て、持ち出せます。</translation>
    </message>
    <message>
        <source>The line has been cut for %1 s. %2</source>
        <translation>回線断から%1秒。%2</translation>
    </message>
    <message>
        <source>Who needs all the others waits until the line is back.</source>
        <translation>全台を待つ方式なので、復旧まで待ちます。</translation>
    </message>
    <message>
        <source>Every part comes to a mean of its own.</source>
        <translation>分かれたまま、別々の平均になります。</translation>
    </message>
    <message>
        <source>The two plants learn apart.</source>
        <translation>2つの工場は別々に学習中。</translation>
    </message>
    <message numerus="yes">
        <source>%n plants learn apart.</source>
        <translation>
            <numerusform>%nつの工場は別々に学習中。</numerusform>
        </translation>
    </message>
    <message>
        <source>Every worker learns alone.</source>
        <translation>全台が単独で学習中。</translation>
    </message>
    <message>
        <source>%1 learns alone.</source>
        <translation>%1は単独で学習中。</translation>
    </message>
    <message numerus="yes">
        <source>The workers learn in %n parts.</source>
        <translation>
            <numerusform>%n組に分かれて学習中。</numerusform>
        </translation>
    </message>
    <message>
        <source>One worker learns from all the data.</source>
        <translation>1台がすべてのデータで学習しています。</translation>
    </message>
    <message>
        <source>No exchange: every worker learns from its own data only.</source>
        <translation>情報交換なし。各計算機が自分のデータだけで学習中。</translation>
    </message>
    <message>
        <source>No exchange: every worker keeps its own numbers.</source>
        <translation>情報交換なし。各計算機は自分の数のままです。</translation>
    </message>
    <message>
        <source>This is the limit that sharing models aims at.</source>
        <translation>モデルを共有する方式が目指す上限です。</translation>
    </message>
    <message>
        <source>Their mean is a model that nobody could form.</source>
        <translation>平均したモデルは、実際にはだれも持てません。</translation>
    </message>
    <message>
        <source>Down: %1.</source>
        <translation>%1が故障中。</translation>
    </message>
    <message>
        <source>Slow: %1.</source>
        <translation>%1が低速。</translation>
    </message>
    <message>
        <source>Down: %1. The other %2 wait for it.</source>
        <translation>%1が故障中。残り%2台は復帰待ち。</translation>
    </message>
    <message>
        <source>Slow: %1. All others wait for it.</source>
        <translation>%1が低速。ほかの全台が待ちます。</translation>
    </message>
    <message>
        <source>and average their models in step, waiting for each other.</source>
        <translation>互いを待ち、そろってモデルを平均します。</translation>
    </message>
    <message>
        <source>Press [Start the run]: they average their numbers.</source>
        <translation>［実験を始める］を押すと、全台の数の平均を探します。</translation>
    </message>
    <message>
        <source>Press [Start the run]: each of them learns alone.</source>
        <translation>［実験を始める］を押すと、1台ずつ単独で学習します。</translation>
    </message>
    <message>
        <source>and exchange models with the server now and then.</source>
        <translation>ときどき中央サーバーと学習結果を交換します。</translation>
    </message>
    <message>
        <source>The run broke off at %1.
What was recorded until then is kept.</source>
        <translation>実験は%1で途切れました。
それまでの記録は残っています。</translation>
    </message>
    <message>
        <source>The line has been back for %1 s.</source>
        <translation>復旧から%1秒。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::NodeTableModel</name>
    <message>
        <source>%1 + server</source>
        <translation>%1＋サーバー</translation>
    </message>
    <message>
        <source>Name of the PC</source>
        <translation>PCの名前</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>計算機</translation>
    </message>
    <message>
        <source>Since last
heard</source>
        <translation>最後の
応答から</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>メモリ</translation>
    </message>
    <message>
        <source>Sent,
measured</source>
        <translation>通信量
（実測）</translation>
    </message>
    <message>
        <source>Sent,
modelled</source>
        <translation>通信量
（計算）</translation>
    </message>
    <message>
        <source>Sent for
watching</source>
        <translation>表示用の
通信量</translation>
    </message>
    <message>
        <source>Refused
messages</source>
        <translation>拒否した
通信</translation>
    </message>
</context>
<context>
    <name>gossip::ui::OngoingWork</name>
    <message>
        <source>A run is going on. End it?</source>
        <translation>実験が続いています。終えますか？</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>実験を続ける</translation>
    </message>
    <message>
        <source>A comparison is running. End it? You can resume it later.</source>
        <translation>比較を実行中です。終えますか？ あとで再開できます。</translation>
    </message>
    <message>
        <source>Keep comparing</source>
        <translation>比較を続ける</translation>
    </message>
    <message>
        <source>Gossip Lab</source>
        <translation>Gossip Lab</translation>
    </message>
    <message>
        <source>What it has done so far stays in its folder:
%1</source>
        <translation>ここまでの記録はフォルダーに残ります。
%1</translation>
    </message>
    <message>
        <source>End the recording here? The other PCs go on with the run.</source>
        <translation>ここでの記録を終えますか？ ほかのPCは実験を続けます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PageRail</name>
    <message>
        <source>Prepare</source>
        <translation>準備</translation>
    </message>
    <message>
        <source>Study</source>
        <translation>効果検証</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>実験</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>学ぶ</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ParallelCoordinatesTr</name>
    <message>
        <source>Colour: %1</source>
        <translation>色：%1</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>届かず</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ParetoFrontTr</name>
    <message>
        <source>Ringed: no other setting is better in time, traffic and accuracy at once.</source>
        <translation>丸で囲んだもの：時間・通信量・正解率のすべてで上回る設定がほかにありません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PredictionPanel</name>
    <message>
        <source>Try the model on</source>
        <translation>モデルを試す対象</translation>
    </message>
    <message>
        <source>Save the answers</source>
        <translation>判定を保存</translation>
    </message>
    <message>
        <source>CSV table (*.csv)</source>
        <translation>CSVの表 (*.csv)</translation>
    </message>
    <message>
        <source>test picture %1</source>
        <translation>テスト用画像 %1</translation>
    </message>
    <message>
        <source>The model of this moment is taken …</source>
        <translation>今の時点のモデルを取り出しています…</translation>
    </message>
    <message>
        <source>There is nothing in it that this model could take.</source>
        <translation>このモデルで判定できるものがありません。</translation>
    </message>
    <message>
        <source>%1 of %2 files</source>
        <translation>%2件中%1件</translation>
    </message>
    <message>
        <source>%1; %2 could not be read</source>
        <translation>%1（%2件は読めませんでした）</translation>
    </message>
    <message>
        <source>%1; files with a note in their first row: %2</source>
        <translation>%1、先頭の行に注記のあるファイル %2 件</translation>
    </message>
    <message>
        <source>%1; %2 with a warning</source>
        <translation>%1、警告あり %2 件</translation>
    </message>
    <message>
        <source>%1, %2 sure.</source>
        <translation>%1（確からしさ%2）</translation>
    </message>
    <message>
        <source>%1: %2 for a defect, the threshold is %3.</source>
        <extracomment>%1 is OK or NG; %2 how sure the model is that the piece is defective</extracomment>
        <translation>%1：不良の確からしさ%2、判定しきい値%3</translation>
    </message>
    <message>
        <source>The answers are in %1.</source>
        <translation>判定を%1に保存しました。</translation>
    </message>
    <message>
        <source>%1 cannot be written. Choose a folder that you may write to.</source>
        <translation>%1に書き込めません。書き込めるフォルダーを選んでください。</translation>
    </message>
    <message>
        <source>the answer</source>
        <translation>判定された種類</translation>
    </message>
    <message>
        <source>nothing: the picture alone</source>
        <translation>なし（画像だけ）</translation>
    </message>
    <message>
        <source>Drop pictures, a folder or a table here: the model says what they are.
It sees them as it saw those that it learnt from. They stay on this PC.</source>
        <translation>画像、フォルダー、表をここにドロップすると、モデルが判定します。
学習したときと同じ手順で読み込みます。データはこのPCの外に出ません。</translation>
    </message>
    <message>
        <source>Files…</source>
        <translation>ファイル…</translation>
    </message>
    <message>
        <source>Folder…</source>
        <translation>フォルダー…</translation>
    </message>
    <message>
        <source>Answers (CSV)…</source>
        <translation>判定（CSV）…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Show what speaks for</source>
        <translation>根拠を表示する種類</translation>
    </message>
    <message>
        <source>What the model says</source>
        <translation>モデルの判定</translation>
    </message>
    <message>
        <source>The picture as the model sees it</source>
        <translation>モデルから見た画像</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進み具合</translation>
    </message>
    <message>
        <source>Chooses pictures, an archive of pictures, or a table, and tries the model of this moment on them. Dropping them here does the same.</source>
        <translation>画像、画像の圧縮ファイル、または表を選び、今の時点のモデルで判定します。ここにドロップしても同じです。</translation>
    </message>
    <message>
        <source>Chooses a folder; every picture in it and below it is tried. What systems leave lying about is passed over.</source>
        <translation>フォルダーを選び、その中の画像を下の階層まですべて判定します。OSが残す不要なファイルは飛ばします。</translation>
    </message>
    <message>
        <source>Ends the trial. The answers so far stay.</source>
        <translation>判定を中止します。それまでの判定は残ります。</translation>
    </message>
    <message>
        <source>What the model says of each file. The chosen one is shown beside it.</source>
        <translation>ファイルごとのモデルの判定です。選んだものが横に表示されます。</translation>
    </message>
    <message>
        <source>The picture as the model sees it. What glows speaks for the class below: covered with the usual colour of the training pictures, it makes the model less sure. If the background glows, the model looks at the wrong thing.</source>
        <translation>モデルから見た画像です。光っている部分が、下で選んだ種類の根拠です。そこを学習用画像の平均の色で隠すと、モデルの確信が下がります。背景が光っていたら、モデルは見るべきでないところを見ています。</translation>
    </message>
    <message>
        <source>Saves all answers as a table that every spreadsheet opens. It says how sure the model is of each class.</source>
        <translation>すべての答えを、表計算ソフトで開ける表に保存します。種類ごとの確からしさも入ります。</translation>
    </message>
    <message>
        <source>Chooses the class for which the picture shows what speaks. That of the answer is shown first.</source>
        <translation>画像のどこが手がかりかを、どの種類について表示するか選びます。最初は、答えた種類です。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PredictionTableModel</name>
    <message>
        <source>%1, row %2</source>
        <translation>%1、%2行目</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>読めません</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>良否</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>Sure</source>
        <translation>確からしさ</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>備考</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PreparePage</name>
    <message>
        <source>%1 (changed)</source>
        <translation>%1（変更あり）</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>データ</translation>
    </message>
    <message>
        <source>Model and training</source>
        <translation>モデルと学習</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>計算機</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>学習方式</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>回線</translation>
    </message>
    <message>
        <source>End</source>
        <translation>終わり方</translation>
    </message>
    <message>
        <source>Evaluation</source>
        <translation>正解率の測り方</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>実験条件</translation>
    </message>
    <message>
        <source>Go to: %1</source>
        <translation>%1へ移動</translation>
    </message>
    <message>
        <source>Ready scenarios</source>
        <translation>用意された実験</translation>
    </message>
    <message>
        <source>Bring back my changes</source>
        <translation>変更を復元する</translation>
    </message>
    <message>
        <source>A run is going on. What you change here counts for the next run.</source>
        <translation>実験中です。ここでの変更は次の実験から使われます。</translation>
    </message>
    <message>
        <source>Save scenario…</source>
        <translation>実験条件を保存…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>探す</translation>
    </message>
    <message>
        <source>Find a scenario</source>
        <translation>実験条件を探す</translation>
    </message>
    <message>
        <source>Learn from your own data…</source>
        <translation>自分のデータで学習…</translation>
    </message>
    <message>
        <source>Back to your own data</source>
        <translation>自分のデータに戻る</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PreviewPanel</name>
    <message>
        <source>Who gets which pictures</source>
        <translation>どの計算機にどの画像を配るか</translation>
    </message>
    <message>
        <source>What follows</source>
        <translation>この条件から分かること</translation>
    </message>
    <message>
        <source>This scenario needs no pictures: every worker holds a row of numbers.</source>
        <translation>この実験に画像は要りません。各計算機が数の列を持ちます。</translation>
    </message>
    <message>
        <source>The picture appears once the data were loaded by a run.</source>
        <translation>実験でデータを読み込むと、ここに図が出ます。</translation>
    </message>
    <message>
        <source>One machine holds all pictures.</source>
        <translation>1台がすべての画像を持ちます。</translation>
    </message>
    <message>
        <source>Classes: %1.</source>
        <translation>種類：%1。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 Computed for equally large classes.</source>
        <translation>%1各種類が同じ枚数として計算しています。</translation>
    </message>
    <message>
        <source>The model has %1 parameters.</source>
        <translation>モデルの値（パラメータ）は%1個です。</translation>
    </message>
    <message>
        <source>Ease of spreading (spectral gap): after the run</source>
        <translation>広まりやすさ（スペクトルギャップ）：実験後に分かります</translation>
    </message>
    <message>
        <source>With so many workers it takes a while to compute; summary.json has it.</source>
        <translation>台数が多く、計算に時間がかかります。summary.json に記録されます。</translation>
    </message>
    <message>
        <source>Ease of spreading (spectral gap): %1</source>
        <translation>広まりやすさ（スペクトルギャップ）：%1</translation>
    </message>
    <message>
        <source>From 0 to 1, given by the topology. 1: after one round in which everybody averages with all neighbours, all agree.</source>
        <translation>つなぎ方で決まる0～1の値です。1なら、全員が隣と平均を1回とるだけで、全員の値がそろいます。</translation>
    </message>
    <message>
        <source>From 0 to 1, given by the topology. Differences halve in about %1 rounds in which everybody averages with all neighbours.</source>
        <translation>つなぎ方で決まる0～1の値です。全員が隣と平均をとることを約%1回くり返すと、ばらつきが半分になります。</translation>
    </message>
    <message>
        <source>Nobody sends anything.</source>
        <translation>何も送りません。</translation>
    </message>
    <message>
        <source>One message carries %1.</source>
        <translation>1回の送信量は%1です。</translation>
    </message>
    <message>
        <source>Expected: %1 messages in one step of all %2 workers, that is %3 for each.</source>
        <translation>見込み：%2台が1回学習するごとに%1件、1台あたり%3です。</translation>
    </message>
    <message>
        <source>In 1,000 steps of each worker: about %1.</source>
        <translation>各計算機が1,000回学習すると約%1です。</translation>
    </message>
    <message>
        <source>These pictures are not on this computer yet. %1</source>
        <translation>この画像はまだこのPCにありません。%1</translation>
    </message>
    <message>
        <source>Skew</source>
        <translation>偏り</translation>
    </message>
    <message>
        <source>Skew α: %1 (smaller is more skewed)</source>
        <translation>偏り α：%1（小さいほど強い）</translation>
    </message>
    <message>
        <source>Known once the data were looked through.</source>
        <translation>データを調べると分かります。</translation>
    </message>
    <message>
        <source>Drag a class to a worker: it alone holds it then. A click gives or takes it.</source>
        <translation>種類を計算機までドラッグすると、その計算機だけが持ちます。クリックで渡したり外したりできます。</translation>
    </message>
    <message>
        <source>Drag a class to a worker: it alone holds it then, or with Shift its whole plant. A click gives or takes it.</source>
        <translation>種類を計算機までドラッグすると、その計算機だけが持ちます。Shiftキーを押しながらなら、その工場全体が持ちます。クリックで渡したり外したりできます。</translation>
    </message>
    <message>
        <source>What was given by hand leaves the plant that it comes from.</source>
        <translation>手で渡した種類の画像は、元の工場の外に出ます。</translation>
    </message>
    <message>
        <source>Take back what was given by hand</source>
        <translation>手で渡した分を取り消す</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PriceForm</name>
    <message>
        <source>Parts per month</source>
        <translation>月間の検査数</translation>
    </message>
    <message>
        <source>How many parts are inspected per month. It is needed for the cost per year.</source>
        <translation>1か月に検査する個数です。年間費用の計算に必要です。</translation>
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
        <source>One PC for an hour</source>
        <translation>PC 1台1時間</translation>
    </message>
    <message>
        <source>What one PC costs for an hour, with power and space. The cost of the run follows from it.</source>
        <translation>PC 1台を1時間使う費用です。電気代や設置場所の費用も含めます。</translation>
    </message>
    <message>
        <source>A gigabyte sent</source>
        <translation>送信 1 GB</translation>
    </message>
    <message>
        <source>What it costs to send a gigabyte. Leave it empty if you pay a flat rate.</source>
        <translation>1 GBを送信する費用です。定額の回線では空欄のままにします。</translation>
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
        <source>%1: “%2” was not accepted. Enter a number from 0 to %3.</source>
        <translation>%1：「%2」は使えません。0から%3までの数を入力してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::PriceStore</name>
    <message>
        <source>USD</source>
        <comment>usual currency of this language&apos;s readers</comment>
        <translation>円</translation>
    </message>
    <message>
        <source>JPY</source>
        <translation>円</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RaceBars</name>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
    <message>
        <source>goal not reached</source>
        <translation>目標に届かず</translation>
    </message>
    <message>
        <source>Race: time to the goal of each protocol</source>
        <translation>方式比較：方式ごとの目標到達時間</translation>
    </message>
    <message>
        <source>Race: training time and accuracy of each protocol</source>
        <translation>方式比較：方式ごとの学習時間と正解率</translation>
    </message>
    <message>
        <source>Data to the goal</source>
        <translation>目標までのデータ量</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>通信量</translation>
    </message>
    <message>
        <source>Time to %1 accuracy</source>
        <translation>正解率 %1 までの時間</translation>
    </message>
    <message>
        <source>Training time</source>
        <translation>学習時間</translation>
    </message>
    <message>
        <source>Goal not reached (ended at %1)</source>
        <translation>目標に届かず（打ち切り %1）</translation>
    </message>
    <message>
        <source>%1 of %2 seeds reached the goal</source>
        <translation>乱数の種%2個のうち%1個が目標に到達</translation>
    </message>
    <message>
        <source>%1: %2, accuracy of the mean model %3, of the machines&apos; own models %4, %5 sent</source>
        <translation>%1：%2、統合モデルの正解率%3、手元のモデルの正解率%4、送ったデータ量%5</translation>
    </message>
    <message>
        <source>Machines&apos; own models</source>
        <translation>手元のモデル</translation>
    </message>
    <message>
        <source>waiting for others or the line</source>
        <translation>待ち・通信で止まった時間</translation>
    </message>
    <message>
        <source>learning</source>
        <translation>学習・計算</translation>
    </message>
    <message>
        <source>Time to %1 balanced accuracy</source>
        <translation>クラス平均正解率が%1になるまでの時間</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RaceCurves</name>
    <message>
        <source>Data sent</source>
        <translation>送ったデータ量</translation>
    </message>
    <message>
        <source>Steps of all workers</source>
        <translation>全員の学習回数</translation>
    </message>
    <message>
        <source>Accuracy [%]</source>
        <translation>正解率 [%]</translation>
    </message>
    <message>
        <source>Goal %1</source>
        <translation>目標 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1 is a protocol, %2 its accuracy at the pointer</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Balanced accuracy [%]</source>
        <translation>クラス平均正解率 [%]</translation>
    </message>
    <message>
        <source>Time [s]</source>
        <translation>時間 [秒]</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>周回</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RacePage</name>
    <message numerus="yes">
        <source>%n protocols</source>
        <translation>
            <numerusform>%n方式</numerusform>
        </translation>
    </message>
    <message>
        <source>Reading the pictures</source>
        <translation>画像を読んでいます</translation>
    </message>
    <message>
        <source>The race is ending</source>
        <translation>比較を終えています</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%2 回中 %1 回</translation>
    </message>
    <message>
        <source>%1, about %2 left</source>
        <translation>%1、残りおよそ %2</translation>
    </message>
    <message>
        <source>Who reaches the goal first?</source>
        <translation>目標に先に届くのはどの方式でしょう。</translation>
    </message>
    <message>
        <source>Which protocol ends most accurate?</source>
        <translation>最終正解率が最も高いのはどの方式でしょう。</translation>
    </message>
    <message>
        <source>Effective settings</source>
        <translation>実際の設定</translation>
    </message>
    <message>
        <source>Let protocols race</source>
        <translation>学習方式を比べる</translation>
    </message>
    <message>
        <source>A run is going on. End it first; then the race has all cores.</source>
        <translation>実験中です。先に終えてください。終えると、比較がすべてのコアを使えます。</translation>
    </message>
    <message>
        <source>All learn from the same pictures with the same start and the same faults. Here it will say who was first, by how much, and at what price.</source>
        <translation>同じ画像、同じ初期モデル、同じ障害で学びます。どの方式がどれだけ速く、何を失ったかがここに出ます。</translation>
    </message>
    <message>
        <source>This workload has no accuracy that could be raced for. Open a scenario that trains a network.</source>
        <translation>この実験条件には比べる正解率がありません。学習を行う実験条件を開いてください。</translation>
    </message>
    <message>
        <source>Seconds are virtual time (simulation).</source>
        <translation>秒は仮想時間（シミュレーション）です。</translation>
    </message>
    <message>
        <source>Seconds are this PC&apos;s real time, one protocol after the other.</source>
        <translation>秒はこのPCの実時間で、1方式ずつ順に走ります。</translation>
    </message>
    <message>
        <source>Start the race</source>
        <translation>比較を始める</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Resume the race</source>
        <translation>比較を再開する</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>開く…</translation>
    </message>
    <message>
        <source>Open the folder of a race</source>
        <translation>方式比較のフォルダーを開く</translation>
    </message>
    <message>
        <source>%1 is not the folder of a race.</source>
        <translation>%1 は方式比較のフォルダーではありません。</translation>
    </message>
    <message>
        <source>Tune learning rates</source>
        <translation>学習率を調整</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>時計</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>仮想時間</translation>
    </message>
    <message>
        <source>Real time of this PC</source>
        <translation>このPCの実時間</translation>
    </message>
    <message>
        <source>At most</source>
        <translation>最大</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>乱数の種</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>書き出す</translation>
    </message>
    <message>
        <source>Picture (PNG)…</source>
        <translation>図（PNG）…</translation>
    </message>
    <message>
        <source>Picture (SVG)…</source>
        <translation>図（SVG）…</translation>
    </message>
    <message>
        <source>Figures (CSV)…</source>
        <translation>数値（CSV）…</translation>
    </message>
    <message>
        <source>Copy as command</source>
        <translation>コマンドとしてコピー</translation>
    </message>
    <message>
        <source>Who is first</source>
        <translation>速さ</translation>
    </message>
    <message>
        <source>Curves</source>
        <translation>推移</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>時間で</translation>
    </message>
    <message>
        <source>Over data sent</source>
        <translation>データ量で</translation>
    </message>
    <message>
        <source>Over steps</source>
        <translation>学習回数で</translation>
    </message>
    <message>
        <source>Save the race</source>
        <translation>比較を保存</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>%1 に書き込めません。</translation>
    </message>
    <message numerus="yes">
        <source>%n workers</source>
        <translation>
            <numerusform>%n台</numerusform>
        </translation>
    </message>
    <message>
        <source>the slowest at 1/%1 of the speed</source>
        <translation>いちばん遅い1台は 1/%1 の速さ</translation>
    </message>
    <message>
        <source>lines of %1 Mbit/s</source>
        <translation>回線 %1 Mbit/s</translation>
    </message>
    <message>
        <source>lines without limit</source>
        <translation>回線は無制限</translation>
    </message>
    <message>
        <source>latency %1 ms</source>
        <translation>遅延 %1 ms</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>消失 %1</translation>
    </message>
    <message>
        <source>%1 ms a step</source>
        <translation>学習1回 %1 ms</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between conditions</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>.</source>
        <comment>after conditions</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>Starts the race of the picked protocols. Each gets the same data, the same initial model and the same faults.</source>
        <translation>選んだ方式の比較を始めます。どの方式も、データ、初期モデル、障害は同じです。</translation>
    </message>
    <message>
        <source>Ends the race after the steps in flight. What was measured until then stays on the screen and in its folder.</source>
        <translation>進行中の学習が終わりしだい比較を終えます。それまでの測定値は画面とフォルダーに残ります。</translation>
    </message>
    <message>
        <source>Protocols in the race</source>
        <translation>比べる方式</translation>
    </message>
    <message>
        <source>Which protocols take part. Four take part at first; all others of this program can be added.</source>
        <translation>どの方式を比べるかを選びます。最初は4方式で、ほかの方式も加えられます。</translation>
    </message>
    <message>
        <source>Each protocol tries 1, 0.3 and 3 times the scenario&apos;s learning rate with the first seed, and keeps the one that is best on validation data. This takes two more runs per protocol.</source>
        <translation>各方式が最初のシードで実験条件の1倍、0.3倍、3倍の学習率を試し、検証データで最も良いものを使います。実験が方式ごとに2回増えます。</translation>
    </message>
    <message>
        <source>Open an earlier race</source>
        <translation>前の方式比較を開く</translation>
    </message>
    <message>
        <source>Shows a race that was run before, also by gossiplab-cli. If it is incomplete, it can be resumed.</source>
        <translation>以前の方式比較を表示します。gossiplab-cli で実行したものも開けます。途中のものは再開できます。</translation>
    </message>
    <message>
        <source>Executes the runs that are missing. Those that have ended are kept.</source>
        <translation>残りの実験を実行します。終わった実験の結果はそのまま使います。</translation>
    </message>
    <message>
        <source>Virtual time models how long steps and transfers take, so that speeds can be compared. Real time shares this PC&apos;s cores among all workers and says little about speed.</source>
        <translation>仮想時間では、学習と通信にかかる時間を計算するので、速さを比べられます。実時間ではこのPCのコアを全員で分け合うため、速さの比較には向きません。</translation>
    </message>
    <message>
        <source>Training budget</source>
        <translation>学習量の上限</translation>
    </message>
    <message>
        <source>How long each protocol trains at most. A larger budget takes longer and shows the final quality better.</source>
        <translation>各方式をどこまで学習させるかです。増やすと時間がかかり、最終的な正解率がよく分かります。</translation>
    </message>
    <message>
        <source>How often the race is repeated with other random draws. A winner is named only with three or more.</source>
        <translation>乱数を変えて比較を繰り返す回数です。3回以上のときだけ優劣を判定します。</translation>
    </message>
    <message>
        <source>Saves the picture or the figures, or copies the command line that repeats this race. Nothing leaves this PC by itself.</source>
        <translation>図や数値を保存したり、同じ比較を行うコマンドをコピーしたりします。このPCの外へ自動で送られることはありません。</translation>
    </message>
    <message>
        <source>Draws the accuracy over this quantity. Time shows who is fast, data sent who is thrifty, steps who learns most from each.</source>
        <translation>この量に沿って正解率を描きます。時間は速さ、データ量は通信の少なさ、学習回数は1回ごとの効率を示します。</translation>
    </message>
    <message>
        <source>Picture of the race</source>
        <translation>方式比較の図</translation>
    </message>
    <message>
        <source>Chooses between the bars, which say who was first, and the curves. Both show the same race.</source>
        <translation>速さを示す棒と、推移のグラフを切り替えます。どちらも同じ比較です。</translation>
    </message>
    <message>
        <source>Logarithmic</source>
        <translation>対数目盛</translation>
    </message>
    <message>
        <source>Seeds: %1.</source>
        <translation>乱数の種：%1。</translation>
    </message>
    <message>
        <source>Equal ways along the axis are equal factors. So a slow protocol does not squeeze the others.</source>
        <translation>横軸の同じ幅が同じ倍率になります。遅い方式があっても、ほかの線がつぶれません。</translation>
    </message>
    <message>
        <source>Make a report…</source>
        <translation>報告書を作る…</translation>
    </message>
    <message>
        <source>Picture (PDF)…</source>
        <translation>図（PDF）…</translation>
    </message>
    <message>
        <source>Copy as picture</source>
        <translation>画像としてコピー</translation>
    </message>
    <message>
        <source>Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, in Japanese or English.</source>
        <translation>結果を文章と図と表にまとめ、印刷したり渡したりできるファイルにします。PDFかWebページ、日本語か英語を選べます。</translation>
    </message>
    <message>
        <source>Accuracy of each protocol in the race</source>
        <translation>方式比較：方式ごとの正解率</translation>
    </message>
    <message>
        <source>but for what the scenario&apos;s tables say</source>
        <translation>実験条件の表にあるものは表のとおり</translation>
    </message>
    <message>
        <source>Differences and settings</source>
        <translation>差と設定の詳細</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ReportDialog</name>
    <message>
        <source>With the pictures that the model gets wrong</source>
        <translation>モデルが間違えた画像も載せる</translation>
    </message>
    <message>
        <source>Make the report…</source>
        <translation>報告書を作る…</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>開く</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>報告書</translation>
    </message>
    <message>
        <source>PDF, to print and hand on</source>
        <translation>PDF（印刷・配布用）</translation>
    </message>
    <message>
        <source>Web page, to read on screen</source>
        <translation>Webページ（画面で読む）</translation>
    </message>
    <message>
        <source>Excel workbook, to calculate with</source>
        <translation>Excelブック（集計用）</translation>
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
        <source>With an appendix: settings, messages and command line</source>
        <translation>付録（設定、拠点間の通信、コマンド）も載せる</translation>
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
        <source>They leave this PC with the file.</source>
        <translation>画像はファイルといっしょにこのPCの外に出ます。</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>言語</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>形式</translation>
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
        <source>Web page (*.html)</source>
        <translation>Webページ (*.html)</translation>
    </message>
    <message>
        <source>Make the report</source>
        <translation>報告書を作る</translation>
    </message>
    <message>
        <source>The report is in %1.</source>
        <translation>報告書は %1 にあります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ResultsPage</name>
    <message>
        <source>Mean model</source>
        <translation>統合モデル</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>結果</translation>
    </message>
    <message>
        <source>not learned</source>
        <translation>学習不成立</translation>
    </message>
    <message>
        <source>Data sent</source>
        <translation>送ったデータ量</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>%1件</translation>
    </message>
    <message>
        <source>At the end not all workers could reach each other, so the result is the mean of their separate models. The tables below are of a mean model that nobody could have formed.</source>
        <translation>終了時に互いにつながらないPCがあったため、結果は個別のモデルの平均です。下の表は、実際には作れない統合モデルの値です。</translation>
    </message>
    <message>
        <source>If all were collected</source>
        <translation>全台を集めた場合（仮定）</translation>
    </message>
    <message>
        <source>First worker&apos;s model</source>
        <translation>先頭の計算機のモデル</translation>
    </message>
    <message>
        <source>Data sent: %1</source>
        <translation>通信量：%1</translation>
    </message>
    <message>
        <source>after %1 sent</source>
        <translation>通信量 %1</translation>
    </message>
    <message>
        <source>Time to %1</source>
        <translation>%1までの時間</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>目標に届かず</translation>
    </message>
    <message>
        <source>Workers&apos; own models</source>
        <translation>手元のモデル</translation>
    </message>
    <message>
        <source>mean
lowest %1</source>
        <translation>平均
最低 %1</translation>
    </message>
    <message>
        <source>Model spread</source>
        <translation>モデルのばらつき</translation>
    </message>
    <message>
        <source>consensus distance</source>
        <translation>合意距離</translation>
    </message>
    <message>
        <source>Relative spread</source>
        <translation>ばらつき（相対）</translation>
    </message>
    <message>
        <source>part of the mean&apos;s length</source>
        <translation>平均の大きさとの比</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>学習回数</translation>
    </message>
    <message>
        <source>of all workers</source>
        <translation>全台の合計</translation>
    </message>
    <message>
        <source> · </source>
        <translation>・</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a model and its score</comment>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>Class by class (%1)</source>
        <translation>種類ごとの内訳（%1）</translation>
    </message>
    <message>
        <source>Class by class</source>
        <translation>種類ごとの内訳</translation>
    </message>
    <message>
        <source>What it is taken for (confusion matrix)</source>
        <translation>判定の内訳（混同行列）</translation>
    </message>
    <message>
        <source>Filled at the end of the run, or now by “Evaluate now”.</source>
        <translation>実験が終わるか、［いま測る］を押すと表示されます。</translation>
    </message>
    <message>
        <source>Most frequent mistakes</source>
        <translation>多い間違い</translation>
    </message>
    <message>
        <source>%1 taken for %2: %3</source>
        <translation>%1を%2と判定：%3枚</translation>
    </message>
    <message>
        <source>None.</source>
        <translation>ありません。</translation>
    </message>
    <message>
        <source>Every class&apos;s scores appear here when the run ends, or now by “Evaluate now”.</source>
        <translation>実験が終わるか、［いま測る］を押すと、種類ごとの成績がここに出ます。</translation>
    </message>
    <message>
        <source>Once a run has begun, the model&apos;s accuracy, its mistakes and everything to take away are here.</source>
        <translation>実験を始めると、モデルの正解率、間違いの内訳、書き出しがここにそろいます。</translation>
    </message>
    <message>
        <source>Start the run</source>
        <translation>実験を始める</translation>
    </message>
    <message>
        <source>Scores of every class</source>
        <translation>種類ごとの成績</translation>
    </message>
    <message>
        <source>Confusion matrix</source>
        <translation>判定の内訳（混同行列）</translation>
    </message>
    <message>
        <source>Not all workers can reach each other now. Nobody can form the mean model: its accuracy is that of all workers collected in one place.</source>
        <translation>いまは互いに届かない計算機があります。統合モデルは誰にも作れません。表示の正解率は、全員分を1か所に集めた場合の値です。</translation>
    </message>
    <message>
        <source>Training time</source>
        <translation>学習時間</translation>
    </message>
    <message>
        <source>%1 sent</source>
        <translation>通信量 %1</translation>
    </message>
    <message>
        <source>This run broke off before its last evaluation.</source>
        <translation>この実験は最後の測定の前に中断しました。</translation>
    </message>
    <message>
        <source>Good or defective</source>
        <translation>良品か不良か</translation>
    </message>
    <message>
        <source>Surest mistakes</source>
        <translation>自信のある間違い</translation>
    </message>
    <message>
        <source>What the model is good for</source>
        <translation>モデルの実力</translation>
    </message>
    <message>
        <source>Chooses what is shown of the model: every class, what an inspection line would see, or the pictures that it is surest of and wrong about. The figures above and below stay.</source>
        <translation>モデルの何を見るかを選びます。種類ごとの内訳、検査ラインで見た成績、自信を持って間違えた画像があります。上と下の数字は変わりません。</translation>
    </message>
    <message>
        <source>Try it on pictures</source>
        <translation>画像で試す</translation>
    </message>
    <message>
        <source>95 % CI %1–%2</source>
        <translation>95 %区間 %1–%2</translation>
    </message>
    <message>
        <source>Rows: what it is. Columns: the class that the model finds most probable.</source>
        <translation>行：実際の種類。列：モデルが最も確からしいとした種類。</translation>
    </message>
    <message>
        <source>“Good or defective” counts by the threshold %1.</source>
        <translation>「良品か不良か」は判定しきい値%1で数えています。</translation>
    </message>
    <message>
        <source>Make a report…</source>
        <translation>報告書を作る…</translation>
    </message>
    <message>
        <source>Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, in Japanese or English, of runs that have ended.</source>
        <translation>結果を文章と図と表にまとめ、印刷したり渡したりできるファイルにします。PDFかWebページ、日本語か英語を選べます。終わった実験で使えます。</translation>
    </message>
    <message>
        <source>Compare with…</source>
        <translation>ほかの実験と比べる…</translation>
    </message>
    <message>
        <source>Puts this run beside others that are over: choose their folders. One chart and one table show them all, and what differs in their settings.</source>
        <translation>この実験を、終わったほかの実験と並べます。実験フォルダーを選んでください。1つのグラフと1つの表で比べられ、設定の違いも分かります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunBar</name>
    <message>
        <source>Go on  F5</source>
        <translation>再開する  F5</translation>
    </message>
    <message>
        <source>Start again  F5</source>
        <translation>もう一度始める  F5</translation>
    </message>
    <message>
        <source>Start the run  F5</source>
        <translation>実験を始める  F5</translation>
    </message>
    <message>
        <source>Ending…</source>
        <translation>終えています…</translation>
    </message>
    <message>
        <source>Reading data…</source>
        <translation>読み込み中…</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>実験中</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>一時停止</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>スペースキー</translation>
    </message>
    <message>
        <source>1 step</source>
        <translation>1ステップ</translation>
    </message>
    <message>
        <source>One step of every worker (F10)</source>
        <translation>全台が1回だけ学習します（F10）</translation>
    </message>
    <message>
        <source>End</source>
        <translation>実験を終える</translation>
    </message>
    <message>
        <source>Ends the run, evaluates and writes everything (Shift+F5)</source>
        <translation>実験を終え、正解率を測り、すべて記録します（Shift+F5）</translation>
    </message>
    <message>
        <source>See the results</source>
        <translation>結果を見る</translation>
    </message>
    <message>
        <source>Reading the pictures</source>
        <translation>画像を読み込んでいます</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取りやめる</translation>
    </message>
    <message>
        <source>Virtual time (simulation)  %1</source>
        <translation>仮想時間（シミュレーション）  %1</translation>
    </message>
    <message>
        <source>Real time of this PC  %1</source>
        <translation>このPCの実時間  %1</translation>
    </message>
    <message>
        <source>%1 ms a step, however fast this PC is</source>
        <translation>学習1回 %1 ms（このPCの速さによりません）</translation>
    </message>
    <message>
        <source>%1 workers share %2 cores; speeds are compared in [Compare]</source>
        <translation>%1台を%2コアで分担・速さの比較は［比較］で</translation>
    </message>
    <message>
        <source>Speeds are compared in [Compare]</source>
        <translation>速さの比較は［比較］で</translation>
    </message>
    <message>
        <source>Pace</source>
        <translation>速さ</translation>
    </message>
    <message>
        <source>as fast as possible</source>
        <translation>できるだけ速く</translation>
    </message>
    <message>
        <source>%1 × real time</source>
        <translation>実時間の%1倍</translation>
    </message>
    <message>
        <source>How fast virtual time passes at most, beside real time.</source>
        <translation>仮想時間を、実際の時間に対して最大でどれだけ速く進めるかを決めます。</translation>
    </message>
    <message>
        <source>Compare protocols</source>
        <translation>方式を比較する</translation>
    </message>
    <message>
        <source>Comparison under way</source>
        <translation>比較中</translation>
    </message>
    <message>
        <source>End the comparison first; then a run has all cores.</source>
        <translation>比較を終えてから始めると、実験が全コアを使えます。</translation>
    </message>
    <message>
        <source>Go on with it</source>
        <translation>続きから再開</translation>
    </message>
    <message>
        <source>The run was ended before its time. It learns on from where it stood.</source>
        <translation>途中で終えた実験です。終えたところから学習を続けます。</translation>
    </message>
    <message>
        <source> · about %1 left</source>
        <translation>・残り約%1</translation>
    </message>
    <message>
        <source>Real time of the cluster  %1</source>
        <translation>複数台のPCの実時間  %1</translation>
    </message>
    <message>
        <source>Real PCs and real lines; see Run ▸ Several PCs</source>
        <translation>実際のPCと回線です。一覧は「複数台のPC」へ</translation>
    </message>
    <message>
        <source>Start on this PC  F5</source>
        <translation>このPCで始める  F5</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunEditor</name>
    <message>
        <source>Nothing runs now.
Start a run first; then this acts at once.</source>
        <translation>いま動いている実験はありません。
実験中に押すと、その場で効きます。</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 ほか%n件</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore all</source>
        <translation>すべて復旧</translation>
    </message>
    <message>
        <source>Links changed</source>
        <translation>つなぎ方の変更</translation>
    </message>
    <message>
        <source>The time of this entry has come.
What has happened stays.</source>
        <translation>この予定の時刻は過ぎました。
起きたことは変えられません。</translation>
    </message>
    <message>
        <source>Restore the line</source>
        <translation>回線を復旧</translation>
    </message>
    <message>
        <source>%1 starts with %2</source>
        <translation>%1の最初の数値を%2に</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunInsightsTr</name>
    <message>
        <source>Since the cut at %1 the own models of %2 have fallen from %3 to %4: they no longer hear of what only the others see.</source>
        <translation>%1 の回線断から、%2 の手元のモデルは %3 から %4 に下がりました。相手だけが見ているものの情報が届かないためです。</translation>
    </message>
    <message>
        <source>Since the cut at %1 the own models of %2 have stood still: %3, then %4.</source>
        <translation>%1 の回線断から、%2 の手元のモデルは伸びていません（%3 → %4）。</translation>
    </message>
    <message>
        <source>The own models of %2 have gone on rising since the cut at %1: from %3 to %4.</source>
        <translation>%1 の回線断のあとも、%2 の手元のモデルは %3 から %4 に上がりました。</translation>
    </message>
    <message>
        <source>Since the repair at %1 the workers&apos; own models have risen from %2 to %3: they learn together again.</source>
        <translation>%1 の復旧から、手元のモデルは %2 から %3 に上がりました。また一緒に学んでいます。</translation>
    </message>
    <message>
        <source>%2 went down at %1. The mean model kept its level: %3 before, %4 after.</source>
        <translation>%1 に %2 が故障しました。統合モデルは水準を保っています（前 %3、後 %4）。</translation>
    </message>
    <message>
        <source>%2 went down at %1. The mean model has fallen since, from %3 to %4.</source>
        <translation>%1 に %2 が故障しました。統合モデルはその後 %3 から %4 に下がりました。</translation>
    </message>
    <message>
        <source>Since the network changed at %1, %2 of the messages were lost. The mean model: %3 before, %4 after.</source>
        <translation>%1 に回線の条件が変わってから、送ったデータの %2 が消失しました。統合モデルは前 %3、後 %4。</translation>
    </message>
    <message>
        <source>Since the cut at %1 the parts have drifted apart: the divergence rose from %2 to %3.</source>
        <translation>%1 の回線断から、分かれた側どうしのモデルが離れています。ばらつきは %2 から %3 に増えました。</translation>
    </message>
    <message>
        <source>At %1 the learning rate fell. Smaller steps lead the workers less far apart: divergence %2, then %3.</source>
        <translation>%1 に学習率が下がりました。1回の変化が小さくなり、計算機どうしが離れにくくなります（ばらつき %2 → %3）。</translation>
    </message>
    <message>
        <source>Since %1 exchange happens after %2 of the steps: the divergence rose from %3 to %4.</source>
        <translation>%1 から情報交換の頻度は %2 です。ばらつきは %3 から %4 に増えました。</translation>
    </message>
    <message>
        <source>Since %1 exchange happens after %2 of the steps: the divergence fell from %3 to %4.</source>
        <translation>%1 から情報交換の頻度は %2 です。ばらつきは %3 から %4 に減りました。</translation>
    </message>
    <message>
        <source>%2 became slow at %1, nobody waited: the others made %3 steps a second before, %4 after.</source>
        <translation>%1 に %2 が低速になりましたが、だれも待っていません。ほかの計算機の学習回数は毎秒%3回 → %4回。</translation>
    </message>
    <message>
        <source>%2 became slow at %1 and the others with it: %3 steps a second before, %4 after.</source>
        <translation>%1 に %2 が低速になり、ほかの計算機も遅くなりました。学習回数は毎秒%3回 → %4回。</translation>
    </message>
    <message>
        <source>The mean model reached the goal of %1 at %2, after %3 of traffic.</source>
        <translation>統合モデルが %2 に目標 %1 に届きました。それまでに送ったデータ量は %3 です。</translation>
    </message>
    <message>
        <source>At %2 the mean model passed %1, the most that one plant&apos;s kinds of pictures allow: knowledge of the others has arrived.</source>
        <translation>%2 に統合モデルが %1（1工場の種類だけで当てられる上限）を超えました。相手の知識が届いています。</translation>
    </message>
    <message>
        <source>The numbers of %1 left all bounds at %2. It stopped, sends nothing and counts no longer.</source>
        <translation>%2 に %1 の計算が発散しました。停止し、何も送らず、平均にも入りません。</translation>
    </message>
    <message>
        <source>%1 refused damaged data of %3 at %2, so its own model is unharmed.</source>
        <translation>%2 に %1 は %3 からの壊れたデータの受け取りを拒否しました。手元のモデルは無事です。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunPage</name>
    <message>
        <source>Set new numbers</source>
        <translation>数値を決め直す</translation>
    </message>
</context>
<context>
    <name>gossip::ui::RunSession</name>
    <message>
        <source>Nothing was run yet, so there is nothing to repeat. Start a run first.</source>
        <translation>まだ実験をしていないので、保存する障害がありません。先に実験を始めてください。</translation>
    </message>
    <message>
        <source>Nothing runs now.</source>
        <translation>いまは実験をしていません。</translation>
    </message>
    <message>
        <source>This member file only allows watching. The run goes on as it was.</source>
        <translation>この招待ファイルでは、見ることしかできません。実験はそのまま続きます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ScenarioDocument</name>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>%1 に書き込めません：%2。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 を読めません：%2。</translation>
    </message>
    <message>
        <source>%1 is not a run folder: it holds no scenario.json. Choose a folder that a run has written, or a scenario file.</source>
        <translation>%1 は実験フォルダーではありません（scenario.json がありません）。実験が書き出したフォルダーか、実験条件のファイルを選んでください。</translation>
    </message>
    <message>
        <source>%1 is not an ordinary file. Choose a scenario file (JSON) or a run folder.</source>
        <translation>%1 は通常のファイルではありません。実験条件のファイル（JSON）か実験フォルダーを選んでください。</translation>
    </message>
    <message>
        <source>%1 is not a scenario that can be opened. %2</source>
        <translation>%1 は実験条件として開けません。%2</translation>
    </message>
    <message>
        <source>Another scenario</source>
        <translation>別の実験条件</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ScenarioFiles</name>
    <message>
        <source>Open scenario</source>
        <translation>実験条件を開く</translation>
    </message>
    <message>
        <source>Scenarios (*.json)</source>
        <translation>実験条件 (*.json)</translation>
    </message>
    <message>
        <source>Open a study or run folder</source>
        <translation>効果検証・実験のフォルダーを開く</translation>
    </message>
    <message>
        <source>Studies and comparisons</source>
        <translation>効果検証と比較</translation>
    </message>
    <message>
        <source>%1 has been moved or deleted.</source>
        <translation>%1 は移動または削除されています。</translation>
    </message>
    <message>
        <source>Save scenario</source>
        <translation>実験条件を保存</translation>
    </message>
    <message>
        <source>Save with what was disturbed</source>
        <translation>起こした障害ごと保存</translation>
    </message>
    <message>
        <source>Gossip Lab</source>
        <translation>Gossip Lab</translation>
    </message>
    <message>
        <source>The scenario &quot;%1&quot; was changed. Save it?</source>
        <translation>実験条件「%1」は変更されています。保存しますか。</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存する</translation>
    </message>
    <message>
        <source>Do not save</source>
        <translation>保存しない</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>戻る</translation>
    </message>
    <message>
        <source>Nothing yet</source>
        <translation>まだありません</translation>
    </message>
    <message>
        <source>%1 (The first example is open instead.)</source>
        <translation>%1（代わりに最初の実験を開きました）</translation>
    </message>
    <message>
        <source>End it and open</source>
        <translation>終えて開く</translation>
    </message>
    <message>
        <source>Several things at once are understood when they are folders of pictures that lie side by side, one for each class.</source>
        <translation>いくつかを一度にドロップできるのは、同じ場所に並ぶ、種類ごとの画像フォルダーだけです。</translation>
    </message>
    <message>
        <source>%1 cannot be opened here. Drop a scenario (JSON), a run folder or one of its files, or a folder, archive or table of your own data.</source>
        <translation>%1 は開けません。実験条件（JSON）、実験フォルダーかその中のファイル、または自分のデータのフォルダー・アーカイブ・表をドロップしてください。</translation>
    </message>
    <message>
        <source>Own data</source>
        <translation>自分のデータ</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>実験条件</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>実験</translation>
    </message>
    <message>
        <source>Scenario of %1</source>
        <translation>%1 の実験条件</translation>
    </message>
    <message>
        <source>Scenario of an exported file (%1)</source>
        <translation>書き出したファイルの実験条件 (%1)</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ScenarioList</name>
    <message>
        <source>Scenarios that come with the program</source>
        <translation>プログラムに付属の実験条件</translation>
    </message>
    <message>
        <source>First steps</source>
        <translation>はじめの一歩</translation>
    </message>
    <message>
        <source>One disturbance each</source>
        <translation>障害を1つずつ試す</translation>
    </message>
    <message>
        <source>For comparing protocols</source>
        <translation>方式を比べる</translation>
    </message>
    <message>
        <source>Your own</source>
        <translation>自分の実験条件</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ScrubBar</name>
    <message>
        <source>live</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>Look back over the run</source>
        <translation>実験をさかのぼって見る</translation>
    </message>
    <message>
        <source>Drag to look back; End goes back to live</source>
        <translation>つまみを動かすとさかのぼれます。Endで最新に戻ります</translation>
    </message>
    <message>
        <source>Drag it to the left to look back: map, figures, charts and details then show that moment, while the run goes on. The right end, or the key End, is back to live.</source>
        <translation>左へ動かすと、やり取りの図・数字・グラフ・詳細がその時点の様子になり、実験はそのまま続きます。右端かEndキーで最新に戻ります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SiteScoresPanel</name>
    <message>
        <source>%1 %2 (of %3)</source>
        <extracomment>a site&apos;s name, its score, the number of images</extracomment>
        <translation>%1 %2（%3枚中）</translation>
    </message>
    <message>
        <source>%1, %2 on each site&apos;s own test images: %3</source>
        <translation>%1の拠点別の%2（その拠点のテスト画像）：%3</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Is gossip worth it? Run the study</source>
        <translation>ゴシップ方式の効果を検証する</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StatusLine</name>
    <message>
        <source>%1 pictures/s</source>
        <translation>毎秒%1枚</translation>
    </message>
    <message>
        <source>Not recording</source>
        <translation>記録していません</translation>
    </message>
    <message>
        <source>Recording: %1</source>
        <translation>記録：%1</translation>
    </message>
    <message>
        <source>Pictures never leave this PC</source>
        <translation>画像はこのPCの外に出ません</translation>
    </message>
    <message>
        <source>A model that you share can reveal information about the data; there is no differential privacy.</source>
        <translation>モデルを共有すると、データの情報が推測される可能性があります。差分プライバシーには対応していません。</translation>
    </message>
    <message>
        <source>%1 frames/s drawn</source>
        <translation>描画 %1 fps</translation>
    </message>
    <message>
        <source>This PC reaches %1 % of the speed that was set</source>
        <translation>このPCでは設定の%1 %の速さです</translation>
    </message>
    <message>
        <source>%1 samples not drawn</source>
        <translation>%1件は描画を省略</translation>
    </message>
    <message>
        <source>Recorded in %1</source>
        <translation>記録先：%1</translation>
    </message>
    <message>
        <source>The run before this is in %1</source>
        <translation>1つ前の実験の記録先：%1</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyDetails</name>
    <message>
        <source>Details of the study</source>
        <translation>効果検証の詳細</translation>
    </message>
    <message>
        <source>Open the folder</source>
        <translation>フォルダーを開く</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>根拠</translation>
    </message>
    <message>
        <source>What the study does not show</source>
        <translation>この検証では分からないこと</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>データ</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>フォルダー</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>クラス</translation>
    </message>
    <message>
        <source>Training: %1</source>
        <translation>学習用：%1</translation>
    </message>
    <message>
        <source>Validation</source>
        <translation>検証用</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>テスト用</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>学習方式</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyIntro</name>
    <message>
        <source>Is gossip worth it on your data?</source>
        <translation>お手元のデータで、ゴシップ方式は有効か</translation>
    </message>
    <message>
        <source>The study trains in three ways, tests them on the same data, and recommends one.</source>
        <translation>3つの方式で学習し、同じテストデータで比べて、推奨する方式を示します。</translation>
    </message>
    <message>
        <source>Every site trains its own model on its own data. Nothing is sent.</source>
        <translation>各拠点が、自拠点のデータだけでモデルを学習します。何も送りません。</translation>
    </message>
    <message>
        <source>The sites learn together by exchanging models. The data stay, but models can reveal information about them (no differential privacy).</source>
        <translation>拠点どうしがモデルを交換して学習します。データは外に出ませんが、モデルから推測される可能性はあります（差分プライバシーは非対応）。</translation>
    </message>
    <message>
        <source>All data are uploaded to one computer, which trains one model.</source>
        <translation>すべてのデータを1台のPCに送り、1つのモデルを学習します。</translation>
    </message>
    <message>
        <source>The scenario to be studied: %1</source>
        <translation>検証する実験条件：%1</translation>
    </message>
    <message>
        <source>A first result appears here as soon as each way has been trained once. It is refined while you read.</source>
        <translation>各方式を1回ずつ学習した時点で、ここに速報を表示します。その後も学習が進むにつれて更新します。</translation>
    </message>
    <message>
        <source>Run the study</source>
        <translation>効果検証を始める</translation>
    </message>
    <message>
        <source>Starts the study of the open scenario. Everything is computed on this PC.</source>
        <translation>開いている実験条件で効果検証を始めます。計算はすべてこのPCで行います。</translation>
    </message>
    <message>
        <source>Use your own data…</source>
        <translation>自分のデータを使う…</translation>
    </message>
    <message>
        <source>Lets you choose your own images or table for the study. You can also drop them on the window.</source>
        <translation>効果検証に使う画像や表を選びます。ウィンドウにドロップしてもかまいません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyProgress</name>
    <message>
        <source>%1 of %2 runs finished.</source>
        <translation>学習 %2 回のうち %1 回が完了しました。</translation>
    </message>
    <message>
        <source>%1 Now training: %2</source>
        <translation>%1実行中：%2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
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
        <source>Saving what has been trained so far…</source>
        <translation>ここまでの学習を保存しています…</translation>
    </message>
    <message>
        <source>Reading the data…</source>
        <translation>データを読み込んでいます…</translation>
    </message>
    <message>
        <source>The study is unfinished, so these results are preliminary.</source>
        <translation>効果検証は途中で止まっています。以下は暫定の結果です。</translation>
    </message>
    <message>
        <source>The study stopped before its first result.</source>
        <translation>効果検証は、最初の結果が出る前に止まりました。</translation>
    </message>
    <message>
        <source>Progress of the study</source>
        <translation>効果検証の進み具合</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>中断</translation>
    </message>
    <message>
        <source>Stops the study. What has been trained is kept, and you can resume later.</source>
        <translation>効果検証を中断します。学習済みの分は残り、後で再開できます。</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>再開</translation>
    </message>
    <message>
        <source>Continues the study where it stopped. The data must still be in the same place.</source>
        <translation>効果検証を続きから再開します。データが元の場所にある必要があります。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudyScreen</name>
    <message>
        <source>Make a report</source>
        <translation>報告書を作る</translation>
    </message>
    <message>
        <source>Writes a report for management or an Excel workbook. Its first page is this page.</source>
        <translation>管理者向けの報告書、または Excel ブックを作成します。1ページ目はこの画面と同じ内容です。</translation>
    </message>
    <message>
        <source>Export the model</source>
        <translation>モデルを書き出す</translation>
    </message>
    <message>
        <source>Saves the model of gossip as ONNX, with its threshold and a Python script that runs it. If centralized training is recommended, its model is saved instead.</source>
        <translation>ゴシップ方式のモデルを、判定しきい値と実行用の Python スクリプトとともに ONNX 形式で保存します。集約が推奨された場合は、そのモデルを保存します。</translation>
    </message>
    <message>
        <source>There is no model worth exporting, because it learned nothing from these data.</source>
        <translation>このデータでは学習できなかったため、書き出せるモデルがありません。</translation>
    </message>
    <message>
        <source>The model is being written…</source>
        <translation>モデルを書き出しています…</translation>
    </message>
    <message>
        <source>Watch it train</source>
        <translation>学習の様子を見る</translation>
    </message>
    <message>
        <source>Trains by gossip once more on the Run page, with the settings of the study. The study stays as it is.</source>
        <translation>効果検証と同じ設定で、ゴシップ方式の学習を［実験］ページでもう一度実行します。効果検証の結果は変わりません。</translation>
    </message>
    <message>
        <source>Wait until the study has finished, or cancel it.</source>
        <translation>効果検証が終わるのを待つか、中断してください。</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>詳細</translation>
    </message>
    <message>
        <source>Shows the evidence, the limitations, the data and the settings. It also leads to the study&apos;s folder.</source>
        <translation>根拠、この検証の限界、データ、設定を表示します。効果検証のフォルダーも開けます。</translation>
    </message>
    <message>
        <source>Prices…</source>
        <translation>単価を入力…</translation>
    </message>
    <message>
        <source>Lets you enter your production volume and what mistakes cost. The study then shows the cost per year, without training again.</source>
        <translation>検査数と、誤判定1件あたりの費用を入力します。学習し直すことなく、年間費用を表示します。</translation>
    </message>
    <message>
        <source>Prices</source>
        <translation>単価</translation>
    </message>
    <message>
        <source>The cost per year needs the number of parts, the defect rate and the cost of mistakes. The whole program uses these prices.</source>
        <translation>年間費用の計算には、検査数、不良率、誤判定の費用が必要です。単価はソフト全体で共通です。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>ONNX model (*.onnx)</source>
        <translation>ONNX モデル (*.onnx)</translation>
    </message>
    <message>
        <source>The model of &quot;%1&quot; is in %2. Beside it, %3.json describes its input and the Python script %3.py runs it.</source>
        <translation>「%1」のモデルを %2 に保存しました。同じ場所の %3.json は入力の説明、%3.py は実行用の Python スクリプトです。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::StudySheet</name>
    <message>
        <source>Recommended</source>
        <translation>推奨</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SweepHeatMapTr</name>
    <message>
        <source>not reached</source>
        <translation>届かず</translation>
    </message>
    <message>
        <source>best</source>
        <extracomment>in the cell of the setting that is best by the goal</extracomment>
        <translation>最適</translation>
    </message>
    <message>
        <source>%1 of %2 seeds</source>
        <translation>種%2個中%1個で到達</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SweepPage</name>
    <message numerus="yes">
        <source>%n runs</source>
        <translation>
            <numerusform>実験%n回</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, together about %2.</source>
        <translation>%1、全部で約%2。</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>a number of runs</comment>
        <translation>%1。</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>再開</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>一時停止</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%2回中%1回終了</translation>
    </message>
    <message>
        <source>Reading the pictures</source>
        <translation>画像を読んでいます</translation>
    </message>
    <message>
        <source>%1; the search is ending</source>
        <translation>%1・探索を終えています</translation>
    </message>
    <message>
        <source>%1; paused</source>
        <translation>%1・一時停止中</translation>
    </message>
    <message>
        <source>%1, about %2 left</source>
        <translation>%1・残り約%2</translation>
    </message>
    <message>
        <source>%1 are done; the others can follow at any time.</source>
        <translation>%1。残りはいつでも続けられます。</translation>
    </message>
    <message>
        <source>Search for the best setting</source>
        <translation>最適な設定を探す</translation>
    </message>
    <message>
        <source>Many short runs of this scenario, each with other values. Here it will say which setting is best, how sure that is, and what it costs.</source>
        <translation>この実験条件の値を少しずつ変えて、短い実験を何回も行います。どの設定が最適か、どれだけ確かか、何がかかるかが、ここに出ます。</translation>
    </message>
    <message>
        <source>Which setting is best?</source>
        <translation>どの設定が最適か？</translation>
    </message>
    <message>
        <source>No run has come to its end yet.</source>
        <translation>まだ終わった実験がありません。</translation>
    </message>
    <message>
        <source>Seconds are virtual time (simulation).</source>
        <translation>秒は仮想時間（シミュレーション）です。</translation>
    </message>
    <message>
        <source>Seconds are this PC&apos;s real time.</source>
        <translation>秒はこのPCの実時間です。</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n workers.</source>
        <translation>
            <numerusform>%1、計算機%n台。</numerusform>
        </translation>
    </message>
    <message>
        <source>Open the folder of a search</source>
        <translation>探索のフォルダーを開く</translation>
    </message>
    <message>
        <source>Point at a setting for its figures; a click opens its run.</source>
        <translation>図の上にポインターを置くと値が出ます。クリックするとその実験が開きます。</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>届かず</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>over the seeds</comment>
        <translation>%1～%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a figure and its value</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <comment>a setting and its figures</comment>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between figures</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>Of this run only the figures were kept: there is no course to look at.</source>
        <translation>この実験は数値だけが残されていて、経過は見られません。</translation>
    </message>
    <message>
        <source>Save the search</source>
        <translation>探索の結果を保存</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>%1 に書き込めません。</translation>
    </message>
    <message>
        <source>Start the search</source>
        <translation>探し始める</translation>
    </message>
    <message>
        <source>Open an earlier search…</source>
        <translation>前の探索を開く…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>終える</translation>
    </message>
    <message>
        <source>Do the others</source>
        <translation>残りを続ける</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>見る値</translation>
    </message>
    <message>
        <source>Across</source>
        <translation>横</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>縦</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>書き出す</translation>
    </message>
    <message>
        <source>Picture (PNG)…</source>
        <translation>画像（PNG）…</translation>
    </message>
    <message>
        <source>Picture (SVG)…</source>
        <translation>画像（SVG）…</translation>
    </message>
    <message>
        <source>Figures (CSV)…</source>
        <translation>数値（CSV）…</translation>
    </message>
    <message>
        <source>Map</source>
        <translation>色の表</translation>
    </message>
    <message>
        <source>Lines</source>
        <translation>折れ線</translation>
    </message>
    <message>
        <source>Trade-offs</source>
        <translation>両立の具合</translation>
    </message>
    <message>
        <source>All at once</source>
        <translation>全項目</translation>
    </message>
    <message>
        <source>Picture of the search</source>
        <translation>探索の図</translation>
    </message>
    <message>
        <source>Does all these runs, one after the other. What has ended is kept, whatever happens.</source>
        <translation>これらの実験を順に行います。何があっても、終わった分は残ります。</translation>
    </message>
    <message>
        <source>Shows a search that was done before, also by gossiplab-cli. What is missing in it can be done.</source>
        <translation>以前の探索を開きます。gossiplab-cli で行ったものも開けます。足りない実験は続けられます。</translation>
    </message>
    <message>
        <source>Pause or go on</source>
        <translation>一時停止・再開</translation>
    </message>
    <message>
        <source>Holds the search where it is, or lets it go on. Nothing is lost.</source>
        <translation>探索をその場で止めるか、再開します。何も失われません。</translation>
    </message>
    <message>
        <source>Ends the search. What has ended is kept, and the others can be done at any time.</source>
        <translation>探索を終えます。終わった分は残り、残りはいつでも続けられます。</translation>
    </message>
    <message>
        <source>Does the runs that are missing. What has ended is taken as it is.</source>
        <translation>足りない実験を行います。終わった分はそのまま使います。</translation>
    </message>
    <message>
        <source>What the picture tells of each setting. Colours from the right end of the scale are the better ones.</source>
        <translation>各設定について図に出す値です。目盛りの右端に近い色ほど良い結果です。</translation>
    </message>
    <message>
        <source>What changes from left to right. Of settings that share a place the best is shown.</source>
        <translation>左から右へ変わる項目です。同じ場所に重なる設定は、いちばん良いものを出します。</translation>
    </message>
    <message>
        <source>What changes from top to bottom, or from line to line. Of settings that share a place the best is shown.</source>
        <translation>上から下へ、または線ごとに変わる項目です。同じ場所に重なる設定は、いちばん良いものを出します。</translation>
    </message>
    <message>
        <source>Saves the picture, or the figures of all runs. Nothing leaves this PC by itself.</source>
        <translation>図、またはすべての実験の数値を保存します。勝手にこのPCの外に出ることはありません。</translation>
    </message>
    <message>
        <source>Two things that vary, a cell for each setting. A click opens its run.</source>
        <translation>2つの項目を縦横に取り、設定ごとに1マスで示します。クリックするとその実験が開きます。</translation>
    </message>
    <message>
        <source>One thing that varies, a line for each value of another. The band is the spread over the seeds.</source>
        <translation>1つの項目を横に取り、もう1つの項目の値ごとに線を引きます。帯はシードによる幅です。</translation>
    </message>
    <message>
        <source>Time against traffic, with accuracy as colour. Ringed settings are those worth choosing from.</source>
        <translation>時間と通信量を縦横に、正解率を色で示します。丸で囲んだ設定の中から選ぶのがお勧めです。</translation>
    </message>
    <message>
        <source>Every setting is a line through all its values to what came of it. So it is seen which values the good ones share.</source>
        <translation>設定ごとに、その値から結果までを1本の線で結びます。良い設定に共通する値が分かります。</translation>
    </message>
    <message>
        <source>So far: %1</source>
        <translation>ここまで：%1</translation>
    </message>
    <message>
        <source>Start the search, and pictures of all settings will be here.</source>
        <translation>探し始めると、すべての設定の図がここに出ます。</translation>
    </message>
    <message>
        <source>reached with %1 of %2 seeds only</source>
        <translation>種%2個中%1個だけ到達</translation>
    </message>
    <message>
        <source>Make a report…</source>
        <translation>報告書を作る…</translation>
    </message>
    <message>
        <source>Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, in Japanese or English.</source>
        <translation>結果を文章と図と表にまとめ、印刷したり渡したりできるファイルにします。PDFかWebページ、日本語か英語を選べます。</translation>
    </message>
    <message>
        <source>%1 is not the folder of a search.</source>
        <translation>%1 は探索のフォルダーではありません。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SweepPresentationTr</name>
    <message>
        <source>Time until %1</source>
        <translation>目標 %1 までの時間</translation>
    </message>
    <message>
        <source>Data sent until %1</source>
        <translation>目標 %1 までの通信量</translation>
    </message>
    <message>
        <source>Balanced accuracy</source>
        <translation>クラス平均正解率</translation>
    </message>
    <message>
        <source>Accuracy at the end</source>
        <translation>最後の正解率</translation>
    </message>
    <message>
        <source>Divergence at the end</source>
        <translation>最後のモデルのばらつき</translation>
    </message>
    <message>
        <source>Data sent in all</source>
        <translation>送ったデータ量の合計</translation>
    </message>
    <message>
        <source>Share of time spent waiting</source>
        <translation>待ち時間の割合</translation>
    </message>
</context>
<context>
    <name>gossip::ui::SweepSetup</name>
    <message>
        <source>%1: write the values to try with commas between, or a range such as 0 .. 40.</source>
        <translation>%1：試す値をコンマで区切って書くか、0 .. 40 のように範囲を書いてください。</translation>
    </message>
    <message>
        <source>Choose at least one protocol.</source>
        <translation>学習方式を1つ以上選んでください。</translation>
    </message>
    <message numerus="yes">
        <source>%n protocols</source>
        <translation>
            <numerusform>%n方式</numerusform>
        </translation>
    </message>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source> MB</source>
        <translation> MB</translation>
    </message>
    <message>
        <source>What to vary</source>
        <translation>変えてみるもの</translation>
    </message>
    <message>
        <source>Vary one more</source>
        <translation>もう1つ変える</translation>
    </message>
    <message>
        <source>Best is</source>
        <translation>良さの基準</translation>
    </message>
    <message>
        <source>most accurate</source>
        <translation>正解率が高い</translation>
    </message>
    <message>
        <source>Protocols</source>
        <translation>学習方式</translation>
    </message>
    <message>
        <source>Each run</source>
        <translation>1回の長さ</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>乱数の種の数</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>外す</translation>
    </message>
    <message>
        <source>Something in the scenario that is different from run to run. Any other key can be typed by its path, as in a scenario file: topology.id.</source>
        <translation>実験ごとに変える条件です。ほかの項目も、topology.id のように実験条件ファイルでの名前を入力すれば選べます。</translation>
    </message>
    <message>
        <source>Values to try</source>
        <translation>試す値</translation>
    </message>
    <message>
        <source>Does not vary this any more. It stays as the scenario has it.</source>
        <translation>この項目を変えるのをやめます。値は実験条件のままになります。</translation>
    </message>
    <message>
        <source>Varies one more thing at the same time. The number of runs grows by as many times as it has values.</source>
        <translation>同時に変える項目を1つ増やします。実験の回数は、その値の数だけ倍になります。</translation>
    </message>
    <message>
        <source>Limit</source>
        <translation>上限</translation>
    </message>
    <message>
        <source>What the best setting may cost. Settings that exceed it are shown, but not chosen.</source>
        <translation>最適な設定に許す上限です。超えた設定も図に出ますが、選ばれません。</translation>
    </message>
    <message>
        <source>Most that it may cost</source>
        <translation>上限の値</translation>
    </message>
    <message>
        <source>Every setting is tried with each of these. What a protocol does not have is left out for it.</source>
        <translation>選んだ方式のそれぞれで、すべての設定を試します。その方式にない項目は省かれます。</translation>
    </message>
    <message>
        <source>How far each run goes at most. A larger budget takes longer and shows the final quality better.</source>
        <translation>1回の実験をどこまで進めるかです。長くすると時間はかかりますが、最終的な質がよく分かります。</translation>
    </message>
    <message>
        <source>How often each setting is repeated with other random draws. With several it is told how sure the result is.</source>
        <translation>乱数を変えて各設定を何回くり返すかです。複数にすると、結果がどれだけ確かかも示します。</translation>
    </message>
    <message>
        <source>reached soonest</source>
        <translation>目標に早く届く</translation>
    </message>
    <message>
        <source>least traffic</source>
        <translation>通信量が少ない</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>上限なし</translation>
    </message>
    <message>
        <source>data at most</source>
        <translation>通信量の上限</translation>
    </message>
    <message>
        <source>time at most</source>
        <translation>時間の上限</translation>
    </message>
    <message>
        <source>By what the best setting is chosen: who reaches the goal soonest, who sends least until then, or who is most accurate at the end. The others are told, too.</source>
        <translation>何が良ければ最適とするかを選びます：目標に早く届く、それまでの通信量が少ない、最後の正解率が高い。ほかの基準での結果も示します。</translation>
    </message>
    <message>
        <source>every setting</source>
        <translation>すべて試す</translation>
    </message>
    <message>
        <source>a sample</source>
        <translation>一部を試す</translation>
    </message>
    <message>
        <source>knock-out</source>
        <translation>勝ち抜き</translation>
    </message>
    <message>
        <source> runs</source>
        <translation>回</translation>
    </message>
    <message>
        <source>Values with commas between, or a range. 0 .. 40 tries five values, or any between where not every setting is tried; 0 .. 40 / 9 tries nine.</source>
        <translation>値をコンマで区切るか、範囲で入力します。0 .. 40 なら5つの値（すべては試さないときは、その間の任意の値）、0 .. 40 / 9 なら9つの値を試します。</translation>
    </message>
    <message>
        <source>Which settings are tried</source>
        <translation>試す設定の選び方</translation>
    </message>
    <message>
        <source>The first choice tries every value with every value of the others. The second tries as many settings as there are runs for, spread evenly. The third tries many for a short time, and only the best go on.</source>
        <translation>「すべて試す」は、値のすべての組み合わせを試します。「一部を試す」は、実験の回数に収まる数だけを、全体から均等に選びます。「勝ち抜き」は、多くの設定を短く試し、良いものだけを続けます。</translation>
    </message>
    <message>
        <source>Runs that may be done</source>
        <translation>実験の回数の上限</translation>
    </message>
    <message>
        <source>How much a sample or a knock-out may take. Runs of a knock-out that end early count as the part that they were.</source>
        <translation>「一部を試す」と「勝ち抜き」で実験してよい回数です。「勝ち抜き」で途中まで行った実験は、その分だけ数えます。</translation>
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
    <name>gossip::ui::ThresholdChart</name>
    <message>
        <source>False alarms [% of the good parts]</source>
        <translation>過検出［良品に対する%］</translation>
    </message>
    <message>
        <source>Missed defects [%]</source>
        <translation>見逃し［%］</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TimeChart</name>
    <message>
        <source>To the newest</source>
        <translation>最新に戻る</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1 is a line&apos;s name, %2 its value at the pointer</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>ほか%n件</numerusform>
        </translation>
    </message>
    <message>
        <source>The first measurement is on its way.</source>
        <translation>最初の測定を待っています。</translation>
    </message>
    <message>
        <source>Save as PNG…</source>
        <translation>PNGで保存…</translation>
    </message>
    <message>
        <source>Picture (*.png)</source>
        <translation>画像 (*.png)</translation>
    </message>
    <message>
        <source>Save as SVG…</source>
        <translation>SVGで保存…</translation>
    </message>
    <message>
        <source>Drawing (*.svg)</source>
        <translation>図 (*.svg)</translation>
    </message>
    <message>
        <source>Save values as CSV…</source>
        <translation>値をCSVで保存…</translation>
    </message>
    <message>
        <source>Table (*.csv)</source>
        <translation>表 (*.csv)</translation>
    </message>
    <message>
        <source>Show as table</source>
        <translation>表で見る</translation>
    </message>
    <message>
        <source>%1 could not be written. Choose another folder, or free some space.</source>
        <translation>%1 に書き込めませんでした。別のフォルダーを選ぶか、空きを増やしてください。</translation>
    </message>
    <message>
        <source>virtual time [s]</source>
        <translation>経過時間 [秒]（仮想時間）</translation>
    </message>
    <message>
        <source>real time [s]</source>
        <translation>経過時間 [秒]（実時間）</translation>
    </message>
    <message>
        <source>0 so far. A logarithmic scale has no place for it.</source>
        <translation>これまで0です。対数目盛りには描けません。</translation>
    </message>
    <message>
        <source>Save as PDF…</source>
        <translation>PDFで保存…</translation>
    </message>
    <message>
        <source>Document (*.pdf)</source>
        <translation>PDF文書 (*.pdf)</translation>
    </message>
    <message>
        <source>Copy as picture</source>
        <translation>画像としてコピー</translation>
    </message>
    <message>
        <source>Save values shown as CSV…</source>
        <translation>表示中の値をCSVで保存…</translation>
    </message>
</context>
<context>
    <name>gossip::ui::Timeline</name>
    <message>
        <source>%1  %2</source>
        <translation>%1  %2</translation>
    </message>
    <message>
        <source>%1  %2 (planned)</source>
        <translation>%1  %2（予定）</translation>
    </message>
    <message>
        <source>Timeline of the faults</source>
        <translation>障害のタイムライン</translation>
    </message>
    <message>
        <source>Click on the line to plan a fault for a time</source>
        <translation>線をクリックすると、その時刻に障害を予定できます</translation>
    </message>
    <message>
        <source>for %1 s</source>
        <translation>%1秒間</translation>
    </message>
    <message>
        <source>Drag to move, double click to edit.</source>
        <translation>ドラッグして移動、ダブルクリックで編集。</translation>
    </message>
    <message>
        <source>Plan: %1</source>
        <translation>予定：%1</translation>
    </message>
    <message>
        <source>Delete: %1</source>
        <translation>削除：%1</translation>
    </message>
    <message>
        <source>Edit: %1</source>
        <translation>編集：%1</translation>
    </message>
    <message>
        <source>Move: %1</source>
        <translation>移動：%1</translation>
    </message>
    <message>
        <source>Duration: %1</source>
        <translation>長さ：%1</translation>
    </message>
    <message>
        <source>Edit…	Enter</source>
        <translation>編集…	Enter</translation>
    </message>
    <message>
        <source>Delete	Del</source>
        <translation>削除	Del</translation>
    </message>
    <message>
        <source>Plan for %1</source>
        <translation>%1に予定</translation>
    </message>
    <message>
        <source>What has happened stays; undo plays the opposite.</source>
        <translation>起きたことは変えられません。元に戻すと逆の操作をします。</translation>
    </message>
    <message>
        <source>The plan cannot be edited just now.</source>
        <translation>いまは予定を編集できません。</translation>
    </message>
    <message>
        <source>What has happened stays; undo plays the opposite.
What is still to come can be edited.</source>
        <translation>起きたことは変えられません（元に戻すと逆の操作）。
まだ起きていない予定は編集できます。</translation>
    </message>
    <message>
        <source>This time is over.
Faults can be planned for times to come.</source>
        <translation>この時刻は過ぎました。
障害は、これからの時刻に予定できます。</translation>
    </message>
    <message>
        <source>The time of this entry has come.
What has happened stays.</source>
        <translation>この予定の時刻は過ぎました。
起きたことは変えられません。</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1秒</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TourBar</name>
    <message>
        <source>A first look, 1/3: start the run</source>
        <translation>はじめての案内 1/3：実験を始める</translation>
    </message>
    <message>
        <source>Two plants each have pictures of only half of ten kinds of clothing. Can their machines learn all ten? Press the blue button, or F5.</source>
        <translation>2つの工場は、10種類の衣類のうち半分ずつの画像しか持っていません。10種類すべてを学べるでしょうか。青いボタンかF5を押してください。</translation>
    </message>
    <message>
        <source>A first look, 2/3: they learn from each other</source>
        <translation>はじめての案内 2/3：互いに学び合う</translation>
    </message>
    <message>
        <source>A first look, 3/3: cut the line</source>
        <translation>はじめての案内 3/3：回線を切る</translation>
    </message>
    <message>
        <source>What if the network between the plants fails? Try it: press the button with the ring around it, below the map.</source>
        <translation>工場間の回線が切れたら、どうなるでしょう。図の下の、枠で囲まれたボタンを押してみてください。</translation>
    </message>
    <message>
        <source>You have cut the line, and nobody waits</source>
        <translation>回線を切りました。どの計算機も止まりません</translation>
    </message>
    <message>
        <source>Each plant learns on by itself and forgets what only the other knows. [Restore all] joins them again.</source>
        <translation>各工場は単独で学習を続け、相手だけが知っていることを忘れていきます。［すべて復旧］で元に戻ります。</translation>
    </message>
    <message>
        <source>To the lessons</source>
        <translation>教材へ</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>次へ</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Skip the tour</source>
        <translation>案内を省く</translation>
    </message>
    <message>
        <source>Goes on to the next stop of the tour. After the last one it leads to the lessons.</source>
        <translation>案内の次の場面へ進みます。最後の場面のあとは教材の一覧へ移ります。</translation>
    </message>
    <message>
        <source>Ends the tour; a run goes on. Help ▸ A first look begins it again.</source>
        <translation>案内を終えます。実験は続きます。「ヘルプ ▸ はじめての案内」でもう一度始められます。</translation>
    </message>
    <message>
        <source>Each dot is a model, not an image, but can reveal data (no differential privacy). When the lines pass the limit of one plant, press [Next].</source>
        <translation>動く点は送信中のモデルです。画像は送りませんが、推測される余地はあります（差分プライバシーは非対応）。線が「1工場の上限」を超えたら、［次へ］を押してください。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TrafficChart</name>
    <message>
        <source>Sent</source>
        <translation>送信</translation>
    </message>
    <message>
        <source>All-reduce (computed)</source>
        <translation>全員同期（計算値）</translation>
    </message>
    <message>
        <source>Data sent [MB]</source>
        <translation>送ったデータ量 [MB]</translation>
    </message>
    <message>
        <source>Start the experiment and the data sent appear here.</source>
        <translation>実験を始めると、ここに送ったデータ量が出ます。</translation>
    </message>
    <message>
        <source>%1 MB</source>
        <translation>%1 MB</translation>
    </message>
</context>
<context>
    <name>gossip::ui::TrajectoryView</name>
    <message>
        <source>The plane shows %1 of how the models move and differ.</source>
        <translation>この平面で、モデルの動きと違いの %1 が見えています。</translation>
    </message>
    <message>
        <source>distance %1; shows %2 of all movement</source>
        <translation>距離 %1・動き全体の %2 を表示</translation>
    </message>
    <message>
        <source>The paths appear once the models have moved.</source>
        <translation>モデルが動くと、ここに道すじが出ます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::ValueChart</name>
    <message>
        <source>Numbers of the workers</source>
        <translation>各計算機の数値</translation>
    </message>
    <message>
        <source>Start the experiment and the workers&apos; numbers appear here.</source>
        <translation>実験を始めると、ここに各計算機の数値が出ます。</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkerEvaluationView</name>
    <message>
        <source>Look again</source>
        <translation>もう一度調べる</translation>
    </message>
    <message>
        <source>Look now</source>
        <translation>いま調べる</translation>
    </message>
    <message>
        <source>Nobody looked at these answers up to this moment. Go back to live to look at them.</source>
        <translation>この時点までに、この計算機の答えは調べていません。最新に戻ると調べられます。</translation>
    </message>
    <message>
        <source>“Look now” tries this worker&apos;s own model on test pictures and shows which it gets wrong.</source>
        <translation>「いま調べる」を押すと、この計算機の手元のモデルをテスト用の画像で試し、間違えた画像を出します。</translation>
    </message>
    <message>
        <source>Start the run; then this worker&apos;s mistakes can be looked at here.</source>
        <translation>実験を始めると、この計算機が間違えた画像をここで調べられます。</translation>
    </message>
    <message>
        <source>Rows: what it is. Columns: the answer, by number.</source>
        <translation>行：正しい種類&#x3000;列：答え（番号）</translation>
    </message>
    <message>
        <source>%1 %2 taken for %3 %4: %5</source>
        <translation>%1 %2 を %3 %4 と判定：%5枚</translation>
    </message>
    <message>
        <source>What it gets wrong</source>
        <translation>間違えた画像</translation>
    </message>
    <message>
        <source>Tries this worker&apos;s own model on the test pictures, in the background. After that it looks again at every evaluation as long as that is quick.</source>
        <translation>この計算機の手元のモデルを、裏でテスト用の画像にかけます。そのあとは、すぐ終わるうちは測定のたびに調べ直します。</translation>
    </message>
    <message>
        <source>Progress of looking</source>
        <translation>調べた割合</translation>
    </message>
    <message>
        <source>Pictures that this worker gets wrong</source>
        <translation>この計算機が間違えた画像</translation>
    </message>
    <message>
        <source>Test pictures that this worker&apos;s own model gets wrong: above what they show, below in red what it says. They are the first wrong ones of the test pictures, not chosen.</source>
        <translation>この計算機の手元のモデルが間違えたテスト用の画像です。上が正しい種類、下の赤字がモデルの答えで、選んだものではなく先頭から順に出しています。</translation>
    </message>
    <message>
        <source>What it takes them for (confusion matrix)</source>
        <translation>判定の内訳（混同行列）</translation>
    </message>
    <message>
        <source>Confusion matrix of this worker</source>
        <translation>この計算機の判定の内訳</translation>
    </message>
    <message>
        <source>Each row is a class, each column an answer; the colour tells the share of the row. A worker that never saw a class has nothing in that class&apos;s column.</source>
        <translation>行が正しい種類、列が答えで、色はその行の中の割合です。一度も見ていない種類の列には何も入りません。</translation>
    </message>
    <message>
        <source>An opened folder holds figures, not models. Start the run again to look at its answers.</source>
        <translation>開いたフォルダーにあるのは記録だけで、各計算機のモデルはありません。答えを調べるには、実験をもう一度始めてください。</translation>
    </message>
    <message>
        <source>At %1: %2 on %3 test samples.</source>
        <translation>%1 の時点：%2（テストデータ%3件）</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkerItem</name>
    <message numerus="yes">
        <source>%1: %n waiting</source>
        <translation>
            <numerusform>%1：受信待ち%n件</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkerPanel</name>
    <message>
        <source>No worker selected</source>
        <translation>計算機が選ばれていません</translation>
    </message>
    <message>
        <source>Bring back</source>
        <translation>復帰させる</translation>
    </message>
    <message>
        <source>Take down</source>
        <translation>故障させる</translation>
    </message>
    <message>
        <source>Normal speed</source>
        <translation>元の速さに</translation>
    </message>
    <message>
        <source>Slow down</source>
        <translation>遅くする</translation>
    </message>
    <message>
        <source>Which pictures it learns from appears here once a run has loaded them.</source>
        <translation>実験がデータを読み込むと、どの画像で学習するかがここに出ます。</translation>
    </message>
    <message>
        <source>%1 pictures, %2 of %3 classes</source>
        <translation>%1枚、%3種類のうち%2種類</translation>
    </message>
    <message>
        <source>Stops this worker at once, or brings it back. The others go on without it.</source>
        <translation>この計算機をすぐに止め、または復帰させます。ほかの計算機はそのまま続けます。</translation>
    </message>
    <message>
        <source>Makes this worker four times slower, or lets it run at its own speed again. Nobody waits for it unless the protocol says so.</source>
        <translation>この計算機を4分の1の速さにし、または元の速さに戻します。学習方式が決めていないかぎり、だれもこの1台を待ちません。</translation>
    </message>
    <message>
        <source>%1 [%]</source>
        <translation>%1 [%]</translation>
    </message>
    <message>
        <source>The score of this worker&apos;s own model on test images, at each evaluation. Mixing in others&apos; models lifts it above what its own data could teach it.</source>
        <translation>評価のたびにテスト画像で測った、このPCの手元のモデルの成績です。ほかのモデルを混ぜると、自分のデータだけで届く値より高くなります。</translation>
    </message>
    <message>
        <source>Mean loss of this worker&apos;s own batches between two records. It falls as the model fits the pictures that this worker holds.</source>
        <translation>記録と記録の間に、この計算機が学習した分の平均の誤差です。手元の画像に合ってくるほど下がります。</translation>
    </message>
    <message>
        <source>Exchange frequency [%]</source>
        <translation>情報交換の頻度 [%]</translation>
    </message>
    <message>
        <source>How often a step of this worker is followed by sending its model (exchange probability p). The slider and the timeline change it while the run goes on.</source>
        <translation>この計算機が1回学習したあとにモデルを送る割合です（交換確率 p）。スライダーや障害の予定で、実験中に変わります。</translation>
    </message>
    <message>
        <source>What data it holds</source>
        <translation>持っているデータ</translation>
    </message>
    <message>
        <source>Training pictures of this worker by class</source>
        <translation>この計算機の学習用画像の内訳</translation>
    </message>
    <message>
        <source>How many training pictures of each class this worker learns from. All workers&apos; bars have the same scale, so that they compare.</source>
        <translation>この計算機が学習に使う画像の枚数を、種類ごとに示します。棒の目盛りはどの計算機でも同じなので、比べられます。</translation>
    </message>
    <message>
        <source>Mean training loss [nat]</source>
        <translation>誤差の平均 [nat]</translation>
    </message>
    <message>
        <source>Its number: x = %1</source>
        <translation>持っている数値：x = %1</translation>
    </message>
    <message>
        <source>as the pair w·x = %1 and w = %2: x is their quotient</source>
        <translation>w·x = %1 と w = %2 の組で送られ、割り算するとxになります</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkerTableModel</name>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>学習回数</translation>
    </message>
    <message>
        <source>Distance</source>
        <translation>ばらつき</translation>
    </message>
    <message>
        <source>Weight w</source>
        <translation>発言力 w</translation>
    </message>
    <message>
        <source>Inbox</source>
        <translation>受信待ち</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>情報の古さ</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速さ</translation>
    </message>
    <message>
        <source>The worker&apos;s name</source>
        <translation>計算機の名前</translation>
    </message>
    <message>
        <source>What the worker does now</source>
        <translation>いまの状態</translation>
    </message>
    <message>
        <source>Steps that it has finished</source>
        <translation>終えた学習の回数（ステップ）</translation>
    </message>
    <message>
        <source>Training loss of its newest batch (cross-entropy)</source>
        <translation>最新の1回の誤差（損失関数・交差エントロピー）</translation>
    </message>
    <message>
        <source>How far its model is from the mean model</source>
        <translation>統合モデルからの離れ具合</translation>
    </message>
    <message>
        <source>Sum-weight w: how much its model counts when it is mixed into another</source>
        <translation>発言力（重み w）：混ぜるときにどれだけ重く扱われるか</translation>
    </message>
    <message>
        <source>Models that wait to be mixed in</source>
        <translation>混ぜられるのを待つモデルの数</translation>
    </message>
    <message>
        <source>Staleness: age of the models that it mixed in, in steps of their sender</source>
        <translation>情報の古さ：混ぜたモデルが送り手の何回前のものか</translation>
    </message>
    <message>
        <source>Relative speed: 1 is normal, 0.25 is four times slower</source>
        <translation>速さ：1が普通、0.25は4倍遅い</translation>
    </message>
    <message>
        <source>The score of its own model on test images</source>
        <translation>手元のモデルの成績（テスト画像）</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未開始</translation>
    </message>
    <message>
        <source>Newest loss</source>
        <translation>直近の誤差</translation>
    </message>
</context>
<context>
    <name>gossip::ui::WorkersChart</name>
    <message>
        <source>Mean</source>
        <translation>平均</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Scenario file, run folder or own data to open.</source>
        <translation>開く実験条件のファイル、実験フォルダー、または自分のデータ。</translation>
    </message>
    <message>
        <source>Write the manual as web pages into this folder, and exit.</source>
        <translation>マニュアルをWebページとしてこのフォルダーに書き出し、終了します。</translation>
    </message>
    <message>
        <source>Begin this lesson: its name, such as 06-gossip, or its folder.</source>
        <translation>この教材を始めます（06-gossip などの名前、またはフォルダー）。</translation>
    </message>
    <message>
        <source>With --lesson: nothing but that lesson, and the guesses are handed in.</source>
        <translation>--lesson と一緒に指定します。その教材だけを表示し、予想を提出します。</translation>
    </message>
    <message>
        <source>With --locked: the folder for the guesses.</source>
        <translation>--locked と一緒に指定します。予想を提出するフォルダーです。</translation>
    </message>
    <message>
        <source>A lesson is begun so: gossiplab --lesson ID [--locked [--hand-in FOLDER]]</source>
        <translation>教材は次の形で始めます：gossiplab --lesson ID [--locked [--hand-in FOLDER]]</translation>
    </message>
</context>
</TS>
