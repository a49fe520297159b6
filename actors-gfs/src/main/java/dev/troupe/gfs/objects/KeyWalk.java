package dev.troupe.gfs.objects;

import dev.troupe.gfs.objects.ObjectNames.Child;
import java.util.ArrayDeque;
import java.util.Deque;

/** Walks a bucket's keys in S3's order from any text on, without reading those before it. */
final class KeyWalk {
  record Key(String text, long id) {}

  private final ObjectNames names;
  private final String from;
  private final Deque<Level> levels = new ArrayDeque<>();

  KeyWalk(ObjectNames names, long bucket, String from) {
    this.names = names;
    this.from = from;
    levels.push(new Level("", bucket, from));
  }

  /** Null at the end. */
  Key next() {
    while (!levels.isEmpty()) {
      Child child = levels.element().next();
      if (child == null) {
        levels.pop();
        continue;
      }
      String key = levels.element().prefix + child.key();
      if (!child.isFolder()) {
        return new Key(key, child.id());
      }
      String rest = from.startsWith(key) ? from.substring(key.length()) : "";
      levels.push(new Level(key, child.id(), rest));
      if (rest.isEmpty() && names.isKey(child.id())) {
        return new Key(key, child.id());
      }
    }
    return null;
  }

  /**
   * One folder's children by their keys: the folder {@code a} waits until {@code a.b} has passed.
   */
  private final class Level {
    private final String prefix;
    private final Utf8Order byName;

    /** Each one's name begins with that of the one below it. */
    private final Deque<Child> waiting = new ArrayDeque<>();

    private Child ahead;

    Level(String prefix, long folder, String rest) {
      this.prefix = prefix;
      int slash = rest.indexOf('/');
      String first = slash < 0 ? rest : rest.substring(0, slash + 1);
      for (int at = 1; at < first.length(); at++) {
        if (first.charAt(at) <= '/') {
          String name = first.substring(0, at);
          Child passed = new Child(name, names.child(folder, name));
          if (passed.isFolder()) {
            waiting.push(passed);
          }
        }
      }
      byName = new Utf8Order(names, folder, first);
      ahead = byName.next();
    }

    Child next() {
      while (ahead != null
          && (waiting.isEmpty() || Utf8Order.compare(ahead.name(), waiting.element().key()) < 0)) {
        Child child = ahead;
        ahead = byName.next();
        if (!child.isFolder()) {
          return child;
        }
        waiting.push(child);
      }
      return waiting.poll();
    }
  }
}
