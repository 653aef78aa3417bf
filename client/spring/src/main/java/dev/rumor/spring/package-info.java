/// Spring's caches on Rumor. Applications use the annotations of Spring and the settings, but no class of this package.
@NullMarked
package dev.rumor.spring;

import org.jspecify.annotations.NullMarked;
