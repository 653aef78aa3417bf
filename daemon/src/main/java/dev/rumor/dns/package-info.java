/// The DNS front end: answers queries for services and members from the catalogue of the node.
@NullMarked
package dev.rumor.dns;

import org.jspecify.annotations.NullMarked;
