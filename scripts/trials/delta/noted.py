"""Plain tables of pandas, pyarrow and polars keep their types through delete, upsert and compact, or are refused."""
import datetime as dt, decimal, glob, json, os
import duckdb, pandas as pd, polars as pl, pyarrow as pa, pyarrow.parquet as pq
from peers import refused, rows, same, troupe


def frame(ids, unit='us'):
    return pd.DataFrame({
        'id': ids, 'at': pd.to_datetime(ids, unit='D').as_unit(unit).tz_localize('Europe/Berlin'),
        'kind': pd.Categorical([f'k{i}' for i in ids]), 'note': [f'n{i}' for i in ids],
        'count': pd.array([i if i % 2 else None for i in ids], 'Int64')})


def of_polars(ids):
    return pl.DataFrame({
        'id': ids, 'kind': pl.Series([f'k{i}' for i in ids], dtype=pl.Categorical), 'note': [f'n{i}' for i in ids],
        'at': pl.Series([dt.datetime(2026, 12, 1)] * len(ids)).dt.replace_time_zone('Asia/Tokyo'),
        'unset': pl.Series([None] * len(ids), dtype=pl.Categorical),
        'tags': pl.Series([[f't{i}'] for i in ids], dtype=pl.List(pl.Categorical)),
        'lines': [[{'n': i, 'day': dt.date(2026, 12, 1)}, None] for i in ids]})


def of_pyarrow(ids):
    geo = {'version': '1.1.0', 'primary_column': 'place', 'columns': {
        'place': {'encoding': 'WKB', 'geometry_types': ['Point'], 'bbox': [0, 0, *[max(ids)] * 2]}}}
    return pa.table({
        'id': ids, 'place': [bytes([1, 1]) + bytes(19)] * len(ids), 'paid': [i % 2 == 0 for i in ids],
        'total': pa.array(map(decimal.Decimal, ids), pa.decimal128(9, 2)), 'share': pa.array(ids, pa.float32()),
        'times': pa.array([[('a', [i])] for i in ids], pa.map_(pa.string(), pa.large_list(pa.timestamp('us', '+01:00')))),
    }, metadata={'geo': json.dumps(geo)})


def fixed(ids):
    return of_polars(ids).with_columns(size=pl.lit('S', pl.Enum(['S', 'M'])),
                                       pair=pl.Series([[i, i] for i in ids], dtype=pl.Array(pl.Int64, 2)))


def seen(path):
    """The types in each of the three libraries."""
    table = pd.read_parquet(path)
    return (pq.read_table(path).schema.remove_metadata(), pl.read_parquet(path).schema,
            [(name, str(kind)) for name, kind in table.dtypes.items()], table.index.names)


def load(name, write):
    os.mkdir(name)
    for file, ids in enumerate([[1, 2, 4], [11, 12, 14]]):
        write(ids, f'{name}/{file}.parquet')
    write([12, 20, 23], name + '.parquet')
    troupe('gfs', 'put', '-r', name, '/lake/' + name)
    troupe('gfs', 'put', name + '.parquet', f'/{name}.parquet')
    return '/lake/' + name


def keeps(name, write, upserts=True):
    table = load(name, write)
    expected = [row for row in pq.read_table(name).to_pylist() if row['id'] != 2]
    troupe('table', 'delete', '--where', 'id=2', table)
    if upserts:
        troupe('table', 'upsert', '--by', 'id', f'/{name}.parquet', table)
        expected += pq.read_table(name + '.parquet').to_pylist()[1:]
    else:
        refused('new rows may not fit', 'table', 'upsert', '--by', 'id', f'/{name}.parquet', table)
    troupe('gfs', 'get', '-r', table, name + '-changed')
    troupe('table', 'compact', table)
    troupe('gfs', 'get', '-r', table, name + '-merged')
    for folder in name + '-changed', name + '-merged':
        for path in folder, *glob.glob(folder + '/*.parquet'):
            assert seen(path) == seen(name), (path, seen(path), seen(name))
        same(folder, rows(pq.read_table(folder).to_pylist()), rows(expected))
        assert sorted(pl.read_parquet(folder).to_dicts(), key=lambda row: row['id']) == sorted(
            pl.concat([pl.read_parquet(name), pl.read_parquet(name + '.parquet')[1:3 if upserts else 1]])
            .filter(pl.col('id') != 2).to_dicts(), key=lambda row: row['id'])


