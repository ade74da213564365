import { expect, it } from 'vitest';
import { noProgress } from '../../../learner/progress/progress-state.ts';
import { frontScreen } from '../app-state.ts';
import { begunProgress, type FixtureFacts, fixturePorts } from '../fixture/ports.ts';
import { failedRecord, passedRecord } from '../fixture/records.ts';
import { Session } from './session.ts';
import { hasPassed } from './world.ts';

function open(facts: FixtureFacts = {}) {
  const ports = fixturePorts({ progress: begunProgress, ...facts });
  const quits: string[] = [];
  const terminal = {
    lend: async (use: () => Promise<void>) => {
      quits.push('lent');
      await use();
      quits.push('taken back');
    },
    suspend: async () => void quits.push('suspended'),
    quit: () => void quits.push('quit'),
  };
  const settings = {
    size: { columns: 80, rows: 24 },
    ticks: false,
    spoken: false,
    reducedMotion: false,
  };
  const session = new Session(ports, terminal, settings);
  session.start();
  const press = (...keys: string[]) => {
    for (const key of keys) session.press(key);
  };
  const front = () => {
    const screen = frontScreen(session.current());
    return 'id' in screen ? `${screen.kind} ${screen.id}` : screen.kind;
  };
  return { ports, session, press, front, quits };
}

const at = (screen: 'lesson' | 'exercise', id: string) => ({
  progress: { ...begunProgress, place: { screen, id } },
});

it('the course opens where it was left', () => {
  expect(open(at('exercise', 'etcd/watch')).front()).toBe('exercise etcd/watch');
  expect(open(at('lesson', 'etcd/leases')).front()).toBe('lesson etcd/leases');
});

it('who has finished what was at hand begins the next day with what comes next', () => {
  const { current } = begunProgress;
  expect(current).toEqual({ kind: 'exercise', id: 'etcd/mvcc-store' });
  expect(open(at('exercise', 'etcd/mvcc-store')).front()).toBe('lesson etcd/watching');
  expect(open(at('exercise', 'scheduler/node-affinity')).front()).toBe(
    'exercise scheduler/node-affinity',
  );
});

it('stubs that are newer in the course are told of at the start, once', () => {
  const { session, press } = open({ outdated: ['etcd/watch', 'etcd/lease'] });
  expect(session.current().says).toMatch(/^2 newer stubs are available\. Run npx course update/);
  press('j');
  expect(session.current().says).toBeNull();
  expect(session.current().world.news).toHaveLength(1);
  expect(open().session.current().says).toBeNull();
});

it('a place that is no longer in the course is home, where the next step is selected', () => {
  const { front, session } = open(at('exercise', 'etcd/gone'));
  expect(front()).toBe('home');
  expect(frontScreen(session.current())).toMatchObject({ selected: { id: 'etcd/watching' } });
});

it('from home over the lesson to the exercise and back with Esc', () => {
  const { press, front } = open();
  press('g', 'j', 'j', 'enter', 'x');
  expect(front()).toBe('exercise etcd/mvcc-store');
  press('esc');
  expect(front()).toBe('lesson etcd/revisions');
  press('esc', 'esc', 'esc');
  expect(front()).toBe('home');
});

it('] and [ walk along the core path', () => {
  const { press, front } = open(at('lesson', 'etcd/revisions'));
  press(']');
  expect(front()).toBe('exercise etcd/mvcc-store');
  press(']', ']');
  expect(front()).toBe('exercise etcd/watch');
  press(']');
  expect(front()).toBe('lesson apiserver/optimistic-concurrency');
  press('[', '[', '[', '[', '[');
  expect(front()).toBe('lesson course/the-whole-picture');
});

it('the rest follows the core path, in the order of the course', () => {
  const { press, front } = open(at('exercise', 'proxy/service-proxy'));
  press(']');
  expect(front()).toBe('lesson etcd/what-etcd-is-for');
  press(']', ']');
  expect(front()).toBe('exercise etcd/transactions');
});

it('the first start opens the warm-up, and its pass leads over the map to the first lesson', () => {
  const { press, ports, session, front } = open({ hasWorkspace: false, progress: noProgress });
  press('enter');
  expect(front()).toBe('exercise start/warm-up');
  ports.save();
  ports.verdict({ ...passedRecord, exercise: 'start/warm-up' });
  expect(session.current().world.completed).toBeNull();
  press(']');
  expect(front()).toBe('home');
  press(']');
  expect(front()).toBe('lesson course/the-whole-picture');
  press('esc');
  expect(front()).toBe('home');
});

