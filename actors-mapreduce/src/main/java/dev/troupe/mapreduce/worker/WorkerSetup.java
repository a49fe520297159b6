package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What a worker is given.
 *
 * @param registry where jobs are registered now; null as long as nobody knows
 * @param rack where its machine stands
 * @param slots how many attempts it runs at once
 * @param runner runs the job's own code
 * @param io runs what blocks on the local disk
 * @param folder the worker's own on that disk; the same after a restart
 * @param watch is told how the worker stands, on any thread
 */
public record WorkerSetup(
    String rack,
    int slots,
    MapReduceSettings settings,
    NodeClock clock,
    RandomGenerator random,
    Network network,
    Supplier<Address> registry,
    JobFiles files,
    TaskRunner runner,
    Executor io,
    Path folder,
    IntSupplier clusterVersion,
    Consumer<WorkerStatus> watch) {}
