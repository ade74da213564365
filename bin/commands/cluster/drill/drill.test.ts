import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { domainsOf, type Goal } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/usage-error.ts';
import type { DrillWish, Round } from './drill-state.ts';
import { planDrill } from './plan-drill.ts';
import { type DrillPorts, playDrill } from './play-drill.ts';
import { openingText, resultText } from './wording.ts';

function makeGoal(name: string, facts: Partial<Goal> = {}): Goal {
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
    ...facts,
  };
}

describe('the choice of goals', () => {
  const goals = domainsOf('cka').flatMap(({ name }) =>
    Array.from({ length: 8 }, (_, index) => makeGoal(`${name}-${index}`, { cka: name })),
  );
  const plan = (wish: Partial<DrillWish>, all = goals) =>
    planDrill(all, { goals: 5, seed: 1, ...wish }, ['helm']);
  const countByDomain = (drawn: readonly Goal[]) =>
    domainsOf('cka').map(({ name }) => drawn.filter(({ cka }) => cka === name).length);

  it('is spread as the exam weighs its domains', () => {
    for (const seed of [0, 1, 2])
      expect(countByDomain(plan({ goals: 20, seed }).goals)).toEqual([5, 3, 4, 2, 6]);
  });

  it('gives a light domain its share of short drills', () => {
    const drawn = Array.from({ length: 2000 }, (_, seed) => plan({ goals: 1, seed }).goals).flat();
    const percents = countByDomain(drawn).map((count) => Math.round(count / 100) * 5);
    expect(percents).toEqual([25, 15, 20, 10, 30]);
  });

  it('mixes repairs and tasks that build, also where one kind is rare', () => {
    const mixed = goals.map((goal, at): Goal => (at % 8 < 2 ? { ...goal, kind: 'build' } : goal));
    for (let seed = 0; seed < 50; seed++) {
      const kinds = plan({ goals: 4, seed }, mixed).goals.map(({ kind }) => kind);
      expect(kinds.sort()).toEqual(['build', 'build', 'repair', 'repair']);
    }
  });

  it('is the same for the same seed', () => {
    expect(plan({ seed: 7 }).goals).toEqual(plan({ seed: 7 }).goals);
    expect(plan({ seed: 7 }).goals).not.toEqual(plan({ seed: 8 }).goals);
  });

  it('takes no goal twice, and fills up when a domain has too few', () => {
    expect(new Set(plan({ goals: 39 }).goals).size).toBe(39);
  });

  it('keeps to one domain, and says when it has too few goals', () => {
    const drill = plan({ domain: 'storage', goals: 10 });
    expect(countByDomain(drill.goals)).toEqual([0, 0, 0, 8, 0]);
    expect(openingText(drill, 'cd .')).toContain('8 goals in 48 minutes');
    expect(openingText(drill, 'cd .')).toMatch(/Only\s8\sgoals/);
  });

  it('finds the exam of a domain', () => {
    const all = [makeGoal('mill', { ckad: 'design' })];
    expect(plan({ domain: 'design' }, all).exam).toBe('ckad');
    expect(() => plan({ domain: 'design', exam: 'cka' }, all)).toThrow('"design" for the CKA');
    expect(() => plan({ exam: 'cks' })).toThrow('Unknown exam "cks"');
  });

  it('leaves out what this computer cannot play, and says so', () => {
    const chart = makeGoal('chart', { cka: 'storage', needs: ['helm'] });
    const drill = plan({ goals: 50 }, [...goals, chart]);
    expect(drill.goals).not.toContain(chart);
    expect(openingText(drill, 'cd .')).toMatch(/chart\s\(needs\shelm\)/);
    expect(() => plan({}, [chart])).toThrow('chart (needs helm)');
  });
});

