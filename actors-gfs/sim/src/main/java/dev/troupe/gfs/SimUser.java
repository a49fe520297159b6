package dev.troupe.gfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A user of the file system in a simulated run: each of its calls is an event of its own. */
final class SimUser {

  /** A call that has no answer yet. */
  private static final class Call {
    final String what;
    final int incarnation;
    final Duration began;
    final Runnable ifUnknown;

    Call(String what, int incarnation, Duration began, Runnable ifUnknown) {
      this.what = what;
      this.incarnation = incarnation;
      this.began = began;
      this.ifUnknown = ifUnknown;
    }
  }

  /** Files of records are used for a while only, so that they are quickly read. */
  private static final Duration RECORDS_LAST = Duration.ofSeconds(3);

  /** Several users should want the same path at about the same time. */
  private static final Duration CLAIMS_LAST = Duration.ofSeconds(1);

  private final GfsWorld world;
  private final SimNode node;
  private final SharedRecords records;
  private final Claims claims;
  private final int minReplicas;
  private final OwnFiles own;
  private final SimSharing sharing;
  private final List<Call> open = new ArrayList<>();
  private final Cancellable asking;
  private int calls;
  private int answered;
  private Duration lastServed = Duration.ZERO;

  SimUser(
      GfsWorld world,
      SimNode node,
      Duration pace,
      SharedRecords records,
      Claims claims,
      int minReplicas) {
    this.world = world;
    this.node = node;
    this.records = records;
    this.claims = claims;
    this.minReplicas = minReplicas;
    this.own = new OwnFiles("/" + node.name());
    this.sharing = new SimSharing(this, records);
    this.asking = world.sim.events(node.name(), pace, this::ask);
  }

  OwnFiles files() {
    return own;
  }

  int calls() {
    return calls;
  }

  int answered() {
    return answered;
  }

  void stop() {
    asking.cancel();
  }

  /** Whether all calls have ended, in whatever way. */
  boolean isDone() {
    giveUpDead();
    return open.isEmpty();
  }

  /** After the faults: a call that began then was answered. */
  void mustHaveBeenServed(Duration since) {
    if (lastServed.compareTo(since) <= 0) {
      throw world.sim.failure(
          "progress: each user is served again", node.name() + " was not since " + since);
    }
  }

  private void ask() {
    giveUpDead();
    if (!node.isUp()) {
      world.sim.trace(node.name() + " is down");
      return;
    }
    RandomGenerator random = world.sim.random();
    int kind = random.nextInt(100);
    long period = world.sim.now().dividedBy(RECORDS_LAST);
    String log = "/records/" + period + "/" + random.nextInt(2);
    if (random.nextInt(4) == 0) {
      sharing.ask(period, random);
    } else if (kind < 35) {
      append(log, random.nextInt(5, 900));
    } else if (kind < 45) {
      readRecords(log);
    } else if (kind < 49) {
      list();
    } else if (kind < 54) {
      claim("/claims/" + world.sim.now().dividedBy(CLAIMS_LAST), content(1 << 10, random));
    } else {
      own.anyIdle(random).ifPresent(file -> change(file, kind, random));
    }
  }

  private void change(OwnFile file, int kind, RandomGenerator random) {
    if (kind < 70) {
      put(file, random);
    } else if (kind < 85) {
      get(file);
    } else if (kind < 92) {
      delete(file);
    } else {
      own.anyIdle(random)
          .filter(to -> to != file && to.hasFolder())
          .ifPresent(to -> rename(file, to, random.nextBoolean()));
    }
  }

  // ---- Calls

  <T> void call(
      String what,
      Function<User, CompletionStage<T>> ask,
      BiConsumer<T, Refusal> onAnswer,
      Runnable ifUnknown) {
    world.sim.trace(node.name() + " " + what);
    Call call = new Call(what, node.lives(), world.sim.now(), ifUnknown);
    calls++;
    open.add(call);
    GfsWorld.on(
        node,
        user ->
            ask.apply(user)
                .whenComplete((value, failure) -> ended(call, value, failure, onAnswer)));
  }

