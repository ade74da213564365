// The live cluster's public API, for `bin`. Heavy modules are imported on first use.

import type { Scene } from '#scene';
import type { AuthorError, Exercise } from '../exercises/index.ts';
import type { ClusterConnection } from './addons/helm/cluster/cluster-api.ts';
import type { InstallRequest, InstallResult } from './addons/helm/install.ts';
import type { ReleaseName } from './addons/helm/releases/ownership.ts';
import type { ObjectOutcome } from './addons/helm/releases/plan-executor.ts';
import type { LineFilter } from './addons/log-collector/line-reader.ts';
import type { AreaReport, CheckClusterOptions } from './conformance/check-cluster.ts';
import type { FreshCluster } from './conformance/fresh-cluster.ts';
import type { LiveCluster } from './daemon/control/cluster-view.ts';
import type { PodReport } from './daemon/examine-pods.ts';
import type { StopOptions } from './daemon/lock-holder.ts';
import type { DaemonOptions } from './daemon/main.ts';
import type { LogReader } from './daemon/read-logs.ts';
import type { RunningCluster } from './daemon/running-cluster.ts';
import type { StartedCluster } from './daemon/start-cluster.ts';
import type { StoppedCluster } from './daemon/stop-cluster.ts';
import type { ThrowawayCluster } from './daemon/throwaway-cluster.ts';
import type { DiagnosisOptions, DiagnosisReport } from './diagnosis/diagnose-parts.ts';
import type { DiagnosisCheck } from './diagnosis/diagnosis-cluster.ts';
import type { Goal, GoalRules } from './goals/engine/goal.ts';
import type { GoalCluster, GoalConnection } from './goals/engine/goal-cluster.ts';
import type { GoalController } from './goals/engine/stages/goal-controller.ts';
import type { GoalHost } from './goals/engine/stages/goal-host.ts';
import type { StageStore } from './goals/engine/stages/stage-store.ts';
import type { JoinOptions, JoinProblem } from './join/join.ts';
import type { NftablesReport, ServiceReport, SyncReport } from './nftables/run-nftables.ts';
import type { RealApiserver } from './real-apiserver/start-real-apiserver.ts';
import type { ExportOptions } from './runtime/image-store/export-image.ts';
import type { ImageStore, LoadedImage } from './runtime/image-store/image-store.ts';
import type { LoadOptions, LoadProgress, LoadResult } from './runtime/image-store/load-images.ts';
import type { SceneListener } from './scenes/perform-scene.ts';
import type { LiveWorkspace } from './scenes/play-live.ts';
import type { SceneEnd, SceneEvent, VerdictSteps } from './scenes/scene-event.ts';
import type { SnapshotContents } from './servers/etcd/snapshot/read-snapshot-file.ts';

export { suggestIsolation, suggestIsolationBriefly } from '../grader/hosting.ts';
export { type ConformanceScore, readScore, saveScore } from './conformance/last-score.ts';
export { readConsent, saveConsent } from './daemon/consent/stored-consent.ts';
export type {
  ActivityEntry,
  ClusterView,
  ComponentView,
  MemberView,
  NodeView,
  ObjectView,
  PauseLocation,
} from './daemon/control/cluster-view.ts';
export type { LogLine } from './daemon/read-logs.ts';
export {
  type Domain,
  domains,
  domainsOf,
  type Exam,
  exams,
  isInDomain,
} from './goals/engine/domains.ts';
export { explainWhyImagesCannotRun } from './runtime/image-store/requirements.ts';
export { findIsolation } from './runtime/isolation/find-isolation.ts';

import { requireUnix } from './daemon/require-unix.ts';

