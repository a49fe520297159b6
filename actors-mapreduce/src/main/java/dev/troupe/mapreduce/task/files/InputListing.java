package dev.troupe.mapreduce.task.files;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a job's inputs stand for.
 *
 * @param files input after input, and by path within each
 * @param hidden how many files and folders were left out for their names
 * @param empty the inputs without any file
 */
@InternalApi
public record InputListing(List<FileTree.Entry> files, long hidden, List<String> empty) {}
