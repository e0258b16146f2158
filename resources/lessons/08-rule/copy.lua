function after_step()
  if random() < p then
    send(random_neighbor(), x)
  end
end

function on_receive(j, x_j)
  x = x_j
end
