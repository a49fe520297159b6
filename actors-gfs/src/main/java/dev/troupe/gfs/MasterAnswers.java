package dev.troupe.gfs;

import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * What clients were told about requests that change something, so that one that comes again is
 * answered and not done again, after a restart of the master too. Immutable.
 *
 * <p>An answer is kept for some minutes, which is longer than a client repeats itself, and fewer of
 * them than would matter to the heap. The last ones are always kept.
 */
final class MasterAnswers {

  static final long KEPT_MILLIS = 5 * 60_000L;
  static final int MOST = 50_000;

  /** What that many take. */
  static final long HEAP_BYTES = MOST * 400L;

  /** So many are kept however old they seem, as the master's time of day may jump. */
  static final int LEAST = 10_000;

  static final MasterAnswers EMPTY = new MasterAnswers(TreePMap.empty(), TreePMap.empty(), 0);

  /** Names a request for ever. */
  record Key(String node, String actor, long id) implements Comparable<Key>, KryoMessage {

    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::node).thenComparing(Key::actor).thenComparingLong(Key::id);

    static Key of(GfsMessage.MasterRequest ask) {
      return new Key(ask.replyTo().node(), ask.replyTo().actor(), ask.id());
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** An answer and when it was given. */
  record Given(Key key, long millis, GfsMessage.Answer answer) implements KryoMessage {}

  private final TreePMap<Key, GfsMessage.Answer> answers;
  private final TreePMap<Long, Given> oldestFirst;
  private final long last;

  private MasterAnswers(
      TreePMap<Key, GfsMessage.Answer> answers, TreePMap<Long, Given> oldestFirst, long last) {
    this.answers = answers;
    this.oldestFirst = oldestFirst;
    this.last = last;
  }

  static MasterAnswers of(List<Given> given) {
    TreeMap<Key, GfsMessage.Answer> answers = new TreeMap<>();
    TreeMap<Long, Given> oldestFirst = new TreeMap<>();
    for (Given one : given) {
      answers.put(one.key(), one.answer());
      oldestFirst.put(oldestFirst.size() + 1L, one);
    }
    return new MasterAnswers(
        TreePMap.fromSortedMap(answers), TreePMap.fromSortedMap(oldestFirst), given.size());
  }

  /** Null if the request was not answered yet. */
  GfsMessage.Answer to(Key request) {
    return answers.get(request);
  }

  MasterAnswers with(Given given) {
    MasterAnswers more =
        new MasterAnswers(
            answers.plus(given.key(), given.answer()), oldestFirst.plus(last + 1, given), last + 1);
    // Two go for one that comes, so that a full table gets smaller as time goes by.
    return more.withoutOld(given.millis()).withoutOld(given.millis());
  }

  private MasterAnswers withoutOld(long millis) {
    Given oldest = oldestFirst.firstEntry().getValue();
    return oldestFirst.size() > MOST
            || (oldestFirst.size() > LEAST && millis - oldest.millis() > KEPT_MILLIS)
        ? new MasterAnswers(answers.minus(oldest.key()), oldestFirst.minusFirstEntry(), last)
        : this;
  }

  Iterator<Given> oldestFirst() {
    return oldestFirst.values().iterator();
  }

  /** All, the oldest first. */
  List<Given> all() {
    return new ArrayList<>(oldestFirst.values());
  }
}
