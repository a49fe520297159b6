/** The layouts of earlier releases' folders. A Petal server converts one when it opens it. */
package dev.troupe.frangipani.migration;
