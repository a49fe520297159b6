package dev.troupe.gfs.s3.wire;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.DateTime;

/** S3's forms of a time. Listings give whole seconds, so that they agree with the headers. */
public final class Times {
  private Times() {}

  public static String inXml(long millis) {
    return DateTime.create(millis).toIsoDateTimeString() + ".000Z";
  }

  public static String inHeader(long millis) {
    return DateTime.create(millis).toRfc1123DateTimeString();
  }

  /** Empty if it is no date. */
  public static Optional<Instant> ofHeader(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
