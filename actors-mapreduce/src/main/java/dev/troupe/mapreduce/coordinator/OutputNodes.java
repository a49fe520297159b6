package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.protocol.AttemptReport.MissingOutput;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputNode;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.net.Address;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The nodes that have map output of a job, as its reduce tasks are told of them (§3.2). The paper's
 * master pushes the place of each of M × R regions; this one names nodes, and each node lists what
 * it has. Every change gets a version, so a reduce task needs one number to say what it knows.
 */
final class OutputNodes {

  /**
   * While map tasks run, news go out this often. So a reduce task asks each node a few times,
   * however many map tasks it has run.
   */
  static final int ROUNDS = 8;

  private static final int MAX_NODES_IN_A_MESSAGE = 1_000;
  private static final int MAX_DAMAGED = 4_096;

  private final int maps;
  private final Map<String, OutputNode> nodes = new HashMap<>();
  private final NavigableMap<Long, OutputNode> byVersion = new TreeMap<>();

  /** What follows a version, as it was last sent: most reduce tasks know the same one. */
  private final Map<Long, List<OutputNode>> pages = new HashMap<>();

  private List<MissingOutput> damaged = List.of();
  private int outputs;
  private int unannounced;
  private long version;

  /** Reduce tasks that know less than this version are told. */
  private long announced;

  /**
   * @param incarnations of the coordinator; its versions are above those of all earlier ones
   */
  OutputNodes(int maps, int incarnations) {
    this.maps = maps;
    this.version = (long) incarnations << Integer.SIZE;
  }

  /** A map task is done. */
  void add(Address worker) {
    OutputNode before = nodes.get(worker.node());
    put(worker.of(MapReduceActors.OUTPUTS), ++version, before == null ? 1 : before.maps() + 1);
    outputs++;
    if (++unannounced >= maps / ROUNDS || outputs == maps) {
      announce();
    }
  }

  /** A map task's output is lost. That is news only if the node has no other. */
  void remove(Address worker) {
    OutputNode before = nodes.get(worker.node());
    put(before.outputs(), before.maps() == 1 ? ++version : before.version(), before.maps() - 1);
    outputs--;
  }

  private void put(Address address, long changed, int count) {
    OutputNode node = new OutputNode(address, changed, count);
    OutputNode before = nodes.put(address.node(), node);
    if (before != null) {
      byVersion.remove(before.version());
    }
    byVersion.put(changed, node);
    pages.clear();
  }

  /** Its node would go on giving it away, so reduce tasks must refuse it. */
  void damaged(MissingOutput output) {
    damaged =
        Stream.concat(Stream.of(output), damaged.stream()).distinct().limit(MAX_DAMAGED).toList();
  }

  void announce() {
    announced = version;
    unannounced = 0;
  }

  /** The last version that is to be told; 0 before the first round. */
  long announced() {
    return announced;
  }

  Set<String> nodes() {
    return nodes.keySet();
  }

  /** Whether a reduce task that knows this version has been told of all that the node has. */
  boolean isKnown(String node, long known) {
    return nodes.get(node).version() <= known;
  }

  /** What comes next for a reduce task that knows less than was announced. */
  OutputsAt after(long known, AttemptId reduce) {
    List<OutputNode> page =
        pages.computeIfAbsent(
            known,
            first ->
                byVersion.tailMap(known, false).values().stream()
                    .limit(MAX_NODES_IN_A_MESSAGE)
                    .toList());
    long last = page.isEmpty() ? version : page.get(page.size() - 1).version();
    return new OutputsAt(reduce, known, last, page, last == version && outputs == maps, damaged);
  }
}
