package dev.troupe.app.preview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A run that only shows its result. It wraps a job or a chain, reads the first rows from the last
 * step's folder, and commits nothing. So it needs no right to write, and all its files go with the
 * chain's folder.
 */
public final class TrialRun implements Chain {
  /** Of the first lines of a text, together. */
  private static final int TEXT_BYTES = 1 << 20;

  /** An output, which has either rows or lines. */
  private record Shown(Optional<FirstRows> table, List<String> lines) {
    void addTo(ObjectNode json) {
      table.ifPresentOrElse(
          rows -> rows.addTo(json), () -> lines.forEach(json.putArray("lines")::add));
    }
  }

  private final JobLoader loader;
  private final String name;
  private final LogSource files;
  private final int rows;

  /** By their names; the only output has the empty one. */
  private final Map<String, Shown> outputs = new TreeMap<>();

  /**
   * For one run.
   *
   * @param name of the job's or the chain's class
   * @param files has the steps' folders
   */
  public TrialRun(JobLoader loader, String name, LogSource files, int rows) {
    this.loader = loader;
    this.name = name;
    this.files = files;
    this.rows = rows;
  }

  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    ChainRun run = (ChainRun) steps;
    run.forgoOutput();
    Optional<Chain> chain = loader.chain(name);
    Steps.Step last = chain.isPresent() ? chain.get().run(run) : runAlone(loader.job(name), run);
    try {
      for (Map.Entry<String, String> output : run.outputs(last).entrySet()) {
        outputs.put(output.getKey(), read(output.getValue()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (FaultException e) {
      throw new InvalidJobException("the result cannot be shown: " + e.getMessage(), e);
    }
    return last;
  }

  private Steps.Step runAlone(Job job, ChainRun run) throws InterruptedException {
    JobSpec spec =
        loader.describe(
            job, run.inputs(), run.backend().output(), run.parameters().asMap(), Optional.empty());
    run.willWrite(spec);
    return run.run(job, run.inputs(), Map.of());
  }

  private Shown read(String folder) throws IOException {
    List<FileTree.Entry> parts = LogSource.await(files.listing(List.of(folder))).files();
    if (parts.stream().allMatch(part -> PreviewRules.isNameOfTable(part.path()))) {
      FirstRows table = FirstRows.read(files, folder, Map.of(), rows);
      return new Shown(Optional.of(table), table.lines());
    }
    List<String> lines = new ArrayList<>();
    for (FileTree.Entry part : parts) {
      if (lines.size() < rows && part.length() > 0) {
        int length = (int) Math.min(part.length(), TEXT_BYTES);
        boolean whole = length == part.length();
        byte[] bytes =
            LogSource.await(files.read(new Split(part.path(), 0, length, part.length())));
        String text = PreviewRules.text(bytes, whole).orElseThrow(TrialRun::unreadable);
        (whole ? text : text + "...").lines().limit((long) rows - lines.size()).forEach(lines::add);
        if (!whole) {
          break;
        }
      }
    }
    return new Shown(Optional.empty(), lines);
  }

  private static InvalidJobException unreadable() {
    return new InvalidJobException(
        "the result is neither a table nor plain text, so it cannot be shown; name an output folder");
  }

  /** The lines to print, once it has ended well. No value in them can steer a terminal. */
  public List<String> lines() {
    List<String> all = new ArrayList<>();
    outputs.forEach(
        (output, shown) -> {
          if (!output.isEmpty()) {
            all.addAll(all.isEmpty() ? List.of(output + ":") : List.of("", output + ":"));
          }
          shown.lines.forEach(line -> all.add(line.replaceAll("[\\p{Cc}&&[^\t]]", " ")));
          if (shown.lines.isEmpty()) {
            all.add("no rows");
          }
        });
    return all;
  }

  /** Adds what {@code gfs head --json} would print, or {@code outputs} with that for each. */
  public void addTo(ObjectNode json) {
    outputs.forEach(
        (output, shown) ->
            shown.addTo(
                output.isEmpty() ? json : json.withObjectProperty("outputs").putObject(output)));
  }
}
