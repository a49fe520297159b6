package dev.troupe.gfs.objects;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.protocol.ObjectMessage.ObjectFound;
import dev.troupe.gfs.protocol.ObjectMessage.ObjectsListed;
import java.util.ArrayList;
import java.util.List;

/** Makes a page of a listing. It skips a common prefix by one search, however many keys have it. */
public final class ListRules {
  private static final int MAX_ENTRIES = 1_000;

  /** Of paths, owners and metadata in one answer, so that it stays well below a message's limit. */
  private static final int MAX_TEXT = 128 << 10;

  private ListRules() {}

  /** May end early, and then names where to go on. */
  public static ObjectsListed list(ObjectNames names, long id, ListQuery query) {
    long bucket = ObjectRules.bucket(names, query.bucket());
    boolean resumes = Utf8Order.compare(query.after(), query.prefix()) >= 0;
    KeyWalk walk = new KeyWalk(names, bucket, resumes ? query.after() + '\0' : query.prefix());
    List<ObjectFound> objects = new ArrayList<>();
    List<String> prefixes = new ArrayList<>();
    String last = null;
    int text = 0;
    for (KeyWalk.Key key = walk.next();
        key != null && key.text().startsWith(query.prefix());
        key = walk.next()) {
      if (objects.size() + prefixes.size() >= Math.min(query.most(), MAX_ENTRIES)
          || text > MAX_TEXT) {
        return new ObjectsListed(id, objects, prefixes, last);
      }
      int cut =
          query.delimiter().isEmpty()
              ? -1
              : key.text().indexOf(query.delimiter(), query.prefix().length());
      if (cut < 0) {
        last = key.text();
        ObjectFound object = describe(names, query, key);
        objects.add(object);
        text += textOf(object);
      } else {
        last = key.text().substring(0, cut + query.delimiter().length());
        if (Utf8Order.compare(last, query.after()) > 0) {
          prefixes.add(last);
          text += last.length();
        }
        walk = new KeyWalk(names, bucket, last + Utf8Order.LAST);
      }
    }
    return new ObjectsListed(id, objects, prefixes, null);
  }

  private static ObjectFound describe(ObjectNames names, ListQuery query, KeyWalk.Key key) {
    byte[] metadata = names.metadata(key.id());
    return new ObjectFound(
        0,
        names.status(key.id(), new ObjectKey(query.bucket(), key.text()).path()),
        metadata == null || query.withMetadata() ? metadata : ObjectMetadata.onlyEtag(metadata),
        List.of());
  }

  private static int textOf(ObjectFound object) {
    FileAttributes attributes = object.file().attributes();
    return object.file().path().length()
        + attributes.owner().length()
        + attributes.group().length()
        + (object.metadata() == null ? 0 : object.metadata().length);
  }
}
