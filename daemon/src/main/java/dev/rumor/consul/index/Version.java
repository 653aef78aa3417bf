package dev.rumor.consul.index;

/// The state of a key, of a row of the catalogue, or of a whole result.
///
/// @param hash of the content
/// @param created the `CreateIndex`
/// @param modified the `ModifyIndex`, or the header of a result
public record Version(long hash, long created, long modified) {

    public static final Version NONE = new Version(0, 0, 0);
}
