import type {
  ApiResource,
  RequestInfo,
  ResourceRegistry,
  Stored,
  Unstructured,
  User,
} from 'course/kit';
import type { ServedResource } from '../apiserver/catalog/served-resource.ts';
import type { Metrics } from '../node/metrics/metrics-server.ts';
import type { ApiBackend, WriteOptions } from './api-backend.ts';
import type { Health } from './health/health-checks.ts';
import type { WebRequest } from './web-request.ts';

/** A request about a resource that exists, by somebody whom the guards have let in. */
export interface ApiCall {
  readonly request: WebRequest;
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly resource: ServedResource;
  readonly user: User;
  readonly door: ApiBackend;
  readonly metrics: Metrics;
  readonly health: () => Health;
  /** Whether Pods are plain processes of this computer. */
  readonly hasUnconfinedPods: boolean;
  readonly writeOptions: WriteOptions;
  /** Tells the client something, whether the call succeeds or not. */
  warn(texts: readonly string[]): void;
  /** The registry of the call's resource. */
  readonly registry: ResourceRegistry;
  /** That of another one, for the same user. */
  registryOf(resource: ApiResource): ResourceRegistry;
}

/** A side from which an object can be read and written: the object itself, its status, its size. */
export interface View {
  /** What the client sees of a stored object. */
  show(object: Stored<Unstructured>): Stored<Unstructured>;
  /** Stores what the client has made of it, and gives the whole object. */
  store(call: ApiCall, changed: Unstructured): Stored<Unstructured>;
}
