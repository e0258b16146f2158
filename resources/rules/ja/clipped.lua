-- クリッピング付きGoSGD（He, Karimireddy and Jaggi 2022に基づく）。
-- 1通のメッセージが引き寄せる距離をradiusまでに制限します。radiusは受信した
-- モデルまでの距離の中央値に追従するため、送信元の多くが正常なら小さいままです。
w = 1 / workers
radius = 0.1

function after_step()
  if random() < p then
    w = w / 2
    send(random_neighbor(), x, w)
  end
end

function on_receive(j, x_j, w_j)
  local pull = x_j - x
  local distance = norm(pull)
  if distance > radius then
    pull = radius / distance * pull
    radius = radius * 1.1
  else
    radius = math.max(radius / 1.1, 1e-6)
  end
  x = x + w_j / (w + w_j) * pull
  w = w + w_j
end
