import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;

import java.util.List;
import org.apache.spark.HashPartitioner;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import scala.Tuple2;

/** The works on Spark. The arguments are a folder, the number of reducers, and the API. */
public final class SparkJobs {
  private SparkJobs() {}

  public static void main(String[] args) throws Exception {
    int reducers = Integer.parseInt(args[1]);
    try (SparkSession spark =
        SparkSession.builder()
            .master("local[" + Runtime.getRuntime().availableProcessors() + "]")
            .config("spark.log.level", "WARN")
            .config("spark.ui.enabled", false)
            .config("spark.driver.host", "127.0.0.1")
            .config("spark.local.dir", args[0] + "/local")
            .config("spark.sql.warehouse.dir", args[0] + "/warehouse")
            .config("spark.serializer", "org.apache.spark.serializer.KryoSerializer")
            .config("spark.sql.shuffle.partitions", reducers)
            .config("spark.sql.datetime.java8API.enabled", true)
            // The size of a block in HDFS; that of a local file would make many more splits.
            .config("spark.hadoop.fs.local.block.size", 128 << 20)
            .getOrCreate()) {
      JavaSparkContext context = JavaSparkContext.fromSparkContext(spark.sparkContext());
      Requests.serve(
          (kind, input, output) -> {
            boolean sort = kind.equals("SORT");
            if (kind.equals("SCRIPT")) {
              List.of(input.split("\t")).forEach(spark::sql);
            } else if (kind.equals("PIPE")) {
              pipe(context, input.split("\t"), reducers);
            } else if (Queries.of(kind) != null) {
              SparkTables.result(spark, args[2].equals("sql"), kind, input).write().parquet(output);
            } else if (args[2].equals("rdd")) {
              withRdds(sort, context.textFile(input), reducers).saveAsTextFile(output);
            } else {
              withDatasets(sort, spark.read().textFile(input)).write().text(output);
            }
          });
    }
  }

  /** The words are the input, the output, the folder of the scripts, and their argument. */
  private static void pipe(JavaSparkContext context, String[] words, int reducers) {
    context
        .textFile(words[0])
        .pipe(List.of("python3", words[2] + "/map.py", words[3]))
        .mapToPair(line -> new Tuple2<>(line.substring(0, line.indexOf('\t')), line))
        .repartitionAndSortWithinPartitions(new HashPartitioner(reducers))
        .values()
        .pipe(List.of("python3", words[2] + "/sum.py", words[3]))
        .saveAsTextFile(words[1]);
  }

  private static Dataset<?> withDatasets(boolean sort, Dataset<String> lines) {
    if (sort) {
      return lines.sort("value");
    }
    FlatMapFunction<String, String> words = line -> Tokens.of(line).iterator();
    return lines
        .flatMap(words, Encoders.STRING())
        .groupBy("value")
        .count()
        .select(concat_ws("\t", col("value"), col("count")));
  }

  private static JavaRDD<String> withRdds(boolean sort, JavaRDD<String> lines, int reducers) {
    if (sort) {
      return lines.mapToPair(line -> new Tuple2<>(line, true)).sortByKey(true, reducers).keys();
    }
    return lines
        .flatMap(line -> Tokens.of(line).iterator())
        .mapToPair(word -> new Tuple2<>(word, 1L))
        .reduceByKey(Long::sum, reducers)
        .map(pair -> pair._1() + "\t" + pair._2());
  }
}
