package com.example.words;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.stream.javadsl.FileIO;

/** A node of the application. It counts the words of each file that its standard input names. */
public final class WordCounter {
  private WordCounter() {}

  public static void main(String[] arguments) {
    ActorSystem<History.Note> system = ActorSystem.create(new History(), "words");
    MapReduceNode.get(system); // starts GFS too

    Scanner files = new Scanner(System.in, StandardCharsets.UTF_8);
    while (files.hasNextLine()) {
      String file = files.nextLine();
      try {
        List<String> counts = count(system, Path.of(file)).toCompletableFuture().join();
        counts.forEach(System.out::println);
        int number = note(system, new History.Counted(file, counts.size()));
        String master = GfsNode.get(system).masterNode().orElse("no node");
        System.out.println("Counted file " + number + " of this node; the master is on " + master);
      } catch (CompletionException e) {
        System.out.println("Not counted: " + e.getCause());
      }
    }
  }

  /** Each word of a local file, a tab, and how often it is there. */
  static CompletionStage<List<String>> count(ActorSystem<?> system, Path file) {
    Gfs gfs = GfsNode.get(system).client();
    String folder = "/" + UUID.randomUUID();
    return FileIO.fromPath(file)
        .runWith(gfs.write(folder + "/text", WriteOptions.create()), system)
        .thenCompose(text -> run(system, text.path(), folder + "/counts"))
        .thenCompose(counts -> gfs.delete(folder, true).thenApply(deleted -> counts));
  }

  private static CompletionStage<List<String>> run(
      ActorSystem<?> system, String input, String output) {
    MapReduceNode jobs = MapReduceNode.get(system);
    return jobs.submit(new CountWords(), input, output)
        .thenCompose(begun -> jobs.client().whenEnded(begun.job()))
        .thenCompose(jobs::outputLines);
  }

  private static int note(ActorSystem<History.Note> history, History.Counted counted) {
    return AskPattern.ask(
            history,
            (ActorRef<Integer> replyTo) -> new History.Note(counted, replyTo),
            Duration.ofSeconds(30),
            history.scheduler())
        .toCompletableFuture()
        .join();
  }
}
