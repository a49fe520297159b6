package dev.troupe.bench.gfs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is measured.
 *
 * @param clients each number of clients that share the large works
 * @param appending each number of records that are under way at a time
 * @param runs how often each system has its turn
 * @param warmUp of each turn, with less of the same
 * @param folder where servers write; deleted after each turn that went well
 */
public record GfsPlan(
    Set<FileWork> works,
    List<Integer> clients,
    List<Integer> appending,
    Amounts amounts,
    int runs,
    Duration warmUp,
    Path folder) {

  /**
   * How much is done.
   *
   * @param bytes of the large files of all clients together
   * @param records that are appended to one file
   * @param files small ones
   * @param least for how long reads and renames are repeated
   */
  public record Amounts(long bytes, int records, int files, Duration least) {

    private static final int SMALLER = 8;

    /** What is done again and again to get warm. */
    public Amounts smaller() {
      return new Amounts(
          Math.min(bytes, Math.max(Content.BLOCK, bytes / SMALLER)),
          Math.max(1, records / SMALLER),
          Math.max(1, files / SMALLER),
          least.dividedBy(SMALLER));
    }
  }

  /** What reports tell of it. */
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("bytes", amounts.bytes());
    figures.put("records", amounts.records());
    figures.put("files", amounts.files());
    figures.put("runs", runs);
    figures.put("warmUpSeconds", warmUp.toSeconds());
    figures.put("underWay", MeasuredFiles.TOGETHER);
    return figures;
  }
}
