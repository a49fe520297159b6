"""Checks what programs on two mounts rely on.

    two_mounts.py MOUNT MOUNT
"""
import errno
import fcntl
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path


def at_once(work, *arguments):
    with ThreadPoolExecutor(len(arguments)) as threads:
        return list(threads.map(work, arguments))


def errno_of(call, *arguments):
    try:
        call(*arguments)
        return 0
    except OSError as error:
        return error.errno


class TwoMounts(unittest.TestCase):
    def setUp(self):
        self.a = Path(tempfile.mkdtemp(dir=sys.argv[1]))
        self.b = Path(sys.argv[2], self.a.name)

    def test_appends_do_not_overwrite_each_other(self):
        def append(top):
            with open(top / "log", "ab", 0) as log:
                for i in range(200):
                    log.write(b"%d\n" % i)

        at_once(append, self.a, self.b)
        self.assertCountEqual(map(int, (self.a / "log").read_text().split()), [*range(200)] * 2)

    def test_one_exclusive_creation_wins(self):
        for name in "01234":
            ends = at_once(lambda top: errno_of((top / name).touch, 0o644, False), self.a, self.b)
            self.assertCountEqual(ends, [0, errno.EEXIST])

    def test_readers_always_find_a_file_that_is_being_replaced(self):
        def replace():
            for _ in range(50):
                (self.a / "new").write_text("whole")
                os.rename(self.a / "new", self.a / "f")

        def read(top):
            while not writer.done():
                self.assertEqual((top / "f").read_text(), "whole")

        replace()
        with ThreadPoolExecutor(1) as thread:
            writer = thread.submit(replace)
            at_once(read, self.a, self.b)
            writer.result()

    def test_crossing_renames_make_no_cycle(self):
        (self.a / "x").mkdir()
        (self.a / "y").mkdir()
        moves = (self.a / "x", self.a / "y/x"), (self.b / "y", self.b / "x/y")
        self.assertEqual(at_once(lambda move: errno_of(os.rename, *move), *moves).count(0), 1)
        self.assertEqual(len(list(self.b.rglob("*"))), 2)

    def test_a_deleted_sparse_file_stays_while_it_is_open(self):
        with open(self.a / "f", "w+b", 0) as file:
            os.pwrite(file.fileno(), b"end", 1 << 40)
            os.unlink(self.b / "f")
            self.assertEqual(os.pread(file.fileno(), 9, (1 << 40) - 1), b"\0end")
            self.assertEqual(os.fstat(file.fileno()).st_nlink, 0)

    def test_a_lock_waits_for_a_close_or_a_signal(self):
        signal.signal(signal.SIGALRM, signal.default_int_handler)
        for lock in fcntl.flock, fcntl.lockf:
            with open(self.a / lock.__name__, "w") as one, open(self.b / lock.__name__, "w") as other:
                lock(one, fcntl.LOCK_EX)
                with self.assertRaises(KeyboardInterrupt):
                    signal.setitimer(signal.ITIMER_REAL, 0.1, 5)
                    lock(other, fcntl.LOCK_EX)
                signal.alarm(0)
                at_once(lambda step: step(), lambda: lock(other, fcntl.LOCK_EX), one.close)

    def test_a_program_runs_in_its_latest_version(self):
        for status, program in enumerate(["/bin/true", "/bin/false"]):
            shutil.copy(program, self.a / "program")
            self.assertEqual(subprocess.call([self.b / "program"]), status)

    def test_what_is_not_supported_has_its_errno(self):
        self.assertEqual(errno_of(os.setxattr, self.a, "system.x", b"1"), errno.EOPNOTSUPP)

    def test_the_other_mount_sees_what_a_home_folder_has(self):
        name = os.fsdecode(b"caf\xe9")
        os.mkfifo(self.a / "fifo")
        with open(self.a / name, "wb", 0) as sparse:
            os.pwrite(sparse.fileno(), b"x", 1 << 30)
        os.setxattr(self.a / name, "user.x", b"1")
        self.assertTrue((self.b / "fifo").is_fifo())
        self.assertEqual(os.getxattr(self.b / name, "user.x"), b"1")
        with open(self.b / name, "rb") as sparse:
            self.assertEqual(os.lseek(sparse.fileno(), 0, os.SEEK_DATA), 1 << 30)
            self.assertEqual(os.fstat(sparse.fileno()).st_blocks, 1)

    def test_the_volume_tells_its_room(self):
        room = os.statvfs(self.a)
        self.assertTrue(0 < room.f_bavail <= room.f_blocks)
        self.assertEqual(room.f_namemax, 255)


unittest.main(argv=sys.argv[:1])
