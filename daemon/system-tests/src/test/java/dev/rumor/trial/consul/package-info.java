/// `trial consul`: measures keys and services on Rumor, Consul and bare Netty, and compares the figures with the
/// targets.
package dev.rumor.trial.consul;
