package dev.troupe.raft;

import dev.troupe.raft.leader.Probation;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;

/**
 * Runs one script.
 *
 * <p>A script's first line names its section of the paper or thesis. A leader begins its term with
 * the entry {@code noop}, and a group's first leader adds {@code members}.
 *
 * <ul>
 *   <li>{@code settings KEY = VALUE} sets a key of {@code troupe.raft}, before {@code nodes n1 n2
 *       n3 spare n4} starts the members. Spares wait to be added.
 *   <li>{@code elect n1 by n2 n3} lets an election timeout pass for all three, and delivers only
 *       n1's pre-votes and votes. It repeats that if n1 first had to learn a later term.
 *   <li>{@code timeout n1}, {@code heartbeat n1} and {@code late n1} fire n1's timer for elections,
 *       heartbeats or confirmations of reads. {@code timeout} lets an election timeout pass first,
 *       and fires again if n1 excuses it as late.
 *   <li>{@code pass 0.5 n1 n2} lets that many minimal election timeouts pass, on these or all
 *       clocks.
 *   <li>{@code propose n1 k=v} and {@code read n1 k as r1} are a client's requests. A {@code
 *       padded} command travels alone under {@code max-append-bytes = 1 KiB}.
 *   <li>{@code change n1 to n1 n2 n4} and {@code transfer n1 to n2} are an operator's requests.
 *   <li>{@code deliver n1->n2 [KIND]} delivers the messages under way, or the first of a kind.
 *       {@code lose} drops them. {@code double n1->n2} and {@code reverse n1->n2} double or reverse
 *       them.
 *   <li>{@code settle [n1 n2]} delivers messages until none is left.
 *   <li>{@code probation n1} lets n1's learners answer its heartbeats, until the next one gives
 *       them their votes.
 *   <li>{@code keep n1->n2 KIND as old} keeps a copy for a later {@code deliver old}.
 *   <li>{@code crash n1} loses n1's unsynced state and the messages to it, until {@code restart
 *       n1}.
 *   <li>{@code disk n1 slow} holds n1's writes back, {@code disk n1 writes} ends the current write
 *       of each slow disk, and {@code disk n1 fast} ends all of n1's.
 *   <li>{@code expect n1 leader term=2 commit=3 log=1:noop,2:k=v members=n1+n2~n4 snapshot=0}
 *       checks any of these, or {@code down}. {@code ~} marks learners, and {@code /} a joint
 *       configuration's outgoing voters.
 *   <li>{@code expect n1->n2 KIND KIND} (or {@code nothing}) checks the messages under way.
 *   <li>{@code expect k=v answered v} (or {@code unanswered}, {@code refused}) checks a client's
 *       reply, and {@code expect told done} (or {@code refused}, {@code notyet}, {@code nothing})
 *       the operator's.
 *   <li>{@code include FILE} runs another file, and {@code show} prints all states and messages.
 * </ul>
 */
final class Script implements AutoCloseable {

  private static final int MOST_ROUNDS = 1000;
  private static final int MOST_ATTEMPTS = 3;
  private static final int PADDING = 2000;

  private record Kept(String to, Object message) {}

  private final String name;
  private final Map<String, Kept> kept = new HashMap<>();
  private final Map<Long, String> asked = new HashMap<>();
  private final TestInbox<GroupAdmin.Reply> operator = TestInbox.create();
  private String settings = "";
  private ScriptWorld world;
  private List<String> nodes = List.of();
  private long lastNumber;

  Script(String name) {
    this.name = name;
  }

