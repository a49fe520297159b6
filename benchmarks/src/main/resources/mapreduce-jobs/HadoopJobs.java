import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.input.KeyValueTextInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.partition.InputSampler;
import org.apache.hadoop.mapreduce.lib.partition.TotalOrderPartitioner;
import org.apache.hadoop.mapreduce.lib.reduce.LongSumReducer;

/** Both works on Hadoop's local runner. The arguments are a folder and the number of reducers. */
public final class HadoopJobs {
  private HadoopJobs() {}

  public static void main(String[] args) throws Exception {
    Configuration settings = settings(args[0]);
    Requests.serve(
        (kind, input, output) -> {
          Job job = Job.getInstance(settings);
          job.setNumReduceTasks(Integer.parseInt(args[1]));
          job.setOutputKeyClass(Text.class);
          FileInputFormat.addInputPath(job, new Path(input));
          FileOutputFormat.setOutputPath(job, new Path(output));
          if (kind.equals("SORT")) {
            sort(job, new Path(args[0], "bounds"));
          } else {
            count(job);
          }
          if (!job.waitForCompletion(false)) {
            throw new IOException("the job has failed");
          }
        });
  }

  private static Configuration settings(String folder) {
    int cores = Runtime.getRuntime().availableProcessors();
    long heapOfTask = Runtime.getRuntime().maxMemory() / cores;
    Configuration settings = new Configuration();
    settings.set("hadoop.tmp.dir", folder + "/local");
    settings.set("mapreduce.jobtracker.staging.root.dir", folder + "/staging");
    // The local runner would use one thread, and the client would look for the end every 5 s.
    settings.setInt("mapreduce.local.map.tasks.maximum", cores);
    settings.setInt("mapreduce.local.reduce.tasks.maximum", cores);
    settings.setInt("mapreduce.client.completion.pollinterval", 20);
    // The size of a block in HDFS; that of a local file would make many more splits.
    settings.setInt("fs.local.block.size", 128 << 20);
    settings.setInt("mapreduce.task.io.sort.mb", 400);
    settings.setInt("mapreduce.task.io.sort.factor", 100);
    settings.setInt("io.file.buffer.size", 128 << 10);
    // Each reduce task would take the whole JVM's heap for its own.
    settings.setLong("mapreduce.reduce.memory.totalbytes", heapOfTask / 2);
    return settings;
  }

  private static void count(Job job) {
    job.setMapperClass(Ones.class);
    job.setCombinerClass(LongSumReducer.class);
    job.setReducerClass(LongSumReducer.class);
    job.setOutputValueClass(LongWritable.class);
  }

  /** As TeraSort does, it samples the beginnings of some splits. */
  private static void sort(Job job, Path bounds) throws Exception {
    job.setInputFormatClass(KeyValueTextInputFormat.class);
    job.setMapperClass(Keys.class);
    job.setOutputValueClass(NullWritable.class);
    job.setPartitionerClass(TotalOrderPartitioner.class);
    TotalOrderPartitioner.setPartitionFile(job.getConfiguration(), bounds);
    InputSampler.writePartitionFile(job, new InputSampler.SplitSampler<Text, Text>(10_000, 10));
  }

  public static final class Ones extends Mapper<LongWritable, Text, Text, LongWritable> {
    private final Text key = new Text();
    private final LongWritable one = new LongWritable(1);

    @Override
    protected void map(LongWritable offset, Text line, Context context)
        throws IOException, InterruptedException {
      for (String word : Tokens.of(line.toString())) {
        key.set(word);
        context.write(key, one);
      }
    }
  }

  public static final class Keys extends Mapper<Text, Text, Text, NullWritable> {
    @Override
    protected void map(Text line, Text empty, Context context)
        throws IOException, InterruptedException {
      context.write(line, NullWritable.get());
    }
  }
}
