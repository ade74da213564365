import { findKindType } from '#apimachinery';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';

const contentType = 'application/vnd.kubernetes.protobuf';
const encodedNamespace = 'k8s\0\n\x0f\n\x02v1\x12\tNamespace\x12\x07\n\x05\n\x03abc';

/** Returns whether protobuf bodies can be decoded. False if the decoder is a stub. */
export function readsProtobuf(): boolean {
  const request = { headers: { 'content-type': [contentType] }, body: encodedNamespace };
  const call = { request, query: new URLSearchParams(), resource: {} } as unknown as ApiCall;
  try {
    const { object } = decodeBody(call, findKindType('v1', 'Namespace'));
    return object.metadata?.name === 'abc';
  } catch {
    return false;
  }
}
