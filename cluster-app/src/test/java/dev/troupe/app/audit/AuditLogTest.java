package dev.troupe.app.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
  private static final AuditSettings SMALL = new AuditSettings(3, AuditLine.MAX_BYTES);
  private static final Origin ANN = new Origin("ann--0123abcd", "S3", "10.0.0.9");

  @TempDir private Path top;
  private long millis;

  private LineFiles files(String node, String kind) {
    return new LineFiles(top.resolve(node), kind, SMALL);
  }

  private AuditWriter writer(String node, String kind) {
    return new AuditWriter(
        files(node, kind), node, () -> Instant.ofEpochMilli(++millis), Optional.of(sync -> {}));
  }

  private static AuditEvent deletion(String path) {
    return AuditEvent.folderDeleted(ANN, "gfs", path);
  }

  private AuditReader reader(long since, long until, String... nodes) throws IOException {
    AuditReader.Pages pages =
        (node, kind, file, offset) ->
            AuditLog.page(files(node, kind), 0, new AuditLog.Read(null, kind, file, offset, since));
    return new AuditReader(
        List.of(nodes), pages, Instant.ofEpochMilli(since), Instant.ofEpochMilli(until));
  }

  private static List<String> values(AuditReader reader, String field) throws IOException {
    List<String> all = new ArrayList<>();
    for (List<String> lines = reader.next(); !lines.isEmpty(); lines = reader.next()) {
      for (String line : lines) {
        all.add(Json.MAPPER.readTree(line).path(field).asText());
      }
    }
    return all;
  }

  @Test
  void linesThatDoNotWaitForTheDiskShareOneSyncSoonAfter() {
    List<Runnable> syncs = new ArrayList<>();
    AuditWriter writer =
        new AuditWriter(files("n1", "work"), "n1", () -> Instant.EPOCH, Optional.of(syncs::add));
    writer.write(deletion("/a"));
    writer.write(deletion("/b"));
    assertThat(syncs).hasSize(1);
    syncs.remove(0).run();
    writer.write(deletion("/c"));
    assertThat(syncs).hasSize(1);
  }

  @Test
  void aLineSaysWhoWhenAndFromWhere() {
    assertThat(
            new String(
                AuditLine.of(Instant.EPOCH, "n1", deletion("/a\n\"\u202e/").with("user", "eve")),
                UTF_8))
        .isEqualTo(
            """
            {"time":"1970-01-01T00:00:00.000Z","node":"n1","action":"folder-delete","user":"ann",\
            "userId":"ann--0123abcd","via":"s3","from":"10.0.0.9","system":"gfs",\
            "path":"/a\\n\\"\\u202E","outcome":"done"}
            """);
  }

  @Test
  void anyTextGivesOneBoundedLineOfAscii() throws IOException {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      random
          .ints(1 << random.nextInt(15), 0, random.nextBoolean() ? 0x100 : 0x10000)
          .forEach(c -> text.append((char) c));
      List<String> many = Collections.nCopies(random.nextInt(1_000), text.toString());
      byte[] bytes =
          AuditLine.of(
              Instant.EPOCH,
              "n1",
              deletion("/").with("path", text.toString()).with("inputs", many));
      String line = new String(bytes, UTF_8);
      assertThat(bytes.length).as("seed %d", seed).isLessThan(AuditLine.MAX_BYTES);
      assertThat(line).as("seed %d", seed).matches("[ -\\x7f]*\n");
      JsonNode json = Json.MAPPER.readTree(line);
      String path = json.path("path").asText();
      assertThat(UTF_8.newEncoder().canEncode(path)).as("seed %d", seed).isTrue();
      if (!json.has("cut")) {
        assertThat(path).isEqualTo(new String(text.toString().getBytes(UTF_8), UTF_8));
        assertThat(json.path("inputs")).hasSameSizeAs(many);
      }
    }
  }

  @Test
  void aFloodPushesOutOnlyItsOwnKind() throws IOException {
    writer("n1", "changes").write(AuditEvent.of(Action.USER_ADD, ANN));
    AuditWriter logins = writer("n1", "logins");
    for (int i = 0; i < 3_000; i++) {
      logins.write(AuditEvent.of(Action.LOGIN_REFUSED, ANN));
    }
    try (Stream<Path> all = Files.list(top.resolve("n1"))) {
      assertThat(all)
          .hasSize(1 + SMALL.files())
          .allSatisfy(
              file -> {
                assertThat(Files.size(file)).isLessThanOrEqualTo(SMALL.fileBytes());
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
              });
    }
    assertThat(values(reader(0, 10_000, "n1"), "action"))
        .startsWith("user-add", "login-refused")
        .hasSizeBetween(700, 1_500);
    assertThat(reader(0, 10_000, "n1").problems()).isEmpty();
    assertThat(reader(2_900, 10_000, "n1").problems()).isEmpty();
    assertThat(reader(100, 10_000, "n1").problems())
        .singleElement()
        .asString()
        .startsWith("n1 has dropped the lines of logins-* before 1970-01-01T00:00:0");
  }

  @Test
  void theNodesLinesComeInTheOrderOfTheirTimes() throws IOException {
    List<AuditWriter> writers =
        List.of(writer("n1", "work"), writer("n2", "work"), writer("n2", "changes"));
    Random random = new Random(1);
    List<String> paths = new ArrayList<>();
    for (int i = 1; i <= 1_500; i++) {
      paths.add("/" + i);
      writers.get(random.nextInt(writers.size())).write(deletion("/" + i));
    }
    assertThat(values(reader(0, 10_000, "n1", "n2", "n3"), "path")).isEqualTo(paths);
    assertThat(values(reader(700, 702, "n1", "n2"), "path")).containsExactly("/700", "/701");
  }

  @Test
  void halfALineIsNeverReadAndGoesAtTheNextStart() throws IOException {
    writer("n1", "work").write(deletion("/first"));
    Path file = top.resolve("n1/work-000001.jsonl");
    String whole = Files.readString(file);
    Files.writeString(file, whole + whole.substring(0, 50));
    assertThat(values(reader(0, 10, "n1"), "path")).containsExactly("/first");
    AuditWriter restarted = writer("n1", "work");
    assertThat(Files.readString(file)).isEqualTo(whole);

    restarted.write(deletion("/second"));
    Files.writeString(file, "\0".repeat(100_000) + "\n" + Files.readString(file));
    AuditReader damaged = reader(0, 10, "n1");
    assertThat(values(damaged, "path")).containsExactly("/first", "/second");
    assertThat(damaged.problems()).containsExactly("n1 has damaged lines in its files work-*");
  }

  @Test
  void linesWaitForTheDiskAndThoseBeyondTheBoundAreCounted() throws IOException {
    Path obstacle = Files.createFile(top.resolve("n1"));
    LineFiles roomy = new LineFiles(obstacle, "work", new AuditSettings(2, 4 << 20));
    AuditWriter writer = new AuditWriter(roomy, "n1", () -> Instant.EPOCH, Optional.of(sync -> {}));
    AuditEvent event = deletion("/a".repeat(2_000));
    for (int i = 0; i < 300; i++) {
      writer.write(event);
    }
    assertThat(writer.flush()).isEqualTo(300);
    Files.delete(obstacle);
    assertThat(writer.flush()).isZero();
    int held = AuditWriter.MAX_HELD_BYTES / AuditLine.of(Instant.EPOCH, "n1", event).length;
    assertThat(values(reader(0, 10, "n1"), "lines"))
        .hasSize(held + 1)
        .endsWith(String.valueOf(300 - held));
  }

  @Test
  void aRequestThatIsGivenUpGetsALineAndARefusalNone() {
    Audit audit = new Audit();
    List<AuditEvent> lines = new ArrayList<>();
    audit.writeTo(lines::add);
    CompletableFuture<String> work = new CompletableFuture<>();
    Predicate<Throwable> refusal = IllegalArgumentException.class::isInstance;
    audit.recordAfter(work, deletion("/left"), refusal).cancel(false);
    assertThat(work).isCancelled();
    assertThat(
            audit.recordAfter(
                CompletableFuture.failedFuture(new IllegalArgumentException()),
                deletion("/no"),
                refusal))
        .isCompletedExceptionally();
    assertThat(lines).containsExactly(deletion("/left").with("outcome", "unknown"));
  }
}
