package dev.troupe.gfs.common;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** The texts of refusals that both the master and its clients know. */
@InternalApi
public final class RefusalTexts {

  /**
   * Begins the text of a {@code NO_ROOM} for which no writer should wait. Earlier releases read no
   * further component of a refusal, and no further kind.
   */
  public static final String FULL = "GFS is full: ";

  public static final String ANOTHER_WRITER = "the file has another writer";

  private RefusalTexts() {}

  /** Tells readers and writers of a lost chunk where it was. */
  public static String lost(int chunk, List<String> lastOn) {
    return "chunk " + chunk + " is lost: no running node has a good copy" + lastOn(lastOn);
  }

  public static String lastOn(List<String> nodes) {
    return nodes.isEmpty() ? "" : "; it was last on " + String.join(", ", nodes);
  }
}
