/**
 * Chains that the cluster runs to their end. The registry journals such a chain and each of its
 * steps, and gives it to one driver at a time: a task that runs the chain's own code. After the
 * loss of a driver the next one runs that code from its beginning, and gets the recorded result of
 * each step that has run.
 */
package dev.troupe.mapreduce.chain;