it('looking something up changes neither what is next nor what a command without a name means', () => {
  const { press, ports, session, front } = open({ untouched: true });
  const before = session.current().world.progress.current;
  press('f', ...'tombstone', 'enter');
  expect(front()).toBe('lesson etcd/revisions');
  press('esc', 'esc', 'a', '/', ...'dns', 'enter', 'enter');
  expect(front()).toBe('exercise addons/cluster-dns');
  ports.start();
  ports.verdict({ ...failedRecord, exercise: 'addons/cluster-dns' });
  press('esc');
  expect(session.current().world.progress.current).toBe(before);
  press('c');
  expect(front()).toBe('lesson etcd/watching');
});

it('only the exercise in front is watched', () => {
  const { press, ports } = open(at('exercise', 'etcd/watch'));
  press('L', 'x', 'esc', 'esc');
  expect(
    ports.done.filter((words) => words.includes('watch '.trim()) && !words.startsWith('keep')),
  ).toEqual([
    'watch etcd/watch',
    'stop watching etcd/watch',
    'watch etcd/watch',
    'stop watching etcd/watch',
  ]);
});

it('a verdict is kept before it is shown, and never moves the learner on', () => {
  const { ports, session, front } = open(at('exercise', 'etcd/watch'));
  ports.save();
  ports.verdict({ ...passedRecord, exercise: 'etcd/watch' });
  expect(ports.done.at(-1)).toBe('keep verdict passed');
  expect(hasPassed(session.current().world.progress, 'etcd/watch')).toBe(true);
  expect(front()).toBe('exercise etcd/watch');
  expect(session.current().lastVerdict?.status).toBe('passed');
});

it('a key is heard once by those who draw', () => {
  const { session, press } = open();
  const heard: string[] = [];
  session.subscribe(() => void heard.push('changed'));
  press('enter');
  expect(heard).toEqual(['changed']);
});

it('an editor of the terminal borrows the terminal', async () => {
  const { press, ports, quits } = open(at('exercise', 'etcd/watch'));
  ports.verdict({ ...failedRecord, exercise: 'etcd/watch' });
  press('e');
  await new Promise((resolve) => setImmediate(resolve));
  expect(quits).toEqual(['lent', 'taken back']);
  expect(ports.done.at(-1)).toMatch('edit /home/ada/my-cluster/etcd/watch.ts');
});

it('a lesson that cannot be read says why, and the screen below stays', () => {
  const { press, ports, session, front } = open();
  ports.content.lesson = () => {
    throw new Error('lessons/etcd/01-revisions/en.md: is missing.');
  };
  press('g', 'j', 'j', 'enter');
  expect(front()).toBe('home');
  expect(session.current().says).toBe('lessons/etcd/01-revisions/en.md: is missing.');
  expect(ports.done).toContain('log Error: lessons/etcd/01-revisions/en.md: is missing.');
});

it('a part of the course that was replaced while it was open says what to do', async () => {
  const { press, ports, session, front } = open();
  const gone = Object.assign(new Error("Cannot find module '/c/dist/chunks/lessons-X.js'"), {
    code: 'ERR_MODULE_NOT_FOUND',
  });
  ports.content.lesson = () => Promise.reject(gone);
  press('g', 'j', 'j', 'enter');
  await new Promise((resolve) => setImmediate(resolve));
  expect(front()).toBe('home');
  expect(session.current().says).toBe(
    'The course was updated. Press q and launch it again. Your work is safe.',
  );
  expect(ports.done.join()).toContain('log Error: Cannot find module');
});

it('a workspace that cannot be made says why, and can be tried again', () => {
  const { press, ports, session, front } = open({ hasWorkspace: false });
  const create = ports.workspace.create;
  ports.workspace.create = () => {
    throw new Error('/home/ada is read-only');
  };
  press('enter');
  expect(frontScreen(session.current())).toMatchObject({ error: '/home/ada is read-only' });
  ports.workspace.create = create;
  press('enter');
  expect(front()).toBe('home');
});

it('a grading that fails on our side is said, and the verdict before stays', () => {
  const { ports, session } = open(at('exercise', 'etcd/watch'));
  ports.verdict({ ...failedRecord, exercise: 'etcd/watch' });
  ports.fail(new Error('the box could not be started'));
  expect(frontScreen(session.current())).toMatchObject({
    error: 'the box could not be started',
    record: { status: 'failed' },
  });
});

it('quitting keeps the place in the text, and asks nothing', () => {
  const { press, session, ports, quits } = open(at('lesson', 'etcd/revisions'));
  press('space', 'q');
  expect(quits).toEqual(['quit']);
  session.close();
  expect(ports.done.some((words) => words.startsWith('keep position'))).toBe(true);
  expect(ports.done.at(-1)).toBe('keep place lesson etcd/revisions');
});

it('after the end nothing is heard any more', () => {
  const { session, press } = open();
  session.close();
  const state = session.current();
  press('enter');
  session.dispatch({ type: 'said', message: 'late' });
  expect(session.current()).toBe(state);
});
