import type {
  ApiResource,
  Clock,
  ObjectSelection,
  RequestInfo,
  ResourceRegistry,
  User,
} from 'course/kit';
import type { MergePatches } from '#apimachinery';
import type { Access } from '../apiserver/access.ts';
import type { Admission } from '../apiserver/admission/admission.ts';
import type { Auth } from '../apiserver/auth/auth.ts';
import type { Catalog } from '../apiserver/catalog/catalog.ts';
import type { Loaders } from '../loaders.ts';
import type { RequestReader } from './read-request.ts';
import type { WebAnswer, WebRequest } from './web-request.ts';

/** Counts a request for `/metrics`, and gives its answer back. */
export type FinishRequest = (info: RequestInfo, answer: WebAnswer) => WebAnswer;

/** How somebody writes. */
export interface WriteOptions {
  /** True: requests are judged and answered as ever, and nothing is written. */
  readonly dryRun?: boolean;
  /** Through which the object is written. Absent or '': none. */
  readonly subresource?: string;
  /** What webhooks hear of the query: `fieldManager`. */
  readonly options?: object;
}

/** What HTTP requests need of the apiserver: its guards, and the registries behind them. */
export interface ApiBackend {
  readonly clock: Clock;
  readonly access: Access;
  /** Says what requests mean. */
  readonly requests: RequestReader;
  /** Which resources there are. */
  readonly catalog: Catalog;
  readonly guards: Pick<Auth, 'authenticate' | 'authorize' | 'rulesFor' | 'authenticateToken'>;
  /** Merges objects with patches. */
  readonly merges: MergePatches;
  /** Gives a uid that nothing ever had. */
  readonly newUid: () => string;
  /** Absent: nobody can send YAML. */
  readonly loadYaml?: Loaders['loadYaml'] | undefined;
  /** The registry of a resource, for somebody whom the guards have let in. What is written is noted under that name. */
  admit(user: User, resource: ApiResource, options?: WriteOptions): ResourceRegistry;
  /** Asks the plugins about what is sent and never stored. */
  readonly admission: Pick<Admission, 'mutate' | 'validate'>;
  /** Begins to time a request. */
  measure?(request: WebRequest): FinishRequest | undefined;
  /** What whoever sent the last request should know. */
  takeWarnings(): string[];
  /** Throws ApiError 400 for selectors that make no sense. */
  checkSelection(resource: ApiResource, selection: ObjectSelection): void;
}
