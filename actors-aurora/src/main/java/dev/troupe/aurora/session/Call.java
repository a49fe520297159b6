package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Query;
import dev.troupe.kryo.Growing;

/**
 * What a {@link Session} is asked to do.
 *
 * @param query for the steps of an import or export, only its arguments count
 * @param atWriter whether a replica must turn it away
 * @param earlier what its transaction has read on another node; else null
 * @param streams whether a large result may go to a {@link Spool}
 * @param user whose line it waits in; null without a user, and from a node that names none
 */
@Growing
record Call(
    Op op,
    Query query,
    Context context,
    boolean atWriter,
    ReadSet earlier,
    boolean streams,
    String user) {
  enum Op {
    READ(false),
    WRITE(true),
    /** With any argument it returns a signature as its results. */
    DESCRIBE(false),
    COMMIT(true),
    ROLLBACK(false),
    /** Takes a position, and returns the file's size and a piece. */
    EXPORT(false),
    /** Takes the importer, and whether it may replace tables. */
    IMPORT_BEGIN(true),
    /** Takes the importer, and returns the bytes that are left. */
    IMPORT_ERASE(true),
    /** Takes the importer, a position and a piece. */
    IMPORT_PIECE(true),
    /** Takes the importer, whether it may replace tables, and the size. */
    IMPORT_END(true),
    /** Takes the number of a {@link Spool}, which then ends with this session. */
    ATTACH(false),
    /** Returns the next batch of that spool, and no result at its end. */
    FETCH(false);

    final boolean writes;

    Op(boolean writes) {
      this.writes = writes;
    }
  }

  Object argument(int index) {
    return query.arguments().get(0).get(index);
  }

  long number(int index) {
    return (Long) argument(index);
  }
}
