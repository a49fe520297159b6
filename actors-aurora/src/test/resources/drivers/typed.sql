-- The grammar of TypedStatements. <name> is one of that rule's choices, which bars or lines part.
-- @ is the type at hand, {KIND text} a parameter, and => parts the steps of which the last shows a write.
== session
SET TIME ZONE '<region>'
SET client_min_messages = warning
== schema
DROP VIEW IF EXISTS bills
DROP TABLE IF EXISTS bill, past, once
CREATE TABLE bill (id INTEGER PRIMARY KEY, n INTEGER, r DOUBLE PRECISION, price NUMERIC(12,2), rate NUMERIC, due DATE, paid DATE, opens TIME, made TIMESTAMP, sent TIMESTAMPTZ, seen TIMESTAMPTZ)
-- Subqueries read this copy, because in SQLite they may see their own statement's writes.
CREATE TABLE past (id INTEGER PRIMARY KEY, n INTEGER, r DOUBLE PRECISION, price NUMERIC(12,2), rate NUMERIC, due DATE, paid DATE, opens TIME(0), made TIMESTAMP(1), sent TIMESTAMPTZ, seen TIMESTAMPTZ)
CREATE TABLE once (n INTEGER, price NUMERIC(12,2) UNIQUE, rate NUMERIC UNIQUE, due DATE UNIQUE, paid DATE UNIQUE, opens TIME UNIQUE, made TIMESTAMP UNIQUE, sent TIMESTAMPTZ UNIQUE, seen TIMESTAMPTZ UNIQUE)
CREATE INDEX bill_due ON bill (due)
CREATE INDEX bill_sent ON bill (sent)
CREATE VIEW bills AS SELECT id, n, r, price * n AS price, rate + 0.1 AS rate, coalesce(paid, due) AS due, paid, opens, made, seen AS sent, sent AS seen FROM past
INSERT INTO bill VALUES (1, <row>), (2, <row>), (3, <row>), (4, <row>), (5, <row>)
INSERT INTO bill (id) VALUES (6)
INSERT INTO past SELECT * FROM bill
INSERT INTO once (n, opens, made, sent) SELECT -id, opens, made, sent FROM past WHERE true ORDER BY id ON CONFLICT DO NOTHING
-- In every other round the tables are plain SQLite's, and some of their times get other spellings.
== respell
UPDATE bill SET sent = strftime('%FT%R:%f', sent, '+330 minutes') || '+05:30', seen = substr(seen, 1, length(seen) - 6) WHERE id % 2
UPDATE past SET seen = strftime('%F %R:%f', seen, '-9 hours') || '-09', sent = replace(replace(sent, ' ', 'T'), '+00:00', 'Z') WHERE id < 4
UPDATE bill SET made = replace(replace(made, ' 00:00:00', ''), ' ', 'T'), opens = strftime('%R:%f', opens) WHERE id > 2
UPDATE past SET made = strftime('%F %R:%f', made), opens = substr(opens, 1, 5) WHERE id % 2
UPDATE once SET sent = strftime('%FT%R:%f', sent, '+345 minutes') || '+05:45', made = strftime('%FT%R:%f', made), opens = strftime('%R:%f', opens)
== region
UTC | Europe/Berlin | America/Los_Angeles | Asia/Kolkata | Pacific/Kiritimati | GMT+12
== row
<whole>, 2.5, <decimal>, <decimal>, '<day>', '<local>', '<clock>', '<zoned>', '<zoned>', '<zoned>'
== types
numeric | numeric | numeric | date | date | time | timestamp | timestamptz
== whole
1 | 2 | 3 | 7 | 10
== decimal
0.1 | 0.2 | 0.3 | 5 | 2 | 2.5 | 19.99 | 1.005 | 2.675 | 100 | -0.5 | -7 | 1.10 | 1234.56
== day
2024-02-29 | 2024-03-01 | 2024-03-01 | 2024-03-02 | 2024-05-30 | 2023-12-31 | 2024-03-31 | 2024-10-27
== seconds
00:00:00 | 02:30:00 | 09:00:00 | 12:00:00 | 23:30:00
== clock
<seconds> | <seconds> | 09:00 | 12:00:00.000 | 12:00:00.25
== local
<day> <clock> | <day>T<clock> | <day>
== zoned
<day> <clock><zone> | <day>T<clock><zone> | <local>
== zone
Z | +00 | +03:00 | -09 | +05:30 | +12:00
== numeric-column
price | rate
== date-column
due | paid
== time-column
opens
== timestamp-column
made
== timestamptz-column
sent | seen
-- Values that take the type which they meet, unless their driver declares one.
== numeric-value
<decimal> | '<decimal>' | {DECIMAL <decimal>} | {INTEGER <whole>} | n | (n * 0.1) | <decimal> | '<decimal>' | {DECIMAL <decimal>} | <wide>
== wide
<fine> | '<fine>' | '<fine>'::numeric
== fine
1.123456789012345678 | 0.10000000000000000001
== long
<fine> | 1234567890123456789012345 | 9007199254740993
== date-value
'<day>' | '<zoned>' | {DATE <day>} | {LOCAL <day>T<seconds>} | {INSTANT <day>T<seconds>Z}
== time-value
'<clock>' | {TIME <seconds>}
== timestamp-value
'<local>' | '<zoned>' | {DATE <day>} | {INSTANT <day>T<seconds>Z} | {LOCAL <day>T<seconds>}
== timestamptz-value
'<zoned>' | {INSTANT <day>T<seconds>Z} | {LOCAL <day>T<seconds>} | {DATE <day>}
== numeric-leaf
price | rate | price | rate | {DECIMAL <decimal>}::numeric | {INTEGER <whole>}::numeric | '<decimal>'::numeric | CAST(n AS NUMERIC)
== date-leaf
due | paid | due | '<zoned>'::date | {DATE <day>}::date | CAST({LOCAL <day>T<seconds>} AS DATE) | date(sent) | date(made)
== time-leaf
opens | opens | '<clock>'::time | {TIME <seconds>}::time
== timestamp-leaf
made | made | '<zoned>'::timestamp | {LOCAL <day>T<seconds>}::timestamp
== timestamptz-leaf
sent | seen | '<zoned>'::timestamptz | {INSTANT <day>T<seconds>Z}::timestamptz
== numeric
<numeric-leaf> | <choice> | <choice> | (<numeric> <sign> <numeric>) | (<numeric> <sign> <numeric-value>) | (<numeric-value> <sign> <numeric>)
(<numeric> / <divisor>) | (<numeric-value> / <numeric-leaf>) | (<numeric> % <divisor>) | mod(<numeric>, <divisor>)
(<numeric> <sign> <numeric-leaf> / n <sign> <decimal>) | (- <numeric>) | <rounding>(<numeric>) | round(<numeric>, <places>)
CAST(<numeric> AS NUMERIC(30,1)) | CAST(r * 0.1 AS DECIMAL) | (SELECT <total>(<numeric> + price) FROM past)
== divisor
<numeric-leaf> | <numeric-value> | nullif(<numeric>, 0)
== sign
+ | - | *
== rounding
abs | sign | round | trunc | floor | ceil | ceiling
== places
0 | 1 | 2 | 4 | -1
== total
sum | avg
== date
<date-leaf> | <choice>
== time
<time-leaf> | <choice>
== timestamp
<timestamp-leaf> | <timestamp-leaf> | <choice> | <choice> | coalesce(<date>, <timestamp>)
== timestamptz
<timestamptz-leaf> | <timestamptz-leaf> | <choice> | <choice> | coalesce(<timestamp>, <timestamptz>)
== choice
coalesce(<@>, <other>) | coalesce(<other>, <@>) | nullif(<@>, <other>) | CASE WHEN id > 2 THEN <@> ELSE <other> END
CASE WHEN <condition> THEN <@> END | (SELECT <extreme>(<@-column>) FROM past) | (SELECT <@> FROM bills b WHERE b.id = 2)
== other
<@> | <@-value>
== extreme
min | max
== moment
<date> | <timestamp> | <timestamptz>
== order
= | <> | < | <= | > | >= | IS DISTINCT FROM
== condition
<@> <order> <other> | <other> <order> <@> | <@-column> <order> <@-value> | <moment> <order> <moment>
<@> BETWEEN <other> AND <other> | <@> NOT BETWEEN <other> AND <other> | <@> IN (<@>, <other>) | <@> NOT IN (<other>)
<@> IN (SELECT <@> FROM past WHERE id < 4) | (<@>, id) > (<other>, 3) | CASE <@> WHEN <other> THEN true ELSE false END
NOT (<@> <order> <other> OR <@> IS NULL) | <special>
== special
made <order> {LOCAL <day>T<seconds>} | <moment> <order> CURRENT_DATE | <moment> < CURRENT_TIMESTAMP | <numeric-leaf> <order> r | <unproven> IS NOT NULL
== unproven
(<date> + <whole>) | (<date> - {INTEGER <whole>}::int) | (n + <date>) | (<date> - <date>) | (<moment> - <moment>) | (<date> + <time>)
(<time> - <time>) | (<timestamp> + '1 day') | (<moment> * 2) | (- <moment>) | abs(<moment>) | CAST(<moment> AS INTEGER) | (CURRENT_DATE - 7)
sqrt(<numeric>) | power(<numeric>, 2) | (<numeric> & 1) | (<time> < <date>) | CAST(<timestamp> AS DATE) | (SELECT sum(due) FROM past)
== converted
CAST(<numeric> AS BIGINT) | '#' || <numeric> | '#' || <moment> | concat('#', <date>, price) | '#' || CAST(price * n AS TEXT)
'#' || CAST(<date> AS TEXT) | <numeric-leaf> / r | CAST(<numeric-leaf> AS DOUBLE PRECISION) / n | radians(<numeric-leaf>) | due > 2024
== table
bill | bill | bills | (SELECT * FROM bill) AS part
== direction
NULLS FIRST | DESC NULLS LAST | ASC NULLS LAST
== rows
SELECT id, n, price, rate, '#' || due, '#' || paid, opens, made, sent, seen FROM bill ORDER BY id
== stored
<@-column> = <other> | <@-column> = <other> | due = <moment> | sent = <moment> | made = <moment> | n = price / <divisor> | due = <unproven> | rate = <long> | rate = {DECIMAL <long>}
== statement
SELECT <@> FROM <table> ORDER BY id
SELECT <converted> FROM <table> ORDER BY id
SELECT n * <decimal> <sign> <decimal>, round(n * <decimal> / 2.0, 2) FROM <table> WHERE n * 0.1 <order> <decimal> ORDER BY id
SELECT <unproven> FROM <table> ORDER BY id
SELECT id FROM <table> WHERE <condition> ORDER BY id
SELECT id, <condition> FROM <table> ORDER BY id
SELECT id, <@> AS x FROM <table> ORDER BY x <direction>, id
SELECT id FROM <table> WHERE id <> <whole> ORDER BY <@-column> <direction>, id LIMIT <whole> OFFSET 1
SELECT <extreme>(<@>) FROM <table>
SELECT <total>(<numeric>), count(DISTINCT <@>) FILTER (WHERE <condition>) FROM <table>
SELECT <@>, count(*) FROM <table> GROUP BY 1 HAVING sum(price) <order> <decimal> ORDER BY 1 <direction>
SELECT DISTINCT <@> FROM <table> ORDER BY 1 <direction>
SELECT <@> AS x FROM bill <compound> SELECT <other> FROM bills ORDER BY x <direction>
SELECT rank() OVER (ORDER BY <@> <direction>), lag(<@>) OVER (ORDER BY id), <total>(<numeric>) OVER (ORDER BY id ROWS 1 PRECEDING) FROM <table> ORDER BY id
SELECT a.id, b.id FROM bill a JOIN bills b ON a.<@-column> <order> b.<@-column> ORDER BY 1, 2
SELECT x <sign> 1, x / 2 FROM (SELECT id, <@> x FROM <table>) AS named ORDER BY id
WITH named(k, x) AS (SELECT id, <@> FROM <table>) SELECT k FROM named, bill WHERE k = id AND x <order> <other> ORDER BY k
DELETE FROM bill WHERE <condition> => SELECT id FROM bill ORDER BY id
UPDATE bill SET <stored> WHERE <condition> => <rows>
UPDATE bill SET r = 2.5 WHERE id = 2 RETURNING <@>, <condition>
INSERT INTO bill (id, <@-column>) SELECT id + 10, <other> FROM bills => <rows>
INSERT INTO bill (id, due, price) VALUES (<whole>, <date-value>, {DECIMAL <decimal>}) ON CONFLICT (id) DO UPDATE SET price = bill.price / 3 <sign> excluded.price, paid = excluded.due => <rows>
UPDATE bill SET made = {LOCAL <day>T<seconds>} WHERE id < 3 => SELECT date(made), made <order> due, made <order> '<local>' FROM bill ORDER BY id
ALTER TABLE bill ADD extra <default> => SELECT '#' || extra FROM bill
CREATE TABLE kept (id INTEGER, n INTEGER, price NUMERIC(12,2), due DATE, sent TIMESTAMPTZ, seen TIMESTAMPTZ, x NUMERIC(20,2) <derived>) => INSERT INTO kept (id, n, price, due, sent, seen) SELECT id, n, price, due, sent, seen FROM bill WHERE id = <whole> RETURNING *
CREATE TABLE keyed (k @ <key>, n INTEGER) => INSERT INTO keyed VALUES (<@-value>, 1), (<@-value>, 2), (<@-value>, 3) ON CONFLICT DO NOTHING => SELECT n, k FROM keyed AS of_@ ORDER BY k
INSERT INTO once (<@-column>, n) SELECT <other>, id FROM past WHERE true ORDER BY id ON CONFLICT DO NOTHING => SELECT n FROM once ORDER BY n
INSERT INTO once (<@-column>, n) VALUES (<@-value>, 8), (<@-value>, 9) ON CONFLICT DO NOTHING => SELECT n FROM once ORDER BY n
CREATE TABLE clocked (n INTEGER, x <clocked>) => INSERT INTO clocked (n) VALUES (1) => SELECT x <order> CURRENT_DATE, date(x) = CURRENT_DATE, x < '2024-03-01' FROM clocked
CREATE TABLE fixed (n INTEGER, x @ DEFAULT '<@-text>') => INSERT INTO fixed (n) VALUES (1) => SELECT x, x <order> '<@-text>' FROM fixed AS of_@
<listed> | <listed> | <listed>
== key
UNIQUE | PRIMARY KEY
== numeric-text
<decimal> | <decimal> | <long>
== date-text
<day> | <zoned>
== time-text
<clock>
== timestamp-text
<zoned>
== timestamptz-text
<zoned>
== clocked
DATE DEFAULT CURRENT_DATE | DATE DEFAULT CURRENT_TIMESTAMP | TIMESTAMP DEFAULT CURRENT_TIMESTAMP | TIMESTAMP DEFAULT CURRENT_DATE
TIMESTAMPTZ DEFAULT CURRENT_TIMESTAMP | TIMESTAMPTZ DEFAULT CURRENT_DATE
-- The last step names its type, or a driver would reuse another type's prepared statement.
-- <catalogue> is a type of pg_type, and each <sample> one of the texts below that this type reads.
== listed
CREATE TABLE one (id INTEGER, x <catalogue>) => INSERT INTO one VALUES (1, '<sample>'), (2, '<sample>'), (3, '<sample>'), (4, NULL) => <use> /* <catalogue> */
CREATE TABLE one (id INTEGER, x <catalogue> UNIQUE) => INSERT INTO one VALUES (1, '<sample>'), (2, '<sample>'), (3, '<sample>') ON CONFLICT DO NOTHING => <use> /* <catalogue> */
CREATE TABLE one (id INTEGER, x <catalogue> DEFAULT '<sample>') => INSERT INTO one (id) VALUES (1) => <use> /* <catalogue> */
== use
SELECT id, x FROM one ORDER BY id | SELECT id FROM one ORDER BY x <direction>, id | SELECT id FROM one WHERE x <order> '<sample>' ORDER BY id
SELECT count(DISTINCT x) FROM one | SELECT a.id, b.id FROM one a JOIN one b ON a.x <order> b.x ORDER BY 1, 2
== samples
0 | 1 | 10 | 9 | -3 | 0101 | 1.50 | 1.5 | 1e3 | 0.1 | 40000 | 9007199254740993 | 1.123456789012345678 | t | no | TRUE | abc | ab | Zoë
7 days | 30 days | 1 year | $3.00 | $1,200.50 | 10.0.0.9 | 10.0.0.10 | [1, 2] | (1,2) | \x00ff | 08:00:2b:01:02:03 | 09:00 | 09:00:00+05 | 10:00:00.50
2024-03-01 | 2024-03-01 09:00 | 2024-03-01T10:00:00+01:00 | 2024-03-01 09:00:00Z | A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11 | a0eebc999c0b4ef8bb6d6bb9bd380a11 | b0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
== compound
UNION | UNION ALL | INTERSECT | EXCEPT
== default
DATE DEFAULT '<zoned>' | DATE DEFAULT '<day>'::date | NUMERIC(8,1) DEFAULT <decimal> | DATE DEFAULT (CURRENT_DATE + 30)
== derived
GENERATED ALWAYS AS (<amount>) STORED | CHECK (<amount> <order> <amount>) | CHECK (sent <order> seen)
CHECK (sent < '<zoned>') | CHECK (due <order> '<zoned>') | CHECK (due - 7 < '<day>')
== amount
price | price <sign> <decimal> | price <sign> n * <decimal> | price / n | round(price / n, 1) | <rounding>(price * 1.5)
