-- Epidemic Learningのローカル版（de Vos et al. 2023）を、待機なしで行います。
-- s台の異なる隣接ワーカーに送り、届いたすべてのモデルと単純平均をとります。
s = 2
models = 1  -- xが何個のモデルの平均であるか

function after_step()
  models = 1
  if random() < p / s then  -- 通信量をGoSGDとそろえる
    local left = neighbors()
    for _ = 1, math.min(s, #left) do
      local k = random(#left)
      send(left[k], x)
      left[k] = left[#left]  -- 選んだ相手をリストから除く
      left[#left] = nil
    end
  end
end

function on_receive(j, x_j)
  models = models + 1
  x = x + (x_j - x) / models
end
