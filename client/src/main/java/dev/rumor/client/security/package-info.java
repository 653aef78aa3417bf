/// The formats of secrets, tokens, certificates and rights, which nodes and clients share. Applications need only
/// [dev.rumor.client.Credentials].
package dev.rumor.client.security;
