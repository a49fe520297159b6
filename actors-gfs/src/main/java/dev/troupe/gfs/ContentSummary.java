package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/**
 * How much a file or a tree holds. Chunks that files share after a snapshot count for each file.
 *
 * @param files how many there are
 * @param folders how many there are, with the one that was asked for
 * @param length the sum of the files' {@link FileStatus#length()}
 * @param replicatedLength the same, with each length times its file's replication
 */
@Growing
public record ContentSummary(long files, long folders, long length, long replicatedLength)
    implements KryoMessage {}