export { listDecidingFiles, listDecisions, readDecisions } from './goals/engine/decisions.ts';
export type { Goal, GoalNeed, GoalRules, GoalStage } from './goals/engine/goal.ts';
export { getStageRules } from './goals/engine/goal.ts';
export type { GoalCluster, GoalConnection } from './goals/engine/goal-cluster.ts';
export { loadRules } from './goals/engine/load-rules.ts';
export { SetupFailedWithOwnParts } from './goals/engine/outage/learner-code.ts';
export { readGoals } from './goals/engine/read-goals.ts';
export type {
  CommandOptions,
  FileChoice,
  GoalController,
} from './goals/engine/stages/goal-controller.ts';
export type { GoalHost } from './goals/engine/stages/goal-host.ts';
export {
  endsOnQuit,
  type GoalLifetime,
  type GoalRecord,
  getPendingStage,
  isBetweenStages,
} from './goals/engine/stages/goal-machine.ts';
export {
  canProceed,
  type GoalStatus,
  isBusy,
  isFailing,
} from './goals/engine/stages/goal-status.ts';
export type { DecidedCall, ReferenceRun } from './goals/engine/stages/stage-store.ts';
export { isImageName } from './kubernetes/node/images/is-image-name.ts';
export { printTable } from './kubernetes/objects/tables/print-table.ts';
export type { Table } from './kubernetes/objects/tables/to-table.ts';
export { finaleId, loadScene } from './scenes/load-scene.ts';
export { getStoryOwner } from './story/story-owner.ts';
export { readJson } from './supervisor/store/read-json.ts';
export { replaceFile } from './supervisor/store/replace-file.ts';
export type {
  AreaReport,
  DiagnosisReport,
  InstallResult,
  LiveCluster,
  LoadedImage,
  LoadProgress,
  LoadResult,
  NftablesReport,
  ObjectOutcome,
  PodReport,
  RealApiserver,
  RunningCluster,
  SceneEnd,
  SceneEvent,
  ServiceReport,
  StoppedCluster,
  SyncReport,
  ThrowawayCluster,
};

/**
 * Returns a workspace's cluster, or undefined if it isn't running. Throws MachineFault if it's
 * unreachable.
 */
export async function findCluster(workspace: string): Promise<RunningCluster | undefined> {
  return (await import('./daemon/running-cluster.ts')).findCluster(workspace);
}

/** Stops a workspace's cluster, wherever it's running. Returns undefined if it isn't running. */
export async function stopCluster(
  workspace: string,
  options?: StopOptions,
): Promise<StoppedCluster | undefined> {
  return (await import('./daemon/stop-cluster.ts')).stopCluster(workspace, options);
}

/**
 * Deletes everything that a workspace's stopped cluster left on disk, except its kubeconfigs, which
 * no longer work.
 */
export async function deleteCluster(workspace: string): Promise<void> {
  return (await import('./daemon/delete-cluster.ts')).deleteCluster(workspace);
}

/**
 * Connects to a workspace's cluster for live updates in the UI. Returns undefined if it isn't
 * running.
 */
export async function connectCluster(workspace: string): Promise<LiveCluster | undefined> {
  return (await import('./daemon/control/connect-cluster.ts')).connectCluster(workspace);
}

/**
 * Starts a workspace's cluster in the background unless it's already running. Resolves once it
 * responds.
 */
export async function startCluster(request: DaemonOptions): Promise<StartedCluster> {
  requireUnix();
  return (await import('./daemon/start-cluster.ts')).startInBackground(request);
}

export { requireUnix };

/** Gives each node of a running cluster this many simulated GPUs. */
export async function setGpus(cluster: RunningCluster, count: number): Promise<void> {
  return (await import('./daemon/set-gpus.ts')).setGpus(cluster, count);
}

/** Returns a handle to the temporary cluster for goals, whether or not it exists yet. */
export async function getThrowawayCluster(workspace: string): Promise<ThrowawayCluster> {
  const throwaway = new (await import('./daemon/throwaway-cluster.ts')).ThrowawayCluster(workspace);
  (await import('./daemon/migrate-goals.ts')).migrateThrowawayGoal(throwaway.root);
  return throwaway;
}

/** Gives an attempt from 0.12.0 on the learner's own cluster its record, if that cluster is running. */
export async function migrateOwnClusterGoal(controller: GoalController): Promise<void> {
  return (await import('./daemon/migrate-goals.ts')).migrateOwnClusterGoal(controller);
}

/**
 * Parses a file from `etcdctl snapshot save`. Returns undefined if it isn't a complete snapshot.
 */
export async function readSnapshotFile(file: Buffer): Promise<SnapshotContents | undefined> {
  return (await import('./servers/etcd/snapshot/read-snapshot-file.ts')).readSnapshotFile(file);
}

/**
 * Stops a workspace's cluster and restarts it from a snapshot, using the learner's files for
 * `learnerParts`.
 */
