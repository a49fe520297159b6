package dev.troupe.zookeeper.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.SessionState;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.recipe.Failure.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

/** The recipes while the network works. The manual takes its examples from here. */
class RecipesTest extends RecipeStage {

  @Test
  void theClientTellsOfItsSession() {
    String connectString = ensemble.addresses();
    TestProbe<SessionState> watcher = probe();

    ZooKeeperClient client = ZooKeeperClient.open(ClientSettings.of(connectString));
    client.subscribe(watcher.ref()::tell);
    var created = client.create("/hello", "world".getBytes(UTF_8), CreateMode.EPHEMERAL);

    assertThat(get(created).stat().getEphemeralOwner()).isEqualTo(client.session().id());
    client.close();
    assertThat(get(other.exists("/hello"))).isEmpty();
    SessionState first = watcher.receiveMessage();
    assertThat(first == SessionState.CONNECTING ? watcher.receiveMessage() : first)
        .isEqualTo(SessionState.CONNECTED);
    watcher.expectMessage(SessionState.CLOSED);
  }

  private static Behavior<Tenure> printing(ActorRef<Long> printer) {
    return Behaviors.setup(
        context -> {
          var lock = context.spawn(Lock.create(client, "/locks/printer"), "lock");
          lock.tell(new Lock.Acquire(Duration.ofSeconds(60), context.getSelf()));
          return Behaviors.receiveMessage(
              event -> {
                if (event instanceof Tenure.Granted granted) {
                  printer.tell(granted.token()); // the printer refuses tokens below its highest
                }
                return Behaviors.stopped(); // an owner that stops releases
              });
        });
  }

  @Test
  void ownersThatStopPassTheLockOnWithRisingTokens() {
    TestProbe<Long> printer = probe();
    IntStream.range(0, 20).forEach(i -> actors.spawn(printing(printer.ref())));
    assertThat(printer.receiveSeveralMessages(20, LIMIT)).isSorted().doesNotHaveDuplicates();
    awaitChildren("/locks/printer", 0);
  }

  @Test
  void aReleaseWakesOneWaiterOnly() {
    List<TestProbe<Tenure>> owners = new ArrayList<>();
    List<ActorRef<Lock.Command>> locks = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      owners.add(probe());
      locks.add(actors.spawn(Lock.create(connect(), "/herd")));
      locks.get(i).tell(new Lock.Acquire(LIMIT, owners.get(i).ref()));
      awaitChildren("/herd", i + 1);
    }
    granted(owners.get(0));
    List<String> line = children("/herd").stream().map(name -> "/herd/" + name).toList();

    // The holder watches its own znode. Beside that, each has its successor alone.
    Await.until(
        () ->
            line.stream().map(RecipeStage::watchers).toList().equals(List.of(2L, 1L, 1L, 1L, 0L)));
    assertThat(watchers("/herd")).isZero();

