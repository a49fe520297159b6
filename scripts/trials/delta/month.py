"""A seeded month of nightly loads to a plain table and one of Delta Lake, beside a list of their rows."""
import collections, decimal, json, os, random, shutil, subprocess, time
from concurrent.futures import ThreadPoolExecutor
import duckdb
import peers
from peers import attempt, opened, rows, troupe, upload

APPS = ['1.1', '1.10', '007', '7', '1e3', 'true', '2026-1-2']


class Month:
    def __init__(self, kind, seed):
        self.kind, self.draw = kind, random.Random(seed)
        self.table = f'/lake/month-{kind}-{seed}'
        self.columns, self.rows = ['id', 'app', 'total'], []
        self.keyed = {}  # each key's input and rows
        self.counts = collections.Counter()

    def words(self, mode, source, *more):
        return ['mr', 'convert', '--to', self.kind, '--mode', mode, *more, source, self.table]

    def load(self, *words):
        self.run(*self.words(*words))

    def run(self, *words):
        """Now and then the command or the node is killed, and the command repeated."""
        fault = self.draw.choice(['command', 'node'] + [None] * 8)
        if fault:
            self.counts['kills of the ' + fault] += 1
            command = subprocess.Popen([os.environ['TROUPE'], *words],
                                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            time.sleep(self.draw.uniform(0.5, 3))
            command.kill()
            command.wait()
            if fault == 'node':
                peers.kill_and_start()
            peers.await_jobs()
        troupe(*words)

    def night(self, path, empty=(), ids=()):
        """Uploads new rows."""
        apps = self.draw.sample(APPS, 2)
        new = [{name: None if name in empty else self.draw.choice(apps) if name == 'app'
                else next(peers.numbers) if name == 'id' else decimal.Decimal(self.draw.choice(['9.5', '10', '0.25']))
                for name in self.columns} for _ in range(4)]
        new[0].update({name: decimal.Decimal('9.5') for name in self.columns[2:] if name not in empty})
        for row, old in zip(new, ids):
            row['id'] = old
        upload(path, ''.join(','.join(str('' if value is None else value) for value in line) + '\n'
                             for line in [self.columns] + [row.values() for row in new]))
        return new

    def append(self, key, *more, empty=()):
        path = f'{self.table}-in/{key}.csv'
        new = self.night(path, empty)
        self.load('append', path, '--key', self.table + key, *more)
        self.rows += new
        self.keyed[key] = path, new, more

    def new_column(self, key):
        self.columns.append('column_' + key)
        self.append(key, '-D', 'output.add-columns=true', empty=self.columns[-1:])

    def correction(self, key):
        new = self.night(f'{self.table}-in/{key}.csv')
        self.load('replace-folders', f'{self.table}-in/{key}.csv')
        self.rows = [row for row in self.rows if row['app'] not in {one['app'] for one in new}] + new

    def rollback(self, key):
        before = list(self.rows)
        if self.kind == 'delta':
            then = f'{self.table}@v{opened(self.table[6:]).version()}'
        else:
            then = f'/snapshots{self.table}-{key}'
            troupe('gfs', 'snapshot', self.table, then)
        self.append(key)
        self.load('replace-all', then)
        self.rows = before
        self.append(key)

    def merge(self, key):
        self.load('replace-all', self.table)

    def table_says(self, *words):
        return json.loads(troupe('table', *words, '--json', self.table))

    def beside_append(self, key, *words):
        """A second writer appends meanwhile. A command that finds her has changed nothing, and is repeated."""
        path = f'{self.table}-in/{key}-beside.csv'
        self.rows += self.night(path)
        with ThreadPoolExecutor(1) as pool:
            rival = pool.submit(troupe, *self.words('append', path))
            time.sleep(self.draw.uniform(0, 1.5))
            done = attempt('table', *words, self.table)
            rival.result()
        if done.returncode:
            assert 'another writer' in done.stderr and words[0] != 'compact', done
            self.counts['conflicts'] += 1
            self.run('table', *words, self.table)

    def change(self, key, *words):
        if self.draw.random() < 0.5:
            self.beside_append(key, *words)
        else:
            self.run('table', *words, self.table)

    def delete(self, key):
        gone = self.draw.sample(self.rows, 2)
        self.change(key, 'delete', *(f"--where=id={row['id']}" for row in gone))
        self.rows = [row for row in self.rows if row not in gone]

    def upsert(self, key):
        path = f'{self.table}-in/{key}.csv'
        ids = [row['id'] for row in self.draw.sample(self.rows, 2)]
        new = self.night(path, ids=ids)
        self.change(key, 'upsert', '--by', 'id', path)
        self.rows = [row for row in self.rows if row['id'] not in ids] + new

    def compact(self, key):
        self.change(key, 'compact')
        self.run('table', 'vacuum', '--retain', '0h', '--force', self.table)

    def restore(self, key):
        if self.kind == 'delta':
            before, then = list(self.rows), self.table_says('history')['versions'][0]
            self.delete(key)
            self.run('table', 'restore', *self.draw.choice([('--to-version', str(then['version'])), ('--to-time', then['time'])]),
                     self.table)
            self.rows = before
        assert self.table_says('describe')['rows'] == len(self.rows)

    def repeat(self, key):
        """It changes nothing. It fails if one of its rows is gone, and succeeds unless its files may have been changed."""
        key = self.draw.choice(sorted(self.keyed))
        path, new, more = self.keyed[key]
        if self.draw.random() < 0.5:
            attempt('gfs', 'rm', path)
        done = attempt(*self.words('append', path, '--key', self.table + key, *more))
        present = all(row in self.rows for row in new)
        in_doubt = any(self.counts[work] for work in ('delete', 'upsert', 'compact', 'restore'))
        assert present if done.returncode == 0 else 'new key' in done.stderr and (in_doubt or not present), (key, present, done)
        self.counts['refused repeats'] += done.returncode != 0

    def found(self):
        if self.kind == 'delta':
            return opened(self.table[6:]).to_pyarrow_table().to_pylist()
        shutil.rmtree('month', ignore_errors=True)
        troupe('gfs', 'get', '-r', self.table, 'month')
        return duckdb.sql("FROM read_parquet('month/*/*.parquet', union_by_name=true, hive_types={'app': VARCHAR})"
                          ).to_arrow_table().to_pylist()

    def play(self, nights):
        def present(table):
            return rows({name: value for name, value in row.items() if value is not None} for row in table)

        self.append('0', '-D', 'output.folders-by=app', '--type', 'app=string')
        kinds = [self.append, self.delete, self.upsert, self.compact, self.restore, self.repeat, self.append, self.new_column,
                 self.correction, self.rollback, self.merge, self.repeat]
        plan = [kinds[night % len(kinds)] for night in range(1, nights)]
        self.draw.shuffle(plan)
        for night, work in enumerate(plan, 1):
            work(str(night))
            self.counts[work.__name__] += 1
            print(f'    night {night}: {work.__name__}, {len(self.rows)} rows')
            assert present(self.found()) == present(self.rows), (night, work.__name__, self.found(), self.rows)
        print(f'  {self.kind}: equal to the model after each of {nights} nights;', dict(sorted(self.counts.items())))


def run():
    for kind in os.environ.get('KINDS', 'parquet delta').split():
        Month(kind, int(os.environ.get('SEED', 0))).play(int(os.environ.get('NIGHTS', 30)))
