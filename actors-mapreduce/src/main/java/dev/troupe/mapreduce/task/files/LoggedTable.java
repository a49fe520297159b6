package dev.troupe.mapreduce.task.files;

import org.apache.pekko.annotation.InternalApi;

/**
 * A table whose log, and not its folder, says which files and rows belong to it.
 *
 * @param format such as Delta Lake
 */
@InternalApi
public record LoggedTable(String folder, String format) {}
