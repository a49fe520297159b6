-- The parts from which Cases puts statements together. {KIND text} is a parameter.
== schema
CREATE TABLE g (id INTEGER PRIMARY KEY, i INTEGER, on_off INTEGER, r REAL, d DECIMAL(10,2), n NUMERIC, s TEXT, b BLOB, ok BOOLEAN, day DATE, at TIMESTAMPTZ, m MONEY, u, w, mix, doc TEXT)
INSERT INTO g VALUES (1, 3, 1, 0.5, 19.9, 9007199254740992, '007', x'00ff', 1, '2024-03-01', '2024-03-01 08:30:00', 1.5, 7, '10115', 7, '{"n":7,"zip":"10115","on":true}')
INSERT INTO g VALUES (2, 10, 0, 2, 5, 9007199254740993, '12', x'ff5c27', 0, '2024-03-02', '2024-03-01 09:00:00', 12, 12, '80331', '7', '{"n":12,"zip":"80331","on":false}')
INSERT INTO g VALUES (3, 200, 1, 30, 100.5, 1, '9', x'fe', 1, '2024-03-03', '2024-03-01 09:30:00', 100, 100, '9', 8, '{"n":100,"zip":"9","on":true}')
INSERT INTO g (id) VALUES (4)
CREATE INDEX g_zip ON g (doc ->> 'zip')
CREATE INDEX g_at ON g (at)
CREATE INDEX g_u ON g (u)
CREATE VIEW g_view AS SELECT * FROM g
-- A value, and an argument that it meets.
== values
i {INTEGER 10}
i + 0 {INTEGER 10}
i {REAL 3.5}
on_off {BOOLEAN false}
r {REAL 2.0}
r * 2 {REAL 4.5}
d {REAL 19.9}
n {INTEGER 9007199254740993}
s {TEXT 12}
substr(s, 1, 3) {TEXT 007}
b {BYTES ff5c27}
ok {BOOLEAN true}
day {TEXT 2024-03-02}
at {INSTANT 2024-03-01T09:00:00Z}
datetime(at) {INSTANT 2024-03-01T09:00:00Z}
m {INTEGER 12}
u {INTEGER 12}
w {TEXT 80331}
mix {INTEGER 7}
mix {TEXT 7}
doc ->> 'n' {INTEGER 12}
doc ->> 'zip' {TEXT 80331}
json_extract(doc, '$.on') {BOOLEAN true}
coalesce(doc ->> 'n', 0) {INTEGER 12}
-- @ is the value, and ? its argument.
== conditions
@ = ?
? = @
@ <> ?
? != @
@ < ?
? < @
@ <= ?
? <= @
@ > ?
? > @
@ >= ?
? >= @
@ IS ?
? IS NOT @
@ IS DISTINCT FROM ?
? IS NOT DISTINCT FROM @
NOT @ = (?)
@ IN (?, ?)
@ NOT IN (?)
? IN (@, NULL)
@ BETWEEN ? AND ?
@ NOT BETWEEN ? AND ?
? BETWEEN @ AND @
(@, id) > (?, 1)
(?, 1) = (@, sign(id))
@ = coalesce(?, @)
@ >= CASE WHEN id > 1 THEN ? END
CASE @ WHEN ? THEN 1 END
@ = (SELECT ?)
@ IN (SELECT ?)
? IN (SELECT @ FROM g AS other WHERE other.id = outermost.id)
? NOT IN (SELECT @ FROM g WHERE id < 4)
EXISTS (SELECT 1 FROM g WHERE @ < ? AND id = outermost.id)
@ = (SELECT p FROM (SELECT ? AS p))
max(@, ?) = @
nullif(@, ?) IS NULL
-- # is the condition.
== statements
SELECT id FROM g AS outermost WHERE # ORDER BY id
SELECT id FROM g_view AS outermost WHERE # ORDER BY id
WITH part AS MATERIALIZED (SELECT * FROM g) SELECT id, coalesce(#, 2) + 0 FROM part AS outermost ORDER BY id
DELETE FROM g AS outermost WHERE # => SELECT id FROM g ORDER BY id
-- Behind => stands the query that shows a write's effect.
== whole
UPDATE g SET i = {INTEGER 7}, on_off = {BOOLEAN true}, r = {REAL 0.25}, d = {REAL 1.5} => SELECT quote(i), quote(on_off), r, d FROM g
UPDATE g SET i = {REAL 2.5} WHERE i <> {REAL 3.5} => SELECT quote(i) FROM g
UPDATE g SET n = {INTEGER 9007199254740993}, m = {INTEGER 7} => SELECT quote(n), quote(m) FROM g
UPDATE g SET s = {TEXT 1.50}, b = {BYTES 00ff5c}, ok = {BOOLEAN false} => SELECT quote(s), quote(b), quote(ok) FROM g
UPDATE g SET s = {TEXT C:\tmp\\x} => SELECT s FROM g
UPDATE g SET at = {INSTANT 2024-03-01T23:00:00Z}, day = {TEXT 2024-03-01} => SELECT datetime(at), date(day) FROM g
UPDATE g SET u = {INTEGER 7} => SELECT quote(u) FROM g
UPDATE g SET u = {TEXT 7} => SELECT quote(u) FROM g
UPDATE g SET u = {BOOLEAN true} => SELECT quote(u) FROM g
UPDATE g SET u = {TEXT seven} => SELECT quote(u) FROM g
UPDATE g SET u = CAST({INTEGER 7} AS NUMERIC), w = CAST({TEXT 7} AS TEXT) => SELECT quote(u), quote(w) FROM g
SELECT json_array({TEXT 7})
SELECT json_object({TEXT 1}, 1, {TEXT 2}, {TEXT two})
SELECT {INTEGER 10} > {INTEGER 9}
SELECT {TEXT 10} > {TEXT 9}
SELECT {INTEGER 10} + {REAL 0.5}
SELECT column1 || '' FROM (VALUES ({TEXT 10}), ({TEXT 9})) ORDER BY column1
SELECT column1 FROM (VALUES ({INTEGER 10}), ({INTEGER 9})) ORDER BY 1
SELECT id FROM g WHERE i >= {REAL 3.5} ORDER BY id LIMIT {INTEGER 1}
SELECT i * {REAL 0.5}, length({TEXT 10115}), unixepoch({INSTANT 2024-03-01T09:00:00Z}) FROM g
SELECT count(*) OVER (ORDER BY i RANGE {INTEGER 7} PRECEDING) FROM g ORDER BY id
SELECT id FROM g WHERE {BOOLEAN false} OR doc ->> 'zip' = {TEXT 9} AND doc ->> 'n' = {INTEGER 100}
SELECT id FROM g WHERE (doc ->> 'zip', u) = ({TEXT 9}, {INTEGER 100})
SELECT id FROM g WHERE (doc ->> 'zip', u) IN (VALUES ({TEXT 9}, {INTEGER 100}))
SELECT coalesce(w IN (SELECT {TEXT 80331}), 2) + 0 FROM g ORDER BY id
SELECT id FROM g WHERE {BYTES ff5c27} IN (b, NULL)
