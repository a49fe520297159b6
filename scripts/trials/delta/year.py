"""Nights that keep a table at a week of rows. Its room and the time to open it must stay flat."""
import json, os, statistics, time
import pyarrow as pa
from deltalake import PostCommitHookProperties
from peers import opened, rows, same, troupe, write

TABLE, WEEK, LOADS = '/lake/year', 7, 5
# The nights take seconds, so nothing is retained from one to the next.
PROPERTIES = {'delta.checkpointInterval': '5', 'delta.deletedFileRetentionDuration': 'interval 0 hours',
              'delta.logRetentionDuration': 'interval 0 hours'}


def night(number):
    """deltalake loads the day in small files, as a stream would. The commands do the rest."""
    for load in range(LOADS):
        write('year', pa.table({'night': [number] * 100, 'id': range(100 * load, 100 * load + 100)}), mode='append',
              configuration=PROPERTIES if number == load == 0 else None,
              post_commithook_properties=PostCommitHookProperties(cleanup_expired_logs=False))
    if number >= WEEK:
        troupe('table', 'delete', '--where', f'night={number - WEEK}', TABLE)
    troupe('table', 'compact', TABLE)
    troupe('table', 'vacuum',  TABLE)


def measured():
    begun = time.monotonic()
    opened('year').file_uris()
    seconds = time.monotonic() - begun
    files = [one for one in json.loads(troupe('gfs', 'ls', '-R', '--json', TABLE))['files'] if one['kind'] != 'folder']
    return len(files), sum(file['length'] for file in files), seconds


def run():
    nights, figures = int(os.environ.get('YEAR', 365)), []
    assert nights >= WEEK + 2, 'YEAR is too short to compare its halves'
    for number in range(nights):
        night(number)
        figures.append(measured())
        print('    night %d: %d files, %d bytes, opened in %.3f s' % (number + 1, *figures[-1]))
    same('the last week', rows(opened('year').to_pyarrow_table().to_pylist()),
         rows({'night': number, 'id': one} for number in range(nights - WEEK, nights) for one in range(100 * LOADS)))
    settled = figures[WEEK:]
    early, late = ([statistics.median(column) for column in zip(*half)]
                   for half in (settled[:len(settled) // 2], settled[len(settled) // 2:]))
    print('  medians of the first half: %d files, %d bytes, %.3f s; of the second: %d files, %d bytes, %.3f s' % (*early, *late))
    assert late[0] <= 1.25 * early[0] and late[1] <= 1.25 * early[1], (early, late)
