// In Node 20, `toLegacyObject` of a certificate loads a part of node:tls. If that happens first, node:tls stays broken in this
// process, and unit tests share processes. The daemon imports its servers before it reads a certificate.
import 'node:tls';
