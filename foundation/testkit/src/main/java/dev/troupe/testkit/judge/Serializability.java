package dev.troupe.testkit.judge;

import dev.troupe.testkit.judge.History.Operation;
import dev.troupe.testkit.judge.History.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Judges transactions that append to lists and read them whole, as in Kingsbury and Alvaro, "Elle"
 * (2020). The longest read of a key shows the order of its writes. From that follows which
 * transaction must come before which; the history is serializable if that has no cycle.
 *
 * <p>The input of each operation is a {@link Transaction}, and its key is of no meaning. Its answer
 * is a {@code List<List<Long>>}: what each {@link Read} has found, in their order.
 */
public final class Serializability {

  /** One thing that a transaction does. */
  public sealed interface Step {
    String key();
  }

  /** No element is appended to one key by two steps of a history. */
  public record Append(String key, long element) implements Step {
    @Override
    public String toString() {
      return "append " + element + " to " + key;
    }
  }

  public record Read(String key) implements Step {
    @Override
    public String toString() {
      return "read " + key;
    }
  }

  public record Transaction(List<Step> steps) {
    @Override
    public String toString() {
      return steps.toString();
    }
  }

  /** {@code own} is what the reader itself had appended to the key before. */
  private record Seen(Operation reader, String key, List<Long> list, List<Long> own) {}

  private final Map<String, Map<Long, Operation>> writers = new TreeMap<>();
  private final Map<String, Seen> longest = new TreeMap<>();
  private final List<Seen> reads = new ArrayList<>();
  private final Set<Operation> committed = new LinkedHashSet<>();
  private final DependencyGraph graph = new DependencyGraph();

  private Serializability(History history) {
    history.inOrder().forEach(this::take);
  }

  /**
   * Empty if the history is right, else a smallest set of transactions that shows why it is not.
   *
   * @param strict whether a transaction must also come after all that had ended when it began
   * @throws IllegalArgumentException if the history is not of the form above
   */
  public static Optional<String> violation(History history, boolean strict) {
    Serializability judge = new Serializability(history);
    return first(judge.longest.values(), judge::wrongElement)
        .or(() -> first(judge.reads, judge::wrongRead))
        .or(() -> judge.cycle(strict));
  }

  /** Throws an {@link AssertionError} unless the history is strictly serializable. */
  public static void check(History history) {
    Judges.check(violation(history, true));
  }

  private static Optional<String> first(Collection<Seen> all, Function<Seen, String> fault) {
    return all.stream()
        .flatMap(
            read ->
                Stream.ofNullable(fault.apply(read))
                    .map(why -> why + "\n  " + Judges.show(read.reader())))
        .findFirst();
  }

  @SuppressWarnings("unchecked") // as the Javadoc of the class asks for
  private void take(Operation operation) {
    if (!(operation.input instanceof Transaction transaction)) {
      throw new IllegalArgumentException("no transaction: " + operation);
    }
    List<Step> steps = transaction.steps();
    if (operation.outcome == Outcome.OK) {
      if (!(operation.output instanceof List<?> lists)
          || lists.size() != steps.stream().filter(Read.class::isInstance).count()) {
        throw new IllegalArgumentException("not one list for each read: " + operation);
      }
      committed.add(operation);
    }
    for (int i = 0, found = 0; i < steps.size(); i++) {
      String key = steps.get(i).key();
      Map<Long, Operation> ofKey = writers.computeIfAbsent(key, any -> new LinkedHashMap<>());
      if (steps.get(i) instanceof Append append && ofKey.put(append.element(), operation) != null) {
        throw new IllegalArgumentException("two steps " + append);
      } else if (steps.get(i) instanceof Read && operation.outcome == Outcome.OK) {
        Seen read =
            new Seen(
                operation,
                key,
                ((List<List<Long>>) operation.output).get(found++),
                appended(steps.subList(0, i), key));
        reads.add(read);
        longest.merge(
            key, read, (known, other) -> other.list().size() > known.list().size() ? other : known);
      }
    }
  }

  private static List<Long> appended(List<Step> steps, String key) {
    return steps.stream()
        .filter(step -> step instanceof Append && step.key().equals(key))
        .map(step -> ((Append) step).element())
        .toList();
  }

  /** Null if each element is the next of a transaction that may have committed. */
  private String wrongElement(Seen read) {
    Map<Operation, Iterator<Long>> expected = new HashMap<>();
    for (long element : read.list()) {
      Operation writer = writers.get(read.key()).get(element);
      String has = read.key() + " has " + element;
      if (writer == null) {
        return has + ", which nobody has appended";
      } else if (writer.outcome == Outcome.FAILED) {
        return has + " of a transaction that has failed\n  " + Judges.show(writer);
      }
      Iterator<Long> its =
          expected.computeIfAbsent(
              writer, one -> appended(((Transaction) one.input).steps(), read.key()).iterator());
      if (!its.hasNext() || its.next() != element) {
        return has + " twice, or out of its transaction's order\n  " + Judges.show(writer);
      }
      committed.add(writer);
    }
    return null;
  }

  private String wrongRead(Seen read) {
    Seen other = longest.get(read.key());
    if (!other.list().subList(0, read.list().size()).equals(read.list())) {
      return "two reads of "
          + read.key()
          + " show different orders\n  "
          + Judges.show(other.reader());
    }
    List<Long> own =
        read.list().stream()
            .filter(element -> writers.get(read.key()).get(element) == read.reader())
            .toList();
    return own.equals(read.own())
        ? null
        : "a read of " + read.key() + " does not show just what its own transaction had appended";
  }

  private Optional<String> cycle(boolean strict) {
    for (Seen order : longest.values()) {
      for (int known = 1; known <= order.list().size(); known++) {
        long element = order.list().get(known - 1);
        beforeNextWriters(
            writers.get(order.key()).get(element),
            order,
            known,
            "its " + element + " in " + order.key() + " is before ");
      }
    }
    for (Seen read : reads) {
      if (!read.list().isEmpty()) {
        long last = read.list().get(read.list().size() - 1);
        graph.add(
            writers.get(read.key()).get(last),
            read.reader(),
            "its " + last + " in " + read.key() + " was read");
      }
      beforeNextWriters(
          read.reader(),
          longest.get(read.key()),
          read.list().size(),
          "it has read " + read.key() + " without ");
    }
    if (strict) {
      graph.addRealTime(committed);
    }
    return graph.shortestCycle();
  }

  /** Behind the longest read come all committed elements that nobody has seen, in any order. */
  private void beforeNextWriters(Operation earlier, Seen order, int known, String why) {
    Map<Long, Operation> ofKey = writers.get(order.key());
    Set<Long> next = new LinkedHashSet<>();
    if (known < order.list().size()) {
      next.add(order.list().get(known));
    } else {
      next.addAll(ofKey.keySet());
      order.list().forEach(next::remove);
    }
    next.stream()
        .filter(element -> committed.contains(ofKey.get(element)))
        .forEach(element -> graph.add(earlier, ofKey.get(element), why + element));
  }
}
