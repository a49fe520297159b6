package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockEvent.Assigned;
import dev.troupe.frangipani.lock.LockEvent.Closed;
import dev.troupe.frangipani.lock.LockEvent.Expired;
import dev.troupe.frangipani.lock.LockEvent.Leased;
import dev.troupe.frangipani.lock.LockEvent.Started;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.petal.Leases;
import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The lock server's durable state.
 *
 * @param serial how many events have led to it
 * @param highest the last lease that was given
 */
@InternalApi
public record ClerkTable(long epoch, long serial, long highest, List<Lease> rows)
    implements KryoMessage {
  static final ClerkTable EMPTY = new ClerkTable(0, 0, 0, List.of());

  ClerkTable apply(LockEvent event) {
    List<Lease> next = new ArrayList<>(rows);
    if (event instanceof Leased leased) {
      next.add(leased.lease());
    } else if (event instanceof Expired expired) {
      next.replaceAll(row -> row.id() == expired.lease() ? row.recoveredBy(0) : row);
    } else if (event instanceof Assigned assigned) {
      next.replaceAll(
          row -> row.id() == assigned.lease() ? row.recoveredBy(assigned.recoverer()) : row);
    } else if (event instanceof Closed closed) {
      next.removeIf(row -> row.id() == closed.lease());
    }
    return new ClerkTable(
        event instanceof Started ? epoch + 1 : epoch,
        serial + 1,
        event instanceof Leased ? highest + 1 : highest,
        List.copyOf(next));
  }

  List<Lease> live() {
    return rows.stream().filter(row -> !row.expired()).toList();
  }

  List<Lease> expired() {
    return rows.stream().filter(Lease::expired).toList();
  }

  Leases leases() {
    return new Leases(serial, highest, live().stream().map(Lease::id).toList());
  }

  /**
   * Empty while all logs are in use. The last one is kept for a workstation that comes to recover
   * the others. A reserved slot is given only if no other is free.
   */
  Optional<Lease> admit(Renew ask, Duration length, Set<Integer> reserved) {
    return IntStream.range(0, live().isEmpty() ? Lease.SLOTS : Lease.SLOTS - 1)
        .filter(slot -> rows.stream().noneMatch(row -> row.slot() == slot))
        .mapToObj(slot -> new Lease(highest + 1, ask.nonce(), slot, ask.from(), length, false, 0))
        .min(Comparator.comparing(lease -> reserved.contains(lease.slot())));
  }
}
