package dev.troupe.gfs;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;

/**
 * A user who deletes and undeletes (§4.4), one call at a time, so that each answer can be foretold.
 * Each round has a new folder, and a call with an unknown end ends its round.
 */
final class SimDeleter {
  static final String HIDDEN =
      "what is deleted is hidden, and comes back whole while it is kept (§4.4)";

  private final GfsWorld world;
  private final SimNode node;
  private final long keptMillis;
  private final Cancellable asking;
  private final Map<String, String> undeleted = new TreeMap<>();
  private int rounds;
  private int purged;

  /** The incarnation of the node in which a round is under way; 0 between rounds. */
  private int incarnation;

  /** What the master's time of day has been since the round's last deletion; it may jump. */
  private long earliestMillis;

  private long latestMillis;

  SimDeleter(GfsWorld world, SimNode node, Duration kept) {
    this.world = world;
    this.node = node;
    this.keptMillis = kept.toMillis();
    this.asking = world.sim.events(node.name(), Duration.ofMillis(300), this::begin);
    world.sim.always("the master's clock is watched", this::watchClock);
  }

  private Optional<String> watchClock() {
    long millis = world.sim.node(GfsWorld.MASTER).clock().wallMillis();
    earliestMillis = Math.min(earliestMillis, millis);
    latestMillis = Math.max(latestMillis, millis);
    return Optional.empty();
  }

  /** Waits for the end of the last round. */
  void stop() {
    asking.cancel();
    world.sim.runUntil("the last deletion has ended", this::isIdle, Duration.ofSeconds(60));
  }

  Counts exercised() {
    return Counts.NONE.with("files undeleted", undeleted.size()).with("deletions purged", purged);
  }

  /** What came back has outlived the time for which it was to be kept. */
  void read(Audit audit) {
    undeleted.forEach(
        (path, text) -> expect(text, audit.ask(user -> user.gfs().readString(path)), path));
  }

  private boolean isIdle() {
    return !node.isUp() || incarnation != node.lives();
  }

  private void begin() {
    if (!node.isUp() || !isIdle()) {
      return;
    }
    incarnation = node.lives();
    String folder = "/deleter/" + ++rounds;
    Round round = new Round(folder, folder + "/in/file", rounds);
    round.write("first of " + folder, round::delete);
  }

  private void expect(Object expected, Object found, String what) {
    if (!Objects.equals(expected, found)) {
      world.sim.found(HIDDEN, "%s: %s, not %s".formatted(what, found, expected));
    }
  }

  /** The bits of its number choose among the cases. */
  private final class Round {
    private final String path;
    private final String deletedPath;
    private final boolean purges;
    private final boolean undeletesAll;
    private boolean deletesAgain;
    private String text;

    Round(String folder, String path, int number) {
      this.path = path;
      this.deletedPath = number % 2 == 0 ? folder : path;
      this.undeletesAll = number % 4 < 2;
      this.deletesAgain = number % 3 == 0;
      this.purges = number % 5 == 0;
    }

    void write(String newText, Runnable then) {
      text = newText;
      call(
          "writes " + path,
          user -> user.gfs().writeString(path, newText),
          (file, why) -> {
            if (why == null) {
              then.run();
            } else {
              incarnation = 0; // The master has given the draft up.
            }
          });
    }

    void delete() {
      earliestMillis = Long.MAX_VALUE;
      latestMillis = Long.MIN_VALUE;
      watchClock();
      call(
          "deletes " + deletedPath,
          user -> user.gfs().delete(deletedPath, true),
          null,
          this::check);
    }

    private void check() {
      call("looks for " + path, user -> user.gfs().stat(path), Refusal.NOT_FOUND, this::goOn);
    }

    private void goOn() {
      if (deletesAgain) {
        deletesAgain = false;
        write("second of " + path, this::delete);
      } else if (purges) {
        call(
            "purges " + deletedPath,
            user -> user.gfs().purge(deletedPath),
            null,
            this::undeletePurged);
      } else {
        String back = undeletesAll ? deletedPath : path;
        call(
            "undeletes " + back,
            user -> user.gfs().undelete(back),
            (done, why) -> onUndeleted(why));
      }
    }

    private void undeletePurged() {
      purged++;
      call(
          "undeletes " + path,
          user -> user.gfs().undelete(path),
          Refusal.NOT_FOUND,
          () -> incarnation = 0);
    }

    private void onUndeleted(Refusal why) {
      if (why == Refusal.NOT_FOUND && latestMillis - earliestMillis >= keptMillis) {
        incarnation = 0;
        return;
      }
      expect(null, why, "undeleting " + path);
      undeleted.put(path, text);
      int replicas = 2 + rounds % 3;
      call(
          "wants " + replicas + " replicas of " + path,
          user -> user.gfs().setReplication(path, replicas),
          null,
          () -> incarnation = 0);
    }

    private <T> void call(
        String what, Function<User, CompletionStage<T>> ask, Refusal expected, Runnable then) {
      call(
          what,
          ask,
          (value, why) -> {
            expect(expected, why, node.name() + " " + what);
            then.run();
          });
    }

    private <T> void call(
        String what, Function<User, CompletionStage<T>> ask, BiConsumer<T, Refusal> onAnswer) {
      world.sim.trace(node.name() + " " + what);
      int mine = incarnation;
      GfsWorld.on(
          node,
          user ->
              ask.apply(user)
                  .whenComplete(
                      (value, failure) -> {
                        if (mine != node.lives() || !node.isUp()) {
                          return;
                        }
                        if (Outcome.of(failure) == Outcome.UNKNOWN) {
                          incarnation = 0;
                        } else {
                          onAnswer.accept(value, Outcome.why(failure));
                        }
                      }));
    }
  }
}
