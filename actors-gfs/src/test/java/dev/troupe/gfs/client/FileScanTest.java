package dev.troupe.gfs.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class FileScanTest {
  private static final FileStatus FILE = new FileStatus("/a", 7, FileKind.PLAIN, 8, 2, 4, 1, 0);

  private final StringBuilder seen = new StringBuilder();
  private final FileScan scan =
      new FileScan(FILE, 1, Long.MAX_VALUE, bytes -> seen.append(US_ASCII.decode(bytes)));

  @Test
  void bytesThatTwoReplicasGiveAreSeenOnce() {
    scan.show(0, 1, US_ASCII.encode("b"));
    scan.show(0, 1, US_ASCII.encode("bcd"));
    scan.show(1, 0, US_ASCII.encode("ef"));
    scan.show(0, 2, US_ASCII.encode("cd"));

    assertThat(seen).hasToString("bcdef");
    assertThat(scan.rest()).toIterable().containsExactly(new ReadRules.Piece(1, 2, 2));
  }

  @Test
  void aDiskThatAnswersAfterTheFailureDoesNotReachTheReader() {
    CompletableFuture<Done> result = new CompletableFuture<>();
    IOException cause = new IOException("late");
    scan.end(new CompletionException(cause), result);

    assertThat(scan.show(0, 1, US_ASCII.encode("b"))).isFalse();
    assertThat(seen).isEmpty();
    assertThat(result.handle((done, failure) -> failure)).isCompletedWithValue(cause);
  }
}
