/** What the group is asked, and how nodes reach each other. Begin at {@code GroupMessage}. */
package dev.troupe.replicated.protocol;
