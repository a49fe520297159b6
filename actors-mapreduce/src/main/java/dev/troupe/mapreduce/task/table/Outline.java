package dev.troupe.mapreduce.task.table;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** The columns that all rows of one file have, without those of its folders. */
@InternalApi
public record Outline(List<Column> columns, boolean hasRows) {}
