package dev.troupe.craq.chain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.Command.Op;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.protocol.Write.Totals;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadRulesTest {
  private static final Key KEY = Key.of("k");
  private static final long NOW = 1_000;

  @ParameterizedTest
  @CsvSource({
    "SET, , DONE, new",
    "SET, old, DONE, new",
    "ADD, , DONE, new",
    "ADD, old, EXISTS, ",
    "REPLACE, , NOT_FOUND, ",
    "REPLACE, old, DONE, new",
    "APPEND, old, DONE, oldnew",
    "APPEND, , NOT_FOUND, ",
    "PREPEND, old, DONE, newold",
    "INCREMENT, 9, DONE, 14",
    "INCREMENT, 18446744073709551615, DONE, 4",
    "INCREMENT, 18446744073709551616, NOT_A_NUMBER, ",
    "INCREMENT, -1, NOT_A_NUMBER, ",
    "INCREMENT, '', NOT_A_NUMBER, ",
    "INCREMENT, , DONE, 70",
    "DECREMENT, '10 ', DONE, 5",
    "DECREMENT, 4, DONE, 0",
    "DECREMENT, 18446744073709551615, DONE, 18446744073709551610",
    "TOUCH, , NOT_FOUND, ",
    "DELETE, , NOT_FOUND, "
  })
  void decidesAsMemcachedDoes(Op op, String old, Status status, String next) {
    Write write = decide(command(op, null), old == null ? null : item(old, 0));

    assertThat(write.result().status()).isEqualTo(status);
    if (next == null) {
      assertThat(write.key()).isNull();
    } else {
      assertThat(write.item().value()).isEqualTo(next.getBytes(UTF_8));
      assertThat(write.item().token()).isEqualTo(8).isEqualTo(write.result().token());
    }
  }

  @Test
  void appendKeepsFlagsAndExpiryAndTouchKeepsTheToken() {
    Item appended = decide(command(Op.APPEND, null), item("old", 5_000)).item();
    Item touched = decide(command(Op.TOUCH, null), item("old", 5_000)).item();

    assertThat(appended).extracting(Item::flags, Item::expiresAtMillis).containsExactly(2, 5_000L);
    assertThat(touched).extracting(Item::token, Item::expiresAtMillis).containsExactly(7L, 1_060L);
  }

  @Test
  void aTokenMustBeTheItems() {
    assertThat(decide(command(Op.DELETE, 7L), item("old", 0)).totals().items()).isZero();
    assertThat(decide(command(Op.DELETE, 0L), item("old", 0)).result().status())
        .isEqualTo(Status.EXISTS);
    assertThat(decide(command(Op.SET, 7L), null).result().status()).isEqualTo(Status.NOT_FOUND);
  }

  @Test
  void aRefusalThatRestsOnExpiryDeletesTheItem() {
    Write write = decide(command(Op.REPLACE, null), item("old", NOW));

    assertThat(write.result().status()).isEqualTo(Status.NOT_FOUND);
    assertThat(write.key()).isEqualTo(KEY);
    assertThat(write.item()).isNull();
    assertThat(write.totals()).isEqualTo(Totals.NONE);
  }

  @Test
  void aValueThatExpiresAtOnceDeletesTheOldOne() {
    Command set = new Command(Op.SET, KEY, new byte[1], 0, Expiry.NOW, 0, 0, null);

    Write write = decide(set, item("old", 0));

    assertThat(write.result().isDone()).isTrue();
    assertThat(write.totals()).isEqualTo(Totals.NONE);
  }

  @Test
  void aValueCannotGrowBeyondTheLimit() {
    Write write = decide(command(Op.APPEND, null), item("x".repeat(Item.MAX_BYTES - 2), 0));

    assertThat(write.result().status()).isEqualTo(Status.TOO_LARGE);
    assertThat(write.key()).isNull();
  }

  private static Write decide(Command command, Item old) {
    return new HeadRules(8, null, Totals.NONE.replacing(KEY, null, old), NOW, false)
        .decide(command, old);
  }

  private static Command command(Op op, Long token) {
    Expiry expiry = Expiry.after(Duration.ofMillis(60));
    return new Command(op, KEY, "new".getBytes(UTF_8), 1, expiry, 5, 70, token);
  }

  private static Item item(String value, long expiresAt) {
    return new Item(value.getBytes(UTF_8), 2, expiresAt, 7);
  }
}
