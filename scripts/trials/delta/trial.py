"""The parts that `run` describes."""
import datetime as dt, decimal, functools, glob, json, os, sys, tempfile, threading, time
from concurrent.futures import ThreadPoolExecutor
import polars, pyarrow as pa
from deltalake import DeltaTable, write_deltalake
import changed, filters, limits, month, noted, others, peers, public, rules, shared, strain, upkeep, year
from peers import Spark, convert, opened, put, refused, rows, rows_of_job, same, storage, troupe, write

TOWNS = ['Köln', 'a b+c', '50%/x=y:z', None]


def sales(ids, **more):
    return pa.table({
        'id': pa.array(ids, pa.int64()),
        'town': pa.array([TOWNS[i % 4] for i in ids], pa.string()),
        'day': [dt.date(2026, 12, 1 + i % 3) for i in ids],
        'total': pa.array([decimal.Decimal(i) / 4 for i in ids], pa.decimal128(9, 2)),
        'placed': [dt.datetime(2026, 12, 1, i % 2, 30, 0, 5, dt.timezone.utc) for i in ids],
        'local': [dt.datetime(2026, 12, 1, i % 2) for i in ids],
        'paid': [i % 2 == 0 for i in ids],
        'tags': [['a', str(i)] for i in ids],
        'address': [{'zip': i, 'street': 'High' if i % 3 else ''} for i in ids],
        **{name: [value] * len(ids) for name, value in more.items()}})


def rows_of_deltalake(name, version=None):
    return rows(opened(name, version).to_pyarrow_table().to_pylist())


def deltalake():
    write('sales', sales(range(100)), partition_by=['town', 'day'])
    write('sales', sales(range(100, 200)), mode='append')
    opened('sales').update({'total': 'total + 1'}, predicate='id % 7 = 0')
    opened('sales').create_checkpoint()
    opened('sales').delete('id % 5 = 0')
    write('sales', sales(range(200, 230), note='new'), mode='append', schema_mode='merge')
    (opened('sales').merge(sales(range(220, 240), note='merged'), 's.id = t.id', 's', 't')
     .when_matched_update_all().when_not_matched_insert_all().execute())
    opened('sales').optimize.compact()
    for version in range(opened('sales').version() + 1):
        same(f'version {version}', rows_of_job(f'/lake/sales@v{version}'), rows_of_deltalake('sales', version))
    same('one partition', rows_of_job('/lake/sales/town=K*'),
         [row for row in rows_of_deltalake('sales') if 'Köln' in row])
    opened('sales').create_checkpoint()
    opened('sales').vacuum(0, dry_run=False, enforce_retention_duration=False)
    same('after a vacuum', rows_of_job('/lake/sales'), rows_of_deltalake('sales'))
    refused('vacuum', 'gfs', 'head', '/lake/sales@v0')
    print(troupe('gfs', 'head', '-n', '2', '/lake/sales'))

    write('types', sales(range(4), raw=b'\x01\xff'), partition_by=['total', 'placed', 'local', 'paid', 'id'])
    same('other types of partitions', rows_of_job('/lake/types'), rows_of_deltalake('types'))
    opened('types').delete()
    assert json.loads(troupe('gfs', 'head', '--json', '/lake/types'))['columns'][0]['name'] == 'id'


