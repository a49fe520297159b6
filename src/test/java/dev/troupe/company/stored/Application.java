package dev.troupe.company.stored;

import static dev.troupe.company.stored.BoxOffice.DECIDED;
import static dev.troupe.company.stored.BoxOffice.UNDECIDED;
import static dev.troupe.company.stored.Subject.EARLY;
import static dev.troupe.company.stored.Subject.LATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.company.Cli;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.FreePorts;
import dev.troupe.tx.TxId;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The folder of {@link BoxOffice}, with what only an application stores: timers and entities. */
final class Application {
  static final int FIRST_FORMAT = 6;

  private static final String FOLDER = "application";
  private static final String IN_DOUBT = "clients/sale-in-doubt";

  private Application() {}

  /** Runs the application on the release's jars. */
  static void write(Node node) throws IOException {
    Release release = node.release().orElseThrow();
    Path jar = node.scratch("office.jar");
    release.compile(BoxOffice.class, jar);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", jar + File.pathSeparator + release.classPath()));
    command.addAll(List.of(BoxOffice.class.getName(), "" + node.top().resolve(FOLDER)));
    command.addAll(List.of("" + FreePorts.one(), "" + node.top().resolve(IN_DOUBT), EARLY, LATE));
    Cli.start(new ProcessBuilder(command)).await().expect(0);
  }

  /** Opens the folder below an unpacked archive, writes to it, and opens it again. */
  static void check(Path top) throws Exception {
    Instant written = Files.getLastModifiedTime(top.resolve(IN_DOUBT)).toInstant();
    assumeTrue(
        Instant.now().isAfter(written), "timers cannot fire: the clock is before " + written);
    int port = FreePorts.one();
    try (BoxOffice office = new BoxOffice(top.resolve(FOLDER), port)) {
      TxId decided = TxId.parse(Files.readString(top.resolve(IN_DOUBT)));
      assertThat(office.recover(decided)).isEqualTo(decided);
      check(office, EARLY, LATE, DECIDED);
      assertThat(office.buyers(UNDECIDED)).containsExactly("", "");
      office.sell(UNDECIDED);
    }
    try (BoxOffice office = new BoxOffice(top.resolve(FOLDER), port)) {
      check(office, EARLY, LATE, DECIDED, UNDECIDED);
      checkListAndDeletion(office);
    }
  }

  private static void checkListAndDeletion(BoxOffice office) {
    var seats = office.seats();
    Await.until(
        "the cluster version rises",
        () -> ClusterVersion.get(office.system()).whyBehind().isEmpty());
    assertThat(seats.ids("", 9).toCompletableFuture().join().items())
        .containsExactlyInAnyOrder(EARLY, LATE, DECIDED, UNDECIDED);

    office.node().transactions().run(tx -> seats.delete(tx, EARLY)).toCompletableFuture().join();

    assertThat(seats.ids("", 9).toCompletableFuture().join().items())
        .containsExactlyInAnyOrder(LATE, DECIDED, UNDECIDED);
  }

  /** The single timers fell due while the archive lay on disk, and the repeating one goes on. */
  private static void check(BoxOffice office, String... sold) throws Exception {
    long ticks = office.alarms().ticks();
    Await.until("the repeating timer fires", () -> office.alarms().ticks() > ticks);
    assertThat(office.alarms().fired()).containsExactly(EARLY, LATE);
    for (String seat : sold) {
      assertThat(office.buyers(seat)).containsExactly(seat, seat);
    }
  }
}
