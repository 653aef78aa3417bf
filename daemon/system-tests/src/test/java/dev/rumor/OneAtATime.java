package dev.rumor;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/// Marks the test classes that use Docker or a browser, or that fail on a false absence. They run one after the other
/// in one JVM, which `.ci/run` gives a higher priority than the other tests. There are three reasons:
///
/// * They share one build of the packages and of the image.
/// * Containers take their share of the processors regardless of priorities. Beside them, a command can miss the time
///   limit of its TLS handshake, and a daemon can be silent for so long that its absence is correct.
/// * Chromium aborts its requests when a container adds a network interface.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("one-at-a-time")
public @interface OneAtATime {}
