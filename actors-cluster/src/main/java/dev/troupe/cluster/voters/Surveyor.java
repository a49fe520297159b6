package dev.troupe.cluster.voters;

import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.voters.VoterProtocol.Ask;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Request;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.pattern.Patterns;

/** Asks other nodes for their reports. */
final class Surveyor {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(3);
  private static final int CONNECT_MILLIS = 1500;
  private static final Set<MemberStatus> GONE = Set.of(MemberStatus.down(), MemberStatus.removed());

  private enum Port {
    OPEN,
    CLOSED,
    UNKNOWN
  }

  private record Answer(String address, Optional<Report> report, boolean bystander, Port port) {}

  private final ActorSystem<?> system;
  private final Cluster cluster;
  private final ClusterSettings settings;

  Surveyor(ActorSystem<?> system, ClusterSettings settings) {
    this.system = system;
    this.cluster = Cluster.get(system);
    this.settings = settings;
  }

  /** The members of Pekko's cluster. A view without one that is up may still lack others. */
  Set<String> members() {
    List<Member> all =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .filter(it -> !GONE.contains(it.status()))
            .toList();
    return all.stream().anyMatch(it -> it.status().equals(MemberStatus.up()))
        ? addresses(all)
        : Set.of();
  }

  private static Set<String> addresses(Collection<Member> members) {
    return members.stream().map(it -> it.address().toString()).collect(Collectors.toSet());
  }

  /** Asks all at once; those that the cluster takes for unreachable only if this node moves. */
  CompletionStage<Survey> ask(Report own, Set<String> addresses) {
    Set<String> unreachable = addresses(cluster.state().getUnreachable());
    List<CompletableFuture<Answer>> asked =
        addresses.stream()
            .filter(
                it -> !it.equals(own.address()) && (own.isMoving() || !unreachable.contains(it)))
            .map(it -> askOne(own, it).toCompletableFuture())
            .toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(done -> survey(own, asked.stream().map(CompletableFuture::join).toList()));
  }

  private static Survey survey(Report own, List<Answer> answers) {
    return new Survey(
        own,
        Stream.concat(Stream.of(own), answers.stream().flatMap(it -> it.report().stream()))
            .toList(),
        those(answers, Answer::bystander),
        those(answers, it -> it.port() == Port.OPEN),
        those(answers, it -> it.report().isEmpty() && !it.bystander()),
        those(answers, it -> it.port() == Port.CLOSED));
  }

  private static Set<String> those(List<Answer> answers, Predicate<Answer> which) {
    return answers.stream().filter(which).map(Answer::address).collect(Collectors.toSet());
  }

  /** Begins with Pekko's Identify, which a member without Troupe can read too. */
  private CompletionStage<Answer> askOne(Report own, String address) {
    boolean probes = !own.emptyGroups().isEmpty() || own.isMoving();
    return runs(address, VoterProtocol.ACTOR)
        .thenCompose(
            reports ->
                reports
                    ? withReport(address)
                    : CompletableFuture.completedFuture(
                        new Answer(address, Optional.empty(), true, Port.UNKNOWN)))
        .exceptionallyAsync(
            silent ->
                new Answer(
                    address, Optional.empty(), false, probes ? probe(address) : Port.UNKNOWN),
            system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  /** Tells a slow or frozen node from one that is down, as its kernel still accepts connections. */
  private static Port probe(String address) {
    var node = AddressFromURIString.parse(address);
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(node.getHost().orElseThrow(), node.getPort().orElseThrow()),
          CONNECT_MILLIS);
      return Port.OPEN;
    } catch (ConnectException refused) {
      return Port.CLOSED;
    } catch (IOException silent) {
      return Port.UNKNOWN;
    }
  }

  CompletionStage<Report> report(String address, Duration limit) {
    String self = system.address().toString();
    return request(
        address, replyTo -> new Ask(settings.name(), self, settings.isVoter(), replyTo), limit);
  }

  private CompletionStage<Answer> withReport(String address) {
    return report(address, ANSWER_LIMIT)
        .thenApply(report -> new Answer(address, Optional.of(report), false, Port.UNKNOWN));
  }

  private CompletionStage<Boolean> runs(String address, String actor) {
    var there = system.classicSystem().actorSelection(address + "/system/" + actor);
    return plain(Patterns.ask(there, new Identify(actor), ANSWER_LIMIT))
        .thenApply(answer -> ((ActorIdentity) answer).getActorRef().isPresent());
  }

  <T> CompletionStage<T> request(
      String address, Function<ActorRef<T>, Request> request, Duration limit) {
    ActorRef<Request> there =
        ActorRefResolver.get(system).resolveActorRef(address + "/system/" + VoterProtocol.ACTOR);
    return plain(AskPattern.<Request, T>ask(there, request::apply, limit, system.scheduler()));
  }

  /** Pekko's stages continue on the default executor: with two processors, on a new thread. */
  private <T> CompletionStage<T> plain(CompletionStage<T> ofPekko) {
    return ofPekko.thenApplyAsync(answer -> answer, system.executionContext());
  }
}
