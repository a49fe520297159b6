package dev.troupe.testkit.example;

import java.io.Serializable;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Stores each payment once, and confirms it when it is on disk. */
final class Ledger
    extends EventSourcedBehavior<Ledger.Payment, Ledger.Payment, List<Ledger.Payment>> {
  record Payment(int number) implements Serializable {}

  private final Consumer<Payment> confirm;
  private final Consumer<List<Payment>> recovered;

  Ledger(Consumer<Payment> confirm, Consumer<List<Payment>> recovered) {
    super(PersistenceId.ofUniqueId("ledger"));
    this.confirm = confirm;
    this.recovered = recovered;
  }

  @Override
  public List<Payment> emptyState() {
    return List.of();
  }

  @Override
  public CommandHandler<Payment, Payment, List<Payment>> commandHandler() {
    return (stored, payment) -> {
      var effect = stored.contains(payment) ? Effect().none() : Effect().persist(payment);
      return effect.thenRun(() -> confirm.accept(payment));
    };
  }

  @Override
  public EventHandler<List<Payment>, Payment> eventHandler() {
    return (stored, payment) -> Stream.concat(stored.stream(), Stream.of(payment)).toList();
  }

  @Override
  public SignalHandler<List<Payment>> signalHandler() {
    return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), recovered).build();
  }
}
