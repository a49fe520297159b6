"""Checks mappings on two mounts, and the calls that the kernel answers from its own size of a file.

    pages_and_sizes.py MOUNT MOUNT [TEST...]
"""
import errno
import fcntl
import mmap
import os
import random
import sqlite3
import struct
import sys
import tempfile
import termios
import time
import traceback
import unittest
from pathlib import Path

PAGE = mmap.PAGESIZE


def in_processes(*works):
    """A fault stops all threads of Python, and SIGBUS ends them. Returns the exit codes."""
    children = []
    for work in works:
        children.append(os.fork())
        if children[-1] == 0:
            try:
                work()
            except BaseException:
                traceback.print_exc()
                os._exit(1)
            os._exit(0)
    return [os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) for child in children]


class OnTwoMounts(unittest.TestCase):
    def setUp(self):
        top = Path(tempfile.mkdtemp(dir=sys.argv[1]))
        self.a = top / "f"
        self.b = Path(sys.argv[2], top.name, "f")

    def open(self, path, flags=os.O_RDWR):
        descriptor = os.open(path, flags)
        self.addCleanup(os.close, descriptor)
        return descriptor

    def eventually(self, holds):
        end = time.monotonic() + 30
        while not holds():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.01)


class Mappings(OnTwoMounts):
    def test_read_only_mappings_follow_writes(self):
        for flags in os.O_RDONLY, os.O_RDWR:
            for kind in mmap.MAP_SHARED, mmap.MAP_PRIVATE:
                self.a.write_text("old")
                with mmap.mmap(self.open(self.b, flags), 0, kind, mmap.PROT_READ) as pages:
                    self.assertEqual(pages[:], b"old")
                    os.pwrite(self.open(self.a), b"new", 0)
                    self.eventually(lambda: pages[:] == b"new")

    def test_the_next_read_elsewhere_finds_what_a_mapping_has_written(self):
        self.a.write_text("000")
        reader = self.open(self.b, os.O_RDONLY)
        with mmap.mmap(self.open(self.a), 0) as pages:
            for value in b"one", b"two":
                pages[:] = value
                self.assertEqual(os.pread(reader, 9, 0), value)

    def test_a_page_that_a_reader_has_brought_is_recalled_too(self):
        self.a.write_text("old")
        with mmap.mmap(self.open(self.a, os.O_RDONLY), 0, prot=mmap.PROT_READ) as earlier:
            self.assertEqual(earlier[:], b"old")
            with mmap.mmap(self.open(self.a), 0) as pages:
                self.assertEqual(earlier[:], b"old")
                pages[:] = b"new"
                self.assertEqual(self.b.read_text(), "new")

    def test_a_second_writer_is_refused_until_the_first_has_closed(self):
        self.a.write_text("old")
        with open(self.a, "r+b") as file, mmap.mmap(file.fileno(), 0) as pages:
            pages[:] = b"new"
            for change in lambda: self.b.write_text("other"), lambda: os.truncate(self.b, 0):
                with self.assertRaises(OSError) as refusal:
                    change()
                self.assertEqual(refusal.exception.errno, errno.EBUSY)
            self.assertEqual(self.b.read_text(), "new")
        self.b.write_text("other")

    def test_two_that_had_opened_before_lose_no_write_to_one_page(self):
        self.a.write_bytes(bytes(16))
        files = self.open(self.a), self.open(self.b)

        def count(own):
            numbers = memoryview(mmap.mmap(files[own], 0)).cast("q")
            for step in range(1, 21):
                numbers[own] += 1
                while numbers[1 - own] < step:
                    time.sleep(0.001)

        self.assertEqual(in_processes(lambda: count(0), lambda: count(1)), [0, 0])
        self.assertEqual(struct.unpack("qq", self.b.read_bytes()), (20, 20))

    def test_a_busy_mapping_does_not_keep_a_reader_waiting(self):
        count = 4096
        self.a.touch()
        os.truncate(self.a, count * PAGE)
        reader = self.open(self.b, os.O_RDONLY)
        stop = mmap.mmap(-1, 1)

        def write(own, choose):
            numbers = memoryview(mmap.mmap(os.open(self.a, os.O_RDWR), 0)).cast("q")
            written = [0] * count
            step = 0
            while not stop[0]:
                step += 1
                page = choose(step)
                self.assertEqual(numbers[page * PAGE // 8 + own], written[page])
                numbers[page * PAGE // 8 + own] = written[page] = step

        def read():
            try:
                for _ in range(5):
                    time.sleep(0.1)
                    os.pread(reader, 8, 0)
            finally:
                stop[0] = 1

        orders = lambda step: 0, lambda step: step % count, lambda step: random.randrange(count)
        writers = [lambda each=each: write(*each) for each in enumerate(orders)]
        self.assertEqual(in_processes(read, *writers), [0] * 4)

    def test_the_holder_of_a_lock_finds_fresh_pages(self):
        self.a.write_bytes(b"\0")
        lock = self.a.with_name("lock")
        lock.touch()
        writer, taker = self.open(self.a), self.open(self.b.with_name("lock"))
        with mmap.mmap(self.open(self.b, os.O_RDONLY), 0, prot=mmap.PROT_READ) as pages:
            for value in range(1, 30):
                os.pwrite(writer, bytes([value]), 0)
                fcntl.flock(taker, fcntl.LOCK_EX)
                self.assertEqual(pages[0], value)

    def test_sqlite_keeps_its_wal_and_a_second_mount_only_reads(self):
        first = sqlite3.connect(self.a, isolation_level=None)
        first.executescript("pragma journal_mode=wal; create table t(n); insert into t values(1)")
        second = sqlite3.connect(self.b, isolation_level=None)
        for rows in range(2, 20):
            first.execute("insert into t values(1)")
            self.assertEqual(second.execute("select count(*) from t").fetchall(), [(rows,)])
        with self.assertRaisesRegex(sqlite3.OperationalError, "readonly"):
            second.execute("insert into t values(1)")
        second.close()
        first.close()
        third = sqlite3.connect(self.b, isolation_level=None)
        third.execute("insert into t values(1)")
        self.assertEqual(third.execute("pragma integrity_check").fetchall(), [("ok",)])
        third.close()


class Sizes(OnTwoMounts):
    def outgrown(self, flags=os.O_RDWR, more=100, locks=True):
        """Mount b has opened 10 bytes, and mount a has added more."""
        self.a.write_bytes(b"a" * 10)
        file = self.open(self.b, flags)
        with open(self.a, "ab", 0) as other:
            fcntl.flock(other, fcntl.LOCK_EX)
            other.write(b"b" * more)
        if locks:
            fcntl.flock(file, fcntl.LOCK_EX)
        return file

    def copy(self):
        self.b.with_name("copy").touch()
        return self.open(self.b.with_name("copy"))

    def test_copy_file_range(self):
        self.assertEqual(os.copy_file_range(self.outgrown(), self.copy(), 999), 110)
        self.assertEqual(self.a.with_name("copy").read_bytes(), b"a" * 10 + b"b" * 100)

    def test_copy_file_range_without_a_lock(self):
        file, copy = self.outgrown(locks=False), self.copy()
        self.eventually(lambda: os.copy_file_range(file, copy, 999, 0, 0) == 110)

    def test_copy_file_range_after_a_read(self):
        file, copy = self.outgrown(locks=False), self.copy()
        os.pread(file, 1, 0)
        self.assertEqual(os.copy_file_range(file, copy, 999), 110)

    def test_sendfile(self):
        self.assertEqual(os.sendfile(self.copy(), self.outgrown(), 0, 999), 110)

    def test_splice(self):
        self.assertEqual(os.splice(self.outgrown(), os.pipe()[1], 999), 110)

    def test_lseek(self):
        file = self.outgrown(locks=False)
        self.assertEqual([os.lseek(file, 0, to) for to in (os.SEEK_END, os.SEEK_HOLE)], [110, 110])

    def test_fionread(self):
        left = fcntl.ioctl(self.outgrown(), termios.FIONREAD, bytes(4))
        self.assertEqual(struct.unpack("i", left), (110,))

    def test_the_position_after_an_append(self):
        file = self.outgrown(os.O_WRONLY | os.O_APPEND)
        os.write(file, b"c")
        self.assertEqual(os.lseek(file, 0, os.SEEK_CUR), 111)

    def test_rwf_append(self):
        os.pwritev(self.outgrown(), [b"c"], 0, os.RWF_APPEND)
        self.assertEqual(self.a.read_bytes(), b"a" * 10 + b"b" * 100 + b"c")

    def test_a_mapping_beyond_the_old_end(self):
        self.a.write_bytes(bytes(3 * PAGE))
        file = self.open(self.b, os.O_RDONLY)
        pages = mmap.mmap(file, 0, prot=mmap.PROT_READ)
        os.truncate(self.a, 1)
        os.fstat(file)

        def follow():
            self.assertEqual(pages[0], 0)
            os.pwrite(self.open(self.a), b"\1" * (2 * PAGE + 1), 0)
            self.eventually(lambda: pages[0] == 1)
            self.assertEqual(pages[2 * PAGE], 1)

        self.assertEqual(in_processes(follow), [0])


unittest.main(argv=sys.argv[:1] + sys.argv[3:])
