package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A map task with all that it needs on the local disk.
 *
 * @param input what {@link SplitCut} has chosen of the split's file
 * @param head the first bytes of the split's file, as {@link SplitCut} was given them
 * @param skip records that are left out (§4.6), counted from 0
 * @param folder exists, is empty, and is the attempt's own; what is left in it is its worker's to
 *     delete
 * @param jar the job's classes
 */
@InternalApi
public record MapTask(
    AttemptId id,
    JobSpec job,
    Split split,
    Path input,
    byte[] head,
    List<Long> skip,
    Path folder,
    Optional<Path> jar) {}
