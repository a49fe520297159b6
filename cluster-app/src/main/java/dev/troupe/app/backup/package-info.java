/** The store to a file and back, over its Redis port. */
package dev.troupe.app.backup;
