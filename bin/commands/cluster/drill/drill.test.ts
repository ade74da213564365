// A drill is a timed practice exam made of goals (kubectl puzzles), which are drawn according to
// the domain weights of a real exam such as the CKA.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { domainsOf, type Goal } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/usage-error.ts';
import type { DrillRequest, Round } from './drill-state.ts';
import { planDrill } from './plan-drill.ts';
import { type DrillPorts, playDrill } from './play-drill.ts';
import { formatDrillIntro, formatDrillResult } from './wording.ts';

function makeGoal(name: string, overrides: Partial<Goal> = {}): Goal {
  return {
    name,
    title: `The ${name}`,
    order: 100,
    kind: 'repair',
    level: 'easy',
    task: `Repair the ${name}.`,
    hints: ['Look.', 'Compare.'],
    explanation: `The ${name} had a wrong name.`,
    exercises: [],
    lesson: `lessons/${name}`,
    objects: '',
    ...overrides,
  };
}

describe('planDrill', () => {
  const goals = domainsOf('cka').flatMap(({ name }) =>
    Array.from({ length: 8 }, (_, index) => makeGoal(`${name}-${index}`, { cka: name })),
  );
  // Plans a drill on a machine where helm isn't installed.
  const plan = (request: Partial<DrillRequest>, all = goals) =>
    planDrill(all, { goals: 5, seed: 1, ...request }, ['helm']);
  // The domains are architecture (25% of the exam), workloads (15%), networking (20%), storage
  // (10%) and troubleshooting (30%).
  const countByDomain = (drawn: readonly Goal[]) =>
    domainsOf('cka').map(({ name }) => drawn.filter(({ cka }) => cka === name).length);

  it("distributes goals according to the exam's domain weights", () => {
    for (const seed of [0, 1, 2])
      expect(countByDomain(plan({ goals: 20, seed }).goals)).toEqual([5, 3, 4, 2, 6]);
  });

  it('matches the domain weights on average, even in drills of a single goal', () => {
    const drawn = Array.from({ length: 2000 }, (_, seed) => plan({ goals: 1, seed }).goals).flat();
    const percents = countByDomain(drawn).map((count) => Math.round(count / 100) * 5);
    expect(percents).toEqual([25, 15, 20, 10, 30]);
  });

  it('balances repair and build goals, even when one kind is rare', () => {
    const mixed = goals.map(
      (goal, index): Goal => (index % 8 < 2 ? { ...goal, kind: 'build' } : goal),
    );
    for (let seed = 0; seed < 50; seed++) {
      const kinds = plan({ goals: 4, seed }, mixed).goals.map(({ kind }) => kind);
      expect(kinds.sort()).toEqual(['build', 'build', 'repair', 'repair']);
    }
  });

  it('picks the same goals for the same seed', () => {
    expect(plan({ seed: 7 }).goals).toEqual(plan({ seed: 7 }).goals);
    expect(plan({ seed: 7 }).goals).not.toEqual(plan({ seed: 8 }).goals);
  });

  it("never draws a goal with stages, so adding one doesn't change a seed's goals", () => {
    const laterStages = [{ task: '', hints: [], objects: '' }];
    const staged = makeGoal('flood', { laterStages, cka: 'troubleshooting' });
    expect(plan({ goals: 50 }, [staged, ...goals]).goals).toEqual(plan({ goals: 50 }).goals);
  });

  it('never repeats a goal, and uses other domains when one has too few', () => {
    expect(new Set(plan({ goals: 39 }).goals).size).toBe(39);
  });

  it('can be limited to one domain, and says when that has too few goals', () => {
    const drill = plan({ domain: 'storage', goals: 10 });
    expect(countByDomain(drill.goals)).toEqual([0, 0, 0, 8, 0]);
    expect(formatDrillIntro(drill, 'cd .')).toContain('8 goals in 48 minutes');
    expect(formatDrillIntro(drill, 'cd .')).toMatch(/Only\s8\sgoals/);
  });

  it('infers the exam from the domain', () => {
    const all = [makeGoal('mill', { ckad: 'design' })];
    expect(plan({ domain: 'design' }, all).exam).toBe('ckad');
    expect(() => plan({ domain: 'design', exam: 'cka' }, all)).toThrow('"design" for the CKA');
    expect(() => plan({ exam: 'cks' })).toThrow('Unknown exam "cks"');
  });

  it("leaves out goals that can't run on this machine, and says so", () => {
    const chart = makeGoal('chart', { cka: 'storage', needs: ['helm'] });
    const drill = plan({ goals: 50 }, [...goals, chart]);
    expect(drill.goals).not.toContain(chart);
    expect(formatDrillIntro(drill, 'cd .')).toMatch(/chart\s\(needs\shelm\)/);
    expect(() => plan({}, [chart])).toThrow('chart (needs helm)');
  });
});

