package dev.troupe.frangipani;

import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.workstation.VfsCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Simulates a program on each kernel that maps a file of one number, stores new numbers in its
 * page, and reads the file. The judge knows the last number.
 */
final class MappingLoad {
  private static final String LATEST = "a read or a writable mapping finds the last store";

  private final class Program {
    final SimKernel kernel;
    OpenFile file;

    /** Null unless the kernel has it. */
    Long page;

    boolean dirty;
    boolean busy;
    boolean recalling;

    /** Its page may have outlived its lease. */
    boolean inDoubt;

    Program(SimKernel kernel) {
      this.kernel = kernel;
      kernel.onRecall = this::onRecall;
    }

    void step() {
      int choice = random.nextInt(16);
      if (file == null) {
        open(Set.of(OpenFlag.READ, OpenFlag.WRITE));
      } else if (choice == 0 || (inDoubt && choice < 4)) {
        writePage(this::close);
      } else if (choice < 3 || !file.writes || page == null) {
        read(file.writes && page == null && choice >= 3);
      } else if (!inDoubt) {
        judge(page);
        page = ++last;
        dirty = true;
        author = this;
        world.watch.count("stores in pages");
      }
    }

    void open(Set<OpenFlag> flags) {
      busy = true;
      inDoubt = kernel.doomed;
      kernel.call(
          vfs -> vfs.open(node, flags, false),
          (opened, errno) -> {
            file = opened;
            busy = false;
            if (errno == Errno.EBUSY) {
              world.watch.count("second writers refused");
              open(Set.of(OpenFlag.READ));
            }
          });
    }

    void read(boolean intoPage) {
      busy = true;
      ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES);
      kernel.call(
          vfs -> intoPage ? vfs.readPages(file, 0, bytes::clear) : vfs.read(file, 0, bytes::clear),
          (nothing, errno) -> {
            busy = false;
            if (errno == null && intoPage) {
              page = bytes.getLong(0);
            }
            // A real kernel writes its own dirty page before it reads.
            if (errno == null && !dirty && !inDoubt) {
              judge(bytes.getLong(0));
            }
          });
    }

    void writePage(Runnable then) {
      Long written = dirty ? page : null;
      page = null;
      dirty = false;
      if (written == null) {
        then.run();
        return;
      }
      busy = true;
      kernel.call(
          vfs -> vfs.writePages(file, 0, ByteBuffer.allocate(Long.BYTES).putLong(0, written)),
          (end, errno) -> {
            world.watch.require(errno == null || inDoubt, "only a fault fails a page", "" + errno);
            busy = false;
            then.run();
          });
    }

    void close() {
      OpenFile closed = file;
      file = null;
      kernel.call(vfs -> vfs.release(closed), (nothing, lost) -> {});
    }

    /** The kernel takes its time, and waits for a read or write of the page. */
    void onRecall(VfsCall<Void> done) {
      int incarnation = world.sim.node(kernel.name).lives();
      world.sim.schedule(
          Duration.ofMillis(random.nextInt(1, 8)),
          () -> {
            if (world.sim.node(kernel.name).lives() != incarnation
                || !world.sim.node(kernel.name).isUp()) {
              return;
            } else if (busy || recalling || !kernel.isRunning()) {
              onRecall(done);
              return;
            }
            recalling = true;
            world.watch.count("pages recalled");
            writePage(() -> kernel.call(vfs -> done, (nothing, errno) -> recalling = false));
          });
    }
  }

  private final FrangipaniWorld world;
  private final RandomGenerator random;
  private final Program[] programs;
  private final long node;
  private long last;

  /** Null if a fault may have taken the last number. */
  private Program author;

  MappingLoad(FrangipaniWorld world, List<SimKernel> kernels) {
    this.world = world;
    random = world.sim.random();
    programs = kernels.stream().map(Program::new).toArray(Program[]::new);
    SimKernel first = kernels.get(0);
    Set<OpenFlag> flags = Set.of(OpenFlag.READ, OpenFlag.WRITE);
    Vfs.Created made = first.await(vfs -> vfs.create(Vfs.ROOT, "map", flags, 0600, SimKernel.USER));
    node = made.entry().node();
    first.await(
        vfs ->
            vfs.write(made.file(), OptionalLong.empty(), ByteBuffer.allocate(Long.BYTES), false));
    first.await(vfs -> vfs.release(made.file()));
  }

  void step() {
    int at = random.nextInt(programs.length);
    Program program = programs[at];
    if (program.kernel.onRecall == null) {
      programs[at] = new Program(program.kernel);
    } else if (program.kernel.isRunning() && !program.busy && !program.recalling) {
      program.step();
    }
  }

  void onFault(SimKernel victim) {
    for (Program program : programs) {
      if (program.kernel.equals(victim)) {
        program.inDoubt = true;
        author = program.equals(author) ? null : author;
      }
    }
  }

  private void judge(long found) {
    world.watch.require(author == null || found == last, LATEST, found + " instead of " + last);
  }
}
