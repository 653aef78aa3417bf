/// Reads a directory of service definitions in Consul's formats.
///
/// | Class | Purpose |
/// |---|---|
/// | `ServiceFile` | the definitions in one JSON or HCL file |
/// | `ServiceFileLinks` | groups the file of an instance with the files of its checks |
/// | `ServiceDirectory` | registers the definitions, and follows the changes of the files |
/// | `DirectoryAudit`, `CheckPermissions` | find faults and missing settings for `rumor consul check` |
package dev.rumor.servicefiles;
