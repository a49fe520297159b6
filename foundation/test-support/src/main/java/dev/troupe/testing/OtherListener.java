package dev.troupe.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A port of loopback that the {@link OtherAccount} has opened. It serves one client at a time. */
public final class OtherListener implements AutoCloseable {
  private static final String PERL = "/usr/bin/perl";
  private static final String SCRIPT =
      """
      $| = 1; alarm 300;
      $port = IO::Socket::INET->new(Listen => 9, ReuseAddr => 1, LocalAddr => "127.0.0.1:$ARGV[0]") or die;
      print $port->sockport, "\\n";
      while ($client = $port->accept) { print sysread($client, $bytes, 1) + 0, "\\n"; close $client }
      """;

  private final Process process;
  private final BufferedReader said;
  private final int port;

  /** Listens at the port, or at any free one for 0. */
  public OtherListener(int wanted) throws IOException {
    assumeTrue(Files.isExecutable(Path.of(PERL)), "needs Perl");
    process = OtherAccount.command(PERL, "-MIO::Socket::INET", "-e", SCRIPT, "" + wanted).start();
    said = process.inputReader(US_ASCII);
    port = Integer.parseInt(said.readLine());
  }

  public int port() {
    return port;
  }

  /** Waits for the next client, and tells whether it has sent anything before it went. */
  public boolean nextClientSends() throws IOException {
    return Integer.parseInt(said.readLine()) > 0;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
