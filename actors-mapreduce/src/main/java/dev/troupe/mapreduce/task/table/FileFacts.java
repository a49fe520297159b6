package dev.troupe.mapreduce.task.table;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the footer of a file of Parquet says about all its rows.
 *
 * @param columns the names of the outermost ones, in their order
 * @param types the stored type of each leaf, by a path such as {@code lines[].price}. They are
 *     equal where other programs see the same type.
 * @param complete the columns that are known to have a value in each row
 * @param notes its metadata, as far as that can matter for {@link TypeNotes}
 */
public record FileFacts(
    long rows,
    List<String> columns,
    Map<String, String> types,
    Set<String> complete,
    Map<String, String> notes) {}
