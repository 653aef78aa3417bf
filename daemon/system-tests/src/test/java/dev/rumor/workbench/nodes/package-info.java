/// Simple nodes with known properties, which test the workbench itself.
package dev.rumor.workbench.nodes;
