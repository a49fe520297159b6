package dev.troupe.vmft.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.vmft.GuestSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arbiter's record of a guest.
 *
 * @param id never given twice, unlike a name
 * @param program the SHA-256 of its file
 */
public record Guest(long id, GuestSpec spec, String program, Course course, Pair pair)
    implements KryoMessage {

  public enum Phase {
    RUNNING,
    STOPPED,
    EXITED,
    CRASHED,
    LOST
  }

  /**
   * Where the guest is in its life.
   *
   * @param reason why it has ended, or what it has lost at its last start
   * @param origin the epoch in which it last began with an empty memory
   * @param boot the epoch in which it last began without a copy, perhaps from a checkpoint
   */
  public record Course(Phase phase, String reason, long origin, long boot) implements KryoMessage {}

  /**
   * One copy, for as long as its state lasts, in memory or in a checkpoint.
   *
   * @param incarnation that of the node which alone may create the copy
   * @param since the epoch in which it was chosen
   */
  public record CopyId(String node, long incarnation, long since) implements KryoMessage {}

  /**
   * The copies. An epoch has one primary and at most one backup.
   *
   * @param moveTo where an operator wants the primary
   */
  public record Pair(
      long epoch,
      CopyId primary,
      Optional<CopyId> backup,
      Optional<String> moveTo,
      long takeovers,
      long divergences)
      implements KryoMessage {}

  public String name() {
    return spec.name();
  }

  public long epoch() {
    return pair.epoch;
  }

  public boolean is(Phase phase) {
    return course.phase == phase;
  }

  public boolean hasEnded() {
    return !is(Phase.RUNNING) && !is(Phase.STOPPED);
  }

  public static String exitReason(int code) {
    return "exited with code " + code;
  }

  /** It has ended, other than by an exit with code 0. */
  public boolean hasFailed() {
    return hasEnded() && !course.reason.equals(exitReason(0));
  }

  /** A first primary also claims, so until then it can be replaced without loss. */
  public boolean hasServed() {
    return pair.epoch > course.boot;
  }

  public boolean beganEmpty() {
    return course.origin == course.boot;
  }

  public List<CopyId> copies() {
    return hasEnded()
        ? List.of()
        : Stream.concat(Stream.of(pair.primary), pair.backup.stream()).toList();
  }

  public Guest in(Phase phase, String reason) {
    return new Guest(
        id, spec, program, new Course(phase, reason, course.origin, course.boot), pair);
  }

  /** The next epoch, in which this copy is alone. */
  public Guest wonBy(CopyId winner) {
    long takeovers = pair.takeovers + (winner.equals(pair.primary) ? 0 : 1);
    Optional<String> moveTo = pair.moveTo.filter(node -> !node.equals(winner.node));
    return with(
        new Pair(pair.epoch + 1, winner, Optional.empty(), moveTo, takeovers, pair.divergences));
  }

  /** The next epoch, with a new primary that begins with an empty memory or from a checkpoint. */
  public Guest bootedOn(String node, long incarnation, boolean isEmpty) {
    long next = pair.epoch + 1;
    CopyId first = new CopyId(node, incarnation, next);
    return new Guest(
        id,
        spec,
        program,
        new Course(Phase.RUNNING, "", isEmpty ? next : course.origin, next),
        new Pair(
            next, first, Optional.empty(), Optional.empty(), pair.takeovers, pair.divergences));
  }

  public Guest withBackup(String node, long incarnation) {
    Optional<CopyId> backup = Optional.of(new CopyId(node, incarnation, pair.epoch));
    return with(
        new Pair(pair.epoch, pair.primary, backup, pair.moveTo, pair.takeovers, pair.divergences));
  }

  public Guest movingTo(Optional<String> node) {
    return with(
        new Pair(pair.epoch, pair.primary, pair.backup, node, pair.takeovers, pair.divergences));
  }

  public Guest withDivergence() {
    long count = pair.divergences + 1;
    return with(
        new Pair(pair.epoch, pair.primary, pair.backup, pair.moveTo, pair.takeovers, count));
  }

  private Guest with(Pair other) {
    return new Guest(id, spec, program, course, other);
  }
}
