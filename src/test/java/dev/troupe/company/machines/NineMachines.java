package dev.troupe.company.machines;

import static dev.troupe.testing.TimeFactor.dilated;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a word count on nine nodes in network namespaces, through kills and retirements. */
@Command(
    name = "nine-machines",
    mixinStandardHelpOptions = true,
    description = {
      "Runs three voters and six nodes without a vote, each in a network namespace, with TLS. They",
      "count words while two are killed, and three retire. Status 0 if nothing was lost."
    })
final class NineMachines implements Callable<Integer> {
  private static final String ROLES = "[gfs, mapreduce, frangipani]";
  private static final Duration LIMIT = dilated(Duration.ofMinutes(3));
  private static final int LINES = 150_000;

  @Option(
      names = "--folder",
      defaultValue = "target/nine-machines",
      description = "For the machines' files, which stay (default: src/test/${DEFAULT-VALUE}).")
  private Path folder;

  @Option(names = "--troupe", hidden = true, defaultValue = "../../troupe")
  private Path troupe;

  private final List<Machine> voters = new ArrayList<>();
  private final List<Machine> workers = new ArrayList<>();
  private final Map<String, Long> counts = new TreeMap<>();
  private long stepBegan = System.nanoTime();
  private Path text;

  public static void main(String[] arguments) {
    // What the machines have left running ends with this process, the first of its namespace.
    Runtime.getRuntime().halt(new CommandLine(new NineMachines()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    Path run = Files.createTempDirectory(Files.createDirectories(folder).toRealPath(), "run-");
    text = writeText(run.resolve("text"));
    try {
      build(run);
      join();
      countThroughKills();
      retireThree();
    } catch (IllegalStateException e) {
      System.out.println("Not as promised: " + e.getMessage() + "\nThe machines are in " + run);
      return 1;
    }
    System.out.println("All as promised.");
    return 0;
  }

  private Path writeText(Path file) throws IOException {
    Random random = new Random(1);
    StringBuilder all = new StringBuilder();
    for (int i = 1; i <= 10 * LINES; i++) {
      StringBuilder word = new StringBuilder();
      random.ints(3, 'a', 'm').forEach(word::appendCodePoint);
      counts.merge(word.toString(), 1L, Long::sum);
      all.append(word).append(i % 10 == 0 ? '\n' : ' ');
    }
    return Files.writeString(file, all);
  }

  private void build(Path run) throws IOException {
    Switch network = new Switch(Transport.TLS.address(100));
    Authority authority =
        new Authority(run.resolve("authority"), Path.of("../../docs/operate/security.md"));
    for (int i = 1; i <= 9; i++) {
      String name = i <= 3 ? "n" + i : "w" + (i - 3);
      // The machines share this one's processors.
      String settings = "troupe.mapreduce.slots = 1";
      Machine machine =
          new Machine(
              name, Transport.TLS.address(i), settings, run.resolve(name), troupe.toRealPath());
      network.connect(name, machine.address(), Machine.HTTP_PORT);
      authority.issueTo(Files.createDirectories(machine.etc()), machine.address());
      (i <= 3 ? voters : workers).add(machine);
    }
  }

  private void join() throws Exception {
    for (Machine voter : voters) {
      Files.writeString(voter.etc().resolve("password"), "open sesame\n");
      voter.configure(voters, "");
      voter.start();
    }
    awaitWell();
    done("three voters serve");
    for (Machine worker : workers) {
      worker.configureSeed(voters.get(0), ROLES);
      worker.start();
    }
    workers.forEach(Machine::awaitAnswer);
    awaitWell();
    check(first().path("nonVoters").size() == 6, "n1 knows " + first().path("nonVoters"));
    for (Machine voter : voters) {
      check(voter.status().join().path("generation").asInt() == 1, voter + " has started anew");
    }
    done("six further nodes have joined by one seed");
  }

  private void countThroughKills() throws Exception {
    Machine terminal = workers.get(0);
    terminal.troupe("gfs", "put", "--chunk-size=524288", "--replication=2", text + "", "/two");
    terminal.troupe("gfs", "put", "--chunk-size=524288", text + "", "/text");
    terminal.troupe("fs", "put", text + "", "/text");
    String holders = terminal.troupe("gfs", "locations", "/two");
    check(workers.stream().allMatch(it -> holders.contains(it.name())), "unused nodes: " + holders);
    done("all six hold chunks");

    String active = first().at("/services/masters/active").asText();
    Machine masters =
        voters.stream().filter(it -> it.name().equals(active)).findAny().orElseThrow();
    Machine worker = workers.get(1);
    terminal.troupe("mr", "wordcount", "--background", "/text", "/words");
    // By HTTP, as the job could end while a command starts.
    Await.until(
        "the job is seen running",
        LIMIT,
        () -> masters.status().join().at("/services/mapreduce/coordinates/running").asInt() == 1);
    masters.kill();
    worker.kill();
    done(masters + ", which has the masters, and " + worker + " are killed during the job");
    String jobs =
        Await.value(
            "the job ends",
            LIMIT,
            () -> terminal.troupe("mr", "list"),
            list -> list.contains(" done ") || list.contains(" failed "));
    check(jobs.contains(" done "), "the job: " + jobs);
    checkCounts();
    done(10 * LINES + " words are counted rightly");
    masters.start();
    worker.start();
    awaitWell();
    done("both are back");
  }

  private void retireThree() throws Exception {
    for (int left = 3; left > 0; left--) {
      Machine leaving = workers.remove(workers.size() - 1);
      boolean dead = left == 1;
      if (dead) {
        leaving.kill();
      }
      voters.get(0).troupe("members", "remove", leaving.name(), "--timeout=60");
      leaving.kill();
      done(leaving + (dead ? " is killed, and then retired" : " has retired, and is killed"));
    }
    awaitWell();
    Path copy = text.resolveSibling("copy");
    for (List<String> file :
        List.of(List.of("gfs", "/two"), List.of("gfs", "/text"), List.of("fs", "/text"))) {
      workers.get(0).troupe(file.get(0), "get", file.get(1), copy.toString());
      check(Files.mismatch(text, copy) == -1, file + " differs");
      Files.delete(copy);
    }
    checkCounts();
    String status = voters.get(0).troupe("status");
    check(first().path("nonVoters").size() == 3, status);
    done("all files are whole, and `troupe status` exits with 0");
  }

  private void checkCounts() throws Exception {
    Map<String, Long> found = new TreeMap<>();
    for (String line : workers.get(0).troupe("gfs", "cat", "/words/part-*").lines().toList()) {
      String[] cells = line.split("\t", -1);
      check(
          cells.length == 2 && found.put(cells[0], Long.valueOf(cells[1])) == null,
          "the line " + line);
    }
    check(found.equals(counts), "the counts are wrong");
  }

  /** Until each started node that stays is Up, with all its services ready. */
  private void awaitWell() {
    List<Machine> all = new ArrayList<>(voters);
    workers.stream().filter(Machine::wasStarted).forEach(all::add);
    for (Machine machine : all) {
      Await.value(
          machine + " is ready", LIMIT, () -> machine.status().join(), NineMachines::isWell);
    }
  }

  private static boolean isWell(JsonNode status) {
    return status.at("/cluster/self").asText().equals("Up")
        && status.path("services").properties().stream()
            .allMatch(service -> service.getValue().path("ready").asBoolean());
  }

  private JsonNode first() {
    return voters.get(0).status().join();
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  private void done(String what) {
    long now = System.nanoTime();
    System.out.printf(Locale.ROOT, "%6.1f s  %s%n", (now - stepBegan) / 1e9, what);
    stepBegan = now;
  }
}