def spark():
    some = """SELECT id, element_at(array('Köln', 'a b+c', '50%/x=y:z', NULL), int(id % 4) + 1) town,
        timestamp_micros(id % 2 * 1000003) placed, cast(id / 4 AS decimal(9,2)) total, int(id) n,
        map('k', id) m, named_struct('zip', id) address FROM range({}, {})"""
    with Spark() as peer:
        def create(name, properties, by=''):
            peer.sql(f"""CREATE TABLE {peer.table(name)} USING delta {by}
                         TBLPROPERTIES ({properties}) AS {some.format(0, 40)}""")
            return peer.table(name)

        def compare(name, checkpoint, *versions):
            assert glob.glob(f'{name}/_delta_log/{checkpoint}'), os.listdir(name + '/_delta_log')
            troupe('gfs', 'put', '-r', name, '/lake/' + name)
            same(name, rows_of_job('/lake/' + name), peer.rows(peer.table(name)))
            for version in versions:
                same(f'{name}, version {version}', rows_of_job(f'/lake/{name}@v{version}'),
                     peer.rows(f'{peer.table(name)} VERSION AS OF {version}'))

        peer.sql("SET TIME ZONE 'Asia/Tokyo'", 'SET spark.databricks.delta.checkpoint.partSize = 6')
        table = create('parts', "'delta.checkpointInterval' = 2", 'PARTITIONED BY (town, placed)')
        peer.sql(f'UPDATE {table} SET total = total + 1 WHERE id % 7 = 0', f'DELETE FROM {table} WHERE id % 5 = 0',
                 f'ALTER TABLE {table} ADD COLUMNS (note string, address.street string)')
        compare('parts', '*.checkpoint.0*2.0*.parquet', 1)
        for form in 'json', 'parquet':
            peer.sql(f'SET spark.databricks.delta.checkpointV2.topLevelFileFormat = {form}')
            table = create('v2-' + form, """'delta.checkpointInterval' = 1, 'delta.checkpointPolicy' = 'v2',
                           'delta.enableTypeWidening' = true, 'delta.checkpoint.writeStatsAsStruct' = true""")
            peer.sql(f'ALTER TABLE {table} ALTER COLUMN n TYPE bigint' if form == 'json'
                     else f'DELETE FROM {table} WHERE id < 9')
            compare('v2-' + form, '*.checkpoint.*-*.' + form)
        peer.sql(f"CREATE TABLE {peer.table('variants')} USING delta AS SELECT parse_json('1') v")
    troupe('gfs', 'put', '-r', 'variants', '/lake/variants')
    refused('variantType', 'mr', 'convert', '/lake/variants', '/nothing')


def ours():
    def compare(name, expected):
        same(name + ', deltalake', rows_of_deltalake(name), rows(expected))
        frame = polars.read_delta('s3://lake/' + name, storage_options=storage)
        same(name + ', polars', rows(frame.to_dicts()), rows(expected))
        same(name + ', a job', rows_of_job('/lake/' + name), rows(expected))
        for_spark[name] = expected

    for_spark = {}
    first, second, again = sales(range(60)), sales(range(60, 120)), sales(range(300, 330, 3))
    convert(put(first), 'days', '-D', 'output.folders-by=day,town')
    refused('exists already', 'mr', 'convert', '--to', 'delta', put(first), '/lake/days')
    opened('days').alter.set_table_properties({'delta.checkpointInterval': '3'})
    for source in [put(second)] * 2:
        convert(source, 'days', '--mode', 'append', '--key', 'second')
    convert(put(again), 'days', '--mode', 'replace-folders')
    now = [row for row in first.to_pylist() + second.to_pylist() if row['day'].day > 1] + again.to_pylist()
    assert opened('days').transaction_version('troupe:second') == 0
    assert '.checkpoint.parquet' in troupe('gfs', 'ls', '/lake/days/_delta_log')
    compare('days', now)
    same('days, version 0', rows_of_deltalake('days', 0), rows(first.to_pylist()))
    some = polars.scan_delta('s3://lake/days', storage_options=storage).filter(polars.col('id') >= 119)
    same('days, by statistics', rows(some.collect().to_dicts()), rows(row for row in now if row['id'] >= 119))

    troupe('mr', 'run', peers.HERE + '/OneDay.java', '/lake/days', '/lake/one-day')
    compare('one-day', [{'id': row['id'], 'day': row['day']} for row in now if row['day'].day == 2])

    types, wider = sales(range(4), **{'a b': 1.5}), sales(range(4, 6), **{'a b': 2.5, 'note': 'new'})
    convert(put(types), 'wider', '-D', 'output.folders-by=town,total,placed,local,paid')
    refused('no column note', 'mr', 'convert', '--to', 'delta', '--mode', 'append', put(wider), '/lake/wider')
    convert(put(wider), 'wider', '--mode', 'append', '-D', 'output.add-columns=true')
    both = [{**row, 'note': None} for row in types.to_pylist()] + wider.to_pylist()
    compare('wider', both)
    convert('/lake/wider', 'merged', '-D', 'output.folders-by=paid')
    convert('/lake/merged', 'merged', '--mode', 'replace-all')
    freed = opened('merged').vacuum(0, dry_run=False, enforce_retention_duration=False, full=True)
    assert freed
    compare('merged', both)

    with Spark() as peer:
        for name, expected in for_spark.items():
            troupe('gfs', 'get', '-r', '/lake/' + name, name)
            same(name + ', Spark', peer.rows(peer.table(name)), rows(expected))


