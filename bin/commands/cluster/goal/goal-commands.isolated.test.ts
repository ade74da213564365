import './testing/fake-course.ts';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openStageFiles } from '../../../../cluster/daemon/stage-files.ts';
import { ThrowawayCluster } from '../../../../cluster/daemon/throwaway-cluster.ts';
import {
  readThrowawayInfo,
  writeThrowawayInfo,
} from '../../../../cluster/daemon/throwaway-info.ts';
import { chooseEntry, detachGoal, quitGoal, stopIfUnusable } from './goal-commands.ts';
import { type LiveGoal, openGoal } from './open-goal.ts';
import { FakeCluster, getFakeGoal, stallSetup } from './testing/fake-cluster.ts';
import { createLearner } from './testing/fake-course.ts';

/** Runs these lines of a transcript. */
async function start(...lines: string[]) {
  const learner = createLearner();
  const { workspace } = learner;
  for (const line of lines) await learner.run(line);
  const throwaway = new ThrowawayCluster(workspace);
  const open = (name: string) => openGoal(getFakeGoal(name), { workspace });
  const getOwner = () => readThrowawayInfo(throwaway.root)?.owner;
  const setOwner = (owner: number | undefined) =>
    writeThrowawayInfo(throwaway.root, { ...readThrowawayInfo(throwaway.root), owner });
  return { learner, workspace, throwaway, open, getOwner, setOwner };
}

const operations = {
  quit: quitGoal,
  leave: (live: LiveGoal) => live.send('leave'),
  continue: (live: LiveGoal) => live.send('continue'),
  detach: detachGoal,
  stopIfUnusable: (live: LiveGoal) => stopIfUnusable(live, { references: true }),
};

