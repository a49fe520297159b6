"""Keys and merges at their limits, on a large table, and on a full disk."""
import contextlib, os, shutil, subprocess, time
import duckdb, polars, pyarrow as pa, pyarrow.compute as pc
import peers
from peers import attempt, opened, refused, troupe, upload


def load(table, mode, *more):
    """The words of a command. The table's name ends with its format."""
    return 'mr', 'convert', '--to', table.split('-')[-1], '--mode', mode, *more, '/lake/' + table


def night(path, ids, folders):
    upload(path, 'id,app\n' + ''.join(f'{i},1.{i % folders}\n' for i in ids))
    return path


def create(table, source):
    words = load(table, 'append', '--key', table, '-D', 'output.folders-by=app', '--type', 'app=string', source)
    troupe(*words)
    return words


def check(table, ids, folders):
    if table.endswith('delta'):
        found = opened(table).to_pyarrow_table()
    else:
        copy = 'copy-%d' % next(peers.numbers)
        troupe('gfs', 'get', '-r', '/lake/' + table, copy)
        found = duckdb.sql(f"FROM read_parquet('{copy}/*/*.parquet', hive_types={{'app': VARCHAR}})").to_arrow_table()
    peers.same(table, sorted(zip(found['id'].to_pylist(), found['app'].to_pylist())), [(i, f'1.{i % folders}') for i in ids])


def repeat(words, within, cause):
    """Within a limit the repeat is skipped, and past it refused."""
    before = troupe('gfs', 'ls', words[-1])
    troupe(*words) if within else refused(cause, *words)
    assert troupe('gfs', 'ls', words[-1]) == before


def uploaded_again(name, contents, within):
    os.mkdir(name)
    for number, text in enumerate(contents):
        with open(f'{name}/{number}', 'w') as file:
            file.write(text)
    words = 'mr', 'grep', '--mode', 'append', '--key', name, 'x', '/' + name, '/lake/' + name
    for step in lambda: troupe(*words), lambda: repeat(words, within, 'input has changed'):
        troupe('gfs', 'put', '-r', name, '/' + name)
        step()
        troupe('gfs', 'rm', '-r', '/' + name)
    repeat(words, True, '')
    print(f'  {name}: written once')


def past_the_bounds():
    """Files have bounds for 32 columns, and none for nested ones."""
    names = ['c%d' % number for number in range(1, 35)]
    peers.convert(peers.put(pa.table({'address': [{'zip': 1}, {'zip': 3}], **{name: [1, 3] for name in names}})), 'wide')
    frame = polars.scan_delta('s3://lake/wide', storage_options=peers.storage)
    for path in ['c31'], ['c32'], ['c33'], ['c34'], ['address', 'zip']:
        column = polars.col(path[0]).struct.field(path[1]) if path[1:] else polars.col(path[0])
        peers.same(f'{path}, deltalake', opened('wide').to_pyarrow_table(filters=pc.field(*path) > 2)['c1'].to_pylist(), [3])
        peers.same(f'{path}, polars', frame.filter(column > 2).collect()['c1'].to_list(), [3])


def at_limits():
    for past in 0, 1:
        table, folders = f'folders{12 + past}-parquet', 12 + past
        words = create(table, night('/lake/first.csv', range(folders), 99))
        troupe(*load(table, 'append', night('/lake/other.csv', [folders], 99)))
        troupe(*load(table, 'replace-all', '/lake/' + table))
        troupe(*load(table, 'replace-folders', '/lake/other.csv'))
        repeat(words, not past, 'new key')
        check(table, range(folders + 1), 99)

        table = f'inputs{3 + past}-delta'
        inputs = [night(f'/lake/input-{i}.csv', [i], 1) for i in range(3 + past)]
        words = load(table, 'append', '--key', table, '--type', 'app=string', *inputs)
        troupe(*words)
        troupe('gfs', 'rm', inputs[0])
        repeat(words, not past, 'input has changed')
        check(table, range(3 + past), 1)

        uploaded_again(f'files{2_000 + past}', ['x\n'] * (2_000 + past), not past)
        uploaded_again(f'bytes{(256 << 20) + past}', [('a' * 1023 + '\n') * (256 << 10) + 'x' * past], not past)
    past_the_bounds()


def large():
    count, folders = int(os.environ.get('ROWS', 200_000)), int(os.environ.get('FOLDERS', 700))
    for table, then in ('large-parquet', '/large-then'), ('large-delta', '/lake/large-delta@v0'):
        begun = time.monotonic()
        first = create(table, night('/lake/first.csv', range(count), folders))
        if '@' not in then:
            troupe('gfs', 'snapshot', '/lake/' + table, then)
        second = load(table, 'append', '--key', table + '2', night('/lake/second.csv', range(-count, 0), folders))
        for words in second, load(table, 'replace-all', '/lake/' + table), second, load(table, 'replace-all', then):
            troupe(*words)
        night('/lake/second.csv', range(count, 2 * count), folders)
        troupe(*second)
        troupe(*first)
        check(table, range(2 * count), folders)
        print(f'  {table}: {time.monotonic() - begun:.0f} s')


@contextlib.contextmanager
def node_on_small_disk():
    troupe('down', '--data', 'data')
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=1g', 'tmpfs', 'data'], check=True)
    try:
        peers.start()
        yield
    finally:
        attempt('down', '--data', 'data')
        subprocess.run(['umount', '-l', 'data'], check=True)
    peers.start()


def full_disk():
    if os.geteuid() != 0:
        print('  skipped: only root can mount a small disk')
        return
    tables = 'full-parquet', 'full-delta'
    with node_on_small_disk():
        first, second = night('/lake/first.csv', range(20), 11), night('/lake/second.csv', range(20, 40), 11)
        commands = []
        for table in tables:
            create(table, first)
            commands += [load(table, 'append', '--key', table + '2', second), load(table, 'replace-all', '/lake/' + table)]
        # This leaves room for the journal, but none for GFS and the tasks.
        subprocess.run(['fallocate', '-l', str(shutil.disk_usage('data').free - (300 << 20)), 'data/filler'], check=True)
        for words in commands:
            begun = time.monotonic()
            refused('room',  *words)
            print(f'    after {time.monotonic() - begun:.0f} s')
        os.remove('data/filler')
        for table in tables:
            check(table, range(20), 11)
        for words in commands + commands[::2]:
            troupe(*words)
        for table in tables:
            check(table, range(40), 11)
