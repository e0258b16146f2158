turn = 0

function after_step()
  if step % 10 == 0 then
    turn = turn % (workers - 1) + 1
    send((id + turn) % workers, x)
  end
end

function on_receive(j, x_j)
  x = (x + x_j) / 2
end