describe("a goal's throwaway cluster", () => {
  it.each(['quit', 'leave', 'continue', 'detach', 'stopIfUnusable'] as const)(
    "isn't touched by another goal's %s",
    async (operation) => {
      const { throwaway, open, setOwner } = await start('pass etcd/watch', 'goal ending --no-wait');
      setOwner(operation === 'detach' ? process.pid : undefined);
      const before = readThrowawayInfo(throwaway.root);
      const other = await open('outage');
      await operations[operation](other);
      expect(readThrowawayInfo(throwaway.root)).toEqual(before);
      expect([await throwaway.isRunning(), await other.find()]).toEqual([true, undefined]);
    },
  );

  it.each(['quit', 'detach'] as const)(
    'stays with the terminal that is watching it after another one calls %s',
    async (operation) => {
      const { throwaway, open, getOwner, setOwner } = await start('goal ending --no-wait');
      setOwner(process.ppid);
      await operations[operation](await open('ending'));
      expect([await throwaway.isRunning(), getOwner()]).toEqual([true, process.ppid]);
    },
  );

  it('outlives a command with --no-wait, and any that comes to watch it', async () => {
    const { learner, throwaway } = await start('goal ending --no-wait', 'piped-goal ending');
    expect(await learner.run('ctrl-c')).toContain('is still set up');
    expect([await throwaway.isRunning(), throwaway.owner]).toEqual([true, undefined]);
  });

  it('stays with its watcher when another terminal begins the stage again', async () => {
    const lines = ['goal ending --no-wait', 'fix-and-check ending'];
    const { learner, getOwner, setOwner } = await start(...lines);
    setOwner(process.ppid);
    await learner.run('goal ending --restart-stage --no-wait');
    expect(getOwner()).toBe(process.ppid);
  });

  it('stays with the first terminal if a second one comes to watch, and quits', async () => {
    const { learner, throwaway, setOwner } = await start('goal control-plane --no-wait');
    setOwner(process.ppid);
    await learner.run('goal control-plane');
    expect(await learner.run('ctrl-c')).toContain('is still set up');
    expect(await throwaway.isRunning()).toBe(true);
  });

  it("isn't switched to the references if that would end an outage", async () => {
    const { learner, throwaway } = await start('pass etcd/watch', 'goal outage --no-wait');
    expect(await learner.run('goal outage --references')).toContain('--restart-stage --references');
    expect(new FakeCluster(throwaway.root).memory).toBe('trigger');
  });

  it('is restarted without the files of a learner who continues with --references', async () => {
    const { learner, throwaway } = await start('pass etcd/watch', 'goal ending --no-wait');
    await learner.run('goal ending --references');
    expect([await throwaway.isRunning(), throwaway.usesWorkspace]).toEqual([true, false]);
    expect(new FakeCluster(throwaway.root).memory).toBe('');
  });

  it.each([
    ['the first stage', []],
    ['a later stage', ['fix-and-check ending']],
  ])('keeps the reference solutions that it began with when %s begins again', async (_, lines) => {
    const { learner, throwaway } = await start(
      'pass etcd/watch',
      'goal ending --references --no-wait',
      ...lines,
    );
    await learner.run('goal ending --restart-stage --no-wait');
    expect(throwaway.usesWorkspace).toBe(false);
  });

  it("forgets the reference solutions for a stage that goes back to the learner's files", async () => {
    const { learner, throwaway } = await start(
      'pass etcd/watch',
      'goal ending --no-wait',
      'goal ending --restart-stage --references --no-wait',
    );
    expect(throwaway.usesWorkspace).toBe(false);
    await learner.run('goal ending --restart-stage --no-wait');
    expect(throwaway.usesWorkspace).toBe(true);
    expect(await learner.run('fix-and-check ending')).not.toContain('reference solutions');
  });

  it("keeps the learner's files if there's no copy to begin the stage from", async () => {
    const { learner, throwaway } = await start(
      'pass etcd/watch',
      'goal ending --no-wait',
      'fix-and-check ending',
    );
    rmSync(join(throwaway.root, '.course', 'stage-copies'), { recursive: true });
    expect(await learner.run('screen ending --restart-stage --references')).toContain('no copy');
    expect(throwaway.usesWorkspace).toBe(true);
  });

  it('begins the last stage again after an outage is over', async () => {
    const { learner } = await start('goal outage', 'fix', 'fix');
    expect(await learner.run('goal outage --restart-stage --no-wait')).toContain('Fix part 2.');
  });

  it('keeps its stage, for its own goal only, until that goal is removed', async () => {
    const { throwaway, open } = await start('goal ending --no-wait', 'fix-and-check ending');
    const run = await open('ending');
    await run.send('quit');
    expect(await run.find()).toMatchObject({ index: 1 });
    expect(await (await open('outage')).find()).toBeUndefined();
    await run.send('leave');
    expect(throwaway.goal).toBeUndefined();
  });

  it('has no stages to lose once its goal is over', async () => {
    const { open, workspace } = await start('goal outage', 'fix', 'fix');
    expect((await chooseEntry(await open('ending'), { workspace })).losses).toEqual([]);
  });

  it("runs none of the learner's files for a goal that breaks the control plane", async () => {
    const { throwaway } = await start('pass etcd/watch', 'goal control-plane --no-wait');
    expect([throwaway.goal, throwaway.usesWorkspace]).toEqual(['control-plane', false]);
  });

  it("stops only if the learner returns to a goal that's set up on their own cluster", async () => {
    const { throwaway, open } = await start('goal plain --no-wait', 'goal ending --no-wait');
    await (await open('own-stages')).send('continue');
    expect(await throwaway.isRunning()).toBe(true);
    await (await open('plain')).send('continue');
    expect(await throwaway.isRunning()).toBe(false);
  });

  it("isn't replaced if the learner wants to keep its finished stage", async () => {
    const { learner, throwaway } = await start('goal ending --no-wait', 'fix-and-check ending');
    const output = await learner.run('goal checkpoint n');
    expect(output).toContain('This discards 1 finished stage of "ending".');
    expect(throwaway.goal).toBe('ending');
  });

  it("isn't replaced without a question when another goal's first stage begins again", async () => {
    const lines = ['goal own-stages --no-wait', 'goal ending --no-wait', 'fix-and-check ending'];
    const { learner, throwaway } = await start(...lines);
    expect(await learner.run('goal own-stages --restart-stage n')).toContain('This discards 1');
    expect(throwaway.goal).toBe('ending');
  });

  it('picks up a file that only began to pass after the goal was set up', async () => {
    const { throwaway } = await start('goal ending --no-wait', 'pass etcd/watch');
    expect(new FakeCluster(throwaway.root).own).toEqual(['etcd/watch']);
  });

  it("keeps the finished stage if Ctrl+C interrupts the next one's setup", async () => {
    const { learner, throwaway } = await start('goal ending');
    const started = stallSetup(1);
    await learner.run('fix');
    await started;
    await learner.run('ctrl-c');
    const record = openStageFiles(throwaway.root).read('stage');
    expect(record).toMatchObject({ index: 0, state: 'passed' });
  });
});

