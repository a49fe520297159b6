package dev.troupe.bench.redis;

import dev.troupe.bench.launch.Certificate;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The tool that comes with Redis. It ends at the first error that a server replies. */
public record RedisBenchmark(String path, List<String> tlsOptions) implements Tool {

  private static final String NAME = "redis-benchmark";

  /** A store may be so much slower than it was a moment ago. */
  private static final int SLOWER = 10;

  private static final Duration AT_LEAST = Duration.ofMinutes(1);

  /**
   * The one that is installed.
   *
   * @throws MissingProgramException if none is
   */
  public static RedisBenchmark installed() throws MissingProgramException {
    return new RedisBenchmark(
        Program.find(NAME, "scripts/install-test-tools installs it (Debian's redis-tools)")
            .toString(),
        List.of());
  }

  /** The same over TLS. */
  RedisBenchmark trusting(Certificate certificate) {
    return new RedisBenchmark(
        path,
        List.of(
            "--tls",
            "--cacert",
            certificate.pem().toString(),
            "--tls-ciphersuites",
            Certificate.CIPHER));
  }

  @Override
  public ToolFigures run(int port, RedisLoad load, long requests, Duration expected)
      throws IOException, InterruptedException {
    Duration limit = expected.multipliedBy(SLOWER).plus(AT_LEAST);
    List<ToolFigures.Part> parts = new ArrayList<>();
    for (long each : load.calls(requests)) {
      List<String> command = new ArrayList<>(command(path, port, load, each));
      command.addAll(tlsOptions);
      Program.Said said = Program.run(command, limit);
      for (String test : load.operation().tests()) {
        parts.add(new ToolFigures.Part(each, ToolFigures.of(said.out(), test)));
      }
    }
    return ToolFigures.together(parts);
  }

  static List<String> command(String path, int port, RedisLoad load, long requests) {
    return List.of(
        path,
        "-h",
        "127.0.0.1",
        "-p",
        Integer.toString(port),
        "-t",
        String.join(",", load.operation().tests()).toLowerCase(Locale.ROOT),
        "-c",
        Integer.toString(load.clients()),
        "-P",
        Integer.toString(load.pipeline()),
        "-n",
        Long.toString(requests),
        "-d",
        Integer.toString(RedisPlan.VALUE_BYTES),
        "-r",
        Integer.toString(RedisPlan.KEYS),
        "--csv");
  }
}
