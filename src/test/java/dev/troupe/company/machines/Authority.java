package dev.troupe.company.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Issues the machines' certificates, by the commands of the manual as they stand there. */
final class Authority {

  private static final String EACH = "# for each node";

  private final Path folder;
  private final String issue;

  Authority(Path folder, Path page) throws IOException {
    this.folder = Files.createDirectories(folder);
    String text = Files.readString(page);
    int start = text.indexOf("openssl req -x509");
    int each = text.indexOf(EACH, start);
    this.issue = text.substring(each, text.indexOf("```", each));
    Shell.run("", folder, "sh", "-ec", text.substring(start, each));
  }

  /** A key and a certificate of a machine's own, in its folder. */
  void issueTo(Path machine, String address) throws IOException {
    Shell.run("", folder, "sh", "-ec", issue.replace("10.0.0.1", address));
    for (String file : new String[] {"node.pem", "key.pem", "ca.pem"}) {
      Files.copy(folder.resolve(file), machine.resolve(file));
    }
  }
}
