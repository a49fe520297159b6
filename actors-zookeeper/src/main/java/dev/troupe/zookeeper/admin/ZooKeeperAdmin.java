package dev.troupe.zookeeper.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.joining;

import dev.troupe.net.Failures;
import dev.troupe.net.users.Users;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.port.FourLetterWords;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import dev.troupe.zookeeper.protocol.SessionInfo;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Tells operators and their tools how one member stands. No method but {@link #bind} blocks.
 *
 * <p>{@link #bind} opens a member's port, with TLS if its last argument is {@code
 * ClientPortTls.askingForCertificates(...)}.
 */
public final class ZooKeeperAdmin implements FourLetterWords {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final ZooKeeperMember member;
  private final Supplier<Map<String, ? extends Number>> measured;
  private volatile int port = -1;

  /**
   * @param measured further values for {@code mntr}, by their keys without {@code zk_}
   */
  public ZooKeeperAdmin(
      ActorSystem<?> system,
      ZooKeeperMember member,
      Supplier<Map<String, ? extends Number>> measured) {
    this.system = system;
    this.member = member;
    this.measured = measured;
  }

  /** Opens the member's port with all four-letter words; see {@link ZooKeeperPort#bind}. */
  public ZooKeeperPort bind(String host, int port, Consumer<ChannelPipeline> between)
      throws IOException {
    this.port = port;
    ZooKeeperPort bound = ZooKeeperPort.bind(member, host, port, this, between);
    this.port = bound.port();
    return bound;
  }

  /**
   * Carries out a command for a caller whom you trust.
   *
   * @return maps, lists, texts and numbers for a JSON library. It never fails: {@code error} is
   *     null, or says why the other fields are missing
   */
  public CompletionStage<Map<String, Object>> run(AdminCommand command) {
    if (command == AdminCommand.RUOK) {
      return completedFuture(answerOf(command.key(), null, Map.of()));
    }
    return survey(command)
        .thenApply(
            survey ->
                survey
                    .map(it -> answerOf(command.key(), null, Fields.of(command, it)))
                    .orElseGet(() -> answerOf(command.key(), Survey.NOT_SERVING, Map.of())))
        .exceptionally(
            failure -> {
              Throwable cause = Failures.cause(failure);
              return answerOf(
                  command.key(), "this member does not answer: " + cause.getMessage(), Map.of());
            });
  }

  /**
   * The form of all answers to commands.
   *
   * @param error null if there is none
   */
  public static Map<String, Object> answerOf(String command, String error, Map<String, ?> fields) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("command", command);
    answer.put("error", error);
    answer.putAll(fields);
    return answer;
  }

  @Override
  public CompletionStage<String> answer(String word, boolean trusted) {
    Optional<AdminCommand> known = AdminCommand.ofWord(word);
    if (known.isEmpty()) {
      String words =
          Stream.of(AdminCommand.values()).flatMap(it -> it.word().stream()).collect(joining(" "));
      return completedFuture(word + " is none of the words " + words + "\n");
    }
    AdminCommand command = known.get();
    if (command == AdminCommand.RUOK) {
      return completedFuture("imok");
    }
    if (!command.isForOtherMachines() && !trusted) {
      return completedFuture(FourLetterWords.notListed(word));
    }
    String notServing = command == AdminCommand.IS_READ_ONLY ? "null" : Survey.NOT_SERVING + "\n";
    return survey(command)
        .thenApply(survey -> survey.map(it -> Texts.of(command, it)).orElse(notServing));
  }

  /** Empty if the command needs a member that serves, and this one does not. */
  private CompletionStage<Optional<Survey>> survey(AdminCommand command) {
    if (command == AdminCommand.STAT_RESET || command == AdminCommand.CONNECTION_STAT_RESET) {
      member.resetTraffic(command == AdminCommand.CONNECTION_STAT_RESET);
    }
    return Raft.get(system)
        .status(LIMIT)
        .thenApply(ZooKeeperAdmin::own)
        .thenCompose(
            raft ->
                command.needsLeader() && (isRestoring() || !Survey.serves(raft))
                    ? completedFuture(Optional.empty())
                    : survey(command, raft).thenApply(Optional::of));
  }

  private boolean isRestoring() {
    return Users.get(system).gate().isClosed(ZooKeeperMember.GROUP);
  }

  private static RaftStatus own(List<RaftStatus> groups) {
    return groups.stream()
        .filter(one -> one.group().equals(ZooKeeperMember.GROUP))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no group is named " + ZooKeeperMember.GROUP));
  }

  /** It completes off the server's actor, which must not wait while a long answer is written. */
  private CompletionStage<Survey> survey(AdminCommand command, RaftStatus raft) {
    CompletionStage<List<SessionInfo>> sessions =
        command.needsSessions() ? member.sessions() : completedFuture(List.of());
    return sessions.thenCombineAsync(
        member.report(command.detail(), LIMIT),
        (all, server) ->
            new Survey(server, raft, all, member.settings(), port, Instant.now(), measured.get()),
        system.executionContext());
  }
}
