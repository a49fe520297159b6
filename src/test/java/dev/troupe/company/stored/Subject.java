package dev.troupe.company.stored;

import java.util.List;
import java.util.stream.Stream;

/**
 * The values of one system. They are written in rounds, and each value depends on its round's name.
 * The archives hold them, so a change of a value or a new one needs new archives.
 */
interface Subject {
  /** Written before an orderly restart and the backup, so that it lies in snapshots. */
  String EARLY = "early";

  /** Written just before the kill, so that it lies in logs. */
  String LATE = "late";

  /** In the order of writing: the first user changes how all later clients log in. */
  static List<Subject> of(int format) {
    return Stream.of(
            new Users(),
            new ReusedNames(),
            new Keys(),
            new StoreCollections(),
            new ConsumerGroups(),
            new GfsFiles(),
            new Quotas(),
            new S3Objects(),
            new Jobs(),
            new DeltaTables(),
            new RewrittenTables(),
            new FrangipaniFiles(),
            new Znodes(),
            new CraqItems(),
            new SqlRows(),
            new Guests(),
            new Decisions())
        .filter(subject -> subject.firstFormat() <= format)
        .toList();
  }

  /** The format of the first release whose nodes stored it. */
  int firstFormat();

  /** Whether the backups of this format have it. */
  boolean isInBackups(int format);

  void write(Node node, String round) throws Exception;

  void check(Node node, String round) throws Exception;

  /** Begins work that the kill will interrupt. */
  default void leaveUnfinished(Node node) throws Exception {}

  /**
   * Checks what only the killed node's folder has, such as the work of {@link #leaveUnfinished}.
   */
  default void checkAfterKill(Node node) throws Exception {}
}
