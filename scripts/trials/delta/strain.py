"""The commands of `troupe table` on large tables: killed, repeated, on a full disk, and at their limits."""
import json, os, random, shutil, subprocess, time
import duckdb, pyarrow as pa, pyarrow.parquet as pq
from deltalake import write_deltalake
import limits, peers
from peers import opened, put, refused, troupe


def kinds():
    return os.environ.get('KINDS', 'parquet delta').split()


def create(name, files, rows, folders):
    """Each file has the ids from 0 on, and its own number. The table's name ends with its format."""
    os.makedirs(name)
    if name.endswith('delta'):
        write_deltalake(name, pa.table({'id': [0], 'file': [0], 'app': ['a']}).slice(0, 0), partition_by=['app'])
    adds = []
    for number in range(files):
        app = f'a{number % folders}'
        path = f'app={app}/{number}.parquet'
        os.makedirs(f'{name}/app={app}', exist_ok=True)
        pq.write_table(pa.table({'id': range(rows), 'file': [number] * rows}), f'{name}/{path}')
        adds.append({'path': path, 'partitionValues': {'app': app}, 'size': os.path.getsize(f'{name}/{path}'),
                     'modificationTime': 0, 'dataChange': True, 'stats': json.dumps({'numRecords': rows})})
    if name.endswith('delta'):
        with open(f'{name}/_delta_log/{1:020}.json', 'w') as entry:
            entry.writelines(json.dumps({'add': add}) + '\n' for add in adds)
    troupe('gfs', 'put', '-r', name, '/lake/' + name)
    shutil.rmtree(name)
    return '/lake/' + name


def content(table):
    """The rows, and the different ones, as another program counts them."""
    if table.endswith('delta'):
        found = opened(table[6:]).to_pyarrow_dataset()
    else:
        shutil.rmtree('copy', ignore_errors=True)
        troupe('gfs', 'get', '-r', table, 'copy')
        found = duckdb.read_parquet('copy/*/*.parquet')
    return duckdb.sql('SELECT count(*), count(DISTINCT (id, file)) FROM found').fetchone()


def timed(*words):
    begun = time.monotonic()
    result = json.loads(troupe('table', *words, '--json'))
    result.pop('paths', None)
    print(f'    {words[0]} in {time.monotonic() - begun:.1f} s:', result)
    return result


def changes(table, files, rows):
    """Each command, with the number of rows that it leaves."""
    fresh = put(pa.table({'id': [1] * files + [-1], 'file': [*range(files), 0], 'app': ['a0'] * (files + 1)}))
    steps = [(('compact',), files * rows), (('delete', '--where', 'id=0'), files * (rows - 1)),
             (('upsert', '--by', 'id,file', fresh), files * (rows - 1) + 1)]
    if table.endswith('delta'):
        steps += [(('restore', '--to-version', '1'), files * rows), (('vacuum', '--retain', '0h', '--force'), files * rows)]
    return [((*words, table), left) for words, left in steps]


def killed():
    draw, files, rows = random.Random(int(os.environ.get('SEED', 0))), 400, 500
    for kind in kinds():
        table, before = create('killed-' + kind, files, rows, 40), files * rows
        for words, after in changes(table, files, rows):
            for victim in 'command', 'node':  # a command outlives its node, and finishes
                command = subprocess.Popen([os.environ['TROUPE'], 'table', *words], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                time.sleep(draw.uniform(0.5, 1.5 if words[0] in ('restore', 'vacuum') else 6))
                running = command.poll() is None
                if victim == 'node':
                    peers.kill_and_start()
                else:
                    command.kill()
                status = command.wait(300)
                peers.await_jobs()
                found = content(table)
                print(f"    {words[0]}, the {victim} killed {'meanwhile' if running else 'afterwards'}: status {status}, {found[0]} rows")
                assert found == (after, after) or (status != 0 and found == (before, before)), (words, status, found)
            for _ in range(2):
                timed(*words)
                assert content(table) == (after, after), words
            before = after


def full_disk():
    if os.geteuid() != 0:
        print('  skipped: only root can mount a small disk')
        return
    with limits.node_on_small_disk():
        tables = [create('no-room-' + kind, 4, 3, 2) for kind in kinds()]
        steps = [step for table in tables for step in changes(table, 4, 3)]
        if 'delta' in kinds():
            troupe('table', 'compact', '/lake/no-room-delta')  # gives the restore and the vacuum some work
        # This leaves room for the journal, but none for GFS and the tasks.
        subprocess.run(['fallocate', '-l', str(shutil.disk_usage('data').free - (300 << 20)), 'data/filler'], check=True)
        for words, _ in steps:
            begun, done = time.monotonic(), peers.attempt('table', *words)
            print(f'    {words[0]} after {time.monotonic() - begun:.0f} s:', (done.stdout or done.stderr).strip().splitlines()[-1])
            assert done.returncode == 0 or 'room' in done.stderr, done
        os.remove('data/filler')
        assert [content(table) for table in tables] == [(12, 12)] * len(tables)
        for words, after in steps:
            troupe('table', *words)
            assert content(words[-1]) == (after, after), words


def most_files():
    if 'parquet' in kinds():
        table = create('most-parquet', 7000, 2, 10)
        refused('20,000 names', 'table', 'delete', '--where', 'id=0', table)
        assert timed('delete', '--where', 'id=0', *(f'--where=file={number}' for number in range(1000, 7000)), table)['filesRewritten'] == 6000
        assert content(table) == (8000, 8000)
        table = create('merged-parquet', 4100, 2, 10)
        assert [timed('compact', table)['filesLeft'] for _ in range(2)] == [100, 0]
        assert content(table) == (8200, 8200)
    if 'delta' in kinds():
        files = int(os.environ.get('FILES', 100_000))
        table = create('most-delta', files, 2, files // 25)
        assert timed('compact', table)['filesRewritten'] == files
        assert timed('restore', '--to-version', '1', table)['filesAdded'] == files
        timed('restore', '--to-version', '2', table)
        assert timed('vacuum', '--retain', '0h', '--force', table)['dataFiles'] == files
        assert content(table) == (2 * files, 2 * files)


def most_keys():
    count, table = int(os.environ.get('ROWS', 60_000_000)), create('keys-delta', 2, 3, 1)
    duckdb.sql(f"COPY (SELECT range id, 0::BIGINT file, 'a0' app FROM range({count})) TO 'keys.parquet'")
    troupe('gfs', 'put', 'keys.parquet', '/keys.parquet')
    assert timed('upsert', '--by', 'id,file', '/keys.parquet', table)['rowsRemoved'] == 3
    assert opened('keys-delta').to_pyarrow_dataset().count_rows() == count + 3