def race():
    def ids(numbers):
        return pa.table({'id': pa.array(numbers, pa.int64())})

    def append_until_stopped():
        while not stop.is_set():
            write('race', ids([-len(theirs) - 1]), mode='append')
            theirs.append(-len(theirs) - 1)

    write('race', ids([0]))
    inputs = [put(ids(range(100 * job + 1, 100 * job + 101))) for job in range(12)]
    theirs, stop = [], threading.Event()
    with ThreadPoolExecutor(3) as pool:
        rival = pool.submit(append_until_stopped)
        try:
            list(pool.map(lambda source: convert(source, 'race', '--mode', 'append'), inputs))
            refused('another writer', 'mr', 'convert', '--to', 'delta', '--mode', 'replace-all',
                    '/lake/race', '/lake/race')
        finally:
            stop.set()
        rival.result()
    expected = rows(ids(theirs + list(range(1201))).to_pylist())
    print(f"  12 appends of jobs among {len(theirs)} of deltalake")
    assert opened('race').version() == 12 + len(theirs)
    same('deltalake', rows_of_deltalake('race'), expected)
    same('a job', rows_of_job('/lake/race'), expected)


def open_():
    for name, interval in ('checkpoints', 100), ('no-checkpoints', 10_000):
        write_deltalake(name, pa.table({'id': [0]}), configuration={'delta.checkpointInterval': str(interval)})
        # deltalake takes minutes for so many commits, so the others repeat its first one.
        with open(f'{name}/_delta_log/{0:020}.json') as entry:
            add = next(action['add'] for action in map(json.loads, entry) if 'add' in action)
        for version in range(1, 1000):
            os.link(f"{name}/{add['path']}", f'{name}/{version}.parquet')
            with open(f'{name}/_delta_log/{version:020}.json', 'w') as entry:
                json.dump({'add': {**add, 'path': f'{version}.parquet'}}, entry)
            if version % interval == 0:
                DeltaTable(name).create_checkpoint()
        troupe('gfs', 'put', '-r', name, '/lake/' + name)
        print(f"  {name}: gfs head {seconds(lambda: troupe('gfs', 'head', '-n', '1', '/lake/' + name))},",
              f"of version 0 {seconds(lambda: troupe('gfs', 'head', '-n', '1', f'/lake/{name}@v0'))},",
              f"deltalake through S3 {seconds(lambda: opened(name).file_uris())}")
        assert len(rows_of_job('/lake/' + name)) == 1000


def seconds(work):
    times = []
    for _ in range(3):
        begun = time.monotonic()
        work()
        times.append(time.monotonic() - begun)
    return '%.2f s' % sorted(times)[1]


PARTS = {'deltalake': deltalake, 'spark': spark, 'ours': ours, 'race': race, 'shared': shared.run,
         'rules': rules.run, 'open': open_,
         'changed': changed.run, 'filters': filters.run, 'month': month.run, 'others': others.run, 'noted': noted.run,
         'upkeep': upkeep.run, 'year': year.run, 'limits': limits.at_limits, 'large': limits.large, 'full': limits.full_disk,
         'killed': strain.killed, 'no-room': strain.full_disk, 'files': strain.most_files, 'keys': strain.most_keys,
         'rights': upkeep.rights}
chosen = sys.argv[1:] or list(PARTS)
for folder in filter(os.path.isdir, set(chosen) - set(PARTS)):
    PARTS[folder] = functools.partial(public.run, os.path.abspath(folder))
if set(chosen) - set(PARTS):
    sys.exit('the parts are ' + ', '.join(PARTS) + ', or a folder')
with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    try:
        peers.start()
        for part in chosen:
            print(part)
            PARTS[part]()
    finally:
        peers.attempt('down', '--data', 'data')
