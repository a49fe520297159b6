package dev.troupe.testing;

import java.util.concurrent.Callable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster for all classes of a module that do it no harm. Each registers the same instance in a
 * static field with {@code @RegisterExtension}. It starts at its first use, and ends with the run.
 */
public final class Shared<T extends AutoCloseable> implements BeforeAllCallback {
  private final Callable<T> start;
  private ExtensionContext.Store run;

  public Shared(Callable<T> start) {
    this.start = start;
  }

  @Override
  public synchronized void beforeAll(ExtensionContext context) {
    run = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
  }

  @SuppressWarnings("unchecked") // only this instance stores under its key
  public synchronized T get() {
    if (run == null) {
      throw new IllegalStateException("register it in a static field with @RegisterExtension");
    }
    if (run.get(this) == null) {
      try {
        run.put(this, start.call()); // JUnit closes what its stores hold
      } catch (Exception e) {
        throw new IllegalStateException("the shared cluster does not start", e);
      }
    }
    return (T) run.get(this);
  }
}
