package dev.troupe.gfs;

import java.util.Locale;
import org.apache.pekko.annotation.InternalApi;

/** What was asked of the file system was not done; the message says what, and why. */
public final class GfsException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** A path that is longer is shortened in the message. */
  private static final int MOST_SHOWN = 300;

  private final Refusal why;
  private final String path;
  private final boolean chunkLost;

  /**
   * @param why the kind of refusal
   * @param path what the request was about
   * @param text the reason, for people; the message names the path too
   */
  public GfsException(Refusal why, String path, String text) {
    this(why, path, text, false);
  }

  private GfsException(Refusal why, String path, String text, boolean chunkLost) {
    super(message(path, text));
    this.chunkLost = chunkLost;
    this.why = why;
    this.path = path;
  }

  @InternalApi
  public static GfsException ofLostChunk(String path, String text) {
    return new GfsException(Refusal.FAILED, path, text, true);
  }

  /** It neither fills a terminal nor gives it orders, whatever the path is. */
  private static String message(String given, String text) {
    String path = given.replaceAll("\\p{Cntrl}", "?");
    if (path.length() > MOST_SHOWN) {
      String begin = path.substring(0, MOST_SHOWN / 2);
      return String.format(
          Locale.ROOT,
          "%s... (%,d characters): %s",
          begin,
          path.length(),
          text.replace(path, "it"));
    }
    return text.contains(path) && path.length() > 1 ? text : path + ": " + text;
  }

  /** The kind of refusal, for programs. */
  public Refusal why() {
    return why;
  }

  /** Whether a read has met a lost chunk: it fails in the same way until a holder is back. */
  public boolean isChunkLost() {
    return chunkLost;
  }

  /** The file or folder that the request was about. */
  public String path() {
    return path;
  }
}
