import { ApiError, type RequestAttributes, type RequestInfo, type User } from 'course/kit';
import { dumpRequestsPath } from '../apiserver/flow-control/dump-requests.ts';
import { type Metrics, noMetrics } from '../node/metrics/metrics-server.ts';
import type { ApiBackend } from './api-backend.ts';
import type { ApiCall } from './api-call.ts';
import { findResource } from './discovery/find-discovery-entry.ts';
import { findHandler } from './handlers.ts';
import { allHealthy, type Health, handleHealthCheck } from './health/health-checks.ts';
import { checkLargeIntegers } from './large-integers.ts';
import { handleNonResourcePath } from './non-resource-paths.ts';
import { isApply } from './objects/apply-object.ts';
import { negotiateFormat } from './objects/response-format.ts';
import { addAdvice, getUnconfinedExecWarnings } from './objects/unconfined-pods.ts';
import { readSelectors } from './options/read-selectors.ts';
import { readWriteOptions } from './options/read-write-options.ts';
import { validateWriteOptions } from './options/write-options.ts';
import { prettyPrint } from './pretty-print.ts';
import { getUnparsedRequestInfo, resolveRequestInfo } from './request-info.ts';
import { addWarnings, errorResponse, textResponse } from './responses.ts';
import type { WebRequest, WebResponse } from './web-request.ts';

const endpointsDeprecation =
  'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice';

/** The details of a handled request. */
export interface HandledRequest {
  readonly info: RequestInfo;
  /** Undefined if the client wasn't authenticated. */
  readonly user: User | undefined;
  readonly status: number;
  /** Set if an exercise's code threw something other than an ApiError. */
  readonly internalError?: unknown;
}

export interface ApiFrontendOptions {
  readonly metrics?: Metrics;
  /** Returns the health of the rest of the control plane. */
  readonly health?: () => Health;
  /**
   * Whether Pods run as ordinary host processes, without isolation. Clients get a warning about it.
   */
  readonly hasUnconfinedPods?: boolean;
  readonly isolationAdvice?: ApiCall['isolationAdvice'];
  readonly loadedImages?: ApiCall['loadedImages'];
  /** Returns the body of `/metrics`. If undefined, that path doesn't exist. */
  readonly scrape?: () => string;
  /** Lists the requests that flow control has queued. If undefined, that path doesn't exist. */
  readonly dumpRequests?: (url: string) => string;
  /** Called after each request. */
  readonly onRequest?: (handled: HandledRequest) => void;
}

/**
 * The apiserver's HTTP layer. Parses, authenticates and authorizes each request, then passes it to
 * a handler.
 */
export class ApiFrontend {
  readonly #apiserver: ApiBackend;
  readonly #options: ApiFrontendOptions;
  readonly #warnings: string[] = [];

  constructor(apiserver: ApiBackend, options: ApiFrontendOptions = {}) {
    this.#apiserver = apiserver;
    this.#options = options;
  }

