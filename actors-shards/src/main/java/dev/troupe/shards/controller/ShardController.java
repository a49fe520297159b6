package dev.troupe.shards.controller;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.StateMachine;
import dev.troupe.shards.Placement;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.Placement.Transfer;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.Shards;
import dev.troupe.shards.Wire;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Members;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Carried;
import dev.troupe.shards.protocol.ShardMessage.Configured;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.GetConfiguration;
import dev.troupe.shards.protocol.ShardMessage.GetHosting;
import dev.troupe.shards.protocol.ShardMessage.GetPlacement;
import dev.troupe.shards.protocol.ShardMessage.Hosted;
import dev.troupe.shards.protocol.ShardMessage.Join;
import dev.troupe.shards.protocol.ShardMessage.Leave;
import dev.troupe.shards.protocol.ShardMessage.Move;
import dev.troupe.shards.protocol.ShardMessage.OfHosting;
import dev.troupe.shards.protocol.ShardMessage.Placed;
import dev.troupe.shards.protocol.ShardMessage.Rebalance;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Transferred;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The shard controller (lab 4A): all configurations, how far each shard has followed them, and the
 * nodes of each group. A request that changes nothing makes no configuration, so it can be
 * repeated.
 */
public final class ShardController implements StateMachine {

  public record Saved(List<ShardConfiguration> configurations, Placement placement)
      implements KryoMessage {}

  /** The snapshot of a spread store. */
  public record SavedSpread(Saved saved, Hosting hosting) implements KryoMessage {}

  private final Consumer<ControllerState> listener;
  private List<ShardConfiguration> configurations =
      new ArrayList<>(List.of(ShardConfiguration.FIRST));
  private List<Place> places = new ArrayList<>(Placement.FIRST.places());
  private SortedMap<String, Map<String, String>> founders = new TreeMap<>();
  private Hosting hosting = Hosting.NONE;

  /** The listener is told of each change, on each member; it must not block. */
  public ShardController(Consumer<ControllerState> listener) {
    this.listener = listener;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    ShardMessage answer = run(Wire.message(command));
    listener.accept(new ControllerState(placement(), hosting));
    return Wire.bytes(answer);
  }

  @Override
  public byte[] query(byte[] query) {
    return Wire.bytes(answer(Wire.message(query)));
  }

  public ShardMessage run(ShardMessage request) {
    ShardMessage answer = change(request);
    if (hosting.spread() && !(request instanceof ShardMessage.Query)) {
      hosting = new NodeChoice(hosting, latest()).plan(placement().transfers().isEmpty());
    }
    return answer instanceof Hosted ? new Hosted(hosting) : answer;
  }

  private ShardMessage change(ShardMessage request) {
    if (request instanceof OfHosting ofHosting) {
      return host(ofHosting);
    } else if (request instanceof Join join) {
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
    } else if (query instanceof GetHosting) {
      return new Hosted(hosting);
    }
    return query instanceof GetPlacement
        ? new Placed(placement())
        : new Rejected("the controller knows no such request");
  }

  /** A founded group needs no founders: one with a new disk would found it a second time. */
  private ShardMessage host(OfHosting request) {
    hosting = HostingRules.apply(hosting, request, founders.keySet());
    if (request instanceof Carried done && founders.containsKey(done.group())) {
      if (hosting.spread() && !hosting.groups().get(done.group()).moves()) {
        founders.put(done.group(), new TreeMap<>());
      }
    }
    return new Hosted(hosting);
  }

  private ShardMessage ifNamed(List<String> groups, Supplier<ShardMessage> change) {
    int max = hosting.spread() ? Shards.MOST_SPREAD_GROUPS : Shards.MOST_GROUPS;
    return BalanceRules.objection(groups, max).<ShardMessage>map(Rejected::new).orElseGet(change);
  }

  private ShardMessage join(Join join) {
    Set<String> known = placement().allGroups();
    List<String> fresh =
        join.groups().stream().distinct().filter(group -> !known.contains(group)).toList();
    int free = new NodeChoice(hosting, latest()).founders().size();
    if (!fresh.isEmpty() && free < hosting.copies()) {
      return new Rejected(
          "a new group needs %s nodes that are up and hold keys, and the store has %s"
              .formatted(hosting.copies(), free));
    }
    ShardMessage answer =
        regroup(
            Stream.concat(latest().groups().stream(), join.groups().stream()).distinct().toList());
    fresh.forEach(group -> found(group, join.members()));
    return answer;
  }

  private void found(String group, Map<String, String> voters) {
    if (hosting.spread()) {
      hosting = hosting.with(group, Members.first(new NodeChoice(hosting, latest()).founders()));
    }
    founders.put(group, new TreeMap<>(hosting.spread() ? hosting.wanted(group) : voters));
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
    Object whole = hosting.spread() ? new SavedSpread(saved, hosting) : saved;
    return out -> out.write(Wire.bytes(whole));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    Object read = Wire.read(Object.class, in.readAllBytes());
    SavedSpread whole =
        read instanceof Saved plain ? new SavedSpread(plain, Hosting.NONE) : (SavedSpread) read;
    Saved saved = whole.saved();
    hosting = whole.hosting();
    configurations = new ArrayList<>(saved.configurations());
    places = new ArrayList<>(saved.placement().places());
    founders = new TreeMap<>(saved.placement().founders());
    listener.accept(new ControllerState(placement(), hosting));
  }
}
