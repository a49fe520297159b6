/**
 * The voters of an application's cluster. Each member takes a {@code Survey} of the others again
 * and again. {@code FoundingRules} and {@code VoterRules} conclude from it, and {@code VoterGroups}
 * carries that out. Applications call {@link dev.troupe.cluster.voters.Voters}.
 */
package dev.troupe.cluster.voters;