  /**
   * Parses and authenticates a request without reading its body. Returns undefined on failure, and
   * `handle` then reports the error. `users` caches the senders of simultaneous requests, because
   * verifying a signature is slow.
   */
  identify(request: WebRequest, users: Map<string, User>): RequestAttributes | undefined {
    try {
      const info = resolveRequestInfo(this.#apiserver.requests, request);
      const credentials = `${JSON.stringify(request.headers)}${request.clientCertificate}`;
      const user = users.get(credentials) ?? this.#apiserver.auth.authenticate(request);
      users.set(credentials, user);
      return { ...info, user };
    } catch {
      return undefined;
    }
  }

  /**
   * Handles a request. Never throws, because errors become responses. `caller` is the result of
   * `identify`.
   */
  handle(request: WebRequest, caller?: RequestAttributes): WebResponse {
    return prettyPrint(request, this.#handle(request, caller));
  }

  /** Records metrics for a request that flow control rejected before it reached `handle`. */
  recordRejection(request: WebRequest, caller: RequestAttributes, response: WebResponse): void {
    this.#apiserver.measure?.(request)?.(caller, response);
  }

  #handle(request: WebRequest, caller?: RequestAttributes): WebResponse {
    const { onRequest = () => {} } = this.#options;
    // Discard warnings left over from components, which don't read them.
    this.#apiserver.takeWarnings();
    const finish = this.#apiserver.measure?.(request) ?? ((_, response) => response);
    let info = getUnparsedRequestInfo(request);
    let user: User | undefined;
    try {
      info = caller ?? resolveRequestInfo(this.#apiserver.requests, request);
      user = caller?.user ?? this.#apiserver.auth.authenticate(request);
      this.#apiserver.auth.requireAccess({ ...info, user });
      const response = this.#dispatch(info, request, user);
      onRequest({ info, user, status: response.status });
      const execWarnings =
        this.#options.hasUnconfinedPods && info.resource === 'pods' && !info.subresource
          ? addAdvice(getUnconfinedExecWarnings(request), this.#options.isolationAdvice)
          : [];
      return finish(info, addWarnings(response, [...this.#takeWarnings(), ...execWarnings]));
    } catch (error) {
      const response = addWarnings(errorResponse(error), this.#takeWarnings());
      const errorInfo = error instanceof ApiError ? {} : { internalError: error };
      onRequest({ info, user, status: response.status, ...errorInfo });
      return finish(info, response);
    }
  }

  #takeWarnings(): string[] {
    return [...this.#warnings.splice(0), ...this.#apiserver.takeWarnings()];
  }

  #dispatch(info: RequestInfo, request: WebRequest, user: User): WebResponse {
    const { scrape, dumpRequests } = this.#options;
    if (dumpRequests && info.path === dumpRequestsPath)
      return textResponse(dumpRequests(request.url), 200);
    if (scrape && info.path === '/metrics') {
      const headers = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };
      return { status: 200, headers, body: scrape() };
    }
    if (!info.isResourceRequest)
      return (
        handleHealthCheck(request.url, this.#options.health ?? (() => allHealthy)) ??
        handleNonResourcePath(info, request, this.#apiserver) ??
        textResponse('404 page not found\n', 404)
      );
    const call = this.#prepareCall(info, request, user);
    if (call.resource.apiVersion === 'v1' && info.resource === 'endpoints')
      call.warn([endpointsDeprecation]);
    if (call.resource.deprecationWarning) call.warn([call.resource.deprecationWarning]);
    checkLargeIntegers(call);
    // A review isn't a stored object, so it can't be returned as a table.
    if (info.verb === 'create' && !call.resource.isStored)
      negotiateFormat(request.headers.accept, ['Object']);
    return findHandler(call)(call);
  }

  #prepareCall(info: RequestInfo, request: WebRequest, user: User): ApiCall {
    const apiserver = this.#apiserver;
    const {
      metrics = noMetrics,
      health = () => allHealthy,
      hasUnconfinedPods = false,
      isolationAdvice = null,
      loadedImages,
    } = this.#options;
    const resource = findResource(info, apiserver);
    const query = new URL(request.url, 'http://apiserver').searchParams;
    validateWriteOptions(isApply({ info, request }) ? 'apply' : info.verb, query);
    apiserver.checkSelection(resource, readSelectors(query));
    const writeOptions = readWriteOptions(info, query);
    const registryOf: ApiCall['registryOf'] = (other) => apiserver.admit(user, other, writeOptions);
    return {
      request,
      info,
      query,
      resource,
      user,
      apiserver,
      metrics,
      health,
      hasUnconfinedPods,
      isolationAdvice,
      loadedImages,
      writeOptions,
      warn: (texts) => this.#warnings.push(...texts),
      registryOf,
      get registry() {
        return registryOf(resource);
      },
    };
  }
}
