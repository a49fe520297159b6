package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.testkit.sim.StateDiagram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The README draws exactly the transitions that real coordinators log in the simulation. */
@Isolated("it listens to a logger of the whole JVM")
class StateDiagramTest {
  private static final Pattern TRANSITION = Pattern.compile("job \\S+ goes from (\\w+) to (\\w+)");
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Set<String> seen = new TreeSet<>();
  private final Logger log = (Logger) LoggerFactory.getLogger("dev.troupe.mapreduce.Coordinator");
  private final AppenderBase<ILoggingEvent> listener =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          Matcher line = TRANSITION.matcher(event.getFormattedMessage());
          if (line.matches()) {
            seen.add(line.group(1) + " --> " + line.group(2));
          }
        }
      };

  @TempDir Path disks;

  @BeforeEach
  void listen() {
    listener.start();
    log.addAppender(listener);
    log.setAdditive(false);
    log.setLevel(Level.DEBUG);
  }

  @AfterEach
  void stopListening() {
    log.setLevel(null);
    log.setAdditive(true);
    log.detachAppender(listener);
  }

  @Test
  void eachTransitionIsDrawnAndEachArrowIsTaken() throws Exception {
    Set<String> drawn = StateDiagram.arrows(Path.of("../README.md"), "A job at its coordinator");
    runWithoutInputIntoAFolderThatAppears();
    runMapOnlyWithoutInput();
    // Few seeds take all the other arrows in one run, as this one does.
    for (long seed = 3; seed <= 80 && !seen.containsAll(drawn); seed++) {
      MapReduceSimulationTest.run(seed);
    }

    assertThat(seen).containsExactlyInAnyOrderElementsOf(drawn);
  }

  private void runMapOnlyWithoutInput() {
    try (OneOwner jobs = new OneOwner(disks, "StateDiagramTest")) {
      jobs.world.store.put("/empty", new byte[0]);
      JobSpec spec =
          JobBuilder.describe(
              new Places(),
              List.of("/empty"),
              "/out",
              Map.of("job.reducers", "0"),
              Optional.empty());
      jobs.ask(client -> client.submit("job", spec));
      assertThat(jobs.awaitEnd("job", LIMIT).phase()).isEqualTo(JobPhase.DONE);
      assertThat(jobs.world.store.exists("/out")).isTrue();
    }
  }

  /** No seed has an empty input, or takes a job's output folder. */
  private void runWithoutInputIntoAFolderThatAppears() {
    try (OneOwner jobs = new OneOwner(disks, "StateDiagramTest")) {
      jobs.world.store.put("/empty", new byte[0]);
      jobs.ask(client -> client.submit("job", OneOwner.spec("/empty", "/out")));
      jobs.world.store.put("/out/precious", new byte[1]);
      assertThat(jobs.awaitEnd("job", LIMIT).error()).contains("cannot be put in its place");
    }
  }
}
