package dev.troupe.bench.tx;

import dev.troupe.tx.Participant;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Props;

/** Two tables of actors-2pc, one for each side. The tellers are spread over the clients. */
record TableBank(List<Transactions> clients, List<Site> sides) implements Bank {
  private static final List<String> TABLES = List.of("debit", "credit");

  static TableBank onLocalJournal(Applications all) {
    Applications.Single one = all.single();
    List<Site> sides = TABLES.stream().map(one::site).toList();
    for (Site side : sides) {
      one.system().systemActorOf(Participant.create(one.setup(), side), side.name(), Props.empty());
    }
    return new TableBank(List.of(Transactions.connect(one.system(), one.setup())), sides);
  }

  static TableBank onGroup(Applications all, boolean direct) throws IOException {
    List<TxNode> members = all.group(TABLES, direct);
    return new TableBank(
        members.stream().map(TxNode::transactions).toList(),
        TABLES.stream().map(members.get(0)::table).toList());
  }

  @Override
  public Teller teller(int number) {
    Transactions client = clients.get(number % clients.size());
    return (from, to) ->
        client
            .run(tx -> add(tx, 0, from, -1).thenCompose(done -> add(tx, 1, to, 1)))
            .toCompletableFuture()
            .join();
  }

  private CompletionStage<Void> add(Transaction tx, int side, int account, long amount) {
    Site table = sides.get(side);
    String key = Integer.toString(account);
    return tx.getForUpdate(table, key)
        .thenAccept(
            old -> {
              long balance = old.map(TableBank::balance).orElse(0L) + amount;
              tx.put(table, key, ByteBuffer.allocate(Long.BYTES).putLong(balance).array());
            });
  }

  private static long balance(byte[] value) {
    return ByteBuffer.wrap(value).getLong();
  }

  @Override
  public long total(int side) {
    return clients
        .get(0)
        .read(at -> at.scan(sides.get(side), "0", ":")) // the character after the digits
        .toCompletableFuture()
        .join()
        .values()
        .stream()
        .mapToLong(TableBank::balance)
        .sum();
  }
}
