package dev.rumor;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/// Marks the test classes that use Docker or a browser. They run one after the other in one JVM, for three reasons:
///
/// * They share one build of the packages and of the image.
/// * Containers share the processors equally, so beside a large cluster, a command can miss the time limit of its TLS
///   handshake.
/// * Chromium aborts its requests when a container adds a network interface.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("one-at-a-time")
public @interface OneAtATime {}
