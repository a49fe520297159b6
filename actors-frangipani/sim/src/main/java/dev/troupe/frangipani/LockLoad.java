package dev.troupe.frangipani;

import dev.troupe.frangipani.vfs.ByteLock;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.workstation.VfsCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Simulates programs that lock a few bytes of one file and append to it. The judge knows who holds
 * each byte.
 */
final class LockLoad {
  private static final String EXCLUDES =
      "an advisory lock excludes others until its close or its lease's end";
  private static final int BYTES = 4;

  private static final class Program {
    final SimKernel kernel;
    final long owner;

    /** By offset, with that of flock. */
    final Map<Long, ByteLock.Type> held = new TreeMap<>();

    OpenFile file;
    boolean busy = true;

    /** Its locks may have ended. */
    boolean inDoubt;

    boolean overruled;

    Program(SimKernel kernel, long owner) {
      this.kernel = kernel;
      this.owner = owner;
    }

    boolean hinders(ByteLock lock) {
      return owner != lock.owner()
          && lock.type() != ByteLock.Type.NONE
          && LongStream.range(lock.from(), lock.to())
              .mapToObj(held::get)
              .anyMatch(
                  type ->
                      type == ByteLock.Type.EXCLUSIVE
                          || (type == ByteLock.Type.SHARED
                              && lock.type() == ByteLock.Type.EXCLUSIVE));
    }
  }

  private final FrangipaniWorld world;
  private final RandomGenerator random;
  private final List<SimKernel> kernels;
  private final Map<Integer, Program> running = new TreeMap<>();
  private final List<Program> holders = new ArrayList<>();
  private final Map<Long, Long> syncedEnds = new TreeMap<>();
  private long numbers;
  private boolean faulty;

  LockLoad(FrangipaniWorld world, List<SimKernel> kernels) {
    this.world = world;
    this.kernels = kernels;
    random = world.sim.random();
  }

  void onFault(SimKernel victim) {
    faulty = true;
    holders.stream()
        .filter(program -> program.kernel.equals(victim))
        .forEach(program -> program.inDoubt = true);
  }

  void step() {
    int slot = random.nextInt(2 * kernels.size());
    SimKernel kernel = kernels.get(slot / 2);
    Program program = running.get(slot);
    if (!kernel.isRunning()) {
      return;
    } else if (program == null || (program.busy && kernel.pending == 0)) {
      running.put(slot, start(kernel));
    } else if (!program.busy) {
      program.busy = true;
      switch (random.nextInt(10)) {
        case 0 -> close(program);
        case 1, 2 -> append(program, ++numbers);
        default -> lock(program, draw(program));
      }
    }
  }

  private Program start(SimKernel kernel) {
    Program program = new Program(kernel, ++numbers);
    program.inDoubt = kernel.doomed;
    holders.add(program);
    kernel.call(
        LockLoad::open,
        (created, errno) -> {
          program.file = created.file();
          program.busy = false;
        });
    return program;
  }

  private static VfsCall<Vfs.Created> open(Vfs vfs) {
    return vfs.create(Vfs.ROOT, "log", Set.of(OpenFlag.READ, OpenFlag.WRITE), 0600, SimKernel.USER);
  }

  private ByteLock draw(Program program) {
    ByteLock.Type type = List.of(ByteLock.Type.values()).get(random.nextInt(3));
    int from = random.nextInt(BYTES + 1);
    return from == BYTES
        ? ByteLock.flock(program.owner, type)
        : new ByteLock(program.owner, 1, type, from, random.nextInt(from, BYTES) + 1L);
  }

  private void lock(Program program, ByteLock lock) {
    boolean waits = lock.from() >= 0 && random.nextInt(4) == 0;
    program.kernel.call(
        vfs -> {
          VfsCall<Boolean> call = vfs.setLock(program.file, lock, waits);
          if (waits) {
            interruptLater(program.kernel, call);
          }
          return call;
        },
        (granted, errno) -> {
          if (errno == null) {
            judge(program, lock, granted);
          }
          if (waits) {
            world.watch.count(errno == null ? "waits granted" : "waits interrupted");
          }
          goOn(program, errno == Errno.EINTR ? null : errno);
        });
  }

  private void interruptLater(SimKernel kernel, VfsCall<?> call) {
    int incarnation = world.sim.node(kernel.name).lives();
    world.sim.schedule(
        Duration.ofMillis(60),
        () -> {
          if (world.sim.node(kernel.name).lives() == incarnation) {
            kernel.inTask(call::interrupt);
          }
        });
  }

  private void judge(Program program, ByteLock lock, boolean granted) {
    List<Program> others = holders.stream().filter(other -> other.hinders(lock)).toList();
    if (granted) {
      world.watch.require(
          !program.overruled && others.stream().allMatch(other -> other.inDoubt),
          EXCLUDES,
          lock + " is granted");
      others.forEach(other -> other.overruled = true);
      LongStream.range(lock.from(), lock.to()).forEach(at -> program.held.put(at, lock.type()));
    } else {
      world.watch.require(!others.isEmpty(), "a free lock is granted", lock + " is refused");
      if (lock.from() == ByteLock.FLOCK) {
        program.held.remove(ByteLock.FLOCK);
      }
    }
  }

  private void append(Program program, long value) {
    ByteBuffer record = ByteBuffer.allocate(Long.BYTES).putLong(0, value);
    program.kernel.call(
        vfs -> vfs.write(program.file, OptionalLong.empty(), record, false),
        (end, errno) -> {
          world.watch.require(
              errno != null || !program.overruled, EXCLUDES, "a former holder writes");
          if (errno == null) {
            sync(program, value, end);
          } else {
            goOn(program, errno);
          }
        });
  }

  private void sync(Program program, long value, long end) {
    program.kernel.call(
        vfs -> vfs.sync(program.file),
        (nothing, errno) -> {
          if (errno == null) {
            syncedEnds.put(value, end);
          }
          goOn(program, errno);
        });
  }

  private void goOn(Program program, Errno errno) {
    if (errno == null) {
      program.busy = false;
    } else {
      world.watch.require(
          faulty && errno == Errno.EIO, "only a fault fails an open file", errno.name());
      world.watch.count("open files lost");
      close(program);
    }
  }

  /** During faults a close may return before its locks have ended. */
  private void close(Program program) {
    program.inDoubt = true;
    running.values().remove(program);
    Runnable release =
        () ->
            program.kernel.call(
                vfs -> vfs.release(program.file),
                (nothing, lost) -> {
                  if (!faulty) {
                    holders.remove(program);
                  }
                });
    if (random.nextBoolean()) {
      release.run();
    } else {
      program.kernel.call(
          vfs -> vfs.flush(program.file, program.owner), (nothing, lost) -> release.run());
    }
  }

  /** When no call is under way: all locks must end, and the file must have each synced record. */
  void finish() {
    running.values().stream().filter(program -> !program.busy).toList().forEach(this::close);
    SimKernel reader = kernels.get(0);
    OpenFile file = reader.await(LockLoad::open).file();
    reader.await(
        vfs ->
            vfs.setLock(
                file, new ByteLock(0, 1, ByteLock.Type.EXCLUSIVE, ByteLock.FLOCK, BYTES), true));
    ByteBuffer log = ByteBuffer.allocate(Long.BYTES * (int) numbers);
    reader.await(vfs -> vfs.read(file, 0, () -> log));
    syncedEnds.forEach(
        (value, end) ->
            world.watch.require(
                log.getLong(end.intValue() - Long.BYTES) == value,
                "a synced append stays",
                "record " + value + " is lost"));
  }
}
