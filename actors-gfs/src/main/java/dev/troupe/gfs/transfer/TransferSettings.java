package dev.troupe.gfs.transfer;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;

/**
 * The keys of a port's section that limit its transfers.
 *
 * @param client for the port's own client of GFS, whose small windows bound a transfer's memory
 */
public record TransferSettings(
    String section,
    int maxConnections,
    int maxTransfers,
    Duration transferWait,
    ClientSettings client) {

  private static final String WINDOWS = "troupe.gfs.client { read-ahead = 1, write-window = 2 }";

  /** One piece on its way from or to a chunkserver, and one that is filled or sent. */
  private static final long TRANSFER_BYTES = 2L * GfsLimits.PIECE;

  public static TransferSettings of(Config application, String section) {
    CheckedConfig config = new CheckedConfig(application, section);
    return new TransferSettings(
        section,
        config.count("max-connections", 1, 100_000),
        config.text("max-transfers").equals("auto")
            ? (int) Math.max(8, Runtime.getRuntime().maxMemory() / 16 / TRANSFER_BYTES)
            : config.count("max-transfers", 1, 100_000),
        config.timer("transfer-wait"),
        ClientSettings.of(ConfigFactory.parseString(WINDOWS).withFallback(application)));
  }

  /** The memory of all transfers that move whole pieces. */
  public long heapBytes() {
    return maxTransfers * TRANSFER_BYTES;
  }
}
