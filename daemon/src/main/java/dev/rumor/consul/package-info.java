/// The part of Consul's HTTP API that needs no consensus. It translates requests for the node API.
@NullMarked
package dev.rumor.consul;

import org.jspecify.annotations.NullMarked;
