package dev.troupe.bench.redis;

import dev.troupe.bench.launch.Certificate;
import dev.troupe.bench.launch.Program;
import dev.troupe.bench.result.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One redis-server that syncs each write to disk before it answers. */
public record RedisStore(Path server, String version, boolean tls) implements Store {

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Pattern VERSION = Pattern.compile("v=(\\S+)");

  /**
   * The one that is installed.
   *
   * @throws MissingProgramException if none is
   */
  public static RedisStore installed() throws IOException, InterruptedException {
    Path server = Program.find("redis-server", "apt-get install redis-server (Debian)");
    Program.Said said = Program.run(List.of(server.toString(), "--version"), LIMIT);
    return new RedisStore(server, version(said.out()), false);
  }

  /** The same for clients with TLS. */
  public RedisStore withTls() {
    return new RedisStore(server, version, true);
  }

  static String version(String said) {
    Matcher matcher = VERSION.matcher(said);
    return matcher.find() ? matcher.group(1) : "(unknown)";
  }

  @Override
  public String name() {
    return "redis" + transport().suffix();
  }

  @Override
  public Transport transport() {
    return Transport.tcp(tls);
  }

  @Override
  public String setup() {
    return "one " + String.join(" ", RedisServers.OPTIONS);
  }

  @Override
  public StoreServers servers(Path folder) {
    return new RedisServers(
        server,
        folder.resolve("server"),
        tls ? Optional.of(Certificate.of(folder)) : Optional.empty());
  }
}
