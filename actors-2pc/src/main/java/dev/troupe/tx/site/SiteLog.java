package dev.troupe.tx.site;

import dev.troupe.replicated.index.Annex;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.Sizes;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import java.util.ArrayList;
import java.util.List;

/**
 * A site's state with the events that are yet to be written, and the messages that wait for them.
 *
 * <p>A message leaves when all that was recorded until then is durable. The journal takes no write
 * of a deposed site, so the write also shows that the message is true; without one, the group has
 * to confirm the run. The exceptions are {@link #recordLazily} and what a site sends at once.
 */
public final class SiteLog<S extends SiteState<S>> {
  private static final int TICKET_BITS = 40;

  /** While the journal is stuck, further messages are lost. */
  private static final int MAX_LETTERS = 100_000;

  /**
   * @param events may be none
   * @param annex goes with them; null if there is none
   * @param after the state with these events
   */
  record Batch<S>(List<TxEvent> events, Annex annex, S after, List<Runnable> letters) {
    void send() {
      letters.forEach(Runnable::run);
    }
  }

  public final TxSetup setup;
  private List<TxEvent> events = new ArrayList<>();
  private List<Runnable> letters = new ArrayList<>();

  /** They wait for the lazy events, too. */
  private final List<Runnable> acks = new ArrayList<>();

  private final List<Annex.Row> rows = new ArrayList<>();
  private final List<Annex.Entry> entries = new ArrayList<>();
  private long annexBytes;
  private boolean mustWrite;

  /** Until its start is durable, the next incarnation would give out the same tickets. */
  private boolean started;

  private S state;
  private long tickets;

  SiteLog(TxSetup setup, S recovered) {
    this.setup = setup;
    this.state = recovered;
    record(recovered.start(setup.random()));
  }

  public S state() {
    return state;
  }

  public void record(TxEvent event) {
    recordLazily(event);
    mustWrite = true;
  }

  /**
   * For the end of a transaction, which the next incarnation would reach again from the
   * coordinator's decision. It goes with the next write, and only an {@link #acknowledge} waits for
   * it.
   */
  public void recordLazily(TxEvent event) {
    state = state.after(event, setup.settings());
    events.add(event);
  }

  /** Goes with the write that has the events of the same message. */
  public void annex(Annex.Row row) {
    rows.add(row);
    annexBytes += Sizes.of(row.key(), row.value());
  }

  public void annex(Annex.Entry entry) {
    entries.add(entry);
    annexBytes += Sizes.of(entry.feed(), entry.bytes());
  }

  long annexBytes() {
    return annexBytes;
  }

  /** Runs in the site's actor, when what was just recorded is durable. */
  public void afterWrite(Runnable action) {
    letters.add(action);
  }

  /** The next batch takes the lazy events, too. */
  public void hurry() {
    mustWrite |= !events.isEmpty();
  }

  public Ticket nextTicket() {
    return new Ticket((state.incarnations() << TICKET_BITS) + ++tickets, state.recent().count());
  }

  public void send(Site to, TxMessage message) {
    hold(letters, letter(to, message));
  }

  public void reply(Caller to, Answer answer) {
    hold(letters, letter(to, answer));
  }

  public void acknowledge(TxMessage.Ack ack) {
    hold(events.isEmpty() ? letters : acks, letter(setup.coordinator(), ack));
  }

  /** For a question, which promises nothing. */
  public void askAtOnce(Site to, TxMessage.Prepare question) {
    atOnce(letter(to, question));
  }

  /**
   * For an answer with a ticket of a transaction. Only this incarnation takes the ticket back, and
   * its vote or decision then waits as usual.
   */
  public void replyAtOnce(Caller to, Answer withTicket) {
    atOnce(letter(to, withTicket));
  }

  private void atOnce(Runnable letter) {
    if (started) {
      letter.run();
    } else {
      hold(letters, letter);
    }
  }

  private Runnable letter(Site to, TxMessage message) {
    return () -> to.send(setup.network(), message);
  }

  private Runnable letter(Caller to, Answer answer) {
    return () -> setup.network().send(to.address(), new Reply(to.number(), answer));
  }

  private static void hold(List<Runnable> waiting, Runnable letter) {
    if (waiting.size() < MAX_LETTERS) {
      waiting.add(letter);
    }
  }

  boolean mustWrite() {
    return mustWrite;
  }

  boolean hasBatch() {
    return mustWrite || !letters.isEmpty();
  }

  /** Its letters may leave only after the events of all earlier batches are durable, too. */
  Batch<S> nextBatch() {
    Annex annex =
        mustWrite && annexBytes > 0
            ? new Annex(null, List.copyOf(rows), List.copyOf(entries))
            : null;
    Batch<S> batch = new Batch<>(mustWrite ? events : List.of(), annex, state, letters);
    if (mustWrite) {
      rows.clear();
      entries.clear();
      annexBytes = 0;
      letters.addAll(acks);
      acks.clear();
      events = new ArrayList<>();
    }
    letters = new ArrayList<>();
    mustWrite = false;
    return batch;
  }

  void onDurable(Batch<S> batch) {
    started = true;
    batch.send();
  }
}
