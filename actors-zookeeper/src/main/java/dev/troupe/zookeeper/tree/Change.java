package dev.troupe.zookeeper.tree;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.EventType;
import java.util.List;

/**
 * Something that watches may fire for.
 *
 * @param acl the znode's: only its readers hear of the change
 */
public record Change(EventType type, String path, List<Acl> acl) {}
