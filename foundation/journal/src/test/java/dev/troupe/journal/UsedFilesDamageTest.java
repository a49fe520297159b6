package dev.troupe.journal;

import org.junit.jupiter.api.Tag;

/** The same where each file was another one before, whose frames stand behind its own. */
@Tag("slow")
class UsedFilesDamageTest extends DamageTest {
  @Override
  boolean usedFiles() {
    return true;
  }
}
