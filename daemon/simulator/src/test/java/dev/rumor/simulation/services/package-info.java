/// Services in a simulated cluster, and the checks that a fault of one host stays there.
package dev.rumor.simulation.services;
