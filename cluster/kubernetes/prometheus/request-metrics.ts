import { ApiError, apiResources, type RequestInfo, type ResourceName, readUrl } from 'course/kit';
import type { ClientRequest, Relay } from '#small-cluster';
import type { ExternalCalls } from '../apiserver/admission/external-calls.ts';
import type { ApiBackend, FinishRequest } from '../http/api-backend.ts';
import { findDiscoveryEntry } from '../http/discovery/find-discovery-entry.ts';
import { isApply } from '../http/objects/apply-object.ts';
import type { AnswerStream, WebRequest } from '../http/web-request.ts';
import { type Meter, requestBuckets } from './meter.ts';
import type { Metric } from './registry.ts';

const about = [
  'verb',
  'group',
  'version',
  'resource',
  'subresource',
  'scope',
  'component',
] as const;
type Labels = Record<(typeof about)[number] | 'dry_run', string>;
type Door = Pick<ApiBackend, 'requests' | 'catalog'> & { readonly calls: ExternalCalls };

const verbs: Readonly<Record<string, string>> = {
  get: 'GET',
  list: 'LIST',
  watch: 'WATCH',
  create: 'POST',
  bind: 'POST',
  update: 'PUT',
  updateStatus: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETE',
};
const connections = ['log', 'exec', 'portforward', 'attach', 'proxy'];
/** The paths without a resource that are counted. */
const paths = ['/healthz', '/livez', '/readyz'];

/** Counts and times the apiserver's requests. Upstream: apiserver v0.32, pkg/endpoints/metrics/metrics.go. */
export class RequestMetrics {
  readonly #meter: Meter;
  readonly #total: Metric<keyof Labels | 'code'>;
  readonly #duration: Metric<keyof Labels>;
  readonly #open: Metric<(typeof about)[number]>;

  constructor(meter: Meter) {
    const { registry } = meter;
    this.#meter = meter;
    this.#total = registry.counter(
      'apiserver_request_total',
      'Completed requests, by verb, resource and status code.',
      [...about, 'dry_run', 'code'],
    );
    this.#duration = registry.histogram(
      'apiserver_request_duration_seconds',
      'Request latency in seconds, including time spent waiting.',
      [...about, 'dry_run'],
      requestBuckets,
    );
    this.#open = registry.gauge('apiserver_longrunning_requests', 'Currently open watches.', about);
  }

  /** Begins to time a client's request. A watch is counted when it ends, and what is not served is not counted. */
  ofClient(request: WebRequest, door: Door): FinishRequest {
    const startedAt = request.receivedAt ?? this.#meter.now();
    return (info, answer) => {
      const isKnown = info.isResourceRequest
        ? answer.status < 400 || isServed(info, door)
        : paths.includes(info.path);
      // A request that waits for a webhook comes again.
      if (!isKnown || door.calls.hasPendingCalls) return answer;
      const labels = labelClient(info, request);
      const count = () => this.#count(labels, answer.status, startedAt);
      if (answer.stream) return { ...answer, stream: this.#follow(answer.stream, labels, count) };
      count();
      return answer;
    };
  }

  /** The same relay, which also counts. A component's watch is polled and is no request that ends, so it is left out. */
  ofComponent(relay: Relay, dryRun: boolean): Relay {
    return (request, carryOut) => {
      if (request.verb === 'watch') return relay(request, carryOut);
      const startedAt = this.#meter.now();
      const labels = labelComponent(request, dryRun);
      let code = labels?.verb === 'POST' ? 201 : 200;
      try {
        return relay(request, carryOut);
      } catch (error) {
        code = error instanceof ApiError ? error.code : 500;
        throw error;
      } finally {
        if (labels) this.#count(labels, code, startedAt);
      }
    };
  }

  #count(labels: Labels, code: number, startedAt: number): void {
    this.#total.add({ ...labels, code: String(code) });
    this.#duration.observe(labels, this.#meter.secondsSince(startedAt));
  }

  #follow(stream: AnswerStream, labels: Labels, count: () => void): AnswerStream {
    let isOpen = true;
    this.#open.add(labels);
    const close = () => {
      if (!isOpen) return;
      isOpen = false;
      this.#open.add(labels, -1);
      count();
    };
    return {
      read: () => stream.read(),
      ended() {
        const hasEnded = stream.ended();
        if (hasEnded) close();
        return hasEnded;
      },
      stop() {
        close();
        stream.stop();
      },
      fail(message) {
        close();
        return stream.fail(message);
      },
    };
  }
}

/** The common case comes first, because the refusals of a flood have to be cheap. */
function isServed(info: RequestInfo, door: Door): boolean {
  const type = apiResources[info.resource as ResourceName];
  if (type?.group === info.apiGroup && type.version === info.apiVersion && !info.subresource)
    return true;
  try {
    return Boolean(findDiscoveryEntry(info, door));
  } catch {
    return false;
  }
}

function labelClient(info: RequestInfo, request: WebRequest): Labels {
  const { apiGroup: group, apiVersion: version, resource, subresource, isResourceRequest } = info;
  const isDry =
    request.url.includes('dryRun') && readUrl(request.url).query.get('dryRun') === 'All';
  const common = { verb: nameVerb(info, request), dry_run: isDry ? 'All' : '' };
  if (isResourceRequest) {
    const scope = findScope(info);
    return { ...common, group, version, resource, subresource, scope, component: 'apiserver' };
  }
  const none = { group: '', version: '', resource: '', scope: '', component: '' };
  return { ...common, ...none, subresource: info.path };
}

function nameVerb(info: RequestInfo, request: WebRequest): string {
  if (connections.includes(info.subresource)) return 'CONNECT';
  if (isApply({ info, request })) return 'APPLY';
  return Object.hasOwn(verbs, info.verb) ? verbs[info.verb]! : 'other';
}

/** Components name what people have defined like `widgets.example.com`, without a version. They are left out. */
function labelComponent(request: ClientRequest, dryRun: boolean): Labels | undefined {
  const { verb, resource, subresource = verb === 'updateStatus' ? 'status' : '' } = request;
  const type = apiResources[resource];
  return (
    type && {
      verb: verbs[verb] ?? 'other',
      dry_run: dryRun ? 'All' : '',
      group: type.group,
      version: type.version,
      resource,
      subresource: verb === 'bind' ? 'binding' : subresource,
      scope: findScope(request),
      component: 'apiserver',
    }
  );
}

function findScope({ verb, name, namespace }: RequestInfo | ClientRequest): string {
  if (name || verb === 'create') return 'resource';
  return namespace ? 'namespace' : 'cluster';
}
