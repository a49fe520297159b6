package dev.troupe.tx;

import dev.troupe.tx.TxMessage.Answer;
import dev.troupe.tx.TxMessage.Caller;
import dev.troupe.tx.TxMessage.Reply;
import dev.troupe.tx.TxMessage.Ticket;
import java.util.ArrayList;
import java.util.List;

/**
 * A site's state with the events that are yet to be written, and the messages that wait for them.
 * Nothing leaves before all that was recorded until then is durable.
 */
final class SiteLog<S extends SiteState<S>> {
  private static final int TICKET_BITS = 40;

  final TxSetup setup;
  private final List<TxEvent> events = new ArrayList<>();
  private final List<Runnable> letters = new ArrayList<>();
  private S state;
  private long tickets;

  SiteLog(TxSetup setup, S recovered) {
    this.setup = setup;
    this.state = recovered;
    record(recovered.start(setup.random()));
  }

  S state() {
    return state;
  }

  void record(TxEvent event) {
    state = state.after(event, setup.settings());
    events.add(event);
  }

  Ticket nextTicket() {
    return new Ticket((state.lives() << TICKET_BITS) + ++tickets, state.recent().count());
  }

  void send(Site to, TxMessage message) {
    letters.add(() -> to.send(setup.network(), message));
  }

  void reply(Caller to, Answer answer) {
    letters.add(() -> setup.network().send(to.address(), new Reply(to.number(), answer)));
  }

  List<TxEvent> events() {
    return List.copyOf(events);
  }

  void onDurable() {
    events.clear();
    letters.forEach(Runnable::run);
    letters.clear();
  }
}
