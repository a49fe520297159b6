/** Small files of nodes and commands: settings, texts and locks. */
package dev.troupe.app.disk;
