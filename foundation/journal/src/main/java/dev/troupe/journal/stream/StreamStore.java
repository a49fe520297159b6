package dev.troupe.journal.stream;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;

/** Where a {@code StreamJournal} keeps its events: in a data folder, or in a replicated group. */
public interface StreamStore extends StreamReader {

  /** The most that the operations of one atomic write may take, in bytes. */
  long largestWrite();

  /** The setting that decides {@link #largestWrite}, for error messages. */
  String largestWriteSetting();

  /** The time of day that events get. */
  long nowMillis();

  /**
   * Stores atomic writes of one actor in order; after one that fails, none is stored.
   *
   * @param writer the UUID of the actor's incarnation
   * @param writes for each atomic write its events, followed by their index entries
   */
  CompletionStage<Void> write(ActorRef actor, String writer, List<Operation.Write> writes);

  /** Deletes the events up to and including {@code to}; the highest number stays. */
  CompletionStage<Void> deleteTo(ActorRef actor, String persistenceId, long to);

  /**
   * The highest sequence number ever stored, for an actor that recovers.
   *
   * @param known up to where the actor needs no events, as it has a snapshot or wants no state
   */
  CompletionStage<Long> highest(ActorRef actor, String persistenceId, long known);

  /** As {@link #read}, for an actor that recovers; may refuse to pass over deleted events. */
  default CompletionStage<Page> readForRecovery(byte[] stream, long from, long to, int most) {
    return read(stream, from, to, most);
  }
}
