package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import java.time.DayOfWeek;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Copies that have all the elements of their original, and yet may be another value. */
class ContainersTest {
  record Box(Object field) {}

  record Money(long cents) {}

  record Wallet(Money balance, Money limit) {}

  private static final class Caseless extends AbstractSet<String> {
    @Override
    public boolean contains(Object key) {
      return key instanceof String text && text.equalsIgnoreCase("ann");
    }

    @Override
    public Iterator<String> iterator() {
      return List.of("ann").iterator();
    }

    @Override
    public int size() {
      return 1;
    }
  }

  private static void assertRefused(Object value, Object copy, String how) {
    assertThatThrownBy(
            () -> RoundTrip.requireAlike(new Box(value), new Box(copy), RoundTrip.Use.KEPT))
        .hasMessageContaining("Box.field " + how);
  }

  @Test
  void aCapacityCounts() {
    assertRefused(new LinkedBlockingQueue<>(3), new LinkedBlockingQueue<>(), "loses its capacity");
    RoundTrip.requireAlike(
        new LinkedBlockingQueue<>(3), new LinkedBlockingQueue<>(3), RoundTrip.Use.KEPT);
    RoundTrip.requireAlike(
        new LinkedBlockingQueue<>(List.of(1)), new ArrayDeque<>(List.of(1)), RoundTrip.Use.KEPT);
  }

  @Test
  void soDoesALookupThatIgnoresCase() {
    assertRefused(new Caseless(), Set.of("ann"), "loses its comparator, or its own way");
  }

  @Test
  void anOrderThatNobodyHasChosenCountsOnlyIfTheOriginalIsUsed() {
    Set<DayOfWeek> days = EnumSet.allOf(DayOfWeek.class);
    assertRefused(days, new HashSet<>(days), "loses its order");
    RoundTrip.requireUsable(days, new HashSet<>(days));
    assertThatThrownBy(
            () -> RoundTrip.requireUsable(new LinkedHashSet<>(days), new HashSet<>(days)))
        .hasMessageContaining("loses its order");
  }

  @Test
  void aNewFieldMayHaveADefaultOfAClassThatOccursAlready() {
    Map<String, Long> before = FieldSums.of(new Wallet(new Money(105), null));
    assertThat(FieldSums.lostIn(new Wallet(new Money(105), new Money(500)), before)).isEmpty();
    assertThat(FieldSums.lostIn(new Wallet(new Money(0), new Money(500)), before))
        .containsExactly("Money.cents");
  }

  enum Status {
    OPEN,
    @JsonAlias("PAYED")
    PAID
  }

  @Test
  void aConstantMayBeRenamedWithAnAlias() {
    Box now = new Box(List.of(Status.PAID, Status.OPEN, Status.PAID));
    assertThat(FieldSums.lostIn(now, FieldSums.of(new Box(List.of("PAYED", "OPEN", "PAYED")))))
        .isEmpty();
    assertThat(FieldSums.lostIn(now, FieldSums.of(new Box(List.of("PAYED", "VOID", "PAYED")))))
        .hasSize(1);
  }
}
