-- DifferentialTest's statements, one on a line. {name} is a parameter, whose values Work draws.
-- In the section "postgres" SQLite has other answers, and only PostgreSQL's count.
== sqlite schema
CREATE TABLE loose (id INTEGER PRIMARY KEY, key BINARY(16), picture BLOB, flag INTEGER, doc TEXT, v)
CREATE TABLE mixed (id INTEGER PRIMARY KEY, v, doc TEXT)
CREATE TABLE stamps (id INTEGER PRIMARY KEY, at TIMESTAMPTZ)
== schema
CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT, price DOUBLE PRECISION, cost DECIMAL(9,2), s TEXT NOT NULL, b BYTEA, ok BOOLEAN, day DATE, clock TIME, at TIMESTAMPTZ, u UUID)
CREATE INDEX t_day ON t (day, ok)
CREATE INDEX t_prefix ON t (substr(s, 1, 2))
CREATE TABLE visits (who BIGINT, day DATE, hits BIGINT CHECK (hits > 0), PRIMARY KEY (who, day))
CREATE TABLE events (id BIGINT, at TIMESTAMPTZ, made TIMESTAMP, cost DECIMAL(9,2))
CREATE INDEX events_at ON events (at)
INSERT INTO events VALUES (1, '2025-01-01 05:00:00+05:30', '2024-12-31 23:45:00', 5), (2, '2024-12-31T15:45:00-08:00', '2025-01-01 15:00:00', 7), (3, '2025-01-01T08:00:00+09', '2024-12-31T01:00:00', 0.5)
== sqlite schema
INSERT INTO mixed VALUES (1, 7, '{"a":7}'), (2, '7', '{"a":"7"}'), (3, 0.5, '{"a":0.5}')
INSERT INTO stamps VALUES (1, CURRENT_TIMESTAMP)
== postgres
SELECT id FROM events WHERE at < {instant} ORDER BY id
SELECT id, at <> {instant} FROM events WHERE at IN ({instant}, {instant}) OR at > {instant} ORDER BY id
SELECT id FROM events WHERE made < {local} ORDER BY id
SELECT cost / {two} FROM events ORDER BY id
SELECT id FROM events WHERE id / {two} = 1 ORDER BY id
== portable
SELECT found FROM (SELECT EXISTS (SELECT 1 FROM t WHERE id < 0) AS found) AS one
INSERT INTO t VALUES ({id}, {long}, {real}, {decimal}, {text}, {bytes}, {boolean}, {date}, {time}, {instant}, {uuid})
INSERT INTO t (s, ok, b, at, day, price, id) VALUES ({text}, {boolean}, {bytes}, {instant}, {date}, {real}, {id}), ({text}, {boolean}, {null}, {null}, {date}, {real}, {id})
INSERT INTO t (id, s, b, price) VALUES ({id}, {text}, {bytes}, {real}) ON CONFLICT (id) DO UPDATE SET ok = {boolean}, b = excluded.b RETURNING id + 1, b, ok, -price
INSERT INTO t (id, s) VALUES ({id}, {null})
INSERT INTO visits VALUES ({small}, {date}, {small}) ON CONFLICT (who, day) DO UPDATE SET hits = visits.hits + 1 RETURNING hits
UPDATE t SET ok = {boolean}, day = {date}, b = coalesce({bytes}, b) WHERE id = {id}
UPDATE t SET s = s || {text} WHERE ok = {boolean} AND id < {small}
DELETE FROM t WHERE substr(CAST(day AS TEXT), 1, 4) <> {year} AND id % 7 = {small}
SELECT id, n, price, cost, s, b, ok, CAST(day AS TEXT), CAST(clock AS TEXT), datetime(at), u FROM t ORDER BY id
SELECT b, length(b), substr(b, 1, 2), price * 2, upper(substr(CAST(day AS TEXT), 1, 4)) FROM t WHERE id = {id}
SELECT id FROM t WHERE substr(s, 1, 4) <> {year} ORDER BY id
SELECT id FROM t WHERE substr(s, 1, 2) = {text} ORDER BY id
SELECT id FROM t WHERE trim(s) IN ({text}, {text}, {text}) ORDER BY id
SELECT id FROM t WHERE price * 2 > {real} ORDER BY id LIMIT {id} OFFSET {small}
SELECT id FROM t WHERE cost + 0 <= {decimal} OR n = {long} OR u = {uuid} ORDER BY id
SELECT id FROM t WHERE NOT ok ORDER BY id
SELECT id FROM t WHERE ok <> {boolean} AND {boolean} ORDER BY id
SELECT id FROM t WHERE b = {bytes} OR s LIKE {year} ORDER BY id
SELECT id FROM t WHERE day BETWEEN {date} AND {date} OR clock = {time} ORDER BY id
SELECT id, at = {instant} FROM t WHERE at >= {instant} ORDER BY id
SELECT id FROM t WHERE (day, id) > ({date}, {id}) ORDER BY day, id
SELECT EXISTS (SELECT 1 FROM t WHERE id = {id}), count(*), max(price), sum(id) FROM t WHERE id < {small}
SELECT ok, count(*), coalesce(max(cost), 0) FROM t WHERE ok IS NOT NULL GROUP BY ok HAVING count(*) > {small} ORDER BY ok
SELECT id, rank() OVER (ORDER BY id), lag(b) OVER (ORDER BY id), CASE WHEN ok THEN price ELSE {real} END FROM t ORDER BY id
SELECT id FROM t WHERE day IN (SELECT day FROM visits WHERE hits * 1 >= {small}) UNION SELECT who FROM visits ORDER BY 1
WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < {small}) SELECT i FROM c
SELECT absent FROM t WHERE id = {id}
== sqlite
REPLACE INTO loose (id, key, picture, flag, doc) VALUES ({small}, {bytes}, {bytes}, {boolean}, json_object('zip', '' || {year}, 'size', 0.5))
SELECT key, picture, flag, typeof(key), typeof(picture), typeof(flag) FROM loose WHERE id = {small}
SELECT id, doc ->> 'zip' FROM loose WHERE doc ->> 'zip' <> {year}
SELECT day, clock, date(day, '+1 day'), time(clock), unixepoch(at), typeof(ok), typeof(n) FROM t ORDER BY id
SELECT id FROM t WHERE strftime('%Y', at) = {year} AND id > {real} ORDER BY id
PRAGMA user_version
SELECT date(at, '+00:00'), time(at) FROM t ORDER BY id
REPLACE INTO stamps VALUES (2, {instant}) RETURNING strftime('%F', at), at < CURRENT_TIMESTAMP
UPDATE stamps SET at = CURRENT_TIMESTAMP WHERE id = 1
SELECT id FROM mixed WHERE CAST(v AS TEXT) = {digit}
== zones
DELETE FROM stamps WHERE id = 1 AND at < {recently}
SELECT id FROM stamps WHERE id = 1 AND at > {recently}
== untyped
SELECT id FROM mixed WHERE v = {seven}
SELECT id FROM mixed WHERE v <> {digit}
SELECT id FROM mixed WHERE doc ->> 'a' IN ({digit}, {year})
SELECT id FROM mixed WHERE doc ->> 'a' > {digit}
SELECT v FROM mixed
SELECT doc ->> 'a' FROM mixed WHERE id = {id} % 4
SELECT id FROM loose WHERE doc ->> 'size' > {real}
SELECT doc ->> 'size' FROM loose
UPDATE loose SET v = {bytes} RETURNING hex(v)
SELECT x'00ff' UNION ALL SELECT 'text'
