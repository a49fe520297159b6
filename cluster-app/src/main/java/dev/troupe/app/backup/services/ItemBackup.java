package dev.troupe.app.backup.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.Clients;
import dev.troupe.app.backup.GzipFile;
import dev.troupe.app.backup.Report;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.backup.ServiceBackup;
import dev.troupe.app.craq.ChainsClient;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Waits;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.routes.RouteSecret;
import dev.troupe.app.status.KnownCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.io.function.IOConsumer;

/**
 * The items of the chains, in one gzip file: a magic number, the time, each page of a node's route
 * {@code /items} behind its length, and a length of 0.
 */
final class ItemBackup implements ServiceBackup.Data {
  private static final long MAGIC = 0x54_52_43_52_41_51_00_01L; // TRCRAQ, version 1
  private static final int MAX_PAGE_BYTES = 4 << 20;

  /** How long a request is repeated; it outlasts the pause after a failure. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final Path file;
  private final Screen screen;
  private long items;
  private long bytes;

  /** For one run. */
  ItemBackup(Path file, Selection unused, Clients clients) {
    this.file = file;
    this.screen = clients.screen();
  }

  @Override
  public Report save(KnownCluster cluster) throws IOException {
    Place node = ChainsClient.node(cluster.places());
    int chains = ChainsClient.ask(cluster.places(), "").path("chains").size();
    if (chains == 0) {
      throw new CommandFailure(
          ExitCode.DEGRADED,
          "craq: the chains are not founded yet; try again when `troupe chains` shows them");
    }
    HttpClient http = NodeRoutes.client(node);
    Instant began = Instant.ofEpochMilli(System.currentTimeMillis());
    GzipFile.write(
        file,
        /* compressed= */ true,
        raw -> {
          DataOutputStream out = new DataOutputStream(raw);
          out.writeLong(MAGIC);
          out.writeLong(began.toEpochMilli());
          for (int chain = 0; chain < chains; chain++) {
            for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
              var page = send(http, request(node, "?chain=" + chain + after.get()));
              out.writeInt(page.body().length);
              out.write(page.body());
              count(page.body());
              after = page.headers().firstValue("Next").map(key -> "&after=" + key);
            }
          }
          out.writeInt(0);
        });
    return report(began, bytes);
  }

  @Override
  public Report check() {
    try {
      return report(read(page -> {}), 0);
    } catch (IOException e) {
      throw CommandFailure.failed(file + " is damaged: " + e, e);
    }
  }

  @Override
  public void requireFree(KnownCluster cluster) {
    var unused = secret(ChainsClient.node(cluster.places())); // before any service is written
    for (JsonNode chain : ChainsClient.ask(cluster.places(), "").path("chains")) {
      if (chain.path("items").asLong() > 0) {
        throw CommandFailure.failed(
            "craq has items; nothing was written. Restore into empty chains, or add --resume to keep these items");
      }
    }
  }

  /** A key that has an item keeps it. */
  @Override
  public Report restore(KnownCluster cluster, boolean resume, RestoreRun run) throws IOException {
    Place node = ChainsClient.node(cluster.places());
    HttpClient http = NodeRoutes.client(node);
    Instant taken =
        read(
            page ->
                send(http, request(node, "").POST(HttpRequest.BodyPublishers.ofByteArray(page))));
    return report(taken, bytes);
  }

  private Instant read(IOConsumer<byte[]> pages) throws IOException {
    try (DataInputStream in = new DataInputStream(GzipFile.open(file))) {
      if (in.readLong() != MAGIC) {
        throw new IOException("no backup of items, or one of a later version");
      }
      Instant taken = Instant.ofEpochMilli(in.readLong());
      for (int length = in.readInt(); length != 0; length = in.readInt()) {
        if (length < Integer.BYTES || length > MAX_PAGE_BYTES) {
          throw new IOException("a page of " + length + " bytes");
        }
        byte[] page = new byte[length];
        in.readFully(page);
        pages.accept(page);
        count(page);
      }
      if (in.read() >= 0) { // the end makes gzip compare its checksum
        throw new IOException("bytes behind the last page");
      }
      return taken;
    }
  }

  private void count(byte[] page) {
    items += ByteBuffer.wrap(page).getInt();
    bytes += page.length;
    String text = String.format(Locale.ROOT, "craq: %,d items", items);
    screen.progress(text, text);
  }

  private Report report(Instant taken, long copied) {
    screen.clear();
    return new Report(taken, items, bytes, copied);
  }

  private static HttpRequest.Builder request(Place node, String query) throws IOException {
    HttpRequest.Builder request = NodeRoutes.request(node, "/items" + query).timeout(LIMIT);
    secret(node).ifPresent(secret -> request.header(RouteSecret.HEADER, secret));
    return request;
  }

  private static Optional<String> secret(Place node) {
    return new RouteSecret(node.data(), "craq").read();
  }

  private static HttpResponse<byte[]> send(HttpClient http, HttpRequest.Builder request) {
    long end = System.nanoTime() + LIMIT.toNanos();
    try {
      while (true) {
        var answer = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        if (answer.statusCode() == 200) {
          return answer;
        } else if (answer.statusCode() != 503
            || System.nanoTime() - end > 0
            || !Waits.pause(Duration.ofMillis(200))) {
          throw CommandFailure.failed("craq: " + new String(answer.body(), UTF_8));
        }
      }
    } catch (IOException e) {
      throw CommandFailure.failed("craq: the node does not answer: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommandFailure.failed("interrupted", e);
    }
  }
}
