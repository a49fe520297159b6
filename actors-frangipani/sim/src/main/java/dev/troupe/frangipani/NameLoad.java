package dev.troupe.frangipani;

import dev.troupe.frangipani.SimKernel.Name;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.vfs.XattrCalls;
import dev.troupe.frangipani.workstation.NodeId;
import dev.troupe.frangipani.workstation.VfsCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.apache.pekko.util.ByteString;

/**
 * Simulates programs that compete for a few names. Each answer, and all that a kernel caches, must
 * fit the model.
 */
final class NameLoad {
  private static final String ANSWERS = "each call answers as POSIX says";
  private static final String CACHES = "no kernel can use stale attributes or names";
  private static final List<String> NAMES = List.of("a", "b", SimUser.LATIN_1);
  private static final String LABEL = "user.label";
  private static final int MODE = 0700;
  private static final int MAX_PENDING = 5;

  private final FrangipaniWorld world;
  private final RandomGenerator random;
  private final List<SimKernel> kernels;
  private final NodeModel model = new NodeModel();
  private final long top;

  NameLoad(FrangipaniWorld world, List<SimKernel> kernels) {
    this.world = world;
    this.kernels = kernels;
    random = world.sim.random();
    top =
        kernels
            .get(0)
            .await(vfs -> vfs.make(Vfs.ROOT, "top", FileKind.DIRECTORY, MODE, SimKernel.USER))
            .node();
    model.add(new Name(Vfs.ROOT, "top"), top, true, MODE);
  }

  void step() {
    SimKernel kernel = any(kernels);
    if (!kernel.isRunning() || kernel.pending >= MAX_PENDING) {
      return;
    }
    Name place = anyPlace();
    switch (random.nextInt(kernel.doomed ? 9 : 19)) {
      case 0, 1, 2, 3 -> lookup(kernel, place);
      case 4, 5, 6, 7 -> stat(kernel, place.parent(), () -> stat(kernel, place.parent(), () -> {}));
      case 8 -> list(kernel, place.parent());
      case 9, 10 -> make(kernel, place, random.nextInt(3) > 0);
      case 11, 12 -> remove(kernel, place, random.nextBoolean());
      case 13, 14 -> rename(kernel, place, anyPlace(), random.nextInt(4) > 0);
      case 15, 16 -> label(kernel, any(List.copyOf(model.modes.keySet())));
      default -> linkOrChmod(kernel, place, any(List.copyOf(model.modes.keySet())));
    }
  }

  /** Also in a directory that was moved or deleted, as a working directory may be. */
  private Name anyPlace() {
    long node = any(List.copyOf(model.modes.keySet()));
    return new Name(
        model.directories.contains(node) && random.nextInt(3) > 0 ? node : top, any(NAMES));
  }

  private void lookup(SimKernel kernel, Name place) {
    kernel.call(
        vfs -> vfs.lookup(place.parent(), place.name()),
        (entry, errno) -> {
          if (succeeds(errno, model.ofLookup(place), place.parent())) {
            world.watch.require(
                model.names.get(place) == entry.node() && model.matches(entry),
                ANSWERS,
                place + " is " + entry);
            kernel.cache(place, entry);
            checkCaches();
            Duration deadline = world.sim.now().plus(FrangipaniWorld.LEASE.dividedBy(8));
            world.sim.schedule(Duration.ofMillis(30), () -> open(kernel, entry.node(), deadline));
          }
        });
  }

  private void open(SimKernel kernel, long node, Duration deadline) {
    if (kernel.doomed) {
      return;
    }
    kernel.call(
        vfs -> vfs.open(node, Set.of(OpenFlag.READ), false),
        (file, errno) -> {
          world.watch.require(
              errno == null || world.sim.now().compareTo(deadline) > 0,
              "a file outlives its lookup",
              kernel.name + ": " + errno);
          if (errno == null) {
            kernel.call(vfs -> vfs.release(file), (nothing, lost) -> {});
          }
        });
  }

  private void stat(SimKernel kernel, long node, Runnable then) {
    kernel.call(
        vfs -> vfs.getAttributes(node),
        (entry, errno) -> {
          if (succeeds(errno, null, node)) {
            world.watch.require(
                entry.node() == node && model.matches(entry), ANSWERS, node + " is " + entry);
            kernel.cache(entry);
            checkCaches();
            then.run();
          }
        });
  }

  private void list(SimKernel kernel, long node) {
    kernel.call(
        vfs -> vfs.list(node, 2),
        (page, errno) -> {
          if (succeeds(errno, null, node)) {
            List<String> names =
                page.stream().map(listed -> listed.entry().name()).sorted().toList();
            world.watch.require(names.equals(model.list(node)), ANSWERS, node + " has " + names);
          }
        });
  }

  private void make(SimKernel kernel, Name place, boolean directory) {
    FileKind kind =
        directory
            ? FileKind.DIRECTORY
            : any(List.of(FileKind.FILE, FileKind.FILE, FileKind.SOCKET));
    change(
        kernel,
        vfs -> vfs.make(place.parent(), place.name(), kind, MODE, SimKernel.USER),
        (entry, errno) -> {
          if (succeeds(errno, model.ofMake(place), place.parent())) {
            world.watch.require(
                !model.modes.containsKey(entry.node()), "no node is used twice", entry.toString());
            model.add(place, entry.node(), directory, MODE);
            kernel.cache(place, entry);
          }
        });
  }

