package dev.troupe.raft.apply;

import dev.troupe.raft.StateMachine;
import dev.troupe.raft.log.Entry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.slf4j.Logger;

/**
 * Tells a state machine what comes next of a batch, some dozens at a time: what is fetched for many
 * more has left the processor's caches again before its turn.
 */
final class Prefetch {

  static final int CHUNK = 64;

  private final StateMachine machine;
  private final Logger log;

  Prefetch(StateMachine machine, Logger log) {
    this.machine = machine;
    this.log = log;
  }

  /** To be called before each place of a batch of queries. */
  void queries(List<byte[]> queries, int place) {
    int end = Math.min(place + CHUNK, queries.size());
    if (place % CHUNK == 0 && end - place > 1) {
      announce(queries.subList(place, end));
    }
  }

  /**
   * The entries of a batch, one after the other. Some dozens are made ready at a time, also of
   * those that are bytes until then, and the commands among them announced.
   */
  Iterator<Entry> ahead(Iterable<Entry> entries) {
    Iterator<Entry> rest = entries.iterator();
    return new Iterator<>() {
      private final List<Entry> ready = new ArrayList<>(CHUNK);
      private int place;

      @Override
      public boolean hasNext() {
        return place < ready.size() || rest.hasNext();
      }

      @Override
      public Entry next() {
        if (place == ready.size()) {
          makeReady();
        }
        return ready.get(place++);
      }

      private void makeReady() {
        ready.clear();
        place = 0;
        do {
          ready.add(rest.next());
        } while (ready.size() < CHUNK && rest.hasNext());
        commands(ready);
      }
    };
  }

  private void commands(List<Entry> next) {
    List<byte[]> commands = new ArrayList<>(next.size());
    for (Entry entry : next) {
      if (entry.kind() == Entry.Kind.COMMAND) {
        commands.add(entry.command());
      }
    }
    if (commands.size() > 1) {
      announce(commands);
    }
  }

  private void announce(List<byte[]> next) {
    try {
      machine.prefetch(next);
    } catch (Throwable e) {
      MachineFaults.requireOwn(e);
      log.error("the state machine failed to prefetch", e);
    }
  }
}
