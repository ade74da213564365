import { expect, it } from 'vitest';
import { Sequencer } from './sequencer.ts';

const projects = ['unit', 'integration', 'e2e', 'browser-webkit'].map((name) => ({
  name,
  config: { sequence: { groupOrder: 0 } },
}));
const cache = { getTestSpecificationResult: () => undefined };

async function sortProjects(bail: number) {
  const sequencer = new Sequencer({ config: { bail, root: '/course' }, projects, cache } as never);
  const files = projects.map((project) => ({ project, moduleId: '/course/a.test.ts' }));
  return (await sequencer.sort(files as never)).map(({ project }) => project.name);
}

it('starts a full run with the slow projects', async () => {
  expect(await sortProjects(0)).toEqual(['browser-webkit', 'e2e', 'integration', 'unit']);
});

it('starts with the quick projects if the run stops at the first failure', async () => {
  expect(await sortProjects(1)).toEqual(['unit', 'integration', 'e2e', 'browser-webkit']);
});

it('starts a full run with the slowest files, whatever their project', async () => {
  const sequencer = new Sequencer({ config: { root: '/course' }, projects, cache } as never);
  const files = [
    { project: projects[3], moduleId: '/course/test/e2e/site/links.test.ts' },
    { project: projects[2], moduleId: '/course/test/e2e/terminal/interrupt/interrupt.test.ts' },
    { project: projects[2], moduleId: '/course/test/e2e/cluster/goal-plays/a.test.ts' },
  ];
  expect(await sequencer.sort(files as never)).toEqual(files.toReversed());
});