  private void remove(SimKernel kernel, Name place, boolean directory) {
    change(
        kernel,
        vfs -> vfs.remove(place.parent(), place.name(), directory),
        (nothing, errno) -> {
          if (succeeds(errno, model.ofRemove(place, directory), place.parent())) {
            model.names.remove(place);
            kernel.names.remove(place);
          }
        });
  }

  private void rename(SimKernel kernel, Name from, Name to, boolean replace) {
    change(
        kernel,
        vfs -> vfs.rename(from.parent(), from.name(), to.parent(), to.name(), replace),
        (nothing, errno) -> {
          Long moved = model.names.get(from);
          boolean needsAncestors =
              model.directories.contains(moved) && from.parent() != to.parent();
          if (errno == Errno.ESTALE && needsAncestors) {
            world.watch.count("renames with unknown ancestors");
          } else if (succeeds(
              errno, model.ofRename(from, to, replace), from.parent(), to.parent())) {
            if (!moved.equals(model.names.put(to, moved))) {
              model.names.remove(from);
            }
            SimKernel.Cached cached = kernel.names.remove(from);
            kernel.names.compute(to, (same, old) -> cached);
            kernel.attributes.remove(to.parent());
          }
        });
  }

  /** Reads, removes or sets an extended attribute. */
  private void label(SimKernel kernel, long node) {
    int choice = random.nextInt(5);
    ByteString value = ByteString.fromInts(random.nextInt(256));
    if (choice < 2) {
      kernel.call(
          vfs -> new XattrCalls(vfs).get(node, LABEL),
          (found, errno) -> {
            if (succeeds(errno, model.ofReadingLabel(node), node)) {
              world.watch.require(
                  found.equals(model.labels.get(node)), ANSWERS, node + " has " + found);
              world.watch.count("extended attributes read");
            }
          });
    } else if (choice == 2) {
      change(
          kernel,
          vfs -> new XattrCalls(vfs).remove(node, LABEL),
          (nothing, errno) -> {
            if (succeeds(errno, model.ofReadingLabel(node), node)) {
              model.labels.remove(node);
            }
          });
    } else {
      change(
          kernel,
          vfs -> new XattrCalls(vfs).set(node, LABEL, value, choice == 3, false),
          (nothing, errno) -> {
            if (succeeds(errno, model.ofLabel(node, choice == 3), node)) {
              model.labels.put(node, value);
            }
          });
    }
  }

  private void linkOrChmod(SimKernel kernel, Name place, long node) {
    if (!model.directories.contains(node) && random.nextBoolean()) {
      change(
          kernel,
          vfs -> vfs.link(place.parent(), place.name(), node),
          (entry, errno) -> {
            if (succeeds(errno, model.ofLink(place, node), place.parent(), node)) {
              model.names.put(place, node);
              kernel.cache(place, entry);
            }
          });
      return;
    }
    int mode = random.nextInt(01000);
    Vfs.Change chmod = new Vfs.Change(Attributes.ofMode(mode), OptionalLong.empty(), false);
    change(
        kernel,
        vfs -> vfs.setAttributes(node, Optional.empty(), chmod),
        (entry, errno) -> {
          if (succeeds(errno, null, node)) {
            model.modes.put(node, mode);
          }
        });
  }

  /** A kernel drops by itself the attributes that its own call has changed. */
  private <T> void change(
      SimKernel kernel, Function<Vfs, VfsCall<T>> call, BiConsumer<T, Errno> judge) {
    kernel.changing++;
    kernel.call(
        call,
        (result, errno) -> {
          kernel.changing--;
          judge.accept(result, errno);
          kernel.attributes.values().removeIf(cached -> !model.matches(cached.entry()));
          checkCaches();
        });
  }

  /** A node without a name may be gone. */
  private boolean succeeds(Errno found, Errno expected, long... nodes) {
    boolean gone =
        found == Errno.ESTALE && LongStream.of(nodes).anyMatch(node -> model.links(node) == 0);
    world.watch.require(found == expected || gone, ANSWERS, found + " in place of " + expected);
    return found == null && expected == null;
  }

  /** A name of a reused inode does no harm: its ESTALE leads to a new lookup. */
  private void checkCaches() {
    for (SimKernel kernel : kernels) {
      kernel.expire();
      for (SimKernel.Cached cached : kernel.attributes.values()) {
        if (!model.matches(cached.entry())) {
          world.sim.found(CACHES, kernel.name + " has " + cached);
        }
      }
      kernel.names.forEach(
          (place, cached) -> {
            if (NodeId.inode(model.names.getOrDefault(place, 0L))
                != cached.entry().status().inode()) {
              world.watch.count("stale names held back");
              world.watch.require(
                  !kernel.attributes.containsKey(place.parent()),
                  CACHES,
                  kernel.name + " has " + place);
            }
          });
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
