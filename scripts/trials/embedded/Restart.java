import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.cluster.ClusterRaft;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.tx.Entities;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.TxNode;
import java.util.Comparator;
import java.util.TreeMap;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** Four starts on one folder. The script renames the account's field after the first. */
final class Restart {
  record Account(long balance) implements App.Json {}

  record Bid(int price) implements RaftRequest<Integer>, App.Json {}

  record Best() implements RaftRequest<Integer>, App.Json {}

  record Book(TreeMap<Integer, String> bids) implements App.Json {
    RaftEffect<Book, Integer> with(Bid bid) {
      TreeMap<Integer, String> next = new TreeMap<>(Comparator.reverseOrder());
      next.putAll(bids);
      next.put(bid.price(), "ann");
      return RaftEffect.of(new Book(next), next.firstKey());
    }
  }

  public static final class Migration extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int from, JsonNode json) {
      return start.equals("migrated") ? ((ObjectNode) json).set("cents", json.get("balance")) : json;
    }
  }

  private static final String MIGRATION =
      "pekko.serialization.jackson.migrations.\"Restart$Account\" = \"Restart$Migration\"";

  private static String start;

  public static void main(String[] args) {
    start = args[0];
    var system = App.start(start.matches("forgetful|migrated") ? MIGRATION : "");
    var transactions = TxNode.get(system).transactions();
    Entities<Account, Long> accounts = ShardedEntities.init(
        system, "account", id -> new Account(100), (it, more) -> new Account(it.balance() + more));
    var book = ClusterRaft.get(system).init(
        RaftBehavior.of("book", new Book(new TreeMap<>()))
            .onCommand(Bid.class, Book::with)
            .onQuery(Best.class, (it, best) -> it.bids().isEmpty() ? 0 : it.bids().firstKey()));
    if (start.equals("first")) {
      App.await(transactions.run(tx -> accounts.change(tx, "ann", 5L)));
      App.outcome(book.ask(new Bid(10), App.LIMIT));
      String bid = App.outcome(book.ask(new Bid(99), App.LIMIT));
      App.judge(bid.equals("99") || bid.contains("Book.bids"), "the bid of 99: " + bid);
    }
    int best = App.await(book.ask(new Best(), App.LIMIT));
    App.judge(best != 10, start + ": the best bid is " + best);
    String account = App.outcome(transactions.run(tx -> accounts.read(tx, "ann")));
    String expected = start.matches("first|migrated") ? "=105" : "Account.balance";
    App.judge(account.contains(expected), start + ": " + account);
    App.stop(system);
  }
}
