package dev.troupe.company.machines;

import dev.troupe.company.machines.Switch.Way;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Which packets are dropped between the machines. */
enum Cut {
  LEADER("the leader is cut off", 100, (fromIt, toIt) -> fromIt || toIt),
  FOLLOWER("a follower is cut off", 100, (fromIt, toIt) -> fromIt || toIt),
  UNHEARD("nobody hears the leader", 100, (fromIt, toIt) -> fromIt),
  DEAF("the leader hears nobody", 100, (fromIt, toIt) -> toIt),
  EVERYBODY("all are cut off from each other", 100, (fromIt, toIt) -> true),
  LOSSY("30 % of all packets are dropped", 30, (fromIt, toIt) -> true);

  /** Whether packets are dropped that are from the machine that this is about, or to it. */
  private interface Rule {
    boolean drops(boolean fromIt, boolean toIt);
  }

  private final String words;
  private final int percent;
  private final Rule rule;

  Cut(String words, int percent, Rule rule) {
    this.words = words;
    this.percent = percent;
    this.rule = rule;
  }

  /** Whether the others keep all links between them. */
  boolean isOfOne() {
    return !rule.drops(false, false);
  }

  /** How many of a hundred packets are dropped. */
  int percent() {
    return percent;
  }

  /**
   * How long one connection may still stall while heartbeats pass on another: until the next probe,
   * and then for the pause of Pekko's death watch. A whole cut ends both connections.
   */
  Duration stall() {
    return percent < 100 ? Duration.ofSeconds(2 + 10) : Duration.ZERO;
  }

  /** The ways on which they are, if it is about this machine. */
  List<Way> ways(Machine it, List<Machine> machines) {
    List<Way> ways = new ArrayList<>();
    for (Machine from : machines) {
      for (Machine to : machines) {
        if (from != to && rule.drops(from == it, to == it)) {
          ways.add(new Way(from.address(), to.address()));
        }
      }
    }
    return ways;
  }

  @Override
  public String toString() {
    return words;
  }
}
