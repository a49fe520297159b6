package dev.troupe.testkit.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import org.apache.pekko.annotation.InternalApi;

/** Serves and ends the test kit's sockets. */
@InternalApi
public final class Sockets {
  private Sockets() {}

  /** Starts a thread that may block on a socket without keeping the JVM alive. */
  public static Thread daemon(Runnable body, String name) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Ends a connection at once, so that the other side sees a reset. */
  public static void reset(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
      socket.close();
    } catch (IOException alreadyGone) {
      // That is what was wanted.
    }
  }

  /** Closes a socket; a failure is unchecked. */
  public static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
