package dev.troupe.mapreduce.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.share.SlotAllocator.Slots;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlotAllocatorTest {

  private final SlotAllocator allocator =
      new SlotAllocator(Duration.ofNanos(10), Duration.ofNanos(60));

  @BeforeEach
  void jobAHoldsTwoSlots() {
    allocator.share(List.of("a", "b"), 0);
    allocator.take(new Slots("full", 1, 1, 0, List.of("a", "a")), 0);
  }

  private List<Offer> fourFree(long report, long now) {
    return allocator.take(new Slots("free", 1, report, 4, List.of()), now);
  }

  @Test
  void freeSlotsEvenOutTheShares() {
    assertThat(fourFree(1, 0)).extracting(Offer::slots).containsExactly(1, 3);
  }

  @Test
  void declinedSlotsGoToTheNextJobAndThenToAll() {
    List<Offer> next = allocator.decline(fourFree(1, 0).get(1));
    assertThat(next).extracting(Offer::slots).containsExactly(4, 0);
    assertThat(allocator.decline(next.get(0))).extracting(Offer::slots).containsExactly(4, 4);
  }

  @Test
  void anUnansweredOfferEnds() {
    fourFree(1, 0);
    assertThat(fourFree(2, 9)).extracting(Offer::slots).containsExactly(1, 3);
    assertThat(fourFree(3, 10)).extracting(Offer::slots).containsExactly(4, 4);
  }

  @Test
  void slotsOfALostWorkerDoNotCount() {
    assertThat(fourFree(1, 60)).extracting(Offer::slots).containsExactly(2, 2);
  }

  @Test
  void overtakenReportsAndAnswersChangeNothing() {
    Offer old = fourFree(1, 0).get(1);
    fourFree(3, 1);
    assertThat(fourFree(2, 2)).isEmpty();
    assertThat(allocator.decline(old)).isEmpty();
  }
}
