package dev.troupe.raft.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** Two versions of a bank. The second renames a field of its command and one of its state. */
@SuppressWarnings("SameNameButDifferent") // as in two versions of one application
final class Banks {
  interface Json {}

  static final String CONFIG =
      "pekko.actor.serialization-bindings.\"%s\" = jackson-json\n".formatted(Json.class.getName());

  static final String MIGRATIONS =
      """
      pekko.serialization.jackson.migrations { "%2$s" = "%1$s", "%3$s" = "%1$s", "%4$s" = "%1$s", \
      "%5$s" = "%1$s", "%6$s" = "%1$s", "%7$s" = "%1$s" }
      """
          .formatted(
              ToV2.class.getName(),
              V1.Bank.class.getName(),
              V1.Deposit.class.getName(),
              V1.Balance.class.getName(),
              V2.Bank.class.getName(),
              V2.Payment.class.getName(),
              V2.Balance.class.getName());

  static final class V1 {
    record Bank(Map<String, Long> accounts) implements Json {}

    record Deposit(String who, long amount) implements RaftRequest<Boolean>, Json {}

    record Balance(String who) implements RaftRequest<Long>, Json {}

    static RaftBehavior<Bank> behavior(LongUnaryOperator credit) {
      return RaftBehavior.of("bank", new Bank(Map.of()))
          .onCommand(
              Deposit.class,
              (bank, it) ->
                  RaftEffect.of(
                      new Bank(plus(bank.accounts(), it.who(), credit.applyAsLong(it.amount()))),
                      true))
          .onQuery(Balance.class, (bank, it) -> bank.accounts().getOrDefault(it.who(), 0L));
    }

    private V1() {}
  }

  static final class V2 {
    record Bank(Map<String, Long> balances, String note) implements Json {}

    record Payment(String who, long cents) implements RaftRequest<Boolean>, Json {}

    record Balance(String who) implements RaftRequest<Long>, Json {}

    static RaftBehavior<Bank> behavior(LongUnaryOperator credit) {
      return RaftBehavior.of("bank", new Bank(Map.of(), null))
          .onCommand(
              Payment.class,
              (bank, it) ->
                  RaftEffect.of(
                      new Bank(
                          plus(bank.balances(), it.who(), credit.applyAsLong(it.cents())), null),
                      true))
          .onQuery(Balance.class, (bank, it) -> bank.balances().getOrDefault(it.who(), 0L));
    }

    private V2() {}
  }

  /** Renames the classes and their fields. */
  public static final class ToV2 extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public String transformClassName(int fromVersion, String className) {
      return className.replace("$V1$", "$V2$").replace("Deposit", "Payment");
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      ObjectNode root = (ObjectNode) json;
      if (root.has("amount")) {
        root.set("cents", root.remove("amount"));
      }
      if (root.has("accounts")) {
        root.set("balances", root.remove("accounts"));
      }
      return root;
    }
  }

  private Banks() {}

  private static Map<String, Long> plus(Map<String, Long> accounts, String who, long amount) {
    Map<String, Long> next = new HashMap<>(accounts);
    next.merge(who, amount, Long::sum);
    return next;
  }
}
