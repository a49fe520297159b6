/** The services' data to this machine's disk and back. Begin at {@code FolderSave}. */
package dev.troupe.app.backup;
