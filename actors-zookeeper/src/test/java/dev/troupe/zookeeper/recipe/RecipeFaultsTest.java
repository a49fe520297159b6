package dev.troupe.zookeeper.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import dev.troupe.testkit.process.TcpRelay;
import dev.troupe.zookeeper.client.SessionState;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.recipe.Failure.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipes behind a relay that loses answers, or cuts the line until the session expires. */
@Tag("slow")
class RecipeFaultsTest extends RecipeStage {
  private static final Duration SHORT_SESSION = Duration.ofSeconds(12);

  private final TcpRelay relay = relay();

  private ZooKeeperClient far() {
    return connect(relay.port(), LIMIT);
  }

  private static void ensure(String path) {
    get(other.ensure(path, CreateMode.PERSISTENT));
  }

  /** The next message of a class; a busy machine may add a suspension or a change before it. */
  private static <T, M extends T> M eventually(TestProbe<T> probe, Class<M> type) {
    List<T> all =
        probe.fishForMessage(
            LIMIT,
            one ->
                type.isInstance(one)
                    ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore());
    return type.cast(all.get(0));
  }

  @Test
  void aCreateWhoseAnswerIsLostLeavesNoOrphan() {
    ZooKeeperClient far = far();
    ensure("/lost/lock");
    ensure("/lost/abandoned");
    ensure("/lost/flag");
    TestProbe<Tenure> owner = probe();
    TestProbe<Tenure> quitter = probe();
    TestProbe<TestAndSet.Reply> contender = probe();
    relay.dropFromTarget();
    actors.spawn(Lock.create(far, "/lost/lock")).tell(new Lock.Acquire(LIMIT, owner.ref()));
    actors.spawn(Lock.create(far, "/lost/abandoned")).tell(new Lock.Acquire(LIMIT, quitter.ref()));
    actors
        .spawn(TestAndSet.create(far, "/lost/flag"))
        .tell(new TestAndSet.Set("far", LIMIT, contender.ref()));
    List.of("lock", "abandoned", "flag").forEach(name -> awaitChildren("/lost/" + name, 1));
    List<String> made = children("/lost/lock");
    quitter.stop();
    relay.heal();

    assertThat(granted(owner))
        .isEqualTo(get(other.getData("/lost/lock/" + made.get(0))).stat().getCzxid());
    assertThat(children("/lost/lock")).isEqualTo(made);
    awaitChildren("/lost/abandoned", 0);
    contender.expectMessageClass(TestAndSet.Won.class);
  }

  @Test
  void aHolderIsSuspendedAndResumedAndALostReleaseIsRepeated() {
    ZooKeeperClient far = far();
    TestProbe<Tenure> holder = probe();
    TestProbe<Tenure> releaser = probe();
    TestProbe<Tenure> heir = probe();
    actors.spawn(Lock.create(far, "/kept")).tell(new Lock.Acquire(LIMIT, holder.ref()));
    var lock = actors.spawn(Lock.create(far, "/released"));
    lock.tell(new Lock.Acquire(LIMIT, releaser.ref()));
    long token = granted(holder);
    granted(releaser);
    actors.spawn(Lock.create(other, "/released")).tell(new Lock.Acquire(LIMIT, heir.ref()));

    relay.dropToTarget();
    lock.tell(new Lock.Release(releaser.ref()));
    releaser.expectMessage(new Tenure.Released());
    heir.expectNoMessage(SHORT);
    relay.heal();

    holder.expectMessage(new Tenure.Suspended(token));
    holder.expectMessage(new Tenure.Resumed(token));
    granted(heir);
    far.close();
    assertThat(eventually(holder, Tenure.Lost.class).token()).isEqualTo(token);
  }

  @Test
  void anAdditionWhoseAnswerIsLostCountsOnce() {
    ensure("/once");
    TestProbe<Counter.Reply> asker = probe();
    actors
        .spawn(deafFrom(2, relay, Counter.create(far(), "/once")))
        .tell(new Counter.Add(1, LIMIT, asker.ref()));
    Await.until(() -> data("/once").equals("1"));
    actors.spawn(Counter.create(other, "/once")).tell(new Counter.Add(10, LIMIT, asker.ref()));
    asker.expectMessage(new Counter.Value(11));
    relay.heal();

    asker.expectMessage(new Counter.Value(1));
    awaitChildren("/once", 0);
    assertThat(data("/once")).isEqualTo("11");
  }

  @Test
  void aPutAndAClaimWhoseAnswersAreLostHappenOnce() {
    TestProbe<QueueProducer.Reply> sender = probe();
    actors
        .spawn(deafFrom(2, relay, QueueProducer.create(far(), "/queue", 10)))
        .tell(new QueueProducer.Put(new byte[] {7}, LIMIT, sender.ref()));
    awaitChildren("/queue/items", 1);
    TcpRelay second = relay();
    TestProbe<QueueConsumer.Event> worker = probe();
    ZooKeeperClient consuming = connect(second.port(), LIMIT);
    actors.spawn(deafFrom(1, second, QueueConsumer.create(consuming, "/queue", worker.ref())));
    awaitChildren("/queue/claims", 1);
    relay.heal();
    second.heal();

    sender.expectMessage(new QueueProducer.Queued());
    assertThat(children("/queue/items"))
        .containsExactly(worker.expectMessageClass(QueueConsumer.Item.class).name());
  }

