package dev.rumor.consul.index;

/// The state of a key, of a row of the catalogue, or of a whole result.
///
/// @param hash of the content
/// @param created the `CreateIndex`
/// @param modified the `ModifyIndex`, or the header of a result
public record ContentVersion(long hash, long created, long modified) {

    public static final ContentVersion NONE = new ContentVersion(0, 0, 0);
}
