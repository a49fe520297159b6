package dev.troupe.app.spec;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Finds the {@link ServiceSpec}s of the class path, in the order in which the services start. */
public final class ServiceSpecs {
  private static final String LIST = "META-INF/services/" + "dev.troupe.app.node.NodeService";
  private static final ClassLoader LOADER = ServiceSpecs.class.getClassLoader();

  private static final class Found {
    static final List<ServiceSpec> ALL = search().toList();
  }

  private ServiceSpecs() {}

  public static Stream<ServiceSpec> all() {
    return Found.ALL.stream();
  }

  /** As {@link #all}, but opens only as many jars as its reader needs. */
  public static Stream<ServiceSpec> search() {
    // The loader's stream looks for a second list before it gives the first, and opens all jars.
    return Stream.concat(
            Stream.ofNullable(LOADER.getResource(LIST)), Stream.of(LIST).flatMap(LOADER::resources))
        .flatMap(list -> read(list).lines())
        .map(line -> line.split("#", 2)[0].strip())
        .filter(name -> !name.isEmpty())
        .distinct()
        .flatMap(name -> Stream.ofNullable(type(name).getAnnotation(ServiceSpec.class)));
  }

  public static Stream<ServiceSpec> of(Collection<String> roles) {
    return all().filter(service -> roles.contains(service.role()));
  }

  /** The role whose nodes run the masters of all services. */
  public static String mastersRole() {
    return all().filter(ServiceSpec::hostsMasters).findFirst().orElseThrow().role();
  }

  /** The roles with a Raft group of their own, beside the store. */
  public static List<String> withOwnGroup() {
    return all().filter(ServiceSpec::ownGroup).map(ServiceSpec::role).toList();
  }

  /** Loads a class that a service names. */
  public static Class<?> type(String name) {
    try {
      return Class.forName(name, false, LOADER);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("a service names the missing class " + name, e);
    }
  }

  public static String read(URL resource) {
    try (InputStream in = resource.openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
