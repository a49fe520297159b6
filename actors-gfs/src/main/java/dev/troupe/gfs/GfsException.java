package dev.troupe.gfs;

import dev.troupe.gfs.common.RefusalTexts;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.apache.pekko.annotation.InternalApi;

/** What was asked of the file system was not done; the message says what, and why. */
public final class GfsException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** A path that is longer is shortened in the message. */
  private static final int MAX_SHOWN = 300;

  private final Refusal why;
  private final String path;
  private final boolean chunkLost;
  private final boolean denied;

  /**
   * @param why the kind of refusal
   * @param path what the request was about
   * @param text the reason, for people; the message names the path too
   */
  public GfsException(Refusal why, String path, String text) {
    this(
        new Parts(
            why,
            path,
            message(path, text),
            false,
            why == Refusal.BAD_REQUEST && text.contains(RefusalTexts.DENIED)));
  }

  /** A failure as it travels to another process. */
  @InternalApi
  public record Parts(
      Refusal why, String path, String message, boolean chunkLost, boolean denied) {}

  @InternalApi
  public GfsException(Parts parts) {
    super(parts.message());
    this.why = parts.why();
    this.path = parts.path();
    this.chunkLost = parts.chunkLost();
    this.denied = parts.denied();
  }

  @InternalApi
  public Parts parts() {
    return new Parts(why, path, getMessage(), chunkLost, denied);
  }

  @InternalApi
  public static GfsException ofLostChunk(String path, String text) {
    return new GfsException(new Parts(Refusal.FAILED, path, message(path, text), true, false));
  }

  /** A user lacks the right. */
  @InternalApi
  public static GfsException ofDenial(String path, String text) {
    return new GfsException(new Parts(Refusal.BAD_REQUEST, path, message(path, text), false, true));
  }

  /** Whether this failure, or one of its causes, is {@link #ofDenial a denial}. */
  @InternalApi
  public static boolean isDenial(Throwable failure) {
    return failure instanceof GfsException refused
        ? refused.denied
        : failure != null && isDenial(failure.getCause());
  }

  /** Whether this failure, or one of its causes, has an {@link #exceededQuota}. */
  @InternalApi
  public static boolean isOverQuota(Throwable failure) {
    return failure instanceof GfsException refused
        ? refused.exceededQuota().isPresent()
        : failure != null && isOverQuota(failure.getCause());
  }

  /** The failure of a stage, without the {@link CompletionException}s around it. */
  @InternalApi
  public static Throwable unwrapped(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? unwrapped(failure.getCause())
        : failure;
  }

  /** It neither fills a terminal nor gives it orders, whatever the path is. */
  private static String message(String given, String text) {
    String path = given.replaceAll("\\p{Cntrl}", "?");
    if (path.length() > MAX_SHOWN) {
      String begin = path.substring(0, MAX_SHOWN / 2);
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

  /** Which limit of a {@link Quota} is the cause of a {@link Refusal#NO_ROOM}, if any. */
  public Optional<Quota.Limit> exceededQuota() {
    if (why == Refusal.NO_ROOM && getMessage().contains(RefusalTexts.BYTE_QUOTA)) {
      return Optional.of(Quota.Limit.BYTES);
    }
    return why == Refusal.NO_ROOM && getMessage().contains(RefusalTexts.FILE_QUOTA)
        ? Optional.of(Quota.Limit.FILES)
        : Optional.empty();
  }

  /** The file or folder that the request was about. */
  public String path() {
    return path;
  }

  /** Whether the failure of a change is a refusal, and not a wait that has left it in doubt. */
  @InternalApi
  public static boolean hadNoEffect(Throwable failure) {
    return failure instanceof GfsException refused
        && !Set.of(Refusal.FAILED, Refusal.NOT_YET, Refusal.BUSY).contains(refused.why());
  }
}
