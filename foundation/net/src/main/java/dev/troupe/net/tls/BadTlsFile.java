package dev.troupe.net.tls;

import java.io.IOException;
import java.nio.file.Path;

/** A file for TLS that cannot be used; the message names it, and says what is wrong. */
public final class BadTlsFile extends IOException {
  private static final long serialVersionUID = 1L;

  /** What a file is there for. */
  public enum Part {
    /** The certificate that a process shows. */
    CERTIFICATE,
    /** Its private key. */
    KEY,
    /** The authorities whose certificates it takes. */
    CA
  }

  private final Part part;

  BadTlsFile(Part part, Path file, String problem) {
    super(file + " " + problem);
    this.part = part;
  }

  /** Which of the files it is. */
  public Part part() {
    return part;
  }
}
