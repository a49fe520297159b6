package dev.troupe.mapreduce.task.files;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Asks a file system many things, a few at once. Local runs have no ActorSystem for a stream. */
public final class Batches {

  private static final int AT_ONCE = 16;

  private Batches() {}

  /** One answer to each question, in their order. */
  public static <A, B> CompletionStage<List<B>> map(
      List<A> questions, Function<A, CompletionStage<B>> ask) {
    return flatMap(questions, question -> ask.apply(question).thenApply(List::of));
  }

  /** All answers, in the order of the questions. */
  public static <A, B> CompletionStage<List<B>> flatMap(
      List<A> questions, Function<A, CompletionStage<List<B>>> ask) {
    CompletionStage<List<B>> all = CompletableFuture.completedFuture(new ArrayList<>());
    for (int from = 0; from < questions.size(); from += AT_ONCE) {
      List<A> batch = questions.subList(from, Math.min(questions.size(), from + AT_ONCE));
      all = all.thenCompose(before -> append(before, batch.stream().map(ask).toList()));
    }
    return all;
  }

  private static <B> CompletionStage<List<B>> append(
      List<B> before, List<CompletionStage<List<B>>> answers) {
    CompletionStage<List<B>> all = CompletableFuture.completedFuture(before);
    for (CompletionStage<List<B>> answer : answers) {
      all =
          all.thenCombine(
              answer,
              (list, more) -> {
                list.addAll(more);
                return list;
              });
    }
    return all;
  }
}
