package dev.troupe.vmft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.vmft.GuestStatus.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A client of the built-in counter, on one connection. */
final class Visitor implements AutoCloseable {
  private static final Pattern COUNT = Pattern.compile("count=(\\d+) .*");

  final Socket socket;
  private final BufferedReader lines;

  Visitor(Endpoint gateway) throws IOException {
    socket = new Socket(gateway.host(), gateway.port());
    socket.setSoTimeout(60_000);
    lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
  }

  long visit() throws IOException {
    socket.getOutputStream().write('\n');
    return next();
  }

  /** The count in the next answer; -1 at the end of the stream. */
  long next() throws IOException {
    String line = lines.readLine();
    if (line == null) {
      return -1;
    }
    Matcher answer = COUNT.matcher(line);
    assertThat(answer.matches()).as(line).isTrue();
    return Long.parseLong(answer.group(1));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
