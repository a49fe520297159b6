package dev.troupe.bench.result;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A report of a benchmark that compares nobody, as JSON.
 *
 * @param benchmark its name on the command line
 * @param plan names and values of JSON; so are the next two
 * @param summary what the table says
 * @param samples what it comes from
 */
public record Figures(
    String benchmark,
    Machine machine,
    Map<String, Object> plan,
    Map<String, Object> summary,
    List<Map<String, Object>> samples) {

  /** Writes it to a file, whose folder is made. */
  public void writeTo(Path file, Instant at) throws IOException {
    Report.write(tree(at), file);
  }

  ObjectNode tree(Instant at) {
    ObjectNode root = Report.head(benchmark, at, machine, plan);
    root.set("summary", Report.JSON.valueToTree(summary));
    root.set("samples", Report.JSON.valueToTree(samples));
    return root;
  }
}
