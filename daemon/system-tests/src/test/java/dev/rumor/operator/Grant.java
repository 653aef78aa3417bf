package dev.rumor.operator;

import dev.rumor.operator.Terminal.Result;

/// A token of `rumor access grant`.
///
/// @param bearer the value of the header `Authorization`
record Grant(String name, String bearer) {

    /// Replaces the file of an earlier token with this name.
    static Grant create(Terminal terminal, Machine asked, String name, String rights) {
        Result result = terminal.run(asked, "access grant %s --allow='%s'".formatted(name, rights));
        Checker.require(result.succeeded(), "cannot grant a token: %s", result);
        String token = String.join("\n", result.output()) + "\n";
        Grant grant = new Grant(name, Fleet.bearerOf(token));
        TextFiles.write(terminal.directory().resolve(grant.file()), token);
        return grant;
    }

    String file() {
        return name + ".token";
    }
}
