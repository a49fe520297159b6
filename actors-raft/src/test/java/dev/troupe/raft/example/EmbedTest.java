package dev.troupe.raft.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.NotServingException;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftNotice;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application embeds a group, with the code and the configuration of docs/systems/raft.md. */
@Timeout(120)
class EmbedTest {

  @TempDir Path data;

  private final List<ActorSystem<?>> systems = new ArrayList<>();

  @AfterEach
  void stop() {
    systems.forEach(ActorSystem::terminate);
    systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
  }

  @Test
  void anOrderIsTakenAndAMalformedOneIsThrownBack() throws Exception {
    ActorSystem<?> system = system("n1");
    CompletableFuture<String> leader = new CompletableFuture<>();
    Listen.to(system, leader::complete);
    Map<String, String> members = Map.of("n1", system.address().toString());

    Raft raft = Raft.get(system);
    GroupSpec spec = new GroupSpec("orders", "n1", members, OrdersMachine::new);
    GroupClient orders = raft.start(spec.withCommandCheck(OrdersMachine::parse));
    raft.whenServing("orders", Duration.ofMinutes(1)).toCompletableFuture().join();
    OrderCall call = new OrderCall(Call.Kind.WRITE, "4711=3 chairs");
    orders.submit(call); // onReply is called once a majority has the command on disk

    assertThat(call.outcome.get()).isEmpty();
    assertThat(leader.get()).isEqualTo("n1");

    List<OrderCall> oneIsBad = List.of(write("4711=a table"), write("chairs"));
    assertThatThrownBy(() -> orders.submit(oneIsBad))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not an order: chairs");
    assertThat(reply(orders, write("4711=4 chairs"))).isEqualTo("3 chairs");
    assertThat(reply(orders, new OrderCall(Call.Kind.READ, "4711"))).isEqualTo("4 chairs");
  }

  @Test
  void aFirstStartWaitsForAllMembers() throws Exception {
    ActorSystem<?> first = system("n1");
    ActorSystem<?> second = system("n2");
    Map<String, String> members =
        Map.of("n1", first.address().toString(), "n2", second.address().toString());
    Raft raft = Raft.get(first);
    CompletableFuture<RaftNotice> recovered = firstNotice(first);
    GroupClient orders = raft.start(new GroupSpec("orders", "n1", members, OrdersMachine::new));
    CompletableFuture<Void> serving =
        raft.whenServing("orders", ChronoUnit.FOREVER.getDuration()).toCompletableFuture();
    recovered.get();

    assertThatThrownBy(
            raft.whenServing("orders", Duration.ofMillis(300)).toCompletableFuture()::get)
        .cause()
        .isInstanceOf(NotServingException.class)
        .hasMessageContainingAll("NO_LEADER", "waits for {n2=" + members.get("n2"));
    assertThat(serving).isNotDone();

    Raft.get(second).start(new GroupSpec("orders", "n2", members, OrdersMachine::new));
    serving.get();
    assertThat(reply(orders, write("1=a lamp"))).isEmpty();
  }

  @Test
  void aFolderRefusesItsGroupUnderAnotherMembersName() throws Exception {
    ActorSystem<?> before = system("n1");
    Raft.get(before).start(alone(before, "n1"));
    stop();

    ActorSystem<?> after = system("n1");
    assertThatThrownBy(() -> Raft.get(after).start(alone(after, "first")))
        .hasMessageContainingAll("member-of-orders is \"first\"", "stored with \"n1\"");
    Raft.get(after).start(alone(after, "first").withJoins(true));
  }

  private static GroupSpec alone(ActorSystem<?> system, String name) {
    return new GroupSpec(
        "orders", name, Map.of(name, system.address().toString()), OrdersMachine::new);
  }

  @Test
  void aWriteTellsOfItsCommitAndAReadOfNone() throws Exception {
    ActorSystem<?> system = system("n1");
    Map<String, String> members = Map.of("n1", system.address().toString());
    Raft raft = Raft.get(system);
    GroupClient orders = raft.start(new GroupSpec("orders", "n1", members, OrdersMachine::new));
    raft.whenServing("orders", Duration.ofMinutes(1)).toCompletableFuture().join();
    reply(orders, write("1=a lamp"));

    var next = raft.nextCommit("orders");
    reply(orders, new OrderCall(Call.Kind.READ, "1"));
    assertThat(next).isNotDone();
    reply(orders, write("2=a rug"));
    assertThat(next).isDone();
  }

  @Test
  void aSnapshotHoldsALongOrder() throws IOException {
    String text = "ä".repeat(70_000);
    OrdersMachine machine = new OrdersMachine();
    machine.apply(1, 0, ("4711=" + text).getBytes(UTF_8));
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.capture().writeTo(snapshot);

    OrdersMachine restored = new OrdersMachine();
    restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));
    assertThat(restored.query("4711".getBytes(UTF_8))).isEqualTo(text.getBytes(UTF_8));
  }

  private static CompletableFuture<RaftNotice> firstNotice(ActorSystem<?> system) {
    return AskPattern.<EventStream.Command, RaftNotice>ask(
            system.eventStream(),
            listener -> new EventStream.Subscribe<>(RaftNotice.class, listener),
            Duration.ofMinutes(1),
            system.scheduler())
        .toCompletableFuture();
  }

  /** Only the port and the folder differ from the manual. */
  private ActorSystem<?> system(String node) throws IOException {
    String page = Files.readString(Path.of("../docs/systems/raft.md"));
    Config application = ConfigFactory.parseString(page.split("```hocon")[1].split("```")[0]);
    Config own =
        ConfigFactory.parseMap(
            Map.of(
                "pekko.remote.artery.canonical.port",
                0,
                "troupe.journal.dir",
                data.resolve(node).toString()));
    ActorSystem<?> system =
        ActorSystem.create(
            Behaviors.empty(), "app", ConfigFactory.load(own.withFallback(application)));
    systems.add(system);
    return system;
  }

  private static OrderCall write(String order) {
    return new OrderCall(Call.Kind.WRITE, order);
  }

  private static String reply(GroupClient orders, OrderCall call) throws Exception {
    orders.submit(call);
    return call.outcome.get();
  }
}
