"""Makes seeded random calls on mounts and on a local disk, and compares results and errnos.

    differential.py SEEDS LOCAL MOUNT...

Each call goes to any of the mounts, so a stale cache shows as a difference.
"""
import errno
import fcntl
import os
import random
import stat
import struct
import sys

CALLS = 300
PATHS = ["a", "b", "ü", "d", "e", "d/a", "d/e", "e/a"] * 4 + ["d/e/a", "d/../a", "a/", "n" * 256]
SIZES = [0, 1, 100, 4096, 65535, 65537, 200_000]
FLAGS = [os.O_CREAT] * 4 + [os.O_EXCL, os.O_TRUNC, os.O_APPEND, os.O_NOFOLLOW, 0, 0]


def shown(status):
    """File systems differ in the size and the links of a directory."""
    counts = () if stat.S_ISDIR(status.st_mode) else (status.st_size, status.st_nlink)
    set_time = status.st_mtime_ns if status.st_mtime < 10**6 else "recent"
    return oct(status.st_mode), status.st_uid, status.st_gid, set_time, counts


def call(seed, roots, files):
    draw = random.Random(seed)
    root = roots[int(draw.random() * len(roots))]
    target = draw.choice(PATHS)
    path, other = f"{root}/{draw.choice(PATHS)}", f"{root}/{target}"
    size, offset, slot = draw.choice(SIZES), draw.choice(SIZES), draw.randrange(4)
    fd = files.get(slot, 10**6)

    def reopen():
        flags = draw.choice([os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR])
        opened = os.open(path, flags | draw.choice(FLAGS) | draw.choice(FLAGS), 0o666)
        if stat.S_ISDIR(os.fstat(opened).st_mode):
            return os.close(opened)
        if slot in files:
            # FUSE reports the last close in the background.
            lock(fcntl.F_UNLCK, 0, 0)
            fcntl.flock(fd, fcntl.LOCK_UN)
            os.close(fd)
        files[slot] = opened

    def lock(kind, start, length):
        fcntl.fcntl(fd, fcntl.F_OFD_SETLK, struct.pack("hhqqi4x", kind, 0, start, length, 0))

    calls = {
        "open": reopen,
        "write": lambda: os.pwrite(fd, draw.randbytes(size), offset),
        "read": lambda: hash(os.pread(fd, size, offset)),
        "seek": lambda: os.lseek(fd, 0, os.SEEK_END),
        "ftruncate": lambda: os.ftruncate(fd, size),
        "fstat": lambda: shown(os.fstat(fd)),
        "fsync": lambda: os.fsync(fd),
        "fcntl": lambda: lock(draw.randrange(3), offset, size),
        "flock": lambda: fcntl.flock(fd, draw.choice([1, 2, 8]) | fcntl.LOCK_NB),
        "stat": lambda: shown(os.stat(path)),
        "lstat": lambda: shown(os.lstat(path)),
        "list": lambda: sorted(os.listdir(os.path.dirname(path))),
        "mkdir": lambda: os.mkdir(path, 0o775),
        "rmdir": lambda: os.rmdir(path),
        "unlink": lambda: os.unlink(path),
        "rename": lambda: os.rename(path, other),
        "link": lambda: os.link(path, other),
        "symlink": lambda: os.symlink(target, path),
        "readlink": lambda: os.readlink(path),
        "chmod": lambda: os.chmod(path, 0o700 | draw.randrange(0o10000)),
        "chown": lambda: os.chown(path, slot + 1, size + 1),
        "utime": lambda: os.utime(path, ns=(size, offset)),
    }
    name = draw.choice([*calls, "open", "open", "write", "read", "rename", "unlink"])
    try:
        result = calls[name]()
    except OSError as error:
        result = errno.errorcode[error.errno]
    return name, path[len(root):], target, result


def compare(seed, local, mounts):
    sides = [([f"{top}/seed-{seed}" for top in tops], {}) for tops in ([local], mounts)]
    for roots, _ in sides:
        os.mkdir(roots[0])
        os.mkdir(roots[0] + "/d")
    for step in range(CALLS):
        expected, found = (call(seed * CALLS + step, *side) for side in sides)
        assert found == expected, f"seed {seed}, call {step}: {found}, but the disk has {expected}"
    for _, files in sides:
        for fd in files.values():
            os.close(fd)


seeds = int(sys.argv[1])
for number in range(1, seeds + 1):
    compare(number, sys.argv[2], sys.argv[3:])
print(seeds * CALLS, "calls with equal results")
