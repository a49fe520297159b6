package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import org.pcollections.AmortizedPQueue;
import org.pcollections.PQueue;
import org.pcollections.TreePMap;

/**
 * Remembers the answers to requests that change something, so that one that comes again is answered
 * and not done again, after a restart of the master too. Immutable.
 *
 * <p>An answer is kept for some minutes, which is longer than a client repeats itself, and fewer of
 * them than would matter to the heap. The last ones are always kept.
 */
public final class GivenAnswers {

  static final long KEPT_MILLIS = 5 * 60_000L;
  static final int MAX = 50_000;

  /** What that many take. */
  public static final long HEAP_BYTES = MAX * 400L;

  /** So many are kept however old they seem, as the master's time of day may jump. */
  public static final int MIN = 10_000;

  public static final GivenAnswers EMPTY =
      new GivenAnswers(TreePMap.empty(), AmortizedPQueue.empty());

  /**
   * Names a request for ever. A {@link SharedName} counts without its node, so a request that
   * another process repeats under that name gets the first answer.
   */
  public record Key(String node, String actor, long id) implements Comparable<Key>, KryoMessage {

    public static Key of(GfsMessage.MasterRequest ask) {
      return new Key(ask.replyTo().node(), ask.replyTo().actor(), ask.id());
    }

    @Override
    public int compareTo(Key other) {
      if (id != other.id) {
        return Long.compare(id, other.id);
      }
      int byActor = actor.compareTo(other.actor);
      return byActor != 0 || actor.startsWith(SharedName.PREFIX)
          ? byActor
          : node.compareTo(other.node);
    }
  }

  /** An answer and when it was given. */
  public record Given(Key key, long millis, GfsMessage.Answer answer) implements KryoMessage {}

  private final TreePMap<Key, GfsMessage.Answer> answers;
  private final PQueue<Given> oldestFirst;

  private GivenAnswers(TreePMap<Key, GfsMessage.Answer> answers, PQueue<Given> oldestFirst) {
    this.answers = answers;
    this.oldestFirst = oldestFirst;
  }

  static GivenAnswers of(List<Given> given) {
    TreeMap<Key, GfsMessage.Answer> answers = new TreeMap<>();
    given.forEach(one -> answers.put(one.key(), one.answer()));
    return new GivenAnswers(
        TreePMap.fromSortedMap(answers), AmortizedPQueue.<Given>empty().plusAll(given));
  }

  /** Null if the request was not answered yet. */
  public GfsMessage.Answer to(Key request) {
    return answers.get(request);
  }

  GivenAnswers with(Given given) {
    GivenAnswers more =
        new GivenAnswers(answers.plus(given.key(), given.answer()), oldestFirst.plus(given));
    // Two go for one that comes, so that a full table gets smaller as time goes by.
    return more.withoutOld(given.millis()).withoutOld(given.millis());
  }

  private GivenAnswers withoutOld(long millis) {
    Given oldest = oldestFirst.peek();
    return oldestFirst.size() > MAX
            || (oldestFirst.size() > MIN && millis - oldest.millis() > KEPT_MILLIS)
        ? new GivenAnswers(answers.minus(oldest.key()), oldestFirst.minus())
        : this;
  }

  public int size() {
    return oldestFirst.size();
  }

  Iterator<Given> oldestFirst() {
    return oldestFirst.iterator();
  }

  /** All, the oldest first. */
  List<Given> all() {
    return new ArrayList<>(oldestFirst);
  }
}
