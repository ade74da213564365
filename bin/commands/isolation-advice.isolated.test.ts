// Every message about a missing sandbox must name the way out for the computer that it's on.
import { afterEach, expect, it, vi } from 'vitest';
import { addEnforcementNote } from '../../cluster/goals/mall/policies.ts';
import { explainWhyImagesCannotRun } from '../../cluster/index.ts';
import { requireGrader } from './class/require-grader.ts';
import { requirePrerequisites, suggestForUnavailableGoals } from './cluster/goal/prerequisites.ts';
import { checkImages, checkNftables } from './doctor-cluster.ts';

vi.mock(import('../../grader/index.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  verifyCompiler: async () => {},
}));

const realPlatform = process.platform;
const setPlatform = (value: string) => Object.defineProperty(process, 'platform', { value });
afterEach(() => void setPlatform(realPlatform));

async function getFix(action: () => unknown): Promise<string | undefined> {
  try {
    await action();
    return undefined;
  } catch (error) {
    return (error as { fix: string }).fix;
  }
}

const messages: Record<string, () => unknown> = {
  "doctor's images": () => checkImages().advice,
  "doctor's nftables": async () => (await checkNftables()).advice,
  'cluster load': () => explainWhyImagesCannotRun()?.fix,
  'a goal that needs bubblewrap': () =>
    getFix(() => requirePrerequisites({ name: 'bank', needs: ['bubblewrap'] })),
  'a goal that needs real images': () =>
    getFix(() => requirePrerequisites({ name: 'shipyard', needs: ['images'] })),
  'a list of goals': () => suggestForUnavailableGoals(['images']).join(),
  'a check of NetworkPolicies': () => addEnforcementNote('No stock.'),
  'class grade': () => getFix(() => requireGrader('required')),
};

it.each(Object.entries(messages))('%s names the dev container on a Mac', async (_, getMessage) => {
  setPlatform('darwin');
  expect(await getMessage()).toContain('docs/container.md');
});

it.each(Object.entries(messages))('%s names WSL on Windows', async (_, getMessage) => {
  setPlatform('win32');
  expect(await getMessage()).toContain('wsl --install');
});
