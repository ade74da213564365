import type { ApiResource } from '../api-resources.ts';
import type { Stored, Unstructured } from '../kubernetes.ts';
import type { User } from '../request.ts';

/**
 * An operation that an authenticated and authorized client wants to perform on an object.
 * Upstream: apiserver pkg/admission/interfaces.go, Attributes.
 */
export interface AdmissionRequest {
  /** CONNECT opens a connection to a container and stores nothing. */
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly resource: ApiResource;
  readonly namespace: string;
  readonly name: string;
  /** The subresource, such as `attach`. Absent if the request targets the object itself. */
  readonly subresource?: string;
  readonly user: User;
  /** If true, the client only wants to see what would happen, and nothing is stored. */
  readonly dryRun: boolean;
  /** The object as it would be stored. Absent for a DELETE. */
  readonly object?: Unstructured;
  /** The currently stored object. Absent for a CREATE or a CONNECT. */
  readonly oldObject?: Stored<Unstructured>;
}

/**
 * Mutates objects before they're stored, validates them, or both. A webhook is a plugin that runs outside the apiserver.
 * Upstream: apiserver pkg/admission/interfaces.go, and api admissionregistration/v1, types.go (MutatingWebhook).
 */
export interface AdmissionPlugin {
  readonly name: string;
  /** Reports whether the plugin applies to the request in its current form. */
  handles(request: AdmissionRequest): boolean;
  /** Returns a mutated copy of the object. Throws ApiError to reject it, and may throw NoAnswerError. */
  change?(request: AdmissionRequest): Unstructured;
  /** Throws ApiError to reject the request, and may throw NoAnswerError. */
  check?(request: AdmissionRequest): void;
  /** Whether to call the plugin again after other plugins modify the object. Defaults to `Never`. */
  readonly reinvocationPolicy?: 'Never' | 'IfNeeded';
  /** Whether it does more than respond, such as writing a record. Defaults to `None`. */
  readonly sideEffects?: 'None' | 'NoneOnDryRun' | 'Some' | 'Unknown';
  /** What to do if it doesn't respond. Defaults to `Fail`. */
  readonly failurePolicy?: 'Fail' | 'Ignore';
}

/** Thrown when a plugin is unreachable, times out or sends an invalid response. The message says which. */
export class NoAnswerError extends Error {
  override readonly name = 'NoAnswerError';
}
