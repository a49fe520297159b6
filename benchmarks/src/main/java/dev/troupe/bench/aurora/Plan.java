package dev.troupe.bench.aurora;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What is to be measured.
 *
 * @param scale pgbench's: 100,000 accounts for each
 * @param seconds of each measurement
 * @param mebibytes the size to which the database grows for the last takeover
 */
public record Plan(
    Path launcher,
    Path folder,
    int clients,
    int scale,
    int runs,
    int seconds,
    int warmUpSeconds,
    int mebibytes,
    Consumer<String> progress) {}
