package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.task.table.Column;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/** A column, and what takes its next value. */
@InternalApi
public record ColumnValues(Column column, Supplier<Object> values) {}
