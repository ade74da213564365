import { expect, it } from 'vitest';
import { hashCode } from './hash-code.ts';

// Scores in schools' own answer keys hold such hashes, so these values must never change.
it.each([
  ['export const add = (a: number, b = 1) => a + b++; // Adds.\n', '981bf0dbf2f49514'],
  ["const quote = /['\"]/g; // it's\nconst a = 1;\n", '6f3dc07d1431456b'],
  ['const isUrl = /^https?:\\/\\//.test(text) && ok;\n', '5b35366ba95c084c'],
  [`const a = \`x\${list.map((b) => \`y \${b /* c */}\`)}z\`;\n`, '6f01b8b0b31b346e'],
  ['\uFEFFf(\r\n  `a\r\nb`,\r\n);\r\n', '97ae6c17d5af23ef'],
  ["const größe = [...a, '𝒳'];\n", 'c098eeec99c5706c'],
])('hashes %j as earlier versions did', (source, hash) => {
  expect(hashCode(source)).toBe(hash);
});
