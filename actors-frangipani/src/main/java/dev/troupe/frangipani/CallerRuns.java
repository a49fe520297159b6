package dev.troupe.frangipani;

import com.typesafe.config.Config;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/**
 * The executor of workstations. A thread that is about to wait for its call runs the actor's
 * mailbox itself if the actor is idle. Pekko still lets one thread at a time into the actor.
 */
@InternalApi
public final class CallerRuns extends ExecutorServiceConfigurator {
  private static final class Offer {
    boolean open;
    Runnable mailbox;
  }

  private static final ThreadLocal<Offer> OFFER = ThreadLocal.withInitial(Offer::new);

  public CallerRuns(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
  }

  /** Makes a call, and then does the work of the mailbox that it has woken. */
  public static <T> T lending(Supplier<T> call) {
    Offer offer = OFFER.get();
    offer.open = true;
    try {
      return call.get();
    } finally {
      Runnable mailbox = offer.mailbox;
      offer.open = false;
      offer.mailbox = null;
      if (mailbox != null) {
        run(mailbox);
      }
    }
  }

  /**
   * A mailbox ends its turn with an undeclared exception if the thread is interrupted, and is then
   * run again.
   */
  private static void run(Runnable mailbox) {
    boolean interrupted = Thread.interrupted();
    try {
      mailbox.run();
    } catch (Exception e) {
      if (e instanceof RuntimeException unexpected) {
        throw unexpected;
      }
      interrupted = true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    int size = Runtime.getRuntime().availableProcessors();
    return () ->
        new ThreadPoolExecutor(
            size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads) {
          @Override
          public void execute(Runnable mailbox) {
            Offer offer = OFFER.get();
            if (offer.open && offer.mailbox == null) {
              offer.mailbox = mailbox;
            } else {
              super.execute(mailbox);
            }
          }
        };
  }
}