  private <T> void ended(Call call, T value, Throwable failure, BiConsumer<T, Refusal> onAnswer) {
    if (!open.remove(call)) {
      return;
    }
    Outcome outcome = Outcome.of(failure);
    if (outcome == Outcome.UNKNOWN) {
      world.sim.trace(node.name() + " does not know: " + call.what + ": " + failure);
      call.ifUnknown.run();
      return;
    }
    answered++;
    if (call.began.compareTo(lastServed) > 0) {
      lastServed = call.began;
    }
    onAnswer.accept(value, Outcome.why(failure));
  }

  private void giveUpDead() {
    for (Call call : List.copyOf(open)) {
      if (!node.isUp() || node.lives() != call.incarnation) {
        open.remove(call);
        call.ifUnknown.run();
      }
    }
  }

  /** A refusal must be the one that the user can foretell; null for none. */
  void mustBe(Refusal expected, Refusal why, String what) {
    if (expected != why) {
      world.sim.found(
          Rule.ONCE,
          "%s %s: %s, not %s"
              .formatted(
                  node.name(),
                  what,
                  Objects.requireNonNullElse(why, "done"),
                  Objects.requireNonNullElse(expected, "done")));
    }
  }

  // ---- Files

  private void put(OwnFile file, RandomGenerator random) {
    long chunk = random.nextInt(12) == 0 ? 160 << 10 : 1L << random.nextInt(10, 13);
    byte[] content = content(chunk, random);
    boolean overwrite = random.nextInt(4) > 0;
    int replicas = random.nextInt(4) == 0 ? minReplicas : 0;
    WriteOptions options = new WriteOptions(overwrite, replicas, chunk);
    Refusal expected = file.content != null && !overwrite ? Refusal.ALREADY_EXISTS : null;
    String what =
        String.format(
            Locale.ROOT, "puts %,d bytes to %s with %s", content.length, file.path, options);
    file.changing = true;
    call(
        what,
        user ->
            Source.from(pieces(content))
                .toMat(user.gfs().write(file.path, options), Keep.right())
                .run(user.system()),
        (status, why) -> {
          file.changing = false;
          if (why == Refusal.NOT_FOUND) {
            return; // The master had not heard of the draft for too long, and has given it up.
          }
          mustBe(expected, why, what);
          if (status != null) {
            file.content = content;
            file.changes++;
          }
        },
        () -> own.doubt(file, expected == null ? content : file.content));
  }

  /** Often as long as some chunks, a byte less, or a byte more. */
  private static byte[] content(long chunk, RandomGenerator random) {
    int chunks = random.nextInt(chunk > 1 << 13 ? 2 : 4);
    long length =
        random.nextBoolean()
            ? Math.max(0, chunks * chunk + random.nextInt(-1, 2))
            : random.nextLong(chunks * chunk + chunk);
    byte[] content = new byte[(int) length];
    random.nextBytes(content);
    return content;
  }

  private static List<ByteString> pieces(byte[] content) {
    List<ByteString> pieces = new ArrayList<>();
    for (int from = 0; from < content.length; from += 3_000) {
      pieces.add(ByteString.fromArray(content, from, Math.min(3_000, content.length - from)));
    }
    return pieces;
  }

  private void get(OwnFile file) {
    String what = "gets " + file.path;
    file.readers++;
    call(
        what,
        user -> whole(user, file.path),
        (bytes, why) -> {
          file.readers--;
          mustBe(file.content == null ? Refusal.NOT_FOUND : null, why, what);
          if (bytes != null && !Arrays.equals(bytes.toArray(), file.content)) {
            world.sim.found(
                Rule.READ_AS_WRITTEN,
                String.format(
                    Locale.ROOT,
                    "%s %s and has %,d bytes, other ones than the %,d that were put there",
                    node.name(),
                    what,
                    bytes.size(),
                    file.content.length));
          }
        },
        () -> file.readers--);
  }