export async function restoreCluster(
  workspace: string,
  learnerParts: readonly string[],
  contents: SnapshotContents,
): Promise<void> {
  return (await import('./daemon/restore-cluster.ts')).restoreCluster(
    workspace,
    learnerParts,
    contents,
  );
}

/**
 * Starts a real kube-apiserver on the etcd of a workspace's cluster. Resolves once it's ready.
 * Throws MachineFault.
 */
export async function startRealApiserver(
  workspace: string,
  cluster: RunningCluster,
  binary: string,
): Promise<RealApiserver> {
  const { startRealApiserver } = await import('./real-apiserver/start-real-apiserver.ts');
  return startRealApiserver(workspace, cluster, binary);
}

/** Sends real connections through a file's nftables rules. A null `root` selects the reference. */
export async function runNftables(
  exercise: Exercise,
  root: string | null,
): Promise<NftablesReport> {
  return (await import('./nftables/run-nftables.ts')).runNftables(exercise, root);
}

/** Throws MachineFault unless `runNftables` can work on this machine. */
export async function requireNftables(): Promise<void> {
  await (await import('./nftables/run-in-namespace.ts')).runInNamespace([], []);
}

/** Lists a workspace's loaded images. Throws MachineFault if their index is unreadable. */
export async function listImages(workspace: string): Promise<readonly LoadedImage[]> {
  return (await openImageStore(workspace)).list();
}

/** Adds the images in an archive to a workspace: all of them, or none. Throws UsageError. */
export async function loadImages(workspace: string, options: LoadOptions): Promise<LoadResult> {
  const { loadImages } = await import('./runtime/image-store/load-images.ts');
  return loadImages(await openImageStore(workspace), options);
}

/** Has docker, podman or skopeo create an archive of an image. Throws UsageError. */
export async function exportImage(name: string, options: ExportOptions): Promise<string> {
  return (await import('./runtime/image-store/export-image.ts')).exportImage(name, options);
}

/** Removes a loaded image's name, and with its last name the image. Throws UsageError. */
export async function removeImage(
  workspace: string,
  name: string,
  onWait: () => void,
): Promise<void> {
  const { removeImage } = await import('./runtime/image-store/load-images.ts');
  return removeImage(await openImageStore(workspace), name, { onWait });
}

async function openImageStore(workspace: string): Promise<ImageStore> {
  return new (await import('./runtime/image-store/image-store.ts')).ImageStore(workspace);
}

/** Counts the Pods that are waiting for consent, in a workspace's own and throwaway clusters. */
export async function countPodsAwaitingConsent(workspace: string): Promise<number> {
  return (await import('./daemon/consent/waiting-pods.ts')).countPodsAwaitingConsent(workspace);
}

/** Starts a Pod without a cluster to check how well Pods work on this machine. */
export async function examinePods(): Promise<PodReport> {
  return (await import('./daemon/examine-pods.ts')).examinePods();
}

/**
 * Returns a reader for the container logs and console output of a workspace's cluster, even if it
 * isn't running. Throws SelectorSyntaxError.
 */
export async function findCollectedLines(workspace: string, query: LineFilter): Promise<LogReader> {
  return (await import('./daemon/read-logs.ts')).readLogs(workspace, query);
}

/**
 * Installs a Helm chart or upgrades its release. If the chart or its values are invalid, rejects
 * with an error that has a `fix`.
 */
export async function installChart(
  cluster: ClusterConnection,
  request: InstallRequest,
): Promise<InstallResult> {
  return (await import('./addons/helm/install.ts')).installChart(cluster, request);
}

/** Deletes a Helm release and its objects. Rejects like `installChart`. */
export async function uninstallRelease(
  cluster: ClusterConnection,
  release: ReleaseName,
): Promise<readonly ObjectOutcome[]> {
  return (await import('./addons/helm/uninstall.ts')).uninstallRelease(cluster, release);
}

/** Creates the controller that runs a goal on whichever cluster `findHost` returns. */
export async function createGoalController<Host extends GoalHost>(
  goal: Goal,
  rules: GoalRules,
  findHost: () => Host,
): Promise<GoalController<Host>> {
  const { GoalController } = await import('./goals/engine/stages/goal-controller.ts');
  return new GoalController(goal, rules, findHost);
}

