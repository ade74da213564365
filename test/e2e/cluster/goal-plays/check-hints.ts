import { execa } from 'execa';
import type { ExpectStatic } from 'vitest';
import type { Goal } from '../../../../cluster/index.ts';
import { findClients, newest, oldest } from '../../../support/clients/find-clients.ts';

const clients = [await findClients(oldest), await findClients(newest)];
/** A command that only reads, and has no placeholder such as NAME. */
const commandPattern = /^kubectl (?:-n \S+ )?(?:get|describe) [a-z0-9 ,./=-]+$/;

/**
 * Runs the commands in a goal's hints with both versions of kubectl. They must agree on which of the
 * hint's quoted words appear, and must show events if the hint says so. Call it after the setup.
 */
export async function expectHintsToHold(
  expect: ExpectStatic,
  goal: Goal,
  env: Record<string, string>,
): Promise<void> {
  for (const hint of goal.hints) {
    const quoted = Array.from(hint.matchAll(/`([^`\n]+)`/g), ([, text]) => text!);
    for (const command of quoted.filter((text) => commandPattern.test(text))) {
      if (/ (?:-w|--watch)\b/.test(command)) continue;
      const summarize = async (kubectl: string) => {
        const args = ['-n', goal.name, ...command.split(' ').slice(1)];
        const { stdout, exitCode } = await execa(kubectl, args, { env, reject: false });
        const words = quoted.filter((word) => stdout.includes(word));
        // There's nothing to describe if the learner has yet to create the object.
        const isAboutEvents = /\bevent/i.test(hint) && args.includes('describe') && stdout !== '';
        return { exitCode, words, lacksEvents: isAboutEvents && !/^Events:/m.test(stdout) };
      };
      const compare = async () => {
        const results = await Promise.all(
          clients.flatMap((one) => (one ? summarize(one.kubectl) : [])),
        );
        expect(results.at(-1), command).toEqual({ ...results[0], lacksEvents: false });
        return true;
      };
      await expect.poll(compare, { timeout: 30_000, interval: 500 }).toBe(true);
    }
  }
}
