/** The commands that GFS and Frangipani share, over {@code RemoteFiles}. */
package dev.troupe.app.files;
