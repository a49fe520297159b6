"""Tables of other programs, each beside a file with its rows."""
import datetime, decimal, glob, json, os, re
from peers import same, troupe


def parsed(text):
    return json.loads(text, parse_float=decimal.Decimal, parse_int=decimal.Decimal)


def plain(value):
    """Equal for the same value, however a program has spelled its numbers, times and the keys of its maps."""
    if isinstance(value, dict):
        return sorted((repr(plain(parsed(key) if re.fullmatch(r'-?[\d.]+|\[.*]', key) else key)), plain(one))
                      for key, one in value.items())
    if isinstance(value, list):
        return [plain(one) for one in value]
    if isinstance(value, str) and re.fullmatch(r'\d{4}-\d\d-\d\dT[\d:.]+Z?', value):
        return datetime.datetime.fromisoformat(value)
    return value.normalize() if isinstance(value, decimal.Decimal) else value


def rows_in(files):
    return sorted(repr(plain(parsed(line))) for file in files for line in open(file, encoding='utf-8'))


def run(folder):
    names = sorted(os.path.basename(file)[:-len('.jsonl')] for file in glob.glob(glob.escape(folder) + '/*.jsonl'))
    assert names, folder + ' has no NAME.jsonl'
    troupe('gfs', 'put', '-r', folder, '/public')
    for name in names:
        troupe('mr', 'convert', '--to', 'json-lines', '/public/' + name, '/public-rows/' + name)
    troupe('gfs', 'get', '-r', '/public-rows', 'public-rows')
    for name in names:
        same(name, rows_in(glob.glob(f'public-rows/{name}/*.jsonl')), rows_in([f'{folder}/{name}.jsonl']))
