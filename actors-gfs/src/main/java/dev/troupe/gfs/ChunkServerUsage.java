package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/**
 * How full a chunkserver is, by its last heartbeat.
 *
 * @param state {@code serving}, {@code silent}, {@code draining} or {@code retiring}
 * @param usedBytes of its replicas
 * @param freeBytes that new chunks may take
 */
@Growing
public record ChunkServerUsage(
    String node, String rack, String state, int replicas, long usedBytes, long freeBytes)
    implements KryoMessage {}
