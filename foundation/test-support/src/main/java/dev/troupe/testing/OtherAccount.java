package dev.troupe.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Acts as a second account of this machine. That takes root, so it skips the test without. */
public final class OtherAccount {
  public static final int UID = 65534;

  private static final boolean AVAILABLE = isAvailable();

  private OtherAccount() {}

  /** Skips the test unless it can act as the other account. */
  public static void assume() {
    assumeTrue(AVAILABLE, "acting as another account takes root and setpriv");
  }

  /** The command, to be run by the other account. */
  public static ProcessBuilder command(String... words) {
    assume();
    return asOther(words);
  }

  /**
   * Sends the request, a byte for each character, and returns all that comes until the server ends
   * the connection. The request must make a server that admits it end the connection too.
   */
  public static String exchange(String host, int port, String request)
      throws IOException, InterruptedException {
    String script = "exec 3<>/dev/tcp/$0/$1 || exit 9; cat >&3; timeout 60 cat <&3";
    Process client =
        command("bash", "-c", script, host, String.valueOf(port))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (OutputStream input = client.getOutputStream()) {
      input.write(request.getBytes(ISO_8859_1));
    }
    String answer = new String(client.getInputStream().readAllBytes(), ISO_8859_1);
    return switch (client.waitFor()) {
      case 9 -> throw new IOException("nobody listens at " + host + ":" + port);
      case 124 -> throw new IOException("port " + port + " kept the connection after: " + answer);
      default -> answer;
    };
  }

  private static ProcessBuilder asOther(String... words) {
    List<String> all =
        new ArrayList<>(List.of("setpriv", "--reuid=" + UID, "--regid=" + UID, "--clear-groups"));
    all.addAll(List.of(words));
    return new ProcessBuilder(all).directory(new File("/"));
  }

  private static boolean isAvailable() {
    try {
      return asOther("true").start().onExit().join().exitValue() == 0;
    } catch (IOException noSetpriv) {
      return false;
    }
  }
}
