"""Seeded tables of every type, and seeded filters on them in four readers."""
import datetime as dt, decimal, operator, os, random
import duckdb, polars, pyarrow as pa, pyarrow.compute as pc
from peers import Spark, convert, opened, put, storage, troupe, write

TIME = dt.datetime(2026, 12, 1)
COLUMNS = {
    'placed': (pa.timestamp('us', 'UTC'), lambda n: (TIME + dt.timedelta(microseconds=n * 500_250)).replace(tzinfo=dt.timezone.utc)),
    'local': (pa.timestamp('us'), lambda n: TIME + dt.timedelta(microseconds=n * 500_250)),
    'price': (pa.decimal128(9, 2), lambda n: decimal.Decimal(n) / 4),
    'day': (pa.date32(), lambda n: TIME.date() + dt.timedelta(days=n * 2_000)),
    'ratio': (pa.float64(), lambda n: n / 3),
    'paid': (pa.bool_(), lambda n: n % 2 == 0),
    'tiny': (pa.int8(), lambda n: n),
    'small': (pa.int16(), lambda n: n * 300),
    'number': (pa.int32(), lambda n: n * 1_000_003),
    'town': (pa.string(), lambda n: 'Köln %s' % n),
    'large': (pa.int64(), lambda n: n * (1 << 55) + 1),
    'wide': (pa.decimal128(38, 18), lambda n: decimal.Decimal(n * 10 ** 25 + 1).scaleb(-18)),
    'single': (pa.float32(), lambda n: n / 7),
    'endless': (pa.float64(), lambda n: float('inf') if n == 40 else n / 2),
    'text': (pa.string(), lambda n: chr(0x400 + n) + 'é😀' * 100),
    'raw': (pa.binary(), lambda n: bytes([n % 256, 255])),
    'tags': (pa.list_(pa.int64()), lambda n: [n]),
    'address': (pa.struct([('zip', pa.int64())]), lambda n: {'zip': n})}
PARTITIONS = list(COLUMNS)[:10]
OPERATORS = {'<': operator.lt, '<=': operator.le, '=': operator.eq, '>=': operator.ge, '>': operator.gt}


def batch(draw, number, by):
    """Its values overlap the other batches' in part, so that bounds skip some files."""
    def value(name):
        n = draw.choice([-4, 0, number + 1]) if name == by else draw.randint(-20, 0) + 20 * number
        return None if draw.random() < 0.1 else COLUMNS[name][1](n)

    return pa.table({'id': pa.array(range(100 * number, 100 * number + 40), pa.int64()),
                     **{name: pa.array([value(name) for _ in range(40)], kind) for name, (kind, _) in COLUMNS.items()}})


def filters(draw, table):
    """For each column a bound of some file, where an error shows first."""
    for name in list(COLUMNS)[:-2]:
        values = table.slice(40 * draw.randrange(3), 40)[name].drop_null().to_pylist()
        sign, value = draw.choice([('<=', min(values)), ('>=', max(values))]) if draw.random() < 0.7 else (
            draw.choice(list(OPERATORS)), draw.choice(values))
        yield name, '=' if name == 'paid' else sign, value


def expression(name, sign, value):
    return OPERATORS[sign](pc.field(name), pa.scalar(value, COLUMNS[name][0]))


def in_spark(name, sign, value):
    kind = {'placed': 'timestamp', 'local': 'timestamp_ntz', 'price': 'decimal(9,2)', 'wide': 'decimal(38,18)',
            'day': 'date', 'paid': 'boolean', 'single': 'float', 'ratio': 'double', 'endless': 'double',
            'town': 'string', 'text': 'string'}.get(name, 'bigint')
    return f"{name} {sign} " + (f"X'{value.hex()}'" if name == 'raw' else f"cast('{value}' AS {kind})")


def in_duckdb(table, name, sign, value):
    """Without its extension for Delta Lake, DuckDB reads the dataset of deltalake."""
    dataset = opened(table).to_pyarrow_dataset()
    answer = duckdb.connect().register('t', dataset).execute(f'SELECT id FROM t WHERE "{name}" {sign} ?', [value])
    return [row[0] for row in answer.fetchall()]


READERS = {
    'deltalake': lambda table, *test: opened(table).to_pyarrow_table(filters=expression(*test))['id'].to_pylist(),
    'polars': lambda table, name, sign, value: polars.scan_delta('s3://lake/' + table, storage_options=storage).filter(
        OPERATORS[sign](polars.col(name), polars.Series(pa.array([value], COLUMNS[name][0])).item()
                        if name != 'wide' else polars.lit(value, polars.Decimal(38, 18)))).collect()['id'].to_list(),
    'DuckDB': in_duckdb}


def answer(reader, table, test):
    try:
        return sorted(READERS[reader](table, *test))
    except Exception as failure:
        return 'fails: ' + str(failure)[:200]


def kind_of(found):
    return 'fails' if isinstance(found, str) else found


def run():
    wrong, for_spark = [], []
    first = int(os.environ.get('SEED', 0))
    for seed in range(first, first + int(os.environ.get('SEEDS', len(PARTITIONS)))):
        draw, by = random.Random(seed), PARTITIONS[seed % len(PARTITIONS)]
        batches = [batch(draw, number, by) for number in range(3)]
        theirs, ours, mixed = (f'{name}{seed}' for name in ('theirs', 'ours', 'mixed'))
        for part in batches:
            write(theirs, part, mode='append', partition_by=[by])
        for part in batches[:2]:
            write(mixed, part, mode='append', partition_by=[by])
        convert(put(batches[2]), mixed, '--mode', 'append')
        convert('/lake/' + mixed, ours, '-D', 'output.folders-by=' + by)
        whole, own = pa.concat_tables(batches), []
        tests = list(filters(draw, whole))
        expected = [sorted(whole.filter(expression(*test))['id'].to_pylist()) for test in tests]
        for test, right in zip(tests, expected):
            for reader in READERS:
                for table in ours, mixed:
                    found = answer(reader, table, test)
                    if found != right:
                        same = kind_of(found) == kind_of(answer(reader, theirs, test))
                        (own if same else wrong).append((reader, table, test, found, right))
        print(f'  seed {seed}, by {by}: {len(tests) * len(READERS) * 2} answers, {len(wrong)} wrong so far')
        for reader, table, test, found, _ in own:
            print(f'    {reader} errs on {table} as on the table of deltalake: {str(test)[:80]}, {str(found)[:120]}')
        for_spark.append((ours, tests, expected))
    with Spark() as peer:
        for table, tests, expected in for_spark:
            troupe('gfs', 'get', '-r', '/lake/' + table, table)
            found = peer.rows('(%s)' % ' UNION ALL '.join(
                f'SELECT {i} test, id FROM {peer.table(table)} WHERE {in_spark(*test)}' for i, test in enumerate(tests)))
            right = [repr([('id', one), ('test', i)]) for i, ids in enumerate(expected) for one in ids]
            wrong += [('Spark', table, row) for row in set(found) ^ set(right)]
            print(f'  {table}, Spark: {len(tests)} answers, {len(wrong)} wrong so far')
    assert not wrong, '\n'.join(str(one)[:500] for one in wrong[:20])
