w = 1 / workers

function after_step()
  if random() < p then
    w = w / 2
    send(random_neighbor(), x, w)
  end
end

function on_receive(j, x_j, w_j)
  x = x + w_j / (w + w_j) * (x_j - x)
  w = w + w_j
end
