package dev.troupe.company;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;

/** One connection to a node's memcached port, in text, for values without line ends. */
public final class MemcachedClient implements AutoCloseable {
  private final Socket socket;
  private final BufferedReader in;

  MemcachedClient(TestCluster cluster, int node) throws IOException {
    this(cluster.node(node).at("/ports/memcached").asInt());
  }

  public MemcachedClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(120_000);
    socket.setTcpNoDelay(true);
    in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
  }

  void send(String command) throws IOException {
    socket.getOutputStream().write((command + "\r\n").getBytes(ISO_8859_1));
  }

  public String ask(String command) throws IOException {
    send(command);
    return in.readLine();
  }

  public String set(String key, String value) throws IOException {
    return ask("set " + key + " 0 0 " + value.length() + "\r\n" + value);
  }

  public String get(String key) throws IOException {
    send("get " + key);
    return value();
  }

  /** The answer to a get: the value, or else the line that came in its place. */
  String value() throws IOException {
    String first = in.readLine();
    if (!first.startsWith("VALUE ")) {
      return first;
    }
    String value = in.readLine();
    String end = in.readLine();
    return end.equals("END") ? value : end;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
