import type { JsonObject } from 'course/kit';
import { readChart } from './charts/read-chart.ts';
import { type RenderedChart, type RenderedObject, renderChart } from './charts/render-chart.ts';
import { ClusterApi, type ClusterConnection } from './cluster/cluster-api.ts';
import { KnownKinds } from './cluster/known-kinds.ts';
import { findChart } from './find-chart.ts';
import { findValues, type GivenValues } from './find-values.ts';
import { HelmError } from './helm-error.ts';
import {
  formatManifest,
  listInstalledObjects,
  sortByInstallOrder,
  withDefaultNamespace,
} from './releases/manifest.ts';
import { type ReleaseName, validateReleaseName } from './releases/ownership.ts';
import { type ObjectOutcome, PlanExecutor } from './releases/plan-executor.ts';
import { createRelease, type Release } from './releases/release.ts';
import { ReleaseStore } from './releases/release-store.ts';

/** What somebody wants to install. */
export interface InstallRequest extends GivenValues {
  /** A folder, or the name of one of the course's charts. */
  readonly chart: string;
  /** Of the release; absent: that of the chart. */
  readonly name?: string;
  readonly namespace: string;
  /** Begins with the chart's own values; else an upgrade without new values takes those of the last time. */
  readonly resetValues: boolean;
  /** Only shows what would be installed. */
  readonly dryRun: boolean;
}

/** What came of it. */
export interface Installed {
  readonly name: string;
  readonly revision: number;
  readonly manifest: string;
  readonly notes: string;
  readonly outcomes: readonly ObjectOutcome[];
}

/** Installs a chart, or upgrades its release. Rejects with HelmError. */
export async function installChart(
  connection: ClusterConnection,
  request: InstallRequest,
): Promise<Installed> {
  const chart = readChart(findChart(request.chart));
  const { namespace, name = chart.name, resetValues, dryRun } = request;
  validateReleaseName(name);
  const api = new ClusterApi(connection);
  const kinds = await KnownKinds.discover(api);
  const store = new ReleaseStore(api, namespace);
  const before = await store.list(name);
  const revision = (before[0]?.version ?? 0) + 1;
  const deployed = before.find(({ info }) => info.status === 'deployed');
  const last = resetValues ? undefined : deployed?.config;
  const { given, all } = await findValues(api, chart, request, last);
  const rendered = renderChart(chart, all, {
    Release: {
      Name: name,
      Namespace: namespace,
      Service: 'Helm',
      Revision: revision,
      IsInstall: before.length === 0,
      IsUpgrade: before.length > 0,
    },
    Capabilities: await findCapabilities(api, kinds),
  });
  const objects = findObjects(rendered, kinds);
  const result = { name, revision, manifest: formatManifest(objects), notes: rendered.notes };
  if (dryRun) return { ...result, outcomes: [] };
  const worker = new PlanExecutor(api, kinds, { name, namespace });
  const facts = { ...result, namespace, chart, config: given, first: before[0]?.info };
  await bring(api, kinds, worker, { before, objects, namespace }, (problem) =>
    store.add(createRelease(facts, problem), before),
  );
  return { ...result, outcomes: worker.outcomes };
}

interface Change extends Pick<ReleaseName, 'namespace'> {
  readonly before: readonly Release[];
  readonly objects: readonly RenderedObject[];
}

/** Brings the cluster to the new objects. `record` notes how it ended, as soon as something was changed. */
async function bring(
  api: ClusterApi,
  kinds: KnownKinds,
  worker: PlanExecutor,
  { before, objects, namespace }: Change,
  record: (problem?: string) => Promise<void>,
): Promise<void> {
  await checkNamespace(api, namespace);
  const plan = await api.callExercise({
    about: 'upgrade',
    installed: listInstalledObjects(before, kinds),
    wanted: objects.map(({ object }) => withDefaultNamespace(object, kinds, namespace)),
  });
  await worker.checkOwnership(plan);
  try {
    await worker.execute(plan);
  } catch (error) {
    await record((error as Error).message);
    throw addOutcomes(error, worker.outcomes);
  }
  await record();
}

/** Also says what was done before the mistake. */
function addOutcomes(error: unknown, outcomes: readonly ObjectOutcome[]): unknown {
  const done = outcomes.filter(({ action }) => action !== 'unchanged');
  if (!(error instanceof HelmError) || done.length === 0) return error;
  const list = done.map(({ action, kind, name }) => `${action} ${kind} ${name}`).join(', ');
  return new HelmError(error.message, `${error.fix}\nCompleted before the error: ${list}.`);
}

async function findCapabilities(api: ClusterApi, { names }: KnownKinds): Promise<JsonObject> {
  const version = await api.request<Record<string, string>>({ method: 'GET', url: '/version' });
  const { gitVersion = '', major = '', minor = '' } = version ?? {};
  return {
    KubeVersion: { Version: gitVersion, GitVersion: gitVersion, Major: major, Minor: minor },
    APIVersions: { Has: (name: string) => names.has(name) },
  };
}

/** The objects to install, without hooks. Throws HelmError for a kind that the cluster does not have. */
function findObjects({ objects }: RenderedChart, kinds: KnownKinds): RenderedObject[] {
  const own = objects.filter(({ object }) => !object.metadata.annotations?.['helm.sh/hook']);
  const unknown = own.find(({ object }) => !kinds.has(object));
  if (!unknown) return sortByInstallOrder(own);
  const { apiVersion, kind } = unknown.object;
  throw new HelmError(
    `${unknown.source} uses the kind ${kind} (${apiVersion}), which the cluster doesn't have.`,
    'To list the available kinds, run `kubectl api-resources`.',
  );
}

async function checkNamespace(api: ClusterApi, namespace: string): Promise<void> {
  const url = `/api/v1/namespaces/${namespace}`;
  if (await api.request({ method: 'GET', url })) return;
  throw new HelmError(
    `The namespace "${namespace}" doesn't exist.`,
    `To create it, run: kubectl create namespace ${namespace}`,
  );
}