  static CompletionStage<ByteString> whole(User user, String path) {
    return user.gfs()
        .read(path)
        .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), user.system());
  }

  private void delete(OwnFile file) {
    String what = "deletes " + file.path;
    file.changing = true;
    call(
        what,
        user -> user.gfs().delete(file.path, false),
        (done, why) -> {
          file.changing = false;
          mustBe(file.content == null ? Refusal.NOT_FOUND : null, why, what);
          if (done != null) {
            file.content = null;
            file.changes++;
          }
        },
        () -> own.doubt(file, (byte[]) null));
  }

  private void rename(OwnFile from, OwnFile to, boolean overwrite) {
    String what = "renames " + from.path + " to " + to.path + (overwrite ? ", replacing it" : "");
    Refusal expected =
        from.content == null
            ? Refusal.NOT_FOUND
            : to.content != null && !overwrite ? Refusal.ALREADY_EXISTS : null;
    from.changing = true;
    to.changing = true;
    call(
        what,
        user -> user.gfs().rename(from.path, to.path, overwrite),
        (done, why) -> {
          from.changing = false;
          to.changing = false;
          mustBe(expected, why, what);
          if (done != null) {
            to.content = from.content;
            from.content = null;
            to.changes++;
            from.changes++;
          }
        },
        () -> {
          if (expected == null) {
            own.doubt(from, to);
          } else {
            // It may still arrive, and would no longer be refused if the paths were used again.
            world.watch.reach(RareCase.RENAME_OF_A_DEAD_CLIENT);
            own.doubt(from, from.content);
            own.doubt(to, to.content);
          }
        });
  }

  private void list() {
    Map<OwnFile, Integer> quiet = new HashMap<>();
    own.files().stream()
        .filter(file -> !file.changing && !file.path.contains("deep"))
        .forEach(file -> quiet.put(file, file.changes));
    call(
        "lists " + own.folder(),
        user -> user.gfs().list(own.folder()),
        (files, why) -> {
          List<String> listed =
              files == null ? List.of() : files.stream().map(FileStatus::path).toList();
          quiet.forEach(
              (file, changes) -> {
                if (!file.changing
                    && file.changes == changes
                    && listed.contains(file.path) != (file.content != null)) {
                  world.sim.found(
                      Rule.ONCE, node.name() + " lists " + listed + "; wrong is " + file.path);
                }
              });
        },
        () -> {});
  }

  private void claim(String path, byte[] content) {
    call(
        String.format(Locale.ROOT, "puts %,d bytes to %s if it is the first", content.length, path),
        user ->
            Source.from(pieces(content))
                .toMat(user.gfs().write(path, WriteOptions.create()), Keep.right())
                .run(user.system()),
        (status, why) -> claims.answered(path, content, why),
        () -> claims.unknown(path, content));
  }

  // ---- Records

  void append(String path, int length) {
    String record = records.next(path, length);
    call(
        "appends %s bytes to %s".formatted(length, path),
        user -> user.gfs().append(path, ByteString.fromString(record)),
        (done, why) -> {
          mustBe(null, why, "appends to " + path);
          records.acknowledged(path, record);
        },
        () -> {});
  }

  void readRecords(String path) {
    int min = records.acknowledged(path);
    call(
        "reads the records of " + path,
        user -> all(user, path),
        (found, why) -> {
          if (why == null || min > 0) {
            mustBe(null, why, "reads the records of " + path);
          }
          records.read(path, node.name(), min, found == null ? List.of() : found);
        },
        () -> {});
  }

  static CompletionStage<List<String>> all(User user, String path) {
    if (path.startsWith(SharedRecords.PLAIN)) {
      return whole(user, path).thenApply(SimSharing::appends);
    }
    return user.gfs()
        .records(path)
        .map(record -> record.decodeString(UTF_8))
        .runWith(Sink.seq(), user.system());
  }
}
