package dev.troupe.craq.protocol;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who is in one chain. Only the manager makes a new one, and each has the next epoch.
 *
 * @param founded the epoch in which its first members began without items
 * @param members from head to tail
 * @param joiner copies from the tail, and counts for nothing yet
 * @param leaving a member that must give up its lease, so that it can be removed
 * @param paused whether the head takes no writes, so that all logs become equal
 */
public record Chain(
    int number,
    long epoch,
    long founded,
    List<Copy> members,
    Optional<Copy> joiner,
    Optional<Copy> leaving,
    boolean paused) {

  /**
   * One node's copy of a chain.
   *
   * @param storage drawn when the node's store was made, so an emptied disk is no member
   * @param since the epoch in which this copy was begun
   */
  public record Copy(String node, long storage, long since) {
    public boolean isOn(String name, long ofStorage) {
      return storage == ofStorage && node.equals(name);
    }
  }

  public static Chain found(int number, long epoch, List<Copy> members) {
    return new Chain(number, epoch, epoch, members, Optional.empty(), Optional.empty(), false);
  }

  public Copy head() {
    return members.get(0);
  }

  public Copy tail() {
    return members.get(members.size() - 1);
  }

  public List<Copy> membersAndJoiner() {
    return Stream.concat(members.stream(), joiner.stream()).toList();
  }

  public boolean has(String node) {
    return membersAndJoiner().stream().anyMatch(copy -> copy.node().equals(node));
  }

  public Chain without(List<Copy> gone) {
    List<Copy> rest = members.stream().filter(member -> !gone.contains(member)).toList();
    return next(rest, joiner, leaving.filter(rest::contains), false);
  }

  public Chain withJoiner(Optional<Copy> other) {
    return next(members, other, leaving, false);
  }

  public Chain withLeaving(Optional<Copy> other) {
    return next(members, joiner, other, false);
  }

  public Chain pause() {
    return next(members, joiner, leaving, true);
  }

  public Chain resume(List<Copy> order) {
    return next(order, Optional.empty(), leaving, false);
  }

  private Chain next(List<Copy> order, Optional<Copy> joins, Optional<Copy> leaves, boolean stop) {
    return new Chain(number, epoch + 1, founded, order, joins, leaves, stop);
  }
}
