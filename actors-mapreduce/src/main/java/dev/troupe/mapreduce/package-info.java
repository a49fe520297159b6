/**
 * MapReduce (Dean, Ghemawat: "MapReduce: Simplified Data Processing on Large Clusters", OSDI 2004),
 * played by typed actors. Section numbers in comments are the paper's.
 *
 * <p>Reading order: {@link dev.troupe.mapreduce.MapReduceMessage} is what the participants say to
 * each other, {@code MapReduceRules} what a coordinator decides, {@link
 * dev.troupe.mapreduce.MapReduceEvent} what survives its crash, {@code JobState} the phases of a
 * job. Then the actors: {@link dev.troupe.mapreduce.JobRegistry}, {@code Coordinator}, {@link
 * dev.troupe.mapreduce.Worker}, {@code TaskAttempt}, {@code OutputFetcher}.
 *
 * <p>Where it differs from the paper:
 *
 * <ul>
 *   <li>The master's death does not lose the job (§3.3): finished tasks are journalled, and who
 *       runs what is learnt again from the workers.
 *   <li>A reduce task's output is not renamed by its worker, but by the coordinator, and the output
 *       folder appears whole, when the last reduce task is done.
 *   <li>The master keeps no size of each map task's regions (§3.2). It names the nodes that have
 *       output, and each lists its own.
 * </ul>
 */
package dev.troupe.mapreduce;