  /**
   * Plays all lines.
   *
   * @throws AssertionError that names the line, if something is not as expected or makes no sense
   */
  void play(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceAll("#.*", "").strip();
      if (!line.isEmpty()) {
        try {
          play(line, List.of(line.split("\\s+")));
        } catch (RuntimeException | AssertionError e) {
          throw new AssertionError("%s:%d: %s%n%s".formatted(name, i + 1, line, e.getMessage()), e);
        }
      }
    }
  }

  private void play(String line, List<String> words) {
    List<String> rest = words.subList(1, words.size());
    switch (words.get(0)) {
      case "settings" -> settings = "troupe.raft {" + line.substring("settings".length()) + "}";
      case "nodes" -> nodes(rest);
      case "elect" -> elect(rest.get(0), rest.subList(2, rest.size()));
      case "timeout" -> timeout(rest.get(0));
      case "heartbeat" -> world.hand(rest.get(0), MemberProtocol.Timeout.HEARTBEAT);
      case "late" -> world.hand(rest.get(0), MemberProtocol.Timeout.ROUND);
      case "pass" ->
          nodesOr(rest.subList(1, rest.size()))
              .forEach(node -> world.pass(node, Double.parseDouble(rest.get(0))));
      case "crash" -> world.crash(rest.get(0));
      case "restart" -> world.restart(rest.get(0));
      case "disk" -> disk(rest.get(0), rest.get(1));
      case "propose" -> propose(rest.get(0), rest.get(1), rest.contains("padded"));
      case "read" -> read(rest.get(0), rest.get(1), rest.get(3));
      case "change" -> change(rest.get(0), rest.subList(2, rest.size()));
      case "transfer" -> transfer(rest.get(0), rest.get(2));
      case "deliver" -> deliver(rest);
      case "settle" -> settle(nodesOr(rest), message -> true);
      case "probation" -> probation(rest.get(0));
      case "lose" -> take(rest);
      case "keep" -> kept.put(rest.get(3), new Kept(to(rest.get(0)), first(rest)));
      case "double" -> link(rest.get(0)).addAll(List.copyOf(link(rest.get(0))));
      case "reverse" -> Collections.reverse(link(rest.get(0)));
      case "expect" -> expect(rest);
      case "show" -> System.out.println(show());
      case "include" -> include(rest.get(0));
      default -> throw new AssertionError("no such command");
    }
  }

  private void include(String file) {
    try {
      play(Files.readAllLines(ScriptsTest.SCRIPTS.resolve(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String show() {
    StringBuilder text = new StringBuilder();
    for (String node : nodes) {
      text.append(node).append(' ').append(String.join(" ", world.words(node))).append('\n');
      for (String to : nodes) {
        List<String> kinds = kinds(node + "->" + to);
        text.append(kinds.isEmpty() ? "" : "  " + node + "->" + to + " " + kinds + "\n");
      }
    }
    return text.toString();
  }

  private void nodes(List<String> names) {
    int spare = names.indexOf("spare");
    List<String> voters = spare < 0 ? names : names.subList(0, spare);
    List<String> spares = spare < 0 ? List.of() : names.subList(spare + 1, names.size());
    nodes = new ArrayList<>(voters);
    nodes.addAll(spares);
    world = new ScriptWorld(settings, voters, spares);
  }

  private void disk(String node, String what) {
    switch (what) {
      case "slow" -> world.slowDisk(node);
      case "writes" -> world.write(node);
      case "fast" -> world.fastDisk(node);
      default -> throw new AssertionError("no such disk");
    }
  }

  private List<String> nodesOr(List<String> named) {
    return named.isEmpty() ? nodes : named;
  }

  // ---- elections

  private void timeout(String node) {
    world.pass(node, 1.1);
    if (!world.follows(node)) {
      world.hand(node, MemberProtocol.Timeout.ELECTION);
      return;
    }
    world.hand(node, MemberProtocol.Timeout.SILENCE);
    if (world.follows(node)) { // clocks pass in leaps: by its own the timer was late
      world.hand(node, MemberProtocol.Timeout.SILENCE);
    }
  }

  /** Tries again where it has first to learn of a later term. */
  private void elect(String node, List<String> by) {
    List<String> all = new ArrayList<>(by);
    all.add(node);
    for (int i = 0; i < MOST_ATTEMPTS && !world.leads(node); i++) {
      by.forEach(voter -> world.pass(voter, 1.1));
      timeout(node);
      settle(all, message -> List.of("RequestVote", "VoteReply").contains(kind(message)));
    }
    check(world.leads(node), node + " does not lead: " + world.words(node));
  }

  // ---- clients and operators

  private long number(String what) {
    asked.put(++lastNumber, what);
    return lastNumber;
  }

  /** Each in a stream of its own, so that one which is lost does not hold up the next. */
  private void propose(String node, String command, boolean padded) {
    long number = number(command);
    long term = Long.parseLong(world.words(node).get(1).substring("term=".length()));
    ClientMessage.Numbered entry =
        new ClientMessage.Numbered(
            number,
            Entry.Kind.COMMAND,
            Call.NO_SESSION,
            0,
            0,
            AppendStore.bytes(command + ".".repeat(padded ? PADDING : 0)));
    world.hand(node, new ClientMessage.Propose("c", term, number, 0, 0, List.of(entry)));
  }

  private void read(String node, String key, String as) {
    long number = number(as);
    List<byte[]> queries = List.of(AppendStore.bytes(key));
    world.hand(node, new ClientMessage.Read("c", number, 0, queries));
  }

  private void change(String node, List<String> voters) {
    Configuration target = RaftWorld.voters(voters.toArray(String[]::new));
    operator.getAllReceived();
    world.hand(node, new AdminMessage.ChangeMembers(target, operator.getRef()));
  }

  private void transfer(String node, String to) {
    operator.getAllReceived();
    world.hand(node, new AdminMessage.TransferLeadership(Optional.of(to), operator.getRef()));
  }

  // ---- messages

  private List<Object> link(String arrow) {
    return world.link(arrow.split("->")[0], to(arrow));
  }

  private static String to(String arrow) {
    return arrow.split("->")[1];
  }

  private static String kind(Object message) {
    return message instanceof RaftMessage.FromStorage signed
        ? kind(signed.reply())
        : message.getClass().getSimpleName();
  }

  /** The first message of the named kind on the named link. */
  private Object first(List<String> words) {
    return link(words.get(0)).stream()
        .filter(message -> kind(message).equals(words.get(1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("under way: " + kinds(words.get(0))));
  }

  private List<String> kinds(String arrow) {
    return link(arrow).stream().map(Script::kind).toList();
  }

  /** Takes off a link all that is under way, or the first message of a kind. */
  private List<Object> take(List<String> words) {
    List<Object> link = link(words.get(0));
    List<Object> taken = words.size() > 1 ? List.of(first(words)) : List.copyOf(link);
    check(!taken.isEmpty(), "nothing is under way");
    taken.forEach(link::remove);
    return taken;
  }

  private void deliver(List<String> words) {
    Kept old = kept.get(words.get(0));
    if (old != null) {
      world.hand(old.to(), old.message());
    } else {
      take(words).forEach(message -> world.hand(to(words.get(0)), message));
    }
  }

  private void probation(String leader) {
    for (int round = 0; round < Probation.ROUNDS; round++) {
      world.hand(leader, MemberProtocol.Timeout.HEARTBEAT);
      settle(nodesOr(List.of()), message -> true);
    }
  }

  private void settle(List<String> among, Predicate<Object> which) {
    boolean any = true;
    for (int round = 0; any; round++) {
      check(round < MOST_ROUNDS, "it does not come to rest");
      any = false;
      for (String from : among) {
        for (String to : among) {
          List<Object> link = world.link(from, to);
          List<Object> now = link.stream().filter(which).toList();
          link.removeAll(now);
          now.forEach(message -> world.hand(to, message));
          any |= !now.isEmpty();
        }
      }
    }
  }

  // ---- expectations

  private void expect(List<String> words) {
    String what = words.get(0);
    List<String> rest = words.subList(1, words.size());
    if (what.contains("->")) {
      List<String> expected = rest.equals(List.of("nothing")) ? List.of() : rest;
      check(kinds(what).equals(expected), "under way: " + kinds(what));
    } else if (what.equals("told")) {
      String told =
          operator.hasMessages() ? kind(operator.receiveMessage()).toLowerCase() : "nothing";
      check(told.equals(rest.get(0)), "told " + told);
    } else if (world.has(what)) {
      List<String> stands = world.words(what);
      check(stands.containsAll(rest), what + " is " + String.join(" ", stands));
    } else {
      check(asked.containsValue(what), "nobody asked for " + what);
      check(outcome(what).equals(String.join(" ", rest)), what + " is " + outcome(what));
    }
  }

  private String outcome(String what) {
    String outcome = "unanswered";
    for (ClientMessage.Reply reply : world.replies()) {
      if (reply instanceof ClientMessage.Answers answers) {
        for (ClientMessage.Answer answer : answers.answers()) {
          outcome = what.equals(asked.get(answer.id())) ? answered(answer.reply()) : outcome;
        }
      } else if (reply instanceof ClientMessage.ReadAnswers answers
          && what.equals(asked.get(answers.incarnation()))) {
        outcome = answered(answers.replies().get(0));
      } else if (reply instanceof ClientMessage.ReadRefused refused
          && what.equals(asked.get(refused.incarnation()))) {
        outcome = "refused";
      } else if (reply instanceof ClientMessage.FrameRefused refused
          && what.equals(asked.get(refused.incarnation()))) {
        outcome = "refused";
      }
    }
    return outcome;
  }

  private static String answered(byte[] reply) {
    return ("answered " + ScriptWorld.unpadded(AppendStore.text(reply))).strip();
  }

  private static void check(boolean holds, String message) {
    if (!holds) {
      throw new AssertionError(message);
    }
  }

  @Override
  public void close() {
    if (world != null) {
      world.close();
    }
  }
}
