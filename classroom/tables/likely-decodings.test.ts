import { expect, it } from 'vitest';
import { codePages } from './code-pages.ts';
import { decodeAs } from './likely-decodings.ts';

it("tells invalid bytes from a code page that Node.js doesn't support", () => {
  const decode = (label: string) =>
    decodeAs({ ...codePages[0]!, decoder: { label } }, Uint8Array.of(0x81));
  expect(decode('shift_jis')).toBeNull();
  expect(() => decode('unsupported')).toThrow("Node.js can't decode unsupported");
});
