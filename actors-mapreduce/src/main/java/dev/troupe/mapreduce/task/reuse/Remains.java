package dev.troupe.mapreduce.task.reuse;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.ref.PhantomReference;
import java.lang.reflect.Proxy;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import java.util.Optional;

/**
 * An unloaded job, until the collector has taken its class loader. Once it has, no object of the
 * job's classes is left: not in a static field, a shutdown hook, a handler or a cache.
 */
public final class Remains {

  public static final Remains NONE = new Remains(Optional.empty(), null);

  /** The JIT compiler holds a class while it compiles one of its methods. */
  private static final List<Integer> PAUSES_MILLIS = List.of(0, 20, 100, 400, 1_000, 3_000);

  private final Optional<String> known;

  /** A weak reference would be cleared before the job's finalizers have run. */
  private final PhantomReference<ClassLoader> loader;

  Remains(Optional<String> known, ClassLoader loader) {
    this.known = known;
    this.loader = new PhantomReference<>(loader, null);
  }

  /** Names something that the job has left in this JVM; empty if it has left nothing. */
  public Optional<String> find(JvmState before) throws InterruptedException {
    Optional<String> found = known.or(before::change);
    if (found.isPresent()) {
      return found;
    }
    displaceCachedTypes();
    for (int pause : PAUSES_MILLIS) {
      Thread.sleep(pause);
      System.gc();
      if (loader.refersTo(null)) {
        return before.change().or(before::openFile).or(JvmState::growth);
      }
    }
    return Optional.of("objects of its classes, such as a shutdown hook");
  }

  /**
   * A method handle remembers the last type that it was adapted to, and the JDK adapts a few static
   * ones to each record. They get a class of no job instead. Java 18 and later remember a class of
   * a passing loader apart from others, so this one is such a class.
   */
  private static void displaceCachedTypes() {
    ClassLoader passing = new ClassLoader(null) {};
    Class<?> other = Proxy.newProxyInstance(passing, new Class<?>[0], (a, b, c) -> null).getClass();
    MethodHandle component = MethodHandles.identity(other);
    try {
      for (String method : List.of("equals", "hashCode", "toString")) {
        ObjectMethods.bootstrap(
            MethodHandles.lookup(), method, MethodHandle.class, other, "self", component);
      }
    } catch (Throwable ofAnotherJdk) {
      // The job's loader may then stay, which only ends this JVM.
    }
  }
}
