/** What only the folders of earlier releases hold. A Petal server converts it when it opens one. */
package dev.troupe.frangipani.migration;
