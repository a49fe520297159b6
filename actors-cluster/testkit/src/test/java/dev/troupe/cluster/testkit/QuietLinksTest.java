package dev.troupe.cluster.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(120)
@Tag("cluster")
class QuietLinksTest {
  @Test
  void aCrashLogsNoErrorAndNothingAboutItsConnectionsButAnApplicationsStreamWarns() {
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    root.addAppender(log);
    try (TroupeCluster cluster = TroupeCluster.ofVoters(2).start()) {
      Source.single("the application's element")
          .log("orders")
          .addAttributes(Attributes.createLogLevels(Attributes.logLevelWarning()))
          .run(cluster.system("n1"))
          .toCompletableFuture()
          .join();
      cluster.crash("n2");
    } finally {
      root.detachAppender(log);
    }
    assertThat(log.list)
        .anyMatch(it -> it.getFormattedMessage().contains("the application's element"))
        .noneMatch(it -> it.getLevel().equals(Level.ERROR))
        .noneMatch(it -> it.getFormattedMessage().contains("outbound connection"));
  }
}