/** Removes everything that goals created on a cluster, even after an interrupted setup. */
export async function clearGoals(connection: GoalConnection): Promise<void> {
  await (await import('./goals/engine/clear-goals.ts')).clearGoals(connection);
}

/** Opens the records of the goal on the cluster in `root`. */
export async function openStageFiles(root: string): Promise<StageStore> {
  return (await import('./daemon/stage-files.ts')).openStageFiles(root);
}

/** Returns the named goal's view of the cluster. */
export async function openGoalCluster(
  name: string,
  connection: GoalConnection,
): Promise<GoalCluster> {
  const { GoalCluster } = await import('./goals/engine/goal-cluster.ts');
  return new GoalCluster(name, connection);
}

/**
 * Runs the scheduler against a real cluster until the signal aborts. Returns the problem if it
 * stopped earlier.
 */
export async function joinCluster(request: JoinOptions): Promise<JoinProblem | undefined> {
  return (await import('./join/join.ts')).join(request);
}

/**
 * Plays a scene on a live cluster. Resolves with its ending, or rejects with the error that stopped
 * it.
 */
export async function playLive(
  scene: Scene,
  workspace: LiveWorkspace,
  listener: SceneListener,
): Promise<SceneEnd> {
  return (await import('./scenes/play-live.ts')).playLive(scene, workspace, listener);
}

/**
 * Plays a scene on a simulated cluster with the current files of the workspace at `root`, and
 * returns all events.
 */
export async function playUnfinished(
  scene: Scene,
  root: string,
  signal: AbortSignal,
  onEvent: (event: SceneEvent) => void,
  steps: VerdictSteps | undefined,
): Promise<SceneEvent[]> {
  const scenes = await import('./scenes/rehearse-scene.ts');
  return scenes.playUnfinished(scene, root, signal, onEvent, steps);
}

/** Plays a scene on a simulated cluster with files that have passed, and returns all events. */
export async function playPassed(
  scene: Scene,
  root: string,
  signal: AbortSignal,
  onEvent: (event: SceneEvent) => void,
): Promise<SceneEvent[]> {
  return (await import('./scenes/rehearse-scene.ts')).playPassed(scene, root, signal, onEvent);
}

/** Plays an exercise's scene on a simulated cluster and returns its authoring errors. */
export async function checkExerciseScene(exercise: Exercise): Promise<AuthorError[]> {
  return (await import('./scenes/check-scene.ts')).checkExerciseScene(exercise);
}

/**
 * Checks the finale scene, which must show every core-path exercise that's a part of the cluster.
 */
export async function checkFinale(catalog: readonly Exercise[]): Promise<AuthorError[]> {
  return (await import('./scenes/check-scene.ts')).checkFinale(catalog);
}

/**
 * Starts a cluster from the learner's files and reference solutions, and tests it as a client
 * would. Returns undefined if it works.
 */
export async function diagnoseParts(
  request: DiagnosisOptions,
): Promise<DiagnosisReport | undefined> {
  return (await import('./diagnosis/diagnose-parts.ts')).diagnoseParts(request);
}

/** Lists the diagnosis checks, each with the part that's usually at fault when it fails. */
export async function listDiagnosisChecks(): Promise<
  readonly Pick<DiagnosisCheck, 'name' | 'suspect'>[]
> {
  return (await import('./diagnosis/diagnosis.ts')).diagnosisChecks;
}

/**
 * Starts a second cluster next to the workspace's own, using the learner's files for
 * `learnerParts`.
 */
export async function startFreshCluster(
  workspace: string,
  learnerParts: readonly string[],
): Promise<FreshCluster> {
  return (await import('./conformance/fresh-cluster.ts')).startFreshCluster(
    workspace,
    learnerParts,
  );
}

/**
 * Runs checks modeled on the Kubernetes conformance tests against a workspace's running cluster.
 */
export async function checkCluster(request: CheckClusterOptions): Promise<AreaReport[]> {
  return (await import('./conformance/check-cluster.ts')).checkCluster(request);
}

/** Lists the areas of the conformance tests, such as `sig-node`. */
export async function listConformanceAreas(): Promise<readonly string[]> {
  return (await import('./conformance/areas.ts')).conformanceAreas.map(({ name }) => name);
}
