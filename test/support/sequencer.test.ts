import { expect, it } from 'vitest';
import { Sequencer } from './sequencer.ts';

const projects = ['unit', 'integration', 'e2e', 'browser-webkit'].map((name) => ({
  name,
  config: { sequence: { groupOrder: 0 } },
}));

async function sortProjects(bail: number) {
  const sequencer = new Sequencer({ config: { bail }, projects } as never);
  const files = projects.map((project) => ({ project, moduleId: 'a.test.ts' }));
  return (await sequencer.sort(files as never)).map(({ project }) => project.name);
}

it('starts a full run with the slow projects', async () => {
  expect(await sortProjects(0)).toEqual(['browser-webkit', 'e2e', 'integration', 'unit']);
});

it('starts with the quick projects if the run stops at the first failure', async () => {
  expect(await sortProjects(1)).toEqual(['unit', 'integration', 'e2e', 'browser-webkit']);
});
