/** Where the processor time of a benchmark's works goes. */
package dev.troupe.bench.profile;
