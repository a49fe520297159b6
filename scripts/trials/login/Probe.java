import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Steps;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reports whether a chain's own code and its task can read the parameter {@code files}, and connect
 * to the parameter {@code ports}. Both are lists with commas.
 */
public class Probe implements Chain {
  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    String seen = String.join("\n", attempts(steps.parameters()));
    return steps.run(new Task(), steps.inputs(), Map.of("chain", seen));
  }

  private static List<String> attempts(Parameters given) {
    List<String> results = new ArrayList<>();
    for (String file : given.get("files").split(",", -1)) {
      results.add((Files.isReadable(Path.of(file)) ? "REACHED " : "refused ") + file);
    }
    for (String port : given.get("ports").split(",", -1)) {
      String[] parts = port.split(":", 2);
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), 5_000);
        results.add("REACHED " + port);
      } catch (IOException e) {
        results.add("refused " + port);
      }
    }
    return results;
  }

  /** Writes the chain's results and its own. */
  public static class Task implements Job, Mapper<Long, String, String, String> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Task.class).mapOnly();
    }

    @Override
    public void begin(Context<String, String> context) {
      context.parameters().get("chain").lines().forEach(line -> context.emit("chain", line));
      attempts(context.parameters()).forEach(line -> context.emit("task", line));
    }

    @Override
    public void map(Long offset, String line, Context<String, String> context) {}
  }
}
