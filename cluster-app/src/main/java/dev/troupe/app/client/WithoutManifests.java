package dev.troupe.app.client;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/**
 * Hides the jars' manifests from Pekko, which at its start reads all of them to compare the
 * versions of its modules. That is half of the start, and our build has compared them already.
 */
public final class WithoutManifests extends ClassLoader {

  public WithoutManifests(ClassLoader parent) {
    super(parent);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return name.equals(JarFile.MANIFEST_NAME)
        ? Collections.emptyEnumeration()
        : super.getResources(name);
  }
}
