/// Helpers for everything that serves a port. They know nothing about a node. This package is internal.
package dev.rumor.net;
