/** Measures what users wait for every day, on fresh nodes, beside an earlier commit. */
package dev.troupe.bench.everyday;
