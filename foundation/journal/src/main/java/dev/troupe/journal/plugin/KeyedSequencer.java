package dev.troupe.journal.plugin;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Runs asynchronous tasks of one key one after the other. Any thread may call. */
public final class KeyedSequencer {
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  /** Begins the task when the key's earlier ones have ended, well or not. */
  public <T> CompletionStage<T> submit(String key, Supplier<CompletionStage<T>> task) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> before = last.put(key, ended);
    return (before == null ? CompletableFuture.<Void>completedFuture(null) : before)
        .thenCompose(turn -> task.get())
        .whenComplete(
            (value, failure) -> {
              last.remove(key, ended);
              ended.complete(null);
            });
  }
}
