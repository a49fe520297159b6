package dev.troupe.shards.router;

import dev.troupe.shards.Placement.Transfer;
import dev.troupe.shards.ShardSettings;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Activate;
import dev.troupe.shards.protocol.ShardMessage.Delete;
import dev.troupe.shards.protocol.ShardMessage.Elements;
import dev.troupe.shards.protocol.ShardMessage.Expect;
import dev.troupe.shards.protocol.ShardMessage.Freeze;
import dev.troupe.shards.protocol.ShardMessage.Install;
import dev.troupe.shards.protocol.ShardMessage.InstallElements;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.Page;
import dev.troupe.shards.protocol.ShardMessage.Passed;
import dev.troupe.shards.protocol.ShardMessage.ReadElements;
import dev.troupe.shards.protocol.ShardMessage.ReadPage;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Transferred;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Moves shards while this node leads the controller: one at a time, so that only one is out of
 * service. It keeps nothing: after any failure it, or the next leader's, begins that transfer anew.
 *
 * <pre>
 * idle -&gt; announcing -&gt; freezing -&gt; (reading -&gt; installing -&gt; completing)* -&gt; activating -&gt; deleting -&gt; recording
 * </pre>
 */
public final class Mover {
  sealed interface Command {}

  private record Answered(ShardMessage answer) implements Command {}

  private record Check() implements Command {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Groups groups;
  private final GroupCalls calls;
  private final ShardSettings settings;

  /** Pairs of groups between which a transfer has failed; the others go first. */
  private final Set<List<String>> failed = new HashSet<>();

  private Transfer transfer;
  private long drainDeadline;

  private Mover(ActorContext<Command> context, TimerScheduler<Command> timers, Groups groups) {
    this.context = context;
    this.timers = timers;
    this.groups = groups;
    this.calls = new GroupCalls(groups, Runnable::run);
    this.settings = groups.setup.settings();
  }

  public static Behavior<Command> create(Groups groups) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Mover(context, timers, groups).idle()));
  }

  private Behavior<Command> idle() {
    Optional<Transfer> next =
        groups.placement().transfers().stream()
            .filter(one -> !failed.contains(List.of(one.from(), one.to())))
            .findFirst();
    if (next.isEmpty() || !groups.leads(Shards.CONTROLLER)) {
      failed.clear();
      return after(settings.checkInterval(), this::idle);
    }
    transfer = next.get();
    drainDeadline = calls.usualDeadline();
    return announcing();
  }

  /** The new group first: a shard is not frozen for a group that is down. */
  private Behavior<Command> announcing() {
    return ask(transfer.to(), new Expect(transfer), unlessPassed(done -> freezing()));
  }

  private Behavior<Command> freezing() {
    return ask(
        transfer.from(),
        new Freeze(transfer),
        unlessPassed(answer -> answer instanceof Locked ? draining() : reading(false, 0)));
  }

  private Behavior<Command> draining() {
    return calls.now() - drainDeadline > 0
        ? giveUp(new Locked())
        : after(settings.retryInterval(), this::freezing);
  }

  private Behavior<Command> reading(boolean sessions, long cursor) {
    return ask(
        transfer.from(),
        new ReadPage(transfer, sessions, cursor),
        unlessPassed(page -> installing(sessions, (Page) page)));
  }

  private Behavior<Command> installing(boolean sessions, Page page) {
    return ask(
        transfer.to(),
        new Install(transfer, page),
        unlessPassed(done -> completing(sessions, page, 0, 0)));
  }

  /** Copies the page's unfinished collections, from one of them and one of its elements on. */
  private Behavior<Command> completing(boolean sessions, Page page, int key, int from) {
    if (key == page.unfinished().size()) {
      return page.next() != 0
          ? reading(sessions, page.next())
          : sessions ? activating() : reading(true, 0);
    }
    return ask(
        transfer.from(),
        new ReadElements(transfer, page.unfinished().get(key), from),
        unlessPassed(
            answer -> {
              Elements elements = (Elements) answer;
              int nextKey = elements.next() == 0 ? key + 1 : key;
              return ask(
                  transfer.to(),
                  new InstallElements(transfer, elements),
                  unlessPassed(done -> completing(sessions, page, nextKey, elements.next())));
            }));
  }

  private Behavior<Command> activating() {
    return ask(transfer.to(), new Activate(transfer), done -> deleting());
  }

  private Behavior<Command> deleting() {
    return ask(transfer.from(), new Delete(transfer), done -> recording());
  }

  private Behavior<Command> recording() {
    return ask(
        Shards.CONTROLLER,
        new Transferred(transfer),
        done -> {
          context
              .getLog()
              .info(
                  "shard {} has moved from {} to {}",
                  transfer.shard(),
                  transfer.from(),
                  transfer.to());
          return after(settings.transferPause(), this::idle);
        });
  }

  private Function<ShardMessage, Behavior<Command>> unlessPassed(
      Function<ShardMessage, Behavior<Command>> next) {
    return answer -> answer instanceof Passed ? deleting() : next.apply(answer);
  }

  private Behavior<Command> ask(
      String group, ShardMessage step, Function<ShardMessage, Behavior<Command>> next) {
    ActorRef<Command> self = context.getSelf();
    calls.ask(group, step, answer -> self.tell(new Answered(answer)));
    return Behaviors.receive(Command.class)
        .onMessage(
            Answered.class,
            told ->
                told.answer() instanceof Unanswered || told.answer() instanceof Rejected
                    ? giveUp(told.answer())
                    : next.apply(told.answer()))
        .build();
  }

  private Behavior<Command> giveUp(ShardMessage why) {
    context.getLog().info("{} will be tried again: {}", transfer, why);
    failed.add(List.of(transfer.from(), transfer.to()));
    return idle();
  }

  private Behavior<Command> after(Duration pause, Supplier<Behavior<Command>> next) {
    timers.startSingleTimer(new Check(), pause);
    return Behaviors.receive(Command.class).onMessage(Check.class, check -> next.get()).build();
  }
}
