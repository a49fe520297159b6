package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of one job of {@link Convert}, which the next one gets as a side file.
 *
 * @param row a record of the columns
 * @param folders of a model: the columns of its folders whose types it notes or stores. Of an
 *     output: those whose types nobody has stated, so that its files must not note them
 */
public record FoundColumns(Column row, Column folders) {
  static final String OF_OUTPUT = "table-columns";
  static final String OF_MODEL = "model-columns";

  private static final int FOLDERS_AT = 5;

  /** Those of a conversion's output. */
  public static FoundColumns of(Parameters parameters) {
    return read(parameters, OF_OUTPUT);
  }

  static boolean hasModel(Parameters parameters) {
    return parameters.asMap().containsKey(SideFiles.PREFIX + OF_MODEL);
  }

  static FoundColumns model(Parameters parameters) {
    return hasModel(parameters)
        ? read(parameters, OF_MODEL)
        : new FoundColumns(TypeInference.NO_COLUMNS, TypeInference.NO_COLUMNS);
  }

  static FoundColumns read(Parameters parameters, String sideFile) {
    try {
      JsonValue json = JsonValue.parse(Files.readString(SideFiles.find(parameters, sideFile)));
      JsonValue folders = json.get(FOLDERS_AT);
      return new FoundColumns(
          Column.parse(json), folders.isNull() ? TypeInference.NO_COLUMNS : Column.parse(folders));
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  public List<String> untypedFolders() {
    return ColumnNames.of(folders.children());
  }

  /** The row comes first, so that it can be read as a {@link Column}. */
  public String toJson() {
    List<Object> plain = new ArrayList<>(row.toPlain());
    plain.add(folders.toPlain());
    return PlainText.json(plain);
  }
}
