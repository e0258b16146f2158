function after_step()
  if step % 50 == 0 then
    send((id + 1) % workers, x)
  end
end

function on_receive(j, x_j)
  x = x_j
end
