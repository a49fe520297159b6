package dev.troupe.craq.memcached;

import dev.troupe.craq.Item;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A request that has begun, until its answer is written. */
final class Running<T> {
  /** A call without a value may bring one back, so fewer of those run at once. */
  private static final int UNKNOWN_BYTES = 64 << 10;

  final Request<T> request;
  final CompletableFuture<T> answer;
  int bytes;

  Running(Request<T> request, MetaCraq craq) {
    this.request = request;
    this.answer = request.call().apply(craq).toCompletableFuture();
  }

  int weigh() {
    if (!answer.isDone()) {
      return request.bytes() > 0 ? request.bytes() : UNKNOWN_BYTES;
    }
    Object value = answer.isCompletedExceptionally() ? null : answer.join();
    if (value instanceof MetaGet.Found found && found.item() != null) {
      return found.item().value().length;
    }
    return value instanceof Optional<?> found && found.orElse(null) instanceof Item item
        ? item.value().length
        : request.bytes();
  }

  /** The failure or the lack of space that its reply keeps from the client, or null. */
  String hiddenError() {
    if (!request.silent()) {
      return null;
    }
    try {
      return answer.getNow(null) instanceof Result result
              && result.status() == Result.Status.NO_ROOM
          ? Lines.error(result).orElseThrow()
          : null;
    } catch (CompletionException e) {
      return Lines.serverError(e.getCause());
    }
  }

  void write(ByteBuf out) {
    T value;
    try {
      value = answer.join();
    } catch (CompletionException e) {
      request.reply().write(out, null, e.getCause());
      return;
    }
    request.reply().write(out, value, null);
  }
}
