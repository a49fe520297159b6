"""Spark's default writer for S3 and jobs append to one table at once."""
import contextlib, itertools, os, re, socket, socketserver, threading, time
from concurrent.futures import ThreadPoolExecutor
import pyarrow as pa
from peers import BASE_PORT, Spark, convert, opened, rows, rows_of_job, same, upload, write

SECONDS = int(os.environ.get('DURATION', 600))


class SlowLine(socketserver.BaseRequestHandler):
    """Leads to the S3 port. It holds up the put of an entry, so that a job often takes that version first."""

    def handle(self):
        with socket.create_connection(('127.0.0.1', BASE_PORT + 10013)) as port:
            threading.Thread(target=self.carry, args=(port, self.request), daemon=True).start()
            self.carry(self.request, port)

    @staticmethod
    def carry(source, sink):
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                if re.match(rb'PUT \S*/_delta_log/\d{20}\.json', data):
                    time.sleep(2)
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)


def run():
    def jobs():
        for number in itertools.count(1):
            if time.monotonic() > end:
                return list(range(number))
            upload(f'/lake/row-{number}.csv', f'id\n{number}\n')
            convert(f'/lake/row-{number}.csv', 'shared', '--mode', 'append')
            time.sleep(number % 5)

    write('shared', pa.table({'id': [0]}))
    line = socketserver.ThreadingTCPServer(('127.0.0.1', 0), SlowLine)
    line.daemon_threads = True
    threading.Thread(target=line.serve_forever, daemon=True).start()
    table, theirs, failures = 'delta.`s3a://lake/shared`', [], 0
    with Spark(line.server_address[1]) as peer, ThreadPoolExecutor(1) as pool:
        peer.sql(f'INSERT INTO {table} VALUES (-1)')
        theirs.append(-1)
        end = time.monotonic() + SECONDS
        ours = pool.submit(jobs)
        while time.monotonic() < end:
            number = -len(theirs) - failures - 1
            if peer.succeeds(f'INSERT INTO {table} VALUES ({number})'):
                theirs.append(number)
            else:
                failures += 1
        expected = rows({'id': number} for number in theirs + ours.result())
        print(f'  {len(ours.result()) - 1} appends of jobs, {len(theirs)} of Spark, and {failures} that Spark has failed')
        same('Spark', peer.rows(table), expected)
    same('deltalake', rows(opened('shared').to_pyarrow_table().to_pylist()), expected)
    same('a job', rows_of_job('/lake/shared'), expected)
    assert failures, 'the writers have never met'
