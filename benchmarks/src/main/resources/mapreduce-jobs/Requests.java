import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** A peer's side of the lines that {@code dev.troupe.bench.mapreduce.JvmRunner} describes. */
public final class Requests {
  private Requests() {}

  public interface Jobs {
    void run(String kind, String input, String output) throws Exception;
  }

  /** Runs the requested jobs until standard input ends. */
  public static void serve(Jobs jobs) throws Exception {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.out.println("ready");
    for (String kind = in.readLine(); kind != null; kind = in.readLine()) {
      try {
        jobs.run(kind, in.readLine(), in.readLine());
      } catch (Exception e) {
        System.out.println(e.toString().replace('\n', ' '));
        throw e;
      }
      System.out.println("ready");
    }
  }
}
