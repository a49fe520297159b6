package dev.troupe.gfs;

import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Paths at which several users put a file, none replacing another's: one of them succeeds. */
final class Claims {

  private static final class Claim {
    byte[] winner;
    final List<byte[]> unknown = new ArrayList<>();
    boolean refused;
  }

  private final Sim sim;
  private final Map<String, Claim> claims = new TreeMap<>();

  Claims(Sim sim) {
    this.sim = sim;
  }

  Set<String> paths() {
    return claims.keySet();
  }

  private Claim at(String path) {
    return claims.computeIfAbsent(path, none -> new Claim());
  }

  /**
   * A user has an answer.
   *
   * @param why null if the file is there
   */
  void answered(String path, byte[] content, Refusal why) {
    Claim claim = at(path);
    if (why == null && claim.winner != null) {
      sim.found(Rule.ONCE, "two users have put a new file at " + path);
    } else if (why == null) {
      claim.winner = content;
    } else {
      claim.refused |= why == Refusal.ALREADY_EXISTS;
    }
  }

  /** A user does not know whether the file is there. */
  void unknown(String path, byte[] content) {
    at(path).unknown.add(content);
  }

  /**
   * Judges what there is at last.
   *
   * @param content null if there is nothing
   */
  void judge(String path, byte[] content) {
    Claim claim = at(path);
    boolean right =
        claim.winner != null
            ? Arrays.equals(claim.winner, content)
            : content == null
                ? !claim.refused
                : claim.unknown.stream().anyMatch(one -> Arrays.equals(one, content));
    if (!right) {
      sim.found(
          Rule.ONCE,
          "%s has %s, %s"
              .formatted(
                  path,
                  content == null
                      ? "nothing"
                      : String.format(Locale.ROOT, "%,d bytes", content.length),
                  claim.winner == null ? "which nobody has put there" : "not what was put there"));
    }
  }
}
