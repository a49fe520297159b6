package dev.troupe.raft.typed;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Finds a handler whose result depends on its JVM, on a clock or on chance, by running a run's
 * requests in another.
 */
final class ReplayCheck {
  private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

  private ReplayCheck() {}

  static Optional<String> violation(
      RaftBehavior<?> behavior, Codec codec, String serializers, List<Replay.Step> steps) {
    Optional<Replay> replay = Replay.of(behavior, serializers, steps);
    if (replay.isEmpty()) {
      return unchecked(behavior, "keep it in a static final field of its state's or test's class");
    }
    try {
      boolean forwards = OtherJvm.iteratesForwards();
      List<Replay.Result> other = OtherJvm.run(replay.get(), !forwards);
      for (int at = 0; at < other.size(); at++) {
        if (!other.get(at).impurity().isEmpty()) {
          return Optional.of(
              "the handler of %s calls %s; take the time from onTimedCommand, and a random value from the command"
                  .formatted(
                      codec.read(Tagged.body(steps.get(at).frame())), other.get(at).impurity()));
        }
      }
      if (firstDifference(replay.get().runOn(behavior, codec), other).isEmpty()) {
        return Optional.empty();
      }
      // Only two fresh JVMs are free of what the test has set up in this one.
      List<Replay.Result> third = OtherJvm.run(replay.get(), forwards);
      OptionalInt at = firstDifference(third, other);
      if (at.isEmpty()) {
        return unchecked(behavior, "its handlers depend on something that the test has set up");
      }
      return Optional.of(
          ("the handler of %s gives %s in one JVM, and %s in another; Set.of, Map.of, their copyOf"
                  + " and the hash codes of enums differ in order between JVMs")
              .formatted(
                  codec.read(Tagged.body(steps.get(at.getAsInt()).frame())),
                  third.get(at.getAsInt()).text(),
                  other.get(at.getAsInt()).text()));
    } catch (IOException e) {
      return unchecked(behavior, e.getMessage());
    }
  }

  private static OptionalInt firstDifference(List<Replay.Result> one, List<Replay.Result> other) {
    return IntStream.range(0, one.size())
        .filter(at -> !one.get(at).fingerprints().equals(other.get(at).fingerprints()))
        .findFirst();
  }

  private static Optional<String> unchecked(RaftBehavior<?> behavior, String why) {
    if (WARNED.add(behavior.name() + why)) {
      LoggerFactory.getLogger(ReplayCheck.class)
          .warn("{} is not checked in a second JVM: {}", behavior.name(), why);
    }
    return Optional.empty();
  }
}