describe('a drill', () => {
  beforeEach(() => vi.useFakeTimers());
  afterEach(() => vi.useRealTimers());

  const goals = [
    makeGoal('mill', { cka: 'storage' }),
    makeGoal('ferry', { cka: 'networking' }),
    makeGoal('barn', { cka: 'storage' }),
  ];
  const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

  /** `acts` by second: a line to type, or what happens. A set-up takes 10 seconds, and the limit is 2 minutes. */
  async function play(acts: Record<number, string>) {
    const start = Date.now();
    const due = Object.entries(acts).map(([second, act]) => ({ at: start + +second * 1000, act }));
    const has = (act: string) => due.some((each) => each.act === act && each.at <= Date.now());
    const lines = due.filter(({ act }) => !act.startsWith('!'));
    const seen = { told: '', clocks: new Set<string>(), steps: [] as string[] };
    const ports: DrillPorts = {
      player: {
        tell: (text) => (seen.told += text),
        showMissing: () => {},
        showClock: (text) => seen.clocks.add(text),
        takeLine: () => (lines[0] && lines[0].at <= Date.now() ? lines.shift()?.act : undefined),
        hasLeft: () => has('!leave'),
      },
      pace: { now: () => Date.now(), pause: () => sleep(500) },
      record: ({ goal, outcome }) => seen.steps.push(`${goal.name} ${outcome}`),
      async setUp({ name }) {
        await sleep(10_000);
        if (has(`!refuse ${name}`)) throw new UsageError('No room.', 'Make room.');
        const look = async () => {
          if (has('!hang')) await new Promise(() => {});
          if (has('!down')) throw new UsageError('Your cluster has stopped.', 'Start it.');
          return has(`!repair ${name}`) ? undefined : 'No Pod is ready.';
        };
        return { look, leave: async () => void seen.steps.push(`leave ${name}`) };
      },
    };
    const played = playDrill(goals, 120_000, ports);
    await vi.runAllTimersAsync();
    const rounds = await played;
    return { ...seen, rounds, outcomes: rounds.map(({ outcome }) => outcome) };
  }

  const resultOf = (rounds: readonly Round[]) =>
    resultText(planDrill(goals, { goals: 3, seed: 1 }, []), rounds);

  it('ends with a result by domain, and the lessons of what was hard', async () => {
    const { rounds, steps } = await play({
      40: '!repair mill',
      55: '',
      60: '!repair ferry',
      90: 'skip',
    });
    expect(steps.join()).toBe(
      'mill reached,leave mill,ferry reached,leave ferry,barn skipped,leave barn',
    );
    const result = resultOf(rounds);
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

  it('ends when the time is up, also if the cluster gives no answer, and does not count set-ups', async () => {
    const { rounds, outcomes, clocks } = await play({ 30: 'skip', 50: '!hang' });
    expect(outcomes).toEqual(['skipped', 'out-of-time', 'not-begun']);
    expect(rounds.map(({ ms }) => ms)).toEqual([20_000, 100_000, 0]);
    expect([...clocks].join()).toMatch(/2 min left.*60 s left.*10 s left/);
    expect(resultOf(rounds)).not.toContain('lessons/barn');
  });

  it.each(['stop', ' Stop ', '!leave'])('can be ended with "%s" during a set-up', async (act) => {
    const { outcomes, steps } = await play({ 5: act });
    expect(outcomes).toEqual(['open', 'not-begun', 'not-begun']);
    expect(steps).toContain('leave mill');
  });

  it('gives no hint for a command, and no more hints than the goal has', async () => {
    const { told, rounds } = await play({
      11: 'kubectl get pods',
      12: 'skip',
      30: '',
      31: 'hint',
      32: '',
    });
    expect(told).toContain('only tracks the drill');
    expect(rounds.map(({ hints }) => hints)).toEqual([0, 2, 0]);
  });

  it('goes on after a goal that cannot be set up', async () => {
    const { outcomes, told } = await play({ 0: '!refuse mill', 1: '!repair ferry', 40: 'stop' });
    expect(outcomes).toEqual(['failed', 'reached', 'open']);
    expect(told).toContain('No room. Make room.');
  });

  it('keeps what was reached when the cluster stops', async () => {
    const { outcomes, steps } = await play({ 20: '!repair mill', 35: '!down' });
    expect(outcomes).toEqual(['reached', 'failed', 'failed']);
    expect(steps).toContain('leave ferry');
  });
});
