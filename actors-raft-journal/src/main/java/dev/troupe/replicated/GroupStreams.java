package dev.troupe.replicated;

import dev.troupe.journal.plugin.KeyedSequencer;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.StreamStore;
import dev.troupe.journal.stream.Streams;
import dev.troupe.replicated.protocol.GroupMessage.Append;
import dev.troupe.replicated.protocol.GroupMessage.DeleteEvents;
import dev.troupe.replicated.protocol.GroupMessage.Entries;
import dev.troupe.replicated.protocol.GroupMessage.Events;
import dev.troupe.replicated.protocol.GroupMessage.IndexSlices;
import dev.troupe.replicated.protocol.GroupMessage.ReadEvents;
import dev.troupe.replicated.protocol.SingletonPaths;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * The streams of the group, for a journal plugin. Calls for one persistence id keep their order.
 */
final class GroupStreams implements StreamStore {
  static final String LARGEST_WRITE_SETTING = "troupe.replicated.max-write-bytes";

  private final ReplicatedGroup group;
  private final KeyedSequencer inOrder = new KeyedSequencer();

  GroupStreams(ClassicActorSystemProvider system) {
    group = ReplicatedGroup.get(system);
  }

  @Override
  public long largestWrite() {
    return group.settings().maxWriteBytes();
  }

  @Override
  public String largestWriteSetting() {
    return LARGEST_WRITE_SETTING;
  }

  @Override
  public long nowMillis() {
    return group.setup.clock().wallMillis();
  }

  @Override
  public CompletionStage<Void> write(ActorRef actor, String writer, List<Operation.Write> writes) {
    String persistenceId = new String(writes.get(0).id(), StandardCharsets.UTF_8);
    group.incarnations.writes(actor, persistenceId, writer, writes.get(0).first());
    if (Operation.encodedBytes(writes) <= largestWrite()) {
      return inOrder.submit(persistenceId, () -> append(actor, writer, writes));
    }
    return inOrder.submit(
        persistenceId,
        () -> {
          CompletionStage<Void> stored = CompletableFuture.completedFuture(null);
          for (List<Operation.Write> atomic : Operation.atomic(writes)) {
            stored =
                stored.thenComposeAsync(
                    before -> append(actor, writer, atomic), group.system.executionContext());
          }
          return stored;
        });
  }

  private CompletionStage<Void> append(
      ActorRef actor, String writer, List<Operation.Write> writes) {
    List<Entries> all = new ArrayList<>(writes.size());
    writes.forEach(write -> all.add(Entries.of(write)));
    return group.calls.run(SingletonPaths.withToken(actor.path(), new Append(writer, all)));
  }

  /** Only up to what is there now: a repeat that comes late must not take newer events. */
  @Override
  public CompletionStage<Void> deleteTo(ActorRef actor, String persistenceId, long to) {
    byte[] stream = Streams.events(persistenceId);
    return inOrder.submit(
        persistenceId,
        () ->
            highestOf(stream)
                .thenApply(highest -> new DeleteEvents(stream, Math.min(to, highest)))
                .thenCompose(
                    delete ->
                        group.calls.run(group.incarnations.fence(actor, persistenceId, delete))));
  }

  @Override
  public CompletionStage<Long> highest(ActorRef actor, String persistenceId, long known) {
    return inOrder
        .submit(persistenceId, () -> highestOf(Streams.events(persistenceId)))
        .thenApply(
            highest -> {
              group.incarnations.recovers(actor, persistenceId, highest);
              return highest;
            });
  }

  private CompletionStage<Long> highestOf(byte[] stream) {
    return read(stream, 1, 0, 1).thenApply(Page::highest);
  }

  @Override
  public CompletionStage<Page> read(byte[] stream, long from, long to, int max) {
    return page(new ReadEvents(stream, from, to, max, false));
  }

  @Override
  public CompletionStage<Page> readForRecovery(byte[] stream, long from, long to, int max) {
    return page(new ReadEvents(stream, from, to, max, true));
  }

  @Override
  public CompletionStage<Void> indexSlices(SliceIndex.Step step) {
    IndexSlices command = new IndexSlices(step.entityType(), step.persistenceIds(), step.last());
    return group.calls.run(command);
  }

  private CompletionStage<Page> page(ReadEvents read) {
    return group
        .calls
        .expect(Events.class, read)
        .thenApply(
            found ->
                new Page(
                    found.highest(),
                    found.events().stream()
                        .map(event -> new StoredEvent(event.sequence(), event.bytes()))
                        .toList(),
                    found.deleted()));
  }
}
