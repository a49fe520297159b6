package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import java.io.InputStream;

/**
 * What a map task reads of one file.
 *
 * @param split of that file; for a packed file it begins at 0, and ends far behind any content
 * @param head the first bytes of the file's content
 * @param in the content from {@link SplitCut#from()} on, unpacked. It may throw a {@code
 *     FaultException}
 */
public record InputPiece(Split split, byte[] head, InputStream in) {}
