package dev.troupe.replicated;

import dev.troupe.journal.stream.StateStore;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Append;
import dev.troupe.replicated.protocol.GroupMessage.Batch;
import dev.troupe.replicated.protocol.GroupMessage.DeleteEvents;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.Entries;
import dev.troupe.replicated.protocol.GroupMessage.Events;
import dev.troupe.replicated.protocol.GroupMessage.ReadEvents;
import dev.troupe.replicated.protocol.RunningActor;
import dev.troupe.replicated.protocol.SingletonPaths;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorPath;

/**
 * The durable states of the group. They take only the requests that events take.
 *
 * <p>An entry is a header and the state. The group compares a repeated write with the stored one
 * from the header's last field on, which is a number that no other write has. The revision alone
 * keeps writers apart: a name for each would leave a row behind when it is fenced.
 */
final class GroupStates implements StateStore {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 1 + 3 * Long.BYTES;

  private final ReplicatedGroup group;
  private final AtomicLong writes;

  GroupStates(ReplicatedGroup group) {
    this.group = group;
    this.writes = new AtomicLong(group.setup.firstId());
  }

  @Override
  public long largestWrite() {
    return group.settings().maxWriteBytes();
  }

  @Override
  public String largestWriteSetting() {
    return GroupStreams.LARGEST_WRITE_SETTING;
  }

  @Override
  public CompletionStage<StoredEvent> latest(byte[] stream) {
    return group
        .calls
        .expect(Events.class, new ReadEvents(stream, 1, Long.MAX_VALUE, 1, false))
        .thenApply(found -> new StoredEvent(found.highest(), stateOf(found)));
  }

  private static byte[] stateOf(Events found) {
    if (found.highest() == 0) {
      return new byte[0];
    }
    byte[] entry = found.events().get(0).bytes();
    return Arrays.copyOfRange(entry, HEADER_BYTES, entry.length);
  }

  @Override
  public Writer writer() {
    Optional<ActorPath> actor = RunningActor.path();
    // The revision before must exist, or the batch would delete the latest state and store none.
    return (stream, revision, state) ->
        group
            .calls
            .expect(Events.class, headOf(stream))
            .thenCompose(
                head ->
                    head.highest() == revision - 1
                        ? replace(actor, stream, revision, state)
                        : CompletableFuture.completedFuture(false));
  }

  private static ReadEvents headOf(byte[] stream) {
    return new ReadEvents(stream, 1, 0, 1, false);
  }

  private CompletionStage<Boolean> replace(
      Optional<ActorPath> actor, byte[] stream, long revision, byte[] state) {
    byte[] entry =
        ByteBuffer.allocate(HEADER_BYTES + state.length)
            .put(FORMAT)
            .putLong(revision)
            .putLong(group.setup.clock().wallMillis())
            .putLong(writes.incrementAndGet())
            .put(state)
            .array();
    GroupMessage batch =
        new Batch(
            Stream.of(
                    new Append("", List.of(new Entries(stream, revision, 0, List.of(entry)))),
                    new DeleteEvents(stream, revision - 1),
                    headOf(stream))
                .map(Wire::bytes)
                .toList());
    return group
        .calls
        .call(actor.map(path -> SingletonPaths.withToken(path, batch)).orElse(batch))
        .thenApply(replies -> isStored(((Batch) replies).messages(), revision));
  }

  /** The group takes any write for a repeat whose revision is deleted; the head shows that. */
  private static boolean isStored(List<byte[]> replies, long revision) {
    return Wire.read(GroupMessage.class, replies.get(0)) instanceof Done
        && Wire.read(Events.class, replies.get(2)).highest() == revision;
  }
}
