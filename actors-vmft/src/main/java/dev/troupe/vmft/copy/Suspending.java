package dev.troupe.vmft.copy;

import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.copy.Checkpoints.Checkpoint;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.io.IOException;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A copy writes its state to the disk, and ends. To the others that is a long pause: whoever reads
 * the checkpoint is the same copy, and claims. So the nodes may stop in any order.
 */
final class Suspending extends CopyState {
  private static final int RETRY_TICKS = 10;

  private int retryIn;
  private String problem = "";

  Suspending(Copy copy) {
    super(copy);
    write();
  }

  private void write() {
    Checkpoint checkpoint = Checkpoint.of(copy.guest.id(), copy.epoch, copy.id);
    Vm vm = copy.vm;
    copy.submit(
        this,
        () -> {
          try {
            copy.means.checkpoints().suspend(checkpoint, vm, host.timeOfDay());
            return "";
          } catch (IOException e) {
            return "cannot write the checkpoint: " + e.getMessage();
          }
        },
        this::onWritten);
  }

  /** The state stays in memory for as long as the disk does not take it. */
  private Behavior<CopyInput> onWritten(String failure) {
    if (failure.isEmpty()) {
      return halted("its checkpoint is written");
    }
    if (!failure.equals(problem)) {
      LOG.error("Guest {}: {}", copy.guest.name(), failure);
    }
    problem = failure;
    copy.means
        .checkpoints()
        .noteUnwritten(copy.guest.id(), "guest " + copy.guest.name() + " " + failure);
    retryIn = RETRY_TICKS;
    return this;
  }

  @Override
  Behavior<CopyInput> onTick() {
    if (retryIn > 0 && --retryIn == 0) {
      write();
    }
    String detail = problem.isEmpty() ? "writing the checkpoint" : problem;
    copy.report(Stage.SUSPENDING, detail, Figures.NONE);
    return this;
  }

  @Override
  Behavior<CopyInput> suspend() {
    return this;
  }
}
