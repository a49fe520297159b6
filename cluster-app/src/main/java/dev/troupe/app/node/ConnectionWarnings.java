package dev.troupe.app.node;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Thins out Pekko's warnings of a failed connection, which repeat while a node is down. */
public final class ConnectionWarnings extends Filter<ILoggingEvent> {
  private static final String LOGGER = "org.apache.pekko.stream.Materializer";
  private static final long PAUSE_MILLIS = Duration.ofMinutes(5).toMillis();
  private static final int MAX = 1000;

  /** By text, when it was last written. */
  private final Map<String, Long> written = new HashMap<>();

  @Override
  public FilterReply decide(ILoggingEvent event) {
    boolean repeats =
        event.getLoggerName().equals(LOGGER)
            && isRepetition(event.getFormattedMessage(), event.getTimeStamp());
    return repeats ? FilterReply.DENY : FilterReply.NEUTRAL;
  }

  synchronized boolean isRepetition(String text, long millis) {
    if (text == null || !text.startsWith("[outbound connection to")) {
      return false;
    }
    written.values().removeIf(at -> Math.abs(millis - at) >= PAUSE_MILLIS);
    return written.size() < MAX
        ? written.putIfAbsent(text, millis) != null
        : written.containsKey(text);
  }
}
