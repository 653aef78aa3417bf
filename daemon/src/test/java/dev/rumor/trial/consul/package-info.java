/// `trial consul`: measures keys over HTTP on Rumor, Consul and bare Netty, and compares the figures with the
/// targets.
package dev.rumor.trial.consul;
