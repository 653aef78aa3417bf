/// `trial peers`: sends the loads of `rumor bench` through Rumor, JGroups, NATS and bare Netty.
package dev.rumor.trial.peers;
