import { expect, it } from 'vitest';
import { natCases } from '../../../exercises/kit/iptables/restore-cases.ts';
import { Enclosure } from './enclosure.ts';
import { lackFor } from './lacks.ts';

it.skipIf(lackFor(''))('the real iptables-restore answers as the tracer does', async () => {
  const questions = natCases.map(([, ...lines]) => {
    const text = ['*nat', ...lines, 'COMMIT'].join('\n');
    return `ip netns exec asked iptables-restore 2>&1 <<'END' && echo ACCEPTED || echo REFUSED\n${text}\nEND`;
  });
  const enclosure = await Enclosure.open();
  try {
    const told = await enclosure.run(['sh'], ['ip netns add asked', ...questions].join('\n'));
    const answers = told.match(/^(ACCEPTED|REFUSED)$/gm) ?? [];
    expect(answers.map((answer, i) => [answer === 'ACCEPTED', ...natCases[i]!.slice(1)])).toEqual(
      natCases,
    );
  } finally {
    await enclosure.close();
  }
});
