/** Reads and writes JSON. */
package dev.troupe.app.json;