def folders(path):
    return sorted(glob.glob('**/*=*', root_dir=path, recursive=True))


def in_each_library(path, stored):
    """The types and the rows. pyarrow reads a column from the folders or from the files, but not from both."""
    frame = pl.read_parquet(path)
    table = pq.read_table(path, partitioning=None if stored else 'hive')
    result = duckdb.sql(f"from '{path}/**/*.parquet'")
    return [(frame.schema, rows(frame.to_dicts())), (table.schema.remove_metadata(), rows(table.to_pylist())),
            (result.columns, result.types, rows(result.to_arrow_table().to_pylist()))]


def keeps_folders(name, write, keys, stored=True):
    """Afterwards the table is as if its own writer had written the rows. The last key of each column is new."""
    def of(ids, places):
        return pl.DataFrame({'id': ids, **{column: pl.Series(values).gather(places) for column, values in keys.items()},
                             'note': [f'n{i}' for i in ids]})

    table = '/lake/' + name
    write(of([1, 2, 3, 4, 5], [0, 0, 0, 1, 1]), name, list(keys))
    write(of([1, 3, 4, 5, 6, 7], [0, 0, 0, 1, 1, -1]), name + '-expected', list(keys))
    of([4, 6, 7], [0, 1, -1]).write_parquet(name + '.parquet')
    troupe('gfs', 'put', '-r', name, table)
    troupe('gfs', 'put', name + '.parquet', f'/{name}.parquet')
    troupe('table', 'delete', '--where', 'id=2', table)
    troupe('table', 'upsert', '--by', 'id', f'/{name}.parquet', table)
    troupe('gfs', 'get', '-r', table, name + '-changed')
    troupe('table', 'compact', table)
    troupe('gfs', 'get', '-r', table, name + '-merged')
    for folder in name + '-changed', name + '-merged':
        for look in folders, lambda path: in_each_library(path, stored):
            assert look(folder) == look(name + '-expected'), (folder, look(folder), look(name + '-expected'))
    print(f'  {name}: the same folders, types and rows')


def run():
    def by_polars(frame, path, by):
        frame.write_parquet(path, partition_by=by)

    towns = ['Köln', 'a/b & c', 'São Paulo']
    days = [dt.date(2026, 12, day) for day in (1, 2, 3)]
    times = [dt.datetime(2026, 12, day, 9) for day in (1, 2)]
    keeps_folders('by-arrow', lambda frame, path, by: pq.write_to_dataset(frame.to_arrow(), path, by),
                  {'town': towns, 'street': towns[::-1]}, stored=False)
    keeps_folders('by-polars', by_polars, {'town': towns, 'n': [1, None, 3], 'day': days})
    keeps_folders('by-others', by_polars, {
        'at': times, 'zoned': pl.Series(times).dt.replace_time_zone('Asia/Tokyo'), 'paid': [True, False],
        'total': [decimal.Decimal('1.50'), decimal.Decimal('2.00')], 'share': [1.0, 2.5],
        'kind': pl.Series(['a', 'b'], dtype=pl.Categorical)})
    keeps('frames', lambda ids, path: frame(ids).to_parquet(path))
    keeps('indexed', lambda ids, path: frame(ids, 'ns').set_index('id').to_parquet(path))
    keeps('polars', lambda ids, path: of_polars(ids).write_parquet(path))
    keeps('fixed', lambda ids, path: fixed(ids).write_parquet(path), upserts=False)
    keeps('places', lambda ids, path: pq.write_table(of_pyarrow(ids), path))
    geo = json.loads(pq.read_table('places-merged').schema.metadata[b'geo'])
    assert geo['columns'] == {'place': {'encoding': 'WKB', 'geometry_types': []}}, geo
    refused('only as a range', 'table', 'compact', load('ranges', lambda ids, path: frame(ids).rename_axis('n').to_parquet(path)))
