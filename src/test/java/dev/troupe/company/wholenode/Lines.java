package dev.troupe.company.wholenode;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Predicate;

/** One request to a port that answers in lines. */
final class Lines {
  private Lines() {}

  /** Returns the first line of the answer that is wanted. */
  static String ask(int port, String request, Predicate<String> wanted) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1))
          .lines()
          .filter(wanted)
          .findFirst()
          .orElseThrow(EOFException::new);
    }
  }
}
