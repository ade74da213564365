import { expect, it } from 'vitest';
import { hasPassed } from '../../../learner/index.ts';
import { noProgress } from '../../../learner/progress/progress-state.ts';
import { frontScreen } from '../app-state.ts';
import { createFixturePorts, type FixtureOptions, partialProgress } from '../fixture/ports.ts';
import { failedRecord, passedRecord } from '../fixture/records.ts';
import { fixtureSettings } from '../fixture/session.ts';
import { Session } from './session.ts';

function open(options: FixtureOptions = {}) {
  const ports = createFixturePorts({ progress: partialProgress, ...options });
  const terminalCalls: string[] = [];
  const terminal = {
    handOver: async (use: () => Promise<void>) => {
      terminalCalls.push('lent');
      await use();
      terminalCalls.push('taken back');
    },
    suspend: async () => void terminalCalls.push('suspended'),
    quit: () => void terminalCalls.push('quit'),
  };
  const session = new Session(ports, terminal, fixtureSettings);
  session.start();
  const press = (...keys: string[]) => {
    for (const key of keys) session.press(key);
  };
  const topScreen = () => {
    const screen = frontScreen(session.current());
    return 'id' in screen ? `${screen.kind} ${screen.id}` : screen.kind;
  };
  return { ports, session, press, topScreen, terminalCalls };
}

const resumeAt = (screen: 'lesson' | 'exercise', id: string) => ({
  progress: { ...partialProgress, place: { screen, id } },
});

it('resumes on the screen that was last open', () => {
  expect(open(resumeAt('exercise', 'etcd/watch')).topScreen()).toBe('exercise etcd/watch');
  expect(open(resumeAt('lesson', 'etcd/leases')).topScreen()).toBe('lesson etcd/leases');
});

it('resumes at the next item if the current one was finished', () => {
  const { current } = partialProgress;
  expect(current).toEqual({ kind: 'exercise', id: 'etcd/mvcc-store' });
  expect(open(resumeAt('exercise', 'etcd/mvcc-store')).topScreen()).toBe('lesson etcd/watching');
  expect(open(resumeAt('exercise', 'scheduler/node-affinity')).topScreen()).toBe(
    'exercise scheduler/node-affinity',
  );
});

it('announces newer stubs once at startup', () => {
  const { session, press } = open({ outdated: ['etcd/watch', 'etcd/lease'] });
  expect(session.current().message).toMatch(/^Newer files: 2\. Run npx course update/);
  press('j');
  expect(session.current().message).toBeNull();
  expect(session.current().context.notices).toHaveLength(1);
  expect(open().session.current().message).toBeNull();
});

it('falls back to home, with the next item selected, if the saved place no longer exists', () => {
  const { topScreen, session } = open(resumeAt('exercise', 'etcd/gone'));
  expect(topScreen()).toBe('home');
  expect(frontScreen(session.current())).toMatchObject({ selected: { id: 'etcd/watching' } });
});

it('navigates from home to a lesson to its exercise, and back with Esc', () => {
  const { press, topScreen } = open();
  press('g', 'j', 'j', 'enter', 'x');
  expect(topScreen()).toBe('exercise etcd/mvcc-store');
  press('esc');
  expect(topScreen()).toBe('lesson etcd/revisions');
  press('esc', 'esc', 'esc');
  expect(topScreen()).toBe('home');
});

it('] opens the next step and then skips it, and [ moves back along the core path', () => {
  const { press, topScreen, ports } = open(resumeAt('lesson', 'etcd/revisions'));
  press(']');
  expect(topScreen()).toBe('lesson etcd/watching');
  press(']', 'y');
  expect(topScreen()).toBe('exercise etcd/watch');
  expect(ports.calls).not.toContain('save read etcd/watching');
  press(']', 'y');
  expect(topScreen()).toBe('lesson apiserver/optimistic-concurrency');
  press('[', '[', '[', '[', '[');
  expect(topScreen()).toBe('lesson course/the-whole-picture');
});

it("leads from the core path's last exercise back to what's left of it", () => {
  const { press, topScreen } = open(resumeAt('exercise', 'proxy/service-proxy'));
  press(']');
  expect(topScreen()).toBe('lesson etcd/watching');
});

it('leads back to the core path from an unfinished exercise off it, and skips nothing', () => {
  const { press, topScreen, ports } = open(resumeAt('exercise', 'etcd/transactions'));
  press(']');
  expect(topScreen()).toBe('lesson etcd/watching');
  expect(ports.progress.read().skipped).toEqual({});
});

it('opens the warm-up on the first launch, and goes through the map to the first lesson after it passes', () => {
  const { press, ports, session, topScreen } = open({ hasWorkspace: false, progress: noProgress });
  press('enter');
  expect(topScreen()).toBe('exercise start/warm-up');
  ports.saveAndGrade({ ...passedRecord, exercise: 'start/warm-up' });
  expect(session.current().context.completed).toBeNull();
  press(']');
  expect(topScreen()).toBe('home');
  press(']');
  expect(topScreen()).toBe('lesson course/the-whole-picture');
  press('esc');
  expect(topScreen()).toBe('home');
});

