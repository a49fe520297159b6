package dev.troupe.raft.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.AppendMachine;
import dev.troupe.raft.Call;
import dev.troupe.raft.ClientWorld;
import dev.troupe.raft.ClientWorld.Asked;
import dev.troupe.raft.client.WriteStream;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.SessionLimits;
import dev.troupe.raft.protocol.ClientMessage.Answer;
import dev.troupe.raft.protocol.ClientMessage.Numbered;
import dev.troupe.raft.protocol.ClientMessage.Propose;
import dev.troupe.raft.session.SessionTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Large commands between a client's stream and a group's sessions. */
class CommandPartsTest {
  private final ClientWorld world = new ClientWorld("troupe.raft.max-append-bytes = 1 KiB");
  private final WriteStream stream = new WriteStream(world.setup, 1);
  private final SessionTable sessions =
      new SessionTable(SessionLimits.of(world.setup.settings().sessions()));
  private final List<String> executed = new ArrayList<>();
  private long index;

  private Asked large(String text) {
    Asked call = world.asked(Call.Kind.WRITE, text);
    stream.addInParts(call);
    return call;
  }

  private List<Numbered> send() {
    stream.send("n1", 1);
    return world.take().stream()
        .flatMap(sent -> ((Propose) sent.message()).commands().stream())
        .toList();
  }

  private byte[] execute(byte[] command) {
    executed.add(AppendMachine.text(command));
    return AppendMachine.bytes("done");
  }

  private Answer apply(Numbered one) {
    Entry entry =
        new Entry(
            1, 0, one.kind(), one.session(), one.sequence(), one.acknowledged(), one.payload());
    SessionTable.Result result =
        switch (one.kind()) {
          case PART -> sessions.keepPart(entry);
          case OF_PARTS -> sessions.executeParts(entry, this::execute);
          default -> sessions.open(++index, 0, one.payload());
        };
    return new Answer(one.id(), result.outcome(), result.reply());
  }

  private void deliver(List<Numbered> commands) {
    commands.forEach(one -> stream.onAnswer(apply(one)));
  }

  private void restart() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SessionTable.write(sessions.capture(), new DataOutputStream(out));
    sessions.restore(new DataInputStream(new ByteArrayInputStream(out.toByteArray())));
  }

  static IntStream seeds() {
    return IntStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachRunsOnceAndInOrderThroughLossesAndSnapshots(int seed) throws IOException {
    Random random = new Random(seed);
    long ofCaller = ++index;
    sessions.open(ofCaller, 0, Call.sessionName("caller", false));
    List<String> texts = new ArrayList<>();
    List<Asked> calls = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      String text = (i + "abcdef").repeat(random.nextBoolean() ? 1024 : random.nextInt(150, 900));
      Asked call = world.entered(new Asked(text, random.nextBoolean() ? ofCaller : 0, i, 0));
      stream.addInParts(call);
      texts.add(text);
      calls.add(call);
    }
    for (int round = 0; round < 1000 && !stream.isIdle(); round++) {
      List<Numbered> sent = send();
      for (Numbered one : sent.subList(0, random.nextInt(sent.size() + 1))) {
        Answer answer = apply(one);
        if (random.nextInt(4) > 0) {
          stream.onAnswer(answer);
        }
      }
      restart();
      stream.startOver();
    }
    assertThat(executed).isEqualTo(texts);
    assertThat(calls).allSatisfy(call -> assertThat(call.ends).containsExactly("done"));
    assertThat(sessions.bytes()).isLessThan(2000);
    assertThat(world.bounds.waitingCalls()).isZero();
    assertThat(world.bounds.waitingBytes()).isZero();
  }

  @Test
  void thePartsOfAnAbandonedCommandGoWithTheNextOne() {
    Asked abandoned = large("a".repeat(5000));
    deliver(send());
    deliver(send().subList(0, 3));
    world.millis += 6000;
    stream.onTick();
    large("b".repeat(2000));
    deliver(send());
    assertThat(abandoned.ends).containsExactly("UNKNOWN_OUTCOME");
    assertThat(executed).containsExactly("b".repeat(2000));
    assertThat(sessions.bytes()).isLessThan(500);
  }

  @Test
  void aCommandThatLacksAPartDoesNotRun() {
    Asked call = large("a".repeat(5000));
    deliver(send());
    deliver(send().stream().filter(one -> one.id() != 2).toList());
    assertThat(call.ends).containsExactly("BUSY");
    assertThat(executed).isEmpty();
  }
}
