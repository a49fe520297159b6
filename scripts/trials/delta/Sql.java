import java.util.Scanner;
import org.apache.spark.sql.SparkSession;

/** Runs each line of its input as a statement of Spark, and answers with a line. */
public class Sql {
  public static void main(String[] unused) {
    SparkSession spark =
        SparkSession.builder()
            .master("local[1]")
            .config("spark.sql.extensions", "io.delta.sql.DeltaSparkSessionExtension")
            .config(
                "spark.sql.catalog.spark_catalog",
                "org.apache.spark.sql.delta.catalog.DeltaCatalog")
            .config("spark.sql.shuffle.partitions", "1")
            .config("spark.sql.codegen.wholeStage", "false")
            .config("spark.databricks.delta.snapshotPartitions", "1")
            .getOrCreate();
    for (Scanner lines = new Scanner(System.in, "UTF-8"); lines.hasNextLine(); ) {
      try {
        spark.sql(lines.nextLine()).collectAsList();
        System.out.println("done");
      } catch (Exception e) {
        e.printStackTrace();
        System.out.println("failed");
      }
    }
    spark.stop();
  }
}
