import type {
  ApiResource,
  RequestInfo,
  ResourceRegistry,
  Stored,
  Unstructured,
  User,
} from 'course/kit';
import type { ServedResource } from '../apiserver/catalog/served-resource.ts';
import type { LoadedImages } from '../node/images/loaded-images.ts';
import type { Metrics } from '../node/metrics/metrics-server.ts';
import type { ApiBackend, WriteOptions } from './api-backend.ts';
import type { Health } from './health/health-checks.ts';
import type { WebRequest } from './web-request.ts';

/** An authenticated and authorized request for a known resource. */
export interface ApiCall {
  readonly request: WebRequest;
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly resource: ServedResource;
  readonly user: User;
  readonly apiserver: ApiBackend;
  readonly metrics: Metrics;
  readonly health: () => Health;
  /** Whether Pods run as ordinary host processes, without isolation. */
  readonly hasUnconfinedPods: boolean;
  /** How to get isolated Pods on this computer. Null if they are. */
  readonly isolationAdvice: string | null;
  readonly loadedImages: LoadedImages | undefined;
  readonly writeOptions: WriteOptions;
  /** Sends warnings to the client, whether or not the call succeeds. */
  warn(texts: readonly string[]): void;
  /** The registry of the requested resource. */
  readonly registry: ResourceRegistry;
  /** Returns another resource's registry for the same user. */
  registryOf(resource: ApiResource): ResourceRegistry;
}

/** A resource's own changes to a client's update, and its own checks, which throw ApiError. */
export type UpdateStep = (
  call: ApiCall,
  object: Unstructured,
  stored: Stored<Unstructured>,
) => Unstructured;
