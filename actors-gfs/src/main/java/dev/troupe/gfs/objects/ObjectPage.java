package dev.troupe.gfs.objects;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One page of a listing.
 *
 * @param next the last key or prefix if more follow: the next page's {@link ListQuery#after()}
 */
public record ObjectPage(List<StoredObject> objects, List<String> prefixes, Optional<String> next) {
  int size() {
    return objects.size() + prefixes.size();
  }

  ObjectPage followedBy(ObjectPage rest) {
    return new ObjectPage(
        Stream.concat(objects.stream(), rest.objects.stream()).toList(),
        Stream.concat(prefixes.stream(), rest.prefixes.stream()).toList(),
        rest.next);
  }
}
