package dev.troupe.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;

/**
 * A second JVM that runs {@link Replay}s until this one ends. Each JVM draws the direction in which
 * it iterates over {@code Set.of} and {@code Map.of}, so no check within one can see a handler that
 * depends on it.
 */
final class OtherJvm {
  /** The JVM's own warnings may come between the lines that have this mark. */
  private static final String MARK = "replay:";

  /** Each start has an even chance of the wanted direction. */
  private static final int MAX_STARTS = 60;

  private static final long LIMIT_MINUTES = 5;
  private static final Map<Boolean, OtherJvm> BY_DIRECTION = new HashMap<>();

  private final Process process;
  private final BufferedReader answers;

  private OtherJvm(Process process) {
    this.process = process;
    this.answers = process.inputReader(UTF_8);
  }

  static boolean iteratesForwards() {
    return Set.of(1, 2).iterator().next() == 1;
  }

  /** Throws an IOException if no JVM has run all steps. */
  static synchronized List<Replay.Result> run(Replay replay, boolean forwards) throws IOException {
    OtherJvm jvm =
        BY_DIRECTION.containsKey(forwards) ? BY_DIRECTION.remove(forwards) : start(forwards);
    List<String> job =
        new ArrayList<>(List.of(replay.holder(), replay.member(), replay.serializers()));
    job.add(Integer.toString(replay.steps().size()));
    for (Replay.Step step : replay.steps()) {
      job.add(Base64.getEncoder().encodeToString(step.frame()));
      job.add(Long.toString(step.timeMillis()));
    }
    for (String key : System.getProperties().stringPropertyNames()) { // Maven sets some late
      job.addAll(List.of(key, System.getProperty(key, "")));
    }
    Iterator<String> answer = jvm.ask(job).iterator();
    BY_DIRECTION.put(forwards, jvm);
    String failure = answer.next();
    if (!failure.isEmpty()) {
      throw new IOException(failure);
    }
    List<Replay.Result> results = new ArrayList<>();
    while (answer.hasNext()) {
      results.add(new Replay.Result(answer.next(), answer.next(), answer.next()));
    }
    return results;
  }

  private static OtherJvm start(boolean forwards) throws IOException {
    Path agent = PurityWatch.agentJar();
    try {
      return start(forwards, agent);
    } finally {
      Files.delete(agent);
    }
  }

  private static OtherJvm start(boolean forwards, Path agent) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-javaagent:" + agent));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(it -> it.matches("-ea.*|--add-(opens|exports)=.*|--enable-preview"))
        .forEach(command::add);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), OtherJvm.class.getName()));
    for (int starts = 0; starts < MAX_STARTS; starts++) {
      OtherJvm jvm =
          new OtherJvm(
              new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start());
      if (jvm.ask(List.of("direction")).equals(List.of(Boolean.toString(forwards)))) {
        return jvm;
      }
      jvm.process.destroyForcibly();
    }
    throw new IOException("every JVM iterates in the same direction");
  }

  private List<String> ask(List<String> question) throws IOException {
    FutureTask<List<String>> exchange =
        new FutureTask<>(
            () -> {
              send(question, process.getOutputStream());
              return receive(answers);
            });
    Thread thread = new Thread(exchange, "troupe-other-jvm");
    thread.setDaemon(true);
    thread.start();
    try {
      return exchange.get(LIMIT_MINUTES, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException | InterruptedException e) {
      process.destroyForcibly();
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IOException("the second JVM has not answered: " + e, e);
    }
  }

  private static void send(List<String> words, OutputStream out) throws IOException {
    StringBuilder line = new StringBuilder("\n" + MARK);
    for (String word : words) {
      line.append(' ').append(Base64.getEncoder().encodeToString(word.getBytes(UTF_8)));
    }
    out.write(line.append('\n').toString().getBytes(UTF_8));
    out.flush();
  }

  private static List<String> receive(BufferedReader in) throws IOException {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.startsWith(MARK)) {
        return Stream.of(line.split(" ", -1))
            .skip(1)
            .map(word -> new String(Base64.getDecoder().decode(word), UTF_8))
            .toList();
      }
    }
    throw new IOException("it has ended");
  }

  /** The other JVM's side. Its input ends with the JVM that has started it. */
  public static void main(String[] arguments) throws IOException {
    PrintStream out = System.out;
    System.setOut(System.err);
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    Map<String, ActorSystem> serializers = new HashMap<>();
    try {
      var unused = receive(in);
      send(List.of(Boolean.toString(iteratesForwards())), out);
      while (true) {
        send(answer(receive(in).iterator(), serializers), out);
      }
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private static List<String> answer(Iterator<String> job, Map<String, ActorSystem> serializers) {
    List<Replay.Step> steps = new ArrayList<>();
    Replay replay = new Replay(job.next(), job.next(), job.next(), steps);
    for (int left = Integer.parseInt(job.next()); left > 0; left--) {
      steps.add(
          new Replay.Step(Base64.getDecoder().decode(job.next()), Long.parseLong(job.next())));
    }
    while (job.hasNext()) {
      System.setProperty(job.next(), job.next());
    }
    try {
      ActorSystem system =
          serializers.computeIfAbsent(
              replay.serializers(),
              hocon -> SimulatedScenario.serializers(ConfigFactory.parseString(hocon)));
      List<String> answer = new ArrayList<>(List.of(""));
      for (Replay.Result result : replay.runOn(replay.behavior(), new PekkoCodec(system))) {
        answer.addAll(List.of(result.fingerprints(), result.text(), result.impurity()));
      }
      return answer;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return List.of(e.toString());
    }
  }
}
