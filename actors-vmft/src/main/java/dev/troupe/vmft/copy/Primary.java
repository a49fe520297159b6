package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry.Arrival;
import dev.troupe.vmft.Entry.Hashed;
import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.copy.Vm.View;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Detached;
import dev.troupe.vmft.protocol.VmMessage.Ended;
import dev.troupe.vmft.protocol.VmMessage.Segment;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The primary of one epoch (§2). It feeds the gateways' input to the machine, logs each step, and
 * lets output leave by the output rule. When its backup falls silent, it claims.
 */
final class Primary extends CopyState {
  /** Pages are sent while the log's buffers hold less than this. */
  private static final int COPY_WINDOW = 2 << 20;

  private static final long MILLI = 1_000_000;

  /** For so long a guest that computes, and has not asked for a client, counts as starting. */
  private static final Duration START_UP = Duration.ofSeconds(10);

  /** The machine as a copy finds it when it goes live. */
  record Start(View view, List<Long> endedSessions) {}

  private record Piece(List<byte[]> entries, boolean isLast) {}

  private sealed interface State {
    Stage stage();

    /** Whether steps go into the log. */
    boolean logs();

    /** Up to where in the log the output of steps may leave. */
    default long releasable() {
      return Long.MAX_VALUE;
    }

    default void advance() {}
  }

  private static final class Alone implements State {
    @Override
    public Stage stage() {
      return Stage.ALONE;
    }

    @Override
    public boolean logs() {
      return false;
    }
  }

  /** The backup cannot go live yet, so output does not wait for it. */
  private final class Copying implements State {
    private final StateTransfer transfer = new StateTransfer(copy.vm);
    private boolean isBusy;
    private boolean isPauseDue;
    private boolean hasPaused;
    private long stateEnd = Long.MAX_VALUE;

    @Override
    public Stage stage() {
      return Stage.COPYING;
    }

    @Override
    public boolean logs() {
      return hasPaused;
    }

    @Override
    public void advance() {
      if (log.acknowledged() >= stateEnd) {
        state = new Protected();
        log.protect();
      } else if (!isBusy
          && !hasPaused
          && log.stage() != Stage.STARTING
          && log.unreplayedBytes() < Math.min(COPY_WINDOW, settings.maxLogBytes() / 2)) {
        isBusy = true;
        hasPaused = isPauseDue;
        copy.submit(Primary.this, hasPaused ? this::pause : this::somePages, this::onPiece);
      }
    }

    private Piece somePages() {
      List<byte[]> entries = new ArrayList<>();
      return new Piece(entries, transfer.advance(entry -> entries.add(entry.encode())));
    }

    private Piece pause() {
      pausedAt = host.now();
      List<byte[]> entries = new ArrayList<>();
      transfer.finish(entry -> entries.add(entry.encode()));
      return new Piece(entries, true);
    }

    private Behavior<CopyInput> onPiece(Piece piece) {
      isBusy = false;
      isPauseDue = piece.isLast();
      log.append(piece.entries());
      copiedBytes = log.end();
      if (hasPaused) {
        stateEnd = log.end();
        isPaused = true;
      }
      return proceed();
    }
  }

  private final class Protected implements State {
    @Override
    public Stage stage() {
      return log.stage() == Stage.REPLAYING ? Stage.PROTECTED : Stage.COPYING;
    }

    @Override
    public boolean logs() {
      return true;
    }

    @Override
    public long releasable() {
      return log.acknowledged();
    }
  }

  private final VmSettings settings;
  private final Gateways gateways;

  /** Guest time goes on from where the last primary left it, whatever this node's clock says. */
  private final long clockOffset;

  private State state = new Alone();

  /** Null while it is alone. */
  private LogChannel log;

  private View view;
  private boolean isStepping;
  private long steppedAt;
  private long wakeTimerAt = Long.MAX_VALUE;
  private long unhashedTicks = -1;
  private long endedTicks;
  private long ticks;
  private Stage reported;

  private boolean isPaused;
  private volatile long pausedAt;
  private long pauseNanos;
  private long copiedBytes;
  private long logBytes;
  private long logRate;
  private long ratedBytes;
  private long ratedAt;

  Primary(Copy copy, Start start) {
    super(copy);
    settings = host.settings();
    view = start.view();
    gateways = new Gateways(copy, view.traffic(), start.endedSessions());
    steppedAt = host.now();
    ratedAt = steppedAt;
    clockOffset = Math.max(view.time(), host.clock().wallMillis() * MILLI) - host.now();
  }

  private long guestTime() {
    return host.now() + clockOffset;
  }

  @Override
  Behavior<CopyInput> onRecord() {
    Optional<CopyId> backup = copy.guest.pair().backup();
    if (copy.guest.epoch() > copy.epoch
        || backup.filter(it -> !CopyRules.wantsBackup(copy.guest, it)).isPresent()) {
      return new Claiming(copy, false);
    }
    if (state instanceof Alone && backup.isPresent()) {
      log = new LogChannel(copy, backup.get());
      state = new Copying();
    }
    return proceed();
  }

