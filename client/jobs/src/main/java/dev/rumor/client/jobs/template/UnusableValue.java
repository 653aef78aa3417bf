package dev.rumor.client.jobs.template;

import org.jspecify.annotations.NullMarked;

/// A value does not suit its place in a template.
@NullMarked
final class UnusableValue extends RuntimeException {

    private static final long serialVersionUID = 1;

    /// Quotes neither the template nor its data.
    final String problem;

    UnusableValue(String problem, String quotation) {
        super(problem + quotation);
        this.problem = problem;
    }
}
