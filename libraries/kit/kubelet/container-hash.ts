import { hex, sha256 } from '../crypto/digest.ts';
import type { Container } from '../kubernetes.ts';

/**
 * Returns the `specHash` of a container created from this spec. Only the name and image are hashed, because nothing else
 * that defines a container can change within a Pod. The hash values differ from upstream's.
 * Upstream: kubernetes v1.32, pkg/kubelet/container/helpers.go, HashContainer and pickFieldsToHash.
 */
export function hashContainer({ name, image = '' }: Container): string {
  return hex(sha256(JSON.stringify([name, image]))).slice(0, 8);
}
