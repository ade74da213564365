import type {
  ApiResource,
  Clock,
  ObjectSelection,
  RequestInfo,
  ResourceRegistry,
  Unstructured,
  User,
} from 'course/kit';
import type { MergePatches } from '#apimachinery';
import type { Access } from '../apiserver/access.ts';
import type { Admission, UpdateHooks } from '../apiserver/admission/admission.ts';
import type { Auth } from '../apiserver/auth/auth.ts';
import type { Catalog } from '../apiserver/catalog/catalog.ts';
import type { ServedResource } from '../apiserver/catalog/served-resource.ts';
import type { Loaders } from '../loaders.ts';
import type { RequestInfoParser } from './request-info.ts';
import type { WebRequest, WebResponse } from './web-request.ts';

/** Records a finished request for `/metrics` and returns its response. */
export type FinishRequest = (info: RequestInfo, response: WebResponse) => WebResponse;

export interface WriteOptions {
  /** If true, the request is validated and gets its usual response, but nothing is stored. */
  readonly dryRun?: boolean;
  /** The subresource that the object is written through. Undefined or '' for none. */
  readonly subresource?: string;
  /** The query options that are passed to webhooks, such as `fieldManager`. */
  readonly options?: object;
  readonly hooks?: UpdateHooks;
}

/**
 * The parts of the apiserver that the HTTP layer uses: authentication, authorization and the
 * registries.
 */
export interface ApiBackend {
  readonly clock: Clock;
  readonly access: Access;
  /** Parses requests into a verb and resource. */
  readonly requests: RequestInfoParser;
  /** The resources that are served. */
  readonly catalog: Catalog;
  readonly auth: Omit<Auth, 'checkComponentRequest' | 'missingRules'>;
  /** Applies merge patches to objects. */
  readonly merges: MergePatches;
  /** Returns a uid that has never been used. */
  readonly newUid: () => string;
  /** If undefined, YAML bodies aren't supported. */
  readonly loadYaml?: Loaders['loadYaml'] | undefined;
  /**
   * Returns a resource's registry for an authorized user. Writes are logged under that user's name.
   */
  admit(user: User, resource: ApiResource, options?: WriteOptions): ResourceRegistry;
  /** Fills in the defaults that the real apiserver sets while it decodes an object. */
  applyDefaults(resource: ServedResource, object: Unstructured): Unstructured;
  /** Runs the admission plugins on objects that are submitted but never stored. */
  readonly admission: Pick<Admission, 'mutate' | 'validate'>;
  /** Starts timing a request. */
  measure?(request: WebRequest): FinishRequest | undefined;
  /** Returns and clears the warnings for the last request's client. */
  takeWarnings(): string[];
  /** Throws ApiError 400 for an invalid selector. */
  checkSelection(resource: ApiResource, selection: ObjectSelection): void;
}
