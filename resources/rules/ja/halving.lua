-- 重みのないゴシップ。ワーカーの値は一致しますが、真の平均にはなりません。
-- たまたま多く送られたモデルほど強く反映されるためです。

function after_step()
  if random() < p then
    send(random_neighbor(), x)
  end
end

function on_receive(j, x_j)
  x = (x + x_j) / 2
end
