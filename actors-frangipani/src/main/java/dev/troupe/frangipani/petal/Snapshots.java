package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The snapshots of the disk.
 *
 * @param generation to which writes go
 * @param pending no primary writes while there is one, so that all end the generation at one
 *     instant
 * @param sweep one was deleted, and the primaries still remove the versions that it alone needed
 */
@InternalApi
public record Snapshots(
    long generation, List<Snapshot> taken, Optional<Snapshot> pending, boolean sweep)
    implements KryoMessage {
  public static final Snapshots NONE = new Snapshots(1, List.of(), Optional.empty(), false);

  public Optional<Snapshot> named(String name) {
    return taken.stream().filter(snapshot -> snapshot.name().equals(name)).findFirst();
  }

  /** Whether a snapshot has a generation from {@code from} on and before {@code to}. */
  public boolean anyIn(long from, long to) {
    return taken.stream()
        .anyMatch(snapshot -> from <= snapshot.generation() && snapshot.generation() < to);
  }

  public boolean admit(Snapshot wanted) {
    return pending.isEmpty()
        && wanted.generation() == generation
        && named(wanted.name()).isEmpty()
        && taken.size() < Snapshot.MOST;
  }

  public Snapshots withPending(Optional<Snapshot> wanted) {
    return new Snapshots(generation, taken, wanted, sweep);
  }

  public Snapshots completed() {
    return new Snapshots(
        generation + 1,
        Stream.concat(taken.stream(), pending.stream()).toList(),
        Optional.empty(),
        sweep);
  }

  public Snapshots without(Snapshot deleted) {
    List<Snapshot> rest = taken.stream().filter(snapshot -> !snapshot.equals(deleted)).toList();
    return new Snapshots(generation, rest, pending, sweep || rest.size() < taken.size());
  }

  /** Of an older map. Its snapshots go, since their blocks may have been swept meanwhile. */
  public Snapshots reaching(long stored) {
    return stored > generation ? new Snapshots(stored, List.of(), Optional.empty(), true) : this;
  }

  public Snapshots swept() {
    return new Snapshots(generation, taken, pending, false);
  }
}
