package dev.troupe.vmft.arbiter;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.vmft.protocol.Guest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The arbiter's durable state.
 *
 * @param guests in the order of their names
 * @param orders the last that have changed something, so that a repeated one does so once
 */
public record Table(long version, List<Guest> guests, List<Long> orders) implements KryoMessage {
  static final Table EMPTY = new Table(0, List.of(), List.of());
  static final long NO_ORDER = 0;
  private static final int ORDERS_KEPT = 256;

  sealed interface Event extends KryoMessage {
    Guest guest();

    long order();
  }

  public record Changed(Guest guest, long order) implements Event {}

  public record Removed(Guest guest, long order) implements Event {}

  Table after(Event event) {
    List<Guest> next = new ArrayList<>(guests);
    next.removeIf(guest -> guest.id() == event.guest().id());
    if (event instanceof Changed) {
      next.add(event.guest());
      next.sort(Comparator.comparing(Guest::name));
    }
    List<Long> done = new ArrayList<>(orders);
    if (event.order() != NO_ORDER) {
      done.add(0, event.order());
    }
    return new Table(version + 1, List.copyOf(next), done.stream().limit(ORDERS_KEPT).toList());
  }

  Optional<Guest> guest(long id) {
    return guests.stream().filter(guest -> guest.id() == id).findFirst();
  }

  Optional<Guest> named(String name) {
    return guests.stream().filter(guest -> guest.name().equals(name)).findFirst();
  }
}
