package dev.troupe.mapreduce.task.reuse;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets a job find its files with {@code ClassLoader.getSystemResource}. The system class loader
 * never lets go of a jar, so it gets the job's only when somebody asks it for a file of that jar.
 * An empty last entry of its class path hears the question, and the search goes on in the jar.
 */
public final class SystemClassPath {

  private static final String PROPERTY = "java.class.path";

  private record Offer(Path jar, URLClassLoader files, String propertyBefore) {}

  private static final AtomicReference<Offer> OFFER = new AtomicReference<>();
  private static volatile boolean taken;
  private static volatile boolean listening;

  /** The JDK looks for many of its providers only once, and keeps what it has found. */
  private static final Set<String> PROVIDERS_SOUGHT = ConcurrentHashMap.newKeySet();

  /** The last entry. */
  private static final class Listener extends URLStreamHandler {
    private static boolean install() {
      ClassLoader system = ClassLoader.getSystemClassLoader();
      try {
        Field path = system.getClass().getSuperclass().getDeclaredField("ucp");
        path.setAccessible(true);
        URL entry = new URL("troupe-job", "", -1, "/", new Listener());
        path.getType().getMethod("addURL", URL.class).invoke(path.get(system), entry);
        return true;
      } catch (ReflectiveOperationException | InaccessibleObjectException | IOException e) {
        return false;
      }
    }

    @Override
    protected URLConnection openConnection(URL asked) throws IOException {
      String name = URI.create(asked.getPath()).getPath().substring(1); // the loader has escaped it
      if (name.startsWith("META-INF/services/java")) {
        PROVIDERS_SOUGHT.add(name);
      }
      Offer offer = OFFER.get();
      if (offer != null && !taken && offer.files().findResource(name) != null) {
        take(offer);
      }
      throw new FileNotFoundException(asked.getPath());
    }
  }

  private SystemClassPath() {}

  /** Adds an entry for the JVM's whole life. */
  public static void add(Path entry) {
    append(entry);
    mention(entry);
  }

  /** Adds the last entry. To be called once, before any job runs. */
  public static void listen() {
    listening = Listener.install();
  }

  /** Whether these files have a provider for which the JDK has already looked in vain. */
  static boolean isTooLateFor(URLClassLoader files) {
    return PROVIDERS_SOUGHT.stream().anyMatch(name -> files.findResource(name) != null);
  }

  static void offer(Path jar, URLClassLoader files) {
    Offer offer = new Offer(jar, files, System.getProperty(PROPERTY));
    OFFER.set(offer);
    mention(jar);
    if (!listening) {
      take(offer);
    }
  }

  /** Ends the offer. Says so if the system class loader has taken the jar. */
  static Optional<String> withdraw() {
    Optional.ofNullable(OFFER.getAndSet(null))
        .ifPresent(offer -> System.setProperty(PROPERTY, offer.propertyBefore()));
    return Optional.of("its jar in the system class loader").filter(any -> taken);
  }

  private static void take(Offer offer) {
    append(offer.jar());
    taken = true;
  }

  private static void mention(Path entry) {
    System.setProperty(PROPERTY, entry + File.pathSeparator + System.getProperty(PROPERTY));
  }

  /**
   * The method is the one that {@code Instrumentation.appendToSystemClassLoaderSearch} demands of a
   * system class loader.
   */
  private static void append(Path entry) {
    ClassLoader system = ClassLoader.getSystemClassLoader();
    try {
      Method append =
          system.getClass().getDeclaredMethod("appendToClassPathForInstrumentation", String.class);
      append.setAccessible(true);
      append.invoke(system, entry.toString());
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      System.err.println("The system class loader does not see " + entry + ": " + e);
    }
  }
}
