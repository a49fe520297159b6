package dev.troupe.gfs;

import dev.troupe.gfs.GfsWorld.User;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A user's calls that make files share chunks (§3.4): snapshots, appends to plain files and
 * truncations. Both sides of a snapshot go on changing, and each must keep to its own history.
 */
final class SimSharing {

  private final SimUser user;
  private final OwnFiles own;
  private final SharedRecords records;

  SimSharing(SimUser user, SharedRecords records) {
    this.user = user;
    this.own = user.files();
    this.records = records;
  }

  /**
   * @param period of the files that all users append to now
   */
  void ask(long period, RandomGenerator random) {
    int kind = random.nextInt(100);
    if (kind < 10) {
      snapshotRecords("/records/" + period, random.nextBoolean());
    } else if (kind < 35) {
      records.anyCopy(random).ifPresent(copy -> useCopy(copy, random));
    } else if (kind < 50) {
      appendWithOthers(SharedRecords.PLAIN + period, random);
    } else if (kind < 55) {
      user.readRecords(SharedRecords.PLAIN + period);
    } else {
      own.anyIdle(random).filter(file -> file.content != null).ifPresent(it -> change(it, random));
    }
  }

  private void change(OwnFile file, RandomGenerator random) {
    int kind = random.nextInt(4);
    if (kind < 2) {
      byte[] more = new byte[random.nextInt(random.nextBoolean() ? 100 : 5_000)];
      random.nextBytes(more);
      append(file, more);
    } else if (kind == 2) {
      int length = random.nextInt(file.content.length + 1);
      truncate(file, random.nextBoolean() ? length : length & -1024);
    } else {
      own.anyIdle(random).filter(to -> to != file).ifPresent(to -> snapshot(file, to));
    }
  }

  private void append(OwnFile file, byte[] more) {
    ByteString bytes = ByteString.fromArray(more);
    rewrite(
        file,
        "appends " + more.length + " bytes to the plain " + file.path,
        ByteString.fromArray(file.content).concat(bytes).toArray(),
        it -> Source.single(bytes).runWith(it.gfs().appendTo(file.path), it.system()));
  }

  private void truncate(OwnFile file, int length) {
    rewrite(
        file,
        "truncates " + file.path + " to " + length,
        Arrays.copyOf(file.content, length),
        it -> it.gfs().truncate(file.path, length));
  }

  private void rewrite(
      OwnFile file, String what, byte[] wanted, Function<User, CompletionStage<FileStatus>> ask) {
    file.changing = true;
    user.call(
        what,
        ask,
        (status, why) -> {
          file.changing = false;
          if (why != Refusal.NOT_FOUND) { // Else the master has given up the draft.
            user.mustBe(null, why, what);
            file.content = wanted;
            file.changes++;
          }
        },
        () -> own.doubt(file, wanted));
  }

  private void snapshot(OwnFile from, OwnFile to) {
    String what = "takes a snapshot of " + from.path + " as " + to.path;
    Refusal expected = to.content == null ? null : Refusal.ALREADY_EXISTS;
    from.changing = true;
    to.changing = true;
    user.call(
        what,
        it -> it.gfs().snapshot(from.path, to.path),
        (done, why) -> {
          from.changing = false;
          to.changing = false;
          user.mustBe(expected, why, what);
          if (done != null) {
            to.content = from.content;
            to.changes++;
          }
        },
        () -> {
          own.doubt(to, expected == null ? from.content : to.content);
          own.doubt(from, from.content);
        });
  }

  private void snapshotRecords(String folder, boolean frozen) {
    String copy = records.nextCopy();
    Map<String, Integer> before = records.acknowledgedIn(folder);
    String what = "takes a snapshot of " + folder + " as " + copy;
    user.call(
        what,
        it -> it.gfs().snapshot(folder, copy),
        (done, why) -> {
          if (done != null) {
            records.copied(folder, copy, before, frozen);
          } else if (before.values().stream().anyMatch(count -> count > 0)) {
            user.mustBe(null, why, what);
          }
        },
        () -> {});
  }

  private void useCopy(String copy, RandomGenerator random) {
    if (records.isFrozen(copy) || random.nextBoolean()) {
      user.readRecords(copy);
    } else {
      user.append(copy, random.nextInt(5, 900));
    }
  }

  /** Now and then the stream fails after its bytes, which must then appear nowhere. */
  private void appendWithOthers(String path, RandomGenerator random) {
    boolean fails = random.nextInt(6) == 0;
    String record = fails ? "<failed>" : records.next(path, random.nextInt(5, 3_000));
    Source<ByteString, ?> bytes =
        Source.single(ByteString.fromString(record))
            .concatLazy(fails ? Source.failed(new IOException("on purpose")) : Source.empty());
    user.call(
        "appends " + record.length() + " bytes to the plain " + path,
        it ->
            Source.<ByteString>empty()
                .runWith(it.gfs().write(path, WriteOptions.create()), it.system())
                .handle((made, thereAlready) -> path)
                .thenCompose(made -> bytes.runWith(it.gfs().appendTo(path), it.system())),
        (status, why) -> {
          if (status != null) {
            records.acknowledged(path, record);
          } else if (why != Refusal.NOT_FOUND) { // Else the next writer has taken its place.
            user.mustBe(null, why, "appends to the plain " + path);
          }
        },
        () -> {});
  }

  /** What each writer has appended to a plain file. */
  static List<String> appends(ByteString content) {
    return content.isEmpty() ? List.of() : List.of(content.utf8String().split("(?=<)", -1));
  }
}
