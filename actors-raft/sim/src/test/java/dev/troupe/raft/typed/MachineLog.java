package dev.troupe.raft.typed;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A log between typed machines, without Raft. */
final class MachineLog {
  private record Logged(boolean outcomes, long time, byte[] bytes) {}

  private final Codec codec;
  private final List<Logged> log = new ArrayList<>();

  MachineLog(Codec codec) {
    this.codec = codec;
  }

  <S> TypedMachine<S> machine(RaftBehavior<S> behavior) {
    return new TypedMachine<>(behavior, codec, behavior.firstBytes(codec));
  }

  /** Runs one batch behind the timers that are due, and returns the reasons of its rejections. */
  List<String> commit(TypedMachine<?> leader, long time, RaftRequest<?>... commands) {
    int first = log.size();
    List<String> rejections = new ArrayList<>();
    while (leader.nextDeadline() <= time) {
      log.add(new Logged(false, time, leader.fireTimer(log.size() + 2L, time).command()));
    }
    for (RaftRequest<?> command : commands) {
      var run = leader.speculate(log.size() + 2L, time, frame(command));
      log.add(new Logged(false, time, run.command()));
      if (Tagged.is(Tagged.REJECTED, run.reply())) {
        rejections.add(Tagged.text(run.reply()));
      }
    }
    if (!leader.confirmBatch()) {
      log.subList(first, log.size()).clear();
      leader.abandon();
      return commit(leader, time, commands);
    }
    log.add(first, new Logged(true, time, leader.outcomes(first + 1L)));
    apply(leader, first);
    return rejections;
  }

  byte[] frame(RaftRequest<?> command) {
    return Tagged.of(Tagged.COMMAND, codec.write(command));
  }

  <S> TypedMachine<S> replayed(RaftBehavior<S> behavior) {
    TypedMachine<S> machine = machine(behavior);
    apply(machine, 0);
    return machine;
  }

  <S> TypedMachine<S> restored(RaftBehavior<S> behavior, byte[] snapshot) throws IOException {
    TypedMachine<S> machine = machine(behavior);
    machine.restore(new ByteArrayInputStream(snapshot));
    return machine;
  }

  static byte[] snapshot(TypedMachine<?> machine) throws IOException {
    var out = new ByteArrayOutputStream();
    machine.capture().writeTo(out);
    return out.toByteArray();
  }

  private void apply(TypedMachine<?> machine, int from) {
    for (int at = from; at < log.size(); at++) {
      Logged entry = log.get(at);
      if (entry.outcomes()) {
        machine.expect(at + 1L, entry.bytes());
      } else {
        machine.apply(at + 1L, entry.time(), entry.bytes());
      }
    }
  }
}
