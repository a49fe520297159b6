package dev.troupe.mapreduce.api;

import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * A job as coordinator and workers know it: names of classes, not the classes, which only the child
 * JVMs load.
 *
 * @param name what people call it
 * @param mapper class that implements {@link Mapper}
 * @param reducer class that implements {@link Reducer}; empty for a map-only job
 * @param combiner class that implements {@link Reducer}, applied to the output of single mappers
 *     (§4.3)
 * @param partitioner class that implements {@link Partitioner}; without one the hash of the key
 *     decides (§4.1)
 * @param input how input files become records (§4.4); {@link JobBuilder} stores {@code CSV}, {@code
 *     JSON_LINES} and {@code READER} as {@code TEXT} with the parameter {@code input.kind}
 * @param output how pairs are written; a table is stored as {@code TEXT} with the parameter {@code
 *     output.kind}
 * @param inputs paths in GFS: files, or folders, of which all files are read
 * @param outputFolder path in GFS that must not exist; its files are {@code part-r-NNNNN}
 * @param reducers number of reduce tasks, the paper's R; 0 for a map-only job
 * @param splitBytes how much of a file one map task gets; 0 for a chunk
 * @param parameters what {@code -D name=value} gives, for the job's own classes and for the engine
 * @param jar path in GFS of the jar that has the classes; none for the jobs that Troupe brings
 * @param attempts how often a task may fail before the job does
 * @param silence how long an attempt may show no progress
 * @param limit how long an attempt may last
 * @param heapMegabytes heap of a child JVM
 * @param skipBadRecords whether records that user code fails on are left out, and counted (§4.6)
 */
public record JobSpec(
    String name,
    String mapper,
    String reducer,
    Optional<String> combiner,
    Optional<String> partitioner,
    InputKind input,
    OutputKind output,
    List<String> inputs,
    String outputFolder,
    int reducers,
    long splitBytes,
    Map<String, String> parameters,
    Optional<String> jar,
    int attempts,
    Duration silence,
    Duration limit,
    int heapMegabytes,
    boolean skipBadRecords)
    implements KryoMessage {

  /** Whether the job has no reduce tasks, so that each map task writes a file of the output. */
  public boolean isMapOnly() {
    return reducers == 0;
  }

  /** The same job with other parameters. */
  public JobSpec withParameters(Map<String, String> others) {
    return with(inputs, outputFolder, others);
  }

  /** Copies the job, and sets this parameter in the copy. */
  @InternalApi
  public JobSpec withParameter(String parameter, String value) {
    Map<String, String> all = new TreeMap<>(parameters);
    all.put(parameter, value);
    return withParameters(all);
  }

  /** The same job with other inputs. */
  public JobSpec withInputs(List<String> others) {
    return with(others, outputFolder, parameters);
  }

  /** The same job with another output. */
  @InternalApi
  public JobSpec withOutputFolder(String other) {
    return with(inputs, other, parameters);
  }

  private JobSpec with(List<String> paths, String folder, Map<String, String> others) {
    return new JobSpec(
        name,
        mapper,
        reducer,
        combiner,
        partitioner,
        input,
        output,
        paths,
        folder,
        reducers,
        splitBytes,
        others,
        jar,
        attempts,
        silence,
        limit,
        heapMegabytes,
        skipBadRecords);
  }
}
