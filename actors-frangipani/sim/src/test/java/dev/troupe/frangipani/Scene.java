package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.workstation.Mount;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;

/** A quiet world for each test, which does its own harm. */
abstract class Scene {
  static final Set<OpenFlag> READ_WRITE =
      EnumSet.of(OpenFlag.CREATE, OpenFlag.READ, OpenFlag.WRITE);

  final FrangipaniWorld world;
  final Sim sim;

  Scene() {
    this(FrangipaniWorld.SETTINGS, usual -> usual);
  }

  Scene(SimSettings settings, UnaryOperator<WorkstationSettings> tuning) {
    this(new FrangipaniWorld(1, settings, tuning));
  }

  Scene(FrangipaniWorld world) {
    this.world = world;
    sim = world.sim;
  }

  /** For a test that harms no server. Without copies and Raft, the world takes far fewer steps. */
  static FrangipaniWorld oneServer(
      SimSettings settings, UnaryOperator<WorkstationSettings> tuning) {
    Config oneCopy =
        settings
            .nodeConfig()
            .withoutPath("troupe.frangipani.journal-plugin")
            .withoutPath("troupe.frangipani.snapshot-plugin")
            .withValue("troupe.frangipani.petal.least-copies", ConfigValueFactory.fromAnyRef(1));
    return new FrangipaniWorld(1, settings.withNodeConfig(oneCopy), tuning, List.of("n1"));
  }

  static FrangipaniWorld oneServer() {
    return oneServer(FrangipaniWorld.SETTINGS, usual -> usual);
  }

  @AfterEach
  void end() {
    world.close();
  }

  <T> T on(String workstation, Function<FrangipaniClient, CompletionStage<T>> work) {
    return world.await(workstation, work);
  }

  /** Null if it succeeds. */
  Reason failure(String workstation, Function<FrangipaniClient, CompletionStage<?>> work) {
    return on(
        workstation,
        fs ->
            work.apply(fs)
                .handle((value, thrown) -> thrown == null ? null : Workload.reasonOf(thrown)));
  }

  OpenFile open(String workstation, String path) {
    return on(workstation, fs -> fs.open(path, READ_WRITE, 0644));
  }

  void append(String workstation, String path, String text) {
    OpenFile file = open(workstation, path);
    on(workstation, fs -> fs.append(file, UTF_8.encode(text)).thenCompose(end -> fs.close(file)));
  }

  String read(String workstation, String path) {
    return on(workstation, fs -> read(fs, path));
  }

  static CompletionStage<String> read(FrangipaniClient fs, String path) {
    return fs.open(path, Set.of(OpenFlag.READ), 0)
        .thenCompose(
            file -> read(fs, file).thenCompose(text -> fs.close(file).thenApply(closed -> text)));
  }

  static CompletionStage<String> read(FrangipaniClient fs, OpenFile file) {
    ByteBuffer into = ByteBuffer.allocate(FrangipaniClient.MOST_BYTES);
    return fs.read(file, 0, into).thenApply(count -> UTF_8.decode(into.flip()).toString());
  }

  List<String> names(String workstation, String path) {
    return on(workstation, fs -> fs.list(path, 0)).entries().stream()
        .map(DirectoryEntry::name)
        .sorted()
        .toList();
  }

  void sync(String workstation) {
    on(workstation, FrangipaniClient::sync);
  }

  Fsck.Report assertSound(String workstation) {
    Fsck.Report report = on(workstation, fs -> new Fsck(fs, blocks -> {}).check());
    assertThat(report.found()).isEmpty();
    return report;
  }

  /** Lets a workstation begin to put all in place, and loses those of its writes that match. */
  void stallWriteBack(String workstation, Predicate<Write> lost) {
    AtomicBoolean hit = new AtomicBoolean();
    world.filter =
        (from, message) -> {
          boolean matches =
              from.equals(workstation)
                  && message instanceof PetalMessage.Request request
                  && request.access() instanceof Write write
                  && lost.test(write);
          hit.compareAndSet(false, matches);
          return !matches;
        };
    world.on(workstation, fs -> fs.<Void>call("flush", Mount::flush));
    sim.runUntil("the write comes", hit::get, FrangipaniWorld.LEASE);
    sim.runFor(Duration.ofMillis(50));
  }

  static Predicate<Write> to(Layout.Region region) {
    return write -> write.puts().stream().anyMatch(put -> Layout.regionOf(put.block()) == region);
  }

  /**
   * The messages of some work, but for those that time alone brings: heartbeats, renewals,
   * acknowledgements.
   */
  List<KryoMessage> messagesOf(Runnable work) {
    List<KryoMessage> sent = new ArrayList<>();
    world.filter =
        (from, message) -> {
          if (message instanceof Packet packet) {
            sent.addAll(packet.steps());
          } else if (from.startsWith("w") && !(message instanceof Renew)) {
            sent.add(message instanceof PetalMessage.Request request ? request.access() : message);
          }
          return true;
        };
    work.run();
    world.filter = (from, message) -> true;
    return sent;
  }
}