  @Override
  Behavior<CopyInput> onMessage(CopyInput message) {
    if (message instanceof Segment segment && segment.epoch() == copy.epoch) {
      gateways.onSegment(segment);
    } else if (message instanceof Ack ack && ack.epoch() == copy.epoch && log != null) {
      log.onAck(ack);
      gateways.release(state.releasable());
    } else if (message instanceof Detached detached && detached.epoch() == copy.epoch) {
      gateways.end(detached.session());
    } else if (message == Copy.Signal.WAKE) {
      wakeTimerAt = Long.MAX_VALUE;
    }
    return proceed();
  }

  /** Begins whatever can begin now. */
  private Behavior<CopyInput> proceed() {
    if (view.end().isEmpty()) {
      state.advance();
      stepIfDue();
    }
    if (state.stage() != reported) {
      report();
    }
    return this;
  }

  private void stepIfDue() {
    if (state.logs() && log.unreplayedBytes() >= settings.maxLogBytes()) {
      return; // §3.2: the buffer is full
    }
    if (isPaused) {
      isPaused = false;
      pauseNanos = host.now() - pausedAt;
    }
    if (isStepping) {
      return;
    }
    long now = guestTime();
    long rest = state.logs() ? CopyRules.restNanos(log.lagNanos(), settings.maxLag()) : 0;
    long due = Math.max(gateways.hasInput() ? 0 : view.wakeAt(), steppedAt + clockOffset + rest);
    if (due <= now) {
      step();
    } else if (due < wakeTimerAt && due - now < 2 * settings.tick().toNanos()) {
      wakeTimerAt = due;
      copy.wakeIn(Duration.ofNanos(due - now));
    }
  }

  private record Stepped(List<byte[]> entries, View view) {}

  private void step() {
    isStepping = true;
    List<Arrival> arrivals = gateways.takeInput();
    boolean isLogged = state.logs();
    boolean isHashed = unhashedTicks >= settings.ticks(settings.hashEvery());
    unhashedTicks = isHashed || !isLogged ? -1 : Math.max(0, unhashedTicks);
    Vm vm = copy.vm;
    copy.submit(
        this,
        () -> {
          Vm.Recorded step = vm.record(arrivals, this::guestTime, host.random());
          List<byte[]> entries = new ArrayList<>();
          if (isLogged && step.entry().isPresent()) {
            entries.add(step.entry().get().encode());
            if (isHashed) {
              entries.add(new Hashed(vm.hash()).encode());
            }
          }
          return new Stepped(entries, step.view());
        },
        this::onStepped);
  }

  /** The guest runs on while its output waits (§2.2). */
  private Behavior<CopyInput> onStepped(Stepped step) {
    isStepping = false;
    steppedAt = host.now();
    view = step.view();
    if (log != null) {
      long before = log.end();
      log.append(step.entries());
      logBytes += log.end() - before;
    }
    gateways.hold(view.traffic(), log == null ? 0 : log.end());
    gateways.release(state.releasable());
    return proceed();
  }

  @Override
  Behavior<CopyInput> onTick() {
    if (log != null && !log.tick()) {
      LOG.warn("The backup of guest {} on {} is silent", copy.guest.name(), log.backup.node());
      return new Claiming(copy, true);
    }
    gateways.tick();
    ticks++;
    copy.checkpointer.tick();
    if (view.end().isPresent()) {
      reportEnd(view.end().get());
    } else if (unhashedTicks >= 0
        && ++unhashedTicks > settings.ticks(settings.hashEvery())
        && !isStepping
        && log.unreplayedBytes() < settings.maxLogBytes()) {
      step(); // the hash follows a step, and an idle guest makes none
    }
    long elapsed = host.now() - ratedAt;
    if (elapsed >= 1000 * MILLI) {
      logRate = (logBytes - ratedBytes) * 1000 / (elapsed / MILLI);
      ratedBytes = logBytes;
      ratedAt += elapsed;
    }
    report();
    return proceed();
  }

  /** The last output gets a moment to reach the gateways, which then close their ports. */
  private void reportEnd(Vm.End end) {
    if (gateways.isAllConfirmed() || ++endedTicks > 2 * settings.timeout()) {
      host.sendToArbiter(
          new Ended(copy.guest.id(), copy.id, copy.epoch, end.phase(), end.reason()));
    }
  }

  private void report() {
    reported = state.stage();
    long memory = (long) view.pages() * Machine.PAGE_BYTES;
    String detail =
        reported == Stage.COPYING && log.stage() != Stage.STARTING
            ? "copying the memory to %s, %s of %s KiB"
                .formatted(log.backup.node(), Math.min(copiedBytes, memory) >> 10, memory >> 10)
            : "";
    copy.report(
        reported,
        detail,
        new Figures(
            state.logs() ? log.lagNanos() / MILLI : 0,
            logRate,
            logBytes,
            gateways.inputBytes(),
            memory,
            copiedBytes,
            (pauseNanos + MILLI - 1) / MILLI,
            view.connections()),
        Optional.of(listenerUse()));
  }

  private ListenerUse listenerUse() {
    boolean isLate = view.listener() == ListenerUse.UNKNOWN && ticks > settings.ticks(START_UP);
    return isLate ? ListenerUse.IGNORED : view.listener();
  }
}
