package dev.troupe.bench.vm;

import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The HTTP load generator: each connection sends its next request when it has an answer. */
record Wrk(Path program) {
  private static final Pattern RATE = Pattern.compile("Requests/sec: +([0-9.]+)");

  /** Requests a second. */
  double run(int port, String path, int connections, int seconds)
      throws IOException, InterruptedException {
    List<String> command =
        List.of(
            program.toString(),
            "--threads=1",
            "--connections=" + connections,
            "--duration=" + seconds,
            "--timeout=60",
            "http://127.0.0.1:" + port + path);
    return rate(Program.run(command, Duration.ofSeconds(seconds + 60L)).out());
  }

  /** wrk ends well whatever has happened, and mentions errors only if there were some. */
  static double rate(String report) throws IOException {
    Matcher rate = RATE.matcher(report);
    if (!rate.find() || report.contains("Socket errors") || report.contains("Non-2xx")) {
      throw new IOException("wrk has met errors:\n" + report);
    }
    return Double.parseDouble(rate.group(1));
  }
}
