package dev.troupe.company.stored;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.company.Cli;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.Resource;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxApplication;
import dev.troupe.tx.TxId;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The coordinator's decisions, of which one has not been carried out when the node is killed. */
final class Decisions implements Subject {
  private static final String IN_DOUBT = "transaction-in-doubt";

  @Override
  public int firstFormat() {
    return 3;
  }

  @Override
  public boolean isInBackups(int format) {
    return false;
  }

  @Override
  public void write(Node node, String round) throws Exception {
    commit(node, round, new Branch(List.of(), completedFuture(null)));
  }

  /** The coordinator forgets a decision that all have carried out. */
  @Override
  public void check(Node node, String round) {}

  @Override
  public void leaveUnfinished(Node node) throws Exception {
    TxId id = commit(node, "silent", new Branch(List.of(), new CompletableFuture<>()));
    Files.writeString(node.note(IN_DOUBT), id.toString());
  }

  /** A coordinator that had lost the decision would answer with an abort. */
  @Override
  public void checkAfterKill(Node node) throws Exception {
    TxId id = TxId.parse(Files.readString(node.note(IN_DOUBT)));
    Branch branch = new Branch(List.of(id), completedFuture(null));
    try (Shop shop = new Shop(node)) {
      shop.application.resource("silent", branch);
      assertThat(await(branch.committed)).isEqualTo(id);
    }
  }

  private static TxId commit(Node node, String name, Branch branch) throws Exception {
    try (Shop shop = new Shop(node)) {
      Site first = shop.application.resource(name, branch);
      Site second =
          shop.application.resource("other", new Branch(List.of(), completedFuture(null)));
      await(
          shop.application
              .transactions()
              .run(tx -> tx.enlist(first).thenCompose(enlisted -> tx.enlist(second))));
      return await(branch.committed);
    }
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(Cli.LIMIT.toSeconds(), SECONDS);
  }

  /** An application in this JVM. */
  private static final class Shop implements AutoCloseable {
    private final ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.defaultReference());
    private final TxApplication application;

    Shop(Node node) {
      List<String> voters = List.of("127.0.0.1:" + node.port("data"));
      application = TxApplication.connect(system, LaneSettings.client("shop"), voters);
    }

    @Override
    public void close() {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  /** Votes Yes, and tells what the coordinator has decided. */
  private static final class Branch implements Resource {
    private final CompletableFuture<TxId> committed = new CompletableFuture<>();
    private final List<TxId> prepared;
    private final CompletionStage<Void> acknowledgement;

    Branch(List<TxId> prepared, CompletionStage<Void> acknowledgement) {
      this.prepared = prepared;
      this.acknowledgement = acknowledgement;
    }

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return completedFuture(true);
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      committed.complete(id);
      return acknowledgement;
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      committed.completeExceptionally(new AssertionError(id + " was aborted"));
      return completedFuture(null);
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return completedFuture(committed.isDone() ? List.of() : prepared);
    }
  }
}
