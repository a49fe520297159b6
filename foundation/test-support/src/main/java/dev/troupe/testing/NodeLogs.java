package dev.troupe.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.slf4j.LoggerFactory;

/** The last lines that nodes have logged, in this JVM and in the files that fixtures name. */
public final class NodeLogs {
  private static final int LINES = 30;
  private static final int TAIL_BYTES = 16 << 10;

  private static final Set<Path> FILES = new CopyOnWriteArraySet<>();
  private static final LastLines IN_THIS_JVM = new LastLines();

  private NodeLogs() {}

  /** Shows these files in failures, until {@link #forget}. They need not exist yet. */
  public static void watch(List<Path> files) {
    FILES.addAll(files);
  }

  public static void forget(List<Path> files) {
    FILES.removeAll(files);
  }

  /** Called at each wait, because a node that starts may reset Logback. */
  static synchronized void listen() {
    if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
        && !root.isAttached(IN_THIS_JVM)) {
      IN_THIS_JVM.setContext(root.getLoggerContext());
      IN_THIS_JVM.start();
      root.addAppender(IN_THIS_JVM);
    }
  }

  /** To be appended to the message of a failure. */
  public static String recent() {
    StringBuilder all = new StringBuilder(section("this JVM", IN_THIS_JVM.lines()));
    FILES.forEach(file -> all.append(section(file.toString(), tail(file))));
    return all.toString();
  }

  private static String section(String source, List<String> lines) {
    return lines.isEmpty() ? "" : "\n--- log of " + source + "\n" + String.join("\n", lines);
  }

  private static List<String> tail(Path file) {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      long length = in.length();
      byte[] end = new byte[(int) Math.min(length, TAIL_BYTES)];
      in.seek(length - end.length);
      in.readFully(end);
      List<String> lines = new String(end, UTF_8).lines().toList();
      return lines.subList(Math.max(0, lines.size() - LINES), lines.size());
    } catch (IOException neverStarted) {
      return List.of();
    }
  }

  /** Keeps text and not events, whose arguments would keep ended nodes in the heap. */
  private static final class LastLines extends AppenderBase<ILoggingEvent> {
    private final Deque<String> lines = new ArrayDeque<>();

    @Override
    protected synchronized void append(ILoggingEvent event) {
      if (lines.size() == LINES) {
        lines.removeFirst();
      }
      String node = event.getMDCPropertyMap().getOrDefault("pekkoAddress", event.getThreadName());
      lines.add(
          event.getInstant()
              + " "
              + event.getLevel()
              + " "
              + node
              + " "
              + event.getFormattedMessage());
    }

    synchronized List<String> lines() {
      return List.copyOf(lines);
    }
  }
}
