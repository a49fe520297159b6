package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.replicated.GroupIndexes;
import dev.troupe.replicated.index.Listing;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.Indexes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds, and what entities leave in the journal. */
class IndexesTest extends TxScene {
  private static final String CELLS = Feed.ofEntities("cell");

  private Entities<String, String> cells() {
    return world.sharding.on(TxWorld.CLIENT);
  }

  private <T> T ask(Function<GroupIndexes, CompletionStage<T>> question) {
    world.awaitNothingInDoubt();
    return world.await(world.on(TxWorld.CLIENT, () -> question.apply(cells().indexes().group())));
  }

  private List<String> streams() {
    return ask(group -> group.streams("tx-cell|", "", 99, 99)).items().stream()
        .map(Listing.Item::key)
        .toList();
  }

  private List<String> fed(String feed, long after) {
    return ask(group -> group.feed(feed, after)).items().stream()
        .map(item -> Indexes.read(StoredChange.class, item.bytes()))
        .map(
            change ->
                change.id()
                    + "="
                    + (change.state() != null
                        ? cells().open(change.state())
                        : TxWorld.text(Optional.ofNullable(change.value()))))
        .toList();
  }

  private String change(String entity, String change) {
    String state = world.await(run(tx -> cells().change(tx, entity, change)));
    world.awaitNothingInDoubt();
    return state;
  }

  @Test
  void aReadAnAbortAndADeletionLeaveNoStream() {
    begin(TxWorld.ON_GROUP);
    world.await(
        run(
            tx ->
                cells().read(tx, "read").thenCompose(none -> cells().change(tx, "deleted", "x"))));
    lose(to(world.a, Prepare.class));
    assertFails(
        run(tx -> cells().change(tx, "aborted", "x").thenCompose(done -> mark(tx, world.a, "x"))),
        Reason.UNAVAILABLE,
        "");
    lose(one -> false);
    pass(2_000);
    assertThat(streams()).containsExactly("tx-cell|deleted");

    assertThat((boolean) world.await(run(tx -> cells().delete(tx, "deleted")))).isTrue();
    assertThat((boolean) world.await(run(tx -> cells().delete(tx, "deleted")))).isFalse();

    assertThat(streams()).isEmpty();
    assertThat(fed(CELLS, 0)).containsExactly("deleted=x", "deleted=");
  }

  @Test
  void aTimerAloneMakesNoEntityAndGoesWithADeletion() {
    begin(TxWorld.ON_GROUP);
    EntityTimer timer =
        world.await(
            world.on(
                TxWorld.CLIENT, () -> completedFuture(cells().timer("later", (tx, id) -> {}))));
    world.await(run(tx -> timer.set(tx, "e", Duration.ofDays(1))));

    assertThat(world.await(world.on(TxWorld.CLIENT, () -> cells().ids("", 9))).items()).isEmpty();
    assertThat((boolean) world.await(run(tx -> cells().delete(tx, "e")))).isFalse();
    assertThat(streams()).isEmpty();
    assertThat(ask(group -> group.rows("timer/", "timer0", 9)).items()).isEmpty();
    assertThatThrownBy(() -> cells().timer("later", (tx, id) -> tx.id()))
        .hasMessageContaining("has another body");
    assertThatThrownBy(() -> cells().ids("e", 9)).hasMessageContaining("not at e");
  }

  @Test
  void anIncarnationFromBeforeADeletionDoesNotWriteIntoTheNextEntityOfItsId() {
    begin(TxWorld.ON_GROUP);
    world.sharding.moveAllTo("n2");
    change("e", "old");
    world.sharding.moveAllTo("n1");
    world.await(run(tx -> cells().delete(tx, "e")));
    change("e", "new");
    world.sharding.moveAllTo("n2");

    assertThat(change("e", "er")).isEqualTo("newer");
  }

