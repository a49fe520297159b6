package dev.troupe.company.lease;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.StringJoiner;
import org.apache.pekko.actor.typed.ActorSystem;

/** From an actor to the test's {@link Server}. No fault cuts it. */
record Connection(String process, Socket socket) {
  private static final int LIMIT_MILLIS = 300_000;

  static Connection of(ActorSystem<?> system) {
    Config test = system.settings().config().getConfig("test");
    try {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), test.getInt("port"));
      socket.setSoTimeout(LIMIT_MILLIS);
      return new Connection(test.getString("process"), socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  long ask(Object... words) {
    StringJoiner line = new StringJoiner(" ", process + " ", "\n");
    for (Object word : words) {
      line.add(word.toString());
    }
    try {
      socket.getOutputStream().write(line.toString().getBytes(UTF_8));
      return new DataInputStream(socket.getInputStream()).readLong();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void close() throws IOException {
    socket.close();
  }
}
