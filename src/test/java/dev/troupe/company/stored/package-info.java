/**
 * Opens the data folders and backups that each release has written. {@code StoredDataMaker} has a
 * release write the values of each {@code Subject}, and {@code StoredDataTest} checks them.
 */
package dev.troupe.company.stored;
