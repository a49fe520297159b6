package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.CompletionStage;

/** One {@code ma}. */
final class MetaArithmetic {
  private final MetaLine line;
  private final Stats stats;
  private final boolean up;
  private final long delta;
  private final long initial;
  private final long token;
  private final Expiry touch;
  private final Expiry vivify;

  /** The counter before this command, read only for the flag t; null if there was none. */
  private volatile Item former;

  MetaArithmetic(MetaLine line, Stats stats) {
    this.line = line;
    this.stats = stats;
    up =
        switch (line.text('M', "I")) {
          case "I", "+" -> true;
          case "D", "-" -> false;
          default -> throw Refusal.malformed("CLIENT_ERROR invalid mode for ma M token");
        };
    delta = line.number('D', 1);
    initial = line.number('J', 0);
    token = line.number('C', 0);
    touch = line.expiry('T');
    vivify = line.expiryOfNew();
  }

  Request<?> request() {
    return new Request<Result>(Access.KEY, line.key, 0, this::run, this::write);
  }

  private CompletionStage<Result> run(MetaCraq craq) {
    return vivify == null
        ? readAndCount(craq)
        : Attempts.changeOrAdd(() -> readAndCount(craq), () -> add(craq));
  }

  /** A write's result has no expiry, so the flag t costs a read. */
  private CompletionStage<Result> readAndCount(MetaCraq craq) {
    if (!line.has('t')) {
      return count(craq);
    }
    return craq.get(line.key)
        .thenCompose(
            item -> {
              former = item.orElse(null);
              return item.isPresent()
                  ? count(craq)
                  : completedFuture(new Result(Result.Status.NOT_FOUND, 0, 0));
            });
  }

  private CompletionStage<Result> count(MetaCraq any) {
    MetaCraq craq = token == 0 ? any : any.ifToken(token);
    if (touch != null) {
      return craq.countAndTouch(line.key, up, delta, touch);
    }
    return up ? craq.increment(line.key, delta) : craq.decrement(line.key, delta);
  }

  private CompletionStage<Result> add(MetaCraq craq) {
    former = null;
    return craq.add(line.key, Long.toUnsignedString(initial).getBytes(ISO_8859_1), 0, vivify)
        .thenApply(added -> new Result(added.status(), added.token(), initial));
  }

  private void write(ByteBuf out, Result result, Throwable failure) {
    if (failure != null) {
      Lines.line(out, Lines.serverError(failure));
      return;
    }
    stats.wrote(up ? Change.INCR : Change.DECR, token != 0, result);
    if (!result.isDone()) {
      Lines.line(
          out, Lines.error(result).orElse(line.answer(MetaCommands.code(result), flag -> null)));
    } else if (!line.has('q')) {
      String number = Long.toUnsignedString(result.number());
      String code = line.has('v') ? "VA " + number.length() : "HD";
      Lines.line(out, line.answer(code, flag -> value(flag, result)));
      if (line.has('v')) {
        Lines.line(out, number);
      }
    }
  }

  private Object value(char flag, Result result) {
    return switch (flag) {
      case 'c' -> result.token();
      case 't' -> line.secondsLeft(former);
      default -> null;
    };
  }
}
