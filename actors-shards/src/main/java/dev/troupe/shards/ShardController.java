package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.StateMachine;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.Placement.Transfer;
import dev.troupe.shards.ShardMessage.Configured;
import dev.troupe.shards.ShardMessage.Done;
import dev.troupe.shards.ShardMessage.GetConfiguration;
import dev.troupe.shards.ShardMessage.GetPlacement;
import dev.troupe.shards.ShardMessage.Join;
import dev.troupe.shards.ShardMessage.Leave;
import dev.troupe.shards.ShardMessage.Move;
import dev.troupe.shards.ShardMessage.Placed;
import dev.troupe.shards.ShardMessage.Rebalance;
import dev.troupe.shards.ShardMessage.Rejected;
import dev.troupe.shards.ShardMessage.Transferred;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The shard controller (lab 4A): all configurations, and how far each shard has followed them. A
 * request that changes nothing makes no configuration, so it can be repeated.
 */
final class ShardController implements StateMachine {

  record Saved(List<ShardConfiguration> configurations, Placement placement)
      implements KryoMessage {}

  private final Consumer<Placement> listener;
  private List<ShardConfiguration> configurations =
      new ArrayList<>(List.of(ShardConfiguration.FIRST));
  private List<Place> places = new ArrayList<>(Placement.FIRST.places());
  private SortedMap<String, Map<String, String>> founders = new TreeMap<>();

  /** The listener is told of each change, on each member; it must not block. */
  ShardController(Consumer<Placement> listener) {
    this.listener = listener;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    ShardMessage answer = run(Wire.message(command));
    listener.accept(placement());
    return Wire.bytes(answer);
  }

  @Override
  public byte[] query(byte[] query) {
    return Wire.bytes(answer(Wire.message(query)));
  }

  ShardMessage run(ShardMessage request) {
    if (request instanceof Join join) {
      return ifNamed(join.groups(), () -> join(join));
    } else if (request instanceof Leave leave) {
      return ifNamed(leave.groups(), () -> leave(leave));
    } else if (request instanceof Move move) {
      return move(move);
    } else if (request instanceof Rebalance) {
      return balanced(latest().groups());
    } else if (request instanceof Transferred done) {
      Transfer transfer = done.transfer();
      if (transfer.number() > places.get(transfer.shard()).number()) {
        places.set(transfer.shard(), new Place(transfer.to(), transfer.number()));
      }
      return new Done();
    }
    return answer(request);
  }

  private ShardMessage answer(ShardMessage query) {
    if (query instanceof GetConfiguration get) {
      boolean known = get.number() >= 0 && get.number() < configurations.size();
      return new Configured(known ? configurations.get(get.number()) : latest());
    }
    return query instanceof GetPlacement
        ? new Placed(placement())
        : new Rejected("the controller knows no such request");
  }

  private static ShardMessage ifNamed(List<String> groups, Supplier<ShardMessage> change) {
    return BalanceRules.objection(groups).<ShardMessage>map(Rejected::new).orElseGet(change);
  }

  private ShardMessage join(Join join) {
    join.groups().stream()
        .filter(group -> !group.equals(Shards.FIRST_GROUP))
        .forEach(group -> founders.putIfAbsent(group, new TreeMap<>(join.members())));
    return regroup(
        Stream.concat(latest().groups().stream(), join.groups().stream()).distinct().toList());
  }

  private ShardMessage leave(Leave leave) {
    if (!placement().allGroups().containsAll(leave.groups())) {
      return new Rejected("the store has only the groups " + latest().groups());
    }
    List<String> left =
        latest().groups().stream().filter(group -> !leave.groups().contains(group)).toList();
    return left.isEmpty() ? new Rejected("the last group cannot leave") : regroup(left);
  }

  private ShardMessage move(Move move) {
    if (move.shard() < 0 || move.shard() >= Shards.COUNT) {
      return new Rejected(
          "there is no shard " + move.shard() + ", only 0 to " + (Shards.COUNT - 1));
    }
    if (!latest().groups().contains(move.group())) {
      return new Rejected("the store has only the groups " + latest().groups());
    }
    List<String> owners = new ArrayList<>(latest().owners());
    owners.set(move.shard(), move.group());
    return configure(latest().groups(), owners);
  }

  private ShardMessage regroup(List<String> groups) {
    return groups.equals(latest().groups()) ? new Configured(latest()) : balanced(groups);
  }

  private ShardMessage balanced(List<String> groups) {
    return configure(groups, BalanceRules.balance(latest().owners(), groups));
  }

  private ShardMessage configure(List<String> groups, List<String> owners) {
    if (!groups.equals(latest().groups()) || !owners.equals(latest().owners())) {
      configurations.add(new ShardConfiguration(configurations.size(), groups, owners));
    }
    return new Configured(latest());
  }

  private ShardConfiguration latest() {
    return configurations.get(configurations.size() - 1);
  }

  private Placement placement() {
    List<Transfer> transfers = new ArrayList<>();
    for (int shard = 0; shard < Shards.COUNT; shard++) {
      nextTransfer(shard).ifPresent(transfers::add);
    }
    return new Placement(latest(), List.copyOf(places), transfers, new TreeMap<>(founders));
  }

  /** No configuration is passed over: an earlier leader's mover may be in the middle of it. */
  private Optional<Transfer> nextTransfer(int shard) {
    Place place = places.get(shard);
    for (int number = place.number() + 1; number < configurations.size(); number++) {
      String owner = configurations.get(number).owners().get(shard);
      if (!owner.equals(place.group())) {
        return Optional.of(new Transfer(shard, number, place.group(), owner));
      }
    }
    return Optional.empty();
  }

  @Override
  public Capture capture() {
    Saved saved = new Saved(List.copyOf(configurations), placement());
    return out -> out.write(Wire.bytes(saved));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    Saved saved = Wire.read(Saved.class, in.readAllBytes());
    configurations = new ArrayList<>(saved.configurations());
    places = new ArrayList<>(saved.placement().places());
    founders = new TreeMap<>(saved.placement().founders());
    listener.accept(placement());
  }
}
