package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.task.table.Column;
import java.util.function.Supplier;

/** A column, and what takes its next value. */
public record ColumnValues(Column column, Supplier<Object> values) {}
