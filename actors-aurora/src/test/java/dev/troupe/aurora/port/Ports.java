package dev.troupe.aurora.port;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.port.ClientPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.slf4j.LoggerFactory;

/** What the tests of both ports need. */
public final class Ports {
  public static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();
  public static final String PASSWORD = "correct-horse";

  /** An endless statement. */
  public static final String ENDLESS =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";

  private Ports() {}

  public static PortSettings settings(String changes) {
    return PortSettings.of(
        ConfigFactory.parseString(PortSettings.SECTION + " {" + changes + "\n}")
            .withFallback(ConfigFactory.defaultReference()));
  }

  /** Settings for TLS and a password, whose file is as an editor of Windows saves it. */
  public static String secured(Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "\uFEFF" + PASSWORD + "\r\n");
    return "certificate = \"%s/localhost.pem\", key = \"%s/ec.key\", password-file = \"%s\""
        .formatted(PEM, PEM, file);
  }

  /** The same bytes with a few of them changed, dropped, repeated or cut off. */
  public static byte[] damaged(byte[] whole, Random random) {
    byte[] bytes = whole.clone();
    for (int harm = 1 + random.nextInt(3); harm > 0 && bytes.length > 0; harm--) {
      int at = random.nextInt(bytes.length);
      switch (random.nextInt(8)) {
        case 0 -> bytes = Arrays.copyOf(bytes, at);
        case 1 -> {
          int from = random.nextInt(bytes.length);
          byte[] spliced = Arrays.copyOf(bytes, at + bytes.length - from);
          System.arraycopy(bytes, from, spliced, at, bytes.length - from);
          bytes = spliced;
        }
        case 2 -> bytes[at] = 0;
        case 3 -> bytes[at] = -1;
        case 4 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        case 5 -> bytes[at] = bytes[random.nextInt(bytes.length)];
        default -> bytes[at] = (byte) random.nextInt(128);
      }
    }
    return bytes;
  }

  /** Hears of each connection that has ended by an exception which no code expected. */
  public static final class Surprises implements AutoCloseable {
    private final Logger log = (Logger) LoggerFactory.getLogger(ClientPort.class);
    private final ListAppender<ILoggingEvent> heard = new ListAppender<>();

    public Surprises() {
      heard.start();
      log.addAppender(heard);
    }

    public List<String> all() {
      synchronized (heard) {
        return heard.list.stream()
            .filter(it -> it.getThrowableProxy() != null)
            .map(it -> it.getThrowableProxy().getClassName())
            .toList();
      }
    }

    @Override
    public void close() {
      log.detachAppender(heard);
    }
  }
}
