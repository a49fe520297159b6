# Sidekiq's programs. ../queues.py describes them.
require "sidekiq"
require "sidekiq/api"

sentinels = ENV["SENTINELS"].split(",").map { |port| { host: "127.0.0.1", port: port.to_i } }
store = { url: "redis://127.0.0.1:#{ENV["PORT"]}/#{ENV["DATABASE"]}" }
store = { url: "redis://mymaster/#{ENV["DATABASE"]}", sentinels: sentinels } if sentinels.any?
Sidekiq.redis = store
Redis.silence_deprecations = true

def note(file, line)
  File.write(file, "#{line}\n", mode: "a")
end

class Job
  include Sidekiq::Worker

  def perform(number)
    note("hanging", number) && sleep if File.exist?("hang")
    note("done", number)
  end
end

case ARGV[0]
when "filler"
  Job.perform_bulk(Array.new(ENV["JOBS"].to_i) { |number| [number] }, batch_size: 10_000)
  note("waiting", Sidekiq::Queue.new.size)
when "producer"
  (0..).lazy.take_while { !File.exist?("stop") }.each do |number|
    sleep 0.1
    note("acknowledged", number) if Job.perform_async(number)
  rescue StandardError => e
    note("errors", e.inspect.split.join(" "))
  end
end
