package dev.troupe.shards;

import dev.troupe.testkit.judge.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Two lists that are used as queues, with the commands that touch both at once. */
final class ListsModel implements Model<List<List<String>>> {
  /** Appends an element to each of the lists. */
  record Push(List<Integer> lists, String element) {}

  /** Takes the first element of the first of the lists that has one; null if none has. */
  record Pop(List<Integer> lists) {}

  /** Moves a list's first element to the end of the other. */
  record Move(int from) {}

  /** Answers with all elements of the first list, and then of the second. */
  record Read() {}

  @Override
  public List<List<String>> initial() {
    return List.of(List.of(), List.of());
  }

  @Override
  public boolean isQuery(Object input) {
    return input instanceof Read;
  }

  @Override
  public Step<List<List<String>>> apply(List<List<String>> state, Object input) {
    List<List<String>> next = List.of(new ArrayList<>(state.get(0)), new ArrayList<>(state.get(1)));
    String output = null;
    if (input instanceof Push push) {
      push.lists().forEach(list -> next.get(list).add(push.element()));
    } else if (input instanceof Pop pop) {
      output =
          pop.lists().stream()
              .map(next::get)
              .filter(list -> !list.isEmpty())
              .findFirst()
              .map(list -> list.remove(0))
              .orElse(null);
    } else if (input instanceof Move move && !next.get(move.from()).isEmpty()) {
      output = next.get(move.from()).remove(0);
      next.get(1 - move.from()).add(output);
    } else if (input instanceof Read) {
      output = state.stream().flatMap(List::stream).collect(Collectors.joining(" "));
    }
    return new Step<>(next, output);
  }
}
