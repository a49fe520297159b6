package dev.troupe.app.node.health;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.health.StatusExchange.Told;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/** Keeps this node's {@link RestoreMark} in its folder, and closes the ports by it. */
public final class RestoreKeeper implements Extension {
  private static final String NAME = "restore-keeper";
  private static final Duration CHECK = Duration.ofMillis(500);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private static final ExtensionId<RestoreKeeper> ID = new NodeExtensionId<>(RestoreKeeper::new);

  /** Is answered with the mark that the node has on its disk afterwards. */
  public record Keep(String mark, ActorRef<Told> replyTo) implements KryoMessage {}

  private final ActorSystem<?> system;
  private volatile RestoreMark mark = RestoreMark.NONE;

  private RestoreKeeper(ActorSystem<?> system) {
    this.system = system;
  }

  public static RestoreKeeper of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  public RestoreMark mark() {
    return mark;
  }

  /**
   * Comes before any port opens.
   *
   * @param voters their addresses
   */
  public void start(Path data, Supplier<Set<String>> voters) throws IOException {
    Path file = data.resolve("restore.json");
    if (Files.exists(file)) {
      follow(RestoreMark.parse(Files.readString(file)));
    }
    ActorRef<Keep> self =
        system.systemActorOf(
            Behaviors.receiveMessage(
                (Keep keep) -> {
                  store(file, RestoreMark.parse(keep.mark()));
                  keep.replyTo().tell(new Told(mark.json().toString()));
                  return Behaviors.same();
                }),
            NAME,
            DispatcherSelector.blocking());
    catchUp(self, voters, false);
  }

  private void store(Path file, RestoreMark offered) {
    try {
      if (offered.number() > mark.number()) {
        Disk.replace(file, offered.json() + "\n");
        follow(offered);
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(RestoreKeeper.class).warn("cannot write {}: {}", file, e.toString());
    }
  }

  private void follow(RestoreMark next) {
    Users.get(system).gate().close(next.closed(), next.pass());
    mark = next;
  }

  /** A node may have missed marks while it was down, and may miss the end of a restore. */
  private void catchUp(ActorRef<Keep> self, Supplier<Set<String>> voters, boolean hasHeard) {
    List<CompletableFuture<Optional<RestoreMark>>> asked =
        (hasHeard && mark.hasEnded() ? Set.<String>of() : voters.get())
            .stream()
                .map(
                    voter ->
                        StatusExchange.ask(system, voter, CHECK.multipliedBy(4))
                            .thenApply(status -> status.map(it -> learn(self, it))))
                .toList();

    var unused =
        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
            .thenRun(
                () -> {
                  long answers = asked.stream().filter(it -> it.join().isPresent()).count();
                  Runnable again =
                      () -> catchUp(self, voters, hasHeard || 2 * answers > asked.size());
                  system.scheduler().scheduleOnce(CHECK, again, system.executionContext());
                });
  }

  private RestoreMark learn(ActorRef<Keep> self, JsonNode status) {
    RestoreMark heard = RestoreMark.in(status);
    if (heard.number() > mark.number()) {
      self.tell(new Keep(heard.json().toString(), system.ignoreRef()));
    }
    return heard;
  }

  /** Whether the node at an address has this mark on its disk. */
  public CompletableFuture<Boolean> send(String address, RestoreMark next) {
    ActorRef<Keep> there =
        ActorRefResolver.get(system).resolveActorRef(address + "/system/" + NAME);
    return AskPattern.<Keep, Told>ask(
            there, replyTo -> new Keep(next.json().toString(), replyTo), LIMIT, system.scheduler())
        .handle((told, silent) -> told != null && RestoreMark.parse(told.status()).equals(next))
        .toCompletableFuture();
  }
}
