// In Node 20, a certificate's `toLegacyObject` loads part of node:tls. If that happens before
// node:tls is imported, the module stays broken for the whole process, which unit tests share. The
// daemon isn't affected, because it imports its servers before it reads a certificate.
import 'node:tls';
