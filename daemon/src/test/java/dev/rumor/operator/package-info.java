/// Mixes the actions of an operator on real processes, and compares the results with a model. This package uses no
/// class of the product, so it can also test another build.
package dev.rumor.operator;
