package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A caller's request to a workstation. It begins again if the workstation mounts again. */
public final class Call<T> implements Workstation.Command {
  static final String NO_PETAL = "Petal does not answer";

  private final String subject;
  private final BiConsumer<Mount, Call<T>> work;
  private final BiConsumer<T, FrangipaniException> caller;
  private Supplier<String> abandon;
  private boolean over;
  long sinceNanos;

  /** Set while it is among the workstation's waiting calls. */
  Consumer<Call<?>> onEnd;

  /** {@code caller} gets the result, or else the failure. */
  public Call(
      String subject, BiConsumer<Mount, Call<T>> work, BiConsumer<T, FrangipaniException> caller) {
    this.subject = subject;
    this.work = work;
    this.caller = caller;
  }

  void begin(Mount mount) {
    abandon = () -> NO_PETAL;
    try {
      work.accept(mount, this);
    } catch (FrangipaniException refusal) {
      fail(refusal);
    }
  }

  /** {@code action} gives up what the call holds, and says what it has waited for. */
  void onTimeout(Supplier<String> action) {
    abandon = action;
  }

  void timeOut(Optional<String> problem) {
    fail(Reason.TIMED_OUT.at(subject, problem.orElse(abandon.get())));
  }

  void interrupt() {
    if (!over) {
      fail(Errno.EINTR.at(subject, abandon.get()));
    }
  }

  public void succeed(T result) {
    end(result, null);
  }

  public void fail(Reason reason) {
    fail(reason.at(subject));
  }

  void fail(FrangipaniException failure) {
    end(null, failure);
  }

  private void end(T result, FrangipaniException failure) {
    if (!over) {
      over = true;
      if (onEnd != null) {
        onEnd.accept(this);
      }
      caller.accept(result, failure);
    }
  }

  boolean isOver() {
    return over;
  }

  String subject() {
    return subject;
  }
}
