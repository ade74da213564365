// A cluster of reference solutions in this process, with no port, disk or nodes. It runs the same
// build of the core as a learner's cluster does.
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { compileFunction } from 'node:vm';
import * as kit from 'course/kit';
import { parseAllDocuments } from 'yaml';
import { readCatalog } from '../../../../exercises/index.ts';
import { type HoldCause, loadEsbuild, loadReferenceCode } from '../../../../grader/hosting.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { simulatedClusterOptions } from '../../../client/simulate-cluster.ts';
import type {
  CoreInput,
  CoreOutput,
  CoreRequest,
  CoreResponse,
} from '../../../kubernetes/live/exchange.ts';
import type { makeStage, Stage } from '../../../kubernetes/live/stage.ts';
import type { Loaders } from '../../../kubernetes/loaders.ts';
import { partNames } from '../../../kubernetes/part-names.ts';
import type { ClusterParts } from '../../../kubernetes/parts.ts';
import { readCoreCode } from '../../../supervisor/core-code.ts';
import type { Upstream } from '../shop.ts';

const manifests = ['objects.yaml', 'folder/crd.yaml', 'folder/rbac.yaml'];
const turnIntervalMs = 250;

/** Reads all that a cluster needs from disk, and returns a function that opens a new one. */
export async function loadLocalClusters(
  storedMiB: number,
  onHold: (cause: HoldCause) => void,
): Promise<() => Promise<Upstream>> {
  const core = evaluate<{ makeStage: typeof makeStage }>(await readCoreCode());
  const { yaml } = evaluate<{ yaml: YamlReader }>(await readCoreCode('yaml'));
  const parts = await loadParts();
  const objects = manifests
    .map((file) => readFileSync(join(courseRoot, 'cluster/goals/concierge', file), 'utf8'))
    .flatMap((text) => parseAllDocuments(text).map((document) => document.toJS()));
  return async () => {
    const stage = core.makeStage(parts, { loadYaml: () => yaml }, []);
    const cluster = new LocalCluster(stage, (storedBytes) => {
      if (storedBytes > storedMiB * 2 ** 20) onHold({ reason: 'over-limit', limit: 'storedMiB' });
    });
    for (const object of objects) await create(cluster, object);
    return cluster;
  };
}

type YamlReader = ReturnType<NonNullable<Loaders['loadYaml']>>;

async function loadParts(): Promise<ClusterParts> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
  const parts: Record<string, unknown> = {};
  for (const exercise of exercises)
    parts[exercise.id] = evaluate(await loadReferenceCode(exercise));
  await loadEsbuild().stop();
  return parts as unknown as ClusterParts;
}

/** Runs one of the course's own CommonJS modules, which only import the kit. */
function evaluate<Exports>(code: string): Exports {
  const module = { exports: {} };
  compileFunction(code, ['exports', 'require', 'module'])(module.exports, () => kit, module);
  return module.exports as Exports;
}

async function create(cluster: Upstream, object: kit.Unstructured): Promise<void> {
  const { apiVersion, kind, metadata } = object;
  const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  const scope = metadata?.namespace ? `/namespaces/${metadata.namespace}` : '';
  const { statusCode } = await cluster.forward({
    method: 'POST',
    path: `${group}${scope}/${kind!.toLowerCase()}s`,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(object),
  });
  if (statusCode !== 201) throw new Error(`creating a ${kind} returned ${statusCode}`);
}

class LocalCluster implements Upstream {
  readonly #timer = setInterval(() => this.#exchange([], 'all'), turnIntervalMs);
  readonly #streams = new Map<number, PassThrough>();
  /** The requests without a response. Flow control may make them wait. */
  readonly #pending = new Map<number, [CoreRequest, (response: CoreResponse) => void]>();
  #lastId = 0;
  #storedBytes = 0;

  constructor(
    private readonly stage: Stage,
    /** Receives the size of everything that was ever written, because etcd keeps its history. */
    private readonly onStored: (bytes: number) => void,
  ) {
    stage.begin(JSON.stringify({ ...simulatedClusterOptions, now: Date.now(), nodes: 0 }));
  }

  forward: Upstream['forward'] = ({ method, path, headers, body = '' }) => {
    const bytes = Buffer.from(body).toString('latin1');
    const all = { ...headers, authorization: 'Bearer you', 'content-length': `${bytes.length}` };
    const lists = Object.fromEntries(Object.entries(all).map(([name, value]) => [name, [value]]));
    const request = { id: ++this.#lastId, web: { method, url: path, headers: lists, body: bytes } };
    return new Promise((resolve, reject) => {
      const onResponse = (response: CoreResponse) =>
        'web' in response
          ? resolve(this.#toMessage(response))
          : reject(new Error('failed' in response ? response.failed : 'the apiserver failed'));
      this.#pending.set(request.id, [request, onResponse]);
      this.#exchange([request], []);
    });
  };

  close(): void {
    clearInterval(this.#timer);
    for (const stream of this.#streams.values()) stream.destroy();
  }

  #toMessage({ id, web, streams }: Extract<CoreResponse, { web: unknown }>): IncomingMessage {
    const stream = new PassThrough();
    stream.write(web.body);
    if (streams) this.#streams.set(id, stream.once('close', this.#hangUp.bind(this, id)));
    else stream.end();
    const head = { statusCode: web.status, headers: web.headers };
    return Object.assign(stream, head) as unknown as IncomingMessage;
  }

  #hangUp(id: number): void {
    this.#streams.delete(id);
    this.#exchange([{ id: ++this.#lastId, hangUp: id }], []);
  }

  #exchange(requests: readonly CoreRequest[], turns: CoreInput['turns']): void {
    const output = this.#call({ now: Date.now(), requests, machineEvents: {}, turns });
    for (const line of output.log) this.#storedBytes += line.length;
    this.onStored(this.#storedBytes);
    for (const response of output.responses) {
      this.#pending.get(response.id)?.[1](response);
      this.#pending.delete(response.id);
    }
    for (const { id, text, ended } of output.chunks)
      this.#streams.get(id)?.[ended ? 'end' : 'write'](text);
    const seated = output.seated?.map((id) => this.#pending.get(id)![0]);
    if (seated) this.#exchange(seated, []);
    // So the garbage collector acts right after each write, however fast the computer is.
    if (output.busy) this.#exchange([], 'all');
  }

  #call(input: CoreInput): CoreOutput {
    let [text, left] = this.stage.exchange(JSON.stringify(input));
    while (left > 0) {
      const [chunk, stillLeft] = this.stage.goOn();
      text += chunk;
      left = stillLeft;
    }
    return JSON.parse(text);
  }
}
