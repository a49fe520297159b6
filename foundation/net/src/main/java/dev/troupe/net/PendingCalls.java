package dev.troupe.net;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * A client's calls that have no answer yet, in the order of their coming. Each is sent again with a
 * {@link ResendBackoff} until its deadline. Times are in any one unit of a monotonic clock.
 *
 * @param <C> what the client keeps of a call
 */
@InternalApi
public final class PendingCalls<C> {

  /** One of the calls. */
  public static final class Pending<C> {

    private final long id;
    private final C call;
    private final ResendBackoff backoff = new ResendBackoff();
    private long deadline;

    private Pending(long id, C call, long deadline) {
      this.id = id;
      this.call = call;
      this.deadline = deadline;
    }

    public C call() {
      return call;
    }

    /** Counts a tick, and says whether to send the call to this receiver again. */
    public boolean isDue(Object receiver) {
      return backoff.tick(receiver);
    }

    /** Returns to the shortest pause, because the receiver has answered for the time being. */
    public void heard() {
      backoff.reset();
    }

    /** Likewise, and grants more time, because the receiver is at work. */
    public void extend(long newDeadline) {
      heard();
      deadline = newDeadline;
    }
  }

  private final Map<Long, Pending<C>> calls = new LinkedHashMap<>();

  public void add(long id, C call, long deadline) {
    calls.put(id, new Pending<>(id, call, deadline));
  }

  /** Null if the call has ended. */
  public Pending<C> get(long id) {
    return calls.get(id);
  }

  public void remove(long id) {
    calls.remove(id);
  }

  public int size() {
    return calls.size();
  }

  public List<C> calls() {
    return calls.values().stream().map(Pending::call).toList();
  }

  /** Removes the calls whose deadline has come, and shows each other one to {@code onWaiting}. */
  public void tick(long now, Consumer<C> onTimeout, Consumer<Pending<C>> onWaiting) {
    for (Pending<C> pending : List.copyOf(calls.values())) {
      if (now - pending.deadline >= 0) {
        calls.remove(pending.id);
        onTimeout.accept(pending.call);
      } else {
        onWaiting.accept(pending);
      }
    }
  }
}
