package dev.troupe.aurora.expressions;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the names that PostgreSQL takes for a session's time zone. */
public final class SessionZone {
  private static final Map<String, String> REGIONS =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toMap(it -> it.toUpperCase(Locale.ROOT), it -> it));

  private static final Pattern OFFSET =
      Pattern.compile(
          "(GMT|UTC|INTERVAL)?([-+]?)(0?\\d|1[0-4])(?::([0-5]\\d))?(HOUR(TOMINUTE)?)?|Z|LOCAL|");

  private SessionZone() {}

  /** A number and an interval count eastward, and any other offset westward, as in POSIX. */
  public static Optional<ZoneId> of(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    Matcher offset = OFFSET.matcher(upper);
    if (!offset.matches()) {
      return Optional.ofNullable(REGIONS.get(upper)).map(ZoneId::of).map(ZoneId::normalized);
    } else if (offset.group(3) == null) {
      return Optional.of(ZoneOffset.UTC);
    }
    String minutes = offset.group(4);
    boolean eastward = offset.group(1) == null ? minutes == null : upper.startsWith("INTERVAL");
    int sign = eastward == offset.group(2).equals("-") ? -1 : 1;
    return Optional.of(
        ZoneOffset.ofHoursMinutes(
            sign * Integer.parseInt(offset.group(3)),
            minutes == null ? 0 : sign * Integer.parseInt(minutes)));
  }

  /** The name that {@link #of} and PostgreSQL's drivers read as this zone. */
  public static String name(ZoneId zone) {
    if (zone instanceof ZoneOffset offset) {
      int west = -offset.getTotalSeconds();
      return west == 0 ? "UTC" : "GMT" + ZoneOffset.ofTotalSeconds(west);
    }
    return zone.getId();
  }
}
