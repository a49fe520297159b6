"""Seeded tables with deletion vectors and column mapping, which Spark and jobs change in turn."""
import datetime, glob, os, random, shutil
import pyarrow as pa
import peers
from peers import Spark, convert, put, rows, rows_of_job, same, troupe

ROWS = """SELECT id, date_add(date'2026-12-01', int(id % 2)) placed, id * 10 day, 'n' || id note,
    named_struct('zip', id, 'lines', array(named_struct('a', id, 'b', -id))) address FROM range(3000)"""


def fetch(name):
    shutil.rmtree(name)
    troupe('gfs', 'get', '-r', '/lake/' + name, name)


def change(peer, name, mode, draw):
    table = peer.table(name)
    peer.sql(f"""CREATE TABLE {table} USING delta PARTITIONED BY (placed) TBLPROPERTIES (
                 'delta.columnMapping.mode' = '{mode}', 'delta.enableDeletionVectors' = true,
                 'delta.checkpointInterval' = 7) AS {ROWS}""",
             f'DELETE FROM {table} WHERE id % {draw.randint(3, 9)} = 0',
             f"UPDATE {table} SET note = 'new' WHERE id % {draw.randint(10, 30)} = 1",
             f'ALTER TABLE {table} RENAME COLUMN day TO tenfold',
             f'ALTER TABLE {table} RENAME COLUMN placed TO day',
             f'ALTER TABLE {table} RENAME COLUMN address.lines.element.a TO first',
             f'ALTER TABLE {table} DROP COLUMN address.zip')
    assert glob.glob(name + '/**/deletion_vector_*.bin', recursive=True)
    troupe('gfs', 'put', '-r', name, '/lake/' + name)
    same(f'{name}, version 1', rows_of_job(f'/lake/{name}@v1'), peer.rows(table + ' VERSION AS OF 1'))
    before = peer.rows(table)
    same(name, rows_of_job('/lake/' + name), before)
    troupe('mr', 'run', peers.HERE + '/OneDay.java', '/lake/' + name, f'/lake/{name}-one-day')
    same(name + ', one day', rows_of_job(f'/lake/{name}-one-day'),
         peer.rows(f"(SELECT id, day FROM {table} WHERE day = '2026-12-02')"))

    def night(number, day):
        return [{'id': number, 'day': datetime.date(2026, 12, day), 'tenfold': 1, 'note': 'ours',
                 'address': {'lines': [{'first': 2, 'b': 3}]}}]

    convert(put(pa.Table.from_pylist(night(-1, 2))), name, '--mode', 'append')
    convert(put(pa.Table.from_pylist(night(-2, 1))), name, '--mode', 'replace-folders')
    fetch(name)
    assert glob.glob(name + '/_delta_log/*7.checkpoint.parquet')
    expected = sorted([row for row in before if 'date(2026, 12, 2)' in row] + rows(night(-1, 2) + night(-2, 1)))
    # Spark would believe what it remembers of the folder.
    os.rename(name, name + '-after')
    same(name + ' after two runs, Spark', peer.rows(peer.table(name + '-after')), expected)
    same(name + ' after two runs, by statistics', peer.rows(peer.table(name + '-after') + ' WHERE id = -1'), rows(night(-1, 2)))


def run():
    draw = random.Random(int(os.environ.get('SEED', 0)))
    with Spark() as peer:
        for mode in os.environ.get('MODES', 'name id').split():
            change(peer, 'mapped-by-' + mode, mode, draw)
