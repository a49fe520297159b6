package dev.troupe.vmft.storage;

import dev.troupe.net.Hashes;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.VmException.Reason;
import dev.troupe.vmft.machine.Loader;
import dev.troupe.vmft.machine.Program;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.LibraryInput;
import dev.troupe.vmft.protocol.VmMessage.FetchProgram;
import dev.troupe.vmft.protocol.VmMessage.ProgramPiece;
import dev.troupe.vmft.protocol.VmMessage.ToLibrary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's programs, each in a file that its SHA-256 names. It fetches those of all guests from the
 * other nodes, and compiles one when a copy needs it.
 */
public final class Library extends AbstractBehavior<LibraryInput> {
  public static final String NAME = "vm-library";
  private static final Logger LOG = LoggerFactory.getLogger(Library.class);
  static final String SUFFIX = ".wasm";
  private static final int PIECE_BYTES = 128 << 10;
  private static final int REPEAT_TICKS = 3;

  /** The order that a program was stored for may still be under way. */
  private static final Duration UNUSED_KEPT = Duration.ofMinutes(5);

  /** A program may have been refused only because the heap was full. */
  private static final Duration REFUSAL_KEPT = Duration.ofSeconds(30);

  /** The guests of the arbiter's newest records. */
  public record Needed(List<Guest> guests) implements LibraryInput {}

  /** Checks and stores a file, and gives its hash. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Store(byte[] file, CompletableFuture<String> stored) implements LibraryInput {}

  /** Is answered at once, by one of the next three. */
  public record Load(String program, ActorRef<CopyInput> replyTo) implements LibraryInput {}

  public record Loading(String progress, boolean isDiskFailing) implements CopyInput {}

  public record Loaded(Program program) implements CopyInput {}

  public record Unfit(String reason) implements CopyInput {}

  private record Done(Runnable then) implements LibraryInput {}

  private enum Signal implements LibraryInput {
    TICK
  }

  private static final class Item {
    final String hash;
    boolean isStored;
    Optional<String> diskFailure = Optional.empty();

    /** Jobs that work on its file. */
    int jobs;

    long unusedTicks;
    long compilingTicks;
    Optional<CopyInput> compiled = Optional.empty();
    ByteArrayOutputStream fetched = new ByteArrayOutputStream();
    String progress = "fetching the program";
    int source;
    int silentTicks = REPEAT_TICKS;

    Item(String hash) {
      this.hash = hash;
    }

    String file() {
      return hash + SUFFIX;
    }
  }

  private final Host host;
  private final Folder folder;
  private final Loader loader;
  private final Supplier<List<String>> nodes;
  private final SortedMap<String, Item> items = new TreeMap<>();
  private Optional<Set<String>> needed = Optional.empty();

  private Library(
      ActorContext<LibraryInput> context,
      Host host,
      Folder folder,
      List<String> files,
      Loader loader,
      Supplier<List<String>> nodes) {
    super(context);
    this.host = host;
    this.folder = folder;
    this.loader = loader;
    this.nodes = nodes;
    files.stream()
        .filter(file -> file.matches("[0-9a-f]{64}\\" + SUFFIX))
        .forEach(file -> item(file.replace(SUFFIX, "")).isStored = true);
    host.network().register(NAME, ToLibrary.class, context.getSelf());
  }

