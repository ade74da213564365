import { expect, it } from 'vitest';
import { lineWidth, plainText } from './line.ts';
import { wrapLine } from './wrap.ts';

it('keeps Chinese punctuation with its word at every width, even across spans', () => {
  const spans = [
    '调度器（',
    'kube-scheduler',
    '）说：“好”——然后',
    '等待',
    '……再看《',
    '清单',
    '》。',
  ].map((text) => ({ text }));
  for (let width = 8; width <= 40; width++) {
    const rows = wrapLine(spans, width);
    expect(Math.max(...rows.map(lineWidth))).toBeLessThanOrEqual(width);
    expect(rows.map(plainText).join('\n')).not.toMatch(/^[）：”—…》。]|[（“《]$/m);
  }
});
