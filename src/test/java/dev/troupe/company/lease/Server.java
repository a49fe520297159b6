package dev.troupe.company.lease;

import static java.lang.Boolean.parseBoolean;
import static java.lang.Long.parseLong;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Where nodes reach the resource and report their views. A request is a line with a process, a verb
 * and its arguments; the reply is a number.
 */
final class Server implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Resource resource;
  private final Views views;

  Server(Resource resource, Views views) throws IOException {
    this.resource = resource;
    this.views = views;
    threads.execute(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        threads.execute(() -> serve(socket));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      var out = new DataOutputStream(socket.getOutputStream());
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.writeLong(answer(line.split(" ")));
      }
    } catch (IOException | InterruptedException ended) {
      // The node has ended, or the test.
    }
  }

  private long answer(String[] words) throws InterruptedException {
    String process = words[0];
    return switch (words[1]) {
      case "read" -> resource.read(process, words[2], parseLong(words[3]));
      case "write" -> resource.write(process, words[2], parseLong(words[3]), parseLong(words[4]));
      case "overlap" -> {
        resource.noteOverlap(String.join(" ", words));
        yield 0;
      }
      case "view" -> {
        Set<String> up = words[2].isEmpty() ? Set.of() : Set.of(words[2].split(","));
        views.add(process, new Views.View(up, parseBoolean(words[3]), parseBoolean(words[4])));
        yield 0;
      }
      default -> throw new IllegalArgumentException(words[1]);
    };
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
