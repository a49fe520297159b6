package dev.troupe.raft.typed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.SpeculativeMachine.Diverged;
import dev.troupe.raft.typed.Banks.V1;
import dev.troupe.raft.typed.Banks.V2;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Get;
import dev.troupe.raft.typed.Counter.Other;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.LongStream;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Runs the log and the snapshots of one version of a behavior with another. */
class EditedMachineTest {
  private static final ActorSystem PLAIN = system("");
  private static final ActorSystem MIGRATING = system(Banks.MIGRATIONS);
  private static final Codec CODEC = new PekkoCodec(PLAIN);
  private static final Codec WITH_MIGRATIONS = new PekkoCodec(MIGRATING);

  /** Reads the first version's classes as the second's, as if they had been edited in place. */
  private static final Codec RECOMPILED =
      new Codec() {
        @Override
        public byte[] write(Object value) {
          return CODEC.write(value);
        }

        @Override
        public Object read(byte[] bytes) {
          String text = new String(bytes, ISO_8859_1);
          return CODEC.read(
              text.replace("$V1$", "$V2$").replace("Deposit", "Payment").getBytes(ISO_8859_1));
        }

        @Override
        public String manifest(Object value) {
          return CODEC.manifest(value).replace("$V2$", "$V1$");
        }
      };

  /** Writes as format 5 did, which made no {@link RoundTrip}. */
  private static final Codec UNCHECKED =
      new Codec() {
        @Override
        public byte[] write(Object value) {
          return CODEC.write(value);
        }

        @Override
        public byte[] writeAlike(Object value, RoundTrip.Use use) {
          return CODEC.write(value);
        }

        @Override
        public Object read(byte[] bytes) {
          return CODEC.read(bytes);
        }

        @Override
        public String manifest(Object value) {
          return CODEC.manifest(value);
        }
      };

