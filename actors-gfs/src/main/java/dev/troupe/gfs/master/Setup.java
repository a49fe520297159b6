package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.annotation.InternalApi;

/** What a master is given, in each of its lives. */
@InternalApi
public record Setup(
    GfsSettings settings,
    Network network,
    NodeClock clock,
    RandomGenerator random,
    Consumer<MasterStatus> watcher,
    Peers peers) {}