it("doesn't remove another goal that has replaced the one that the learner leaves", async () => {
  const { open } = await start('goal plain --no-wait', 'goal own-stages --no-wait');
  await (await open('plain')).send('leave');
  expect(await (await open('own-stages')).find()).toBeDefined();
});

it("rejects --references for a goal on the learner's own cluster", async () => {
  const { learner } = await start();
  expect(await learner.run('goal plain --references')).toContain("--references doesn't apply");
});

describe('an attempt from 0.12.0', () => {
  it.each([
    ['a checkpoint with one stage', 'checkpoint', {}, 'Fix part 1.'],
    ['a stage that was about to begin again', 'ending', { rollsBackTo: 1 }, 'Fix part 2.'],
  ])('continues %s', async (_, name, fields, task) => {
    const { learner, throwaway } = await start(`goal ${name} --no-wait`);
    const cluster = new FakeCluster(throwaway.root);
    cluster.write('edit');
    if (name === 'ending') await learner.run('fix-and-check ending');
    else openStageFiles(throwaway.root).clear();
    if (name === 'ending') cluster.write('damage');
    cluster.stop();
    const info = {
      goal: name,
      usesWorkspace: true,
      isResumable: true,
      isReleased: true,
      ...fields,
    };
    writeThrowawayInfo(throwaway.root, info);
    expect(await learner.run(`piped-goal ${name} --no-wait`)).toContain(task);
    expect([cluster.has('edit'), cluster.has('damage')]).toEqual([true, false]);
  });

  it("continues a goal on the learner's cluster that has only its label", async () => {
    const { learner, workspace } = await start('goal plain --no-wait', 'damage');
    openStageFiles(workspace).clear();
    expect(await learner.run('screen plain')).toContain('The data is damaged.');
  });

  it('gets no record from being looked up', async () => {
    const { workspace, open } = await start('goal plain --no-wait');
    openStageFiles(workspace).clear();
    await (await open('plain')).find();
    expect(openStageFiles(workspace).read('stage')).toBeUndefined();
  });

  it('is started afresh if it has only its label, and was reached', async () => {
    const { learner, workspace } = await start('goal plain --no-wait', 'fix-and-check plain');
    openStageFiles(workspace).clear();
    expect(await learner.run('goal plain --no-wait')).not.toContain('Continuing');
  });

  it("stays on the learner's cluster if its goal has moved, until they start over", async () => {
    const { learner, workspace, throwaway } = await start();
    new FakeCluster(workspace).write('ending');
    openStageFiles(workspace).write('stage', { goal: 'ending', index: 1, state: 'open' });
    expect(await learner.run('piped-goal ending --no-wait')).toMatch(/Stage 2.*second terminal/s);
    expect(await learner.run('fix-and-check ending')).toContain('Stage 3 of 3');
    expect(throwaway.goal).toBeUndefined();
    expect(await learner.run('goal ending --restart --no-wait')).toMatch(/Stage 1.*throwaway/s);
    expect([throwaway.goal, new FakeCluster(workspace).has('ending')]).toEqual(['ending', false]);
  });
});
