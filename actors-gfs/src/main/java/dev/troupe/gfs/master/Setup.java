package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What a master is given, in each of its incarnations.
 *
 * @param whenConfirmed runs an action, on any thread, if no later master had begun at the call.
 *     Otherwise this master is stopped
 */
public record Setup(
    GfsSettings settings,
    Network network,
    NodeClock clock,
    RandomGenerator random,
    Consumer<MasterStatus> watcher,
    Peers peers,
    Executor whenConfirmed) {}
