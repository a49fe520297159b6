package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/**
 * A file or folder that was deleted and can still be undeleted (§4.4).
 *
 * @param id tells apart those that had the same path
 * @param file as it was, with the path that it had
 * @param content how much of it is kept
 * @param deletedMillis the master's time of day when it was deleted
 * @param untilMillis from when on the master may delete it for good
 */
@Growing
public record DeletedFile(
    long id, FileStatus file, ContentSummary content, long deletedMillis, long untilMillis)
    implements KryoMessage {}
