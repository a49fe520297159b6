package dev.troupe.vmft.copy;

import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.copy.Checkpoints.Checkpoint;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Program;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Ended;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import dev.troupe.vmft.storage.Library;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/** A copy waits for its compiled program, and then reads its checkpoint, if it has one. */
public final class Starting extends CopyState {
  public static final String CANNOT = "cannot start: ";

  private static final int RETRY_TICKS = 10;

  /** Long enough for an operator to read the reason, before another node is tried. */
  private static final int BACKUP_ATTEMPTS = 5;

  private final Console console;
  private final Optional<Checkpoint> own;
  private final boolean isNewBackup;
  private boolean isBooting;
  private int retryIn;
  private int failures;
  private String detail = "";

  Starting(Copy copy, Console console) {
    super(copy);
    this.console = console;
    own = copy.means.checkpoints().suspended(copy.guest.id(), copy.id);
    isNewBackup = own.isEmpty() && !copy.guest.pair().primary().equals(copy.id);
    copy.epoch = own.map(Checkpoint::epoch).orElse(copy.id.since());
  }

  /** Looked up for each attempt, as an earlier copy's last checkpoint may be synced meanwhile. */
  private Optional<Checkpoint> checkpoint() {
    return own.isPresent() || isNewBackup ? own : copy.means.checkpoints().newest(copy.guest);
  }

  @Override
  Behavior<CopyInput> onTick() {
    if (isNewBackup) {
      copy.sendToCopy(copy.guest.pair().primary(), new Ack(copy.epoch, Stage.STARTING, 0, 0, true));
    }
    if (!isBooting && --retryIn <= 0) {
      copy.means.library().tell(new Library.Load(copy.guest.program(), copy.context.getSelf()));
    }
    copy.report(Stage.STARTING, detail, Figures.NONE);
    return this;
  }

  @Override
  Behavior<CopyInput> onMessage(CopyInput message) {
    if (isBooting) {
      return this;
    }
    if (message instanceof Library.Loading loading) {
      if (loading.isDiskFailing() && isNewBackup) {
        return cannotBoot(loading.progress()); // the guest is unprotected while this one waits
      }
      detail = loading.progress();
    } else if (message instanceof Library.Unfit unfit) {
      return cannotBoot(unfit.reason());
    } else if (message instanceof Library.Loaded loaded) {
      Optional<Checkpoint> checkpoint = checkpoint();
      if (checkpoint.isEmpty() && !isNewBackup && !copy.guest.beganEmpty()) {
        return halted("its checkpoint is gone");
      }
      isBooting = true;
      detail = checkpoint.isPresent() ? "reading the checkpoint" : detail;
      GuestSpec spec = copy.guest.spec();
      copy.submit(this, () -> boot(loaded.program(), spec, checkpoint), this::onBooted);
    }
    return this;
  }

  private Optional<Exception> boot(
      Program program, GuestSpec spec, Optional<Checkpoint> checkpoint) {
    List<String> arguments = new ArrayList<>(spec.arguments());
    arguments.add(0, spec.name());
    Vm vm = null;
    try {
      Machine machine = program.boot(arguments, spec.environment());
      vm = new Vm(machine, console, host.settings().maxConnections());
      if (checkpoint.isPresent()) {
        copy.means.checkpoints().resume(checkpoint.get(), vm);
        machine.raiseMemoryLimit();
      }
      copy.vm = vm;
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      Optional.ofNullable(vm).ifPresent(Vm::halt);
      return Optional.of(e);
    }
  }

  private Behavior<CopyInput> onBooted(Optional<Exception> failure) {
    isBooting = false;
    if (failure.orElse(null) instanceof Checkpoints.Damaged damaged) {
      LOG.error("Guest {}: {}", copy.guest.name(), damaged.getMessage());
      return halted("its checkpoint is damaged");
    }
    if (failure.isPresent()) {
      return cannotBoot(String.valueOf(failure.get().getMessage()));
    }

    return (isNewBackup ? new Backup(copy) : new Claiming(copy, false)).follow();
  }

  /** A copy with a checkpoint tries for ever, as it may have the only state. */
  private Behavior<CopyInput> cannotBoot(String reason) {
    detail = CANNOT + reason;
    retryIn = RETRY_TICKS;
    if (!isNewBackup && checkpoint().isEmpty()) {
      host.sendToArbiter(new Ended(copy.guest.id(), copy.id, copy.epoch, Phase.CRASHED, detail));
    }
    return isNewBackup && ++failures >= BACKUP_ATTEMPTS ? halted(detail) : follow();
  }

  /** A checkpoint that is being resumed must be written again, so that job is awaited. */
  @Override
  Behavior<CopyInput> suspend() {
    return isBooting ? this : halted("it was stopped before it ran");
  }
}