    locks.get(2).tell(new Lock.Release(owners.get(2).ref()));
    owners.get(2).expectMessage(new Tenure.Released());
    Await.until(() -> watchers(line.get(2)) == 0 && watchers(line.get(1)) == 2);
    locks.get(0).tell(new Lock.Release(owners.get(0).ref()));
    granted(owners.get(1));
    owners.get(3).expectNoMessage(SHORT);
    locks.get(1).tell(new Lock.Release(owners.get(1).ref()));
    granted(owners.get(3));
  }

  @Test
  void aWaiterGivesUpInTimeAndAHolderHearsOfABrokenLock() {
    var lock = actors.spawn(Lock.create(client, "/broken"));
    TestProbe<Tenure> holder = probe();
    TestProbe<Tenure> waiter = probe();
    lock.tell(new Lock.Acquire(LIMIT, holder.ref()));
    long token = granted(holder);
    lock.tell(new Lock.Acquire(SHORT, waiter.ref()));
    fails(waiter, Reason.TIMED_OUT);
    awaitChildren("/broken", 1);
    lock.tell(new Lock.Acquire(LIMIT, holder.ref()));
    fails(holder, Reason.REFUSED);

    get(other.delete("/broken/" + children("/broken").get(0), Znodes.ANY_VERSION));
    holder.expectMessage(new Tenure.Lost(token));
    lock.tell(new Lock.Acquire(LIMIT, holder.ref()));
    long next = granted(holder);
    actors.stop(lock);
    holder.expectMessage(new Tenure.Lost(next));
    awaitChildren("/broken", 0);
  }

  @Test
  void anAskCanHoldNoLock() {
    var lock = actors.spawn(Lock.create(client, "/asked"));
    Tenure answer =
        get(
            AskPattern.<Lock.Command, Tenure>ask(
                lock, to -> new Lock.Acquire(LIMIT, to), LIMIT, actors.scheduler()));
    assertThat(answer).isInstanceOf(Failure.class);
  }

  @Test
  void aLockIsRefusedWhileCuratorHoldsItsPath() {
    String name = "/curator/_c_3f9a1c2e-7b1d-4c55-9e0a-5d2f6b8c1a40-lock-";
    get(other.create("/curator", new byte[0], CreateMode.PERSISTENT));
    String theirs = get(other.create(name, new byte[0], CreateMode.EPHEMERAL_SEQUENTIAL)).path();
    var lock = actors.spawn(Lock.create(client, "/curator"));
    TestProbe<Tenure> owner = probe();
    lock.tell(new Lock.Acquire(LIMIT, owner.ref()));
    fails(owner, Reason.REFUSED);

    get(client.delete(theirs, -1));
    lock.tell(new Lock.Acquire(LIMIT, owner.ref()));
    granted(owner);
  }

  @Test
  void theLineKeepsItsOrderWhenTheCounterRunsOver() {
    String write = Sequential.prefix(Ticket.EXCLUSIVE, client.uniqueId());
    List<String> names = List.of(write + "-2147483648", "stranger", write + "2147483647");
    List<Sequential> line = Sequential.inOrder(names);
    assertThat(Ticket.blocker(names, line.get(0))).isEmpty();
    assertThat(Ticket.blocker(names, line.get(1))).map(Sequential::name).contains(names.get(2));
  }

  @Test
  void readersShareAndNoneOvertakesAWriter() {
    TestProbe<Tenure> reader = probe();
    TestProbe<Tenure> writer = probe();
    TestProbe<Tenure> second = probe();
    TestProbe<Tenure> late = probe();

    var lock = actors.spawn(ReadWriteLock.create(client, "/locks/catalog"));
    lock.tell(new ReadWriteLock.AcquireRead(LIMIT, reader.ref()));
    reader.expectMessageClass(Tenure.Granted.class);
    lock.tell(new ReadWriteLock.AcquireWrite(LIMIT, writer.ref()));
    lock.tell(new ReadWriteLock.Release(reader.ref()));
    writer.expectMessageClass(Tenure.Granted.class);

    reader.expectMessage(new Tenure.Released());
    lock.tell(new ReadWriteLock.AcquireRead(LIMIT, reader.ref()));
    lock.tell(new ReadWriteLock.AcquireRead(LIMIT, second.ref()));
    awaitChildren("/locks/catalog", 3);
    reader.expectNoMessage(SHORT);
    lock.tell(new ReadWriteLock.Release(writer.ref()));
    writer.expectMessage(new Tenure.Released());
    granted(reader);
    granted(second);
    lock.tell(new ReadWriteLock.AcquireWrite(LIMIT, writer.ref()));
    awaitChildren("/locks/catalog", 3);
    lock.tell(new ReadWriteLock.AcquireRead(SHORT, late.ref()));
    fails(late, Reason.TIMED_OUT);
    reader.stop();
    writer.expectNoMessage(SHORT);
    second.stop();
    granted(writer);
  }

  @Test
  void aLeaderThatResignsStandsAgain() {
    TestProbe<Tenure> candidate = probe();
    TestProbe<Tenure> rival = probe();
    TestProbe<LeaderElection.Reply> asker = probe();

    var election =
        actors.spawn(LeaderElection.create(client, "/master", "host-a", candidate.ref()));
    long token = candidate.expectMessageClass(Tenure.Granted.class).token();
    election.tell(new LeaderElection.GetLeader(LIMIT, asker.ref()));
    asker.expectMessage(new LeaderElection.Leader("host-a", token));

    actors.spawn(LeaderElection.create(other, "/master", "host-b", rival.ref()));
    awaitChildren("/master", 2);
    election.tell(new LeaderElection.Resign());
    candidate.expectMessage(new Tenure.Released());
    long second = granted(rival);
    rival.stop();
    assertThat(List.of(token, second, granted(candidate))).isSorted().doesNotHaveDuplicates();
    candidate.stop();
    awaitChildren("/master", 0);
    actors
        .spawn(LeaderElection.observe(other, "/master"))
        .tell(new LeaderElection.GetLeader(LIMIT, asker.ref()));
    asker.expectMessage(new LeaderElection.Vacant());
  }

  /** The election is held up, so it hears of its ticket's end before it hears of the stop. */
  @Test
  void aLeaderThatHasStoppedDoesNotStandAgain() {
    get(client.ensure("/gone", CreateMode.PERSISTENT));
    TestProbe<Tenure> candidate = probe();
    Runnable stop =
        () -> {
          candidate.stop();
          awaitChildren("/gone", 0);
        };
    var election =
        actors.spawn(before(1, stop, LeaderElection.create(client, "/gone", "a", candidate.ref())));
    granted(candidate);

    election.tell(new LeaderElection.Resign());
    probe().expectTerminated(election, LIMIT);

    get(client.sync());
    assertThat(get(client.exists("/gone")).orElseThrow().getCversion())
        .as("one create and one delete")
        .isEqualTo(2);
  }

  @Test
  void aBarrierHoldsAtBothEndsRoundAfterRound() {
    TestProbe<DoubleBarrier.Reply> worker = probe();
    TestProbe<DoubleBarrier.Reply> partner = probe();
    var slow = actors.spawn(DoubleBarrier.create(other, "/rounds", 2));
    slow.tell(new DoubleBarrier.Enter(SHORT, partner.ref()));
    fails(partner, Reason.TIMED_OUT);
    slow.tell(new DoubleBarrier.Leave(LIMIT, partner.ref()));
    fails(partner, Reason.REFUSED);
    get(other.sync());
    Await.until(() -> Sequential.inOrder(children("/rounds")).isEmpty());
    slow.tell(new DoubleBarrier.Enter(LIMIT, partner.ref()));

    var barrier = actors.spawn(DoubleBarrier.create(client, "/rounds", 2));
    barrier.tell(new DoubleBarrier.Enter(LIMIT, worker.ref()));
    worker.expectMessage(new DoubleBarrier.Entered()); // once two have entered
    barrier.tell(new DoubleBarrier.Leave(LIMIT, worker.ref()));

    partner.expectMessage(new DoubleBarrier.Entered());
    worker.expectNoMessage(SHORT);
    slow.tell(new DoubleBarrier.Leave(LIMIT, partner.ref()));

    worker.expectMessage(new DoubleBarrier.Left()); // once both have left

    partner.expectMessage(new DoubleBarrier.Left());
    TestProbe<String> steps = probe();
    for (ZooKeeperClient each : List.of(client, other, client)) {
      actors.spawn(rounds(each, steps.ref()));
    }
    List<String> seen = steps.receiveSeveralMessages(3 * 10, LIMIT);
    assertThat(seen).isSorted();
  }

  /** Enters ten times as quickly as it can, and says in which round it works. */
  private static Behavior<DoubleBarrier.Reply> rounds(ZooKeeperClient via, ActorRef<String> steps) {
    return Behaviors.setup(
        context -> {
          var barrier = context.spawnAnonymous(DoubleBarrier.create(via, "/quick", 3));
          int[] round = {0};
          context.getSelf().tell(new DoubleBarrier.Left());
          return Behaviors.receiveMessage(
              reply -> {
                if (reply instanceof DoubleBarrier.Entered) {
                  steps.tell("round " + round[0]++);
                  barrier.tell(new DoubleBarrier.Leave(LIMIT, context.getSelf()));
                } else if (reply instanceof DoubleBarrier.Left && round[0] < 10) {
                  barrier.tell(new DoubleBarrier.Enter(LIMIT, context.getSelf()));
                }
                return Behaviors.same();
              });
        });
  }

  @Test
  void anItemStaysUntilItIsDone() {
    TestProbe<QueueProducer.Reply> sender = probe();
    TestProbe<QueueConsumer.Event> worker = probe();

    var producer = actors.spawn(QueueProducer.create(client, "/jobs", 2));
    producer.tell(new QueueProducer.Put("resize 17".getBytes(UTF_8), LIMIT, sender.ref()));
    sender.expectMessage(new QueueProducer.Queued());

    var consumer = actors.spawn(QueueConsumer.create(client, "/jobs", worker.ref()));
    QueueConsumer.Item item = worker.expectMessageClass(QueueConsumer.Item.class);
    consumer.tell(new QueueConsumer.Done(item.name()));

    assertThat(item.data()).asString(UTF_8).isEqualTo("resize 17");
    awaitChildren("/jobs/items", 0);
    for (String data : List.of("a", "b", "c")) {
      producer.tell(new QueueProducer.Put(data.getBytes(UTF_8), LIMIT, sender.ref()));
    }
    sender.receiveSeveralMessages(2, LIMIT);
    fails(sender, Reason.FULL);
    assertThat(worker.expectMessageClass(QueueConsumer.Item.class).data()).containsExactly('a');
    TestProbe<QueueConsumer.Event> heir = probe();
    var second = actors.spawn(QueueConsumer.create(other, "/jobs", heir.ref()));
    item = heir.expectMessageClass(QueueConsumer.Item.class);
    assertThat(item.data()).containsExactly('b');
    second.tell(new QueueConsumer.Done(item.name()));
    worker.stop();
    assertThat(heir.expectMessageClass(QueueConsumer.Item.class).data()).containsExactly('a');
  }

  @Test
  void rivalConsumersGetEachItemOnce() {
    TestProbe<Byte> done = probe();
    for (ZooKeeperClient each : List.of(client, client, other)) {
      actors.spawn(
          Behaviors.<QueueConsumer.Event>setup(
              context -> {
                var consumer =
                    context.spawnAnonymous(
                        QueueConsumer.create(each, "/rivals", context.getSelf()));
                return Behaviors.receiveMessage(
                    event -> {
                      QueueConsumer.Item item = (QueueConsumer.Item) event;
                      done.ref().tell(item.data()[0]);
                      consumer.tell(new QueueConsumer.Done(item.name()));
                      return Behaviors.same();
                    });
              }));
    }
    var producer = actors.spawn(QueueProducer.create(client, "/rivals", 100));
    for (byte i = 0; i < 80; i++) {
      producer.tell(new QueueProducer.Put(new byte[] {i}, LIMIT, actors.system().ignoreRef()));
    }
    assertThat(done.receiveSeveralMessages(80, LIMIT)).doesNotHaveDuplicates();
    awaitChildren("/rivals/items", 0);
    awaitChildren("/rivals/claims", 0);
    done.expectNoMessage(SHORT);
  }

  @Test
  void rivalAdditionsGiveEachSumOnce() {
    TestProbe<Counter.Reply> asker = probe();

    var counter = actors.spawn(Counter.create(client, "/counters/orders"));
    counter.tell(new Counter.Add(5, LIMIT, asker.ref()));
    asker.expectMessage(new Counter.Value(5));

    var rival = actors.spawn(Counter.create(other, "/counters/orders"));
    for (int i = 0; i < 25; i++) {
      counter.tell(new Counter.Add(1, LIMIT, asker.ref()));
      rival.tell(new Counter.Add(1, LIMIT, asker.ref()));
    }
    assertThat(asker.receiveSeveralMessages(50, LIMIT))
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(6, 55).mapToObj(Counter.Value::new).toList());
    counter.tell(new Counter.Add(Long.MAX_VALUE, LIMIT, asker.ref()));
    fails(asker, Reason.REFUSED);
    counter.tell(new Counter.Get(LIMIT, asker.ref()));
    asker.expectMessage(new Counter.Value(55));
    awaitChildren("/counters/orders", 0);
    get(other.setData("/counters/orders", Recipe.bytes("many"), Znodes.ANY_VERSION));
    counter.tell(new Counter.Add(1, LIMIT, asker.ref()));
    fails(asker, Reason.REFUSED);
  }

  @Test
  void aGroupSeesWhoComesAndGoes() {
    TestProbe<GroupMembership.Event> subscriber = probe();
    TestProbe<GroupMembership.Event> second = probe();

    actors.spawn(GroupMembership.join(client, "/workers", "10.0.0.1:9000", subscriber.ref()));
    var group = subscriber.expectMessageClass(GroupMembership.Members.class);
    assertThat(group.members().get(0).info()).isEqualTo("10.0.0.1:9000");

    var joined = actors.spawn(GroupMembership.join(other, "/workers", "b", second.ref()));
    assertThat(subscriber.expectMessageClass(GroupMembership.Members.class).members())
        .map(GroupMembership.Member::info)
        .containsExactly("10.0.0.1:9000", "b");
    joined.tell(new GroupMembership.Leave());
    subscriber.expectMessage(group);
    TestProbe<GroupMembership.Event> observer = probe();
    actors.spawn(GroupMembership.observe(other, "/workers", observer.ref()));
    observer.expectMessage(group);
    subscriber.stop();
    observer.expectMessage(new GroupMembership.Members(List.of()));
  }

  @Test
  void aReaderGetsWholeConfigurationsOfRivalWriters() {
    TestProbe<ConfigurationWriter.Reply> master = probe();
    TestProbe<ConfigurationReader.Event> subscriber = probe();

    var writer = actors.spawn(ConfigurationWriter.create(client, "/config"));
    var values = Map.of("primary", "host-a", "backup", "host-b");
    writer.tell(new ConfigurationWriter.Publish(values, LIMIT, master.ref()));
    master.expectMessage(new ConfigurationWriter.Published());

    actors.spawn(ConfigurationReader.create(client, "/config", subscriber.ref()));
    var seen = subscriber.expectMessageClass(ConfigurationReader.Configuration.class);

    assertThat(seen.values()).isEqualTo(values);
    var rival = actors.spawn(ConfigurationWriter.create(other, "/config"));
    for (int i = 0; i < 20; i++) {
      writer.tell(new ConfigurationWriter.Publish(allOf("a" + i), LIMIT, master.ref()));
      if (i % 4 == 0) {
        rival.tell(new ConfigurationWriter.Publish(allOf("b" + i), LIMIT, master.ref()));
      }
    }
    assertThat(master.receiveSeveralMessages(25, LIMIT)).noneMatch(Failure.class::isInstance);
    writer.tell(new ConfigurationWriter.Publish(allOf("last"), LIMIT, master.ref()));
    while (!seen.values().containsValue("last")) {
      long before = seen.version();
      seen = subscriber.expectMessageClass(ConfigurationReader.Configuration.class);
      assertThat(seen.version()).isGreaterThan(before);
      assertThat(seen.values()).isEqualTo(allOf(seen.values().get("key0")));
    }
  }

  private static Map<String, String> allOf(String value) {
    Map<String, String> all = new HashMap<>();
    IntStream.range(0, 70).forEach(i -> all.put("key" + i, value));
    return all;
  }

  @Test
  void aLaterWriterShutsOutAnEarlierOne() {
    TestProbe<ConfigurationWriter.Reply> early = probe();
    TestProbe<ConfigurationWriter.Reply> late = probe();
    var rival = actors.spawn(ConfigurationWriter.create(other, "/taken"));
    Runnable overtake =
        () -> {
          rival.tell(new ConfigurationWriter.Publish(Map.of("k", "late"), LIMIT, late.ref()));
          late.expectMessage(new ConfigurationWriter.Published());
        };
    actors
        .spawn(before(2, overtake, ConfigurationWriter.create(client, "/taken")))
        .tell(new ConfigurationWriter.Publish(Map.of("k", "early"), LIMIT, early.ref()));
    early.expectMessage(new ConfigurationWriter.Superseded());
    assertThat(data("/taken/values/k")).isEqualTo("late");
    assertThat(children("/taken")).contains("ready");
  }

  @Test
  void aReaderDropsWhatItHasReadWhileAWriterWorked() {
    TestProbe<ConfigurationWriter.Reply> master = probe();
    TestProbe<ConfigurationReader.Event> subscriber = probe();
    var writer = actors.spawn(ConfigurationWriter.create(other, "/half"));
    writer.tell(new ConfigurationWriter.Publish(Map.of("a", "1", "b", "1"), LIMIT, master.ref()));
    master.expectMessage(new ConfigurationWriter.Published());
    Runnable halfOfAChange =
        () -> {
          get(other.delete("/half/ready", Znodes.ANY_VERSION));
          get(other.setData("/half/values/a", Recipe.bytes("2"), Znodes.ANY_VERSION));
        };
    actors.spawn(
        before(1, halfOfAChange, ConfigurationReader.create(client, "/half", subscriber.ref())));
    Await.until(() -> data("/half/values/a").equals("2") && watchers("/half/ready") == 1);
    writer.tell(new ConfigurationWriter.Publish(Map.of("a", "2", "b", "2"), LIMIT, master.ref()));
    assertThat(subscriber.expectMessageClass(ConfigurationReader.Configuration.class).values())
        .isEqualTo(Map.of("a", "2", "b", "2"));
  }

  @Test
  void oneContenderWinsUntilItsFlagIsCleared() {
    TestProbe<TestAndSet.Reply> backup = probe();
    TestProbe<TestAndSet.Reply> primary = probe();

    var arbiter = actors.spawn(TestAndSet.create(client, "/arbiter/vm-7"));
    arbiter.tell(new TestAndSet.Set("backup", LIMIT, backup.ref()));
    long token = backup.expectMessageClass(TestAndSet.Won.class).token();
    arbiter.tell(new TestAndSet.Set("primary", LIMIT, primary.ref()));
    primary.expectMessage(new TestAndSet.Beaten("backup", token));
    arbiter.tell(new TestAndSet.Clear(token, LIMIT, backup.ref())); // for the next failure

    backup.expectMessage(new TestAndSet.Cleared());
    arbiter.tell(new TestAndSet.Set("primary", LIMIT, primary.ref()));
    assertThat(primary.expectMessageClass(TestAndSet.Won.class).token()).isGreaterThan(token);
    arbiter.tell(new TestAndSet.Clear(token, LIMIT, backup.ref()));
    backup.expectMessage(new TestAndSet.Cleared());
    assertThat(data("/arbiter/vm-7/winner")).isEqualTo("primary");
  }
}
