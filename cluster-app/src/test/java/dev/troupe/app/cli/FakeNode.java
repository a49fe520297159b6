package dev.troupe.app.cli;

import com.sun.net.httpserver.HttpServer;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/** The outside of a node in a JVM of its own: locks its folder, and says who it is. */
final class FakeNode implements AutoCloseable {

  private final Place place;
  private final Process process;

  private FakeNode(Place place, Process process) {
    this.place = place;
    this.process = process;
  }

  /** Starts it; it answers when this returns. */
  static FakeNode start(Place place) throws IOException {
    return start(place, "");
  }

  /** With more that it says of itself: members of a JSON object, each after a comma. */
  static FakeNode start(Place place, String more) throws IOException {
    return start(place, more, "");
  }

  /** And with what it says of other nodes: JSON objects, separated by commas. */
  static FakeNode start(Place place, String more, String others) throws IOException {
    Files.createDirectories(place.data());
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx32m",
                "-cp",
                ownClasses(),
                FakeNode.class.getName(),
                place.name(),
                place.data().toString(),
                Integer.toString(place.http()),
                place.lockFile().toString(),
                place.portsJson().toString(),
                more,
                others)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    FakeNode node = new FakeNode(place, process);
    if (!"answers".equals(process.inputReader().readLine())) {
      node.close();
      throw new IOException("the node of a test did not start");
    }
    return node;
  }

  /** The process needs no library, and the JDK would search each jar for services. */
  private static String ownClasses() {
    URL folder = FakeNode.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(folder.toString())).toString();
  }

  Place place() {
    return place;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** True once the process has ended; waits a little for the system to say so. */
  boolean hasEnded() throws InterruptedException {
    return process.waitFor(10, TimeUnit.SECONDS);
  }

  long pid() {
    return process.pid();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  /** Arguments: name, folder, HTTP port, file to lock, all ports, more to say, other nodes. */
  public static void main(String[] args) throws IOException {
    FileChannel lock =
        FileChannel.open(Path.of(args[3]), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    lock.lock();
    String status =
        """
        {"name": "%s", "pid": %d, "data": "%s", "ready": true, "ports": %s, "groups": []%s}
        """
            .formatted(args[0], ProcessHandle.current().pid(), args[1], args[4], args[5]);
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[2]));
    HttpServer server = HttpServer.create(address, 0);
    answer(server, "/status", status);
    answer(server, "/nodes", "{\"nodes\": [%s, %s]}".formatted(status, args[6]));
    server.start();
    System.out.println("answers");
  }

  private static void answer(HttpServer server, String path, String text) {
    byte[] answer = text.getBytes(StandardCharsets.UTF_8);
    server.createContext(
        path,
        exchange -> {
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
  }
}
