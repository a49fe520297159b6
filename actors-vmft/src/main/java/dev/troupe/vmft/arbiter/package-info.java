/** Decides which copy goes on alone (§2.3). Begin at {@code ArbiterRules}. */
package dev.troupe.vmft.arbiter;
