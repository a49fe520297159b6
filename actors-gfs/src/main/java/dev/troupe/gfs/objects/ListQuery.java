package dev.troupe.gfs.objects;

import dev.troupe.kryo.KryoMessage;

/**
 * Asks for keys in the order of their UTF-8. A folder is a key, such as {@code a/}, if it was put
 * as one or is empty.
 *
 * @param delimiter any text; empty for none
 * @param after only keys and common prefixes above this one are listed; empty for all
 * @param most keys and common prefixes together
 * @param withMetadata whether the objects have all their metadata, or only the ETag
 */
public record ListQuery(
    String bucket, String prefix, String delimiter, String after, int most, boolean withMetadata)
    implements KryoMessage {
  ListQuery next(String last, int listed) {
    return new ListQuery(bucket, prefix, delimiter, last, most - listed, withMetadata);
  }
}