it("browsing doesn't change the next item or the default exercise for commands", () => {
  const { press, ports, session, topScreen } = open({ untouched: true });
  const before = session.current().context.progress.current;
  press('f', ...'tombstone', 'enter');
  expect(topScreen()).toBe('lesson etcd/revisions');
  press('esc', 'esc', 'a', '/', ...'dns', 'enter', 'enter');
  expect(topScreen()).toBe('exercise addons/cluster-dns');
  ports.startGrading();
  ports.finishGrading({ ...failedRecord, exercise: 'addons/cluster-dns' });
  press('esc');
  expect(session.current().context.progress.current).toBe(before);
  press('c');
  expect(topScreen()).toBe('lesson etcd/watching');
});

it('only watches the exercise on the top screen', () => {
  const { press, ports } = open(resumeAt('exercise', 'etcd/watch'));
  press('L', 'x', 'esc', 'esc');
  expect(
    ports.calls.filter((entry) => entry.includes('watch '.trim()) && !entry.startsWith('save')),
  ).toEqual([
    'watch etcd/watch',
    'stop watching etcd/watch',
    'watch etcd/watch',
    'stop watching etcd/watch',
  ]);
});

it('saves a verdict before showing it, and stays on the exercise', () => {
  const { ports, session, topScreen } = open(resumeAt('exercise', 'etcd/watch'));
  ports.saveAndGrade({ ...passedRecord, exercise: 'etcd/watch' });
  expect(ports.calls.at(-1)).toBe('save verdict passed');
  expect(hasPassed(session.current().context.progress, 'etcd/watch')).toBe(true);
  expect(topScreen()).toBe('exercise etcd/watch');
  expect(session.current().lastVerdict?.status).toBe('passed');
});

it('notifies subscribers once per key press', () => {
  const { session, press } = open();
  const notifications: string[] = [];
  session.subscribe(() => void notifications.push('changed'));
  press('enter');
  expect(notifications).toEqual(['changed']);
});

it('hands the terminal over to a terminal editor', async () => {
  const { press, ports, terminalCalls } = open(resumeAt('exercise', 'etcd/watch'));
  ports.finishGrading({ ...failedRecord, exercise: 'etcd/watch' });
  press('e');
  await new Promise((resolve) => setImmediate(resolve));
  expect(terminalCalls).toEqual(['lent', 'taken back']);
  expect(ports.calls.at(-1)).toMatch('edit /home/ada/my-cluster/etcd/watch.ts');
});

it("shows the error and stays on the previous screen when a lesson can't be read", () => {
  const { press, ports, session, topScreen } = open();
  ports.content.lesson = () => {
    throw new Error('lessons/etcd/01-revisions/en.md: is missing.');
  };
  press('g', 'j', 'j', 'enter');
  expect(topScreen()).toBe('home');
  expect(session.current().message).toBe('lessons/etcd/01-revisions/en.md: is missing.');
  expect(ports.calls).toContain('log Error: lessons/etcd/01-revisions/en.md: is missing.');
});

it('asks for a restart when the course was updated while it was running', async () => {
  const { press, ports, session, topScreen } = open();
  const moduleNotFound = Object.assign(
    new Error("Cannot find module '/c/dist/chunks/lessons-X.js'"),
    {
      code: 'ERR_MODULE_NOT_FOUND',
    },
  );
  ports.content.lesson = () => Promise.reject(moduleNotFound);
  press('g', 'j', 'j', 'enter');
  await new Promise((resolve) => setImmediate(resolve));
  expect(topScreen()).toBe('home');
  expect(session.current().message).toBe(
    'The course was updated. Press q and launch it again. Your work is safe.',
  );
  expect(ports.calls.join()).toContain('log Error: Cannot find module');
});

it("shows the error when the workspace can't be created, and allows a retry", async () => {
  const { press, ports, session, topScreen } = open({ hasWorkspace: false });
  const create = ports.workspace.create;
  ports.workspace.create = () => {
    throw new Error('/home/ada is read-only');
  };
  press('enter');
  await expect
    .poll(() => frontScreen(session.current()))
    .toMatchObject({ error: '/home/ada is read-only' });
  ports.workspace.create = create;
  press('enter');
  expect(topScreen()).toBe('home');
});

it('shows an internal grading error and keeps the previous verdict', () => {
  const { ports, session } = open(resumeAt('exercise', 'etcd/watch'));
  ports.finishGrading({ ...failedRecord, exercise: 'etcd/watch' });
  ports.failGrading(new Error('the box could not be started'));
  expect(frontScreen(session.current())).toMatchObject({
    error: 'the box could not be started',
    record: { status: 'failed' },
  });
});

it('saves the reading position on quit, without asking for confirmation', () => {
  const { press, session, ports, terminalCalls } = open(resumeAt('lesson', 'etcd/revisions'));
  press('space', 'q');
  expect(terminalCalls).toEqual(['quit']);
  session.close();
  expect(ports.calls.some((entry) => entry.startsWith('save position'))).toBe(true);
  expect(ports.calls.at(-1)).toBe('save place lesson etcd/revisions');
});

it("ignores keys and actions after it's closed", () => {
  const { session, press } = open();
  session.close();
  const state = session.current();
  press('enter');
  session.dispatch({ type: 'show-message', message: 'late' });
  expect(session.current()).toBe(state);
});
