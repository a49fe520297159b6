package dev.troupe.raft.redis.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.kv.command.Blocking;
import dev.troupe.raft.kv.events.FeedEvent;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a node's blocked clients and subscribers from the groups' feeds, which it reads only while
 * there are any. Any thread may call; the callbacks come on its loop.
 */
public final class Hub {
  /** The end of a blocked command: a reply, a failure, or neither if it was cancelled in time. */
  public record Outcome(byte[] reply, CallFailure failure) {}

  private static final Logger LOG = LoggerFactory.getLogger(Hub.class);
  private static final long TICK_MILLIS = 1_000;

  /** Waiters look by themselves so often, although hints should leave nothing to find. */
  private static final int RECHECK_TICKS = 5;

  /** A worker that is busy with a job will be back. */
  private static final int IDLE_TICKS = 10;

  private static final long SUBSCRIBE_MILLIS = 10_000;
  private static final int GIVE_BACK_ATTEMPTS = 10;

  private final StoreCalls calls;
  private final Loop loop;
  private final Waiters waiters = new Waiters();
  private final Topics topics = new Topics();
  private FeedReader reader; // null while nobody listens
  private boolean ticking;
  private long ticks;
  private long lastUse;

  public Hub(GroupClient store, Loop loop) {
    this.calls = new StoreCalls(store, loop);
    this.loop = loop;
  }

  public Topics topics() {
    return topics;
  }

  /**
   * Lets a command wait. It has one outcome in any case.
   *
   * @param expectsElement the client's last command got one
   * @return ends the wait, but not an attempt that is under way
   */
  public Runnable block(Blocking command, boolean expectsElement, Consumer<Outcome> then) {
    Waiter waiter = new Waiter(command, calls, waiters, then);
    loop.execute(
        () -> {
          use();
          waiter.start(expectsElement);
        });
    return () -> loop.execute(waiter::cancel);
  }

  /** Puts back what a command has taken for a client that is gone. */
  public void giveBack(Blocking command, byte[] reply) {
    loop.execute(() -> giveBack(command.giveBack(reply), GIVE_BACK_ATTEMPTS));
  }

  private void giveBack(List<byte[]> pushes, int attempts) {
    if (pushes.isEmpty()) {
      return;
    }
    Runnable next = () -> giveBack(pushes.subList(1, pushes.size()), GIVE_BACK_ATTEMPTS);
    Consumer<Object> lost =
        why -> {
          LOG.warn("Elements that were taken for a vanished client may be lost: {}", why);
          next.run();
        };
    calls.ask(
        pushes.get(0),
        reply -> {
          if (reply[0] == '-') {
            lost.accept(new String(reply, UTF_8).strip());
          } else {
            next.run();
          }
        },
        failure -> {
          if (failure.certainlyNotExecuted() && attempts > 1) {
            loop.after(StoreCalls.RETRY_MILLIS, () -> giveBack(pushes, attempts - 1));
          } else {
            lost.accept(failure);
          }
        });
  }

  /** Tells true once each later message reaches the subscriber, or false if the store is silent. */
  public void subscribe(Subscriber subscriber, List<Topic> wanted, Consumer<Boolean> then) {
    loop.execute(
        () -> {
          use();
          boolean[] open = {true};
          Runnable cancelTimer =
              loop.after(
                  SUBSCRIBE_MILLIS,
                  () -> {
                    open[0] = false;
                    then.accept(false);
                  });
          Runnable confirm =
              () -> {
                cancelTimer.run();
                wanted.forEach(topic -> topics.add(topic, subscriber));
                then.accept(true);
              };
          if (reader == null) {
            confirm.run();
          } else {
            reader.catchUp(() -> open[0], confirm);
          }
        });
  }

  private void use() {
    lastUse = ticks;
    if (reader == null) {
      reader = new FeedReader(calls, new Listener());
      reader.tick();
    }
    if (!ticking) {
      ticking = true;
      loop.after(TICK_MILLIS, this::tick);
    }
  }

  private void tick() {
    ticks++;
    if (!waiters.isEmpty() || !topics.isEmpty()) {
      use();
    }
    ticking = ticks - lastUse <= IDLE_TICKS + SUBSCRIBE_MILLIS / TICK_MILLIS;
    if (ticking) {
      loop.after(TICK_MILLIS, this::tick);
    }
    if (reader != null && ticking) {
      reader.tick();
    } else if (reader != null) {
      reader.stop();
      reader = null;
    }
    if (ticks % RECHECK_TICKS == 0) {
      waiters.wakeAll();
    }
  }

  private final class Listener implements FeedReader.Listener {
    @Override
    public void onEvent(FeedEvent event) {
      if (event.message() == null) {
        waiters.wake(event.name());
      } else {
        topics.deliver(event.name(), event.message());
      }
    }

    @Override
    public void onStart() {
      waiters.wakeAll();
    }

    @Override
    public void onGap() {
      waiters.wakeAll();
      topics.tellOfGap();
    }
  }
}