  @Test
  void whileAnEntityRunsTwiceNoTwoTransactionsMissEachOthersChange() {
    begin(TxWorld.ON_GROUP);
    List.of("x", "y").forEach(entity -> change(entity, "."));
    BiFunction<String, String, CompletableFuture<String>> copy =
        (from, to) ->
            run(tx -> cells().read(tx, from).thenCompose(state -> cells().change(tx, to, state)));
    lose(one -> one.message() instanceof Prepare ask && ask.branch().mayChangeEntity());
    world.sharding.moveAllTo("n1");
    CompletableFuture<String> one = copy.apply("x", "y");
    pass(100);
    world.sharding.moveAllTo("n2");
    CompletableFuture<String> other = copy.apply("y", "x");
    pass(100);

    assertThat(sent).noneMatch(each -> each.message() instanceof Yes yes && yes.readOnly());
    lose(any -> false);
    assertThat(List.of(world.await(one), world.await(other)))
        .containsExactlyInAnyOrder("..", "...");
  }

  @Test
  void aTablesFeedHasCommitsOfOnePhaseAndOfTwoOnceThroughACrash() {
    begin(TxWorld.ON_GROUP);
    world.await(run(tx -> mark(tx, world.a, "x")));
    world.await(markBoth());
    List.of("n1", "n2", "n3").forEach(this::restart);
    world.awaitNothingInDoubt();
    world.await(run(tx -> tx.get(world.a, "x").thenRun(() -> tx.delete(world.a, "x"))));

    assertThat(fed(Feed.ofTable(world.a), 0)).containsExactly("x=+", "x=++", "x=");
    assertThat(fed(Feed.ofTable(world.b), 0)).containsExactly("y=+");
  }

  @ParameterizedTest
  @CsvSource({"keep = 1h, 0", "keep = 0, 3", "keep = 1s, 3", "max-bytes = 5000, 1"})
  void aFeedDropsItsOldestChangesAndRefusesAnOffsetAmongThem(String limit, int dropped) {
    begin(TxWorld.ON_GROUP + "troupe.tx.feed." + limit);
    List.of("a", "b", "c").forEach(entity -> change(entity, "x".repeat(2_000)));
    pass(6_000);

    long base = ask(group -> group.feed(CELLS, 0)).base();
    assertThat(idsAfter(Offset.sequence(base + dropped)))
        .isEqualTo(List.of("a", "b", "c").subList(dropped, 3));
    if (dropped > 0) {
      assertThatThrownBy(() -> idsAfter(Offset.noOffset()))
          .cause()
          .isInstanceOf(FeedOffsetException.class)
          .hasMessageContaining("up to the offset " + (base + dropped));
    }
  }

  @Test
  void aFeedRefusesTheOffsetOfAShorterFeed() {
    begin(TxWorld.ON_GROUP);
    List.of("a", "b", "c").forEach(entity -> change(entity, "x"));
    world.await(run(tx -> tx.get(world.a, "x").thenRun(() -> tx.put(world.a, "x", new byte[1]))));
    long ofTable = ask(group -> group.feed(Feed.ofTable(world.a), 0)).last();

    for (long foreign : List.of(ofTable, 1L)) {
      assertThatThrownBy(() -> idsAfter(Offset.sequence(foreign)))
          .cause()
          .isInstanceOf(FeedOffsetException.class)
          .hasMessageContaining("is not of the feed entities/cell");
    }
  }

  private List<String> idsAfter(Offset offset) {
    return world.await(
        world.on(
            TxWorld.CLIENT,
            () ->
                cells()
                    .feed()
                    .currentChanges(offset)
                    .map(FeedEntry::id)
                    .runWith(Sink.seq(), world.sim.node(TxWorld.CLIENT).system())));
  }

  @Test
  void whileTheVersionIsHeldEntitiesWorkAndTheNewCallsAreRefused() {
    begin(TxWorld.ON_GROUP + "troupe.hold-cluster-version = on");

    assertThat(change("e", "x") + change("e", "y")).isEqualTo("xxy");
    assertFails(
        run(tx -> cells().delete(tx, "e")),
        Reason.UNAVAILABLE,
        "delete needs the cluster version 0.7");
    assertThat(ask(group -> group.feed(CELLS, 0)).last()).isZero();
  }
}
