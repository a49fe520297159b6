# Makes seeded calls of Dalli, and prints their results: dalli_calls.rb NAME PORT SEED STEPS.
# Dalli 5 speaks the meta commands, and older ones the binary protocol.
require 'dalli'
require 'zlib'

port, seed, steps = ARGV.drop(1).map(&:to_i)
random = Random.new(seed)
pick = ->(all) { all.sample(random: random) }
Dalli.logger.level = Logger::FATAL
client = Dalli::Client.new("127.0.0.1:#{port}", socket_timeout: 120)
keys = ['a', 'with blank', "gr\u00fcn", 'k' * 300]
client.flush

steps.times do
  key = pick[keys]
  value = pick[['', "flush_all\r\n", { a: [1] }, 7, 'x' * 70_000]]
  time = pick[[0, 5000, 2_592_000, 2_592_001]]
  delta = pick[[0, 1, 2**32, 2**63, (2**64) - 1]]
  calls = {
    set: -> { !client.set(key, value, time) },
    add: -> { !client.add(key, value, time) },
    replace: -> { !client.replace(key, value, time) },
    cas: -> { !client.cas(key) { value } },
    lost_cas: -> { client.cas(key) { client.set(key, value) } },
    get: -> { client.get(key) },
    gat: -> { client.gat(key, time) },
    touch: -> { client.touch(key, time) },
    fetch: -> { client.fetch(key, time) { value } },
    get_multi: -> { client.get_multi(keys).sort_by(&:first) },
    delete: -> { client.delete(pick[[key, 'n', 'raw']]) },
    incr: -> { client.incr('n', delta, time, pick[[nil, delta]]) },
    decr: -> { client.decr('n', delta) },
    append: -> { [client.append('raw', 'z'), !client.add('raw', 'a', 0, raw: true), client.get('raw', raw: true)] },
    quiet: -> { client.multi { [client.set(key, value), client.delete('a')].size } }
  }
  if client.respond_to?(:fetch_with_lock)
    calls[:set_multi] = -> { client.set_multi({ key => value, 'a' => 1 }, time) }
    calls[:delete_multi] = -> { client.delete_multi(keys.first(2)) }
    calls[:fetch_with_lock] = lambda do
      client.fetch_with_lock(key, ttl: time, lock_ttl: 5000, recache_threshold: 50_000) do
        client.get_with_metadata(key).except(:cas)
      end
    end
  end
  name = pick[calls.keys]
  result = calls[name].call.inspect
  puts "#{name} #{key[0, 20].dump} #{time}\t#{result[0, 80].dump} #{Zlib.crc32(result)}"
end
