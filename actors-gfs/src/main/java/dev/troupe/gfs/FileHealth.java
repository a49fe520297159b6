package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * What is wrong with the chunks of a file. Each chunk counts once, as the first of these that it
 * is.
 *
 * @param chunks that were checked
 * @param lost chunks of which no chunkserver has a good replica
 * @param unavailable chunks whose holders are all silent, but not given up yet
 * @param underReplicated chunks with too few replicas on chunkservers that answer and stay
 * @param misplaced chunks with all their replicas in one of several racks
 * @param lastOn up to ten nodes that had the lost and the unavailable chunks
 */
@Growing
public record FileHealth(
    String path,
    int chunks,
    int lost,
    int unavailable,
    int underReplicated,
    int misplaced,
    List<String> lastOn)
    implements KryoMessage {}
