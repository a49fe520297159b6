# Runs DifferentialTest's steps. Arguments: driver, URL, file of steps. Prints a line for each.
require 'json'
require 'time'
driver, url, path = ARGV
require driver == 'sequel' ? 'sequel' : 'pg'

def value(argument, sequel)
  text = argument['text']
  case argument['kind']
  when 'NULL' then nil
  when 'INTEGER' then Integer(text)
  when 'REAL' then Float(text)
  when 'BOOLEAN' then text == 'true'
  when 'INSTANT' then Time.iso8601(text).localtime
  when 'BYTES' then sequel ? Sequel.blob([text].pack('H*')) : { value: [text].pack('H*'), format: 1 }
  else text
  end
end

sequel = driver == 'sequel'
db = sequel ? Sequel.connect(url.sub('postgresql', 'postgres'), max_connections: 1) : PG.connect(url)
JSON.parse(File.read(path, encoding: 'UTF-8')).each do |step|
  sent = step['arguments'].map { |it| value(it, sequel) }
  rows =
    if sequel # It writes the values into the statement.
      db.execute(step['sql'].gsub(/\$(\d+)/) { db.literal(sent[$1.to_i - 1]) }, &:values)
    else
      db.exec_params(step['sql'], sent).values
    end
  puts JSON.generate(values: rows.flatten.map { |it| it.nil? ? 'null' : "text #{it}" }, count: rows.size)
rescue StandardError => e
  puts JSON.generate(state: 'error', message: e.message)
end
