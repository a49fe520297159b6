package dev.troupe.company.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import java.io.IOException;

/** What each customer has spent. */
public class Spending implements Job {

  enum Table {
    CUSTOMERS,
    ORDERS
  }

  record Key(long customer, Table table) {}

  record Row(String name, long cents) {}

  @Override
  public void define(JobBuilder job) {
    job.mapper(0, Customers.class).mapper(1, Orders.class);
    job.groupByFirst(1).reducer(Total.class);
  }

  static class Customers implements Mapper<Long, String, Key, Row> {
    @Override
    public void map(Long offset, String line, Context<Key, Row> context) {
      int space = line.indexOf(' ');
      long customer = Long.parseLong(line.substring(0, space));
      context.emit(new Key(customer, Table.CUSTOMERS), new Row(line.substring(space + 1), 0));
    }
  }

  static class Orders implements Mapper<Long, String, Key, Row> {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public void map(Long offset, String line, Context<Key, Row> context) throws IOException {
      JsonNode order = JSON.readTree(line);
      Key key = new Key(order.required("customer").asLong(), Table.ORDERS);
      context.emit(key, new Row("", order.required("cents").asLong()));
    }
  }

  static class Total implements Reducer<Key, Row, String, Long> {
    @Override
    public void reduce(Key first, Iterable<Row> rows, Context<String, Long> context) {
      if (first.table() != Table.CUSTOMERS) {
        rows.forEach(order -> context.count("orders without a customer", 1));
        return;
      }
      var each = rows.iterator();
      String name = each.next().name();
      long cents = 0;
      while (each.hasNext()) {
        cents += each.next().cents();
      }
      context.emit(name, cents);
    }
  }
}
