// The only door of the live cluster: everything that `bin` may use. What is heavy is loaded when it is first called.
import type { Scene } from '#scene';
import type { AuthorError, Exercise } from '../exercises/index.ts';
import type { ClusterConnection } from './addons/helm/cluster/cluster-api.ts';
import type { Installed, InstallRequest } from './addons/helm/install.ts';
import type { ReleaseName } from './addons/helm/releases/ownership.ts';
import type { ObjectOutcome } from './addons/helm/releases/plan-executor.ts';
import type { LineReader, LineWish } from './addons/log-collector/line-reader.ts';
import type { AreaReport, CheckRequest } from './conformance/check-cluster.ts';
import type { FreshCluster } from './conformance/fresh-cluster.ts';
import type { LiveCluster } from './daemon/control/cluster-view.ts';
import type { PodReport } from './daemon/examine-pods.ts';
import type { RunningCluster } from './daemon/running-cluster.ts';
import type { StartClusterOptions, StartedCluster } from './daemon/start-cluster.ts';
import type { ThrowawayCluster } from './daemon/throwaway-cluster.ts';
import type { DiagnosisOptions, DiagnosisReport } from './diagnosis/diagnose-parts.ts';
import type { DiagnosisCheck } from './diagnosis/diagnosis-cluster.ts';
import type { Goal, GoalRules } from './goals/engine/goal.ts';
import type { GoalCluster, GoalConnection } from './goals/engine/goal-cluster.ts';
import type { JoinProblem, JoinRequest } from './join/join.ts';
import type { RealApiserver } from './real-apiserver/start-real-apiserver.ts';
import type { SceneListener } from './scenes/perform-scene.ts';
import type { LiveWorkspace } from './scenes/play-live.ts';
import type { SceneEnd, SceneEvent } from './scenes/scene-event.ts';
import type { SnapshotContents } from './servers/etcd/snapshot/read-snapshot-file.ts';

export type { CollectedLine } from './addons/log-collector/line-reader.ts';
export { type ConformanceScore, keepScore, readScore } from './conformance/last-score.ts';
export type {
  ActivityEntry,
  ClusterView,
  ComponentView,
  MemberView,
  NodeView,
  ObjectView,
  PauseLocation,
} from './daemon/control/cluster-view.ts';
export {
  type Domain,
  domains,
  domainsOf,
  type Exam,
  exams,
  isInDomain,
} from './goals/engine/domains.ts';

import { demandUnix } from './daemon/demand-unix.ts';

export type { Goal, GoalNeed } from './goals/engine/goal.ts';
export type { GoalConnection } from './goals/engine/goal-cluster.ts';
export { isStanding } from './goals/engine/goal-standing.ts';
export { loadRules } from './goals/engine/load-rules.ts';
export { readGoals } from './goals/engine/read-goals.ts';
export { printTable } from './kubernetes/objects/tables/print-table.ts';
export type { Table } from './kubernetes/objects/tables/to-table.ts';
export { finaleId, loadScene } from './scenes/load-scene.ts';
export { getStoryOwner, storyId } from './story/story-owner.ts';
export type {
  AreaReport,
  DiagnosisReport,
  Installed,
  LiveCluster,
  ObjectOutcome,
  PodReport,
  RealApiserver,
  RunningCluster,
  SceneEnd,
  SceneEvent,
  ThrowawayCluster,
};

/** The cluster of a workspace; undefined when it does not run. Throws MachineFault when no command reaches it. */
export async function findCluster(workspace: string): Promise<RunningCluster | undefined> {
  return (await import('./daemon/running-cluster.ts')).findCluster(workspace);
}

/** Stops the cluster of a workspace, wherever it runs. Gives false if it does not run. */
export async function stopCluster(workspace: string): Promise<boolean> {
  return (await import('./daemon/stop-cluster.ts')).stopCluster(workspace);
}

/** Deletes all that the cluster of a workspace has left on disk. It must not run. Its kubeconfigs stay, and lead nowhere. */
export async function deleteCluster(workspace: string): Promise<void> {
  return (await import('./daemon/delete-cluster.ts')).deleteCluster(workspace);
}

/** The same, followed by a screen. */
export async function connectCluster(workspace: string): Promise<LiveCluster | undefined> {
  return (await import('./daemon/control/connect-cluster.ts')).connectCluster(workspace);
}

/** Starts the cluster of a workspace in the background, unless it runs. Resolves when it answers. */
export async function startCluster(request: StartClusterOptions): Promise<StartedCluster> {
  demandUnix();
  return (await import('./daemon/start-cluster.ts')).startInBackground(request);
}

export { demandUnix };

/** The cluster in which a workspace plays the goals that break the control plane, whether there is one now or not. */
export async function throwawayOf(workspace: string): Promise<ThrowawayCluster> {
  return new (await import('./daemon/throwaway-cluster.ts')).ThrowawayCluster(workspace);
}

/** What a file of `etcdctl snapshot save` holds; undefined if it is no whole one. */
export async function readSnapshotFile(file: Buffer): Promise<SnapshotContents | undefined> {
  return (await import('./servers/etcd/snapshot/read-snapshot-file.ts')).readSnapshotFile(file);
}

/** Stops the cluster of a workspace, and starts it with these parts from a snapshot. */
export async function restoreCluster(
  workspace: string,
  own: readonly string[],
  contents: SnapshotContents,
): Promise<void> {
  return (await import('./daemon/restore-cluster.ts')).restoreCluster(workspace, own, contents);
}

