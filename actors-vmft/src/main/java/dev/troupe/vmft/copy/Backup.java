package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry;
import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.SendBuffer;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Log;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The backup (§2). It acknowledges the log when that arrives, executes it afterwards, and puts
 * nothing out.
 */
final class Backup extends CopyState {
  /** The primary hears of less progress with the next acknowledgement or heartbeat. */
  private static final int REPORT_BYTES = 256 << 10;

  private enum State {
    /** Clients may have seen output that its log does not lead to, so it cannot go live. */
    COPYING,
    /** It has the log of all output that has left. */
    REPLAYING
  }

  private final CopyId primary;
  private final List<byte[]> waiting = new ArrayList<>();
  private State state = State.COPYING;
  private boolean isExecuting;
  private long received;
  private long replayed;
  private long silentTicks;

  Backup(Copy copy) {
    super(copy);
    primary = copy.guest.pair().primary();
    acknowledge(true);
  }

  @Override
  Behavior<CopyInput> onMessage(CopyInput message) {
    if (!(message instanceof Log log) || log.epoch() != copy.epoch) {
      return this;
    }
    silentTicks = 0;
    for (byte[] entry : SendBuffer.news(received, log.from(), log.entries(), it -> it.length)) {
      waiting.add(entry);
      received += entry.length;
    }
    boolean isCaughtUp = state == State.COPYING && received >= log.protectedFrom();
    if (isCaughtUp) {
      state = State.REPLAYING;
    }
    if (isCaughtUp || log.carriesData()) {
      acknowledge(false);
    }
    if (!isExecuting) {
      execute();
    }
    return isCaughtUp ? follow() : this;
  }

  private void execute() {
    if (waiting.isEmpty()) {
      return;
    }
    List<byte[]> entries = List.copyOf(waiting);
    waiting.clear();
    isExecuting = true;
    Vm vm = copy.vm;
    long upTo = received;
    copy.submit(
        this,
        () -> {
          entries.forEach(entry -> vm.replay(Entry.decode(entry)));
          return upTo;
        },
        this::onReplayed);
  }

  private Behavior<CopyInput> onReplayed(long upTo) {
    boolean isMuch = upTo - replayed >= REPORT_BYTES;
    replayed = upTo;
    isExecuting = false;
    if (isMuch) {
      acknowledge(false);
    }
    execute();
    return this;
  }

  private void acknowledge(boolean isHeartbeat) {
    copy.sendToCopy(primary, new Ack(copy.epoch, stage(), received, replayed, isHeartbeat));
  }

  private Stage stage() {
    return state == State.COPYING ? Stage.COPYING : Stage.REPLAYING;
  }

  @Override
  Behavior<CopyInput> onTick() {
    if (copy.guest.hasServed() && ++silentTicks > host.settings().timeout()) {
      LOG.warn("The primary of guest {} on {} is silent", copy.guest.name(), primary.node());
      return state == State.REPLAYING ? claim(true) : halted("its copy is not whole");
    }
    acknowledge(true);
    if (state == State.REPLAYING) {
      copy.checkpointer.tick();
    }
    copy.report(stage(), "", Figures.NONE);
    return this;
  }

  /** A move is a takeover that nobody waits for. */
  @Override
  Behavior<CopyInput> onRecord() {
    boolean isTarget = copy.guest.pair().moveTo().equals(Optional.of(host.node()));
    return isTarget && state == State.REPLAYING ? claim(false) : this;
  }

  private Behavior<CopyInput> claim(boolean suspects) {
    execute(); // §2.3: the whole log comes first
    return new Claiming(copy, suspects);
  }

  @Override
  Behavior<CopyInput> suspend() {
    if (state == State.COPYING) {
      return halted("its copy is not whole");
    }
    execute();
    return super.suspend();
  }
}
