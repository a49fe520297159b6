"""Jobs keep the rules of Spark's tables, or refuse to write them."""
import json, urllib.request
import pyarrow as pa, pyarrow.parquet as pq
from peers import Spark, convert, opened, refused, rows, same, storage, troupe, upload, write

APPEND = 'mr', 'convert', '--to', 'delta', '--mode', 'append'


def csv(text):
    upload('/lake/in.csv', text.replace(';', '\n'))
    return '/lake/in.csv'


def stored(path):
    with urllib.request.urlopen(f"{storage['AWS_ENDPOINT_URL']}/lake/{path}") as answer:
        return answer.read()


def last_file(name):
    entry = stored(f'{name}/_delta_log/{opened(name).version():020}.json')
    return next(action['add'] for action in map(json.loads, entry.splitlines()) if 'add' in action)


def columns(peer, create):
    table = create('columns', "id int, state string DEFAULT 'new', code char(3), tags array<varchar(2)>",
                   "'delta.feature.allowColumnDefaults' = 'supported'")
    upload('/lake/in.json', '{"id":1,"code":"abc"}')
    refused('DEFAULT', *APPEND, '/lake/in.json', '/lake/columns')
    refused('3 characters', *APPEND, csv('id,state,code,tags;1,old,abcd,'), '/lake/columns')
    refused('2 characters', *APPEND, csv('id,state,code,tags;1,old,,"[""abc""]"'), '/lake/columns')
    convert(csv('id,state,code,tags;1,,äö,"[""ab""]"'), 'columns', '--mode', 'append')
    refused('3 characters', 'table', 'upsert', '--by', 'id', csv('id,state,code,tags;1,old,abcd,'), '/lake/columns')
    peer.sql(f'ALTER TABLE {table} ADD COLUMN late int', f'ALTER TABLE {table} ALTER COLUMN late SET DEFAULT 7')
    convert('/lake/columns', 'columns', '--mode', 'replace-all')
    same('a later default', peer.rows(f'(SELECT state, late FROM {table})'), rows([{'state': None, 'late': None}]))
    same('a char', peer.rows(f"(SELECT id FROM {table} WHERE code = 'äö')"), rows([{'id': 1}]))


def statistics(peer, create):
    for name, rule, indexed in (('named', "StatsColumns' = 'ID,pair.a'", ['id']), ('none', "NumIndexedCols' = 0", []),
                                ('counted', "NumIndexedCols' = 3", ['id']),
                                ('cut', "StringPrefixLength' = 2", ['id', 'pay'])):
        table = create(name, 'id int, pair struct<a:int,b:int>, pay string', "'delta.dataSkipping" + rule)
        convert(csv('id,pair,pay;1,,secret'), name, '--mode', 'append')
        stats = last_file(name)['stats']
        assert list(json.loads(stats)['nullCount']) == indexed and 'secret' not in stats, stats
        same(name + ', Spark', peer.rows(f"(SELECT id FROM {table} WHERE pay = 'secret' AND id = 1)"), rows([{'id': 1}]))
        found = opened(name).to_pyarrow_table(columns=['id'], filters=[('pay', '=', 'secret'), ('id', '=', 1)])
        same(name + ', deltalake', rows(found.to_pylist()), rows([{'id': 1}]))


def files(peer, create):
    create('second', 'id int', "'delta.checkpointPolicy' = 'v2', 'delta.checkpointInterval' = 1")
    convert(csv('id;1'), 'second', '--mode', 'append')
    assert 'checkpointMetadata' in pq.read_schema(pa.BufferReader(stored(f'second/_delta_log/{1:020}.checkpoint.parquet'))).names
    troupe('gfs', 'rm', f'/lake/second/_delta_log/{0:020}.json')
    troupe('gfs', 'get', '-r', '/lake/second', 'second')
    same('a checkpoint of the second kind', peer.rows(peer.table('second')), rows([{'id': 1}]))
    assert len(opened('second').file_uris()) == 1

    write('packed', pa.table({'id': [0]}))
    opened('packed').alter.set_table_properties({'delta.parquet.compression.codec': 'GZIP'}, raise_if_not_exists=False)
    for command in (*APPEND, csv('id;1')), ('table', 'compact'):
        troupe(*command, '/lake/packed')
        footer = pq.read_metadata(pa.BufferReader(stored('packed/' + last_file('packed')['path'])))
        assert footer.row_group(0).column(0).compression == 'GZIP'

    name = 'delta.compatibility.symlinkFormatManifest.enabled'
    table = create('linked', 'id int', f"'{name}' = true")
    peer.sql(f'INSERT INTO {table} VALUES (1), (2)')
    for command in (*APPEND, csv('id;1')), ('table', 'delete', '--where', 'id=1'), ('table', 'restore', '--to-version', '0'):
        refused(name, *command, '/lake/linked')
    troupe('table', 'delete', '-D', 'output.ignore-properties=' + name, '--where', 'id=1', '/lake/linked')


def run():
    with Spark() as peer:
        def create(name, schema, properties):
            peer.sql(f'CREATE TABLE delta.`s3a://lake/{name}` ({schema}) USING delta TBLPROPERTIES ({properties})')
            return f'delta.`s3a://lake/{name}`'

        peer.sql('SET spark.databricks.delta.allowArbitraryProperties.enabled = true')
        for part in statistics, files, columns:
            part(peer, create)
