package dev.troupe.app.audit;

/** The bounds of each kind of the audit log's files. */
public record AuditSettings(int files, long fileBytes) {

  /** The longest line fits. */
  public static final int LEAST_FILE_BYTES = AuditLine.MOST_BYTES;
}
