-- 学習量に応じた統合（Hegedűs, Danner and Jelasity 2019）。
-- 学習したステップ数（age）が多いモデルほど強く反映します。
age = 0

function after_step()
  age = age + 1
  if random() < p then
    send(random_neighbor(), x, age)
  end
end

function on_receive(j, x_j, age_j)
  x = x + age_j / (age + age_j) * (x_j - x)
  age = math.max(age, age_j)
end
