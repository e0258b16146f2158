function after_step()
  if random() < p then
    send(random_neighbor(), x)
  end
end

function on_receive(j, x_j)
  if norm(x_j - x) < 0.5 * norm(x) then
    x = (x + x_j) / 2
  end
end
