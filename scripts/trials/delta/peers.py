"""The node, and the other programs that read and write its tables."""
import datetime, decimal, glob, itertools, json, os, signal, subprocess, time, urllib.request
import pyarrow.parquet as pq
from deltalake import DeltaTable, write_deltalake

HERE = os.path.dirname(os.path.abspath(__file__))
numbers = itertools.count()
BASE_PORT = int(os.environ.get('BASE_PORT', 7900))
storage = {'AWS_ACCESS_KEY_ID': 'any', 'AWS_SECRET_ACCESS_KEY': 'any', 'AWS_REGION': 'us-east-1',
           'AWS_ALLOW_HTTP': 'true', 'AWS_ENDPOINT_URL': f'http://127.0.0.1:{BASE_PORT + 10013}'}


def attempt(*words):
    return subprocess.run([os.environ['TROUPE'], *words], text=True, capture_output=True, timeout=600)


def troupe(*words):
    done = attempt(*words)
    assert done.returncode == 0, (words, done.stdout, done.stderr)
    return done.stdout


def refused(cause, *words):
    done = attempt(*words)
    assert done.returncode != 0 and cause in done.stderr, (words, done.stdout, done.stderr)
    print('  refused:', done.stderr.strip().splitlines()[-1])


def start():
    troupe('up', '--detach', '--nodes', '1', '--with', 's3', '--data', 'data', '--base-port', str(BASE_PORT))
    attempt('gfs', 'mkdir', '/lake')


def kill_and_start():
    os.kill(json.loads(troupe('status', '--json'))['nodes'][0]['pid'], signal.SIGKILL)
    attempt('down', '--data', 'data')
    start()


def await_jobs():
    deadline = time.monotonic() + 120
    while any(job['phase'] not in ('done', 'failed') for job in json.loads(troupe('mr', 'list', '--json'))['jobs']):
        assert time.monotonic() < deadline, 'a job does not end'
        time.sleep(0.5)


def opened(name, version=None):
    return DeltaTable('s3://lake/' + name, version=version, storage_options=storage)


def write(name, table, **options):
    write_deltalake('s3://lake/' + name, table, storage_options=storage, **options)


def put(table):
    """Uploads the rows as a file of Parquet."""
    name = 'in-%d.parquet' % next(numbers)
    pq.write_table(table, name)
    troupe('gfs', 'put', name, '/' + name)
    return '/' + name


def convert(source, name, *options):
    troupe('mr', 'convert', '--to', 'delta', *options, source, '/lake/' + name)


def upload(path, text):
    request = urllib.request.Request(storage['AWS_ENDPOINT_URL'] + path, text.encode(), method='PUT')
    urllib.request.urlopen(request).close()


def plain(value):
    """Equal for the same value, whichever library has read it."""
    if isinstance(value, dict):
        return sorted((name, plain(one)) for name, one in value.items())
    if isinstance(value, (list, tuple)):
        return [plain(one) for one in value]
    if isinstance(value, datetime.datetime):
        return value.replace(tzinfo=None).isoformat()
    return value.normalize() if isinstance(value, decimal.Decimal) else value


def rows(dictionaries):
    return sorted(repr(plain(row)) for row in dictionaries)


def rows_of_files(folder):
    return rows(row for file in glob.glob(folder + '/*.parquet') for row in pq.read_table(file).to_pylist())


def rows_of_job(path):
    """The table as a job on the node reads it."""
    copy = 'copy-%d' % next(numbers)
    troupe('mr', 'convert', path, '/' + copy)
    troupe('gfs', 'get', '-r', '/' + copy, copy)
    return rows_of_files(copy)


def same(what, found, expected):
    assert found == expected, (what, len(found), len(expected), sorted(set(found) ^ set(expected))[:4])
    print(f'  {what}: the same {len(found)} rows')


class Spark:
    def __init__(self, s3_port=BASE_PORT + 10013):
        self.s3a = {'endpoint': f'http://127.0.0.1:{s3_port}', 'endpoint.region': 'us-east-1',
                    'path.style.access': 'true', 'access.key': 'any', 'secret.key': 'any',
                    'aws.credentials.provider': 'org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider'}

    def __enter__(self):
        opens = 'java.lang java.lang.invoke java.net java.nio java.util sun.nio.ch sun.util.calendar'
        with open(os.environ['TOOLS'] + '/class-path') as path, open('spark.log', 'w') as log:
            self.process = subprocess.Popen(
                ['java', '-Xmx1g', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dspark.ui.enabled=false',
                 '-Dspark.driver.host=127.0.0.1', '-Dspark.local.dir=' + os.getcwd(),
                 *(f'-Dspark.hadoop.fs.s3a.{name}={value}' for name, value in self.s3a.items()),
                 *(f'--add-opens=java.base/{name}=ALL-UNNAMED' for name in opens.split()),
                 '-cp', path.read().strip(), HERE + '/Sql.java'],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True,
                env={**os.environ, 'LC_ALL': 'C.UTF-8'})
        return self

    def __exit__(self, *failure):
        self.process.kill()
        self.process.wait()

    def table(self, folder):
        return f'delta.`{os.path.abspath(folder)}`'

    def succeeds(self, statement):
        print(' '.join(statement.split()), file=self.process.stdin, flush=True)
        return next(line for line in iter(self.process.stdout.readline, None) if line in ('done\n', 'failed\n', '')) == 'done\n'

    def sql(self, *statements):
        for statement in statements:
            assert self.succeeds(statement), (statement, open('spark.log').read()[-9000:])

    def rows(self, source):
        answer = os.path.abspath('answer-%d' % next(numbers))
        self.sql(f"INSERT OVERWRITE DIRECTORY '{answer}' USING parquet SELECT * FROM {source}")
        return rows_of_files(answer)
