package dev.troupe.mapreduce.commit;

import static dev.troupe.mapreduce.storage.JobFilesException.orIfLasting;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.files.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.Done;

/** Refuses an output that looks like a part of a Delta Lake table, but would not be in its log. */
final class OutputPlace {

  private static final String LOG = "/_delta_log";
  private static final Pattern VERSION = Pattern.compile("(?s)(.+?)@v\\d+(/.*)?");

  private OutputPlace() {}

  static CompletionStage<Done> check(JobFiles files, TableWrite write) {
    String output = write.table();
    List<String> tables = new ArrayList<>();
    Matcher version = VERSION.matcher(output);
    if (version.matches()) {
      tables.add(version.group(1));
    }
    // A new folder of an ordinary name may be an export. A table with a log checks its own place.
    int partition = write.mode() == WriteMode.FAIL ? output.lastIndexOf('=') : output.length();
    for (int end = output.indexOf('/', 1);
        write.log().isEmpty() && end > 0 && end < partition;
        end = output.indexOf('/', end + 1)) {
      tables.add(output.substring(0, end));
    }
    return Batches.flatMap(tables, table -> ifLogged(files, table))
        .thenCompose(
            found ->
                found.isEmpty()
                    ? completedStage(Done.getInstance())
                    : CompletableFuture.failedStage(refusal(output, found.get(0))));
  }

  /** A path that leads through a file, or is too long, has no log. */
  private static CompletionStage<List<String>> ifLogged(JobFiles files, String table) {
    return orIfLasting(files.exists(table + LOG), false)
        .thenApply(is -> is ? List.of(table) : List.of());
  }

  private static JobFilesException refusal(String output, String table) {
    return new JobFilesException(
        true,
        ("%s would look like a part of %s, which is a table of Delta Lake, but its log would not"
                + " know of this run; write to %<s itself, with -D output.kind=delta and --mode")
            .formatted(output, table),
        null);
  }
}
