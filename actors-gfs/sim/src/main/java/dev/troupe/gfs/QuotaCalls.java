package dev.troupe.gfs;

import static dev.troupe.gfs.QuotaAudit.CHANGING;
import static dev.troupe.gfs.QuotaAudit.INNER;
import static dev.troupe.gfs.QuotaAudit.OUTER;
import static dev.troupe.gfs.QuotaAudit.STAGING;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The calls of the users in a {@link QuotaSimulation}, each drawn at random. */
final class QuotaCalls {

  private enum Kind {
    WRITE,
    MKDIR,
    APPEND,
    RECORD,
    RENAME,
    SNAPSHOT,
    REPLICATE,
    DELETE,
    UNDELETE,
    JOB,
    LIMIT,
    CHECK
  }

  private record Open(SimNode node, int incarnation) {}

  private static final int MAX_OPEN = 6;
  private static final int MAX_BYTES = 9_000;
  private static final List<String> FOLDERS =
      List.of(OUTER, INNER, CHANGING, "/free", "/free/n", STAGING);

  private final Sim sim;
  private final QuotaAudit audit;
  private final List<Open> open = new ArrayList<>();
  private Counts exercised = Counts.NONE;
  private int asked;
  private int answered;

  QuotaCalls(Sim sim, QuotaAudit audit) {
    this.sim = sim;
    this.audit = audit;
  }

  void ask(SimNode node) {
    Open call = new Open(node, node.lives());
    if (!node.isUp() || Collections.frequency(open, call) >= MAX_OPEN) {
      return;
    }
    // The call draws in its callbacks too, which must not shift the faults.
    Random random = new Random(sim.random().nextLong());
    Kind kind = random.nextInt(5) == 0 ? Kind.WRITE : pick(random, List.of(Kind.values()));
    int number = ++asked;
    open.add(call);
    GfsWorld.on(
        node,
        user ->
            call(kind, number, user, random)
                .whenComplete(
                    (result, failure) -> {
                      if (!Sim.isUnwinding() && isAlive(call)) {
                        open.remove(call);
                        end(kind, result, failure);
                      }
                    }));
  }

  private CompletionStage<?> call(Kind kind, int number, User user, Random random) {
    Gfs gfs = user.gfs();
    String folder = pick(random, FOLDERS);
    String path = folder + "/" + random.nextInt(6);
    // A whole folder with a quota is also replaced, and with it the one within.
    String to = random.nextInt(4) == 0 && !folder.equals(STAGING) ? folder : path;
    return switch (kind) {
      case WRITE -> write(user, random, gfs.write(path, WriteOptions.replace()));
      case MKDIR -> gfs.mkdirs(path + "/sub");
      case APPEND -> withSome(gfs, random, file -> write(user, random, gfs.appendTo(file)));
      case RECORD -> records(gfs, folder + "/log", 6);
      case RENAME -> withSome(gfs, random, from -> gfs.rename(from, to, true));
      case SNAPSHOT -> withSome(gfs, random, from -> gfs.snapshot(from, to));
      case REPLICATE ->
          withSome(gfs, random, file -> gfs.setReplication(file, 2 + random.nextInt(3)));
      case DELETE -> withSome(gfs, random, some -> gfs.delete(some, true));
      case UNDELETE -> undelete(user, random, to);
      case JOB -> job(user, random, STAGING + "-" + number, OUTER + "/" + random.nextInt(6));
      case LIMIT -> gfs.setQuota(CHANGING, random.nextInt(80_000), 1 + random.nextInt(8));
      case CHECK -> gfs.quotas(INNER).thenApply(audit::withinLimits);
    };
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** With something that was in one of the folders a moment ago, or with that folder. */
  private static CompletionStage<?> withSome(
      Gfs gfs, Random random, Function<String, CompletionStage<?>> call) {
    String folder = pick(random, FOLDERS);
    if (random.nextInt(5) == 0 && !folder.equals(STAGING)) {
      return call.apply(folder);
    }
    return gfs.list(folder)
        .thenCompose(
            all ->
                all.isEmpty()
                    ? CompletableFuture.completedStage(null)
                    : call.apply(pick(random, all).path()).thenApply(done -> done));
  }

  private static CompletionStage<FileStatus> write(
      User user, Random random, Sink<ByteString, CompletionStage<FileStatus>> sink) {
    int bytes = 1 + random.nextInt(random.nextBoolean() ? MAX_BYTES : 1_000);
    return Source.single(ByteString.fromArray(new byte[bytes])).runWith(sink, user.system());
  }

  private static CompletionStage<?> records(Gfs gfs, String path, int count) {
    CompletionStage<?> one = gfs.append(path, ByteString.fromArray(new byte[900]));
    return count == 1 ? one : one.thenCompose(done -> records(gfs, path, count - 1));
  }

  /** A whole deletion, or a part of a deleted folder. */
  private static CompletionStage<?> undelete(User user, Random random, String to) {
    return user.gfs()
        .listDeleted("/")
        .runWith(Sink.seq(), user.system())
        .thenCompose(
            all -> {
              if (all.isEmpty()) {
                return CompletableFuture.completedStage(null);
              }
              FileStatus file = pick(random, all).file();
              boolean part = file.kind() == FileKind.FOLDER && random.nextBoolean();
              return user.gfs().undelete(file.path() + (part ? "/" + random.nextInt(6) : ""), to);
            });
  }

  /** One that fails leaves its folder, which stays charged. */
  private static CompletionStage<?> job(User user, Random random, String folder, String output) {
    Gfs gfs = user.gfs();
    return gfs.makeStagingFolder(folder, output)
        .thenCompose(made -> write(user, random, gfs.write(folder + "/out", WriteOptions.create())))
        .thenCompose(written -> gfs.rename(folder + "/out", output, true))
        .thenCompose(moved -> gfs.deleteForGood(folder, true));
  }

  private void end(Kind kind, Object result, Throwable failure) {
    String name = kind.name().toLowerCase(Locale.ROOT);
    if (GfsException.isOverQuota(failure)) {
      if (kind == Kind.DELETE) {
        sim.found(Rule.SPACE_BACK, failure.toString());
      }
      exercised = exercised.plus(Counts.NONE.with(name + " over quota", 1));
    } else if (failure == null && result != null) {
      exercised = exercised.plus(Counts.NONE.with(name, 1));
    } else if (failure != null && Outcome.why(failure) == null) {
      sim.found("a call fails only for a fault", kind + ": " + failure);
    }
    if (GfsException.isOverQuota(failure) || Outcome.of(failure) != Outcome.UNKNOWN) {
      answered++;
    }
  }

  private static boolean isAlive(Open call) {
    return call.node.isUp() && call.node.lives() == call.incarnation;
  }

  void awaitAll() {
    sim.runUntil(
        "every call has ended",
        () -> open.stream().noneMatch(QuotaCalls::isAlive),
        Duration.ofSeconds(60));
  }

  CountedReport report() {
    return CountedReport.of(sim, asked, answered, group -> group.startsWith("user"), exercised);
  }
}
