package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry;
import dev.troupe.vmft.Entry.Hashed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies a machine while it serves (§3.1): all pages, then in further rounds those that have
 * changed, and last the remainder in one pause. It runs in the machine's jobs.
 */
final class StateTransfer {
  private static final int PAGES_AT_ONCE = 16;
  private static final int SCANNED_AT_ONCE = 256;
  private static final int FEW_PAGES = 32;
  private static final int MAX_ROUNDS = 4;

  private final Vm vm;
  private final int maxRounds;

  /** Of each page as it was last sent; the machine has no dirty bits. */
  private final List<Long> hashes = new ArrayList<>();

  private int next;
  private int sentInRound;
  private int rounds;

  StateTransfer(Vm vm) {
    this(vm, MAX_ROUNDS);
  }

  StateTransfer(Vm vm, int maxRounds) {
    this.maxRounds = maxRounds;
    this.vm = vm;
  }

  /** Gives a few pages, and tells whether it is time for the pause. */
  boolean advance(Consumer<Entry> out) {
    int enough = sentInRound + PAGES_AT_ONCE;
    int last = Math.min(vm.pages(), next + SCANNED_AT_ONCE);
    while (next < last && sentInRound < enough) {
      sendIfChanged(next++, out);
    }
    if (next < vm.pages()) {
      return false;
    }
    boolean isEnough = sentInRound <= FEW_PAGES || ++rounds == maxRounds;
    next = 0;
    sentInRound = 0;
    return isEnough;
  }

  /** Gives all that the receiver still lacks, and the hash by which it checks the result. */
  void finish(Consumer<Entry> out) {
    for (int number = 0; number < vm.pages(); number++) {
      sendIfChanged(number, out);
    }
    vm.rest(out::accept);
    out.accept(new Hashed(vm.hash()));
  }

  private void sendIfChanged(int number, Consumer<Entry> out) {
    long hash = vm.hashOfPage(number);
    if (number == hashes.size()) {
      hashes.add(hash);
    } else if (hashes.set(number, hash) == hash) {
      return;
    }
    out.accept(vm.page(number));
    sentInRound++;
  }
}
