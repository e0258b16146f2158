-- GoSGD（Blot et al. 2016）。xはこのワーカーのモデル、wはその重みです。
w = 1 / workers

function after_step()
  if random() < p then
    w = w / 2                      -- 重みの半分を手元に残し、
    send(random_neighbor(), x, w)  -- もう半分をモデルと一緒に送る
  end
end

function on_receive(j, x_j, w_j)
  x = x + w_j / (w + w_j) * (x_j - x)  -- xとx_jの加重平均
  w = w + w_j
end
