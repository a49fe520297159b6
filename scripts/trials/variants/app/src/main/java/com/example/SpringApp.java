package com.example;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Runs {@link App} from Spring Boot's executable jar. */
@SpringBootApplication
public class SpringApp implements CommandLineRunner {
  public static void main(String[] arguments) {
    // No child JVM can load classes from nested jars.
    System.setProperty("troupe.cluster.mapreduce.class-path-jobs", "own-jvm");
    SpringApplication.run(SpringApp.class, arguments);
  }

  @Override
  public void run(String... arguments) throws Exception {
    App.main(arguments);
  }
}
