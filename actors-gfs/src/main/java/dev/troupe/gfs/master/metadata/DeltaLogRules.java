package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.objects.FileVersion;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.ObjectMessage.PutObject;
import dev.troupe.gfs.rights.UserRights;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps the entries of Delta Lake's logs as they were committed. Spark's writer for S3 looks
 * whether the next entry exists and then puts it without a condition, so only the master can save
 * the version that another writer has made in between.
 */
public final class DeltaLogRules {

  private static final Pattern ENTRY = Pattern.compile("(?s).*/_delta_log/\\d{20}\\.json");

  private DeltaLogRules() {}

  /** Whether the path names a table's version. A job writes its staged entry again on a repeat. */
  public static boolean isEntry(String path) {
    return path.endsWith(".json")
        && !path.startsWith(UserRights.JOBS_FOLDER + "/")
        && ENTRY.matcher(path).matches();
  }

  /** Returns the decision, or a refusal if it would give an entry other bytes. */
  public static Decision guard(Namespace names, MasterRequest request, Decision decision) {
    for (GfsEvent event : decision.events()) {
      FileEntry entry = committed(names, target(names, event));
      if (entry != null && !(request instanceof PutObject put && repeats(names, put, entry))) {
        String why =
            entry.path()
                + " is a committed version of a Delta Lake table, which nothing may change; write"
                + " the next version, or delete the table first";
        return request instanceof PutObject
            ? Decision.answer(
                new ObjectMessage.Declined(request.id(), ObjectProblem.PRECONDITION_FAILED, why))
            : Decision.refused(request.id(), Refusal.ALREADY_EXISTS, why);
      }
    }
    return decision;
  }

  /** The path that the event gives new bytes; empty if there is none. */
  private static String target(Namespace names, GfsEvent event) {
    if (event instanceof GfsEvent.Published published) {
      return published.path();
    } else if (event instanceof GfsEvent.Renamed renamed) {
      return renamed.to();
    } else if (event instanceof GfsEvent.Reopened reopened) {
      return names.file(reopened.fileId()).path().toString();
    } else if (event instanceof GfsEvent.Appended appended) {
      // The file may have been renamed since it was reopened.
      return names.file(names.file(appended.draftId()).origin()).path().toString();
    }
    return "";
  }

  /**
   * Null if the path has no entry. An empty file is none yet, as fsspec creates a file before it
   * appends the bytes.
   */
  private static FileEntry committed(Namespace names, String path) {
    Namespace.Entry there = isEntry(path) ? names.entry(NamespacePath.of(path)) : null;
    FileEntry file = there == null || there.isFolder() ? null : names.file(there.fileId());
    return file != null && file.length() > 0 ? file : null;
  }

  /** Whether the put has the entry's own bytes, as when its client has lost the first answer. */
  private static boolean repeats(Namespace names, PutObject put, FileEntry entry) {
    String etag = ObjectMetadata.unpack(names.metadata(entry.id())).etag();
    return put.sources().equals(List.of(new FileVersion(entry.id(), entry.length())))
        || (!etag.isEmpty() && etag.equals(ObjectMetadata.unpack(put.metadata()).etag()));
  }
}
