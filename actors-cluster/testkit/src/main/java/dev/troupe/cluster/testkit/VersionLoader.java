package dev.troupe.cluster.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/** Finds the classes and resources of an {@link AppVersion} before those of the test. */
final class VersionLoader extends URLClassLoader {
  private final String startClass;

  VersionLoader(List<Path> classPath, String startClass, ClassLoader test) {
    super(classPath.stream().map(VersionLoader::url).toArray(URL[]::new), test);
    this.startClass = startClass;
  }

  private static URL url(Path entry) {
    try {
      return entry.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    String file = name.replace('.', '/') + ".class";
    if (loaded != null) {
      return loaded;
    } else if (findResource(file) != null && !isShared(name)) {
      return findClass(name);
    } else if (name.equals(startClass) || name.startsWith(startClass + "$")) {
      return copy(name, file);
    }
    return getParent().loadClass(name);
  }

  /** An application's jar may contain these, but the kit and the node must mean the same types. */
  private static boolean isShared(String name) {
    return name.matches(
        "(dev\\.troupe|org\\.apache\\.pekko|scala|com\\.(typesafe|esotericsoftware)|org\\.slf4j)\\..*");
  }

  /** Defined here, a class of the test links to this version's classes. */
  private Class<?> copy(String name, String file) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(file)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own == null ? getParent().getResource(name) : own;
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> all = Collections.list(findResources(name));
    all.addAll(Collections.list(getParent().getResources(name)));
    return Collections.enumeration(all);
  }
}
