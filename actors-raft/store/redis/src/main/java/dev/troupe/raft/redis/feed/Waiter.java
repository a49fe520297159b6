package dev.troupe.raft.redis.feed;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.command.Blocking;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One blocked command.
 *
 * <pre>
 * PROBING -&gt; IDLE -&gt; PROBING -&gt; ATTEMPTING -&gt; ENDED
 * </pre>
 *
 * It answers null only after a read has found nothing, and never while an attempt is open, which
 * may have taken an element.
 */
final class Waiter {
  private enum State {
    IDLE,
    PROBING,
    ATTEMPTING,
    ENDED
  }

  /** How long after its timeout a command still waits for the store's first answer. */
  private static final long TIMEOUT_MILLIS = 10_000;

  final Blocking command;
  private final StoreCalls calls;
  private final Waiters all;
  private final Consumer<Hub.Outcome> then;
  private State state = State.IDLE;
  private Runnable cancelTimer = () -> {};
  private boolean woken;
  private boolean probed;
  private boolean sawNothing;
  private boolean timeIsUp;
  private boolean timeoutIsUp;
  private boolean cancelled;

  Waiter(Blocking command, StoreCalls calls, Waiters all, Consumer<Hub.Outcome> then) {
    this.command = command;
    this.calls = calls;
    this.all = all;
    this.then = then;
  }

  /** With {@code expectsElement} it saves the first read, unless others have waited longer. */
  void start(boolean expectsElement) {
    all.add(this);
    if (command.timeoutMillis() > 0) {
      cancelTimer = calls.loop().after(command.timeoutMillis(), this::onTimeout);
    }
    if (expectsElement
        && command.consumes()
        && command.keys().stream().allMatch(key -> all.isAmongFirst(1, this, key))) {
      attempt();
    } else {
      probe();
    }
  }

  boolean isIdle() {
    return state == State.IDLE;
  }

  void wake() {
    woken = true;
    if (isIdle()) {
      probe();
    }
  }

  void cancel() {
    cancelled = true;
    endIfDue();
  }

  private void onTimeout() {
    timeIsUp = true;
    cancelTimer =
        calls
            .loop()
            .after(
                TIMEOUT_MILLIS,
                () -> {
                  timeoutIsUp = true;
                  endIfDue();
                });
    endIfDue();
    if (isIdle()) {
      probe();
    }
  }

  private void endIfDue() {
    if (state == State.ATTEMPTING || state == State.ENDED) {
      return;
    }
    if (cancelled) {
      end(null, null);
    } else if (timeIsUp && sawNothing) {
      end(command.nothing(), null);
    } else if (timeoutIsUp) {
      end(null, CallFailure.NO_LEADER);
    }
  }

  private void probe() {
    state = State.PROBING;
    woken = false;
    byte[][] replies = new byte[command.keys().size()][];
    List<CallFailure> failures = new ArrayList<>();
    int[] left = {replies.length};
    Runnable answered =
        () -> {
          if (--left[0] == 0 && state == State.PROBING) {
            if (failures.isEmpty()) {
              onProbed(replies);
            } else {
              retry(failures.get(0));
            }
          }
        };
    for (int i = 0; i < replies.length; i++) {
      int key = i;
      calls.ask(
          command.probe(key),
          reply -> {
            replies[key] = reply;
            answered.run();
          },
          failure -> {
            failures.add(failure);
            answered.run();
          });
    }
  }

  private void onProbed(byte[][] replies) {
    boolean empty = true;
    boolean itsTurn = false;
    for (int i = 0; i < replies.length; i++) {
      long count = command.available(i, replies[i]);
      byte[] key = command.keys().get(i);
      // As in Redis, another type is an error only at the start, except to a group.
      itsTurn |= count < 0 && (!probed || command.group() != null);
      if (count > 0) {
        empty = false;
        itsTurn |= timeIsUp || !command.consumes() || all.isAmongFirst(count, this, key);
        all.offer(command.consumes() ? count : 0, this, key);
      }
    }
    probed = true;
    if (itsTurn) {
      attempt();
    } else {
      rest(empty);
    }
  }

  private void attempt() {
    state = State.ATTEMPTING;
    calls.ask(
        command.attempt(),
        reply -> {
          probed = true;
          if (Resp.isNull(reply)) {
            rest(true);
          } else {
            end(reply, null);
          }
        },
        failure -> {
          if (command.consumes() && !failure.certainlyNotExecuted()) {
            end(null, failure);
          } else {
            retry(failure);
          }
        });
  }

  private void rest(boolean foundNothing) {
    state = State.IDLE;
    sawNothing |= foundNothing;
    endIfDue();
    if (woken && isIdle()) {
      probe();
    }
  }

  private void retry(CallFailure failure) {
    if (failure == CallFailure.REMOVED || failure == CallFailure.TOO_LARGE) {
      end(null, failure);
      return;
    }
    state = State.PROBING;
    calls
        .loop()
        .after(
            StoreCalls.RETRY_MILLIS,
            () -> {
              if (state == State.PROBING) {
                probe();
              }
            });
    endIfDue();
  }

  private void end(byte[] reply, CallFailure failure) {
    state = State.ENDED;
    cancelTimer.run();
    all.remove(this);
    then.accept(new Hub.Outcome(reply, failure));
  }
}
