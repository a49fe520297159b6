package dev.troupe.testkit.example;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.troupe.testkit.sim.Fault;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Shrinker;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSeeds;
import dev.troupe.testkit.sim.SimSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LedgerTest {
  private static final SimSettings SETTINGS =
      SimSettings.defaults()
          .withNodeConfig("pekko.actor.allow-java-serialization = on")
          .withDiskSync(ofMillis(5), ofMillis(30));

  static LongStream seeds() {
    return SimSeeds.upTo(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsWhatItConfirms(long seed) throws Exception {
    Shrinker.defaults().play(() -> new Run().play(seed));
  }

  /** The shrinker plays a seed many times, so each run has its own state. */
  private static final class Run {
    private final List<Ledger.Payment> open = new ArrayList<>();
    private final List<Ledger.Payment> confirmed = new ArrayList<>();
    private Optional<String> lost = Optional.empty();
    private int asked;

    void play(long seed) {
      try (Sim sim = Sim.seeded(seed, SETTINGS)) {
        sim.node("bank", this::bank);
        sim.node("shop", this::shop);
        sim.always("a confirmed payment survives", () -> lost);

        Nemesis nemesis = sim.nemesis(NemesisPlan.all().only(Fault.CRASH, Fault.LOSS).on("bank"));
        var paying = sim.events("pay", ofMillis(50), () -> open.add(new Ledger.Payment(++asked)));
        sim.runFor(ofSeconds(3));

        paying.cancel();
        nemesis.stop();
        sim.runUntil("all payments are confirmed", open::isEmpty, ofSeconds(60));
      }
    }

    private Behavior<Ledger.Payment> bank(SimNodeContext node) {
      return Behaviors.setup(
          context -> {
            node.network().register("ledger", context.getSelf());
            return new Ledger(paid -> node.network().send("shop", "till", paid), this::recovered);
          });
    }

    private void recovered(List<Ledger.Payment> stored) {
      lost =
          confirmed.stream()
              .filter(paid -> !stored.contains(paid))
              .findFirst()
              .map(paid -> paid + " is gone");
    }

    /** Sends the open payments again and again, until the ledger confirms them. */
    private Behavior<Object> shop(SimNodeContext node) {
      return Behaviors.setup(
          context -> {
            node.network().register("till", context.getSelf());
            return Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay("send", ofMillis(40));
                  return Behaviors.receiveMessage(message -> till(node, message));
                });
          });
    }

    private Behavior<Object> till(SimNodeContext node, Object message) {
      if (message instanceof Ledger.Payment paid) {
        open.remove(paid);
        confirmed.add(paid);
      } else {
        open.forEach(payment -> node.network().send("bank", "ledger", payment));
      }
      return Behaviors.same();
    }
  }
}
