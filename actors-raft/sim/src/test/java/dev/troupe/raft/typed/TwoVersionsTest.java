package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.Defaults;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.SpeculativeMachine.Execution;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A caller and a member of which one has more fields, in a command, its reply and the state. */
@SuppressWarnings("SameNameButDifferent") // as in two versions of one application
class TwoVersionsTest {
  private abstract static class Version implements KryoModule {
    abstract List<Class<?>> types();

    @Override
    public int firstId() {
      return 9670;
    }

    @Override
    public int lastId() {
      return 9679;
    }

    @Override
    public void register(KryoTable table) {
      types().forEach(type -> table.add(firstId() + types().indexOf(type), type));
    }

    ActorSystem system() {
      return ActorSystem.create(
          "versions",
          ConfigFactory.load(
              ConfigFactory.parseMap(Map.of("troupe.kryo.modules.till", getClass().getName()))));
    }
  }

  static final class V1 extends Version {
    record Till(long cents) implements KryoMessage {}

    record Charge(long cents) implements RaftRequest<Till>, KryoMessage {}

    record Limits(long daily) {}

    record Quote(long cents) implements RaftRequest<Long>, KryoMessage {}

    static final RaftBehavior<Till> BEHAVIOR =
        RaftBehavior.of("till", new Till(0))
            .onCommand(Charge.class, (till, it) -> become(new Till(till.cents() + it.cents())))
            .onQuery(Quote.class, (till, it) -> it.cents());

    @Override
    List<Class<?>> types() {
      return List.of(Till.class, Charge.class, Quote.class);
    }
  }

  static final class V2 extends Version {
    record Till(long cents, long discounts, String currency) implements KryoMessage {
      Till {
        currency = currency == null ? "EUR" : currency;
      }
    }

    record Charge(long cents, long discount, int times) implements RaftRequest<Till>, KryoMessage {
      @Defaults
      static Charge once() {
        return new Charge(0, 0, 1);
      }
    }

    static final class Limits {
      long daily = 5;
      long monthly = 100;
    }

    record Quote(long cents, Optional<Long> cap) implements RaftRequest<Long>, KryoMessage {}

    static final RaftBehavior<Till> BEHAVIOR =
        RaftBehavior.of("till", new Till(0, 0, null))
            .onCommand(
                Charge.class,
                (till, it) ->
                    become(
                        new Till(
                            till.cents() + it.times() * (it.cents() - it.discount()),
                            till.discounts() + it.discount(),
                            till.currency())))
            .onQuery(Quote.class, (till, it) -> Math.min(it.cents(), it.cap().orElse(it.cents())));

    @Override
    List<Class<?>> types() {
      return List.of(Till.class, Charge.class, Quote.class);
    }
  }

  private static final ActorSystem FIRST = new V1().system();
  private static final ActorSystem SECOND = new V2().system();
  private static final Requests OLD = new Requests(V1.BEHAVIOR, PekkoCodec.ofNode(FIRST));
  private static final Requests NEW = new Requests(V2.BEHAVIOR, PekkoCodec.ofNode(SECOND));

  private final TypedMachine<?> old = (TypedMachine<?>) V1.BEHAVIOR.stateMachine(FIRST).get();
  private final TypedMachine<?> edited = (TypedMachine<?>) V2.BEHAVIOR.stateMachine(SECOND).get();

  @AfterAll
  static void terminate() {
    FIRST.terminate();
    SECOND.terminate();
  }

  private static <S> RaftEffect<S, S> become(S state) {
    return RaftEffect.of(state, state);
  }

  private static Object ask(Requests caller, TypedMachine<?> leader, RaftRequest<?> request) {
    return caller.decode(leader.speculate(2, 0, caller.encode(request)).reply());
  }

  @Test
  void anOldLeaderRunsNoRequestOfWhichItWouldLoseAField() {
    Map.of(
            new V2.Charge(100, 40, 1), "Charge.discount",
            new V2.Charge(100, 0, 0), "Charge.times",
            new V2.Quote(100, Optional.of(0L)), "Quote.cap")
        .forEach(
            (request, field) ->
                assertThatThrownBy(() -> ask(NEW, old, request))
                    .hasMessageContainingAll("UNAVAILABLE", "loses or alters " + field));
    assertThat(old.state()).isEqualTo(new V1.Till(0));
    assertThat(ask(NEW, edited, new V2.Charge(100, 40, 1))).isEqualTo(new V2.Till(60, 40, "EUR"));
  }

  @Test
  void fieldsAtTheirDefaultsPassBothWaysAndThroughASnapshot() throws IOException {
    assertThat(ask(NEW, old, new V2.Charge(100, 0, 1))).isEqualTo(new V2.Till(100, 0, "EUR"));
    assertThat(ask(NEW, old, new V2.Quote(5, Optional.empty()))).isEqualTo(5L);
    assertThat(ask(OLD, edited, new V1.Charge(7))).isEqualTo(new V1.Till(7));
    old.restore(new ByteArrayInputStream(MachineLog.snapshot(edited)));
    assertThat(old.state()).isEqualTo(new V1.Till(7));
  }

  @Test
  void anOldNodeReadsNeitherAReplyNorASnapshotWithLoss() {
    ask(NEW, edited, new V2.Charge(100, 40, 1));
    assertThatThrownBy(() -> ask(OLD, edited, new V1.Charge(7)))
        .hasMessageContainingAll("REPLY_LOST", "Till.discounts");
    assertThatThrownBy(() -> old.restore(new ByteArrayInputStream(MachineLog.snapshot(edited))))
        .hasMessageContaining("loses or alters Till.discounts");
  }

  @Test
  void theLogHasNoSumsAndAnOldFollowerDivergesFromItsOutcomes() {
    Execution run = edited.speculate(2, 0, NEW.encode(new V2.Charge(100, 40, 1)));
    assertThat(new PekkoCodec(SECOND).read(Tagged.body(run.command())))
        .isInstanceOf(V2.Charge.class);
    old.expect(1, edited.outcomes(1));
    assertThatThrownBy(() -> old.apply(2, 0, run.command()))
        .hasMessageContaining("read with other values");
  }

  @Test
  void aFieldsInitializerIsItsDefault() {
    V2.Limits limits = new V2.Limits();
    assertThat(FieldSums.lostIn(new V1.Limits(5), FieldSums.withEmptyFields(limits))).isEmpty();
    assertThat(FieldSums.lostIn(new V1.Limits(0), FieldSums.withEmptyFields(limits)))
        .containsExactly("Limits.daily");
    limits.monthly = 0;
    assertThat(FieldSums.lostIn(new V1.Limits(5), FieldSums.withEmptyFields(limits)))
        .containsExactly("Limits.monthly");
  }

  @Test
  void aRenamedFieldIsLostEvenAtItsDefault() {
    record Till(long cents, long discounts, String unit) {}
    assertThat(
            FieldSums.lostIn(
                new Till(1, 0, null), FieldSums.withEmptyFields(new V2.Till(1, 0, "EUR"))))
        .containsExactly("Till.currency");
  }

  @Test
  void aValueThatHasMovedIntoAFormerlyEmptyFieldIsLost() {
    assertThat(
            FieldSums.lostIn(
                new V2.Till(0, 5, "EUR"), FieldSums.withEmptyFields(new V2.Till(5, 0, "EUR"))))
        .containsExactly("Till.cents");
  }
}
