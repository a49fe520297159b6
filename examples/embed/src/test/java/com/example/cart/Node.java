package com.example.cart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The application in a JVM of its own, seen through its HTTP port and its log. */
final class Node implements AutoCloseable {
  private static final Pattern SERVES = Pattern.compile("Carts at (\\S+)");
  private static final Pattern LEADS = Pattern.compile("is LEADER in term (\\d+)");
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Process process;
  private final CompletableFuture<URI> address = new CompletableFuture<>();

  @SuppressWarnings("JdkObsolete") // one thread appends while another reads
  private final StringBuffer log = new StringBuffer();

  Node(Path dir, List<String> settings) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-Djava.io.tmpdir=" + dir, "-Dcart.http-port=0"));
    command.addAll(settings);
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), CartServer.class.getName()));
    process = new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true).start();
    new Thread(this::readLog).start();
  }

  private void readLog() {
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        log.append(line + "\n");
        Matcher serves = SERVES.matcher(line);
        if (serves.find()) {
          address.complete(URI.create(serves.group(1)));
        }
      }
    } catch (IOException e) {
      log.append(e);
    }
    address.completeExceptionally(new IOException("the node ended before it served:\n" + log));
  }

  void awaitStart() throws Exception {
    address.get();
  }

  /** The last term that this node has led, or 0. */
  long termLed() {
    return LEADS
        .matcher(log.toString())
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .max()
        .orElse(0);
  }

  HttpResponse<String> send(String method, String path) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(address.get().resolve(path));
    request.method(method, HttpRequest.BodyPublishers.noBody());
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** The cart in the answer to a request that must succeed. */
  Map<String, Integer> cart(String method, String path) throws Exception {
    HttpResponse<String> response = send(method, path);
    assertEquals(200, response.statusCode(), () -> response.body() + log);
    return JSON.readValue(response.body(), new TypeReference<>() {});
  }

  /** Sends SIGKILL. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
