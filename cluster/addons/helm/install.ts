import type { JsonObject } from 'course/kit';
import { readChart } from './charts/read-chart.ts';
import { type RenderedChart, type RenderedObject, renderChart } from './charts/render-chart.ts';
import { ClusterApi, type ClusterConnection } from './cluster/cluster-api.ts';
import { KnownKinds } from './cluster/known-kinds.ts';
import { findChart } from './find-chart.ts';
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
import { resolveValues, type UserValues } from './resolve-values.ts';

/** The options of `cluster install`. */
export interface InstallRequest extends UserValues {
  /** A directory, or the name of a bundled chart. */
  readonly chart: string;
  /** The release name. Defaults to the chart's name. */
  readonly name?: string;
  readonly namespace: string;
  /**
   * Start from the chart's defaults. Otherwise an upgrade without new values reuses the previous
   * ones.
   */
  readonly resetValues: boolean;
  /** Only render what would be installed. */
  readonly dryRun: boolean;
}

/** The result of an install or upgrade. */
export interface InstallResult {
  readonly name: string;
  readonly revision: number;
  readonly manifest: string;
  readonly notes: string;
  readonly outcomes: readonly ObjectOutcome[];
}

/**
 * Installs a chart, or upgrades its release. It renders the chart, asks the Helm exercise's code
 * for a plan that turns the installed objects into the rendered ones, executes the plan and records
 * a new revision. Rejects with HelmError.
 */
export async function installChart(
  connection: ClusterConnection,
  request: InstallRequest,
): Promise<InstallResult> {
  const chart = readChart(findChart(request.chart));
  const { namespace, name = chart.name, resetValues, dryRun } = request;
  validateReleaseName(name);
  const api = new ClusterApi(connection);
  const kinds = await KnownKinds.discover(api);
  const store = new ReleaseStore(api, namespace);
  const history = await store.list(name);
  const revision = (history[0]?.version ?? 0) + 1;
  const deployed = history.find(({ info }) => info.status === 'deployed');
  const previousValues = resetValues ? undefined : deployed?.config;
  const { given, all } = await resolveValues(api, chart, request, previousValues);
  const rendered = renderChart(chart, all, {
    Release: {
      Name: name,
      Namespace: namespace,
      Service: 'Helm',
      Revision: revision,
      IsInstall: history.length === 0,
      IsUpgrade: history.length > 0,
    },
    Capabilities: await getCapabilities(api, kinds),
  });
  const objects = getInstallableObjects(rendered, kinds);
  const result = { name, revision, manifest: formatManifest(objects), notes: rendered.notes };
  if (dryRun) return { ...result, outcomes: [] };
  const executor = new PlanExecutor(api, kinds, { name, namespace });
  const releaseInfo = { ...result, namespace, chart, config: given, first: history[0]?.info };
  await applyRelease(api, kinds, executor, { before: history, objects, namespace }, (problem) =>
    store.add(createRelease(releaseInfo, problem), history),
  );
  return { ...result, outcomes: executor.outcomes };
}

interface Change extends Pick<ReleaseName, 'namespace'> {
  readonly before: readonly Release[];
  readonly objects: readonly RenderedObject[];
}

/**
 * Applies the new objects to the cluster. Once any change has been attempted, `record` is called
 * with the outcome.
 */
async function applyRelease(
  api: ClusterApi,
  kinds: KnownKinds,
  executor: PlanExecutor,
  { before, objects, namespace }: Change,
  record: (problem?: string) => Promise<void>,
): Promise<void> {
  await checkNamespace(api, namespace);
  const plan = await api.callExercise({
    about: 'upgrade',
    installed: listInstalledObjects(before, kinds),
    wanted: objects.map(({ object }) => withDefaultNamespace(object, kinds, namespace)),
  });
  await executor.checkOwnership(plan);
  try {
    await executor.execute(plan);
  } catch (error) {
    await record((error as Error).message);
    throw addOutcomes(error, executor.outcomes);
  }
  await record();
}

/** Adds the changes that were completed before the error to its `fix`. */
function addOutcomes(error: unknown, outcomes: readonly ObjectOutcome[]): unknown {
  const done = outcomes.filter(({ action }) => action !== 'unchanged');
  if (!(error instanceof HelmError) || done.length === 0) return error;
  const list = done.map(({ action, kind, name }) => `${action} ${kind} ${name}`).join(', ');
  return new HelmError(error.message, `${error.fix}\nCompleted before the error: ${list}.`);
}

async function getCapabilities(api: ClusterApi, { names }: KnownKinds): Promise<JsonObject> {
  const version = await api.request<Record<string, string>>({ method: 'GET', url: '/version' });
  const { gitVersion = '', major = '', minor = '' } = version ?? {};
  return {
    KubeVersion: { Version: gitVersion, GitVersion: gitVersion, Major: major, Minor: minor },
    APIVersions: { Has: (name: string) => names.has(name) },
  };
}

/**
 * Returns the objects to install, without hooks. Throws HelmError for a kind that the cluster
 * doesn't have.
 */
function getInstallableObjects({ objects }: RenderedChart, kinds: KnownKinds): RenderedObject[] {
  const withoutHooks = objects.filter(
    ({ object }) => !object.metadata.annotations?.['helm.sh/hook'],
  );
  const unknown = withoutHooks.find(({ object }) => !kinds.has(object));
  if (!unknown) return sortByInstallOrder(withoutHooks);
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