  @Test
  void waitingListsAreBoundedAndWhatHasTimedOutIsNotDone() {
    ZooKeeperClient far = far();
    relay.dropFromTarget();
    var counter = actors.spawn(Counter.create(far, "/late"));
    TestProbe<Counter.Reply> asker = probe();
    counter.tell(new Counter.Add(100, SHORT, asker.ref()));
    fails(asker, Reason.TIMED_OUT);
    counter.tell(new Counter.Add(1, LIMIT, asker.ref()));

    var full = actors.spawn(Counter.create(far, "/full"));
    TestProbe<Counter.Reply> crowd = probe();
    for (int i = 0; i <= Recipe.MAX_WAITING; i++) {
      full.tell(new Counter.Add(1, LIMIT, crowd.ref()));
    }
    fails(crowd, Reason.FULL);
    actors.stop(full);
    assertThat(crowd.receiveSeveralMessages(Recipe.MAX_WAITING, LIMIT))
        .allMatch(reply -> reply instanceof Failure it && it.reason() == Reason.STOPPED);

    relay.heal();
    asker.expectMessage(new Counter.Value(1));
  }

  /** One expiry for all recipes, as it takes seconds. */
  @Test
  void tokensRiseAcrossAnExpiryAndEveryRecipeGoesOn() {
    ZooKeeperClient far = connect(relay.port(), SHORT_SESSION);
    TestProbe<Tenure> leader = probe();
    TestProbe<Tenure> rival = probe();
    TestProbe<Tenure> waiter = probe();
    TestProbe<Tenure> blocker = probe();
    TestProbe<GroupMembership.Event> member = probe();
    TestProbe<ConfigurationReader.Event> reader = probe();
    TestProbe<QueueConsumer.Event> worker = probe();
    TestProbe<Counter.Reply> adder = probe();
    ensure("/x/counter");
    actors.spawn(Lock.create(other, "/x/lock")).tell(new Lock.Acquire(LIMIT, blocker.ref()));
    long blocking = granted(blocker);
    actors
        .spawn(QueueProducer.create(other, "/x/queue", 1))
        .tell(new QueueProducer.Put(new byte[1], LIMIT, actors.system().ignoreRef()));
    actors.spawn(LeaderElection.create(far, "/x/leader", "far", leader.ref()));
    actors.spawn(Lock.create(far, "/x/lock")).tell(new Lock.Acquire(LIMIT, waiter.ref()));
    actors.spawn(GroupMembership.join(far, "/x/group", "far", member.ref()));
    actors.spawn(ConfigurationReader.create(far, "/x/config", reader.ref()));
    var consumer = actors.spawn(QueueConsumer.create(far, "/x/queue", worker.ref()));
    long first = granted(leader);
    actors.spawn(LeaderElection.create(other, "/x/leader", "near", rival.ref()));
    var group = member.expectMessageClass(GroupMembership.Members.class);
    QueueConsumer.Item item = worker.expectMessageClass(QueueConsumer.Item.class);
    awaitChildren("/x/lock", 2);
    actors
        .spawn(deafFrom(2, relay, Counter.create(far, "/x/counter")))
        .tell(new Counter.Add(1, LIMIT, adder.ref()));
    Await.until(() -> data("/x/counter").equals("1"));
    long session = far.session().id();
    relay.cut();

    leader.expectMessage(new Tenure.Suspended(first));
    long second = granted(rival);
    assertThat(eventually(leader, Tenure.Lost.class).token()).isEqualTo(first);
    fails(adder, Reason.UNKNOWN);
    TestProbe<QueueConsumer.Event> heir = probe();
    var heirsConsumer = actors.spawn(QueueConsumer.create(other, "/x/queue", heir.ref()));
    QueueConsumer.Item again = heir.expectMessageClass(QueueConsumer.Item.class);
    assertThat(again.name()).isEqualTo(item.name());
    assertThat(again.token()).isGreaterThan(item.token());
    actors
        .spawn(ConfigurationWriter.create(other, "/x/config"))
        .tell(
            new ConfigurationWriter.Publish(Map.of("k", "v"), LIMIT, actors.system().ignoreRef()));
    relay.heal();

    Await.until(() -> far.state() == SessionState.CONNECTED);
    assertThat(far.session().id()).isNotEqualTo(session);
    rival.stop();
    assertThat(List.of(first, second, granted(leader))).isSorted().doesNotHaveDuplicates();
    blocker.stop();
    assertThat(granted(waiter)).isGreaterThan(blocking);
    assertThat(member.expectMessageClass(GroupMembership.Members.class).members())
        .hasSize(1)
        .isNotEqualTo(group.members());
    reader.expectMessageClass(ConfigurationReader.Configuration.class);
    consumer.tell(new QueueConsumer.Done(item.name()));
    actors
        .spawn(QueueProducer.create(other, "/x/queue", 2))
        .tell(new QueueProducer.Put(new byte[1], LIMIT, actors.system().ignoreRef()));
    String later = worker.expectMessageClass(QueueConsumer.Item.class).name();
    assertThat(children("/x/queue/items")).containsExactlyInAnyOrder(item.name(), later);
    consumer.tell(new QueueConsumer.Done(later));
    heirsConsumer.tell(new QueueConsumer.Done(item.name()));
    awaitChildren("/x/queue/items", 0);
    assertThat(data("/x/counter")).isEqualTo("1");
  }
}
