# Carries out the lines of RealClients.Program with Dalli.
require "dalli"
require "logger"

$stdout.sync = true
Dalli.logger = Logger.new(nil)
cache = nil
$stdin.each_line do |line|
  verb, first, secret = line.split
  cache = Dalli::Client.new("127.0.0.1:#{ARGV[0]}", username: first, password: secret, socket_timeout: 60) if verb == "open"
  cache.set("dalli", first) if verb == "write"
  puts verb == "read" ? cache.get("dalli") : ""
rescue StandardError => e
  puts "! #{e.inspect}"
end
