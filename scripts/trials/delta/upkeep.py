"""Each command of `troupe table` on a table of deltalake and on one of pyarrow, which they and Spark then read."""
import json, os
import pyarrow as pa, pyarrow.parquet as pq
from peers import Spark, opened, put, refused, rows, same, troupe, write


def sales(ids, total=1.5):
    return pa.table({'id': pa.array(ids, pa.int64()), 'town': [['Köln', 'a b+c'][i % 2] for i in ids],
                     'total': [total] * len(ids), 'tags': [['a', str(i)] for i in ids]})


def table(*words):
    printed = troupe('table', *words)
    print(f"  $ troupe table {' '.join(words)}", *printed.splitlines(), sep='\n    ')
    return printed


def change(path):
    table('delete', '--where', 'id=3', '--where', 'id=4', '--where', 'town=a b+c', path)
    table('upsert', '--by', 'id', put(sales([0, 100], 9.5)), path)
    table('compact', path)
    table('describe', path)
    return rows(sales([i for i in range(1, 20) if i != 3]).to_pylist() + sales([0, 100], 9.5).to_pylist())


def run():
    for ids in range(10), range(10, 20):
        write('kept', sales(ids), partition_by=['town'], mode='append')
        pq.write_to_dataset(sales(ids), 'plain', partition_cols=['town'])
    troupe('gfs', 'put', '-r', 'plain', '/lake/plain')
    expected = change('/lake/plain')
    troupe('gfs', 'get', '-r', '/lake/plain', 'plain-after')
    same('pyarrow', rows(pq.read_table('plain-after').to_pylist()), expected)
    refused('keeps no versions', 'table', 'history', '/lake/plain')

    assert change('/lake/kept') == expected
    table('describe', '--record', '/lake/kept@v1')
    assert json.loads(table('delete', '--json', '--where', 'town=Köln', '/lake/kept'))['version'] == 5
    table('restore', '--to-version', '4', '/lake/kept')
    refused('--force', 'table', 'vacuum', '--retain', '1d', '/lake/kept')
    table('vacuum', '--retain', '0h', '--force', '/lake/kept')
    refused('a vacuum has deleted it', 'table', 'restore', '--to-version', '0', '/lake/kept')
    table('history', '/lake/kept')
    same('deltalake', rows(opened('kept').to_pyarrow_table().to_pylist()), expected)
    assert len(opened('kept').history()) == 8
    if os.environ.get('SPARK', 'yes') == 'yes':
        troupe('gfs', 'get', '-r', '/lake/kept', 'kept')
        with Spark() as peer:
            same('Spark', peer.rows(peer.table('kept')), expected)
            peer.sql('DESCRIBE HISTORY ' + peer.table('kept'))


def rights():
    """It leaves the node with users, so S3 needs a login afterwards."""
    def be(user):
        os.environ['TROUPE_USER_FILE'] = os.path.abspath(user + '.user')

    troupe('mr', 'convert', '--to', 'delta', put(sales(range(4))), '/lake/shared')
    for user, *given in (('writer', '--write', 'mapreduce,gfs:/lake/shared'), ('reader', '--read', 'gfs:/lake/shared'),
                         ('analyst', '--write', 'mapreduce', '--read', 'gfs:/lake/shared'), ('other', '--write', 'mapreduce,gfs:/other')):
        with open(user + '.user', 'w', opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
            file.write(troupe('users', 'add', user, *given))
    try:
        be('writer')
        table('delete', '--where', 'id=1', '/lake/shared')
        be('other')
        refused('other', 'table', 'describe', '/lake/shared')
        be('analyst')
        for words in ('delete', '--where', 'id=2'), ('restore', '--to-version', '0'), ('vacuum', '--retain', '0h', '--force'):
            refused('analyst', 'table', *words, '/lake/shared')
        be('writer')
        table('restore', '--to-version', '0', '.')
        table('vacuum', '--retain', '0h', '--force', '/lake/shared')
        be('reader')
        assert json.loads(troupe('table', 'describe', '--json', '/lake/shared@v2'))['rows'] == 4
        versions = json.loads(troupe('table', 'history', '--json', '/lake/shared'))['versions']
        assert [version['user'] for version in versions] == ['writer'] * 3 + ['(administrator)'], versions
    finally:
        del os.environ['TROUPE_USER_FILE']
