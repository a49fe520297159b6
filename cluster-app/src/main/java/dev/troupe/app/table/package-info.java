/** The commands of {@code troupe table}, which look after plain tables and those of Delta Lake. */
package dev.troupe.app.table;
