"""Nightly loads, and upkeep every four weeks that leaves as many weeks of rows. Room and the time to open must stay flat."""
import json, os, random, statistics, time
import pyarrow as pa
from deltalake import DeltaTable, PostCommitHookProperties
from peers import convert, opened, same, storage, troupe, upload, write

TABLE, KEPT, ROWS = '/lake/year', 28, 2000
# The nights take seconds, so nothing is retained from one upkeep to the next.
PROPERTIES = {'delta.deletedFileRetentionDuration': 'interval 0 hours', 'delta.logRetentionDuration': 'interval 0 hours'}


def ids(night):
    return random.Random(night).sample(range(1 << 50), ROWS)


def load(night):
    """A job with a key loads one night of each week. deltalake is quicker, and leaves all cleaning to the vacuum."""
    if night % 7:
        write('year', pa.table({'night': [night] * ROWS, 'id': ids(night)}), mode='append',
              post_commithook_properties=PostCommitHookProperties(create_checkpoint=False, cleanup_expired_logs=False))
        return
    upload('/lake/night.csv', 'night,id\n' + ''.join(f'{night},{one}\n' for one in ids(night)))
    convert('/lake/night.csv', 'year', '--mode', 'append', '--key', f'night-{night}')


def upkeep(nights):
    old = [f'--where=night={night}' for night in range(max(0, nights - 2 * KEPT), nights - KEPT)]
    if old:
        troupe('table', 'delete', *old, TABLE)
    troupe('table', 'compact', TABLE)
    troupe('table', 'vacuum', TABLE)


def seconds(work):
    begun = time.monotonic()
    work()
    return time.monotonic() - begun


def measured():
    files = [one for one in json.loads(troupe('gfs', 'ls', '-R', '--json', TABLE))['files'] if one['kind'] != 'folder']
    return (len(files), sum(file['length'] for file in files),
            seconds(lambda: troupe('table', 'describe', TABLE)), seconds(lambda: opened('year').file_uris()))


def run():
    nights, figures = int(os.environ.get('YEAR', 365)), []
    assert nights >= 3 * KEPT, 'YEAR is too short to compare its halves'
    words = '%d files, %d bytes, described in %.2f s, opened by deltalake in %.3f s'
    DeltaTable.create('s3:/' + TABLE, pa.schema({'night': pa.int64(), 'id': pa.int64()}),
                      configuration=PROPERTIES, storage_options=storage)
    for night in range(1, nights + 1):
        load(night - 1)
        if night % KEPT == 0:
            upkeep(night)
            figures.append(measured())
            print(f'    night {night}:', words % figures[-1])
    found = opened('year').to_pyarrow_table()
    same('the last weeks', sorted(zip(found['night'].to_pylist(), found['id'].to_pylist())),
         sorted((night, one) for night in range(nights // KEPT * KEPT - KEPT, nights) for one in ids(night)))
    settled = figures[1:]
    early, late = (tuple(statistics.median(column) for column in zip(*half))
                   for half in (settled[:len(settled) // 2], settled[len(settled) // 2:]))
    print('  medians of the first half:', words % early, '\n  of the second:', words % late)
    # The times depend on the machine's load, and follow from the files that a reader needs.
    assert late[0] <= 1.25 * early[0] and late[1] <= 1.25 * early[1], (early, late)
