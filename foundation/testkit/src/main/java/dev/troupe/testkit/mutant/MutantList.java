package dev.troupe.testkit.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Makes each mistake of a list in turn and looks who notices it. Only a test or a simulation that
 * fails has noticed it: a probe that reaches its time limit, or breaks in another way, has shown
 * nothing, and its mistake counts as a survivor. The table for {@code NAME.txt} is left in {@code
 * target/NAME.md}.
 *
 * <p>A line "! SomeTest" or "! simulation@SEED" after a mistake names what is tried first.
 *
 * <p>With {@code -Dmutants.only=TEXT} only those whose names contain the text; {@code
 * -Dmutants.seeds=N} for another number of seeds than 200. {@code -Dmutants.sample=SEED} draws two
 * of those that have such a line.
 *
 * @param file the list, as {@link Mutant#read} takes it
 * @param sources the folder of the sources that it names
 * @param probe the program that looks for one mistake, given how many seeds to play; see {@link
 *     Probe}
 */
public record MutantList(Path file, Path sources, Class<?> probe) {

  private static final int SEEDS = Integer.getInteger("mutants.seeds", 200);
  private static final String ONLY = System.getProperty("mutants.only", "");
  private static final Long SAMPLE = Long.getLong("mutants.sample");
  private static final int SAMPLE_SIZE = 2;
  private static final Duration LIMIT = Duration.ofMinutes(20);

  /** All of them. */
  public List<Mutant> read() throws IOException {
    return Mutant.read(file, sources);
  }

  /**
   * Makes them.
   *
   * @param scratch a folder for what is compiled
   * @return those that nobody has noticed, with the reason
   * @throws IllegalStateException if something is noticed where there is no mistake
   */
  public List<String> hunt(Path scratch) throws IOException, InterruptedException {
    if (SAMPLE != null) {
      return huntSample(scratch, SAMPLE);
    }
    if (ONLY.isEmpty()) {
      checkWithoutAMistake(scratch, 10, Witnesses.ANY);
    }
    return hunt(scratch, read());
  }

  /** Only the witnesses of the sample run without a mistake, since all steps would take minutes. */
  List<String> huntSample(Path scratch, long seed) throws IOException, InterruptedException {
    Map<String, Witnesses> known = witnesses();
    List<Mutant> drawn = sample(read(), known.keySet(), seed);
    if (!drawn.isEmpty()) {
      List<String> steps =
          drawn.stream().flatMap(mutant -> known.get(mutant.name()).names().stream()).toList();
      checkWithoutAMistake(scratch, SEEDS, new Witnesses(steps));
    }
    return hunt(scratch, drawn);
  }

  private void checkWithoutAMistake(Path scratch, int seeds, Witnesses steps)
      throws IOException, InterruptedException {
    String verdict = look(scratch.resolve("nothing"), seeds, steps);
    if (!verdict.equals(Probe.SURVIVED)) {
      throw new IllegalStateException("without a mistake: " + verdict);
    }
  }

  private Map<String, Witnesses> witnesses() throws IOException {
    return Witnesses.read(Files.readAllLines(file));
  }

  private List<String> hunt(Path scratch, List<Mutant> mutants)
      throws IOException, InterruptedException {
    Path table = Path.of("target", file.getFileName().toString().replace(".txt", ".md"));
    List<String> rows =
        new ArrayList<>(List.of("| mistake | noticed by | seed |", "| --- | --- | --- |"));
    List<String> survivors = new ArrayList<>();
    Map<String, Witnesses> known = witnesses();
    for (Mutant mutant : mutants) {
      if (mutant.name().contains(ONLY)) {
        Path own = scratch.resolve("mutant-" + rows.size());
        mutant.compile(own, MutantJvm.classPath());
        String verdict =
            verdict(own.resolve("classes"), known.getOrDefault(mutant.name(), Witnesses.ANY));
        System.out.println(mutant.name() + ": " + verdict);
        if (!verdict.startsWith(Probe.CAUGHT)) {
          survivors.add(mutant.name() + ": " + verdict);
        }
        rows.add(row(mutant, verdict));
        Files.write(table, rows);
      }
    }
    return survivors;
  }

  static List<Mutant> sample(List<Mutant> all, Set<String> withWitnesses, long seed) {
    List<Mutant> quick = new ArrayList<>(all);
    quick.removeIf(mutant -> !withWitnesses.contains(mutant.name()));
    Collections.shuffle(quick, new Random(seed));
    return quick.subList(0, Math.min(SAMPLE_SIZE, quick.size()));
  }

  private static String row(Mutant mutant, String verdict) {
    String[] parts = verdict.replace(Probe.CAUGHT, "").split(" \\| ", 3);
    String seed = parts.length > 1 && !parts[1].equals("0") ? parts[1] : "";
    String what = parts.length > 2 && !parts[2].isBlank() ? ": " + parts[2].strip() : "";
    return "| " + mutant.name() + " | `" + parts[0] + "`" + what + " | " + seed + " |";
  }

  /** A change of the code may have led a witness astray, so only all steps can acquit. */
  private String verdict(Path classes, Witnesses first) throws IOException, InterruptedException {
    String verdict = look(classes, SEEDS, first);
    return verdict.startsWith(Probe.CAUGHT) || first.equals(Witnesses.ANY)
        ? verdict
        : look(classes, SEEDS, Witnesses.ANY);
  }

  private String look(Path classes, int seeds, Witnesses steps)
      throws IOException, InterruptedException {
    List<String> lines = MutantJvm.output(steps.jvmOptions(), classes, probe, LIMIT, seeds);
    return lines.stream() // a log may have its last word after it
        .filter(line -> line.matches("(CAUGHT by |SURVIVED|BROKEN: ).*"))
        .reduce((first, last) -> last)
        .orElse("TIMEOUT: no verdict within " + LIMIT.toMinutes() + " minutes");
  }
}
