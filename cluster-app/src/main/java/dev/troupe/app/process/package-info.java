/** Finds, signals and waits for processes. Begin at {@code PidFile}. */
package dev.troupe.app.process;
