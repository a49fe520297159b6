package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.troupe.testkit.sim.StateDiagram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The README draws exactly the transitions that the real actors log in the simulation. */
@Isolated("it listens to a logger of the whole JVM")
class StateDiagramsTest {
  private static final Path README = Path.of("../README.md");
  private static final Pattern TRANSITION =
      Pattern.compile("(the lock server|a lease|lock \\w+) goes from (\\w+) to (\\w+)");

  private final Set<String> ofServer = new TreeSet<>();
  private final Set<String> ofLeases = new TreeSet<>();
  private final Set<String> ofLocks = new TreeSet<>();
  private final Logger log = (Logger) LoggerFactory.getLogger("dev.troupe.frangipani.lock");
  private final AppenderBase<ILoggingEvent> listener =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          Matcher line = TRANSITION.matcher(event.getFormattedMessage());
          if (line.matches()) {
            Set<String> seen =
                switch (line.group(1)) {
                  case "the lock server" -> ofServer;
                  case "a lease" -> ofLeases;
                  default -> ofLocks;
                };
            seen.add(line.group(2) + " --> " + line.group(3));
          }
        }
      };

  @BeforeEach
  void listen() {
    listener.start();
    log.addAppender(listener);
    log.setAdditive(false);
    log.setLevel(Level.TRACE);
  }

  @AfterEach
  void stopListening() {
    log.setLevel(null);
    log.setAdditive(true);
    log.detachAppender(listener);
  }

  @Test
  void eachTransitionIsDrawnAndEachArrowIsTaken() throws IOException {
    Set<String> drawnForServer = StateDiagram.arrows(README, "The lock server");
    Set<String> drawnForLeases = StateDiagram.arrows(README, "A lease at a workstation");
    Set<String> drawnForLocks = StateDiagram.arrows(README, "A lock at a clerk");
    // Few seeds take the rarest arrows, so those that are known to do so come first.
    LongStream seeds = LongStream.concat(LongStream.of(33, 1), LongStream.rangeClosed(30, 102));
    for (long seed : seeds.distinct().toArray()) {
      FrangipaniSimulationTest.SIMULATION.run(seed);
      if (ofServer.containsAll(drawnForServer)
          && ofLocks.containsAll(drawnForLocks)
          && ofLeases.containsAll(drawnForLeases)) {
        break;
      }
    }

    assertThat(ofServer).containsExactlyInAnyOrderElementsOf(drawnForServer);
    assertThat(ofLeases).containsExactlyInAnyOrderElementsOf(drawnForLeases);
    assertThat(ofLocks).containsExactlyInAnyOrderElementsOf(drawnForLocks);
  }
}