describe('playDrill', () => {
  beforeEach(() => vi.useFakeTimers());
  afterEach(() => vi.useRealTimers());

  const goals = [
    makeGoal('mill', { cka: 'storage' }),
    makeGoal('ferry', { cka: 'networking' }),
    makeGoal('barn', { cka: 'storage' }),
  ];
  const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

  /**
   * Runs a drill. Each setup takes 10 seconds, and the time limit is 2 minutes. `script` maps
   * seconds to a line that the player types, where an empty line asks for a hint, or to an event:
   * - `!repair NAME`: the goal is solved.
   * - `!refuse NAME`: its setup fails.
   * - `!hang`, `!down`: the cluster hangs or stops.
   * - `!leave`: the player quits.
   *
   * `steps` logs each goal's outcome, and `leave NAME` when it's cleaned up. The outcome `open`
   * means that the player stopped the drill during that goal.
   */
  async function runDrill(script: Record<number, string>) {
    const start = Date.now();
    const scheduled = Object.entries(script).map(([second, action]) => ({
      at: start + +second * 1000,
      action,
    }));
    const hasHappened = (action: string) =>
      scheduled.some((each) => each.action === action && each.at <= Date.now());
    const lines = scheduled.filter(({ action }) => !action.startsWith('!'));
    const recorded = { output: '', clocks: new Set<string>(), steps: [] as string[] };
    const ports: DrillPorts = {
      player: {
        print: (text) => (recorded.output += text),
        showMissing: () => {},
        showClock: (text) => recorded.clocks.add(text),
        takeLine: () => (lines[0] && lines[0].at <= Date.now() ? lines.shift()?.action : undefined),
        isInputOver: () => lines.length === 0,
        hasLeft: () => hasHappened('!leave'),
      },
      pace: { now: () => Date.now(), pause: () => sleep(500) },
      record: ({ goal, outcome }) => recorded.steps.push(`${goal.name} ${outcome}`),
      async setUp({ name }) {
        await sleep(10_000);
        if (hasHappened(`!refuse ${name}`)) throw new UsageError('No room.', 'Make room.');
        const check = async () => {
          if (hasHappened('!hang')) await new Promise(() => {});
          if (hasHappened('!down')) throw new UsageError('Your cluster has stopped.', 'Start it.');
          return hasHappened(`!repair ${name}`) ? undefined : 'No Pod is ready.';
        };
        return { check, cleanUp: async () => void recorded.steps.push(`leave ${name}`) };
      },
    };
    const running = playDrill(goals, 120_000, ports);
    await vi.runAllTimersAsync();
    const rounds = await running;
    return { ...recorded, rounds, outcomes: rounds.map(({ outcome }) => outcome) };
  }

  const formatResultOf = (rounds: readonly Round[]) =>
    formatDrillResult(planDrill(goals, { goals: 3, seed: 1 }, []), rounds);

  it('ends with results by domain and suggests lessons for the goals that were hard', async () => {
    const { rounds, steps } = await runDrill({
      40: '!repair mill',
      55: '',
      60: '!repair ferry',
      90: 'skip',
    });
    expect(steps.join()).toBe(
      'mill reached,leave mill,ferry reached,leave ferry,barn skipped,leave barn',
    );
    const result = formatResultOf(rounds);
    expect(result).toContain('The mill had a wrong name.');
    expect(result).not.toContain('The barn had');
    expect(result).toContain('2 of 3 goals reached in 1 min 0 s');
    expect(result).toContain(`
Services & Networking: 1 of 1
  ✓ ferry  reached after 10 s, with 1 hint
    Review: npx course read lessons/ferry
Storage: 1 of 2
  ✓ mill   reached after 30 s
  · barn   skipped after 20 s
    Review: npx course read lessons/barn
`);
  });

  it("ends when time is up even if the cluster hangs, and doesn't count setup time", async () => {
    const { rounds, outcomes, clocks } = await runDrill({ 30: 'skip', 50: '!hang' });
    expect(outcomes).toEqual(['skipped', 'out-of-time', 'not-begun']);
    expect(rounds.map(({ elapsedMs }) => elapsedMs)).toEqual([20_000, 100_000, 0]);
    expect([...clocks].join()).toMatch(/2 min left.*60 s left.*10 s left/);
    expect(formatResultOf(rounds)).not.toContain('lessons/barn');
  });

  it.each(['stop', ' Stop ', '!leave'])('can be stopped with "%s" during setup', async (action) => {
    const { outcomes, steps } = await runDrill({ 5: action });
    expect(outcomes).toEqual(['open', 'not-begun', 'not-begun']);
    expect(steps).toContain('leave mill');
  });

  it('shows no hint for a mistyped command, and no more hints than the goal has', async () => {
    const { output, rounds } = await runDrill({
      11: 'kubectl get pods',
      12: 'skip',
      30: '',
      31: 'hint',
      32: '',
    });
    expect(output).toContain('only tracks the drill');
    expect(rounds.map(({ hints }) => hints)).toEqual([0, 2, 0]);
  });

  it('goes back to a skipped goal, adds up its visits and then resumes', async () => {
    const { rounds, steps, output } = await runDrill({
      12: 'hint',
      15: 'skip',
      27: 'back 3',
      30: 'back',
      45: '!repair mill',
      60: '!repair ferry',
      80: '!repair barn',
    });
    expect(steps.filter((step) => !step.startsWith('leave')).join()).toBe(
      'mill skipped,ferry skipped,mill reached,ferry reached,barn reached',
    );
    expect(rounds[0]).toMatchObject({ outcome: 'reached', elapsedMs: 10_000, hints: 1 });
    expect(output).toContain('You can only go back to a goal that you skipped');
  });

  it('offers the skipped goals after the last one, on the same clock', async () => {
    const skips = { 11: 'skip', 22: 'skip', 33: 'skip' };
    const returned = await runDrill({ ...skips, 40: 'back 2', 55: '!repair ferry', 60: 'stop' });
    expect(returned.output).toMatch(/back 3.*: The barn/);
    expect(returned.outcomes).toEqual(['skipped', 'reached', 'skipped']);
    const tooLate = await runDrill({ ...skips, 200: 'back', 201: '!repair mill' });
    expect(tooLate.outcomes).toEqual(['skipped', 'skipped', 'skipped']);
  });

  it('continues after a goal fails to set up', async () => {
    const { outcomes, output } = await runDrill({
      0: '!refuse mill',
      1: '!repair ferry',
      40: 'stop',
    });
    expect(outcomes).toEqual(['failed', 'reached', 'open']);
    expect(output).toContain('No room. Make room.');
  });

  it('keeps the goals already reached when the cluster stops', async () => {
    const { outcomes, steps } = await runDrill({ 20: '!repair mill', 35: '!down' });
    expect(outcomes).toEqual(['reached', 'failed', 'failed']);
    expect(steps).toContain('leave ferry');
  });
});