/** Starts a real kube-apiserver on the etcd of a workspace's cluster. Resolves when it is ready. Throws MachineFault. */
export async function startRealApiserver(
  workspace: string,
  cluster: RunningCluster,
  program: string,
): Promise<RealApiserver> {
  const { startRealApiserver } = await import('./real-apiserver/start-real-apiserver.ts');
  return startRealApiserver(workspace, cluster, program);
}

/** Starts a Pod without a cluster, to see how Pods fare on this computer. */
export async function examinePods(): Promise<PodReport> {
  return (await import('./daemon/examine-pods.ts')).examinePods();
}

/** Finds lines that containers of a workspace's cluster have printed, also when it does not run. Throws SelectorSyntaxError. */
export async function findCollectedLines(workspace: string, wish: LineWish): Promise<LineReader> {
  const { LineReader } = await import('./addons/log-collector/line-reader.ts');
  return new LineReader(workspace, wish);
}

/** Installs a chart on a cluster, or upgrades its release. Rejects with an error that has a `fix` if the chart or its values are wrong. */
export async function installChart(
  cluster: ClusterConnection,
  request: InstallRequest,
): Promise<Installed> {
  return (await import('./addons/helm/install.ts')).installChart(cluster, request);
}

/** Deletes a release with its objects. Rejects in the same way. */
export async function uninstallRelease(
  cluster: ClusterConnection,
  release: ReleaseName,
): Promise<readonly ObjectOutcome[]> {
  return (await import('./addons/helm/uninstall.ts')).uninstallRelease(cluster, release);
}

/** Sets a goal up from the start, in a namespace of its own. What an earlier goal has left is removed. */
export async function setUpGoal(
  goal: Goal,
  rules: GoalRules,
  connection: GoalConnection,
  signal?: AbortSignal,
): Promise<GoalCluster> {
  const { setUpGoal } = await import('./goals/engine/set-up-goal.ts');
  return setUpGoal(goal, rules, connection, signal);
}

/** Whether Pods get their own network and files on this computer. */
export async function canIsolatePods(): Promise<boolean> {
  return (await import('./runtime/isolation/find-isolation.ts')).findIsolation().isAvailable;
}

/** Removes all that goals have made, also after a set-up that was cut off. If there is a throwaway cluster, only that goes. */
export async function clearGoals(connection: GoalConnection): Promise<void> {
  if (await connection.throwaway?.remove()) return;
  return (await import('./goals/engine/clear-goals.ts')).clearGoals(connection);
}

/** The cluster as the goal of this name sees it. */
export async function openGoalCluster(
  name: string,
  connection: GoalConnection,
): Promise<GoalCluster> {
  const { GoalCluster } = await import('./goals/engine/goal-cluster.ts');
  return new GoalCluster(name, connection);
}

/** Runs the scheduler in a real cluster, until the signal. Gives the problem that has ended it before. */
export async function joinCluster(request: JoinRequest): Promise<JoinProblem | undefined> {
  return (await import('./join/join.ts')).join(request);
}

/** Plays a scene in a live cluster. Gives its end, or rejects with what has stopped it. */
export async function playLive(
  scene: Scene,
  place: LiveWorkspace,
  audience: SceneListener,
): Promise<SceneEnd> {
  return (await import('./scenes/play-live.ts')).playLive(scene, place, audience);
}

/** Plays a scene on a simulated cluster, with the files of the workspace `root` as they are. Gives all events. */
export async function playUnfinished(
  scene: Scene,
  root: string,
  signal: AbortSignal,
  onEvent: (event: SceneEvent) => void,
): Promise<SceneEvent[]> {
  return (await import('./scenes/rehearse-scene.ts')).playUnfinished(scene, root, signal, onEvent);
}

/** Plays the scene of an exercise on a simulated cluster, and says what is wrong with it. */
export async function checkSceneOf(exercise: Exercise): Promise<AuthorError[]> {
  return (await import('./scenes/check-scene.ts')).checkExerciseScene(exercise);
}

/** The same for the finale, which must show each exercise of the core path that is a part of the cluster. */
export async function checkFinale(catalog: readonly Exercise[]): Promise<AuthorError[]> {
  return (await import('./scenes/check-scene.ts')).checkFinale(catalog);
}

/** Looks at a new cluster, made of the learner's files and references, as clients do; undefined when it does what it must. */
export async function diagnoseParts(
  request: DiagnosisOptions,
): Promise<DiagnosisReport | undefined> {
  return (await import('./diagnosis/diagnose-parts.ts')).diagnoseParts(request);
}

/** What a tour looks at: each check, and the part that is to blame most of the time if it fails. */
export async function listDiagnosisChecks(): Promise<
  readonly Pick<DiagnosisCheck, 'name' | 'suspect'>[]
> {
  return (await import('./diagnosis/diagnosis.ts')).diagnosisChecks;
}

/** Starts a new cluster beside a workspace's own, with its files of these exercises. */
export async function startFreshCluster(
  workspace: string,
  own: readonly string[],
): Promise<FreshCluster> {
  return (await import('./conformance/fresh-cluster.ts')).startFreshCluster(workspace, own);
}

/** Tries what the official conformance tests of Kubernetes ask for on the running cluster of a workspace. */
export async function checkCluster(request: CheckRequest): Promise<AreaReport[]> {
  return (await import('./conformance/check-cluster.ts')).checkCluster(request);
}

/** The areas of the official tests: `sig-node`. */
export async function listConformanceAreas(): Promise<readonly string[]> {
  return (await import('./conformance/areas.ts')).conformanceAreas.map(({ name }) => name);
}
