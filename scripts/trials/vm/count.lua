-- For wrk with one connection a thread: writes each answer to the thread's file. It stops between
-- two requests once the file "stop" exists, so that the guest's counter equals the answers.
local threads = 0

function setup(thread)
  threads = threads + 1
  thread:set("name", "wrk-" .. threads .. ".txt")
end

function init()
  answers = io.open(name, "w")
end

function delay()
  return stopped and 3600000 or 0
end

function response(_, _, body)
  answers:write(body)
  stopped = io.open("stop")
  if stopped then
    answers:write("stopped\n")
    answers:flush()
  end
end