  record Cached(long count, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) long hidden)
      implements Banks.Json {}

  /** Jackson reads a set that stands in the tags as a list. */
  record Tags(long count, Object tags) implements Banks.Json {}

  record Due(Calendar day) implements Banks.Json {}

  static final class Bean implements Banks.Json {
    long count;
    private long doubled;

    @JsonIgnore
    public long getDoubled() {
      return doubled;
    }
  }

  private record Logged(boolean outcomes, byte[] bytes) {}

  private final List<Logged> log = new ArrayList<>();

  private static ActorSystem system(String hocon) {
    return ActorSystem.create(
        "edits",
        ConfigFactory.load(ConfigFactory.parseString(Counter.CONFIG + Banks.CONFIG + hocon)));
  }

  @AfterAll
  static void terminate() {
    PLAIN.terminate();
    MIGRATING.terminate();
  }

  @Test
  void aRenamedFieldOfACommandIsNoticed() {
    commit(machine(V1.behavior(it -> it), CODEC), new V1.Deposit("ann", 105));
    assertThatThrownBy(() -> replay(machine(V2.behavior(it -> it), RECOMPILED)))
        .isInstanceOf(Diverged.class)
        .hasMessageContaining("the command Payment at entry 2 is read with other values");
  }

  @Test
  void anEditedRuleIsNoticedThoughItsReplyIsTheSame() {
    commit(machine(V1.behavior(it -> it), CODEC), new V1.Deposit("ann", 105));
    assertThatThrownBy(() -> replay(machine(V1.behavior(it -> it - 1), CODEC)))
        .hasMessageContaining("the command Deposit up to entry 2 leads to another state");
    assertThatThrownBy(() -> replay(machine(V1.behavior(it -> it / (it - 105)), CODEC)))
        .hasMessageContaining("was acknowledged, but throws java.lang.ArithmeticException");
  }

  @Test
  void anEditedFirstStateIsNoticed() {
    commit(machine(Counter.OLD, CODEC));
    assertThatThrownBy(() -> replay(machine(RaftBehavior.of("counter", 5L), CODEC)))
        .hasMessageContaining("the state at entry 1 is not the acknowledged one");
  }

  @Test
  void aRejectedCommandStaysRejectedOnceItsHandlerIsMended() {
    commit(machine(Counter.OLD, CODEC), new Add(7), new Add(-50));
    var mended =
        machine(
            RaftBehavior.of("counter", 0L)
                .onCommand(
                    Add.class, (sum, it) -> RaftEffect.of(sum + it.amount(), sum + it.amount())),
            CODEC);
    assertThat(Tagged.text(replay(mended))).contains("the handler of Add threw", "below zero");
    assertThat(mended.state()).isEqualTo(7);
  }

  @Test
  void anotherReplyIsNoDivergenceButIsNeverGivenToARepeat() {
    commit(machine(Counter.OLD, CODEC), new Add(7));
    var edited =
        machine(
            RaftBehavior.of("counter", 0L)
                .onCommand(Add.class, (sum, it) -> RaftEffect.of(sum + it.amount(), sum)),
            CODEC);
    assertThat(replay(edited)[0]).isEqualTo(Tagged.REPLY_LOST);
    assertThat(edited.state()).isEqualTo(7);
  }

  @Test
  void theOperatorCanAcceptAnEditAndSkipAnUnknownCommand() {
    commit(machine(Counter.NEW, CODEC), new Add(7), new Counter.Times(2), new Add(3));
    var edited = machine(Counter.WITH_FEE, CODEC);
    edited.acceptChanges(true);
    replay(edited);
    assertThat(edited.state()).isEqualTo(8);
    assertThat(edited.isSettled() && edited.takeSnapshotWish()).isTrue();
  }

  @Test
  void aMigrationWorksBeforeAndAfterASnapshot() throws IOException {
    var first = machine(V1.behavior(it -> it), CODEC);
    commit(first, new V1.Deposit("ann", 105));
    var replayed = machine(V2.behavior(it -> it), WITH_MIGRATIONS);
    replay(replayed);
    var restored = machine(V2.behavior(it -> it), WITH_MIGRATIONS);
    restored.restore(new ByteArrayInputStream(snapshot(first)));
    var ofFormat4 = machine(V2.behavior(it -> it), WITH_MIGRATIONS);
    ofFormat4.restore(format4("Deposit", first.state()));
    assertThat(List.of(replayed, restored, ofFormat4))
        .allMatch(it -> it.state().balances().get("ann") == 105);
    assertThatThrownBy(() -> ofFormat4.restore(format4("Withdraw", first.state())))
        .hasMessageContaining("unknown command Withdraw");
  }

  @Test
  void aStateOfAnotherClassIsNoticedWhileTheOldClassIsStillThere() {
    var first = machine(V1.behavior(it -> it), CODEC);
    var edited = machine(V2.behavior(it -> it), CODEC);
    assertThatThrownBy(() -> edited.restore(new ByteArrayInputStream(snapshot(first))))
        .hasMessageContainingAll("V1$Bank, but the state is now a", "migration");
  }

  @Test
  void aRenamedFieldOfTheStateIsNoticed() {
    var first = machine(V1.behavior(it -> it), CODEC);
    commit(first, new V1.Deposit("ann", 105));
    var edited = machine(V2.behavior(it -> it), RECOMPILED);
    assertThatThrownBy(() -> edited.restore(new ByteArrayInputStream(snapshot(first))))
        .isInstanceOf(Diverged.class)
        .hasMessageContainingAll("loses or alters Bank.accounts", "migration");
  }

  @Test
  void aStateThatItsSerializerAltersNeverBecomesASnapshot() {
    var machine =
        machine(
            RaftBehavior.of("cached", new Cached(0, 0))
                .onCommand(Add.class, (state, it) -> RaftEffect.of(new Cached(1, it.amount()), 0L)),
            CODEC);
    commit(machine, new Add(3));
    assertThatThrownBy(() -> snapshot(machine)).hasMessageContaining("Cached.hidden is 3");
  }

  @Test
  void aDroppedFieldIsNoticedThoughAnotherHasItsValue() {
    var machine =
        machine(
            RaftBehavior.of("cached", new Cached(0, 0))
                .onCommand(Add.class, (state, it) -> RaftEffect.of(new Cached(3, it.amount()), 0L)),
            CODEC);
    commit(machine, new Add(3));
    assertThatThrownBy(() -> snapshot(machine)).hasMessageContaining("Cached.hidden is 3");
  }

  @Test
  void aCacheWithAnIgnoredGetterIsNoPartOfTheState() throws IOException {
    var behavior =
        RaftBehavior.of("bean", new Bean())
            .onCommand(
                Add.class,
                (bean, it) -> {
                  bean.count += it.amount();
                  bean.doubled = 2 * bean.count;
                  return RaftEffect.of(bean, bean.count);
                });
    var machine = machine(behavior, CODEC);
    commit(machine, new Add(3));
    machine.restore(new ByteArrayInputStream(snapshot(machine)));
    assertThat(machine.state().count).isEqualTo(3);
  }

  @Test
  void anOldSnapshotThatComesBackInOtherClassesGoesOnAndStillNoticesAnEdit() throws IOException {
    var leader = machine(tags(0), UNCHECKED);
    commit(leader, new Add(1));
    byte[] first = snapshot(leader);
    int behind = log.size();
    commit(leader, new Add(2));

    var follower = machine(tags(0), CODEC);
    follower.restore(new ByteArrayInputStream(first));
    apply(follower, behind);
    var edited = machine(tags(1), CODEC);
    edited.restore(new ByteArrayInputStream(first));
    assertThatThrownBy(() -> apply(edited, behind)).hasMessageContaining("another state");

    int later = log.size();
    commit(leader, new Add(4));
    follower.restore(new ByteArrayInputStream(snapshot(follower)));
    apply(follower, later);
    assertThat(follower.state().count()).isEqualTo(7);
  }

  private static RaftBehavior<Tags> tags(long fee) {
    return RaftBehavior.of("tags", new Tags(0, null))
        .onCommand(
            Add.class,
            (state, it) -> {
              Object tags = state.tags() == null ? Set.of("a", "b") : state.tags();
              return RaftEffect.of(new Tags(state.count() + it.amount() - fee, tags), 0L);
            });
  }

  @Test
  void aChangeInsideAClassOfTheJdkIsUndoneToo() {
    var behavior =
        RaftBehavior.of(
                "due",
                new Due(
                    new Calendar.Builder()
                        .setTimeZone(TimeZone.getTimeZone("UTC"))
                        .setInstant(0)
                        .build()))
            .onCommand(
                Add.class,
                (due, it) -> {
                  due.day().add(Calendar.SECOND, 1);
                  return RaftEffect.of(due, 1 / it.amount());
                });
    var leader = machine(behavior, CODEC);
    commit(leader, new Add(1));
    commit(leader, new Add(0));
    assertThat(leader.state().day().getTimeInMillis()).isEqualTo(1_000);
  }

  @Test
  void aSerializerThatOverflowsTheStackFailsOnlyTheSnapshot() {
    Codec overflowing =
        new Codec() {
          @Override
          public byte[] write(Object value) {
            throw new StackOverflowError();
          }

          @Override
          public Object read(byte[] bytes) {
            return CODEC.read(bytes);
          }

          @Override
          public String manifest(Object value) {
            return CODEC.manifest(value);
          }
        };
    var machine = new TypedMachine<>(Counter.OLD, overflowing, CODEC.write(0L));
    assertThatThrownBy(() -> snapshot(machine))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("serializer fails with java.lang.StackOverflowError");
  }

  @Test
  void aChangeInPlaceIsUndoneWithItsCommand() throws IOException {
    var behavior =
        RaftBehavior.of("list", new ArrayList<Long>())
            .onCommand(
                Add.class,
                (list, it) -> {
                  list.add(it.amount());
                  return RaftEffect.of(list, 1 / it.amount());
                });
    var leader = machine(behavior, CODEC);
    commit(leader, new Add(0), new Add(1), new Add(0), new Add(2));
    var unused = snapshot(leader);
    commit(leader, new Add(3), new Add(0), new Add(0));
    assertThat(leader.state()).containsExactly(1L, 2L, 3L);

    leader.speculate(log.size() + 2L, 0, frame(new Add(4)));
    assertThat(leader.isSettled()).isFalse();
    leader.abandon();
    assertThat(leader.state()).containsExactly(1L, 2L, 3L);
    var follower = machine(behavior, CODEC);
    replay(follower);
    assertThat(follower.state()).isEqualTo(leader.state());
  }

  @Test
  void aLargeStateIsCheckedByItsCommandsUntilThereIsTimeToReadIt() {
    var large = new ArrayList<>(LongStream.range(0, 60_000).boxed().toList());
    var leader =
        machine(
            RaftBehavior.of("list", large)
                .onCommand(Add.class, (list, it) -> RaftEffect.of(list, it.amount())),
            CODEC);
    for (int batch = 0; batch < 1_000 && !leader.isUnchecked(); batch++) {
      log.clear();
      commit(leader, new Add(1));
    }
    assertThat(Outcomes.of(log.get(0).bytes()).state()).isEmpty();
    var edited =
        machine(
            RaftBehavior.of("list", large)
                .onCommand(Add.class, (list, it) -> RaftEffect.of(list, 0L)),
            CODEC);
    assertThatThrownBy(() -> replay(edited)).hasMessageContaining("gives another reply");
  }

  @Test
  void aCommandThatOverflowsOnlyThisMembersStackGetsADeeperOne() {
    var behavior =
        RaftBehavior.of("texts", 0L)
            .onCommand(
                Other.class,
                (count, it) ->
                    RaftEffect.of(count + 1, it.value().toString().matches("(\\w|\\s)*")));
    var machine = machine(behavior, CODEC);
    log.add(new Logged(false, frame(new Other("word ".repeat(4_080)))));
    assertThat(CODEC.read(Tagged.body(replay(machine)))).isEqualTo(true);
    assertThat(machine.state()).isEqualTo(1);
  }

  @Test
  void aBatchThatIsCutShortHidesTheStateUntilTheNextFingerprint() {
    commit(machine(Counter.OLD, CODEC), new Add(7), new Add(1));
    log.remove(2);
    var follower = machine(Counter.OLD, CODEC);
    replay(follower);
    assertThat(follower.isSettled()).isFalse();
    follower.newLeader(0);
    assertThat(follower.isSettled()).isFalse();
    commit(follower);
    assertThat(follower.isSettled()).isTrue();
  }

  @Test
  void theStoredFormsStay() throws IOException {
    var machine = machine(Counter.OLD, CODEC);
    machine.restore(
        new ByteArrayInputStream(
            HexFormat.of().parseHex("0100000001000341646400000012000000000700000000000000")));
    assertThat(CODEC.read(Tagged.body(machine.query(frame(Get.INSTANCE))))).isEqualTo(7L);
    commit(machine, new Add(2));
    assertThat(HexFormat.of().formatHex(log.get(0).bytes()))
        .isEqualTo("02558da6f3e4aa5c95eacca925b127fa66");
    assertThat(HexFormat.of().formatHex(snapshot(machine)))
        .isEqualTo(
            "02"
                + "000e6a6176612e6c616e672e4c6f6e67"
                + "0003313820"
                + "ffffffffffffffff"
                + "00000001"
                + "0009746865207374617465"
                + "558da6f3e4aa5c95"
                + "00000012000000000900000000000000");
    assertThat(HexFormat.of().formatHex(Control.REJECTION.frame("no")))
        .isEqualTo("0200000000ffffffff006e6f");
  }

  private static <S> TypedMachine<S> machine(RaftBehavior<S> behavior, Codec codec) {
    return new TypedMachine<>(behavior, codec, codec.write(behavior.firstState()));
  }

  private static byte[] frame(RaftRequest<?> request) {
    return Tagged.of(request instanceof Get ? Tagged.QUERY : Tagged.COMMAND, CODEC.write(request));
  }

  /** Runs one batch as a leader does. */
  private void commit(TypedMachine<?> leader, RaftRequest<?>... commands) {
    int first = log.size();
    for (RaftRequest<?> command : commands) {
      log.add(new Logged(false, leader.speculate(log.size() + 2L, 0, frame(command)).command()));
    }
    log.add(first, new Logged(true, leader.outcomes(first + 1L)));
    apply(leader, first);
  }

  private byte[] replay(TypedMachine<?> machine) {
    return apply(machine, 0);
  }

  /** Returns the last reply. */
  private byte[] apply(TypedMachine<?> machine, int from) {
    byte[] reply = {};
    for (int at = from; at < log.size(); at++) {
      if (log.get(at).outcomes()) {
        machine.expect(at + 1L, log.get(at).bytes());
      } else {
        reply = machine.apply(at + 1L, 0, log.get(at).bytes());
      }
    }
    return reply;
  }

  private static byte[] snapshot(TypedMachine<?> machine) throws IOException {
    var out = new ByteArrayOutputStream();
    machine.capture().writeTo(out);
    return out.toByteArray();
  }

  private static ByteArrayInputStream format4(String command, Object state) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeByte(1);
    out.writeInt(1);
    out.writeUTF(command);
    out.write(CODEC.write(state));
    return new ByteArrayInputStream(bytes.toByteArray());
  }
}
