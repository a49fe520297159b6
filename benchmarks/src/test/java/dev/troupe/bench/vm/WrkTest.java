package dev.troupe.bench.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WrkTest {
  private static final String RATE = "Requests/sec:   1234.50\n";

  @Test
  void aRateCountsOnlyWithoutErrors() throws IOException {
    assertEquals(1234.5, Wrk.rate("  2469 requests in 2.00s\n" + RATE));
    assertThrows(IOException.class, () -> Wrk.rate("  Socket errors: connect 0, read 1\n" + RATE));
    assertThrows(IOException.class, () -> Wrk.rate("  Non-2xx or 3xx responses: 3\n" + RATE));
    assertThrows(IOException.class, () -> Wrk.rate("unable to connect\n"));
  }
}
