package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * One step of a check.
 *
 * @param files how many were checked in this step
 * @param chunks of those files
 * @param unhealthy those of them with which something is wrong
 */
@Growing
public record CheckedFiles(int files, long chunks, List<FileHealth> unhealthy)
    implements KryoMessage {}
