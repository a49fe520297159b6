package dev.troupe.app.node.formation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.settings.Seeds;
import dev.troupe.app.node.settings.Seeds.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;

/**
 * Looks a service up by Pekko Discovery. Our copy of that module is older than the rest of Pekko,
 * and no ActorSystem starts with mixed versions on its class path unless that check is turned off.
 * So the module is a resource, not a dependency: it runs in a class loader and a small ActorSystem
 * of its own, and only there is the check off. A pekko-discovery on the class path comes first.
 */
final class SeedDiscovery implements AutoCloseable {
  private static final String JAR = "pekko-discovery.jar";
  private static final String PACKAGE = "org.apache.pekko.discovery.";
  private static final String METHOD = "pekko.discovery.method";
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private static final List<String> OF_THE_NODE =
      List.of("discovery", "io", "loggers", "loglevel", "stdout-loglevel", "logging-filter");

  private static final String OWN =
      """
      pekko {
        fail-mixed-versions = off
        library-extensions = []
        daemonic = on
        coordinated-shutdown.run-by-jvm-shutdown-hook = off
        discovery.method = pekko-dns
      }
      """;

  private final URLClassLoader loader;
  private final ActorSystem system;
  private final Object discovery;
  private final Object lookup;

  /**
   * @param service a host name, or the name of SRV records
   * @param folder gets a copy of the module
   * @throws ConfigException if the method of discovery cannot be loaded
   */
  SeedDiscovery(Config node, String service, Path folder) {
    loader = new URLClassLoader(new URL[] {copyModule(folder)}, getClass().getClassLoader());
    system = ActorSystem.create("seeds", settings(node, loader), loader);
    try {
      Object extension = type("Discovery").getMethod("get", ActorSystem.class).invoke(null, system);
      discovery = get(extension, "discovery");
      Class<?> lookups = type("Lookup");
      boolean isSrv = (Boolean) lookups.getMethod("isValidSrv", String.class).invoke(null, service);
      lookup = lookups.getMethod(isSrv ? "parseSrv" : "create", String.class).invoke(null, service);
    } catch (ReflectiveOperationException e) {
      close();
      throw new ConfigException.BadValue(
          METHOD, String.valueOf(e.getCause() == null ? e : e.getCause()));
    }
  }

  private static URL copyModule(Path folder) {
    try (InputStream jar = SeedDiscovery.class.getResourceAsStream(JAR)) {
      if (jar == null) {
        throw new IOException("this build lacks " + JAR);
      }
      Path copy = Files.createDirectories(folder).resolve(JAR);
      byte[] bytes = jar.readAllBytes();
      // Only if it differs, so that a full disk ends no start.
      if (!Files.exists(copy) || !Arrays.equals(bytes, Files.readAllBytes(copy))) {
        Files.write(copy, bytes);
      }
      return copy.toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Config settings(Config node, ClassLoader loader) {
    Config all = ConfigFactory.empty();
    for (String key : OF_THE_NODE) {
      all = all.withFallback(node.withOnlyPath("pekko." + key));
    }
    return all.withFallback(ConfigFactory.parseString(OWN))
        .withFallback(ConfigFactory.defaultReference(loader));
  }

  private Class<?> type(String name) throws ClassNotFoundException {
    return loader.loadClass(PACKAGE + name);
  }

  private static Object get(Object of, String getter) throws ReflectiveOperationException {
    return of.getClass().getMethod(getter).invoke(of);
  }

  /** Each target under its name and under its address, where it has both. */
  CompletionStage<List<Seed>> lookUp() {
    try {
      Object answer =
          type("ServiceDiscovery")
              .getMethod("lookup", type("Lookup"), Duration.class)
              .invoke(discovery, lookup, LIMIT);
      return ((CompletionStage<?>) answer).thenApply(SeedDiscovery::seeds);
    } catch (ReflectiveOperationException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static List<Seed> seeds(Object resolved) {
    try {
      List<Seed> seeds = new ArrayList<>();
      for (Object target : (List<?>) get(resolved, "getAddresses")) {
        Optional<?> named = (Optional<?>) get(target, "getPort");
        int port = named.map(Integer.class::cast).orElse(Seeds.USUAL_PORT);
        seeds.add(new Seed((String) get(target, "host"), port));
        ((Optional<?>) get(target, "getAddress"))
            .map(address -> new Seed(((InetAddress) address).getHostAddress(), port))
            .ifPresent(seeds::add);
      }
      return seeds;
    } catch (ReflectiveOperationException e) {
      throw new CompletionException(e);
    }
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().thenRun(this::closeLoader);
  }

  private void closeLoader() {
    try {
      loader.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
