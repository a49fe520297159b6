package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * Shows a job the JDK, MapReduce's own classes and the job's jars. It hides Troupe's libraries, so
 * a job can bring other versions of them.
 */
@InternalApi
public final class JobClassLoader extends URLClassLoader {

  static {
    registerAsParallelCapable();
  }

  private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();
  private volatile boolean lending;

  /**
   * The parent is Troupe's loader, although most of it is hidden, because {@code ServiceLoader}
   * finds some modules of the JDK only among the parents.
   */
  public JobClassLoader(List<Path> jars) {
    this(jars.stream().map(JobClassLoader::url).toArray(URL[]::new));
  }

  private JobClassLoader(URL[] jars) {
    super(jars, JobClassLoader.class.getClassLoader());
  }

  /** A loader of the same jars that has lent nothing. */
  JobClassLoader fresh() {
    return new JobClassLoader(getURLs());
  }

  /** The loader of a task that has this jar, or none. */
  public static JobClassLoader of(Optional<Path> jar) {
    return new JobClassLoader(jar.stream().toList());
  }

  private static URL url(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new InvalidJobException("the jar " + jar + " has an impossible name", e);
    }
  }

  private static boolean isShared(String name) {
    return name.startsWith("dev.troupe.kryo.")
        || name.equals("dev.troupe.mapreduce.cluster.driver.DriverTask")
        || (name.startsWith("dev.troupe.mapreduce.")
            && !name.startsWith("dev.troupe.mapreduce.cluster."));
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    Class<?> found = search(name);
    used.add(found);
    return found;
  }

  /** The classes that it was asked for: the JVM asks for each that the job's code comes to use. */
  public List<Class<?>> used() {
    return List.copyOf(used);
  }

  private Class<?> search(String name) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      try {
        return (isShared(name) ? getParent() : getPlatformClassLoader()).loadClass(name);
      } catch (ClassNotFoundException notThere) {
        return ownOrLent(name);
      }
    }
  }

  private Class<?> ownOrLent(String name) throws ClassNotFoundException {
    try {
      return findClass(name);
    } catch (ClassNotFoundException notInJars) {
      if (lending) {
        return getParent().loadClass(name);
      }
      throw notInJars;
    }
  }

  /** Whether Troupe's libraries stand in for the classes that the job's jars lack. */
  void lend(boolean on) {
    lending = on;
  }

  @Override
  public URL getResource(String name) {
    URL ofJdk = getPlatformClassLoader().getResource(name);
    return ofJdk != null ? ofJdk : findResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> all = new ArrayList<>(Collections.list(getPlatformClassLoader().getResources(name)));
    all.addAll(Collections.list(findResources(name)));
    return Collections.enumeration(all);
  }
}
