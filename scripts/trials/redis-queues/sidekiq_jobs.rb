# Sidekiq's job and, when run as a program, its producer. clients.py describes the files.
require "sidekiq"

def note(file, line)
  File.write(file, "#{line}\n", mode: "a")
end

class Record
  include Sidekiq::Worker

  def perform(number)
    note("done", number)
  end
end

if $PROGRAM_NAME == __FILE__
  (0..).each do |number|
    break if File.exist?("stop")

    begin
      Record.perform_async(number)
      note("acknowledged", number)
    rescue StandardError => e
      note("errors", "#{e.class}: #{e.message}".split.join(" "))
    end
    sleep 0.04
  end
end
