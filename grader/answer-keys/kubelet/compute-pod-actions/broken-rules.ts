import { type ExpectedActions, normalizeActions } from './actions.ts';
import { hasProbes, type Runs, type Scene } from './pods.ts';

/**
 * Returns the rules that a wrong result breaks, with the most likely one first. If the
 * result doesn't reveal them, returns an empty array, and the rules in the test's title apply.
 */
export function findBrokenRules(
  scene: Scene,
  actions: ExpectedActions,
  expected: ExpectedActions,
): number[] {
  if (!hasUsableSandbox(scene)) return [findSandboxRule(actions, expected)];
  const { init = {}, main = {} } = scene;
  const hasInit = Object.keys(init).length > 0;
  const lastInit = Object.keys(init).findLast((name) => init[name]) ?? '';
  // Rule 13 says to wait for an init container that is still running.
  const mustWait =
    !lastInit.startsWith('side') &&
    getNewestRun(init[lastInit] ?? null).startsWith('running') &&
    !Object.values(main).some(Boolean);
  if (!actions.killPod !== !expected.killPod) {
    if (mustWait) return [13];
    if (hasInit) return startsNextInit(scene, expected) ? [13, 14] : [];
    // The Pod is killed too early or too late if either rule 4 or the decision for one container is
    // wrong.
    const [started] = (expected.killPod ? actions : expected).start ?? [];
    if (started && actions.killPod && Object.values(main).includes('running')) return [4, 3];
    if (started) return [findContainerRule(main[started] ?? null, actions), 4];
    return expected.killPod ? [4] : [3, 4];
  }
  const differs = (name: string) =>
    formatContainerActions(name, actions) !== formatContainerActions(name, expected);
  const sidecars = Object.keys(init).filter((name) => name.startsWith('side'));
  if (sidecars.some(differs)) return [expected.killPod ? 16 : 15];
  if (mustWait && differs(lastInit)) return [13];
  if (hasInit) return sidecars.length > 0 ? [] : findInitRules(scene, lastInit, differs);
  const name = expected.killPod ? undefined : Object.keys(main).find(differs);
  return name ? [findContainerRule(main[name]!, actions)] : [];
}

/** Returns the rules for a Pod without sidecars, where `lastInit` is the last with a run. */
function findInitRules(
  { init = {}, main = {} }: Scene,
  lastInit: string,
  differs: (name: string) => boolean,
): number[] {
  const wrong = Object.keys({ ...init, ...main }).filter(differs);
  if (wrong.length === 0) return [];
  if (hasLiveContainer(main)) return [11];
  if (!wrong.includes(lastInit) || !hasFailed(init[lastInit]!)) return [];
  // If another container starts instead, the failed one was probably counted as done.
  return wrong.length > 1 ? [12, 14] : [14];
}

function hasLiveContainer(main: NonNullable<Scene['main']>): boolean {
  return Object.values(main).some((runs) => /^(running|created)/.test(getNewestRun(runs)));
}

function hasFailed(runs: Runs): boolean {
  return /^(unknown|exited [^0])/.test(getNewestRun(runs));
}

/** Returns a sentence about a wrong result that the scene alone doesn't explain, or ''. */
export function explainActions(
  scene: Scene,
  actions: ExpectedActions,
  expected: ExpectedActions,
): string {
  if (!hasUsableSandbox(scene))
    return !expected.createSandbox && findSandboxRule(actions, expected) === 8
      ? 'Ending the Pod is right, but rule 8 still applies.'
      : '';
  if (actions.killPod && !expected.killPod) {
    if (startsNextInit(scene, expected))
      return `Your code ends the Pod, but next is \`${expected.start![0]}\`, which hasn't failed.`;
    return `Your code ends the Pod, but ${expected.start?.length ? `\`${expected.start[0]}\` has to start` : 'a container has to keep running'}.`;
  }
  const { main = {} } = scene;
  const restartsContainer = Object.keys(main).some(
    (name) => main[name] && actions.start?.includes(name),
  );
  if (restartsContainer && startsNextInit(scene, expected))
    return 'No container is Created or Running, so the init containers come first.';
  const [killed] = actions.kill ?? [];
  if (!killed || expected.killPod) return '';
  if (Object.hasOwn({ ...scene.init, ...scene.main }, killed.id))
    return `The newest run of \`${killed.id}\` has the id \`${killed.id}-new\`.`;
  return /Probe/.test(killed.reason) && !hasProbes(scene)
    ? `Your code kills \`${killed.id}\` for a failed probe, but results returns undefined for every probe.`
    : '';
}

/** Whether a regular init container has to start, and no init container has failed. */
function startsNextInit({ init = {} }: Scene, { start }: ExpectedActions): boolean {
  const name = start?.[0] ?? '';

  return (
    Object.hasOwn(init, name) && !name.startsWith('side') && !Object.values(init).some(hasFailed)
  );
}

function hasUsableSandbox({ sandboxes = ['ready'], hostNetwork }: Scene): boolean {
  const [newest, ...older] = sandboxes;
  if (older.some((each) => each !== 'not ready')) return false;
  return newest === 'ready' || (newest === 'ready, no ip' && hostNetwork === true);
}

function findSandboxRule(actions: ExpectedActions, expected: ExpectedActions): number {
  const isFinished = ({ killPod, createSandbox, start }: ExpectedActions) =>
    Boolean(killPod && !createSandbox && !start?.length);
  if (isFinished(actions) !== isFinished(expected)) return 10;
  return actions.attempt === (expected.attempt ?? 0) ? 9 : 8;
}

/** Returns the rule that applies to a container with these runs. */
function findContainerRule(runs: Runs, { kill }: ExpectedActions): number {
  const run = getNewestRun(runs);
  if (run.includes('changed') && kill?.[0]?.reason === 'SpecChanged') return 6;
  if (run.startsWith('exited')) return 2;
  if (run.startsWith('unknown')) return 5;
  if (!run.startsWith('running')) return 1;
  if (run.includes('changed')) return 6;
  if (/not alive|startup failed/.test(run)) return 7;
  if (!kill?.length) return 3;
  return kill[0]!.reason === 'SpecChanged' ? 6 : 7;
}

function getNewestRun(runs: Runs): string {
  return [runs].flat()[0] ?? '';
}

/** Formats what the actions do to one container, for comparison. */
function formatContainerActions(name: string, actions: ExpectedActions): string {
  const { kill = [], start = [] } = normalizeActions(actions);
  const kills = kill.filter(({ id }) => String(id).replace(/-\w+$/, '') === name);
  return `${kills.map(({ id, reason }) => [id, reason])} ${start.includes(name)}`;
}
