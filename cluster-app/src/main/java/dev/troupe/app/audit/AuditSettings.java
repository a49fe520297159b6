package dev.troupe.app.audit;

/** The bounds of each kind of the audit log's files. */
public record AuditSettings(int files, long fileBytes) {

  /** The longest line fits. */
  public static final int MIN_FILE_BYTES = AuditLine.MAX_BYTES;
}