  /** With the nodes that may have programs. */
  public static Behavior<LibraryInput> create(
      Host host, Folder folder, Loader loader, Supplier<List<String>> nodes) throws IOException {
    List<String> files = folder.list();
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
          return Behaviors.setup(it -> new Library(it, host, folder, files, loader, nodes));
        });
  }

  private static String hash(byte[] file) {
    return HexFormat.of().formatHex(Hashes.named("SHA-256").digest(file));
  }

  @Override
  public Receive<LibraryInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(Done.class, done -> doing(done.then()))
        .onMessage(Needed.class, now -> doing(() -> onNeeded(now.guests())))
        .onMessage(Store.class, store -> doing(() -> onStore(store)))
        .onMessage(Load.class, load -> doing(() -> onLoad(load)))
        .onMessage(FetchProgram.class, fetch -> doing(() -> onFetch(fetch)))
        .onMessage(ProgramPiece.class, piece -> doing(() -> onPiece(piece)))
        .onMessageEquals(Signal.TICK, () -> doing(this::onTick))
        .build();
  }

  private Behavior<LibraryInput> doing(Runnable work) {
    work.run();
    return this;
  }

  private Item item(String hash) {
    return items.computeIfAbsent(hash, Item::new);
  }

  private void onNeeded(List<Guest> guests) {
    needed = Optional.of(guests.stream().map(Guest::program).collect(Collectors.toSet()));
    guests.forEach(guest -> item(guest.program()).unusedTicks = 0);
  }

  private void onStore(Store store) {
    job(
        () -> {
          loader.check(store.file());
          return hash(store.file());
        },
        hash -> write(item(hash), store.file(), store.stored()),
        failure ->
            store
                .stored()
                .completeExceptionally(new VmException(Reason.BAD_PROGRAM, reason(failure))));
  }

  private void write(Item item, byte[] file, CompletableFuture<String> stored) {
    item.unusedTicks = 0;
    item.fetched = new ByteArrayOutputStream();
    if (item.isStored) {
      stored.complete(item.hash);
    } else if (item.jobs > 0) { // it is being written or deleted
      Done again = new Done(() -> write(item(item.hash), file, stored));
      var unused = getContext().scheduleOnce(host.settings().tick(), getContext().getSelf(), again);
    } else {
      job(
          item,
          () -> {
            folder.write(item.file(), out -> out.write(file));
            return item.hash;
          },
          hash -> {
            item.isStored = true;
            item.diskFailure = Optional.empty();
            stored.complete(hash);
          },
          failure -> {
            String why = "cannot store the program on " + host.node() + ": " + reason(failure);
            item.diskFailure = Optional.of(why);
            item.silentTicks = -10 * REPEAT_TICKS;
            stored.completeExceptionally(new VmException(Reason.REFUSED, why));
          });
    }
  }

  private void onLoad(Load load) {
    Item item = item(load.program());
    if (item.compiled.isEmpty() && item.isStored && item.jobs == 0) {
      item.compilingTicks = 0;
      job(item, () -> compile(item), done -> onCompiled(item, done), e -> onUnreadable(item, e));
    }
    long seconds = host.settings().tick().multipliedBy(item.compilingTicks).toSeconds();
    String progress = item.isStored ? "compiling the program, " + seconds + " s" : item.progress;
    Loading loading = new Loading(item.diskFailure.orElse(progress), item.diskFailure.isPresent());
    load.replyTo().tell(item.compiled.orElse(loading));
  }

  private CopyInput compile(Item item) throws IOException {
    byte[] file;
    try (InputStream in = folder.open(item.file())) {
      file = in.readAllBytes();
    }
    if (!hash(file).equals(item.hash)) {
      throw new IOException("its hash differs");
    }
    try {
      return new Loaded(loader.load(file));
    } catch (RuntimeException | VirtualMachineError | LinkageError e) {
      return new Unfit(reason(e));
    }
  }

  private static void onCompiled(Item item, CopyInput result) {
    item.compiled = Optional.of(result);
    item.compilingTicks = 0;
  }

  /** The file stays until a good one replaces it, as the failure may pass. */
  private void onUnreadable(Item item, Throwable failure) {
    LOG.warn("Cannot read the program {}, and fetching it: {}", item.file(), reason(failure));
    item.isStored = false;
  }

  private void onTick() {
    for (Item item : List.copyOf(items.values())) {
      if (++item.compilingTicks > host.settings().ticks(REFUSAL_KEPT)) {
        item.compiled = item.compiled.filter(Loaded.class::isInstance);
      }
      if (item.jobs > 0 || needed.isEmpty()) {
        continue;
      }
      if (!needed.get().contains(item.hash)) {
        forgetInTime(item);
      } else if (!item.isStored && ++item.silentTicks > REPEAT_TICKS) {
        item.source++;
        fetch(item);
      }
    }
  }

  private void forgetInTime(Item item) {
    item.compiled = Optional.empty();
    if (++item.unusedTicks > host.settings().ticks(UNUSED_KEPT)) {
      item.isStored = false;
      job(
          item,
          () -> {
            folder.delete(item.file());
            return item;
          },
          gone -> items.remove(item.hash),
          failure -> item.unusedTicks = 0);
    }
  }

  private void fetch(Item item) {
    List<String> sources = nodes.get();
    if (!sources.isEmpty()) {
      item.silentTicks = 0;
      String source = sources.get(Math.floorMod(item.source, sources.size()));
      host.send(source, NAME, new FetchProgram(host.node(), item.hash, item.fetched.size()));
    }
  }

  private void onFetch(FetchProgram fetch) {
    String program = fetch.program();
    if (!items.containsKey(program)) {
      return;
    }
    job(
        () -> {
          try (InputStream in = folder.open(program + SUFFIX)) {
            int total = in.available();
            in.skipNBytes(fetch.offset());
            return new ProgramPiece(program, fetch.offset(), total, in.readNBytes(PIECE_BYTES));
          }
        },
        piece -> host.send(fetch.node(), NAME, piece),
        failure -> LOG.debug("Cannot hand on the program {}", program, failure));
  }

  private void onPiece(ProgramPiece piece) {
    Item item = items.get(piece.program());
    if (item == null || item.isStored || item.jobs > 0 || piece.offset() != item.fetched.size()) {
      return;
    }
    item.fetched.writeBytes(piece.bytes());
    item.progress =
        "fetching the program: %s of %s KiB"
            .formatted(item.fetched.size() >> 10, piece.total() >> 10);
    if (item.fetched.size() < piece.total()) {
      fetch(item);
      return;
    }
    byte[] file = item.fetched.toByteArray();
    item.fetched = new ByteArrayOutputStream();
    job(
        item,
        () -> hash(file),
        hash -> {
          if (hash.equals(item.hash)) {
            write(item, file, new CompletableFuture<>());
          } else {
            item.progress = "looking for an undamaged file of the program";
          }
        },
        failure -> item.progress = reason(failure));
  }

  private static String reason(Throwable failure) {
    boolean isWorded =
        failure instanceof IllegalArgumentException || failure instanceof IOException;
    return isWorded ? String.valueOf(failure.getMessage()) : failure.toString();
  }

  private <T> void job(Item item, Callable<T> work, Consumer<T> then, Consumer<Throwable> failed) {
    item.jobs++;
    job(
        work,
        result -> {
          item.jobs--;
          then.accept(result);
        },
        failure -> {
          item.jobs--;
          failed.accept(failure);
        });
  }

  private <T> void job(Callable<T> work, Consumer<T> then, Consumer<Throwable> failed) {
    ActorRef<LibraryInput> self = getContext().getSelf();
    host.executor()
        .execute(
            () -> {
              try {
                T result = work.call();
                self.tell(new Done(() -> then.accept(result)));
              } catch (Exception | VirtualMachineError e) {
                self.tell(new Done(() -> failed.accept(e)));
              }
            });
  }
}
