import { comparable, type Expected } from './actions.ts';
import type { Runs, Scene } from './pods.ts';

/**
 * The rules that a wrong result breaks, since the cases of one test can cover several. Empty if the result doesn't reveal them;
 * the rules in the test's name apply then.
 */
export function findBrokenRules(scene: Scene, actions: Expected, expected: Expected): number[] {
  if (!hasUsableSandbox(scene)) return [findSandboxRule(actions, expected)];
  const { init = {}, main = {} } = scene;
  const hasInit = Object.keys(init).length > 0;
  const lastInit = Object.keys(init).findLast((name) => init[name]) ?? '';
  // Rule 13 says to wait for an init container that is still running.
  const mustWait =
    !lastInit.startsWith('side') &&
    newestOf(init[lastInit] ?? null).startsWith('running') &&
    !Object.values(main).some(Boolean);
  if (!actions.killPod !== !expected.killPod) {
    if (hasInit) return mustWait ? [13] : [];
    // A Pod ends too early or too late if rule 4 is wrong, or if one container's change is.
    const [started] = (expected.killPod ? actions : expected).start ?? [];
    if (started) return [findContainerRule(main[started] ?? null, actions), 4];
    return expected.killPod ? [4] : [3, 4];
  }
  const differs = (name: string) => changeOf(name, actions) !== changeOf(name, expected);
  if (hasInit) return mustWait && differs(lastInit) ? [13] : [];
  const name = expected.killPod ? undefined : Object.keys(main).find(differs);
  return name ? [findContainerRule(main[name]!, actions)] : [];
}

function hasUsableSandbox({ sandboxes = ['ready'], hostNetwork }: Scene): boolean {
  const [newest, ...older] = sandboxes;
  if (older.some((each) => each !== 'not ready')) return false;
  return newest === 'ready' || (newest === 'ready, no ip' && hostNetwork === true);
}

function findSandboxRule(actions: Expected, expected: Expected): number {
  const isOver = ({ killPod, createSandbox, start }: Expected) =>
    Boolean(killPod && !createSandbox && !start?.length);
  if (isOver(actions) !== isOver(expected)) return 10;
  return actions.attempt === (expected.attempt ?? 0) ? 9 : 8;
}

/** The rule that decides about a container with these runs. */
function findContainerRule(runs: Runs, { kill }: Expected): number {
  const run = newestOf(runs);
  if (run.startsWith('exited')) return 2;
  if (run.startsWith('unknown')) return 5;
  if (!run.startsWith('running')) return 1;
  if (run.includes('changed')) return 6;
  if (/not alive|startup failed/.test(run)) return 7;
  if (!kill?.length) return 3;
  return kill[0]!.reason === 'SpecChanged' ? 6 : 7;
}

function newestOf(runs: Runs): string {
  return [runs].flat()[0] ?? '';
}

/** What the actions do to one container, as a string to compare. */
function changeOf(name: string, actions: Expected): string {
  const { kill = [], start = [] } = comparable(actions);
  const kills = kill.filter(({ id }) => String(id).replace(/-\w+$/, '') === name);
  return `${kills.map(({ id, reason }) => [id, reason])} ${start.includes(name)}`;
}
