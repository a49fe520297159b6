/**
 * MapReduce (Dean, Ghemawat: "MapReduce: Simplified Data Processing on Large Clusters", OSDI 2004),
 * played by typed actors. Section numbers in comments are the paper's.
 *
 * <p>Applications begin at {@link dev.troupe.mapreduce.MapReduceClient} and the package {@code
 * api}. {@code protocol.MapReduceMessage} is what the participants say to each other, and {@code
 * protocol.MapReduceEvent} what survives a crash. Each role has a package: {@code registry}, {@code
 * coordinator} and {@code worker}. The package {@code task} runs one task.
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
