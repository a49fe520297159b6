package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What both durable state stores promise. The TCK of Pekko 1.7 has no suite for them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class StateStoreContract {
  protected static final String SERIALIZERS =
      """
      pekko.actor.serializers.price = "%s"
      pekko.actor.serialization-bindings."%s" = price
      """
          .formatted(ByManifest.class.getName(), Price.class.getName());

  record Price(String currency, String amount) {}

  /** Keeps half of a price in the manifest. */
  public static final class ByManifest extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 9431;
    }

    @Override
    public String manifest(Object price) {
      return ((Price) price).currency();
    }

    @Override
    public byte[] toBinary(Object price) {
      return ((Price) price).amount().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object fromBinary(byte[] amount, String currency) {
      return new Price(currency, new String(amount, StandardCharsets.UTF_8));
    }
  }

  /** Has {@link #SERIALIZERS}, and takes writes of 200,000 bytes but not of a million. */
  protected abstract ActorSystem one();

  /** Another node of the same store, if it has several. */
  protected abstract ActorSystem other();

  @SuppressWarnings("unchecked")
  public static DurableStateUpdateStore<Object> storeOf(ActorSystem system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "");
  }

  private static <T> T await(CompletionStage<T> stage) {
    return TestStores.await(stage.toCompletableFuture());
  }

  private void put(String id, long revision, Object state) {
    await(storeOf(one()).upsertObject(id, revision, state, ""));
  }

  private void assertStored(String id, long revision, Object state) {
    assertThat(await(storeOf(other()).getObject(id)))
        .isEqualTo(new GetObjectResult<>(Optional.ofNullable(state), revision));
  }

  @Test
  void anActorRecoversItsLatestStateAndGoesOnAfterADelete() {
    new Note(one(), "goes-on").write("a").write("b");
    Note second = new Note(other(), "goes-on");
    assertThat(second.read()).isEqualTo("b");
    second.delete().delete().write("c").delete();
    assertStored("goes-on", 6, null);
    new Note(one(), "goes-on").write("d");
    assertStored("goes-on", 7, "d");
  }

  @Test
  void aSecondWriterFailsHoweverFarItIsBehind() {
    List<Note> stale = List.of(new Note(one(), "rivals"), new Note(one(), "rivals"));
    stale.forEach(Note::read);
    Note ahead = new Note(other(), "rivals").write("same");
    assertThatThrownBy(() -> stale.get(0).write("same"))
        .hasRootCauseInstanceOf(SequenceConflictException.class);
    ahead.write("later");
    assertThatThrownBy(() -> stale.get(1).write("same"))
        .hasRootCauseInstanceOf(SequenceConflictException.class);
    assertStored("rivals", 2, "later");
  }

  @Test
  void aSecondWriterDoesNotCatchUpByADeleteThatFails() {
    Note stale = new Note(one(), "catching-up").write("first");
    new Note(other(), "catching-up").write("second");
    assertThatThrownBy(() -> stale.delete().write("stale"))
        .hasRootCauseInstanceOf(SequenceConflictException.class);
    assertStored("catching-up", 2, "second");
    new Note(one(), "catching-up").write("third");
  }

  @Test
  void ofWritersThatRaceOneWinsEachRevision() {
    for (long revision = 1; revision <= 20; revision++) {
      long next = revision;
      List<CompletableFuture<Boolean>> won =
          List.of(one(), other()).stream()
              .map(node -> storeOf(node).upsertObject("race", next, "equal", ""))
              .map(write -> write.handle((done, failure) -> failure == null).toCompletableFuture())
              .toList();
      assertThat(won.stream().map(TestStores::await)).containsExactlyInAnyOrder(true, false);
    }
  }

  @Test
  void onlyTheNextRevisionIsTaken() {
    assertStored("next", 0, null);
    put("next", 1, "a");
    for (long revision : new long[] {Long.MIN_VALUE, -1, 0, 1, 3, 99, Long.MAX_VALUE}) {
      assertThatThrownBy(() -> put("next", revision, "b"))
          .isInstanceOf(SequenceConflictException.class);
      assertThatThrownBy(() -> await(storeOf(one()).deleteObject("next", revision)))
          .isInstanceOf(DeleteRevisionException.class);
    }
    assertStored("next", 1, "a");
  }

  @Test
  @SuppressWarnings("deprecation")
  void aDeleteWithoutARevisionTakesTheNext() {
    await(storeOf(one()).deleteObject("plain-delete"));
    put("plain-delete", 1, "a");
    IntStream.range(0, 2).forEach(twice -> await(storeOf(one()).deleteObject("plain-delete")));
    assertStored("plain-delete", 2, null);
    assertThatThrownBy(() -> put("plain-delete", 2, "b"))
        .isInstanceOf(SequenceConflictException.class);
  }

  @Test
  void aStateKeepsItsManifestAlsoWithoutBytes() {
    put("price", 1, new Price("EUR", "3"));
    assertStored("price", 1, new Price("EUR", "3"));
    put("price", 2, new Price("", ""));
    assertStored("price", 2, new Price("", ""));
  }

  @Test
  void aStateThatCannotBeStoredTakesNoRevision() {
    assertThatThrownBy(() -> put("large", 1, "x".repeat(1_000_000)))
        .isInstanceOf(EventTooLargeException.class)
        .hasMessageContaining("by troupe.");
    assertThat(storeOf(one()).upsertObject("large", 1, new Object(), ""))
        .isCompletedExceptionally();
    put("large", 1, "x".repeat(200_000));
    put("large", 2, "y".repeat(200_000));
    assertStored("large", 2, "y".repeat(200_000));
  }

  @Test
  void eventsOfTheSameIdAreApart() {
    new Diary(one(), "both").add("1", "2");
    put("both", 1, "a");
    put("both", 2, "b");
    assertThat(new Diary(other(), "both").recovered()).containsExactly("1", "2");
    assertStored("both", 2, "b");
  }
}
