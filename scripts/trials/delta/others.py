"""Nightly loads to tables that other programs write too."""
import duckdb, pandas, polars
from peers import Spark, convert, opened, refused, rows, same, storage, troupe, upload, write


def after_a_compaction():
    """deltalake stores the columns without a value as strings, so numbers need a rewrite."""
    upload('/lake/empty.json', '{"id":1,"tip":null,"bill":{"tax":null},"codes":[]}')
    upload('/lake/full.json', '{"id":2,"tip":9,"bill":{"tax":3},"codes":[4]}')
    convert('/lake/empty.json', 'tips')
    write('tips', opened('tips').to_pyarrow_table(), mode='append')
    opened('tips').optimize.compact()
    for name in 'tip', 'bill.tax', 'codes':
        refused(f"--type '{name}=long'", 'mr', 'convert', '--to', 'delta', '--mode', 'append', '/lake/full.json', '/lake/tips')
        convert('/lake/tips', 'tips', '--mode', 'replace-all', '--type', name + '=long')
    convert('/lake/full.json', 'tips', '--mode', 'append')
    empty = [{'id': 1, 'tip': None, 'bill': {'tax': None}, 'codes': []}] * 2
    expected = rows(empty + [{'id': 2, 'tip': 9, 'bill': {'tax': 3}, 'codes': [4]}])
    same('deltalake', rows(opened('tips').to_pyarrow_table().to_pylist()), expected)
    same('polars', rows(polars.read_delta('s3://lake/tips', storage_options=storage).to_dicts()), expected)
    troupe('gfs', 'get', '-r', '/lake/tips', 'tips')
    with Spark() as peer:
        same('Spark', peer.rows(peer.table('tips')), expected)
        same('Spark, version 3', peer.rows(peer.table('tips') + ' VERSION AS OF 3'), rows(empty))


def of_pandas(engine):
    first = [{'id': 1, 'note': 'x', 'shop': 'a'}, {'id': 2, 'note': 'y', 'shop': 'b'}]
    # fastparquet cannot write the strings of pandas 3.
    pandas.DataFrame(first).astype({'note': object, 'shop': object}).to_parquet(engine, engine=engine, partition_cols=['shop'])
    troupe('gfs', 'put', '-r', engine, '/lake/' + engine)
    upload('/lake/more.csv', 'id,note,shop\n3,z,c\n')
    troupe('mr', 'convert', '--mode', 'append', '/lake/more.csv', '/lake/' + engine)
    troupe('gfs', 'get', '-r', '/lake/' + engine, engine + '-after')
    expected = rows(first + [{'id': 3, 'note': 'z', 'shop': 'c'}])
    same(engine, rows(pandas.read_parquet(engine + '-after', engine=engine).to_dict('records')), expected)
    same(engine + ', DuckDB', rows(duckdb.sql(f"FROM '{engine}-after/*/*.parquet'").to_arrow_table().to_pylist()), expected)


def run():
    of_pandas('fastparquet')
    of_pandas('pyarrow')
    after_a_compaction()
