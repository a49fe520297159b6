package dev.troupe.raft.version;

import dev.troupe.kryo.Growing;
import org.apache.pekko.annotation.InternalApi;

/**
 * How far one node has come towards a new cluster version.
 *
 * @param offered its program's version, or the cluster's while the operator holds that
 * @param ready the least that it and the nodes that it awaits offer
 * @param floor it works with no older program, and no older program opens its folder
 * @param version it uses the features of this one
 * @param fresh it began on an empty folder, and does not know the cluster's version yet
 * @param program the version of its program, which only those from 7 on tell
 */
@Growing
@InternalApi
public record Standing(
    int offered, int ready, int floor, int version, boolean fresh, int program) {}
