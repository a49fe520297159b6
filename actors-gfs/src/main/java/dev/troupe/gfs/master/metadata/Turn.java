package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the events and answers of one batch of the master. Each message sees what those before
 * it have changed, the events are written together, and nothing is sent before they are durable.
 */
public final class Turn {

  /** Checkpoints are taken by the number of batches, so this bounds what a recovery replays. */
  private static final int BATCH_EVENTS = 8;

  private record Letter(Address to, KryoMessage message) {}

  private final long nanos;
  private final long millis;
  private final List<GfsEvent> events = new ArrayList<>();
  private final List<Letter> letters = new ArrayList<>();
  private Metadata state;

  /**
   * @param nanos the master's monotonic time
   * @param millis its time of day
   */
  public Turn(Metadata state, long nanos, long millis) {
    this.state = state;
    this.nanos = nanos;
    this.millis = millis;
  }

  public long nanos() {
    return nanos;
  }

  public long millis() {
    return millis;
  }

  /** With all events of this turn so far. */
  public Metadata state() {
    return state;
  }

  public void record(GfsEvent event) {
    state = state.after(event, millis);
    events.add(event);
  }

  /** Sends a message when the turn is durable. */
  public void send(Address to, KryoMessage message) {
    letters.add(new Letter(to, message));
  }

  public boolean changesNothing() {
    return events.isEmpty();
  }

  /** For one atomic write. */
  public List<GfsEvent.Batch> batches() {
    List<GfsEvent.Batch> batches = new ArrayList<>();
    for (int from = 0; from < events.size(); from += BATCH_EVENTS) {
      int to = Math.min(from + BATCH_EVENTS, events.size());
      batches.add(new GfsEvent.Batch(millis, List.copyOf(events.subList(from, to))));
    }
    return batches;
  }

  public boolean sendsNothing() {
    return letters.isEmpty();
  }

  /** A client gets its answers in bundles. */
  public void sendAll(Network network) {
    Map<Address, List<Answer>> bundled = new LinkedHashMap<>();
    for (Letter letter : letters) {
      if (isSmallAnswer(letter.message())) {
        List<Answer> bundle = bundled.computeIfAbsent(letter.to(), to -> new ArrayList<>());
        bundle.add((Answer) letter.message());
        if (bundle.size() == GfsLimits.MAX_BUNDLE) {
          network.send(letter.to(), new GfsMessage.Answers(bundled.remove(letter.to())));
        }
      } else {
        network.send(letter.to(), letter.message());
      }
    }
    bundled.forEach(
        (to, all) -> network.send(to, all.size() == 1 ? all.get(0) : new GfsMessage.Answers(all)));
  }

  /** Listings are large enough to travel alone. */
  private static boolean isSmallAnswer(KryoMessage message) {
    return message instanceof GfsMessage.Done
        || message instanceof GfsMessage.Status
        || message instanceof GfsMessage.Leased
        || (message instanceof ObjectMessage.ObjectFound found && found.chunks().size() <= 1)
        || (message instanceof GfsMessage.Places places && places.chunks().size() <= 1);
  }
}
