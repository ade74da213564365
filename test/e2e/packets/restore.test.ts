import { expect, it } from 'vitest';
import { natCases } from '../../../libraries/kit/iptables/restore-cases.ts';
import { findMissingSupport } from './find-missing-support.ts';
import { NetnsSandbox } from './netns-sandbox.ts';

it.skipIf(findMissingSupport(''))(
  'the real iptables-restore accepts and rejects the same rules as the packet tracer',
  async () => {
    const commands = natCases.map(([, ...lines]) => {
      const text = ['*nat', ...lines, 'COMMIT'].join('\n');
      return `ip netns exec asked iptables-restore 2>&1 <<'END' && echo ACCEPTED || echo REFUSED\n${text}\nEND`;
    });
    const sandbox = await NetnsSandbox.open();
    try {
      const output = await sandbox.run(['sh'], ['ip netns add asked', ...commands].join('\n'));
      const results = output.match(/^(ACCEPTED|REFUSED)$/gm) ?? [];
      expect(results.map((result, i) => [result === 'ACCEPTED', ...natCases[i]!.slice(1)])).toEqual(
        natCases,
      );
    } finally {
      await sandbox.close();
    }
  },
);
