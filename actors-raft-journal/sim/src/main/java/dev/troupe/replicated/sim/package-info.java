/**
 * The replicated journal, singletons and leases under the nemesis. Begin with {@link
 * dev.troupe.replicated.sim.SingletonSimulation}; each {@code ...Load} uses one part, and judges
 * it.
 */
package dev.troupe.replicated.sim;
