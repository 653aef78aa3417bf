package dev.rumor.trial.fleet;

/// The program and the security of a cluster. Each variant is a column of the table.
enum Variant {
    OPEN("without a secret"),
    SECURED("with a secret"),
    CONSUL("Consul");

    final String title;

    Variant(String title) {
        this.title = title;
    }
}
